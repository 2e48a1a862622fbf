"""Detect the causes of a case, and follow those that lie in another object."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from quorate.diagnose.advice.following import advised
from quorate.diagnose.case import Case, per_case
from quorate.diagnose.causes import load
from quorate.diagnose.hypothesis import Hypothesis, Strength
from quorate.diagnose.kind_names import find_custom
from quorate.diagnose.ranking import in_order, rank_findings
from quorate.diagnose.workload import KINDS
from quorate.kube import Obj
from quorate.kube.objects import uid_of
from quorate.kube.pod import is_terminating
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef
from quorate.model.target import built_in_resource

MALFORMED = (KeyError, TypeError, ValueError, AttributeError, IndexError)
"""Errors that malformed objects (a dump edited by hand) raise in a cause."""
MAX_DEPTH = 8
"""How many objects a cause may be away."""


def findings_of(case: Case, callers: tuple[str, ...] = ()) -> tuple[list[Hypothesis], list[str]]:
    """Return the ranked findings, and the causes that could not be examined.

    A finding that another object causes holds only if that one has a problem, which then comes first. `callers` are the uids of
    the objects from which the search came: they are not searched again.
    """
    found, unexamined = _detect(case)
    uid = uid_of(case.obj)
    subjects = dict.fromkeys(subject for finding in found for subject in finding.leads)
    problems = {s: problem for s in subjects if (problem := _problem_at(case.evidence, s, (*callers, uid)))}
    found = [replace(f, caused_by=_culprit(f, problems)) for f in found]
    own = [f for f in found if f.caused_by is None or f.caused_by in problems]
    here = {f.cause for f in own if f.counts and f.caused_by is None and not f.is_shallow}
    out = [f for f in _without_unproven_blame(found, problems) if f.cause not in here]  # else it is said twice
    for finding in rank_findings(own):
        cause = problems[finding.caused_by].cause if finding.caused_by is not None else ""
        if not cause:
            out.append(finding)
        elif cause != finding.cause:  # else it is the same cause, seen from the other end
            out.append(replace(finding, explained_by=cause))
    return in_order(out), unexamined


def _culprit(finding: Hypothesis, problems: dict[ObjectRef, Hypothesis]) -> ObjectRef | None:
    if finding.suspect in problems:
        return finding.suspect
    failing = [
        c for c in finding.candidates if c in problems and problems[c].phase not in ("rollout", "deletion", "upkeep")
    ]
    return finding.caused_by or min(failing, key=lambda c: problems[c].is_shallow, default=None)


def culprits_of(case: Case) -> Iterator[Case]:
    """Yield the objects that its findings blame or suspect, such as the DNS, whether or not a problem is known there."""
    found = in_order(f for f in _detect(case)[0] if f.severity == "problem")
    for subject in dict.fromkeys(subject for finding in found for subject in finding.leads):
        if (obj := _object(case.evidence, subject)) is not None:
            yield case.other(obj)


def _object(evidence: Evidence, subject: ObjectRef) -> Obj | None:
    resource = KINDS.get(subject.kind) or built_in_resource(subject.kind)
    if resource:
        return evidence.get(resource, subject.namespace, subject.name)
    return find_custom(evidence, subject.kind, subject.namespace, subject.name)


def _without_unproven_blame(found: Iterable[Hypothesis], problems: dict[ObjectRef, Hypothesis]) -> list[Hypothesis]:
    """Return the problems of other objects, no more certain than that they are to blame here."""
    blame = {f.caused_by: f.strength for f in sorted(found, key=lambda f: f.strength)}
    out = {
        (p.cause, p.caused_by): replace(p, strength=min(p.strength, blame[s]))
        for s, p in problems.items()
        if s in blame
    }
    return list(out.values())


def _problem_at(evidence: Evidence, subject: ObjectRef, callers: tuple[str, ...]) -> Hypothesis | None:
    """Return the main problem of another object, or what causes it in turn; None if none is found."""
    obj = _object(evidence, subject)
    if obj is None or uid_of(obj) in callers or len(callers) > MAX_DEPTH:
        return None
    findings, _ = findings_of(Case(evidence, obj), callers)
    first = next((f for f in findings if f.severity == "problem" and f.counts), None)
    return None if first is None else replace(first, caused_by=first.caused_by or subject)


@per_case
def _detect(case: Case) -> tuple[list[Hypothesis], list[str]]:
    """Return what the causes find in the case alone. It is kept, as callers of the object need it, too."""
    found, unexamined = [], []
    # Whatever its configuration says, a Job that has done its work lacks nothing.
    is_done = case.kind == "Job" and case.status.get("completionTime") and not is_terminating(case.obj)
    for cause in () if is_done else load():
        try:
            # That it crashes or is late is no answer where the reason is known, and gone.
            finding = cause.detect(case) if cause.depth not in ("symptom", "message") or not case.server_fixed else None
        except MALFORMED as error:
            unexamined.append(f"{cause.id}: {type(error).__name__}: {error}")
            continue
        if finding is not None:
            if case.evidence.text:  # A pasted text may omit what matters.
                finding = replace(finding, strength=min(finding.strength, Strength.INDICATION))
            found.append(advised(case, finding))
    return found, unexamined
