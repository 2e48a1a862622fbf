"""Deletion of namespaces (Kubernetes: pkg/controller/namespace)."""

from collections import Counter
from functools import lru_cache
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.api_resources import API_SERVICES, built_in_resources, stale_versions
from quorate.kube.clock import MILLISECOND, SECOND, Duration, Instant
from quorate.kube.objects import finalizers_of, is_terminating, new_condition, spec_of, status_of, unconditional
from quorate.kube.pod import is_finished
from quorate.kube.ports import Reader
from quorate.kube.times import parse_time
from quorate.simulator.controllers.resources import CRDS
from quorate.simulator.runtime.controller import (
    IGNORE_NOT_FOUND,
    Action,
    Controller,
    Key,
    Plan,
    Update,
    Watch,
    delete_object,
    own_key,
    update_status,
)

# List all objects in a namespace, including custom resources.


class ResourceObjects(NamedTuple):
    """The objects of one resource. `display_name`: its name in conditions, e.g. "configmaps." or "jobs.batch"."""

    resource: str
    display_name: str
    objects: tuple[Obj, ...]


@lru_cache(maxsize=1)
def _built_in() -> tuple[tuple[str, str], ...]:
    names = {
        k.group_resource: f"{k.plural}.{k.group}"
        for k in built_in_resources()
        if k.namespaced and k.stored and not k.stored_as
    }
    return tuple(names.items())


def namespace_contents(reader: Reader, namespace: str) -> tuple[ResourceObjects, ...]:
    """Return the resources that have objects in the namespace."""
    kinds = list(_built_in())
    for definition in reader.list(CRDS):
        spec = spec_of(definition)
        if spec.get("scope") == "Namespaced":
            name = f"{spec['names']['plural']}.{spec['group']}"
            kinds.append((name, name))
    groups = (
        ResourceObjects(resource, display_name, tuple(reader.list(resource, namespace)))
        for resource, display_name in kinds
    )
    return tuple(group for group in groups if group.objects)


# The snapshot of a terminating namespace and its contents.

FINALIZER = "kubernetes"


class Memory(NamedTuple):
    """version             resourceVersion of the namespace at the last sync
    due                 when to process the contents
    deletion_requested  whether the last sync requested the deletion of the contents
    """

    version: str
    due: Instant
    deletion_requested: bool = False


class Snapshot(NamedTuple):
    namespace: Obj
    contents: tuple[ResourceObjects, ...]
    memory: Memory | None
    stale_versions: tuple[str, ...] = ()
    """API versions whose server does not answer: the namespace may have objects there."""


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    namespace = reader.get("namespaces", "", key[1])
    if namespace is None or not is_terminating(namespace):
        return None
    if FINALIZER not in (spec_of(namespace).get("finalizers") or ()):
        return None
    return Snapshot(namespace, namespace_contents(reader, key[1]), memory, stale_versions(reader.list(API_SERVICES)))


# The conditions of a terminating namespace (Kubernetes: pkg/controller/namespace/deletion/status_condition_utils).

_REMOVED = ("False", "ContentRemoved", "All content successfully removed")
_NO_FAILURE: dict[str, tuple[str, str, str]] = {
    "NamespaceDeletionDiscoveryFailure": ("False", "ResourcesDiscovered", "All resources successfully discovered"),
    "NamespaceDeletionGroupVersionParsingFailure": (
        "False",
        "ParsedGroupVersions",
        "All legacy kube types successfully parsed",
    ),
    "NamespaceDeletionContentFailure": (
        "False",
        "ContentDeleted",
        "All content successfully deleted, may be waiting on finalization",
    ),
    "NamespaceContentRemaining": _REMOVED,
    "NamespaceFinalizersRemaining": _REMOVED,
}
"""(status, reason, message) of each condition if nothing prevents the deletion."""


def status(
    namespace: Obj, remaining: tuple[ResourceObjects, ...], now: Instant, stale_versions: tuple[str, ...] = ()
) -> Obj:
    """Return the status for the remaining contents; the same object as before if nothing changes."""
    old: Obj = status_of(namespace)
    new = {**_NO_FAILURE, **_discovery_failure(stale_versions), **_remaining(remaining)}
    old_conditions = {c["type"]: c for c in old.get("conditions") or ()}
    conditions = [
        new_condition(kind, value, now, old_conditions.get(kind), reason=reason, message=message)
        for kind, (value, reason, message) in new.items()
    ]
    others = [c for kind, c in old_conditions.items() if kind not in new]
    unchanged = conditions == [old_conditions[kind] for kind in new if kind in old_conditions]
    if unchanged and old.get("phase") == "Terminating":
        return old
    return {**old, "phase": "Terminating", "conditions": [*others, *conditions]}


def _discovery_failure(stale_versions: tuple[str, ...]) -> dict[str, tuple[str, str, str]]:
    """Return the condition with the error of client-go's discovery (ErrGroupDiscoveryFailed)."""
    if not stale_versions:
        return {}
    errors = ", ".join(f"{version}: stale GroupVersion discovery: {version}" for version in stale_versions)
    message = (
        f"Discovery failed for some groups, {len(stale_versions)} failing: "
        f"unable to retrieve the complete list of server APIs: {errors}"
    )
    return {"NamespaceDeletionDiscoveryFailure": ("True", "DiscoveryFailed", message)}


def _remaining(remaining: tuple[ResourceObjects, ...]) -> dict[str, tuple[str, str, str]]:
    finalizers = Counter(name for group in remaining for obj in group.objects for name in finalizers_of(obj))
    conditions: dict[str, tuple[str, str, str]] = {}
    if remaining:
        parts = sorted(f"{group.display_name} has {len(group.objects)} resource instances" for group in remaining)
        message = f"Some resources are remaining: {', '.join(parts)}"
        conditions["NamespaceContentRemaining"] = ("True", "SomeResourcesRemain", message)
    if finalizers:
        parts = sorted(f"{name} in {count} resource instances" for name, count in finalizers.items())
        message = f"Some content in the namespace has finalizers remaining: {', '.join(parts)}"
        conditions["NamespaceFinalizersRemaining"] = ("True", "SomeFinalizersRemain", message)
    return conditions


# Delete a namespace: first its pods, then all other objects, then its finalizer (Kubernetes: pkg/controller/namespace).
#
# The controller watches only namespaces. It waits after a change, since requests in flight may still create objects. While
# objects remain, it retries when they should be deleted.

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
    to_delete = [(g.resource, o) for g in remaining for o in g.objects if not is_terminating(o)]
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
    return tuple(delete_object(resource, obj, propagation="Background") for resource, obj in to_delete)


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
    return (update_status("namespaces", namespace, new),)


def _remove_finalizer(namespace: Obj) -> Update:
    """Remove the finalizer. The request has no resourceVersion, since the status update before it changes that."""

    spec = spec_of(namespace)
    finalizers = [name for name in spec.get("finalizers") or () if name != FINALIZER]
    return Update(
        "namespaces",
        {**unconditional(namespace), "spec": {**spec, "finalizers": finalizers}},
        "finalize",
        IGNORE_NOT_FOUND,
    )


CONTROLLERS = (
    Controller(
        name="namespace-controller", watches=(Watch("namespaces", own_key),), take_snapshot=take_snapshot, decide=decide
    ),
)
