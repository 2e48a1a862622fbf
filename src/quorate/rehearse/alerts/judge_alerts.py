"""Finds out which alerts fire in each drill, with Prometheus' own rule engine.

Evaluating every rule at every scrape would take the engine ten seconds. So it first tells which expressions hold long enough at
all, with one range query each, and then evaluates only these rules, with their "for" and the recording rules that they need.
"""

from collections.abc import Mapping
from itertools import pairwise

from quorate.kube import Obj
from quorate.kube.clock import HOUR, SECOND
from quorate.monitoring.promql import duration
from quorate.monitoring.rule_engine import Engine, EngineTask
from quorate.rehearse.alerts.report import Alert, AlertReport, DrillKey
from quorate.rehearse.alerts.rules import AlertRules
from quorate.rehearse.alerts.sampling import FOLLOWS_CLOCK, INTERVAL, Samples, Value, is_time

STEP = INTERVAL // SECOND
AGE = 24 * HOUR // SECOND
"""Added to the age of what is there at the start of a drill: it was deployed a minute before, and rules may ask for its age."""
FIRED = f'min by (alertname, severity) (min_over_time(timestamp(ALERTS{{alertstate="firing"}})[2d:{STEP}s]))'
"""A query for when each alert fired first. Drills take less than two days."""


def judge_alerts(rules: AlertRules, drills: Mapping[DrillKey, Samples], engine: Engine) -> AlertReport:
    """Evaluate the rules for all drills."""
    candidates, errors = _candidates(rules, drills, engine)
    unjudged = {**rules.unjudged, **errors}
    firing: dict[DrillKey, tuple[Alert, ...]] = dict.fromkeys(drills, ())
    always: set[str] = set()
    while pending := {key: names for key in drills if (names := frozenset(candidates[key] - unjudged.keys()))}:
        tasks = [
            _task(rules.with_alerts(names), drills[key], _history(rules, names), [FIRED])
            for key, names in pending.items()
        ]
        for (key, names), result in zip(pending.items(), engine(tasks), strict=True):
            if result.failed_rules:  # the engine stops at the first scrape with an error: again without these rules
                unjudged.update(_failed_alerts(rules, names, result.failed_rules))
                continue
            candidates[key].clear()
            (answer,) = result.answers
            assert not isinstance(answer, str), answer
            start = _history(rules, names) * STEP
            alerts = [Alert(round(at - start) * SECOND, x["alertname"], x.get("severity", "")) for x, at in answer]
            firing[key] = tuple(sorted(alert for alert in alerts if alert.after > 0))
            always.update(alert.name for alert in alerts if alert.after <= 0)
    return AlertReport(firing, tuple(sorted(always)), dict(sorted(unjudged.items())))


def _candidates(
    rules: AlertRules, drills: Mapping[DrillKey, Samples], engine: Engine
) -> tuple[dict[DrillKey, set[str]], dict[str, str]]:
    """Return the alerts that may fire in each drill, and the errors of those that the engine cannot evaluate."""
    # Range queries know no recording rules: what reads one remains a candidate.
    direct = [alert for alert in rules.alerts() if not rules.reads_recorded(alert)]
    candidates = {key: {alert["alert"] for alert in rules.alerts() if alert not in direct} for key in drills}
    errors = {}
    history = _history(rules, frozenset(alert["alert"] for alert in direct))
    tasks = [_task((), s, history, [_holds(alert, s.scrapes) for alert in direct]) for s in drills.values()]
    for key, result in zip(drills, engine(tasks), strict=True):
        for alert, answer in zip(direct, result.answers, strict=True):
            if isinstance(answer, str):
                errors[alert["alert"]] = answer
            elif answer:
                candidates[key].add(alert["alert"])
    return candidates, errors


def _history(rules: AlertRules, names: frozenset[str]) -> int:
    """Return how many scrapes of the healthy state these alerts need before a drill."""
    return max((rules.history[name] for name in names), default=0) // INTERVAL + 1


def _task(groups: tuple[Obj, ...], samples: Samples, history: int, queries: list[str]) -> EngineTask:
    """A task with `history` scrapes of the healthy state before the drill, whose first scrape is number `history`."""
    series = {name: _values(name, changes, samples.scrapes, history) for name, changes in samples.series.items()}
    return EngineTask(groups, series, history + samples.scrapes, STEP, tuple(queries))


def _failed_alerts(rules: AlertRules, names: frozenset[str], failed: Mapping[str, str]) -> dict[str, str]:
    """Return the alerts that need a rule which the engine cannot evaluate, with the error. It is never empty."""
    out = {}
    for name in names:
        needed = {r.get("alert") or r["record"] for g in rules.with_alerts(frozenset({name})) for r in g["rules"]}
        if error := next((message for rule, message in failed.items() if rule in needed), ""):
            out[name] = error
    return out or dict.fromkeys(names, next(iter(failed.values())))


def _holds(alert: Obj, scrapes: int) -> str:
    """A query with a result if the alert's expression holds at enough scrapes for its "for" to end in the drill."""
    enough = duration(str(alert.get("for", ""))) // INTERVAL + 1
    return f"count(count_over_time((\n{alert['expr']}\n)[{(scrapes + enough) * STEP}s:{STEP}s]) >= {enough})"


# -- the samples in promtool's notation


def _values(series: str, changes: tuple[tuple[int, Value], ...], scrapes: int, history: int) -> str:
    metric = series.partition("{")[0]
    follows_clock = metric in FOLLOWS_CLOCK
    parts = []
    (first, value), begins = changes[0], 0
    if first > 0:
        parts.append(f"_x{history + first}")
    elif follows_clock:
        parts.append(f"{value}+{STEP}x{history - 1}")
    else:
        begins = history  # the first value is as old as the history
    for (start, value), (end, _) in pairwise((*changes, (scrapes, None))):
        more = end - start - 1 + begins
        if value is None:
            parts.append(f"stale _x{more}" if more else "stale")
        else:
            if is_time(metric):
                value += history * STEP if value > 0 or follows_clock else -AGE
            parts.append(f"{value}+0x{more}")
        begins = 0
    return " ".join(parts)
