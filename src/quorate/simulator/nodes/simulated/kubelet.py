"""One sync of a pod by its kubelet: the snapshot, the progress of the pod, and the plan."""

from itertools import repeat
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import MILLISECOND, SECOND, Duration, Instant
from quorate.kube.objects import status_of, uid_of
from quorate.kube.pod import grace_period, is_finished
from quorate.kube.ports import Reader
from quorate.kube.times import optional_time
from quorate.simulator.loop import Backoff
from quorate.simulator.nodes.simulated import lifecycle as hooks
from quorate.simulator.nodes.simulated.admission import (
    NO_IMAGES,
    NodeAllocations,
    advance_resize,
    rejection_of,
    requested_resize,
)
from quorate.simulator.nodes.simulated.annotations import END_FAULTS, Behaviour, kubelet_state
from quorate.simulator.nodes.simulated.annotations import behaviour as behaviour_of
from quorate.simulator.nodes.simulated.connections import PEERS, call_error, find_peers
from quorate.simulator.nodes.simulated.containers import probe_after_exit
from quorate.simulator.nodes.simulated.lifecycle import (
    BACKOFF,
    Container,
    Idle,
    PodLifecycle,
    Role,
    Snapshot,
    SyncContext,
    Terminated,
    exit_reason,
)
from quorate.simulator.nodes.simulated.node import address_of
from quorate.simulator.nodes.simulated.status import status, step
from quorate.simulator.nodes.simulated.volumes import VolumeDrivers, config_problem, find_unattached, mount_problem
from quorate.simulator.runtime.controller import (
    IGNORE_MISSING_OR_CHANGED,
    Delete,
    Key,
    Plan,
    delete_object,
    update_status,
)

# Advances a pod on its node: mount volumes, create the sandbox, run containers, terminate.

MOUNT_BACKOFF = Backoff(500 * MILLISECOND, 122 * SECOND)
"""Between attempts to mount a volume (kubelet: goroutinemap/exponentialbackoff)."""
ATTACH_WAIT: Duration = 123 * SECOND
"""Timeout of one wait for volumes to be attached (podAttachAndMountTimeout)."""
CLAIM_RETRY: Duration = 10 * SECOND
"""An unbound PVC is checked again with the next sync of the pod."""
STATUS_SYNC: Duration = 10 * SECOND
"""Interval at which the kubelet checks that all pod statuses have been posted."""
MIN_RUN_TIME: Duration = 100 * MILLISECOND
"""Run time of a container that exits at once, so that a controller that replaces its pod at once cannot loop in one instant."""
SIGTERM_EXIT_CODE = 143
"""Exit code of a container that SIGTERM has terminated."""
DEADLINE = "Pod was active on the node longer than the specified deadline"


MAIN: Role = "main"


def new_lifecycle(pod: Obj, now: Instant) -> PodLifecycle:
    init_containers, containers = (
        tuple(Container(c["name"], c["image"], since=now) for c in pod["spec"].get(field) or ())
        for field in ("initContainers", "containers")
    )
    return PodLifecycle(uid_of(pod), now, "", init_containers, containers, now)


def advance(sync: SyncContext, lifecycle: PodLifecycle) -> PodLifecycle:
    """Advance the pod to the present time. The final delete of a stopped pod is added to the sync's actions."""
    if not lifecycle.phase and is_finished(sync.pod):
        # Another client (an operator, the pod garbage collector) has set a final phase: the pod never runs again.
        status = sync.pod["status"]
        reason, message = status.get("reason") or "", status.get("message") or ""
        lifecycle = _terminate_all(sync, lifecycle, 137, "Error")._replace(
            phase=status["phase"], reason=reason, message=message
        )
    if sync.stopping:
        lifecycle = _stop(sync, lifecycle)
    elif not lifecycle.phase and "activeDeadlineSeconds" in sync.pod["spec"]:
        lifecycle = _check_active_deadline(sync, lifecycle)
    if lifecycle.phase:
        return lifecycle
    if not lifecycle.address:
        lifecycle = _mount_volumes(sync, lifecycle)
        if not lifecycle.address:
            return lifecycle
    init_containers, done = _run_init_containers(sync, lifecycle, sync.pod["spec"].get("initContainers") or ())
    containers = lifecycle.containers
    if done:
        start_at = sync.now if init_containers else _start_at(sync, lifecycle)
        containers = _run_containers(sync, lifecycle, sync.pod["spec"]["containers"], start_at)
    return _check_phase(sync, lifecycle._replace(init_containers=init_containers, containers=containers))


def role_of(init: Obj) -> Role:
    return "sidecar" if init.get("restartPolicy") == "Always" else "init"


def _run_init_containers(
    sync: SyncContext, lifecycle: PodLifecycle, specs: list[Obj] | tuple[()]
) -> tuple[tuple[Container, ...], bool]:
    """Return (init containers, whether all are done). They start one after another; a sidecar is done once it has started."""
    if not specs:
        return lifecycle.init_containers, True
    out = list(lifecycle.init_containers)
    start_at = _start_at(sync, lifecycle)
    for i, spec in enumerate(specs):
        role, container = role_of(spec), out[i]
        if container.due is None and container.state == "waiting":
            container = container._replace(due=start_at)
        out[i] = container = step(sync, spec, container, role, lifecycle.announced_images)
        if role == "sidecar":
            if container.startup_passed_at is None and not any(c.has_run for c in lifecycle.containers):
                return tuple(out), False
        elif container.termination is None or container.termination.code != 0:
            return tuple(out), False
        start_at = sync.now
    return tuple(out), True


def _run_containers(
    sync: SyncContext, lifecycle: PodLifecycle, specs: list[Obj], start_at: Instant
) -> tuple[Container, ...]:
    out = []
    for spec, container in zip(specs, lifecycle.containers, strict=False):
        if container.due is None and container.state == "waiting":
            container = container._replace(due=start_at)
        out.append(step(sync, spec, container, "main", lifecycle.announced_images))
    return tuple(out)


def _start_at(sync: SyncContext, lifecycle: PodLifecycle) -> Instant:
    behaviour = sync.behaviour
    wait = max(behaviour.start_after, MIN_RUN_TIME) if behaviour.fault in END_FAULTS else behaviour.start_after
    if behaviour.pull_after and lifecycle.announced_images:
        wait = max(wait, behaviour.pull_after)
    return lifecycle.start_time + wait


def _mount_volumes(sync: SyncContext, lifecycle: PodLifecycle) -> PodLifecycle:
    """Create the sandbox once all volumes are mounted. Each failed attempt records a FailedMount event."""
    if sync.stopping:
        return lifecycle
    if sync.snapshot.unattached_volumes:
        return _wait_for_attach(sync, lifecycle)
    error = sync.snapshot.mount_error
    if error:
        if (
            lifecycle.mount_retry_at is not None
            and sync.now < lifecycle.mount_retry_at
            and error == lifecycle.last_mount_error
        ):
            sync.requeue(lifecycle.mount_retry_at)
            return lifecycle
        sync.record_event("Warning", "FailedMount", error)
        unbound = error.startswith("Unable")
        wait = CLAIM_RETRY if unbound else MOUNT_BACKOFF.next_delay(lifecycle.mount_backoff)
        sync.requeue(sync.now + wait)
        return lifecycle._replace(mount_retry_at=sync.now + wait, mount_backoff=wait, last_mount_error=error)
    announced = _announce_pulls(sync) if sync.behaviour.pull_after else NO_IMAGES
    return lifecycle._replace(address=sync.snapshot.address, mount_retry_at=None, announced_images=announced)


def _announce_pulls(sync: SyncContext) -> frozenset[str]:
    """Record a Pulling event for each image that the node lacks, and return these images."""
    announced: set[str] = set()
    for field, role in (("initContainers", "init"), ("containers", "main")):
        for spec in sync.pod["spec"].get(field) or ():
            image = spec["image"]
            if image not in sync.snapshot.present_images and image not in announced:
                announced.add(image)
                sync.record_event("Normal", "Pulling", f'Pulling image "{image}"', spec["name"], role)  # type: ignore[arg-type]
    return frozenset(announced)


def _wait_for_attach(sync: SyncContext, lifecycle: PodLifecycle) -> PodLifecycle:
    """The control plane attaches volumes; the kubelet waits, and records an event after every timeout."""
    names = " ".join(sync.snapshot.unattached_volumes)
    due = lifecycle.mount_retry_at
    if lifecycle.last_mount_error != names or due is None:
        due = sync.now + ATTACH_WAIT
    elif sync.now >= due:
        sync.record_event(
            "Warning",
            "FailedMount",
            f"Unable to attach or mount volumes: unmounted volumes=[{names}], "
            f"unattached volumes=[{names}], failed to process volumes=[]: context deadline exceeded",
        )
        due = sync.now + ATTACH_WAIT
    sync.requeue(due)
    return lifecycle._replace(mount_retry_at=due, last_mount_error=names)


def _check_active_deadline(sync: SyncContext, lifecycle: PodLifecycle) -> PodLifecycle:
    seconds = sync.pod["spec"].get("activeDeadlineSeconds")
    if seconds is None:
        return lifecycle
    at = lifecycle.start_time + int(seconds) * SECOND
    if not sync.is_due(at):
        return lifecycle
    sync.record_event("Normal", "DeadlineExceeded", DEADLINE)
    _record_killing(sync, lifecycle)
    terminated = _terminate_all(sync, lifecycle, 137, "Error")
    return terminated._replace(phase="Failed", reason="DeadlineExceeded", message=DEADLINE)


def _check_phase(sync: SyncContext, lifecycle: PodLifecycle) -> PodLifecycle:
    """Set the phase once all containers have terminated for good, or a simulated fault ends the pod."""
    behaviour, containers = sync.behaviour, lifecycle.containers
    if behaviour.fault in END_FAULTS and not sync.stopping and all(c.state == "running" for c in containers):
        code = 0 if behaviour.fault == "Succeeded" else behaviour.exit_code or 1
        return _terminate_all(sync, lifecycle, code, exit_reason(code))._replace(phase=behaviour.fault)
    for init in lifecycle.init_containers:
        if init.state == "terminated" and init.due is None and init.termination and init.termination.code != 0:
            return lifecycle._replace(phase="Failed")
    if not containers or any(c.state != "terminated" or c.due is not None for c in containers):
        return lifecycle
    succeeded = all(c.termination is not None and c.termination.code == 0 for c in containers)
    return _terminate_all(sync, lifecycle, 0, "Completed")._replace(phase="Succeeded" if succeeded else "Failed")


def _terminate_all(sync: SyncContext, lifecycle: PodLifecycle, code: int, reason: str) -> PodLifecycle:
    return lifecycle._replace(
        init_containers=tuple(_terminated(sync, c, 0, "Completed") for c in lifecycle.init_containers),
        containers=tuple(_terminated(sync, c, code, reason) for c in lifecycle.containers),
    )


def _terminated(sync: SyncContext, container: Container, code: int, reason: str) -> Container:
    if container.state != "running":
        return container._replace(due=None)
    termination = Terminated(code, reason, container.since, sync.now, container.attempt)
    return container._replace(
        state="terminated", termination=termination, since=sync.now, due=None, startup_passed_at=None, ready=False
    )


def _stop(sync: SyncContext, lifecycle: PodLifecycle) -> PodLifecycle:
    """Run preStop hooks and stop the containers within the grace period, then delete the pod."""
    grace = grace_period(sync.pod)
    if lifecycle.stopping_since is None or lifecycle.stop_deadline is None:
        if not lifecycle.phase:
            _record_killing(sync, lifecycle)
        lifecycle = lifecycle._replace(stopping_since=sync.now, stop_deadline=sync.now + grace)
    elif sync.now + grace < lifecycle.stop_deadline:
        lifecycle = lifecycle._replace(stop_deadline=sync.now + grace)
    assert lifecycle.stopping_since is not None and lifecycle.stop_deadline is not None
    stopped_at = lifecycle.stopping_since
    if not lifecycle.phase and any(c.state == "running" for c in (*lifecycle.init_containers, *lifecycle.containers)):
        signalled_at = lifecycle.stopping_since + _pre_stop_duration(sync)
        stopped_at = hooks.exit_time(sync, signalled_at, lifecycle.stop_deadline)
    if sync.now < stopped_at:
        sync.requeue(stopped_at)
    elif sync.pod["metadata"].get("deletionGracePeriodSeconds"):
        for spec, container in zip(sync.pod["spec"]["containers"], lifecycle.containers, strict=False):
            probe_after_exit(sync, spec, container, MAIN)
        sync.actions.append(delete_object("pods", sync.pod, IGNORE_MISSING_OR_CHANGED, grace_seconds=0))
    elif not lifecycle.phase and sync.pod["metadata"].get("finalizers"):
        return _fail_if_kept(sync, lifecycle, stopped_at)
    return lifecycle


def _fail_if_kept(sync: SyncContext, lifecycle: PodLifecycle, stopped_at: Instant) -> PodLifecycle:
    """If finalizers keep the pod after it has stopped, post it as Failed with the next sync of statuses."""
    if not sync.is_due(stopped_at + STATUS_SYNC):
        return lifecycle
    lifecycle = _terminate_all(sync, lifecycle, SIGTERM_EXIT_CODE, "Error")._replace(phase="Failed")
    return lifecycle._replace(
        containers=tuple(
            c._replace(termination=c.termination._replace(finished=stopped_at)) if c.termination is not None else c
            for c in lifecycle.containers
        )
    )


def _pre_stop_duration(sync: SyncContext) -> Duration:
    return max((hooks.hook_duration(c, "preStop") for c in sync.pod["spec"].get("containers") or ()), default=0)


def _record_killing(sync: SyncContext, lifecycle: PodLifecycle) -> None:
    roles = map(role_of, sync.pod["spec"].get("initContainers") or ())
    for container, role in (
        *zip(lifecycle.containers, repeat(MAIN)),
        *zip(lifecycle.init_containers, roles, strict=False),
    ):
        if container.state == "running":
            sync.record_event("Normal", "Killing", f"Stopping container {container.name}", container.name, role)


# One sync of a pod by its kubelet: events, at most one status update, and the final delete.

REJECTION_DELAY: Duration = 3 * SECOND
"""Until a rejected pod is Failed. Its controller then creates the next one: clusters get one every few seconds (k/k#114637)."""


def decide(snapshot: Snapshot | Idle, now: Instant) -> Plan:
    """While its node is down, nothing happens to a pod, and its timers do not run."""
    if isinstance(snapshot, Idle):
        return Plan(memory=snapshot.lifecycle)
    sync = SyncContext(snapshot, now)
    lifecycle = snapshot.lifecycle or _admit(sync)
    if lifecycle.phase and not sync.stopping and not status_of(sync.pod).get("startTime"):
        post_at = lifecycle.start_time + REJECTION_DELAY
        if now < post_at:
            return Plan(tuple(sync.actions), requeue_at=post_at, memory=lifecycle)
    lifecycle = advance(sync, lifecycle)
    if snapshot.resize is not None or lifecycle.resize:
        lifecycle = advance_resize(sync, lifecycle)
    update = None
    if not (sync.stopping and any(isinstance(a, Delete) for a in sync.actions)):
        new_status = status(sync, lifecycle)
        if new_status != sync.pod.get("status"):
            update = update_status("pods", sync.pod, new_status)
    return Plan(tuple(sync.actions), update, sync.requeue_at, lifecycle)


def _admit(sync: SyncContext) -> PodLifecycle:
    lifecycle = new_lifecycle(sync.pod, sync.now)
    if sync.snapshot.rejection is None:
        return lifecycle
    reason, message = sync.snapshot.rejection
    sync.record_event("Warning", reason, message)
    return lifecycle._replace(
        mount_retry_at=None, phase="Failed", reason=reason, message=f"Pod was rejected: {message}"
    )


# Rebuilds the lifecycle of a pod from its API status, after a restart of its kubelet. Running containers keep running.


def recover(pod: Obj, now: Instant) -> PodLifecycle | None:
    """Return None for a pod that no kubelet has accepted yet."""
    status = status_of(pod)
    start_time = optional_time(status.get("startTime"))
    if start_time is None:
        return None
    spec, policy = pod["spec"], "" if is_finished(pod) else pod["spec"].get("restartPolicy", "Always")
    own = {c["name"]: c for c in status.get("containerStatuses") or ()}
    init = {c["name"]: c for c in status.get("initContainerStatuses") or ()}
    return PodLifecycle(
        uid_of(pod),
        start_time,
        address=status.get("podIP") or "",
        init_containers=tuple(
            _recovered_container(s, init.get(s["name"]), policy, True, now) for s in spec.get("initContainers") or ()
        ),
        containers=tuple(
            _recovered_container(s, own.get(s["name"]), policy, False, now) for s in spec.get("containers") or ()
        ),
        phase=status["phase"] if is_finished(pod) else "",
        reason=status.get("reason") or "",
        message=status.get("message") or "",
    )


def _recovered_container(spec: Obj, found: Obj | None, policy: str, init: bool, now: Instant) -> Container:
    container = Container(spec["name"], spec["image"], since=now)
    if found is None:
        return container
    state, attempt = found.get("state") or {}, int(found.get("restartCount") or 0)
    last_termination = _recovered_termination((found.get("lastState") or {}).get("terminated"), attempt - 1, now)
    container = container._replace(
        attempt=attempt,
        crash_backoff=BACKOFF.first if attempt else 0,
        crash_backoff_since=now,
        last_termination=last_termination,
    )
    ready = bool(found.get("ready"))
    if state.get("running"):
        since = optional_time(state["running"].get("startedAt")) or now
        passed_at = since if found.get("started") else None
        return container._replace(
            state="running", since=since, ready=ready, startup_passed_at=passed_at, crash_backoff_since=since
        )
    termination = _recovered_termination(state.get("terminated"), attempt, now)
    if termination is not None:
        restarts = termination.code != 0 if init or policy == "OnFailure" else policy == "Always"
        due = now if restarts else None
        return container._replace(
            state="terminated", since=termination.finished, due=due, termination=termination, ready=ready
        )
    waiting, due = state.get("waiting") or {}, now if last_termination is not None else None
    return container._replace(reason=waiting.get("reason") or "", message=waiting.get("message") or "", due=due)


def _recovered_termination(found: Obj | None, attempt: int, now: Instant) -> Terminated | None:
    if not found:
        return None
    started, finished = optional_time(found.get("startedAt")) or now, optional_time(found.get("finishedAt")) or now
    return Terminated(int(found.get("exitCode") or 0), found.get("reason") or "", started, finished, max(0, attempt))


# The state for one sync of a pod by its kubelet: the pod, its node and, while it starts, the objects that it needs.


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | Idle | None:
    """Return None for a pod without a node, or whose node does not exist: the pod garbage collector handles that one."""
    pod = reader.get("pods", *key)
    name: str = pod["spec"].get("nodeName", "") if pod is not None else ""
    node = reader.get("nodes", "", name) if name else None
    if pod is None or node is None:
        return None
    uid = uid_of(pod)
    lifecycle: PodLifecycle | None = memory if isinstance(memory, PodLifecycle) and memory.uid == uid else None
    if (state := kubelet_state(node)) != "running":
        return Idle(_without_readiness(lifecycle) if lifecycle is not None and state == "stopped" else lifecycle)
    if lifecycle is None and "startTime" in (pod.get("status") or ()):
        lifecycle = recover(pod, 0)
    rejection = rejection_of(reader, pod, node) if lifecycle is None else None
    behaviour = behaviour_of(pod)
    call_errors = _call_errors(reader, pod, behaviour) if behaviour.calls or behaviour.containers else ()
    peers = 0
    if behaviour.needs_peers:
        peers, error = find_peers(reader, pod, behaviour.client)
        if peers < behaviour.needs_peers:
            call_errors = (*call_errors, (PEERS, error))
    if lifecycle is not None and lifecycle.all_started:
        resize = requested_resize(reader, pod, node)
        return Snapshot(
            pod, node, lifecycle, address=lifecycle.address, peers=peers, call_errors=call_errors, resize=resize
        )
    allocations = reader.view(NodeAllocations)
    address = lifecycle.address if lifecycle is not None else ""
    if not address:
        address = address_of(node) if pod["spec"].get("hostNetwork") else allocations.address(name, uid)
    containers = (*(pod["spec"].get("initContainers") or ()), *pod["spec"]["containers"])
    config_errors = tuple((c["name"], error) for c in containers if (error := config_problem(reader, key[0], c)))
    mount_error = ""
    unattached_volumes: tuple[str, ...] = ()
    if pod["spec"].get("volumes") and not (lifecycle and lifecycle.address):
        mount_error = mount_problem(reader, pod)
        if not mount_error and reader.view(VolumeDrivers).attaching:
            unattached_volumes = find_unattached(reader, pod)
    return Snapshot(
        pod,
        node,
        lifecycle,
        address,
        rejection,
        mount_error,
        config_errors,
        allocations.present_images(name, [c["image"] for c in containers]),
        unattached_volumes,
        peers,
        call_errors,
    )


def _without_readiness(lifecycle: PodLifecycle) -> PodLifecycle:
    """A kubelet that starts takes running containers for not ready until their next probe (seen with 1.34.3)."""
    init_containers, containers = (
        tuple(c._replace(ready=False, readiness=None) if c.state == "running" else c for c in of_one_kind)
        for of_one_kind in (lifecycle.init_containers, lifecycle.containers)
    )
    return lifecycle._replace(init_containers=init_containers, containers=containers)


def _call_errors(reader: Reader, pod: Obj, behaviour: Behaviour) -> tuple[tuple[str, str], ...]:
    """Return (URL, error) of the calls that fail. A pod without an address does not call yet."""
    if not status_of(pod).get("podIP"):
        return ()
    calls = dict.fromkeys((*behaviour.calls, *(call for _, own in behaviour.containers for call in own.calls)))
    return tuple((call.url, error) for call in calls if (error := call_error(reader, pod, call)))
