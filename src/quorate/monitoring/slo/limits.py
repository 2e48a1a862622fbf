"""Reject SLOs whose alerts can never fire, and warn about those that page for a single sample."""

import math
from collections.abc import Iterable

from quorate.kube.clock import SECOND, Duration
from quorate.monitoring.alerting import INTERVAL
from quorate.monitoring.promql import duration_text
from quorate.monitoring.slo.objective import DAY, DEFAULT_TARGET, LONGEST, SHORTEST, Objective, windows

SEVERITIES = ("critical", "warning", "info")


def period_problem(period: Duration) -> str:
    """Return why the period cannot be used, or ""."""
    if SHORTEST <= period <= LONGEST:
        return ""
    return f"a period of {period / DAY:.3g} days is not supported: use 7d to 90d"


def target_problem(objective: Objective, no_page: str, no_ticket: str) -> str:
    """Return why the target cannot be used, or "". `no_page` and `no_ticket` say how the file disables these alerts."""
    target = objective.target
    if not 0 < target < 100 or objective.budget <= 0:
        return f"{target:g} % leaves no error budget: use a target between 0 and 100 %, such as 99.9 %"
    if target < 1:
        return f"{target:g} % looks like a ratio, but the target is in percent: write {target * 100:g}"
    for severity, is_on, kind, how in (
        ("critical", objective.pages, "page", no_page),
        ("warning", objective.tickets, "ticket", no_ticket),
    ):
        factor = max(window.factor for window in windows(objective.period) if window.severity == severity)
        if is_on and factor * objective.budget >= 1:
            lowest = math.floor(round(1000 * (1 - 1 / factor), 6) + 1) / 10
            return (
                f"at {target:g} % a total outage burns at {1 / objective.budget:.3g}x, so the {kind} at {factor:g}x can never "
                f"fire: write {lowest:g} % or more{f', or {how}' if how else ''}"
            )
    return ""


def pages_after(objective: Objective) -> Duration:
    """Return how long a total outage lasts until the fastest window is exceeded."""
    fast = windows(objective.period)[0]
    return round(fast.factor * objective.budget * fast.long)


def warnings_about(objectives: Iterable[Objective], interval: Duration = INTERVAL) -> list[str]:
    """Return warnings about surprising alerts. SLOs with the same warning share a line."""
    names: dict[str, list[str]] = {}
    for objective in objectives:
        for warning in _warnings(objective, interval):
            names.setdefault(warning, []).append(objective.name or "the default SLO")
    return [f"{who[0]}{f' and {len(who) - 1} more' if who[1:] else ''}: {warning}" for warning, who in names.items()]


def _warnings(objective: Objective, interval: Duration) -> list[str]:
    out = list(objective.warnings)
    after = pages_after(objective)
    is_coarse = objective.indicator is None and interval > INTERVAL and after < 2 * interval
    if objective.pages and (objective.target > DEFAULT_TARGET or is_coarse):
        samples = after // interval + 1
        out.append(
            f"at {objective.target:g} % an outage of {after / SECOND:.3g} s pages, which is "
            f"{'a single sample' if samples == 1 else f'{samples} samples'} at an interval of {duration_text(interval)}: "
            "lower the target, or shorten --interval and the scrape interval"
        )
    for is_on, text in ((objective.pages, objective.page), (objective.tickets, objective.ticket)):
        severity = dict((*objective.labels, *text.labels)).get("severity", "info")
        if is_on and severity not in SEVERITIES:
            out.append(f"severity {severity} needs a route of your own: Quorate's routes know {', '.join(SEVERITIES)}")
    return list(dict.fromkeys(out))
