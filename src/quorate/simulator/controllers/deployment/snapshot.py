"""The snapshot of one Deployment, its ReplicaSets, and for Recreate their pods."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.ports import Reader
from quorate.simulator.controllers.adoption import orphan_namespace
from quorate.simulator.controllers.deployment.amounts import is_rolling
from quorate.simulator.controllers.deployment.replicasets import new_replica_set_name
from quorate.simulator.controllers.deployment.status import DEPLOYMENTS
from quorate.simulator.runtime.controller import Index
from quorate.simulator.runtime.plan import Key

REPLICA_SETS, PODS = "replicasets.apps", "pods"
ORPHANS = "deployment-orphan-replicasets"


@dataclass(frozen=True, slots=True)
class Snapshot:
    """replica_sets   owned ones, and orphans that match its selector
    pods           uid of a ReplicaSet -> its pods; only for Recreate
    name_conflict  an existing ReplicaSet with the name of the new one
    """

    deployment: Obj
    replica_sets: Sequence[Obj]
    pods: dict[str, Sequence[Obj]]
    name_conflict: Obj | None = None


INDEXES = (Index(REPLICA_SETS, ORPHANS, orphan_namespace),)


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    namespace, name = key
    deployment = reader.get(DEPLOYMENTS, namespace, name)
    if deployment is None:
        return None
    uid = deployment["metadata"]["uid"]
    replica_sets = [*reader.indexed(REPLICA_SETS, "owner", uid), *reader.indexed(REPLICA_SETS, ORPHANS, namespace)]
    pods: dict[str, Sequence[Obj]] = {}
    if not is_rolling(deployment):
        pods = {
            replica_set["metadata"]["uid"]: reader.indexed(PODS, "owner", replica_set["metadata"]["uid"])
            for replica_set in replica_sets
        }
    name_conflict = reader.get(REPLICA_SETS, namespace, new_replica_set_name(deployment)[0])
    return Snapshot(deployment, replica_sets, pods, name_conflict)
