"""StorageClasses."""

from quorate.monitoring.family import ResourceMetrics, created, info, name_labels

METRICS = ResourceMetrics(
    "storageclasses.storage.k8s.io",
    name_labels("storageclass", namespaced=False),
    (
        info(
            "kube_storageclass_info",
            "Information about storageclass.",
            provisioner="provisioner",
            reclaim_policy="reclaimPolicy",
            volume_binding_mode="volumeBindingMode",
        ),
        created("storageclass"),
    ),
)
