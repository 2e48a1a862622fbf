"""Hypotheses: possible causes with the evidence for and against them, and their grade."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from enum import IntEnum
from typing import ClassVar, Literal, Protocol

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.objects import label_of
from quorate.kube.times import time_text
from quorate.model.events import Event
from quorate.model.fix import Fix, ObjectRef
from quorate.model.not_judged import shown_name
from quorate.model.replication import quorum_word
from quorate.model.unknown_fields import readable

Severity = Literal["problem", "notice", "progress"]
"""problem: something is wrong; notice: nothing is wrong yet; progress: nothing is wrong, a change is in progress."""


Grade = Literal["confirmed", "likely", "cause unknown"]
Phase = Literal["creation", "scheduling", "start", "run", "requests", "rollout", "deletion", "upkeep"]
"""What a cause breaks. Up to "rollout" each needs those before it. "upkeep" is what serves no request: autoscaling, backups."""
Depth = Literal["symptom", "message", "mechanism", "reason", "origin"]
"""How far a cause gets: what happens (it exits), what the application says of it, how it comes about (a probe kills it), why
(a setting is wrong), or an event or a change from which such reasons follow (its node is lost)."""


class Strength(IntEnum):
    """What a piece of evidence shows alone."""

    NOTE = 0
    """It fits, and is also seen where nothing is wrong."""
    INDICATION = 1
    """It points to this cause, and could have another."""
    PROOF = 2
    """The component that decides has stated the reason, or the objects contradict each other."""


@dataclass(frozen=True, slots=True)
class EvidenceItem:
    """One piece of evidence. `where` names the object and field, the event or the log."""

    message: str
    where: str = ""
    at: Instant | None = None
    strength: Strength = Strength.NOTE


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
class FixCheck:
    """What was checked of a fix before it was printed.

    passed      what the dry run and the simulated copy have shown
    skipped     why one of them was not made
    objection   why its commands are not given; `is_refused` if that is the answer of an API server
    helps       whether the copy had the same cause, and the fix has ended it
    """

    passed: tuple[str, ...] = ()
    skipped: str = ""
    objection: str = ""
    is_refused: bool = False
    helps: bool = False

    ACCEPTED: ClassVar[str] = "accepted by a simulated API server"

    @property
    def text(self) -> str:
        """One line; "" if there is nothing to say beside the advice."""
        if self.passed:
            return f"Checked: {'; '.join(self.passed)}" + f" ({self.skipped})" * bool(self.skipped)
        return f"Not checked: {self.skipped}" if self.skipped and not self.objection else ""


@dataclass(frozen=True, slots=True)
class Hypothesis:
    """A possible cause. `cause` is the id of its `Cause`.

    caused_by  another object whose problem is the cause of this one, such as the Service that a workload calls. The diagnosis
               then looks there, and puts what it finds first
    reach      the share of the trouble that it accounts for, 0 to 1, such as of the nodes that a pod cannot run on
    """

    cause: str
    title: str
    sentence: str
    strength: Strength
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
    candidates: tuple[ObjectRef, ...] = ()
    """Further suspects, such as all that it calls. The first counts that has a problem which keeps it from serving."""

    waits_for: tuple[str, ...] = ()
    """Pods ("Pod/web-0") without whose trouble it would not be: whatever is wrong with them explains it."""
    reach: float = 1
    phase: Phase = "run"
    depth: Depth | None = None
    check: FixCheck = FixCheck()

    @property
    def counts(self) -> bool:
        """Whether there is enough evidence for it to decide a verdict."""
        return self.strength > Strength.NOTE

    @property
    def leads(self) -> tuple[ObjectRef, ...]:
        """The other objects at which the search goes on."""
        return tuple(ref for ref in (self.caused_by, self.suspect, *self.candidates) if ref is not None)

    @property
    def is_shallow(self) -> bool:
        """Whether it only says what happens, or repeats what the application says."""
        return self.depth in ("symptom", "message")

    @property
    def grade(self) -> Grade:
        """A symptom is no cause, however well it is seen, and a message that is only quoted confirms none."""
        if not self.counts or (self.depth == "symptom" and self.severity == "problem"):
            return "cause unknown"
        return "confirmed" if self.strength == Strength.PROOF and not self.is_shallow else "likely"

    @property
    def place(self) -> str:
        """Where it stands among causes and consequences, to follow its grade: ", at service/web"; "" for a cause of its own."""
        if self.explained_by:
            return f", a consequence of {self.explained_by}"
        return f", at {shown_name(self.caused_by)}" if self.caused_by is not None else ""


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


Fact = str | Observation | Event
"""A fact in words, or what has its own place and time. For an event, `where` is the label of its object."""


class Assessment:
    """Collects the evidence for and against a cause.

    A finding is as strong as its strongest evidence; two notes count as an indication. Evidence against it takes it down one
    step, and nothing is proven while evidence is missing.
    """

    def __init__(self, *objects: Concerned) -> None:
        self.objects = objects
        self.supporting: list[EvidenceItem] = []
        self.contradicting: list[EvidenceItem] = []
        self.gaps: list[str] = []

    def add(self, strength: Strength, seen: Fact, where: str = "", at: Instant | None = None) -> "Assessment":
        if isinstance(seen, Event):
            text, where, at = seen.message, f"event on {where or seen.regarding}", seen.first
        else:
            text, where, at = (seen, where, at) if isinstance(seen, str) else (seen.text, seen.where, seen.since)
        self.supporting.append(EvidenceItem(readable(text), readable(where), at, strength))
        return self

    def proves(self, seen: Fact, where: str = "", at: Instant | None = None) -> "Assessment":
        return self.add(Strength.PROOF, seen, where, at)

    def suggests(self, seen: Fact, where: str = "", at: Instant | None = None) -> "Assessment":
        return self.add(Strength.INDICATION, seen, where, at)

    def notes(self, seen: Fact, where: str = "", at: Instant | None = None) -> "Assessment":
        return self.add(Strength.NOTE, seen, where, at)

    def contradicts(self, text: str, where: str = "", at: Instant | None = None) -> "Assessment":
        self.contradicting.append(EvidenceItem(text, where, at))
        return self

    def missing(self, text: str) -> "Assessment":
        self.gaps.append(text)
        return self

    @property
    def strength(self) -> Strength:
        best = max([len(self.supporting) > 1, *(item.strength for item in self.supporting)])
        best = max(best - bool(self.contradicting), Strength.NOTE)
        return Strength(min(best, Strength.INDICATION) if self.gaps else best)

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
        candidates: Sequence[ObjectRef] = (),
        waits_for: Sequence[str] = (),
        reach: float = 1,
        depth: Depth | None = None,
    ) -> Hypothesis | None:
        """Return the finding, by default about the objects of the assessment; None without supporting evidence.

        Its `Cause` adds the id and the phase, and its own title and depth and the diagnosed object where none is given.
        """
        if not self.supporting:
            return None
        times = [p.at for p in self.supporting if p.at is not None]
        return Hypothesis(
            cause="",
            title=title,
            sentence=readable(sentence),
            strength=self.strength,
            evidence_for=tuple(self.supporting),
            evidence_against=tuple(self.contradicting),
            missing=tuple(self.gaps),
            objects=tuple(dict.fromkeys(_label(o) for o in objects or self.objects if o is not None)),
            since=since if since is not None else min(times, default=None),
            severity=severity,
            advice=replace(advice, title=readable(advice.title)) if advice is not None else Fix(""),
            caused_by=caused_by,
            suspect=suspect,
            candidates=tuple(candidates),
            waits_for=tuple(waits_for),
            reach=reach,
            depth=depth,
        )


def most_certain(*findings: Hypothesis | None) -> Hypothesis | None:
    return max(filter(None, findings), key=lambda f: (f.strength, len(f.evidence_for)), default=None)
