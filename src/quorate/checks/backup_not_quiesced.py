"""backup-not-quiesced"""

from collections.abc import Iterator, Sequence

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.backups.restore_drills import drill_command
from quorate.audit.backups.sources import copies_files, is_sharded, pod_annotations
from quorate.audit.backups.status import BackupStatus, newest_backup, unread_sources
from quorate.audit.backups.tools import member_claims, other_tool
from quorate.audit.scope import Scope
from quorate.checks.check import check
from quorate.kube import Obj
from quorate.kube.selectors import matches
from quorate.model.finding import Finding, Unknown, undecided
from quorate.model.fix import Fix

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
    for workload in (w for w in scope.applications if w.keeps_data):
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
            label, is_set = copies[0][0], workload.ref.kind == "StatefulSet" and scope.is_live
            drill = drill_command(workload)
            yield Finding(
                subject=workload.ref,
                field="backups",
                message=f"{label} copies {risks[0]} while it writes",
                evidence=(f"its pods have no annotation {HOOK}, and no hook of Velero selects them",),
                proof=Unknown("only a restore shows whether the data is usable"),
                fix=Fix(
                    "dump the data or stop the writes in a hook before the backup, or use the software's own backup",
                    (drill,) if is_set and not copies_files(copies[0][1], workload) else (),
                    risk="a hook that stops writes needs one after the backup that allows them again",
                ),
                workload=workload.ref,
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
