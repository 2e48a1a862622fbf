"""Leases of leaders and kubelets."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.monitoring.family import Family, ResourceMetrics, Sample, name_labels, text, timestamp


def _owner(obj: Obj) -> Iterable[Sample]:
    for ref in obj["metadata"].get("ownerReferences") or [{}]:
        labels = (
            ("owner_kind", ref.get("kind", "")),
            ("owner_name", ref.get("name", "")),
            ("namespace", obj["metadata"].get("namespace", "")),
            ("lease_holder", text(obj, "spec.holderIdentity")),
        )
        yield labels, 1


METRICS = ResourceMetrics(
    "leases.coordination.k8s.io",
    name_labels("lease", namespaced=False),
    (
        Family("kube_lease_owner", "Information about the Lease's owner.", _owner),
        timestamp("kube_lease_renew_time", "Kube lease renew time.", "spec.renewTime"),
    ),
)
