"""The alerts of objectives: the budget burns, or it cannot be measured."""

from quorate.kube import Obj
from quorate.monitoring.alerting import runbook_annotation
from quorate.monitoring.promql import duration_text
from quorate.monitoring.recording import WANTED, of_job, quoted
from quorate.monitoring.slo.measures import ByQuery, ByTime
from quorate.monitoring.slo.objective import BURN_ALERT, Objective
from quorate.monitoring.slo.windows import windows

MISSING_ALERT, MISLABELED_ALERT = "QuorateMetricsMissing", "QuorateMetricsMislabeled"
ALERTS = (BURN_ALERT, MISSING_ALERT, MISLABELED_ALERT)


def recorded(name: str, objective: Objective) -> str:
    """Return the selector for the objective's series "quorate:slo_NAME"."""
    return f"quorate:slo_{name}{{slo={quoted(objective.name)}}}"


def rule_labels(objective: Objective) -> dict[str, str]:
    return ({"slo": objective.name} if objective.name else {}) | dict(objective.labels)


def burn_alerts(objective: Objective, runbooks: str) -> list[Obj]:
    """Return one rule for the page and one for the ticket, so that two windows that are exceeded are one alert."""
    is_set = objective.indicator is None
    subject = (
        "StatefulSet {{ $labels.namespace }}/{{ $labels.statefulset }}" if is_set else f"Objective {objective.name}"
    )
    # Without samples in the last five minutes the set is deleted or scaled to 0, and would otherwise burn on for hours.
    exists = f"\nand {recorded('error:ratio_5m', objective)}" if is_set else ""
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
        held = _unless_paged(objective) if severity == "warning" and is_set and objective.pages else ""
        description = (
            f'{subject} spends its error budget at {{{{ $value | printf "%.1f" }}}} times the rate that '
            f"{objective.target:.10g} % in {duration_text(objective.period)} allows."
        )
        annotations = _annotations(BURN_ALERT, f"An error budget burns {pace}.", description, runbooks)
        out.append(
            {
                "alert": objective.alert,
                "expr": f"(\n{exceeded}\n){exists}{held}",
                "labels": {"severity": severity} | rule_labels(objective) | dict(text.labels),
                "annotations": annotations | dict(text.annotations),
            }
        )
    return out


def _unless_paged(objective: Objective) -> str:
    """The slow windows outlast an outage by hours. A ticket would follow each page, and each restart under a silence."""
    fast, *_, slowest = windows(objective.period)
    rate = recorded(f"burn:rate_{duration_text(fast.long)}", objective)
    return f"\nunless max_over_time({rate}[{duration_text(slowest.short)}]) > {fast.factor:g}"


def absence_alerts(objective: Objective, measure: ByTime | ByQuery, runbooks: str) -> list[Obj]:
    """Return the ticket for an objective of a file whose indicator has no series."""
    if not (objective.availability or objective.indicator) or not (objective.pages or objective.tickets):
        return []
    if isinstance(measure, ByQuery):
        expr, why = f"absent{measure.source()}", "Its query returns nothing"
    else:
        # Without any set the exporter is missing, which has one alert for all. A set that is scaled to 0 is not missing.
        wanted = WANTED + measure.series[measure.series.index("{") :]
        expr, why = f"absent({wanted}) and on () {WANTED}", "Its StatefulSet does not exist"
    description = f"Objective {objective.name} is not measured, so its alerts cannot fire. {why}."
    labels = {"severity": "warning"} | rule_labels(objective) | dict(objective.ticket.labels)
    # A new set has its first sample after 15 minutes.
    return [_alert(MISSING_ALERT, expr, "20m", labels, "An objective is not measured.", description, runbooks)]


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
            "No StatefulSet is measured.",
            f"Prometheus has no metrics of StatefulSets{where}, so no alert about them can fire. kube-state-metrics is "
            "down, is not scraped, or has another job label.",
            runbooks,
        ),
        _alert(
            MISLABELED_ALERT,
            f"group by (cluster) ({renamed})",
            "10m",
            labels,
            "StatefulSets have the wrong namespace.",
            f"kube-state-metrics is scraped without honor_labels{where}. All StatefulSets seem to be in its namespace, "
            "and a healthy one hides a lost one of the same name.",
            runbooks,
        ),
    ]


def _alert(name: str, expr: str, hold: str, labels: Obj, summary: str, description: str, runbooks: str) -> Obj:
    annotations = _annotations(name, summary, description, runbooks)
    return {"alert": name, "expr": expr, "for": hold, "labels": labels, "annotations": annotations}


def _annotations(page: str, summary: str, description: str, runbooks: str) -> dict[str, str]:
    return {"summary": summary, "description": description, **runbook_annotation(page, runbooks)}
