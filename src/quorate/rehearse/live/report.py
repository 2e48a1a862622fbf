"""The report of a live rehearsal: for each drill what was predicted beside what was observed."""

from collections.abc import Collection, Iterator, Sequence
from functools import partial
from typing import Any

from quorate.drills.timeline import Timeline, timeline_data
from quorate.drills.verdict import WORST_FIRST, Outcome
from quorate.kube.clock import SECOND, Duration
from quorate.model.wording import plural, short_duration
from quorate.rehearse.live import probe
from quorate.rehearse.live.result import LiveDrill, LiveRehearsal, Observation
from quorate.rehearse.report.events import events
from quorate.rehearse.report.formats import duration_cell
from quorate.rehearse.report.picture import picture, short_time
from quorate.report.document import (
    Block,
    Document,
    Figure,
    Gap,
    Item,
    Paragraph,
    Row,
    Section,
    Span,
    Table,
    Text,
    optional,
    status,
    table,
)
from quorate.report.formats import Formats

DURATIONS = {
    "longestOutageSeconds": "longest_outage",
    "downtimeSeconds": "total_outage",
    "clientOutageSeconds": "client_outage",
    "untimedClientOutageSeconds": "untimed_client_outage",
    "recoverySeconds": "recovery",
}


def live_formats(result: LiveRehearsal, failing: Collection[str]) -> Formats:
    """`failing`: the observed verdicts that make the exit code 1."""
    return Formats(
        kind="LiveRehearsalReport",
        exit_code=result.exit_code(failing),
        data=partial(_data, result),
        document=partial(live_document, result),
        warnings=result.warnings,
    )


# The report as plain data. report/schemas/LiveRehearsalReport.yaml describes the fields.


def _data(result: LiveRehearsal) -> dict[str, Any]:
    return {
        "application": result.application.title,
        "software": result.application.software.id,
        "versions": dict(result.versions),
        "maxSleepSeconds": result.max_sleep / SECOND,
        "timeoutSeconds": result.timeout / SECOND,
        "nodes": result.nodes,
        "zones": result.zones,
        "drills": [_drill(one) for one in result.drills],
        "restored": list(result.restored),
        "left": list(result.left),
        "stopped": result.stopped,
    }


def _drill(one: LiveDrill) -> dict[str, Any]:
    predicted, observed, conditions = one.predicted, one.observed, one.conditions
    return {
        "drill": one.drill.name,
        "skipped": one.skipped,
        "conditions": {
            "leader": conditions.leader,
            "podStartSeconds": _seconds(conditions.pod_start),
            "dnsCacheSeconds": _seconds(conditions.dns_cache),
            "spread": conditions.spread,
            "primariesTogether": conditions.primaries_together,
            "dnsFails": conditions.dns_fails,
        },
        "predicted": {
            **_figures(predicted),
            "lostWrites": predicted.lost_writes + predicted.lost_newest,
            "condition": predicted.condition,
            "basis": predicted.basis,
            "timeline": one.predicted_timeline and timeline_data(one.predicted_timeline),
        },
        "observed": observed
        and {
            **_figures(observed),
            "lostWrites": observed.lost_writes,
            "acknowledgedWrites": observed.acknowledged_writes,
            "podStartSeconds": [*map(_seconds, observed.pod_starts)],
            "timeline": timeline_data(observed.timeline),
        },
    }


def _figures(result: Outcome | Observation) -> dict[str, Any]:
    return {
        "verdict": result.verdict,
        "reason": result.why,
        **{field: _seconds(getattr(result, name)) for field, name in DURATIONS.items()},
    }


def _seconds(duration: int | None) -> float | None:
    return None if duration is None else round(duration / SECOND, 1)


# The document.

FIGURES = ("Verdict", "Group", "Client", "No timeout", "Lost", "Recovery")
LEGEND = (
    "Longest outages. Group: no member acknowledged a write. Client: it connects again after 1s without an answer. "
    "No timeout: it waits, up to the end of the drill. Lost: acknowledged writes."
)


def outages_agree(predicted: Duration, observed: Duration) -> bool:
    """Whether they are within a factor of two, or within a second."""
    shorter, longer = sorted((predicted, observed))
    return longer <= max(2 * shorter, shorter + SECOND)


def plan_document(plan: LiveRehearsal) -> Document:
    """Return what the user consents to: the steps of each drill, and the harm that is predicted."""
    drills = [_planned(one, f"{n}. ") for n, one in enumerate((one for one in plan.drills if not one.skipped), 1)]
    steps = {step.name for one in plan.drills if not one.skipped for step in one.drill.steps}
    effects = (
        f"Pauses are shortened to {short_duration(plan.max_sleep)}, and time limits to {short_duration(plan.timeout)}.",
        f"The pod {probe.NAME} writes to a table or key of its own, and removes it afterwards.",
        "Predictions name the nodes of the simulation, not yours.",
        *("A drain cordons nodes, but evicts only the pods of this application.",) * ("drain" in steps),
        *("A fault of a node hits all its pods, and one of a zone all its nodes.",)
        * bool({"crash", "cut-network"} & steps),
        *("An update leaves the annotation of `kubectl rollout restart`.",) * ("update" in steps),
        *("A deleted volume is not restored: its data is gone.",) * ("lose-volume" in steps),
    )
    blocks = [*_subject(plan), *optional("Drills", drills), *_skipped(plan), Gap()]
    blocks += [Paragraph("The outages are real.", "warning"), *map(Item, effects)] if drills else []
    return Document(f"Plan of a live rehearsal of {plan.application.title}", blocks)


def _planned(one: LiveDrill, mark: str) -> Item:
    steps = "; ".join(step.text for step in one.drill.steps)
    prediction = Paragraph(("predicted: ", status(one.predicted.verdict), f", {one.predicted.reason}"))
    return Item((Span(one.drill.name, "strong"), f": {steps}"), [prediction], mark)


def live_document(rehearsal: LiveRehearsal, format: str = "text") -> Document:
    """A terminal ends with the conclusion; Markdown and HTML begin with it. Only HTML has the timelines."""
    application, ran = rehearsal.application, [(one, one.observed) for one in rehearsal.drills if one.observed]
    about = _subject(rehearsal)
    comparison: list[Block] = [Gap(), _table(ran, format), Gap(), Paragraph(LEGEND, "dim")] if ran else []
    rest = [*_skipped(rehearsal), *optional("Restored", map(Item, rehearsal.restored))]
    conclusion = [*_conclusion(rehearsal, ran)]
    title = f"Live rehearsal of {application.title}"
    if format not in ("markdown", "html"):
        return Document(title, [*about, *comparison, *rest, Gap(), *conclusion])
    drills: list[Block] = (
        [Figure("legend.html"), *(_drill_section(*pair) for pair in ran)] if ran and format == "html" else []
    )
    warnings = optional(plural(len(rehearsal.warnings), "warning"), map(Item, rehearsal.warnings), fold="closed")
    worst = min((observed.verdict for _, observed in ran), key=WORST_FIRST.index, default="skipped")
    is_unknown = worst != "fail" and rehearsal.exit_code(()) != 0
    blocks = [*conclusion, *about, *warnings, *comparison, *drills, *rest]
    return Document(title, blocks, "unknown" if is_unknown else worst)


def _skipped(rehearsal: LiveRehearsal) -> list[Block]:
    return optional("Skipped", (Item(f"{one.drill.name}: {one.skipped}") for one in rehearsal.drills if one.skipped))


def _subject(rehearsal: LiveRehearsal) -> list[Block]:
    application, versions = rehearsal.application, rehearsal.versions
    software = f"{application.software.name} {versions.get('software', '')}".rstrip()
    kubernetes = f", Kubernetes {versions['kubernetes']}" if versions.get("kubernetes") else ""
    return [
        Paragraph(f"{software}, {plural(application.replicas, 'member')}{kubernetes}; {rehearsal.source}"),
        Paragraph(f"judged as: {application.judged_as}"),
    ]


def _table(ran: Sequence[tuple[LiveDrill, Observation]], format: str) -> Table:
    """A terminal has no room for a column with the names of the drills, so these get rows of their own."""
    rows = []
    for one, observed in ran:
        name = Span(one.drill.name, "strong", link=one.drill.name * (format == "html"))
        predicted, seen = _predicted(one.predicted), _observed(observed)
        notes = [Span(note, "dim") for note in _notes(one, observed)]
        if format == "text":
            rows += [Row([name, *[""] * len(FIGURES)]), Row([["  predicted"], *predicted])]
            rows.append(Row([["  observed"], *seen], notes))
        else:
            rows += [
                Row([name, "predicted", *predicted, one.predicted.reason]),
                Row(["", "observed", *seen, observed.why]),
            ]
    if format == "text":
        return Table(("Drill", *FIGURES), rows, right=range(2, 7))
    return Table(("Drill", "Result", *FIGURES, "Reason"), rows, right=range(3, 8), prose=1)


def _predicted(outcome: Outcome) -> list[Text]:
    """The number of lost writes depends on the load, so only the loss itself is predicted."""
    return _cells(outcome, "some" if outcome.lost_writes or outcome.lost_newest else "0")


def _observed(observed: Observation) -> list[Text]:
    lost = observed.lost_writes
    return _cells(observed, Span("unknown", "warning") if lost is None else Span(str(lost), "bad") if lost else "0")


def _cells(result: Outcome | Observation, lost: Text) -> list[Text]:
    outages = map(duration_cell, (result.longest_outage, result.client_outage, result.untimed_client_outage))
    return [
        status(result.verdict),
        *outages,
        lost,
        "never" if result.recovery is None else duration_cell(result.recovery),
    ]


def _notes(one: LiveDrill, observed: Observation) -> Iterator[str]:
    if one.predicted.verdict != "pass":
        yield f"predicted: {one.predicted.reason}"
    if observed.verdict != "pass" or observed.lost_writes != 0:
        yield f"observed: {observed.why}"


def _conclusion(rehearsal: LiveRehearsal, ran: Sequence[tuple[LiveDrill, Observation]]) -> Iterator[Block]:
    if rehearsal.stopped:
        yield Paragraph(f"Stopped: {rehearsal.stopped}", "bad")
    if ran:
        verdicts = sum(one.predicted.verdict == observed.verdict for one, observed in ran)
        outages = sum(outages_agree(one.predicted.longest_outage, seen.longest_outage) for one, seen in ran)
        yield Paragraph(
            f"As predicted: {verdicts} of {plural(len(ran), 'verdict')}, and {outages} of {plural(len(ran), 'outage')} "
            "of the group (within a factor of two, or 1s).",
            "strong",
        )
    else:
        yield Paragraph("No drill was completed.", "warning")
    if rehearsal.left:
        yield Paragraph("Not restored. To try again, repeat the command:", "bad")
        yield from map(Item, rehearsal.left)


def _drill_section(one: LiveDrill, observed: Observation) -> Section:
    name, read_back = one.drill.name, f"{plural(observed.acknowledged_writes, 'write')} were acknowledged"
    blocks = [
        Paragraph(one.drill.about),
        *_course(
            f"{name}, predicted", "Predicted", one.predicted.verdict, one.predicted.reason, one.predicted_timeline
        ),
        *_course(f"{name}, observed", "Observed", observed.verdict, f"{observed.why}; {read_back}", observed.timeline),
    ]
    is_plain = observed.verdict == one.predicted.verdict == "pass"
    return Section((f"{name} ", status(observed.verdict)), blocks, "closed" if is_plain else "open", name)


def _course(name: str, label: str, verdict: str, why: str, timeline: Timeline | None) -> Iterator[Block]:
    yield Paragraph((Span(f"{label} ", "strong"), status(verdict), f" {why}"))
    if timeline is not None:
        rows = table(("Time", "Event"), ((short_time(at), text) for at, text in events(timeline)))
        yield from (picture(name, timeline), Section("Timeline", [rows], "closed"))
