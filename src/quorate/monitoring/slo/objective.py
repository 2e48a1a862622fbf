"""A service level objective (SLO), independent of its file format, and the windows of its burn-rate alerts."""

from dataclasses import dataclass
from typing import Literal

from quorate.kube.clock import HOUR, MINUTE, Duration
from quorate.model.replication import majority

DAY = 24 * HOUR
DEFAULT_TARGET, DEFAULT_PERIOD = 99.9, 30 * DAY

Needs = Literal["majority", "one"]
"""How many members must be ready for a workload to serve."""
Pairs = tuple[tuple[str, str], ...]
"""Labels or annotations."""
BURN_ALERT = "QuorateErrorBudgetBurn"


@dataclass(frozen=True, slots=True)
class Availability:
    """An indicator that needs no Prometheus: the fraction of time in which too few pods of a StatefulSet are ready."""

    namespace: str
    statefulset: str
    needs: Needs = "majority"

    def needed(self, members: int) -> int:
        """Return how many of so many members must be ready."""
        return min(members, 1 if self.needs == "one" else majority(members))


@dataclass(frozen=True, slots=True)
class Events:
    """An indicator of two queries with the placeholder {{.window}}: all events, and the bad or else the good ones."""

    counted: str
    total: str
    counts_good: bool = False


@dataclass(frozen=True, slots=True)
class Ratio:
    """An indicator of one query with the placeholder {{.window}}, which returns the error ratio."""

    query: str


@dataclass(frozen=True, slots=True)
class Sampled:
    """An indicator whose queries have no window. They are recorded at each evaluation, and the windows read those series.

    source   a query that has a value while the metrics exist, also without traffic
    """

    sample: Events | Ratio
    source: str


Indicator = Events | Ratio | Sampled


@dataclass(frozen=True, slots=True)
class AlertText:
    """What a file adds to an alert. It takes precedence over Quorate's labels and annotations."""

    labels: Pairs = ()
    annotations: Pairs = ()


@dataclass(frozen=True, slots=True)
class Objective:
    """`target` is in percent. `availability` is None for an indicator that only Prometheus can evaluate.

    pages, tickets   whether its fast and its slow burn raise alerts
    indicator        the queries, if `availability` is None. With neither, it is about the quorum of every StatefulSet that
                     no other SLO covers
    labels           for its series and alerts
    warnings         what its file says that the rules do not follow exactly
    """

    name: str
    target: float = DEFAULT_TARGET
    period: Duration = DEFAULT_PERIOD
    availability: Availability | None = None
    pages: bool = True
    tickets: bool = True
    indicator: Indicator | None = None
    labels: Pairs = ()
    alert: str = BURN_ALERT
    page: AlertText = AlertText()
    ticket: AlertText = AlertText()
    warnings: tuple[str, ...] = ()

    @property
    def budget(self) -> float:
        """The allowed error ratio."""
        return round(1 - self.target / 100, 12)


DEFAULT = Objective("")
"""For every StatefulSet without an SLO of its own. Its series and alerts have no label `slo`."""


# The windows of burn-rate alerts. Source: Google's SRE Workbook, "Alerting on SLOs"; the shares for 7 days are Sloth's.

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
