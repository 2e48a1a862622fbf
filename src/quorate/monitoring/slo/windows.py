"""The windows of burn-rate alerts. Source: Google's SRE Workbook, "Alerting on SLOs"; the shares for 7 days are Sloth's."""

from dataclasses import dataclass
from typing import Literal

from quorate.kube.clock import HOUR, MINUTE, Duration
from quorate.monitoring.slo.objective import DAY

SHORTEST, LONGEST = 7 * DAY, 90 * DAY
MONTH = 28 * DAY
"""From this period on, the shares of a month apply."""
_WINDOWS = (  # name, long, short, share of a week's budget, share of a month's
    ("fast", HOUR, 5 * MINUTE, 0.08, 0.02),
    ("medium", 6 * HOUR, 30 * MINUTE, 0.125, 0.05),
    ("slow", DAY, 2 * HOUR, 0.20, 0.10),
    ("slowest", 3 * DAY, 6 * HOUR, 0.42, 0.10),
)


@dataclass(frozen=True, slots=True)
class Window:
    """It alerts while the burn rate exceeds `factor` both in the long and in the short window."""

    name: str
    long: Duration
    short: Duration
    factor: float

    @property
    def severity(self) -> Literal["critical", "warning"]:
        return "critical" if self.long < DAY else "warning"


def windows(period: Duration) -> tuple[Window, ...]:
    """Return the windows for a period of 7 to 90 days, the fastest first. Factor = share of the budget x period / long window."""
    out = []
    for name, long, short, of_week, of_month in _WINDOWS:
        factor = of_month * period / long
        if period < MONTH:
            # A month's shares would give factors far below 1 here: tickets for a budget that lasts.
            week, month = of_week * SHORTEST / long, of_month * MONTH / long
            factor = week + (month - week) * (period - SHORTEST) / (MONTH - SHORTEST)
        out.append(Window(name, long, short, round(factor, 3)))
    return tuple(out)
