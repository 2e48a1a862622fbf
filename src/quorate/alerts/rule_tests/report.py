"""The result of the tests of alerts: as data, as a document, and as JUnit XML."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial

from quorate.alerts.rule_tests.suite import Result
from quorate.alerts.rule_tests.verdicts import Outage, Verdict, seconds_text
from quorate.drills.alerts.evaluation import HEALTHY, AlertDrill, Firing
from quorate.kube import Obj
from quorate.model.wording import plural
from quorate.report.document import Document, Gap, Item, Paragraph, Section, table
from quorate.report.formats import Formats
from quorate.report.junit import Case, Suite, Suites

HEADER = ("Drill", "Alert", "After", "Expected", "Also in")
NOISE_ADVICE = "In a good change: a longer `for`, or leave out sets that start. docs/watch-test.md shows how."


def summary(result: Result) -> str:
    """Return the result in one sentence."""
    verdicts = result.verdicts
    statuses = Counter(verdict.status for verdict in verdicts)
    late = sum(v.status == "fires" and bool(v.faults) for v in verdicts)
    good = statuses["fires"] - late
    changes = {p.drill.name for p in result.drills if p.drill.is_good and not p.skipped} - {HEALTHY}
    made_up = sum(v.is_made_up for v in verdicts if v.status == "fires" and not v.faults)
    is_one = good == 1
    who = plural(len(verdicts), "alert")
    who = f"{good} of {who}" if good < len(verdicts) else "The alert" if is_one else f"All {who}"
    parts = [
        f"{who} {'fires in its drill' if is_one else 'fire in their drills'}{f' ({made_up} on made-up series)' * bool(made_up)}"
        + f" and stay{'s' * is_one} silent in {plural(len(changes), 'good change')}" * bool(changes)
    ]
    for number, one, several in (
        (statuses["noisy"], "fires in a good change", "fire in a good change"),
        (late, "misses what is expected", "miss what is expected"),
        (statuses["error"], "cannot be evaluated", "cannot be evaluated"),
        (statuses["always"], "always fires", "always fire"),
        (statuses["silent"], "fires in no drill", "fire in no drill"),
        (statuses["unplayable"], "cannot be simulated", "cannot be simulated"),
        (len(result.gaps), "outage pages nobody", "outages page nobody"),
    ):
        parts += [plural(number, one, several)] * bool(number)
    if result.outages and not result.gaps:
        parts.append("every long outage pages")
    return f"{'; '.join(parts)}."


def gap_text(outage: Outage, result: Result) -> str:
    text = f"{outage.workload} takes no writes for {seconds_text(outage.length)}, and nothing pages"
    unknown = sum(v.status == "unplayable" and v.rule.severity == "critical" for v in result.verdicts)
    return text + f" ({plural(unknown, 'critical alert')} could not be simulated)" * bool(unknown)


def expected_text(verdict: Verdict) -> str:
    """Return e.g. "within 5m", or "yes" if only the drill is stated."""
    expected, main = verdict.expected, verdict.main
    if verdict.status == "noisy":
        return "silence"
    if expected is None:
        return "-"
    if main is None or main.case.played.drill.name not in expected.drills:
        return f"in {expected.drills[0]}"
    return "yes" if expected.within is None else f"within {seconds_text(expected.within)}"


def skipped_drills(result: Result) -> Iterator[str]:
    for played in (p for p in result.drills if p.skipped):
        what = "is no good change for" if played.drill.is_good else "does not apply to"
        yield f"{played.drill.name} {what} {played.workload}: {played.skipped}"


def drill_data(drill: AlertDrill) -> Obj:
    return {"drill": drill.name, "about": drill.about, "good": drill.is_good, "madeUp": drill.make_up is not None}


def report_data(result: Result) -> Obj:
    return {
        "summary": summary(result),
        "passed": not result.has_failed,
        "builtInWorkload": result.is_built_in,
        "rules": [_rule(verdict) for verdict in result.verdicts],
        "outages": [
            {
                "drill": outage.played.drill.name,
                "workload": outage.workload,
                "seconds": outage.length,
                "page": outage.page and {"alert": outage.page.case.rule.name, "afterSeconds": outage.page.after},
            }
            for outage in result.outages
        ],
        "drills": [
            drill_data(p.drill) | {"workload": p.workload, "seconds": p.length, "skipped": p.skipped}
            for p in result.drills
        ],
    }


def _rule(verdict: Verdict) -> Obj:
    rule, expected = verdict.rule, verdict.expected
    return {
        "alert": rule.name,
        "title": rule.title,
        "severity": rule.severity,
        "source": rule.definition.source,
        "status": verdict.status,
        "madeUp": verdict.is_made_up,
        "expected": expected and {"drills": list(expected.drills), "withinSeconds": expected.within},
        "fires": [_firing(firing) for firing in verdict.firings],
        "why": verdict.why,
        "faults": list(verdict.faults),
        "missing": [{"metric": metric, "from": exporter} for metric, exporter in verdict.missing.items()],
    }


def _firing(firing: Firing) -> Obj:
    played = firing.case.played
    return {
        "drill": played.drill.name,
        "workload": played.workload,
        "afterSeconds": firing.after,
        "stepSeconds": firing.case.step,
    }


def result_document(result: Result) -> Document:
    sections = (Section(title, [Item(line, mark="  ") for line in lines]) for title, lines in _sections(result))
    return Document("", [Paragraph(summary(result), "strong"), Gap(), table(HEADER, _rows(result)), *sections])


def drill_formats(drills: Sequence[AlertDrill]) -> Formats:
    rows = [(d.name, "good" if d.is_good else "made up" if d.make_up else "trouble", d.about) for d in drills]
    document = Document("", [table(("Drill", "Kind", "What happens"), rows)])
    return Formats(lambda: list(map(drill_data, drills)), lambda _: document)


def _rows(result: Result) -> list[tuple[str, ...]]:
    """Return a row for each rule that fires, by drill and time."""
    order = [drill.name for drill in result.suite.drills]
    shown = [(v, main) for v in result.verdicts if v.status != "always" and (main := v.noise or v.main) is not None]
    rows: list[tuple[str, ...]] = []
    for verdict, main in sorted(shown, key=lambda s: (order.index(s[1].case.played.drill.name), s[1].after)):
        drill = main.case.played.drill.name
        others = list(dict.fromkeys(n for f in verdict.firings if (n := f.case.played.drill.name) != drill))
        also = ", ".join(others) if len(others) < 3 else plural(len(others), "other")
        rows.append(
            (
                drill + " (made up)" * verdict.is_made_up,
                verdict.rule.title,
                seconds_text(main.after),
                expected_text(verdict) + " (FAILS)" * bool(verdict.faults),
                also,
            )
        )
    return rows


def _sections(result: Result) -> list[tuple[str, list[str]]]:
    """Return what the table does not say. What fails and what helps come last, where a terminal shows it."""
    quiet = [verdict for verdict in result.verdicts if not verdict.faults]
    sections = [
        ("Simulated on", [_setting(result), *skipped_drills(result)]),
        (
            "Outages",
            [
                f"{o.played.drill.name}: {o.workload} takes no writes for {seconds_text(o.length)}; "
                f"{o.page.case.rule.name} pages after {seconds_text(o.page.after)}"
                for o in result.outages
                if o.page is not None
            ],
        ),
        ("Always fire, as they should", [v.rule.title for v in quiet if v.status == "always"]),
        ("Cannot be simulated", list(_unplayable([v for v in quiet if v.status == "unplayable"]))),
        ("Fire in no drill", [f"{v.rule.title}: {v.why}" for v in quiet if v.status == "silent"]),
        (
            "Failed",
            [
                *(
                    f"{v.rule.title} ({v.rule.definition.source}): {fault}"
                    for v in result.verdicts
                    for fault in v.faults
                ),
                *(f"{gap.played.drill.name}: {gap_text(gap, result)}" for gap in result.gaps),
            ],
        ),
        ("What helps", [NOISE_ADVICE] * any(v.status == "noisy" for v in result.verdicts)),
    ]
    return [(title, lines) for title, lines in sections if lines]


def _setting(result: Result) -> str:
    ran = {played.drill.name: played.drill for played in result.drills if not played.skipped}
    good = [name for name, drill in ran.items() if drill.is_good and name != HEALTHY]
    workload = "a built-in set of three members" if result.is_built_in else ", ".join(result.workloads)
    troubles = plural(sum(not drill.is_good for drill in ran.values()), "trouble")
    return f"{workload}: {troubles}" + f", {plural(len(good), 'good change')} ({', '.join(good)})" * bool(good)


def _unplayable(verdicts: Sequence[Verdict]) -> Iterator[str]:
    """Yield a line for each rule, or for each exporter that more than three rules need."""
    by_exporter: dict[str, list[Verdict]] = {}
    for verdict in verdicts:
        by_exporter.setdefault(next(iter(verdict.missing.values()), ""), []).append(verdict)
    for exporter, own in by_exporter.items():
        if exporter and len(own) > 3:
            metric = next(iter(own[0].missing))
            yield f"{own[0].rule.title} and {len(own) - 1} more: no drill has {metric} and others ({exporter})"
        else:
            yield from (f"{verdict.rule.title}: {verdict.why}" for verdict in own)


def _suites(result: Result) -> Suites:
    """Return a case for each rule and each long outage. Rules that were not seen to fire are skipped ones."""
    rules, outages = [], []
    for v in result.verdicts:
        firings = [f"fires in {f.case.played.drill.name} after {seconds_text(f.after)}" for f in v.firings]
        case = Case(v.rule.definition.group["name"], v.rule.title, "passed" if firings else "skipped", v.why, firings)
        rules.append(replace(case, result="failure", message="; ".join(v.faults)) if v.faults else case)
    for o in result.outages:
        outages.append(Case(o.workload, o.played.drill.name, "passed" if o.page else "failure", gap_text(o, result)))
    return Suites("quorate alerts test", [Suite("alerts", rules), Suite("outages", outages)])


def result_formats(result: Result) -> Formats:
    return Formats(partial(report_data, result), lambda _: result_document(result), partial(_suites, result))
