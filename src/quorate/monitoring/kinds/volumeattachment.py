"""VolumeAttachments: which volume is attached to which node."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.monitoring.family import (
    Family,
    ResourceMetrics,
    Sample,
    created,
    info,
    name_labels,
    number,
    sanitize,
    value_at,
)


def _volume(obj: Obj) -> Iterable[Sample]:
    name = value_at(obj, "spec.source.persistentVolumeName")
    return (((("volumename", name),), 1),) if name else ()


def _metadata(obj: Obj) -> Iterable[Sample]:
    found = value_at(obj, "status.attachmentMetadata") or {}
    return ((tuple((f"metadata_{sanitize(name)}", str(value)) for name, value in found.items()), 1),) if found else ()


P = "kube_volumeattachment_"
METRICS = ResourceMetrics(
    "volumeattachments.storage.k8s.io",
    name_labels("volumeattachment", namespaced=False),
    (
        info(P + "info", "Information about volumeattachment.", attacher="spec.attacher", node="spec.nodeName"),
        created("volumeattachment"),
        Family(P + "spec_source_persistentvolume", "PersistentVolume source reference.", _volume),
        number(P + "status_attached", "Information about volumeattachment.", "status.attached"),
        Family(P + "status_attachment_metadata", "volumeattachment metadata.", _metadata),
    ),
)
