"""The names of the resources that checks read."""

from quorate.kube.api_resources import by_resource

SETS, DEPLOYMENTS, PODS, SERVICES, NODES = "statefulsets.apps", "deployments.apps", "pods", "services", "nodes"
BUDGETS = "poddisruptionbudgets.policy"
CLAIMS, VOLUMES, CLASSES = "persistentvolumeclaims", "persistentvolumes", "storageclasses.storage.k8s.io"
AUTOSCALERS = "horizontalpodautoscalers.autoscaling"
CRON_JOBS = "cronjobs.batch"
POLICIES = "validatingadmissionpolicies.admissionregistration.k8s.io"
POLICY_BINDINGS = "validatingadmissionpolicybindings.admissionregistration.k8s.io"
CLUSTER_SCOPED = frozenset(
    {"volumesnapshotclasses.snapshot.storage.k8s.io", "volumesnapshotcontents.snapshot.storage.k8s.io"}
)
"""Custom resources that belong to no namespace."""


def is_namespaced(resource: str) -> bool:
    known = by_resource(resource)
    return known.namespaced if known is not None else resource not in CLUSTER_SCOPED
