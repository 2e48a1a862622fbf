"""Resizes of running pods in place (Kubernetes: pkg/kubelet/allocation, pkg/kubelet/events).

The spec has the desired resources. The container statuses have the allocated ones until the node has room and the resize is done.
"""

import json
from dataclasses import replace

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration
from quorate.kube.conditions import find_condition
from quorate.kube.pod import pod_requests
from quorate.kube.ports import Reader
from quorate.kube.times import time_text
from quorate.simulator.nodes.simulated.admission import capacity_of, insufficient_resources
from quorate.simulator.nodes.simulated.lifecycle import Container, PodLifecycle
from quorate.simulator.nodes.simulated.sync import Resize, SyncContext, handle_exit

RETRY_INTERVAL: Duration = 10 * SECOND
"""While a resize waits for room. A kubelet also tries as soon as another pod leaves."""
ACTUATION: Duration = SECOND
"""From the allocation until the runtime has changed the containers' limits."""
PENDING, IN_PROGRESS = "PodResizePending", "PodResizeInProgress"


def requested_resize(reader: Reader, pod: Obj, node: Obj) -> Resize | None:
    """Return what prevents the resize that the spec asks for; None if it asks for none."""
    if not is_resized(pod):
        return None
    capacity, requested = capacity_of(node), pod_requests(pod["spec"])
    for resource in ("memory", "cpu"):
        if requested.get(resource, 0) > capacity[resource]:
            detail = f"{resource}, requested: {requested[resource]}, capacity: {capacity[resource]}"
            return Resize("Infeasible", f"Node didn't have enough capacity: {detail}")
    rejection = insufficient_resources(reader, pod, node["metadata"]["name"], capacity)
    return Resize("Deferred", rejection[1]) if rejection is not None else Resize()


def is_resized(pod: Obj) -> bool:
    """Whether a running container has other resources than its spec says."""
    if (pod["metadata"].get("generation") or 1) < 2 or pod["metadata"].get("deletionTimestamp"):
        return False
    statuses = {c["name"]: c for c in (pod.get("status") or {}).get("containerStatuses") or ()}
    return any(
        "running" in (statuses.get(c["name"], {}).get("state") or {})
        and (statuses[c["name"]].get("resources") or {}) != (c.get("resources") or {})
        for c in pod["spec"]["containers"]
    )


def advance_resize(sync: SyncContext, lifecycle: PodLifecycle) -> PodLifecycle:
    """Report a resize that has to wait, begin one for which there is room, or end it."""
    resize = sync.snapshot.resize
    if resize is None or lifecycle.phase:
        return replace(lifecycle, resize="", resized_at=None) if lifecycle.resize else lifecycle
    if resize.reason:
        if not _is_reported(sync.pod, resize):
            message = _message(sync.pod, f"Pod resize {resize.reason}", resize.message)
            sync.record_event("Warning", f"Resize{resize.reason}", message)
        if resize.reason == "Deferred":
            sync.requeue(sync.now + RETRY_INTERVAL)
        return replace(lifecycle, resize=resize.reason, resized_at=None)
    if lifecycle.resized_at is None:
        sync.record_event("Normal", "ResizeStarted", _message(sync.pod, "Pod resize started"))
        sync.requeue(sync.now + ACTUATION)
        return replace(lifecycle, resize="InProgress", resized_at=sync.now + ACTUATION)
    if sync.now < lifecycle.resized_at:
        sync.requeue(lifecycle.resized_at)
        return lifecycle
    statuses = {c["name"]: c for c in sync.pod["status"]["containerStatuses"]}
    specs = sync.pod["spec"]["containers"]
    containers = tuple(
        _restart(sync, spec, container) if _needs_restart(spec, statuses[spec["name"]]) else container
        for spec, container in zip(specs, lifecycle.containers, strict=True)
    )
    sync.record_event("Normal", "ResizeCompleted", _message(sync.pod, "Pod resize completed"))
    return replace(lifecycle, containers=containers, resize="", resized_at=None)


def _needs_restart(spec: Obj, status: Obj) -> bool:
    """Whether a resource has changed whose resizePolicy is RestartContainer."""
    policies = {p["resourceName"] for p in spec.get("resizePolicy") or () if p["restartPolicy"] == "RestartContainer"}
    old, new = status.get("resources") or {}, spec.get("resources") or {}
    return any(
        (old.get(part) or {}).get(name) != (new.get(part) or {}).get(name)
        for name in policies
        for part in ("requests", "limits")
    )


def _restart(sync: SyncContext, spec: Obj, container: Container) -> Container:
    if container.state != "running":
        return container
    message = f"Container {container.name} resize requires restart"
    sync.record_event("Normal", "Killing", message, container.name)
    sync.requeue(sync.now)
    return replace(handle_exit(sync, spec, replace(container, crash_backoff=0), "main", 0, "Completed"), due=sync.now)


def _is_reported(pod: Obj, resize: Resize) -> bool:
    old = find_condition((pod.get("status") or {}).get("conditions") or (), PENDING) or {}
    generation = pod["metadata"].get("generation")
    return (old.get("reason"), old.get("observedGeneration")) == (resize.reason, generation)


def _message(pod: Obj, prefix: str, error: str = "") -> str:
    """Return the text of an event, with the desired resources as JSON."""
    summary: Obj = {}
    for field in ("initContainers", "containers"):
        if pod["spec"].get(field):
            summary[field] = [{"name": c["name"], "resources": _sorted(c)} for c in pod["spec"][field]]
    summary["generation"] = pod["metadata"].get("generation")
    if error:
        summary["error"] = error
    return f"{prefix}: {json.dumps(summary, separators=(',', ':'))}"


def _sorted(container: Obj) -> Obj:
    resources = container.get("resources") or {}
    return {part: dict(sorted(resources[part].items())) for part in ("limits", "requests") if resources.get(part)}


def allocated_containers(pod: Obj, in_progress: bool) -> list[Obj]:
    """Return the containers of the spec with the resources that they have now.

    While a resize is in progress, what the node has reserved (`allocatedResources`) is already the new amount.
    """
    statuses = {c["name"]: c for c in (pod.get("status") or {}).get("containerStatuses") or ()}
    out = []
    for spec in pod["spec"]["containers"]:
        resources = statuses.get(spec["name"], {}).get("resources")
        reserved = (spec.get("resources") or {}).get("requests") if in_progress else None
        out.append({**spec, "resources": resources, "allocated": reserved})
    return out


def with_resize_condition(sync: SyncContext, lifecycle: PodLifecycle, conditions: list[Obj]) -> list[Obj]:
    """Return the pod's conditions with the one that tells about its resize."""
    others = [c for c in conditions if c["type"] not in (PENDING, IN_PROGRESS)]
    if not lifecycle.resize:
        return others
    resize, kind = sync.snapshot.resize, IN_PROGRESS if lifecycle.resize == "InProgress" else PENDING
    fields = {"reason": resize.reason, "message": resize.message} if resize is not None and resize.reason else {}
    generation, old = sync.pod["metadata"].get("generation"), find_condition(conditions, kind) or {}
    if all(old.get(name) == value for name, value in {**fields, "observedGeneration": generation}.items()):
        return [*others, old]
    now = time_text(sync.now)
    since = old["lastTransitionTime"] if old and old.get("reason") == fields.get("reason") else now
    new = {"type": kind, "observedGeneration": generation, "status": "True", "lastProbeTime": now}
    return [*others, {**new, "lastTransitionTime": since, **fields}]
