"""No recent backup has the data of a workload. Replicas do not help against a wrong DELETE, a deleted claim or a bad upgrade."""

from collections.abc import Iterator

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.backups.sources import SCHEDULES, BackupSchedule
from quorate.audit.backups.status import BackupStatus, newest_backup, snapshot_command, unknown_backup
from quorate.audit.backups.tools import other_tool
from quorate.audit.finding import AuditProof, Finding, Fix, Undecided
from quorate.audit.resources import SETS
from quorate.audit.scope import Scope
from quorate.kube.ages import human_duration

ID = "backup-missing"
TITLE = "The data has no recent backup"
SEVERITY = "warning"
SOURCES = ("a14", "p5")
EVIDENCE = "VolumeSnapshots, Velero's Backups and Schedules, CronJobs that dump it, backups of operators"
PROOF = "the objects show it: two turns of its schedule have passed, or eight days without a schedule"
FIX = "schedule a backup, or repair the schedule"
SILENT = (
    "caches; no volumes; manifests, unless their backup is suspended. Signs of another backup tool are 'could not tell'"
)
NEEDS = (SETS,)
PASSES_LIVE = True
UNSEEN = "backups that are taken from outside the cluster, such as a cloud's snapshots of disks, are not seen"


def detect(scope: Scope) -> Iterator[Finding | Undecided]:
    for workload in (w for w in scope.applications if w.keeps_data):
        status = newest_backup(workload)
        if status.state in ("none", "stale"):
            yield _finding(workload, status)
        elif status.state == "unknown" and scope.is_live:
            yield unknown_backup(ID, workload)
        elif status.state == "unknown" and status.schedules and not other_tool(workload):
            label = status.schedules[0].label
            yield Finding(
                ID,
                workload.ref,
                "backups",
                "nothing in the manifests backs it up",
                (f"{label} is suspended",),
                AuditProof("observed", f"{label} would, but is suspended"),
                Fix(f"resume {label}"),
                workload.ref,
                "note",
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
        ID,
        workload.ref,
        "backups",
        message,
        (f"the newest backup: {status.text}", UNSEEN),
        AuditProof("observed", proof),
        fix,
        workload.ref,
    )


def _repair(schedule: BackupSchedule) -> Fix:
    name, where = schedule.obj["metadata"]["name"], f"-n {schedule.obj['metadata']['namespace']}"
    if schedule.kind == "CronJob":
        resume = f"""kubectl patch cronjob/{name} {where} -p '{{"spec":{{"suspend":false}}}}'"""
        inspect = f"quorate diagnose cronjob/{name} {where}"
    else:
        resume = f"velero schedule unpause {name} {where}"
        inspect = f"velero backup get {where} --selector velero.io/schedule-name={name}"
    if schedule.is_suspended:
        return Fix(f"resume {schedule.label}", commands=(resume,), caveat="find out first why it was suspended")
    return Fix(f"find out why {schedule.label} saves no data", commands=(inspect,))


def _schedule(workload: AuditedWorkload) -> Fix:
    namespace, others = workload.scope.namespace, workload.scope.evidence.list(SCHEDULES)
    commands = [c] if (c := snapshot_command(workload)) else []
    if others:
        commands.append(
            f"velero schedule create {namespace}-daily -n {others[0]['metadata']['namespace']} "
            f"--schedule '0 2 * * *' --include-namespaces {namespace}"
        )
    return Fix(
        "take a backup now, and schedule one: Velero, VolumeSnapshots, or a CronJob with the software's own dump",
        commands=tuple(commands),
        caveat="a backup counts once it was restored: quorate drill restore",
    )
