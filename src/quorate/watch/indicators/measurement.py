"""The values of one indicator, and how they compare with its target."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Literal

from quorate.monitoring.indicators import Indicator

Result = Literal["missed", "met", "measured", "nothing-to-measure", "not-measurable"]
"""measured: there are values, but no limit. nothing-to-measure: the source is there, but e.g. no rollout has happened."""


@dataclass(frozen=True, slots=True)
class Value:
    """`subject` is e.g. "prod/db" or "prod/db (data-db-0)". `number` is in the indicator's unit; infinite: it never succeeded."""

    subject: str
    number: float


@dataclass(frozen=True, slots=True)
class Measurement:
    """`indicator.measures` says what was measured here, which may be less than its expression measures.

    values   the worst first
    gaps     why there are no values, or why some may be missing
    advice   by what it could be measured; "" if nothing is missing
    """

    indicator: Indicator
    values: tuple[Value, ...] = ()
    gaps: tuple[str, ...] = ()
    advice: str = ""

    @property
    def missed(self) -> tuple[Value, ...]:
        return tuple(value for value in self.values if not self.indicator.meets(value.number))

    @property
    def result(self) -> Result:
        if not self.values:
            return "not-measurable" if self.gaps else "nothing-to-measure"
        return "measured" if self.indicator.good is None else "missed" if self.missed else "met"


def worst_first(indicator: Indicator, values: Iterable[Value]) -> tuple[Value, ...]:
    sign = 1 if indicator.good is not None and indicator.good[0] == ">=" else -1
    return tuple(sorted(values, key=lambda value: (sign * value.number, value.subject)))
