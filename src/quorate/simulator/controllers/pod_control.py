"""Create and delete the pods of a controller, with an event for each (Kubernetes: RealPodControl)."""

from collections.abc import Iterable, Mapping
from typing import TypeVar

from quorate.kube import Obj
from quorate.kube.objects import (
    annotations_of,
    controller_references,
    labels_of,
    metadata_of,
    name_of,
    namespace_of,
    non_empty,
    uid_of,
)
from quorate.simulator.runtime.controller import (
    IGNORE_NOT_FOUND,
    ActionEvents,
    Create,
    Delete,
    Patch,
    Ref,
    normal,
    warning,
)

# Slow start: create pods in batches that double after each success (Kubernetes: slowStartBatch).
#
# So if all fail for the same reason, such as a quota, only few requests and events are made.

T = TypeVar("T")

IGNORE_NAMESPACE_TERMINATING = frozenset({"NamespaceTerminating"})
"""Creating objects in a terminating namespace always fails with this cause, which is no failure of the controller."""


def batches(items: Iterable[T], max_size: int = 1 << 62) -> tuple[tuple[T, ...], ...]:
    """Return the items in batches of 1, 2, 4, ... up to `max_size`. For `Plan.batches` an item is the chain of one pod."""
    items, result, start, size = tuple(items), [], 0, 1
    while start < len(items):
        result.append(items[start : start + size])
        start, size = start + size, min(2 * size, max_size)
    return tuple(result)


def pod_metadata(owner: Obj, template: Obj, labels: Mapping[str, str]) -> Obj:
    """Return the metadata of a new pod: that of the template, and these labels (GetPodFromTemplate).

    The API server generates the end of its name.
    """
    return non_empty(
        generateName=f"{name_of(owner)}-",
        namespace=namespace_of(owner),
        labels={**labels_of(template), **labels} if labels else labels_of(template),
        annotations=annotations_of(template),
        finalizers=metadata_of(template).get("finalizers"),
        ownerReferences=controller_references(owner),
    )


def create_pod(owner: Obj, metadata: Obj, spec: Obj) -> Create:
    events = ActionEvents(
        normal(owner, "SuccessfulCreate", "Created pod: {name}"),
        warning(owner, "FailedCreate", "Error creating: {error}"),
        IGNORE_NAMESPACE_TERMINATING,
    )
    return Create("pods", {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}, events)


def delete_pod(owner: Obj, name: str) -> Delete:
    events = ActionEvents(
        normal(owner, "SuccessfulDelete", f"Deleted pod: {name}"),
        warning(owner, "FailedDelete", "Error deleting: {error}"),
        IGNORE_NOT_FOUND.ignore,
    )
    return Delete(Ref("pods", namespace_of(owner), name), events=events)


def patch_pod_status(pod: Obj, status: Obj) -> Patch:
    """The uid makes the patch fail on another pod of the same name."""
    body = {"metadata": {"uid": uid_of(pod)}, "status": status}
    return Patch(Ref.of("pods", pod), body, "strategic", "status", IGNORE_NOT_FOUND)


def most_restarts(statuses: Iterable[Obj]) -> int:
    return max((status.get("restartCount", 0) for status in statuses), default=0)
