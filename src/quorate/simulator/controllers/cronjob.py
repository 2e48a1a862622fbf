"""The CronJob controller (Kubernetes: pkg/controller/cronjob)."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import partial
from typing import Literal, NamedTuple

from quorate.kube import Obj, cron
from quorate.kube.clock import MILLISECOND, MINUTE, SECOND, Instant
from quorate.kube.cron import ConstantDelaySchedule, Schedule, ScheduleError, zone
from quorate.kube.objects import (
    annotations_of,
    controller_of,
    controller_reference,
    is_controlled_by,
    is_terminating,
    labels_of,
    name_of,
    namespace_of,
    non_empty,
    reference_to,
    spec_of,
    status_of,
    uid_of,
    without,
)
from quorate.kube.ports import Reader
from quorate.kube.times import parse_time, time_text
from quorate.simulator.controllers.adoption import owner_keys
from quorate.simulator.controllers.job.pods import finished
from quorate.simulator.controllers.pod_control import IGNORE_NAMESPACE_TERMINATING
from quorate.simulator.runtime.controller import (
    Action,
    ActionEvents,
    Controller,
    Create,
    Delete,
    Index,
    Key,
    Plan,
    RecordEvent,
    Ref,
    Update,
    Watch,
    earliest,
    normal,
    own_key,
    update_status,
    warning,
)

# Names and annotations of a CronJob's Jobs.

CRON_JOBS, JOBS = "cronjobs.batch", "jobs.batch"
SCHEDULED_TIMESTAMP = "batch.kubernetes.io/cronjob-scheduled-timestamp"


def job_name(cron_job: Obj, scheduled: Instant) -> str:
    """Return the Job's name. It contains the scheduled minute, so the same run cannot be created twice."""
    return f"{name_of(cron_job)}-{scheduled // MINUTE}"


def time_zone(cron_job: Obj) -> str:
    """Return spec.timeZone; "" if unset."""
    return cron_job["spec"].get("timeZone") or ""


def local_text(scheduled: Instant, zone_name: str) -> str:
    """RFC 3339 in the CronJob's time zone: "2026-01-01T09:00:00+09:00"."""
    local = datetime.fromtimestamp(scheduled // SECOND, zone(zone_name) or UTC)
    return local.isoformat().replace("+00:00", "Z")


def rfc1123(instant: Instant) -> str:
    """ "Thu, 01 Jan 2026 00:00:00 +0000"."""
    return datetime.fromtimestamp(instant // SECOND, UTC).strftime("%a, %d %b %Y %H:%M:%S +0000")


# The snapshot of one CronJob and its Jobs.

BY_OWNER_NAME = "cronjob-name"


class CreatedJob(NamedTuple):
    """A created Job that the status does not list yet."""

    name: str
    scheduled: Instant


class Memory(NamedTuple):
    """`schedule`, `zone`: of the last sync. `requeue_at`: the next sync that it planned; None for none."""

    schedule: str
    zone: str
    requeue_at: Instant | None
    created_job: CreatedJob | None = None


class Snapshot(NamedTuple):
    """`jobs`: Jobs whose controller has this CronJob's name, sorted by name. `get_job`: any Job of the namespace by name."""

    cron_job: Obj
    jobs: Sequence[Obj]
    get_job: Callable[[str], Obj | None]
    memory: Memory | None = None


def _owner_name(job: Obj) -> Iterable[str]:
    ref = controller_of(job)
    return () if ref is None else (f"{namespace_of(job)}/{ref['name']}",)


def take_snapshot(reader: Reader, key: Key, memory: Memory | None) -> Snapshot | None:
    cron_job = reader.get(CRON_JOBS, *key)
    if cron_job is None:
        return None
    return Snapshot(
        cron_job, reader.indexed(JOBS, BY_OWNER_NAME, f"{key[0]}/{key[1]}"), partial(reader.get, JOBS, key[0]), memory
    )


# Create, reference and delete the Jobs of a CronJob.


def create(cron_job: Obj, scheduled: Instant) -> Create:
    template, name = cron_job["spec"]["jobTemplate"], job_name(cron_job, scheduled)
    metadata = non_empty(
        name=name,
        namespace=namespace_of(cron_job),
        annotations={**annotations_of(template), SCHEDULED_TIMESTAMP: local_text(scheduled, time_zone(cron_job))},
        labels=labels_of(template),
        ownerReferences=[controller_reference(cron_job)],
    )
    job = {"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": spec_of(template)}
    events = ActionEvents(
        normal(cron_job, "SuccessfulCreate", f"Created job {name}"),
        warning(cron_job, "FailedCreate", "Error creating job: {error}"),
        IGNORE_NAMESPACE_TERMINATING,
    )
    return Create(JOBS, job, events)


def reference(job: Obj) -> Obj:
    """Return the reference to a Job in status.active."""
    return reference_to(job, "batch/v1", "Job")


def delete(cron_job: Obj, name: str) -> Delete:
    events = ActionEvents(
        normal(cron_job, "SuccessfulDelete", f"Deleted job {name}"),
        warning(cron_job, "FailedDelete", "Deleted job: {error}"),
    )
    return Delete(Ref(JOBS, namespace_of(cron_job), name), propagation="Background", events=events)


def oldest_beyond_limit(jobs: Sequence[Obj], limit: int | None) -> list[Obj]:
    """Return the oldest finished Jobs beyond the history limit; a limit of None keeps all."""
    if limit is None:
        return []
    return sorted(jobs, key=_start_time)[: max(0, len(jobs) - limit)]


def _start_time(job: Obj) -> tuple[bool, str, str]:
    start_time = status_of(job).get("startTime")
    return start_time is None, start_time or "", name_of(job)


# Find the scheduled time to run now, and the time of the next sync (Kubernetes: cronjob/utils.go).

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
    status, spec = status_of(cron_job), cron_job["spec"]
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


def next_sync(cron_job: Obj, schedule: Schedule | ConstantDelaySchedule, now: Instant) -> Instant:
    """Return the time of the next sync: just after the next scheduled time."""
    try:
        missed = most_recent_schedule_time(cron_job, schedule, now, with_deadline=False)
    except NeverDueError:
        start = now
    else:
        start = now if missed.latest is None and missed.times else missed.latest or missed.earliest
    next_time = schedule.next(start)
    return now + SCHEDULE_DELTA if next_time is None else max(next_time + SCHEDULE_DELTA, now)


# Sync one CronJob (Kubernetes: pkg/controller/cronjob/cronjob_controllerv2.go, sync and syncCronJob).
#
# record the Job created last -> clean up finished Jobs -> update the active Jobs -> create the next Job if it is due


@dataclass(slots=True)
class _SyncContext:
    """The state of one sync. `active`, `last_scheduled` and `last_successful` are the new status."""

    cron_job: Obj
    active: list[Obj]
    last_scheduled: str | None
    last_successful: str | None
    actions: list[Action] = field(default_factory=list)
    requeue_at: Instant | None = None
    created_job: CreatedJob | None = None

    def add_event(self, type: Literal["Normal", "Warning"], reason: str, message: str) -> None:
        self.actions.append(RecordEvent(self.cron_job, type, reason, message))

    def remove_active(self, uid: str) -> None:
        self.active = [ref for ref in self.active if ref.get("uid") != uid]

    def is_active(self, uid: str) -> bool:
        return any(ref.get("uid") == uid for ref in self.active)


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    cron_job, memory = snapshot.cron_job, snapshot.memory
    schedule_text, zone = cron_job["spec"].get("schedule", ""), time_zone(cron_job)
    if memory is not None and (memory.schedule, memory.zone) != (schedule_text, zone):
        return _update_schedule(cron_job, memory, schedule_text, zone, now)
    old_status = status_of(cron_job)
    context = _SyncContext(
        cron_job,
        list(old_status.get("active") or ()),
        old_status.get("lastScheduleTime"),
        old_status.get("lastSuccessfulTime"),
    )
    if (
        memory is not None
        and memory.created_job is not None
        and _record_created_job(context, snapshot, memory.created_job)
    ):
        # The status update triggers the next sync, which does the rest.
        return Plan((), _status_update(context), memory=memory)
    _cleanup_finished_jobs(context, snapshot.jobs)
    _update_active_jobs(context, snapshot)
    if not is_terminating(cron_job):
        _start_due_job(context, snapshot, now)
    new_memory = Memory(schedule_text, zone, context.requeue_at, context.created_job)
    return Plan(tuple(context.actions), _status_update(context), context.requeue_at, new_memory)


def _update_schedule(cron_job: Obj, memory: Memory, schedule_text: str, zone: str, now: Instant) -> Plan:
    """A changed schedule starts nothing now: the next sync is at the earlier of the old and the new schedule time."""
    memory = memory._replace(schedule=schedule_text, zone=zone)
    try:
        due = next_sync(cron_job, _parse_schedule(cron_job), now)
    except ScheduleError:
        message = f"unparseable schedule for cronjob: {schedule_text}"
        return Plan(
            (warning(cron_job, "UnParseableCronJobSchedule", message),), requeue_at=memory.requeue_at, memory=memory
        )
    requeue_at = earliest(due, memory.requeue_at)
    return Plan(requeue_at=requeue_at, memory=memory._replace(requeue_at=requeue_at))


def _parse_schedule(cron_job: Obj) -> Schedule | ConstantDelaySchedule:
    return cron.parse(cron_job["spec"].get("schedule", ""), time_zone(cron_job))


def _status_update(context: _SyncContext) -> Update | None:
    old_status = status_of(context.cron_job)
    values = {
        "active": context.active,
        "lastScheduleTime": context.last_scheduled,
        "lastSuccessfulTime": context.last_successful,
    }
    if all((old_status.get(f) or None) == (value or None) for f, value in values.items()):
        return None
    return update_status(CRON_JOBS, context.cron_job, without(old_status, *values) | non_empty(**values))


def _record_created_job(context: _SyncContext, snapshot: Snapshot, created: CreatedJob) -> bool:
    """Record the Job created last, with its scheduled time. Return False if the status has it already."""
    job = snapshot.get_job(created.name)
    if job is None or not is_controlled_by(job, context.cron_job) or context.is_active(uid_of(job)):
        return False
    if context.last_scheduled is not None and parse_time(context.last_scheduled) >= created.scheduled:
        return False
    context.active.append(reference(job))
    context.last_scheduled = time_text(created.scheduled)
    return True


def _cleanup_finished_jobs(context: _SyncContext, owned: Sequence[Obj]) -> None:
    spec = context.cron_job["spec"]
    for kind, limit in (("Complete", "successfulJobsHistoryLimit"), ("Failed", "failedJobsHistoryLimit")):
        finished_jobs = [job for job in owned if (finished(job) or {}).get("type") == kind]
        for job in oldest_beyond_limit(finished_jobs, spec.get(limit)):
            context.actions.append(delete(context.cron_job, name_of(job)))
            context.remove_active(uid_of(job))


def _update_active_jobs(context: _SyncContext, snapshot: Snapshot) -> None:
    for job in snapshot.jobs:
        meta, condition = job["metadata"], finished(job)
        if condition is None:
            if not context.is_active(meta["uid"]):
                message = f"Saw a job that the controller did not create or forgot: {meta['name']}"
                context.add_event("Warning", "UnexpectedJob", message)
            continue
        if context.is_active(meta["uid"]):
            context.remove_active(meta["uid"])
            context.add_event(
                "Normal", "SawCompletedJob", f"Saw completed job: {meta['name']}, condition: {condition['type']}"
            )
        if condition["type"] == "Complete":
            completion_time = job["status"].get("completionTime")
            last_successful = context.last_successful
            if completion_time and (
                last_successful is None or parse_time(completion_time) > parse_time(last_successful)
            ):
                context.last_successful = completion_time
    known = {uid_of(job) for job in snapshot.jobs}
    for ref in list(context.active):
        if ref.get("uid") not in known and snapshot.get_job(ref.get("name", "")) is None:
            context.add_event("Normal", "MissingJob", f"Active job went missing: {ref.get('name', '')}")
            context.remove_active(ref["uid"])


def _start_due_job(context: _SyncContext, snapshot: Snapshot, now: Instant) -> None:
    cron_job, spec = context.cron_job, context.cron_job["spec"]
    schedule_text, zone = spec.get("schedule", ""), time_zone(cron_job)
    if spec.get("timeZone") is not None and cron.zone(zone) is None:
        context.add_event("Warning", "UnknownTimeZone", f'invalid timeZone: "{zone}": unknown time zone {zone}')
        return
    if spec.get("suspend"):
        return
    if "TZ" in schedule_text:
        url = "https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/"
        message = (
            f'CRON_TZ or TZ used in schedule "{schedule_text}" is not officially supported, see {url} for more details'
        )
        context.add_event("Warning", "UnsupportedSchedule", message)
    try:
        parsed = _parse_schedule(cron_job)
    except ScheduleError as error:
        context.add_event("Warning", "UnparseableSchedule", f'unparseable schedule: "{schedule_text}" : {error}')
        return
    updated = {**cron_job, "status": {"lastScheduleTime": context.last_scheduled}}
    try:
        missed = most_recent_schedule_time(updated, parsed, now, with_deadline=True)
    except NeverDueError as error:
        context.add_event("Warning", "InvalidSchedule", f"invalid schedule: {schedule_text} : {error}")
        return
    if missed.latest is not None and missed.times > MAX_MISSED_SCHEDULES:
        message = "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew"
        context.add_event("Warning", "TooManyMissedTimes", message)
    context.requeue_at = next_sync(updated, parsed, now)
    if missed.latest is not None:
        _create_job(context, snapshot, missed.latest, now)


def _create_job(context: _SyncContext, snapshot: Snapshot, scheduled: Instant, now: Instant) -> None:
    """Create the Job of this scheduled time, unless it exists, its deadline has passed or concurrencyPolicy forbids it."""
    cron_job, spec = context.cron_job, context.cron_job["spec"]
    deadline = spec.get("startingDeadlineSeconds")
    if deadline is not None and scheduled + int(deadline) * SECOND < now:
        context.add_event("Warning", "MissSchedule", f"Missed scheduled time to start a job: {rfc1123(scheduled)}")
        return
    name = job_name(cron_job, scheduled)
    if any(ref.get("name") == name for ref in context.active) or context.last_scheduled == time_text(scheduled):
        return
    if spec.get("concurrencyPolicy") == "Forbid" and context.active:
        message = "Not starting job because prior execution is running and concurrency policy is Forbid"
        context.add_event("Normal", "JobAlreadyActive", message)
        return
    if spec.get("concurrencyPolicy") == "Replace":
        for ref in list(context.active):
            context.actions.append(delete(cron_job, ref["name"]))
            context.remove_active(ref["uid"])
    existing = snapshot.get_job(name)
    if existing is None:
        context.actions.append(create(cron_job, scheduled))
        context.created_job = CreatedJob(name, scheduled)
    elif not is_controlled_by(existing, cron_job):
        # Another owner's Job has the name. Kubernetes then schedules no further sync.
        context.requeue_at = None
    elif not context.is_active(uid_of(existing)):
        context.active.append(reference(existing))
        context.last_scheduled = time_text(scheduled)


CONTROLLERS = (
    Controller(
        name="cronjob-controller",
        watches=(Watch(CRON_JOBS, own_key), Watch(JOBS, owner_keys(CRON_JOBS, "CronJob"))),
        take_snapshot=take_snapshot,
        decide=decide,
        indexes=(Index(JOBS, BY_OWNER_NAME, _owner_name),),
    ),
)
