"""Causes for which the scheduling rules allow no node."""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from quorate.diagnose.case import Case, clause
from quorate.diagnose.causes import SCHEDULING, cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.nodes.scheduling import (
    AFTER_VOLUMES,
    SchedulingFailure,
    UnschedulablePods,
    affinity_terms,
    affinity_text,
    allowed_nodes,
    anti_terms,
    domains,
    find_unschedulable,
    lost_node,
    node_names,
    selector_text,
    taint_text,
    term_for_own_pods,
    untolerated_taints,
    volume_affinity_text,
    volume_nodes,
    volumes_of,
)
from quorate.diagnose.nodes.shortage import NO_SURGE
from quorate.diagnose.rollouts import advice_with_rollback
from quorate.diagnose.workload import REVISION_RESOURCES, ROLLED_OUT
from quorate.kube import Obj
from quorate.kube.claims import reclaim_policy
from quorate.kube.clock import SECOND, Instant
from quorate.kube.names import CONTROL_PLANE
from quorate.kube.objects import annotations_of, controller_of, field_at, labels_of, name_of, spec_of
from quorate.kube.pod import condition
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import fits_node, matches_affinity, matches_selector, required_affinity, selector, text
from quorate.kube.suggestions import nearest
from quorate.kube.taints import NODE_STATE_TAINTS
from quorate.model.command import describe, get, kubectl, placeholder
from quorate.model.disruption import gate
from quorate.model.events import created_at
from quorate.model.fix import (
    Delete,
    Fix,
    Manual,
    ObjectRef,
    Patch,
    Remedy,
    Step,
    cordon,
    patch_pod_spec,
    scale,
    set_labels,
)
from quorate.model.pod_state import PodState
from quorate.model.unknown_fields import is_from_text
from quorate.model.wording import verb

RESTORED = "velero.io/restore-name"
"""A label that Velero gives to what it restores."""
REASONS = ("didn't match pod anti-affinity rules", "didn't satisfy existing pods anti-affinity rules")


@cause("Anti-affinity excludes every node", "scheduling", "mechanism", needs=SCHEDULING)
def anti_affinity(case: Case) -> Hypothesis | None:
    """Required pod anti-affinity needs more nodes or zones than the cluster has."""
    blocked_pods = find_unschedulable(case, *REASONS)
    if blocked_pods is None:
        return None
    pod = blocked_pods.first
    assessment = blocked_pods.assess(case)
    shared = _shared_node(case, pod)
    if shared is not None:
        sentence = f"{pod.name} cannot be scheduled: {shared.text}, and anti-affinity keeps them apart"
        assessment.proves(shared.text, f"PersistentVolume/{shared.volume} spec.nodeAffinity")
        return assessment.finding(
            sentence, _other_volume(case, pod, shared), [pod, f"PersistentVolumeClaim/{shared.claim}"]
        )
    term = term_for_own_pods(case, anti_terms(pod.pod) or anti_terms({"spec": case.pod_spec}))
    key = str((term or {}).get("topologyKey") or "")
    domain_values = domains(case, key) if key else set()
    from quorate.diagnose.nodes.fit import meant_nodes  # With the scheduler, which few diagnoses need.

    meant = {labels_of(f.node).get(key) for f in meant_nodes(case.evidence, pod.pod)}
    domain_values &= meant or domain_values
    were_read = bool(case.all_nodes)
    # If its pods exclude as many nodes as it wants pods, the waiting one is one more.
    is_more = not were_read and key == "kubernetes.io/hostname" and case.desired == _excluded(blocked_pods.failure)
    count = case.desired if is_more else len(domain_values)
    surges = _surges(case) and bool(case.outdated or is_more)
    detail = ""
    if key and (were_read or is_more):
        detail = f"{case.desired + surges} pods need different {key} domains, and there are {count}"
        if case.desired > count:
            assessment.proves(detail, f"{pod.label} spec.affinity.podAntiAffinity")
        elif case.desired + surges > count:
            detail = f"a rollout creates 1 more pod than the {count} {key} domains can hold"
            assessment.proves(detail, f"{case.label} spec.strategy.rollingUpdate.maxSurge")
        else:
            assessment.contradicts(f"{detail}: that is enough if all these nodes are available")
    sentence = blocked_pods.because(f"anti-affinity: {detail or 'every node runs a pod that it must avoid'}")
    commands: list[Step] = [get("nodes", L=key or "kubernetes.io/hostname")]
    remedies: tuple[Remedy, ...] = ()
    if 0 < count < case.desired and gate(case.evidence, [scale(case.ref, count)]):
        commands.append(scale(case.ref, count))
        remedies = (Remedy("scale", case.label, (("to", count),)),)
    if surges and case.desired == count:
        summary = (
            "Let the rollout end an old pod before it creates a new one: set maxSurge to 0 and maxUnavailable to 1"
        )
        advice = Fix(summary, (Patch(case.ref, NO_SURGE, "strategic"),), "during a rollout one pod fewer serves")
        return assessment.finding(sentence, advice)
    advice = Fix(
        "Add nodes (zones), run fewer replicas, or make the anti-affinity a preference (preferredDuringScheduling...)",
        tuple(commands),
        "before you scale down a quorum system, let the members leave the cluster",
        remedies,
    )
    return assessment.finding(sentence, advice)


def _excluded(failure: SchedulingFailure) -> int:
    """Return how many nodes anti-affinity excludes. Kubernetes before 1.22 counts each for two reasons."""
    return max(failure.count(reason) for reason in REASONS)


def _surges(case: Case) -> bool:
    """Whether a rollout creates a new pod before an old one ends."""
    surge = field_at(case.spec, "strategy", "rollingUpdate").get("maxSurge")
    return case.kind == "Deployment" and case.strategy == "RollingUpdate" and str(surge) not in ("0", "0%")


@dataclass(frozen=True, slots=True)
class _SharedNode:
    """The volume of a waiting pod is where a pod runs that it must avoid. `is_new`: no pod has ever used the claim."""

    claim: str
    volume: str
    text: str
    is_new: bool


def _shared_node(case: Case, pod: PodState) -> _SharedNode | None:
    own = [p for p in case.pods if p.node and p.stage not in ("failed", "succeeded")]
    for volume in volumes_of(case, pod.pod):
        nodes = {name_of(n) for n in volume_nodes(case, volume)} if volume["spec"].get("nodeAffinity") else set()
        there = [p for p in own if p.node in nodes]
        if not nodes or len({p.node for p in there}) < len(nodes):
            continue
        name = str((volume["spec"].get("claimRef") or {}).get("name"))
        claim = case.claim_named(name)
        created = created_at(claim) if claim is not None else None
        born = created_at(pod.pod)
        # The StatefulSet controller creates a claim together with the first pod that uses it.
        is_new = (
            created is not None
            and born is not None
            and abs(born - created) < 5 * SECOND
            and not _may_hold_data(claim or {}, volume, created)
        )
        text = f"the volume of its claim {name} is on {', '.join(sorted(nodes))}, where {clause(there, 'runs')}"
        return _SharedNode(name, name_of(volume), text, is_new)
    return None


def _may_hold_data(claim: Obj, volume: Obj, created: Instant) -> bool:
    """Whether a claim that no pod has used can have data: restored, copied from a source, or left on an older volume."""
    spec = spec_of(claim)
    labels = {**labels_of(claim), **labels_of(volume)}
    made = created_at(volume)
    is_older = made is not None and made < created - 5 * SECOND
    return bool(
        spec.get("dataSource")
        or spec.get("dataSourceRef")
        or RESTORED in labels
        or (is_older and reclaim_policy(volume) != "Retain")
    )


def _other_volume(case: Case, pod: PodState, shared: _SharedNode) -> Fix:
    class_hint = (
        "A storage class with volumeBindingMode: WaitForFirstConsumer makes each volume where its pod can run, so that this does "
        "not happen again"
    )
    if not shared.is_new:
        return Fix(
            f"Both members need a node of their own: copy the data of {shared.claim} to a volume elsewhere, or restore it there "
            f"from the peers. {class_hint}",
            (describe("pv", shared.volume),),
            f"{shared.claim} may have data: do not delete it before the member has them elsewhere",
        )
    volume = case.volume_named(shared.volume) or {}
    by_hand = "pv.kubernetes.io/provisioned-by" not in annotations_of(volume)
    first = "Make a volume on another node. Then create" if by_hand else "Create"
    return Fix(
        f"{first} the claim {shared.claim} again: no pod has ever used it, so it is empty. {class_hint}",
        (Delete(case.ref_to("PersistentVolumeClaim", shared.claim), wait=False), case.delete_pod(pod.name)),
        "delete only this claim: those of the members that run have their data",
    )


AFFINITY_REASONS = ("didn't match Pod's node affinity/selector", "didn't satisfy plugin(s) [NodeAffinity]")


@cause("No node matches the node affinity", "scheduling", "mechanism", needs=SCHEDULING)
def node_affinity_unmatched(case: Case) -> Hypothesis | None:
    """No node matches the pod's required node affinity."""
    blocked_pods = find_unschedulable(case, *AFFINITY_REASONS)
    if blocked_pods is None or required_affinity(blocked_pods.first.pod) is None:
        return None
    pod = blocked_pods.first
    assessment, affinity = blocked_pods.assess(case), affinity_text(pod.pod)
    nodes = case.all_nodes
    fitting = [n for n in nodes if matches_affinity(pod.pod, n)]
    if nodes and not fitting:
        assessment.suggests(f"none of {len(nodes)} nodes matches {affinity}", f"{pod.label} spec.affinity.nodeAffinity")
    elif fitting:
        assessment.contradicts(f"{name_of(fitting[0])} matches {affinity}: it is rejected for another reason")
    sentence = blocked_pods.because(
        f"{'no' if not fitting else 'hardly any'} node matches its required affinity ({affinity})"
    )
    advice = advice_with_rollback(
        case, "Add or label nodes that match, or correct the affinity", get("nodes", show_labels=True)
    )
    return assessment.finding(sentence, advice)


_KIND_INGRESS = lazy_regex(r"provider/kind/|\bkind\b.{0,200}\bingress-ready\b", re.S)
REASON = "didn't match Pod's node affinity/selector"

IDENTITIES = (
    "kubernetes.io/hostname",
    "topology.kubernetes.io/zone",
    "topology.kubernetes.io/region",
    "kubernetes.io/arch",
    "kubernetes.io/os",
)
"""Labels that say what a node is. To write another value does not make it so."""


@cause("No node matches the node selector", "scheduling", "mechanism", needs=SCHEDULING)
def node_selector_unmatched(case: Case) -> Hypothesis | None:
    """No node has the labels that the pod's nodeSelector requires."""
    blocked_pods = find_unschedulable(case, REASON)
    if blocked_pods is None:
        return None
    pod = blocked_pods.first
    selector = pod.spec.get("nodeSelector") or {}
    if not selector or (is_from_text(pod.pod) and all(k.endswith("/os") and v == "linux" for k, v in selector.items())):
        return _unread(case, blocked_pods)
    assessment, labels = blocked_pods.assess(case), selector_text(pod.pod)
    nodes = case.all_nodes
    fitting = [n for n in nodes if matches_selector(pod.pod, n)]
    if nodes and not fitting:
        assessment.suggests(f"none of {len(nodes)} nodes has {labels}", f"{pod.label} spec.nodeSelector")
    elif fitting:
        assessment.contradicts(f"{name_of(fitting[0])} has {labels}: it is rejected for another reason")
    else:
        assessment.missing("the nodes were not read")
    sentence = blocked_pods.because(f"{'no' if not fitting else 'hardly any'} node has the label(s) {labels}")
    wanted = pod.spec["nodeSelector"]
    known = [labels_of(n) for n in nodes]
    key, value = next(
        ((k, v) for k, v in wanted.items() if not any(n.get(k) == v for n in known)), next(iter(wanted.items()))
    )
    similar = nearest(value, {n[key] for n in known if key in n}, 1)
    if key in IDENTITIES:
        summary = f"There is no node with {key}={value}: correct the nodeSelector, or take it out"
        command = _select(case, key, None)
    elif similar:
        sentence += f"; there are nodes with {key}={similar[0]}"
        summary, command = (f"Correct {key} in the nodeSelector: {similar[0]} exists", _select(case, key, similar[0]))
    else:
        summary = f"Label a node with {labels}, or correct the nodeSelector"
        command = set_labels(ObjectRef("Node", "", placeholder("node")), {key: value})
    advice = advice_with_rollback(case, summary, get("nodes", show_labels=True), command)
    return assessment.finding(sentence, advice)


def _unread(case: Case, blocked_pods: UnschedulablePods) -> Hypothesis | None:
    """Return what the scheduler says, if the spec of the pods was not read and so the labels are not known."""
    pod = blocked_pods.first
    is_described = any(c.get("image") for c in pod.containers)
    if pod.spec.get("affinity") or (is_described and not is_from_text(pod.pod)):
        return None
    # A DaemonSet binds each pod to its node by an affinity, so all other nodes are counted.
    is_daemon = (controller_of(pod.pod) or {}).get("kind") == "DaemonSet"
    if is_described and (is_daemon or blocked_pods.failure.count(REASON) < _nodes_for_pods(blocked_pods)):
        return None
    assessment = blocked_pods.assess(case)
    unread = "kubectl describe prints no affinity" if is_described else "the spec of the pod was not read"
    assessment.missing(f"{unread}, so the labels that it asks for are not known")
    summary = "Compare the labels that it asks for (nodeSelector, or a required node affinity) with those of the nodes. Label a node, or correct the pod template"
    commands: tuple[Step, ...] = (
        case.show("pod", pod.name, o="jsonpath={.spec.nodeSelector}{.spec.affinity}"),
        get("nodes", show_labels=True),
    )
    if _KIND_INGRESS.search(case.evidence.text):
        summary = "The manifest of ingress-nginx for kind asks for a node with ingress-ready=true: create the cluster with that label, or label a node"
        commands = (
            get("nodes", show_labels=True),
            set_labels(ObjectRef("Node", "", placeholder("node")), {"ingress-ready": "true"}),
        )
    share = "no node has" if blocked_pods.share >= 1 else "of the nodes with room none has"
    field = "node affinity" if is_described else "nodeSelector or node affinity"
    sentence = blocked_pods.because(f"{share} the labels that its {field} asks for")
    return assessment.finding(sentence, Fix(summary, commands))


def _nodes_for_pods(blocked_pods: UnschedulablePods) -> int:
    """Return how many nodes neither a taint nor a cordon closes, and at least most of all: else what closes them may be the cause."""
    failure = blocked_pods.failure
    return max(failure.total - failure.count("taint", "were unschedulable"), failure.total // 2 + 1)


def _select(case: Case, key: str, value: str | None) -> Step:
    """Return the command that gives the nodeSelector another value, or takes it out; pods without a template cannot be changed so."""
    if case.kind not in ROLLED_OUT:
        return case.show_yaml()
    return patch_pod_spec(case.ref, nodeSelector={key: value})


CORDON_REASON = "were unschedulable"


@cause("Nodes are cordoned", "scheduling", "mechanism", needs=SCHEDULING)
def nodes_cordoned(case: Case) -> Hypothesis | None:
    """Nodes are cordoned, and the pod fits on no other node."""
    if case.kind == "Node":
        return _of_node(case)
    blocked_pods = find_unschedulable(case, CORDON_REASON)
    if blocked_pods is None:
        return None
    others = [n for n, reason in blocked_pods.failure.reasons if CORDON_REASON not in reason]
    if not case.all_nodes and max(others, default=0) > blocked_pods.failure.count(CORDON_REASON):
        return None  # What keeps it from most nodes decides, and tells of these, too.
    assessment = blocked_pods.assess(case)
    nodes = blocked_pods.nodes or case.all_nodes
    cordoned = [n for n in nodes if n["spec"].get("unschedulable")]
    if cordoned:
        assessment.suggests(
            f"{node_names(cordoned)} {verb(cordoned, 'is')} cordoned", f"Node/{name_of(cordoned[0])} spec.unschedulable"
        )
    elif case.all_nodes:
        assessment.contradicts("no node is cordoned any more")
    node_text = node_names(cordoned) or "some nodes"
    sentence = blocked_pods.because(f"{node_text} {verb(cordoned, 'is')} cordoned, and no other node fits")
    usable = [n for n in cordoned if (condition(n, "Ready") or {}).get("status") in (None, "True")]
    advice = Fix(
        "Uncordon a node when its maintenance is over, or add one"
        + ("" if usable or not cordoned else f": {node_text} cannot run pods now, as the kubelet is not ready"),
        tuple(cordon(name_of(n), False) for n in usable[:3]),
        "it may have been cordoned because it is broken",
        tuple(Remedy("uncordon", f"Node/{name_of(n)}") for n in usable[:3]),
    )
    return assessment.finding(sentence, advice, [*blocked_pods.pods, *(f"Node/{name_of(n)}" for n in cordoned)])


def _of_node(case: Case) -> Hypothesis | None:
    """Assess a node of which no pods were seen."""
    if not case.spec.get("unschedulable"):
        return None
    advice = Fix(
        "Uncordon it if its maintenance is over: a drain or an upgrade that was interrupted leaves it so",
        (cordon(case.name, False),),
        "it may have been cordoned because it is broken",
    )
    sentence = f"{case.name} is cordoned, so no new pod is placed there"
    assessment = Assessment().proves("it is marked as unschedulable", f"{case.label} spec.unschedulable")
    return assessment.finding(sentence, advice)


POD_AFFINITY_REASON = "didn't match pod affinity rules"


@cause("No running pod matches the pod affinity", "scheduling", "mechanism", needs=SCHEDULING)
def pod_affinity_unmatched(case: Case) -> Hypothesis | None:
    """The pod must run near other pods, but these do not run, or run where it cannot."""
    blocked_pods = find_unschedulable(case, POD_AFFINITY_REASON)
    if blocked_pods is None:
        return None
    pod = blocked_pods.first
    assessment = blocked_pods.assess(case)
    detail = ""
    for term in affinity_terms(pod.pod):
        pod_selector = selector(term.get("labelSelector"))
        running = [p for p in case.listed("pods") if pod_selector.matches(labels_of(p)) and p["spec"].get("nodeName")]
        detail = f"{text(term.get('labelSelector'))} in the same {term.get('topologyKey')}"
        if not running:
            assessment.suggests(
                f"no pod with {text(term.get('labelSelector'))} runs in {case.namespace}",
                f"{pod.label} spec.affinity.podAffinity",
            )
            break
    sentence = blocked_pods.because(f"it must be near pods with {detail}, and no node satisfies that")
    advice = advice_with_rollback(case, "Start the pods that it must be near, or make the affinity a preference")
    return assessment.finding(sentence, advice)


@cause("Scheduling gates hold the pod back", "scheduling")
def scheduling_gated(case: Case) -> Hypothesis | None:
    """The pod has scheduling gates: a controller has to remove them before the pod is scheduled."""
    pods = case.in_stage("gated")
    if not pods:
        return None
    pod = pods[0]
    gates = sorted({g["name"] for p in pods for g in p.spec.get("schedulingGates") or ()})
    age = case.lasting(pod.since)
    assessment = Assessment().proves(
        f"{clause(pods, 'has')} the gate(s) {', '.join(gates)}{age}", f"{pod.label} spec.schedulingGates", pod.since
    )
    if pod.reason == "SchedulingGated":
        assessment.suggests("PodScheduled is False: SchedulingGated", f"{pod.label} condition PodScheduled")
    sentence = f"{clause(pods, 'is')} ignored by the scheduler: it still has the gate(s) {', '.join(gates)}{age}"
    advice = Fix(
        f"The controller that sets {', '.join(gates)} has to remove it: check that it runs. If it no longer exists, remove the "
        "gate from the template",
        (case.show(case.resource, o="jsonpath={.spec.template.spec.schedulingGates}"),),
    )
    return assessment.finding(sentence, advice, pods)


TAINT_REASONS = ("had untolerated taint", "had taint")
NAMED = lazy_regex(r"taints? \{([^:}\s]+)")
"""How the scheduler names a taint since 1.16: {key: value}."""
"""Permanent taints: that they keep pods away is normal."""
UNTIL_SET_UP = lazy_regex(r"/(?:uninitialized|agent-not-ready|unregistered)$")
"""Taints with which a node begins, and which a cloud controller, network plugin or driver takes away."""
CORDON = "node.kubernetes.io/unschedulable"
STATES = {
    "node.kubernetes.io/not-ready": "are not ready",
    "node.kubernetes.io/unreachable": "do not answer",
    "node.kubernetes.io/disk-pressure": "run short of disk space",
    "node.kubernetes.io/memory-pressure": "run short of memory",
    "node.kubernetes.io/pid-pressure": "run short of process ids",
    "node.kubernetes.io/unschedulable": "are cordoned",
    "node.kubernetes.io/network-unavailable": "have no network for pods yet",
    "node.cloudprovider.kubernetes.io/uninitialized": "wait for the cloud controller manager",
}
"""What the taints mean that Kubernetes sets itself."""


@cause("The nodes have taints that the pod does not tolerate", "scheduling", "mechanism", needs=SCHEDULING)
def taints_untolerated(case: Case) -> Hypothesis | None:
    """The nodes have taints that the pod does not tolerate."""
    blocked_pods = find_unschedulable(case, *TAINT_REASONS)
    if blocked_pods is None:
        return None
    pod = blocked_pods.first
    assessment = blocked_pods.assess(case)
    nodes = blocked_pods.nodes or case.all_nodes
    tainted = [(n, t) for n in nodes for t in untolerated_taints(pod.pod, n)]
    deliberate = [
        (n, t)
        for n, t in tainted
        if not str(t.get("key")).startswith(NODE_STATE_TAINTS) and t.get("key") not in CONTROL_PLANE
    ]
    detail = ""
    unread = all(is_from_text(n) and not n["spec"].get("taints") for n in nodes)
    keys = set(NAMED.findall(blocked_pods.failure.text)) or {str(t.get("key")) for _, t in tainted}
    own = {str(t.get("key")) for _, t in tainted} - {CORDON}
    if own and own <= {*CONTROL_PLANE} and len(nodes) == len(allowed_nodes(case, pod.pod)) < len(case.all_nodes):
        return _sent_to_control_planes(case, blocked_pods, assessment, min(own), nodes)
    if blocked_pods.share >= 1 and keys and keys <= {*CONTROL_PLANE}:
        return _only_control_planes(blocked_pods, assessment, sorted(keys), nodes)
    if unread and blocked_pods.share >= 1 and (states := [STATES[k] for k in sorted(keys) if k in STATES]):
        return _in_a_state(blocked_pods, assessment, " or ".join(states))
    if deliberate:
        taints = sorted({taint_text(t) for _, t in deliberate})
        detail = f"{node_names([n for n, _ in deliberate])} {verb(deliberate, 'has')} {', '.join(taints)}"
        assessment.supports(0.5 * blocked_pods.share, detail, f"Node/{name_of(deliberate[0][0])} spec.taints")
    elif tainted:
        kinds = sorted({taint_text(t) for _, t in tainted})
        assessment.contradicts(
            f"the taints are {', '.join(kinds)}: they show the state of a node or are permanent, and do not concern "
            "this pod"
        )
    elif not unread:
        assessment.contradicts("no node has such a taint any more")
    sentence = blocked_pods.because(
        f"{'it does' if len(blocked_pods.pods) == 1 else 'they do'} not tolerate the taints of the "
        f"nodes{f' ({detail})' if detail else ''}"
    )
    first = taint_text(deliberate[0][1]) if deliberate else "the taint"
    slip = next((t for _, taint in deliberate if (t := _nearly_tolerated(pod.pod, taint))), "")
    if slip:
        assessment.notes(f"the toleration is {slip}, not {first}", f"{pod.label} spec.tolerations")
        sentence += f"; the toleration is {slip}"
    advice = Fix(
        f"Correct the toleration {slip}: the taint is {first}"
        if slip
        else f"If these pods may run there, add a toleration for {first} to the template. If not, add nodes without the taint",
        (
            get("nodes", o="custom-columns=NAME:.metadata.name,TAINTS:.spec.taints"),
            *(_tolerate(case, deliberate[0][1]) if deliberate and not slip else ()),
        ),
        "the taint keeps the nodes for others: ask who set it",
    )
    if deliberate and all(UNTIL_SET_UP.search(str(t.get("key"))) for _, t in deliberate):
        owner = str(deliberate[0][1].get("key")).partition("/")[0]
        sentence += ": they are not set up yet"
        advice = Fix(
            f"See why the agent or controller behind {owner} does not set the nodes up: it then takes the taint away",
            (get("daemonsets,deployments", n="kube-system"), advice.steps[0]),
            "do not tolerate this taint or take it away: pods would start without network, volumes or the node's addresses",
        )
    return assessment.finding(sentence, advice)


def _tolerate(case: Case, taint: Obj) -> tuple[Step, ...]:
    """Return the command that adds a toleration to those of the template: a patch replaces the whole list."""
    if case.kind not in REVISION_RESOURCES:
        return ()
    toleration = {k: v for k, v in taint.items() if k in ("key", "value", "effect")}
    tolerations = [*(case.pod_spec.get("tolerations") or ()), toleration]
    return (patch_pod_spec(case.ref, tolerations=tolerations),)


def _nearly_tolerated(pod: Obj, taint: Obj) -> str:
    """Return the toleration of a taint's key that has another value or effect; "" if there is none."""
    own = (t for t in pod["spec"].get("tolerations") or () if t.get("key") == taint.get("key") and t.get("key"))
    return next((taint_text(t) if t.get("effect") else f"{t['key']}={t.get('value', '')}" for t in own), "")


def _sent_to_control_planes(
    case: Case, blocked: UnschedulablePods, assessment: Assessment, key: str, nodes: Sequence[Obj]
) -> Hypothesis | None:
    """Say that a pod asks for the nodes of the control plane, while the cluster has others."""
    field = "nodeSelector" if blocked.pods[0].spec.get("nodeSelector") else "node affinity"
    sentence = blocked.because(
        f"its {field} allows only {node_names(nodes)}, and the taint {key} keeps ordinary "
        "pods away from the control plane"
    )
    advice = advice_with_rollback(
        case,
        f"Correct the {field}. Add a toleration only if it has to run on the control plane",
        get("nodes", show_labels=True),
    )
    return assessment.finding(
        sentence, advice, [*blocked.pods, case], title="The pod asks for a node of the control plane"
    )


def _only_control_planes(
    blocked: UnschedulablePods, assessment: Assessment, keys: list[str], nodes: Sequence[Obj]
) -> Hypothesis | None:
    """Say that a cluster has no node for ordinary pods, as one that was made with a single machine."""
    which = f"{node_names(list(nodes))}, the only {'node' if len(nodes) == 1 else 'nodes'}," if nodes else "every node"
    sentence = blocked.because(
        f"{which} has the taint {' or '.join(keys)}, which keeps ordinary pods away from control planes"
    )
    advice = Fix(
        "Add a worker node. If this cluster is meant to run everything on its control plane, as one with a single machine does, remove the taint",
        tuple(Manual(kubectl("taint", "nodes", f"{key}:NoSchedule-", all=True)) for key in keys),
        "pods then share the machine with the API server and etcd, and can take memory from them",
    )
    return assessment.finding(
        sentence,
        advice,
        [*blocked.pods, *(f"Node/{name_of(n)}" for n in nodes)],
        title="The cluster has only control plane nodes",
    )


def _in_a_state(blocked: UnschedulablePods, assessment: Assessment, state: str) -> Hypothesis | None:
    """Name the state of the nodes for which Kubernetes has set the taints, where only the scheduler's message was seen."""
    sentence = blocked.because(f"all nodes {state}")
    advice = Fix(
        "Look why, at the conditions and events of the nodes. Kubernetes takes the taint away by itself when that is over",
        (describe("nodes"),),
    )
    return assessment.finding(sentence, advice, blocked.pods, title="No node takes pods at present")


TOPOLOGY_SPREAD_REASON = "didn't match pod topology spread constraints"


@cause("Topology spread excludes every node", "scheduling", "mechanism", needs=SCHEDULING)
def topology_spread(case: Case) -> Hypothesis | None:
    """A topology spread constraint excludes every node: the spread would become too uneven."""
    blocked_pods = find_unschedulable(case, TOPOLOGY_SPREAD_REASON)
    if blocked_pods is None:
        return None
    pod = blocked_pods.first
    assessment = blocked_pods.assess(case)
    constraints = [
        c for c in pod.spec.get("topologySpreadConstraints") or () if c.get("whenUnsatisfiable") != "ScheduleAnyway"
    ]
    details = []
    for constraint in constraints:
        key, domain_values = (
            str(constraint.get("topologyKey")),
            domains(case, str(constraint.get("topologyKey")), usable=False),
        )
        min_domains = int(constraint.get("minDomains") or 0)
        count = f"{len(domain_values)} " if case.all_nodes else ""
        details.append(f"maxSkew {constraint.get('maxSkew', 1)} over {count}{key}")
        if not domain_values and case.all_nodes:
            assessment.suggests(f"no node has the label {key}", f"{pod.label} spec.topologySpreadConstraints")
        elif min_domains > len(domain_values) > 0:
            assessment.suggests(
                f"it needs {min_domains} {key}, and there are {len(domain_values)}",
                f"{pod.label} spec.topologySpreadConstraints",
            )
        else:
            assessment.notes(details[-1], f"{pod.label} spec.topologySpreadConstraints")
    sentence = blocked_pods.because(f"no node satisfies the spread constraints ({'; '.join(details) or 'not known'})")
    summary = "Add nodes in the missing domains, raise maxSkew, or use whenUnsatisfiable: ScheduleAnyway"
    if not case.all_nodes and (cordoned := blocked_pods.failure.count("were unschedulable")):
        sentence += f", and {cordoned} {'node is' if cordoned == 1 else 'nodes are'} cordoned"
        summary = f"If a node is being drained, wait until it is uncordoned. Otherwise a{summary[1:]}"
    advice = advice_with_rollback(case, summary, get("nodes", L="topology.kubernetes.io/zone"))
    return assessment.finding(sentence, advice)


VOLUME_ZONE_REASONS = (
    "didn't match PersistentVolume's node affinity",
    "had volume node affinity conflict",
    "had no available volume zone",
)


@cause(
    "Volume node affinity conflict",
    "scheduling",
    "mechanism",
    needs=("pods", "nodes", "persistentvolumes", "persistentvolumeclaims", "events"),
)
def volume_zone(case: Case) -> Hypothesis | None:
    """The pod's volume is pinned to a zone or node where the pod cannot run."""
    blocked_pods = find_unschedulable(case, *VOLUME_ZONE_REASONS)
    if blocked_pods is None:
        return None
    pod = blocked_pods.first
    assessment = blocked_pods.assess(case)
    pinned = next((v for v in volumes_of(case, pod.pod) if volume_affinity_text(v)), None)
    if pinned is None:
        assessment.missing("the volumes were not read, so their location is not known")
        if blocked_pods.failure.count(*AFTER_VOLUMES):
            assessment.contradicts("the scheduler names another reason for nodes on which its volume is")
        sentence = blocked_pods.because("its volume is not where the pod may run")
        return assessment.finding(sentence, _ADVICE)
    volume, place, nodes = name_of(pinned), volume_affinity_text(pinned), volume_nodes(case, pinned)
    claim = (pinned["spec"].get("claimRef") or {}).get("name")
    detail = f"claim {claim} is on volume {volume}, which needs {place}"
    assessment.suggests(detail, f"PersistentVolume/{volume} spec.nodeAffinity")
    lost = lost_node(case, pinned)
    advice = _ADVICE
    if lost:
        where = f"node {lost} does not exist any more"
        assessment.suggests(where, f"Node/{lost}")
        advice = Fix(
            f"Bring {lost} back under the same name: its disk has the data. Only if it is lost for good, restore the data from "
            "the peers or a backup into a new claim",
            (describe("pv", volume), get("nodes")),
            "a new claim starts empty: keep the old one while the disk may come back",
        )
    elif not nodes and (key := _label_of_no_node(case, pinned)):
        where = f"no node has the label {key} at all"
        assessment.suggests(where, "Node labels")
        driver = (pinned["spec"].get("csi") or {}).get("driver")
        summary = (
            f"Get the node plugin of {driver} to run on the nodes: it sets this label. If it does not, "
            if driver
            else "Find out what set this label before; else "
        )
        advice = Fix(
            f"{summary}label the nodes that can reach the volume",
            (get("nodes", L=key), get("csinodes")),
            "a volume cannot move between zones",
        )
    elif not nodes and case.all_nodes:
        where = "no node is there"
        assessment.suggests(where, "Node labels")
    elif not nodes:
        where = "the pod cannot run there"
        assessment.missing("the nodes were not read, so it is not known what keeps the pod from that place")
    else:
        where = f"only {node_names(nodes)} {verb(nodes, 'is')} there"
        if nodes and not any(fits_node(pod.pod, n) for n in nodes):
            where += ", which the pod's own node selector or affinity excludes"
            advice = Fix(
                f"Let its nodeSelector and affinity allow {node_names(nodes)} again: its data is there",
                (get("nodes", name_of(nodes[0]), show_labels=True),),
                "elsewhere it would need a new claim, and its data from the peers or a backup",
            )
    sentence = blocked_pods.because(f"{detail}, and {where}")
    return assessment.finding(sentence, advice, [*blocked_pods.pods, f"PersistentVolume/{volume}"])


def _label_of_no_node(case: Case, volume: Obj) -> str:
    """Return a label that the volume needs and that no node has, with whatever value; "" if there is none, or no labels were read."""
    labels = {key for node in case.all_nodes for key in node["metadata"].get("labels") or ()}
    terms = volume["spec"]["nodeAffinity"].get("required", {}).get("nodeSelectorTerms") or ()
    keys = (e["key"] for term in terms for e in term.get("matchExpressions") or () if e.get("operator") == "In")
    return next((str(key) for key in keys if key not in labels), "") if labels else ""


_ADVICE = Fix(
    "Add a node where the volume is. With a new volume elsewhere you have to restore the data from the peers or a backup",
    (
        get("pv", o="custom-columns=NAME:.metadata.name,CLAIM:.spec.claimRef.name,WHERE:.spec.nodeAffinity"),
        get("nodes", L="topology.kubernetes.io/zone"),
    ),
    "a volume cannot move between zones; cluster autoscalers do not always add a node in the right one",
)
