"""A pod's status as its kubelet posts it (Kubernetes: kubelet_pods.go, generateAPIPodStatus)."""

import hashlib
from functools import lru_cache

from quorate.kube import Obj
from quorate.kube.clock import SECOND
from quorate.kube.identity_cache import by_identity
from quorate.kube.images import full_name
from quorate.kube.times import time_text
from quorate.simulator.nodes.simulated.conditions import conditions
from quorate.simulator.nodes.simulated.images import image_id
from quorate.simulator.nodes.simulated.lifecycle import Container, PodLifecycle, Terminated
from quorate.simulator.nodes.simulated.node import address_of
from quorate.simulator.nodes.simulated.resize import allocated_containers, with_resize_condition
from quorate.simulator.nodes.simulated.sync import SyncContext

NO_STATE: Obj = {}


def status(sync: SyncContext, lifecycle: PodLifecycle) -> Obj:
    """Return the whole status. Fields of other writers (their conditions, qosClass, resource claims) are kept.

    Parts that are equal for many pods are shared between them.
    """
    pod = sync.pod
    spec, old_status = pod["spec"], pod.get("status") or {}
    out = {**old_status, "phase": phase(lifecycle, spec), "startTime": time_text(lifecycle.start_time)}
    if lifecycle.reason or lifecycle.message or "reason" in out or "message" in out:
        for field, value in (("reason", lifecycle.reason), ("message", lifecycle.message)):
            if value:
                out[field] = value
            else:
                out.pop(field, None)
    generation = pod["metadata"].get("generation")
    if sync.stopping:
        # The new generation only marks the deletion, for which the kubelet posts no status.
        generation = old_status.get("observedGeneration", generation)
    if generation:
        out["observedGeneration"] = generation
    if lifecycle.reason and not lifecycle.address:
        return out
    host = address_of(sync.snapshot.node)
    out["hostIP"] = host
    out["hostIPs"] = _host_addresses(host)
    if lifecycle.address:
        out["podIP"] = lifecycle.address
        addresses = [{"ip": lifecycle.address}]
        if out.get("podIPs") != addresses:
            out["podIPs"] = addresses
    waiting = "PodInitializing" if lifecycle.init_containers else "ContainerCreating"
    containers = spec["containers"]
    if lifecycle.resize:
        containers = allocated_containers(pod, lifecycle.resize == "InProgress")
    out["containerStatuses"] = [
        _container(lifecycle.uid, c, s, waiting) for c, s in zip(lifecycle.containers, containers, strict=False)
    ]
    if lifecycle.init_containers:
        init_containers = spec.get("initContainers") or ()
        out["initContainerStatuses"] = [
            _container(lifecycle.uid, c, s, waiting)
            for c, s in zip(lifecycle.init_containers, init_containers, strict=False)
        ]
    out["conditions"] = conditions(sync, lifecycle, out["phase"], generation)
    if generation and generation > 1:
        out["conditions"] = with_resize_condition(sync, lifecycle, out["conditions"])
    return out


@lru_cache(maxsize=8192)
def _host_addresses(address: str) -> list[Obj]:
    return [{"ip": address}]


def phase(lifecycle: PodLifecycle, spec: Obj) -> str:
    if lifecycle.phase:
        return lifecycle.phase
    if lifecycle.init_containers:
        for container, init in zip(lifecycle.init_containers, spec.get("initContainers") or (), strict=False):
            termination = container.termination
            if init.get("restartPolicy") != "Always" and (termination is None or termination.code != 0):
                return "Pending"
    for container in lifecycle.containers:
        if not container.has_run:
            return "Pending"
    return "Running" if lifecycle.containers else "Pending"


def _container(uid: str, container: Container, spec: Obj, waiting: str) -> Obj:
    has_run, last = container.has_run, container.last_termination
    image = container.image if has_run else spec["image"]
    out: Obj = {
        "name": container.name,
        "image": full_name(image) if has_run else image,
        "imageID": image_id(image) if has_run else "",
        "ready": container.ready,
        "restartCount": container.attempt,
        "started": container.startup_passed_at is not None,
        "state": _running(container.since // SECOND)
        if container.state == "running"
        else _stopped(uid, container, waiting),
        "lastState": NO_STATE if last is None else {"terminated": _terminated(uid, container.name, last)},
    }
    if has_run:
        # While it waits to run again, the last run gives the id.
        previous = last if container.state == "waiting" else None
        out["containerID"] = container_id(uid, container.name, previous.attempt if previous else container.attempt)
    if container.state == "running":
        resources = spec.get("resources")
        if resources is not None:
            out["resources"] = resources
            allocated = spec.get("allocated") or resources.get("requests")
            if allocated:
                out["allocatedResources"] = allocated
    mounts = spec.get("volumeMounts")
    if has_run and mounts:
        out["volumeMounts"] = _mounts(mounts)
    return out


@lru_cache(maxsize=1024)
def _running(second: int) -> Obj:
    return {"running": {"startedAt": time_text(second * SECOND)}}


def _stopped(uid: str, container: Container, waiting: str) -> Obj:
    if container.termination is not None:
        return {"terminated": _terminated(uid, container.name, container.termination)}
    return _waiting(container.reason or waiting, container.message)


@lru_cache(maxsize=256)
def _waiting(reason: str, message: str) -> Obj:
    return {"waiting": {"reason": reason, "message": message} if message else {"reason": reason}}


def _terminated(uid: str, name: str, termination: Terminated) -> Obj:
    return {
        "containerID": container_id(uid, name, termination.attempt),
        "exitCode": termination.code,
        "reason": termination.reason,
        "startedAt": time_text(termination.started),
        "finishedAt": time_text(termination.finished),
    }


@lru_cache(maxsize=512)
def container_id(uid: str, name: str, attempt: int) -> str:
    return "containerd://" + hashlib.sha256(f"{uid}/{name}/{attempt}".encode()).hexdigest()


@by_identity
def _mounts(volume_mounts: list[Obj]) -> list[Obj]:
    return [_mount(m) for m in volume_mounts]


def _mount(volume_mount: Obj) -> Obj:
    out = {"mountPath": volume_mount["mountPath"], "name": volume_mount["name"]}
    if volume_mount.get("readOnly"):
        out |= {"readOnly": True, "recursiveReadOnly": "Disabled"}
    return out
