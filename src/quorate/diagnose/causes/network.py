"""Causes in the pod network, its policies and its proxies."""

import re

from quorate.diagnose.advice.steps import list_variables
from quorate.diagnose.case import Case, clause, names
from quorate.diagnose.causes import CALLERS, cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.messages import last_error
from quorate.diagnose.logs.problems import logged
from quorate.diagnose.network.calls import is_headless
from quorate.diagnose.network.policies import Blocked, blocked_connections, peer_of, slip_of
from quorate.diagnose.nodes.daemons import missing_plugin
from quorate.diagnose.rollouts import advice_with_rollback
from quorate.diagnose.workload import ROLLED_OUT, pods_on
from quorate.kube import Obj
from quorate.kube.clock import HOUR
from quorate.kube.objects import containers_in, field_at, name_of, namespace_of, spec_of, status_of
from quorate.kube.pod import is_finished
from quorate.kube.regexes import lazy_regex
from quorate.model.command import describe, get
from quorate.model.components import NETWORK_PLUGINS, pod_down_on, pod_on
from quorate.model.fix import Create, Fix, ObjectRef, Patch, add_field, patch_template, restart
from quorate.model.logs.lines import LogLine, lasting_lines
from quorate.model.logs.messages import may_say
from quorate.model.pod_state import PodState
from quorate.model.unknown_fields import UNKNOWN_EXIT_CODE
from quorate.model.wording import plural


@cause("A NetworkPolicy blocks required traffic", "run", needs=("networkpolicies", "pods", "services", "namespaces"))
def network_policy_blocks(case: Case) -> Hypothesis | None:
    """A NetworkPolicy keeps out connections that workloads need: of members to each other, of callers to a server, or to the cluster's DNS."""
    # Find it at the policy. For the workloads at both ends that is the cause.
    found = [
        (b.assess(case.evidence), b)
        for b in blocked_connections(case.evidence)
        if any(o is case.obj for o in (b.policy, b.source, b.target))
    ]
    if not found:
        return slip_of(case) if case.kind == "NetworkPolicy" else None
    assessment, blocked = max(found, key=lambda f: (f[0].strength, len(f[0].supporting)))
    policy = blocked.policy["metadata"]
    label = f"NetworkPolicy/{policy['name']}"
    sentence = f"{label} keeps {blocked.text}{f': {blocked.slip.text}' if blocked.slip is not None else ''}"
    by = None if case.obj is blocked.policy else ObjectRef("NetworkPolicy", policy.get("namespace", ""), policy["name"])
    return assessment.finding(sentence, _advice(case, blocked), [label, blocked.source], caused_by=by)


def _advice(case: Case, blocked: Blocked) -> Fix:
    """Admit exactly this connection, in a rule of the policy or, if that closes a whole namespace, in a policy of its own."""
    policy, namespace = blocked.policy, namespace_of(blocked.policy)
    if blocked.slip is not None and blocked.slip.corrected:
        change = [{"op": "replace", "path": blocked.slip.path, "value": dict(blocked.slip.corrected)}]
        return Fix(
            "Correct the label in the policy",
            (Patch(ObjectRef("NetworkPolicy", namespace, name_of(policy)), change, "json"),),
        )
    target: Obj = {"namespaceSelector": {}, "podSelector": {"matchLabels": {"k8s-app": "kube-dns"}}}
    if blocked.outside:
        target = {"ipBlock": {"cidr": "0.0.0.0/0"}}
    ends = {
        "from": _selector(case, blocked.source, namespace),
        "to": target if blocked.target is None else _selector(case, blocked.target, namespace),
    }
    ingress = (
        blocked.target is not None
        and namespace == blocked.target["metadata"].get("namespace")
        and "Ingress" in (policy["spec"].get("policyTypes") or ["Ingress"])
    )
    direction, side, own = ("ingress", "from", blocked.target) if ingress else ("egress", "to", blocked.source)
    protocols = ("UDP", "TCP") if blocked.target is None and not blocked.outside else (blocked.protocol,)
    rule: Obj = {side: [ends[side]]}
    if blocked.port is not None:
        rule["ports"] = [{"protocol": p, "port": blocked.port} for p in protocols]
    summary = "Let the policy admit this connection; it may be closed on purpose: ask its owner"
    name = name_of(policy)
    if policy["spec"].get(direction) and policy["spec"].get("podSelector"):
        return Fix(summary, (add_field(ObjectRef("NetworkPolicy", namespace, name), f"/spec/{direction}/-", rule),))
    assert own is not None
    selected = {"matchLabels": dict(_labels(own) or peer_of(case.evidence, own)["metadata"].get("labels") or {})}
    manifest = {
        "apiVersion": "networking.k8s.io/v1",
        "kind": "NetworkPolicy",
        "metadata": {"name": f"{name_of(own)}-{direction}", "namespace": namespace},
        "spec": {"podSelector": selected, "policyTypes": [direction.capitalize()], direction: [rule]},
    }
    return Fix(summary, (Create.of(manifest),))


def _labels(workload: Obj) -> dict[str, str]:
    return field_at(workload["spec"], "selector", "matchLabels")


def _selector(case: Case, workload: Obj, namespace: str) -> Obj:
    labels = dict(_labels(workload) or peer_of(case.evidence, workload)["metadata"].get("labels") or {})
    own = namespace_of(workload)
    selector: Obj = {"podSelector": {"matchLabels": labels}}
    return (
        selector
        if own == namespace
        else {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": own}}, **selector}
    )


PROXIES = ("istio-proxy",)
"""Proxies that reset plain connections when mTLS is strict."""
POLICY = "peerauthentications.security.istio.io"
_RESET = lazy_regex(r"reset by peer|ECONNRESET|connection reset|socket hang up", re.I)
TIMES = 3
"""Single connections are reset everywhere."""
STILL = 12
SWITCH = "sidecar.istio.io/inject"


@cause("The mesh sidecar is missing, and its peers require mTLS", "run", needs=("pods", "replicasets"))
def mesh_sidecar_missing(case: Case) -> Hypothesis | None:
    """A pod outside of the service mesh calls pods within it that take only encrypted connections from the mesh."""
    for pod in case.in_stage("ready", "unready", "crashing")[:1]:
        if _is_meshed(pod.pod):
            return None
        for container in pod.containers:
            resets = _resets(case, pod, container["name"])
            if len(resets) >= TIMES:
                return _assess(case, pod, container["name"], resets)
    return None


def _is_meshed(pod: Obj) -> bool:
    spec = pod["spec"]
    return any(c.get("name") in PROXIES for c in (*containers_in(spec), *(spec.get("initContainers") or ())))


def _resets(case: Case, pod: PodState, container: str) -> list[LogLine]:
    """Return the lines of a log about connections that were reset; none if the log has gone on without them."""
    if not may_say(case.evidence, pod.pod, container, ("reset", "socket hang up")):
        return []
    lines = [w for w in case.log_of(pod, container) if not w.is_frame or _RESET.search(w.text)]
    found = [(i, w) for i, w in enumerate(lines) if _RESET.search(w.text)]
    return [w for _, w in found] if found and len(lines) - found[-1][0] <= STILL else []


def _assess(case: Case, pod: PodState, container: str, resets: list[LogLine]) -> Hypothesis | None:
    meshed = [p for p in case.listed("pods") if _is_meshed(p)]
    if not meshed:
        return None
    assessment = Assessment().notes(
        f"its log says {len(resets)} times: {resets[-1].text[:300]}", f"log of {pod.label} ({container})", resets[-1].at
    )
    assessment.notes(f"{names([pod])} has no sidecar, and {len(meshed)} other pods have one", pod.label)
    policy = _strict(case)
    if policy:
        assessment.proves(f"{policy} allows only encrypted connections of the mesh (STRICT)", policy)
    elif case.evidence.list(POLICY):
        return None
    sentence = f"{pod.name} has no sidecar of the mesh, and the servers that it calls reset its plain connections"
    if policy:
        sentence += f", as {policy} demands mTLS (STRICT)"
    meta = pod.pod["metadata"]
    switched_off = "false" in (str((meta.get(f) or {}).get(SWITCH)) for f in ("annotations", "labels"))
    if switched_off:
        sentence += f"; {SWITCH} of its template is false"
        assessment.notes(f"{SWITCH} is false", pod.label)
    return assessment.finding(
        sentence, _injection_advice(case, switched_off), [case, pod, *([policy] if policy else [])]
    )


def _strict(case: Case) -> str:
    """Return the policy that demands mTLS in the namespace or the whole mesh; "" if none does."""
    places = (case.namespace, "istio-system")
    for policy in sorted(case.evidence.list(POLICY), key=lambda p: p["metadata"].get("namespace") != case.namespace):
        mode = (spec_of(policy).get("mtls") or {}).get("mode")
        if policy["metadata"].get("namespace") in places and not spec_of(policy).get("selector"):
            return f"PeerAuthentication/{name_of(policy)}" if mode == "STRICT" else ""
    return ""


def _injection_advice(case: Case, switched_off: bool) -> Fix:
    risk = "do not set mTLS to PERMISSIVE for all only because of one client"
    if switched_off:
        summary = f"Let it have a sidecar: remove {SWITCH} from its template"
        field = "annotations"
        command = patch_template(case.ref, {"metadata": {field: {SWITCH: None}}})
        return advice_with_rollback(case, summary, *((command,) if case.kind in ROLLED_OUT else ()), risk=risk)
    summary = (
        "Let it have a sidecar: its namespace needs the label istio-injection=enabled (or istio.io/rev), and its pods have to be "
        "created after that"
    )
    restarts = (restart(case.ref),) if case.kind in ROLLED_OUT else ()
    return Fix(summary, (get("namespace", case.namespace, show_labels=True), *restarts), risk)


FAILED = lazy_regex(r"proxyconnect|ProxyError|\b(?:403|407|50[234])\b(?! ?m?s\b)", re.I)
"""What clients say of a proxy, and what a proxy answers that does not find or allow a host."""
URL = lazy_regex(r"\b(https?)://(?:[^\s/@]*@)?([\w.-]+)")


@cause("Requests to a Service go through a proxy", "run", needs=CALLERS)
def proxy_in_between(case: Case) -> Hypothesis | None:
    """HTTP_PROXY sends the calls to Services through a proxy outside of the cluster, as NO_PROXY does not name them."""
    found = case.settings if case.pods else ()
    settings = {
        s.key.lower(): s for s in found if s.key.lower() in ("http_proxy", "https_proxy", "no_proxy") and s.value
    }
    excepted = [w.strip().lstrip("*.") for w in settings["no_proxy"].value.split(",")] if "no_proxy" in settings else []
    if not settings.keys() - {"no_proxy"} or ("no_proxy" in settings and settings["no_proxy"].value == "*"):
        return None
    for pod in case.in_stage("ready", "unready", "crashing")[:2]:
        for container in pod.containers:
            lines = lasting_lines(case.log_of(pod, container["name"]), FAILED)
            for scheme, host in URL.findall(lines[-1].text) if lines else ():
                setting, service = settings.get(f"{scheme}_proxy"), case.service_of_host(host)
                if setting is None or service is None or host in setting.value or host[0].isdecimal():
                    continue
                if any(w and f".{host}".endswith(f".{w}") for w in excepted):
                    continue
                text = f"{setting.where} names a proxy, and NO_PROXY lacks {host}"
                assessment = Assessment().suggests(text, setting.holder)
                assessment.suggests(f"its log says: {lines[-1].text[:300]}", f"log of {pod.label}", lines[-1].at)
                advice = Fix(
                    f"Add {host}, .svc and .cluster.local to NO_PROXY and no_proxy, and the short name of each other Service that it calls",
                    (list_variables(case),),
                )
                sentence = f"{case.label} calls Service {name_of(service)} through a proxy: {text}"
                # A server in trouble answers with the same statuses, and not every client reads these variables.
                server = next(map(ObjectRef.of, case.servers_of(service)), None)
                return assessment.finding(sentence, advice, [setting.holder, case], suspect=server)
    return None


REPLACEMENTS = ("cilium", "kube-router", "antrea", "ovnkube")
"""Network plugins that do its work. Their installers switch it off by a nodeSelector that no node has."""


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
    assessment = problem.assess().suggests(missing.text, missing.where)
    sentence = f"{problem.state}: Service {name_of(service)} has ready pods, and is not reached: {missing.text}"
    advice = Fix(
        f"Let {missing.label} run on {node} again",
        (get("daemonsets,pods", n="kube-system", o="wide"),),
        "not if the network plugin does its work, as Calico with eBPF: then it was switched off on purpose",
    )
    return assessment.finding(sentence, advice, [missing, *problem.pods])


PROBLEMS = (
    (
        lazy_regex(
            r"no (more |available |free )?IP address|no IP addresses available|failed to assign an IP address|no more IPs|"
            r"out of IP|insufficient ?(free addresses|CidrBlocks)|address(es)? .*exhausted|ip pool.*(full|exhausted)",
            re.I,
        ),
        "no address is left for its pods",
        "Free addresses: end pods that are not needed, give the pods a larger range, or add nodes. Addresses of pods that are long "
        "gone may still be reserved on the node",
    ),
    (
        lazy_regex(r"no runtime for|RuntimeHandler .* not supported|failed to find runtime handler", re.I),
        "it does not have the runtime of the pod's RuntimeClass",
        "Install the runtime on the node, or correct runtimeClassName",
    ),
    (
        lazy_regex(
            r"cni plugin not initialized|no networks found in|cni config uninitialized|failed to find plugin", re.I
        ),
        "its network plugin is not installed or has not started",
        "Start the network plugin on the node: it writes its configuration to /etc/cni/net.d",
    ),
)
"""What the kubelet reports, what it means, and what to do."""

_RANGE = lazy_regex(r"range set: (?:\d+\.){3}(\d+)-(?:\d+\.){3}(\d+)")


@cause("The node cannot create the pod's network or sandbox", "start", "mechanism", needs=("pods", "events", "nodes"))
def sandbox_failed(case: Case) -> Hypothesis | None:
    """The node cannot create the pod's sandbox, usually because of its network plugin."""
    pods = case.in_stage("creating", "init")
    for pod in pods:
        events = case.events_of(pod.pod, "FailedCreatePodSandBox", "FailedPodSandBoxStatus", "NetworkNotReady")
        if not events:
            continue
        assessment = Assessment().proves(events[-1], pod.label)
        if events[-1].count > 1:
            assessment.notes(f"reported {plural(events[-1].count, 'time')}", f"event on {pod.label}", events[-1].last)
        affected = [p for p in pods if p.node == pod.node]
        meaning = case.meaning_of(events[-1].message)
        exact = meaning is not None and meaning.is_exact
        problem, summary = next(
            ((text, help_) for pattern, text, help_ in PROBLEMS if not exact and pattern.search(events[-1].message)),
            (f"{meaning.text}: {events[-1].message}", meaning.advice)
            if meaning is not None and meaning.advice
            else (
                events[-1].message,
                f"Check the network plugin of {pod.node or 'the node'}: its pods in kube-system, and free addresses",
            ),
        )
        unused = _unused_range(case, pod.node, events[-1].message)
        if unused:
            problem, summary = unused, LEFT_OVER
            assessment.suggests(unused, f"Node/{pod.node}")
        plugin = pod_on(case.evidence, pod.node, NETWORK_PLUGINS)
        error = last_error(case.evidence, plugin) if plugin is not None and not unused else None
        if error is not None:
            problem += f"; its network plugin {error.component.name} says: {error.text}"
            assessment.suggests(error.text, error.where)
        missing = missing_plugin(case.evidence, pod.node, NETWORK_PLUGINS) if plugin is None and not unused else None
        if missing is not None:
            problem = f"its network plugin does not run there: {missing.text}"
            assessment.suggests(missing.text, missing.where)
        sentence = f"{names(affected)} cannot start on {pod.node or 'its node'}: {problem}"
        advice = (
            missing.advice
            if missing is not None
            else Fix(
                summary,
                (meaning.commands if meaning is not None and summary == meaning.advice else ())
                or (
                    get("pods", n="kube-system", o="wide", field_selector=f"spec.nodeName={pod.node}"),
                    describe("node", pod.node),
                ),
                "an address whose pod still runs must stay reserved, or two pods get it" if unused else "",
            )
        )
        by = pod_down_on(case.evidence, pod.node, NETWORK_PLUGINS)
        objects = [
            *([f"Node/{pod.node}"] if unused else []),
            *([missing.label] if missing is not None else []),
            *(p.label for p in affected),
        ]
        title = "" if meaning is None or problem == unused else meaning.title()
        return assessment.finding(sentence, advice, objects, title=title, suspect=by)
    return None


LEFT_OVER = (
    "Cordon and drain the node, stop its kubelet and container runtime, remove the reservations of pods that are gone (host-local: files in "
    "/var/lib/cni/networks), and start them again. Until then, a deleted pod that waits there starts on another node if this one is cordoned"
)


def _unused_range(case: Case, node: str, message: str) -> str:
    """Find addresses that a network plugin keeps for pods that are gone, as after a crash of the node."""
    match = _RANGE.search(message)
    if match is None or not case.evidence.was_read("pods"):
        return ""
    size = int(match[2]) - int(match[1]) + 1
    found = pods_on(case.evidence, node)
    used = sum(
        bool(status_of(p).get("podIP")) and not p["spec"].get("hostNetwork") and not is_finished(p) for p in found
    )
    if used > size / 2:
        return ""
    return f"all {size} addresses for its pods are reserved, but only {used} pods there have one: those of pods that are gone were not freed"


OFTEN = 3
"""A restart of the node or of its container runtime re-creates each sandbox once."""

STOPPED = (UNKNOWN_EXIT_CODE, 0, 137, 143)
"""Exit codes of containers that were told to end."""


@cause("The pod sandbox is re-created repeatedly", "start", needs=("pods", "events"))
def sandbox_recreated(case: Case) -> Hypothesis | None:
    """The node stops healthy containers and re-creates the sandboxes of their pods, again and again."""
    pods = [p for p in case.in_stage("crashing", "unready") if p.exit is None or p.exit.code in STOPPED]
    found = next((f for p in pods if (f := _recreated(case, p.pod)) is not None), None)
    if found is None:
        return None
    times, killed, where = found
    assessment = Assessment().proves(f"its sandbox changed {times} times, and the node re-created it", where)
    assessment.suggests(f"the node stopped its container {killed} times: it did not end by itself", where)
    assessment.missing("the configuration of the kubelet and the container runtime cannot be read from the API")
    node = pods[0].node
    sentence = (
        f"{clause(pods, 'does')} not crash: {node or 'the node'} stops the containers and re-creates the pods, as when the kubelet and "
        "the container runtime use different cgroup drivers"
    )
    advice = Fix(
        "Let both use the same cgroup driver: with cgroupDriver: systemd of the kubelet, SystemdCgroup = true in /etc/containerd/config.toml of the node. Then "
        "restart containerd and the kubelet",
        (describe("node", node),) if node else (),
        "all pods of the node restart once; delete no data of etcd",
    )
    return assessment.finding(sentence, advice, [*([f"Node/{node}"] if node else []), *pods])


def _recreated(case: Case, pod: Obj) -> tuple[int, int, str] | None:
    """Return how often a pod's sandbox was re-created and its container stopped, and which events say so.

    What no probe and no deletion demanded, the node did by itself. It does so to all of its pods, also to those without events here.
    """
    meta = pod["metadata"]
    neighbours = [
        p for p in case.evidence.list("pods", meta.get("namespace", "")) if p is not pod and _on_same_node(p, pod)
    ]
    for other in (pod, *neighbours):
        events = [e for e in case.events_of(other) if case.now - e.last < HOUR]
        changed = sum(e.count for e in events if e.reason == "SandboxChanged")
        stopped = sum(e.count for e in events if e.reason == "Killing" and e.message.startswith("Stopping container"))
        if changed >= OFTEN and stopped >= OFTEN and not any(e.reason == "Unhealthy" for e in events):
            return changed, stopped, f"events on Pod/{name_of(other)}"
    return None


def _on_same_node(one: Obj, other: Obj) -> bool:
    nodes = {str(spec_of(p).get("nodeName") or "") for p in (one, other)}
    return len(nodes) == 1
