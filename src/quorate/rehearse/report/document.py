"""A rehearsal as a document: a table of drills for each application, the alerts, the fixes, and what to do."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import zip_longest
from typing import TYPE_CHECKING

from quorate.drills.timeline import Timeline
from quorate.drills.unavailability import join_words
from quorate.drills.verdict import Outcome
from quorate.kube import go_yaml
from quorate.kube.clock import SECOND, Duration
from quorate.model.application import Application
from quorate.model.wording import plural, short_duration
from quorate.rehearse.engine import Report
from quorate.rehearse.fix_evaluation import EvaluatedFix
from quorate.rehearse.report.advice import drill_name, fixes_of, snippets, what_to_do
from quorate.rehearse.report.data import WORST_FIRST, worst_verdict
from quorate.rehearse.report.picture import picture, short_time
from quorate.rehearse.story import story
from quorate.report.document import (
    Block,
    Code,
    Document,
    Figure,
    Fold,
    Gap,
    Item,
    Paragraph,
    Section,
    Span,
    Text,
    optional,
    status,
    table,
)

if TYPE_CHECKING:
    from quorate.drills.alerts.report import AlertReport  # few runs need all that it loads

HEADINGS = ("Drill", "Verdict", "No writes", "Outage", "Recovery", "At risk", "Why")
MIN_REASON_WIDTH = 40
"""If fewer columns remain beside the figures, the reasons are printed below their rows."""
MAX_REASONS = 5
"""With more alerts that cannot be judged only their names are printed: kube-prometheus has dozens for other software."""


def rehearsal_document(report: Report, format: str = "table") -> Document:
    """A terminal ends with what to do. Markdown begins with it and folds the details; HTML has a card for each drill."""
    to_do, *more = what_to_do(report).splitlines()
    evaluation = report.fix_evaluation
    fixes = optional(
        ("Fixes, most effective first", Span(" (each was tested with all drills):", "dim")),
        (_fix(fix, report, f"{n}. ") for n, fix in enumerate(evaluation.fixes if evaluation else (), 1)),
        fold="closed",
    )
    alerts = optional("Alerts that would fire in each drill", _alerts(report, report.alerts) if report.alerts else ())
    applications = [_application(application, report, format) for application in report.workloads]
    if format not in ("markdown", "html"):
        return Document("", [*applications, *alerts, *fixes, Gap(), *map(Paragraph, (to_do, *more))])
    blocks = [Paragraph(to_do, "strong"), *map(Paragraph, more), Paragraph(f"Drills: {_counts(report.outcomes)}.")]
    warnings = optional(plural(len(report.warnings), "warning"), map(Item, report.warnings), fold="closed")
    title = f"Rehearsal of {join_words(application.title for application in report.workloads)}"
    return Document(
        title, [*blocks, *warnings, *applications, *alerts, *fixes * (format != "html")], worst_verdict(report)
    )


def _counts(outcomes: Iterable[Outcome]) -> str:
    counts = Counter[str](outcome.verdict for outcome in outcomes)
    return ", ".join(f"{counts[verdict]} {verdict}" for verdict in WORST_FIRST if counts[verdict])


def _application(application: Application, report: Report, format: str) -> Section:
    sets = application.workloads
    title = f"{application.title}: {plural(application.replicas, 'member')}"
    title += f" of {join_words(s.name for s in sets)}" if len(sets) > 1 else ""
    title += f"; seed {report.seed}" if application is report.workloads[0] else ""
    drills = [
        (o, t) for o, t in zip_longest(report.outcomes, report.timelines) if o and o.workload == application.title
    ]
    outcomes = [outcome for outcome, _ in drills]
    blocks = [Paragraph(f"judged as: {application.judged_as}"), _table(outcomes)]
    if format == "markdown":
        blocks[1] = _table([outcome for outcome in outcomes if outcome.verdict in ("fail", "degraded")])
        blocks.append(Section(f"All drills of {application.title}: {_counts(outcomes)}", [_table(outcomes)], "closed"))
    elif format == "html":
        blocks += [Figure("legend.html"), *(_drill(outcome, timeline, report) for outcome, timeline in drills)]
    return Section(title, blocks)


def _table(outcomes: Sequence[Outcome]) -> Block:
    rows: list[Sequence[Text]] = [
        (Span(o.drill, link=f"{o.workload}/{o.drill}"), status(o.verdict), *_figures(o), o.why) for o in outcomes
    ]
    return table(HEADINGS, rows, right=range(2, 6), prose=MIN_REASON_WIDTH)


def _figures(outcome: Outcome) -> tuple[str, ...]:
    if outcome.verdict == "skipped":
        return "-", "-", "-", "-"
    recovery = "never" if outcome.recovery is None else duration_cell(outcome.recovery)
    at_risk = "LOST" if outcome.lost_writes else duration_cell(outcome.at_risk)
    return duration_cell(outcome.total_outage), duration_cell(outcome.longest_outage), recovery, at_risk


def duration_cell(duration: Duration) -> str:
    return short_duration(duration) if duration else "-"


def _drill(outcome: Outcome, timeline: Timeline | None, report: Report) -> Section:
    blocks: list[Block] = [Paragraph(outcome.why), *(Item(fact) for fact in outcome.facts if fact != outcome.why)]
    if timeline is not None and outcome.verdict != "skipped":
        alerts = report.alerts.marks().get((outcome.workload, outcome.drill), ()) if report.alerts else ()
        events = table(("Time", "What happened"), ((short_time(e.at), e.text) for e in story(timeline, alerts)))
        blocks += [picture(outcome.drill, timeline, alerts), Section("Table: what happened when", [events], "closed")]
        blocks += [Paragraph("No alert fires during this drill.")] if report.alerts and not alerts else []
    blocks += (_fix(evaluated, report, "Fix: ") for evaluated in fixes_of(outcome, report))
    fold: Fold = "open" if outcome.verdict in ("fail", "degraded") else "closed"
    return Section((f"{outcome.drill} ", status(outcome.verdict)), blocks, fold, f"{outcome.workload}/{outcome.drill}")


def _alerts(report: Report, alerts: "AlertReport") -> Iterator[Block]:
    rows: list[tuple[str, Text]] = []
    for outcome in (o for o in report.outcomes if (o.workload, o.drill) in alerts.firing):
        firing = alerts.firing[outcome.workload, outcome.drill]
        text = ", ".join(f"{a.name} after {short_duration(a.after // SECOND * SECOND)}" for a in firing) or "none"
        lost = "acknowledged writes were lost" if outcome.lost_writes else ""
        missed = f"nobody would hear that {lost or f'nothing was written for {short_duration(outcome.longest_outage)}'}"
        rows.append(
            (drill_name(outcome, report), (f"{text}: ", Span(missed, "bad")) if alerts.is_unnoticed(outcome) else text)
        )
    yield table((), rows, prose=20)
    if alerts.always:
        yield Paragraph(f"Fires before anything happens: {', '.join(alerts.always)}.")
    if len(alerts.unjudged) > MAX_REASONS:
        yield Paragraph(f"Cannot be judged here: {', '.join(alerts.unjudged)} (-o json says why).")
    elif alerts.unjudged:
        yield Paragraph(f"Cannot be judged here: {', '.join(f'{a} ({why})' for a, why in alerts.unjudged.items())}.")


def _fix(evaluated: EvaluatedFix, report: Report, mark: str) -> Section:
    proposal, blocks = evaluated.proposal, list[Block]()
    for but, changes in (("", evaluated.improvements), ("but ", evaluated.regressions)):
        blocks += (
            Paragraph((Span(but, "warning"), f"{drill_name(c, report)}: ", status(c.before), " -> ", status(c.after)))
            for c in changes
        )
    parts = [Item(f"{part.fix.title}: {part.message}") for part in proposal.parts]
    blocks += parts if len(parts) > 1 else [Paragraph(proposal.why)]
    for title, data in snippets(evaluated, report):
        blocks.append(Paragraph(title + (":" if data else ""), "dim"))
        blocks += [Code(go_yaml.dump(data, short=True, width=100), "yaml")] if data else []
    return Section(proposal.fix.title, blocks, mark=mark)
