"""The disruption budgets over the pods, and what they allow."""

from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation

ID = "budgets"


def observe(case: Case) -> Observation:
    read = (f"poddisruptionbudgets in {case.namespace}",)
    if not case.evidence.was_read("poddisruptionbudgets.policy", case.namespace):
        return Observation(read, ("the budgets were not read",), known=False, message="the budgets were not read")
    lines = [
        f"{b.name}: {b.summary}, allows {b.allowed} now{'; it never allows one' if b.never_allows else ''}"
        for b in case.budgets
    ]
    return Observation(read, tuple(lines) or ("none selects its pods: a drain may evict them all at once",))
