"""The snapshot of one ReplicaSet, its pods, and the pods of its siblings."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.owners import controller_of
from quorate.kube.pod import is_finished, is_terminating
from quorate.kube.ports import Reader
from quorate.simulator.controllers.adoption import orphan_pods
from quorate.simulator.controllers.replicaset.kinds import WorkloadKind
from quorate.simulator.runtime.plan import Key

PODS = "pods"


@dataclass(frozen=True, slots=True)
class Snapshot:
    """pods      owned ones, and active orphans that match
    siblings  pods of all ReplicaSets of the same Deployment; only if there may be surplus pods
    """

    workload: WorkloadKind
    replica_set: Obj
    pods: Sequence[Obj]
    siblings: Sequence[Obj] = ()


def is_active(pod: Obj) -> bool:
    return not is_finished(pod) and not is_terminating(pod)


def take_snapshot(workload: WorkloadKind, reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    namespace, name = key
    replica_set = reader.get(workload.resource, namespace, name)
    if replica_set is None:
        return None
    owned = reader.indexed(PODS, "owner", replica_set["metadata"]["uid"])
    surplus = len(owned) > replica_set["spec"].get("replicas", 1)
    orphans = [pod for pod in orphan_pods(reader, namespace, workload.selector(replica_set)) if not is_finished(pod)]
    siblings = _siblings(reader, workload, replica_set) if surplus else ()
    return Snapshot(workload, replica_set, [*owned, *orphans], siblings)


def _siblings(reader: Reader, workload: WorkloadKind, replica_set: Obj) -> list[Obj]:
    owner = controller_of(replica_set)
    if owner is None:
        return []
    replica_sets = reader.indexed(workload.resource, "owner", owner["uid"])
    return [pod for sibling in replica_sets for pod in reader.indexed(PODS, "owner", sibling["metadata"]["uid"])]
