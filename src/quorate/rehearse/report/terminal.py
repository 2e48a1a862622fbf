"""The report for a terminal: a table for each workload, then the fixes, the most effective first.

It does not use rich's tables: lines have no trailing spaces, and in a narrow terminal the reasons move below their rows.
"""

from collections.abc import Iterator
from functools import partial
from textwrap import wrap as wrap_text
from typing import Any

from quorate.drills.verdict import Outcome
from quorate.kube import go_yaml
from quorate.kube.clock import Duration
from quorate.model.application import Application
from quorate.model.wording import join_words, short_duration
from quorate.rehearse.engine import Report
from quorate.rehearse.fix_evaluation import EvaluatedFix, VerdictChange
from quorate.rehearse.report.advice import drill_name, snippets, what_to_do
from quorate.rehearse.report.alerts import alert_notes, alert_rows
from quorate.rehearse.report.data import report_data
from quorate.report.styled_text import AnyConsole, StyledText

wrap = partial(wrap_text, break_on_hyphens=False, break_long_words=False)
"""Names and commands stay whole, so that they can be copied."""
COLOURS = {"pass": "green", "degraded": "yellow", "fail": "bold red", "skipped": "dim"}
HEADERS = ("DRILL", "VERDICT", "NO WRITES", "OUTAGE", "RECOVERY", "AT RISK")
LEFT_ALIGNED = ("DRILL", "VERDICT")
GAP = "  "
MIN_REASON_WIDTH = 40
"""If fewer columns remain beside the figures, the reasons are printed below their rows."""


def print_report(report: Report, console: AnyConsole) -> None:
    rows = [HEADERS, *map(_cells, report.outcomes)]
    widths = [max(len(row[i]) for row in rows) for i in range(len(HEADERS))]
    for number, workload in enumerate(report.workloads):
        outcomes = [o for o in report.outcomes if o.workload == workload.title]
        if number:
            _print(console, "")
        _print(console, StyledText(_title(workload) + (f"; seed {report.seed}" if not number else ""), style="bold"))
        _print_wrapped(f"judged as: {workload.judged_as}", "", max(MIN_REASON_WIDTH, console.width), console)
        for line in _table(outcomes, widths, console.width):
            _print(console, line)
    if report.alerts is not None:
        _print_alerts(report_data(report), max(MIN_REASON_WIDTH, console.width), console)
    _print_fixes(report, console)


def _print(console: AnyConsole, line: StyledText | str) -> None:
    console.print(line, soft_wrap=True, markup=False, highlight=False)


# -- the table


def _title(workload: Application) -> str:
    members = "1 member" if workload.replicas == 1 else f"{workload.replicas} members"
    sets = workload.workloads
    return f"{workload.title}: {members}{f' of {join_words(s.name for s in sets)}' if len(sets) > 1 else ''}"


def _table(outcomes: list[Outcome], widths: list[int], width: int) -> Iterator[StyledText]:
    figures_width = sum(widths) + len(GAP) * len(widths)
    reasons_beside = width - figures_width >= MIN_REASON_WIDTH
    yield StyledText(GAP.join(_padded(HEADERS, widths)) + (GAP + "WHY" if reasons_beside else ""), style="bold")
    for outcome in outcomes:
        cells = _padded(_cells(outcome), widths)
        line = StyledText.assemble(cells[0] + GAP, (cells[1], COLOURS[outcome.verdict]), GAP + GAP.join(cells[2:]))
        if reasons_beside:
            first, *rest = wrap(outcome.why, width - figures_width) or [""]
            yield line.append(GAP + first)
            yield from (StyledText(" " * figures_width + part) for part in rest)
        else:
            yield line
            reason_width = max(MIN_REASON_WIDTH, width - len(GAP))
            yield from (StyledText(GAP + part, style="dim") for part in wrap(outcome.why, reason_width))


def _padded(cells: tuple[str, ...], widths: list[int]) -> list[str]:
    return [
        cell.ljust(width) if header in LEFT_ALIGNED else cell.rjust(width)
        for cell, width, header in zip(cells, widths, HEADERS, strict=True)
    ]


def _cells(outcome: Outcome) -> tuple[str, ...]:
    if outcome.verdict == "skipped":
        return outcome.drill, outcome.verdict, "-", "-", "-", "-"
    recovery = "never" if outcome.recovery is None else _duration(outcome.recovery)
    at_risk = "LOST" if outcome.lost_writes else _duration(outcome.at_risk)
    outages = _duration(outcome.total_outage), _duration(outcome.longest_outage)
    return outcome.drill, outcome.verdict, *outages, recovery, at_risk


def _duration(duration: Duration) -> str:
    return short_duration(duration) if duration else "-"


# -- the alerts


def _print_alerts(data: dict[str, Any], width: int, console: AnyConsole) -> None:
    rows = list(alert_rows(data))
    column = max((len(name) for name, _, _ in rows), default=0) + len(GAP)
    _print(console, "")
    _print(console, StyledText("Alerts that would fire in each drill", style="bold"))
    for name, firing, missed in rows:
        text = f"{firing}: {missed}" if missed else firing
        for number, line in enumerate(wrap(text, max(MIN_REASON_WIDTH, width - column)) or [""]):
            label = "" if number else name
            _print(console, StyledText(label.ljust(column)).append(line, style=COLOURS["fail"] if missed else ""))
    for note in alert_notes(data["alerts"]):
        _print_wrapped(note, "", width, console)


# -- the fixes


def _print_fixes(report: Report, console: AnyConsole) -> None:
    evaluation = report.fix_evaluation
    if evaluation is not None and evaluation.fixes:
        _print(console, "")
        _print(
            console, StyledText.assemble(("Fixes, most effective first", "bold"), " (each was tested with all drills):")
        )
        for number, evaluated in enumerate(evaluation.fixes, 1):
            _print_fix(number, evaluated, report, console)
    _print(console, "")
    for line in what_to_do(report).splitlines():
        _print_wrapped(line, "", max(MIN_REASON_WIDTH, console.width), console)


def _print_fix(number: int, evaluated: EvaluatedFix, report: Report, console: AnyConsole) -> None:
    fix, width = evaluated.fix, max(MIN_REASON_WIDTH, console.width)
    _print(console, "")
    first, *rest = wrap(fix.title, width - 4) or [""]
    _print(console, StyledText.assemble(f"{number}. ", (first, "bold")))
    for line in rest:
        _print(console, StyledText("   " + line, style="bold"))
    for change in evaluated.improvements:
        _print(console, StyledText.assemble("   ", *_verdict_change(change, report)))
    for change in evaluated.regressions:
        _print(console, StyledText.assemble(("   but ", "yellow"), *_verdict_change(change, report)))
    if not fix.parts:
        _print_wrapped(fix.why, "   ", width, console)
    for part in fix.parts:
        _print_wrapped(f"{part.title}: {part.why}", "   - ", width, console)
    for title, data in snippets(evaluated, report):
        for line in wrap(title + (":" if data else ""), width - 3):
            _print(console, StyledText("   " + line, style="dim"))
        for line in go_yaml.dump(data, short=True, width=100).splitlines() if data else ():
            _print(console, "     " + line)


def _verdict_change(change: VerdictChange, report: Report) -> tuple[str | tuple[str, str], ...]:
    """Parts of a line such as "node-drain: fail -> pass"."""
    return drill_name(change, report), ": ", _coloured(change.before), " -> ", _coloured(change.after)


def _coloured(verdict: str) -> tuple[str, str]:
    return verdict, COLOURS.get(verdict, COLOURS["fail"])


def _print_wrapped(text: str, prefix: str, width: int, console: AnyConsole) -> None:
    for line in wrap(text, width, initial_indent=prefix, subsequent_indent=" " * len(prefix)):
        _print(console, line)
