"""Delete a namespace: first its pods, then all other objects, then its finalizer (Kubernetes: pkg/controller/namespace).

The controller watches only namespaces. It waits after a change, since requests in flight may still create objects. While
objects remain, it retries when they should be deleted.
"""

from quorate.kube import Obj
from quorate.kube.clock import MILLISECOND, SECOND, Duration, Instant
from quorate.kube.pod import is_finished
from quorate.kube.times import parse_time
from quorate.simulator.controllers.namespace.contents import ResourceObjects
from quorate.simulator.controllers.namespace.snapshot import FINALIZER, Memory, Snapshot
from quorate.simulator.controllers.namespace.status import status
from quorate.simulator.runtime.plan import IGNORE_NOT_FOUND, Action, Delete, Plan, Ref, Update

DELETION_GRACE_PERIOD = 5 * SECOND
"""Delay between a change of the namespace and the deletion of its objects (namespaceDeletionGracePeriod)."""
RECHECK_DELAY = 50 * MILLISECOND
"""Delay between the deletion requests and the check for remaining objects."""
FINALIZER_ESTIMATE = 15 * SECOND
"""Expected duration of finalizers (finalizerEstimateSeconds)."""
DEFAULT_RETRY_DELAY = 5 * SECOND
"""Retry delay for objects that should have been deleted already."""
DISCOVERY_RETRY_DELAY = 60 * SECOND
"""Retry delay while an API cannot be searched for objects: the longest of the controller's rate limiter."""


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    version = snapshot.namespace["metadata"]["resourceVersion"]
    memory = snapshot.memory
    due = memory.due if memory is not None else None
    if memory is None or memory.version != version:
        due = min(now + DELETION_GRACE_PERIOD, now + DELETION_GRACE_PERIOD if due is None else due)
    assert due is not None
    if now < due:
        return Plan(requeue_at=due, memory=Memory(version, due))
    remaining = _pods_first(snapshot.contents)
    deletion_requested = memory is not None and memory.deletion_requested
    to_delete = [(g.resource, o) for g in remaining for o in g.objects if not o["metadata"].get("deletionTimestamp")]
    if to_delete and not deletion_requested:
        requeue_at = now + RECHECK_DELAY
        return Plan(
            _delete_actions(to_delete),
            requeue_at=requeue_at,
            memory=Memory(version, requeue_at, True),
            on_error="continue",
        )
    if remaining:
        requeue_at = now + _retry_delay(remaining, snapshot.namespace, now)
        actions = (*_delete_actions(to_delete), *_update_status(snapshot, remaining, now))
        return Plan(actions, requeue_at=requeue_at, memory=Memory(version, requeue_at), on_error="continue")
    if snapshot.stale_versions:
        requeue_at = now + DISCOVERY_RETRY_DELAY
        return Plan(_update_status(snapshot, (), now), requeue_at=requeue_at, memory=Memory(version, requeue_at))
    return Plan((*_update_status(snapshot, (), now), _remove_finalizer(snapshot.namespace)))


def _pods_first(contents: tuple[ResourceObjects, ...]) -> tuple[ResourceObjects, ...]:
    """Return only the pods while there are any: they may need other objects until they stop (OrderedNamespaceDeletion)."""
    pods = tuple(group for group in contents if group.resource == "pods")
    return pods or contents


def _delete_actions(to_delete: list[tuple[str, Obj]]) -> tuple[Action, ...]:
    return tuple(
        Delete(Ref.of(resource, obj), uid=obj["metadata"]["uid"], propagation="Background", events=IGNORE_NOT_FOUND)
        for resource, obj in to_delete
    )


def _retry_delay(remaining: tuple[ResourceObjects, ...], namespace: Obj, now: Instant) -> Duration:
    """Return the retry delay: half of the estimated deletion time, plus a second."""
    estimate: Duration = 0
    if remaining[0].resource == "pods":
        grace_periods = [
            pod["spec"].get("terminationGracePeriodSeconds") or 0
            for pod in remaining[0].objects
            if not is_finished(pod)
        ]
        estimate = max(grace_periods, default=0) * SECOND
        if now - parse_time(namespace["metadata"]["deletionTimestamp"]) >= estimate:
            estimate = 0
    if not estimate and any(obj["metadata"].get("finalizers") for group in remaining for obj in group.objects):
        estimate = FINALIZER_ESTIMATE
    return estimate // 2 + SECOND if estimate else DEFAULT_RETRY_DELAY


def _update_status(snapshot: Snapshot, remaining: tuple[ResourceObjects, ...], now: Instant) -> tuple[Action, ...]:
    namespace = snapshot.namespace
    new = status(namespace, remaining, now, snapshot.stale_versions)
    if new is namespace.get("status"):
        return ()
    return (Update("namespaces", {**namespace, "status": new}, "status"),)


def _remove_finalizer(namespace: Obj) -> Update:
    """Remove the finalizer. The request has no resourceVersion, since the status update before it changes that."""
    meta = {k: v for k, v in namespace["metadata"].items() if k != "resourceVersion"}
    spec = namespace.get("spec") or {}
    finalizers = [name for name in spec.get("finalizers") or () if name != FINALIZER]
    return Update(
        "namespaces",
        {**namespace, "metadata": meta, "spec": {**spec, "finalizers": finalizers}},
        "finalize",
        IGNORE_NOT_FOUND,
    )
