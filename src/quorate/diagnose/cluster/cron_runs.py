"""The runs of a CronJob: when they were due, which Jobs they made, and how these fare."""

from dataclasses import dataclass

from quorate.diagnose.case import Case, per_case
from quorate.diagnose.workload import outcome
from quorate.kube import Obj, cron
from quorate.kube.clock import MINUTE, Duration, Instant
from quorate.kube.objects import name_of, status_of
from quorate.kube.pod import is_terminating
from quorate.model.events import created_at, instant
from quorate.model.wording import plural

MAX_MISSED = 200


@dataclass(frozen=True, slots=True)
class CronRuns:
    """What the schedule, the status and the remaining Jobs of a CronJob tell.

    jobs      oldest first
    running   the names of those that have not ended
    last      when a run was last started
    missed    how many were due since then, up to MAX_MISSED
    interval  between the next two runs; 0 if there are none
    longest   of the successful runs; 0 if none is left
    """

    jobs: list[Obj]
    running: list[str]
    last: Instant | None
    missed: int
    interval: Duration
    longest: Duration

    @property
    def missed_text(self) -> str:
        return f"{'more than ' if self.missed == MAX_MISSED else ''}{plural(self.missed, 'run')}"


@per_case
def runs_of(case: Case) -> CronRuns:
    """Return the runs of a CronJob; none for other objects."""
    if case.kind != "CronJob":
        return CronRuns([], [], None, 0, 0, 0)
    jobs = sorted(case.evidence.owned("jobs.batch", case.obj), key=lambda j: created_at(j) or 0)
    running = [name_of(j) for j in jobs if outcome(j) is None and not is_terminating(j)]
    listed = [str(ref.get("name")) for ref in case.status.get("active") or ()]
    last = instant(case.status.get("lastScheduleTime"))
    # A run that was due within the last minute may still start.
    missed = sum(at <= case.now - MINUTE for at in _due(case, last or created_at(case.obj) or case.now, MAX_MISSED))
    coming = _due(case, case.now, 2)
    times = [(instant(status_of(j).get("startTime")), instant(status_of(j).get("completionTime"))) for j in jobs]
    longest = max((end - start for start, end in times if start and end), default=0)
    return CronRuns(
        jobs, running if jobs else listed, last, missed, coming[1] - coming[0] if coming[1:] else 0, longest
    )


def _due(case: Case, after: Instant, count: int) -> list[Instant]:
    """Return so many times of the schedule, but only two that are still to come."""
    try:
        schedule = cron.parse(str(case.spec.get("schedule") or ""), str(case.spec.get("timeZone") or ""))
    except cron.ScheduleError:
        return []
    times = [after]
    while len(times) <= count and times[-2:][0] <= case.now and (at := schedule.next(times[-1])) is not None:
        times.append(at)
    return times[1:]
