"""backup-missing"""

from collections.abc import Iterator

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.backups.sources import SCHEDULES, BackupSchedule
from quorate.audit.backups.status import BackupStatus, newest_backup, snapshot_command, unknown_backup
from quorate.audit.backups.tools import other_tool
from quorate.audit.scope import Scope, diagnose_command
from quorate.checks.check import check
from quorate.kube.ages import human_duration
from quorate.model.command import command
from quorate.model.finding import Finding, Observed
from quorate.model.fix import Fix, Manual, ObjectRef, Patch

UNSEEN = "backups that are taken from outside the cluster, such as a cloud's snapshots of disks, are not seen"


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
    for workload in (w for w in scope.applications if w.keeps_data):
        status = newest_backup(workload)
        if status.state in ("none", "stale"):
            yield _finding(workload, status)
        elif status.state == "unknown" and scope.is_live:
            yield unknown_backup(workload)
        elif status.state == "unknown" and status.schedules and not other_tool(workload):
            label = status.schedules[0].label
            yield Finding(
                subject=workload.ref,
                field="backups",
                message="nothing in the manifests backs it up",
                evidence=(f"{label} is suspended",),
                proof=Observed(f"{label} would, but is suspended"),
                fix=Fix(f"resume {label}"),
                workload=workload.ref,
                severity="note",
            )


def _finding(workload: AuditedWorkload, status: BackupStatus) -> Finding:
    message, proof = "its data has no backup", "no VolumeSnapshot, Velero backup or CronJob has it"
    if status.backup is not None and status.age is not None:
        message, proof = f"its newest backup is {human_duration(status.age)} old", f"{status.backup.label} is the last"
    if status.schedules:
        schedule = status.schedules[0]
        failure = "is suspended" if schedule.is_suspended else f"({schedule.cron}) has missed two turns or more"
        proof = f"{schedule.label} {failure}"
    fix = _repair(status.schedules[0]) if status.schedules else _schedule(workload)
    return Finding(
        subject=workload.ref,
        field="backups",
        message=message,
        evidence=(f"the newest backup: {status.text}", UNSEEN),
        proof=Observed(proof),
        fix=fix,
        workload=workload.ref,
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
