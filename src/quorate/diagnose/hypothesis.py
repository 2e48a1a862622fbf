"""Hypotheses: possible causes with the evidence for and against them, their confidence and their order."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Literal, Protocol

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.objects import label_of
from quorate.kube.times import time_text
from quorate.model.events import Event
from quorate.model.fix import Fix, ObjectRef
from quorate.model.not_judged import shown_name
from quorate.model.replication import quorum_word
from quorate.model.unknown_fields import readable

# Hypotheses: possible causes with the evidence for and against them, and their confidence.

Severity = Literal["problem", "notice", "progress"]
"""problem: something is wrong; notice: nothing is wrong yet; progress: nothing is wrong, a change is in progress."""


@dataclass(frozen=True, slots=True)
class EvidenceItem:
    """One piece of evidence. `weight` is the confidence that it gives alone, 0 to 1. `where` names object and field."""

    message: str
    weight: float
    where: str = ""
    at: Instant | None = None


@dataclass(frozen=True, slots=True)
class BlastRadius:
    """How far a problem reaches. Fields are None where they do not apply; `pods_counted` is false for objects without pods of their own.

    `quorum_lost_at` is when fewer members were left than its software needs; None if that is not known. `may_be_more`: `desired` only counts
    the pods that were seen.
    """

    ready: int
    desired: int
    quorum: int | None = None
    has_quorum: bool | None = None
    pods: tuple[str, ...] = ()
    claims_at_risk: tuple[str, ...] = ()
    services_without_endpoints: tuple[str, ...] = ()
    quorum_lost_at: Instant | None = None
    pods_counted: bool = True
    may_be_more: bool = False
    software: str = ""

    def text(self) -> str:
        parts = [f"{self.ready} of {self.desired} ready"] if self.pods_counted else []
        if self.may_be_more and self.pods_counted:
            parts = [f"{self.ready} of the {self.desired} pods that were read are ready, and there may be more"]
        word = quorum_word(self.quorum or 0, self.desired)
        if self.quorum is None or self.quorum == 1:
            pass  # The count says all. That one member may be enough does not mean that the ready one is the primary.
        elif self.has_quorum:
            parts.append(f"{word} of {self.quorum} holds")
        else:
            since = f" since {time_text(self.quorum_lost_at)}" if self.quorum_lost_at is not None else ""
            parts = [f"no {word}{since}: {self.ready} of {self.desired} members serve, {self.quorum} are needed"]
        if self.claims_at_risk:
            parts.append(f"data at risk: {', '.join(self.claims_at_risk)}")
        if self.services_without_endpoints:
            parts.append(f"without endpoints: {', '.join(self.services_without_endpoints)}")
        return "; ".join(parts)


@dataclass(frozen=True, slots=True)
class Hypothesis:
    """A possible cause. `cause` is the id of its `Cause`.

    caused_by  another object whose problem is the cause of this one, such as the Service that a workload calls. The diagnosis
               then looks there, and puts what it finds first
    """

    cause: str
    title: str
    sentence: str
    confidence: float
    evidence_for: tuple[EvidenceItem, ...]
    evidence_against: tuple[EvidenceItem, ...] = ()
    missing: tuple[str, ...] = ()
    objects: tuple[str, ...] = ()
    since: Instant | None = None
    severity: Severity = "problem"
    advice: Fix = field(default=Fix(""))
    explained_by: str = ""
    """The id of another finding that explains this one; "" if there is none."""
    caused_by: ObjectRef | None = None
    suspect: ObjectRef | None = None
    """Another object that may be the cause. If it has a problem, that comes first; if not, this finding stands alone."""

    waits_for: tuple[str, ...] = ()
    """Pods ("Pod/web-0") without whose trouble it would not be: whatever is wrong with them explains it."""

    @property
    def place(self) -> str:
        """Where it stands among causes and consequences, to follow its confidence: ", at service/web"; "" for a cause of its own."""
        if self.explained_by:
            return f", a consequence of {self.explained_by}"
        return f", at {shown_name(self.caused_by)}" if self.caused_by is not None else ""

    @property
    def likelihood(self) -> str:
        return describe_confidence(self.confidence)


def describe_confidence(confidence: float) -> str:
    """Describe a confidence in words."""
    for threshold, word in ((0.95, "certain"), (0.8, "very likely"), (0.6, "likely"), (0.35, "possible")):
        if confidence >= threshold:
            return word
    return "weak"


MISSING_PENALTY = 0.06
"""How much each missing piece of evidence reduces the confidence."""


class Labelled(Protocol):
    """What stands for an object, such as a case or the state of a pod."""

    @property
    def label(self) -> str: ...


Concerned = Labelled | Obj | str | None
"""An object that a finding is about, or its label ("Pod/web-0"). None is left out."""


class Observation(Protocol):
    """Something that was seen, such as a line of a log, with its place and the time of its beginning."""

    @property
    def text(self) -> str: ...
    @property
    def where(self) -> str: ...
    @property
    def since(self) -> Instant | None: ...


def _label(obj: Labelled | Obj | str) -> str:
    return obj if isinstance(obj, str) else label_of(obj) if isinstance(obj, dict) else obj.label


class Assessment:
    """Collects the evidence for and against a cause.

    The confidence is 1 - (1-a)(1-b)... for the weights a, b, ... of the supporting evidence, times (1-c) for each weight
    c of the contradicting evidence, times (1-MISSING_PENALTY) for each piece that is missing.
    """

    def __init__(self, *objects: Concerned) -> None:
        self.objects = objects
        self.supporting: list[EvidenceItem] = []
        self.contradicting: list[EvidenceItem] = []
        self.gaps: list[str] = []

    def supports(self, weight: float, text: str, where: str = "", at: Instant | None = None) -> "Assessment":
        self.supporting.append(EvidenceItem(readable(text), weight, readable(where), at))
        return self

    def cites(self, weight: float, seen: Observation) -> "Assessment":
        return self.supports(weight, seen.text, seen.where, seen.since)

    def cites_event(self, weight: float, event: Event, on: Labelled | None = None) -> "Assessment":
        """Add the message of an event, from the time at which it first occurred."""
        return self.supports(weight, event.message, f"event on {on.label if on else event.regarding}", event.first)

    def contradicts(self, weight: float, text: str, where: str = "", at: Instant | None = None) -> "Assessment":
        self.contradicting.append(EvidenceItem(text, weight, where, at))
        return self

    def missing(self, text: str) -> "Assessment":
        self.gaps.append(text)
        return self

    @property
    def confidence(self) -> float:
        doubt = 1.0
        for item in self.supporting:
            doubt *= 1 - item.weight
        confidence = 1 - doubt
        for item in self.contradicting:
            confidence *= 1 - item.weight
        return round(confidence * (1 - MISSING_PENALTY) ** len(self.gaps), 3)

    def finding(
        self,
        sentence: str,
        advice: Fix | None = None,
        objects: Sequence[Concerned] = (),
        *,
        title: str = "",
        since: Instant | None = None,
        severity: Severity = "problem",
        caused_by: ObjectRef | None = None,
        suspect: ObjectRef | None = None,
        waits_for: Sequence[str] = (),
    ) -> Hypothesis | None:
        """Return the finding, by default about the objects of the assessment; None without supporting evidence.

        Its `Cause` adds the id, its own title if there is none, and the diagnosed object if there are no objects.
        """
        if not self.supporting or self.confidence <= 0:
            return None
        times = [p.at for p in self.supporting if p.at is not None]
        return Hypothesis(
            cause="",
            title=title,
            sentence=readable(sentence),
            confidence=self.confidence,
            evidence_for=tuple(self.supporting),
            evidence_against=tuple(self.contradicting),
            missing=tuple(self.gaps),
            objects=tuple(dict.fromkeys(_label(o) for o in objects or self.objects if o is not None)),
            since=since if since is not None else min(times, default=None),
            severity=severity,
            advice=replace(advice, title=readable(advice.title)) if advice is not None else Fix(""),
            caused_by=caused_by,
            suspect=suspect,
            waits_for=tuple(waits_for),
        )


# Rank findings: by confidence, and causes before their consequences.

MIN_CONFIDENCE = 0.2
"""Findings with less confidence are dropped."""
MIN_PROBLEM_CONFIDENCE = 0.5
"""Findings with at least this confidence decide the verdict."""
MIN_CAUSE_SHARE = 0.55
"""A cause explains its consequence if it has at least this share of its confidence."""

WITHOUT_REASON = 0.4
"""How much of a confidence above MIN_PROBLEM_CONFIDENCE is left to a finding that says what happens, but not why.

That a container exits is certain, that nothing else makes it exit is not. Of 41 recorded clusters that were new to the diagnosis, and
for which it gave such an answer with 92 %, an expert named another cause in 40 (docs/decisions/024-stated-certainty.md).
"""

OF_A_TEXT = 0.6
"""How much of it is left where all evidence is pasted text, which may omit what matters.

Texts of public threads that were new to the diagnosis: of 38 first answers stated with 80 to 89 %, 25 were right.
"""

_SEVERITY_ORDER = {"problem": 0, "progress": 1, "notice": 2}


def calibrated(finding: Hypothesis, tells_why: bool, is_text: bool) -> Hypothesis:
    """Return a finding with the confidence that it deserves as a cause."""
    above = max(0.0, finding.confidence - MIN_PROBLEM_CONFIDENCE)
    share = (1 if tells_why else WITHOUT_REASON) * (OF_A_TEXT if is_text else 1)
    return finding if share == 1 else replace(finding, confidence=round(finding.confidence - above * (1 - share), 3))


def rank_findings(findings: Iterable[Hypothesis], explains: Mapping[str, frozenset[str]]) -> list[Hypothesis]:
    """Sort findings: problems, progress, notices; in each group first those without an explanation, then by confidence."""
    relevant = [f for f in findings if f.confidence >= MIN_CONFIDENCE]
    return in_order(replace(f, explained_by=_explanation(f, relevant, explains)) for f in relevant)


def most_certain(*findings: Hypothesis | None) -> Hypothesis | None:
    return max(filter(None, findings), key=lambda f: f.confidence, default=None)


def in_order(findings: Iterable[Hypothesis]) -> list[Hypothesis]:
    return sorted(findings, key=lambda f: (_SEVERITY_ORDER[f.severity], bool(f.explained_by), -f.confidence, f.cause))


def _explanation(finding: Hypothesis, all_found: list[Hypothesis], explains: Mapping[str, frozenset[str]]) -> str:
    cause = ""
    highest = 0.0
    for other in all_found:
        is_awaited = _is_awaited(finding, other, explains)
        if (
            not is_awaited and finding.cause not in explains.get(other.cause, frozenset())
        ) or other.cause == finding.cause:
            continue
        if other.severity != "problem" or other.confidence < max(0.4, MIN_CAUSE_SHARE * finding.confidence):
            continue
        if (is_awaited or _about_same(finding, other)) and other.confidence > highest:
            cause, highest = other.cause, other.confidence
    return cause


def _is_awaited(finding: Hypothesis, other: Hypothesis, explains: Mapping[str, frozenset[str]]) -> bool:
    """Whether the other finding says what is wrong with a pod for which this one waits."""
    is_consequence = other.cause in explains.get(finding.cause, frozenset()) or bool(other.waits_for)
    return not is_consequence and not set(finding.waits_for).isdisjoint(other.objects)


def _about_same(finding: Hypothesis, other: Hypothesis) -> bool:
    """Whether two findings concern a common pod. A finding without pods concerns all of them."""
    pods = {o for o in finding.objects if o.startswith("Pod/")}
    other_pods = {o for o in other.objects if o.startswith("Pod/")}
    return not pods or not other_pods or bool(pods & other_pods)
