"""The public functions of `audit`."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from pathlib import Path

from quorate.audit.baseline import Baseline, with_baseline
from quorate.audit.configuration import Configuration, configured, read_configuration
from quorate.audit.engine import AuditResult, audit, combined, ignore_progress
from quorate.audit.simulations import CachingSimulator
from quorate.checks.check import Check
from quorate.checks.manifests import ACCEPTED
from quorate.checks.registry import load
from quorate.errors import QuorateError
from quorate.inputs.cluster import read_cluster
from quorate.model.evidence import Evidence
from quorate.model.finding import Finding
from quorate.model.fix import Fix
from quorate.model.not_judged import REPORT_IT, NotJudged, unexpected, with_acceptances
from quorate.sources.manifests.places import with_lines
from quorate.system.cache import cache_key, load_as, store_value
from quorate.system.workers import workers

__all__ = ["AuditResult", "Configuration", "read_cluster", "read_configuration", "run_audit"]


def run_audit(
    given: Evidence | Sequence[Evidence],
    checks: Sequence[Check] | None = None,
    configuration: Configuration | None = None,
    *,
    jobs: int | None = None,
    on_progress: Callable[[str], None] = ignore_progress,
) -> AuditResult:
    """Run these checks, by default all, on one environment or several. Raises WorkerError.

    With a configuration, annotations that ignore findings count too.
    """
    environments = [given] if isinstance(given, Evidence) else given
    return combined(audit_each(environments, load() if checks is None else checks, configuration, jobs, on_progress))


def audit_each(
    environments: Sequence[Evidence],
    checks: Sequence[Check],
    configuration: Configuration | None,
    jobs: int | None = None,
    on_progress: Callable[[str], None] = ignore_progress,
    baseline: Baseline | None = None,
) -> list[AuditResult]:
    """Return a result for each environment. They share the workers, and through the cache their simulations.

    Chart values are not searched for findings in the baseline.
    """
    results, step = [], ""

    def tell(text: str) -> None:
        on_progress(step + text)

    with workers(jobs) as mapper:
        for number, given in enumerate(environments, 1):
            step = f"{given.environment} ({number} of {len(environments)}): " if given.environment else ""
            try:
                key = cache_key(ACCEPTED, str(Path.cwd()), given.source, given.environment)
                given.cache[ACCEPTED] = load_as(set[str], key) or set()
                result = audit(given, checks, CachingSimulator, mapper, tell)
                store_value(key, given.cache[ACCEPTED])
                result = result if configuration is None else configured(result, given, configuration)
                findings: Sequence[Finding] = result.findings
                if any(manifest.chart for manifest in given.manifests):
                    from quorate.audit.fixing.values import with_values

                    shown = {f.key for f in with_baseline(result, baseline or {}, None).findings}
                    findings = with_values(findings, given, shown, tell)
                results.append(replace(result, findings=tuple(with_lines(findings, given))))
            except Exception as error:
                if isinstance(error, QuorateError) or not given.environment:
                    raise
                results.append(_failed(given, error, configuration or Configuration()))
    return results


def _failed(given: Evidence, error: Exception, configuration: Configuration) -> AuditResult:
    """A failure in one environment must not lose the results of the others."""
    entry = NotJudged(given.environment, "", unexpected(error), Fix(REPORT_IT), "yes", given.environments)
    return AuditResult(given.kind, given.source, (), not_judged=with_acceptances([entry], configuration.acceptances))
