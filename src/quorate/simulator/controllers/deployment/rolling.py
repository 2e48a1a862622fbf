"""RollingUpdate: scale the new ReplicaSet up and the old ones down.

(Kubernetes: pkg/controller/deployment/rolling.go.)
"""

from collections.abc import Sequence

from quorate.kube import Obj
from quorate.simulator.controllers.deployment.amounts import (
    available_replicas_of,
    max_unavailable,
    new_replicas,
    replicas_of,
    total_replicas,
)
from quorate.simulator.controllers.deployment.replicasets import active, oldest_first
from quorate.simulator.controllers.deployment.scaling import scale_replica_set
from quorate.simulator.runtime.plan import Action


def reconcile_new_replica_set(deployment: Obj, replica_sets: Sequence[Obj], new: Obj) -> list[Action]:
    """Scale the new ReplicaSet up as far as maxSurge allows, or down if it has too many replicas."""
    desired, current = replicas_of(deployment), replicas_of(new)
    if current == desired:
        return []
    target = desired if current > desired else new_replicas(deployment, replica_sets, new)
    return [] if target == current else scale_replica_set(deployment, new, target)


def reconcile_old_replica_sets(deployment: Obj, old: Sequence[Obj], new: Obj) -> list[Action]:
    """Scale the old ReplicaSets down: first by their unavailable pods, then as far as maxUnavailable allows.

    Unavailable pods of the new ReplicaSet reduce that number, so that a broken template stops the rollout.
    """
    old = oldest_first(active(old)) if old else ()
    if not old:
        return []
    min_available = replicas_of(deployment) - max_unavailable(deployment)
    max_scaled_down = total_replicas([*old, new]) - min_available - (replicas_of(new) - available_replicas_of(new))
    if max_scaled_down <= 0:
        return []
    actions: list[Action] = []
    remaining, cleaned_up = [], 0
    for replica_set in old:
        unhealthy = min(max_scaled_down - cleaned_up, replicas_of(replica_set) - available_replicas_of(replica_set))
        if unhealthy < 0:
            # The status still counts pods that the ReplicaSet is about to delete. Scaling by it would delete too many.
            return actions
        if unhealthy > 0:
            actions += scale_replica_set(deployment, replica_set, replicas_of(replica_set) - unhealthy)
            cleaned_up += unhealthy
            replica_set = _with_replicas(replica_set, replicas_of(replica_set) - unhealthy)
        remaining.append(replica_set)
    available_surplus = sum(available_replicas_of(replica_set) for replica_set in (*remaining, new)) - min_available
    for replica_set in remaining:
        scale_down = min(replicas_of(replica_set), available_surplus)
        if scale_down > 0:
            actions += scale_replica_set(deployment, replica_set, replicas_of(replica_set) - scale_down)
            available_surplus -= scale_down
    return actions


def _with_replicas(replica_set: Obj, replicas: int) -> Obj:
    """Return the ReplicaSet after a first update in this sync, without resourceVersion, so that a second one does not conflict."""
    meta = {k: v for k, v in replica_set["metadata"].items() if k != "resourceVersion"}
    return {**replica_set, "metadata": meta, "spec": {**replica_set["spec"], "replicas": replicas}}
