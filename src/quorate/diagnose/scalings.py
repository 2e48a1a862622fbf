"""When somebody scaled a workload up, as the events of its controller tell."""

from quorate.diagnose.case import Case
from quorate.kube.clock import Instant
from quorate.kube.lazy_regex import lazy_regex

_SCALED = lazy_regex(r"Scaled up replica set \S+ (?:to (\d+) from (\d+)|from (\d+) to (\d+))")


def scaled_up(case: Case) -> tuple[int, int, Instant] | None:
    """Return (pods before, pods after, when) of the last time; None if it is not known, or if it has been scaled down since.

    A new ReplicaSet begins at 0: that is an update.
    """
    for event in reversed(case.events):
        if match := _SCALED.search(event.message):
            few, many = int(match[2] or match[3]), int(match[1] or match[4])
            return (few, many, event.last) if 0 < few < many <= case.desired else None
    return None
