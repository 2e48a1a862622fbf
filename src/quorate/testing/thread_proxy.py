"""Use a world from another thread than its own."""

from collections.abc import Callable
from functools import partial
from typing import Any

from quorate.kube.indexer import Indexer
from quorate.simulator.apiserver.client import LocalClient
from quorate.simulator.apiserver.store import Store
from quorate.simulator.faults.injection.injector import FaultInjector
from quorate.simulator.world import World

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
