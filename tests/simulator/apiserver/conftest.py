"""An API server without controllers, and a client for it."""

from collections.abc import Callable
from typing import Any

import orjson
import pytest

from quorate.kube.clock import Clock
from quorate.simulator.apiserver.handler import RequestHandler
from quorate.simulator.apiserver.http import HttpRequest, HttpResponse
from quorate.simulator.apiserver.server import ApiServer
from quorate.simulator.apiserver.store import Store
from quorate.simulator.loop import RandomStreams, SimulationLoop

MERGE, STRATEGIC = "application/merge-patch+json", "application/strategic-merge-patch+json"
JSON_PATCH, APPLY = "application/json-patch+json", "application/apply-patch+yaml"
TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json"
CONFIG_MAPS = "/api/v1/namespaces/default/configmaps"


class ApiClient:
    """`request` returns (code, parsed body), `raw` the HttpResponse."""

    def __init__(self, managed_fields: bool = True) -> None:
        self.server = ApiServer(Store(1000), SimulationLoop(Clock()), RandomStreams(1), managed_fields=managed_fields)
        self.handler = RequestHandler(self.server)
        self.post("/api/v1/namespaces", {"metadata": {"name": "default"}})

    def raw(
        self,
        method: str,
        path: str,
        body: Any = None,
        query: dict[str, str] | None = None,
        headers: dict[str, str] | None = None,
    ) -> HttpResponse:
        raw_body = b"" if body is None else body if isinstance(body, bytes) else orjson.dumps(body)
        all_headers = {"user-agent": "tests/1", **(headers or {})}
        response = self.handler.handle(HttpRequest(method, path, query or {}, all_headers, raw_body))
        assert isinstance(response, HttpResponse)
        return response

    def stream(self, path: str, query: dict[str, str], send: Callable[[bytes], None]) -> Any:
        response = self.handler.handle(HttpRequest("GET", path, query, {}))
        assert not isinstance(response, HttpResponse), response
        return response.open(self.server.store, send)

    def request(
        self,
        method: str,
        path: str,
        body: Any = None,
        query: dict[str, str] | None = None,
        accept: str = "",
        content_type: str = "",
    ) -> tuple[int, Any]:
        headers = {k: v for k, v in (("accept", accept), ("content-type", content_type)) if v}
        response = self.raw(method, path, body, query, headers)
        return response.code, orjson.loads(
            response.body
        ) if response.content_type == "application/json" else response.body.decode()

    def get(self, path: str, query: dict[str, str] | None = None, accept: str = "") -> Any:
        code, obj = self.request("GET", path, None, query, accept)
        assert code == 200, obj
        return obj

    def post(self, path: str, body: Any, query: dict[str, str] | None = None) -> Any:
        code, obj = self.request("POST", path, body, query)
        assert code == 201, obj
        return obj

    def patch(self, path: str, body: Any, type: str = MERGE, query: dict[str, str] | None = None) -> Any:
        code, obj = self.request("PATCH", path, body, query, content_type=type)
        assert code in (200, 201), obj
        return obj

    def error(
        self,
        method: str,
        path: str,
        body: Any = None,
        query: dict[str, str] | None = None,
        accept: str = "",
        content_type: str = "",
    ) -> tuple[int, str, str]:
        """Return (code, reason, message) of a failing request, which must not write anything."""
        before = self.server.store.revision
        code, status = self.request(method, path, body, query, accept, content_type)
        assert code >= 400, status
        assert self.server.store.revision == before
        assert status["kind"] == "Status" and status["code"] == code
        return code, status.get("reason", ""), status["message"]


@pytest.fixture
def api() -> ApiClient:
    return ApiClient()


def config_map(name: str, **data: str) -> dict[str, Any]:
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": data}


def deployment(name: str = "d") -> dict[str, Any]:
    template = {"metadata": {"labels": {"a": "b"}}, "spec": {"containers": [{"name": "c", "image": "i"}]}}
    spec = {"replicas": 1, "selector": {"matchLabels": {"a": "b"}}, "template": template}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name}, "spec": spec}


def pod(name: str = "p", **spec: Any) -> dict[str, Any]:
    inner = {"containers": [{"name": "c", "image": "i"}], **spec}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": inner}
