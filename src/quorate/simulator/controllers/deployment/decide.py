"""Sync one Deployment (Kubernetes: pkg/controller/deployment/deployment_controller.go, sync.go).

    adopt and release ReplicaSets -> update the paused condition -> find or create the new ReplicaSet
    -> scale, roll out or recreate -> status

One sync of Kubernetes takes up to three here. In Kubernetes a status update in the middle of a sync makes the later writes
of that sync fail with a conflict, and the sync is retried. Here the sync ends after such an update.
"""

from collections.abc import Sequence

from quorate.kube import Obj, selectors
from quorate.kube.clock import Instant
from quorate.kube.owners import controller_of
from quorate.kube.pod import condition, is_terminating
from quorate.simulator.controllers.adoption import claim_objects
from quorate.simulator.controllers.deployment import (
    annotations,
    conditions,
    progress,
    recreate,
    rolling,
    scaling,
    status,
)
from quorate.simulator.controllers.deployment.amounts import is_rolling, replicas_of
from quorate.simulator.controllers.deployment.conditions import PROGRESSING, Condition, has_progress_deadline
from quorate.simulator.controllers.deployment.replicasets import (
    equal_ignoring_hash,
    find_new_replica_set,
    new_replica_set,
)
from quorate.simulator.controllers.deployment.snapshot import REPLICA_SETS, Snapshot
from quorate.simulator.runtime.plan import (
    IGNORE_NOT_FOUND,
    NOTHING,
    Action,
    ActionEvents,
    Create,
    Delete,
    Plan,
    RecordEvent,
    Ref,
    Update,
)

_PAUSED = Condition(PROGRESSING, "Unknown", progress.PAUSED_REASON, "Deployment is paused")
_RESUMED = Condition(PROGRESSING, "Unknown", progress.RESUMED_REASON, "Deployment is resumed")


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    deployment = snapshot.deployment
    if deployment["spec"].get("selector") == {}:
        return _reject_empty_selector(deployment)
    terminating = is_terminating(deployment)
    selector = selectors.selector(deployment["spec"].get("selector"))
    claims, replica_sets = claim_objects(deployment, REPLICA_SETS, snapshot.replica_sets, selector)
    if claims:
        return Plan(tuple(claims))
    new = find_new_replica_set(deployment, replica_sets)
    old = [replica_set for replica_set in replica_sets if replica_set is not new]
    if not terminating:
        plan = _update_paused_condition(deployment, now)
        if plan is not None:
            return plan
    if new is not None:
        plan = _update_new_replica_set(deployment, old, new, now)
        if plan is not None:
            return plan
    if terminating:
        return _plan([], status.write(deployment, status.counts(deployment, replica_sets, new, now)))
    if deployment["spec"].get("paused"):
        return _sync_scale(deployment, old, new, now, _cleanup(deployment, old))
    if scaling.is_scaling_event(deployment, replica_sets):
        return _sync_scale(deployment, old, new, now, [])
    if is_rolling(deployment):
        return _rollout_rolling(snapshot, old, new, now)
    return _rollout_recreate(snapshot, old, new, now)


def _reject_empty_selector(deployment: Obj) -> Plan:
    message = "This deployment is selecting all pods. A non-empty selector is required."
    old_status, generation = deployment.get("status") or {}, deployment["metadata"].get("generation", 0)
    status_update = None
    if old_status.get("observedGeneration", 0) < generation:
        status_update = Update(
            status.DEPLOYMENTS, {**deployment, "status": {**old_status, "observedGeneration": generation}}, "status"
        )
    return Plan((RecordEvent(deployment, "Warning", "SelectingAll", message),), status_update)


def _update_paused_condition(deployment: Obj, now: Instant) -> Plan | None:
    """Record a pause or resume in the Progressing condition first, so that the pause does not count as a lack of progress."""
    if not has_progress_deadline(deployment):
        return None
    old_status = deployment.get("status") or {}
    old_conditions = old_status.get("conditions") or []
    progressing = condition(deployment, PROGRESSING)
    reason = progressing.get("reason") if progressing is not None else None
    paused = bool(deployment["spec"].get("paused"))
    if reason == progress.TIMED_OUT or paused == (reason == progress.PAUSED_REASON):
        return None
    new_status = {
        **old_status,
        "conditions": conditions.set_condition(old_conditions, _PAUSED if paused else _RESUMED, now),
    }
    return _plan([], Update(status.DEPLOYMENTS, {**deployment, "status": new_status}, "status"))


def _update_new_replica_set(deployment: Obj, old: Sequence[Obj], new: Obj, now: Instant) -> Plan | None:
    """Update annotations, revision and Progressing condition before scaling; None if they are up to date."""
    existing = annotations.annotations_of(new)
    desired = annotations.new_replica_set_annotations(deployment, existing, annotations.max_revision(old) + 1)
    min_ready = deployment["spec"].get("minReadySeconds", 0)
    if desired != existing or new["spec"].get("minReadySeconds", 0) != min_ready:
        spec = {k: v for k, v in new["spec"].items() if k != "minReadySeconds"}
        if min_ready:
            spec["minReadySeconds"] = min_ready
        updated = {**new, "metadata": {**new["metadata"], "annotations": desired}, "spec": spec}
        return Plan((Update(REPLICA_SETS, updated),))
    progressing = None
    if has_progress_deadline(deployment) and condition(deployment, PROGRESSING) is None:
        message = f'Found new replica set "{new["metadata"]["name"]}"'
        progressing = Condition(PROGRESSING, "True", progress.FOUND_REASON, message)
    status_update = _status_with_revision(deployment, desired.get(annotations.REVISION, ""), progressing, now)
    return None if status_update is None else _plan([], status_update)


def _status_with_revision(deployment: Obj, revision: str, progressing: Condition | None, now: Instant) -> Update | None:
    """Return the status update that also sets the Deployment's revision annotation; None if nothing changes."""
    meta, new_status = deployment["metadata"], deployment.get("status") or {}
    if progressing is None and annotations.annotations_of(deployment).get(annotations.REVISION, "") == revision:
        return None
    if progressing is not None:
        new_status = {
            **new_status,
            "conditions": conditions.set_condition(new_status.get("conditions") or [], progressing, now),
        }
    meta = {**meta, "annotations": {**annotations.annotations_of(deployment), annotations.REVISION: revision}}
    return Update(status.DEPLOYMENTS, {**deployment, "metadata": meta, "status": new_status}, "status")


def _create_new_replica_set(snapshot: Snapshot, old: Sequence[Obj], now: Instant) -> Plan:
    """Create the new ReplicaSet. If its name is taken by another template, increase collisionCount, which changes the name."""
    deployment, name_conflict = snapshot.deployment, snapshot.name_conflict
    old_status = deployment.get("status") or {}
    new = new_replica_set(deployment, old)
    name, replicas = new["metadata"]["name"], replicas_of(new)
    if name_conflict is not None and not _is_own(deployment, name_conflict):
        new_status = {**old_status, "collisionCount": old_status.get("collisionCount", 0) + 1}
        return _plan([], Update(status.DEPLOYMENTS, {**deployment, "status": new_status}, "status"))
    created = Condition(PROGRESSING, "True", progress.CREATED_REASON, f'Created new replica set "{name}"')
    failure = f'Failed to create new replica set "{name}": {{error}}'
    not_created = Condition(PROGRESSING, "False", progress.NOT_CREATED_REASON, failure)
    deadline = has_progress_deadline(deployment)
    revision = new["metadata"]["annotations"][annotations.REVISION]
    events = ActionEvents(
        scaling.scaling_event(deployment, name, 0, replicas) if replicas > 0 else None,
        RecordEvent(deployment, "Warning", progress.NOT_CREATED_REASON, failure),
    )
    failed_status = {
        **old_status,
        "conditions": conditions.set_condition(old_status.get("conditions") or [], not_created, now),
    }
    return Plan(
        (Create(REPLICA_SETS, new, events),),
        _status_with_revision(deployment, revision, created if deadline else None, now),
        status_on_error=Update(status.DEPLOYMENTS, {**deployment, "status": failed_status}, "status")
        if deadline
        else "none",
    )


def _is_own(deployment: Obj, existing: Obj) -> bool:
    owner = controller_of(existing)
    return (
        owner is not None
        and owner["uid"] == deployment["metadata"]["uid"]
        and equal_ignoring_hash(deployment["spec"]["template"], existing["spec"]["template"])
    )


def _rollout_rolling(snapshot: Snapshot, old: Sequence[Obj], new: Obj | None, now: Instant) -> Plan:
    deployment = snapshot.deployment
    if new is None:
        return _create_new_replica_set(snapshot, old, now)
    replica_sets = [*old, new]
    actions = rolling.reconcile_new_replica_set(deployment, replica_sets, new)
    actions = actions or rolling.reconcile_old_replica_sets(deployment, old, new)
    return _sync_rollout_status(deployment, replica_sets, new, now, actions or _cleanup_if_complete(deployment, old))


def _rollout_recreate(snapshot: Snapshot, old: Sequence[Obj], new: Obj | None, now: Instant) -> Plan:
    deployment = snapshot.deployment
    replica_sets = [*old, *([new] if new is not None else [])]
    actions = recreate.scale_down_old(deployment, old)
    if actions or recreate.old_pods_running(new, old, snapshot.pods):
        return _sync_rollout_status(deployment, replica_sets, new, now, actions)
    if new is None:
        return _create_new_replica_set(snapshot, old, now)
    desired = replicas_of(deployment)
    scale_up = [] if replicas_of(new) == desired else scaling.scale_replica_set(deployment, new, desired)
    return _sync_rollout_status(deployment, replica_sets, new, now, [*scale_up, *_cleanup_if_complete(deployment, old)])


def _sync_scale(deployment: Obj, old: Sequence[Obj], new: Obj | None, now: Instant, cleanup: list[Action]) -> Plan:
    """Scale all ReplicaSets and update the status, except its Progressing condition."""
    replica_sets = [*old, *([new] if new is not None else [])]
    actions = [*scaling.scale(deployment, new, old), *cleanup]
    return _plan(actions, status.write(deployment, status.counts(deployment, replica_sets, new, now)))


def _sync_rollout_status(
    deployment: Obj, replica_sets: Sequence[Obj], new: Obj | None, now: Instant, actions: Sequence[Action]
) -> Plan:
    new_status = progress.with_rollout_conditions(
        deployment, status.counts(deployment, replica_sets, new, now), replica_sets, new, now
    )
    status_update = status.write(deployment, new_status)
    return _plan(actions, status_update, progress.requeue_at(deployment, new_status, now))


def _cleanup_if_complete(deployment: Obj, old: Sequence[Obj]) -> list[Action]:
    complete = progress.is_complete(deployment, deployment.get("status") or {})
    return _cleanup(deployment, old) if complete else []


def _cleanup(deployment: Obj, old: Sequence[Obj]) -> list[Action]:
    """Delete the oldest ReplicaSets beyond revisionHistoryLimit, if they are scaled to 0."""
    limit = deployment["spec"].get("revisionHistoryLimit", 2**31 - 1)
    if len(old) <= limit:
        return []
    candidates = sorted((replica_set for replica_set in old if not is_terminating(replica_set)), key=_by_revision)
    actions: list[Action] = []
    for replica_set in candidates[: max(0, len(candidates) - limit)]:
        meta, replica_status = replica_set["metadata"], replica_set.get("status") or {}
        empty = not replica_status.get("replicas") and replicas_of(replica_set) == 0
        if empty and meta.get("generation", 0) <= replica_status.get("observedGeneration", 0):
            actions.append(Delete(Ref.of(REPLICA_SETS, replica_set), events=IGNORE_NOT_FOUND))
    return actions


def _by_revision(replica_set: Obj) -> tuple[int, str, str]:
    meta = replica_set["metadata"]
    return annotations.revision_of(replica_set) or 0, meta.get("creationTimestamp") or "", meta["name"]


def _plan(actions: Sequence[Action], status_update: Update | None, requeue_at: Instant | None = None) -> Plan:
    if not actions and status_update is None and requeue_at is None:
        return NOTHING
    return Plan(tuple(actions), status_update, requeue_at, status_on_error="none")
