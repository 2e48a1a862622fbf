"""Which rules a rehearsal can judge, and which of them fire in its drills."""

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from quorate.drills.alerts.evaluation import HEALTHY, AlertDrill, Inputs, PlayedDrill, evaluate
from quorate.drills.alerts.report import Alert, AlertReport, DrillKey
from quorate.drills.alerts.rule import AlertRule, Definition, alert_rules, definitions_of
from quorate.drills.alerts.series import SCRAPE, accepts, pieces_of
from quorate.drills.sampling import JOB, KUBELET_JOB, KUBELET_METRICS, UP, Samples, Scrape, known_metrics
from quorate.kube import Obj
from quorate.kube.clock import HOUR, SECOND, Duration
from quorate.monitoring.promql import Selector, selector_text, selectors
from quorate.monitoring.rule_engine import Engine

MAX_HISTORY: Duration = 6 * HOUR
"""Healthy time before a drill to which rules can look back. More would take the engine too long."""


@dataclass(frozen=True, slots=True)
class AlertRules:
    """Alerting rules.

    alerts     those that can be judged
    unjudged   alert -> why it cannot be judged here
    scrape     the metrics that the rules name
    """

    alerts: tuple[AlertRule, ...]
    unjudged: Mapping[str, str]
    scrape: Scrape


def sort_rules(groups: Sequence[Obj]) -> AlertRules:
    """Find out which rules can be judged, and what to sample for them. The rules must be valid."""
    definitions = definitions_of([("", groups)])
    job, rules = _state_metrics_job(definitions), alert_rules(definitions)
    obstacles = [(rule, _obstacle(rule, job)) for rule in rules]
    judged = tuple(rule for rule, obstacle in obstacles if not obstacle)
    metrics = frozenset(selector.metric for rule in judged for selector in rule.inputs) & known_metrics()
    return AlertRules(judged, {rule.name: obstacle for rule, obstacle in obstacles if obstacle}, Scrape(metrics, job))


def _obstacle(rule: AlertRule, job: str) -> str:
    """Return why the rule cannot be judged; "" if it can. `job` is the job label of kube-state-metrics."""
    if (back := rule.lookback * SECOND) > MAX_HISTORY:
        return f"it looks back {back / HOUR:.3g} hours"
    missing = dict.fromkeys(_missing(rule.definition, rule.recordings, job, ()))
    return f"the simulated cluster has no {', '.join(missing)}" if missing else ""


def _missing(rule: Definition, recordings: Sequence[Definition], job: str, within: tuple[str, ...]) -> Iterator[str]:
    for selector in selectors(rule.expr):
        name = selector.metric
        if recorders := [recording for recording in recordings if recording.body["record"] == name]:
            if name not in within:  # several rules may record one name: one that works is enough
                missing = [[*_missing(recorder, recordings, job, (*within, name))] for recorder in recorders]
                yield from missing[0] if all(missing) else ()
        elif name not in known_metrics():
            yield name or selector_text(selector)
        elif not any(has_job(selector, one) for one in _jobs(name, job)):
            yield selector_text(selector)


def _jobs(metric: str, state_metrics: str) -> tuple[str, ...]:
    if metric == UP:
        return state_metrics, KUBELET_JOB
    return (KUBELET_JOB if metric in KUBELET_METRICS else state_metrics,)


def has_job(selector: Selector, job: str) -> bool:
    """Whether it accepts series with this job label."""
    return all(accepts(operator, wanted, job) for label, operator, wanted in selector.matchers if label == "job")


def _state_metrics_job(definitions: Sequence[Definition]) -> str:
    """Return the job label by which most selectors find kube-state-metrics."""
    jobs = Counter(
        job
        for rule in definitions
        for selector in selectors(rule.expr)
        if selector.metric in known_metrics() - KUBELET_METRICS - {UP}
        for label, operator, value in selector.matchers
        if label == "job" and operator in ("=", "=~")
        for job in (value.split("|") if operator == "=~" else [value])
        if re.fullmatch(r"[\w/-]+", job)
    )
    return jobs.most_common(1)[0][0] if jobs else JOB


def as_played(key: DrillKey, samples: Samples) -> PlayedDrill:
    """Return the drill with its name in `about`: one of the user may be named as the healthy one is."""
    series = {name: pieces_of(name, changes, renews_leases=True) for name, changes in samples.series.items()}
    return PlayedDrill(AlertDrill(f"drill {key[1]}", key[1], ()), key[0], (samples.scrapes - 1) * SCRAPE, series)


def judge_alerts(rules: AlertRules, drills: Mapping[DrillKey, Samples], engine: Engine) -> AlertReport:
    """Evaluate the rules for all drills. The state at the start of a workload's first drill stands for the healthy one."""
    played, healthy = [], {}
    for (workload, name), samples in drills.items():
        played.append(as_played((workload, name), samples))
        if workload not in healthy:
            steady = {one: pieces[:1] for one, pieces in played[-1].series.items() if pieces[0].value is not None}
            healthy[workload] = PlayedDrill(AlertDrill(HEALTHY, "", ()), workload, series=steady)
    found = evaluate(rules.alerts, [*healthy.values(), *played], Inputs(), engine)
    errors = {rule.name: found.errors[rule.position][0] for rule in rules.alerts if rule.position in found.errors}
    firing: dict[DrillKey, dict[tuple[str, str], Alert]] = {key: {} for key in drills}
    always = set()
    for one in sorted((one for own in found.firings.values() for one in own), key=lambda one: one.after):
        name, where = one.case.rule.name, one.case.played
        if where.drill.name == HEALTHY:
            always.add(name)
        else:  # several rules may have one name
            alert = Alert(one.after * SECOND, name, one.severity)
            firing[where.workload, where.drill.about].setdefault((name, one.severity), alert)
    alerts = {key: tuple(sorted(own.values())) for key, own in firing.items()}
    return AlertReport(alerts, tuple(sorted(always)), dict(sorted({**rules.unjudged, **errors}.items())))
