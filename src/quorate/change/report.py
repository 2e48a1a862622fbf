"""Prints a change to a live workload: its simulated plan, the confirmation prompt, and each step."""

from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Any

from quorate.kube.clock import Instant
from quorate.kube.times import human_duration
from quorate.report import output
from quorate.report.document import Span, Style, code

if TYPE_CHECKING:
    from quorate.change.run import Event
    from quorate.change.trial import Rehearsal

STYLES: Mapping[str, Style] = {
    "done": "good",
    "planned": "dim",
    "unneeded": "good",
    "under way": "warning",
    "paused": "warning",
}


class ChangePrinter:
    """Prints a change. With -o json or yaml, everything goes to stderr but the document at the end."""

    def __init__(self, format: str) -> None:
        self.output, self._err = format, format != "text"
        self.started: Instant | None = None
        self.noted: set[str] = set()

    def say(self, text: str, style: Style = "") -> None:
        output.echo(text, style=style, err=self._err)

    def plan(self, title: str, rehearsal: "Rehearsal", notes: Iterable[str]) -> None:
        self.say(title, "strong")
        began = rehearsal.events[0].at if rehearsal.events else 0
        for number, event in enumerate((e for e in rehearsal.events if e.state == "done"), 1):
            output.say(
                f"  {number:2}. ", Span(f"{human_duration(event.at - began):>6}  ", "dim"), event.text, err=self._err
            )
        restarted = f"{', '.join(rehearsal.restarted)} restarted" if rehearsal.restarted else "no pod restarted"
        away = f", at most {rehearsal.away} away at once" if rehearsal.away else ""
        self.say(f"  Tried in a copy of this cluster: {human_duration(rehearsal.duration)}; {restarted}{away}.")
        self.note(notes)

    def note(self, notes: Iterable[str]) -> None:
        """Print the notes that were not printed yet. Their further lines are commands or manifests."""
        for note in notes:
            if note not in self.noted:
                first, _, more = note.partition("\n")
                output.say("  ", Span("Note: ", "info"), first, err=self._err)
                output.show(*code(more.splitlines(), indent=0), err=self._err)
            self.noted.add(note)

    def ask(self, where: str) -> bool:
        return output.confirm(f"Do this in {where}?", err=self._err)

    def step(self, event: "Event") -> None:
        if self.started is None:
            self.started = event.at
        if event.state != "noted":
            mark = Span("done    ", "good") if event.state == "done" else Span("waiting ", "dim")
            output.say(f"  {human_duration(event.at - self.started):>6}  ", mark, event.text, err=self._err)

    def end(self, document: dict[str, Any]) -> None:
        """Print the result; `document` is that of -o json."""
        if self._err:
            output.print_data(document, self.output)
        self.say(document["result"], STYLES.get(document["state"], "bad"))
        self.note(document.get("notes") or ())
