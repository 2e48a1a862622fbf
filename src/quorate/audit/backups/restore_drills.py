"""What the record of `quorate drill restore` says about the backups of an application."""

from dataclasses import dataclass

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.backups.status import newest_backup
from quorate.kube.ages import human_duration
from quorate.kube.clock import DAY, Duration
from quorate.model.command import Command, quorate
from quorate.model.events import instant
from quorate.monitoring.restore_drills import HISTORY, newest_results

RESTORE_TEST_LASTS: Duration = 31 * DAY
"""A restore is to be tested every month."""


@dataclass(frozen=True, slots=True)
class RestoreTest:
    """The newest restore drill. `verdict`: "restorable", "starts" if the data was not checked, or "failed"."""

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
            return f"the last restore drill failed, {self.ago}"
        return f"the last restore drill was {self.ago}, more than a month" if self.age > RESTORE_TEST_LASTS else ""


def newest_restore_test(workload: AuditedWorkload) -> RestoreTest | None:
    """Return that of any set of its application; None if none is on record."""
    scope, names = workload.scope, {w.ref.name for w in workload.peers}
    history = scope.get("configmaps", HISTORY)
    tests = (
        RestoreTest(str(result.get("verdict")), max(0, scope.now - at))
        for name, result in (newest_results(history) if history else ())
        if name in names and (at := instant(result.get("at")))
    )
    return min(tests, key=lambda test: test.age, default=None)


def can_be_drilled(workload: AuditedWorkload) -> bool:
    """Whether a drill can restore its newest backup: it knows only the volumes of StatefulSets."""
    backup = newest_backup(workload).backup
    return backup is not None and backup.kind in ("VolumeSnapshot", "Velero") and workload.is_stateful_set


def drill_command(workload: AuditedWorkload) -> Command:
    return quorate("drill", "restore", workload.ref.argument, n=workload.ref.namespace)


def list_command(workload: AuditedWorkload) -> Command:
    return quorate("drill", "restore", list=True, n=workload.ref.namespace)
