"""Wait until an object fulfils a condition, written as for `kubectl wait`."""

import asyncio
from collections.abc import Callable
from typing import Any

import orjson

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.clock import Duration
from quorate.kube.objects import field_at, spec_of, status_of, uid_of
from quorate.kube.pod import condition
from quorate.simulator.apiserver.columns.jsonpath import first
from quorate.simulator.apiserver.store import Change
from quorate.simulator.server.driver import Driver
from quorate.simulator.world import World


def rolled_out(obj: Obj) -> bool:
    """Whether `kubectl rollout status` would report success. Raises ValueError for a kind that is not rolled out."""
    status, spec = status_of(obj), spec_of(obj)
    kind = obj.get("kind")
    if kind not in ("Deployment", "StatefulSet", "DaemonSet"):
        raise ValueError(f"a {kind} has no rollout: wait for a condition, or pass a function")
    if status.get("observedGeneration", 0) < obj["metadata"].get("generation", 0):
        return False
    if kind == "DaemonSet":
        desired = status.get("desiredNumberScheduled", 0)
        return bool(status.get("updatedNumberScheduled", 0) >= desired <= status.get("numberAvailable", 0))
    replicas = spec.get("replicas", 1)
    updated, available = status.get("updatedReplicas", 0), status.get("availableReplicas", 0)
    if kind == "Deployment":
        return bool(updated >= replicas and status.get("replicas", 0) <= updated <= available)
    if status.get("readyReplicas", 0) < replicas:
        return False
    partition = field_at(spec, "updateStrategy", "rollingUpdate").get("partition") or 0
    if partition:
        return bool(updated >= replicas - partition)
    return status.get("updateRevision") == status.get("currentRevision")


MAX_EVENTS = 5


class WaitTimeoutError(AssertionError):
    """The object did not fulfil the condition in time. The message has its status and its last events."""


def kind_named(world: World, word: str) -> APIResource:
    """Return the resource of "statefulset", "statefulsets", "sts", "StatefulSet" or "statefulsets.apps". Raises ValueError."""
    low = word.lower()
    for kind in world.server.rest_mapper.all():
        names = (kind.plural, kind.singular, kind.kind.lower(), *kind.short_names)
        if kind.stored and (low in names or low in [f"{name}.{kind.group}" for name in names]):
            return kind
    raise ValueError(f"unknown resource type {word!r}")


def find(world: World, what: str, namespace: str) -> Obj | None:
    """Return an object, e.g. find(world, "sts/web", "default"); None if it does not exist."""
    word, _, name = what.partition("/")
    if not name:
        raise ValueError(f"{what!r} is not an object: expected KIND/NAME, e.g. statefulset/web")
    kind = kind_named(world, word)
    return world.get(kind.stored_resource, namespace if kind.namespaced else "", name)


class WaitCondition:
    """An object, and the condition that it is to fulfil."""

    def __init__(self, world: World, what: str, until: str | Callable[[Obj], Any], namespace: str) -> None:
        self.world, self.what, self.until, self.namespace = world, what, until, namespace
        self._is_fulfilled = _is_fulfilled(until)
        self._error: Exception | None = None

    def now(self) -> Obj | None:
        return find(self.world, self.what, self.namespace)

    def holds(self) -> bool:
        """Whether the condition holds. It does not if the function fails because a field does not exist yet."""
        try:
            fulfilled, self._error = bool(self._is_fulfilled(self.now())), None
        except (LookupError, TypeError, AttributeError) as error:
            fulfilled, self._error = False, error
        return fulfilled

    def error_message(self, limit: str) -> str:
        """Return the message of the WaitTimeoutError."""
        until = self.until if isinstance(self.until, str) else getattr(self.until, "__name__", "as wanted")
        obj = self.now()
        if obj is None:
            return f"{self.what}: not {until} {limit}; there is no such object in namespace {self.namespace}"
        lines = [f"{self.what}: not {until} {limit}"]
        if self._error is not None:
            lines.append(f"the function raised {self._error!r}")
        if "status" in obj:
            lines.append(f"status: {orjson.dumps(obj['status']).decode()}")
        events = [
            e for e in self.world.reader.list("events") if (e.get("involvedObject") or {}).get("uid") == uid_of(obj)
        ]
        events.sort(key=lambda e: int(e["metadata"]["resourceVersion"]))
        lines += [f"event: {e.get('type')} {e.get('reason')}: {e.get('message')}" for e in events[-MAX_EVENTS:]]
        return "\n".join(lines)


def _is_fulfilled(until: str | Callable[[Obj], Any]) -> Callable[[Obj | None], Any]:
    if callable(until):
        return lambda obj: obj is not None and until(obj)
    verb, _, rest = until.partition("=")
    if verb == "condition" and rest:
        type, _, status = rest.partition("=")
        return lambda obj: _has(obj, type, status or "True")
    if verb == "jsonpath" and rest.startswith("{"):
        path, _, value = rest.partition("}=")
        return lambda obj: obj is not None and _at(path, obj, value)
    words: dict[str, Callable[[Obj | None], Any]] = {
        "create": lambda obj: obj is not None,
        "delete": lambda obj: obj is None,
        "rollout": lambda obj: obj is not None and rolled_out(obj),
    }
    if until not in words:
        raise ValueError(
            f"cannot wait for {until!r}: expected create, delete, rollout, condition=TYPE, "
            f"jsonpath={{.path}}=VALUE or a function"
        )
    return words[until]


def _has(obj: Obj | None, type: str, status: str) -> bool:
    found = None if obj is None else condition(obj, type)
    return found is not None and str(found.get("status")).lower() == status.lower()


def _at(path: str, obj: Obj, value: str) -> bool:
    found = first(path, obj)
    return found is not None and (not value or (str(found).lower() if isinstance(found, bool) else str(found)) == value)


class _Commits:
    def __init__(self) -> None:
        self.received = asyncio.Event()

    def on_change(self, _: Change) -> None:
        self.received.set()


async def wait(condition_: WaitCondition, driver: Driver, timeout: float, within: Duration | None) -> Obj | None:
    """Wait in the simulated cluster's thread until the condition holds.

    timeout   seconds of real time
    within    run the simulated cluster as fast as possible, up to this duration of its time; None: wait
    """
    try:
        async with asyncio.timeout(timeout):
            if within is not None:
                if await driver.fast_forward_until(condition_.holds, within):
                    return condition_.now()
                raise WaitTimeoutError(condition_.error_message("within that time of the cluster"))
            commits = _Commits()
            condition_.world.subscribe(commits.on_change)
            try:
                while not condition_.holds():
                    commits.received.clear()
                    driver.wake()
                    await commits.received.wait()
            finally:
                condition_.world.store.unsubscribe(commits.on_change)
    except TimeoutError:
        raise WaitTimeoutError(condition_.error_message(f"after {timeout:g} s")) from None
    return condition_.now()
