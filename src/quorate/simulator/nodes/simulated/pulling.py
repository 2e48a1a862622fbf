"""Image pulls: images that are present, pulled, or unavailable (kubelet: images/image_manager)."""

from dataclasses import replace
from functools import lru_cache

from quorate.kube import Obj
from quorate.kube.clock import Duration
from quorate.kube.names import registry
from quorate.kube.times import duration_text
from quorate.simulator.nodes.simulated.annotations import registry_down
from quorate.simulator.nodes.simulated.images import name_error, pull_error, size, unreachable
from quorate.simulator.nodes.simulated.lifecycle import Container
from quorate.simulator.nodes.simulated.sync import BACKOFF, EXIT_DETECTION_DELAY, Role, SyncContext

QUICK_PULL: Duration = 300_000
"""Duration in the Pulled event if the manifest gives none."""


def wait_for_image(sync: SyncContext, spec: Obj, container: Container, fault: str, role: Role) -> Container | None:
    """Return the container waiting for its image; None if the image is available."""
    image, with_backoff = spec["image"], fault == "ImagePullBackOff"
    invalid = name_error(image)
    if not invalid and fault == "InvalidImageName":
        invalid = f'couldn\'t parse image name "{image}": invalid reference format'
    if invalid:
        message = f'Failed to apply default image tag "{image}": {invalid}'
        sync.record_event("Warning", "InspectFailed", message, container.name, role)
        sync.record_event("Warning", "Failed", "Error: InvalidImageName", container.name, role)
        return _wait(sync, container, "InvalidImageName", message, BACKOFF.next_delay(container.pull_backoff), fault)
    if fault in ("ErrImagePull", "ImagePullBackOff"):
        error = pull_error(image)
    elif _registry_unreachable(sync, spec, container):
        error, with_backoff = unreachable(image), True
    else:
        return None
    if with_backoff and container.reason == "ErrImagePull" and sync.now < container.pull_backoff_until:
        sync.record_event("Normal", "BackOff", f'Back-off pulling image "{image}"', container.name, role)
        sync.record_event("Warning", "Failed", "Error: ImagePullBackOff", container.name, role)
        message = f'Back-off pulling image "{image}": ErrImagePull: {error}'
        return replace(
            container, reason="ImagePullBackOff", message=message, due=container.pull_backoff_until, fault=fault
        )
    sync.record_event("Normal", "Pulling", f'Pulling image "{image}"', container.name, role)
    sync.record_event("Warning", "Failed", f'Failed to pull image "{image}": {error}', container.name, role)
    sync.record_event("Warning", "Failed", "Error: ErrImagePull", container.name, role)
    waiting = _wait(sync, container, "ErrImagePull", error, BACKOFF.next_delay(container.pull_backoff), fault)
    return replace(waiting, due=sync.now + EXIT_DETECTION_DELAY) if with_backoff else waiting


def _registry_unreachable(sync: SyncContext, spec: Obj, container: Container) -> bool:
    """Whether the image must be pulled and the node cannot reach its registry."""
    unreachable_registry = registry_down(sync.snapshot.node)
    if not unreachable_registry or unreachable_registry not in ("*", registry(spec["image"])):
        return False
    policy = spec.get("imagePullPolicy")
    return policy == "Always" or (policy != "Never" and not _has_image(sync, spec, container))


def _has_image(sync: SyncContext, spec: Obj, container: Container) -> bool:
    return container.has_run or spec["image"] in sync.snapshot.present_images


def wait_for_config(sync: SyncContext, container: Container, fault: str, role: Role) -> Container | None:
    """Return the container waiting for its configuration; None if it can be created."""
    errors = sync.snapshot.config_errors
    error = dict(errors).get(container.name, "") if errors else ""
    if not error and fault == "CreateContainerConfigError":
        error = "simulated by sim.quorate.dev/fault"
    if not error:
        return None
    sync.record_event("Warning", "Failed", f"Error: {error}", container.name, role)
    return _wait(
        sync, container, "CreateContainerConfigError", error, BACKOFF.next_delay(container.pull_backoff), fault
    )


def record_pull(
    sync: SyncContext, spec: Obj, container: Container, role: Role, announced_images: frozenset[str]
) -> None:
    """Record the events of a successful pull. `announced_images` have a Pulling event already."""
    image, on_node = spec["image"], _has_image(sync, spec, container)
    if on_node and spec.get("imagePullPolicy") != "Always":
        message = f'Container image "{image}" already present on machine and can be accessed by the pod'
        sync.record_event("Normal", "Pulled", message, container.name, role)
        return
    if image not in announced_images:
        sync.record_event("Normal", "Pulling", f'Pulling image "{image}"', container.name, role)
    message = _pulled_message(image, QUICK_PULL if on_node else sync.behaviour.pull_after or QUICK_PULL)
    sync.record_event("Normal", "Pulled", message, container.name, role)


@lru_cache(maxsize=256)
def _pulled_message(image: str, duration: Duration) -> str:
    text = duration_text(duration)
    return f'Successfully pulled image "{image}" in {text} ({text} including waiting). Image size: {size(image)} bytes.'


def _wait(sync: SyncContext, container: Container, reason: str, message: str, wait: Duration, fault: str) -> Container:
    last_termination = container.termination or container.last_termination
    return replace(
        container,
        state="waiting",
        termination=None,
        last_termination=last_termination,
        reason=reason,
        message=message,
        fault=fault,
        pull_backoff=wait,
        pull_backoff_until=sync.now + wait,
        due=sync.now + wait,
    )
