"""Create the default ServiceAccount and the root CA ConfigMap of a namespace.

(Kubernetes: pkg/controller/serviceaccount and pkg/controller/certificates/rootcacertpublisher.)
"""

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.simulator.controllers.serviceaccounts.snapshot import DEFAULT_ACCOUNT, ROOT_CA_CONFIG_MAP, Snapshot
from quorate.simulator.runtime.plan import NOTHING, ActionEvents, Create, Plan, Update

_IGNORE_EXISTING_OR_MISSING = ActionEvents(ignore=frozenset({"AlreadyExists", "NotFound"}))
_DESCRIPTION = (
    "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the "
    "internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes "
    "clusters."
)
_DESCRIPTION_ANNOTATION = "kubernetes.io/description"


def decide_account(snapshot: Snapshot, now: Instant) -> Plan:
    if snapshot.existing is not None:
        return NOTHING
    account = {
        "apiVersion": "v1",
        "kind": "ServiceAccount",
        "metadata": {"name": DEFAULT_ACCOUNT, "namespace": snapshot.namespace},
    }
    return Plan((Create("serviceaccounts", account, _IGNORE_EXISTING_OR_MISSING),))


def decide_root_ca(snapshot: Snapshot, now: Instant) -> Plan:
    """Create the ConfigMap, or revert changes to it."""
    data = {"ca.crt": snapshot.root_ca}
    if snapshot.existing is None:
        meta: Obj = {
            "name": ROOT_CA_CONFIG_MAP,
            "namespace": snapshot.namespace,
            "annotations": {_DESCRIPTION_ANNOTATION: _DESCRIPTION},
        }
        config_map = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": data}
        return Plan((Create("configmaps", config_map, _IGNORE_EXISTING_OR_MISSING),))
    meta = snapshot.existing["metadata"]
    annotations = meta.get("annotations") or {}
    if snapshot.existing.get("data") == data and _DESCRIPTION_ANNOTATION in annotations:
        return NOTHING
    meta = {**meta, "annotations": {**annotations, _DESCRIPTION_ANNOTATION: _DESCRIPTION}}
    return Plan((Update("configmaps", {**snapshot.existing, "metadata": meta, "data": data}),))
