"""Watches: the existing objects, then each matching change."""

from collections.abc import Callable
from dataclasses import dataclass
from weakref import WeakValueDictionary

import orjson

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.decode import zero_value
from quorate.kube.errors import StatusError
from quorate.simulator.apiserver.listing import (
    Attribute,
    ListQuery,
    SelectionPredicate,
    Term,
    list_objects,
    parse_version,
    selection_predicate,
    too_large_version,
)
from quorate.simulator.apiserver.store import Change, Store

# Finds the watches that a change can concern, among those that select one value of a field or label.
#
# Each kubelet watches the pods of its node, and each of their Secrets by name. (Kubernetes: indexedWatchers of the watch cache.)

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


Send = Callable[[bytes], None]
EncodeEvent = Callable[[str, Obj, bytes], bytes]
"""(event type, object, its JSON) -> one line of the stream, without its newline."""

INITIAL_EVENTS_END = "k8s.io/initial-events-end"


def encode_event(type: str, obj: Obj, raw: bytes) -> bytes:
    """Return the watch event for an object's JSON."""
    return b'{"type":"' + type.encode() + b'","object":' + raw + b"}"


@dataclass(frozen=True, slots=True)
class WatchRequest:
    """A watch that the HTTP server opens with its `send` callback."""

    resource: APIResource
    namespace: str | None
    query: ListQuery
    encode: EncodeEvent = encode_event
    content_type: str = "application/json"
    headers: tuple[tuple[str, str], ...] = ()

    @property
    def timeout_seconds(self) -> int | None:
        """Seconds until the server ends the stream; None for no limit."""
        return self.query.timeout_seconds or None

    @property
    def bookmarks(self) -> bool:
        return self.query.allow_bookmarks

    def open(self, store: Store, send: Send) -> "Watcher":
        """Start the watch. Raises StatusError before anything is sent."""
        watcher = Watcher(store, self.resource, self.namespace, self.query, send, self.encode)
        watcher.start()
        return watcher


class Watcher:
    """Sends the events of one watch. `send(bytes)` gets whole lines. Call `close` when the client disconnects."""

    def __init__(
        self,
        store: Store,
        resource: APIResource,
        namespace: str | None,
        query: ListQuery,
        send: Send,
        encode: EncodeEvent = encode_event,
    ) -> None:
        self.store, self.resource, self.namespace = store, resource, namespace
        self.send, self.encode, self.query = send, encode, query
        self.stored_resource = resource.stored_resource
        self.predicate: SelectionPredicate | None = selection_predicate(resource, query)
        self._term = self.predicate.exact_term() if self.predicate is not None else None
        self.is_open = False
        """False once the stream has ended, e.g. at its start because of an expired resourceVersion."""
        self._last_revision = 0

    def start(self) -> None:
        """Send the initial events and subscribe to changes. Raises StatusError before anything is sent."""
        query, store = self.query, self.store
        version = parse_version(query.resource_version, watch=True)
        if query.send_initial_events or (query.send_initial_events is None and version == 0):
            if version > store.revision:
                raise too_large_version(version, store.revision)
            for obj in list_objects(store, self.resource, self.namespace, ListQuery(), self.predicate).objects:
                self._send_event("ADDED", obj, store.json(self.stored_resource, obj))
            if query.send_initial_events and query.allow_bookmarks:
                self._bookmark({"annotations": {INITIAL_EVENTS_END: "true"}})
        elif version:
            self._last_revision = version
            try:
                changes = store.since(version, self.stored_resource)
            except StatusError as expired:
                self.send(encode_event("ERROR", {}, orjson.dumps(expired.status())) + b"\n")
                return
            for change in changes:
                self.on_change(change)
        self.is_open = True
        if self._term is None:
            store.watch(self.stored_resource, self.on_change)
        else:
            watch_index(store, self.stored_resource).add(self._term, self.on_change)

    def close(self) -> None:
        if not self.is_open:
            return
        self.is_open = False
        if self._term is None:
            self.store.unwatch(self.stored_resource, self.on_change)
        else:
            watch_index(self.store, self.stored_resource).remove(self._term, self.on_change)

    def bookmark(self) -> None:
        """Send a bookmark with the current revision, from which the client can resume."""
        self._bookmark({})

    def _bookmark(self, extra_metadata: Obj) -> None:
        empty = zero_value(self.resource.type) if self.resource.type else {}
        meta = {
            **(empty.get("metadata") or {}),
            "resourceVersion": str(max(self._last_revision, self.store.revision)),
            **extra_metadata,
        }
        obj = {"kind": self.resource.kind, "apiVersion": self.resource.api_version, **empty, "metadata": meta}
        self._send_event("BOOKMARK", obj, orjson.dumps(obj))

    def on_change(self, change: Change) -> None:
        if change.resource != self.stored_resource or change.revision <= self._last_revision:
            return
        new = change.new
        if self.namespace is not None and new["metadata"].get("namespace", "") != self.namespace:
            return
        predicate = self.predicate
        if predicate is None:
            if self.encode is encode_event:
                self.send(change.line())
            else:
                self._send_change(change.type, change)
            return
        # For this watch, an object that starts to match is ADDED, and one that stops is DELETED.
        matched = change.old is not None and predicate(change.old)
        matches = change.type != "DELETED" and predicate(new)
        if matches:
            self._send_change("MODIFIED" if matched else "ADDED", change)
        elif matched and change.type == "DELETED":
            self._send_change("DELETED", change)
        elif matched and change.old is not None:
            # The event has the last matching state, at the revision of the change.
            meta = {**change.old["metadata"], "resourceVersion": str(change.revision)}
            last = {**change.old, "metadata": meta}
            self._send_event("DELETED", last, orjson.dumps(last))

    def _send_change(self, type: str, change: Change) -> None:
        if self.encode is encode_event and type == change.type:
            self.send(change.line())
        else:
            self._send_event(type, change.new, change.json())

    def _send_event(self, type: str, obj: Obj, raw: bytes) -> None:
        self.send(self.encode(type, obj, raw) + b"\n")
