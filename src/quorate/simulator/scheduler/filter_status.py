"""Why a node, or every node, does not fit a pod."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class FilterStatus:
    """Why one node does not fit. `unresolvable`: preemption would not help (UnschedulableAndUnresolvable)."""

    reasons: tuple[str, ...]
    unresolvable: bool = False


@dataclass(frozen=True, slots=True)
class PreFilterStatus:
    """Why no node fits, found by a PreFilter before the nodes are checked."""

    reason: str
