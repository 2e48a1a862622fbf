"""The output of quorate sweep: report, plot and progress."""

import sys
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from types import TracebackType
from typing import Any

from quorate.cli.output_format import print_data
from quorate.rehearse.sweep.replay_command import ReplayCommand
from quorate.rehearse.sweep.summary import SweepReport
from quorate.system.signals import exit_on_signals


def print_report(report: SweepReport, replay: ReplayCommand, output: str) -> None:
    """Print the report on stdout and warnings on stderr."""
    from quorate.rehearse.sweep.report import csv_text, markdown_lines, sweep_data, terminal_lines

    for warning in report.warnings:
        print(f"warning: {warning}", file=sys.stderr)
    match output:
        case "table":
            print(*terminal_lines(report, replay), sep="\n")
        case "markdown":
            print(*markdown_lines(report, replay), sep="\n")
        case "csv":
            print(csv_text(report), end="")
        case _:
            print_data(sweep_data(report, replay), output)


def plot_content(report: SweepReport, replay: ReplayCommand, path: Path) -> Iterator[bytes]:
    from quorate.rehearse.sweep.plot import page, svg

    yield (page(report, replay) if path.suffix == ".html" else svg(report)).encode()


class SweepProgress:
    """A bar with the time that is left, on stderr if it is a terminal. Exits on signals, so that no worker remains."""

    def __init__(self, total: int) -> None:
        self._total = total

    def __enter__(self) -> "SweepProgress":
        self._cleanup = ExitStack()
        self._cleanup.enter_context(exit_on_signals())
        self._bar: Any = None
        if sys.stderr.isatty():
            from rich.console import Console
            from rich.progress import BarColumn, MofNCompleteColumn, Progress, TextColumn, TimeRemainingColumn

            columns = (BarColumn(), MofNCompleteColumn(), TextColumn("rehearsals, time left"), TimeRemainingColumn())
            self._bar = self._cleanup.enter_context(Progress(*columns, console=Console(stderr=True), transient=True))
            self._task = self._bar.add_task("", total=self._total)
        return self

    def add(self, played: int) -> None:
        if self._bar is not None:
            self._bar.advance(self._task, played)

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self._cleanup.close()
