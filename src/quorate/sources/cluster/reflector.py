"""Cache a live cluster's objects: list each resource once, then watch it. It never writes.

Each resource has its own thread. A watch that ends is resumed. After a failure it lists again: the server may have come
back with other data. A resource that is forbidden or not served is reported once and retried periodically.
"""

import contextlib
import threading
from collections import Counter
from collections.abc import Callable, Container, Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any, TypeVar

import orjson
import urllib3

from quorate.kube import Obj, api_resources
from quorate.kube.api_resources import APIResource
from quorate.kube.clock import MILLISECOND, SECOND, Instant
from quorate.kube.indexer import Indexer, key_of
from quorate.kube.objects import without
from quorate.kube.times import parse_time
from quorate.kube.volume_snapshots import SNAPSHOTS
from quorate.model.external_owners import LAST_APPLIED
from quorate.simulator.loop import Backoff
from quorate.sources.cluster.client import ClusterClient, path_of
from quorate.sources.cluster.connection import CONNECT_TIMEOUT, ClusterError, RequestError, read_error
from quorate.sources.cluster.paging import list_in_pages
from quorate.sources.cluster.writer import EXTERNAL, JSON
from quorate.system.http_client import json_of
from quorate.system.wall_clock import wall_microseconds

# Lists and watches a live cluster, and reads its clock. It never writes.

WATCH_SECONDS = 240
"""Seconds after which the server ends a watch. A longer silence means that the connection is dead."""
METADATA_ONLY = frozenset({"secrets", "configmaps"})
"""Resources of which only the metadata is requested."""


class WatchStream:
    """An open watch. Iterate over its events, (type, object), until the server or the connection ends."""

    def __init__(self, response: Any) -> None:
        self._response = response

    def __iter__(self) -> Iterator[tuple[str, Obj]]:
        """Raises RequestError at an ERROR event."""
        try:
            for line in _lines(self._response):
                event = orjson.loads(line)
                kind, obj = event["type"], event["object"]
                if kind == "ERROR":
                    raise RequestError(str(obj.get("message") or "the watch failed"), int(obj.get("code") or 500))
                yield kind, obj
        except (urllib3.exceptions.HTTPError, OSError, orjson.JSONDecodeError):
            return  # the connection ended, perhaps within a line; complete events have been yielded
        finally:
            self._response.close()

    def end(self) -> None:
        """End the watch. Call it from another thread."""
        with contextlib.suppress(ValueError, OSError):  # it has just ended
            self._response.shutdown()


class ListWatch:
    """Requests of a reflector. `namespace` "" means all. Methods raise RequestError, and ClusterError without a response."""

    def __init__(self, cluster: ClusterClient, namespace: str) -> None:
        self.cluster, self.namespace = cluster, namespace
        self._clock_offset = 0
        self._has_clock = False

    def check_connection(self) -> None:
        """Check that the server responds and accepts the credentials. Find out which clock it has."""
        try:
            response = self._request("/version", {}, JSON)
        except RequestError as error:
            if error.code == 401:
                raise ClusterError(f"{self.cluster.source}: {error}") from None
        else:
            # A simulated cluster reports its exact time, and may run faster than this machine's clock.
            self._has_clock = b'"quorate-' in response.data

    def check_storage(self, kind: APIResource) -> None:
        """Check that the server can read objects. One that has lost etcd still reports its version, and keeps its watches open."""
        try:
            self._request(path_of(kind, self.namespace), {"limit": "1"}, _accept(kind, "List"))
        except RequestError as error:
            if error.code >= 500:
                raise ClusterError(f"{self.cluster.source}: {error}") from None

    def list(self, kind: APIResource) -> tuple[list[Obj], str]:
        """Return all objects of a kind, and the resourceVersion from which to watch."""

        def page(query: dict[str, str]) -> Obj:
            content = json_of(self._request(path_of(kind, self.namespace), query, _accept(kind, "List")))
            if not isinstance(content, dict) or "metadata" not in content:
                raise ClusterError(f"{self.cluster.source}: its response is not a list")
            return content

        listing = list_in_pages(page, self.cluster.page_size)
        return listing.items, listing.version

    def watch(self, kind: APIResource, version: str) -> WatchStream:
        """Watch a kind from resourceVersion `version`."""
        query = {
            "watch": "1",
            "allowWatchBookmarks": "true",
            "resourceVersion": version,
            "timeoutSeconds": str(WATCH_SECONDS),
        }
        return WatchStream(self._request(path_of(kind, self.namespace), query, _accept(kind, ""), streamed=True))

    def now(self) -> Instant:
        """Return the cluster's time, or this machine's if the cluster's is unknown."""
        if self._has_clock:
            try:
                clock = orjson.loads(self._request("/quorate/clock", {}, JSON).data)
                self._clock_offset = parse_time(clock["now"]) - wall_microseconds()
            except (RequestError, ValueError, KeyError):
                self._has_clock = False
            except ClusterError:
                pass  # keep the last offset
            return wall_microseconds() + self._clock_offset
        # The Date header has whole seconds and is late by the network's latency.
        offset = self.cluster.connection.clock_offset
        return wall_microseconds() + (offset if abs(offset) > 2 * SECOND else 0)

    def _request(self, path: str, query: dict[str, str], accept: str, *, streamed: bool = False) -> Any:
        timeouts = (CONNECT_TIMEOUT, WATCH_SECONDS + 30) if streamed else None
        response = self.cluster.connection.request(
            "GET", path, query, {"Accept": accept}, timeouts=timeouts, streamed=streamed
        )
        if response.status == 200:
            return response
        raise read_error(response.status, response.data)


def _accept(kind: APIResource, suffix: str) -> str:
    if kind.group_resource in METADATA_ONLY:
        return f"application/json;as=PartialObjectMetadata{suffix};g=meta.k8s.io;v=v1"
    return JSON


def _lines(response: Any) -> Iterator[bytes]:
    """Yield each line as soon as it is complete."""
    rest = b""
    for chunk in response.stream(1 << 16, decode_content=True):
        *complete, rest = (rest + chunk).split(b"\n")
        yield from (line for line in complete if line.strip())


T = TypeVar("T")
OnChange = Callable[[str, Obj | None, Obj | None], None]
"""Takes (resource, old object, new object). It is called under the lock of the objects, so it must not wait."""

MAX_CONCURRENT_LISTS = 4
"""Lists that run at the same time."""
BACKOFF, FORBIDDEN_DELAY = Backoff(SECOND, 30 * SECOND), 300 * SECOND
"""The delay before the next attempt: after failures, and for a forbidden resource."""
BETWEEN_WATCHES = 200 * MILLISECOND
ADD_ONS = {SNAPSHOTS: EXTERNAL[SNAPSHOTS]}
"""Custom resources that can be read too. A cluster that does not serve one simply has no such objects."""


@dataclass(frozen=True, slots=True)
class Attempts:
    """Numbers of lists and watches, by (resource, "success" or "error")."""

    lists: Counter[tuple[str, str]] = field(default_factory=Counter)
    watches: Counter[tuple[str, str]] = field(default_factory=Counter)


@contextlib.contextmanager
def _counted(attempts: Counter[tuple[str, str]], kind: APIResource) -> Iterator[None]:
    try:
        yield
    except (RequestError, ClusterError):
        attempts[kind.group_resource, "error"] += 1
        raise
    attempts[kind.group_resource, "success"] += 1


class Reflector:
    """Starts with `start`. Its threads call `log` with a line for the user when a resource fails or recovers."""

    def __init__(
        self,
        cluster: ClusterClient,
        resources: Iterable[str],
        log: Callable[[str], None],
        namespace: str = "",
        on_change: OnChange | None = None,
        with_managers: Container[str] = (),
    ) -> None:
        """`with_managers`: the resources whose managedFields are kept."""
        self._with_managers = with_managers
        self.log, self._on_change = log, on_change
        self.attempts = Attempts()
        self.unread: dict[str, str] = {}
        """Resources that cannot be read at present, and the reason."""
        self._source = ListWatch(cluster, namespace)
        self._resources = [kind for resource in resources if (kind := kind_of(resource)) is not None]
        self._unsynced = {kind.group_resource for kind in self._resources}
        self._objects = Indexer()
        self._lock = threading.Lock()
        self._has_synced, self._stop = threading.Event(), threading.Event()
        self._list_slots = threading.Semaphore(MAX_CONCURRENT_LISTS)
        self._open: dict[str, WatchStream] = {}

    def start(self) -> None:
        """Start all threads. Raises ClusterError if the server does not respond or rejects the credentials."""
        self._source.check_connection()
        for kind in self._resources:
            threading.Thread(target=self._run, args=(kind,), name=f"mirror {kind.group_resource}", daemon=True).start()

    def stop(self) -> None:
        self._stop.set()
        self.renew_watches()

    def renew_watches(self) -> None:
        """End the open watches, so that they are resumed: after a network outage they may be dead without an error."""
        for watched in list(self._open.values()):
            watched.end()

    def wait_for_sync(self, timeout: float = 0) -> bool:
        """Whether every resource has been listed or has failed. Waits for it up to `timeout` seconds."""
        return self._has_synced.wait(timeout)

    def unsynced(self) -> list[str]:
        """Return the resources that have neither been listed nor failed yet."""
        return sorted(self._unsynced)

    def read(self, call: Callable[[Indexer], T]) -> T:
        """Return `call(objects)`. The objects do not change meanwhile."""
        with self._lock:
            return call(self._objects)

    def listed(self, resource: str, namespace: str) -> list[Obj] | None:
        """Return what a list request would; None if the cache is incomplete for it. `namespace` "": all."""
        kind = next((kind for kind in self._resources if kind.group_resource == resource), None)
        if kind is None or resource in METADATA_ONLY or resource in self.unread or resource in self._unsynced:
            return None
        if kind.namespaced and self._source.namespace not in ("", namespace):
            return None
        return self.read(lambda objects: [*objects.list(resource, namespace or None if kind.namespaced else None)])

    def check_connection(self) -> None:
        """Raises ClusterError if the server does not respond, rejects the credentials, or cannot read the first resource."""
        self._source.check_connection()
        self._source.check_storage(self._resources[0])

    def now(self) -> Instant:
        """Return the cluster's time."""
        return self._source.now()

    # -- one resource

    def _run(self, kind: APIResource) -> None:
        version, backoff = "", BACKOFF.first
        while not self._stop.is_set():
            delay = BETWEEN_WATCHES
            try:
                if not version:
                    version = self._list(kind)
                for change, obj in self._watch(kind, version):
                    version, backoff = self._apply_event(kind, change, obj), BACKOFF.first
            except RequestError as error:
                if error.code == 410 and version:
                    version = ""  # the server has compacted the changes since then: list again
                elif error.code == 404 and kind.group_resource in ADD_ONS:
                    version, delay = "", FORBIDDEN_DELAY
                    self._replace(kind, ())
                    self._on_success(kind)
                elif error.code in (403, 404, 405):
                    version, delay = "", FORBIDDEN_DELAY
                    self._on_failure(kind, error.message)
                    self._replace(kind, ())
                else:
                    version, delay = version if error.code == 429 else "", backoff
                    self._on_failure(kind, error.message)
            except Exception as error:  # If this thread ended, the cache would silently go stale.
                version, delay = "", backoff
                self._on_failure(kind, str(error) if isinstance(error, ClusterError) else repr(error))
            if delay >= backoff:
                backoff = BACKOFF.next_delay(backoff)
            self._stop.wait(delay / SECOND)

    def _list(self, kind: APIResource) -> str:
        """List a resource and return the resourceVersion from which to watch."""
        with self._list_slots, _counted(self.attempts.lists, kind):
            objects, version = self._source.list(kind)
        self._replace(kind, objects)
        self._on_success(kind)
        return version

    def _watch(self, kind: APIResource, version: str) -> WatchStream:
        with _counted(self.attempts.watches, kind):
            watched = self._source.watch(kind, version)
        self._open[kind.group_resource] = watched
        if self._stop.is_set():
            watched.end()
        self._on_success(kind)
        return watched

    def _apply_event(self, kind: APIResource, change: str, obj: Obj) -> str:
        """Apply a watch event and return its resourceVersion."""
        if change != "BOOKMARK":
            new = None if change == "DELETED" else self._stored(kind, obj)
            with self._lock:
                old = self._objects.get(kind.group_resource, *key_of(obj))
                if old is not None or new is not None:
                    self._apply(kind, old, new)
        return str(obj["metadata"]["resourceVersion"])

    def _replace(self, kind: APIResource, objects: Iterable[Obj]) -> None:
        with self._lock:
            old = {key_of(obj): obj for obj in self._objects.list(kind.group_resource)}
            for obj in objects:
                self._apply(kind, old.pop(key_of(obj), None), self._stored(kind, obj))
            for deleted in old.values():
                self._apply(kind, deleted, None)

    def _stored(self, kind: APIResource, obj: Obj) -> Obj:
        # Items of a list have neither kind nor apiVersion.
        kept = obj if kind.group_resource in self._with_managers else _trim(obj)
        return {**kept, "kind": kind.kind, "apiVersion": kind.api_version}

    def _apply(self, kind: APIResource, old: Obj | None, new: Obj | None) -> None:
        self._objects.apply(kind.group_resource, old, new, 0)
        if self._on_change is not None:
            self._on_change(kind.group_resource, old, new)

    def _on_success(self, kind: APIResource) -> None:
        if self.unread.pop(kind.group_resource, None) is not None:
            self.log(f"{kind.group_resource}: can be read again")
        self._mark_synced(kind)

    def _on_failure(self, kind: APIResource, reason: str) -> None:
        if self.unread.get(kind.group_resource) != reason:
            self.unread[kind.group_resource] = reason
            self.log(f"{kind.group_resource}: {reason}")
        self._mark_synced(kind)

    def _mark_synced(self, kind: APIResource) -> None:
        with self._lock:
            self._unsynced.discard(kind.group_resource)
            if not self._unsynced:
                self._has_synced.set()


def kind_of(resource: str) -> APIResource | None:
    """Return a resource that a reflector can read."""
    return api_resources.by_resource(resource) or ADD_ONS.get(resource)


def _trim(obj: Obj) -> Obj:
    """Drop the metadata that no metric shows; it is the largest part of many objects."""
    meta = without(obj["metadata"], "managedFields")
    if LAST_APPLIED in (meta.get("annotations") or {}):
        meta["annotations"] = {k: v for k, v in meta["annotations"].items() if k != LAST_APPLIED}
    return {**obj, "metadata": meta}
