"""A test's access to a world: manifests, a client that copies, calls from another thread, and faults."""

from collections.abc import Callable, Iterable, Mapping
from copy import deepcopy
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any, Literal

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.clock import SECOND
from quorate.kube.indexer import Indexer
from quorate.kube.ports import Subresource
from quorate.kube.times import parse_duration
from quorate.simulator.apiserver.client import LocalClient
from quorate.simulator.apiserver.negotiate import Body
from quorate.simulator.apiserver.store import Store
from quorate.simulator.faults.fault import ActiveFault
from quorate.simulator.faults.injector import FaultInjector
from quorate.simulator.world import World
from quorate.sources.manifests.reader import ManifestError, manifests_in
from quorate.sources.repository.reader import read_documents

# Apply manifests to a world, like `kubectl apply --server-side --force-conflicts`.

Manifests = str | Path | Mapping[str, Any] | Iterable["str | Path | Mapping[str, Any]"]
"""A file or folder, YAML text, an object, or several of these. A string with several lines is YAML, otherwise a path."""

MANAGER = "quorate-testing"


def apply(world: World, manifests: Manifests, namespace: str = "default") -> list[Obj]:
    """Apply manifests and return copies of the committed objects. Raises StatusError, ManifestError."""
    client = world.client(manager=MANAGER)
    options = replace(client.options, force=True, field_validation="Strict", internal=False)
    out = []
    for source, obj in _objects(manifests):
        kind = _kind(world, source, obj)
        meta = dict(obj["metadata"])
        object_namespace = meta.get("namespace") or namespace if kind.namespaced else ""
        if kind.namespaced:
            meta["namespace"] = object_namespace
        obj = {**obj, "metadata": meta}
        if not meta.get("name"):  # generateName always creates a new object
            out.append(world.server.create(kind, object_namespace, Body(obj), options).obj)
        else:
            out.append(world.server.patch(kind, object_namespace, meta["name"], Body(obj), "apply", options).obj)
    return [deepcopy(obj) for obj in out]


def _objects(manifests: Manifests) -> Iterable[tuple[str, Obj]]:
    if isinstance(manifests, str) and "\n" in manifests:
        found = manifests_in(manifests)
    elif isinstance(manifests, str | Path):
        found = read_documents([str(manifests)])
    elif isinstance(manifests, Mapping):
        yield "<object>", deepcopy(dict(manifests))  # a world keeps its parts, and the test may change them
        return
    else:
        for item in manifests:
            yield from _objects(item)
        return
    for manifest in found:
        yield manifest.source, manifest.obj


def _kind(world: World, source: str, obj: Obj) -> APIResource:
    """Return the resource of a kind. A CRD that was just applied is served a moment later, so it may wait."""
    api_version, name = obj.get("apiVersion", ""), obj.get("kind", "")
    found = world.server.rest_mapper.by_kind(api_version, name)
    if found is None:
        world.run_for(SECOND)
        found = world.server.rest_mapper.by_kind(api_version, name)
    if found is None:
        raise ManifestError(f"{source}: {name} of {api_version} is not served by this cluster")
    return found


# The client of a test's world.
#
# Worlds share the parts of their objects, also with other worlds, and remember results by identity. A test may change what it
# has sent or got, as with any other client, so it gets to hold no part of a committed object.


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


# Use a world from another thread than its own.

PROXIED_TYPES = (World, Store, Indexer, LocalClient, FaultInjector)
"""Types that are wrapped in a proxy, too. Everything else is immutable data, such as committed objects."""

Do = Callable[[Callable[[], Any]], Any]


class ThreadProxy:
    """Proxy of `part`. `do` reads its attributes and calls its methods in the world's thread."""

    __slots__ = ("_do", "_part")

    def __init__(self, do: Do, part: Any) -> None:
        self._do, self._part = do, part

    def __getattr__(self, name: str) -> Any:
        value = self._do(partial(getattr, self._part, name))
        if callable(value):
            return partial(self._call, value)
        return self._wrap(value)

    def _call(self, method: Callable[..., Any], *arguments: Any, **named: Any) -> Any:
        return self._wrap(self._do(partial(method, *arguments, **named)))

    def _wrap(self, value: Any) -> Any:
        return ThreadProxy(self._do, value) if isinstance(value, PROXIED_TYPES) else value

    def __repr__(self) -> str:
        return f"<{type(self._part).__name__} of a served cluster>"


# Inject faults into a served cluster. The end of a `with` block ends them.


class Faults:
    def __init__(self, do: Do, world: World) -> None:
        self._do, self._world = do, world

    def inject(self, fault: str, *, duration: str | None = None, **arguments: Any) -> "Injected":
        """Inject a fault. `quorate sim fault list --known` lists all. Raises FaultError.

        `duration` is in the cluster's time ("10m"); None: until it is ended.
        """
        parsed = None if duration is None else parse_duration(duration)
        return Injected(self, self._do(lambda: self._world.faults.inject(fault, arguments, parsed)))

    def active(self) -> tuple[ActiveFault, ...]:
        """Return the active faults."""
        found: tuple[ActiveFault, ...] = self._do(self._world.faults.active)
        return found

    def end(self, id: str) -> None:
        """End a fault. Raises FaultNotFoundError."""
        self._do(lambda: self._world.faults.undo(id))

    def clear(self) -> None:
        """End all faults."""
        self._do(self._world.faults.clear)


class Injected:
    """An active fault."""

    def __init__(self, faults: Faults, undo: ActiveFault) -> None:
        self._faults, self.undo, self.id = faults, undo, undo.id

    def end(self) -> None:
        """End the fault, unless it has ended already."""
        if any(other.id == self.id for other in self._faults.active()):
            self._faults.end(self.id)

    def __enter__(self) -> "Injected":
        return self

    def __exit__(self, *_: object) -> None:
        self.end()
