"""The queries of an indicator: what is refused in them, and which ones are the availability of a StatefulSet."""

import re

from quorate.monitoring.promql import selectors, words
from quorate.monitoring.recording import WITHOUT_MEMBER, WITHOUT_QUORUM, quoted
from quorate.monitoring.slo.fields import Field
from quorate.monitoring.slo.objective import Availability, Events, Needs

WINDOW = "{{.window}}"
METRIC_OF: dict[Needs, str] = {"majority": WITHOUT_QUORUM, "one": WITHOUT_MEMBER}
_CLOSING = {"(": ")", "{": "}"}


def read_query(field: Field, *, needs_window: bool = True) -> str:
    """Return the query, with the placeholder in one spelling. Raises ObjectiveError for what is plainly no PromQL."""
    query = re.sub(r"\{\{-?\s*\.window\s*-?}}", WINDOW, field.text())
    tokens = words(over(query, "5m"))
    if "{ {" in " ".join(token for token in tokens if token[0] not in "\"'`"):
        raise field.error(f"the only placeholder is {WINDOW}")
    if needs_window and tokens == words(over(query, "1h")):
        raise field.error(f"has no {WINDOW}: write it as the range, like rate(requests_total[{WINDOW}])")
    expected: list[str] = []
    for token in tokens:
        if token in _CLOSING:
            expected.append(_CLOSING[token])
        elif token in (")", "}", "[", "]", '"', "'", "`") and (not expected or expected.pop() != token):
            raise field.error(f"is no PromQL: a {token} has no partner")
    if expected:
        raise field.error(f"is no PromQL: a {expected[-1]} is missing")
    try:
        is_constant = not selectors(over(query, "5m"))
    except IndexError:
        raise field.error('is no PromQL: write a matcher like {label="value"}') from None
    if is_constant and needs_window:
        raise field.error("reads no metric")
    return query


def over(query: str, window: str) -> str:
    return query.replace(WINDOW, window)


def enclosed(query: str) -> str:
    """Return the query in parentheses. A comment in its last line cannot swallow the closing one."""
    return f"(\n{query}\n)" if "\n" in query or "#" in query else f"({query})"


def events_of(place: Field, counted: str, total: str, *, counts_good: bool = False) -> Events:
    """Raises ObjectiveError if the two are summed by different labels: Prometheus would never divide one by the other."""
    first, second = _summed_by(counted), _summed_by(total)
    if first is not None and second is not None and first != second:
        by = [f"by ({', '.join(sorted(labels))})" for labels in (first, second)]
        raise place.error(
            f"the events are summed {by[0]} and their total {by[1]}, so they never match: use the same labels"
        )
    return Events(counted, total, counts_good)


def _summed_by(query: str) -> frozenset[str] | None:
    """Return the labels of a query that is one sum; None for any other."""
    outer, depth = [], 0
    tokens = words(over(query, "5m"))
    for i, token in enumerate(tokens):
        depth -= token == ")"
        if depth == 0:
            outer.append((i, token.lower()))
        depth += token == "("
    shape = "".join(token for _, token in outer)
    if shape not in ("sum()", "sumby()()", "sum()by()"):
        return None
    by = next((i for i, token in outer if token == "by"), None)
    return frozenset() if by is None else frozenset(tokens[by + 2 : tokens.index(")", by)]) - {","}


def selector_of(availability: Availability) -> str:
    """Return the series that is 1 while the set does not serve."""
    matchers = f"namespace={quoted(availability.namespace)}, statefulset={quoted(availability.statefulset)}"
    return f"{METRIC_OF[availability.needs]}{{{matchers}}}"


def query_of(availability: Availability) -> str:
    return f"avg_over_time({selector_of(availability)}[{WINDOW}])"


def availability_of(query: str) -> Availability | None:
    """Recognise what `query_of` writes, with any spaces, comments, quotes, parentheses and order of the matchers."""
    expr = over(query, "1234m")
    shape = re.sub(r"\{.*}", "", "".join(words(expr))).replace(" ", "")
    read = selectors(expr)
    if len(read) != 1 or not re.fullmatch(r"\(*avg_over_time\(+[\w:]*\[1234m]\)+", shape):
        return None
    needs = next((needs for needs, metric in METRIC_OF.items() if metric == read[0].metric), None)
    match needs, sorted(read[0].matchers):
        case "majority" | "one", [("namespace", "=", namespace), ("statefulset", "=", statefulset)]:
            return Availability(namespace, statefulset, needs) if namespace and statefulset else None
    return None
