"""Sync one CronJob (Kubernetes: pkg/controller/cronjob/cronjob_controllerv2.go, sync and syncCronJob).

record the Job created last -> clean up finished Jobs -> update the active Jobs -> create the next Job if it is due
"""

from collections.abc import Sequence
from dataclasses import dataclass, field

from quorate.kube import Obj, cron
from quorate.kube.clock import SECOND, Instant
from quorate.kube.cron import ConstantDelaySchedule, Schedule, ScheduleError
from quorate.kube.owners import is_controlled_by
from quorate.kube.pod import is_terminating
from quorate.kube.times import parse_time, time_text
from quorate.simulator.controllers.cronjob import jobs, schedule
from quorate.simulator.controllers.cronjob.names import CRON_JOBS, job_name, rfc1123, time_zone
from quorate.simulator.controllers.cronjob.schedule import NeverDueError
from quorate.simulator.controllers.cronjob.snapshot import CreatedJob, Memory, Snapshot
from quorate.simulator.controllers.job.names import finished
from quorate.simulator.runtime.plan import Action, Plan, RecordEvent, Update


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

    def add_event(self, type: str, reason: str, message: str) -> None:
        self.actions.append(RecordEvent(self.cron_job, "Normal" if type == "Normal" else "Warning", reason, message))

    def remove_active(self, uid: str) -> None:
        self.active = [ref for ref in self.active if ref.get("uid") != uid]

    def is_active(self, uid: str) -> bool:
        return any(ref.get("uid") == uid for ref in self.active)


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    cron_job, memory = snapshot.cron_job, snapshot.memory
    schedule_text, zone = cron_job["spec"].get("schedule", ""), time_zone(cron_job)
    if memory is not None and (memory.schedule, memory.zone) != (schedule_text, zone):
        return _update_schedule(cron_job, memory, schedule_text, zone, now)
    old_status = cron_job.get("status") or {}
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
        due = schedule.requeue_at(cron_job, _parse_schedule(cron_job), now)
    except ScheduleError:
        message = f"unparseable schedule for cronjob: {schedule_text}"
        return Plan(
            (RecordEvent(cron_job, "Warning", "UnParseableCronJobSchedule", message),),
            requeue_at=memory.requeue_at,
            memory=memory,
        )
    requeue_at = due if memory.requeue_at is None else min(due, memory.requeue_at)
    return Plan(requeue_at=requeue_at, memory=memory._replace(requeue_at=requeue_at))


def _parse_schedule(cron_job: Obj) -> Schedule | ConstantDelaySchedule:
    return cron.parse(cron_job["spec"].get("schedule", ""), time_zone(cron_job))


def _status_update(context: _SyncContext) -> Update | None:
    old_status = context.cron_job.get("status") or {}
    values = {
        "active": context.active,
        "lastScheduleTime": context.last_scheduled,
        "lastSuccessfulTime": context.last_successful,
    }
    if all((old_status.get(f) or None) == (value or None) for f, value in values.items()):
        return None
    status = {k: v for k, v in old_status.items() if k not in values} | {k: v for k, v in values.items() if v}
    return Update(CRON_JOBS, {**context.cron_job, "status": status}, "status")


def _record_created_job(context: _SyncContext, snapshot: Snapshot, created: CreatedJob) -> bool:
    """Record the Job created last, with its scheduled time. Return False if the status has it already."""
    job = snapshot.get_job(created.name)
    if job is None or not is_controlled_by(job, context.cron_job) or context.is_active(job["metadata"]["uid"]):
        return False
    if context.last_scheduled is not None and parse_time(context.last_scheduled) >= created.scheduled:
        return False
    context.active.append(jobs.reference(job))
    context.last_scheduled = time_text(created.scheduled)
    return True


def _cleanup_finished_jobs(context: _SyncContext, owned: Sequence[Obj]) -> None:
    spec = context.cron_job["spec"]
    for kind, limit in (("Complete", "successfulJobsHistoryLimit"), ("Failed", "failedJobsHistoryLimit")):
        finished_jobs = [job for job in owned if (finished(job) or {}).get("type") == kind]
        for job in jobs.oldest_beyond_limit(finished_jobs, spec.get(limit)):
            context.actions.append(jobs.delete(context.cron_job, job["metadata"]["name"]))
            context.remove_active(job["metadata"]["uid"])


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
    known = {job["metadata"]["uid"] for job in snapshot.jobs}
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
    updated = _with_last_schedule_time(context)
    try:
        missed = schedule.next_schedule_time(updated, parsed, now)
    except NeverDueError as error:
        context.add_event("Warning", "InvalidSchedule", f"invalid schedule: {schedule_text} : {error}")
        return
    if missed.latest is not None and missed.times > schedule.MAX_MISSED_SCHEDULES:
        message = "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew"
        context.add_event("Warning", "TooManyMissedTimes", message)
    context.requeue_at = schedule.requeue_at(updated, parsed, now)
    if missed.latest is not None:
        _create_job(context, snapshot, missed.latest, now)


def _with_last_schedule_time(context: _SyncContext) -> Obj:
    return {**context.cron_job, "status": {"lastScheduleTime": context.last_scheduled}}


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
            context.actions.append(jobs.delete(cron_job, ref["name"]))
            context.remove_active(ref["uid"])
    existing = snapshot.get_job(name)
    if existing is None:
        context.actions.append(jobs.create(cron_job, scheduled))
        context.created_job = CreatedJob(name, scheduled)
    elif not is_controlled_by(existing, cron_job):
        # Another owner's Job has the name. Kubernetes then schedules no further sync.
        context.requeue_at = None
    elif not context.is_active(existing["metadata"]["uid"]):
        context.active.append(jobs.reference(existing))
        context.last_scheduled = time_text(scheduled)
