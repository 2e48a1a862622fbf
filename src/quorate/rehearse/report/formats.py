"""The rehearsal of one simulated cluster as a document, as data, for JUnit and SARIF. overview.py joins those of an input."""

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Sequence
from itertools import zip_longest
from typing import Any

from quorate.drills.drill import Drill
from quorate.drills.steps import definitions
from quorate.drills.timeline import Timeline
from quorate.drills.verdict import CLIENT_TIMEOUT, WORST_FIRST, Outcome
from quorate.kube.clock import SECOND, Duration
from quorate.model.application import Application
from quorate.model.command import quorate
from quorate.model.fix import ObjectRef
from quorate.model.kubectl import compact_yaml
from quorate.model.operators.translation import is_made_by
from quorate.model.wording import duration_range, join_words, plural, short_duration
from quorate.model.workload import START, goal_text
from quorate.rehearse.engine import Report
from quorate.rehearse.fix_evaluation import EvaluatedFix, VerdictChange
from quorate.rehearse.report.advice import drill_name, fixes_of, snippets, what_to_do
from quorate.rehearse.report.events import events
from quorate.rehearse.report.picture import picture, short_time
from quorate.rehearse.report.single_servers import is_said_once, single_servers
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
    code,
    optional,
    status,
    table,
)
from quorate.report.formats import Formats
from quorate.report.junit import Case, Suite
from quorate.report.sarif import Result, Rule
from quorate.report.shapes import fix_data

# The report as plain data. report/schemas/RehearsalReport.yaml describes the fields.


def worst_verdict(report: Report) -> str:
    return min((o.verdict for o in report.outcomes), key=WORST_FIRST.index, default="skipped")


def report_data(report: Report) -> dict[str, Any]:
    """Return its lists. The fixes are None if none were searched for."""
    evaluation = report.fix_evaluation
    return {
        "applications": [_application_data(application) for application in report.workloads],
        "drills": [_drill_data(o) for o in report.outcomes],
        "fixes": None if evaluation is None else [_fix(f) for f in evaluation.fixes],
        "remaining": None if evaluation is None else [_drill(o) for o in evaluation.remaining],
    }


def _application_data(application: Application) -> dict[str, Any]:
    return {
        "name": application.title,
        "workloads": [ObjectRef(w.kind, w.namespace, w.name).data for w in application.workloads],
        "replicas": application.replicas,
        "quorum": application.needed,
        "neededForWrites": application.needed_for_writes,
        "software": application.software.id,
        "judgedAs": application.judged_as,
        "model": application.software.basis,
        "modelSource": application.software.source,
        "rtoSeconds": in_seconds(application.goals.rto),
        "rpoSeconds": in_seconds(application.goals.rpo),
    }


def _drill_data(outcome: Outcome) -> dict[str, Any]:
    ran, best = outcome.verdict != "skipped", outcome.best
    return {
        **_drill(outcome),
        **outcome_data(outcome),
        "assumedOutageSeconds": in_seconds(outcome.assumed) if ran else None,
        "clientOutageSeconds": in_seconds(outcome.client_outage) if ran else None,
        "untimedClientOutageSeconds": in_seconds(outcome.untimed_client_outage) if ran else None,
        "best": best and {"reason": best.why, **outcome_data(best)},
        "accepted": {"reason": outcome.accepted, "verdict": outcome.accepted_verdict} if outcome.accepted else None,
        "facts": list(outcome.facts),
    }


def _drill(outcome: Outcome) -> dict[str, Any]:
    return {
        "application": outcome.workload,
        "drill": outcome.drill,
        "verdict": outcome.verdict,
        "reason": outcome.why,
        "condition": outcome.condition,
    }


def outcome_data(outcome: Outcome) -> dict[str, Any]:
    """Return the verdict and the figures, which are None if the drill was skipped."""
    ran = outcome.verdict != "skipped"
    return {
        "verdict": outcome.verdict,
        "availability": round(outcome.availability, 6) if ran else None,
        "downtimeSeconds": in_seconds(outcome.total_outage) if ran else None,
        "longestOutageSeconds": in_seconds(outcome.longest_outage) if ran else None,
        "recoverySeconds": in_seconds(outcome.recovery) if ran else None,
        "dataAtRiskSeconds": in_seconds(outcome.at_risk) if ran else None,
        "lostWrites": outcome.lost_writes,
        "lostNewestWrites": outcome.lost_newest,
    }


def _fix(evaluated: EvaluatedFix) -> dict[str, Any]:
    proposal = evaluated.proposal
    parts = proposal.parts if len(proposal.parts) > 1 else ()
    return {
        "id": proposal.id,
        "application": proposal.workload,
        "reason": proposal.why,
        "fix": fix_data(proposal.fix, is_simulated=True),
        "parts": [{"id": part.check, "title": part.fix.title, "reason": part.message} for part in parts],
        "values": _values(evaluated),
        "improves": [_verdict_change(change) for change in evaluated.improvements],
        "worsens": [_verdict_change(change) for change in evaluated.regressions],
    }


def _values(evaluated: EvaluatedFix) -> dict[str, Any] | None:
    values = evaluated.values
    if values is None:
        return None
    return {
        "title": values.heading,
        "chart": values.chart,
        "release": values.release,
        "yaml": values.values,
        "replaces": sorted(values.ids),
        "tested": not values.untested,
    }


def _verdict_change(change: VerdictChange) -> dict[str, str]:
    return {"application": change.workload, "drill": change.drill, "before": change.before, "after": change.after}


def in_seconds(duration: Duration | None) -> float | None:
    return None if duration is None else round(duration / SECOND, 3)


# A rehearsal as a document: a table of drills for each application, the fixes, and what to do.

HEADINGS = ("Drill", "Verdict", "Downtime", "Longest", "Recovery", "At risk", "Reason")
MIN_REASON_WIDTH = 40
"""If fewer columns remain beside the figures, the reasons are printed below their rows."""


def rehearsal_document(report: Report, format: str = "text", is_brief: bool = False, is_part: bool = False) -> Document:
    """A terminal ends with what to do. Markdown begins with it and folds the details; HTML also begins with the fixes.

    is_brief   text leaves out the drills of single servers that have no news
    is_part    the single servers are listed elsewhere, with those of the other parts
    """
    to_do, *more = what_to_do(report).splitlines()
    evaluation = report.fix_evaluation
    fixes = optional(
        ("Fixes, most effective first", Span(" (each was tested with all drills):", "dim")),
        (_fix_section(fix, report, f"{n}. ") for n, fix in enumerate(evaluation.fixes if evaluation else (), 1)),
        fold="open" if format == "html" else "closed",
    )
    singles = list(single_servers([] if is_part else [(report, ())], is_brief))
    if format not in ("markdown", "html"):
        shown = [o for o in report.outcomes if not (is_brief and is_said_once(o, report))]
        titles = {o.workload for o in shown}
        own = (a for a in report.workloads if a.title in titles or not is_brief or a.title not in report.single_servers)
        details = [*(_application(a, report, shown, format) for a in own), *fixes]
        gap = [Gap()] * bool(details)
        return Document("", [*details, *gap, *singles, *gap, *map(Paragraph, (to_do, *more))])
    applications = [*singles, *(_application(a, report, report.outcomes, format) for a in report.workloads)]
    blocks: list[Block] = [
        Paragraph(to_do, "strong"),
        *map(Paragraph, more),
        Paragraph(f"Drills: {verdict_counts(report.outcomes)}."),
    ]
    warnings = optional(plural(len(report.warnings), "warning"), map(Item, report.warnings), fold="closed")
    title = f"Rehearsal of {join_words(application.title for application in report.workloads)}"
    blocks += [*fixes, *warnings, *applications] if format == "html" else [*warnings, *applications, *fixes]
    return Document(title, blocks, worst_verdict(report))


def verdict_counts(outcomes: Iterable[Outcome]) -> str:
    """Return "1 fail, 8 pass"."""
    counts = Counter[str](outcome.verdict for outcome in outcomes)
    return ", ".join(f"{counts[verdict]} {verdict}" for verdict in WORST_FIRST if counts[verdict])


def _application(application: Application, report: Report, shown: Collection[Outcome], format: str) -> Section:
    sets = application.workloads
    title = f"{report.subject_of(application.title).full_name}: {plural(application.replicas, 'member')}"
    title += f" in {join_words(s.name for s in sets)}" if len(sets) > 1 or sets[0].made_from else ""
    if application is report.workloads[0]:
        title = "; ".join(filter(None, (title, f"seed {report.seed}", report.kubernetes)))
    drills = [
        (o, t)
        for o, t in zip_longest(report.outcomes, report.timelines)
        if o in shown and o.workload == application.title
    ]
    outcomes = [outcome for outcome, _ in drills]
    blocks: list[Block] = [
        Paragraph(f"judged as: {application.judged_as}{_operator(application, report)}"),
        Paragraph(_goals(application)),
        Paragraph(f"model: {model_text(application)}"),
        _table([o for o in outcomes if format != "markdown" or o.verdict in ("fail", "degraded")], application),
        Paragraph(_clients(outcomes), "dim"),
    ]
    if format == "markdown":
        heading = f"All drills of {application.title}: {verdict_counts(outcomes)}"
        blocks.append(Section(heading, [_table(outcomes, application)], "closed"))
    elif format == "html":
        blocks += [Figure("legend.html"), *(_drill_section(outcome, timeline, report) for outcome, timeline in drills)]
    return Section(title, blocks)


def _goals(application: Application) -> str:
    goals = {"RTO": application.goals.rto, "RPO": application.goals.rpo}
    stated = [f"{name} {goal_text(goal)}" for name, goal in goals.items() if goal is not None]
    return f"goals: {', '.join(stated)}" if stated else ""


def _operator(application: Application, report: Report) -> str:
    """Return a sentence on what its operator does itself; "" if it has none that is described."""
    found = (
        t.operator for t in report.translations if is_made_by(t.operator, t.resource.obj, application.workloads[0].obj)
    )
    if (operator := next(found, None)) is None:
        return ""
    switchover, updates = operator.behaviour.switchover, operator.behaviour.updates
    does = filter(None, ("switches over before a drain" * switchover, updates and f"updates {updates}"))
    return f". Operator: {'; '.join((f'{operator.name} {operator.version}', *does))}"


def model_text(application: Application) -> str:
    """Return what its timings rest on: "measured with etcd 3.6.8"."""
    basis, source = application.software.basis, application.software.source.partition(";")[0]
    if basis == "measured":
        return source if basis in source else basis
    return f"{basis}, not measured" + ("; timings that rest on that are ranges" if basis == "assumed" else "")


def _clients(outcomes: Sequence[Outcome]) -> str:
    """Return whose outages the table shows, and where clients wait longer."""
    drills: dict[str, list[str]] = {}
    for outcome in (o for o in outcomes if o.untimed_client_outage > o.client_outage):
        drills.setdefault(short_duration(outcome.untimed_client_outage), []).append(outcome.drill)
    timeout = short_duration(CLIENT_TIMEOUT)
    text = f"These are the group's outages. A client with a timeout of {timeout} waits up to {timeout} more"
    waits = ", ".join(f"{duration} in {join_words(names)}" for duration, names in drills.items())
    return f"{text}; one without a timeout can hang for {waits}." if waits else f"{text}."


def _table(outcomes: Sequence[Outcome], application: Application) -> Block:
    start = application.start if application.assumes(START) else 0
    rows: list[Sequence[Text]] = [
        (Span(o.drill, link=f"{o.workload}/{o.drill}"), status(o.verdict), *_figures(o, start), o.reason)
        for o in outcomes
    ]
    return table(HEADINGS, rows, right=range(2, 6), prose=MIN_REASON_WIDTH)


def _figures(outcome: Outcome, start: Duration) -> tuple[str, ...]:
    """`start`: that of a member, if it is only assumed."""
    if outcome.verdict == "skipped":
        return "-", "-", "-", "-"
    outages = (duration_cell(outage, outcome.assumed) for outage in (outcome.total_outage, outcome.longest_outage))
    recovery = "never" if outcome.recovery is None else duration_cell(outcome.recovery, start)
    return *outages, recovery, "LOST" if outcome.lost_writes else duration_cell(outcome.at_risk, start)


def duration_cell(duration: Duration, assumed: Duration = 0) -> str:
    return duration_range(duration, assumed, "-") if duration else "-"


def _drill_section(outcome: Outcome, timeline: Timeline | None, report: Report) -> Section:
    blocks: list[Block] = [Paragraph(outcome.reason), *(Item(fact) for fact in outcome.facts if fact != outcome.why)]
    if timeline is not None and outcome.verdict != "skipped":
        rows = table(("Time", "Event"), ((short_time(at), text) for at, text in events(timeline)))
        blocks += [picture(outcome.drill, timeline), Section("Timeline", [rows], "closed")]
    blocks += map(Paragraph, _fixes(outcome, report))
    fold: Fold = "open" if outcome.verdict in ("fail", "degraded") else "closed"
    return Section((f"{outcome.drill} ", status(outcome.verdict)), blocks, fold, f"{outcome.workload}/{outcome.drill}")


def _fix_section(evaluated: EvaluatedFix, report: Report, mark: str) -> Section:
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
        blocks += [Code(compact_yaml(data), "yaml")] if data else []
    return Section(proposal.fix.title, blocks, mark=mark)


# The list of drills, and what only JUnit and SARIF say of a rehearsal.


def drill_list_formats(drills: Sequence[Drill]) -> Formats:
    rows = [((Span(drill.name, "strong"), "*" * drill.default), drill.about) for drill in drills]
    note = Paragraph("* runs by default. Run the others with --drill NAME or --drill all.", "dim")
    return _drill_formats(
        drills, lambda format: Document("Drills" * (format != "text"), [table((), rows, prose=40), Gap(), note])
    )


def drill_formats(drill: Drill) -> Formats:
    """Return the description of one drill: its steps, and how it is judged."""
    judged = (
        "A restart of all members: it is degraded after 60s without writes, and fails after 5m."
        if drill.restarts_all
        else (
            "Planned work: it fails after 5s without writes, or 60s if the software has no failover."
            if drill.planned
            else "A failure: it is degraded after 5s without writes, and fails after 60s."
        )
    )
    steps = [
        Item(step.text, [Paragraph(definitions()[step.name].about, "dim")], f"{n}. ")
        for n, step in enumerate(drill.steps, 1)
    ]
    command = quorate("rehearse", "PATH").followed_by("--drill", drill.name)
    blocks: list[Block] = [
        Paragraph(drill.about),
        Paragraph(f"{judged} Lost writes fail, too. An RTO or RPO of the workload replaces these limits."),
        Section("Steps", steps),
        Section("Run it", code([command])),
    ]
    return _drill_formats([drill], lambda _: Document(f"Drill {drill.name}", blocks))


def _drill_formats(drills: Sequence[Drill], document: Callable[[str], Document]) -> Formats:
    items = [
        {
            "name": d.name,
            "about": d.about,
            "planned": d.planned,
            "default": d.default,
            "steps": [s.text for s in d.steps],
        }
        for d in drills
    ]
    return Formats(kind="DrillList", data=lambda: {"drills": items}, document=document)


def _fixes(outcome: Outcome, report: Report) -> list[str]:
    return [f"Fix: {evaluated.proposal.fix.title}" for evaluated in fixes_of(outcome, report)]


def suites_of(report: Report, failing: Collection[str]) -> list[Suite]:
    """Return a suite for each application, with a case for each drill."""

    def case(o: Outcome) -> Case:
        if o.verdict == "skipped":
            return Case(o.workload, o.drill, "skipped", o.why)
        details = (f"{o.verdict}: {o.reason}", *o.facts, *_fixes(o, report))
        return Case(o.workload, o.drill, "failure" if o.verdict in failing else "passed", o.reason, details, o.verdict)

    suites = []
    for application in report.workloads:
        cases = [case(outcome) for outcome in report.outcomes if outcome.workload == application.title]
        properties = {"judged as": application.judged_as, "model": model_text(application), "seed": str(report.seed)}
        suites.append(Suite(application.title, cases, properties))
    return suites


def drill_rules(drills: Sequence[Drill]) -> list[Rule]:
    rules = []
    for drill in drills:
        kind = "planned work" if drill.planned else "a failure"
        facts = {"Kind": kind, "To repeat it": str(quorate("rehearse").followed_by("--drill", drill.name))}
        rules.append(Rule(drill.name, f"Drill {drill.name}", drill.about, facts))
    return rules


def sarif_results(report: Report) -> list[Result]:
    """Return one for each drill that fails or is degraded."""
    results = []
    for o in (o for o in report.outcomes if o.verdict in ("fail", "degraded")):
        text = ". ".join((f"{o.workload}, {o.drill}: {o.reason}", *_fixes(o, report))) + "."
        results.append(Result(report.finding_of(o), text, report.place_of(o.workload), f"{o.workload}/{o.drill}"))
    return results
