"""The evidence of a diagnosis: objects, events and logs, what could not be read, and the time.

It has the same form for a simulated world, a dump and a live cluster.
"""

from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Protocol

from quorate.diagnose.telemetry import Sign
from quorate.kube.api_resources import resource_of
from quorate.kube.clock import Instant
from quorate.kube.indexer import Indexer, check_indexable
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.events import Event, about_of, parse_event
from quorate.software.log_phrases import Phrase

Obj = dict[str, Any]

LogKey = tuple[str, str, str, bool]
"""(namespace, pod, container, whether it is the log of the previous run)."""


class LogSource(Protocol):
    """Container logs that are read on demand."""

    def get(self, key: LogKey, default: Sequence[str] = ()) -> Sequence[str]: ...


About = tuple[str, str, str]
"""(kind, namespace, name) of the object that an event regards."""


class EventSource(Protocol):
    """Events that are read on demand."""

    def of(self, uid: str, reasons: Container[str] = ()) -> Sequence[Obj]: ...

    def named(self, about: About, *, uidless: bool = False, reasons: Container[str] = ()) -> Sequence[Obj]: ...

    def within(self, namespace: str | None, reason: str = "") -> Sequence[Obj]: ...


RUNTIME_TIME = lazy_regex(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{9}(?:Z|[+-]\d\d:\d\d) ")
"""What `kubectl logs --timestamps` puts before a line."""

Objs = list[Obj]
Tolds = list[Event]
"""Oldest first."""


@dataclass(frozen=True, slots=True)
class UnreadResource:
    """A resource that could not be read. `message` is "forbidden", "not served", or the error of the server or file."""

    resource: str
    namespace: str
    message: str

    def text(self) -> str:
        return f"{self.resource}{f' in {self.namespace}' if self.namespace else ''}: {self.message}"


class Evidence:
    """Objects as they were at `now`.

    read      resources that were listed; None for all (a simulated world). Only their objects can be known to be absent
    unread    resources that could not be read
    partly    resources that were read in some namespaces only
    within    resources that were listed in these namespaces only; "": in all
    events    source of events that are not among the objects
    text      what somebody wrote and pasted, as a whole; "" if the evidence has another form
    """

    def __init__(
        self,
        objects: Indexer,
        now: Instant,
        *,
        source: str = "",
        read: frozenset[str] | None = None,
        unread: Sequence[UnreadResource] = (),
        logs: LogSource | Mapping[LogKey, Sequence[str]] | None = None,
        version: str = "",
        remarks: Sequence[str] = (),
        partly: frozenset[str] = frozenset(),
        events: EventSource | None = None,
        within: Mapping[str, frozenset[str]] | None = None,
        text: str = "",
    ) -> None:
        self.objects, self.now, self.source = objects, now, source
        self.read, self.unread = read, tuple(unread)
        self.logs: LogSource | Mapping[LogKey, Sequence[str]] = logs if logs is not None else {}
        self.version, self.remarks = version, tuple(remarks)
        self.partly, self.more_events, self.within, self.text = partly, events, within or {}, text
        self.phrases: tuple[Phrase, ...] = ()
        """The user's own phrases of logs, before the built-in ones."""
        self.signs: tuple[Sign, ...] = ()
        """What alerts and metrics say is wrong."""
        self.cache: dict[str, Any] = {}
        """Results that are the same for every case, by key."""
        self._indexed = False
        self._by_uid: dict[str, Objs] = {}
        self._by_name: dict[About, Objs] = {}
        self._parsed: dict[tuple[str, About, tuple[str, ...]], Tolds] = {}

    def get(self, resource: str, namespace: str, name: str) -> Obj | None:
        return self.objects.get(resource, namespace, name)

    def list(self, resource: str, namespace: str | None = None) -> Sequence[Obj]:
        found = self.objects.list(resource, namespace)
        if resource == "events" and self.more_events is not None:
            return [*found, *self.more_events.within(namespace)]
        return found

    def owned(self, resource: str, owner: Obj) -> Sequence[Obj]:
        """Return the objects whose controller is `owner`."""
        return self.objects.indexed(resource, "owner", owner["metadata"]["uid"])

    def was_read(self, resource: str, namespace: str | None = None) -> bool:
        """Whether all objects of `resource` were read, in the namespace or in all: then a missing one does not exist."""
        if namespace is None and resource in self.partly:
            return False
        # If all namespaces could not be listed, some of them may have been read before.
        unread = {u.namespace for u in self.unread if u.resource == resource}
        if (namespace or "") in unread or ("" in unread and resource not in self.partly):
            return False
        listed = self.within.get(resource, ())
        if listed and namespace:
            return "" in listed or namespace in listed
        return self.read is None or resource in self.read or "" in listed

    def events_of(self, obj: Obj, *reasons: str) -> Tolds:
        """Return the events about this object, oldest first, with one of the reasons or any.

        Events match by uid: a re-created pod has the same name, but is another pod.
        """
        meta = obj["metadata"]
        key = meta["uid"], (obj.get("kind", ""), meta.get("namespace", ""), meta["name"]), reasons
        events = self._parsed.get(key)
        if events is None:
            events = self._parsed[key] = self._events_of(*key)
        return list(events)

    def _events_of(self, uid: str, about: About, reasons: tuple[str, ...]) -> Tolds:
        self._index_events()
        events = [*self._by_uid.get(uid, ())]
        # Some controllers omit the uid: these events match by name.
        events += [e for e in self._by_name.get(about, ()) if not about_of(e).get("uid")]
        if self.more_events is not None:
            events += self.more_events.of(uid, reasons)
            events += self.more_events.named(about, uidless=True, reasons=reasons)
        return _in_order(e for e in events if not reasons or e.get("reason") in reasons)

    def events_named(self, kind: str, namespace: str, name: str) -> Tolds:
        """Return the events about all objects that ever had this name, oldest first."""
        self._index_events()
        about = (kind, namespace, name)
        more = self.more_events.named(about) if self.more_events is not None else ()
        return _in_order([*self._by_name.get(about, ()), *more])

    def events_in(self, namespace: str | None, reason: str) -> Tolds:
        """Return the events of a namespace (None: of all) with this reason, oldest first."""
        events = self.cache.get(f"{namespace}/{reason}")
        if events is None:
            more = self.more_events.within(namespace, reason) if self.more_events is not None else ()
            stored = [e for e in self.objects.list("events", namespace) if e.get("reason") == reason]
            events = self.cache[f"{namespace}/{reason}"] = _in_order([*stored, *more])
        return list(events)

    def _index_events(self) -> None:
        if self._indexed:
            return
        self._indexed = True
        for event in self.objects.list("events"):
            uid = about_of(event).get("uid")
            if uid:
                self._by_uid.setdefault(uid, []).append(event)
            self._by_name.setdefault(_named(event), []).append(event)

    def log(self, pod: Obj, container: str, previous: bool = False) -> Sequence[str]:
        """Return the last lines of a container's log, without the times of the runtime; empty if it was not read."""
        return [RUNTIME_TIME.sub("", line) for line in self.timed_log(pod, container, previous)]

    def timed_log(self, pod: Obj, container: str, previous: bool = False) -> Sequence[str]:
        """Return the lines as they were read: a live cluster puts the time before each."""
        meta = pod["metadata"]
        return self.logs.get((meta.get("namespace", ""), meta["name"], container, previous), ())


def _named(event: Obj) -> tuple[str, str, str]:
    about = about_of(event)
    namespace = about.get("namespace") or (
        "" if about.get("kind") == "Node" else event["metadata"].get("namespace", "")
    )
    return about.get("kind", ""), namespace, about.get("name", "")


def _in_order(events: Iterable[Obj]) -> list[Event]:
    parsed = [t for t in map(parse_event, events) if t is not None]
    return sorted(parsed, key=lambda t: (t.last, t.first, t.reason))


def collect(objects: Iterable[Obj], into: Indexer | None = None) -> Indexer:
    """Index the objects. The last of several with one key wins. Objects without a name are ignored."""
    out = Indexer() if into is None else into
    for resource, obj in _identified(objects):
        check_indexable(resource, obj)  # later, the error would only keep a cause from being examined
        meta = obj["metadata"]
        out.apply(resource, out.get(resource, meta.get("namespace", ""), meta["name"]), obj, 0)
    return out


def _identified(objects: Iterable[Obj]) -> list[tuple[str, Obj]]:
    """Return the objects that have a name with their resources. Those without a uid get one, and so do references to them."""
    out: list[tuple[str, Obj]] = []
    given: dict[tuple[str, str, str], str] = {}
    resources: dict[tuple[str, str], str] = {}
    for obj in objects:
        meta = obj.get("metadata")
        if not isinstance(meta, dict) or not isinstance(meta.get("name"), str):
            continue
        at = (str(obj.get("apiVersion") or ""), str(obj.get("kind") or ""))
        resource = resources.get(at)
        if resource is None:
            resource = resources[at] = resource_of(obj)
        if meta.get("namespace", "") is None:
            del meta["namespace"]
        if resource == "pods" and not meta.get("namespace"):  # a manifest, not what a server stored
            meta["namespace"] = "default"
        if not meta.get("uid"):
            space = str(meta.get("namespace", ""))
            meta["uid"] = given[at[1], space, meta["name"]] = f"{at[1]}/{space}/{meta['name']}"
        if not isinstance(obj.get("spec"), dict):
            obj["spec"] = {}
        out.append((resource, obj))
    for _, obj in out if given else ():
        space = str(obj["metadata"].get("namespace", ""))
        for ref in obj["metadata"].get("ownerReferences") or ():
            kind, name = str(ref.get("kind")), str(ref.get("name"))
            ref["uid"] = given.get((kind, space, name)) or given.get((kind, "", name)) or ref.get("uid") or ""
    return out
