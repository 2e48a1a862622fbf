"""Requests that read a live cluster. It never writes.

At most MAX_REQUESTS requests are made, unless the user allows more. The pages and retries of a request count as one.
The evidence names those that fail or exceed the limit (reader.py).
"""

import re
from collections.abc import Iterator, Sequence
from functools import partial
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

import orjson

from quorate.kube import Obj, api_resources
from quorate.kube.api_resources import APIResource
from quorate.kube.clock import Instant
from quorate.model.evidence import NOT_SERVED
from quorate.model.redaction import SecretValues
from quorate.sources.cluster.connection import (
    UNAUTHORIZED,
    ApiConnection,
    ClusterError,
    NoResponseError,
    RequestError,
    read_error,
    status_message,
)
from quorate.sources.cluster.paging import PAGE_SIZE, list_in_pages
from quorate.sources.cluster.retries import TOO_MANY_REQUESTS

Lines = list[str]

MAX_REQUESTS = 25
LOG_LINES, LOG_BYTES = 200, 128 << 10
MAX_FAILED = 3
"""After this many failed requests, no more are made."""
AGGREGATED_DISCOVERY = ",".join(
    f"application/json;g=apidiscovery.k8s.io;v={version};as=APIGroupDiscoveryList" for version in ("v2", "v2beta1")
)
"""All groups in one response, since Kubernetes 1.26."""


ANONYMOUS = (
    "authentication failed (the request was anonymous): log in again, or choose another --context or --kubeconfig"
)
NOT_KUBERNETES = "the response is not from a Kubernetes API server: is it the login page of a proxy, or the wrong port?"


class ClusterClient:
    """Create it with `connect`. `source` names the cluster in messages; `namespace` is the context's.

    `context` is the name of its context in the kubeconfig; "" for a pod's service account.
    """

    def __init__(self, connection: ApiConnection, source: str, namespace: str, context: str = "") -> None:
        self.connection, self.source, self.namespace, self.context = connection, source, namespace, context
        self.kubeconfigs: tuple[Path, ...] = ()
        """The files that its context is from."""
        self.context_fields: Obj = {}
        self.only_namespace = ""
        """If set, no other namespace is requested, whatever RBAC allows."""
        self.secret_values: SecretValues | None = None
        """Takes the values of the Secrets that are listed, if the user has allowed that. Else they are dropped at once."""
        self.requests, self.max_requests = 0, MAX_REQUESTS
        self._failed = 0
        self._custom: list[APIResource] | RequestError | None = None
        self.timeouts: tuple[float, float] | None = None
        """Seconds for a connection and for a response, if they are not those of the connection."""
        self.page_size = PAGE_SIZE
        """Objects in one response, also for writers that are created afterwards; 0: all."""

    def begin(self) -> None:
        """Begin a diagnosis: the limits apply to each."""
        self.requests = self._failed = 0
        if isinstance(self._custom, RequestError):
            self._custom = None

    @property
    def now(self) -> Instant:
        """The server's time at its last response; 0 before the first."""
        return self.connection.server_time

    @property
    def requests_left(self) -> int:
        return self.max_requests - self.requests

    def list(self, resource: str, namespace: str = "") -> list[Obj]:
        """Return all objects of a resource, in one namespace or in all. Raises RequestError; ClusterError without a response."""
        kind = api_resources.by_resource(resource) or self.custom_resource(resource)
        if kind is None:
            raise RequestError(NOT_SERVED)
        if kind.namespaced:
            self._check_namespace(namespace)
        self._count_request()
        items = list_in_pages(partial(self._page, path_of(kind, namespace)), self.page_size).items
        for item in items:
            # Items of a list have neither kind nor apiVersion.
            item["kind"], item["apiVersion"] = kind.kind, kind.api_version
            if kind.kind == "Secret":
                if self.secret_values is not None:
                    self.secret_values.add(item)
                item["data"] = dict.fromkeys(item.get("data") or {}, "")
                item["metadata"].pop("annotations", None)
                item["metadata"].pop("managedFields", None)
        return items

    def version(self) -> str:
        """Return the server's version of Kubernetes, e.g. "1.35.2". Raises RequestError."""
        found = re.search(rb'"gitVersion":\s*"v(\d+\.\d+\.\d+)', self._request("/version"))
        if found is None:
            raise RequestError("the server does not report its version")
        return found[1].decode()

    def kubelet_summary(self, node: str) -> Any:
        """Return the statistics of a node's pods and their volumes. It needs permission to get nodes/proxy. Raises RequestError."""
        try:
            return orjson.loads(self._request(f"/api/v1/nodes/{node}/proxy/stats/summary"))
        except orjson.JSONDecodeError:
            raise RequestError("the response is not JSON") from None

    def custom_resource(self, name: str) -> APIResource | None:
        """Return the custom resource with this name, as kubectl accepts it; None if there is none. Raises RequestError."""
        named = (
            r
            for r in self.custom_resources()
            if name.lower() in (r.group_resource, r.plural, r.singular, r.kind.lower(), *r.short_names)
        )
        return next(named, None)

    def custom_resources(self) -> Sequence[APIResource]:
        """Return all that the server has. Raises RequestError."""
        if self._custom is None:  # requested only once, even if the server refuses
            try:
                self._custom = list(
                    _custom_resources(orjson.loads(self._request("/apis", {"Accept": AGGREGATED_DISCOVERY})))
                )
            except RequestError as error:
                self._custom = (
                    error if error.message == NOT_SERVED else RequestError(f"discovery failed: {error.message}")
                )
        if isinstance(self._custom, RequestError):
            raise self._custom
        return self._custom

    def _page(self, path: str, query: dict[str, str]) -> Obj:
        body = self._get(f"{path}?{urlencode(query)}" if query else path)
        try:
            content = orjson.loads(body)
        except orjson.JSONDecodeError:
            content = None
        if not isinstance(content, dict) or not isinstance(content.get("items") or [], list):
            raise ClusterError(f"{self.source}: {NOT_KUBERNETES}")
        return content

    def log(self, namespace: str, pod: str, container: str, previous: bool) -> Lines:
        """Return the last LOG_LINES of a container's log, cut after LOG_BYTES whatever the kubelet sends. Raises RequestError."""
        self._check_namespace(namespace)
        query = f"container={container}&timestamps=true&tailLines={LOG_LINES}&limitBytes={LOG_BYTES}"
        path = f"/api/v1/namespaces/{namespace}/pods/{pod}/log?{query}{'&previous=true' if previous else ''}"
        return self._request(path, max_bytes=LOG_BYTES).decode("utf-8", "replace").splitlines()

    def _check_namespace(self, namespace: str) -> None:
        if self.only_namespace not in ("", namespace):
            raise RequestError(f"only the namespace {self.only_namespace} may be read")

    def _request(self, path: str, headers: dict[str, str] | None = None, max_bytes: int | None = None) -> bytes:
        self._count_request()
        return self._get(path, headers, max_bytes)

    def _count_request(self) -> None:
        if self.requests_left <= 0:
            raise RequestError(f"skipped: at most {self.max_requests} requests are made")
        if self._failed >= MAX_FAILED:
            raise RequestError("skipped: earlier requests timed out")
        self.requests += 1

    def _get(self, path: str, headers: dict[str, str] | None = None, max_bytes: int | None = None) -> bytes:
        """Raises RequestError; ClusterError if the server has never responded, or rejects the user."""
        try:
            response = self.connection.request(
                "GET", path, headers=headers, timeouts=self.timeouts, max_bytes=max_bytes
            )
        except NoResponseError as error:
            self._failed += 1
            if self._failed == MAX_FAILED == self.requests:
                raise
            raise RequestError(error.reason) from None
        body: bytes = response.data or b""  # urllib3 has None for an empty one, such as a log without lines
        if response.status == 200:
            return body
        if response.status == 401:
            raise ClusterError(f"{self.source}: {UNAUTHORIZED}")
        if response.status == 403 and '"system:anonymous"' in status_message(body):
            raise ClusterError(f"{self.source}: {ANONYMOUS}")
        if response.status == TOO_MANY_REQUESTS or "Retry-After" in response.headers:
            self._failed += 1
        raise read_error(response.status, body)


def _custom_resources(discovery: Obj) -> Iterator[APIResource]:
    """Yield the resources of an APIGroupDiscoveryList that are not built in, each in its preferred version."""
    for group in discovery.get("items") or ():
        name, versions = group["metadata"].get("name") or "", group.get("versions") or ()
        for version in versions:
            for row in version.get("resources") or ():
                resource = APIResource(
                    name,
                    version["version"],
                    (row.get("responseKind") or {}).get("kind") or "",
                    row["resource"],
                    row.get("singularResource") or "",
                    row.get("scope") != "Cluster",
                    "",
                    tuple(row.get("shortNames") or ()),
                )
                if api_resources.by_resource(resource.group_resource) is None:
                    yield resource


def path_of(kind: APIResource, namespace: str) -> str:
    root = f"/apis/{kind.group}/{kind.version}" if kind.group else f"/api/{kind.version}"
    return f"{root}/namespaces/{namespace}/{kind.plural}" if namespace and kind.namespaced else f"{root}/{kind.plural}"
