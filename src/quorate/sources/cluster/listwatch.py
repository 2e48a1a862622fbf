"""Lists and watches a live cluster, and reads its clock. It never writes."""

import contextlib
from collections.abc import Iterator
from typing import Any

import orjson
import urllib3

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.clock import SECOND, Instant, wall_microseconds
from quorate.kube.times import parse_time
from quorate.sources.cluster.api_connection import CONNECT_TIMEOUT, READ_TIMEOUT, ClusterError, RequestError, read_error
from quorate.sources.cluster.client import ClusterClient, path_of

PAGE = 500
"""Objects per list request."""
WATCH_SECONDS = 240
"""Seconds after which the server ends a watch. A longer silence means that the connection is dead."""
METADATA_ONLY = frozenset({"secrets", "configmaps"})
"""Resources of which only the metadata is requested."""
JSON = "application/json"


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
            # A simulated world tells its time exactly, and may run faster than this machine's clock.
            self._has_clock = b'"quorate-' in response.data

    def check_storage(self, kind: APIResource) -> None:
        """Check that the server can read objects. One that has lost etcd still tells its version, and keeps its watches open."""
        try:
            self._request(path_of(kind, self.namespace), {"limit": "1"}, _accept(kind, "List"))
        except RequestError as error:
            if error.code >= 500:
                raise ClusterError(f"{self.cluster.source}: {error}") from None

    def list(self, kind: APIResource) -> tuple[list[Obj], str]:
        """Return all objects of a kind, and the resourceVersion from which to watch."""
        found: list[Obj] = []
        query = {"limit": str(PAGE)}
        while True:
            response = self._request(path_of(kind, self.namespace), query, _accept(kind, "List"))
            try:
                answer = orjson.loads(response.data)
                meta = answer["metadata"]
            except (ValueError, KeyError, TypeError):
                raise ClusterError(f"{self.cluster.source}: its response is not a list") from None
            found += answer.get("items") or ()
            if not meta.get("continue"):
                return found, str(meta.get("resourceVersion") or "0")
            query = {"limit": str(PAGE), "continue": meta["continue"]}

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
        timeouts = (CONNECT_TIMEOUT, WATCH_SECONDS + 30 if streamed else READ_TIMEOUT)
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
