"""What `quorate watch` prints: the timeline as it grows, or the state once."""

from collections.abc import Sequence

from rich.console import Console
from rich.text import Text

from quorate.cli.output_format import print_data
from quorate.kube.clock import Instant
from quorate.kube.times import time_text
from quorate.watch import report
from quorate.watch.overview import Entry
from quorate.watch.workload import Workload

STYLES = {"down": "bold red", "problem": "red", "degraded": "yellow", "changing": "cyan", "healthy": "green"}


def entry_line(entry: Entry) -> str:
    return _printable(f"{time_text(entry.at)}  {entry.workload}{': ' if entry.workload else ''}{entry.text}")


def print_state(name: str, workloads: Sequence[Workload], now: Instant, output: str) -> None:
    """The workloads are the worst first."""
    if output != "text":
        print_data(report.as_data(name, workloads, now), output)
        return
    console = Console(highlight=False, markup=False, emoji=False, soft_wrap=True)
    console.print(report.summary(workloads), style="bold")
    for workload in workloads:
        if lines := [*report.problem_lines(workload, now)]:
            console.print("\n" + "\n".join(map(_printable, lines)))
    if not workloads:
        return
    rows = [report.COLUMNS, *map(report.row, workloads)]
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    console.print()
    for cells in rows:
        padded = [cell.ljust(width + 2) for cell, width in zip(cells[:-1], widths, strict=False)]
        console.print(Text.assemble(padded[0], (padded[1], STYLES.get(cells[1], "")), *padded[2:], cells[-1]))
    console.print(report.LEGEND, style="dim")


def _printable(text: str) -> str:
    """Logs are quoted, and may hold control characters."""
    return "".join(c if c.isprintable() or c == "\n" else " " for c in text)
