"""Create and delete the pods of a controller, with an event for each (Kubernetes: RealPodControl)."""

from collections.abc import Iterable, Mapping
from typing import TypeVar

from quorate.kube import Obj
from quorate.kube.objects import controller_references, metadata_of
from quorate.simulator.runtime.controller import IGNORE_NOT_FOUND, ActionEvents, Create, Delete, RecordEvent, Ref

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
    meta, template_meta = owner["metadata"], metadata_of(template)
    metadata: Obj = {"generateName": f"{meta['name']}-", "namespace": meta["namespace"]}
    template_labels = template_meta.get("labels") or {}
    if labels or template_labels:
        metadata["labels"] = {**template_labels, **labels} if labels else template_labels
    for field in ("annotations", "finalizers"):
        if template_meta.get(field):
            metadata[field] = template_meta[field]
    metadata["ownerReferences"] = controller_references(owner)
    return metadata


def create_pod(owner: Obj, metadata: Obj, spec: Obj) -> Create:
    events = ActionEvents(
        RecordEvent(owner, "Normal", "SuccessfulCreate", "Created pod: {name}"),
        RecordEvent(owner, "Warning", "FailedCreate", "Error creating: {error}"),
        IGNORE_NAMESPACE_TERMINATING,
    )
    return Create("pods", {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}, events)


def delete_pod(owner: Obj, name: str) -> Delete:
    events = ActionEvents(
        RecordEvent(owner, "Normal", "SuccessfulDelete", f"Deleted pod: {name}"),
        RecordEvent(owner, "Warning", "FailedDelete", "Error deleting: {error}"),
        IGNORE_NOT_FOUND.ignore,
    )
    return Delete(Ref("pods", owner["metadata"]["namespace"], name), events=events)
