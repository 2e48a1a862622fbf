"""Objects of all resources, by key and by index (client-go: cache.Indexer). The store and the informers' caches are these.

An index function returns the values under which an object can be found. An index is built when it is first read, and
kept up to date from then on: most simulations and dumps never read most indexes.
"""

from bisect import bisect_left
from collections.abc import Callable, Iterable, Sequence
from copy import deepcopy
from typing import Any, Protocol, cast

from quorate.kube import Obj
from quorate.kube.objects import key_of as key_of
from quorate.kube.pod import claim_names

IndexFunc = Callable[[Obj], Iterable[str]]


class View(Protocol):
    """Data derived from the cache and updated with it, e.g. sums per node. The class takes no arguments and is picklable.

    `apply` is called for every change of its `resources` (`old` is None for a created object, `new` is None for a deleted
    one), in cache order, before the change enqueues any key.
    """

    resources: tuple[str, ...]

    def apply(self, resource: str, old: Obj | None, new: Obj | None) -> None: ...


def controller_uids(obj: Obj) -> Iterable[str]:
    references = obj["metadata"].get("ownerReferences")
    return [ref["uid"] for ref in references if ref.get("controller")] if references else ()


def owner_uids(obj: Obj) -> Iterable[str]:
    references = obj["metadata"].get("ownerReferences")
    return [ref["uid"] for ref in references] if references else ()


def own_uid(obj: Obj) -> Iterable[str]:
    uid = obj["metadata"].get("uid")  # manifests have none
    return (uid,) if uid else ()


def pod_node(pod: Obj) -> Iterable[str]:
    node = pod["spec"].get("nodeName")
    return (node,) if node else ()


def pod_claims(pod: Obj) -> Iterable[str]:
    namespace = pod["metadata"]["namespace"]
    return [f"{namespace}/{name}" for name in claim_names(pod)]


COMMON_INDEXES: dict[str, IndexFunc] = {"owner": controller_uids, "owners": owner_uids, "uid": own_uid}
"""Indexes of every resource. They also work across all resources: `indexed("*", "uid", uid)`."""

POD_INDEXES: dict[str, IndexFunc] = {"node": pod_node, "claim": pod_claims}


def check_indexable(resource: str, obj: Obj) -> None:
    """Raise now what these indexes would raise for a malformed object when they are first read."""
    for definitions in (COMMON_INDEXES, POD_INDEXES) if resource == "pods" else (COMMON_INDEXES,):
        for values in definitions.values():
            set(values(obj))


Names = dict[str, Obj]
"""The objects of one resource in one namespace, by name."""
Entry = tuple[str, str, str, Names]
"""(resource, namespace, name, where the object is). An update that keeps an object's values does not touch the indexes."""

_NONE: dict[str, Any] = {}


class _Index:
    """The entries under each value, in order."""

    def __init__(self, values: IndexFunc) -> None:
        self.values = values
        self.entries: dict[str, list[Entry]] = {}

    def add(self, entry: Entry, values: Iterable[str]) -> None:
        for value in values:
            entries = self.entries.get(value)
            if entries is None:
                self.entries[value] = [entry]
            elif entries[-1] < entry:
                entries.append(entry)
            else:
                at = bisect_left(entries, entry)
                if entries[at] != entry:  # a function may give a value twice
                    entries.insert(at, entry)

    def remove(self, entry: Entry, values: Iterable[str]) -> None:
        for value in values:
            entries = self.entries.get(value)
            if entries is not None:
                at = bisect_left(entries, entry)
                if at < len(entries) and entries[at] == entry:
                    del entries[at]
                    if not entries:
                        del self.entries[value]

    def update(self, entry: Entry, old: Obj, new: Obj) -> None:
        old_values, new_values = tuple(self.values(old)), tuple(self.values(new))
        if old_values != new_values:
            self.remove(entry, old_values)
            self.add(entry, new_values)


class _Table:
    """The objects of one resource.

    spaces    namespace -> name -> object
    indexes   those that are built, of this resource and across all
    order     the sorted names of a namespace, until an object is added or removed
    lists     the sorted objects of a namespace (None: of all), until one changes
    """

    def __init__(self, indexes: list[_Index], views: list[View]) -> None:
        self.spaces: dict[str, Names] = {}
        self.indexes, self.views = indexes, views
        self.order: dict[str, list[str]] = {}
        self.lists: dict[str | None, list[Obj]] = {}

    def sorted_names(self, namespace: str) -> list[str]:
        order = self.order.get(namespace)
        if order is None:
            order = self.order[namespace] = sorted(self.spaces[namespace])
        return order


class Indexer:
    """The objects of a cluster, with their indexes and views."""

    def __init__(self) -> None:
        self.revision = 0
        self._tables: dict[str, _Table] = {}
        self._spaces: dict[str, dict[str, Names]] = {}
        """The `spaces` of each table."""
        self._definitions = {("pods", name): definition for name, definition in POD_INDEXES.items()}
        self._indexes: dict[tuple[str, str], _Index] = {}
        self._views: dict[type, Any] = {}
        self._views_of: dict[str, list[View]] = {}

    def add_index(self, resource: str, name: str, values: IndexFunc) -> None:
        """Add an index over the present and all future objects. A second index of the same name is ignored."""
        self._definitions.setdefault((resource, name), values)

    def add_view(self, view: type) -> None:
        """Keep a view of this type up to date, starting with the present objects."""
        if view in self._views:
            return
        new = self._views[view] = view()
        for resource in new.resources:
            self._views_of.setdefault(resource, []).append(new)
            for obj in self.list(resource):
                new.apply(resource, None, obj)

    def copy(self) -> "Indexer":
        """Return an Indexer of the same objects, with its own indexes and views."""
        new = Indexer()
        new.revision, new._definitions = self.revision, dict(self._definitions)
        new._views, new._views_of = deepcopy((self._views, self._views_of))
        for resource, table in self._tables.items():
            new._add_table(resource).spaces.update({space: names.copy() for space, names in table.spaces.items()})
        return new

    def view(self, view: type) -> Any:
        return self._views[view]

    def get(self, resource: str, namespace: str, name: str) -> Obj | None:
        return cast("Obj | None", self._spaces.get(resource, _NONE).get(namespace, _NONE).get(name))

    def list(self, resource: str, namespace: str | None = None) -> Sequence[Obj]:
        """Objects in order of (namespace, name). The list is cached: do not modify it."""
        table = self._tables.get(resource)
        if table is None or (namespace is not None and namespace not in table.spaces):
            return []
        objects = table.lists.get(namespace)
        if objects is None:
            objects = []
            for space in sorted(table.spaces) if namespace is None else (namespace,):
                objects += map(table.spaces[space].__getitem__, table.sorted_names(space))
            table.lists[namespace] = objects  # only when it is whole: sorting fails for a malformed namespace
        return objects

    def resources(self) -> Iterable[str]:
        return self._tables.keys()

    def count(self, resource: str) -> int:
        return sum(map(len, self._tables[resource].spaces.values())) if resource in self._tables else 0

    def indexed(self, resource: str, index: str, value: str) -> Sequence[Obj]:
        """Objects under one value of an index, in order of (namespace, name)."""
        built = self._indexes.get((resource, index)) or self._build(resource, index)
        entries = built.entries.get(value) if built is not None else None
        if entries is None:
            return ()
        if len(entries) == 1:
            _, _, name, names = entries[0]
            return (names[name],)
        return [names[name] for _, _, name, names in entries]

    def apply(self, resource: str, old: Obj | None, new: Obj | None, revision: int) -> None:
        """Apply one change. `old` is None for a created object, `new` is None for a deleted one."""
        self.revision = revision
        meta = (new or old or _NONE)["metadata"]
        namespace, name = meta.get("namespace", ""), meta["name"]
        table = self._tables.get(resource) or self._add_table(resource)
        names = table.spaces.get(namespace, _NONE)
        last = names.get(name)
        if table.lists:
            table.lists.pop(None, None)
            table.lists.pop(namespace, None)
        if new is None:
            if last is not None:
                self._remove(table, (resource, namespace, name, names))
        elif last is None:
            if names is _NONE:
                names = table.spaces[namespace] = {}
            elif table.order:
                table.order.pop(namespace, None)
            names[name] = new
            entry = resource, namespace, name, names
            for index in table.indexes:
                values = index.values(new)
                if values:
                    index.add(entry, values)
        else:
            names[name] = new
            for index in table.indexes:
                index.update((resource, namespace, name, names), last, new)
        for view in table.views:
            view.apply(resource, old, new)

    def _remove(self, table: _Table, entry: Entry) -> None:
        _, namespace, name, names = entry
        obj = names.pop(name)
        table.order.pop(namespace, None)
        if not names:
            del table.spaces[namespace]
        for index in table.indexes:
            index.remove(entry, index.values(obj))

    def _add_table(self, resource: str) -> _Table:
        indexes = [index for (of, _), index in self._indexes.items() if of in (resource, "*")]
        table = self._tables[resource] = _Table(indexes, self._views_of.setdefault(resource, []))
        self._spaces[resource] = table.spaces
        return table

    def _build(self, resource: str, name: str) -> _Index | None:
        """Build an index; None if there is none of this name."""
        definition = COMMON_INDEXES.get(name) or self._definitions.get((resource, name))
        if definition is None:
            return None
        index = _Index(definition)
        tables = {of: self._tables[of] for of in sorted(self._tables) if resource in (of, "*")}
        for of, table in tables.items():
            for space, names in sorted(table.spaces.items()):
                for key in table.sorted_names(space):
                    index.add((of, space, key, names), index.values(names[key]))
        for table in tables.values():
            table.indexes.append(index)
        self._indexes[resource, name] = index
        return index
