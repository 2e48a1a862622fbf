"""A service level objective, whatever file it is from."""

from typing import Literal

from quorate.kernel.clock import HOUR, Duration
from quorate.kernel.dataclass import dataclass

DAY = 24 * HOUR
DEFAULT_TARGET, DEFAULT_PERIOD = 99.9, 30 * DAY

Needs = Literal["majority", "one"]
"""How many members must be ready for a workload to serve."""


@dataclass(frozen=True, slots=True)
class Availability:
    """An indicator that needs no Prometheus: the share of time in which too few members of a StatefulSet are ready."""

    namespace: str
    statefulset: str
    needs: Needs = "majority"


@dataclass(frozen=True, slots=True)
class Objective:
    """`target` is in percent. `availability` is None for an indicator that only Prometheus can evaluate.

    pages, tickets   whether its fast and its slow burn raise alerts
    """

    name: str
    target: float = DEFAULT_TARGET
    period: Duration = DEFAULT_PERIOD
    availability: Availability | None = None
    pages: bool = True
    tickets: bool = True

    @property
    def budget(self) -> float:
        """The share of errors that is allowed."""
        return round(1 - self.target / 100, 12)
