"""An audit as a document: a row for each finding, the worst first; how to fix them; what could not be told; the counts."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace

from quorate.audit.report.check_texts import description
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
from quorate.audit.report.rows import MAX_FIXES, FindingRow, fixes_to_show, more_fixes, rows_of
from quorate.checks.registry import check_named
from quorate.model.finding import Finding
from quorate.model.wording import plural
from quorate.report.document import (
    Block,
    Code,
    Document,
    Gap,
    Item,
    Paragraph,
    Row,
    Section,
    Span,
    Table,
    optional,
    status,
    table,
    with_code,
)

HEADINGS = ("#", "Severity", "Check", "Object", "What is wrong, and the proof")
MIN_TEXT_WIDTH = 70
"""If fewer columns remain beside the names, what is wrong is printed below them."""
MAX_GAPS = 15


def audit_document(report: Report, format: str = "table") -> Document:
    """Markdown and HTML begin with the counts and have the evidence; HTML also has every finding and every check."""
    result, is_page = report.result, format in ("markdown", "html")
    report = replace(report, verbose=True) if format == "html" else report
    rows = rows_of(report)
    named = list(zip(rows, _names(report, rows), strict=True))
    counts = Paragraph(summary_line(report), "strong" if is_page else status(report.verdict).style)
    not_counted = [Item(f"{check}, {where}: {why}") for check, where, why in accepted(result) if report.show_ignored]
    blocks = [
        Gap(),
        Table(HEADINGS, [_row(row, name, report, is_page) for row, name in named], right=(0,), prose=MIN_TEXT_WIDTH),
        *optional("How to fix them" if len(result.findings) > 1 else "How to fix it", _fixes(report, named, format)),
        *optional("Could not tell", _gaps(report, None if report.verbose or is_page else MAX_GAPS)),
        *optional("Not counted", not_counted, fold="closed"),
        Gap(),
        Paragraph(skipped_line(result), "dim"),
    ]
    if is_page:
        remarks = f"{plural(len(result.warnings), 'remark')} on the input"
        blocks += optional(remarks, map(Item, result.warnings), fold="closed")
    if format == "html" and result.workloads:
        ids = sorted((*result.checks, *result.skipped))
        checks = ((id, status(result.status(id)), check_named(id).title, result.skipped.get(id, "")) for id in ids)
        blocks.append(Section("All checks", [table(("Check", "Result", "Looks for", "Why skipped"), checks)], "closed"))
    return Document(f"Audit of {report.subject}", [counts, *blocks] if is_page else [*blocks, counts], report.verdict)


def _names(report: Report, rows: Sequence[FindingRow]) -> list[str]:
    """Name the object of each row: with its namespace if there are several, with its file if another has its name."""
    findings = report.result.findings
    several = len({ref.namespace for ref in (*report.result.workloads, *(f.subject for f in findings))} - {""}) > 1
    files = Counter(ref for ref, _ in {(f.subject, file_of(f.place)) for f in findings})
    return [
        (object_name(f.subject) if several else f.subject.argument)
        + (f" ({file_of(f.place)})" if files[f.subject] > 1 else "")
        for f in (row.finding for row in rows)
    ]


def _row(row: FindingRow, name: str, report: Report, is_page: bool) -> Row:
    finding = row.finding
    check, name = Span(finding.check, link=f"finding-{row.number}"), object_name(finding.subject) if is_page else name
    notes = (shown_place(finding.place) if is_page else "", row.others)
    cells = (str(row.number), status(finding.severity), check, name, statement(finding, report.result))
    return Row(cells, [Span(note, "dim") for note in notes if note])


def _fixes(report: Report, named: Sequence[tuple[FindingRow, str]], format: str) -> Iterator[Block]:
    for number, finding, more in fixes_to_show(report, [row for row, _ in named]):
        blocks = [*_fix(finding, report, format), Paragraph(more_fixes(finding, more) if more else "", "dim")]
        is_open = format == "html" and finding.severity == "error" and number <= MAX_FIXES
        title = f"{named[number - 1][1]}: {fix_title(finding)}"
        yield Section(title, blocks, "open" if is_open else "closed", f"finding-{number}", f"{number}. ")


def _fix(finding: Finding, report: Report, format: str) -> Iterator[Block]:
    if format == "html":
        yield Paragraph((status(finding.severity), f" {finding.check}: {statement(finding, report.result)}"))
        yield Paragraph(description(check_named(finding.check)), "dim")
    if not finding.fix.edits and (place := shown_place(finding.place)):
        yield Paragraph(f"In {place}", "dim")
    if report.verbose or format == "markdown":
        yield from (Item(Span(fact, "dim")) for fact in evidence(finding))
    for step in fix_steps(finding, report):
        yield Paragraph(with_code(step.text) if format == "html" else step.text, "dim" if step.code else "")
        yield from [Code(step.code, step.language)] if step.code else ()


def _gaps(report: Report, limit: int | None) -> Iterator[Block]:
    found = gaps(report)
    for gap in found[:limit]:
        advice = Code(gap.advice) if gap.is_command else Paragraph(gap.advice)
        yield Item(Span(gap.reason, "warning"), [Paragraph(gap.concerns), advice])
    if limit is not None and len(found) > limit:
        yield Paragraph(f"and {plural(len(found) - limit, 'more reason')}: add -v", "dim")
