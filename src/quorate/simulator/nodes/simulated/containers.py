"""The containers of a pod: their images, their probes and their state."""

import hashlib
from functools import lru_cache
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration, Instant
from quorate.kube.names import full_name, registry, registry_host
from quorate.kube.times import duration_text
from quorate.simulator.nodes.simulated import lifecycle as hooks
from quorate.simulator.nodes.simulated.annotations import registry_down
from quorate.simulator.nodes.simulated.connections import is_calling_in_vain
from quorate.simulator.nodes.simulated.lifecycle import (
    BACKOFF,
    EXIT_DETECTION_DELAY,
    Container,
    ProbeResult,
    Role,
    SyncContext,
    kill_after_probe,
)

# Image names as the container runtime and the kubelet write them.

NOT_FOUND = (
    'rpc error: code = NotFound desc = failed to pull and unpack image "{image}": '
    'failed to resolve reference "{image}": {image}: not found'
)
UNREACHABLE = (
    'rpc error: code = Unknown desc = failed to pull and unpack image "{image}": failed to resolve reference "{image}": '
    "unexpected status from HEAD request to {url}: 503 Service Unavailable"
)


@lru_cache(maxsize=4096)
def image_id(image: str) -> str:
    """Return the digest of the image: "docker.io/library/app@sha256:..."."""
    name = full_name(image)
    if "@" in name:
        return name
    repository = name[: name.rindex(":")]
    return f"{repository}@sha256:{hashlib.sha256(name.encode()).hexdigest()}"


@lru_cache(maxsize=4096)
def size(image: str) -> int:
    """Return a size in bytes between 20 MB and 500 MB, always the same for one image."""
    return 20_000_000 + int.from_bytes(hashlib.sha256(full_name(image).encode()).digest()[:8], "big") % 480_000_000


def pull_error(image: str) -> str:
    return NOT_FOUND.format(image=full_name(image))


def unreachable(image: str) -> str:
    """Return containerd's error when the image's registry does not respond."""
    name = full_name(image)
    path = name.partition("/")[2]
    at = "@" if "@" in path else ":"
    repository, _, reference = path.rpartition(at)
    url = f"https://{registry_host(image)}/v2/{repository}/manifests/{reference}"
    return UNREACHABLE.format(image=name, url=url)


@lru_cache(maxsize=4096)
def name_error(image: str) -> str:
    """Return why the reference cannot be parsed; "" if it can. Only common mistakes are checked."""
    name = image.split("@")[0]
    repository, colon, tag = name.rpartition(":")
    if not colon or "/" in tag:
        repository = name
    error = f'couldn\'t parse image name "{image}": invalid reference format'
    if not repository or " " in image:
        return error
    host, slash, path = repository.partition("/")
    if not slash or not ("." in host or ":" in host or host == "localhost"):
        path = repository
    if path != path.lower():
        shown = path if "/" in path else f"library/{path}"
        return f"{error}: repository name ({shown}) must be lowercase"
    return ""


# Image pulls: images that are present, pulled, or unavailable (kubelet: images/image_manager).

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
        return _wait(sync, container, "InvalidImageName", message, fault)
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
        return container._replace(
            reason="ImagePullBackOff", message=message, due=container.pull_backoff_until, fault=fault
        )
    sync.record_event("Normal", "Pulling", f'Pulling image "{image}"', container.name, role)
    sync.record_event("Warning", "Failed", f'Failed to pull image "{image}": {error}', container.name, role)
    sync.record_event("Warning", "Failed", "Error: ErrImagePull", container.name, role)
    waiting = _wait(sync, container, "ErrImagePull", error, fault)
    return waiting._replace(due=sync.now + EXIT_DETECTION_DELAY) if with_backoff else waiting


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
    error = dict(sync.snapshot.config_errors).get(container.name, "")
    if not error and fault == "CreateContainerConfigError":
        error = "simulated by sim.quorate.dev/fault"
    if not error:
        return None
    sync.record_event("Warning", "Failed", f"Error: {error}", container.name, role)
    return _wait(sync, container, "CreateContainerConfigError", error, fault)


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
    text = duration_text(QUICK_PULL if on_node else sync.behaviour.pull_after or QUICK_PULL)
    message = (
        f'Successfully pulled image "{image}" in {text} ({text} including waiting). Image size: {size(image)} bytes.'
    )
    sync.record_event("Normal", "Pulled", message, container.name, role)


def _wait(sync: SyncContext, container: Container, reason: str, message: str, fault: str) -> Container:
    wait = BACKOFF.next_delay(container.pull_backoff)
    last_termination = container.termination or container.last_termination
    return container._replace(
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


# Probes of a running container (kubelet: pkg/kubelet/prober), without simulating each one.
#
# A probe runs every period from the container's start, but not before its initial delay. The annotations give the results in
# advance, so only the probe that reaches a threshold is computed, and the pod is synced again at that time.

PEERS_INTERVAL = 5 * SECOND
NOT_YET = 24 * HOUR
"""Until a hung container answers its probes, unless it recovers earlier."""
WARN_INTERVAL = 5 * MINUTE
"""After the first events the recorder limits them to one per five minutes, so more are not created."""
PROBE_ERRORED = (
    "Readiness probe errored and resulted in unknown state: rpc error: code = Unknown desc = failed to exec in container: "
    "container is in CONTAINER_EXITED state"
)
"""As kubelet 1.34.3 with containerd 1.6.20 writes it."""


def run_probes(sync: SyncContext, spec: Obj, container: Container, role: Role) -> Container:
    """Return the container after its probes: with its readiness, or restarted if its startup or liveness probe failed."""
    ready_at = container.since + sync.behaviour.ready_after
    if "lifecycle" in spec:
        ready_at = max(ready_at, container.since + hooks.hook_duration(spec, "postStart"))
    hung = sync.behaviour.hung and role == "main"
    if hung and (spec.get("readinessProbe") or container.startup_passed_at is None):
        ready_at = sync.now + NOT_YET
    if container.signalled_at is not None:
        probe = "startup" if container.startup_passed_at is None else "liveness"
        container = hooks.await_exit(sync, spec, container, role, probe)
        if container.startup_passed_at is None:
            return container
    elif container.startup_passed_at is None:
        container = _check_startup(sync, spec, container, role, ready_at)
        if container.state != "running" or container.startup_passed_at is None:
            return container
    liveness = spec.get("livenessProbe")
    if liveness and not sync.stopping and container.signalled_at is None:
        container = _check_liveness(sync, spec, liveness, container, role, sync.behaviour.live and not hung)
        if container.state != "running":
            return container
    return _check_readiness(sync, spec, container, role, ready_at)


def probe_after_exit(sync: SyncContext, spec: Obj, container: Container, role: Role) -> None:
    """The container has just ended. Record the error of an exec probe that runs before the kubelet has noticed that."""
    probe = spec.get("readinessProbe") or {}
    if (
        container.ready
        and "exec" in probe
        and _tick(probe, container.since, sync.now + 1) <= sync.now + EXIT_DETECTION_DELAY
    ):
        sync.record_event("Warning", "Unhealthy", PROBE_ERRORED, container.name, role)


def _check_startup(sync: SyncContext, spec: Obj, container: Container, role: Role, ready_at: Instant) -> Container:
    probe = spec.get("startupProbe")
    if not probe or sync.stopping:
        return container._replace(startup_passed_at=sync.now)
    first = _tick(probe, container.since, container.since)
    passes_at = _tick(probe, container.since, ready_at)
    fails_at = first + (_number(probe, "failureThreshold", 3) - 1) * _period(probe)
    if passes_at <= fails_at:
        if sync.is_due(passes_at):
            return container._replace(startup_passed_at=sync.now)
    elif sync.now >= fails_at:
        _unhealthy(sync, spec, probe, "Startup", container, role, starting=True)
        return kill_after_probe(sync, spec, container, role, "startup")
    else:
        sync.requeue(fails_at)
    if container.readiness is None and sync.now >= first:
        _unhealthy(sync, spec, probe, "Startup", container, role, starting=True)
        return container._replace(readiness=ProbeResult(False, container.since, sync.now))
    if sync.now < first:
        sync.requeue(first)
    return container


def _check_liveness(
    sync: SyncContext, spec: Obj, probe: Obj, container: Container, role: Role, healthy: bool
) -> Container:
    result = container.liveness
    if result is None or result.healthy != healthy:
        result = ProbeResult(healthy, sync.now)
        container = container._replace(liveness=result)
    if healthy:
        return container
    first = _tick(probe, container.since, max(result.since, container.startup_passed_at or 0))
    kill_at = first + (_number(probe, "failureThreshold", 3) - 1) * _period(probe)
    if sync.now >= kill_at:
        _unhealthy(sync, spec, probe, "Liveness", container, role)
        return kill_after_probe(sync, spec, container, role, "liveness")
    if sync.now >= first and result.warned_at is None:
        _unhealthy(sync, spec, probe, "Liveness", container, role)
        container = container._replace(liveness=result._replace(warned_at=sync.now))
    sync.requeue(first if sync.now < first else kill_at)
    return container


def _check_readiness(sync: SyncContext, spec: Obj, container: Container, role: Role, ready_at: Instant) -> Container:
    behaviour = sync.behaviour
    healthy = sync.now >= ready_at and (
        role != "main"
        or (
            behaviour.ready
            and behaviour.fault != "NeverReady"
            and _has_peers(sync)
            and not (behaviour.on_failed_call == "unready" and is_calling_in_vain(container))
        )
    )
    result = container.readiness
    if result is None or result.healthy != healthy:
        result = ProbeResult(healthy, sync.now, result.warned_at if result is not None else None)
        container = container._replace(readiness=result)
    if not healthy and sync.now < ready_at:
        sync.requeue(ready_at)
    probe = spec.get("readinessProbe")
    if probe is None:
        if not healthy and sync.now >= ready_at and _should_warn(sync, result):
            container = _warn(sync, spec, None, container, role, starting=False)
        return container if container.ready == healthy else container._replace(ready=healthy)
    if healthy and container.ready:
        return container
    answers_since = max(result.since, container.startup_passed_at or 0)
    noticed_at = _tick(probe, container.since, answers_since)
    if healthy:
        changes_at = noticed_at + (_number(probe, "successThreshold", 1) - 1) * _period(probe)
        if sync.is_due(changes_at):
            return container._replace(ready=True)
        return container
    if sync.now < noticed_at:
        sync.requeue(noticed_at)
    elif _should_warn(sync, result):
        container = _warn(sync, spec, probe, container, role, starting=sync.now < ready_at)
    if container.ready:
        changes_at = noticed_at + (_number(probe, "failureThreshold", 3) - 1) * _period(probe)
        if sync.is_due(changes_at):
            return container._replace(ready=False)
    return container


def _has_peers(sync: SyncContext) -> bool:
    """Whether the pod finds enough peers. It checks periodically, because no event notifies it about them."""
    needed = sync.behaviour.needs_peers
    if not needed:
        return True
    sync.requeue(sync.now + PEERS_INTERVAL)
    return sync.snapshot.peers >= needed


def _should_warn(sync: SyncContext, result: ProbeResult) -> bool:
    """Whether to record an event: at the first failure, then once per interval."""
    if result.warned_at is not None and result.warned_at >= result.since:
        sync.requeue(result.warned_at + WARN_INTERVAL)
        return sync.now >= result.warned_at + WARN_INTERVAL
    sync.requeue(sync.now + WARN_INTERVAL)
    return True


def _warn(
    sync: SyncContext, spec: Obj, probe: Obj | None, container: Container, role: Role, starting: bool
) -> Container:
    _unhealthy(sync, spec, probe, "Readiness", container, role, starting)
    assert container.readiness is not None
    return container._replace(readiness=container.readiness._replace(warned_at=sync.now))


def _unhealthy(
    sync: SyncContext, spec: Obj, probe: Obj | None, kind: str, container: Container, role: Role, starting: bool = False
) -> None:
    message = _failure(sync, spec, probe, kind, starting)
    sync.record_event("Warning", "Unhealthy", f"{kind} probe failed: {message}", container.name, role)


def _failure(sync: SyncContext, spec: Obj, probe: Obj | None, kind: str, starting: bool) -> str:
    """Return the error message of the probe: an unhealthy answer, or connection refused.

    Nothing answers while the container starts, nor on a port that it does not have among those that it declares.
    """
    if probe is None:
        return "simulated by sim.quorate.dev annotations"
    address = sync.snapshot.address or "127.0.0.1"
    for field in ("httpGet", "tcpSocket"):
        target = probe.get(field)
        if target:
            port, declared = _port(spec, target.get("port")), [p.get("containerPort") for p in spec.get("ports") or ()]
            host = f"{target.get('host') or address}:{port}"
            connection_refused = f"dial tcp {host}: connect: connection refused"
            if field == "tcpSocket":
                return connection_refused
            scheme = str(target.get("scheme") or "HTTP").lower()
            url = f'Get "{scheme}://{host}{target.get("path") or "/"}": '
            refused = starting or (declared and port not in declared)
            return f"{url}{connection_refused}" if refused else "HTTP probe failed with statuscode: 503"
    if probe.get("grpc"):
        return 'service unhealthy (responded with "NOT_SERVING")'
    return f"simulated {kind.lower()} command exited with 1"


def _port(spec: Obj, port: Any) -> Any:
    for container_port in spec.get("ports") or ():
        if container_port.get("name") == port:
            return container_port.get("containerPort")
    return port


def _number(probe: Obj, field: str, default: int) -> int:
    return int(probe.get(field) or default)


def _period(probe: Obj) -> Duration:
    return _number(probe, "periodSeconds", 10) * SECOND


def _tick(probe: Obj, since: Instant, at: Instant) -> Instant:
    """Return the time of the first probe at or after `at`, for a container that started at `since`."""
    period = _period(probe)
    wanted = max(at - since, int(probe.get("initialDelaySeconds") or 0) * SECOND, 0)
    return since + -(-wanted // period) * period
