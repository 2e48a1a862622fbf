"""No node has enough free memory for the pod."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.shortage import shortage

ID = "insufficient-memory"
TITLE = "Not enough memory on the nodes"
NEEDS = ("pods", "nodes", "events")
EXPLAINS = ("progress-deadline", "unhealthy-surge")


def detect(case: Case) -> Hypothesis | None:
    return shortage(case, ID, TITLE, "memory")
