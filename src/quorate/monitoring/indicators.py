"""The indicators of a StatefulSet's health, as data: what each measures, with which PromQL, and against which threshold."""

from dataclasses import dataclass
from pathlib import Path
from typing import Literal

import msgspec

from quorate.kube import Obj, go_yaml
from quorate.monitoring.alerting import expand, with_job

Unit = Literal["ratio", "seconds", "count", "per-second", "factor"]
Comparison = Literal[">=", "<", "<="]


@dataclass(frozen=True, slots=True)
class Indicator:
    """One health indicator. `id` is its name, e.g. "replication-lag".

    expr       PromQL. No series means no measurement, and +Inf that something never succeeded
    needs      the metrics that it measures; the ones for labels and for the time are left out
    source     what exports them
    target     a common starting target, in words
    measures   what a value of `expr` is
    good       (comparison, limit in `unit`) that a good value meets; None if there is no limit to compare with
    """

    id: str
    expr: str
    needs: tuple[str, ...]
    source: str
    target: str
    measures: str
    unit: Unit
    good: tuple[Comparison, int | float] | None

    def meets(self, value: float) -> bool:
        if self.good is None:
            return True
        comparison, limit = self.good
        return {">=": value >= limit, "<": value < limit, "<=": value <= limit}[comparison]


def _indicator(row: Obj) -> Indicator:
    plain = with_job(expand(row["expr"]), "").replace("{}", "")
    return msgspec.convert({**row, "expr": plain}, Indicator)


INDICATORS = tuple(map(_indicator, go_yaml.load(Path(__file__).with_suffix(".yaml").read_bytes())))
