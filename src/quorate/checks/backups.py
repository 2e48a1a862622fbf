"""Checks of backups: whether they exist, are consistent, and were ever restored."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from quorate.checks.backup_status import (
    Backup,
    BackupSchedule,
    BackupStatus,
    copies_files,
    is_sharded,
    newest_backup,
    other_tool,
    pod_annotations,
    snapshot_command,
    unknown_backup,
    unread_sources,
)
from quorate.checks.check import check
from quorate.checks.resources import CLAIMS, SETS, VOLUMES
from quorate.checks.scope import AuditedWorkload, Scope, diagnose_command
from quorate.checks.storage.claims import member_claims, member_volumes
from quorate.checks.storage.simulations import plain_claim
from quorate.checks.trial import Trial
from quorate.kube import Obj
from quorate.kube.clock import DAY, MINUTE, SECOND, Duration
from quorate.kube.objects import annotations_of, name_of, status_of
from quorate.kube.selectors import matches
from quorate.kube.times import human_duration
from quorate.kube.volume_snapshots import CLASSES as SNAPSHOT_CLASSES
from quorate.kube.volume_snapshots import DEFAULT_CLASS, GROUP, KIND, SNAPSHOTS, is_ready
from quorate.model.backups import SCHEDULES
from quorate.model.command import Command, command, quorate
from quorate.model.events import instant
from quorate.model.finding import Finding, Observed, Simulated, Unknown, refuted, undecided
from quorate.model.fix import Create, Fix, Manual, ObjectRef, Patch, new_object
from quorate.model.workload import goal_text
from quorate.monitoring.restore_tests import HISTORY, newest_results
from quorate.simulator.nodes.csi.driver import DRIVER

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
    not_reported="caches; workloads without volumes; manifests, unless they have a single server or their backup is suspended. With signs of "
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
        if workload.application is not None and workload.application.is_single and not workload.recognised.keeps_only:
            yield from filter(None, [backups_of_single_server(workload)])
        elif status.state in ("none", "stale"):
            yield _no_recent_backup(workload, status)
        elif status.state == "unknown" and scope.is_live:
            yield unknown_backup(workload)
        elif status.state == "unknown" and status.schedules and not other_tool(workload):
            yield _not_in_manifests(workload, status)


def backups_of_single_server(workload: AuditedWorkload) -> Finding | None:
    """Return what is wrong with the only protection of its data, or that this is unknown; None if nothing is."""
    status, rpo = newest_backup(workload), workload.goals.rpo
    if workload.recognised.keeps_only and rpo is None:
        return None
    if status.state in ("none", "stale"):
        return _no_recent_backup(workload, status)
    if status.state == "unknown" and workload.scope.is_live:
        return unknown_backup(workload)
    if status.state == "unknown" and not other_tool(workload):
        return _not_in_manifests(workload, status)
    if rpo is None:
        return None
    if status.interval is None or other_tool(workload):
        reason = f"unknown whether its backup meets the RPO of {goal_text(rpo)}: {backup_text(workload)}"
        is_met = status.interval is not None and status.interval <= rpo
        return None if is_met else undecided(workload.ref, reason)
    if status.interval <= rpo:
        return None
    return workload.finding(
        "backups.interval",
        f"its backups are up to {goal_text(status.interval)} apart, over its RPO of {goal_text(rpo)}",
        proof=Observed(f"the schedule of {status.schedules[0].label} is {status.schedules[0].cron}"),
        fix=Fix("take backups more often, or archive the log of its writes"),
    )


def backup_text(workload: AuditedWorkload) -> str:
    """Return its backup in a few words: "cronjob/dump, every 24h"."""
    status = newest_backup(workload)
    if workload.application is not None and workload.application.may_keep_data_in_pods:
        return "none (no volume)"
    if not workload.keeps_data or (workload.recognised.keeps_only and not status.schedules):
        return "none needed" if workload.application and not workload.application.holds_data else "none"
    if status.interval is not None and status.state in ("fresh", "scheduled"):
        return f"{status.schedules[0].label}, every {goal_text(status.interval)}"
    if status.state == "unknown":
        return status.reason if workload.scope.is_live or other_tool(workload) else "none in the manifests"
    return status.text


def _not_in_manifests(workload: AuditedWorkload, status: BackupStatus) -> Finding:
    """It is only a note, as backups are often set up elsewhere, unless the workload states an RPO."""
    proof, fix = "no CronJob or Velero Schedule covers it", "schedule a backup, or ignore this if it has one elsewhere"
    if status.schedules:
        proof, fix = f"{status.schedules[0].label} is suspended", f"resume {status.schedules[0].label}"
    return workload.finding(
        "backups",
        f"the manifests have no {'active ' * bool(status.schedules)}backup",
        proof,
        proof=Observed(proof),
        fix=Fix(fix),
        severity="note" if workload.goals.rpo is None else "warning",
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
