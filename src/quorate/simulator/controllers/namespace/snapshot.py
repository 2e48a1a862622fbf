"""The snapshot of a terminating namespace and its contents."""

from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.api_services import API_SERVICES, stale_versions
from quorate.kube.clock import Instant
from quorate.kube.ports import Reader
from quorate.simulator.controllers.namespace.contents import ResourceObjects, namespace_contents
from quorate.simulator.runtime.plan import Key

FINALIZER = "kubernetes"


@dataclass(frozen=True, slots=True)
class Memory:
    """version             resourceVersion of the namespace at the last sync
    due                 when to process the contents
    deletion_requested  whether the last sync requested the deletion of the contents
    """

    version: str
    due: Instant
    deletion_requested: bool = False


@dataclass(frozen=True, slots=True)
class Snapshot:
    namespace: Obj
    contents: tuple[ResourceObjects, ...]
    memory: Memory | None
    stale_versions: tuple[str, ...] = ()
    """API versions whose server does not answer: the namespace may have objects there."""


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    namespace = reader.get("namespaces", "", key[1])
    if namespace is None or not namespace["metadata"].get("deletionTimestamp"):
        return None
    if FINALIZER not in ((namespace.get("spec") or {}).get("finalizers") or ()):
        return None
    return Snapshot(namespace, namespace_contents(reader, key[1]), memory, stale_versions(reader.list(API_SERVICES)))
