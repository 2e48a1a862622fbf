"""Constraints of the scheduler on where a pod may run. nodes/scheduling.py decides which of them is the cause."""

from quorate.diagnose.case import Case, clause
from quorate.diagnose.causes import SCHEDULING, cause
from quorate.diagnose.causes.capacity import end_old_pod_first, kept_old_pods
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.nodes.scheduling import (
    CORDONED,
    OTHER_LABELS,
    VOLUME_ELSEWHERE,
    Explanation,
    UnschedulablePods,
    allowed_nodes,
    constraint,
    expressions_text,
    find_unschedulable,
    node_names,
    pinned_volume,
    required_terms,
    selector_text,
    volume_affinity_text,
)
from quorate.diagnose.nodes.states import UNWELL, is_control_plane, taint_text, untolerated_taints
from quorate.diagnose.rollouts import advice_with_rollback
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube import Obj
from quorate.kube.claims import affinity_expressions
from quorate.kube.names import CONTROL_PLANE
from quorate.kube.objects import labels_of, name_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import matches_selector, node_selector_matches, required_affinity, text
from quorate.kube.suggestions import nearest
from quorate.kube.taints import NODE_STATE_TAINTS
from quorate.model.command import describe, get, kubectl, placeholder
from quorate.model.disruption import gate
from quorate.model.fix import Fix, Manual, ObjectRef, Remedy, Step, cordon, patch_pod_spec, scale, set_labels
from quorate.model.pod_state import PodState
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
        field = "node affinity" if any(c.get("image") for c in pod.containers) else "nodeSelector or node affinity"
        shown = case.show("pod", pod.name, o="jsonpath={.spec.nodeSelector}{.spec.affinity}")
        fix = Fix("Compare them with the labels of the nodes. Label a node, or correct the template", (shown, LABELS))
        return Explanation(f"no node has the labels that its {field} asks for", fix)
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
    if case.kind == "Node" and case.spec.get("unschedulable"):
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
    if taints and not ordinary:
        return _of_control_plane(case, blocked, taints[0]["key"])
    return _tolerate(case, pod, f"it does not tolerate the taints of the nodes ({why})", ordinary)


def _tolerate(case: Case, pod: PodState, why: str, taints: list[Obj]) -> Explanation:
    risk = "the taint keeps the nodes for others: ask who set it"
    if not taints:
        return Explanation(why, Fix("If these pods may run there, add a toleration to the template", (TAINTS,), risk))
    taint = {k: v for k, v in taints[0].items() if k in ("key", "value", "effect") and v}
    summary = f"If these pods may run there, add a toleration for {taint_text(taint)}. If not, add nodes without it"
    if near := next((t for t in pod.spec.get("tolerations") or () if t.get("key") == taint["key"]), None):
        why += f"; the toleration is {taint_text(near).removesuffix(':None')}"
        summary = f"Correct the toleration: the taint is {taint_text(taint)}"
    # A patch replaces the whole list.
    tolerations = [*(t for t in case.pod_spec.get("tolerations") or () if t != near), taint]
    return Explanation(why, Fix(summary, (TAINTS, *_patch(case, tolerations=tolerations)), risk))


def _of_control_plane(case: Case, blocked: UnschedulablePods, key: str) -> Explanation:
    nodes, keeps = blocked.nodes, f"the taint {key}, which keeps ordinary pods away from control planes"
    if 0 < len(nodes) < len(case.all_nodes):
        field = "nodeSelector" if selector_text(blocked.first.pod) else "affinity or volume"
        fix = advice_with_rollback(case, f"Correct its {field}, unless it has to run on the control plane", LABELS)
        why = f"its {field} allows only {node_names(nodes)}, with {keeps}"
        return Explanation(why, fix, [case], "The pod asks for a node of the control plane")
    fix = Fix(
        "Add a worker node. If this cluster is meant to run everything on its control plane, remove the taint",
        (Manual(kubectl("taint", "nodes", f"{key}:NoSchedule-", all=True)),),
        "pods then share the machine with the API server and etcd, and can take memory from them",
    )
    which = f"{node_names(case.all_nodes)}, the only node," if len(case.all_nodes) == 1 else "every node"
    return Explanation(f"{which} has {keeps}", fix, nodes, "The cluster has only control plane nodes")


@constraint("Anti-affinity excludes every node", "anti-affinity rules")
def anti_affinity(case: Case, blocked: UnschedulablePods) -> Explanation:
    """Required pod anti-affinity needs more nodes or zones than the cluster has."""
    pod = blocked.first
    if blocked.nodes and (volume := pinned_volume(case, pod)) is not None:
        return _beside_a_peer(case, blocked, volume)
    terms = required_terms(pod.spec, "podAntiAffinity") or required_terms(case.pod_spec, "podAntiAffinity")
    key = next((str(t.get("topologyKey")) for t in terms), "")
    count = len({labels_of(n).get(key) for n in blocked.nodes} - {None})
    if not blocked.nodes and key == "kubernetes.io/hostname":
        count = blocked.failure.count(blocked.reason)
    if count == case.desired and (kept_old_pods(case, pod) or (case.kind == "Deployment" and not blocked.nodes)):
        why = f"anti-affinity: a rollout creates 1 more pod than the {count} {key} domains can hold"
        return Explanation(why, end_old_pod_first(case, "add a node"))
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


def _beside_a_peer(case: Case, blocked: UnschedulablePods, volume: Obj) -> Explanation:
    name = volume["spec"].get("claimRef", {}).get("name", "")
    why = f"the volume of its claim {name} is on {node_names(blocked.nodes)}, where a pod runs that it must avoid"
    fix = Fix(
        f"Add a node where {name} can be used, or copy its data to a volume elsewhere. WaitForFirstConsumer in the class prevents this",
        (describe("pv", name_of(volume)),),
        f"{name} may have data: do not delete it before the member has them elsewhere",
    )
    return Explanation(why, fix, [f"PersistentVolumeClaim/{name}"])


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
    details = []
    for rule in blocked.first.spec.get("topologySpreadConstraints") or ():
        key, least = str(rule.get("topologyKey")), rule.get("minDomains")
        count = len({labels_of(n).get(key) for n in case.all_nodes} - {None})
        if rule.get("whenUnsatisfiable") != "ScheduleAnyway":
            skew = f"maxSkew {rule.get('maxSkew', 1)} over {f'{count} ' if count else ''}{key}"
            details.append(f"no node has the label {key}" if case.all_nodes and not count else skew)
            details += [f"minDomains {least}"] if least else []
    summary = "Add nodes in the missing domains, raise maxSkew, or use whenUnsatisfiable: ScheduleAnyway"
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
    elif case.all_nodes and not any(key in labels_of(n) for n in case.all_nodes):
        where = f"no node has the label {key} at all"
        summary = (
            "Get the node plugin of its driver to run, which sets this label, or label the nodes that can reach it"
        )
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
