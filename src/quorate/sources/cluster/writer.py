"""The one way to change a cluster, live or simulated: the actions of a fix or a change as requests, with their preconditions."""

import time
from collections.abc import Callable, Container, Sequence
from typing import Any, Protocol
from urllib.parse import quote

import orjson

from quorate.kube import Obj, api_resources
from quorate.kube.api_resources import APIResource
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.objects import metadata_of, status_of
from quorate.kube.times import without_null_times
from quorate.model.fix import Create, Delete, Evict, ObjectRef, Patch
from quorate.sources.cluster.client import NOT_KUBERNETES, ClusterClient, path_of
from quorate.sources.cluster.connection import NOT_IN_DUMP, UNAUTHORIZED, ClusterError, RequestError, status_message
from quorate.sources.cluster.paging import PAGE_SIZE, list_in_pages

Query = dict[str, str]
Response = tuple[int, bytes]
"""(HTTP status, body)"""

MANAGER = "quorate-fix"
"""The field manager of fixes."""
EXTERNAL = {
    f"{kind.lower()}{plural}.{group}": APIResource(
        group, version, kind, kind.lower() + plural, kind.lower(), namespaced, ""
    )
    for group, version, kind, plural, namespaced in (
        ("snapshot.storage.k8s.io", "v1", "VolumeSnapshot", "s", True),
        ("snapshot.storage.k8s.io", "v1", "VolumeSnapshotContent", "s", False),
        ("snapshot.storage.k8s.io", "v1", "VolumeSnapshotClass", "es", False),
        ("chaos-mesh.org", "v1alpha1", "NetworkChaos", "", True),
        ("chaos-mesh.org", "v1alpha1", "PodChaos", "", True),
        ("velero.io", "v1", "Backup", "s", True),
        ("velero.io", "v1", "Restore", "s", True),
        ("velero.io", "v1", "PodVolumeBackup", "s", True),
        ("velero.io", "v2alpha1", "DataUpload", "s", True),
    )
}
"""Custom resources that changes use. Not every cluster serves them: a request is then answered with 404."""
ACCESS_REVIEWS = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews"
PATCHES = {
    "merge": "application/merge-patch+json",
    "json": "application/json-patch+json",
    "strategic": "application/strategic-merge-patch+json",
}


class Transport(Protocol):
    """The connection to an API server, and the clock for waiting on it."""

    def request(self, method: str, path: str, query: Query, content_type: str, body: bytes) -> Response:
        """Raises RequestError if there is no response."""

    @property
    def server_time(self) -> Instant: ...

    def now(self) -> Instant: ...

    def wait(self, by: Duration) -> None: ...


class ClusterWriter:
    """Reads and writes objects. Methods raise RequestError. It never forces a deletion."""

    def __init__(self, transport: Transport, manager: str = MANAGER, page_size: int = PAGE_SIZE) -> None:
        self.transport = transport
        self.manager = manager
        self.page_size = page_size
        self.before_request: Callable[[], None] | None = None
        """Set while a change holds locks, which it renews."""

    @property
    def now(self) -> Instant:
        """The current time of a monotonic clock."""
        return self.transport.now()

    @property
    def server_time(self) -> Instant:
        """The time of the API server at its last response, which objects' times can be compared with."""
        return self.transport.server_time

    def wait(self, by: Duration) -> None:
        self.transport.wait(by)

    def read(self, ref: ObjectRef) -> Obj | None:
        """Return the object; None if it does not exist."""
        code, body = self._request("GET", _path(ref), {}, "", b"")
        return None if code == 404 else without_null_times(_decode(code, body, ref.resource))

    def list_if_allowed(self, resource: str, namespace: str, passed: Container[int] = (403, 404)) -> list[Obj]:
        """Return none if the user may not list them (403), or the cluster does not serve them (404)."""
        found = self.list_or_code(resource, namespace, passed)
        return [] if isinstance(found, int) else found

    def list_or_code(self, resource: str, namespace: str, passed: Container[int] = (403, 404)) -> list[Obj] | int:
        """Return the objects, or the error status if it is among those `passed`: then they are unknown."""
        try:
            return self.list(resource, namespace)
        except RequestError as error:
            if error.code not in passed:
                raise
            return error.code

    def list(self, resource: str, namespace: str) -> list[Obj]:
        return [*self.select(resource, namespace)]

    def select(self, resource: str, namespace: str = "", **query: str) -> Sequence[Obj]:
        """Return the objects that match a `labelSelector` or a `fieldSelector`."""
        kind = _kind(resource)

        def page(position: Query) -> Obj:
            return _decode(*self._request("GET", path_of(kind, namespace), query | position, "", b""), resource)

        items = list_in_pages(page, self.page_size).items
        # Items of a list have neither kind nor apiVersion.
        return [{"kind": kind.kind, "apiVersion": kind.api_version, **item} for item in items]

    def send(self, do: Patch | Delete | Evict | Create, uid: str, version: str, dry_run: bool) -> Obj:
        """Send the action and return the resulting object. `uid` and `version` are preconditions unless ""."""
        query = {"fieldManager": self.manager, **({"dryRun": "All"} if dry_run else {})}
        path = _path(do.ref)
        match do:
            case Patch():
                return self._write("PATCH", path, query, PATCHES[do.type], _guarded(do, uid, version))
            case Create():
                return self._write("POST", path.rpartition("/")[0], query, JSON, do.obj)
            case Delete():
                options = _options(uid, version, dry_run) | _grace_period(do)
                options["propagationPolicy"] = "Orphan" if do.orphan else "Background"
                return self._write("DELETE", path, {}, JSON, options)
            case Evict():
                meta = {"name": do.ref.name, "namespace": do.ref.namespace}
                body = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": meta}
                options = _options(uid, "", dry_run) | _grace_period(do)
                return self._write("POST", f"{path}/eviction", {}, JSON, {**body, "deleteOptions": options})

    def _request(self, method: str, path: str, query: Query, content_type: str, body: bytes) -> Response:
        if self.before_request is not None:
            self.before_request()
        return self.transport.request(method, path, query, content_type, body)

    def is_denied(self, verb: str, resource: str) -> bool:
        """Whether the server says that the user may not do this in the whole cluster. False if it does not say."""
        plural, _, group = resource.partition(".")
        review = {
            "apiVersion": "authorization.k8s.io/v1",
            "kind": "SelfSubjectAccessReview",
            "spec": {"resourceAttributes": {"verb": verb, "group": group, "resource": plural}},
        }
        try:
            answer = self._write("POST", ACCESS_REVIEWS, {"dryRun": "All"}, JSON, review)
        except RequestError:
            return False
        return status_of(answer).get("allowed") is False

    def _write(self, method: str, path: str, query: Query, content_type: str, body: Any) -> Obj:
        answer: Obj = without_null_times(_decode(*self._request(method, path, query, content_type, orjson.dumps(body))))
        return answer


JSON = "application/json"


def _guarded(patch: Patch, uid: str, version: str) -> Any:
    """Return the body with the preconditions: the server rejects it (409) if the object was replaced or changed."""
    if not version:
        return patch.body
    if patch.type == "json":
        return [{"op": "replace", "path": "/metadata/resourceVersion", "value": version}, *patch.body]
    guards = {"resourceVersion": version, **({"uid": uid} if uid else {})}
    return {**patch.body, "metadata": {**metadata_of(patch.body), **guards}}


def _options(uid: str, version: str, dry_run: bool) -> Obj:
    conditions = {k: v for k, v in (("uid", uid), ("resourceVersion", version)) if v}
    out: Obj = {"apiVersion": "v1", "kind": "DeleteOptions"}
    if conditions:
        out["preconditions"] = conditions
    if dry_run:
        out["dryRun"] = ["All"]
    return out


def _grace_period(do: Delete | Evict) -> Obj:
    """With 0 the API server would remove a pod that still runs, so it becomes 1, as in `kubectl delete`."""
    return {} if do.grace_seconds is None else {"gracePeriodSeconds": max(1, do.grace_seconds)}


def _kind(resource: str) -> APIResource:
    return api_resources.by_resource(resource) or EXTERNAL[resource]


def _path(ref: ObjectRef) -> str:
    return f"{path_of(_kind(ref.resource), ref.namespace)}/{quote(ref.name)}"


def _decode(code: int, body: bytes, resource: str = "") -> Obj:
    if code == 403 and status_message(body) == NOT_IN_DUMP:
        raise RequestError(f"cannot read {resource}: {NOT_IN_DUMP}", code)
    if code == 401:
        raise RequestError(UNAUTHORIZED, code)
    if not 200 <= code < 300:
        raise RequestError(
            f"the server refuses ({code}): {status_message(body) or body[:200].decode('utf-8', 'replace')}", code
        )
    try:
        content = orjson.loads(body) if body else {}
    except ValueError:
        raise RequestError(NOT_KUBERNETES) from None
    if not isinstance(content, dict):
        raise RequestError("the server's response is not a JSON object")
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

    def now(self) -> Instant:
        return time.monotonic_ns() // 1000

    def wait(self, by: Duration) -> None:
        time.sleep(by / SECOND)


def live_writer(cluster: ClusterClient, manager: str = MANAGER) -> ClusterWriter:
    return ClusterWriter(ClusterTransport(cluster), manager, cluster.page_size)
