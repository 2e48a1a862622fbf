"""A Secret that the pod needs does not exist."""

from quorate.diagnose.case import Case
from quorate.diagnose.configuration import find_missing_object
from quorate.diagnose.hypothesis import Hypothesis

ID = "secret-missing"
TITLE = "A Secret is missing"
NEEDS = ("pods", "events", "secrets")
EXPLAINS = (
    "start-silent",
    "progress-deadline",
    "unhealthy-surge",
    "not-ready",
    "mount-failed",
    "init-stuck",
    "bootstrap-deadlock",
    "config-error",
)


def detect(case: Case) -> Hypothesis | None:
    return find_missing_object(case, ID, TITLE, "Secret")
