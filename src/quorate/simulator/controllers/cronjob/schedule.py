"""Find the scheduled time to run now, and the time of the next sync (Kubernetes: cronjob/utils.go)."""

from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import MILLISECOND, SECOND, Instant
from quorate.kube.cron import ConstantDelaySchedule, Schedule
from quorate.kube.times import parse_time

SCHEDULE_DELTA = 100 * MILLISECOND
"""Delay of a sync after the scheduled time, so that it is never early (nextScheduleDelta)."""
MAX_MISSED_SCHEDULES = 100
"""More missed schedules than this cause a warning event."""


class NeverDueError(ValueError):
    """The schedule is valid, but never due, or due more than once a second."""


class MissedSchedules(NamedTuple):
    """`latest`: the last scheduled time without a Job; None for none. `times`: the approximate number of missed times."""

    earliest: Instant
    latest: Instant | None
    times: int


def most_recent_schedule_time(
    cron_job: Obj, schedule: Schedule | ConstantDelaySchedule, now: Instant, with_deadline: bool
) -> MissedSchedules:
    """Return the schedules missed since lastScheduleTime, or since the creation. Raises NeverDueError.

    `with_deadline` skips times that are older than startingDeadlineSeconds.
    """
    status, spec = cron_job.get("status") or {}, cron_job["spec"]
    earliest = parse_time(status.get("lastScheduleTime") or cron_job["metadata"]["creationTimestamp"])
    if with_deadline and spec.get("startingDeadlineSeconds") is not None:
        earliest = max(earliest, now - int(spec["startingDeadlineSeconds"]) * SECOND)
    first = schedule.next(earliest)
    if first is None:
        raise NeverDueError("time difference between two schedules is less than 1 second")
    if now < first:
        return MissedSchedules(earliest, None, 0)
    second = schedule.next(first)
    if second is None:
        raise NeverDueError("time difference between two schedules is less than 1 second")
    if now < second:
        return MissedSchedules(earliest, first, 0)
    interval = round((second - first) / SECOND)
    count = (now - first) // SECOND // interval + 1
    # Jump close to the end by the first interval, then go step by step: exact for regular schedules.
    next_time = schedule.next(first + (count - 2) * interval * SECOND)
    latest = None
    while next_time is not None and next_time <= now:
        latest = next_time
        next_time = schedule.next(next_time)
    return MissedSchedules(earliest, latest, count)


def next_schedule_time(cron_job: Obj, schedule: Schedule | ConstantDelaySchedule, now: Instant) -> MissedSchedules:
    """Return the schedules missed within the deadline. Raises NeverDueError."""
    return most_recent_schedule_time(cron_job, schedule, now, with_deadline=True)


def requeue_at(cron_job: Obj, schedule: Schedule | ConstantDelaySchedule, now: Instant) -> Instant:
    """Return the time of the next sync: just after the next scheduled time."""
    try:
        missed = most_recent_schedule_time(cron_job, schedule, now, with_deadline=False)
    except NeverDueError:
        start = now
    else:
        start = now if missed.latest is None and missed.times else missed.latest or missed.earliest
    next_time = schedule.next(start)
    return now + SCHEDULE_DELTA if next_time is None else max(next_time + SCHEDULE_DELTA, now)
