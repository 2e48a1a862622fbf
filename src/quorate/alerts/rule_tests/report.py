"""The result of `quorate alerts test`: as data, as a document, and as JUnit XML."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial

from quorate.alerts.rule_tests.suite import Result
from quorate.alerts.rule_tests.verdicts import Outage, Verdict, seconds_text
from quorate.drills.alerts.evaluation import HEALTHY, AlertDrill, Firing
from quorate.kube import Obj
from quorate.model.wording import plural, some
from quorate.report.document import Document, Gap, Item, Paragraph, Section, table
from quorate.report.formats import Formats
from quorate.report.junit import Case, Suite, Suites

HEADER = ("Drill", "Alert", "After", "Expected")
NOISE_ADVICE = "For a noisy alert, raise `for`, or exclude StatefulSets that are starting or scaling up."


def summary(result: Result) -> str:
    """Return the result in one sentence."""
    verdicts = result.verdicts
    statuses = Counter(verdict.status for verdict in verdicts)
    late = sum(v.status == "fires" and bool(v.failures) for v in verdicts)
    good = statuses["fires"] - late
    changes = {p.drill.name for p in result.drills if p.drill.is_normal and not p.skipped} - {HEALTHY}
    synthetic_count = sum(v.is_synthetic for v in verdicts if v.status == "fires" and not v.failures)
    is_one = good == 1
    who = plural(len(verdicts), "alert")
    who = f"{good} of {who}" if good < len(verdicts) else "The alert" if is_one else f"All {who}"
    parts = [
        f"{who} {'fires in its drill' if is_one else 'fire in their drills'}"
        + f" ({synthetic_count} on synthetic series, marked *)" * bool(synthetic_count)
        + f" and stay{'s' * is_one} silent in {plural(len(changes), 'normal operation')}" * bool(changes)
    ]
    for number, one, several in (
        (statuses["noisy"], "fires in a normal operation", "fire in a normal operation"),
        (late, "misses its expectation", "miss their expectations"),
        (statuses["error"], "cannot be evaluated", "cannot be evaluated"),
        (statuses["always"], "always fires", "always fire"),
        (statuses["silent"], "fires in no drill", "fire in no drill"),
        (statuses["untestable"], "cannot be tested", "cannot be tested"),
        (len(result.untested), "application was not tested", "applications were not tested"),
        (len(result.gaps), "outage does not page", "outages do not page"),
    ):
        parts += [plural(number, one, several)] * bool(number)
    if result.outages and not (result.gaps or result.untested):
        parts.append("every long outage pages")
    return f"{'; '.join(parts)}."


def gap_text(outage: Outage, result: Result) -> str:
    text = f"{outage.workload} is down for {seconds_text(outage.length)}, and no alert pages"
    unknown = sum(v.status == "untestable" and v.rule.severity == "critical" for v in result.verdicts)
    return text + f" ({plural(unknown, 'critical alert')} could not be tested)" * bool(unknown)


def expected_text(verdict: Verdict) -> str:
    """Return e.g. "by 5m", or "yes" if only the drill is stated."""
    expected, main = verdict.expected, verdict.main
    if verdict.status == "noisy":
        return "silence"
    if expected is None:
        return "-"
    if main is None or main.case.simulated.drill.name not in expected.drills:
        return f"in {expected.drills[0]}"
    return "yes" if expected.within is None else f"by {seconds_text(expected.within)}"


def skipped_drills(result: Result) -> Iterator[str]:
    for simulated in (p for p in result.drills if p.skipped):
        what = "causes an outage of" if simulated.drill.is_normal else "does not apply to"
        yield f"{simulated.drill.name} {what} {simulated.workload}: {simulated.skipped}"


def drill_data(drill: AlertDrill) -> Obj:
    return {
        "drill": drill.name,
        "about": drill.about,
        "normal": drill.is_normal,
        "synthetic": drill.synthesize is not None,
    }


def report_data(result: Result) -> Obj:
    return {
        "summary": summary(result),
        "passed": result.exit_code == 0,
        "sample": result.is_sample,
        "untested": list(result.untested),
        "rules": [_rule(verdict) for verdict in result.verdicts],
        "outages": [
            {
                "drill": outage.simulated.drill.name,
                "application": outage.workload,
                "seconds": outage.length,
                "page": outage.page and {"alert": outage.page.case.rule.name, "afterSeconds": outage.page.after},
            }
            for outage in result.outages
        ],
        "drills": [
            {"drill": p.drill.name, "application": p.workload, "seconds": p.length, "skipped": p.skipped}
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
        "synthetic": verdict.is_synthetic,
        "expected": expected and {"drills": list(expected.drills), "withinSeconds": expected.within},
        "fires": [_firing(firing) for firing in verdict.firings],
        "reason": verdict.why,
        "failures": list(verdict.failures),
        "missing": [{"metric": metric, "from": exporter} for metric, exporter in verdict.missing.items()],
    }


def _firing(firing: Firing) -> Obj:
    simulated = firing.case.simulated
    return {
        "drill": simulated.drill.name,
        "application": simulated.workload,
        "afterSeconds": firing.after,
        "stepSeconds": firing.case.step,
    }


def result_document(result: Result) -> Document:
    sections = (Section(title, [Item(line, mark="  ") for line in lines]) for title, lines in _sections(result))
    return Document("", [Paragraph(summary(result), "strong"), Gap(), table(HEADER, _rows(result)), *sections])


def drill_formats(drills: Sequence[AlertDrill]) -> Formats:
    rows = [(d.name, "normal" if d.is_normal else "synthetic" if d.synthesize else "failure", d.about) for d in drills]
    document = Document("", [table(("Drill", "Kind", "What happens"), rows)])
    return Formats(
        kind="AlertDrillList", data=lambda: {"drills": list(map(drill_data, drills))}, document=lambda _: document
    )


def _rows(result: Result) -> list[tuple[str, ...]]:
    """Return a row for each rule that fires, by drill and time."""
    order = [drill.name for drill in result.suite.drills]
    shown = [(v, main) for v in result.verdicts if v.status != "always" and (main := v.noise or v.main) is not None]
    rows: list[tuple[str, ...]] = []
    for verdict, main in sorted(shown, key=lambda s: (order.index(s[1].case.simulated.drill.name), s[1].after)):
        drill = main.case.simulated.drill.name
        rows.append(
            (
                drill + "*" * verdict.is_synthetic,
                verdict.rule.title,
                seconds_text(main.after),
                expected_text(verdict) + " (FAILS)" * bool(verdict.failures),
            )
        )
    return rows


def _sections(result: Result) -> list[tuple[str, list[str]]]:
    """Return what the table does not say. What fails and what helps come last, where a terminal shows it."""
    quiet = [verdict for verdict in result.verdicts if not verdict.failures]
    sections = [
        ("Simulated", [_setting(result), *skipped_drills(result)]),
        (
            "Outages",
            [
                f"{o.simulated.drill.name}: {o.workload} is down for {seconds_text(o.length)}; "
                f"{o.page.case.rule.name} pages after {seconds_text(o.page.after)}"
                for o in result.outages
                if o.page is not None
            ],
        ),
        ("Always firing, as intended", [v.rule.title for v in quiet if v.status == "always"]),
        ("Cannot be tested", list(_untestable([v for v in quiet if v.status == "untestable"]))),
        ("Not tested", list(result.untested)),
        ("Never firing", [f"{v.rule.title}: {v.why}" for v in quiet if v.status == "silent"]),
        (
            "Failed",
            [
                *(
                    f"{v.rule.title} ({v.rule.definition.source}): {fault}"
                    for v in result.verdicts
                    for fault in v.failures
                ),
                *(f"{gap.simulated.drill.name}: {gap_text(gap, result)}" for gap in result.gaps),
            ],
        ),
        ("Hint", [NOISE_ADVICE] * any(v.status == "noisy" for v in result.verdicts)),
    ]
    return [(title, lines) for title, lines in sections if lines]


def _setting(result: Result) -> str:
    ran = {simulated.drill.name: simulated.drill for simulated in result.drills if not simulated.skipped}
    good = [name for name, drill in ran.items() if drill.is_normal and name != HEALTHY]
    workload = "sample StatefulSet" if result.is_sample else ", ".join(result.workloads)
    failures = plural(sum(not drill.is_normal for drill in ran.values()), "failure")
    sources = dict.fromkeys(verdict.rule.definition.source for verdict in result.verdicts)
    return (
        f"{workload}, with the rules of {some(list(sources), 3)}: {failures}"
        + f", {plural(len(good), 'normal operation')} ({', '.join(good)})" * bool(good)
    )


def _untestable(verdicts: Sequence[Verdict]) -> Iterator[str]:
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
        firings = [f"fires in {f.case.simulated.drill.name} after {seconds_text(f.after)}" for f in v.firings]
        case = Case(v.rule.definition.group["name"], v.rule.title, "passed" if firings else "skipped", v.why, firings)
        rules.append(replace(case, result="failure", message="; ".join(v.failures)) if v.failures else case)
    for o in result.outages:
        outages.append(Case(o.workload, o.simulated.drill.name, "passed" if o.page else "failure", gap_text(o, result)))
    outages += [Case("quorate", "not tested", "error", text) for text in result.untested]
    return Suites("quorate alerts test", [Suite("alerts", rules), Suite("outages", outages)])


def result_formats(result: Result) -> Formats:
    return Formats(
        kind="AlertTestReport",
        exit_code=result.exit_code,
        data=partial(report_data, result),
        document=lambda _: result_document(result),
        suites=partial(_suites, result),
    )
