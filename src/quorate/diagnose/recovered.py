"""Complaints and crashes that are over: the server that they are about is back, or the program has got further since."""

from quorate.diagnose.connections.calls import service_of_host
from quorate.diagnose.connections.listening import pods_behind
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.pod import condition, is_ready
from quorate.model.events import instant
from quorate.model.evidence import Evidence
from quorate.model.logs.lines import LogLine, parse_lines
from quorate.model.logs.messages import (
    CONNECTED,
    NOT,
    OCCASIONAL,
    OVER,
    UNREACHED,
    LogMessage,
    messages_in,
    messages_of,
)
from quorate.model.managed_fields import spec_writes
from quorate.model.pod_state import FEW_RESTARTS, PodState, state_of

QUIET: Duration = 10 * MINUTE
"""Who still does not reach it would have said so again by then,"""
LEAST_QUIET: Duration = 20 * SECOND
"""and sooner, but not before this, if it has said so every few seconds."""
SLACK = MINUTE
"""The last clients learn of a new pod a little later."""


def server_came_back(evidence: Evidence, pod: PodState, message: LogMessage) -> bool:
    """Whether a ready pod has not reached a server only until that became ready or the way to it was changed, and has been silent since."""
    if pod.stage != "ready" or message.kind not in UNREACHED or message.at is None:
        return False
    silence, pause = evidence.now - message.at, QUIET
    if message.count >= OCCASIONAL and message.first_at is not None:
        pause = (message.at - message.first_at) // (message.count - 1)
    service = _service(evidence, pod, message)
    if service is None or not (ready := _ready_since(evidence, service)):
        return False
    if message.kind == "unresolved" and message.at < (instant(service["metadata"].get("creationTimestamp")) or 0):
        return True
    if silence < min(QUIET, max(LEAST_QUIET, 2 * pause)):
        return False
    fixed = max(*ready, *map(_written, (service, *_policies(evidence, pod, service))))
    # Who has complained after that, too, has to be silent for longer.
    return message.at - (SLACK if silence >= min(QUIET, OVER * pause) else SECOND) <= fixed


def has_recovered(evidence: Evidence, pod: PodState) -> bool:
    """Whether a container is ready after crashes for want of a server, and has reached that since, or that has only come since.

    The time cannot tell so soon: a run that waits for a server in vain may take minutes.
    """
    message = _ended_with(evidence, pod) if pod.running_since is not None and is_ready(pod.pod) else None
    if message is None:
        return False
    present = parse_lines(evidence.timed_log(pod.pod, pod.container))
    if messages_in(evidence, present, ready=True):
        return False
    if fixed_since(evidence, pod):
        return True
    # Who connects at each start, and loses the server later, has not got further.
    before, host = parse_lines(evidence.timed_log(pod.pod, pod.container, True)), message.named("host").split(".")[0]
    return bool(host and before) and _connects(present, host) and not _connects(before, host)


def fixed_since(evidence: Evidence, pod: PodState) -> str:
    """Return what has changed, after a container last ended for want of a server, on the way to that server; "" if nothing has."""
    message = _ended_with(evidence, pod)
    service = _service(evidence, pod, message) if message is not None else None
    ended = pod.exit.finished if pod.exit is not None else None
    if message is None or service is None or ended is None or not (ready := _ready_since(evidence, service)):
        return ""
    if pod.running_since is not None and messages_in(
        evidence, parse_lines(evidence.timed_log(pod.pod, pod.container)), False
    ):
        return ""
    if pod.running_since is None and evidence.now - ended > QUIET:
        return ""  # The kubelet should have started it again by now.
    label = f"Service/{service['metadata']['name']}"
    if (instant(service["metadata"].get("creationTimestamp")) or 0) > ended:
        return f"{label} was created"
    if message.kind == "unresolved":
        return ""
    # A server that is ready again and again is no remedy, but the cause.
    restarts = (state_of(p, evidence.now).restarts for p in pods_behind(evidence, service))
    if min(ready) > ended and max(restarts) < FEW_RESTARTS:
        return f"{label} has got a ready pod"
    changed = next((o for o in (service, *_policies(evidence, pod, service)) if _written(o) > ended), None)
    return f"{changed['kind']}/{changed['metadata']['name']} was changed" if changed is not None else ""


def _ended_with(evidence: Evidence, pod: PodState) -> LogMessage | None:
    """Return the message with which a container has ended by itself, if it is that a server was not reached."""
    if pod.stage not in ("crashing", "init") or pod.exit is None or not 0 < pod.exit.code < 128:
        return None
    return next((m for m in messages_of(evidence, pod.pod, pod.container)[:1] if m.kind in UNREACHED), None)


def _policies(evidence: Evidence, pod: PodState, service: Obj) -> list[Obj]:
    namespaces = dict.fromkeys(o["metadata"].get("namespace", "") for o in (pod.pod, service))
    return [p for n in namespaces for p in evidence.list("networkpolicies.networking.k8s.io", n)]


def _connects(log: list[LogLine], host: str) -> bool:
    return any(host in w.text and CONNECTED.search(w.text) and not NOT.search(w.text) for w in log)


def _service(evidence: Evidence, pod: PodState, message: LogMessage) -> Obj | None:
    return service_of_host(evidence, message.named("host"), pod.pod["metadata"].get("namespace", ""))


def _ready_since(evidence: Evidence, service: Obj) -> list[Instant]:
    """Return since when the pods behind a Service are ready; without those that are only between two crashes."""
    pods = [p for p in pods_behind(evidence, service) if state_of(p, evidence.now).stage == "ready"]
    return [instant((condition(p, "Ready") or {}).get("lastTransitionTime")) or 0 for p in pods]


def _written(obj: Obj) -> Instant:
    """Return when an object was made, or its spec last changed; 0 if that is not known."""
    return max(instant(obj["metadata"].get("creationTimestamp")) or 0, 0, *(w.at or 0 for w in spec_writes(obj)))
