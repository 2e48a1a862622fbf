"""ResourceQuotas: limits (hard) and usage (used)."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.monitoring.family import Family, ResourceMetrics, Sample, created, decimal, name_labels, value_at


def _amounts(obj: Obj) -> Iterable[Sample]:
    for type in ("hard", "used"):
        for resource, amount in (value_at(obj, f"status.{type}") or {}).items():
            yield (("resource", resource), ("type", type)), decimal(amount)


METRICS = ResourceMetrics(
    "resourcequotas",
    name_labels("resourcequota"),
    (created("resourcequota"), Family("kube_resourcequota", "Information about resource quota.", _amounts)),
)
