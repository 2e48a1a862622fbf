"""What other commands may use of `audit`: to run one, and what it reads from a cluster."""

from collections.abc import Callable, Sequence

from quorate.audit.configuration import Configuration, configured, read_configuration
from quorate.audit.engine import audit, ignore_progress
from quorate.audit.reading import read_cluster
from quorate.audit.result import AuditResult
from quorate.audit.simulator import WorldSimulator
from quorate.checks.check import Check
from quorate.checks.registry import load
from quorate.model.evidence import Evidence
from quorate.system.parallel import ParallelMap

__all__ = ["AuditResult", "Configuration", "read_cluster", "read_configuration", "run_audit"]


def run_audit(
    given: Evidence,
    checks: Sequence[Check] | None = None,
    configuration: Configuration | None = None,
    *,
    jobs: int | None = None,
    on_progress: Callable[[str], None] = ignore_progress,
) -> AuditResult:
    """Run these checks, by default all. With a configuration, annotations that ignore findings count too. Raises WorkerError."""
    with ParallelMap(jobs) as mapper:
        result = audit(given, load() if checks is None else checks, WorldSimulator, mapper, on_progress)
    return result if configuration is None else configured(result, given, configuration)
