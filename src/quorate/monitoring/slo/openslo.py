"""Read OpenSLO v1, and of v1alpha what Sloth reads: ratios of good and all events."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from quorate.kube.clock import Duration
from quorate.kube.config import Field, Text
from quorate.monitoring.promql import duration
from quorate.monitoring.slo.limits import period_problem, target_problem
from quorate.monitoring.slo.objective import DAY, Objective, Ratio
from quorate.monitoring.slo.openslo_indicator import alpha_indicator, indicator_of, referenced
from quorate.monitoring.slo.queries import Name, Number, availability_of, label_pairs

V1, V1_ALPHA = "openslo/v1", "openslo/v1alpha"
KINDS = ("SLO", "SLI", "DataSource", "Service", "AlertPolicy", "AlertCondition", "AlertNotificationTarget")
PAGE, TICKET = "watch.quorate.dev/page", "watch.quorate.dev/ticket"
"""Annotations of an SLO; "false" disables that alert."""
_OBJECTIVE_FIELDS = ("displayName", "op", "value", "target", "timeSliceTarget")


def read_openslo(document: Field, every: Sequence[Field], period: Duration) -> Iterator[tuple[Field, Objective]]:
    """Yield each objective of an SLO with its place; nothing for other kinds. Raises ConfigError.

    every   the documents of all files, for references
    """
    is_alpha = document["apiVersion"].choice(V1, V1_ALPHA) == V1_ALPHA
    if document.only("apiVersion", "kind", "metadata", "spec")["kind"].choice(*KINDS) != "SLO":
        return
    metadata = document["metadata"].only("name", "displayName", "labels", "annotations")
    spec = document["spec"]
    shared = ("description", "service", "indicator", "budgetingMethod", "objectives")
    if is_alpha:
        spec.only(*shared, "timeWindows")["budgetingMethod"].choice("Occurrences")
    else:
        spec.only(*shared, "indicatorRef", "timeWindow", "alertPolicies")
    labels, warnings = _labels(metadata["labels"])
    if spec["alertPolicies"].value:
        warnings.append("its alertPolicies are not read: it has the usual page and ticket")
    common = Objective(
        metadata["name"].read(Name),
        period=_period(spec["timeWindows" if is_alpha else "timeWindow"], is_alpha) or period,
        pages=_is_on(metadata["annotations"][PAGE]),
        tickets=_is_on(metadata["annotations"][TICKET]),
        labels=labels,
    )
    entries = spec["objectives"].items()
    for index, entry in enumerate(entries):
        doubts: tuple[str, ...] = ()
        if is_alpha:
            indicator = alpha_indicator(entry.only(*_OBJECTIVE_FIELDS, "ratioMetrics"))
        else:
            _refuse_composite(entry)
            entry.only(*_OBJECTIVE_FIELDS, "targetPercent", "timeSliceWindow")
            indicator, doubts = indicator_of(_sli(spec, every), spec["budgetingMethod"], entry, every)
        availability = availability_of(indicator.query) if isinstance(indicator, Ratio) else None
        key = entry.one_of("target", "targetPercent")
        objective = replace(
            common,
            name=f"{common.name}-{index}" if entries[1:] else common.name,
            target=_percent(entry[key], key),
            availability=availability,
            indicator=None if availability else indicator,
            warnings=(*warnings, *doubts),
        )
        if problem := target_problem(objective, *(f'annotate it with {name}: "false"' for name in (PAGE, TICKET))):
            raise entry[key].error(problem)
        yield entry, objective


def _sli(spec: Field, every: Sequence[Field]) -> Field:
    if spec.one_of("indicator", "indicatorRef") == "indicator":
        return spec["indicator"].only("apiVersion", "kind", "metadata", "spec")["spec"]
    return referenced(spec["indicatorRef"], "SLI", every)["spec"]


def _refuse_composite(entry: Field) -> None:
    for key in ("indicator", "indicatorRef", "compositeWeight"):
        if entry[key].is_set:
            raise entry[key].error("a composite SLO has no single ratio of errors: write one SLO for each indicator")


def _percent(target: Field, key: str) -> float:
    number = target.read(Number)
    if key == "target" and number > 1:
        raise target.error(f"is a share of 1: write {number / 100:.10g}, or targetPercent")
    return round(number * 100, 10) if key == "target" else number


def _is_on(annotation: Field) -> bool:
    if isinstance(annotation.value, bool):
        return annotation.value
    return not annotation.is_set or annotation.choice("true", "false") == "true"


def _labels(labels: Field) -> tuple[tuple[tuple[str, str], ...], list[str]]:
    """Return the labels for Prometheus, with "_" for what it does not allow in a name, and warnings."""
    if not isinstance(labels.value, dict):
        return tuple(label_pairs(labels).items()), []
    plain = {
        key: value[0] if isinstance(value, list) and len(value) == 1 else value for key, value in labels.value.items()
    }
    several = [key for key, value in plain.items() if isinstance(value, list)]
    kept = {re.sub(r"\W", "_", key): value for key, value in plain.items() if key not in several}
    warnings = [f"the label {key} is left out: a label of Prometheus has one value" for key in several]
    return tuple(label_pairs(replace(labels, value=kept)).items()), warnings


def _period(windows: Field, is_alpha: bool) -> Duration | None:
    if not windows.value:
        return None
    window, *more = windows.items()
    if more:
        raise more[0].error("an SLO has one time window")
    window.only(*(("unit", "count") if is_alpha else ("duration",)), "isRolling", "calendar")
    if window["calendar"].is_set or (window["isRolling"].is_set and not window["isRolling"].read(bool | None)):
        raise window.error("rules cannot look back to a date of the calendar: write isRolling: true, without calendar")
    if is_alpha:
        period = round(
            window["count"].read(Number) * DAY * (7 if window["unit"].choice("Day", "Week", "day") == "Week" else 1)
        )
    elif re.fullmatch(r"\d{1,6}[mhdw]", window["duration"].read(Text).strip()):
        period = duration(window["duration"].read(Text).strip())
    else:
        raise window["duration"].error("write days or weeks, like 30d or 4w; months and quarters have no fixed length")
    if problem := period_problem(period):
        raise window.error(problem)
    return period
