"""A Deployment's conditions. The one that changed last is at the end.

(Kubernetes: pkg/controller/deployment/util/deployment_util.go.)
"""

from collections.abc import Sequence
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.conditions import find_condition, new_condition
from quorate.kube.times import time_text

PROGRESSING, AVAILABLE, FAILURE = "Progressing", "Available", "ReplicaFailure"
NO_DEADLINE = 2**31 - 1


class Condition(NamedTuple):
    """A condition without its timestamps."""

    type: str
    status: str
    reason: str
    message: str


def remove_condition(conditions: Sequence[Obj], type: str) -> list[Obj]:
    return [c for c in conditions if c["type"] != type]


def set_condition(conditions: Sequence[Obj], new: Condition, now: Instant) -> list[Obj]:
    """Set a condition. One with the same status and reason stays unchanged, including its message and timestamps."""
    old = find_condition(conditions, new.type)
    if old is not None and (old["status"], old.get("reason")) == (new.status, new.reason):
        return list(conditions)
    return replace_condition(conditions, old, new, now)


def replace_condition(conditions: Sequence[Obj], old: Obj | None, new: Condition, now: Instant) -> list[Obj]:
    """Put a condition at the end, with the transition time of the old one if the status is the same."""
    fields = {"lastUpdateTime": time_text(now), "reason": new.reason, "message": new.message}
    return [*remove_condition(conditions, new.type), new_condition(new.type, new.status, now, old, **fields)]


def has_progress_deadline(deployment: Obj) -> bool:
    """Whether progressDeadlineSeconds is set; its largest value disables the deadline."""
    return deployment["spec"].get("progressDeadlineSeconds", NO_DEADLINE) != NO_DEADLINE
