"""Which workloads are diagnosed next. Times are seconds of a real clock: they limit the load on the API server."""

from collections.abc import Sequence
from dataclasses import dataclass

from quorate.diagnose.api import Target
from quorate.model.workload import RESOURCES
from quorate.watch.workload import Workload

FIRST_PAUSE, LONGEST_PAUSE = 1.0, 60.0
"""Between two diagnoses of a workload in trouble: after a change, and when nothing has changed for long."""
AFTER_CHANGE, ROUND = 3.0, 300.0
"""When a workload that looks healthy is diagnosed: after a change, and otherwise."""
AT_ONCE, HEALTHY_AT_ONCE = 10, 25


def is_troubled(workload: Workload) -> bool:
    volumes = (volume for member in workload.members for volume in member.volumes)
    return workload.state not in ("healthy", "stopped") or any(volume.phase != "Bound" for volume in volumes)


def target_of(workload: Workload) -> Target | None:
    """Return what to diagnose. For an operator's workload that is a pod, one in trouble if there is one."""
    if workload.kind in RESOURCES:
        return Target(workload.kind, workload.name, workload.namespace)
    present = [member for member in workload.members if member.state != "missing"]
    pod = min(present, key=lambda member: member.state == "ready", default=None)
    return Target("Pod", pod.pod, workload.namespace) if pod is not None else None


@dataclass(slots=True)
class _Place:
    workload: Workload
    due: float
    pause: float = FIRST_PAUSE
    last: float = -LONGEST_PAUSE


class DiagnosisQueue:
    def __init__(self) -> None:
        self._places: dict[str, _Place] = {}

    def update(self, changed: Sequence[Workload], removed: Sequence[str], touched: set[str], now: float) -> None:
        for id in removed:
            self._places.pop(id, None)
        for workload in changed:
            place = self._places.setdefault(workload.id, _Place(workload, now))
            if is_troubled(workload) and not is_troubled(place.workload):
                place.due = now
            place.workload = workload
        for place in filter(None, map(self._places.get, touched)):
            wanted = max(now, place.last + FIRST_PAUSE) if is_troubled(place.workload) else now + AFTER_CHANGE
            place.due, place.pause = min(place.due, wanted), FIRST_PAUSE

    def take(self, now: float, *, healthy: bool) -> list[Workload]:
        """Return workloads of one namespace that are due: troubled ones, and if there are none and `healthy`, others."""
        due = [place for place in self._places.values() if place.due <= now]
        troubled = [place for place in due if is_troubled(place.workload)]
        # What nobody has explained yet comes first.
        due = sorted(
            troubled or (due if healthy else []), key=lambda p: (p.workload.problem is not None, p.last, p.due)
        )
        if not due:
            return []
        first = due[0].workload
        alike = [p for p in due if p.workload.namespace == first.namespace and p.workload.kind in RESOURCES]
        taken = alike[: AT_ONCE if troubled else HEALTHY_AT_ONCE] if first.kind in RESOURCES else due[:1]
        for place in taken:
            place.last, place.pause = now, min(2 * place.pause, LONGEST_PAUSE)
            place.due = now + (place.pause if troubled else ROUND)
        return [place.workload for place in taken]

    def is_behind(self) -> bool:
        """Whether a workload in trouble has never been diagnosed."""
        return any(place.last < 0 and is_troubled(place.workload) for place in self._places.values())
