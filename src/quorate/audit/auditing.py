"""Run an audit on all cores of the machine."""

from collections.abc import Callable, Sequence

from quorate.audit.engine import audit, ignore_progress
from quorate.audit.result import AuditResult
from quorate.audit.simulator import WorldSimulator
from quorate.checks.check import Check
from quorate.checks.registry import load
from quorate.model.evidence import Evidence
from quorate.system.parallel import ParallelMap


def run_audit(
    given: Evidence,
    checks: Sequence[Check] | None = None,
    *,
    jobs: int | None = None,
    on_progress: Callable[[str], None] = ignore_progress,
) -> AuditResult:
    """Run these checks, by default all. Raises WorkerError."""
    with ParallelMap(jobs) as mapper:
        return audit(given, load() if checks is None else checks, WorldSimulator, mapper, on_progress)
