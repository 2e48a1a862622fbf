"""Watches of the Deployment controller: Deployments, ReplicaSets, and for Recreate the deletion of old pods."""

from collections.abc import Iterable

from quorate.kube import Obj, selectors
from quorate.kube.indexer import key_of
from quorate.kube.ports import Reader
from quorate.simulator.controllers.adoption import concerned_keys, owner_of
from quorate.simulator.controllers.deployment.amounts import is_rolling
from quorate.simulator.controllers.deployment.snapshot import PODS, REPLICA_SETS
from quorate.simulator.controllers.deployment.status import DEPLOYMENTS
from quorate.simulator.runtime.controller import Watch, own_key
from quorate.simulator.runtime.plan import Key


def of_replica_set(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    return concerned_keys(reader, old, new, DEPLOYMENTS, "Deployment", _selecting_deployments)


def _selecting_deployments(reader: Reader, replica_set: Obj) -> Iterable[Key]:
    meta = replica_set["metadata"]
    deployments = reader.list(DEPLOYMENTS, meta["namespace"])
    return [key_of(d) for d in deployments if selectors.matches(d["spec"].get("selector"), meta.get("labels"))]


def of_pod(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The Deployment, if it has the Recreate strategy and its last pod is deleted."""
    if old is None or new is not None:
        return ()
    replica_set = owner_of(reader, old, REPLICA_SETS, "ReplicaSet")
    owner = owner_of(reader, replica_set, DEPLOYMENTS, "Deployment") if replica_set is not None else None
    if owner is None or is_rolling(owner):
        return ()
    replica_sets = reader.indexed(REPLICA_SETS, "owner", owner["metadata"]["uid"])
    left = any(reader.indexed(PODS, "owner", other["metadata"]["uid"]) for other in replica_sets)
    return () if left else (key_of(owner),)


WATCHES = (Watch(DEPLOYMENTS, own_key), Watch(REPLICA_SETS, of_replica_set), Watch(PODS, of_pod))
