"""Diagnose a dump, a live cluster, or a simulated cluster in this process."""

import math
import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

from quorate.diagnose import reading
from quorate.diagnose.case import Case
from quorate.diagnose.detection import MALFORMED
from quorate.diagnose.request import DiagnosisRequest, DiagnosisResult, ShowProgress, cases_of, diagnose_evidence
from quorate.diagnose.target import UnreadTargetError
from quorate.kube.clock import Instant
from quorate.model.evidence import Evidence, ListRequest, UnreadResource
from quorate.model.redaction import SecretValues
from quorate.model.status.calls import status_section
from quorate.model.target import TargetError, unknown_kind
from quorate.sources.dump.reader import Dump

if TYPE_CHECKING:
    from quorate.diagnose.reading import Request
    from quorate.simulator.world import World  # other diagnoses need not load the control plane
    from quorate.sources.cluster.client import ClusterClient

AT_ONCE = 2
"""After so many requests it is decided again which are the most useful."""
MOST_REQUESTS = 500
"""So many are made at most while there is time left."""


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
    if dump.saved is not None and not (namespace or request.everywhere):
        request = replace(request, namespace=dump.saved.namespace or None)  # it has only parts of the others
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
    cluster.secret_values = SecretValues() if request.read_secrets else None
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
    cases = [case for case, _ in cases_of(evidence, request)]
    limit, deadline = cluster.max_requests, time.monotonic() + request.seconds
    is_timed = 0 < request.seconds < math.inf
    cluster.max_requests = max(limit, MOST_REQUESTS) if is_timed else limit
    subjects = subjects_of(cases, cluster.max_requests)
    try:
        # However slow the cluster is, the client's own limit of requests is used up.
        while (wanted := most_useful()) and cluster.requests_left > 0:
            if cluster.requests >= limit and time.monotonic() > deadline:
                break
            batch = max(at_once, cluster.requests // 8 if request.seconds else 0)
            evidence = read(wanted[: min(batch, cluster.requests_left)])
    finally:
        cluster.max_requests = limit
    if wanted:
        evidence.remarks += (_limit_reached(wanted, cluster.requests),)
    if request.seconds:
        evidence.unread = (*evidence.unread, *_unread_logs(evidence, cases))
    if request.ask or request.prometheus:
        evidence = _with_answers(cluster, evidence, request, subjects, on_progress)
    return diagnose_evidence(evidence, request, cluster.requests, on_progress)


def _with_answers(
    cluster: "ClusterClient",
    evidence: Evidence,
    request: DiagnosisRequest,
    subjects: reading.Subjects,
    on_progress: ShowProgress,
) -> Evidence:
    """Ask the members of what is diagnosed, and of the servers that it has trouble with. It is not counted as requests."""
    from quorate.sources.fallbacks import completed
    from quorate.sources.members import Members

    cases = [*(case for case, _ in cases_of(evidence, request)), *reading.Progress(evidence, subjects).suspects]
    found = {case.application: None for case in cases if case.application}
    applications = [one for one in found if status_section(one.software).queries]
    if not applications:
        return evidence
    on_progress("asking the members")
    members = replace(Members.of(cluster), retries_timeouts=True)
    answers = members.ask(applications) if request.ask else request.answers
    return completed(replace(evidence, answers=answers), applications, request.prometheus)


def _unread_logs(evidence: Evidence, cases: Sequence[Case]) -> Iterator[UnreadResource]:
    """Yield a gap for each workload with ready pods of which no log was read."""
    read = {key[:2] for key in evidence.logs} if isinstance(evidence.logs, Mapping) else set()
    named = {(unread.namespace, unread.resource) for unread in evidence.unread}
    for case in cases:
        pods = [pod.name for pod in case.in_stage("ready")] if case.has_pods else []
        if pods and not any((case.namespace, p) in read or (case.namespace, f"log of {p}") in named for p in pods):
            yield UnreadResource(f"log of {pods[0]}", case.namespace, "not allowed, or no time was left")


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
