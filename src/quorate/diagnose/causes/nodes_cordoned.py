"""Nodes are cordoned, and the pod fits on no other node."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.scheduling import assess, find_unschedulable, node_names
from quorate.kube.pod import condition
from quorate.model.fix import Fix, Remedy, cordon

ID = "nodes-cordoned"
TITLE = "Nodes are cordoned"
NEEDS = ("pods", "nodes", "events")
EXPLAINS = (
    "progress-deadline",
    "unhealthy-surge",
    "bootstrap-deadlock",
    "anti-affinity",
    "taints-untolerated",
    "topology-spread",
    "volume-zone",
    "insufficient-cpu",
    "insufficient-memory",
    "insufficient-other",
)

REASON = "were unschedulable"


def detect(case: Case) -> Hypothesis | None:
    if case.kind == "Node":
        return _of_node(case)
    blocked_pods = find_unschedulable(case, REASON)
    if blocked_pods is None:
        return None
    others = [n for n, reason in blocked_pods.failure.reasons if REASON not in reason]
    if not case.evidence.list("nodes") and max(others, default=0) > blocked_pods.failure.count(REASON):
        return None  # What keeps it from most nodes decides, and tells of these, too.
    assessment = assess(case, blocked_pods, REASON)
    nodes = blocked_pods.nodes or case.evidence.list("nodes")
    cordoned = [n for n in nodes if n["spec"].get("unschedulable")]
    if cordoned:
        assessment.supports(
            0.6,
            f"{node_names(cordoned)} {'is' if len(cordoned) == 1 else 'are'} cordoned",
            f"Node/{cordoned[0]['metadata']['name']} spec.unschedulable",
        )
    elif case.evidence.list("nodes"):
        assessment.contradicts(0.6, "no node is cordoned any more")
    node_text = node_names(cordoned) or "some nodes"
    sentence = (
        f"{names(blocked_pods.pods)} cannot be scheduled: {node_text} {'is' if len(cordoned) == 1 else 'are'} cordoned, "
        "and no other node fits"
    )
    usable = [n for n in cordoned if (condition(n, "Ready") or {}).get("status") in (None, "True")]
    advice = Fix(
        "Uncordon a node when its maintenance is over, or add one"
        + ("" if usable or not cordoned else f": {node_text} cannot run pods now, as the kubelet is not ready"),
        tuple(cordon(n["metadata"]["name"], False) for n in usable[:3]),
        "it may have been cordoned because it is broken",
        tuple(Remedy("uncordon", f"Node/{n['metadata']['name']}") for n in usable[:3]),
    )
    return assessment.finding(
        ID,
        TITLE,
        sentence,
        objects=[*(p.label for p in blocked_pods.pods), *(f"Node/{n['metadata']['name']}" for n in cordoned)],
        advice=advice,
    )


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
    assessment = Assessment().supports(0.8, "it is marked as unschedulable", f"{case.label} spec.unschedulable")
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)
