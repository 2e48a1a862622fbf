"""The store of committed objects."""

from collections import deque
from collections.abc import Callable, Container, Iterable
from typing import Literal

import orjson

from quorate.kube import Obj
from quorate.kube.caches import trimmed
from quorate.kube.errors import StatusError
from quorate.kube.indexer import Indexer, key_of

# Committed objects with one revision counter, and the log of changes from which watches resume.

ChangeType = Literal["ADDED", "MODIFIED", "DELETED"]


class Change:
    """One commit. `new` is the object as committed; for DELETED its last state, with the revision of the deletion."""

    __slots__ = ("_json", "_line", "new", "old", "resource", "revision", "type")

    def __init__(self, revision: int, resource: str, type: ChangeType, old: Obj | None, new: Obj) -> None:
        self.revision, self.resource, self.type, self.old, self.new = revision, resource, type, old, new
        self._json: bytes | None = None
        self._line: bytes | None = None

    def json(self) -> bytes:
        """Return the object as JSON. The bytes are cached for all lists, gets and watches."""
        if self._json is None:
            self._json = trimmed(orjson.dumps(self.new))
        return self._json

    def line(self) -> bytes:
        """Return the change as a watch event with its newline. The bytes are cached while the watchers are notified."""
        return self._line or b'{"type":"%b","object":%b}\n' % (self.type.encode(), self.json())

    def notify(self, watchers: Iterable[Callable[["Change"], None]]) -> None:
        self._line = self.line()
        for on_change in watchers:
            on_change(self)
        self._line = None  # the log keeps thousands of changes


class Store:
    """Holds the newest objects and the latest changes.

    watch_cache_size   number of changes in the log
    compacted          a watch from an older revision gets a 410
    history_start      a list of an older revision gets a 410
    """

    def __init__(self, watch_cache_size: int = 20_000) -> None:
        self.objects = Indexer()
        self.revision = 0
        self.compacted = 0
        self.history_start = 0
        self.watch_cache_size = watch_cache_size
        self._log: deque[Change] = deque()
        self._encoded: dict[tuple[str, str, str], tuple[Obj, bytes]] = {}
        self._subscribers: list[tuple[Callable[[Change], None], Container[str] | None]] = []
        self._subscribers_of: dict[str, tuple[Callable[[Change], None], ...]] = {}
        self._watchers: dict[str, dict[Callable[[Change], None], None]] = {}

    def restore(self, versions: Iterable[tuple[int, str, bool, bytes]], revision: int, compacted: int) -> None:
        """Load (revision, resource, deleted, JSON) in order of revision, without notifying subscribers."""
        for at, resource, deleted, raw in versions:
            obj: Obj = orjson.loads(raw)
            key = (resource, *key_of(obj))
            old = self.objects.get(*key)
            if deleted:
                change = Change(at, resource, "DELETED", old or obj, obj)
                if old is not None:
                    self.objects.apply(resource, old, None, at)
            else:
                change = Change(at, resource, "ADDED" if old is None else "MODIFIED", old, obj)
                self.objects.apply(resource, old, obj, at)
            if at > compacted:
                self._log.append(change)
        while len(self._log) > self.watch_cache_size:
            compacted = self._log.popleft().revision
        self.revision = self.objects.revision = revision
        self.compacted = compacted

    def subscribe(self, on_change: Callable[[Change], None], resources: Container[str] | None = None) -> None:
        """Call `on_change(change)` after each commit, in order; with `resources` only after theirs."""
        self._subscribers.append((on_change, resources))
        self._subscribers_of.clear()

    def unsubscribe(self, on_change: Callable[[Change], None]) -> None:
        del self._subscribers[[subscriber for subscriber, _ in self._subscribers].index(on_change)]
        self._subscribers_of.clear()

    def watch(self, resource: str, on_change: Callable[[Change], None]) -> None:
        """Call `on_change(change)` after each commit of one resource, after the subscribers to all changes."""
        self._watchers.setdefault(resource, {})[on_change] = None

    def unwatch(self, resource: str, on_change: Callable[[Change], None]) -> None:
        watchers = self._watchers.get(resource, {})
        watchers.pop(on_change, None)
        if not watchers:
            self._watchers.pop(resource, None)

    @property
    def watchers(self) -> int:
        """Number of watches."""
        return sum(map(len, self._watchers.values()))

    def get(self, resource: str, namespace: str, name: str) -> Obj | None:
        return self.objects.get(resource, namespace, name)

    def json(self, resource: str, obj: Obj) -> bytes:
        """Return the JSON of a committed object. It is made once for the newest version."""
        meta = obj["metadata"]
        key = (resource, meta.get("namespace", ""), meta["name"])
        encoded = self._encoded.get(key)
        if encoded is not None and encoded[0] is obj:
            return encoded[1]
        if self.objects.get(*key) is not obj:
            return orjson.dumps(obj)
        raw = self._log[-1].json() if self._log and self._log[-1].new is obj else trimmed(orjson.dumps(obj))
        self._encoded[key] = obj, raw
        return raw

    def put(self, resource: str, obj: Obj) -> Obj:
        """Commit an object and return it with its resourceVersion."""
        meta = obj["metadata"]
        old = self.objects.get(resource, meta.get("namespace", ""), meta["name"])
        # In this order, so that lists can leave out the first two, as Kubernetes' typed lists do.
        new = {"kind": "", "apiVersion": "", "metadata": None, **obj}
        new["metadata"] = meta.copy()
        return self._commit(resource, "ADDED" if old is None else "MODIFIED", old, new)

    def remove(self, resource: str, namespace: str, name: str) -> Obj:
        """Commit a removal and return the last state, with the revision of the removal."""
        old = self.objects.get(resource, namespace, name)
        if old is None:
            raise KeyError((resource, namespace, name))
        return self._commit(resource, "DELETED", old, {**old, "metadata": old["metadata"].copy()})

    def _commit(self, resource: str, type: ChangeType, old: Obj | None, new: Obj) -> Obj:
        """Give `new`, which is a copy, its revision, and notify the subscribers."""
        self.revision = revision = self.revision + 1
        new["metadata"]["resourceVersion"] = str(revision)
        self.objects.apply(resource, old, None if type == "DELETED" else new, revision)
        if self._encoded and old is not None:
            self._encoded.pop((resource, *key_of(old)), None)
        change, log = Change(revision, resource, type, old, new), self._log
        log.append(change)
        if len(log) > self.watch_cache_size:
            self.compacted = log.popleft().revision
        subscribers = self._subscribers_of.get(resource)
        if subscribers is None:
            subscribers = tuple(call for call, only in self._subscribers if only is None or resource in only)
            self._subscribers_of[resource] = subscribers
        for on_change in subscribers:
            on_change(change)
        if resource in self._watchers:
            change.notify(tuple(self._watchers[resource]))
        return new

    def since(self, revision: int, resource: str) -> list[Change]:
        """Return the changes of a resource after `revision`. Raises StatusError (410) if the log does not reach back that far."""
        if revision < self.compacted:
            raise StatusError("Expired", f"too old resource version: {revision} ({self.compacted})")
        out = []
        for change in reversed(self._log):
            if change.revision <= revision:
                break
            if change.resource == resource:
                out.append(change)
        out.reverse()
        return out

    def as_of(self, revision: int, resource: str, namespace: str | None) -> list[Obj]:
        """Return the objects as of `revision`, for the later pages of a list. Raises StatusError (410)."""
        if revision >= self.revision:
            return list(self.objects.list(resource, namespace))
        state = {key_of(o): o for o in self.objects.list(resource, namespace)}
        for change in reversed(self.since(revision, resource)):
            key = key_of(change.new)
            if namespace is not None and key[0] != namespace:
                continue
            if change.old is None:
                state.pop(key, None)
            else:
                state[key] = change.old
        return [state[k] for k in sorted(state)]
