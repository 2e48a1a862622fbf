"""An audit as a document: a row for each finding, how to fix them, what could not be told. Also the list of checks."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any

from quorate.audit.report.fix_steps import fix_steps, fix_title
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
from quorate.audit.result import file_of, shown_place
from quorate.checks.check import Check
from quorate.checks.registry import check_named
from quorate.kube.regexes import lazy_regex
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
from quorate.report.formats import Formats

# The rows of a table of findings. In a long one, warnings and notes that say the same of many objects share a row.

MAX_FIXES = 12
"""With more findings than these, text shows one fix for each check, and findings may share a row."""
MIN_ALIKE = 3
MAX_NAMES = 20
VARYING = lazy_regex(r" \(with [^)]*\)|\d[\d.hms]*(?: volumes?\b)?")
"""Numbers, durations, and the names of other workloads."""


@dataclass(frozen=True, slots=True)
class FindingRow:
    """`alike`: the further findings for which it stands."""

    number: int
    finding: Finding
    alike: tuple[Finding, ...] = ()

    @property
    def others(self) -> str:
        """Such as "likewise 3 more: db, logs in prod; db in test"; "" if there are none."""
        names: dict[str, list[str]] = {}
        for finding in self.alike[:MAX_NAMES]:
            names.setdefault(finding.subject.namespace, []).append(finding.subject.name)
        listed = "; ".join(
            ", ".join(own) + (f" in {namespace}" if namespace else "") for namespace, own in names.items()
        )
        rest = "; -v shows all" if len(self.alike) > MAX_NAMES else ""
        return f"likewise {len(self.alike)} more: {listed}{rest}" if self.alike else ""


def rows_of(report: Report) -> list[FindingRow]:
    findings = report.result.findings
    groups: dict[object, list[Finding]] = {}
    likenesses = [_likeness(f, report) for f in findings]
    counts = Counter(likenesses)
    for position, (finding, likeness) in enumerate(zip(findings, likenesses, strict=True)):
        groups.setdefault(likeness if likeness and counts[likeness] >= MIN_ALIKE else position, []).append(finding)
    return [FindingRow(number, first, tuple(alike)) for number, (first, *alike) in enumerate(groups.values(), 1)]


def _likeness(finding: Finding, report: Report) -> tuple[str, ...]:
    """Return what findings of one row have in common; () for one that needs its own, as each error and each line of a file does."""
    if _shows_all(report) or finding.severity == "error" or finding.place or finding.key in report.result.worsened:
        return ()
    return finding.check, finding.severity, VARYING.sub("", f"{finding.message}; {finding.proof_line}")


def _shows_all(report: Report) -> bool:
    return report.verbose or len(report.result.findings) <= MAX_FIXES


def fixes_to_show(report: Report, rows: Sequence[FindingRow]) -> list[tuple[int, Finding, int]]:
    """Return (the number of its row, finding, how many further findings of its check it stands for)."""
    if _shows_all(report):
        return [(row.number, row.finding, 0) for row in rows]
    counts = Counter(f.check for f in report.result.findings)
    return [(r.number, r.finding, counts.pop(r.finding.check) - 1) for r in rows if r.finding.check in counts]


def more_fixes(finding: Finding, more: int) -> str:
    return f"{plural(more, 'more finding')} of this check; for their fixes add: --check {finding.check} -v"


# What the audit says about its checks: their list, and the explanation of one.


def check_data(check: Check) -> dict[str, Any]:
    return {
        "id": check.id,
        "title": check.title,
        "description": description(check),
        "severity": check.severity,
        "evidence": check.reads,
        "proof": check.proof,
        "fix": check.fix,
        "silent": check.silent,
        "needs": list(check.needs),
        "needsCluster": check.live,
    }


def list_formats(checks: Sequence[Check]) -> Formats:
    rows = ((check.id + " *" * check.live, status(check.severity), check.title) for check in checks)
    note = Paragraph("* needs a cluster or a dump. More about a check: quorate audit --explain CHECK")
    document = Document("", [table(("Check", "At worst", "Finds"), rows, prose=20), Gap(), note])
    return Formats(lambda: list(map(check_data, checks)), lambda _: document)


def description(check: Check) -> str:
    """Return what is wrong and why it matters, in one paragraph."""
    return " ".join(check.description.split())


def facts(check: Check) -> list[tuple[str, str]]:
    """Return what else there is to know about a check, each with its heading."""
    pairs = (("Reads", check.reads), ("Proof", check.proof), ("Fix", check.fix), ("Silent", check.silent))
    return [(heading, text) for heading, text in pairs if text.strip(" -")]


def check_formats(check: Check) -> Formats:
    worst = check.severity + ("; needs a cluster or a dump" if check.live else "")
    items = (Item(text, mark=f"{heading}:".ljust(10)) for heading, text in (("At worst", worst), *facts(check)))
    document = Document(f"{check.id}: {check.title}", [Gap(), Paragraph(description(check)), Gap(), *items])
    return Formats(lambda: check_data(check), lambda _: document)


# An audit as a document: a row for each finding, the worst first; how to fix them; what could not be told; the counts.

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
