"""The state machine of one container: waiting, running, terminated, restarted."""

from dataclasses import replace

from quorate.kube import Obj
from quorate.simulator.nodes.simulated.calls import check_calls, has_given_up
from quorate.simulator.nodes.simulated.lifecycle import Container
from quorate.simulator.nodes.simulated.node import can_execute
from quorate.simulator.nodes.simulated.probes import run_probes
from quorate.simulator.nodes.simulated.pulling import record_pull, wait_for_config, wait_for_image
from quorate.simulator.nodes.simulated.restarts import BACKOFF, exit_reason, handle_exit
from quorate.simulator.nodes.simulated.sync import Role, SyncContext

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
            container = new
            continue
        if sync.stopping:
            return container
        if container.state == "waiting" and container.fault and container.fault != _fault(sync, role):
            # The fault it waited for is gone: the backoff ends early.
            container = replace(container, due=sync.now, fault="")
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
    return replace(
        container,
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
            terminated = handle_exit(sync, spec, replace(container, crash_backoff=0), role, 0, "Completed")
            return replace(terminated, due=sync.now)
    return run_probes(sync, spec, container, role)
