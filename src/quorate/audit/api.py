"""What other commands may use of `audit`: to run one, also of changed files only, and what it reads from a cluster."""

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path

from quorate.audit.configuration import Configuration, configured, read_configuration
from quorate.audit.engine import AuditResult, WorldSimulator, audit, combined, file_of, ignore_progress
from quorate.audit.reading import read_cluster
from quorate.checks.check import Check
from quorate.checks.registry import load
from quorate.checks.scope import Scope
from quorate.drills.trial import Mapper
from quorate.model.evidence import Evidence
from quorate.model.finding import Finding
from quorate.model.fix import Fix, ObjectRef
from quorate.model.not_judged import NotJudged, with_acceptances
from quorate.sources.manifests.changed_files import ChangedFiles
from quorate.sources.manifests.reader import evidence_of
from quorate.system.repository import folders_up_to_root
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
    with workers(jobs) as mapper:
        return combined(
            audit_each(environments, load() if checks is None else checks, configuration, mapper, on_progress)
        )


def audit_each(
    environments: Sequence[Evidence],
    checks: Sequence[Check],
    configuration: Configuration | None,
    mapper: Mapper,
    on_progress: Callable[[str], None],
) -> list[AuditResult]:
    """Return a result for each environment. They share the workers, and through the cache their simulations."""
    results, step = [], ""

    def tell(text: str) -> None:
        on_progress(step + text)

    for number, given in enumerate(environments, 1):
        step = f"{given.environment} ({number} of {len(environments)}): " if given.environment else ""
        result = audit(given, checks, WorldSimulator, mapper, tell)
        results.append(result if configuration is None else configured(result, given, configuration))
    return results


# Audit what some changed files of a repository belong to, as a pre-commit hook needs it.


def audit_changed(
    paths: Sequence[str],
    checks: Sequence[Check],
    configuration: Configuration,
    *,
    namespace: str = "",
    version: str = "",
    on_progress: Callable[[str], None],
) -> AuditResult:
    """Audit each chart, overlay and group of manifests by itself. Raises ManifestError, WorkerError."""
    changed, results = ChangedFiles(folders_up_to_root()[-1], namespace), []
    for unit in changed.units(paths):
        given = replace(evidence_of(unit.manifests, unit.name, namespace), version=version)
        if unit.folders is None:
            result = run_audit(given, checks, on_progress=on_progress)
        else:
            near = {ref for ref, place in given.places.items() if Path(file_of(place)).parent in unit.folders}
            narrowed = [replace(check, function=partial(_detect_near, check, near)) for check in checks]
            result = run_audit(given, narrowed, on_progress=on_progress)
            concerned = near | {f.workload for f in result.findings}
            result = replace(result, judged=tuple(w for w in result.judged if w.ref in concerned))
        results.append(configured(result, given, configuration))
    source = ", ".join(dict.fromkeys(r.source for r in results)) or "the changed files"
    result, step = combined(results, source), Fix("correct the file, or exclude it from the hook")
    problems = (text.replace("quorate rehearse ", "quorate audit ").partition(": ") for text in changed.unread)
    unread = [NotJudged(file_of(place), place, reason, step) for place, _, reason in problems]
    not_judged = (*result.not_judged, *with_acceptances(unread, configuration.acceptances))
    return replace(result, warnings=(*changed.warnings, *result.warnings), not_judged=not_judged)


def _detect_near(check: Check, near: Collection[ObjectRef], scope: Scope) -> Iterator[Finding]:
    """Yield what concerns these objects, or a workload that one of them belongs to. The rest is not even played."""
    for found in check.detect(scope):
        workload = scope.workload(found.subject if found.is_undecided else found.workload)
        refs = [found.subject]
        if workload is not None:
            related = (*workload.budgets, *workload.services, *workload.configuration)
            refs += [*(peer.ref for peer in workload.peers), *map(ObjectRef.of, related)]
        if any(not ref.kind or ref in near for ref in refs):
            yield found
