"""Prometheus rule groups: the recording rules and alerts of SLOs, and the complete rule file."""

from collections.abc import Sequence
from dataclasses import replace

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, Duration
from quorate.monitoring import alerting
from quorate.monitoring.alerting import (
    INTERVAL,
    JOB,
    LOST_NODE,
    SET,
    WANTED,
    WITHOUT_MEMBER,
    WITHOUT_QUORUM,
    Rule,
    group,
    in_outage,
    of_job,
    quoted,
    recording_groups,
    runbook_annotation,
)
from quorate.monitoring.promql import duration_text
from quorate.monitoring.slo.objective import BURN_ALERT, DEFAULT, Objective, windows
from quorate.monitoring.slo.queries import ByQuery, ByTime, measure_of, samples_of, selector_of, sets_of

# The alerts of SLOs: the error budget is burning, or it cannot be measured.

MISSING_ALERT, MISLABELED_ALERT = "QuorateMetricsMissing", "QuorateMetricsMislabeled"
ALERTS = (BURN_ALERT, MISSING_ALERT, MISLABELED_ALERT)


def recorded(name: str, objective: Objective) -> str:
    """Return the selector for the SLO's series "quorate:slo_NAME"."""
    return f"quorate:slo_{name}{{slo={quoted(objective.name)}}}"


def rule_labels(objective: Objective) -> dict[str, str]:
    return ({"slo": objective.name} if objective.name else {}) | dict(objective.labels)


def burn_alerts(objective: Objective, interval: Duration, runbooks: str) -> list[Obj]:
    """Return one rule for the page and one for the ticket, so that two windows that are exceeded are one alert."""
    is_set = objective.indicator is None
    subject = "StatefulSet {{ $labels.namespace }}/{{ $labels.statefulset }}" if is_set else f"SLO {objective.name}"
    out: list[Obj] = []
    for severity, is_on, text, pace in (
        ("critical", objective.pages, objective.page, "fast"),
        ("warning", objective.tickets, objective.ticket, "slowly"),
    ):
        if not is_on:
            continue
        exceeded = "\nor\n".join(
            f"  {recorded(f'burn:rate_{duration_text(window.long)}', objective)} > {window.factor:g}\n"
            f"  and {recorded(f'error:ratio_{duration_text(window.short)}', objective)} > {window.factor:g} * {objective.budget!r}"
            for window in windows(objective.period)
            if window.severity == severity
        )
        condition = _while_down(objective, interval) if severity == "critical" else _unless_paged(objective)
        description = (
            f'{subject} is burning its error budget at {{{{ $value | printf "%.1f" }}}} times the rate that '
            f"{objective.target:.10g} % in {duration_text(objective.period)} allows."
        )
        annotations = _annotations(BURN_ALERT, f"An error budget is burning {pace}.", description, runbooks)
        out.append(
            {
                "alert": objective.alert,
                "expr": f"(\n{exceeded}\n){condition if is_set else ''}",
                "labels": {"severity": severity} | rule_labels(objective) | dict(text.labels),
                "annotations": annotations | dict(text.annotations),
            }
        )
    return out


def _while_down(objective: Objective, interval: Duration) -> str:
    """Return the clause that ends a page with its outage, and adds the label `lost_node` if there is one.

    The windows stay exceeded for up to 30 minutes. Alertmanager would keep the incident open, and not page for the next outage.
    """
    series = selector_of(objective.availability) if objective.availability else WITHOUT_QUORUM
    return (
        f"\n* on ({SET}) group_left (lost_node) topk by ({SET}) (1,\n"
        f"  {LOST_NODE} or on ({SET}) {in_outage(series, interval)}\n)"
    )


def _unless_paged(objective: Objective) -> str:
    """Return the clause that keeps a ticket from following each page: the slow windows outlast an outage by hours."""
    # Without samples in the last five minutes the StatefulSet is deleted or scaled to 0.
    exists = f"\nand {recorded('error:ratio_5m', objective)}"
    fast, *_, slowest = windows(objective.period)
    rate = recorded(f"burn:rate_{duration_text(fast.long)}", objective)
    paged = f"\nunless max_over_time({rate}[{duration_text(slowest.short)}]) > {fast.factor:g}"
    return exists + paged if objective.pages else exists


def absence_alerts(objective: Objective, measure: ByTime | ByQuery, runbooks: str) -> list[Obj]:
    """Return the ticket for an SLO whose indicator has no data."""
    if not (objective.availability or objective.indicator) or not (objective.pages or objective.tickets):
        return []
    if isinstance(measure, ByQuery):
        expr, why = f"absent{measure.source()}", "Its query returns no data"
    else:
        # If no StatefulSet has data, the exporter's alert fires instead. One that is scaled to 0 is not missing.
        wanted = WANTED + measure.series[measure.series.index("{") :]
        expr, why = f"absent({wanted}) and on () {WANTED}", "Its StatefulSet does not exist"
    description = f"SLO {objective.name} has no data, so its alerts cannot fire. {why}."
    labels = {"severity": "warning"} | rule_labels(objective) | dict(objective.ticket.labels)
    # A new StatefulSet has its first sample after 15 minutes.
    return [_alert(MISSING_ALERT, expr, "20m", labels, "An SLO has no data.", description, runbooks)]


def exporter_alerts(job: str, runbooks: str) -> list[Obj]:
    """Return the tickets for metrics of kube-state-metrics that are missing, or that hide the namespace of their object."""
    ready = of_job("kube_statefulset_status_replicas_ready", job)
    renamed = of_job("kube_statefulset_replicas", job, 'exported_namespace!=""')
    where = "{{ with $labels.cluster }} in cluster {{ . }}{{ end }}"
    missing = (
        f"group by (cluster) (last_over_time({ready}[1d]))\n  unless group by (cluster) ({ready})\n"
        f"or absent(count(last_over_time({ready}[1d])))"
    )
    labels = {"severity": "warning"}
    return [
        _alert(
            MISSING_ALERT,
            missing,
            "10m",
            labels,
            "StatefulSet metrics are missing.",
            f"Prometheus has no StatefulSet metrics{where}, so no alert about them can fire. kube-state-metrics is "
            "down, is not scraped, or has another job label.",
            runbooks,
        ),
        _alert(
            MISLABELED_ALERT,
            f"group by (cluster) ({renamed})",
            "10m",
            labels,
            "StatefulSet metrics have the wrong namespace label.",
            f"kube-state-metrics is scraped without honor_labels{where}. All StatefulSets seem to be in its namespace, "
            "and a healthy one hides a failed one of the same name.",
            runbooks,
        ),
    ]


def _alert(name: str, expr: str, hold: str, labels: Obj, summary: str, description: str, runbooks: str) -> Obj:
    annotations = _annotations(name, summary, description, runbooks)
    return {"alert": name, "expr": expr, "for": hold, "labels": labels, "annotations": annotations}


def _annotations(page: str, summary: str, description: str, runbooks: str) -> dict[str, str]:
    return {"summary": summary, "description": description, **runbook_annotation(page, runbooks)}


# Rule groups.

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
    """Return the recording rules, the alerting rules and the SLO rules, as a rule file has them under `groups`.

    interval   outages are counted in samples, so the groups must be evaluated at this interval. promtool's tests ignore a
               group's own: give them the same `evaluation_interval`
    alerts     the alerting rules, for this job; by default all
    default    the SLO of StatefulSets that no other SLO covers; None: no default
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
    """Return two groups for each SLO: its windows and alerts, and its period. They need `recording_groups`."""
    out = []
    needs_default = all(objective.availability or objective.indicator for objective in objectives)
    for objective in (*objectives, *([default] if default and needs_default else [])):
        measure = measure_of(objective, objectives, interval)
        name = f"quorate-slo:{objective.name}" if objective.name else "quorate-slo"
        alerts = [*burn_alerts(objective, interval, runbooks), *absence_alerts(objective, measure, runbooks)]
        out.append(group(name, interval, [*_window_rules(objective, measure), *alerts]))
        out.append(group(f"{name}/period", max(interval, PERIOD_INTERVAL), _period_rules(objective, measure)))
    return out


def with_needs(rules: Sequence[Rule], objectives: Sequence[Objective]) -> list[Rule]:
    """Return the rules, so that a StatefulSet that needs one replica loses quorum only when none is ready."""
    voting = [f"{WITHOUT_QUORUM}{sets}" for sets in sets_of(objectives, "majority")]
    serving = [f"{WITHOUT_MEMBER}{sets} == 0" for sets in sets_of(objectives, "one")]
    if not serving:
        return list(rules)
    exempt = "(\n  " + "\n  or ".join(serving) + "\n)"
    if voting:  # A StatefulSet with SLOs of both kinds keeps its alerts.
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
