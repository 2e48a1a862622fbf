"""Diagnose a dump, a live cluster, or a simulated cluster in this process."""

import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

from quorate.diagnose import reading
from quorate.diagnose.detection import MALFORMED
from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.report.document import diagnosis_formats
from quorate.diagnose.request import DiagnosisRequest, DiagnosisResult, ShowProgress, cases_of, diagnose_evidence
from quorate.diagnose.target import UnreadTargetError
from quorate.diagnose.workload import KINDS
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.times import human_duration, time_text
from quorate.model.evidence import Evidence, ListRequest
from quorate.model.target import TargetError, unknown_kind
from quorate.report.output import echo
from quorate.sources.cluster.connection import ClusterError
from quorate.sources.dump.reader import Dump

if TYPE_CHECKING:
    from quorate.diagnose.reading import Request
    from quorate.simulator.world import World  # other diagnoses need not load the control plane
    from quorate.sources.cluster.client import ClusterClient

AT_ONCE = 2
"""After so many requests it is decided again which are the most useful."""


def diagnose_dump(
    paths: Sequence[Path],
    request: DiagnosisRequest,
    now: Instant | None = None,
    on_progress: ShowProgress = lambda _: None,
) -> DiagnosisResult:
    """Diagnose a dump. Raises DumpError, TargetError."""
    targets = [t if t.namespace else replace(t, namespace=request.namespace) for t, _ in request.targets]
    namespace = request.namespace or next((t.namespace for t in targets if t.namespace), None)
    on_progress("reading the dump")
    dump = Dump(paths, now, namespace, [(t.kind, t.namespace or "default", t.name) for t in targets])
    try:
        return diagnose_evidence(dump.evidence(), request, on_progress=on_progress)
    except MALFORMED:
        dump.repair()  # To do so with every dump would take too long.
        return diagnose_evidence(dump.evidence(), request, on_progress=on_progress)


def diagnose_world(world: "World", request: DiagnosisRequest) -> DiagnosisResult:
    from quorate.sources.simulated import evidence_of_world

    return diagnose_evidence(evidence_of_world(world), request)


def diagnose_cluster(
    cluster: "ClusterClient",
    request: DiagnosisRequest,
    on_progress: ShowProgress = lambda _: None,
    at_once: int = AT_ONCE,
) -> DiagnosisResult:
    """Diagnose a live cluster, by default in its context's namespace. Raises ClusterError, TargetError."""
    from quorate.diagnose.reading import FOLLOW_UPS, Progress, subjects_of
    from quorate.sources.cluster.reader import ClusterReader

    cluster.begin()
    request = _with_custom_kinds(cluster, request).within(cluster.namespace)
    reader = ClusterReader(cluster, request.namespace or "")

    def read(requests: "Sequence[Request]") -> Evidence:
        evidence = reader.read(requests)
        evidence.phrases, evidence.signs = request.phrases, request.signs
        return evidence

    def most_useful() -> "list[Request]":
        progress = Progress(evidence, subjects)
        return next(
            (new for step in FOLLOW_UPS if (new := [*filter(reader.is_new, dict.fromkeys(step(progress)))])), []
        )

    evidence = read(())
    for next_requests in reading.STEPS:
        evidence = read(next_requests(evidence, request))
        on_progress(f"reading {cluster.source}")  # not before: the first request may ask the user to log in
    subjects = subjects_of([case for case, _ in cases_of(evidence, request)], cluster.max_requests)
    while (wanted := most_useful()) and cluster.requests_left > 0:
        evidence = read(wanted[: min(at_once, cluster.requests_left)])
    if wanted:
        evidence.remarks += (_limit_reached(wanted, cluster.max_requests),)
    return diagnose_evidence(evidence, request, cluster.requests, on_progress)


def _name_of_list(request: ListRequest) -> str:
    """Say where, too: a bare "pods" would seem to be those that were diagnosed."""
    elsewhere = {"kube-system": "kube-system", "everywhere": "other namespaces"}.get(request.scope, request.namespace)
    return f"{request.resource} of {elsewhere}" if elsewhere else request.resource


def _limit_reached(wanted: "Sequence[Request]", limit: int) -> str:
    names = list(
        dict.fromkeys(_name_of_list(r) if isinstance(r, ListRequest) else f"the log of {r[1]}" for r in wanted)
    )
    listed = ", ".join(names[:3]) + (" and more" if len(names) > 3 else "")
    return f"not read (limit of {limit} requests): {listed}; to read more, add --requests {3 * limit}"


def _with_custom_kinds(cluster: "ClusterClient", request: DiagnosisRequest) -> DiagnosisRequest:
    """Return the request with the custom resources that its targets name. Raises TargetError for a kind that is not served."""
    from quorate.sources.cluster.connection import RequestError

    targets = []
    for target, book in request.targets:
        if target.kind and not target.resource:
            try:
                found = cluster.custom_resource(target.kind)
            except RequestError as error:
                raise UnreadTargetError(f"{cluster.source}: API discovery failed: {error}") from None
            if found is None:
                raise TargetError(unknown_kind(target.kind))
            target = replace(target, kind=found.kind, custom=found.group_resource)
        targets.append((target, book))
    return replace(request, targets=tuple(targets))


# quorate diagnose --watch: wait for a problem, then repeat the diagnosis until everything is healthy again.


def follow(diagnose: Callable[[], DiagnosisResult], interval: float, *, verbose: bool, one: bool) -> int:
    """Print the first diagnosis, then its changes with their time, and the whole diagnosis again if the main cause changes.

    Returns 0 when everything is healthy again; if it is healthy at first, waits for a problem. If the cluster stops responding
    or listing the workloads, it retries. Raises ClusterError if the first diagnosis fails, and TargetError, also if the workload
    was deleted.
    """
    result = diagnose()
    began = result.evidence.now
    diagnosis_formats(result, verbose=verbose, one=one).print("text")
    had_problem, unreachable = not _all_healthy(result), False
    if not had_problem:
        echo("watching for problems; press Ctrl-C to stop", style="dim")
    while not (had_problem and _all_healthy(result)):
        time.sleep(interval)
        try:
            new_result = diagnose()
            problem = _newly_unread(result, new_result)
        except (ClusterError, UnreadTargetError) as error:
            problem = str(error)
        if problem:
            if not unreachable:
                echo(f"{problem}; retrying", style="warning")
            unreachable = True
            continue
        if unreachable:
            echo("the cluster responds again", style="warning")
        unreachable = False
        lines = list(changes(result.diagnoses, new_result.diagnoses))
        stamp = f"{time_text(new_result.evidence.now)} (+{_span(new_result.evidence.now - began)})"
        for line in lines:
            echo(f"{stamp}  {line}")
        if main_cause_changed(result.diagnoses, new_result.diagnoses):
            echo()
            diagnosis_formats(new_result, verbose=verbose, one=one).print("text")
        result = new_result
        # An update in progress is no problem: the watch continues after it.
        had_problem = had_problem or any(d.verdict in ("problem", "unknown") for d in result.diagnoses)
    return result.exit_code


def _newly_unread(old: DiagnosisResult, new: DiagnosisResult) -> str:
    """Return which workloads could not be listed this time: they are not deleted. "" if there are none."""
    known = {u.resource for u in old.evidence.unread}
    lost = (u for u in new.evidence.unread if u.resource in KINDS.values() and u.resource not in known)
    return next((f"listing {u.text()}" for u in lost), "")


def _all_healthy(result: DiagnosisResult) -> bool:
    return all(d.verdict == "healthy" for d in result.diagnoses)


def changes(before: Sequence[Diagnosis], after: Sequence[Diagnosis]) -> Iterator[str]:
    """Return a line for each difference."""
    old_by_key = {(d.kind, d.namespace, d.name): d for d in before}
    for new in after:
        old = old_by_key.pop((new.kind, new.namespace, new.name), None)
        if old is None:
            if new.verdict != "healthy":
                yield f"{new.label}: {new.verdict}: {new.headline}"
            continue
        if new.verdict != old.verdict:
            yield f"{new.label}: {new.verdict}, was {old.verdict}" + (
                f": {new.headline}" if new.verdict in ("healthy", "progressing") else ""
            )
        if new.blast_radius.text() != old.blast_radius.text() and new.verdict != "healthy":
            yield f"{new.label}: {new.blast_radius.text()}"
        summaries, old_summaries = {s.message for s in new.symptoms}, {s.message for s in old.symptoms}
        yield from (f"{new.label}: {s.message}" for s in new.symptoms if s.message not in old_summaries)
        if new.verdict != "healthy":
            yield from (f"{new.label}: no longer: {s.message}" for s in old.symptoms if s.message not in summaries)
        causes, old_causes = _causes(new), _causes(old)
        yield from (f"{new.label}: found: {f.title}: {f.sentence}" for c, f in causes.items() if c not in old_causes)
        if new.verdict != "healthy":
            yield from (f"{new.label}: no longer: {f.title}" for c, f in old_causes.items() if c not in causes)
    for deleted in old_by_key.values():
        yield f"{deleted.label}: deleted"


def main_cause_changed(before: Sequence[Diagnosis], after: Sequence[Diagnosis]) -> bool:
    """Whether the main cause of a workload has changed, and with it the advice."""
    old_causes = {(d.label, d.namespace, d.first.cause) for d in before if d.first is not None}
    return any((d.label, d.namespace, d.first.cause) not in old_causes for d in after if d.first is not None)


def _causes(diagnosis: Diagnosis) -> dict[str, Hypothesis]:
    return {f.cause: f for f in diagnosis.findings if f.severity == "problem"}


def _span(time_: Duration) -> str:
    return human_duration(max(0, time_ // SECOND * SECOND))
