"""Advances a pod on its node: mount volumes, create the sandbox, run containers, terminate."""

from dataclasses import replace
from functools import lru_cache

from quorate.kube import Obj
from quorate.kube.clock import MILLISECOND, SECOND, Duration, Instant
from quorate.kube.pod import grace_period, is_finished
from quorate.simulator.loop import Backoff
from quorate.simulator.nodes.simulated import sync as hooks
from quorate.simulator.nodes.simulated.allocations import NO_IMAGES
from quorate.simulator.nodes.simulated.annotations import END_FAULTS
from quorate.simulator.nodes.simulated.lifecycle import Container, PodLifecycle, Terminated
from quorate.simulator.nodes.simulated.status import step
from quorate.simulator.nodes.simulated.sync import Role, SyncContext, exit_reason
from quorate.simulator.runtime.plan import IGNORE_MISSING_OR_CHANGED, Delete, Ref

MOUNT_BACKOFF = Backoff(500 * MILLISECOND, 122 * SECOND)
"""Between attempts to mount a volume (kubelet: goroutinemap/exponentialbackoff)."""
ATTACH_WAIT: Duration = 123 * SECOND
"""Timeout of one wait for volumes to be attached (podAttachAndMountTimeout)."""
CLAIM_RETRY: Duration = 10 * SECOND
"""An unbound claim is checked again with the next sync of the pod."""
STATUS_SYNC: Duration = 10 * SECOND
"""Interval at which the kubelet checks that all pod statuses have been posted."""
MIN_RUN_TIME: Duration = 100 * MILLISECOND
"""Run time of a container that exits at once, so that a controller that replaces its pod at once cannot loop in one instant."""
SIGTERM_EXIT_CODE = 143
"""Exit code of a container that SIGTERM has terminated."""
DEADLINE = "Pod was active on the node longer than the specified deadline"


def new_lifecycle(pod: Obj, now: Instant) -> PodLifecycle:
    spec = pod["spec"]
    init_containers = _new_containers(spec["initContainers"], now) if spec.get("initContainers") else ()
    return PodLifecycle(pod["metadata"]["uid"], now, "", init_containers, _new_containers(spec["containers"], now), now)


def _new_containers(specs: list[Obj], now: Instant) -> tuple[Container, ...]:
    return tuple([_new_container(spec["name"], spec["image"], now) for spec in specs])


@lru_cache(maxsize=256)
def _new_container(name: str, image: str, now: Instant) -> Container:
    return Container(name, image, since=now)


def advance(sync: SyncContext, lifecycle: PodLifecycle) -> PodLifecycle:
    """Advance the pod to the present time. The final delete of a stopped pod is added to the sync's actions."""
    if not lifecycle.phase and is_finished(sync.pod):
        # Another client (an operator, the pod garbage collector) has set a final phase: the pod never runs again.
        status = sync.pod["status"]
        reason, message = status.get("reason") or "", status.get("message") or ""
        lifecycle = replace(
            _terminate_all(sync, lifecycle, 137, "Error"), phase=status["phase"], reason=reason, message=message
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
    init_containers, containers = _run_all_containers(sync, lifecycle)
    if containers != lifecycle.containers or init_containers != lifecycle.init_containers:
        lifecycle = replace(lifecycle, init_containers=init_containers, containers=containers)
    return _check_phase(sync, lifecycle)


def _run_all_containers(
    sync: SyncContext, lifecycle: PodLifecycle
) -> tuple[tuple[Container, ...], tuple[Container, ...]]:
    """Return the init containers and the main ones."""
    specs = sync.pod["spec"]
    init_containers, done = _run_init_containers(sync, lifecycle, specs.get("initContainers") or ())
    if not done:
        return init_containers, lifecycle.containers
    start_at = sync.now if init_containers else _start_at(sync, lifecycle)
    return init_containers, _run_containers(sync, lifecycle, specs["containers"], start_at)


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
            container = replace(container, due=start_at)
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
            container = replace(container, due=start_at)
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
        return replace(lifecycle, mount_retry_at=sync.now + wait, mount_backoff=wait, last_mount_error=error)
    announced = _announce_pulls(sync) if sync.behaviour.pull_after else NO_IMAGES
    return replace(lifecycle, address=sync.snapshot.address, mount_retry_at=None, announced_images=announced)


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
    return replace(lifecycle, mount_retry_at=due, last_mount_error=names)


def _check_active_deadline(sync: SyncContext, lifecycle: PodLifecycle) -> PodLifecycle:
    seconds = sync.pod["spec"].get("activeDeadlineSeconds")
    if seconds is None:
        return lifecycle
    at = lifecycle.start_time + int(seconds) * SECOND
    if sync.now < at:
        sync.requeue(at)
        return lifecycle
    sync.record_event("Normal", "DeadlineExceeded", DEADLINE)
    _record_killing(sync, lifecycle)
    terminated = _terminate_all(sync, lifecycle, 137, "Error")
    return replace(terminated, phase="Failed", reason="DeadlineExceeded", message=DEADLINE)


def _check_phase(sync: SyncContext, lifecycle: PodLifecycle) -> PodLifecycle:
    """Set the phase once all containers have terminated for good, or a simulated fault ends the pod."""
    behaviour, containers = sync.behaviour, lifecycle.containers
    if behaviour.fault in END_FAULTS and not sync.stopping and all(c.state == "running" for c in containers):
        code = 0 if behaviour.fault == "Succeeded" else behaviour.exit_code or 1
        return replace(_terminate_all(sync, lifecycle, code, exit_reason(code)), phase=behaviour.fault)
    for init in lifecycle.init_containers:
        if init.state == "terminated" and init.due is None and init.termination and init.termination.code != 0:
            return replace(lifecycle, phase="Failed")
    for container in containers:
        if container.state != "terminated" or container.due is not None:
            return lifecycle
    if not containers:
        return lifecycle
    succeeded = all(c.termination is not None and c.termination.code == 0 for c in containers)
    return replace(_terminate_all(sync, lifecycle, 0, "Completed"), phase="Succeeded" if succeeded else "Failed")


def _terminate_all(sync: SyncContext, lifecycle: PodLifecycle, code: int, reason: str) -> PodLifecycle:
    return replace(
        lifecycle,
        init_containers=tuple(_terminated(sync, c, 0, "Completed") for c in lifecycle.init_containers),
        containers=tuple(_terminated(sync, c, code, reason) for c in lifecycle.containers),
    )


def _terminated(sync: SyncContext, container: Container, code: int, reason: str) -> Container:
    if container.state != "running":
        return replace(container, due=None)
    termination = Terminated(code, reason, container.since, sync.now, container.attempt)
    return replace(
        container,
        state="terminated",
        termination=termination,
        since=sync.now,
        due=None,
        startup_passed_at=None,
        ready=False,
    )


def _stop(sync: SyncContext, lifecycle: PodLifecycle) -> PodLifecycle:
    """Run preStop hooks and stop the containers within the grace period, then delete the pod."""
    grace = grace_period(sync.pod)
    if lifecycle.stopping_since is None or lifecycle.stop_deadline is None:
        if not lifecycle.phase:
            _record_killing(sync, lifecycle)
        lifecycle = replace(lifecycle, stopping_since=sync.now, stop_deadline=sync.now + grace)
    elif sync.now + grace < lifecycle.stop_deadline:
        lifecycle = replace(lifecycle, stop_deadline=sync.now + grace)
    assert lifecycle.stopping_since is not None and lifecycle.stop_deadline is not None
    stopped_at = lifecycle.stopping_since
    if not lifecycle.phase and any(c.state == "running" for c in (*lifecycle.init_containers, *lifecycle.containers)):
        stopped_at = min(
            lifecycle.stopping_since + _pre_stop_duration(sync) + sync.behaviour.stop_after, lifecycle.stop_deadline
        )
    if sync.now < stopped_at:
        sync.requeue(stopped_at)
    elif sync.pod["metadata"].get("deletionGracePeriodSeconds"):
        meta = sync.pod["metadata"]
        ref = Ref.of("pods", sync.pod)
        sync.actions.append(Delete(ref, uid=meta["uid"], grace_seconds=0, events=IGNORE_MISSING_OR_CHANGED))
    elif not lifecycle.phase and sync.pod["metadata"].get("finalizers"):
        return _fail_if_kept(sync, lifecycle, stopped_at)
    return lifecycle


def _fail_if_kept(sync: SyncContext, lifecycle: PodLifecycle, stopped_at: Instant) -> PodLifecycle:
    """If finalizers keep the pod after it has stopped, post it as Failed with the next sync of statuses."""
    if sync.now < stopped_at + STATUS_SYNC:
        sync.requeue(stopped_at + STATUS_SYNC)
        return lifecycle
    lifecycle = replace(_terminate_all(sync, lifecycle, SIGTERM_EXIT_CODE, "Error"), phase="Failed")
    return replace(
        lifecycle,
        containers=tuple(
            replace(c, termination=replace(c.termination, finished=stopped_at)) if c.termination is not None else c
            for c in lifecycle.containers
        ),
    )


def _pre_stop_duration(sync: SyncContext) -> Duration:
    return max((hooks.duration(c, "preStop") for c in sync.pod["spec"].get("containers") or ()), default=0)


def _record_killing(sync: SyncContext, lifecycle: PodLifecycle) -> None:
    specs = sync.pod["spec"].get("initContainers") or ()
    for container in lifecycle.containers:
        if container.state == "running":
            sync.record_event("Normal", "Killing", f"Stopping container {container.name}", container.name)
    for container, spec in zip(lifecycle.init_containers, specs, strict=False):
        if container.state == "running":
            sync.record_event(
                "Normal", "Killing", f"Stopping container {container.name}", container.name, role_of(spec)
            )
