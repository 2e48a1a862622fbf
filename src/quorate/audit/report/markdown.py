"""The report as Markdown, for the summary of a CI run or a comment on a pull request."""

from collections.abc import Iterator

from quorate.audit.report.fix_steps import fix_steps, fix_title
from quorate.audit.report.places import shown_place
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
from quorate.audit.report.rows import fixes_to_show, more_fixes, rows_of
from quorate.diagnose.case import plural
from quorate.model.finding import Finding
from quorate.rehearse.report.markdown import code_block, escaped, folded, table_row

SIGNS = {"error": "❌", "warning": "⚠️", "note": "💡", "could not tell": "❓", "passed": "✅", "nothing to audit": "➖"}


def markdown(report: Report) -> str:
    return "\n".join(_lines(report)) + "\n"


def _lines(report: Report) -> Iterator[str]:
    result, shown = report.result, rows_of(report)
    yield from (
        f"## {SIGNS[report.verdict]} Audit of {escaped(report.subject)}",
        "",
        f"**{escaped(summary_line(report))}**",
    )
    if result.findings:
        yield from (
            "",
            table_row(("#", "Severity", "Check", "Object", "What is wrong, and the proof")),
            table_row(["---"] * 5),
        )
    for row in shown:
        number, f = row.number, row.finding
        where = "<br>".join(
            escaped(text) for text in (object_name(f.subject), shown_place(f.place), row.others) if text
        )
        yield table_row(
            (str(number), f"{SIGNS[f.severity]} {f.severity}", f.check, where, escaped(statement(f, result)))
        )
    if result.findings:
        yield from ("", "### Fixes")
    for number, finding, more in fixes_to_show(report, shown):
        yield from folded(f"{number}. {finding.subject.argument}: {fix_title(finding)}", _fix(finding, more, report))
    if found := gaps(report):
        yield from (
            "",
            "### Could not tell",
            "",
            table_row(("Why", "Concerns", "What would help")),
            table_row(["---"] * 3),
        )
        yield from (table_row(map(escaped, (gap.reason, gap.concerns, gap.advice))) for gap in found)
    if report.show_ignored and (rows := accepted(result)):
        yield from folded("Not counted", (f"- {escaped(f'{check}, {where}: {why}')}" for check, where, why in rows))
    if result.warnings:
        title = f"{plural(len(result.warnings), 'remark')} on the input"
        yield from folded(title, (f"- {escaped(warning)}" for warning in result.warnings))
    if skipped := skipped_line(result):
        yield from ("", escaped(skipped))


def _fix(finding: Finding, more: int, report: Report) -> Iterator[str]:
    yield from (f"- {escaped(fact)}" for fact in evidence(finding))
    for step in fix_steps(finding, report):
        if step.text:
            yield from ("", escaped(step.text))
        if step.code:
            yield from ("", *code_block(step.code, step.language))
    if more:
        yield from ("", escaped(more_fixes(finding, more)))
