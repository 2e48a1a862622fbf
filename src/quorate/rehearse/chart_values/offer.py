"""Fixes as values of the chart that made a StatefulSet."""

from dataclasses import dataclass

from quorate.kube import Obj


@dataclass(frozen=True, slots=True)
class ChartValues:
    """What to add to the values of a chart instead of changing the manifests.

    chart     the chart's name, with its version if that is known
    release   how it is installed
    values    {} if the chart has none for this fix
    ids       the fixes for which these values stand, of several that are shown as one
    untested  what is to be known about them if the chart was not at hand; "": it was rendered with them, and the drills ran
    """

    chart: str
    release: str
    values: Obj
    ids: frozenset[str]
    untested: str = ""

    @property
    def heading(self) -> str:
        """What the values are, or that there are none, for people."""
        if not self.values:
            return f"chart {self.chart} has no known value for this"
        return f"as values of chart {self.chart}" + (f" ({self.untested})" if self.untested else "")
