"""Measures the indicators with their expressions."""

import math
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace

from quorate.monitoring.indicators import INDICATORS, Indicator
from quorate.monitoring.promql import selectors
from quorate.watch.indicators.measurement import Measurement, Value, worst_first

Series = tuple[Mapping[str, str], float]
Query = Callable[[str], Sequence[Series]]
"""Returns the present series of an expression. Raises QueryError."""
PARTS = ("persistentvolumeclaim", "pod", "slo")
"""Labels for a part of a workload, the most telling first."""


class QueryError(Exception):
    """An expression was refused, or not answered in time. The message has one line."""


def measure_series(query: Query, namespace: str, own: Mapping[str, str]) -> tuple[Measurement, ...]:
    """Measure every indicator. `own`: id -> the user's expression. Raises QueryError if one of those fails.

    With a `namespace`, series of other namespaces are left out. Those without one concern the whole cluster, and stay.
    """
    out = []
    for indicator in INDICATORS:
        try:
            if indicator.id in own:
                replaced = replace(
                    indicator, expr=own[indicator.id], needs=(), measures="your query", source="your exporter"
                )
                out.append(_measure(replaced, query, namespace))
            else:
                out.append(_measure(indicator, query, namespace))
        except QueryError as error:
            if indicator.id in own:
                raise QueryError(f"--query {indicator.id}: {error}") from None
            out.append(Measurement(indicator, gaps=(str(error),)))
    return tuple(out)


def _measure(indicator: Indicator, query: Query, namespace: str) -> Measurement:
    if not indicator.expr:
        return Measurement(indicator, gaps=("every exporter has its own name for it",), advice=indicator.source)
    if values := worst_first(indicator, _values(query(indicator.expr), namespace)):
        return Measurement(indicator, values)
    needs = indicator.needs or dict.fromkeys(s.metric for s in selectors(indicator.expr) if s.metric)
    if missing := [metric for metric in needs if not query(f"count({metric})")]:
        return Measurement(indicator, gaps=(f"missing: {', '.join(missing)}",), advice=indicator.source)
    return Measurement(indicator)


def _values(series: Sequence[Series], namespace: str) -> Iterator[Value]:
    for labels, number in series:
        if not math.isnan(number) and (not namespace or labels.get("namespace", namespace) == namespace):
            yield Value(_subject(labels), number)


def _subject(labels: Mapping[str, str]) -> str:
    """Return e.g. "prod/db (data-db-0)", "eu: prod/db" or "schedule=nightly"."""
    names = [labels[label] for label in ("statefulset", *PARTS) if labels.get(label)]
    text = "/".join(filter(None, (labels.get("namespace"), *names[:1]))) + "".join(f" ({name})" for name in names[1:2])
    others = ", ".join(f"{label}={value}" for label, value in labels.items() if label not in ("cluster", "__name__"))
    return ": ".join(filter(None, (labels.get("cluster"), text or others))) or "the cluster"
