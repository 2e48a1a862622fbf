"""The snapshots of an active namespace for its default ServiceAccount and its root CA ConfigMap."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.ports import Reader
from quorate.simulator.runtime.plan import Key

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
