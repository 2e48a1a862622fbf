"""The page: a summary first, then each application with its drills, the ones that need attention open."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import zip_longest
from urllib.parse import quote

from quorate.drills.timeline import Timeline
from quorate.drills.verdict import Outcome
from quorate.kube import Obj, go_yaml
from quorate.model.application import Application
from quorate.model.wording import short_duration
from quorate.rehearse.engine import Report
from quorate.rehearse.fix_evaluation import EvaluatedFix, VerdictChange
from quorate.rehearse.report.advice import fixes_of, snippets, what_to_do
from quorate.rehearse.report.data import WORST_FIRST
from quorate.rehearse.report.page.document import badge, copyable, document, table
from quorate.rehearse.report.page.markup import Markup, join, tag
from quorate.rehearse.report.page.picture import Marker, alert_marks, picture, short_time, step_marks
from quorate.rehearse.story import Alert, story

Alerts = Mapping[tuple[str, str], Sequence[Alert]]
"""(workload, drill) -> the alerts that fire."""
PATTERNS = Markup("""\
<svg width="0" height="0" aria-hidden="true" class="patterns"><defs>
<pattern id="running" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">\
<rect width="6" height="6" class="ground"/><rect width="3" height="6" class="stripe"/></pattern>
<pattern id="down" width="5" height="5" patternUnits="userSpaceOnUse"><rect width="5" height="5" class="ground"/>\
<circle cx="2" cy="2" r="0.9" class="dot"/></pattern>
</defs></svg>""")
LEGEND = (
    ("leader", "leads"),
    ("serving", "serves"),
    ("running", "runs, but does not serve"),
    ("down", "is down"),
    ("outage", "the application accepts no writes"),
    ("shortened", "a quiet time, drawn shorter"),
)


def html(report: Report, alerts: Alerts | None = None) -> str:
    """Return the page. `report` needs timelines. `alerts`: None if nobody asked which alerts would fire."""
    title = f"Rehearsal of {', '.join(w.title for w in report.workloads)}: {_verdict(report)}"
    main = tag("main", *(_workload(workload, report, alerts) for workload in report.workloads))
    return document(title, PATTERNS, _summary(report), main)


def _verdict(report: Report) -> str:
    return next((v for v in WORST_FIRST if v in {o.verdict for o in report.outcomes}), "skipped")


def _list(items: Iterable[str], class_: str | None = None) -> Markup:
    """Return a list; nothing if it is empty."""
    found = [tag("li", item) for item in items]
    return tag("ul", *found, class_=class_) if found else Markup()


def _summary(report: Report) -> Markup:
    verdicts = [o.verdict for o in report.outcomes]
    counts = ", ".join(f"{verdicts.count(v)} {v}" for v in WORST_FIRST if v in verdicts)
    count = "1 warning" if len(report.warnings) == 1 else f"{len(report.warnings)} warnings"
    warnings = tag("details", tag("summary", count), _list(report.warnings)) if report.warnings else Markup()
    to_do, *more = what_to_do(report).splitlines()
    return tag(
        "header",
        tag("h1", "Rehearsal ", badge(_verdict(report))),
        tag("p", to_do, class_="to-do"),
        *(tag("p", m) for m in more),
        tag("p", f"Drills: {counts}. Seed {report.seed}."),
        warnings,
    )


# -- an application


def _workload(workload: Application, report: Report, alerts: Alerts | None) -> Markup:
    rows = [row for row in zip_longest(report.outcomes, report.timelines) if row[0].workload == workload.title]
    legend = [join(_swatch(kind), f" {text}") for kind, text in LEGEND]
    return tag(
        "section",
        tag("h2", workload.title),
        tag("p", f"judged as: {workload.judged_as}"),
        table(("Drill", "Verdict", "Outage", "Recovery", "Why"), (_row(outcome) for outcome, _ in rows), "drills"),
        _list([*legend, "◆ new revision"], "legend"),
        *(_drill(outcome, timeline, report, alerts) for outcome, timeline in rows),
    )


def _swatch(kind: str) -> Markup:
    return tag("svg", tag("rect", class_=kind, width=16, height=12), width=16, height=12, aria_hidden="true")


def _id(outcome: Outcome) -> str:
    return f"{outcome.workload}/{outcome.drill}"


def _row(outcome: Outcome) -> tuple[str, ...]:
    link = tag("a", outcome.drill, href=f"#{quote(_id(outcome))}")
    if outcome.verdict == "skipped":
        return link, badge(outcome.verdict), "", "", outcome.why
    outage = short_duration(outcome.longest_outage) if outcome.longest_outage else "none"
    recovery = "never" if outcome.recovery is None else short_time(outcome.recovery)
    return link, badge(outcome.verdict), outage, recovery, outcome.why


def _drill(outcome: Outcome, timeline: Timeline | None, report: Report, alerts: Alerts | None) -> Markup:
    parts = [tag("p", outcome.why), _list(fact for fact in outcome.facts if fact != outcome.why)]
    if timeline is not None and outcome.verdict != "skipped":
        own = (alerts or {}).get((outcome.workload, outcome.drill), ())
        parts += _timeline(outcome, timeline, own)
        if alerts is not None and not own:
            parts.append(tag("p", "No alert fires during this drill."))
    return tag(
        "details",
        tag("summary", tag("h3", outcome.drill), " ", badge(outcome.verdict)),
        *parts,
        *(_fix(evaluated, report) for evaluated in fixes_of(outcome, report)),
        class_="drill",
        id=_id(outcome),
        open=outcome.verdict in ("fail", "degraded"),
    )


def _timeline(outcome: Outcome, timeline: Timeline, alerts: Sequence[Alert]) -> Iterator[Markup]:
    outages = ", ".join(short_duration(end - start) for start, end in timeline.outages) or "none"
    size = f"{len(timeline.members)} members over {short_time(timeline.length)}"
    title = f"{outcome.drill}: {size}; outages: {outages}. The table has the details."
    marks = _list((_mark(m) for m in (*step_marks(timeline), *alert_marks(alerts))), "marks")
    frame = tag("div", picture(timeline, alerts, title), class_="frame")
    yield tag("figure", frame, tag("figcaption", marks))
    rows = ((short_time(m.at), m.text) for m in story(timeline, alerts))
    yield tag("details", tag("summary", "Table: what happened when"), table(("Time", "What happened"), rows))


def _mark(mark: Marker) -> Markup:
    return join(tag("b", mark.label), f" {short_time(mark.at)} {mark.text}")


# -- the fixes


def _fix(evaluated: EvaluatedFix, report: Report) -> Markup:
    fix = evaluated.fix
    effects = [*map(_effect, evaluated.improvements), *(f"but {_effect(c)}" for c in evaluated.regressions)]
    return tag(
        "section",
        tag("h4", f"Fix: {fix.title}"),
        _list([f"{p.title}: {p.why}" for p in fix.parts] or [fix.why]),
        tag("p", "; ".join(effects)),
        *(_yaml(*s) for s in snippets(evaluated, report)),
        class_="fix",
    )


def _effect(change: VerdictChange) -> str:
    return f"{change.workload} {change.drill}: {change.before} → {change.after}"


def _yaml(title: str, data: Obj) -> Markup:
    if not data:
        return tag("p", title)
    return copyable(title, go_yaml.dump(data, short=True).rstrip())
