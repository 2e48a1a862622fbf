"""Alerting rules of a user, and which of them a simulated world can judge."""

import re
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE, Duration
from quorate.monitoring.promql import Selector, duration, lookback, selectors
from quorate.rehearse.alerts.sampling import JOB, KUBELET_JOB, KUBELET_METRICS, UP, Scrape, known_metrics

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
                yield name or _text(selector)
            elif not self._has_job(selector):
                yield _text(selector)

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


def _text(selector: Selector) -> str:
    matchers = ", ".join(f'{label}{operator}"{value}"' for label, operator, value in selector.matchers)
    return f"{selector.metric}{{{matchers}}}"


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
