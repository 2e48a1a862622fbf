"""A service level objective, whatever file it is from."""

from dataclasses import dataclass
from typing import Literal

from quorate.kube.clock import HOUR, Duration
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
    """An indicator that needs no Prometheus: the share of time in which too few members of a StatefulSet are ready."""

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
    """An indicator of one query with the placeholder {{.window}}, which returns the share of errors."""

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
                     no other objective is about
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
        """The share of errors that is allowed."""
        return round(1 - self.target / 100, 12)


DEFAULT = Objective("")
"""For every StatefulSet without an objective of its own. Its series and alerts have no label `slo`."""
