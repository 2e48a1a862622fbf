"""What simulated containers and kubelets serve: logs and /metrics pages."""

from collections.abc import Iterator
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.claims import annotation
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.errors import StatusError, bad_request
from quorate.kube.objects import annotations_of, name_of, status_of
from quorate.kube.pod import node_of, phase
from quorate.kube.ports import Reader
from quorate.kube.times import micro_time_text, parse_time
from quorate.simulator.nodes.simulated.annotations import PREFIX, is_unreachable
from quorate.simulator.nodes.simulated.lifecycle import FailedCall, PodLifecycle
from quorate.simulator.nodes.simulated.status import CANNOT_EXECUTE

# The logs of a simulated container, computed from its status: repeated requests return the same lines.

LOG, ARCHITECTURE = PREFIX + "log", PREFIX + "architecture"
LOG_INTERVAL: Duration = 30 * SECOND


class Run(NamedTuple):
    """One run of a container from `started` to `finished` (None: still running)."""

    image: str
    attempt: int
    started: Instant
    finished: Instant | None = None
    code: int = 0
    reason: str = ""
    messages: tuple[FailedCall, ...] = ()
    """What it logs instead of its ordinary lines, and when."""
    removed: str = ""
    """The id of its container, if the kubelet has removed that. The answer has status 200 even so."""

    def message_at(self, instant: Instant) -> str:
        found = (m.message for m in self.messages if m.since <= instant and (m.until is None or instant < m.until))
        return next(found, "")


def lines(
    pod: Obj, container: str, query: dict[str, str], now: Instant, lifecycle: PodLifecycle | None = None
) -> Iterator[str]:
    """Return the lines, oldest first. `query` as in the API: previous, tailLines, sinceSeconds, sinceTime, timestamps.

    `lifecycle` is the kubelet's memory of the pod: it knows which calls have failed.

    Raises StatusError (400) with the kubelet's message if the container has not run.
    """
    run = _run(pod, container, query.get("previous") in ("true", "1"))
    if run.removed:
        return iter((f"unable to retrieve container logs for {run.removed}",))
    run = run._replace(messages=_messages(pod, container, lifecycle))
    stamped = query.get("timestamps") in ("true", "1")
    if run.code == CANNOT_EXECUTE and annotation(pod, ARCHITECTURE):
        return iter((_line(f"exec {_program(pod, container)}: exec format error", run.started, stamped),))
    since = _since(query, now)
    until = now if run.finished is None else run.finished
    count = _count(run, until)
    first = 0
    while first < count and _at(run, first, count) < since:
        # The lines in between are evenly spaced: skip those that are too old.
        skipped = (since - _at(run, first, count)) // LOG_INTERVAL if first else 0
        first = min(count, first + max(1, skipped))
    tail = query.get("tailLines") or ""
    if tail.isdecimal():
        first = max(first, count - int(tail))
    return _lines(run, first, count, stamped)


def _lines(run: Run, first: int, count: int, stamped: bool) -> Iterator[str]:
    for i in range(first, count):
        yield _line(_text(run, i, count), _at(run, i, count), stamped)


def _line(text: str, at: Instant, stamped: bool) -> str:
    return f"{micro_time_text(at)[:-1]}000Z {text}" if stamped else text


def _messages(pod: Obj, container: str, lifecycle: PodLifecycle | None) -> tuple[FailedCall, ...]:
    """Return the errors of its calls, then what its annotation says for all other times."""
    own = next((c.failed_calls for c in (lifecycle.containers if lifecycle else ()) if c.name == container), ())
    text = annotation(pod, f"{LOG}.{container}") or annotation(pod, LOG)
    return (*own, FailedCall(text, 0)) if text else own


def _program(pod: Obj, container: str) -> str:
    """Return the program that the container runs; without a command a likely one of its image."""
    specs = (*(pod["spec"].get("initContainers") or ()), *pod["spec"]["containers"])
    spec = next(c for c in specs if c["name"] == container)
    name = spec["image"].partition("@")[0].rpartition("/")[2].partition(":")[0]
    return str((spec.get("command") or [f"/usr/local/bin/{name}"])[0])


def _count(run: Run, until: Instant) -> int:
    """A first line, one per LOG_INTERVAL, and a last one if the run has finished."""
    return 1 + max(0, until - run.started) // LOG_INTERVAL + (run.finished is not None)


def _at(run: Run, index: int, count: int) -> Instant:
    if run.finished is not None and index == count - 1:
        return run.finished
    return run.started + index * LOG_INTERVAL


def _text(run: Run, index: int, count: int) -> str:
    is_last = run.finished is not None and index == count - 1
    if index and not (is_last and run.code == 0) and (message := run.message_at(_at(run, index, count) - is_last)):
        return message
    if is_last:
        if run.code == 0:
            return "INFO  done, exiting with code 0"
        return f"FATAL {'out of memory' if run.reason == 'OOMKilled' else 'cannot go on'}, exiting with code {run.code}"
    if index == 0:
        return f"INFO  starting {run.image}" + (f" (restart {run.attempt})" if run.attempt else "")
    return f"INFO  up for {index * LOG_INTERVAL // SECOND}s"


def _run(pod: Obj, container: str, previous: bool) -> Run:
    name, status = name_of(pod), status_of(pod)
    if not node_of(pod):
        raise bad_request(f"pod {name} does not have a host assigned")
    found = next(
        (
            c
            for field in ("containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses")
            for c in status.get(field) or ()
            if c["name"] == container
        ),
        None,
    )
    where = f'container "{container}" in pod "{name}"'
    if found is None:
        raise bad_request(f"{where} is not available")
    state, attempt = found.get("state") or {}, int(found.get("restartCount") or 0)
    last = (found.get("lastState") or {}).get("terminated")
    if previous:
        if not last:
            raise bad_request(f"previous terminated {where} not found")
        run = _finished_run(found, last, attempt - 1 if "waiting" not in state else attempt)
        # The kubelet keeps only the newest of the containers that have ended.
        return run._replace(removed=last.get("containerID", "")) if "terminated" in state else run
    if state.get("running"):
        return Run(found["image"], attempt, parse_time(state["running"]["startedAt"]))
    if state.get("terminated"):
        return _finished_run(found, state["terminated"], attempt)
    if last:
        return _finished_run(found, last, attempt)
    reason = (state.get("waiting") or {}).get("reason") or "ContainerCreating"
    known = {"ErrImagePull": "image can't be pulled", "ImagePullBackOff": "trying and failing to pull image"}
    raise bad_request(f"{where} is waiting to start: {known.get(reason, reason)}")


def _finished_run(found: Obj, terminated: Obj, attempt: int) -> Run:
    started, finished = parse_time(terminated["startedAt"]), parse_time(terminated["finishedAt"])
    return Run(
        found["image"], max(0, attempt), started, finished, int(terminated["exitCode"]), terminated.get("reason") or ""
    )


def _since(query: dict[str, str], now: Instant) -> Instant:
    seconds = query.get("sinceSeconds") or ""
    if seconds.isdecimal():
        return now - int(seconds) * SECOND
    if query.get("sinceTime"):
        try:
            return parse_time(query["sinceTime"])
        except ValueError:
            raise bad_request(f"sinceTime: {query['sinceTime']!r} is no time") from None
    return 0


# The /metrics pages of simulated pods and kubelets, for Prometheus.

METRICS = PREFIX + "metrics"


def page(reader: Reader, obj: Obj, port: str, path: str) -> str | None:
    """Return the text of the page; None if the path is not served. `port` "" means the first declared container port.

    Raises StatusError (400, 503) with the API server's message if the target is unreachable.
    """
    if path != "metrics":
        return None
    if obj["kind"] == "Node":
        addresses = status_of(obj).get("addresses") or [{"address": name_of(obj)}]
        _require_reachable(obj, addresses[0]["address"], port or "10250")
        return _kubelet_metrics(obj, reader)
    return _pod_metrics(obj, reader, port)


def _pod_metrics(pod: Obj, reader: Reader, port: str) -> str:
    name, spec, status = name_of(pod), pod["spec"], status_of(pod)
    ports = [(str(p["containerPort"]), c["name"]) for c in spec["containers"] for p in c.get("ports") or ()]
    port = port or (ports[0][0] if ports else "80")
    address = status.get("podIP")
    if not address:
        raise bad_request("address not allowed")
    node = reader.get("nodes", "", spec.get("nodeName") or "")
    _require_reachable(node, address, port)
    listening = dict(reversed(ports)).get(port)
    running = {
        c["name"]: c["state"]["running"]
        for c in status.get("containerStatuses") or ()
        if "running" in (c.get("state") or {})
    }
    if listening not in running:
        raise _unreachable(address, port, "connect: connection refused")
    started = parse_time(running[listening]["startedAt"]) / SECOND
    own = str(annotations_of(pod).get(METRICS, ""))
    return (
        "# HELP process_start_time_seconds Start time of the process since unix epoch in seconds.\n"
        f"# TYPE process_start_time_seconds gauge\nprocess_start_time_seconds {started:.0f}\n"
        "# HELP quorate_simulated_container_info The container that this simulated process stands for.\n"
        "# TYPE quorate_simulated_container_info gauge\n"
        f'quorate_simulated_container_info{{pod="{name}",container="{listening}"}} 1\n'
        + (own.strip() + "\n" if own.strip() else "")
    )


def _kubelet_metrics(node: Obj, reader: Reader) -> str:
    """Return the kubelet metrics that common alerting rules use."""
    pods = [p for p in reader.indexed("pods", "node", name_of(node)) if phase(p) == "Running"]
    states = [
        next(iter(c.get("state") or {"waiting": {}})) for p in pods for c in p["status"].get("containerStatuses") or ()
    ]
    containers = "".join(
        f'kubelet_running_containers{{container_state="{shown}"}} {states.count(state)}\n'
        for state, shown in (("waiting", "created"), ("terminated", "exited"), ("running", "running"))
        if state in states
    )
    return (
        "# HELP kubelet_node_name [STABLE] The node's name. The count is always 1.\n# TYPE kubelet_node_name gauge\n"
        f'kubelet_node_name{{node="{name_of(node)}"}} 1\n'
        "# HELP kubelet_running_containers [ALPHA] Number of containers currently running\n"
        f"# TYPE kubelet_running_containers gauge\n{containers}"
        "# HELP kubelet_running_pods [ALPHA] Number of pods that have a running pod sandbox\n"
        f"# TYPE kubelet_running_pods gauge\nkubelet_running_pods {len(pods)}\n"
    )


def _require_reachable(node: Obj | None, address: str, port: str) -> None:
    if node is None or is_unreachable(node):
        raise _unreachable(address, port, "i/o timeout")


def _unreachable(address: str, port: str, error: str) -> StatusError:
    return StatusError("ServiceUnavailable", f"error trying to reach service: dial tcp {address}:{port}: {error}")
