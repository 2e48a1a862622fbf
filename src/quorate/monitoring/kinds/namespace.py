"""Namespaces."""

from quorate.kube import Obj
from quorate.monitoring.family import Labels, ResourceMetrics, conditions, created, phases


def _identity(obj: Obj) -> Labels:
    return (("namespace", obj["metadata"]["name"]),)


METRICS = ResourceMetrics(
    "namespaces",
    _identity,
    (
        created("namespace"),
        phases("kube_namespace_status_phase", "kubernetes namespace status phase.", "Active", "Terminating"),
        conditions("kube_namespace_status_condition", "The condition of a namespace."),
    ),
)
