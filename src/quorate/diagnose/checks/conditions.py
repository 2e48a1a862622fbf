"""The workload's conditions and replica counts."""

from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation, Signal
from quorate.model.events import instant

ID = "conditions"

COUNTS = ("replicas", "updatedReplicas", "readyReplicas", "availableReplicas", "unavailableReplicas", "currentReplicas")


def observe(case: Case) -> Observation:
    read = (f"{case.resource}: status",)
    counts = ", ".join(f"{name} {case.status[name]}" for name in COUNTS if name in case.status)
    lines = [f"desired {case.desired}" + (f", {counts}" if counts else "")]
    signals = []
    for condition in case.status.get("conditions") or ():
        message = f": {condition['message']}" if condition.get("message") else ""
        lines.append(
            f"{condition.get('type')} is {condition.get('status')} ({condition.get('reason') or 'no reason'}){message}"
        )
        at = instant(condition.get("lastTransitionTime"))
        if at is not None and condition.get("status") == "False":
            signals.append(Signal(at, f"{condition.get('type')} became False ({condition.get('reason')})"))
    if case.kind == "StatefulSet":
        lines.append("a StatefulSet has no conditions and no progress deadline")
    return Observation(read, tuple(lines), tuple(signals))
