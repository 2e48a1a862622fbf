"""A client for the API of a world, with helpers to create definitions and custom objects."""

from typing import Any

import orjson
import pytest

from quorate.simulator.apiserver.http import HttpRequest, HttpResponse
from quorate.simulator.world import World, WorldConfig, create_world

CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
WIDGETS = "/apis/ex.io/v1/namespaces/default/widgets"
Obj = dict[str, Any]


class Api:
    def __init__(self, made: World) -> None:
        self.world = made

    def __call__(self, method: str, path: str, body: Any = None, type: str = "application/json", **query: str) -> Obj:
        """Return the body of the response, with its status as `_code` and its warnings as `_warnings`."""
        raw = b"" if body is None else orjson.dumps(body)
        headers = {"content-type": type, "accept": "application/json"}
        made = self.world.handler.handle(HttpRequest(method, path, query, headers, raw))
        assert isinstance(made, HttpResponse)
        self.world.settle()
        out: Obj = orjson.loads(made.body) if made.content_type == "application/json" else {}
        warnings = [value.split(" ", 2)[2] for name, value in made.headers if name == "Warning"]
        return {**out, "_code": made.code, "_warnings": warnings}

    def declare(self, schema: Obj | None = None, plural: str = "widgets", kind: str = "Widget", **version: Any) -> Obj:
        """Create a CustomResourceDefinition with one version, or with those in `versions`."""
        spec = {
            "group": "ex.io",
            "scope": version.pop("scope", "Namespaced"),
            "names": {"plural": plural, "kind": kind, **version.pop("names", {})},
            "versions": version.pop("versions", None)
            or [{"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}, **version}],
        }
        return self(
            "POST",
            CRDS,
            {
                "apiVersion": "apiextensions.k8s.io/v1",
                "kind": "CustomResourceDefinition",
                "metadata": {"name": f"{plural}.ex.io"},
                "spec": spec,
            },
        )

    def make(self, spec: Any = None, name: str = "a", version: str = "v1", **more: Any) -> Obj:
        """Create a Widget."""
        obj = {"apiVersion": f"ex.io/{version}", "kind": "Widget", "metadata": {"name": name}, **more}
        if spec is not None:
            obj["spec"] = spec
        return self("POST", f"/apis/ex.io/{version}/namespaces/default/widgets", obj)

    def merge(self, path: str, body: Any, **query: str) -> Obj:
        return self("PATCH", path, body, "application/merge-patch+json", **query)


def spec_of(properties: Obj, **more: Any) -> Obj:
    """Return a schema whose spec has these properties."""
    return {"type": "object", "properties": {"spec": {"type": "object", "properties": properties, **more}}}


@pytest.fixture
def api() -> Api:
    return Api(create_world(seed=1, config=WorldConfig(nodes=0, watch_cache_size=1000, managed_fields=True)))
