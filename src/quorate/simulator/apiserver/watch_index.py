"""Finds the watches that a change can concern, among those that select one value of a field or label.

Each kubelet watches the pods of its node, and each of their Secrets by name. (Kubernetes: indexedWatchers of the watch cache.)
"""

from collections.abc import Callable
from weakref import WeakValueDictionary

from quorate.simulator.apiserver.listing import Attribute, Term
from quorate.simulator.apiserver.store.store import Change, Store

OnChange = Callable[[Change], None]


class WatchIndex:
    """Watches one resource in the store for as long as it has watches itself."""

    def __init__(self, store: Store, resource: str) -> None:
        self._store, self._resource = store, resource
        self._watches: dict[Attribute, dict[str | None, dict[OnChange, None]]] = {}

    def add(self, term: Term, on_change: OnChange) -> None:
        """Call `on_change` for changes of objects to which the term applies, before or after the change."""
        if not self._watches:
            self._store.watch(self._resource, self._on_change)
        attribute, value = term
        self._watches.setdefault(attribute, {}).setdefault(value, {})[on_change] = None

    def remove(self, term: Term, on_change: OnChange) -> None:
        attribute, value = term
        by_value = self._watches[attribute]
        del by_value[value][on_change]
        if not by_value[value]:
            del by_value[value]
        if not by_value:
            del self._watches[attribute]
        if not self._watches:
            self._store.unwatch(self._resource, self._on_change)

    def _on_change(self, change: Change) -> None:
        concerned: list[OnChange] = []
        for attribute, by_value in self._watches.items():
            value = attribute.of(self._resource, change.new)
            concerned += by_value.get(value, ())
            if change.old is not None and (before := attribute.of(self._resource, change.old)) != value:
                concerned += by_value.get(before, ())
        for on_change in concerned:
            on_change(change)


_INDEXES: WeakValueDictionary[tuple[int, str], WatchIndex] = WeakValueDictionary()
"""An index holds its store, so no other store can have the id."""


def watch_index(store: Store, resource: str) -> WatchIndex:
    return _INDEXES.setdefault((id(store), resource), WatchIndex(store, resource))
