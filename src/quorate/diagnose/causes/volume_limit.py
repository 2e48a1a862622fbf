"""The nodes already have the maximum number of volumes attached."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.scheduling import assess, find_unschedulable
from quorate.model.command import get
from quorate.model.fix import Fix
from quorate.model.wording import plural

ID = "volume-limit"
TITLE = "The nodes cannot attach more volumes"
NEEDS = ("pods", "nodes", "csinodes.storage.k8s.io", "events")
EXPLAINS = ("progress-deadline", "bootstrap-deadlock")

REASON = "exceed max volume count"


def detect(case: Case) -> Hypothesis | None:
    blocked_pods = find_unschedulable(case, REASON)
    if blocked_pods is None:
        return None
    assessment = assess(case, blocked_pods, REASON)
    for node in case.evidence.list("csinodes.storage.k8s.io"):
        for driver in node["spec"].get("drivers") or ():
            count = (driver.get("allocatable") or {}).get("count")
            if count is not None:
                assessment.supports(
                    0.3,
                    f"{driver['name']} attaches at most {plural(count, 'volume')} to {node['metadata']['name']}",
                    f"CSINode/{node['metadata']['name']} spec.drivers",
                )
                break
        if len(assessment.supporting) > 2:
            break
    sentence = f"{names(blocked_pods.pods)} cannot be scheduled: the nodes have as many volumes as they can attach"
    advice = Fix(
        "Add nodes, or use node types that attach more volumes; only attached volumes count, not unused claims",
        (get("volumeattachments"), get("csinodes", o="yaml")),
    )
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in blocked_pods.pods], advice=advice)
