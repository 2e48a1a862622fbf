"""Causes in the pod network, its policies and its proxies."""

import re
from collections.abc import Iterator

from quorate.diagnose.advice.steps import list_variables
from quorate.diagnose.case import Case, clause, names
from quorate.diagnose.causes import CALLERS, cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.messages import last_error
from quorate.diagnose.logs.problems import logged
from quorate.diagnose.network.policies import DNS, TO_DNS, idle_selectors, refusing
from quorate.diagnose.network.ports import is_headless
from quorate.diagnose.network.walk import broken_link
from quorate.diagnose.nodes.daemons import missing_plugin
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube import Obj
from quorate.kube.clock import HOUR
from quorate.kube.network_policies import NAMESPACE_LABEL
from quorate.kube.objects import all_containers_in, field_at, label_of, name_of
from quorate.kube.pod import node_of
from quorate.kube.regexes import lazy_regex
from quorate.model.command import describe, get, placeholder
from quorate.model.components import NETWORK_PLUGINS, pod_down_on, pod_on
from quorate.model.fix import Fix, ObjectRef, add_field, patch_template, restart, value_at
from quorate.model.logs.lines import LogLine, lasting_lines
from quorate.model.pod_state import PodState
from quorate.model.unknown_fields import UNKNOWN_EXIT_CODE


@cause("A NetworkPolicy blocks required traffic", "run", needs=("networkpolicies", "pods", "services", "namespaces"))
def network_policy_blocks(case: Case) -> Hypothesis | None:
    """A NetworkPolicy keeps out connections that workloads need: of members to each other, of callers to a server, or to the cluster's DNS."""
    is_pasted_alone = case.kind == "NetworkPolicy" and case.evidence.text and not case.was_read("pods")
    return broken_link(case, "network-policy-blocks") or (_by_its_rules(case) if is_pasted_alone else None)


def _by_its_rules(case: Case) -> Hypothesis | None:
    """Judge a policy that was sent because something fails, by the two most common mistakes."""
    own = {
        "metadata": {"namespace": case.namespace, "labels": field_at(case.spec, "podSelector", "matchLabels")},
        "spec": {},
    }
    if refusing(case.evidence, own, DNS, 53, "UDP") is case.obj:
        step = add_field(
            case.ref, *(("/spec/egress/-", TO_DNS) if case.spec.get("egress") else ("/spec/egress", [TO_DNS]))
        )
        sentence = f"{case.label} lets its pods send to no port 53, so they do not reach the cluster's DNS, and no name has an address for them"
        return (
            Assessment()
            .suggests("no rule admits port 53", case.label)
            .finding(sentence, Fix("Admit the DNS as well", (step,)))
        )
    for policy, path in idle_selectors(case.evidence, case.namespace):
        if policy is case.obj and path[1] == "ingress" and "namespaceSelector" not in value_at(policy, path[:-2]):
            labels = ",".join(f"{k}={v}" for k, v in value_at(policy, path).items())
            step = add_field(
                case.ref,
                "".join(f"/{p}" for p in (*path[:-2], "namespaceSelector")),
                {"matchLabels": {NAMESPACE_LABEL: placeholder("namespace")}},
            )
            advice = Fix(
                "If these pods run in another namespace, name it in the same element",
                (get("pods", A=True, l=labels), step),
            )
            sentence = f"{case.label} admits pods with {labels} of its own namespace {case.namespace} only: a podSelector without a namespaceSelector means no others"
            return Assessment().suggests("a peer has no namespaceSelector", case.label).finding(sentence, advice)
    return None


def lasting_errors(case: Case, pattern: re.Pattern[str]) -> Iterator[tuple[PodState, LogLine]]:
    """Yield the last such line of each log that repeats them to its end."""
    for pod in case.in_stage("ready", "unready", "crashing")[:2]:
        for container in pod.containers:
            yield from ((pod, line) for line in lasting_lines(case.log_of(pod, container["name"]), pattern)[-1:])


MTLS, INJECT = "peerauthentications.security.istio.io", "sidecar.istio.io/inject"
_RESET = lazy_regex(r"reset by peer|ECONNRESET|connection reset|socket hang up", re.I)


def _is_meshed(pod: Obj) -> bool:
    return any(c.get("name") == "istio-proxy" for c in all_containers_in(pod["spec"]))


@cause("The mesh sidecar is missing, and its peers require mTLS", "run", needs=("pods", "replicasets"))
def mesh_sidecar_missing(case: Case) -> Hypothesis | None:
    """A pod outside of the service mesh calls pods within it that take only encrypted connections from the mesh."""
    if not case.pods or _is_meshed(case.pods[0].pod):
        return None
    for pod, line in lasting_errors(case, _RESET):
        general = [
            p
            for n in (case.namespace, "istio-system")
            for p in case.evidence.list(MTLS, n)
            if not p["spec"].get("selector")
        ]
        strict = [p for p in general[:1] if field_at(p["spec"], "mtls").get("mode") == "STRICT"]
        if not any(map(_is_meshed, case.listed("pods"))) or (case.evidence.list(MTLS) and not strict):
            return None
        assessment = Assessment(case, pod, *strict).suggests(
            f"its log says: {line.text[:300]}", f"log of {pod.label}", line.at
        )
        sentence = f"{pod.name} has no sidecar of the mesh, and the servers that it calls reset its plain connections"
        sentence += "".join(f", as {label_of(p)} demands mTLS (STRICT)" for p in strict)
        summary = "its namespace needs the label istio-injection=enabled (or istio.io/rev), and its pods have to be created after that"
        step = restart(case.ref)
        for field in (
            f for f in ("annotations", "labels") if str(field_at(pod.pod, "metadata", f).get(INJECT)) == "false"
        ):
            sentence, summary = f"{sentence}; {INJECT} of its template is false", f"remove {INJECT} from its template"
            step = patch_template(case.ref, {"metadata": {field: {INJECT: None}}})
        risk = "do not set mTLS to PERMISSIVE for all only because of one client"
        return assessment.finding(
            sentence, Fix(f"Let it have a sidecar: {summary}", (step,) if case.kind in ROLLED_OUT else (), risk)
        )
    return None


_OF_PROXY = lazy_regex(r"proxyconnect|ProxyError|\b(?:403|407|50[234])\b(?! ?m?s\b)", re.I)
"""What clients say of a proxy, and what a proxy answers that does not find or allow a host."""


@cause("Requests to a Service go through a proxy", "run", needs=CALLERS)
def proxy_in_between(case: Case) -> Hypothesis | None:
    """HTTP_PROXY sends the calls to Services through a proxy outside of the cluster, as NO_PROXY does not name them."""
    settings = {
        s.key.lower(): s for s in (case.settings if case.pods else ()) if s.key.lower().endswith("_proxy") and s.value
    }
    excepted = settings.pop("no_proxy").value.replace(" ", "").split(",") if "no_proxy" in settings else []
    for pod, line in lasting_errors(case, _OF_PROXY) if settings and "*" not in excepted else ():
        for scheme, host in re.findall(r"\b(https?)://(?:[^\s/@]*@)?([a-z][\w.-]*)", line.text):
            setting, service = settings.get(f"{scheme}_proxy"), case.service_of_host(host)
            if (
                setting is None
                or service is None
                or host in setting.value
                or any(f".{host}".endswith(f".{w.lstrip('*.')}") for w in excepted)
            ):
                continue
            text = f"{setting.where} names a proxy, and NO_PROXY lacks {host}"
            assessment = (
                Assessment(setting.holder, case)
                .suggests(text, setting.holder)
                .suggests(line.text[:300], f"log of {pod.label}", line.at)
            )
            advice = Fix(
                f"Add {host}, .svc and .cluster.local to NO_PROXY and no_proxy, and the short name of each other Service that it calls",
                (list_variables(case),),
            )
            # A server in trouble answers with the same statuses, and not every client reads these variables.
            server = next(map(ObjectRef.of, case.servers_of(service)), None)
            return assessment.finding(
                f"{case.label} calls Service {name_of(service)} through a proxy: {text}", advice, suspect=server
            )
    return None


REPLACEMENTS = ("cilium", "kube-router", "antrea", "ovnkube")
"""Network plugins that do the work of kube-proxy. Their installers switch it off by a nodeSelector that no node has."""


@cause("kube-proxy does not run on the node", "run", needs=("pods", "services", "nodes", "daemonsets"))
def service_proxy_missing(case: Case) -> Hypothesis | None:
    """kube-proxy has no pod on the node of a caller, so the addresses of Services lead nowhere there, or to pods that are gone."""
    problem = logged(case, "refused")
    service = case.service_of_host(problem.named("host")) if problem is not None else None
    if problem is None or service is None or is_headless(service) or not case.ready_behind(service):
        return None
    node = problem.first.node
    missing = missing_plugin(case.evidence, node, ("kube-proxy",))
    if missing is None or pod_on(case.evidence, node, REPLACEMENTS) is not None:
        return None
    sentence = f"{problem.state}: Service {name_of(service)} has ready pods, and is not reached: {missing.text}"
    risk = "not if the network plugin does its work, as Calico with eBPF: then it was switched off on purpose"
    advice = Fix(f"Let {missing.label} run on {node} again", (get("daemonsets,pods", n="kube-system", o="wide"),), risk)
    return problem.assess().suggests(missing.text, missing.where).finding(sentence, advice, [missing, *problem.pods])


@cause("The node cannot create the pod's network or sandbox", "start", "mechanism", needs=("pods", "events", "nodes"))
def sandbox_failed(case: Case) -> Hypothesis | None:
    """The node cannot create the pod's sandbox, usually because of its network plugin."""
    reasons = "FailedCreatePodSandBox", "FailedPodSandBoxStatus", "NetworkNotReady"
    # A pod whose containers have started has got its sandbox since.
    pods = [p for p in case.in_stage("creating", "init") if not p.restarts and p.running_since is None]
    found = next(((p, e) for p in pods for e in case.events_of(p.pod, *reasons)[-1:]), None)
    if found is None:
        return None
    (pod, event), evidence = found, case.evidence
    affected, meaning = [p for p in pods if p.node == pod.node], case.meaning_of(event.message)
    assessment = Assessment(*affected).proves(event, pod.label)
    steps = (
        get("pods", n="kube-system", o="wide", field_selector=f"spec.nodeName={pod.node}"),
        describe("node", pod.node),
    )
    problem, advice = (
        event.message,
        Fix(
            f"Check the network plugin of {pod.node or 'the node'}: its pods in kube-system, and free addresses", steps
        ),
    )
    if meaning is not None and meaning.advice:
        problem, advice = f"{meaning.text}: {problem}", Fix(meaning.advice, meaning.commands or steps, meaning.risk)
    plugin = pod_on(evidence, pod.node, NETWORK_PLUGINS)
    if plugin is not None and (error := last_error(evidence, plugin)) is not None:
        problem += f"; its network plugin {error.component.name} says: {error.text}"
        assessment.suggests(error.text, error.where)
    if plugin is None and (missing := missing_plugin(evidence, pod.node, NETWORK_PLUGINS)) is not None:
        problem, advice = f"its network plugin does not run there: {missing.text}", missing.advice
        assessment.suggests(missing.text, missing.where).objects = (missing, *affected)
    sentence, suspect = (
        f"{names(affected)} cannot start on {pod.node or 'its node'}: {problem}",
        pod_down_on(evidence, pod.node, NETWORK_PLUGINS),
    )
    return assessment.finding(sentence, advice, title=meaning.title() if meaning else "", suspect=suspect)


OFTEN = 3
"""A restart of the node or of its container runtime re-creates each sandbox once."""


@cause("The pod sandbox is re-created repeatedly", "start", needs=("pods", "events"))
def sandbox_recreated(case: Case) -> Hypothesis | None:
    """The node stops healthy containers and re-creates the sandboxes of their pods, again and again."""
    pods = [
        p
        for p in case.in_stage("crashing", "unready")
        if p.exit is None or p.exit.code in (UNKNOWN_EXIT_CODE, 0, 137, 143)
    ]
    # It does so to all of its pods, also to those without events.
    for pod in (p for p in case.listed("pods") if node_of(p) == pods[0].node) if pods else ():
        events = [e for e in case.events_of(pod) if case.now - e.last < HOUR]
        changed, stopped, probed = (
            sum(e.count for e in events if e.reason == r) for r in ("SandboxChanged", "Killing", "Unhealthy")
        )
        if min(changed, stopped) >= OFTEN and not probed:
            node = pods[0].node
            seen = Assessment((node and f"Node/{node}") or None, *pods).suggests(
                f"its sandbox changed {changed} times, and no probe has failed", f"events on {label_of(pod)}"
            )
            advice = Fix(
                "Let both use the same cgroup driver: with cgroupDriver: systemd of the kubelet, SystemdCgroup = true in /etc/containerd/config.toml of the node. "
                "Then restart containerd and the kubelet",
                (describe("node", node),) if node else (),
                "all pods of the node restart once; delete no data of etcd",
            )
            why = "as when the kubelet and the container runtime use different cgroup drivers"
            return seen.finding(
                f"{clause(pods, 'does')} not crash: {node or 'the node'} stops the containers and re-creates the pods, {why}",
                advice,
            )
    return None
