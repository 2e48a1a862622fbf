"""The runs of a CronJob: when they were due, which Jobs they made, and how these ended."""

from dataclasses import dataclass
from functools import cached_property

from quorate.diagnose.case import Case
from quorate.diagnose.workload import outcome
from quorate.kube import Obj, cron
from quorate.kube.clock import MINUTE, Duration, Instant
from quorate.kube.objects import status_of
from quorate.kube.pod import is_terminating
from quorate.model.events import created_at, instant

JOBS = "jobs.batch"
MAX_MISSED = 200
"""So many missed runs are counted; a schedule of every minute misses 1440 a day."""


@dataclass(frozen=True)
class CronRuns:
    """The runs of a CronJob as they are known from its schedule, its status and the Jobs that are left."""

    case: Case

    @cached_property
    def schedule(self) -> cron.Schedule | cron.ConstantDelaySchedule | None:
        """The schedule in its time zone; None if it cannot be parsed."""
        try:
            return cron.parse(str(self.case.spec.get("schedule") or ""), str(self.case.spec.get("timeZone") or ""))
        except cron.ScheduleError:
            return None

    @cached_property
    def jobs(self) -> list[Obj]:
        """The Jobs that are left, oldest first."""
        return jobs_of(self.case)

    @cached_property
    def running(self) -> list[Obj]:
        return [j for j in self.jobs if outcome(j) is None and not is_terminating(j)]

    @cached_property
    def last(self) -> Instant | None:
        """When a run was last due and started; None if none ever was."""
        return instant(self.case.status.get("lastScheduleTime"))

    @cached_property
    def missed(self) -> int:
        """How many runs have been due since the last one, up to MAX_MISSED. One that was due within the last minute may still start."""
        if "schedule" not in self.case.spec:  # only its events were read
            return MAX_MISSED if self.case.events_of(self.case.obj, "TooManyMissedTimes", "FailedNeedsStart") else 0
        after, count = self.last or created_at(self.case.obj), 0
        while after is not None and self.schedule is not None and count < MAX_MISSED:
            after = self.schedule.next(after)
            if after is None or after > self.case.now - MINUTE:
                break
            count += 1
        return count

    @cached_property
    def interval(self) -> Duration | None:
        """The time between the next two runs; None if there are none."""
        first = self.schedule.next(self.case.now) if self.schedule is not None else None
        second = self.schedule.next(first) if self.schedule is not None and first is not None else None
        return None if first is None or second is None else second - first

    @cached_property
    def longest(self) -> Duration | None:
        """How long the longest successful run took that is left; None if none is left."""
        times = []
        for job in self.jobs:
            started, ended = (instant(status_of(job).get(f)) for f in ("startTime", "completionTime"))
            if started is not None and ended is not None:
                times.append(ended - started)
        return max(times, default=None)


def jobs_of(case: Case) -> list[Obj]:
    """Return the Jobs of a CronJob, oldest first."""
    return sorted(case.evidence.owned(JOBS, case.obj), key=lambda j: str(j["metadata"].get("creationTimestamp") or ""))
