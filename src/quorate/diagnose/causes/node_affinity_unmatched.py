"""No node matches the pod's required node affinity."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.placement import affinity_text
from quorate.diagnose.rollback import advice_with_rollback
from quorate.diagnose.scheduling import assess, find_unschedulable
from quorate.kube.selectors import matches_affinity, required_affinity
from quorate.model.command import get

ID = "node-affinity-unmatched"
TITLE = "No node matches the node affinity"
NEEDS = ("pods", "nodes", "events")
EXPLAINS = ("progress-deadline", "unhealthy-surge", "bootstrap-deadlock")

REASONS = ("didn't match Pod's node affinity/selector", "didn't satisfy plugin(s) [NodeAffinity]")


def detect(case: Case) -> Hypothesis | None:
    blocked_pods = find_unschedulable(case, *REASONS)
    if blocked_pods is None or required_affinity(blocked_pods.pods[0].pod) is None:
        return None
    pod = blocked_pods.pods[0]
    assessment, affinity = assess(case, blocked_pods, *REASONS), affinity_text(pod.pod)
    nodes = case.evidence.list("nodes")
    fitting = [n for n in nodes if matches_affinity(pod.pod, n)]
    if nodes and not fitting:
        assessment.supports(
            0.7, f"none of {len(nodes)} nodes matches {affinity}", f"{pod.label} spec.affinity.nodeAffinity"
        )
    elif fitting:
        assessment.contradicts(
            0.6, f"{fitting[0]['metadata']['name']} matches {affinity}: it is rejected for another reason"
        )
    sentence = (
        f"{names(blocked_pods.pods)} cannot be scheduled: {'no' if not fitting else 'hardly any'} node matches its "
        f"required affinity ({affinity})"
    )
    advice = advice_with_rollback(
        case, "Add or label nodes that match, or correct the affinity", get("nodes", show_labels=True)
    )
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in blocked_pods.pods], advice=advice)
