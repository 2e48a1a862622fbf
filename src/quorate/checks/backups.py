"""Checks of backups: whether they exist, are consistent, and were ever restored."""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Literal

from quorate.checks.check import check
from quorate.checks.resources import (
    CLAIMS,
    CLASSES,
    CRON_JOBS,
    DEPLOYMENTS,
    DUMP_AGAIN,
    NOT_IN_DUMP,
    SETS,
    VOLUMES,
    pod_template,
)
from quorate.checks.scope import AuditedWorkload, Scope, diagnose_command
from quorate.checks.storage.claims import member_claims, member_volumes
from quorate.checks.storage.simulations import plain_claim
from quorate.checks.trial import Trial
from quorate.kube import Obj, cron
from quorate.kube import volume_snapshots as snapshots
from quorate.kube.claims import storage_class_name
from quorate.kube.clock import DAY, HOUR, MINUTE, SECOND, Duration, Instant
from quorate.kube.objects import annotations_of, labels_of, metadata_of, name_of, spec_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import matches
from quorate.kube.times import human_duration
from quorate.kube.volume_snapshots import CLASSES as SNAPSHOT_CLASSES
from quorate.kube.volume_snapshots import DEFAULT_CLASS, GROUP, KIND, SNAPSHOTS, is_ready, source_claim, status_of
from quorate.model.backups import BACKUPS, includes_claims, started_at, taken_at
from quorate.model.command import Command, command, describe, grep, kubectl, quorate
from quorate.model.events import created_at, instant
from quorate.model.finding import NO_FIX, Finding, Observed, Simulated, Unknown, refuted, undecided
from quorate.model.fix import Create, Fix, Manual, ObjectRef, Patch, new_object
from quorate.model.workload import claims_of
from quorate.monitoring.restore_tests import HISTORY, newest_results
from quorate.simulator.nodes.csi.driver import DRIVER
from quorate.software.configuration import configuration_of, image_name

# Find the backups, backup schedules and restore tests of a workload.

# The CronJobs that back up a workload, and signs of backup tools whose results are not read.

TOOLS = r"wal-?[ge]\b|pgbackrest|barman|litestream|restic|kopia|borg|medusa|pbm-agent|duplicity"
BACKS_UP = lazy_regex(rf"(?i)back-?up|dump|snapshot|\b(?:{TOOLS})|--rdb\b|\bbgsave\b")
CLEANS_UP = lazy_regex(r"restore|clean|prune|purge|expire|verify|retention|rotate")
"""Matches the name of a CronJob that handles backups without taking one."""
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
        template = pod_template(job)
        meta = job["metadata"]
        files = [o for resource in ("configmaps", "secrets") for o in scope.evidence.list(resource, meta["namespace"])]
        configuration = configuration_of({"metadata": meta, "spec": {"template": template}}, files)
        text = "\n".join((*(t.text for t in configuration.texts[:-1] if t.own), *claims_of(template)))
        mentions_backups = BACKS_UP.search(" ".join((meta["name"], *configuration.images, text)))
        if mentions_backups and not CLEANS_UP.search(meta["name"]):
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
SCHEDULES = "schedules.velero.io"
EXCLUDED, FILES_OF = "velero.io/exclude-from-backup", "backup.velero.io/backup-volumes"
COPIED_VOLUMES = ("volumeSnapshotsCompleted", "csiVolumeSnapshotsCompleted", "backupItemOperationsCompleted")
"""Counters in the status of Velero's Backup. Those that are 0 are left out."""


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


@dataclass(frozen=True, slots=True)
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


# The restore tests that `quorate claims restore-test` has recorded.

RESTORE_TEST_LASTS: Duration = 31 * DAY
"""A restore should be tested every month."""


@dataclass(frozen=True, slots=True)
class RestoreTest:
    """The newest restore test. `verdict`: "restorable", "starts" if the data was not checked, or "failed"."""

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
            return f"the last restore test failed {self.ago}"
        return f"the last restore test was {self.ago}, over a month" if self.age > RESTORE_TEST_LASTS else ""


def newest_restore_test(workload: AuditedWorkload) -> RestoreTest | None:
    """Return the newest of any StatefulSet of its application; None if none is recorded."""
    scope, names = workload.scope, {w.name for w in workload.peers}
    history = scope.get("configmaps", HISTORY)
    tests = (
        RestoreTest(str(result.get("verdict")), max(0, scope.now - at))
        for name, result in (newest_results(history) if history else ())
        if name in names and (at := instant(result.get("at")))
    )
    return min(tests, key=lambda test: test.age, default=None)


def can_test_restore(workload: AuditedWorkload) -> bool:
    """Whether a restore test can use its newest backup: it supports only the volumes of StatefulSets."""
    backup = newest_backup(workload).backup
    return backup is not None and backup.kind in ("VolumeSnapshot", "Velero") and workload.is_stateful_set


def restore_test_command(workload: AuditedWorkload) -> Command:
    return quorate("claims", "restore-test", workload.ref.argument, n=workload.namespace)


def restore_history_command(workload: AuditedWorkload) -> Command:
    return quorate("claims", "restore-test", history=True, n=workload.namespace)


# Checks that data is backed up, and could be restored.

# backup-missing

UNREAD_BACKUPS = "backups taken outside the cluster, such as cloud disk snapshots, are not read"


@check(
    "backup-missing",
    "No recent backup",
    severity="warning",
    reads="VolumeSnapshots, Velero Backups and Schedules, backup CronJobs, backups of operators",
    proof="observed: two scheduled runs were missed, or eight days have passed without a schedule",
    fix="schedule a backup, or repair the schedule",
    not_reported="caches; workloads without volumes; manifests, unless their backup is suspended. With signs of "
    "another backup tool the result is unknown",
    reference="concepts/storage/volume-snapshots/",
    passes_live=True,
)
def backup_missing(scope: Scope) -> Iterator[Finding]:
    """The data of a workload has no recent backup. Replication does not protect against a wrong DELETE, a deleted PVC
    or a bad upgrade.
    """
    for workload in scope.with_data:
        status = newest_backup(workload)
        if status.state in ("none", "stale"):
            yield _no_recent_backup(workload, status)
        elif status.state == "unknown" and scope.is_live:
            yield unknown_backup(workload)
        elif status.state == "unknown" and status.schedules and not other_tool(workload):
            label = status.schedules[0].label
            yield workload.finding(
                "backups",
                "the manifests have no active backup",
                f"{label} is suspended",
                proof=Observed(f"{label} is suspended"),
                fix=Fix(f"resume {label}"),
                severity="note",
            )


def _no_recent_backup(workload: AuditedWorkload, status: BackupStatus) -> Finding:
    message, proof = "its data has no backup", "no VolumeSnapshot, Velero Backup or CronJob covers it"
    if status.backup is not None and status.age is not None:
        message, proof = (
            f"its newest backup is {human_duration(status.age)} old",
            f"the newest is {status.backup.label}",
        )
    if status.schedules:
        schedule = status.schedules[0]
        failure = "is suspended" if schedule.is_suspended else f"({schedule.cron}) has missed at least two runs"
        proof = f"{schedule.label} {failure}"
    fix = _repair(status.schedules[0]) if status.schedules else _schedule(workload)
    return workload.finding(
        "backups", message, f"newest backup: {status.text}", UNREAD_BACKUPS, proof=Observed(proof), fix=fix
    )


def _repair(schedule: BackupSchedule) -> Fix:
    ref, is_job = ObjectRef.of(schedule.obj), schedule.kind == "CronJob"
    resume = Patch(ref, {"spec": {"suspend" if is_job else "paused": False}}, "strategic" if is_job else "merge")
    backups = command("velero", "backup", "get", n=ref.namespace, selector=f"velero.io/schedule-name={ref.name}")
    inspect = diagnose_command(ref) if is_job else backups
    if schedule.is_suspended:
        return Fix(f"resume {schedule.label}", (resume,), risk="first check why it was suspended")
    return Fix(f"check why {schedule.label} produces no backup", (inspect,))


def _schedule(workload: AuditedWorkload) -> Fix:
    namespace, others = workload.scope.namespace, workload.scope.evidence.list(SCHEDULES)
    commands = [snapshot_command(workload)]
    if others:
        create = command("velero", "schedule", "create", f"{namespace}-daily", n=others[0]["metadata"]["namespace"])
        commands.append(create.followed_by("--schedule", "0 2 * * *", "--include-namespaces", namespace))
    return Fix(
        "take a backup now and schedule one: Velero, VolumeSnapshots, or a CronJob that dumps the database",
        tuple(Manual(step) for step in commands if step is not None),
        risk="test the backup with quorate claims restore-test",
    )


# backup-not-quiesced

HOOK = "pre.hook.backup.velero.io/command"


@check(
    "backup-not-quiesced",
    "Backup may be inconsistent",
    severity="note",
    reads="how Velero or VolumeSnapshots copy the volumes; backup hooks in Velero's objects and in pod annotations",
    proof="not simulated: only a restore shows whether the data is consistent",
    fix="add a pre-backup hook that dumps the data or pauses writes",
    not_reported="one crash-consistent snapshot of known software; a hook, an operator or a dump",
    reference="concepts/storage/volume-snapshots/",
)
def backup_not_quiesced(scope: Scope) -> Iterator[Finding]:
    """Volumes are copied while the software writes to them, without a pre-backup hook. A VolumeSnapshot of one volume
    is crash-consistent, which databases can recover from. A file-level copy, or snapshots of several volumes, may not
    be.
    """
    for workload in scope.with_data:
        status = newest_backup(workload)
        copies = _copies(status)
        if not copies and scope.evidence.kind == "cluster":
            yield from [undecided(scope.namespace, *unread) for unread in unread_sources(workload)][:1]
        if not copies or any(s.kind == "CronJob" for s in status.schedules) or other_tool(workload):
            continue
        if _has_hook(workload, [spec for _, spec in copies]):
            continue
        risks = [_risk(workload, spec) for _, spec in copies]
        if all(risks):
            label, is_set = copies[0][0], workload.kind == "StatefulSet" and scope.is_live
            drill = restore_test_command(workload)
            yield workload.finding(
                "backups",
                f"{label} copies {risks[0]} without pausing writes",
                f"its pods have no annotation {HOOK}, and no Velero hook selects them",
                proof=Unknown("only a restore shows whether the data is usable"),
                fix=Fix(
                    "add a pre-backup hook that dumps the data or pauses writes, or use the software's own backup tool",
                    (drill,) if is_set and not copies_files(copies[0][1], workload) else (),
                    risk="a hook that pauses writes needs a post-backup hook that resumes them",
                ),
            )


def _copies(status: BackupStatus) -> list[tuple[str, Obj]]:
    """Return (label, Velero's spec) of each backup that copies the volumes. The spec is empty for VolumeSnapshots."""
    schedules = (s for s in status.schedules if s.kind == "Velero" and not s.is_suspended)
    copies = [(s.label, s.obj["spec"].get("template") or {}) for s in schedules]
    backup = status.backup
    if not copies and backup is not None and status.state == "fresh" and backup.kind in ("Velero", "VolumeSnapshot"):
        return [(backup.label, backup.obj["spec"] if backup.kind == "Velero" else {})]
    return copies


def _has_hook(workload: AuditedWorkload, specs: Sequence[Obj]) -> bool:
    hooks = [h for spec in specs for h in (spec.get("hooks") or {}).get("resources") or () if h.get("pre")]
    namespaces = {"*", workload.scope.namespace}
    selectors = [h.get("labelSelector") or {} for h in hooks if namespaces & {*(h.get("includedNamespaces") or "*")}]
    return any(HOOK in pod_annotations(w) or any(matches(s, w.pod_labels) for s in selectors) for w in workload.peers)


def _risk(workload: AuditedWorkload, spec: Obj) -> str:
    """Return what is copied in a way that is not crash-consistent; "" if nothing is."""
    volumes = max(map(len, member_claims(workload)), default=0)
    if spec and copies_files(spec, workload):
        return "its files one by one"
    if volumes > 1:
        return f"the {volumes} volumes of a pod at different times"
    if is_sharded(workload):
        return "its shards at different times"
    return "" if workload.application is not None and workload.application.is_known else "its volume"


# restore-untested

UNREAD_RESTORES = "restores tested with other tools are not read"


@check(
    "restore-untested",
    "No recent restore test",
    severity="warning",
    reads=f"the newest backup; the results of `quorate claims restore-test` in the ConfigMap {HISTORY}",
    proof="observed: no test, a failed test, or none for over a month",
    fix="run `quorate claims restore-test` every month",
    not_reported="no recent backup (see backup-missing); dumps and backups of operators, which you must test manually",
    live=True,
)
def restore_untested(scope: Scope) -> Iterator[Finding]:
    """A backup exists, but no restore of it has been tested in the last month. It may turn out to be unusable when you
    need it.
    """
    for workload in scope.with_data:
        status, test = newest_backup(workload), newest_restore_test(workload)
        if not workload.is_stateful_set or (test is not None and not test.problem):
            continue
        if status.state == "unknown":
            yield unknown_backup(workload)
        elif status.state == "fresh" and status.backup is not None and (test is not None or can_test_restore(workload)):
            is_known = test is not None or scope.was_read("configmaps")
            yield _untested(workload, status.backup, test) if is_known else scope.unread("configmaps")


def _untested(workload: AuditedWorkload, backup: Backup, test: RestoreTest | None) -> Finding:
    title, commands = "run a restore test now and every month", [restore_test_command(workload)]
    if test is not None and test.has_failed:
        title, commands = (
            "check why the restore test failed, then repeat it",
            [restore_history_command(workload), *commands],
        )
    return workload.finding(
        "backups",
        "its backup has no recent successful restore test",
        f"the newest backup is {backup.label}",
        UNREAD_RESTORES,
        proof=Observed("no restore test is recorded" if test is None else test.problem),
        fix=Fix(
            title,
            tuple(commands),
            risk="the test creates temporary copies of the volumes; --check-command also verifies the data",
        ),
    )


# no-volume-snapshot-class

CAVEAT = "the driver must support snapshots, and the cluster needs the CRDs and the controller of external-snapshotter"


@check(
    "no-volume-snapshot-class",
    "No VolumeSnapshotClass for the CSI driver",
    severity="warning",
    reads="the CSI drivers of the volumes and of the VolumeSnapshotClasses",
    proof="takes a VolumeSnapshot in a simulated cluster with these classes",
    fix="create a VolumeSnapshotClass for the driver",
    not_reported="workloads backed up by a dump, Velero, an operator or a sidecar; caches; volumes without a CSI driver",
    reference="concepts/storage/volume-snapshot-classes/",
    needs=(SETS, CLAIMS, VOLUMES),
    live=True,
)
def no_volume_snapshot_class(scope: Scope) -> Iterator[Finding]:
    """No VolumeSnapshotClass exists for the CSI driver of the volumes, so neither a backup tool nor you can take a
    VolumeSnapshot.
    """
    classes = tuple(scope.list(SNAPSHOT_CLASSES))
    for workload in scope.with_data:
        volumes = {v.driver: v for v in member_volumes(workload) if v.driver and not v.snapshot_classes}
        if not volumes or newest_backup(workload).state in ("fresh", "scheduled") or other_tool(workload):
            continue
        if any(s.kind == "CronJob" for s in newest_backup(workload).schedules):
            continue
        if not scope.was_read(SNAPSHOT_CLASSES):
            yield scope.unread(SNAPSHOT_CLASSES)
            continue
        for driver, volume in volumes.items():
            others = ", ".join(sorted({str(c.get("driver")) for c in classes}))
            yield Finding(
                subject=ObjectRef("CSIDriver", "", driver),
                field="volumeSnapshotClasses",
                message="no VolumeSnapshotClass exists for this driver",
                evidence=(
                    f"it provisions PVC {volume.name} of {workload.ref.full_name}",
                    f"VolumeSnapshotClasses exist for {others}" if others else "the cluster has no VolumeSnapshotClass",
                ),
                simulation=SnapshotAttempt(driver, classes),
                fix=Fix("create a VolumeSnapshotClass for it", (Create.of(_class_for(driver)),), risk=CAVEAT),
            )


def _class_for(driver: str) -> Obj:
    meta = {"name": driver.lower(), "annotations": {DEFAULT_CLASS: "true"}}
    kind = {"apiVersion": f"{GROUP}/v1", "kind": "VolumeSnapshotClass"}
    return {**kind, "metadata": meta, "driver": driver, "deletionPolicy": "Delete"}


@dataclass(frozen=True, slots=True)
class SnapshotAttempt:
    """A Simulation: take a VolumeSnapshot with these classes, then with the fix. The simulated driver replaces `driver`."""

    driver: str
    classes: tuple[Obj, ...]

    def __call__(self, trial: Trial) -> Simulated:
        world = trial.simulator.empty(volume_snapshots=True)
        client = world.client()
        world.run_for(SECOND)
        for made in list(world.reader.list(SNAPSHOT_CLASSES)):
            client.delete(SNAPSHOT_CLASSES, "", name_of(made))
        client.create(CLAIMS, plain_claim("data"))

        def attempt(classes: tuple[Obj, ...], name: str) -> Obj:
            for given in classes:
                meta = {"name": name_of(given), "annotations": annotations_of(given)}
                driver = DRIVER if given["driver"] == self.driver else "another.csi.example.org"
                client.create(SNAPSHOT_CLASSES, {**_class_for(driver), "metadata": meta})
            world.run_for(MINUTE)
            spec = {"source": {"persistentVolumeClaimName": "data"}}
            client.create(SNAPSHOTS, new_object(f"{GROUP}/v1", KIND, name, "default", spec=spec))
            world.run_for(MINUTE)
            return world.reader.get(SNAPSHOTS, "default", name) or {}

        before = attempt(self.classes, "before")
        if is_ready(before):
            return refuted("a VolumeSnapshot becomes ready", "volume-snapshot")
        helps = is_ready(attempt(tuple(c.new for c in trial.changes), "after"))
        return Simulated(
            "a VolumeSnapshot of one of its volumes never becomes ready",
            "volume-snapshot",
            "not ready",
            "ready" if helps else "not ready",
            str((status_of(before).get("error") or {}).get("message") or ""),
            helps,
        )
