"""The rule groups for Prometheus: those of the objectives, and all of Quorate's together."""

from collections.abc import Sequence
from dataclasses import replace

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, Duration
from quorate.monitoring import alerting
from quorate.monitoring.alerting import JOB, Rule
from quorate.monitoring.promql import duration_text
from quorate.monitoring.recording import INTERVAL, WITHOUT_MEMBER, WITHOUT_QUORUM, group, recording_groups
from quorate.monitoring.slo.alerts import absence_alerts, burn_alerts, exporter_alerts, recorded, rule_labels
from quorate.monitoring.slo.measures import ByQuery, ByTime, measure_of, samples_of, sets_of
from quorate.monitoring.slo.objective import DEFAULT, Objective
from quorate.monitoring.slo.windows import windows

PERIOD_INTERVAL = 2 * MINUTE
"""A whole period is many samples to read. Much longer, and one missed evaluation would leave the series stale (5 minutes)."""


def all_groups(
    objectives: Sequence[Objective] = (),
    job: str = JOB,
    *,
    interval: Duration = INTERVAL,
    runbooks: str = "",
    alerts: Sequence[Rule] | None = None,
    default: Objective | None = DEFAULT,
) -> list[Obj]:
    """Return the recordings, the alerts of `quorate rules` and the objectives, as a rule file has them under `groups`.

    interval   outages are counted in samples, so the groups must be evaluated at this interval. promtool's tests ignore a
               group's own: give them the same `evaluation_interval`
    alerts     a selection of `quorate rules`, for this job; by default all
    default    the objective of the StatefulSets that have none; None: they have none
    """
    selected = alerting.select_rules(job=job) if alerts is None else alerts
    return [
        *recording_groups(job, interval),
        *alerting.rule_groups(with_needs(selected, objectives), runbooks)["groups"],
        group("quorate-exporter", interval, exporter_alerts(job, runbooks)),
        *slo_groups(objectives, interval=interval, runbooks=runbooks, default=default),
    ]


def slo_groups(
    objectives: Sequence[Objective],
    *,
    interval: Duration = INTERVAL,
    runbooks: str = "",
    default: Objective | None = DEFAULT,
) -> list[Obj]:
    """Return two groups for each objective: its windows and alerts, and its period. They need `recording_groups`."""
    out = []
    needs_default = all(objective.availability or objective.indicator for objective in objectives)
    for objective in (*objectives, *([default] if default and needs_default else [])):
        measure = measure_of(objective, objectives, interval)
        name = f"quorate-slo:{objective.name}" if objective.name else "quorate-slo"
        alerts = [*burn_alerts(objective, runbooks), *absence_alerts(objective, measure, runbooks)]
        out.append(group(name, interval, [*_window_rules(objective, measure), *alerts]))
        out.append(group(f"{name}/period", max(interval, PERIOD_INTERVAL), _period_rules(objective, measure)))
    return out


def with_needs(rules: Sequence[Rule], objectives: Sequence[Objective]) -> list[Rule]:
    """Return the rules, so that a set that serves with one member lacks a quorum only when none is ready."""
    voting = [f"{WITHOUT_QUORUM}{sets}" for sets in sets_of(objectives, "majority")]
    serving = [f"{WITHOUT_MEMBER}{sets} == 0" for sets in sets_of(objectives, "one")]
    if not serving:
        return list(rules)
    exempt = "(\n  " + "\n  or ".join(serving) + "\n)"
    if voting:  # A set with objectives of both kinds keeps its alerts.
        exempt = f"({exempt} unless ({' or '.join(voting)}))"

    def changed(rule: Rule) -> Rule:
        on = "cluster, namespace, statefulset" if "cluster" in rule.expr else "namespace, statefulset"
        return replace(rule, expr=f"(\n{rule.expr}\n)\nunless on ({on}) {exempt}")

    return [changed(rule) if rule.alert in ("QuorateQuorumLost", "QuorateQuorumAtRisk") else rule for rule in rules]


def _window_rules(objective: Objective, measure: ByTime | ByQuery) -> list[Obj]:
    longs = [window.long for window in windows(objective.period)]
    lengths = sorted({*longs, *(window.short for window in windows(objective.period))})
    return [
        *(_record(objective, f"sample:{name}", query) for name, query in samples_of(objective.indicator).items()),
        *(_record(objective, f"error:ratio_{duration_text(w)}", measure.error_ratio(w)) for w in lengths),
        *(_record(objective, f"burn:rate_{duration_text(w)}", _in_budgets(objective, measure, w)) for w in longs),
    ]


def _period_rules(objective: Objective, measure: ByTime | ByQuery) -> list[Obj]:
    target = round(objective.target / 100, 12)
    return [
        _record(objective, "error:ratio_period", measure.error_ratio(objective.period)),
        _record(objective, "objective:ratio", f"0 * {recorded('error:ratio_period', objective)} + {target!r}"),
        _record(objective, "budget_left:ratio", f"1 - {_in_budgets(objective, measure, objective.period)}"),
    ]


def _in_budgets(objective: Objective, measure: ByTime | ByQuery, window: Duration) -> str:
    if isinstance(measure, ByTime):
        return f"({measure.spent(window)}) / {objective.budget!r}"
    ratio = recorded(f"error:ratio_{'period' if window == objective.period else duration_text(window)}", objective)
    return (
        f"{ratio} / {objective.budget!r}\n* ignoring ({', '.join(rule_labels(objective))}) {measure.observed(window)}"
    )


def _record(objective: Objective, name: str, expr: str) -> Obj:
    labels = rule_labels(objective)
    return {"record": f"quorate:slo_{name}", "expr": expr, **({"labels": labels} if labels else {})}
