"""Backups and their schedules as objects show them: VolumeSnapshots, Velero, CronJobs and the custom resources of operators."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Literal

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.backups.tools import backup_jobs_of, member_claims
from quorate.audit.resources import CLAIMS
from quorate.change.backups import taken_at
from quorate.change.velero import BACKUPS, includes_claims, started_at
from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.selectors import matches
from quorate.model.events import instant
from quorate.simulator.nodes.csi.snapshotter.names import SNAPSHOTS, is_ready, source_claim, status_of

BackupKind = Literal["VolumeSnapshot", "Velero", "CronJob", "operator"]
SCHEDULES = "schedules.velero.io"
EXCLUDED, FILES_OF = "velero.io/exclude-from-backup", "backup.velero.io/backup-volumes"
COPIED_VOLUMES = ("volumeSnapshotsCompleted", "csiVolumeSnapshotsCompleted", "backupItemOperationsCompleted")
"""Counters in the status of Velero's Backup. Those that are 0 are left out."""


@dataclass(frozen=True, slots=True)
class Backup:
    """A complete backup. `obj` is the CronJob whose last success it is, or the backup's own object.

    taken   what was written later is lost
    """

    kind: BackupKind
    obj: Obj
    taken: Instant

    @property
    def label(self) -> str:
        return _label(self.kind, self.obj)


@dataclass(frozen=True, slots=True)
class BackupSchedule:
    """A CronJob, or a Schedule of Velero."""

    kind: BackupKind
    obj: Obj

    @property
    def label(self) -> str:
        return _label(self.kind, self.obj)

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
        return instant(self.obj["metadata"].get("creationTimestamp"))


def _label(kind: BackupKind, obj: Obj) -> str:
    return f"{'Velero ' if kind == 'Velero' else ''}{obj['kind']}/{obj['metadata']['name']}"


def schedules_of(workload: AuditedWorkload) -> Iterator[BackupSchedule]:
    yield from (BackupSchedule("CronJob", job) for job in backup_jobs_of(workload))
    for schedule in workload.scope.evidence.list(SCHEDULES):
        if any(velero_covers((schedule.get("spec") or {}).get("template") or {}, w) for w in workload.peers):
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
    """Whether no member of its application has all the data."""
    application = workload.application
    if application is None or application.rules.leadership != "shared":
        return False
    return bool(application.rules.shards) or 0 < application.rules.copies < application.replicas


def velero_covers(spec: Obj, workload: AuditedWorkload) -> bool:
    """Whether the spec of a Backup asks for the data of the workload. Velero adds the claims of a pod that it selects."""
    claims = (workload.scope.get(CLAIMS, name) for names in member_claims(workload) for name in names)
    of_claims = [claim["metadata"].get("labels") or {} for claim in claims if claim is not None]
    if not includes_claims(spec, workload.scope.namespace):
        return False
    if of_claims and all(labels.get(EXCLUDED) == "true" for labels in of_claims):
        return False
    selectors = spec.get("orLabelSelectors") or [spec.get("labelSelector") or {}]
    is_selected = any(matches(s, labels) for s in selectors for labels in (workload.pod_labels, *of_claims))
    return is_selected and (spec.get("snapshotVolumes") is not False or copies_files(spec, workload))


def copies_files(spec: Obj, workload: AuditedWorkload) -> bool:
    """Whether Velero copies the files of the volumes one by one, in place of taking snapshots of them."""
    by_default = spec.get("defaultVolumesToFsBackup") or spec.get("defaultVolumesToRestic")
    return bool(by_default or FILES_OF in pod_annotations(workload))


def pod_annotations(workload: AuditedWorkload) -> dict[str, str]:
    """Return those of the template and of the pods."""
    objects = (workload.obj["spec"]["template"], *workload.pods)
    return {k: v for o in objects for k, v in ((o.get("metadata") or {}).get("annotations") or {}).items()}


def _has_data(backup: Obj, workload: AuditedWorkload) -> bool:
    """Velero also calls a Backup complete that has saved the objects and none of the volumes."""
    status = status_of(backup)
    has_volumes = "progress" not in status or any(map(status.get, COPIED_VOLUMES))
    return (has_volumes or copies_files(backup["spec"], workload)) and velero_covers(backup["spec"], workload)


def _backups_of_operator(workload: AuditedWorkload) -> Iterator[Backup]:
    """Yield the complete custom resources of a kind like Backup whose spec names the workload's own custom resource."""
    owner = workload.operator.partition("/")[2]
    resources = workload.scope.evidence.objects.resources() if owner else ()
    for resource in (r for r in resources if r.partition(".")[0].endswith("backups") and r != BACKUPS):
        for backup in workload.scope.list(resource):
            names = [v.get("name") if isinstance(v, dict) else v for v in (backup.get("spec") or {}).values()]
            status = status_of(backup)
            phase = str(status.get("phase") or status.get("state") or "").lower()
            if owner in names and phase in ("completed", "complete", "succeeded", "ready"):
                taken = instant(status.get("startedAt")) or instant(backup["metadata"].get("creationTimestamp"))
                yield Backup("operator", backup, taken or 0)
