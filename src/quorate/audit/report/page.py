"""The report as a page that loads nothing: the counts, a table of the findings, then each with its evidence and fix."""

import re
from collections.abc import Iterable, Iterator

from quorate.audit.report.check_texts import description
from quorate.audit.report.fix_steps import fix_steps, fix_title
from quorate.audit.report.places import shown_place
from quorate.audit.report.report import Report, accepted, evidence, gaps, object_name, statement, summary_line
from quorate.audit.report.rows import MAX_FIXES
from quorate.checks import check_named
from quorate.diagnose.case import plural
from quorate.model.finding import Finding
from quorate.rehearse.report.page.document import badge, copyable, document, table
from quorate.rehearse.report.page.markup import Markup, join, tag

LOOKS = {"error": "fail", "found": "fail", "warning": "degraded", "could not tell": "degraded", "passed": "pass"}
"""The verdict of a drill whose badge a word gets; others look like a skipped one."""
STYLE = """\
.findings td:nth-child(2) { white-space: nowrap } .findings td:nth-child(3) { min-width: 11rem; overflow-wrap: anywhere }
.place { color: var(--soft); font-size: .85rem; overflow-wrap: anywhere } h2 + .wide { margin-top: .6rem }
.drill summary { overflow-wrap: anywhere } .drill h4 { margin-top: .8rem } .yaml { margin-bottom: .6rem }
@media (max-width: 40rem) {
  .findings thead { position: absolute; clip-path: inset(50%) }
  .findings tr { display: block; border-bottom: 1px solid var(--line); padding: .4rem 0 }
  .findings td { display: inline-block; border: 0; padding: 0 .5rem 0 0 } .findings td:nth-child(n+3) { display: block }
}
"""


def html(report: Report) -> str:
    header = tag(
        "header",
        tag("h1", "Audit ", _badge(report.verdict)),
        tag("p", report.subject),
        tag("p", summary_line(report), class_="to-do"),
    )
    return document(f"Audit of {report.subject}: {report.verdict}", header, tag("main", *_parts(report)), style=STYLE)


def _badge(word: str) -> Markup:
    return badge(LOOKS.get(word, "skipped"), word)


def _list(items: Iterable[str]) -> Markup:
    return tag("ul", *(tag("li", item) for item in items))


def _parts(report: Report) -> Iterator[Markup]:
    result = report.result
    numbered = list(enumerate(result.findings, 1))
    if result.warnings:
        yield tag(
            "details", tag("summary", f"{plural(len(result.warnings), 'remark')} on the input"), _list(result.warnings)
        )
    if numbered:
        rows = (
            (_badge(f.severity), tag("a", f.check, href=f"#finding-{number}"), _object(f), statement(f, result))
            for number, f in numbered
        )
        yield tag("h2", "Findings")
        yield table(("Severity", "Check", "Object", "What is wrong, and the proof"), rows, "findings")
    if found := gaps(report):
        yield tag("h2", "Could not tell")
        yield table(("Why", "Concerns", "What would help"), ((g.reason, g.concerns, g.advice) for g in found))
    if numbered:
        yield tag("h2", "Evidence and fixes")
        yield from (_finding(number, finding, report) for number, finding in numbered)
    if report.show_ignored and (not_counted := accepted(result)):
        yield from (tag("h2", "Not counted"), table(("Check", "Object", "Why"), not_counted))
    if result.workloads:
        ids = sorted((*result.checks, *result.skipped))
        checks = ((id, _badge(result.status(id)), check_named(id).title, result.skipped.get(id, "")) for id in ids)
        yield tag(
            "details", tag("summary", "All checks"), table(("Check", "Result", "Looks for", "Why skipped"), checks)
        )


def _object(finding: Finding) -> Markup:
    place = shown_place(finding.place)
    kind, slash, name = object_name(finding.subject).partition("/")
    return join(kind, slash, Markup("<wbr>"), name, tag("div", place, class_="place") if place else "")


def _with_code(text: str) -> Markup:
    """Show what stands between backquotes as code."""
    return join(*(tag("code", part) if i % 2 else part for i, part in enumerate(re.split(r"`([^`]+)`", text))))


def _finding(number: int, finding: Finding, report: Report) -> Markup:
    title = join(_badge(finding.severity), " ", tag("h3", f"{finding.check}: {object_name(finding.subject)}"))
    steps = (copyable(s.text, s.code) if s.code else tag("p", _with_code(s.text)) for s in fix_steps(finding, report))
    return tag(
        "details",
        tag("summary", title),
        tag("p", statement(finding, report.result)),
        _list(evidence(finding)),
        tag("p", description(check_named(finding.check)), class_="place"),
        tag("h4", f"Fix: {fix_title(finding)}"),
        *steps,
        id=f"finding-{number}",
        class_="drill",
        open=finding.severity == "error" and number <= MAX_FIXES,
    )
