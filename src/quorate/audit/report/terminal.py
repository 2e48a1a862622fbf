"""The report for a terminal: a line for each finding, the worst first; how to fix them; what could not be told; the counts."""

from collections import Counter
from collections.abc import Iterator, Sequence

from rich.text import Text

from quorate.audit.report.fix_steps import fix_steps, fix_title
from quorate.audit.report.places import file_of, shown_place
from quorate.audit.report.report import (
    Report,
    accepted,
    evidence,
    gaps,
    object_name,
    skipped_line,
    statement,
    summary_line,
)
from quorate.audit.report.rows import Row, fixes_to_show, more_fixes, rows_of
from quorate.diagnose.case import plural
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.finding import Finding
from quorate.rehearse.report.terminal import GAP, wrap

COLOURS = {"error": "bold red", "warning": "yellow", "note": "cyan", "could not tell": "yellow", "passed": "green"}
UNLIMITED = 100_000
CONTROLS = lazy_regex(r"[\x00-\x1f\x7f-\x9f\ud800-\udfff]")
"""Text from manifests must neither steer the terminal nor start a line. Surrogates are bytes of a file name that is not UTF-8."""
MIN_TEXT_WIDTH = 70
"""If fewer columns remain beside the names, what is wrong is printed below them."""
MAX_COLUMN = 44
"""A longer name moves the rest of its own line, not of all."""
MAX_GAPS = 15


def terminal_text(report: Report, width: int | None) -> Text:
    """`width` None: no line is broken, as for grep and the logs of CI servers."""
    columns = text_columns(width)
    rows = rows_of(report)
    last = (
        *_wrapped(skipped_line(report.result), columns, style="dim"),
        *_wrapped(summary_line(report), columns, style=COLOURS.get(report.verdict, "")),
    )
    sections = (
        _wrapped(f"Audit of {report.subject}", columns, style="bold"),
        _table(report, rows, columns),
        _fixes(report, rows, columns),
        _gaps(report, columns),
        _accepted(report, columns),
        last,
    )
    return Text("\n\n").join(Text("\n").join(lines) for lines in map(list, sections) if lines)


def text_columns(width: int | None) -> int:
    """Return where plain text is wrapped. `width` None: nowhere."""
    return max(40, width or UNLIMITED)


def printable(text: str) -> str:
    return CONTROLS.sub("\ufffd", text)


def _wrapped(text: str, width: int, first: str = "", rest: str | None = None, style: str = "") -> Iterator[Text]:
    lines = wrap(" ".join(text.split()), width, initial_indent=first, subsequent_indent=first if rest is None else rest)
    return (Text(printable(line), style=style) for line in lines)


def _code(code: str, indent: str) -> Iterator[Text]:
    """Code is never broken, so that it can be pasted."""
    return (Text(printable(indent + line).rstrip()) for line in code.split("\n"))


def _table(report: Report, shown: Sequence[Row], width: int) -> Iterator[Text]:
    if not shown:
        return
    named = zip(shown, _names(report, shown), strict=True)
    rows = [(str(row.number), row.finding.severity, row.finding.check, name) for row, name in named]
    headers = ("#", "SEVERITY", "CHECK", "OBJECT")
    widths = [
        max(len(cell) for cell in column if len(cell) <= MAX_COLUMN) for column in zip(headers, *rows, strict=True)
    ]
    start = sum(widths) + len(GAP) * len(widths)
    is_beside = width - start >= MIN_TEXT_WIDTH
    if not is_beside and any(len(_padded(row, widths).rstrip()) > width for row in rows):
        widths[2:] = 0, 0
    header = _padded(headers, widths)
    yield Text(header + "WHAT IS WRONG, AND THE PROOF" if is_beside else header.rstrip(), style="bold")
    below = " " * (widths[0] + 2 * len(GAP))
    for cells, row in zip(rows, shown, strict=True):
        head, text = _padded(cells, widths), statement(row.finding, report.result)
        if is_beside:
            first, *rest = _wrapped(text, width, head, " " * start)
        else:
            first, rest = Text(printable(head.rstrip())), list(_wrapped(text, width, below))
        first.stylize(COLOURS[row.finding.severity], widths[0] + len(GAP), widths[0] + len(GAP) + widths[1])
        indent = " " * (start - widths[-1] - len(GAP)) if is_beside else below
        yield from (first, *rest, *_wrapped(row.others, width, indent, style="dim"))


def _names(report: Report, rows: Sequence[Row]) -> list[str]:
    """Name the object of each row: with its namespace if there are several, with its file if another has its name."""
    findings = report.result.findings
    several = len({ref.namespace for ref in (*report.result.workloads, *(f.subject for f in findings))} - {""}) > 1
    files = Counter(ref for ref, _ in {(f.subject, file_of(f.place)) for f in findings})
    return [
        (object_name(f.subject) if several else f.subject.argument)
        + (f" ({file_of(f.place)})" if files[f.subject] > 1 else "")
        for f in (row.finding for row in rows)
    ]


def _padded(cells: Sequence[str], widths: Sequence[int]) -> str:
    number, *others = cells
    return number.rjust(widths[0]) + GAP + "".join(c.ljust(w) + GAP for c, w in zip(others, widths[1:], strict=True))


def _fixes(report: Report, rows: Sequence[Row], width: int) -> Iterator[Text]:
    shown, names = fixes_to_show(report, rows), _names(report, rows)
    if shown:
        yield Text("How to fix them" if len(report.result.findings) > 1 else "How to fix it", style="bold")
    for number, finding, more in shown:
        yield Text()
        yield from _fix(f"{number}. ", names[number - 1], finding, report, width)
        if more:
            yield from _wrapped(more_fixes(finding, more), width, " " * len(f"{number}. "), style="dim")


def _fix(number: str, name: str, finding: Finding, report: Report, width: int) -> Iterator[Text]:
    indent, steps = " " * len(number), fix_steps(finding, report)
    yield from _wrapped(f"{name}: {fix_title(finding)}", width, number, indent, "bold")
    if not finding.fix.edits and (place := shown_place(finding.place)):
        yield from _wrapped(f"In {place}", width, indent, style="dim")
    for fact in evidence(finding) if report.verbose else ():
        yield from _wrapped(fact, width, f"{indent}- ", f"{indent}  ", "dim")
    for step in steps:
        yield from _wrapped(step.text, width, indent, style="dim" if step.code else "")
        yield from _code(step.code, indent + GAP) if step.code else ()


def _gaps(report: Report, width: int) -> Iterator[Text]:
    found = gaps(report)
    shown = found if report.verbose else found[:MAX_GAPS]
    if found:
        yield Text("Could not tell", style="bold")
    for gap in shown:
        yield from _wrapped(gap.reason, width, "- ", "  ", COLOURS["could not tell"])
        yield from _wrapped(gap.concerns, width, "  ")
        is_command = gap.advice.startswith(("kubectl ", "quorate ", "helm ", "velero ", "mkdir "))
        yield from _code(gap.advice, "    ") if is_command else _wrapped(gap.advice, width, "  ")
    if len(found) > len(shown):
        yield Text(f"and {plural(len(found) - len(shown), 'more reason')}: add -v", style="dim")


def _accepted(report: Report, width: int) -> Iterator[Text]:
    rows = accepted(report.result) if report.show_ignored else []
    if rows:
        yield Text("Not counted", style="bold")
    for check, where, why in rows:
        yield from _wrapped(f"{check}, {where}: {why}", width, "- ", "  ")
