"""Random requests for CustomResourceDefinitions and their custom objects, as in test_fuzz.py."""

import copy
import os
from typing import Any

import pytest
from tests.simulator.apiserver.conftest import APPLY, JSON_PATCH, MERGE, TABLE
from tests.simulator.apiserver.test_handler_fuzz import Sender, answered, dumped

from quorate.kube.clock import SECOND
from quorate.simulator.apiserver.http import HttpRequest
from quorate.simulator.world import World, WorldConfig, create_world

REQUESTS = 400
SEEDS = int(os.environ.get("QUORATE_FUZZ_SEEDS", "3"))
CRDS, BOWLS = (
    "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
    "/apis/example.com/v1/namespaces/default/bowls",
)
SPEC = {
    "type": "object",
    "x-kubernetes-validations": [{"rule": "self.a != ''"}],
    "properties": {
        "a": {"type": "string", "default": "x", "maxLength": 5},
        "l": {
            "type": "array",
            "x-kubernetes-list-type": "map",
            "x-kubernetes-list-map-keys": ["name"],
            "items": {
                "type": "object",
                "required": ["name"],
                "properties": {"name": {"type": "string"}, "v": {"type": "integer", "minimum": 1}},
            },
        },
        "m": {"type": "object", "additionalProperties": {"type": "integer"}},
        "x": {"x-kubernetes-int-or-string": True},
        "replicas": {"type": "integer"},
    },
}
SCHEMA = {
    "type": "object",
    "properties": {"spec": SPEC, "status": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}},
}
DEFINITION: dict[str, Any] = {
    "spec": {
        "group": "example.com",
        "scope": "Namespaced",
        "names": {"plural": "bowls", "singular": "bowl", "kind": "Bowl", "listKind": "BowlList"},
        "versions": [
            {
                "name": "v1",
                "served": True,
                "storage": True,
                "schema": {"openAPIV3Schema": SCHEMA},
                "subresources": {
                    "status": {},
                    "scale": {"specReplicasPath": ".spec.replicas", "statusReplicasPath": ".status.replicas"},
                },
                "additionalPrinterColumns": [{"name": "A", "type": "string", "jsonPath": ".spec.a"}],
            }
        ],
    }
}
BOWL: dict[str, Any] = {"spec": {"a": "y", "l": [{"name": "q", "v": 2}], "m": {"k": 1}, "x": "5%", "replicas": 2}}
LOOKS = (("/openapi/v3/apis/example.com/v1", ""), ("/openapi/v2", ""), (BOWLS, TABLE), (CRDS, TABLE))


class CustomSender(Sender):
    def request(self) -> HttpRequest:
        defines = self.odds(0.5)
        root, name = (CRDS, "bowls.example.com") if defines else (BOWLS, "x")
        body = copy.deepcopy(DEFINITION if defines else BOWL)
        for _ in range(self.rng.choice([0, 0, 1, 1, 2])):
            self.changed(body)
        version, kind = (
            ("apiextensions.k8s.io/v1", "CustomResourceDefinition") if defines else ("example.com/v1", "Bowl")
        )
        sent: Any = {**body, "apiVersion": version, "kind": kind, "metadata": {"name": name}}
        methods = ["POST", "PUT", "PATCH", "PATCH", "GET", "DELETE"] if self.odds(0.5) else ["POST", "PATCH"]
        method = self.rng.choice(methods)
        path, headers, query = root if method == "POST" else f"{root}/{name}", {}, {}
        if method != "POST" and self.odds(0.2):
            path += self.rng.choice(["/status", "/scale"])
        if method == "PATCH":
            headers["content-type"] = self.rng.choice([MERGE, APPLY, APPLY, JSON_PATCH])
            query = {"fieldManager": self.rng.choice("mn")}
            if headers["content-type"] == APPLY and self.odds(0.5):
                query["force"] = "true"
            if headers["content-type"] == JSON_PATCH:
                sent = [self.operation(sent)]
        return HttpRequest(method, path, query, headers, b"" if method in ("GET", "DELETE") else dumped(sent))


@pytest.mark.parametrize("seed", range(SEEDS))
def test_definitions_and_their_objects_are_answered(seed: int) -> None:
    made = create_world(seed, WorldConfig(managed_fields=True, watch_cache_size=1000, nodes=0))
    sender, codes = CustomSender(seed), list[int]()
    for i in range(REQUESTS):
        codes.append(answered(made, sender.request()))
        if i % 5 == 0:
            made.run_for(SECOND)
        if i % 50 == 0:
            look(made)
    assert sum(code < 300 for code in codes) > REQUESTS / 20


def look(made: World) -> None:
    """Check that the OpenAPI documents and tables of the custom resource can be read."""
    for path, accept in LOOKS:
        answered(made, HttpRequest("GET", path, {}, {"accept": accept}, b""))
