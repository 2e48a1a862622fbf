"""The PromQL of SLOs: validate an indicator's queries, and build the expressions that measure it over a window."""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Annotated, assert_never

from msgspec import Meta

from quorate.kube.clock import MINUTE, SECOND, Duration
from quorate.kube.config import Field, Text
from quorate.monitoring.alerting import WITHOUT_MEMBER, WITHOUT_QUORUM, quoted
from quorate.monitoring.promql import duration_text, functions, is_plain_call, parse, selectors, summed_by, windows
from quorate.monitoring.slo.objective import Availability, Events, Indicator, Needs, Objective, Ratio, Sampled

# Validate queries, and recognize those for the availability of a StatefulSet.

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
    """Return the query, with the placeholder in one spelling. Raises ConfigError if it is clearly not PromQL."""
    query = re.sub(r"\{\{-?\s*\.window\s*-?}}", WINDOW, field.read(Text).strip())
    try:
        parse(over(query, "5m"))
    except ValueError as error:
        if "{{" in over(query, ""):
            raise field.error(f"the only placeholder is {WINDOW}") from None
        if str(error).startswith(("unclosed", "unterminated", "unexpected right")) or re.search(r"[=~]\s*[,}]", query):
            raise field.error(f"is not valid PromQL: {error}") from None
        if WINDOW in query or not needs_window:
            # It may be of another dialect, such as MetricsQL. promtool decides, unless --no-validate is given.
            return query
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
    """Return the series that is 1 while the StatefulSet is unavailable."""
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


# The expressions that measure an SLO over a window. Each reads the source itself, never the result for a shorter window.
#
# error ratio   the fraction of errors in what was observed
# spent         the errors as a fraction of the whole window. Time before a series began counts as good, so that 30 s of outage in
#               its first two minutes are 0.8 % of an hour, and not 25 %

MAX_STEPS = 1440
"""Of the subquery that finds the beginning of a series. The tests of promtool allow a query only 10,000 samples."""


@dataclass(frozen=True, slots=True)
class ByTime:
    """Measures a series that is 1 during an outage and is recorded every `interval`, apart from the series `without`."""

    series: str
    interval: Duration
    without: tuple[str, ...] = ()

    def error_ratio(self, window: Duration) -> str:
        return self._over("avg_over_time", window, "")

    def spent(self, window: Duration) -> str:
        # Samples are counted, so that a gap is not an outage either.
        samples = f" * {self.interval / SECOND:g} / {window // SECOND}"
        return self._over("sum_over_time", window, samples)

    def _over(self, function: str, window: Duration, factor: str) -> str:
        text = duration_text(window)
        others = "".join(f"\n  unless count_over_time({other}[{text}])" for other in self.without)
        return f"{function}({self.series}[{text}]){factor}{others}"


@dataclass(frozen=True, slots=True)
class ByQuery:
    """Measures the queries of a file. What is spent is the error ratio times the observed fraction of the window."""

    indicator: Events | Ratio
    sampled_from: str = ""

    def error_ratio(self, window: Duration) -> str:
        """An idle window has no value rather than NaN, and one without a series of errors has 0."""
        match self.indicator:
            case Ratio(query):
                ratio = query if "#" not in query else enclosed(query)
            case Events(counted, total, counts_good):
                share = f"({enclosed(counted)} or 0 * {enclosed(total)})\n/ ({enclosed(total)} > 0)"
                ratio = f"1 - {share}" if counts_good else share
            case _:
                assert_never(self.indicator)
        return over(f"clamp({ratio}, 0, 1) >= 0", duration_text(window))

    def observed(self, window: Duration) -> str:
        """Return the fraction of the window since the source began, which may be long before these rules."""
        step = max(min(window // 60, 10 * MINUTE), window // MAX_STEPS // SECOND * SECOND)
        first = f"min_over_time(timestamp{self._present()}[{duration_text(window)}:{duration_text(step)}])"
        return f"clamp_max((time() - {first}) / {(window - step) // SECOND}, 1)"

    def source(self) -> str:
        """Return an expression that has a value while the metrics exist, also without traffic."""
        return enclosed(self.sampled_from) if self.sampled_from else self._present()

    def _present(self) -> str:
        query = self.indicator.query if isinstance(self.indicator, Ratio) else self.indicator.total
        return enclosed(over(query, "5m"))


def measure_of(objective: Objective, every: Sequence[Objective], interval: Duration) -> ByTime | ByQuery:
    if objective.availability:
        return ByTime(selector_of(objective.availability), interval)
    if isinstance(sampled := objective.indicator, Sampled):
        own = f"{{slo={quoted(objective.name)}}}[{WINDOW}]"
        return ByQuery(summed(sampled.sample, lambda name, _: f"quorate:slo_sample:{name}{own}"), sampled.source)
    if isinstance(objective.indicator, Events | Ratio):
        return ByQuery(objective.indicator)
    covered = (f"{metric}{sets}" for needs, metric in METRIC_OF.items() for sets in sets_of(every, needs))
    return ByTime(WITHOUT_QUORUM, interval, tuple(covered))


def samples_of(indicator: Indicator | None) -> dict[str, str]:
    """Return the queries that are recorded as quorate:slo_sample:NAME, by their names."""
    match indicator:
        case Sampled(Events(counted, total)):
            return {"counted": counted, "total": total}
        case Sampled(Ratio(query)):
            return {"ratio": query}
    return {}


def summed(sample: Events | Ratio, samples_in_window: Callable[[str, str], str]) -> Events | Ratio:
    """Return the queries over a window. `samples_in_window` gives a range vector for a name and query of `samples_of`."""
    if isinstance(sample, Ratio):
        return Ratio(f"avg_over_time({samples_in_window('ratio', sample.query)})")
    counted, total = samples_in_window("counted", sample.counted), samples_in_window("total", sample.total)
    return Events(f"sum_over_time({counted})", f"sum_over_time({total})", sample.counts_good)


def sets_of(objectives: Sequence[Objective], needs: Needs) -> list[str]:
    """Return matchers in braces for the StatefulSets whose SLOs need this many members.

    A query of the user's own counts if it reads the recorded series, e.g. for a whole namespace.
    """
    names: dict[str, dict[str, None]] = {}
    own = []
    for objective in objectives:
        if (availability := objective.availability) and availability.needs == needs:
            names.setdefault(availability.namespace, {})[re.escape(availability.statefulset).replace("\\-", "-")] = None
        elif objective.indicator:
            indicator = objective.indicator.sample if isinstance(objective.indicator, Sampled) else objective.indicator
            query = indicator.query if isinstance(indicator, Ratio) else indicator.counted
            own += [s.matchers for s in selectors(over(query, "5m")) if s.metric == METRIC_OF[needs]]
    named = [
        (("namespace", "=", namespace), ("statefulset", "=~", "|".join(sets))) for namespace, sets in names.items()
    ]
    written = (", ".join(f"{key}{sign}{quoted(value)}" for key, sign, value in each) for each in (*named, *own))
    return [f"{{{matchers}}}" for matchers in dict.fromkeys(written)]
