"""Prints a change: its simulated plan, the confirmation prompt, each step, and the result."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any

from quorate.inputs.given import Input
from quorate.kube.clock import Instant
from quorate.kube.times import human_duration
from quorate.model.command import Command
from quorate.model.fix import ObjectRef
from quorate.report import output
from quorate.report.document import Block, Document, Paragraph, Span, Style, code
from quorate.report.formats import Formats

if TYPE_CHECKING:
    from quorate.engine.plan import Rehearsal
    from quorate.engine.runner import Event
    from quorate.engine.session import Outcome
    from quorate.sources.cluster.client import ClusterClient

STYLES: Mapping[str, Style] = {
    **dict.fromkeys(("done", "unneeded", "restorable", "starts"), "good"),
    **dict.fromkeys(("in progress", "paused"), "warning"),
    "planned": "strong",
}
"""The states with exit code 0."""
INTERRUPTED = 130


def input_warnings(given: Input) -> list[str]:
    """Return what was assumed about manifests or a dump."""
    return [] if given.is_live else [f"not a live cluster: {given.cluster.source}", *given.snapshot.remarks]


class ChangePrinter:
    """Prints a change as it happens: on stdout for -o text, else on stderr, followed by the whole report on stdout."""

    def __init__(self, change: str, objects: Sequence[ObjectRef], given: Input, format: str) -> None:
        self.given, self.format, self._err = given, format, format != "text"
        self.title = f"{change} {', '.join(ref.full_name for ref in objects)}"
        self.data: dict[str, Any] = {"change": change, "objects": [ref.data for ref in objects], "live": given.is_live}
        self.warnings = input_warnings(given)
        self.blocks: list[Block] = []
        self.started: Instant | None = None
        self.noted: set[str] = set()

    def show(self, *blocks: Block) -> None:
        self.blocks += blocks
        output.show(*blocks, err=self._err)

    def say(self, text: str, style: Style = "") -> None:
        """Print each line as a paragraph. A manifest at the end keeps its layout."""
        prose, start, manifest = text.partition("\napiVersion: ")
        lines = (start + manifest).splitlines()[1:]
        self.show(*(Paragraph(line, style) for line in prose.splitlines()), *code(lines, "yaml", indent=0))

    def plan(self, title: str, rehearsal: "Rehearsal", notes: Iterable[str]) -> None:
        self.say(title, "strong")
        self.show(*_steps(rehearsal))
        restarted = (
            f"{', '.join(pod for pod in rehearsal.restarted if pod not in rehearsal.removed) or 'no pod'} restarted"
        )
        away = f", at most {rehearsal.away} unavailable at once" if rehearsal.away else ""
        self.say(
            f"In simulated Kubernetes {rehearsal.kubernetes} this took {human_duration(rehearsal.duration)}; {restarted}{away}."
        )
        self.note(notes)

    def note(self, notes: Iterable[str]) -> None:
        """Print the notes that were not printed yet. Their further lines are commands or manifests."""
        for note in notes:
            if note not in self.noted:
                first, _, more = note.partition("\n")
                self.show(Paragraph((Span("Note: ", "info"), first), hang=6), *code(more.splitlines(), indent=0))
            self.noted.add(note)

    def ask(self) -> bool:
        return confirm_plan(self.given.cluster, err=self._err)

    def step(self, event: "Event") -> None:
        if self.started is None:
            self.started = event.at
        if event.state != "noted":
            mark = Span("done    ", "good") if event.state == "done" else Span("waiting ", "dim")
            self.show(Paragraph((f"  {human_duration(event.at - self.started):>6}  ", mark, event.text), hang=18))

    def report(self, outcome: "Outcome", notes: Sequence[str] = (), unfinished: Mapping[str, Command] = {}) -> int:
        """Print how a session has ended, and return the exit code. `unfinished`: the commands that resume and abort."""
        if outcome.state == "planned":
            return self.planned(notes)
        if outcome.result is None:
            return self.end(outcome.state, outcome.message)
        return self.end(outcome.state, outcome.message, notes, {} if outcome.state == "done" else unfinished)

    def planned(self, notes: Sequence[str] = ()) -> int:
        """End a dry run."""
        reason = "--dry-run" if self.given.is_live else "The input is not a live cluster"
        return self.end("planned", f"{reason}: nothing was changed.", notes)

    def end(self, state: str, result: str, notes: Sequence[str] = (), commands: Mapping[str, Command] = {}) -> int:
        """Print the result, and return the exit code. `commands`: what the user can run next, by purpose."""
        options = self.given.kubeconfig_options
        lines = {purpose: str(command.for_cluster(options)) for purpose, command in commands.items()}
        self.say(result, STYLES.get(state, "bad"))
        self.note(notes)
        for purpose, line in lines.items():
            self.show(Paragraph(f"To {purpose}:"), *code([line]))
        return Formats(
            kind="ChangeReport",
            exit_code=0 if state in STYLES else INTERRUPTED if state == "interrupted" else 1,
            data=lambda: {**self.data, "state": state, "result": result, "notes": list(notes), "commands": lines},
            document=lambda _: Document(self.title, self.blocks, state) if self._err else Document("", ()),
            warnings=self.warnings,
        ).print(self.format)


def _steps(rehearsal: "Rehearsal") -> Iterator[Block]:
    began = rehearsal.events[0].at if rehearsal.events else 0
    for number, event in enumerate((e for e in rehearsal.events if e.state == "done"), 1):
        at = Span(f"{human_duration(event.at - began):>6}  ", "dim")
        yield Paragraph((f"  {number:2}. ", at, event.text, irreversible_mark(event.irreversible)), hang=14)


def irreversible_mark(reason: str | None) -> Span:
    """Return what follows a step of a plan; it is empty unless the step cannot be undone."""
    return Span(f" (cannot be undone: {reason})" if reason else "", "warning")


def confirm_plan(cluster: "ClusterClient", *, err: bool) -> bool:
    """Ask whether to apply the plan that was shown. `err`: on stderr."""
    where = f"{cluster.source} (context {cluster.context})" if cluster.context else cluster.source
    return output.confirm(f"Apply this plan to {where}?", err=err)
