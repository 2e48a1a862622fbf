"""Which alerts would fire in a drill: the rules, sorted by what they read, and their evaluation."""

import re
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import pairwise

from quorate.drills.sampling import (
    FOLLOWS_CLOCK,
    INTERVAL,
    JOB,
    KUBELET_JOB,
    KUBELET_METRICS,
    UP,
    Samples,
    Scrape,
    Value,
    is_time,
    known_metrics,
)
from quorate.drills.verdict import MAX_UNPLANNED_OUTAGE, Outcome
from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration
from quorate.monitoring.promql import Selector, duration, lookback, selector_text, selectors
from quorate.monitoring.rule_engine import Engine, EngineTask

# The alerts that fire in each drill, and the drills that nobody would hear of.

DrillKey = tuple[str, str]
"""(title of the workload, name of the drill)."""
QUIET_SEVERITIES = ("info", "none")
"""Alerts with these severities reach nobody: those of the kubernetes-mixin, such as Watchdog, have them."""


@dataclass(frozen=True, slots=True, order=True)
class Alert:
    """An alert that fires. `after` is the time since the start of the drill, in microseconds."""

    after: Duration
    name: str
    severity: str = ""


@dataclass(frozen=True, slots=True)
class AlertReport:
    """The alerts of a rehearsal.

    firing     drill -> the alerts that fire in it, the first ones first; skipped drills are missing
    always     alerts that fire before anything has happened
    unjudged   alert -> why it cannot be judged in a simulated cluster
    """

    firing: Mapping[DrillKey, tuple[Alert, ...]] = field(default_factory=dict)
    always: tuple[str, ...] = ()
    unjudged: Mapping[str, str] = field(default_factory=dict)

    def marks(self) -> dict[DrillKey, tuple[tuple[Duration, str], ...]]:
        """Return (time since the start of the drill, name of the alert) for each drill, for a time axis."""
        return {key: tuple((a.after, a.name) for a in alerts) for key, alerts in self.firing.items()}

    def is_unnoticed(self, outcome: Outcome) -> bool:
        """Whether the application could not write for long, or lost writes, and no alert reaches anybody."""
        alerts = self.firing.get((outcome.workload, outcome.drill))
        serious = outcome.longest_outage > MAX_UNPLANNED_OUTAGE or outcome.lost_writes > 0
        return alerts is not None and serious and all(a.severity in QUIET_SEVERITIES for a in alerts)


# Alerting rules of a user, and which of them a simulated world can judge.

MAX_HISTORY: Duration = 6 * HOUR
"""Healthy time before a drill to which rules can look back. More would take the engine too long."""
SETTLING: Duration = 5 * MINUTE


@dataclass(frozen=True, slots=True)
class AlertRules:
    """Alerting and recording rules.

    groups     groups as in a rule file, without annotations and without alerts that cannot be judged
    unjudged   alert -> why it cannot be judged here
    scrape     the metrics that the rules name
    history    alert -> the healthy time before a drill that it looks back to, or that could have made it fire
    """

    groups: tuple[Obj, ...]
    unjudged: Mapping[str, str]
    scrape: Scrape
    history: Mapping[str, Duration]

    def alerts(self) -> list[Obj]:
        return [rule for rule in _rules(self.groups) if "alert" in rule]

    def reads_recorded(self, alert: Obj) -> bool:
        """Whether its expression names a recording rule."""
        recorded = {rule.get("record") for rule in _rules(self.groups)}
        return any(s.metric in recorded for s in selectors(alert["expr"]))

    def with_alerts(self, names: frozenset[str]) -> tuple[Obj, ...]:
        """Return the groups with these alerts only, and the recording rules that they need."""
        needed: set[str] = set()
        waiting = [rule for rule in self.alerts() if rule["alert"] in names]
        while waiting:
            read = {s.metric for s in selectors(waiting.pop()["expr"])} - needed
            needed |= read
            waiting += [rule for rule in _rules(self.groups) if rule.get("record") in read]
        return _filter_rules(self.groups, lambda rule: rule.get("alert") in names or rule.get("record") in needed)


def sort_rules(groups: Sequence[Obj]) -> AlertRules:
    """Find out which rules can be judged, and what to sample for them. The rules must be valid."""
    job = _state_metrics_job(groups)
    feasibility = _Feasibility(job, groups)
    reasons = {id(rule): feasibility.obstacle(rule) for rule in _rules(groups)}
    kept = _filter_rules(groups, lambda rule: not reasons[id(rule)])
    judged = list(_rules(kept))
    history: dict[str, Duration] = {}
    for rule in judged:
        if "alert" in rule:  # several rules may have one name
            needed = _history(feasibility.lookback(rule), duration(str(rule.get("for", ""))))
            history[rule["alert"]] = max(needed, history.get(rule["alert"], 0))
    return AlertRules(
        tuple({**group, "name": f"{number} {group['name']}"} for number, group in enumerate(kept)),
        {rule["alert"]: reasons[id(rule)] for rule in _rules(groups) if "alert" in rule and reasons[id(rule)]},
        Scrape(frozenset(s.metric for r in judged for s in selectors(r["expr"])) & known_metrics(), job),
        history,
    )


def _history(back: Duration, hold: Duration) -> Duration:
    """`hold`: the rule's "for". If it is longer than any drill, no condition of before can make the alert fire."""
    return SETTLING + (back + hold if back + hold <= MAX_HISTORY else back)


@dataclass(slots=True)
class _Feasibility:
    """Whether the world has what a rule reads. `job` is the job label of kube-state-metrics."""

    job: str
    groups: Sequence[Obj]
    _recorded: dict[str, list[Obj]] = field(init=False, default_factory=dict)

    def __post_init__(self) -> None:
        for rule in _rules(self.groups):
            if "record" in rule:
                self._recorded.setdefault(rule["record"], []).append(rule)

    def obstacle(self, rule: Obj) -> str:
        """Return why the rule cannot be judged; "" if it can."""
        if (back := self.lookback(rule)) > MAX_HISTORY:
            return f"it looks back {back / HOUR:.3g} hours"
        missing = dict.fromkeys(self._missing(rule, ()))
        return f"the simulated cluster has no {', '.join(missing)}" if missing else ""

    def lookback(self, rule: Obj, within: tuple[str, ...] = ()) -> Duration:
        """Return how far the rule looks back, also through recording rules."""
        read = {s.metric for s in selectors(rule["expr"])} - {*within}
        inner = [self.lookback(r, (*within, name)) for name in read for r in self._recorded.get(name, ())]
        return lookback(rule["expr"]) + max(inner, default=0)

    def _missing(self, rule: Obj, within: tuple[str, ...]) -> Iterator[str]:
        for selector in selectors(rule["expr"]):
            name = selector.metric
            if name in self._recorded:
                if name not in within:  # several rules may record one name: one that works is enough
                    missing = [[*self._missing(r, (*within, name))] for r in self._recorded[name]]
                    yield from () if not all(missing) else missing[0]
            elif name not in known_metrics():
                yield name or selector_text(selector)
            elif not self._has_job(selector):
                yield selector_text(selector)

    def _has_job(self, selector: Selector) -> bool:
        jobs = {self.job, KUBELET_JOB} if selector.metric == UP else {_job(selector.metric, self.job)}
        return all(
            any(job == value if operator == "=" else re.fullmatch(value, job) for job in jobs)
            for label, operator, value in selector.matchers
            if label == "job" and operator in ("=", "=~")
        )


def _job(metric: str, state_metrics: str) -> str:
    return KUBELET_JOB if metric in KUBELET_METRICS else state_metrics


def _state_metrics_job(groups: Sequence[Obj]) -> str:
    """Return the job label by which most selectors find kube-state-metrics."""
    jobs = Counter(
        job
        for rule in _rules(groups)
        for selector in selectors(rule["expr"])
        if selector.metric in known_metrics() - KUBELET_METRICS - {UP}
        for label, operator, value in selector.matchers
        if label == "job" and operator in ("=", "=~")
        for job in (value.split("|") if operator == "=~" else [value])
        if re.fullmatch(r"[\w/-]+", job)
    )
    return jobs.most_common(1)[0][0] if jobs else JOB


def _rules(groups: Sequence[Obj]) -> Iterator[Obj]:
    for group in groups:
        yield from group.get("rules") or ()


def _filter_rules(groups: Sequence[Obj], keep: Callable[[Obj], bool]) -> tuple[Obj, ...]:
    """Return the groups with the rules to keep, without their annotations and without empty groups."""
    out = []
    for group in groups:
        rules = [{k: v for k, v in r.items() if k != "annotations"} for r in group.get("rules") or () if keep(r)]
        if rules:
            out.append({**group, "rules": rules})
    return tuple(out)


# Finds out which alerts fire in each drill, with Prometheus' own rule engine.
#
# Evaluating every rule at every scrape would take the engine ten seconds. So it first tells which expressions hold long enough at
# all, with one range query each, and then evaluates only these rules, with their "for" and the recording rules that they need.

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
            _task(rules.with_alerts(names), drills[key], _scrapes_before(rules, names), [FIRED])
            for key, names in pending.items()
        ]
        for (key, names), result in zip(pending.items(), engine(tasks), strict=True):
            if result.failed_rules:  # the engine stops at the first scrape with an error: again without these rules
                unjudged.update(_failed_alerts(rules, names, result.failed_rules))
                continue
            candidates[key].clear()
            (answer,) = result.answers
            assert not isinstance(answer, str), answer
            start = _scrapes_before(rules, names) * STEP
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
    history = _scrapes_before(rules, frozenset(alert["alert"] for alert in direct))
    tasks = [_task((), s, history, [_holds(alert, s.scrapes) for alert in direct]) for s in drills.values()]
    for key, result in zip(drills, engine(tasks), strict=True):
        for alert, answer in zip(direct, result.answers, strict=True):
            if isinstance(answer, str):
                errors[alert["alert"]] = answer
            elif answer:
                candidates[key].add(alert["alert"])
    return candidates, errors


def _scrapes_before(rules: AlertRules, names: frozenset[str]) -> int:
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
