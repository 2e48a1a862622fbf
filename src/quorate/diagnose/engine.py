"""Run a diagnosis: symptoms, causes, ranking, blast radius, verdict, playbook."""

from collections.abc import Sequence
from dataclasses import fields, is_dataclass, replace
from typing import Any, TypeVar, cast

from quorate.diagnose.case import Case
from quorate.diagnose.detection import findings_of
from quorate.diagnose.diagnosis import Diagnosis, Verdict
from quorate.diagnose.hypothesis import EvidenceItem, Hypothesis
from quorate.diagnose.logs.digest import folded_logs
from quorate.diagnose.members import coverage_of, health_of_case
from quorate.diagnose.playbook import Playbook, choose_playbook
from quorate.diagnose.playbook_run import run_playbook
from quorate.diagnose.rollouts import recent_update, update_that_began_it
from quorate.diagnose.symptoms import (
    SYMPTOMS,
    Symptom,
    blast_radius_of,
    earliest,
    next_steps,
    onset_of,
    symptoms_of,
    unread_evidence,
    unread_parts,
)
from quorate.diagnose.timeline import shorten, timeline_of
from quorate.kube import Obj
from quorate.kube.names import LEASES
from quorate.kube.objects import field_at
from quorate.model.events import instant
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix
from quorate.model.not_judged import shown_name, with_shown_names
from quorate.model.pod_state import FEW_RESTARTS, SETTLED
from quorate.model.status.health import NO_PROBLEM, is_stopped
from quorate.model.unknown_fields import is_from_text, is_unnamed, without_unknown_names

T = TypeVar("T")
SHOWN_PATTERNS = 5


def diagnose(evidence: Evidence, obj: Obj, book: Playbook | None = None, books: Sequence[Playbook] = ()) -> Diagnosis:
    """Diagnose a workload, pod or PVC."""
    return diagnose_case(Case(evidence, obj), book, books)


def diagnose_case(case: Case, book: Playbook | None = None, books: Sequence[Playbook] = ()) -> Diagnosis:
    """Diagnose a case with the playbook `book`. Without one the symptoms choose it, from `books` first."""
    symptoms = symptoms_of(case)
    findings, unexamined = findings_of(case)
    if not symptoms and not _has_problem(findings):
        symptoms = unread_evidence(case)
    verdict = _verdict(case, symptoms, findings)
    health = health_of_case(case)
    findings = _relevant(verdict, findings)
    if verdict == "problem":
        findings = _with_update(case, findings)
    onset = onset_of(case, symptoms)
    if onset is None and verdict == "problem":
        onset = earliest(f.since for f in findings if f.severity == "problem")
    playbook_run, timeline = None, []
    if verdict not in NO_PROBLEM or book is not None:
        book = book or choose_playbook(_playbook_symptoms(case, symptoms, findings), case.kind, books)
        playbook_run = run_playbook(book, case, onset, findings) if book is not None else None
        timeline = shorten(timeline_of(case), onset)
    diagnosis = Diagnosis(
        kind=case.kind,
        namespace=case.namespace if not is_unnamed(case.name) else "",
        name=case.name,
        resource=case.ref.resource,
        verdict=verdict,
        headline=_headline(case, verdict, symptoms, findings),
        at=case.now,
        onset=onset,
        symptoms=tuple(symptoms),
        findings=tuple(findings),
        blast_radius=blast_radius_of(case),
        playbook=playbook_run,
        timeline=tuple(timeline),
        unread=(
            *(u.text() for u in case.evidence.unread),
            *(_missing_resources(case) if verdict not in NO_PROBLEM else ()),
        ),
        unexamined=tuple(unexamined),
        remarks=case.evidence.remarks,
        health=health.verdict if health else "stopped" if is_stopped(case.obj) else None,
        members=coverage_of(case),
        logs=folded_logs(case, SHOWN_PATTERNS) if _lacks_cause(verdict, findings) else (),
        next_steps=tuple(map(without_unknown_names, next_steps(case))) if _is_open(case, verdict) else (),
    )
    return _with_shown_names(diagnosis, case.evidence)


_KEYS = ("name", "objects", "waits_for", "caused_by", "suspect", "blast_radius", "next_steps", "logs", "candidates")
"""Fields that are not text for people."""


def _with_shown_names(value: T, evidence: Evidence) -> T:
    """Name objects as kubectl does in all text of a diagnosis. Causes use labels ("Pod/web-0"), which are also their keys."""
    shown: Any = value
    if isinstance(value, str):
        shown = with_shown_names(value, evidence.objects)
    elif isinstance(value, tuple):
        shown = tuple(_with_shown_names(item, evidence) for item in value)
    elif isinstance(value, Fix):
        title, risk = _with_shown_names((value.title, value.risk), evidence)
        shown = replace(value, title=title, risk=risk)
    elif is_dataclass(shown) and not isinstance(shown, type):
        texts = {
            f.name: _with_shown_names(getattr(shown, f.name), evidence) for f in fields(shown) if f.name not in _KEYS
        }
        shown = replace(shown, **texts)
    return cast(T, shown)


def _lacks_cause(verdict: Verdict, findings: list[Hypothesis]) -> bool:
    return verdict == "unknown" or (verdict == "problem" and findings[0].is_shallow and findings[0].caused_by is None)


def _is_open(case: Case, verdict: Verdict) -> bool:
    """Whether more has to be read: the cause is unknown, or a pasted text shows no more than that pods are ready."""
    is_text = verdict in NO_PROBLEM and case.desired > 0 and is_from_text(case.obj)
    return verdict == "unknown" or (is_text and bool(unread_parts(case)))


OF_READY_PODS = ("logged-error", "requests-fail")
"""Causes that only repeat the log of a pod: what was changed in it last is the first thing to look at."""


def _with_update(case: Case, findings: list[Hypothesis]) -> list[Hypothesis]:
    """Add to the main finding what the update changed that introduced the problem."""
    first, change = findings[0], update_that_began_it(case)
    if first.cause in OF_READY_PODS and first.caused_by is None and (update := recent_update(case)):
        # The logs of the pods before are gone, so nothing shows that it began then.
        return [replace(first, sentence=f"{first.sentence}; {update}"), *findings[1:]]
    if not change or first.caused_by is not None or change in first.sentence:
        return findings
    # What changed is a fact beside the cause: it does not make it more certain.
    item = EvidenceItem(f"it began with an update: {change}", f"revisions of {case.label}")
    return [replace(first, evidence_for=(*first.evidence_for[:1], item, *first.evidence_for[1:])), *findings[1:]]


def _missing_resources(case: Case) -> list[str]:
    """Return the important resources that were not read: their absence proves nothing."""
    unread = {u.resource for u in case.evidence.unread}
    places = {r: "kube-system" if r == LEASES else case.namespace for r in IMPORTANT_RESOURCES if r not in unread}
    left_out = [r for r, namespace in places.items() if not case.evidence.was_read(r, namespace)]
    return [f"{resource}: not in the data" for resource in left_out]


IMPORTANT_RESOURCES = ("events", "pods", "nodes", "persistentvolumeclaims", "resourcequotas", LEASES)

DNS_CAUSES = ("headless-service-missing", "service-not-headless", "service-selector-mismatch", "dns-not-ready")
"""Causes that break DNS between pods. The API shows no such symptom, so they imply the symptom "dns"."""


def _playbook_symptoms(case: Case, symptoms: list[Symptom], findings: list[Hypothesis]) -> list[str]:
    present = {s.id for s in symptoms} | {p.stage for p in case.unhealthy_pods}
    first = next((f for f in findings if f.severity == "problem"), None)
    if first is not None and first.cause in DNS_CAUSES:
        present.add("dns")
    return [name for name in SYMPTOMS if name in present]


def _has_problem(findings: list[Hypothesis]) -> bool:
    return any(f.severity == "problem" and f.counts for f in findings)


def _verdict(case: Case, symptoms: list[Symptom], findings: list[Hypothesis]) -> Verdict:
    if _has_problem(findings):
        return "problem"
    if not symptoms:
        if is_stopped(case.obj):
            return "stopped"
        if case.desired and (health := health_of_case(case)):
            return health.verdict_of_ready_part
        return "ready" if "pods" in unread_parts(case) else "healthy"
    if any(f.severity == "progress" and f.counts for f in findings):
        return "progressing"
    return "unknown"


def _relevant(verdict: Verdict, findings: list[Hypothesis]) -> list[Hypothesis]:
    """Drop problems if the verdict is that there is none, and progress if it is a problem."""
    dropped = {"problem": "progress", "unknown": None}.get(verdict, "problem")
    return [f for f in findings if f.severity != dropped]


def _headline(case: Case, verdict: Verdict, symptoms: list[Symptom], findings: list[Hypothesis]) -> str:
    name = shown_name(case.ref)
    if verdict == "stopped":
        return f"{name} is stopped: it has 0 replicas"
    if verdict in NO_PROBLEM:
        seen = f"{case.ready} of {case.desired} ready" if case.desired and case.is_ready_known else ""
        if (health := health_of_case(case)) and health.issues:
            return f"{name}: {seen or 'no problem'}, but its application is {health.verdict}: {health.issues[0].text}"
        if unread := unread_parts(case):
            return f"{name}: {seen or 'no problem'} in what was read; not read: {', '.join(unread)}"
        return f"{name} is {verdict}{f': {seen}' if seen else ''}{_lately(case)}"
    first = next((f for f in findings if f.severity == ("progress" if verdict == "progressing" else "problem")), None)
    if verdict in ("problem", "progressing") and first is not None:
        return first.sentence
    if case.waits_for_earlier_pod:
        symptoms = sorted(symptoms, key=lambda s: s.id == "missing")
    unknown = next((s for s in symptoms if s.id in ("unseen", "unread")), None)
    if unknown is not None:
        return unknown.message
    return f"{symptoms[0].message}, and the evidence does not show why" if symptoms else f"{name}: no cause was found"


def _lately(case: Case) -> str:
    """Return that a ready pod has crashed repeatedly until a few minutes ago; "" if none has."""
    for pod in case.in_stage("ready"):
        for status in pod.pod["status"].get("containerStatuses") or ():
            started = instant(field_at(status, "state", "running").get("startedAt"))
            restarts = int(status.get("restartCount") or 0)
            if restarts >= FEW_RESTARTS and started is not None and 0 <= case.now - started < SETTLED:
                return f"; {pod.name} is recovering: the last of {restarts} restarts was {case.age(started)} ago"
    return ""
