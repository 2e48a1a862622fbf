"""The newest backup of a workload's data, and the newest test of a restore."""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from typing import Literal

from quorate.checks.backups.sources import SCHEDULES, Backup, BackupSchedule, backups_of, other_tool, schedules_of
from quorate.checks.resources import CRON_JOBS, DUMP_AGAIN, NOT_IN_DUMP
from quorate.checks.scope import AuditedWorkload
from quorate.checks.storage.claims import member_volumes
from quorate.kube import cron
from quorate.kube.clock import DAY, HOUR, Duration, Instant
from quorate.kube.times import human_duration
from quorate.kube.volume_snapshots import SNAPSHOTS
from quorate.model.backups import BACKUPS
from quorate.model.command import Command, kubectl, quorate
from quorate.model.events import instant
from quorate.model.finding import NO_FIX, Finding, undecided
from quorate.model.fix import Fix
from quorate.monitoring.restore_drills import HISTORY, newest_results

# The newest backup of a workload's data: there is one, there is none, or that is not known.

CRDS = "customresourcedefinitions.apiextensions.k8s.io"
FRESH_WITHOUT_SCHEDULE: Duration = 8 * DAY
"""A tool that is not seen may take backups once a week."""
ALWAYS_FRESH: Duration = 6 * HOUR
"""A backup may take longer than the interval of its schedule."""


@dataclass(frozen=True, slots=True)
class BackupStatus:
    """What is known about the backups of a workload.

    state       fresh       there is a recent backup
                scheduled   there is no recent one, but a schedule has not yet had two turns; all that manifests can show
                stale       the newest is too old
                none        there is none, although all that could show one was read
                unknown     there may be a recent one that cannot be seen: `reason` says why, `advice` what would tell
    backup      the newest that was seen, also if the state is "unknown"; `age`: its age
    schedules   those that cover the workload, also suspended ones
    """

    state: Literal["fresh", "scheduled", "stale", "none", "unknown"]
    backup: Backup | None = None
    age: Duration | None = None
    schedules: tuple[BackupSchedule, ...] = ()
    reason: str = ""
    advice: Fix = NO_FIX

    @property
    def text(self) -> str:
        """Return e.g. "VolumeSnapshot/nightly, 3h old", "no backup", "not known: cronjobs.batch: forbidden"."""
        if self.state == "unknown":
            return f"not known: {self.reason}"
        if self.backup is not None and self.age is not None:
            return f"{self.backup.label}, {human_duration(self.age)} old"
        return f"scheduled by {self.schedules[0].label}" if self.state == "scheduled" else "no backup"


def newest_backup(workload: AuditedWorkload) -> BackupStatus:
    """Return the state of the backups of a workload's application."""
    first = workload.peers[0]
    return workload.scope.cached(f"backup of {first.ref}", lambda: _status(first))


def unknown_backup(workload: AuditedWorkload) -> Finding:
    """Return that a check could not tell: of the workload if another tool may back it up, else of its whole namespace."""
    status = newest_backup(workload)
    is_its_own = (status.reason, status.advice) == other_tool(workload)
    return undecided(workload.ref if is_its_own else workload.namespace, status.reason, status.advice)


def snapshot_command(workload: AuditedWorkload) -> Command | None:
    """Return the command that takes VolumeSnapshots of its application's claims; None if some cannot have one."""
    volumes = member_volumes(workload)
    if not volumes or not all(v.snapshot_classes for v in volumes):
        return None
    return quorate("claims", "backup", *(v.name for v in volumes), n=workload.namespace)


def _status(workload: AuditedWorkload) -> BackupStatus:
    scope = workload.scope
    schedules = tuple(sorted(schedules_of(workload), key=lambda s: s.is_suspended))
    active = [s for s in schedules if not s.is_suspended]
    if not scope.is_live:
        if active:
            return BackupStatus("scheduled", schedules=schedules)
        reason, advice = other_tool(workload) or ("manifests do not show backups", NO_FIX)
        return BackupStatus("unknown", None, None, schedules, reason, advice)
    backups = list(backups_of(workload, schedules))
    newest = max(backups, key=lambda b: b.taken, default=None)
    age = None if newest is None else max(0, scope.now - newest.taken)
    if newest is not None and scope.now <= max(_deadlines(newest.taken, active), default=0):
        return BackupStatus("fresh", newest, age, schedules)
    if any(s.created and scope.now <= max(_deadlines(s.created, [s])) for s in active):
        return BackupStatus("scheduled", newest, age, schedules)
    if obstacle := next(unread_sources(workload), None) or other_tool(workload):
        return BackupStatus("unknown", newest, age, schedules, *obstacle)
    return BackupStatus("none" if newest is None else "stale", newest, age, schedules)


def _deadlines(since: Instant, schedules: list[BackupSchedule]) -> Iterator[Instant]:
    """Yield the times until which a backup is recent: one missed turn of a schedule is forgiven."""
    yield since + (ALWAYS_FRESH if schedules else FRESH_WITHOUT_SCHEDULE)
    for schedule in schedules:
        with suppress(cron.ScheduleError):
            turns = cron.parse(schedule.cron, schedule.time_zone)
            if (first := turns.next(since)) and (second := turns.next(first)):
                yield second + HOUR


def unread_sources(workload: AuditedWorkload) -> Iterator[tuple[str, Fix]]:
    """Yield (reason, advice) for each resource that could show a backup and was not read."""
    scope, evidence = workload.scope, workload.scope.evidence
    # A dump with Velero's Backups shows enough without the Schedules.
    refused = [SCHEDULES] if any(u.resource == SCHEDULES for u in evidence.unread) else []
    for resource in (SNAPSHOTS, CRON_JOBS, BACKUPS, *refused):
        is_velero = resource in (BACKUPS, SCHEDULES)
        is_read = evidence.was_read(resource) if is_velero else scope.was_read(resource)
        message = evidence.why_unread(resource) or "not read"
        is_undefined = resource != CRON_JOBS and evidence.list(CRDS) and not evidence.get(CRDS, "", resource)
        if is_read or is_undefined or message == "not served":
            continue
        if scope.evidence.kind == "dump":
            yield f"{resource}: {NOT_IN_DUMP}", DUMP_AGAIN
        else:
            can_i = kubectl("auth", "can-i", "list", resource, A=is_velero, n=not is_velero and scope.namespace)
            yield f"{resource}: {message}", Fix("", (can_i,) if message == "forbidden" else ())


# What the record of `quorate drill restore` says about the backups of an application.

RESTORE_TEST_LASTS: Duration = 31 * DAY
"""A restore is to be tested every month."""


@dataclass(frozen=True, slots=True)
class RestoreTest:
    """The newest restore drill. `verdict`: "restorable", "starts" if the data was not checked, or "failed"."""

    verdict: str
    age: Duration

    @property
    def ago(self) -> str:
        return f"{human_duration(self.age)} ago"

    @property
    def has_failed(self) -> bool:
        return self.verdict not in ("restorable", "starts")

    @property
    def problem(self) -> str:
        """Why it does not count; "" if it does."""
        if self.has_failed:
            return f"the last restore drill failed, {self.ago}"
        return f"the last restore drill was {self.ago}, more than a month" if self.age > RESTORE_TEST_LASTS else ""


def newest_restore_test(workload: AuditedWorkload) -> RestoreTest | None:
    """Return that of any set of its application; None if none is on record."""
    scope, names = workload.scope, {w.name for w in workload.peers}
    history = scope.get("configmaps", HISTORY)
    tests = (
        RestoreTest(str(result.get("verdict")), max(0, scope.now - at))
        for name, result in (newest_results(history) if history else ())
        if name in names and (at := instant(result.get("at")))
    )
    return min(tests, key=lambda test: test.age, default=None)


def can_be_drilled(workload: AuditedWorkload) -> bool:
    """Whether a drill can restore its newest backup: it knows only the volumes of StatefulSets."""
    backup = newest_backup(workload).backup
    return backup is not None and backup.kind in ("VolumeSnapshot", "Velero") and workload.is_stateful_set


def drill_command(workload: AuditedWorkload) -> Command:
    return quorate("drill", "restore", workload.ref.argument, n=workload.namespace)


def list_command(workload: AuditedWorkload) -> Command:
    return quorate("drill", "restore", list=True, n=workload.namespace)
