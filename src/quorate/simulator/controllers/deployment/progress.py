"""Progress of a rollout: the Progressing condition, its deadline, and failures of ReplicaSets.

(Kubernetes: pkg/controller/deployment/progress.go.)
"""

from collections.abc import Sequence

from quorate.kube import Obj
from quorate.kube.clock import MILLISECOND, SECOND, Instant
from quorate.kube.conditions import find_condition
from quorate.kube.pod import condition
from quorate.kube.times import parse_time
from quorate.simulator.controllers.deployment import conditions
from quorate.simulator.controllers.deployment.amounts import replicas_of
from quorate.simulator.controllers.deployment.conditions import FAILURE, PROGRESSING, Condition, has_progress_deadline

AVAILABLE_REASON, UPDATED_REASON, TIMED_OUT = "NewReplicaSetAvailable", "ReplicaSetUpdated", "ProgressDeadlineExceeded"
CREATED_REASON, FOUND_REASON, NOT_CREATED_REASON = "NewReplicaSetCreated", "FoundNewReplicaSet", "ReplicaSetCreateError"
PAUSED_REASON, RESUMED_REASON = "DeploymentPaused", "DeploymentResumed"


def is_complete(deployment: Obj, status: Obj) -> bool:
    """Whether all replicas are updated and available, no old pods exist, and the current spec is observed."""
    desired = replicas_of(deployment)
    if (
        not status.get("availableReplicas", 0)
        == status.get("updatedReplicas", 0)
        == status.get("replicas", 0)
        == desired
    ):
        return False
    return status.get("observedGeneration", 0) >= deployment["metadata"].get("generation", 0)


def _is_progressing(old: Obj, new: Obj) -> bool:
    """Whether the new status has more updated, ready or available pods, or fewer old ones."""
    for field in ("updatedReplicas", "readyReplicas", "availableReplicas"):
        if new.get(field, 0) > old.get(field, 0):
            return True
    return _old_pods(new) < _old_pods(old)


def _old_pods(status: Obj) -> int:
    return status.get("replicas", 0) - status.get("updatedReplicas", 0)


def _timed_out(deployment: Obj, progressing: Obj | None, now: Instant) -> bool:
    if progressing is None or progressing.get("reason") == AVAILABLE_REASON:
        return False
    return progressing.get("reason") == TIMED_OUT or _deadline(deployment, progressing) < now


def _deadline(deployment: Obj, progressing: Obj) -> Instant:
    since = progressing.get("lastUpdateTime")
    return (parse_time(since) if since else 0) + deployment["spec"]["progressDeadlineSeconds"] * SECOND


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
    old_status = deployment.get("status") or {}
    old_condition = condition(deployment, PROGRESSING)
    current: list[Obj] = status["conditions"]
    all_updated = status.get("replicas", 0) == status.get("updatedReplicas", 0)
    if all_updated and old_condition is not None and old_condition.get("reason") == AVAILABLE_REASON:
        return current
    name = deployment["metadata"]["name"] if new is None else new["metadata"]["name"]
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
        failure = condition(replica_set, FAILURE)
        if failure is not None:
            return failure
    return None


def requeue_at(deployment: Obj, status: Obj, now: Instant) -> Instant | None:
    """Return when to check for a timeout of the rollout: a second after its deadline (requeueStuckDeployment).

    A complete rollout never times out.
    """
    progressing = condition(deployment, PROGRESSING)
    if not has_progress_deadline(deployment) or progressing is None:
        return None
    if is_complete(deployment, status) or progressing.get("reason") in (TIMED_OUT, AVAILABLE_REASON):
        return None
    due = _deadline(deployment, progressing)
    return due + SECOND if due - now >= SECOND else max(due, now) + MILLISECOND
