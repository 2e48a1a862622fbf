"""Constraints on where a pod may run and has room. nodes/scheduling.py decides which of them is the cause."""

from fractions import Fraction

from quorate.checks.misconfigurations import MORE_ATTACHMENTS, attach_limits
from quorate.diagnose.advice.steps import as_advice, as_settings
from quorate.diagnose.case import Case, clause, names
from quorate.diagnose.causes import SCHEDULING, cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.nodes.scheduling import (
    CORDONED,
    OTHER_LABELS,
    VOLUME_ELSEWHERE,
    Explanation,
    UnschedulablePods,
    allowed_nodes,
    constraint,
    events_of_its_pods,
    expressions_text,
    find_unschedulable,
    node_names,
    pinned_volume,
    required_terms,
    selector_text,
    volume_affinity_text,
)
from quorate.diagnose.nodes.states import (
    UNWELL,
    FreeCapacity,
    format_quantity,
    is_control_plane,
    is_device,
    most_free_node,
    offers,
    requested,
    taint_text,
    untolerated_taints,
)
from quorate.diagnose.rollouts import advice_with_rollback, revision_before_trouble, with_rollback
from quorate.diagnose.workload import ROLLED_OUT, pods_on, workload_of
from quorate.kube import Obj
from quorate.kube.claims import affinity_expressions
from quorate.kube.names import CONTROL_PLANE
from quorate.kube.objects import containers_in, label_of, labels_of, name_of, namespace_of
from quorate.kube.pod import condition, is_finished
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import matches_selector, node_selector_matches, required_affinity, text
from quorate.kube.suggestions import nearest
from quorate.kube.taints import NODE_STATE_TAINTS
from quorate.model.command import describe, get, placeholder
from quorate.model.components import component_down
from quorate.model.fix import (
    Fix,
    ObjectRef,
    Patch,
    Remedy,
    Step,
    cordon,
    patch_pod_spec,
    remove_field,
    scale,
    set_labels,
    set_resources,
)
from quorate.model.gate import gate
from quorate.model.pod_state import PodState
from quorate.model.status.unfinished import recorded_in
from quorate.model.unknown_fields import is_from_text
from quorate.model.wording import verb

LABELS = get("nodes", show_labels=True)
TAINTS = get("nodes", o="custom-columns=NAME:.metadata.name,TAINTS:.spec.taints")


def _patch(case: Case, **fields: object) -> tuple[Step, ...]:
    """Return the step that changes the pod template; none for an object whose pods cannot be changed so."""
    return (patch_pod_spec(case.ref, **fields),) if case.kind in ROLLED_OUT else ()


def _fails_selector(case: Case, pod: PodState) -> bool:
    """Whether its nodeSelector excludes the nodes, not its node affinity: the scheduler has one message for both."""
    if required_affinity(pod.pod) is None:
        return True
    return bool(selector_text(pod.pod)) and not any(matches_selector(pod.pod, n) for n in case.all_nodes)


@constraint("No node matches the node selector", OTHER_LABELS)
def node_selector_unmatched(case: Case, blocked: UnschedulablePods) -> Explanation | None:
    """No node has the labels that the pod's nodeSelector requires."""
    pod, known = blocked.first, [labels_of(n) for n in case.all_nodes]
    if not _fails_selector(case, pod):
        return None
    wanted = pod.spec.get("nodeSelector") or {}
    if not wanted or (is_from_text(pod.pod) and [*wanted.values()] == ["linux"]):
        # `kubectl describe` prints a nodeSelector, but no affinity.
        shown = case.show("pod", pod.name, o="jsonpath={.spec.nodeSelector}{.spec.affinity}")
        fix = Fix("Label a node, or correct the template", (shown, LABELS))
        return Explanation("no node has the labels that its nodeSelector or node affinity asks for", fix)
    key = min(wanted, key=lambda k: sum(labels.get(k) == wanted[k] for labels in known))
    why = f"no node has the label(s) {selector_text(pod.pod)}"
    if "kubernetes.io/" in key:  # Such a label says what a node is. To write another value does not make it so.
        summary = f"There is no node with {key}={wanted[key]}: correct the nodeSelector, or take it out"
        steps = _patch(case, nodeSelector={key: None})
    elif similar := nearest(wanted[key], {labels[key] for labels in known if key in labels} - {wanted[key]}, 1):
        why += f"; there are nodes with {key}={similar[0]}"
        summary = f"Correct {key} in the nodeSelector: {similar[0]} exists"
        steps = _patch(case, nodeSelector={key: similar[0]})
    else:
        summary = f"Label a node with {selector_text(pod.pod)}, or correct the nodeSelector"
        steps = (set_labels(ObjectRef("Node", "", placeholder("node")), {key: wanted[key]}),)
    return Explanation(why, advice_with_rollback(case, summary, LABELS, *steps))


@constraint("No node matches the node affinity", OTHER_LABELS)
def node_affinity_unmatched(case: Case, blocked: UnschedulablePods) -> Explanation | None:
    """No node matches the pod's required node affinity."""
    if _fails_selector(case, blocked.first):
        return None
    terms = (required_affinity(blocked.first.pod) or {}).get("nodeSelectorTerms") or ()
    wanted = " or ".join(expressions_text(t.get("matchExpressions") or t.get("matchFields") or ()) for t in terms)
    fix = advice_with_rollback(case, "Add or label nodes that match, or correct the affinity", LABELS)
    return Explanation(f"no node matches its required affinity ({wanted})", fix)


@cause("Nodes are cordoned", "scheduling", "mechanism", needs=SCHEDULING)
def nodes_cordoned(case: Case) -> Hypothesis | None:
    """Nodes are cordoned, and the pod fits on no other node."""
    if case.kind == "Node" and case.spec.get("unschedulable") and not recorded_in(case.obj):
        assessment = Assessment().proves("it is marked as unschedulable", f"{case.label} spec.unschedulable")
        return assessment.finding(f"{case.name} is cordoned, so no new pod is placed there", _uncordon(case, case.obj))
    blocked = find_unschedulable(case, CORDONED)
    if blocked is None or blocked.share < 1:
        return None
    nodes = blocked.nodes or [n for n in case.all_nodes if n["spec"].get("unschedulable")]
    if case.all_nodes and not nodes:
        return None  # The message is older than the end of the maintenance.
    why = f"{node_names(nodes) or 'some nodes'} {verb(nodes, 'is')} cordoned, and no other node fits"
    return blocked.assess(case).finding(blocked.because(why), _uncordon(case, *nodes), [*blocked.pods, *nodes])


def _uncordon(case: Case, *nodes: Obj) -> Fix:
    """A control plane is cordoned on purpose, unless the cluster has no other nodes."""
    if (drain := next(filter(None, map(recorded_in, nodes)), None)) and drain.abort:
        return Fix(f"Add a node and resume the drain ({drain.resume}), or abort it", (drain.abort,))
    workers = {name_of(n) for n in case.all_nodes if not is_control_plane(case.evidence, n)}
    usable = [name for name in map(name_of, nodes) if name in workers or not workers][:3]
    if nodes and not usable:
        return Fix("Let the pods run on a worker: the control plane may be closed to them on purpose", (LABELS,))
    return Fix(
        "Uncordon a node when its maintenance is over, or add one",
        tuple(cordon(name, False) for name in usable),
        "it may have been cordoned because it is broken",
        tuple(Remedy("uncordon", f"Node/{name}") for name in usable),
    )


_NAMED_TAINT = lazy_regex(r"taints? \{([^:}\s]+): ?([^}]*)\}")
_UNTIL_SET_UP = ("/uninitialized", "/agent-not-ready", "/unregistered")
"""Taints with which a node begins, and which a cloud controller, network plugin or driver takes away."""


@constraint("The nodes have taints that the pod does not tolerate", "taint", UNWELL)
def taints_untolerated(case: Case, blocked: UnschedulablePods) -> Explanation | None:
    """The nodes have taints that the pod does not tolerate."""
    pod, nodes = blocked.first, blocked.nodes
    taints = [t for node in nodes or case.all_nodes for t in untolerated_taints(pod.pod, node)] or [
        {"key": k, "value": v, "effect": "NoSchedule"} for k, v in _NAMED_TAINT.findall(blocked.failure.text)
    ]
    taints = [t for t in taints if t["key"].startswith(NODE_STATE_TAINTS) == (blocked.reason == UNWELL)]
    texts = ", ".join(sorted({taint_text(t) for t in taints})) or "taints"
    why = f"{node_names(nodes) or 'the nodes'} {verb(nodes, 'has')} {texts}"
    if blocked.reason == UNWELL or (taints and all(t["key"].endswith(_UNTIL_SET_UP) for t in taints)):
        fix = Fix(
            "See at their conditions and events why the nodes are not ready for pods. The taint then goes by itself",
            (describe("nodes", *map(name_of, nodes[:3])),),
            "do not tolerate this taint or take it away: the pods would not work there",
        )
        return Explanation(why, fix, nodes, "The nodes take no pods at present")
    ordinary = [t for t in taints if t["key"] not in CONTROL_PLANE]
    if taints and not ordinary and nodes and pod.spec.get("nodeSelector"):
        why = f"its nodeSelector allows only {node_names(nodes)}, and {why}"
        return Explanation(why, Fix("Correct its nodeSelector: the control plane is not for ordinary pods"), nodes)
    if taints and not ordinary:
        summary = (
            "Let the pods run on a worker, or add one. Only if the control plane is meant to run them, remove its taint"
        )
        why += ", which keeps ordinary pods away from control planes"
        return Explanation(why, Fix(summary, (TAINTS,), "they could take memory from the API server and etcd"), nodes)
    return _tolerate(case, f"it does not tolerate the taints of the nodes ({why})", ordinary)


def _tolerate(case: Case, why: str, taints: list[Obj]) -> Explanation:
    risk = "the taint keeps the nodes for others: ask who set it"
    if not taints:
        return Explanation(why, Fix("If these pods may run there, add a toleration to the template", (TAINTS,), risk))
    taint = {k: v for k, v in taints[0].items() if k in ("key", "value", "effect") and v}
    summary = f"If these pods may run there, add a toleration for {taint_text(taint)}. If not, add nodes without it"
    tolerations = [*(case.pod_spec.get("tolerations") or ()), taint]  # A patch replaces the whole list.
    return Explanation(why, Fix(summary, (TAINTS, *_patch(case, tolerations=tolerations)), risk))


@constraint("Anti-affinity excludes every node", "anti-affinity rules")
def anti_affinity(case: Case, blocked: UnschedulablePods) -> Explanation:
    """Required pod anti-affinity needs more nodes or zones than the cluster has."""
    pod = blocked.first
    terms = required_terms(pod.spec, "podAntiAffinity") or required_terms(case.pod_spec, "podAntiAffinity")
    key = next((str(t.get("topologyKey")) for t in terms), "")
    count = len({labels_of(n).get(key) for n in blocked.nodes} - {None})
    if not blocked.nodes and key == "kubernetes.io/hostname":
        count = blocked.failure.count(blocked.reason)
    if count == case.desired and case.kind == "Deployment" and (case.ready >= count or not blocked.nodes):
        no_surge = {"spec": {"strategy": {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}}}
        summary = "Let the rollout end an old pod before it creates a new one (maxSurge 0), or add a node"
        fix = Fix(summary, (Patch(case.ref, no_surge, "strategic"),), "during a rollout one pod fewer serves")
        return Explanation(f"anti-affinity: a rollout creates 1 more pod than the {count} {key} domains can hold", fix)
    if pinned_volume(case, pod) and (peers := [p for p in case.pods if p.node in map(name_of, blocked.nodes)]):
        summary = f"Let {peers[0].name} stay. If {pod.name} has never run, its PVC is empty: have it created again on another node, by a StorageClass with WaitForFirstConsumer"
        why = f"anti-affinity: its volume is on {peers[0].node}, and {peers[0].name} is there already"
        return Explanation(why, Fix(summary, (describe("pv"),), "if it has run, that PVC has its data: keep it"))
    why, fewer = "every node runs a pod that it must avoid", []
    if 0 < count < case.desired:
        why = f"{case.desired} pods need different {key} domains, and there are {count}"
        fewer = [scale(case.ref, count)] if gate(case.evidence, [scale(case.ref, count)]) else []
    fix = Fix(
        "Add nodes (zones), run fewer replicas, or make the anti-affinity a preference (preferredDuringScheduling...)",
        (get("nodes", L=key or "kubernetes.io/hostname"), *fewer),
        "before you scale down a quorum system, let the members leave the cluster",
        tuple(Remedy("scale", case.label, (("to", count),)) for _ in fewer),
    )
    return Explanation(f"anti-affinity: {why}", fix)


@constraint("No running pod matches the pod affinity", "pod affinity rules")
def pod_affinity_unmatched(case: Case, blocked: UnschedulablePods) -> Explanation:
    """The pod must run near other pods, but these do not run, or run where it cannot."""
    terms = required_terms(blocked.first.spec, "podAffinity")
    near = " and ".join(f"pods with {text(t.get('labelSelector'))} in the same {t.get('topologyKey')}" for t in terms)
    fix = advice_with_rollback(case, "Start the pods that it must be near, or make the affinity a preference")
    return Explanation(f"it must be near {near or 'other pods'}, and no node satisfies that", fix)


@constraint("Topology spread excludes every node", "topology spread")
def topology_spread(case: Case, blocked: UnschedulablePods) -> Explanation:
    """A topology spread constraint excludes every node: the spread would become too uneven."""
    rules = blocked.first.spec.get("topologySpreadConstraints") or ()
    details = [
        f"maxSkew {r.get('maxSkew', 1)} over {r.get('topologyKey')}"
        + (f", minDomains {r['minDomains']}" if r.get("minDomains") else "")
        for r in rules
        if r.get("whenUnsatisfiable") != "ScheduleAnyway"
    ]
    summary = "Add or label nodes in the missing domains, raise maxSkew, or use whenUnsatisfiable: ScheduleAnyway"
    why = f"no node satisfies the spread constraints ({'; '.join(details) or 'not known'})"
    return Explanation(why, advice_with_rollback(case, summary, LABELS))


_NAMES_NODE = lazy_regex(r"(node|host)(name)?$")
"""Keys whose value is the name of a node. Drivers of local volumes have their own: topology.topolvm.io/node."""


@constraint(
    "Volume node affinity conflict",
    VOLUME_ELSEWHERE,
    "no available volume zone",
    needs=("persistentvolumes", "persistentvolumeclaims"),
)
def volume_zone(case: Case, blocked: UnschedulablePods) -> Explanation:
    """The pod's volume is pinned to a zone or node where the pod cannot run."""
    risk = "a volume cannot move, and a new claim starts empty: keep the old one while its disk may come back"
    where, summary = "the pod cannot run there", "Add a node where the volume is"
    volume = pinned_volume(case, blocked.first)
    if volume is None:
        return Explanation("its volume is not where the pod may run", Fix(summary, (describe("pv"), LABELS), risk))
    there = [n for n in case.all_nodes if node_selector_matches(volume["spec"]["nodeAffinity"].get("required"), n)]
    wanted = next(iter(affinity_expressions(volume)), {})
    key, values = str(wanted.get("key")), ", ".join(wanted.get("values") or ())
    if there and not any(n in there for n in allowed_nodes(case, blocked.first.pod)):
        where = f"only {node_names(there)} {verb(there, 'is')} there, which its own nodeSelector or affinity excludes"
        summary = f"Let its nodeSelector and affinity allow {node_names(there)} again: its data is there"
    elif case.all_nodes and not there and _NAMES_NODE.search(key):
        where = f"node {values} does not exist any more"
        summary = f"Bring {values} back under the same name: its disk has the data. Only if it is lost for good, restore the data from the peers or a backup into a new claim"
    elif case.all_nodes and not there:
        where = "no node is there"
    claim, name = volume["spec"].get("claimRef", {}).get("name"), name_of(volume)
    why = f"claim {claim} is on volume {name}, which needs {volume_affinity_text(volume)}, and {where}"
    fix = advice_with_rollback(case, summary, describe("pv", name), LABELS, risk=risk)
    return Explanation(why, fix if there else Fix(summary, (describe("pv", name), LABELS), risk), [volume])


@cause("Scheduling gates hold the pod back", "scheduling")
def scheduling_gated(case: Case) -> Hypothesis | None:
    """The pod has scheduling gates: a controller has to remove them before the pod is scheduled."""
    if not (pods := case.in_stage("gated")):
        return None
    gates = ", ".join(sorted({g["name"] for p in pods for g in p.spec.get("schedulingGates") or ()}))
    why = f"{clause(pods, 'has')} the scheduling gate(s) {gates}{case.lasting(pods[0].since)}"
    fix = Fix(
        f"Check that the controller runs that removes {gates}. If it no longer exists, remove the gate from the template",
        (case.show(case.resource, o="jsonpath={.spec.template.spec.schedulingGates}"),),
    )
    return Assessment(*pods).proves(why, f"{pods[0].label} spec.schedulingGates", pods[0].since).finding(why, fix)


# No node has room for it.

AUTOSCALERS = ("cluster-autoscaler", "karpenter")


@constraint("Not enough CPU on the nodes", "Insufficient cpu")
def insufficient_cpu(case: Case, blocked: UnschedulablePods) -> Explanation:
    """No node has enough free CPU for the pod."""
    return _shortage(case, blocked, "cpu")


@constraint("Not enough memory on the nodes", "Insufficient memory")
def insufficient_memory(case: Case, blocked: UnschedulablePods) -> Explanation:
    """No node has enough free memory for the pod."""
    return _shortage(case, blocked, "memory")


@constraint("Not enough of a resource on the nodes", "Too many pods", "Insufficient (?!cpu|memory)")
def insufficient_other(case: Case, blocked: UnschedulablePods) -> Explanation:
    """No node has enough of a resource other than CPU and memory: ephemeral storage, GPUs, or pods per node."""
    resource = blocked.reason.split()[-1]
    if resource == "pods":
        fix = Fix("Add nodes, or raise what a node may run (maxPods of its kubelet)", (describe("nodes"),))
        why = "every node that could take it already runs as many pods as it may, however much CPU and memory is free"
        return Explanation(why, fix, title="The nodes are full: too many pods")
    if is_device(resource) and case.all_nodes and not any(offers(n, resource) for n in case.all_nodes):
        summary = (
            f"Add a node with such a device, and see that the device plugin for {resource} runs there and finds it"
        )
        return Explanation(f"no node offers {resource}", Fix(summary, (describe("nodes"), get("daemonsets", A=True))))
    return _shortage(case, blocked, resource)


def _shortage(case: Case, blocked: UnschedulablePods, resource: str) -> Explanation:
    """Say how much is missing, and where."""
    pod, request = blocked.first, requested(blocked.first.pod, resource)
    room = most_free_node(case.evidence, resource, *blocked.nodes)
    is_tied = bool(blocked.nodes) and pinned_volume(case, pod) is not None
    why = f"it requests {format_quantity(resource, request)} {resource}"
    if not request:
        why = f"what it requests of {resource} is more than any node has left. What other pods request counts, not what they use"
    elif room is not None:
        is_known = room.free is not None and room.free < request  # The pods of others may not have been read.
        left = format_quantity(resource, room.free or Fraction(0)) if is_known else "too little"
        which = "where its volume is" if is_tied else "the node with the most free capacity"
        why += f", and {room.node}, {which}, has {left} of {format_quantity(resource, room.allocatable)} left"
    summary = f"Add nodes with more {resource}, or request less, here or in another workload"
    if blocked.nodes and all(offers(n, resource) < request for n in blocked.nodes):
        summary = f"Request less {resource}: even an empty node is too small. Or add larger nodes"
    elif is_tied:
        summary = f"Free {resource} on {node_names(blocked.nodes)}: move pods whose data is not there. Or request less"
    is_new = revision_before_trouble(case) is not None  # What has worked before is better than a guess.
    smaller = None if is_new else _smaller_request(case, pod, resource, room)
    fix = Fix(
        summary,
        (describe("node", room.node) if room else describe("nodes"), *filter(None, [smaller])),
        "a change of requests restarts all pods; request no less than it really uses" if smaller else "",
        (Remedy("resources", case.label, (("resource", resource),), as_settings(smaller) if smaller else None),),
    )
    return Explanation(
        why,
        with_rollback(case, fix),
        blocked.nodes if is_tied else (),
        suspect=component_down(case.evidence, *AUTOSCALERS),
    )


def _smaller_request(case: Case, pod: PodState, resource: str, room: FreeCapacity | None) -> Patch | None:
    """Return the patch that makes the largest container fit; None if it would lose more than half of a request that a node can meet."""
    if resource not in ("cpu", "memory") or room is None or room.free is None or not pod.containers:
        return None
    present, name = max((requested({"spec": {"containers": [c]}}, resource), c["name"]) for c in pod.containers)
    # A pod that requests all of a node no longer fits once a DaemonSet has a pod there.
    left = present - requested(pod.pod, resource) + min(room.free, room.allocatable * 9 / 10)
    is_modest = left >= present / 2 or present > room.allocatable
    if not (is_modest and 0 < left < present) or pod.spec.get("initContainers") or "resources" in pod.spec:
        return None
    amount = f"{int(left * 1000)}m" if resource == "cpu" else f"{left // 1024**2}Mi"
    return set_resources(case.obj, name, requests={resource: amount})


@constraint("The host port is already in use", "didn't have free ports")
def host_port_taken(case: Case, blocked: UnschedulablePods) -> Explanation:
    """The pod needs a host port, and another pod uses it on every node that could run the pod."""
    ports = _host_ports(blocked.first.pod)
    there = [p for n in blocked.nodes for p in pods_on(case.evidence, name_of(n)) if not is_finished(p)]
    holders = [name_of(p) for p in there if _host_ports(p) & ports]
    why = f"host port {', '.join(sorted(ports)) or 'it needs'} is taken on every node that could run it"
    why += f", by {', '.join(holders[:3])}" if holders else ""
    summary = "Use a Service or another port, or move what has the port: a node can run only one pod with it"
    return Explanation(why, advice_with_rollback(case, summary))


def _host_ports(pod: Obj) -> set[str]:
    return {str(p["hostPort"]) for c in containers_in(pod["spec"]) for p in c.get("ports") or () if p.get("hostPort")}


@constraint("The nodes are at their volume attachment limit", "exceed max volume count", needs=("csinodes",))
def volume_limit(case: Case, blocked: UnschedulablePods) -> Explanation:
    """The nodes already have the maximum number of volumes attached."""
    limits = {f" ({driver}: {count})" for (_, driver), count in attach_limits(case.scope).items()}
    fix = as_advice(MORE_ATTACHMENTS, get("volumeattachments"), also="; only attached volumes count, not unused claims")
    return Explanation(f"the nodes have as many volumes as they can attach{min(limits, default='')}", fix)


_PREEMPTOR = lazy_regex(r"Preempted by (?:a )?(?:pod )?(?:(\S+)/)?(\S+)")


@cause("Preempted by higher-priority pods", "scheduling", needs=("pods", "events", "priorityclasses"))
def preempted(case: Case) -> Hypothesis | None:
    """The scheduler evicts this workload's pods for pods of higher priority (preemption)."""
    marks = ((p, condition(p.pod, "DisruptionTarget") or {}) for p in case.pods)
    victims = [p for p, mark in marks if mark.get("reason") == "PreemptionByScheduler"]
    waiting, events = case.in_stage("unscheduled"), events_of_its_pods(case, "Preempted")
    if not victims and not (events and (waiting or case.missing_count)):
        return None
    assessment, victim = Assessment(*victims, *waiting), names(victims) or events[-1].name
    assessment.proves(events[-1] if events else f"{victim}: DisruptionTarget, PreemptionByScheduler")
    # Events name the pod by uid, older ones by namespace and name.
    space, name = match.groups() if events and (match := _PREEMPTOR.search(events[-1].message)) else ("", "")
    pod = case.evidence.get("pods", space or case.namespace, name)
    pod = pod or next(iter(case.evidence.objects.indexed("*", "uid", name)), None)
    by = workload_of(case.evidence, pod) if pod else None
    who = f"{label_of(by)} in {namespace_of(by)}" if by else "pods of higher priority"
    fix = Fix(
        f"Add nodes, or give {who} a lower PriorityClass if {case.label} matters more",
        (get("priorityclass"),),
        f"a higher priority for {case.label} would let it preempt others in turn",
    )
    return assessment.finding(f"{who} preempted {victim}", fix, [by, *victims, *waiting])


_REJECTIONS = ("OutOf", "NodeAffinity", "NodePorts", "UnexpectedAdmissionError")
"""Beginnings of status.reason when the kubelet's admission fails, for tables, which have no message."""


@cause("A node rejects the pods that are bound to it", "scheduling")
def rejected_by_node(case: Case) -> Hypothesis | None:
    """The kubelet rejects the pods: they name their node, and it cannot take them."""
    # Under pressure it says the same, and that is a trouble of the node.
    failed = [p for p in case.in_stage("failed") if p.reason not in ("Evicted", "NodeShutdown")]
    rejected = [p for p in failed if p.message.startswith("Pod was rejected") or p.reason.startswith(_REJECTIONS)]
    if not rejected or case.was_replaced(rejected[0]):
        return None
    last = max(rejected, key=lambda p: p.since or 0)
    message = last.message.removeprefix("Pod was rejected: ") or last.reason
    summary = "Change in the pod or on the node what the kubelet names, or run the pod elsewhere"
    steps: list[Step] = [describe("node", last.node)]
    if case.pod_spec.get("nodeName") and case.kind != "Pod":
        summary = "Take nodeName out of the pod template, so that the scheduler chooses a node with room"
        steps.insert(0, remove_field(case.ref, "/spec/template/spec/nodeName"))
    assessment = Assessment(case, *rejected[:3]).proves(f"{last.reason}: {message}", f"{last.label} status", last.since)
    return assessment.finding(f"{last.node} rejects each pod of {case.label}: {message}", Fix(summary, tuple(steps)))
