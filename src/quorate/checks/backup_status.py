"""The backups of a workload, as far as objects show them: the newest, its schedules, and whether it is recent."""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from itertools import pairwise
from math import inf
from typing import Literal

from quorate.checks.resources import CLAIMS, CLASSES, CRON_JOBS, DEPLOYMENTS, DUMP_AGAIN, NOT_IN_DUMP
from quorate.checks.scope import AuditedWorkload, Scope
from quorate.checks.storage.claims import member_claims, member_volumes
from quorate.kube import Obj, cron
from quorate.kube import volume_snapshots as snapshots
from quorate.kube.claims import storage_class_name
from quorate.kube.clock import DAY, HOUR, Duration, Instant
from quorate.kube.objects import annotations_of, labels_of, metadata_of, name_of, spec_of, status_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import matches
from quorate.kube.times import human_duration
from quorate.kube.volume_snapshots import SNAPSHOTS, is_ready, source_claim
from quorate.model.backups import BACKUPS, SCHEDULES, TOOLS, backup_settings, includes_claims, started_at, taken_at
from quorate.model.command import Command, describe, grep, kubectl, quorate
from quorate.model.events import created_at, instant
from quorate.model.finding import NO_FIX, Finding, undecided
from quorate.model.fix import Fix, ObjectRef
from quorate.software.configuration import image_name

# The CronJobs that back up a workload, and signs of backup tools whose results are not read.

SIDECAR = lazy_regex(rf"back-?up|dump|\b(?:{TOOLS})")
ARCHIVES = r"^(?:WAL[GE]_|PGBACKREST_|BACKUP_SCHEDULE=)\S+|^\s*archive_command\b|--objstore\.config|\bs3\.client\."
"""Matches the configuration of software that archives to an object store itself."""
MARK = lazy_regex(r"backup|snapshot-?sched|kasten\.io|k8up\.io|stash\.appscode|recurring-?job|volsync|trilio")
"""Matches the key of a label, an annotation or a parameter."""
CONTROLLER = lazy_regex(r"backup|kasten|\bk10\b|k8up|\b(?:kube)?stash\b|volsync|trilio|kanister|snapscheduler")


def backup_jobs_of(workload: AuditedWorkload) -> Iterator[Obj]:
    """Yield the CronJobs that take backups and name a Service, a member or a PVC of the workload's application."""
    jobs = _backup_jobs(workload.scope)
    names = {w.name for w in workload.peers} | {name_of(s) for w in workload.peers for s in w.services}
    names |= {claim for w in workload.peers for claims in member_claims(w) for claim in claims}
    name, namespace = rf"(?:{'|'.join(map(re.escape, names))})(?:-\d+)?", re.escape(workload.scope.namespace)
    near = rf"(?:(?<![\w-])|(?<=\s-h)){name}(?![\w-])"
    far = rf"(?<![\w-]){name}\.{namespace}(?![\w-])"
    for job, text in jobs:
        if re.search(near if job["metadata"]["namespace"] == workload.scope.namespace else far, text):
            yield job


def _backup_jobs(scope: Scope) -> list[tuple[Obj, str]]:
    """Return the CronJobs of all namespaces that take backups, each with its commands, environment, scripts and PVCs."""
    return scope.cached("backup jobs", lambda: list(_find_backup_jobs(scope)))


def _find_backup_jobs(scope: Scope) -> Iterator[tuple[Obj, str]]:
    for job in scope.evidence.list(CRON_JOBS):
        namespace = job["metadata"]["namespace"]
        files = [o for resource in ("configmaps", "secrets") for o in scope.evidence.list(resource, namespace)]
        if (text := backup_settings(job, files)) is not None:
            yield job, text


def other_tool(workload: AuditedWorkload) -> tuple[str, Fix] | None:
    """Return (why an unlisted backup may exist, a command to check it); None if nothing suggests one."""
    return next((sign for peer in workload.peers for sign in _signs(peer)), None)


def _signs(workload: AuditedWorkload) -> Iterator[tuple[str, Fix]]:
    scope = workload.scope
    translation = workload.translation
    if translation is not None and translation.backups is not None:
        for text in translation.backups:
            yield f"the operator backs up {workload.operator}: {text}", NO_FIX
    elif workload.operator:
        yield (
            f"the operator of {workload.operator} may take backups",
            Fix("", (kubectl("api-resources") | grep("backup", i=True),)),
        )
    for container in (*workload.pod_spec["containers"][1:], *(workload.pod_spec.get("initContainers") or ())):
        runs_beside = container in workload.pod_spec["containers"] or container.get("restartPolicy") == "Always"
        if runs_beside and SIDECAR.search(f"{container.get('name')} {image_name(container)}"):
            name = container.get("name")
            yield (
                f"container {name} may take backups",
                Fix("", (kubectl("logs", workload.ref.argument, c=name, n=scope.namespace),)),
            )
    application = workload.application
    if application is not None and (found := application.recognised.configuration.find(ARCHIVES, own=True)):
        yield f"it may archive its data itself: see {found[1]}", NO_FIX
    claims = [c for names in member_claims(workload) for name in names if (c := scope.get(CLAIMS, name)) is not None]
    classes = [c for name in sorted(set(map(storage_class_name, claims))) if (c := scope.get(CLASSES, name))]
    for obj in (workload.obj, workload.spec["template"], *claims, *classes, *scope.list(snapshots.CLASSES)):
        meta = metadata_of(obj)
        keys = (*(meta.get("labels") or ()), *(meta.get("annotations") or ()), *(obj.get("parameters") or ()))
        for key in (k for k in keys if MARK.search(k.lower()) and "velero.io" not in k and "quorate.dev" not in k):
            yield f"{key} belongs to a backup tool that Quorate does not read", NO_FIX
    yield from scope.cached(f"backup tools of {scope.namespace}", lambda: list(_signs_beside(scope)))


def _signs_beside(scope: Scope) -> Iterator[tuple[str, Fix]]:
    """Yield the signs that are the same for all workloads of a namespace."""
    assigned = {id(job) for workload in scope.workloads for job in backup_jobs_of(workload)}
    jobs = [
        j for j, _ in _backup_jobs(scope) if id(j) not in assigned and j["metadata"]["namespace"] == scope.namespace
    ]
    deployments = (d for d in scope.evidence.list(DEPLOYMENTS) if d["metadata"]["namespace"] != "velero")
    tools = [d for d in deployments if CONTROLLER.search(f"{d['metadata']['namespace']} {name_of(d)}")]
    for ref in map(ObjectRef.of, (*jobs, *tools)):
        yield (
            f"{ref.full_name} may take backups, but names no workload",
            Fix("", (describe(ref.argument, n=ref.namespace),)),
        )


# Backups and their schedules as objects show them: VolumeSnapshots, Velero, CronJobs and the custom resources of operators.

BackupKind = Literal["VolumeSnapshot", "Velero", "CronJob", "operator"]
EXCLUDED, FILES_OF = "velero.io/exclude-from-backup", "backup.velero.io/backup-volumes"
COPIED_VOLUMES = ("volumeSnapshotsCompleted", "csiVolumeSnapshotsCompleted", "backupItemOperationsCompleted")
"""Counters in the status of Velero's Backup. Those that are 0 are left out."""
MAX_RUNS = 2000
"""So many runs of a schedule are compared: every five minutes, that is about a week."""


@dataclass(frozen=True, slots=True)
class Backup:
    """A complete backup. `obj` is the CronJob whose last success it is, or the backup's own object.

    taken   its recovery point
    """

    kind: BackupKind
    obj: Obj
    taken: Instant

    @property
    def label(self) -> str:
        return ObjectRef.of(self.obj).argument


@dataclass(frozen=True)
class BackupSchedule:
    """A CronJob, or a Schedule of Velero."""

    kind: BackupKind
    obj: Obj

    @property
    def label(self) -> str:
        return ObjectRef.of(self.obj).argument

    @property
    def cron(self) -> str:
        return str(self.obj["spec"].get("schedule") or "")

    @property
    def time_zone(self) -> str:
        return str(self.obj["spec"].get("timeZone") or "")

    @property
    def is_suspended(self) -> bool:
        return bool(self.obj["spec"].get("suspend") or self.obj["spec"].get("paused"))

    @cached_property
    def interval(self) -> Duration | None:
        """The longest time between two of its runs, in the weeks from a fixed day on; None if it never runs."""
        with suppress(cron.ScheduleError):
            runs, times = cron.parse(self.cron), [0]
            while len(times) <= MAX_RUNS and (len(times) < 4 or times[-1] < 8 * DAY) and (at := runs.next(times[-1])):
                times.append(at)
            return max((later - earlier for earlier, later in pairwise(times[1:])), default=None)
        return None

    @property
    def created(self) -> Instant | None:
        return created_at(self.obj)


def schedules_of(workload: AuditedWorkload) -> Iterator[BackupSchedule]:
    yield from (BackupSchedule("CronJob", job) for job in backup_jobs_of(workload))
    for schedule in workload.scope.evidence.list(SCHEDULES):
        if any(velero_covers(spec_of(schedule).get("template") or {}, w) for w in workload.peers):
            yield BackupSchedule("Velero", schedule)


def backups_of(workload: AuditedWorkload, schedules: Sequence[BackupSchedule]) -> Iterator[Backup]:
    """Yield the complete backups of the workload's application."""
    yield from volume_snapshots_of(workload)
    for backup in workload.scope.evidence.list(BACKUPS):
        if status_of(backup).get("phase") == "Completed" and any(_has_data(backup, w) for w in workload.peers):
            yield Backup("Velero", backup, started_at(backup))
    for job in (s.obj for s in schedules if s.kind == "CronJob"):
        if succeeded := instant(status_of(job).get("lastSuccessfulTime")):
            yield Backup("CronJob", job, succeeded)
    yield from _backups_of_operator(workload)


def volume_snapshots_of(workload: AuditedWorkload) -> Iterator[Backup]:
    """Yield the oldest VolumeSnapshot of the newest complete set: of one member, or of all if each has a part of the data."""
    newest = {source_claim(s): s for s in sorted(filter(is_ready, workload.scope.list(SNAPSHOTS)), key=taken_at)}
    members = [claims for peer in workload.peers for claims in member_claims(peer) if claims]
    if is_sharded(workload):
        members = [[claim for claims in members for claim in claims]]
    for claims in members:
        if all(claim in newest for claim in claims):
            oldest = min((newest[claim] for claim in claims), key=taken_at)
            yield Backup("VolumeSnapshot", oldest, taken_at(oldest))


def is_sharded(workload: AuditedWorkload) -> bool:
    """Whether no single pod of its application has all the data."""
    application = workload.application
    if application is None or application.rules.leadership != "shared":
        return False
    return bool(application.rules.shards) or 0 < application.rules.replication_factor < application.replicas


def velero_covers(spec: Obj, workload: AuditedWorkload) -> bool:
    """Whether the spec of a Backup includes the data of the workload. Velero adds the PVCs of a pod that it selects."""
    claims = (workload.scope.get(CLAIMS, name) for names in member_claims(workload) for name in names)
    of_claims = [labels_of(claim) for claim in claims if claim is not None]
    if not includes_claims(spec, workload.scope.namespace):
        return False
    if of_claims and all(labels.get(EXCLUDED) == "true" for labels in of_claims):
        return False
    selectors = spec.get("orLabelSelectors") or [spec.get("labelSelector") or {}]
    is_selected = any(matches(s, labels) for s in selectors for labels in (workload.pod_labels, *of_claims))
    return is_selected and (spec.get("snapshotVolumes") is not False or copies_files(spec, workload))


def copies_files(spec: Obj, workload: AuditedWorkload) -> bool:
    """Whether Velero uses file system backup instead of volume snapshots."""
    by_default = spec.get("defaultVolumesToFsBackup") or spec.get("defaultVolumesToRestic")
    return bool(by_default or FILES_OF in pod_annotations(workload))


def pod_annotations(workload: AuditedWorkload) -> dict[str, str]:
    """Return the annotations of the template and of the pods."""
    objects = (workload.spec["template"], *workload.pods)
    return {k: v for o in objects for k, v in annotations_of(o).items()}


def _has_data(backup: Obj, workload: AuditedWorkload) -> bool:
    """Velero also reports a Backup as Completed if it saved the objects but no volumes."""
    status = status_of(backup)
    has_volumes = "progress" not in status or any(map(status.get, COPIED_VOLUMES))
    return (has_volumes or copies_files(backup["spec"], workload)) and velero_covers(backup["spec"], workload)


def _backups_of_operator(workload: AuditedWorkload) -> Iterator[Backup]:
    """Yield the complete custom resources of a kind like Backup whose spec names the workload's own custom resource."""
    owner = workload.operator.partition("/")[2]
    resources = workload.scope.evidence.objects.resources() if owner else ()
    for resource in (r for r in resources if r.partition(".")[0].endswith("backups") and r != BACKUPS):
        for backup in workload.scope.list(resource):
            names = [v.get("name") if isinstance(v, dict) else v for v in spec_of(backup).values()]
            status = status_of(backup)
            phase = str(status.get("phase") or status.get("state") or "").lower()
            if owner in names and phase in ("completed", "complete", "succeeded", "ready"):
                taken = instant(status.get("startedAt")) or created_at(backup)
                yield Backup("operator", backup, taken or 0)


# The status of a workload's backups.

CRDS = "customresourcedefinitions.apiextensions.k8s.io"
FRESH_WITHOUT_SCHEDULE: Duration = 8 * DAY
"""An unknown tool may take weekly backups."""
ALWAYS_FRESH: Duration = 6 * HOUR
"""A backup may take longer than the interval of its schedule."""


@dataclass(frozen=True, slots=True)
class BackupStatus:
    """What is known about the backups of a workload.

    state       fresh       there is a recent backup
                scheduled   there is no recent one, but a schedule has not yet missed two runs; the best that manifests can show
                stale       the newest is too old
                none        there is none, although all that could show one was read
                unknown     there may be a recent one that was not read: `reason` says why, `advice` how to check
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
    def interval(self) -> Duration | None:
        """The longest time between two runs of its most frequent schedule; None without an active one."""
        return min(filter(None, (s.interval for s in self.schedules if not s.is_suspended)), default=None)

    @property
    def text(self) -> str:
        """Return e.g. "VolumeSnapshot/nightly, 3h old", "no backup", "unknown: cronjobs.batch: forbidden"."""
        if self.state == "unknown":
            return f"unknown: {self.reason}"
        if self.backup is not None and self.age is not None:
            return f"{self.backup.label}, {human_duration(self.age)} old"
        return f"scheduled by {self.schedules[0].label}" if self.state == "scheduled" else "no backup"


def newest_backup(workload: AuditedWorkload) -> BackupStatus:
    """Return the state of the backups of a workload's application."""
    first = workload.peers[0]
    return workload.scope.cached(f"backup of {first.ref}", lambda: _status(first))


def unknown_backup(workload: AuditedWorkload) -> Finding:
    """Return an unknown result: for the workload if another tool may back it up, else for its namespace."""
    status = newest_backup(workload)
    is_its_own = (status.reason, status.advice) == other_tool(workload)
    return undecided(workload.ref if is_its_own else workload.namespace, status.reason, status.advice)


def snapshot_command(workload: AuditedWorkload) -> Command | None:
    """Return the command that takes VolumeSnapshots of its application's PVCs; None if some cannot have one."""
    volumes = member_volumes(workload)
    if not volumes or not all(v.snapshot_classes for v in volumes):
        return None
    return quorate("claims", "backup", *(v.name for v in volumes), n=workload.namespace)


def _status(workload: AuditedWorkload) -> BackupStatus:
    scope = workload.scope
    schedules = tuple(sorted(schedules_of(workload), key=lambda s: (s.is_suspended, s.interval or inf)))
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
    """Yield the times until which a backup is recent. One missed run of a schedule is tolerated."""
    yield since + (ALWAYS_FRESH if schedules else FRESH_WITHOUT_SCHEDULE)
    for schedule in schedules:
        with suppress(cron.ScheduleError):
            runs = cron.parse(schedule.cron, schedule.time_zone)
            if (first := runs.next(since)) and (second := runs.next(first)):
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
