"""What a check returns: findings with their evidence, proof and fix, and what it could not tell."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Literal

from quorate.audit.changes import Change, ObjectRef

if TYPE_CHECKING:
    from quorate.audit.trial import Trial

Severity = Literal["error", "warning", "note"]
SEVERITIES: tuple[Severity, ...] = ("error", "warning", "note")
"""The worst first."""


def mildest(*severities: Severity) -> Severity:
    return max(severities, key=SEVERITIES.index)


def is_at_least(severity: Severity, threshold: Severity) -> bool:
    return SEVERITIES.index(severity) <= SEVERITIES.index(threshold)


@dataclass(frozen=True, slots=True)
class AuditProof:
    """Why a finding matters. Only "played" makes an error.

    kind         played       a simulated cluster has shown the harm
                 observed     the objects themselves show it
                 not played   it cannot be played, or could not; `text` says why
                 refuted      it was played, and does no harm
    text         one line, without the kind: "with both members on one node, its loss stops writes for 16s"
    drill        the name of the drill, or of what else was played: "first-start", "eviction"
    before       the result without the fix, e.g. "fail"; `after`: with it
    detail       the drill's own reason for its verdict
    fix_helps    whether the fix was played, and has ended the harm or lessened it
    at_most      the worst severity that the proof supports
    """

    kind: Literal["played", "observed", "not played", "refuted"]
    text: str
    drill: str = ""
    before: str = ""
    after: str = ""
    detail: str = ""
    fix_helps: bool = False
    at_most: Severity = "error"

    @property
    def line(self) -> str:
        return f"{'played' if self.kind == 'refuted' else self.kind}: {self.text}"


Play = Callable[["Trial"], AuditProof]
"""Plays a finding. It runs in another process, so it must be picklable: a module's function, a partial of one, or a dataclass.
Raises RehearsalError if it cannot be played."""


@dataclass(frozen=True, slots=True)
class Fix:
    """The safe way out.

    title       what to do, in the imperative
    changes     the objects to change or add; empty if only a person can decide
    commands    that can be pasted, in order
    caveat      what it costs, or what to check first
    immutable   the field that a running object does not accept, e.g. "spec.serviceName"; else ""
    is_risky    whether the changes would cost quorum or data if they were applied now; the caveat says why. The engine sets it
    written     when --fix writes the played changes. Applying some does what manifests do not show: to data, or to a canary
    """

    title: str
    changes: tuple[Change, ...] = ()
    commands: tuple[str, ...] = ()
    caveat: str = ""
    immutable: str = ""
    is_risky: bool = False
    written: Literal["always", "if named", "never"] = "always"


@dataclass(frozen=True, slots=True)
class Finding:
    """One mistake in one object.

    check        the id of the check
    object       where it is
    field        its path in the object, with names in place of positions: "spec.template.spec.containers[db].livenessProbe"
    message      what is wrong, in one short line that does not repeat the object's name
    evidence     the facts from which the check concludes it, a line each
    proof        the proof, or what plays it. In an AuditResult it is always an AuditProof
    workload     the workload that suffers; trials play its application. None for objects that belong to none
    severity     the worst that applies to this finding; it ends as the mildest of this one, the check's and the proof's
    if_refuted   what remains if playing shows no harm: a note, or None for nothing
    explains     the checks whose drills would show its harm as theirs. Once it is played, they keep silent about its workload
    place        "k8s/db.yaml:12"; "" for objects of a cluster. The engine sets it
    """

    check: str
    object: ObjectRef
    field: str
    message: str
    evidence: tuple[str, ...]
    proof: AuditProof | Play
    fix: Fix
    workload: ObjectRef | None = None
    severity: Severity = "error"
    if_refuted: Literal["note"] | None = None
    place: str = ""
    explains: tuple[str, ...] = ()

    @property
    def key(self) -> str:
        """What identifies it, whatever else is edited: "budget-missing/StatefulSet/prod/db/spec.replicas"."""
        return "/".join((self.check, self.object.kind, self.object.namespace, self.object.name, self.field))

    @property
    def proven(self) -> AuditProof:
        """The proof of a finding in an AuditResult."""
        assert isinstance(self.proof, AuditProof), f"{self.key} has not been played"
        return self.proof

    @property
    def has_played_fix(self) -> bool:
        """Whether its changes were played and have helped, so that they may be written."""
        return bool(self.fix.changes) and self.proven.fix_helps


@dataclass(frozen=True, slots=True)
class Undecided:
    """A check could not tell. That is never a pass.

    reason   what is missing: "nodes: forbidden"
    advice   what would let it tell: "kubectl auth can-i list nodes"
    object   the only object that it concerns; None: all of the namespace
    """

    check: str
    namespace: str
    reason: str
    advice: str = ""
    object: ObjectRef | None = None
