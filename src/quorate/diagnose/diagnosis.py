"""The result of a diagnosis, as data for all output formats."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Literal

from quorate.diagnose.finding import BlastRadius, Finding
from quorate.diagnose.playbook_run import PlaybookRun
from quorate.diagnose.symptoms import Symptom
from quorate.diagnose.timeline import TimelineEntry
from quorate.kube.clock import Instant
from quorate.model.command import Command
from quorate.model.fix import ObjectRef
from quorate.model.unseen import readable

Verdict = Literal["healthy", "progressing", "problem", "unknown"]
"""progressing: a change is in progress and nothing is wrong. unknown: there are symptoms, but no cause was found."""

EXIT: dict[Verdict, int] = {"healthy": 0, "progressing": 0, "problem": 1, "unknown": 2}


@dataclass(frozen=True, slots=True)
class Diagnosis:
    """The diagnosis of one object. `findings` are ranked; `onset` is when the problem began, None if not known."""

    kind: str
    namespace: str
    name: str
    verdict: Verdict
    headline: str
    at: Instant
    onset: Instant | None
    symptoms: tuple[Symptom, ...]
    findings: tuple[Finding, ...]
    blast_radius: BlastRadius
    playbook: PlaybookRun | None = None
    timeline: tuple[TimelineEntry, ...] = ()
    unread: tuple[str, ...] = ()
    unexamined: tuple[str, ...] = ()
    """Causes that could not be checked because an object is malformed, each with the error."""
    remarks: tuple[str, ...] = field(default=())
    next_steps: tuple[Command, ...] = ()
    """Commands that would tell more, if no cause was found."""

    @property
    def label(self) -> str:
        return readable(f"{self.kind}/{self.name}")

    @property
    def first(self) -> Finding | None:
        """The most likely problem; None if there is none."""
        return next((f for f in self.findings if f.severity == "problem"), None)

    @property
    def caused_by(self) -> ObjectRef | None:
        """The other object at which its main cause lies; None if it lies here."""
        return self.first.caused_by if self.first is not None else None

    @property
    def summary(self) -> str:
        """Return "problem", or "problem, caused by Service/web"."""
        return self.verdict + (f", caused by {self.caused_by.label}" if self.caused_by is not None else "")

    @property
    def exit_code(self) -> int:
        return EXIT[self.verdict]


def worst(diagnoses: Sequence[Diagnosis]) -> int:
    """Return the exit code for several diagnoses: 1 if one has a problem, else 2 if one is unknown, else 0."""
    codes = {d.exit_code for d in diagnoses}
    return 1 if 1 in codes else 2 if 2 in codes else 0
