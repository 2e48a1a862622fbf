"""Scale ReplicaSets: one update and one event on the Deployment for each."""

from collections.abc import Mapping, Sequence

from quorate.kube import Obj
from quorate.simulator.controllers.deployment import annotations
from quorate.simulator.controllers.deployment.amounts import (
    is_rolling,
    max_surge,
    proportion,
    replicas_of,
    total_replicas,
)
from quorate.simulator.controllers.deployment.replicasets import (
    active,
    find_active_or_latest,
    is_saturated,
    oldest_first,
)
from quorate.simulator.runtime.plan import Action, ActionEvents, RecordEvent, Update

REPLICA_SETS = "replicasets.apps"


def scaling_event(deployment: Obj, name: str, old: int, new: int, direction: str = "") -> RecordEvent:
    direction = direction or ("up" if old < new else "down")
    message = f"Scaled {direction} replica set {name} from {old} to {new}"
    return RecordEvent(deployment, "Normal", "ScalingReplicaSet", message)


def scale_replica_set(deployment: Obj, replica_set: Obj, replicas: int, direction: str = "") -> list[Action]:
    """Update spec.replicas and the replicas annotations of a ReplicaSet; [] if nothing changes."""
    desired, old = replicas_of(deployment), replicas_of(replica_set)
    size_annotations = annotations.replicas_annotations(desired, desired + max_surge(deployment))
    existing = annotations.annotations_of(replica_set)
    if old == replicas and all(existing.get(k) == v for k, v in size_annotations.items()):
        return []
    meta = {**replica_set["metadata"], "annotations": {**existing, **size_annotations}}
    updated = {**replica_set, "metadata": meta, "spec": {**replica_set["spec"], "replicas": replicas}}
    events = (
        ActionEvents(scaling_event(deployment, meta["name"], old, replicas, direction))
        if old != replicas
        else ActionEvents()
    )
    return [Update(REPLICA_SETS, updated, events=events)]


def is_scaling_event(deployment: Obj, replica_sets: Sequence[Obj]) -> bool:
    """Whether spec.replicas of the Deployment changed since its ReplicaSets were last scaled."""
    desired = replicas_of(deployment)
    return any(
        annotations.desired_replicas_of(replica_set) not in (None, desired) for replica_set in active(replica_sets)
    )


def scale(deployment: Obj, new: Obj | None, old: Sequence[Obj]) -> list[Action]:
    """Scale the Deployment. During a rollout all its ReplicaSets are scaled proportionally.

    So a broken new template gets only its proportion of the new pods.
    """
    desired = replicas_of(deployment)
    only = find_active_or_latest(new, old)
    if only is not None:
        return [] if replicas_of(only) == desired else scale_replica_set(deployment, only, desired)
    if is_saturated(deployment, new):
        return [action for replica_set in active(old) for action in scale_replica_set(deployment, replica_set, 0)]
    if not is_rolling(deployment):
        return []
    replica_sets = active([*old, new])
    to_add = (desired + max_surge(deployment) if desired > 0 else 0) - total_replicas(replica_sets)
    sizes, replica_sets = _proportional_sizes(deployment, replica_sets, to_add)
    direction = "up" if to_add > 0 else "down"
    return [
        action
        for replica_set in replica_sets
        for action in scale_replica_set(deployment, replica_set, sizes[replica_set["metadata"]["name"]], direction)
    ]


def _proportional_sizes(
    deployment: Obj, replica_sets: Sequence[Obj], to_add: int
) -> tuple[Mapping[str, int], list[Obj]]:
    """Return (name -> new replicas, ReplicaSets with the largest first). The largest also gets the rounding remainder.

    Of equally large ones the newest is first when scaling up, the oldest when scaling down.
    """
    ordered = oldest_first(replica_sets)
    if to_add > 0:
        ordered.reverse()
    if to_add:
        ordered.sort(key=replicas_of, reverse=True)
    sizes, added_so_far = {}, 0
    for replica_set in ordered:
        change = proportion(deployment, replica_set, to_add, added_so_far)
        sizes[replica_set["metadata"]["name"]] = replicas_of(replica_set) + change
        added_so_far += change
    if to_add and ordered:
        first = ordered[0]["metadata"]["name"]
        sizes[first] = max(0, sizes[first] + to_add - added_so_far)
    return sizes, ordered
