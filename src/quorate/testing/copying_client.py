"""The client of a test's world.

Worlds share the parts of their objects, also with other worlds, and remember results by identity. A test may change what it
has sent or got, as with any other client, so it gets to hold no part of a committed object.
"""

from copy import deepcopy
from typing import Any, Literal

from quorate.kube import Obj
from quorate.kube.ports import Subresource
from quorate.simulator.apiserver.client import LocalClient


class CopyingClient(LocalClient):
    """Copies the objects that it takes and returns."""

    def create(self, resource: str, obj: Obj) -> Obj:
        return deepcopy(super().create(resource, deepcopy(obj)))

    def get(self, resource: str, namespace: str, name: str) -> Obj:
        return deepcopy(super().get(resource, namespace, name))

    def list(self, resource: str, namespace: str = "", label_selector: str = "", field_selector: str = "") -> list[Obj]:
        return [deepcopy(obj) for obj in super().list(resource, namespace, label_selector, field_selector)]

    def update(self, resource: str, obj: Obj, subresource: Subresource = "") -> Obj:
        return deepcopy(super().update(resource, deepcopy(obj), subresource))

    def patch(
        self,
        resource: str,
        namespace: str,
        name: str,
        body: Any,
        type: Literal["merge", "strategic", "json"] = "merge",
        subresource: Subresource = "",
    ) -> Obj:
        return deepcopy(super().patch(resource, namespace, name, deepcopy(body), type, subresource))

    def delete(self, resource: str, namespace: str, name: str, **options: Any) -> Obj:
        return deepcopy(super().delete(resource, namespace, name, **options))
