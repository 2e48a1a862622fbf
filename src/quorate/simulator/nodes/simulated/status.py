"""A pod's status as its kubelet posts it (Kubernetes: kubelet_pods.go, generateAPIPodStatus)."""

import hashlib
from collections.abc import Sequence
from functools import lru_cache

from quorate.kube import Obj
from quorate.kube.names import full_name
from quorate.kube.objects import conditions_of, non_empty, status_of
from quorate.kube.times import time_text
from quorate.simulator.nodes.simulated.admission import allocated_containers, with_resize_condition
from quorate.simulator.nodes.simulated.connections import check_calls, has_given_up
from quorate.simulator.nodes.simulated.containers import (
    image_id,
    probe_after_exit,
    record_pull,
    run_probes,
    wait_for_config,
    wait_for_image,
)
from quorate.simulator.nodes.simulated.lifecycle import (
    BACKOFF,
    Container,
    PodLifecycle,
    Role,
    SyncContext,
    Terminated,
    exit_reason,
    handle_exit,
)
from quorate.simulator.nodes.simulated.node import address_of, can_execute

# The pod conditions that the kubelet sets (Kubernetes: pkg/kubelet/status/generate.go).

KUBELET_CONDITIONS = ("PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled")

State = tuple[str, str, str]
"""(status, reason, message) of a condition."""
TRUE: State = ("True", "", "")
FALSE: State = ("False", "", "")


def conditions(sync: SyncContext, lifecycle: PodLifecycle, phase: str, generation: int | None) -> list[Obj]:
    """Return other writers' conditions unchanged, then the kubelet's. A transition time changes only with its status."""
    spec, old = sync.pod["spec"], conditions_of(sync.pod)
    containers = _containers_ready(spec, lifecycle, phase)
    states = (
        TRUE if lifecycle.address and not lifecycle.phase else FALSE,
        _initialized(spec, lifecycle, phase),
        _gates(spec["readinessGates"], old) if containers is TRUE and spec.get("readinessGates") else containers,
        containers,
        TRUE,
    )
    others = {c["type"]: c for c in old}
    own = []
    for kind, (status, reason, message) in zip(KUBELET_CONDITIONS, states, strict=True):
        before = others.pop(kind, {})
        since = (before.get("status") == status and before.get("lastTransitionTime")) or time_text(sync.now)
        own.append(_condition(kind, status, since, generation, reason, message))
    return [*others.values(), *own]


@lru_cache(maxsize=2048)
def _condition(kind: str, status: str, since: str, generation: int | None, reason: str, message: str) -> Obj:
    """Pods with the same history share their conditions."""
    fields = non_empty(observedGeneration=generation, reason=reason, message=message)
    return {"type": kind, "status": status, "lastProbeTime": None, "lastTransitionTime": since, **fields}


def _containers_ready(spec: Obj, lifecycle: PodLifecycle, phase: str) -> State:
    if phase == "Failed":
        return "False", "PodFailed", ""
    if phase == "Succeeded":
        return "False", "PodCompleted", ""
    unready = [c.name for c in (*_sidecars(spec, lifecycle), *lifecycle.containers) if not c.ready]
    if not unready:
        return TRUE
    return "False", "ContainersNotReady", f"containers with unready status: [{' '.join(unready)}]"


def _sidecars(spec: Obj, lifecycle: PodLifecycle) -> list[Container]:
    init_containers = spec.get("initContainers") or ()
    return [
        c
        for c, s in zip(lifecycle.init_containers, init_containers, strict=False)
        if s.get("restartPolicy") == "Always"
    ]


def _gates(gates: list[Obj], old: Sequence[Obj]) -> State:
    """Return the state of Ready for a pod whose containers are ready."""
    old_conditions = {c["type"]: c for c in old}
    messages = []
    for gate in gates:
        kind = gate["conditionType"]
        found = old_conditions.get(kind)
        if found is None:
            messages.append(f'corresponding condition of pod readiness gate "{kind}" does not exist.')
        elif found["status"] != "True":
            messages.append(f'the status of pod readiness gate "{kind}" is not "True", but {found["status"]}')
    return ("False", "ReadinessGatesNotReady", ", ".join(messages)) if messages else TRUE


def _initialized(spec: Obj, lifecycle: PodLifecycle, phase: str) -> State:
    if phase == "Succeeded":
        return "True", "PodCompleted", ""
    if not lifecycle.init_containers or any(c.has_run for c in lifecycle.containers):
        return TRUE
    init_containers = spec.get("initContainers") or ()
    incomplete = [
        c.name
        for c, s in zip(lifecycle.init_containers, init_containers, strict=False)
        if (c.startup_passed_at is None if s.get("restartPolicy") == "Always" else not c.ready)
    ]
    if not incomplete:
        return TRUE
    return "False", "ContainersNotInitialized", f"containers with incomplete status: [{' '.join(incomplete)}]"


def status(sync: SyncContext, lifecycle: PodLifecycle) -> Obj:
    """Return the whole status. Fields of other writers (their conditions, qosClass, resource claims) are kept."""
    pod = sync.pod
    spec, old_status = pod["spec"], status_of(pod)
    out = {**old_status, "phase": phase(lifecycle, spec), "startTime": time_text(lifecycle.start_time)}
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
    out["hostIPs"] = [{"ip": host}]
    if lifecycle.address:
        out["podIP"] = lifecycle.address
        out["podIPs"] = [{"ip": lifecycle.address}]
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


def phase(lifecycle: PodLifecycle, spec: Obj) -> str:
    if lifecycle.phase:
        return lifecycle.phase
    for container, init in zip(lifecycle.init_containers, spec.get("initContainers") or (), strict=False):
        termination = container.termination
        if init.get("restartPolicy") != "Always" and (termination is None or termination.code != 0):
            return "Pending"
    return "Running" if lifecycle.containers and all(c.has_run for c in lifecycle.containers) else "Pending"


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
        "state": _state(uid, container, waiting),
        "lastState": {} if last is None else {"terminated": _terminated(uid, container.name, last)},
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
        out["volumeMounts"] = [_mount(mount) for mount in mounts]
    return out


def _state(uid: str, container: Container, waiting: str) -> Obj:
    if container.state == "running":
        return {"running": {"startedAt": time_text(container.since)}}
    if container.termination is not None:
        return {"terminated": _terminated(uid, container.name, container.termination)}
    return {"waiting": {"reason": container.reason or waiting, **non_empty(message=container.message)}}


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


def _mount(volume_mount: Obj) -> Obj:
    out = {"mountPath": volume_mount["mountPath"], "name": volume_mount["name"]}
    if volume_mount.get("readOnly"):
        out |= {"readOnly": True, "recursiveReadOnly": "Disabled"}
    return out


# The state machine of one container: waiting, running, terminated, restarted.

CANNOT_EXECUTE = 255
"""Exit code of a container whose program is built for another architecture (runc)."""
MAX_STEPS = 8
"""One sync needs few steps per container: start, crash, start, crash, wait."""


def step(sync: SyncContext, spec: Obj, container: Container, role: Role, announced_images: frozenset[str]) -> Container:
    """Advance the container to the present time. `announced_images` have a Pulling event already."""
    of_pod = sync.behaviour
    if not of_pod.containers:
        return _step(sync, spec, container, role, announced_images)
    sync.behaviour = of_pod.of_container(container.name)
    container = _step(sync, spec, container, role, announced_images)
    sync.behaviour = of_pod
    return container


def _step(
    sync: SyncContext, spec: Obj, container: Container, role: Role, announced_images: frozenset[str]
) -> Container:
    for _ in range(MAX_STEPS):
        if container.state == "running":
            new = _run(sync, spec, container, role)
            if new.state == "running":
                return new
            probe_after_exit(sync, spec, container, role)
            container = new
            continue
        if sync.stopping:
            return container
        if container.state == "waiting" and container.fault and container.fault != _fault(sync, role):
            # The fault it waited for is gone: the backoff ends early.
            container = container._replace(due=sync.now, fault="")
        if container.due is None:
            return container
        if container.due > sync.now:
            sync.requeue(container.due)
            return container
        container = _start(sync, spec, container, role, announced_images)
    return container


def _fault(sync: SyncContext, role: Role) -> str:
    """Return the simulated fault. Init containers have none."""
    return sync.behaviour.fault if role == "main" else ""


def _start(
    sync: SyncContext, spec: Obj, container: Container, role: Role, announced_images: frozenset[str]
) -> Container:
    fault = _fault(sync, role)
    waiting = wait_for_image(sync, spec, container, fault, role)
    if waiting is not None:
        return waiting
    record_pull(sync, spec, container, role, announced_images)
    waiting = wait_for_config(sync, container, fault, role)
    if waiting is not None:
        return waiting
    sync.record_event("Normal", "Created", "Container created", container.name, role)
    sync.record_event("Normal", "Started", "Container started", container.name, role)
    is_restart = container.has_run
    return container._replace(
        state="running",
        reason="",
        message="",
        fault="",
        since=sync.now,
        due=None,
        image=spec["image"],
        attempt=container.attempt + 1 if is_restart else 0,
        last_termination=container.termination or container.last_termination,
        termination=None,
        ready=False,
        startup_passed_at=None if spec.get("startupProbe") else sync.now,
        readiness=None,
        liveness=None,
        crash_backoff=BACKOFF.next_delay(container.crash_backoff) if is_restart else 0,
        crash_backoff_since=sync.now,
        pull_backoff=0,
    )


def _run(sync: SyncContext, spec: Obj, container: Container, role: Role) -> Container:
    behaviour = sync.behaviour
    if role == "init":
        done_at = container.since + behaviour.init_after
        if sync.now >= done_at and not sync.stopping:
            return handle_exit(sync, spec, container, role, 0, "Completed")
        sync.requeue(done_at)
        return container
    if not sync.stopping:
        if role == "main":
            crash_at = sync.now if behaviour.fault == "CrashLoopBackOff" else None
            if crash_at is None and behaviour.crash_after is not None:
                crash_at = container.since + behaviour.crash_after
            if crash_at is not None:
                if sync.now >= crash_at:
                    return handle_exit(
                        sync, spec, container, role, behaviour.exit_code, exit_reason(behaviour.exit_code)
                    )
                sync.requeue(crash_at)
            if behaviour.architecture and not can_execute(sync.snapshot.node, behaviour.architecture):
                return handle_exit(sync, spec, container, role, CANNOT_EXECUTE, "Error")
            if behaviour.calls or behaviour.needs_peers:
                container = check_calls(sync, container)
                if behaviour.on_failed_call == "crash" and has_given_up(sync, container):
                    return handle_exit(
                        sync, spec, container, role, behaviour.exit_code, exit_reason(behaviour.exit_code)
                    )
            if behaviour.killed_at is not None and container.since < behaviour.killed_at:
                if sync.now >= behaviour.killed_at:
                    return handle_exit(sync, spec, container, role, 137, exit_reason(137))
                sync.requeue(behaviour.killed_at)
        if spec["image"] != container.image:
            message = f"Container {container.name} definition changed, will be restarted"
            sync.record_event("Normal", "Killing", message, container.name, role)
            terminated = handle_exit(sync, spec, container._replace(crash_backoff=0), role, 0, "Completed")
            return terminated._replace(due=sync.now)
    return run_probes(sync, spec, container, role)
