"""A key that the pod needs is not in its ConfigMap or Secret."""

from quorate.diagnose.case import Case
from quorate.diagnose.configuration import find_missing_key
from quorate.diagnose.hypothesis import Hypothesis

ID = "config-key-missing"
TITLE = "A key is missing in a ConfigMap or Secret"
NEEDS = ("pods", "events", "configmaps", "secrets")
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
    return find_missing_key(case, ID, TITLE)
