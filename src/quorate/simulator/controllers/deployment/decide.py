"""Sync one Deployment (Kubernetes: pkg/controller/deployment/deployment_controller.go, sync.go).

    adopt and release ReplicaSets -> update the paused condition -> find or create the new ReplicaSet
    -> scale, roll out or recreate -> status

One sync of Kubernetes takes up to three here. In Kubernetes a status update in the middle of a sync makes the later writes
of that sync fail with a conflict, and the sync is retried. Here the sync ends after such an update.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from quorate.kube import Obj, selectors
from quorate.kube.claims import with_annotations
from quorate.kube.clock import MILLISECOND, SECOND, Instant
from quorate.kube.objects import (
    annotations_of,
    condition_of,
    conditions_of,
    created_at,
    find_condition,
    generation_of,
    is_controlled_by,
    is_terminating,
    key_of,
    name_of,
    non_empty,
    status_of,
    uid_of,
    unconditional,
    with_metadata,
    without,
)
from quorate.kube.pod import is_finished
from quorate.kube.ports import Reader
from quorate.kube.times import parse_time
from quorate.simulator.controllers.adoption import claim_objects, orphan_namespace, owner_keys, owner_of, selector_of
from quorate.simulator.controllers.deployment import replicasets as annotations
from quorate.simulator.controllers.deployment import replicasets as conditions
from quorate.simulator.controllers.deployment.replicasets import (
    AVAILABLE,
    FAILURE,
    PROGRESSING,
    REVISION,
    Condition,
    active,
    available_replicas_of,
    equal_ignoring_hash,
    find_active_or_latest,
    find_new_replica_set,
    has_progress_deadline,
    is_rolling,
    is_saturated,
    max_surge,
    max_unavailable,
    new_replica_set,
    new_replica_set_name,
    new_replicas,
    oldest_first,
    proportion,
    replicas_of,
    revision_of,
    set_condition,
    total_replicas,
)
from quorate.simulator.runtime.controller import (
    IGNORE_NOT_FOUND,
    NOTHING,
    Action,
    ActionEvents,
    Create,
    Delete,
    Index,
    Key,
    Plan,
    RecordEvent,
    Ref,
    Update,
    Watch,
    normal,
    own_key,
    update_status,
    warning,
)

# A Deployment's status, summed up from its ReplicaSets (Kubernetes: pkg/controller/deployment/sync.go, progress.go).

DEPLOYMENTS = "deployments.apps"
_AVAILABLE = Condition(AVAILABLE, "True", "MinimumReplicasAvailable", "Deployment has minimum availability.")
_UNAVAILABLE = Condition(
    AVAILABLE, "False", "MinimumReplicasUnavailable", "Deployment does not have minimum availability."
)


def counts(deployment: Obj, replica_sets: Sequence[Obj], new: Obj | None, now: Instant) -> Obj:
    """Return the status for these ReplicaSets. Of the conditions only Available is updated.

    unavailableReplicas is relative to spec.replicas of the ReplicaSets, not of the Deployment: during Recreate, when all
    are scaled to 0, it is 0.
    """
    old_status = status_of(deployment)
    replicas, ready, available = (
        sum(status_of(replica_set).get(field, 0) for replica_set in replica_sets)
        for field in ("replicas", "readyReplicas", "availableReplicas")
    )
    status: Obj = {"observedGeneration": generation_of(deployment)} | non_empty(
        replicas=replicas,
        updatedReplicas=status_of(new or {}).get("replicas"),
        readyReplicas=ready,
        availableReplicas=available,
        unavailableReplicas=max(0, total_replicas(replica_sets) - available),
    )
    terminating = _terminating(replica_sets)
    if terminating is not None:
        status["terminatingReplicas"] = terminating
    if old_status.get("collisionCount") is not None:
        status["collisionCount"] = old_status["collisionCount"]
    is_available = available >= replicas_of(deployment) - max_unavailable(deployment)
    status["conditions"] = set_condition(
        old_status.get("conditions") or [], _AVAILABLE if is_available else _UNAVAILABLE, now
    )
    return status


def _terminating(replica_sets: Sequence[Obj]) -> int | None:
    """Return the sum of terminatingReplicas; None if an observed ReplicaSet does not report them."""
    total = 0
    for replica_set in replica_sets:
        status = status_of(replica_set)
        terminating = status.get("terminatingReplicas")
        if terminating is None and status.get("observedGeneration", 0):
            return None
        total += terminating or 0
    return total


def write(deployment: Obj, status: Obj) -> Update | None:
    """Return the status update; None if nothing changes."""
    old_status = {**status_of(deployment)}
    if not old_status.get("conditions"):
        old_status["conditions"] = []
    if old_status == status:
        return None
    if not status["conditions"]:
        status = without(status, "conditions")
    return update_status(DEPLOYMENTS, deployment, status)


# The snapshot of one Deployment, its ReplicaSets, and for Recreate their pods.

REPLICA_SETS, PODS = "replicasets.apps", "pods"
ORPHANS = "deployment-orphan-replicasets"


class Snapshot(NamedTuple):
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
    uid = uid_of(deployment)
    replica_sets = [*reader.indexed(REPLICA_SETS, "owner", uid), *reader.indexed(REPLICA_SETS, ORPHANS, namespace)]
    pods: dict[str, Sequence[Obj]] = {}
    if not is_rolling(deployment):
        pods = {uid_of(replica_set): reader.indexed(PODS, "owner", uid_of(replica_set)) for replica_set in replica_sets}
    name_conflict = reader.get(REPLICA_SETS, namespace, new_replica_set_name(deployment)[0])
    return Snapshot(deployment, replica_sets, pods, name_conflict)


# Progress of a rollout: the Progressing condition, its deadline, and failures of ReplicaSets.
#
# (Kubernetes: pkg/controller/deployment/progress.go.)

AVAILABLE_REASON, UPDATED_REASON, TIMED_OUT = "NewReplicaSetAvailable", "ReplicaSetUpdated", "ProgressDeadlineExceeded"
CREATED_REASON, FOUND_REASON, NOT_CREATED_REASON = "NewReplicaSetCreated", "FoundNewReplicaSet", "ReplicaSetCreateError"
PAUSED_REASON, RESUMED_REASON = "DeploymentPaused", "DeploymentResumed"


def is_complete(deployment: Obj, status: Obj) -> bool:
    """Whether all replicas are updated and available, no old pods exist, and the current spec is observed."""
    desired = replicas_of(deployment)
    counted = (status.get(field, 0) for field in ("availableReplicas", "updatedReplicas", "replicas"))
    return all(count == desired for count in counted) and status.get("observedGeneration", 0) >= deployment[
        "metadata"
    ].get("generation", 0)


def _is_progressing(old: Obj, new: Obj) -> bool:
    """Whether the new status has more updated, ready or available pods, or fewer old ones."""
    for field in ("updatedReplicas", "readyReplicas", "availableReplicas"):
        if new.get(field, 0) > old.get(field, 0):
            return True
    return _old_pods(new) < _old_pods(old)


def _old_pods(status: Obj) -> int:
    return int(status.get("replicas", 0) - status.get("updatedReplicas", 0))


def _timed_out(deployment: Obj, progressing: Obj | None, now: Instant) -> bool:
    if progressing is None or progressing.get("reason") == AVAILABLE_REASON:
        return False
    return progressing.get("reason") == TIMED_OUT or _deadline(deployment, progressing) < now


def _deadline(deployment: Obj, progressing: Obj) -> Instant:
    since = progressing.get("lastUpdateTime")
    return int((parse_time(since) if since else 0) + deployment["spec"]["progressDeadlineSeconds"] * SECOND)


def with_rollout_conditions(
    deployment: Obj, status: Obj, replica_sets: Sequence[Obj], new: Obj | None, now: Instant
) -> Obj:
    """Return the status with updated Progressing and ReplicaFailure conditions (syncRolloutStatus)."""
    updated = status["conditions"]
    if not has_progress_deadline(deployment):
        updated = conditions.remove_condition(updated, PROGRESSING)
    else:
        updated = _progressing_conditions(deployment, status, new, now)
    failure = _replica_set_failure(replica_sets, new)
    if failure is None:
        updated = conditions.remove_condition(updated, FAILURE)
    else:
        since = failure.get("lastTransitionTime")
        new_failure = Condition(FAILURE, failure["status"], failure.get("reason", ""), failure.get("message", ""))
        updated = conditions.set_condition(updated, new_failure, parse_time(since) if since else 0)
    return {**status, "conditions": updated}


def _progressing_conditions(deployment: Obj, status: Obj, new: Obj | None, now: Instant) -> list[Obj]:
    """Update the Progressing condition. After a complete rollout, changes of pods no longer affect it."""
    old_status = status_of(deployment)
    old_condition = condition_of(deployment, PROGRESSING)
    current: list[Obj] = status["conditions"]
    all_updated = status.get("replicas", 0) == status.get("updatedReplicas", 0)
    if all_updated and old_condition is not None and old_condition.get("reason") == AVAILABLE_REASON:
        return current
    name = name_of(deployment) if new is None else name_of(new)
    subject = f'{"Deployment" if new is None else "ReplicaSet"} "{name}"'
    if is_complete(deployment, status):
        complete = Condition(PROGRESSING, "True", AVAILABLE_REASON, f"{subject} has successfully progressed.")
        return conditions.set_condition(current, complete, now)
    if _is_progressing(old_status, status):
        progressing = Condition(PROGRESSING, "True", UPDATED_REASON, f"{subject} is progressing.")
        return conditions.replace_condition(current, old_condition, progressing, now)
    if _timed_out(deployment, find_condition(current, PROGRESSING), now):
        timed_out = Condition(PROGRESSING, "False", TIMED_OUT, f"{subject} has timed out progressing.")
        return conditions.set_condition(current, timed_out, now)
    return current


def _replica_set_failure(replica_sets: Sequence[Obj], new: Obj | None) -> Obj | None:
    """Return the ReplicaFailure condition of the new ReplicaSet, or else of any."""
    for replica_set in ([new] if new is not None else []) + list(replica_sets):
        failure = condition_of(replica_set, FAILURE)
        if failure is not None:
            return failure
    return None


def requeue_at(deployment: Obj, status: Obj, now: Instant) -> Instant | None:
    """Return when to check for a timeout of the rollout: a second after its deadline (requeueStuckDeployment).

    A complete rollout never times out.
    """
    progressing = condition_of(deployment, PROGRESSING)
    if not has_progress_deadline(deployment) or progressing is None:
        return None
    if is_complete(deployment, status) or progressing.get("reason") in (TIMED_OUT, AVAILABLE_REASON):
        return None
    due = _deadline(deployment, progressing)
    return due + SECOND if due - now >= SECOND else max(due, now) + MILLISECOND


# Scale ReplicaSets: one update and one event on the Deployment for each.


def scaling_event(deployment: Obj, name: str, old: int, new: int, direction: str = "") -> RecordEvent:
    direction = direction or ("up" if old < new else "down")
    message = f"Scaled {direction} replica set {name} from {old} to {new}"
    return normal(deployment, "ScalingReplicaSet", message)


def scale_replica_set(deployment: Obj, replica_set: Obj, replicas: int, direction: str = "") -> list[Action]:
    """Update spec.replicas and the replicas annotations of a ReplicaSet; [] if nothing changes."""
    desired, old = replicas_of(deployment), replicas_of(replica_set)
    size_annotations = annotations.replicas_annotations(desired, desired + max_surge(deployment))
    existing = annotations_of(replica_set)
    if old == replicas and all(existing.get(k) == v for k, v in size_annotations.items()):
        return []
    meta = {**replica_set["metadata"], "annotations": {**existing, **size_annotations}}
    updated = {**replica_set, "metadata": meta, "spec": {**replica_set["spec"], "replicas": replicas}}
    events = ActionEvents(
        scaling_event(deployment, meta["name"], old, replicas, direction) if old != replicas else None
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
        return scale_down_old(deployment, old)
    if not is_rolling(deployment):
        return []
    replica_sets = active([*old, new])
    to_add = (desired + max_surge(deployment) if desired > 0 else 0) - total_replicas(replica_sets)
    sizes, replica_sets = _proportional_sizes(deployment, replica_sets, to_add)
    direction = "up" if to_add > 0 else "down"
    return [
        action
        for replica_set in replica_sets
        for action in scale_replica_set(deployment, replica_set, sizes[name_of(replica_set)], direction)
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
        sizes[name_of(replica_set)] = replicas_of(replica_set) + change
        added_so_far += change
    if to_add and ordered:
        first = name_of(ordered[0])
        sizes[first] = max(0, sizes[first] + to_add - added_so_far)
    return sizes, ordered


# Recreate: delete all old pods before creating new ones (Kubernetes: deployment/recreate.go).


def old_pods_running(new: Obj | None, old: Sequence[Obj], pods: Mapping[str, Sequence[Obj]]) -> bool:
    """Whether an old pod still exists. Terminating pods count, finished ones do not."""
    if any(status_of(replica_set).get("replicas", 0) > 0 for replica_set in old):
        return True
    new_uid = uid_of(new) if new is not None else None
    return any(not is_finished(pod) for uid, owned in pods.items() if uid != new_uid for pod in owned)


def scale_down_old(deployment: Obj, old: Sequence[Obj]) -> list[Action]:
    return [action for replica_set in active(old) for action in scale_replica_set(deployment, replica_set, 0)]


# RollingUpdate: scale the new ReplicaSet up and the old ones down.
#
# (Kubernetes: pkg/controller/deployment/rolling.go.)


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
            spec = {**replica_set["spec"], "replicas": replicas_of(replica_set) - unhealthy}
            replica_set = {**unconditional(replica_set), "spec": spec}
        remaining.append(replica_set)
    available_surplus = sum(available_replicas_of(replica_set) for replica_set in (*remaining, new)) - min_available
    for replica_set in remaining:
        scale_down = min(replicas_of(replica_set), available_surplus)
        if scale_down > 0:
            actions += scale_replica_set(deployment, replica_set, replicas_of(replica_set) - scale_down)
            available_surplus -= scale_down
    return actions


_PAUSED = Condition(PROGRESSING, "Unknown", PAUSED_REASON, "Deployment is paused")
_RESUMED = Condition(PROGRESSING, "Unknown", RESUMED_REASON, "Deployment is resumed")


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    deployment = snapshot.deployment
    if deployment["spec"].get("selector") == {}:
        return _reject_empty_selector(deployment)
    terminating = is_terminating(deployment)
    selector = selector_of(deployment)
    claims, replica_sets = claim_objects(deployment, REPLICA_SETS, snapshot.replica_sets, selector)
    if claims:
        return Plan(tuple(claims))
    new = find_new_replica_set(deployment, replica_sets)
    old = [replica_set for replica_set in replica_sets if replica_set is not new]
    if not terminating and (plan := _update_paused_condition(deployment, now)):
        return plan
    if new is not None and (plan := _update_new_replica_set(deployment, old, new, now)):
        return plan
    if terminating:
        return _plan([], write(deployment, counts(deployment, replica_sets, new, now)))
    if deployment["spec"].get("paused"):
        return _sync_scale(deployment, old, new, now, _cleanup(deployment, old))
    if is_scaling_event(deployment, replica_sets):
        return _sync_scale(deployment, old, new, now, [])
    if is_rolling(deployment):
        return _rollout_rolling(snapshot, old, new, now)
    return _rollout_recreate(snapshot, old, new, now)


def _reject_empty_selector(deployment: Obj) -> Plan:
    message = "This deployment is selecting all pods. A non-empty selector is required."
    old_status, generation = status_of(deployment), generation_of(deployment)
    status_update = None
    if old_status.get("observedGeneration", 0) < generation:
        status_update = update_status(DEPLOYMENTS, deployment, {**old_status, "observedGeneration": generation})
    return Plan((warning(deployment, "SelectingAll", message),), status_update)


def _update_paused_condition(deployment: Obj, now: Instant) -> Plan | None:
    """Record a pause or resume in the Progressing condition first, so that the pause does not count as a lack of progress."""
    if not has_progress_deadline(deployment):
        return None
    progressing = condition_of(deployment, PROGRESSING)
    reason = progressing.get("reason") if progressing is not None else None
    paused = bool(deployment["spec"].get("paused"))
    if reason == TIMED_OUT or paused == (reason == PAUSED_REASON):
        return None
    return _plan([], _set_condition(deployment, _PAUSED if paused else _RESUMED, now))


def _set_condition(deployment: Obj, new: Condition, now: Instant) -> Update:
    updated = set_condition(conditions_of(deployment), new, now)
    return update_status(DEPLOYMENTS, deployment, {**status_of(deployment), "conditions": updated})


def _update_new_replica_set(deployment: Obj, old: Sequence[Obj], new: Obj, now: Instant) -> Plan | None:
    """Update annotations, revision and Progressing condition before scaling; None if they are up to date."""
    existing = annotations_of(new)
    desired = annotations.new_replica_set_annotations(deployment, existing, annotations.max_revision(old) + 1)
    min_ready = deployment["spec"].get("minReadySeconds", 0)
    if desired != existing or new["spec"].get("minReadySeconds", 0) != min_ready:
        spec = without(new["spec"], "minReadySeconds") | non_empty(minReadySeconds=min_ready)
        updated = {**with_metadata(new, annotations=desired), "spec": spec}
        return Plan((Update(REPLICA_SETS, updated),))
    progressing = None
    if has_progress_deadline(deployment) and condition_of(deployment, PROGRESSING) is None:
        message = f'Found new replica set "{name_of(new)}"'
        progressing = Condition(PROGRESSING, "True", FOUND_REASON, message)
    status_update = _status_with_revision(deployment, desired.get(annotations.REVISION, ""), progressing, now)
    return None if status_update is None else _plan([], status_update)


def _status_with_revision(deployment: Obj, revision: str, progressing: Condition | None, now: Instant) -> Update | None:
    """Return the status update that also sets the Deployment's revision annotation; None if nothing changes."""
    if progressing is None and annotations_of(deployment).get(REVISION, "") == revision:
        return None
    deployment = with_annotations(deployment, {REVISION: revision})
    return (
        _set_condition(deployment, progressing, now)
        if progressing
        else update_status(DEPLOYMENTS, deployment, status_of(deployment))
    )


def _create_new_replica_set(snapshot: Snapshot, old: Sequence[Obj], now: Instant) -> Plan:
    """Create the new ReplicaSet. If its name is taken by another template, increase collisionCount, which changes the name."""
    deployment, name_conflict = snapshot.deployment, snapshot.name_conflict
    old_status = status_of(deployment)
    new = new_replica_set(deployment, old)
    name, replicas = name_of(new), replicas_of(new)
    if name_conflict is not None and not _is_own(deployment, name_conflict):
        new_status = {**old_status, "collisionCount": old_status.get("collisionCount", 0) + 1}
        return _plan([], update_status(DEPLOYMENTS, deployment, new_status))
    created = Condition(PROGRESSING, "True", CREATED_REASON, f'Created new replica set "{name}"')
    failure = f'Failed to create new replica set "{name}": {{error}}'
    not_created = Condition(PROGRESSING, "False", NOT_CREATED_REASON, failure)
    deadline = has_progress_deadline(deployment)
    revision = new["metadata"]["annotations"][annotations.REVISION]
    events = ActionEvents(
        scaling_event(deployment, name, 0, replicas) if replicas > 0 else None,
        warning(deployment, NOT_CREATED_REASON, failure),
    )

    return Plan(
        (Create(REPLICA_SETS, new, events),),
        _status_with_revision(deployment, revision, created if deadline else None, now),
        status_on_error=_set_condition(deployment, not_created, now) if deadline else "none",
    )


def _is_own(deployment: Obj, existing: Obj) -> bool:
    return is_controlled_by(existing, deployment) and equal_ignoring_hash(
        deployment["spec"]["template"], existing["spec"]["template"]
    )


def _rollout_rolling(snapshot: Snapshot, old: Sequence[Obj], new: Obj | None, now: Instant) -> Plan:
    deployment = snapshot.deployment
    if new is None:
        return _create_new_replica_set(snapshot, old, now)
    replica_sets = [*old, new]
    actions = reconcile_new_replica_set(deployment, replica_sets, new)
    actions = actions or reconcile_old_replica_sets(deployment, old, new)
    return _sync_rollout_status(deployment, replica_sets, new, now, actions or _cleanup_if_complete(deployment, old))


def _rollout_recreate(snapshot: Snapshot, old: Sequence[Obj], new: Obj | None, now: Instant) -> Plan:
    deployment = snapshot.deployment
    replica_sets = [*old, *([new] if new is not None else [])]
    actions = scale_down_old(deployment, old)
    if actions or old_pods_running(new, old, snapshot.pods):
        return _sync_rollout_status(deployment, replica_sets, new, now, actions)
    if new is None:
        return _create_new_replica_set(snapshot, old, now)
    desired = replicas_of(deployment)
    scale_up = [] if replicas_of(new) == desired else scale_replica_set(deployment, new, desired)
    return _sync_rollout_status(deployment, replica_sets, new, now, [*scale_up, *_cleanup_if_complete(deployment, old)])


def _sync_scale(deployment: Obj, old: Sequence[Obj], new: Obj | None, now: Instant, cleanup: list[Action]) -> Plan:
    """Scale all ReplicaSets and update the status, except its Progressing condition."""
    replica_sets = [*old, *([new] if new is not None else [])]
    actions = [*scale(deployment, new, old), *cleanup]
    return _plan(actions, write(deployment, counts(deployment, replica_sets, new, now)))


def _sync_rollout_status(
    deployment: Obj, replica_sets: Sequence[Obj], new: Obj | None, now: Instant, actions: Sequence[Action]
) -> Plan:
    new_status = with_rollout_conditions(deployment, counts(deployment, replica_sets, new, now), replica_sets, new, now)
    status_update = write(deployment, new_status)
    return _plan(actions, status_update, requeue_at(deployment, new_status, now))


def _cleanup_if_complete(deployment: Obj, old: Sequence[Obj]) -> list[Action]:
    complete = is_complete(deployment, status_of(deployment))
    return _cleanup(deployment, old) if complete else []


def _cleanup(deployment: Obj, old: Sequence[Obj]) -> list[Action]:
    """Delete the oldest ReplicaSets beyond revisionHistoryLimit, if they are scaled to 0."""
    limit = deployment["spec"].get("revisionHistoryLimit", 2**31 - 1)
    if len(old) <= limit:
        return []
    candidates = sorted((replica_set for replica_set in old if not is_terminating(replica_set)), key=_by_revision)
    actions: list[Action] = []
    for replica_set in candidates[: max(0, len(candidates) - limit)]:
        meta, replica_status = replica_set["metadata"], status_of(replica_set)
        empty = not replica_status.get("replicas") and replicas_of(replica_set) == 0
        if empty and meta.get("generation", 0) <= replica_status.get("observedGeneration", 0):
            actions.append(Delete(Ref.of(REPLICA_SETS, replica_set), events=IGNORE_NOT_FOUND))
    return actions


def _by_revision(replica_set: Obj) -> tuple[int, str, str]:
    return revision_of(replica_set) or 0, created_at(replica_set), name_of(replica_set)


def _plan(actions: Sequence[Action], status_update: Update | None, requeue_at: Instant | None = None) -> Plan:
    if not actions and status_update is None and requeue_at is None:
        return NOTHING
    return Plan(tuple(actions), status_update, requeue_at, status_on_error="none")


# Watches of the Deployment controller: Deployments, ReplicaSets, and for Recreate the deletion of old pods.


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
    replica_sets = reader.indexed(REPLICA_SETS, "owner", uid_of(owner))
    left = any(reader.indexed(PODS, "owner", uid_of(other)) for other in replica_sets)
    return () if left else (key_of(owner),)


WATCHES = (
    Watch(DEPLOYMENTS, own_key),
    Watch(REPLICA_SETS, owner_keys(DEPLOYMENTS, "Deployment", _selecting_deployments)),
    Watch(PODS, of_pod),
)
