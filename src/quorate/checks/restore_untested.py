"""There is a backup, but nothing shows that it can be restored. That is best found out before the data is lost."""

from collections.abc import Iterator

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.backups.restore_drills import (
    RestoreTest,
    can_be_drilled,
    drill_command,
    list_command,
    newest_restore_test,
)
from quorate.audit.backups.sources import Backup
from quorate.audit.backups.status import newest_backup, unknown_backup
from quorate.audit.finding import AuditProof, Finding, Fix, Undecided
from quorate.audit.resources import SETS
from quorate.audit.scope import Scope
from quorate.monitoring.restore_drills import HISTORY

ID = "restore-untested"
TITLE = "No restore of the backup has passed lately"
SEVERITY = "warning"
SOURCES = ("p5",)
EVIDENCE = f"the newest backup, and the record of quorate drill restore in the ConfigMap {HISTORY}"
PROOF = "the record shows it: no drill, a failed one, or none for more than a month"
FIX = "run quorate drill restore, and repeat it every month"
SILENT = (
    "no recent backup, which backup-missing reports; dumps and operators' backups, which no drill can restore: quorate checklist "
    "asks a person for those"
)
NEEDS = (SETS,)
LIVE = True
UNSEEN = "restores that were tested in another way are not seen"


def detect(scope: Scope) -> Iterator[Finding | Undecided]:
    for workload in (w for w in scope.applications if w.keeps_data):
        status, test = newest_backup(workload), newest_restore_test(workload)
        if not workload.is_stateful_set or (test is not None and not test.problem):
            continue
        if status.state == "unknown":
            yield unknown_backup(ID, workload)
        elif status.state == "fresh" and status.backup is not None and (test is not None or can_be_drilled(workload)):
            is_known = test is not None or scope.was_read("configmaps")
            yield _finding(workload, status.backup, test) if is_known else scope.unread(ID, "configmaps")


def _finding(workload: AuditedWorkload, backup: Backup, test: RestoreTest | None) -> Finding:
    title, commands = "restore it apart from the running members, now and every month", [drill_command(workload)]
    if test is not None and test.has_failed:
        title, commands = "find out why the drill failed, then repeat it", [list_command(workload), *commands]
    return Finding(
        ID,
        workload.ref,
        "backups",
        "nothing shows that its backup can be restored",
        (f"the newest backup is {backup.label}", UNSEEN),
        AuditProof("observed", "no restore drill is on record" if test is None else test.problem),
        Fix(
            title,
            commands=tuple(commands),
            caveat="the drill makes a copy of the volumes for its duration; --check-command also checks the data",
        ),
        workload.ref,
    )
