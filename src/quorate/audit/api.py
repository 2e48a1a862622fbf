"""The public functions of `audit`."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Literal

from quorate.audit.baseline import baseline_of, with_baseline
from quorate.audit.configuration import configured
from quorate.audit.engine import Ask, AuditResult, audit, combined, ignore_progress
from quorate.audit.report import Report, subject_of, writers_of
from quorate.audit.selection import check_selection, limited, relevant
from quorate.audit.simulations import CachingSimulator
from quorate.checks.check import Check
from quorate.checks.manifests import ACCEPTED
from quorate.checks.registry import chosen_checks, load
from quorate.errors import QuorateError, UsageError
from quorate.inputs.baseline import Baseline, baseline_text, read_baseline
from quorate.inputs.configuration import Configuration, read_configuration, with_goals
from quorate.inputs.given import Input
from quorate.model.command import naming_cluster
from quorate.model.evidence import Evidence
from quorate.model.finding import Finding, Severity
from quorate.model.fix import Fix
from quorate.model.not_judged import REPORT_IT, NotJudged, unexpected, with_acceptances
from quorate.sources.manifests.places import with_lines
from quorate.system.cache import cache_key, load_as, store_value
from quorate.system.files import OutputFile
from quorate.system.workers import workers

__all__ = ["AuditResult", "Configuration", "Report", "audit_input", "read_configuration", "run_audit"]


def audit_input(
    given: Input,
    *,
    checks: Sequence[str] = (),
    skip: Sequence[str] = (),
    config: Path | None = None,
    baseline: Path | None = None,
    write_baseline: Path | None = None,
    fail_on: Severity | None = "error",
    changed: bool = False,
    fix: Literal["preview", "write"] | None = None,
    verbose: bool = False,
    on_progress: Callable[[str], None] = ignore_progress,
) -> Report:
    """Read the input and audit it. The arguments are the options of `quorate audit`. Raises QuorateError.

    Only `write_baseline` and `fix="write"` write files.
    """
    if changed and (not given.paths or given.kustomize or given.chart or given.prometheus or given.alertmanager):
        raise UsageError("--changed takes the changed files, and no other input")
    chosen, known = chosen_checks(checks, skip), read_baseline(baseline, write_baseline)
    configuration, fixes = read_configuration(config, given.paths), None

    def audit_all(environments: Sequence[Evidence]) -> list[AuditResult]:
        # The cluster is named for commands within the sentences of a fix, which are not cached.
        with naming_cluster(given.named_cluster), given.images_of(limited(given, environments)) as own:
            audited = audit_each(own, chosen, configuration, None, on_progress, known, ask=_asking(given))
            results = zip(own, audited, strict=True)
        return [replace(r, not_judged=relevant(given, evidence, r.not_judged)) for evidence, r in results]

    if given.base:
        from quorate.audit.review import review

        audit_one = partial(audit_each, checks=chosen, configuration=configuration, on_progress=on_progress)
        result = with_baseline(review(given, audit_one, configuration, on_progress), known, None, is_partial=True)
        subject = f"{subject_of(given, result.source, None)} against {result.review and result.review.base}"
        return Report(replace(result, gone=()), fail_on, subject, {}, given.kubeconfig_options, verbose)
    with OutputFile(write_baseline, "baseline") as baseline_file:
        environments = given.read_changed(on_progress) if changed else given.read_environments(on_progress)
        check_selection(given, environments)
        result = combined(results := audit_all(environments))
        if result.skipped and not result.checks:  # that would pass whatever the input holds
            raise UsageError(f"no check is left to run: {' '.join(next(iter(result.skipped.items())))}")
        if fix is not None:
            from quorate.audit.fixing.combination import AuditedInput, AuditedTexts, FixFilter, fix_files

            wanted = FixFilter(known, with_notes=bool(checks) or fail_on == "note", are_named=bool(checks))
            again = AuditedInput(
                partial(given.read_environments, on_progress), given.read_others, audit_all, given.roots
            )
            start = AuditedTexts({}, environments, results)
            fixes = fix_files(start, again, wanted, dry_run=fix == "preview", on_progress=on_progress)
            result = combined(fixes.after.results) if fix == "write" else result
        namespaces, is_partial = environments[0].namespaces, changed or bool(given.patterns) or given.has_selection
        if write_baseline is not None:
            known = baseline_of(result, known, namespaces, is_partial)
            baseline_file.write([baseline_text(known).encode()])
    result = with_baseline(result, known, namespaces, is_partial)
    return Report(
        result,
        fail_on,
        subject_of(given, result.source, namespaces)
        + ", after the fixes" * bool(fix == "write" and fixes and fixes.fixed),
        writers_of(result.findings, environments[0]),
        given.kubeconfig_options,
        verbose,
        can_fix=given.has_manifests and not (fix or changed or "-" in given.paths),
        fixes=fixes,
        is_brief=not (checks or verbose) and fail_on in ("error", None),
    )


def _asking(given: Input) -> Ask | None:
    """Return what queries the members; None if the input has none that may be queried."""
    if not (given.is_live and given.query_members):
        return None
    from quorate.sources.members import Members

    return replace(Members.of(given.cluster), retries_timeouts=True).ask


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
    is_shown: bool = True,
    ask: Ask | None = None,
) -> list[AuditResult]:
    """Return a result for each environment. They share the workers, and through the cache their simulations.

    Chart values are not searched for findings in the baseline. Without `is_shown`, neither values nor lines are.
    """
    results, step = [], ""
    calibration = (configuration or Configuration()).calibration

    def tell(text: str) -> None:
        on_progress(step + text)

    with workers(jobs) as mapper:
        for number, read in enumerate(environments, 1):
            given = read if configuration is None else with_goals(read, configuration)
            step = f"{given.environment} ({number} of {len(environments)}): " if given.environment else ""
            try:
                key = cache_key(ACCEPTED, str(Path.cwd()), given.source, given.environment, repr(given.kubernetes))
                given.cache[ACCEPTED] = load_as(set[str], key) or set()
                new_simulator = partial(CachingSimulator, calibration, given.kubernetes)
                result = audit(given, checks, new_simulator, mapper, tell, ask)
                store_value(key, given.cache[ACCEPTED])
                result = result if configuration is None else configured(result, given, configuration)
                findings: Sequence[Finding] = result.findings
                if is_shown and any(manifest.chart for manifest in given.manifests):
                    from quorate.audit.fixing.values import with_values

                    shown = {f.key for f in with_baseline(result, baseline or {}, None).findings}
                    findings = with_values(findings, given, shown, tell)
                results.append(replace(result, findings=tuple(with_lines(findings, given))) if is_shown else result)
            except Exception as error:
                if isinstance(error, QuorateError) or not given.environment:
                    raise
                results.append(_failed(given, error, configuration or Configuration()))
    return results


def _failed(given: Evidence, error: Exception, configuration: Configuration) -> AuditResult:
    """A failure in one environment must not lose the results of the others."""
    entry = NotJudged(given.environment, "", unexpected(error), Fix(REPORT_IT), "yes", given.environments)
    return AuditResult(given.kind, given.source, (), not_judged=with_acceptances([entry], configuration.acceptances))
