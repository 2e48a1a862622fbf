"""LimitRanges."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.monitoring.family import Family, ResourceMetrics, Sample, created, decimal, name_labels, value_at

CONSTRAINTS = ("min", "max", "default", "defaultRequest", "maxLimitRequestRatio")


def _amounts(obj: Obj) -> Iterable[Sample]:
    for limit in value_at(obj, "spec.limits") or ():
        for constraint in CONSTRAINTS:
            for resource, amount in (limit.get(constraint) or {}).items():
                labels = (("resource", resource), ("type", limit.get("type") or ""), ("constraint", constraint))
                yield labels, decimal(amount)


METRICS = ResourceMetrics(
    "limitranges",
    name_labels("limitrange"),
    (Family("kube_limitrange", "Information about limit range.", _amounts), created("limitrange")),
)
