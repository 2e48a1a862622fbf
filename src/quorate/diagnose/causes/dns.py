"""Causes for which a DNS lookup fails."""

import re

from quorate.diagnose.case import Case, names
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.problems import LoggedProblem, logged, logged_problems
from quorate.diagnose.network.calls import pods_behind, service_named, workloads_that_call
from quorate.diagnose.network.dns import BETWEEN_NODES, DNS_PODS, NO_ANSWER, Reason, of_resolver, reason_of
from quorate.diagnose.network.routes import failing_silently
from quorate.diagnose.network.settings import addresses_in
from quorate.diagnose.network.walk import broken_link
from quorate.diagnose.selection import selected_workloads, with_labels
from quorate.diagnose.workload import desired_pods
from quorate.kube.objects import name_of, status_of
from quorate.kube.pod import is_ready
from quorate.kube.selectors import of_labels
from quorate.model.command import get, kubectl, placeholder
from quorate.model.events import BYPASSED, ONE_NODE
from quorate.model.fix import Fix, ObjectRef, replace_field, scale
from quorate.model.pod_state import state_of

SYSTEM, LABELS = "kube-system", {"k8s-app": "kube-dns"}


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
    is_silent, setting = NO_ANSWER.search(problem.text), case.setting_with(host) if host else None
    if is_silent and (server := re.search(r"(?:\bon |->)\[?([\da-f.:]+?)\]?:53\b", problem.text)):
        text = f"the DNS server {server[1]} does not answer, so this is not about the name"
        return Reason(text, BETWEEN_NODES, title="The cluster's DNS does not answer")
    debug = kubectl("debug", problem.first.name, n=case.namespace, it=True, image="busybox")
    summary = "Ask the DNS for it from a pod, and see the log of CoreDNS"
    if is_silent or not host:
        text = (
            "the DNS did not answer, which says nothing about the name" if is_silent else "the log does not say which"
        )
    elif case.service_of_host(host) is not None:
        text = "the Service exists, so the pod does not ask the cluster's DNS, or that fails"
    elif member := re.fullmatch(r"([\w-]+-\d+)\.([a-z][\w-]*)(?:\.[\w-]+\.svc.*)?", host):
        text = f"the name of the pod {member[1]} exists only while that is ready, and only with the right namespace and domain"
        summary = f"See why {member[1]} is not ready. Members that have to find each other first need publishNotReadyAddresses and podManagementPolicy: Parallel"
        return Reason(text, Fix(summary, (get("pod", member[1], n=case.namespace),)))
    else:
        place, at = service_named(case.evidence, host, case.namespace), f" ({setting.where})" if setting else ""
        text = (
            f"there is probably no Service {place[1]}{at}"
            if place
            else f"no DNS server has an address for this name outside of the cluster{at}"
        )
        summary = f"Check the name where it is configured{at}"
    advice = problem.advice(summary, debug.running("nslookup", host or placeholder("name")))
    return Reason(text, advice, title=problem.title())


def _by_lookups(case: Case) -> Hypothesis | None:
    """Judge the lookups in a pasted text, which show where the cluster's DNS answers and where it does not."""
    if (event := case.last_event(BYPASSED, ONE_NODE)) is None:
        return None
    why = "the network between the nodes does not carry what pods send, or kube-proxy does not run"
    if event.reason == BYPASSED:
        why = "the DNS itself works, but kube-proxy or br_netfilter on the client's node does not pass it on"
    seen = Assessment().suggests(event.message, "the lookups in the text")
    return seen.finding(
        f"{event.message}: {why}", BETWEEN_NODES, title="Cluster DNS is running but unreachable from pods"
    )
