"""Secrets, without their contents. Their type is omitted if only the metadata was read."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.monitoring.family import Family, ResourceMetrics, Sample, created, info, name_labels, owners, version


def _type(obj: Obj) -> Iterable[Sample]:
    return (((("type", obj["type"]),), 1),) if obj.get("type") else ()


METRICS = ResourceMetrics(
    "secrets",
    name_labels("secret"),
    (
        info("kube_secret_info", "Information about secret."),
        Family("kube_secret_type", "Type about secret.", _type),
        created("secret"),
        version("secret"),
        owners("kube_secret_owner", "Information about the Secret's owner."),
    ),
)
