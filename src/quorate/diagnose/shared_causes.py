"""Causes that several workloads share, such as a lost node: reported once, with all affected workloads, the worst first."""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import get_args

from quorate.diagnose.advice.following import safe
from quorate.diagnose.diagnosis import Diagnosis, Verdict
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.symptoms import earliest
from quorate.kube.clock import HOUR
from quorate.kube.pod import claim_names
from quorate.kube.regexes import lazy_regex
from quorate.model.command import Command
from quorate.model.evidence import Evidence
from quorate.model.fix import changes_template
from quorate.model.kubectl import shell_lines
from quorate.model.not_judged import with_shown_names
from quorate.model.unknown_fields import is_unnamed

SHARED_KINDS = ("Node", "Lease")
"""Kinds on which workloads of any namespace depend."""

_NUMBER = lazy_regex(r"[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|\d+")
_ADDRESS = lazy_regex(r"\b(?:\d{1,3}(?:\.\d{1,3}){3}|(?:[a-z][\w-]*\.){2,}[a-z]{2,})\b")


@dataclass(frozen=True, slots=True)
class Dependent:
    """A workload that the cause affects, with its affected pods and their PVCs."""

    diagnosis: Diagnosis
    pods: tuple[str, ...] = ()
    claims: tuple[str, ...] = ()

    @property
    def other_problems(self) -> list[Hypothesis]:
        """Problems of the workload that this cause does not explain."""
        first = self.diagnosis.first
        others = (f for f in self.diagnosis.findings if f.severity == "problem" and f is not first)
        return [f for f in others if not f.explained_by and first is not None and f.cause != first.cause]


@dataclass(frozen=True, slots=True)
class SharedCause:
    """`objects` are those at fault, e.g. "Node/node-0". `finding` contains only what holds for all dependents."""

    objects: tuple[str, ...]
    finding: Hypothesis
    dependents: tuple[Dependent, ...]

    @property
    def heading(self) -> str:
        names = ", ".join(o.partition("/")[2] for o in self.objects)
        return f"{self.finding.title}: {names}" if names else self.finding.title


LONG_AGO = HOUR
NO_OUTAGE = ("autoscaler-without-metrics", "autoscaler-target-wrong", "load-balancer-failed")
"""Causes with which all pods run and reach each other. Many clusters live with them for good."""


def _is_left_over(diagnosis: Diagnosis) -> bool:
    """Whether no running application has suffered from it for long: an unused PVC, a Job that has failed hours ago."""
    first, blast = diagnosis.first, diagnosis.blast_radius
    if first is None or blast.claims_at_risk:
        return False
    if diagnosis.kind == "PersistentVolumeClaim":
        return not blast.pods
    since = first.since if first.since is not None else diagnosis.onset
    is_old = since is not None and diagnosis.at - since >= LONG_AGO
    has_ended = diagnosis.kind == "Job" and not blast.desired
    return (is_old or since is None) if first.cause in NO_OUTAGE else is_old and has_ended


def urgency(diagnosis: Diagnosis) -> tuple[object, ...]:
    """Sort key for diagnoses: those without a majority first, then those that do not serve at all, then those that lack pods.

    Of equal ones that whose cause is more certain comes first. What is left over comes last.
    """
    first, blast = diagnosis.first, diagnosis.blast_radius
    # It is unknown whether the unnamed pod of a pasted log serves.
    unnamed = is_unnamed(diagnosis.name)
    return (
        _is_left_over(diagnosis),
        blast.has_quorum is not False,
        blast.ready > 0 or not blast.desired or unnamed,
        diagnosis.verdict != "problem",
        not blast.claims_at_risk,
        first is None or first.is_shallow,
        first is None or first.depth == "symptom",
        blast.ready >= blast.desired or unnamed,
        -(first.strength if first is not None else 0),
        diagnosis.namespace,
        diagnosis.label,
    )


_VERDICTS = get_args(Verdict)


def by_importance(diagnoses: Sequence[Diagnosis]) -> list[Diagnosis]:
    """Sort all diagnoses of a request: problems first, the most urgent first. A cause in another object stands above all that it affects."""
    groups: dict[tuple[str, str], tuple[object, ...]] = {}
    for diagnosis in sorted(diagnoses, key=urgency):
        groups.setdefault(_place(diagnosis), urgency(diagnosis))

    def key(d: Diagnosis) -> tuple[object, ...]:
        return _VERDICTS.index(d.verdict), groups[_place(d)], d.caused_by is not None, urgency(d)

    return sorted(diagnoses, key=key)


def _place(diagnosis: Diagnosis) -> tuple[str, str]:
    """Return the namespace and label of the object where the cause lies."""
    where = diagnosis.caused_by or diagnosis
    return where.namespace, where.label


def independent(diagnoses: Sequence[Diagnosis]) -> list[Diagnosis]:
    """Return one diagnosis for each cause, in their order: the first of those whose cause lies in the same object."""
    out: list[Diagnosis] = []
    seen: set[object] = set()
    for diagnosis in diagnoses:
        places = {_place(diagnosis), *_objects_at_fault(diagnosis)}
        if diagnosis.verdict == "problem" and not places & seen:
            out.append(diagnosis)
        seen |= places
    return out


def shared_causes(
    evidence: Evidence, diagnoses: Sequence[Diagnosis], min_dependents: int = 2
) -> tuple[SharedCause, ...]:
    """Group the diagnoses whose main cause lies in the same objects. The worst group comes first."""
    groups: list[tuple[set[str], list[Diagnosis]]] = []
    for diagnosis in sorted(diagnoses, key=urgency):
        objects = _objects_at_fault(diagnosis)
        if not objects:
            continue
        # A workload with pods on two lost nodes joins what depends on either.
        same = [g for g in groups if g[0] & objects and _cause(g[1][0]) == _cause(diagnosis)]
        merged = [d for _, members in same for d in members]
        groups = [g for g in groups if g not in same]
        groups.append((objects.union(*(g[0] for g in same)), [*merged, diagnosis]))
    found = [_shared(evidence, objects, members) for objects, members in groups if len(members) >= min_dependents]
    rest = [d for d in diagnoses if not _objects_at_fault(d)]
    found += [_merged(evidence, members) for members in _alike(rest) if len(members) > 1]
    return tuple(sorted(found, key=lambda s: urgency(s.dependents[0].diagnosis)))


def _alike(diagnoses: Sequence[Diagnosis]) -> list[list[Diagnosis]]:
    """Group the diagnoses that say the same of different workloads, because of one thing outside of them."""
    causes = {_place(d) for d in diagnoses if d.verdict == "problem" and d.caused_by is None}
    sentences = Counter(d.first.sentence for d in diagnoses if d.first is not None and d.caused_by is None)
    groups: dict[object, list[Diagnosis]] = {}
    for diagnosis in sorted(diagnoses, key=urgency):
        finding = diagnosis.first
        if finding is None or (diagnosis.caused_by is not None and _place(diagnosis) in causes):
            continue  # Its cause lists it.
        same: object = _NUMBER.sub("#", _without_names(diagnosis))
        if diagnosis.caused_by is not None or sentences[finding.sentence] > 1:
            same = _place(diagnosis) if diagnosis.caused_by is not None else finding.sentence
        groups.setdefault((finding.cause, finding.title, same), []).append(diagnosis)
    return [g for g in groups.values() if g[0].caused_by is not None or _common(g)]


def _without_names(diagnosis: Diagnosis) -> str:
    """Return what the main finding says, without the names of the workload and its pods."""
    text = diagnosis.first.sentence if diagnosis.first is not None else ""
    return re.sub(rf"(?<![\w-]){re.escape(diagnosis.name)}(?:-[a-z0-9]+)*(?![\w-])", "*", text)


def _common(diagnoses: Sequence[Diagnosis]) -> set[str]:
    """Return what the findings have in common: objects, commands that change something, and addresses."""
    things = []
    for diagnosis in diagnoses:
        finding = diagnosis.first
        if finding is not None:
            changes = shell_lines(a for a in finding.advice.actions if not changes_template(a))
            things.append({*finding.objects, *changes, *_ADDRESS.findall(_without_names(diagnosis))})
    return set.intersection(*things)


def _merged(evidence: Evidence, diagnoses: Sequence[Diagnosis]) -> SharedCause:
    """Return the finding of the first diagnosis as that of all, with the commands that the others need."""
    findings = [d.first for d in diagnoses if d.first is not None]
    first, by, common = findings[0], diagnoses[0].caused_by, _common(diagnoses)
    needed = (step for f in findings[1:] for step in f.advice.steps if not isinstance(step, Command))
    commands = dict.fromkeys((*first.advice.steps, *needed))
    shared = replace(
        first,
        objects=(by.label,) if by is not None else tuple(o for o in first.objects if o in common),
        since=earliest(f.since for f in findings),
        advice=safe(evidence, replace(first.advice, steps=tuple(commands), remedies=())),
    )
    return SharedCause(shared.objects, shared, tuple(_dependent(evidence, d) for d in diagnoses))


def _cause(diagnosis: Diagnosis) -> str:
    return diagnosis.first.cause if diagnosis.first is not None else ""


def _objects_at_fault(diagnosis: Diagnosis) -> set[str]:
    objects = diagnosis.first.objects if diagnosis.first is not None else ()
    return {o for o in objects if o.partition("/")[0] in SHARED_KINDS}


def _shared(evidence: Evidence, objects: set[str], diagnoses: list[Diagnosis]) -> SharedCause:
    findings = [d.first for d in diagnoses if d.first is not None]
    items = {
        i.message: i
        for f in findings
        for i in f.evidence_for
        if any(i.where.startswith(with_shown_names(o, evidence.objects)) for o in objects)
    }
    commands = dict.fromkeys(c for f in findings for c in f.advice.steps)
    common = replace(
        findings[0],
        sentence=findings[0].sentence if len({f.sentence for f in findings}) == 1 else findings[0].title,
        evidence_for=tuple(items.values()),
        evidence_against=(),
        missing=(),
        objects=tuple(sorted(objects)),
        since=earliest(f.since for f in findings),
        advice=safe(evidence, replace(findings[0].advice, steps=tuple(commands), remedies=())),
    )
    dependents = (_dependent(evidence, d) for d in sorted(diagnoses, key=urgency))
    return SharedCause(common.objects, common, tuple(dependents))


def _dependent(evidence: Evidence, diagnosis: Diagnosis) -> Dependent:
    objects = diagnosis.first.objects if diagnosis.first is not None and diagnosis.caused_by is None else ()
    pods = tuple(o.removeprefix("Pod/") for o in objects if o.startswith("Pod/"))
    found = (evidence.get("pods", diagnosis.namespace, name) for name in pods)
    claims = dict.fromkeys(c for pod in found if pod is not None for c in claim_names(pod))
    return Dependent(diagnosis, pods, tuple(claims))
