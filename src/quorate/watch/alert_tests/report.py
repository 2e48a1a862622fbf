"""The result as data, for -o json and yaml, and the sentences that all formats share."""

from collections import Counter
from collections.abc import Iterator

from quorate.kube import Obj
from quorate.watch.alert_tests.drills import HEALTHY, AlertDrill
from quorate.watch.alert_tests.evaluation import Firing
from quorate.watch.alert_tests.suite import Result
from quorate.watch.alert_tests.verdicts import Outage, Verdict, seconds_text


def count(number: int, one: str, several: str = "") -> str:
    return f"{number} {one if number == 1 else several or one + 's'}"


def summary(result: Result) -> str:
    """Return the result in one sentence."""
    verdicts = result.verdicts
    statuses = Counter(verdict.status for verdict in verdicts)
    late = sum(v.status == "fires" and bool(v.faults) for v in verdicts)
    good = statuses["fires"] - late
    changes = {p.drill.name for p in result.drills if p.drill.is_good and not p.skipped} - {HEALTHY}
    made_up = sum(v.is_made_up for v in verdicts if v.status == "fires" and not v.faults)
    is_one = good == 1
    who = count(len(verdicts), "alert")
    who = f"{good} of {who}" if good < len(verdicts) else "The alert" if is_one else f"All {who}"
    parts = [
        f"{who} {'fires in its drill' if is_one else 'fire in their drills'}{f' ({made_up} on made-up series)' * bool(made_up)}"
        + f" and stay{'s' * is_one} silent in {count(len(changes), 'good change')}" * bool(changes)
    ]
    for number, one, several in (
        (statuses["noisy"], "fires in a good change", "fire in a good change"),
        (late, "misses what is expected", "miss what is expected"),
        (statuses["error"], "cannot be evaluated", "cannot be evaluated"),
        (statuses["always"], "always fires", "always fire"),
        (statuses["silent"], "fires in no drill", "fire in no drill"),
        (statuses["unplayable"], "cannot be played", "cannot be played"),
        (len(result.gaps), "outage pages nobody", "outages page nobody"),
    ):
        parts += [count(number, one, several)] * bool(number)
    if result.outages and not result.gaps:
        parts.append("every long outage pages")
    return f"{'; '.join(parts)}."


def gap_text(outage: Outage, result: Result) -> str:
    text = f"{outage.workload} takes no writes for {seconds_text(outage.length)}, and nothing pages"
    unknown = sum(v.status == "unplayable" and v.rule.severity == "critical" for v in result.verdicts)
    return text + f" ({count(unknown, 'critical alert')} could not be played)" * bool(unknown)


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
