"""Replica counts of a Deployment and its ReplicaSets (Kubernetes: pkg/controller/deployment/util/deployment_util.go)."""

from collections.abc import Sequence

from quorate.kube import Obj
from quorate.kube.int_or_percent import scaled_value
from quorate.simulator.controllers.deployment.annotations import max_replicas_of


def replicas_of(workload: Obj) -> int:
    """spec.replicas of a Deployment or ReplicaSet."""
    return workload["spec"].get("replicas", 1)


def available_replicas_of(replica_set: Obj) -> int:
    return (replica_set.get("status") or {}).get("availableReplicas", 0)


def is_rolling(deployment: Obj) -> bool:
    return (deployment["spec"].get("strategy") or {}).get("type", "RollingUpdate") == "RollingUpdate"


def _rolling(deployment: Obj) -> Obj:
    return (deployment["spec"].get("strategy") or {}).get("rollingUpdate") or {}


def max_surge(deployment: Obj) -> int:
    """Number of pods that an update may run beyond spec.replicas; percentages are rounded up."""
    if not is_rolling(deployment):
        return 0
    return scaled_value(_rolling(deployment).get("maxSurge") or 0, replicas_of(deployment), round_up=True)


def max_unavailable(deployment: Obj) -> int:
    """Number of pods that may be unavailable in an update; percentages are rounded down. 1 if this and maxSurge are 0."""
    desired = replicas_of(deployment)
    if not is_rolling(deployment) or desired == 0:
        return 0
    unavailable = scaled_value(_rolling(deployment).get("maxUnavailable") or 0, desired, round_up=False)
    if unavailable == 0 and max_surge(deployment) == 0:
        unavailable = 1
    return min(unavailable, desired)


def total_replicas(replica_sets: Sequence[Obj]) -> int:
    return sum(replicas_of(replica_set) for replica_set in replica_sets)


def new_replicas(deployment: Obj, replica_sets: Sequence[Obj], new: Obj) -> int:
    """Return the replicas that the new ReplicaSet may have (NewRSNewReplicas). `replica_sets` includes it."""
    desired, size = replicas_of(deployment), replicas_of(new)
    if not is_rolling(deployment):
        return desired
    room = desired + max_surge(deployment) - total_replicas(replica_sets)
    return size if room <= 0 else size + min(room, desired - size)


def proportion(deployment: Obj, replica_set: Obj, to_add: int, added_so_far: int) -> int:
    """Return a ReplicaSet's share of `to_add` replicas (negative: to remove), of which `added_so_far` are distributed."""
    if replicas_of(replica_set) == 0 or to_add in (0, added_so_far):
        return 0
    share, allowed = _fraction(deployment, replica_set), to_add - added_so_far
    return min(share, allowed) if to_add > 0 else max(share, allowed)


def _fraction(deployment: Obj, replica_set: Obj) -> int:
    """Return the change that keeps the ReplicaSet's proportion of the Deployment, rounded half away from zero."""
    size = replicas_of(replica_set)
    if replicas_of(deployment) == 0:
        return -size
    old_max = max_replicas_of(replica_set) or (deployment.get("status") or {}).get("replicas", 0)
    if old_max == 0:
        return 0
    target = size * (replicas_of(deployment) + max_surge(deployment)) / old_max
    return int(target + 0.5) - size
