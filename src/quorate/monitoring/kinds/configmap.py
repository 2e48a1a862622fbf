"""ConfigMaps, without their contents."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.monitoring import restore_drills
from quorate.monitoring.family import Family, ResourceMetrics, Sample, created, info, name_labels, version

RECORD, CHANGE = "quorate-change-", "quorate.dev/change"
"""The record of a running `quorate rollout` or `quorate resize`: its name before that of the set, and its label with the kind."""


def _planned_change(obj: Obj) -> Iterable[Sample]:
    name, kind = obj["metadata"]["name"], (obj["metadata"].get("labels") or {}).get(CHANGE)
    return (
        [((("statefulset", name.removeprefix(RECORD)), ("kind", kind)), 1)] if kind and name.startswith(RECORD) else []
    )


METRICS = ResourceMetrics(
    "configmaps",
    name_labels("configmap"),
    (
        info("kube_configmap_info", "Information about configmap."),
        created("configmap"),
        version("configmap"),
        Family("quorate_planned_change", "1 while Quorate rolls out or resizes a StatefulSet.", _planned_change),
        *restore_drills.FAMILIES,
    ),
)
