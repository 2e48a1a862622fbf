"""Recent updates and rollbacks: revisions, and who wrote the spec."""

from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation, Signal
from quorate.kube.clock import SECOND
from quorate.kube.times import time_text
from quorate.model.events import instant
from quorate.model.managed_fields import SYSTEM_MANAGERS

ID = "history"


def observe(case: Case) -> Observation:
    kind = "ReplicaSets" if case.kind == "Deployment" else "ControllerRevisions"
    read = (f"{kind} of {case.resource}", f"{case.resource}: metadata.managedFields")
    lines, signals = [], []
    created = instant(case.obj["metadata"].get("creationTimestamp"))
    for revision in case.revisions[-5:]:
        at = instant(revision.obj["metadata"].get("creationTimestamp"))
        mark = " (newest)" if revision.hash == case.update_hash else ""
        lines.append(
            f"revision {revision.number}: {revision.name}{mark}" + (f", created {time_text(at)}" if at else "")
        )
        if at is not None and revision.number > 1:  # the first revision belongs to the creation of the workload
            signals.append(Signal(at, f"revision {revision.number} was created"))
    for write in case.spec_writes[:4]:
        if write.at is not None and write.manager not in SYSTEM_MANAGERS:
            lines.append(f"{write.manager} wrote {write.what} at {time_text(write.at)}")
            if created is None or write.at > created + SECOND:
                signals.append(Signal(write.at, f"{write.manager} wrote the spec"))
    # A rollback reuses the old revision with its creation time, so only managedFields show when it happened.
    known = bool(case.spec_writes)
    message = "" if known else "no managedFields: when the spec was last written, or rolled back, is not known"
    return Observation(read, tuple(lines) or ("no history",), tuple(signals), known or bool(signals), message)
