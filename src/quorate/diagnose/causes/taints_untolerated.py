"""The nodes have taints that the pod does not tolerate."""

from collections.abc import Sequence

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.rollback import advice_with_rollback
from quorate.diagnose.scheduling import (
    UnschedulablePods,
    allowed_nodes,
    assess,
    find_unschedulable,
    node_names,
    taint_text,
    untolerated_taints,
)
from quorate.diagnose.workload import REVISION_RESOURCES
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.taints import NODE_STATE_TAINTS
from quorate.model.command import describe, get, kubectl
from quorate.model.fix import Fix, Manual, Step, patch_pod_spec
from quorate.model.unseen import is_from_text

ID = "taints-untolerated"
TITLE = "The nodes have taints that the pod does not tolerate"
NEEDS = ("pods", "nodes", "events")
EXPLAINS = ("progress-deadline", "unhealthy-surge", "bootstrap-deadlock")

REASONS = ("had untolerated taint", "had taint")
NAMED = lazy_regex(r"taints? \{([^:}\s]+)")
"""How the scheduler names a taint since 1.16: {key: value}."""
USUAL = ("node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master")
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


def detect(case: Case) -> Hypothesis | None:
    blocked_pods = find_unschedulable(case, *REASONS)
    if blocked_pods is None:
        return None
    pod = blocked_pods.pods[0]
    assessment = assess(case, blocked_pods, *REASONS)
    nodes = blocked_pods.nodes or case.evidence.list("nodes")
    tainted = [(n, t) for n in nodes for t in untolerated_taints(pod.pod, n)]
    deliberate = [
        (n, t) for n, t in tainted if not str(t.get("key")).startswith(NODE_STATE_TAINTS) and t.get("key") not in USUAL
    ]
    detail = ""
    unread = all(is_from_text(n) and not n["spec"].get("taints") for n in nodes)
    keys = set(NAMED.findall(blocked_pods.failure.text)) or {str(t.get("key")) for _, t in tainted}
    own = {str(t.get("key")) for _, t in tainted} - {CORDON}
    if own and own <= {*USUAL} and len(nodes) == len(allowed_nodes(case, pod.pod)) < len(case.evidence.list("nodes")):
        return _sent_to_control_planes(case, blocked_pods, assessment, min(own), nodes)
    if blocked_pods.share >= 1 and keys and keys <= {*USUAL}:
        return _only_control_planes(blocked_pods, assessment, sorted(keys), nodes)
    if unread and blocked_pods.share >= 1 and (states := [STATES[k] for k in sorted(keys) if k in STATES]):
        return _in_a_state(blocked_pods, assessment, " or ".join(states))
    if deliberate:
        taints = sorted({taint_text(t) for _, t in deliberate})
        detail = (
            f"{node_names([n for n, _ in deliberate])} {'has' if len(deliberate) == 1 else 'have'} {', '.join(taints)}"
        )
        assessment.supports(
            0.5 * blocked_pods.share, detail, f"Node/{deliberate[0][0]['metadata']['name']} spec.taints"
        )
    elif tainted:
        kinds = sorted({taint_text(t) for _, t in tainted})
        assessment.contradicts(
            0.75,
            f"the taints are {', '.join(kinds)}: they show the state of a node or are permanent, and do not concern "
            "this pod",
        )
    elif not unread:
        assessment.contradicts(0.4, "no node has such a taint any more")
    sentence = (
        f"{names(blocked_pods.pods)} cannot be scheduled: {'it does' if len(blocked_pods.pods) == 1 else 'they do'} not tolerate the taints of the "
        f"nodes{f' ({detail})' if detail else ''}"
    )
    first = taint_text(deliberate[0][1]) if deliberate else "the taint"
    slip = next((t for _, taint in deliberate if (t := _nearly_tolerated(pod.pod, taint))), "")
    if slip:
        assessment.supports(0.4, f"the toleration is {slip}, not {first}", f"{pod.label} spec.tolerations")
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
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in blocked_pods.pods], advice=advice)


def _tolerate(case: Case, taint: Obj) -> tuple[Step, ...]:
    """Return the command that adds a toleration to those of the template: a patch replaces the whole list."""
    if case.kind not in REVISION_RESOURCES:
        return ()
    toleration = {k: v for k, v in taint.items() if k in ("key", "value", "effect")}
    tolerations = [*((case.template.get("spec") or {}).get("tolerations") or ()), toleration]
    return (patch_pod_spec(case.ref, tolerations=tolerations),)


def _nearly_tolerated(pod: Obj, taint: Obj) -> str:
    """Return the toleration of a taint's key that has another value or effect; "" if there is none."""
    own = (t for t in pod["spec"].get("tolerations") or () if t.get("key") == taint.get("key") and t.get("key"))
    return next((taint_text(t) if t.get("effect") else f"{t['key']}={t.get('value', '')}" for t in own), "")


def _sent_to_control_planes(
    case: Case, blocked: UnschedulablePods, assessment: Assessment, key: str, nodes: Sequence[Obj]
) -> Hypothesis | None:
    """Say that a pod asks for the nodes of the control plane, while the cluster has others."""
    field = "nodeSelector" if blocked.pods[0].pod["spec"].get("nodeSelector") else "node affinity"
    sentence = (
        f"{names(blocked.pods)} cannot be scheduled: its {field} allows only {node_names(nodes)}, and the taint {key} keeps ordinary "
        "pods away from the control plane"
    )
    advice = advice_with_rollback(
        case,
        f"Correct the {field}. Add a toleration only if it has to run on the control plane",
        get("nodes", show_labels=True),
    )
    objects = [*(p.label for p in blocked.pods), case.label]
    return assessment.finding(
        ID, "The pod asks for a node of the control plane", sentence, objects=objects, advice=advice
    )


def _only_control_planes(
    blocked: UnschedulablePods, assessment: Assessment, keys: list[str], nodes: Sequence[Obj]
) -> Hypothesis | None:
    """Say that a cluster has no node for ordinary pods, as one that was made with a single machine."""
    which = f"{node_names(list(nodes))}, the only {'node' if len(nodes) == 1 else 'nodes'}," if nodes else "every node"
    sentence = (
        f"{names(blocked.pods)} cannot be scheduled: {which} has the taint {' or '.join(keys)}, which keeps ordinary pods away "
        "from control planes"
    )
    advice = Fix(
        "Add a worker node. If this cluster is meant to run everything on its control plane, as one with a single machine does, remove the taint",
        tuple(Manual(kubectl("taint", "nodes", f"{key}:NoSchedule-", all=True)) for key in keys),
        "pods then share the machine with the API server and etcd, and can take memory from them",
    )
    objects = [*(p.label for p in blocked.pods), *(f"Node/{n['metadata']['name']}" for n in nodes)]
    return assessment.finding(ID, "The cluster has only control planes", sentence, objects=objects, advice=advice)


def _in_a_state(blocked: UnschedulablePods, assessment: Assessment, state: str) -> Hypothesis | None:
    """Name the state of the nodes for which Kubernetes has set the taints, where only the scheduler's message was seen."""
    sentence = f"{names(blocked.pods)} cannot be scheduled: all nodes {state}"
    advice = Fix(
        "Look why, at the conditions and events of the nodes. Kubernetes takes the taint away by itself when that is over",
        (describe("nodes"),),
    )
    objects = [p.label for p in blocked.pods]
    return assessment.finding(ID, "No node takes pods at present", sentence, objects=objects, advice=advice)
