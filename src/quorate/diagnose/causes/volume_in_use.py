"""Only one pod may use the claim (ReadWriteOncePod), and another pod uses it."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.scheduling import assess, find_unschedulable
from quorate.kube.pod import claim_names
from quorate.model.fix import Fix

ID = "volume-in-use"
TITLE = "Another pod uses the claim"
NEEDS = ("pods", "persistentvolumeclaims", "events")
EXPLAINS = ("progress-deadline", "unhealthy-surge")

REASON = "ReadWriteOncePod access mode already in-use by another pod"


def detect(case: Case) -> Hypothesis | None:
    blocked_pods = find_unschedulable(case, REASON)
    if blocked_pods is None:
        return None
    pod = blocked_pods.pods[0]
    assessment = assess(case, blocked_pods, REASON)
    users = [
        p["metadata"]["name"]
        for n in claim_names(pod.pod)
        for p in case.evidence.objects.indexed("pods", "claim", f"{case.namespace}/{n}")
        if p["metadata"]["name"] != pod.name
    ]
    if users:
        assessment.supports(0.5, f"{users[0]} uses it", f"Pod/{users[0]} spec.volumes")
    sentence = (
        f"{names(blocked_pods.pods)} cannot be scheduled: only one pod may use its claim, and "
        f"{users[0] if users else 'another pod'} uses it"
    )
    advice = Fix("Let the other pod end first: for a Deployment that means strategy Recreate", ())
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in blocked_pods.pods], advice=advice)
