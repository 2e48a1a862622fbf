"""Causes for which a DNS lookup fails."""

import re
from dataclasses import replace

from quorate.diagnose.case import Case, names
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.problems import LoggedProblem, logged, logged_problems
from quorate.diagnose.network.calls import pods_behind, service_named, workloads_that_call
from quorate.diagnose.network.dns import (
    BETWEEN_NODES,
    DNS_PODS,
    NO_ANSWER,
    Reason,
    of_resolver,
    reason_of,
    unready_member,
)
from quorate.diagnose.network.routes import failing_silently
from quorate.diagnose.network.settings import addresses_in
from quorate.diagnose.network.walk import broken_link
from quorate.diagnose.selection import selected_workloads, with_labels
from quorate.diagnose.workload import desired_pods
from quorate.kube.objects import name_of, status_of
from quorate.kube.pod import is_ready
from quorate.kube.selectors import of_labels
from quorate.model.command import command, get, kubectl, placeholder
from quorate.model.events import BYPASSED, NO_DNS_ANSWER, ONE_NODE
from quorate.model.fix import Fix, Manual, ObjectRef, replace_field, scale
from quorate.model.pod_state import state_of

SYSTEM, LABELS = "kube-system", {"k8s-app": "kube-dns"}


@cause("The kubelet has no cluster DNS configured", "run", needs=("events", "pods"))
def cluster_dns_unset(case: Case) -> Hypothesis | None:
    """The kubelet of a node has no address of the cluster's DNS, so pods there ask the DNS of the node, which knows no Services."""
    for pod in case.pods:
        for event in case.events_of(pod.pod, "MissingClusterDNS")[-1:]:
            node = pod.node or "its node"
            sentence = f"the kubelet of {node} has no clusterDNS, so {pod.name} asks the DNS of the node: names of Services have no address there, others have"
            advice = Fix(
                "Set clusterDNS in /var/lib/kubelet/config.yaml of the node to the address of the Service kube-dns, and clusterDomain to cluster.local. "
                "Restart the kubelet, then let the pods of that node be created again",
                (get("service", "kube-dns", n=SYSTEM), get(raw=f"/api/v1/nodes/{node}/proxy/configz")),
            )
            return Assessment(f"Node/{node}", pod).proves(event, pod.label).finding(sentence, advice)
    return None


@cause("Cluster DNS is not ready", "run", "origin", needs=("pods", "deployments", "services"))
def dns_not_ready(case: Case) -> Hypothesis | None:
    """The cluster's DNS does not run, so pods cannot resolve the names of their peers."""
    evidence, selector = case.evidence, of_labels(LABELS)
    server = next(iter(selected_workloads(evidence, SYSTEM, selector)), None)
    if server is None or case.namespace == SYSTEM or not case.pods:
        return None
    pods, service = with_labels(evidence, "pods", SYSTEM, selector), evidence.get("services", SYSTEM, "kube-dns")
    at, suspect = ObjectRef.of(server), None
    advice = Fix(
        "Bring CoreDNS back. Old answers stay cached for up to 30 s",
        (DNS_PODS, kubectl("logs", n=SYSTEM, l="k8s-app=kube-dns", tail=50)),
    )
    if any(map(is_ready, pods)) or (not pods and status_of(server).get("readyReplicas")):
        if service is None or not pods or not service["spec"].get("selector") or pods_behind(evidence, service):
            return None
        at, fault = ObjectRef.of(service), f"does not select {name_of(pods[0])}, nor any other pod"
        advice = Fix("Let it select the pods of the DNS", (replace_field(at, "/spec/selector", LABELS),))
    elif not pods and not desired_pods(server):
        fault, advice = "is scaled to 0", Fix("Scale it up again", (scale(at, 2),))
    else:
        # Why a container is not ready says less than that the DNS is down.
        fault, suspect = "has no ready pod", None if pods and state_of(pods[0], case.now).stage == "unready" else at
    # A cluster may have another DNS in the place of one that was switched off.
    problem, silent = logged(case, "unresolved"), failing_silently(case) if pods and at.kind != "Service" else []
    if problem is None and not silent:
        return None
    fact = f"{at.label} in {SYSTEM}, the DNS of the cluster, {fault}"
    assessment = (
        problem.assess().proves(fact, at.label) if problem is not None else Assessment().suggests(fact, at.label)
    )
    affected = problem.pods if problem is not None else silent
    return assessment.finding(
        f"names cannot be resolved: {fact}; this affects {names(affected)}", advice, [at, *affected], suspect=suspect
    )


@cause("DNS lookup failed", "run", needs=("pods", "services", "namespaces"))
def name_unresolved(case: Case) -> Hypothesis | None:
    """A name has no address for a pod: its DNS settings lead elsewhere than to the cluster's DNS, or there is no such name."""
    problems = [p for p in logged_problems(case) if p.kind == "unresolved"]
    if not problems:
        return _by_lookups(case) or broken_link(case, "name-unresolved")
    problem = max(problems, key=lambda p: bool(p.named("host")))
    host, found = _host_and_reason(case, problem)
    reason = found or _unknown(case, problem, host)
    assessment = problem.assess()
    if found is not None:
        assessment.suggests(found.text, found.holder.label if found.holder is not None else problem.first.label)
    place = service_named(case.evidence, host, case.namespace) if host else None
    # The error of a call that another workload makes is passed on.
    callers = workloads_that_call(case.evidence, *place) if place is not None else []
    called = (case.other(w) for w in case.called_servers() if w in callers)
    behind = next(
        (c.obj for c in called if case.obj not in callers or (not found and of_resolver(c, c.pod_spec, host))),
        reason.server,
    )
    is_missing = place is not None and any(c.service is None and c.name == place[1] for c in case.calls)
    return assessment.finding(
        f"{problem.state}: {host or 'a name'} is not resolved: {reason.text}",
        reason.advice,
        [reason.holder, *problem.pods, case, f"Service/{place[1]}" if place and not reason.holder else None],
        title=reason.title,
        suspect=ObjectRef.of(behind) if behind is not None and behind is not case.obj else None,
        depth="mechanism" if found is None or found.server is not None or is_missing else None,
    )


def _host_and_reason(case: Case, problem: LoggedProblem) -> tuple[str, Reason | None]:
    """Many runtimes do not say which name they miss: then it is the only one in the settings that cannot have an address."""
    host, spec = problem.named("host").rstrip("."), problem.first.spec
    if (reason := reason_of(case, spec, host, problem.text)) is not None or host:
        return host, reason
    hosts = dict.fromkeys(
        a.host for a in addresses_in(case.settings) if a.sure or case.service_named(a.host.partition(".")[0])
    )
    found = [(h, r) for h in hosts if (r := reason_of(case, spec, h, problem.text)) is not None]
    return found[0] if len(found) == 1 else ("", None)


def _unknown(case: Case, problem: LoggedProblem, host: str) -> Reason:
    """Return what the message says by itself, and how to find out more."""
    is_silent, pod = NO_ANSWER.search(problem.text), problem.first.name
    if is_silent and (server := re.search(r"(?:\bon |->)\[?([\da-f.:]+?)\]?:53\b", problem.text)):
        text = f"the DNS server {server[1]} does not answer, so this is not about the name"
        return Reason(text, BETWEEN_NODES, title="The cluster's DNS does not answer")
    if not is_silent and (member := unready_member(case, host)) is not None:
        return member
    ask = kubectl("debug", pod, n=case.namespace, it=True, image="busybox").running(
        "nslookup", host or placeholder("name")
    )
    place, setting = (
        service_named(case.evidence, host, case.namespace) if host else None,
        case.setting_with(host or "\0"),
    )
    summary = "Ask the DNS for it from a pod, and see the log of CoreDNS"
    if is_silent or not host:
        text = (
            "the DNS did not answer, which says nothing about the name" if is_silent else "the log does not say which"
        )
    elif case.service_of_host(host) is not None:
        text = "the Service exists, so the pod does not ask the cluster's DNS, or that fails"
    elif place is not None:
        text = f"the DNS knows no such name, so there is probably no Service {place[1]} in its namespace"
        summary, ask = (
            "See how the Service is called and in which namespace it is, and correct the address",
            get("services", A=True),
        )
    else:
        at = f" ({setting.where})" if setting is not None else ""
        text, summary = (
            f"no DNS server has an address for this name outside of the cluster{at}",
            f"Check the name where it is configured{at}",
        )
    return Reason(text, problem.advice(summary, ask), title=problem.title())


def _by_lookups(case: Case) -> Hypothesis | None:
    """Judge the lookups in a pasted text, which show where the cluster's DNS answers and where it does not."""
    if (event := case.last_event(BYPASSED, ONE_NODE)) is None:
        return None
    advice = BETWEEN_NODES
    if event.reason == ONE_NODE and event.message.startswith(NO_DNS_ANSWER):
        title, why = (
            "Cluster DNS is running but unreachable from pods",
            "what pods send to those on other nodes gets lost, or kube-proxy does not run on the node of the client",
        )
    elif event.reason == ONE_NODE:
        title, why = (
            "Cross-node pod networking is broken",
            "it works, but the network between the nodes does not carry what pods send to those on other nodes",
        )
    elif "on the same node" in event.message:
        title, why = (
            "Bridged traffic between pods of one node bypasses kube-proxy",
            "the answer comes back over the bridge, past the rules of the Service, as br_netfilter is not on",
        )
        step = command("sudo", "modprobe", "br_netfilter") & command(
            "sudo", "sysctl", w="net.bridge.bridge-nf-call-iptables=1"
        )
        advice = replace(
            advice,
            title="On each node load br_netfilter and let it filter, also in /etc/modules-load.d and /etc/sysctl.d",
            steps=(Manual(step),),
        )
    else:
        title, why = (
            "A Service's ClusterIP does not route to its pods",
            "the DNS itself works. The node of the client does not pass on the address of the Service",
        )
        steps = kubectl("logs", n=SYSTEM, l="k8s-app=kube-proxy", tail=50), case.show("service,endpoints")
        advice = replace(
            advice,
            title="Look at kube-proxy, or what replaces it, on the node of the client, and whether the Service has endpoints",
            steps=steps,
        )
    return (
        Assessment()
        .suggests(event.message, "the lookups in the text")
        .finding(f"{event.message}: {why}", advice, title=title)
    )
