"""The new status of a budget."""

from quorate.kube import Obj
from quorate.kube.budgets import disruptions_allowed
from quorate.kube.clock import Instant
from quorate.kube.conditions import set_condition
from quorate.kube.pod import condition


def new_status(
    budget: Obj, expected: int, healthy: int, desired: int, disrupted: dict[str, str], now: Instant
) -> Obj | None:
    """Return the new status; None if nothing changes."""
    allowed = disruptions_allowed(expected, desired, healthy)
    generation = budget["metadata"].get("generation", 0)
    old = budget.get("status") or {}
    counts: Obj = {
        "disruptionsAllowed": allowed,
        "currentHealthy": healthy,
        "desiredHealthy": desired,
        "expectedPods": expected,
        "observedGeneration": generation,
    }
    is_allowed = "True" if allowed else "False"
    if counts.items() <= old.items() and (old.get("disruptedPods") or {}) == disrupted:
        old_condition = condition(budget, "DisruptionAllowed")
        if old_condition is not None and old_condition["status"] == is_allowed:
            return None
    conditions = set_condition(
        old.get("conditions") or (),
        "DisruptionAllowed",
        is_allowed,
        now,
        reason="SufficientPods" if allowed else "InsufficientPods",
        message="",
        observedGeneration=generation,
    )
    return {**counts, "conditions": conditions, **({"disruptedPods": disrupted} if disrupted else {})}


def failed_status(budget: Obj, message: str, now: Instant) -> Obj | None:
    """Return the status for unknown pod counts: no disruption is allowed, the other fields stay unchanged."""
    old = budget.get("status") or {}
    fields = {"reason": "SyncFailed", "message": message}
    if old.get("observedGeneration"):
        fields["observedGeneration"] = old["observedGeneration"]
    conditions = set_condition(old.get("conditions") or (), "DisruptionAllowed", "False", now, **fields)
    status = {**old, "disruptionsAllowed": 0, "conditions": conditions}
    return None if status == old else status
