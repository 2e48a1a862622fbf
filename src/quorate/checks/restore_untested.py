"""restore-untested"""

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
from quorate.audit.scope import Scope
from quorate.checks.check import check
from quorate.model.finding import Finding, Observed
from quorate.model.fix import Fix
from quorate.monitoring.restore_drills import HISTORY

UNSEEN = "restores that were tested in another way are not seen"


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
    for workload in (w for w in scope.applications if w.keeps_data):
        status, test = newest_backup(workload), newest_restore_test(workload)
        if not workload.is_stateful_set or (test is not None and not test.problem):
            continue
        if status.state == "unknown":
            yield unknown_backup(workload)
        elif status.state == "fresh" and status.backup is not None and (test is not None or can_be_drilled(workload)):
            is_known = test is not None or scope.was_read("configmaps")
            yield _finding(workload, status.backup, test) if is_known else scope.unread("configmaps")


def _finding(workload: AuditedWorkload, backup: Backup, test: RestoreTest | None) -> Finding:
    title, commands = "restore it apart from the running members, now and every month", [drill_command(workload)]
    if test is not None and test.has_failed:
        title, commands = "find out why the drill failed, then repeat it", [list_command(workload), *commands]
    return Finding(
        subject=workload.ref,
        field="backups",
        message="nothing shows that its backup can be restored",
        evidence=(f"the newest backup is {backup.label}", UNSEEN),
        proof=Observed("no restore drill is on record" if test is None else test.problem),
        fix=Fix(
            title,
            tuple(commands),
            risk="the drill makes a copy of the volumes for its duration; --check-command also checks the data",
        ),
        workload=workload.ref,
    )
