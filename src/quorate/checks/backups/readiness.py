"""Checks that data is backed up, and could be restored."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from quorate.checks.backups.status import (
    SCHEDULES,
    Backup,
    BackupSchedule,
    BackupStatus,
    RestoreTest,
    can_be_drilled,
    copies_files,
    drill_command,
    is_sharded,
    list_command,
    newest_backup,
    newest_restore_test,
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
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.objects import annotations_of, name_of
from quorate.kube.selectors import matches
from quorate.kube.times import human_duration
from quorate.kube.volume_snapshots import CLASSES, DEFAULT_CLASS, GROUP, KIND, SNAPSHOTS, is_ready, status_of
from quorate.model.command import command
from quorate.model.finding import Finding, Observed, Simulated, Unknown, refuted, undecided
from quorate.model.fix import Create, Fix, Manual, ObjectRef, Patch, new_object
from quorate.monitoring.restore_drills import HISTORY
from quorate.simulator.nodes.csi.driver import DRIVER

# backup-missing

UNSEEN_BACKUPS = "backups that are taken from outside the cluster, such as a cloud's snapshots of disks, are not seen"


@check(
    "backup-missing",
    "The data has no recent backup",
    severity="warning",
    sources=("a14", "p5"),
    reads="VolumeSnapshots, Velero's Backups and Schedules, CronJobs that dump it, backups of operators",
    proof="the objects show it: two turns of its schedule have passed, or eight days without a schedule",
    fix="schedule a backup, or repair the schedule",
    silent="caches; no volumes; manifests, unless their backup is suspended. Signs of another backup tool are 'could not tell'",
    passes_live=True,
)
def backup_missing(scope: Scope) -> Iterator[Finding]:
    """No recent backup has the data of a workload. Replicas do not help against a wrong DELETE, a deleted claim or a
    bad upgrade.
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
                "nothing in the manifests backs it up",
                f"{label} is suspended",
                proof=Observed(f"{label} would, but is suspended"),
                fix=Fix(f"resume {label}"),
                severity="note",
            )


def _no_recent_backup(workload: AuditedWorkload, status: BackupStatus) -> Finding:
    message, proof = "its data has no backup", "no VolumeSnapshot, Velero backup or CronJob has it"
    if status.backup is not None and status.age is not None:
        message, proof = f"its newest backup is {human_duration(status.age)} old", f"{status.backup.label} is the last"
    if status.schedules:
        schedule = status.schedules[0]
        failure = "is suspended" if schedule.is_suspended else f"({schedule.cron}) has missed two turns or more"
        proof = f"{schedule.label} {failure}"
    fix = _repair(status.schedules[0]) if status.schedules else _schedule(workload)
    return workload.finding(
        "backups", message, f"the newest backup: {status.text}", UNSEEN_BACKUPS, proof=Observed(proof), fix=fix
    )


def _repair(schedule: BackupSchedule) -> Fix:
    ref, is_job = ObjectRef.of(schedule.obj), schedule.kind == "CronJob"
    resume = Patch(ref, {"spec": {"suspend" if is_job else "paused": False}}, "strategic" if is_job else "merge")
    backups = command("velero", "backup", "get", n=ref.namespace, selector=f"velero.io/schedule-name={ref.name}")
    inspect = diagnose_command(ref) if is_job else backups
    if schedule.is_suspended:
        return Fix(f"resume {schedule.label}", (resume,), risk="find out first why it was suspended")
    return Fix(f"find out why {schedule.label} saves no data", (inspect,))


def _schedule(workload: AuditedWorkload) -> Fix:
    namespace, others = workload.scope.namespace, workload.scope.evidence.list(SCHEDULES)
    commands = [snapshot_command(workload)]
    if others:
        create = command("velero", "schedule", "create", f"{namespace}-daily", n=others[0]["metadata"]["namespace"])
        commands.append(create.followed_by("--schedule", "0 2 * * *", "--include-namespaces", namespace))
    return Fix(
        "take a backup now, and schedule one: Velero, VolumeSnapshots, or a CronJob with the software's own dump",
        tuple(Manual(step) for step in commands if step is not None),
        risk="a backup counts once it was restored: quorate drill restore",
    )


# backup-not-quiesced

HOOK = "pre.hook.backup.velero.io/command"


@check(
    "backup-not-quiesced",
    "A backup copies the data while it is written",
    severity="note",
    sources=("a8",),
    reads="how Velero or VolumeSnapshots copy the volumes; hooks in Velero's objects and in the annotations of the pods",
    proof="it cannot be played: only a restore shows whether the data fits together",
    fix="a hook before the backup that dumps the data or stops the writes",
    silent="one snapshot of known software, which survives a crash; a hook, an operator, or a dump beside it",
)
def backup_not_quiesced(scope: Scope) -> Iterator[Finding]:
    """Volumes are copied while the software writes, and no hook stops it. A VolumeSnapshot of a single volume is as
    after a power cut, which databases survive. Files that are copied one by one, or volumes that are copied at
    different moments, may not fit together.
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
            drill = drill_command(workload)
            yield workload.finding(
                "backups",
                f"{label} copies {risks[0]} while it writes",
                f"its pods have no annotation {HOOK}, and no hook of Velero selects them",
                proof=Unknown("only a restore shows whether the data is usable"),
                fix=Fix(
                    "dump the data or stop the writes in a hook before the backup, or use the software's own backup",
                    (drill,) if is_set and not copies_files(copies[0][1], workload) else (),
                    risk="a hook that stops writes needs one after the backup that allows them again",
                ),
            )


def _copies(status: BackupStatus) -> list[tuple[str, Obj]]:
    """Return (label, what Velero is asked for) of all that copy the volumes; the latter is empty for VolumeSnapshots."""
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
    """Return what is copied in a way that a crash would not leave it; "" if nothing is."""
    volumes = max(map(len, member_claims(workload)), default=0)
    if spec and copies_files(spec, workload):
        return "its files one by one"
    if volumes > 1:
        return f"the {volumes} volumes of a member at different moments"
    if is_sharded(workload):
        return "the shards of its members at different moments"
    return "" if workload.application is not None and workload.application.is_known else "its volume"


# restore-untested

UNSEEN_RESTORES = "restores that were tested in another way are not seen"


@check(
    "restore-untested",
    "No restore of the backup has passed lately",
    severity="warning",
    sources=("p5",),
    reads=f"the newest backup, and the record of quorate drill restore in the ConfigMap {HISTORY}",
    proof="the record shows it: no drill, a failed one, or none for more than a month",
    fix="run quorate drill restore, and repeat it every month",
    silent="no recent backup, which backup-missing reports; dumps and operators' backups, which no drill can restore: quorate checklist "
    "asks a person for those",
    live=True,
)
def restore_untested(scope: Scope) -> Iterator[Finding]:
    """There is a backup, but nothing shows that it can be restored. That is best found out before the data is lost."""
    for workload in scope.with_data:
        status, test = newest_backup(workload), newest_restore_test(workload)
        if not workload.is_stateful_set or (test is not None and not test.problem):
            continue
        if status.state == "unknown":
            yield unknown_backup(workload)
        elif status.state == "fresh" and status.backup is not None and (test is not None or can_be_drilled(workload)):
            is_known = test is not None or scope.was_read("configmaps")
            yield _untested(workload, status.backup, test) if is_known else scope.unread("configmaps")


def _untested(workload: AuditedWorkload, backup: Backup, test: RestoreTest | None) -> Finding:
    title, commands = "restore it apart from the running members, now and every month", [drill_command(workload)]
    if test is not None and test.has_failed:
        title, commands = "find out why the drill failed, then repeat it", [list_command(workload), *commands]
    return workload.finding(
        "backups",
        "nothing shows that its backup can be restored",
        f"the newest backup is {backup.label}",
        UNSEEN_RESTORES,
        proof=Observed("no restore drill is on record" if test is None else test.problem),
        fix=Fix(
            title,
            tuple(commands),
            risk="the drill makes a copy of the volumes for its duration; --check-command also checks the data",
        ),
    )


# no-volume-snapshot-class

CAVEAT = "the driver must support snapshots, and the cluster needs the CRDs and the controller of external-snapshotter"


@check(
    "no-volume-snapshot-class",
    "No VolumeSnapshot can be taken",
    severity="warning",
    sources=("p2", "a8"),
    reads="the CSI drivers of the members' volumes, and those of the VolumeSnapshotClasses",
    proof="a VolumeSnapshot in a simulated cluster with these classes",
    fix="a VolumeSnapshotClass for the driver",
    silent="backups by a dump, by Velero, an operator or a sidecar; caches; volumes without a CSI driver",
    needs=(SETS, CLAIMS, VOLUMES),
    live=True,
)
def no_volume_snapshot_class(scope: Scope) -> Iterator[Finding]:
    """No VolumeSnapshotClass has the CSI driver of the volumes, so no VolumeSnapshot of them can be taken: neither by a
    backup tool nor by hand before a risky change.
    """
    classes = tuple(scope.list(CLASSES))
    for workload in scope.with_data:
        volumes = {v.driver: v for v in member_volumes(workload) if v.driver and not v.snapshot_classes}
        if not volumes or newest_backup(workload).state in ("fresh", "scheduled") or other_tool(workload):
            continue
        if any(s.kind == "CronJob" for s in newest_backup(workload).schedules):
            continue
        if not scope.was_read(CLASSES):
            yield scope.unread(CLASSES)
            continue
        for driver, volume in volumes.items():
            others = ", ".join(sorted({str(c.get("driver")) for c in classes}))
            yield Finding(
                subject=ObjectRef("CSIDriver", "", driver),
                field="volumeSnapshotClasses",
                message="no VolumeSnapshotClass has this driver",
                evidence=(
                    f"it provides claim {volume.name} of {workload.ref}",
                    f"there are classes for {others}" if others else "the cluster has no VolumeSnapshotClass",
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
    """A Simulation: take a VolumeSnapshot with these classes, then with the fix. The simulated driver stands for `driver`."""

    driver: str
    classes: tuple[Obj, ...]

    def __call__(self, trial: Trial) -> Simulated:
        world = trial.simulator.empty(volume_snapshots=True)
        client = world.client()
        world.run_for(SECOND)
        for made in list(world.reader.list(CLASSES)):
            client.delete(CLASSES, "", name_of(made))
        client.create(CLAIMS, plain_claim("data"))

        def attempt(classes: tuple[Obj, ...], name: str) -> Obj:
            for given in classes:
                meta = {"name": name_of(given), "annotations": annotations_of(given)}
                driver = DRIVER if given["driver"] == self.driver else "another.csi.example.org"
                client.create(CLASSES, {**_class_for(driver), "metadata": meta})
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
