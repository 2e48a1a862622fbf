"""The queries of an indicator: what is refused in them, and which ones are the availability of a StatefulSet."""

import re
from typing import Annotated

from msgspec import Meta

from quorate.kube.clock import MINUTE
from quorate.kube.config import Field, Text
from quorate.monitoring.promql import functions, is_plain_call, parse, selectors, summed_by, windows
from quorate.monitoring.recording import WITHOUT_MEMBER, WITHOUT_QUORUM, quoted
from quorate.monitoring.slo.objective import Availability, Events, Needs

WINDOW = "{{.window}}"
METRIC_OF: dict[Needs, str] = {"majority": WITHOUT_QUORUM, "one": WITHOUT_MEMBER}
Name = Annotated[
    str,
    Meta(pattern=r"(?a)^[A-Za-z0-9]([-\w.]*[A-Za-z0-9])?\Z", description="a name of letters, digits, '-', '_' and '.'"),
]
Number = Annotated[float, Meta(gt=-1e100, lt=1e100)]
_Label = Annotated[
    str, Meta(pattern=r"(?a)^(?!__)[A-Za-z_]\w*\Z", description="a name of letters, digits and '_' for Prometheus")
]
_MARK = 1234 * MINUTE
"""A window that no query has by itself."""


def label_pairs(field: Field) -> dict[str, str]:
    """Return labels or annotations for Prometheus. Raises ConfigError."""
    pairs = field.read(dict[_Label, Annotated[str | bool | int | float, Meta(description="a text")]] | None) or {}
    return {key: str(value).lower() if isinstance(value, bool) else str(value) for key, value in pairs.items()}


def read_query(field: Field, *, needs_window: bool = True) -> str:
    """Return the query, with the placeholder in one spelling. Raises ConfigError for what is plainly no PromQL."""
    query = re.sub(r"\{\{-?\s*\.window\s*-?}}", WINDOW, field.read(Text).strip())
    try:
        parse(over(query, "5m"))
    except ValueError as error:
        raise field.error(
            f"the only placeholder is {WINDOW}" if "{{" in over(query, "") else f"is no PromQL: {error}"
        ) from None
    if needs_window and _MARK not in windows(over(query, "1234m")):
        raise field.error(f"has no {WINDOW}: write it as the range, like rate(requests_total[{WINDOW}])")
    if needs_window and not selectors(over(query, "5m")):
        raise field.error("reads no metric")
    return query


def over(query: str, window: str) -> str:
    return query.replace(WINDOW, window)


def enclosed(query: str) -> str:
    """Return the query in parentheses. A comment in its last line cannot swallow the closing one."""
    return f"(\n{query}\n)" if "\n" in query or "#" in query else f"({query})"


def events_of(place: Field, counted: str, total: str, *, counts_good: bool = False) -> Events:
    """Raises ConfigError if the two are summed by different labels: Prometheus would never divide one by the other."""
    first, second = summed_by(over(counted, "5m")), summed_by(over(total, "5m"))
    if first is not None and second is not None and first != second:
        by = [f"by ({', '.join(sorted(labels))})" for labels in (first, second)]
        raise place.error(
            f"the events are summed {by[0]} and their total {by[1]}, so they never match: use the same labels"
        )
    return Events(counted, total, counts_good)


def selector_of(availability: Availability) -> str:
    """Return the series that is 1 while the set does not serve."""
    matchers = f"namespace={quoted(availability.namespace)}, statefulset={quoted(availability.statefulset)}"
    return f"{METRIC_OF[availability.needs]}{{{matchers}}}"


def query_of(availability: Availability) -> str:
    return f"avg_over_time({selector_of(availability)}[{WINDOW}])"


def availability_of(query: str) -> Availability | None:
    """Recognise what `query_of` writes, with any spaces, comments, quotes, parentheses and order of the matchers."""
    expr = over(query, "1234m")
    read = selectors(expr)
    is_average = functions(expr) == {"avg_over_time"} and windows(expr) == (_MARK,)
    if len(read) != 1 or not is_average or not is_plain_call(expr):
        return None
    needs = next((needs for needs, metric in METRIC_OF.items() if metric == read[0].metric), None)
    match needs, sorted(read[0].matchers):
        case "majority" | "one", [("namespace", "=", namespace), ("statefulset", "=", statefulset)]:
            return Availability(namespace, statefulset, needs) if namespace and statefulset else None
    return None
