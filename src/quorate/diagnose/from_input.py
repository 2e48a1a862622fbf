"""Diagnose an `Input`: a live cluster, a dump, or manifests, which are applied to a simulated cluster first."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from quorate.diagnose.advice.checking import with_checked_fixes
from quorate.diagnose.alerts import alerts_in, read_signs, targets_of_alerts
from quorate.diagnose.diagnosing import diagnose_cluster, diagnose_dump
from quorate.diagnose.playbook import Playbook, built_in, built_in_names, parse_folder
from quorate.diagnose.report.document import View, diagnosis_formats
from quorate.diagnose.request import DiagnosisRequest, DiagnosisResult, ShowProgress, diagnose_evidence
from quorate.diagnose.telemetry import signs_of_alerts
from quorate.errors import UsageError
from quorate.inputs.given import Input
from quorate.kube.clock import Instant
from quorate.kube.suggestions import nearest
from quorate.report.formats import Formats
from quorate.sources.alerts import read_alert, read_playbooks
from quorate.sources.dump.saved import check_folder, save

READING_SECONDS = 15


@dataclass(frozen=True, slots=True)
class DiagnosisReport:
    result: DiagnosisResult
    formats: Formats


def diagnose_input(
    given: Input,
    request: DiagnosisRequest | None = None,
    *,
    now: Instant | None = None,
    verbose: bool = False,
    save_in: Path | None = None,
    check_fixes: bool = True,
    on_progress: ShowProgress = lambda _: None,
) -> DiagnosisReport:
    """Diagnose the input, by default as `request_of` asks. Raises QuorateError.

    now           the time of a dump
    save_in       a new or empty folder in which the evidence of a live cluster is saved as a dump
    check_fixes   whether fixes are tried by a dry run and in a simulated copy: too much for a diagnosis that is repeated
    """
    if save_in is not None:
        check_folder(save_in)
    request = with_metrics(given, request or request_of(given), now)
    request = replace(request, healthy=verbose)
    if given.is_live:
        result = diagnose_cluster(given.cluster, request, on_progress)
        if save_in is not None:
            save(result.evidence, save_in)
            result.evidence.remarks += (
                f"saved in {save_in}; it has logs and settings, so read it before you share it",
            )
    elif given.dump_paths:
        result = diagnose_dump(given.dump_paths, request, now, on_progress)
    else:
        on_progress("applying the manifests to a simulated cluster")
        result = diagnose_evidence(given.snapshot, request, on_progress=on_progress)
    if check_fixes:
        result = with_checked_fixes(result, given.cluster if given.is_live else None)
    if given.is_live and any(diagnosis.findings for diagnosis in result.diagnoses):
        from quorate.diagnose.fixing.offer import with_checked_offers  # it loads the engine

        result = with_checked_offers(result)
    view = View(
        one=any(target.kind != "Namespace" for target, _ in request.targets),
        verbose=verbose,
        full=request.book is not None or request.is_alert,
        simulated=not (given.is_live or given.dump_paths),
        arguments=tuple(replace(given, namespace=None, everywhere=False).arguments(targets=False)),
        target=request.targets[0][0] if len(request.targets) == 1 else None,
    )
    return DiagnosisReport(result, diagnosis_formats(result, view, request.warnings))


def request_of(
    given: Input, *, alert: Path | None = None, playbook: str | None = None, playbooks: Path | None = None
) -> DiagnosisRequest:
    """Return the request for the objects of the input, or else of the alert in this file. Raises QuorateError.

    `playbooks`: a folder of the user's playbooks and log phrases.
    """
    books, phrases = parse_folder(read_playbooks(playbooks)) if playbooks is not None else ((), ())
    book = _playbook(playbook, books) if playbook else None
    request = DiagnosisRequest(
        tuple((target, book) for target in given.targets),
        given.namespace,
        book,
        books,
        phrases,
        everywhere=given.everywhere,
        selects=given.selects if given.selector else None,
        seconds=READING_SECONDS,
    )
    if alert is None:
        return request
    alerts = alerts_in(read_alert(alert))
    found = targets_of_alerts(alerts, books, book)
    skipped = tuple(f"alert skipped: {reason}" for reason in found.left_out)
    request = replace(request, signs=tuple(signs_of_alerts(alerts)), warnings=skipped, is_alert=True)
    if given.targets:
        book = next((own for _, own in found.targets), book)
        return replace(request, targets=tuple((target, book) for target in given.targets))
    everywhere = given.everywhere or (found.everywhere and given.namespace is None)
    return replace(request, targets=found.targets, namespace=given.namespace or found.namespace, everywhere=everywhere)


def with_metrics(given: Input, request: DiagnosisRequest, now: Instant | None = None) -> DiagnosisRequest:
    """Add the alerts and metrics of the input's Prometheus, if it has one. Raises InputError."""
    if given.prometheus is None:
        return request
    from quorate.sources.prometheus import Prometheus
    from quorate.system.wall_clock import wall_microseconds

    namespace = request.within(given.cluster.namespace if given.is_live else "").namespace
    signs, failures = read_signs(Prometheus(given.prometheus), namespace, now or wall_microseconds())
    warnings = (*request.warnings, *failures)
    return replace(request, signs=(*request.signs, *signs), warnings=warnings, prometheus=given.prometheus)


def _playbook(name: str, books: Sequence[Playbook]) -> Playbook:
    own = {book.name: book for book in books}
    if name in own or name in built_in_names():
        return own.get(name) or built_in(name)
    known = [*own, *built_in_names()]
    raise UsageError(f"no such playbook: {name} ({', '.join(nearest(name, known) or known)})")
