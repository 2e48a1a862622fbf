"""No node has enough free CPU for the pod."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.shortage import shortage

ID = "insufficient-cpu"
TITLE = "Not enough CPU on the nodes"
NEEDS = ("pods", "nodes", "events")
EXPLAINS = ("progress-deadline", "unhealthy-surge")


def detect(case: Case) -> Hypothesis | None:
    return shortage(case, ID, TITLE, "cpu")
