"""What every command reports: a finding, with its proof and its fix."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any, ClassVar, Literal

from quorate.kube.clock import Instant
from quorate.model.fix import Fix, ObjectRef

Severity = Literal["error", "warning", "note"]
SEVERITIES: tuple[Severity, ...] = ("error", "warning", "note")
"""The worst first."""


def mildest(*severities: Severity) -> Severity:
    return max(severities, key=SEVERITIES.index)


def is_at_least(severity: Severity, threshold: Severity) -> bool:
    return SEVERITIES.index(severity) <= SEVERITIES.index(threshold)


@dataclass(frozen=True, slots=True)
class Observed:
    """The objects, events or logs show it. Of a diagnosis, `text` is its grade.

    `fix_helps`: a simulated copy had the same cause, and the fix has ended it.
    """

    text: str
    fix_helps: bool = False

    kind: ClassVar[str] = "observed"


@dataclass(frozen=True, slots=True)
class Simulated:
    """It was tried in a simulated cluster.

    Attributes:
        text: what happened, on one line: "with both members on one node, its loss stops writes for 16s"
        drill: the name of the drill, or of what else was simulated: "first-start", "eviction"
        before: the result without the fix, e.g. "fail"; `after`: with it
        detail: the drill's own reason for its verdict
        fix_helps: whether the fix was simulated, and has ended the harm or lessened it
        at_most: the worst severity that it supports
        is_harmless: whether the simulation has refuted the finding
        basis: whether the model of the software is "measured", "documented" or "assumed"; "" if only Kubernetes was simulated
        misses_goal: whether the harm exceeds an RTO or RPO that the user has stated. That is an error with any check
        harm: the message of the finding, if only the simulation can tell what is wrong
    """

    text: str
    drill: str = ""
    before: str = ""
    after: str = ""
    detail: str = ""
    fix_helps: bool = False
    at_most: Severity = "error"
    is_harmless: bool = False
    basis: str = ""
    misses_goal: bool = False
    harm: str = ""

    @property
    def kind(self) -> str:
        return "refuted" if self.is_harmless else "simulated"


@dataclass(frozen=True, slots=True)
class Unknown:
    """There is no proof, and `text` says why: "nodes: forbidden". It never counts as a pass."""

    text: str

    kind: ClassVar[str] = "not simulated"


Proof = Observed | Simulated | Unknown
"""Each has a `kind`, which is its name in JSON reports."""


def refuted(text: str, drill: str = "", before: str = "", after: str = "") -> Simulated:
    """Return the proof that a suspected problem is harmless."""
    return Simulated(text, drill, before, after, at_most="note", is_harmless=True)


NO_FIX, NOT_SIMULATED = Fix(""), Unknown("it was not simulated")


@dataclass(frozen=True, slots=True, kw_only=True)
class Finding:
    """One misconfiguration or fault in one object.

    Attributes:
        check: the id of the check, the cause or the drill; "" if a diagnosis has found no cause
        subject: the object. Without kind and name it stands for a namespace, without that too for the cluster
        field: the path in the object, with names in place of positions: "spec.template.spec.containers[db].livenessProbe"
        message: what is wrong, on one line; "" if the result is unknown (see `is_undecided`)
        severity: "error", "warning" or "note"
        proof: `Observed`, `Simulated` or `Unknown`
        fix: its title, and its edits and commands as data
        evidence: the facts from which it is concluded, a line each
        caused_by: another object whose problem is the cause of this one
        workload: the affected workload; None for objects that belong to none
        title: the kind of problem in a few words
        place: where the subject is written, "k8s/db.yaml:12"; "" for objects of a cluster
        environments: those of a repository in which it is found
        since: when it began; None if that is not known
        related: the titles of further findings about the same subject
        simulation: what can prove it: it takes a `quorate.checks.trial.Trial`, and must be picklable. None once it has run
        if_refuted: what remains if the simulation shows no harm: a note, or None for nothing
        explains: the checks whose drills would show its harm as theirs. Once it is proven, they report nothing for its workload
    """

    check: str = ""
    subject: ObjectRef
    field: str = ""
    severity: Severity = "error"
    message: str
    evidence: tuple[str, ...] = ()
    proof: Proof = NOT_SIMULATED
    fix: Fix = NO_FIX
    caused_by: ObjectRef | None = None
    workload: ObjectRef | None = None
    title: str = ""
    place: str = ""
    environments: tuple[str, ...] = ()
    since: Instant | None = None
    related: tuple[str, ...] = ()
    simulation: Callable[[Any], Proof] | None = None
    if_refuted: Literal["note"] | None = None
    explains: tuple[str, ...] = ()

    @property
    def key(self) -> str:
        """What identifies it, whatever else is edited: "budget-missing/StatefulSet/prod/db/spec.replicas"."""
        return "/".join((self.check, self.subject.kind, self.subject.namespace, self.subject.name, self.field))

    @property
    def is_undecided(self) -> bool:
        return not self.message

    @property
    def fix_helps(self) -> bool:
        """Whether a simulation has shown that its fix helps."""
        return not isinstance(self.proof, Unknown) and self.proof.fix_helps

    @property
    def has_simulated_fix(self) -> bool:
        """Whether its edits were simulated and have helped, so that they may be written."""
        return bool(self.fix.edits) and self.fix_helps

    @property
    def proof_line(self) -> str:
        """Its proof as text: "simulated: a drain stops writes for 32s"."""
        return f"{'simulated' if isinstance(self.proof, Simulated) else self.proof.kind}: {self.proof_text}"

    @property
    def proof_text(self) -> str:
        """The text of its proof, with the basis of a model: "a drain stops writes for 32s (measured model)"."""
        basis = self.proof.basis if isinstance(self.proof, Simulated) else ""
        return f"{self.proof.text} ({basis} model)" if basis else self.proof.text


def undecided(about: ObjectRef | str, reason: str, fix: Fix = NO_FIX, *, check: str = "") -> Finding:
    """Return a finding with an unknown result, for an object or a whole namespace ("": the cluster).

    `reason` says what is missing, `fix` how to supply it.
    """
    subject = ObjectRef("", about, "") if isinstance(about, str) else about
    return Finding(check=check, subject=subject, message="", proof=Unknown(reason), fix=fix)


def by_severity(findings: Iterable[Finding]) -> tuple[Finding, ...]:
    """Sort the worst first; keep the order of the rest."""
    return tuple(sorted(findings, key=lambda finding: SEVERITIES.index(finding.severity)))
