"""The connections of a running container: what it logs while one fails, and when it gives up."""

from dataclasses import replace

from quorate.kube.clock import MINUTE, SECOND, Duration
from quorate.simulator.nodes.simulated.lifecycle import Container, FailedCall
from quorate.simulator.nodes.simulated.sync import SyncContext

RETRY_INTERVAL: Duration = 5 * SECOND
"""No event tells the pod about the others, so it tries again."""
CHECK_INTERVAL: Duration = 30 * SECOND
"""The same while all calls succeed."""
PATIENCE: Duration = 10 * SECOND
"""How long a container tries before it exits."""
PEERS = "peers"
"""In place of a URL: the connections to the peers that the pod needs."""
KEPT: Duration = 30 * MINUTE
"""How long the logs keep errors that are over."""


def check_calls(sync: SyncContext, container: Container) -> Container:
    """Return the container with the error that it logs now."""
    urls = {PEERS, *(call.url for call in sync.behaviour.calls)}
    message = next((error for url, error in sync.snapshot.call_errors if url in urls), "")
    sync.requeue(sync.now + (RETRY_INTERVAL if message else CHECK_INTERVAL))
    last = _present(container)
    if message == (last.message if last is not None else ""):
        return container
    old = [f for f in container.failed_calls if f.until is None or f.until > sync.now - KEPT]
    if last is not None:
        old[-1] = replace(last, until=sync.now)
    new = (FailedCall(message, sync.now),) if message else ()
    return replace(container, failed_calls=(*old, *new))


def _present(container: Container) -> FailedCall | None:
    last = container.failed_calls[-1] if container.failed_calls else None
    return last if last is not None and last.until is None else None


def is_calling_in_vain(container: Container) -> bool:
    return _present(container) is not None


def has_given_up(sync: SyncContext, container: Container) -> bool:
    last = _present(container)
    return last is not None and sync.now >= max(last.since, container.since) + PATIENCE
