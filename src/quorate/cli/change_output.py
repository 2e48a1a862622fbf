"""Shows a change of a live workload: the plan as it went in a copy of the cluster, the question, and the steps as they happen."""

from collections.abc import Iterable
from typing import TYPE_CHECKING, Any

from rich.console import Console
from rich.markup import escape

from quorate.cli.output_format import print_data
from quorate.kube.ages import human_duration

if TYPE_CHECKING:
    from quorate.change.changing import Rehearsal
    from quorate.change.run import Event
    from quorate.kube.clock import Instant


class ChangePrinter:
    """Prints a change. With -o json or yaml, everything goes to stderr but the document at the end."""

    def __init__(self, output: str) -> None:
        self.output = output
        self.console = Console(highlight=False, stderr=output != "text", soft_wrap=True)
        self.started: Instant | None = None
        self.noted: set[str] = set()

    def plan(self, title: str, rehearsal: "Rehearsal", notes: tuple[str, ...]) -> None:
        console = self.console
        console.print(f"[bold]{escape(title)}[/]")
        began = rehearsal.events[0].at if rehearsal.events else 0
        for number, event in enumerate((e for e in rehearsal.events if e.state == "done"), 1):
            console.print(f"  {number:2}. [dim]{human_duration(event.at - began):>6}[/]  {escape(event.text)}")
        restarted = f"{', '.join(rehearsal.restarted)} restarted" if rehearsal.restarted else "no pod restarted"
        away = f", at most {rehearsal.away} away at once" if rehearsal.away else ""
        console.print(
            f"  Tried in a copy of this cluster: {human_duration(rehearsal.duration)}; {escape(restarted)}{away}."
        )
        self._note(notes)

    def _note(self, notes: Iterable[str]) -> None:
        """Print the notes that were not printed yet."""
        for note in notes:
            if note not in self.noted:
                self.console.print(f"  [cyan]Note:[/] {escape(note)}")
            self.noted.add(note)

    def say(self, text: str) -> None:
        self.console.print(escape(text))

    def ask(self, where: str) -> bool:
        self.console.print(f"[bold]Do this in {escape(where)}?[/] \\[y/N] ", end="")
        try:
            return input().strip().lower() in ("y", "yes")
        except EOFError:
            self.console.print()
            return False

    def step(self, event: "Event") -> None:
        if self.started is None:
            self.started = event.at
        if event.state == "noted":
            return
        mark = "[green]done[/]   " if event.state == "done" else "[dim]waiting[/]"
        self.console.print(f"  {human_duration(event.at - self.started):>6}  {mark} {escape(event.text)}")

    def end(self, document: dict[str, Any]) -> None:
        """Print the result; `document` is that of -o json."""
        if self.output in ("json", "yaml"):
            print_data(document, self.output)
        colour = {
            "done": "green",
            "planned": "dim",
            "unneeded": "green",
            "under way": "yellow",
            "paused": "yellow",
        }.get(document["state"], "red")
        self.console.print(f"[{colour}]{escape(document['result'])}[/]")
        self._note(document.get("notes") or ())
