"""Replicas take the same steps: pods of one template that are in the same state at one instant advance alike.

So the step of their containers is computed for the first one, and the others share its outcome.
"""

from collections.abc import Callable
from typing import NamedTuple

from quorate.kube.clock import Instant
from quorate.kube.identity_cache import IdentityCache
from quorate.simulator.nodes.simulated.annotations import registry_down
from quorate.simulator.nodes.simulated.lifecycle import Container, PodLifecycle
from quorate.simulator.nodes.simulated.node import can_execute
from quorate.simulator.nodes.simulated.sync import COMPONENT, SyncContext
from quorate.simulator.runtime.plan import RecordEvent

Containers = tuple[tuple[Container, ...], tuple[Container, ...]]
"""The init containers and the main ones."""

KEPT = 4
"""Steps of a template. Its pods differ in little, mostly in whether their node has the images."""


class Step(NamedTuple):
    """`given`: all that the step has read. `events`: (reason, message, field path) of its Normal events."""

    given: tuple[object, ...]
    containers: Containers
    events: list[tuple[str, str, str]]
    requeue_at: Instant | None


_steps: IdentityCache[tuple[Step, ...]] = IdentityCache(128)
"""The last steps, by the list of containers in the spec."""


def step_once(
    sync: SyncContext, lifecycle: PodLifecycle, step: Callable[[SyncContext, PodLifecycle], Containers]
) -> Containers:
    """Return `step(sync, lifecycle)`, with its events and its requeue time in `sync`."""
    pod, snapshot, behaviour = sync.pod, sync.snapshot, sync.behaviour
    spec, node = pod["spec"], snapshot.node
    given = (
        sync.now,
        snapshot.present_images,
        lifecycle.containers,
        lifecycle.init_containers,
        lifecycle.start_time,
        lifecycle.announced_images,
        behaviour,
        sync.stopping,
        sync.requeue_at,
        spec.get("initContainers"),
        spec.get("restartPolicy"),
        snapshot.config_errors,
        snapshot.peers,
        snapshot.call_errors,
        registry_down(node),
        not behaviour.architecture or can_execute(node, behaviour.architecture),
    )
    known = _steps.get(spec["containers"]) or ()
    for other in known:
        if other.given == given:
            for reason, message, path in other.events:
                sync.actions.append(RecordEvent(pod, "Normal", reason, message, COMPONENT, sync.node, path))
            sync.requeue_at = other.requeue_at
            return other.containers
    first = len(sync.actions)
    containers = step(sync, lifecycle)
    events = []
    for event in sync.actions[first:]:
        if event.type != "Normal":
            # Only a step with a warning reads more than `given`: its messages name the pod or its address.
            return containers
        events.append((event.reason, event.message, event.field_path))
    _steps.put(spec["containers"], (Step(given, containers, events, sync.requeue_at), *known[: KEPT - 1]))
    return containers
