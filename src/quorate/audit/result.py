"""The result of an audit."""

from collections.abc import Mapping
from dataclasses import field
from typing import Literal

from quorate.audit.changes import ObjectRef
from quorate.audit.checks import check_named
from quorate.audit.finding import Finding, Severity, Undecided, is_at_least
from quorate.kernel.dataclass import dataclass

Status = Literal["found", "could not tell", "passed", "skipped"]


@dataclass(frozen=True, slots=True)
class AuditResult:
    """The findings, the worst first.

    kind        "manifests", "cluster" or "dump"
    checks      the ids of those that ran
    skipped     id -> why it does not apply to this input, e.g. "needs a cluster"
    workloads   the stateful workloads that were audited
    warnings    what was left out or assumed
    """

    kind: str
    source: str
    findings: tuple[Finding, ...]
    undecided: tuple[Undecided, ...] = ()
    checks: tuple[str, ...] = ()
    skipped: Mapping[str, str] = field(default_factory=dict)
    workloads: tuple[ObjectRef, ...] = ()
    warnings: tuple[str, ...] = ()

    def status(self, check: str) -> Status:
        if any(f.check == check for f in self.findings):
            return "found"
        if any(u.check == check for u in self.undecided):
            return "could not tell"
        return "passed" if check in self.checks else "skipped"

    def exit_code(self, fail_on: Severity | None) -> int:
        """Return 1 for a finding of this severity or worse, else 2 if a check that can find one could not tell, else 0."""
        if fail_on is None:
            return 0
        if any(is_at_least(f.severity, fail_on) for f in self.findings):
            return 1
        return 2 if any(is_at_least(check_named(u.check).severity, fail_on) for u in self.undecided) else 0
