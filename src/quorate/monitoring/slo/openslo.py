"""Read OpenSLO v1, and of v1alpha what Sloth reads: ratios of good and all events."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from quorate.kube.clock import MINUTE, Duration
from quorate.kube.config import Field, Text, suggestion
from quorate.kube.regexes import lazy_regex
from quorate.monitoring.promql import duration, functions, selectors
from quorate.monitoring.slo.limits import period_problem, target_problem
from quorate.monitoring.slo.objective import DAY, Indicator, Objective, Ratio, Sampled
from quorate.monitoring.slo.queries import (
    WINDOW,
    ByQuery,
    Name,
    Number,
    availability_of,
    enclosed,
    events_of,
    label_pairs,
    read_query,
    summed,
)

# Turn an OpenSLO SLI, whose queries have no window, into queries over a window.

_RATIO_FIELDS = ("counter", "good", "bad", "total", "raw", "rawType")
_VIOLATES = {"lt": ">=", "lte": ">", "gt": "<=", "gte": "<"}
_SELECTOR = r"""(?:[A-Za-z_:][\w:]*)?(?:\s*\{(?:[^}"'`]|"(?:[^"\\]|\\.)*"|'[^']*'|`[^`]*`)*})?"""
_BY = r"(?:\s*(?:by|without)\s*\([^)]*\))?"
_SUM = lazy_regex(rf"(sum{_BY}\s*\()\s*({_SELECTOR})\s*(\){_BY})")


def indicator_of(sli: Field, method: Field, entry: Field, every: Sequence[Field]) -> tuple[Indicator, tuple[str, ...]]:
    """Return the indicator for one objective, and warnings. `method` is the budgetingMethod. Raises ConfigError."""
    kind = sli.only("description", "ratioMetric", "thresholdMetric").one_of("ratioMetric", "thresholdMetric")
    metric = sli[kind]
    indicator: Indicator
    warnings: tuple[str, ...] = ()
    if kind == "thresholdMetric":
        indicator = _threshold(_query_field(metric, every), entry)
    elif (counted := metric.only(*_RATIO_FIELDS).one_of("good", "bad", "raw")) == "raw":
        metric.one_of("raw", "total")
        query = read_query(_query_field(metric["raw"], every), needs_window=False)
        indicator = _raw(query, metric["rawType"].choice("success", "failure") == "success")
        if isinstance(indicator, Sampled):
            warnings = ("a raw ratio is averaged over time, so a quiet minute weighs as much as a busy one",)
    else:
        first, total = (_count(_query_field(metric[key], every), metric["counter"]) for key in (counted, "total"))
        indicator = _events(metric, first, total, counts_good=counted == "good")
    if method.choice("Occurrences", "Timeslices", "RatioTimeslices") == "Occurrences":
        return indicator, warnings
    return _sliced(indicator, entry, method.read(Text).strip() == "Timeslices"), ()


def alpha_indicator(entry: Field) -> Indicator:
    """Return the indicator of an objective of v1alpha. Raises ConfigError."""
    ratio = entry["ratioMetrics"].only("good", "total", "counter", "incremental")
    if not ratio.is_set:
        raise ratio.error("is missing, and v1alpha is supported only with it: convert the file to openslo/v1")
    counter = ratio["counter"] if ratio["counter"].is_set else ratio["incremental"]
    queries = []
    for key in ("good", "total"):
        _check_source(ratio[key].only("source", "queryType", "query")["source"], "sloth")
        queries.append(_count(ratio[key]["query"], counter))
    return _events(ratio, queries[0], queries[1], counts_good=True)


def referenced(reference: Field, kind: str, every: Sequence[Field]) -> Field:
    """Return the document of this kind that the field names. Raises ConfigError unless there is exactly one."""
    candidates = [d for d in every if isinstance(d.value, dict) and d.value.get("kind") == kind]
    names = [document["metadata"]["name"].read(Text).strip() for document in candidates]
    name = reference.read(Text).strip()
    if name not in names:
        raise reference.error(f"no {kind} is named {name} in the files given ({suggestion(name, names)})")
    if names.count(name) > 1:
        raise reference.error(f"several {kind} documents are named {name}: rename all but one")
    return candidates[names.index(name)]


def _query_field(metric: Field, every: Sequence[Field]) -> Field:
    source = metric.only("metricSource")["metricSource"].only("metricSourceRef", "type", "spec")
    if source["metricSourceRef"].is_set and not source["type"].is_set:
        _check_source(referenced(source["metricSourceRef"], "DataSource", every)["spec"]["type"])
    else:
        _check_source(source["type"])
    # The specification leaves the fields of a source open. Nobl9 writes `promql`.
    return source["spec"]["promql" if source["spec"]["promql"].is_set else "query"]


def _check_source(kind: Field, *also: str) -> None:
    if kind.read(Text).strip().lower() not in ("prometheus", "thanos", "mimir", "cortex", "victoriametrics", *also):
        raise kind.error(
            f"Prometheus rules cannot query {kind.read(Text).strip()}: write Prometheus, and the query in PromQL"
        )


def _count(field: Field, counter: Field) -> str:
    """Return a query for the number of events in a window, up to a factor; for a gauge, one without a window."""
    query = read_query(field, needs_window=False)
    if WINDOW in query:
        return query
    is_rate = not {"rate", "irate", "increase"}.isdisjoint(functions(query))
    is_counter = any(selector.metric.endswith(("_total", "_count", "_bucket")) for selector in selectors(query))
    if is_counter and not is_rate and not counter.is_set:
        raise counter.error("is missing, and the query seems to read a counter: write true or false")
    if is_rate or not counter.read(bool | None):
        return query
    if re.fullmatch(_SELECTOR, query):
        return f"sum(rate({query}[{WINDOW}]))"
    if parts := _SUM.fullmatch(query):
        # The rate of a sum would take the restart of one process for a reset of all.
        return f"{parts[1]}rate({parts[2]}[{WINDOW}]){parts[3]}"
    raise field.error(f"a counter must be a selector or its sum; else write the rates yourself: rate(NAME[{WINDOW}])")


def _events(place: Field, counted: str, total: str, *, counts_good: bool) -> Indicator:
    if (WINDOW in counted) != (WINDOW in total):
        raise place.error(f"one query counts over a window and the other does not: write {WINDOW} in both")
    events = events_of(place, counted, total, counts_good=counts_good)
    return events if WINDOW in total else Sampled(events, total)


def _raw(query: str, is_success: bool) -> Indicator:
    averaged = f"avg_over_time({query}[{WINDOW}])"
    if not is_success and WINDOW not in query and availability_of(averaged):
        return Ratio(averaged)
    errors = f"1 - {enclosed(query)}" if is_success else query
    # Without the comparison, one NaN would make the whole window NaN.
    return Ratio(errors) if WINDOW in query else Sampled(Ratio(f"{enclosed(errors)} >= -Inf"), query)


def _threshold(field: Field, entry: Field) -> Sampled:
    query = read_query(field, needs_window=False)
    if WINDOW in query:
        raise field.error(f"each sample is compared with the threshold: write a fixed range, like [5m], for {WINDOW}")
    violates = f"{_VIOLATES[entry['op'].choice(*_VIOLATES)]} bool {entry['value'].read(Number)!r}"
    return Sampled(Ratio(f"({enclosed(query)} >= -Inf) {violates}"), query)


def _sliced(indicator: Indicator, entry: Field, is_all_or_nothing: bool) -> Sampled:
    """Return a sample of the slice that ends now: 1 if it is bad, or its ratio. A slice without events has none."""
    if isinstance(indicator, Sampled):
        measure = ByQuery(
            summed(indicator.sample, lambda _, query: f"{enclosed(query)}[{WINDOW}:30s]"), indicator.source
        )
    else:
        measure = ByQuery(indicator)
    ratio = measure.error_ratio(_slice(entry["timeSliceWindow"]))
    if is_all_or_nothing:
        target = entry["timeSliceTarget"].read(Number)
        if not 0 < target <= 1:
            raise entry["timeSliceTarget"].error("write a ratio above 0 and up to 1, like 0.95")
        # A slice that just meets its target must not fail by a rounding error.
        ratio = f"({ratio}) > bool {round(1 - target + 1e-9, 12)!r}"
    return Sampled(Ratio(ratio), measure.source())


def _slice(field: Field) -> Duration:
    text = f"{field.value}m" if isinstance(field.value, int) else field.read(Text).strip()
    if not re.fullmatch(r"\d{1,6}m", text) or not MINUTE <= duration(text) <= 5 * MINUTE:
        raise field.error("write 1m to 5m: the shortest window of the alerts has 5 minutes and must hold a slice")
    return duration(text)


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
        warnings.append("its alertPolicies are ignored: it gets the standard burn-rate alerts")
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
            raise entry[key].error("a composite SLO has no single error ratio: write one SLO for each indicator")


def _percent(target: Field, key: str) -> float:
    number = target.read(Number)
    if key == "target" and number > 1:
        raise target.error(f"is a ratio: write {number / 100:.10g}, or targetPercent")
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
    warnings = [f"the label {key} is ignored: a Prometheus label has one value" for key in several]
    return tuple(label_pairs(replace(labels, value=kept)).items()), warnings


def _period(windows: Field, is_alpha: bool) -> Duration | None:
    if not windows.value:
        return None
    window, *more = windows.items()
    if more:
        raise more[0].error("an SLO has one time window")
    window.only(*(("unit", "count") if is_alpha else ("duration",)), "isRolling", "calendar")
    if window["calendar"].is_set or (window["isRolling"].is_set and not window["isRolling"].read(bool | None)):
        raise window.error("calendar windows are not supported: write isRolling: true, without calendar")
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
