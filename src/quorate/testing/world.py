"""A test's access to a simulated cluster: a client that copies, calls from another thread, and faults."""

from collections.abc import Callable
from copy import deepcopy
from functools import partial
from typing import Any, Literal

from quorate.kube import Obj
from quorate.kube.indexer import Indexer
from quorate.kube.ports import Subresource
from quorate.kube.times import parse_duration
from quorate.simulator.apiserver.client import LocalClient
from quorate.simulator.apiserver.store import Store
from quorate.simulator.faults.fault import ActiveFault
from quorate.simulator.faults.injector import FaultInjector
from quorate.simulator.world import World

# The client of a test's simulated cluster.
#
# Clusters share the parts of their objects, also with other clusters, and remember results by identity. A test may change what it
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


# Use a simulated cluster from another thread than its own.

PROXIED_TYPES = (World, Store, Indexer, LocalClient, FaultInjector)
"""Types that are wrapped in a proxy, too. Everything else is immutable data, such as committed objects."""

Do = Callable[[Callable[[], Any]], Any]


class ThreadProxy:
    """Proxy of `part`. `do` reads its attributes and calls its methods in the simulated cluster's thread."""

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
