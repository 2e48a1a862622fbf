"""VolumeSnapshots, for which kube-state-metrics has no metrics."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.monitoring.family import Family, ResourceMetrics, Sample, name_labels, text, value_at

SOURCE = "spec.source.persistentVolumeClaimName"


def is_ready(obj: Obj) -> bool:
    return value_at(obj, "status.readyToUse") is True


def _ready(obj: Obj) -> Iterable[Sample]:
    return (((("persistentvolumeclaim", text(obj, SOURCE)),), int(is_ready(obj))),)


METRICS = ResourceMetrics(
    "volumesnapshots.snapshot.storage.k8s.io",
    name_labels("volumesnapshot"),
    (Family("quorate_volumesnapshot_ready", "Whether a volume can be restored from the VolumeSnapshot.", _ready),),
)
