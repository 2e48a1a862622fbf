"""Objects of all resources, by key and by index (client-go: cache.Indexer). The store and the informers' caches are these.

An index function returns the values under which an object can be found. "*" as resource means every resource.
"""

from collections.abc import Callable, Iterable, Sequence
from copy import deepcopy
from typing import Any, Protocol

from quorate.objects.pod import claim_names

Obj = dict[str, Any]
IndexFunc = Callable[[Obj], Iterable[str]]


class View(Protocol):
    """A summary of some resources that is updated with every change (see contract.controller.View)."""

    resources: tuple[str, ...]

    def apply(self, resource: str, old: Obj | None, new: Obj | None) -> None: ...


def key_of(obj: Obj) -> tuple[str, str]:
    """(namespace, name); the namespace of a cluster-scoped object is ""."""
    meta = obj["metadata"]
    return meta.get("namespace", ""), meta["name"]


def controller_uids(obj: Obj) -> Iterable[str]:
    for ref in obj["metadata"].get("ownerReferences") or ():
        if ref.get("controller"):
            yield ref["uid"]


def owner_uids(obj: Obj) -> Iterable[str]:
    return [ref["uid"] for ref in obj["metadata"].get("ownerReferences") or ()]


def own_uid(obj: Obj) -> Iterable[str]:
    uid = obj["metadata"].get("uid")  # manifests have none
    return (uid,) if uid else ()


def pod_node(pod: Obj) -> Iterable[str]:
    node = pod["spec"].get("nodeName")
    return (node,) if node else ()


def pod_claims(pod: Obj) -> Iterable[str]:
    namespace = pod["metadata"]["namespace"]
    return [f"{namespace}/{name}" for name in claim_names(pod)]


STANDARD_INDEXES: tuple[tuple[str, str, IndexFunc], ...] = (
    ("*", "owner", controller_uids),
    ("*", "owners", owner_uids),
    ("*", "uid", own_uid),
    ("pods", "node", pod_node),
    ("pods", "claim", pod_claims),
)
"""Indexes that every Indexer has: (resource, index name, function)."""

GLOBAL_INDEXES = frozenset({"uid", "owners"})
"""Indexes that also work across all resources: `indexed("*", "uid", uid)`."""

IndexEntries = dict[tuple[str, str, str], Obj]
IndexFuncs = list[tuple[str, IndexFunc]]


class Indexer:
    def __init__(self) -> None:
        self.revision = 0
        self._objects: dict[str, dict[str, dict[str, Obj]]] = {}
        self._sorted: dict[tuple[str, str | None], list[Obj]] = {}
        self._functions: dict[str, IndexFuncs] = {}
        self._common_functions: IndexFuncs = []
        self._index: dict[tuple[str, str], dict[str, IndexEntries]] = {}
        self._views: dict[type, Any] = {}
        self._views_of: dict[str, list[View]] = {}
        for resource, name, values in STANDARD_INDEXES:
            self.add_index(resource, name, values)

    def add_index(self, resource: str, name: str, values: IndexFunc) -> None:
        """Add an index over the present and all future objects. A second index of the same name is ignored."""
        if resource == "*":
            self._common_functions.append((name, values))
            for functions in self._functions.values():
                functions.append((name, values))
            present = [(r, o) for r in self._objects for o in self.list(r)]
        else:
            functions = self._index_funcs(resource)
            if any(n == name for n, _ in functions):
                return
            functions.append((name, values))
            present = [(resource, o) for o in self.list(resource)]
        for present_resource, obj in present:
            self._update_entries(name, (present_resource, *key_of(obj)), (), tuple(values(obj)), obj)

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
        new.revision = self.revision
        new._objects = {r: {s: dict(n) for s, n in spaces.items()} for r, spaces in self._objects.items()}
        new._functions = {resource: [*functions] for resource, functions in self._functions.items()}
        new._common_functions = [*self._common_functions]
        new._index = {key: {v: dict(e) for v, e in entries.items()} for key, entries in self._index.items()}
        new._views, new._views_of = deepcopy((self._views, self._views_of))
        return new

    def view(self, view: type) -> Any:
        return self._views[view]

    def get(self, resource: str, namespace: str, name: str) -> Obj | None:
        spaces = self._objects.get(resource)
        if spaces is None:
            return None
        names = spaces.get(namespace)
        return names.get(name) if names is not None else None

    def list(self, resource: str, namespace: str | None = None) -> Sequence[Obj]:
        """Objects in order of (namespace, name). The list is cached: do not modify it."""
        cached = self._sorted.get((resource, namespace))
        if cached is not None:
            return cached
        spaces = self._objects.get(resource) or {}
        if namespace is None:
            out = [names[n] for _, names in sorted(spaces.items()) for n in sorted(names)]
        else:
            names = spaces.get(namespace) or {}
            out = [names[n] for n in sorted(names)]
        self._sorted[resource, namespace] = out
        return out

    def resources(self) -> Iterable[str]:
        return self._objects.keys()

    def count(self, resource: str) -> int:
        return sum(map(len, (self._objects.get(resource) or {}).values()))

    def indexed(self, resource: str, index: str, value: str) -> Sequence[Obj]:
        """Objects under one value of an index, in order of (namespace, name)."""
        found = self._index.get((resource, index), {}).get(value)
        if not found:
            return ()
        if len(found) == 1:
            return tuple(found.values())
        return [found[k] for k in sorted(found)]

    def apply(self, resource: str, old: Obj | None, new: Obj | None, revision: int) -> None:
        """Apply one change. `old` is None for a created object, `new` is None for a deleted one."""
        self.revision = revision
        either = new if new is not None else old
        assert either is not None
        meta = either["metadata"]
        namespace, name = meta.get("namespace", ""), meta["name"]
        spaces = self._objects.setdefault(resource, {})
        names = spaces.get(namespace)
        if new is None:
            if names is not None:
                names.pop(name, None)
                if not names:
                    del spaces[namespace]
        else:
            if names is None:
                names = spaces[namespace] = {}
            names[name] = new
        if self._sorted:
            self._sorted.pop((resource, None), None)
            self._sorted.pop((resource, namespace), None)
        key = (resource, namespace, name)
        for index, index_func in self._index_funcs(resource):
            old_values = tuple(index_func(old)) if old is not None else ()
            new_values = tuple(index_func(new)) if new is not None else ()
            if old_values or new_values:
                self._update_entries(index, key, old_values, new_values, either)
        for view in self._views_of.get(resource, ()):
            view.apply(resource, old, new)

    def _index_funcs(self, resource: str) -> IndexFuncs:
        functions = self._functions.get(resource)
        if functions is None:
            functions = self._functions[resource] = [*self._common_functions]
        return functions

    def _update_entries(
        self, index: str, key: tuple[str, str, str], old_values: tuple[str, ...], new_values: tuple[str, ...], obj: Obj
    ) -> None:
        """Store an object under the new values of an index, and remove it from those that it no longer has."""
        for resource in (key[0], "*") if index in GLOBAL_INDEXES else (key[0],):
            by_value = self._index.setdefault((resource, index), {})
            for value in old_values:
                if value not in new_values and value in by_value:
                    by_value[value].pop(key, None)
                    if not by_value[value]:
                        del by_value[value]
            for value in new_values:
                by_value.setdefault(value, {})[key] = obj
