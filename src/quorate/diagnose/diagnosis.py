"""The result of a diagnosis, as data for all output formats."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Literal

from quorate.diagnose.hypothesis import BlastRadius, Hypothesis
from quorate.diagnose.logs.digest import FoldedLog
from quorate.diagnose.playbook_run import PlaybookRun
from quorate.diagnose.symptoms import Symptom
from quorate.diagnose.timeline import TimelineEntry
from quorate.kube.clock import Instant
from quorate.model.command import Command
from quorate.model.finding import Finding, Observed, Unknown, by_severity
from quorate.model.fix import Fix, ObjectRef
from quorate.model.not_judged import shown_name
from quorate.model.status.health import NO_PROBLEM, NoProblem
from quorate.model.status.health import Verdict as HealthVerdict
from quorate.model.unknown_fields import readable

Verdict = Literal["problem", "unknown", "progressing", NoProblem]
"""The worst first. progressing: a change is in progress and nothing is wrong. unknown: there are symptoms, but no cause was found."""

EXIT: dict[Verdict, int] = {"problem": 1, "unknown": 2}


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
    findings: tuple[Hypothesis, ...]
    blast_radius: BlastRadius
    playbook: PlaybookRun | None = None
    timeline: tuple[TimelineEntry, ...] = ()
    unread: tuple[str, ...] = ()
    unexamined: tuple[str, ...] = ()
    """Causes that could not be checked because an object is malformed, each with the error."""
    remarks: tuple[str, ...] = field(default=())
    next_steps: tuple[Command, ...] = ()
    """Commands that would show more, if no cause was found."""
    logs: tuple[FoldedLog, ...] = ()
    """The patterns of its logs, if no cause was found beyond what happens."""
    resource: str = ""
    members: str = ""
    """Whether its members were asked, and what is not known of them; "" if its software has no queries."""
    health: HealthVerdict | None = None
    """The verdict on its whole application, as `status` shows it; None if it is not stateful."""

    @property
    def is_ok(self) -> bool:
        """Whether nothing is wrong or in progress, whether or not its members were asked."""
        return self.verdict in NO_PROBLEM

    @property
    def ref(self) -> ObjectRef:
        return ObjectRef(self.kind, self.namespace, self.name, self.resource)

    @property
    def title(self) -> str:
        """Its name in a report: "statefulset/db"."""
        return shown_name(self.ref)

    @property
    def label(self) -> str:
        return readable(f"{self.kind}/{self.name}")

    @property
    def first(self) -> Hypothesis | None:
        """The most likely problem; None if there is none."""
        return next((f for f in self.findings if f.severity == "problem"), None)

    @property
    def caused_by(self) -> ObjectRef | None:
        """The other object at which its main cause lies; None if it lies here."""
        return self.first.caused_by if self.first is not None else None

    @property
    def summary(self) -> str:
        """Return "problem", or "problem, caused by service/web"."""
        return self.verdict + (f", caused by {shown_name(self.caused_by)}" if self.caused_by is not None else "")

    @property
    def exit_code(self) -> int:
        return EXIT.get(self.verdict, 0)


def as_finding(diagnosis: Diagnosis, hypothesis: Hypothesis) -> Finding:
    causes = (h for h in diagnosis.findings if h.severity == "problem" and not h.explained_by)
    return Finding(
        check=hypothesis.cause,
        subject=diagnosis.ref,
        severity="error" if hypothesis.severity == "problem" else "note",
        message=hypothesis.sentence,
        evidence=tuple(item.message for item in hypothesis.evidence_for),
        proof=Observed(hypothesis.grade, hypothesis.check.helps),
        fix=hypothesis.advice,
        caused_by=hypothesis.caused_by,
        title=hypothesis.title,
        since=hypothesis.since,
        related=tuple(other.title for other in causes if other is not hypothesis),
    )


def as_findings(diagnosis: Diagnosis) -> tuple[Finding, ...]:
    """Return its hypotheses as the findings that all commands share: the problems first, the most likely before the others.

    Symptoms without a cause are one finding without a check. A change that is merely in progress is none.
    """
    findings = [as_finding(diagnosis, found) for found in diagnosis.findings if found.severity != "progress"]
    if diagnosis.first is None and diagnosis.exit_code:
        unexplained = Finding(
            subject=diagnosis.ref,
            message=diagnosis.headline,
            evidence=tuple(symptom.message for symptom in diagnosis.symptoms),
            proof=Unknown("no cause was found"),
            fix=Fix("", diagnosis.next_steps),
            since=diagnosis.onset,
        )
        findings.append(unexplained)
    return by_severity(findings)


def worst(diagnoses: Sequence[Diagnosis]) -> int:
    """Return the exit code for several diagnoses: 1 if one has a problem, else 2 if one is unknown, else 0."""
    codes = {d.exit_code for d in diagnoses}
    return 1 if 1 in codes else 2 if 2 in codes else 0
