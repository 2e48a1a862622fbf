"""How the rollouts of a StatefulSet end. It has no condition or deadline that tells, so this follows its revisions."""

from dataclasses import dataclass, replace
from typing import Literal

from quorate.kube import Obj

Result = Literal["completed", "reverted", "superseded"]
RESULTS: tuple[Result, ...] = ("completed", "reverted", "superseded")


@dataclass(frozen=True, slots=True)
class Rollout:
    """The newest rollout of a set.

    revision   its status.updateRevision; "" until the controller has set one
    before     the revision to which a revert returns; "" if there is none
    running    whether it has no result yet. The first start of a set, and the way back after a revert, are not rollouts
    """

    revision: str = ""
    before: str = ""
    running: bool = False


def follow(rollout: Rollout, stateful_set: Obj) -> tuple[Rollout, tuple[Result, ...]]:
    """Return the rollout after a change of its set, and the results that the change brings."""
    status = stateful_set.get("status") or {}
    revision, current = status.get("updateRevision") or "", status.get("currentRevision") or ""
    results: tuple[Result, ...] = ()
    if not rollout.revision:
        # Under OnDelete currentRevision stays behind for ever, so the members decide.
        return Rollout(revision, current, current != revision and not _is_rolled_out(stateful_set)), ()
    if revision and revision != rollout.revision:
        if revision == rollout.before:  # a revert re-uses the ControllerRevision
            return Rollout(revision), ("reverted",)
        results = ("superseded",) if rollout.running else ()
        rollout = Rollout(revision, rollout.before if rollout.running else rollout.revision, True)
    if rollout.running and _is_rolled_out(stateful_set):
        return replace(rollout, running=False), (*results, "completed")
    return rollout, results


def _is_rolled_out(stateful_set: Obj) -> bool:
    status, wanted = stateful_set.get("status") or {}, stateful_set["spec"].get("replicas", 1)
    return all(status.get(field, 0) == wanted for field in ("replicas", "updatedReplicas", "readyReplicas"))
