"""Create the default ServiceAccount and the root CA ConfigMap of a namespace.

(Kubernetes: pkg/controller/serviceaccount and pkg/controller/certificates/rootcacertpublisher.)
"""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.ports import Reader
from quorate.simulator.runtime.plan import NOTHING, ActionEvents, Create, Key, Plan, Update

# The snapshots of an active namespace for its default ServiceAccount and its root CA ConfigMap.

DEFAULT_ACCOUNT = "default"
ROOT_CA_CONFIG_MAP = "kube-root-ca.crt"
CA_SOURCE = ("kube-system", "extension-apiserver-authentication", "client-ca-file")
"""(namespace, ConfigMap, key) with the cluster's root CA."""


@dataclass(frozen=True, slots=True)
class Snapshot:
    """`existing`: the ServiceAccount or ConfigMap; None if missing. `root_ca`: PEM; "" for ServiceAccounts."""

    namespace: str
    existing: Obj | None
    root_ca: str = ""


def _is_active(reader: Reader, name: str) -> bool:
    namespace = reader.get("namespaces", "", name)
    if namespace is None or namespace["metadata"].get("deletionTimestamp"):
        return False
    return (namespace.get("status") or {}).get("phase") == "Active"


def take_account_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    name = key[1]
    return Snapshot(name, reader.get("serviceaccounts", name, DEFAULT_ACCOUNT)) if _is_active(reader, name) else None


def take_root_ca_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    name = key[1]
    if not _is_active(reader, name):
        return None
    return Snapshot(name, reader.get("configmaps", name, ROOT_CA_CONFIG_MAP), root_ca_of(reader))


def root_ca_of(reader: Reader) -> str:
    """Return the cluster's root CA as PEM; "" if it is not published."""
    source = reader.get("configmaps", CA_SOURCE[0], CA_SOURCE[1])
    return ((source or {}).get("data") or {}).get(CA_SOURCE[2]) or ""


def account_keys(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The namespace of a changed or deleted default ServiceAccount."""
    meta = (new or old or {})["metadata"]
    return (("", meta["namespace"]),) if meta["name"] == DEFAULT_ACCOUNT and old is not None else ()


def root_ca_keys(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The namespace of a changed or deleted root CA ConfigMap; every namespace if the root CA changes."""
    meta = (new or old or {})["metadata"]
    if (meta["namespace"], meta["name"]) == CA_SOURCE[:2]:
        return [("", namespace["metadata"]["name"]) for namespace in reader.list("namespaces")]
    return (("", meta["namespace"]),) if meta["name"] == ROOT_CA_CONFIG_MAP and old is not None else ()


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
