"""Writes for remedies: Kubernetes API requests, sent to a live cluster or directly to a simulated world."""

import time
from typing import Any, Protocol
from urllib.parse import quote

import orjson

from quorate.kube import api_resources
from quorate.kube.api_resources import APIResource
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.times import without_null_times
from quorate.model.fix import Create, Delete, Evict, ObjectRef, Patch
from quorate.sources.cluster.client import ClusterClient, ClusterError, path_of
from quorate.sources.cluster.cluster_writer import RequestError

Obj = dict[str, Any]
Query = dict[str, str]
Response = tuple[int, bytes]
"""(HTTP status, body)"""

MANAGER = "quorate-fix"
"""The field manager of fixes."""
EXTERNAL = {
    r.group_resource: r
    for r in (
        APIResource("snapshot.storage.k8s.io", "v1", "VolumeSnapshot", "volumesnapshots", "volumesnapshot", True, ""),
        APIResource(
            "snapshot.storage.k8s.io",
            "v1",
            "VolumeSnapshotContent",
            "volumesnapshotcontents",
            "volumesnapshotcontent",
            False,
            "",
        ),
        APIResource(
            "snapshot.storage.k8s.io",
            "v1",
            "VolumeSnapshotClass",
            "volumesnapshotclasses",
            "volumesnapshotclass",
            False,
            "",
        ),
        APIResource("velero.io", "v1", "Backup", "backups", "backup", True, ""),
        APIResource("velero.io", "v1", "Restore", "restores", "restore", True, ""),
        APIResource("velero.io", "v1", "PodVolumeBackup", "podvolumebackups", "podvolumebackup", True, ""),
        APIResource("velero.io", "v2alpha1", "DataUpload", "datauploads", "dataupload", True, ""),
    )
}
"""Custom resources that changes use. Not every cluster serves them: a request is then answered with 404."""
PATCHES = {"merge": "application/merge-patch+json", "json": "application/json-patch+json"}


class Transport(Protocol):
    """Sends requests. `request` raises RequestError if there is no response."""

    def request(self, method: str, path: str, query: Query, content_type: str, body: bytes) -> Response: ...

    @property
    def server_time(self) -> Instant: ...


class Clock(Protocol):
    def now(self) -> Instant: ...

    def wait(self, by: Duration) -> None: ...


class ApiWriter:
    """A `diagnosis.fixing.cluster_writer.ClusterWriter`. It never sends a grace period, so it cannot force a deletion."""

    def __init__(self, transport: Transport, clock: Clock, manager: str = MANAGER) -> None:
        self.transport, self.clock, self.manager = transport, clock, manager

    @property
    def now(self) -> Instant:
        return self.clock.now()

    @property
    def server_time(self) -> Instant:
        return self.transport.server_time

    def wait(self, by: Duration) -> None:
        self.clock.wait(by)

    def read(self, ref: ObjectRef) -> Obj | None:
        code, body = self.transport.request("GET", _path(ref), {}, "", b"")
        return None if code == 404 else without_null_times(_decode(code, body))

    def list(self, resource: str, namespace: str) -> list[Obj]:
        kind = _kind(resource)
        found = _decode(*self.transport.request("GET", path_of(kind, namespace), {}, "", b""))
        # Items of a list have neither kind nor apiVersion.
        return [{"kind": kind.kind, "apiVersion": kind.api_version, **item} for item in found.get("items") or ()]

    def send(self, do: Patch | Delete | Evict | Create, uid: str, version: str, dry_run: bool) -> Obj:
        query = {"fieldManager": self.manager, **({"dryRun": "All"} if dry_run else {})}
        path = _path(do.ref)
        match do:
            case Patch():
                return self._write("PATCH", path, query, PATCHES[do.type], do.body)
            case Create():
                return self._write("POST", path.rpartition("/")[0], query, JSON, do.obj)
            case Delete():
                options = _options(uid, version, dry_run)
                options["propagationPolicy"] = "Orphan" if do.orphan else "Background"
                return self._write("DELETE", path, {}, JSON, options)
            case Evict():
                meta = {"name": do.ref.name, "namespace": do.ref.namespace}
                body = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": meta}
                options = _options(uid, "", dry_run)
                return self._write("POST", f"{path}/eviction", {}, JSON, {**body, "deleteOptions": options})

    def _write(self, method: str, path: str, query: Query, content_type: str, body: Any) -> Obj:
        answer: Obj = without_null_times(
            _decode(*self.transport.request(method, path, query, content_type, orjson.dumps(body)))
        )
        return answer


JSON = "application/json"


def _options(uid: str, version: str, dry_run: bool) -> Obj:
    conditions = {k: v for k, v in (("uid", uid), ("resourceVersion", version)) if v}
    out: Obj = {"apiVersion": "v1", "kind": "DeleteOptions"}
    if conditions:
        out["preconditions"] = conditions
    if dry_run:
        out["dryRun"] = ["All"]
    return out


def _kind(resource: str) -> APIResource:
    return api_resources.by_resource(resource) or EXTERNAL[resource]


def _path(ref: ObjectRef) -> str:
    return f"{path_of(_kind(ref.resource), ref.namespace)}/{quote(ref.name)}"


def _decode(code: int, body: bytes) -> Obj:
    """Raises Failed."""
    try:
        content = orjson.loads(body) if body else {}
    except ValueError:
        content = {}
    if not 200 <= code < 300:
        message = content.get("message") if isinstance(content, dict) else None
        raise RequestError(f"the server refuses ({code}): {message or body[:200].decode('utf-8', 'replace')}", code)
    if not isinstance(content, dict):
        raise RequestError("the server's answer is no object")
    return content


class ClusterTransport:
    """Sends requests to a live cluster."""

    def __init__(self, cluster: ClusterClient) -> None:
        self.cluster = cluster

    def request(self, method: str, path: str, query: Query, content_type: str, body: bytes) -> Response:
        headers = {"Content-Type": content_type} if content_type else {}
        try:
            response = self.cluster.connection.request(method, path, query, headers, body or None)
        except ClusterError as error:
            raise RequestError(str(error)) from None
        return response.status, response.data

    @property
    def server_time(self) -> Instant:
        return self.cluster.now


class WallClock:
    def now(self) -> Instant:
        return time.monotonic_ns() // 1000

    def wait(self, by: Duration) -> None:
        time.sleep(by / SECOND)


def live_writer(cluster: ClusterClient, manager: str = MANAGER) -> ApiWriter:
    return ApiWriter(ClusterTransport(cluster), WallClock(), manager)
