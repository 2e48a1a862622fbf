"""The logs of a simulated container, computed from its status: repeated requests return the same lines."""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from quorate.kube import Obj
from quorate.kube.claims import annotation
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.errors import bad_request
from quorate.kube.times import micro_time_text, parse_time
from quorate.simulator.nodes.simulated.annotations import PREFIX
from quorate.simulator.nodes.simulated.lifecycle import FailedCall, PodLifecycle
from quorate.simulator.nodes.simulated.status import CANNOT_EXECUTE

LOG, ARCHITECTURE = PREFIX + "log", PREFIX + "architecture"
LOG_INTERVAL: Duration = 30 * SECOND


@dataclass(frozen=True, slots=True)
class Run:
    """One run of a container from `started` to `finished` (None: still running)."""

    image: str
    attempt: int
    started: Instant
    finished: Instant | None = None
    code: int = 0
    reason: str = ""
    messages: tuple[FailedCall, ...] = ()
    """What it logs instead of its ordinary lines, and when."""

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
    run = replace(run, messages=_messages(pod, container, lifecycle))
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
    name, status = pod["metadata"]["name"], pod.get("status") or {}
    if not pod["spec"].get("nodeName"):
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
        return _finished_run(found, last, attempt - 1 if "waiting" not in state else attempt)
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
