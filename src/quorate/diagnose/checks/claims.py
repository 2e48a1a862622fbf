"""The claims of the pods: bound, pending, lost or being deleted."""

from quorate.diagnose.case import Case
from quorate.diagnose.claims import pending_claims, waits_for_node
from quorate.diagnose.observation import Observation, Signal

ID = "claims"


def observe(case: Case) -> Observation:
    read = (f"persistentvolumeclaims of {case.resource}, and their events",)
    claims_read = case.evidence.was_read("persistentvolumeclaims", case.namespace)
    if not claims_read:
        return Observation(read, ("the claims were not read",), known=False, message="the claims were not read")
    lines, signals = [], []
    pending_by_name = {p.name: p for p in pending_claims(case)}
    for claim in case.claims:
        name, phase = claim["metadata"]["name"], (claim.get("status") or {}).get("phase") or "Pending"
        if name in pending_by_name:
            pending = pending_by_name[name]
            normal = (
                " (waits for its pod to be scheduled: normal for its class)" if waits_for_node(case, pending) else ""
            )
            lines.append(f"{name} {phase}, class {pending.class_name or 'none'}{normal}")
            if pending.since is not None and not normal:
                signals.append(Signal(pending.since, f"claim {name} has waited to be bound", case.now))
            lines += [f"{t.reason}: {t.message}" for t in pending.events[-2:] if t.warning]
            signals += [Signal(t.first, f"{t.reason} on {name}", t.last) for t in pending.events if t.warning]
        elif phase != "Bound" or claim["metadata"].get("deletionTimestamp"):
            lines.append(f"{name} {phase}" + (", being deleted" if claim["metadata"].get("deletionTimestamp") else ""))
    bound = sum(1 for c in case.claims if (c.get("status") or {}).get("phase") == "Bound")
    lines.append(f"{bound} of {len(case.claims)} bound" if case.claims else "it has no claims")
    return Observation(read, tuple(lines), tuple(signals))
