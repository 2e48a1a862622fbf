"""A controller as data: its watches, the function that reads a snapshot, the function that decides."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import Any, Literal, Protocol

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.ports import Reader
from quorate.simulator.loop import Backoff
from quorate.simulator.runtime.plan import Key, Plan

Keys = Callable[[Reader, Obj | None, Obj | None], Iterable[Key]]


@dataclass(frozen=True, slots=True)
class Watch:
    """The keys to enqueue when an object of `resource` changes: `keys(reader, old, new)`.

    `old` is None for a created object, `new` is None for a deleted one. The reader already holds the change.
    The resource "*" stands for all.
    """

    resource: str
    keys: Keys


@dataclass(frozen=True, slots=True)
class Index:
    """An index of a resource's objects: `values(obj)` returns the strings under which an object is found."""

    resource: str
    name: str
    values: Callable[[Obj], Iterable[str]]


class View(Protocol):
    """Data derived from the cache and updated with it, e.g. sums per node.

    `Controller.views` lists such classes; `reader.view(ThatClass)` returns the instance, which controllers may share. The
    class takes no arguments and is picklable. `apply` is called for every change of its `resources` (`old` is None for a
    created object, `new` is None for a deleted one), in cache order, before the change enqueues any key.
    """

    resources: tuple[str, ...]

    def apply(self, resource: str, old: Obj | None, new: Obj | None) -> None: ...


@dataclass(frozen=True, slots=True)
class Controller:
    """One controller. Its functions are pure, and module-level because a world is pickled.

    name            event source and workqueue name, e.g. "statefulset-controller"
    watches         the changes that enqueue keys
    take_snapshot   (reader, key, memory) -> the state that `decide` works on; None if there is nothing to do, which also
                    drops the memory. `memory` is `Plan.memory` of the key's last sync.
    decide          (snapshot, now) -> Plan
    indexes         indexes it needs beside those that always exist
    views           classes (see `View`) that it reads
    expectations    "key": no sync of a key before the cache has the controller's last write for that key;
                    "controller": no sync of any key before the cache has its last write for any key
    backoff         the delays before a failed key is retried
    priority        (reader, key) -> sort key: the smallest is synced first, equal ones in order of arrival.
                    None: all in order of arrival
    user            the user name of its requests; "" for the service account of its name in kube-system
    field_manager   the manager of its writes in managedFields
    """

    name: str
    watches: tuple[Watch, ...]
    take_snapshot: Callable[[Reader, Key, Any], Any]
    decide: Callable[[Any, Instant], Plan]
    indexes: tuple[Index, ...] = ()
    views: tuple[type[View], ...] = ()
    expectations: Literal["key", "controller"] = "key"
    backoff: Backoff = field(default=Backoff())
    priority: Callable[[Reader, Key], Any] | None = None
    user: str = ""
    field_manager: str = "kube-controller-manager"


def own_key(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the key of the object itself: the usual watch on a controller's own kind."""
    meta = (new or old or {})["metadata"]
    return ((meta.get("namespace", ""), meta["name"]),)
