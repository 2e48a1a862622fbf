"""A controller as data: its watches, the function that reads a snapshot, and the one that decides on a plan."""

from collections.abc import Callable, Hashable, Iterable
from dataclasses import dataclass, field
from functools import partial
from typing import Any, Literal, NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.indexer import View
from quorate.kube.objects import key_of, uid_of
from quorate.kube.pod import node_of
from quorate.kube.ports import Reader, Subresource
from quorate.simulator.loop import Backoff

# The result of a controller's `decide`, as data. `runtime` executes it as ordinary API requests.
#
#     Plan(actions, status, requeue_at, memory)
#     Action = Create | Update | Patch | Delete | Evict | Bind | IssueToken | SignCertificate | RecordEvent
#
# `resource` is always resource and group as kubectl writes them: "pods", "statefulsets.apps", "poddisruptionbudgets.policy".
#
# These values are never changed. Those that nearly every sync builds are not declared frozen, which would double their cost.

Key = tuple[str, str]
"""(namespace, name); namespace is "" for cluster-scoped objects. The items of a controller's work queue."""


class Ref(NamedTuple):
    """A reference to an object."""

    resource: str
    namespace: str
    name: str

    @classmethod
    def of(cls, resource: str, obj: Obj) -> "Ref":
        meta = obj["metadata"]
        return cls(resource, meta.get("namespace", ""), meta["name"])


@dataclass(slots=True)
class RecordEvent:
    """Record an Event about `regarding`: an object, or at least its apiVersion, kind and metadata.

    `style="series"` writes it as events.k8s.io does (eventTime, series, null timestamps), as the scheduler's are.
    `host` is the node, for a kubelet's events. `field_path` names a container: "spec.containers{main}".
    """

    regarding: Obj
    type: Literal["Normal", "Warning"]
    reason: str
    message: str
    component: str = ""
    """Event source; "" means the name of the controller."""
    host: str = ""
    field_path: str = ""
    style: Literal["legacy", "series"] = "legacy"
    action: str = ""
    """For style "series": e.g. "Binding", "Scheduling"."""


class ActionEvents(NamedTuple):
    """The events to record after an action.

    on_success   `{name}` in its message becomes the name of the written object, which the server may have generated
    on_failure   `{error}` in its message becomes the error's message
    ignore       errors that end the action without an error or event, by reason ("NotFound", "AlreadyExists") or by the
                 reason of a cause ("NamespaceTerminating")
    """

    on_success: RecordEvent | None = None
    on_failure: RecordEvent | tuple[RecordEvent, ...] | None = None
    ignore: frozenset[str] = frozenset()


NO_EVENTS = ActionEvents()
IGNORE_NOT_FOUND = ActionEvents(ignore=frozenset({"NotFound"}))
IGNORE_EXISTING = ActionEvents(ignore=frozenset({"AlreadyExists"}))
IGNORE_MISSING_OR_CHANGED = ActionEvents(ignore=frozenset({"NotFound", "Conflict"}))


@dataclass(slots=True)
class Create:
    resource: str
    obj: Obj
    events: ActionEvents = NO_EVENTS


@dataclass(slots=True)
class Update:
    """Replace the whole object (its resourceVersion is checked when it carries one)."""

    resource: str
    obj: Obj
    subresource: Subresource = ""
    events: ActionEvents = NO_EVENTS


@dataclass(slots=True)
class Patch:
    ref: Ref
    body: Any
    type: Literal["merge", "strategic", "json"] = "merge"
    subresource: Subresource = ""
    events: ActionEvents = NO_EVENTS


class Delete(NamedTuple):
    ref: Ref
    uid: str | None = None
    resource_version: str | None = None
    grace_seconds: int | None = None
    propagation: Literal["Background", "Foreground", "Orphan"] | None = None
    events: ActionEvents = NO_EVENTS


class Evict(NamedTuple):
    namespace: str
    name: str
    grace_seconds: int | None = None
    events: ActionEvents = NO_EVENTS


class Bind(NamedTuple):
    """Put a pod on a node (the binding subresource)."""

    namespace: str
    name: str
    uid: str
    node: str
    events: ActionEvents = NO_EVENTS


class IssueToken(NamedTuple):
    """Sign a service account token with these claims, and write `secret` with it as `data.token`."""

    secret: Obj
    claims: Obj
    events: ActionEvents = NO_EVENTS


class SignCertificate(NamedTuple):
    """Sign a CertificateSigningRequest with the cluster's CA, and write the certificate to its status."""

    request: Obj
    events: ActionEvents = NO_EVENTS


Request = Create | Update | Patch | Delete | Evict | Bind | IssueToken | SignCertificate
Action = Request | RecordEvent
Chain = tuple[Action, ...]
"""Actions in order, such as those for one pod. After a failed one the rest of the chain is skipped."""
Batch = tuple[Chain, ...]
"""Chains that do not depend on each other: each is tried, even if another fails."""


@dataclass(slots=True)
class Plan:
    """What to do for one key: `batches` in order, then `actions` in order, then the `status` write.

    requeue_at        when to sync the key again; None: no need
    batches           what Kubernetes runs concurrently, such as the creation of several pods. After a batch with a failed action,
                      later batches are skipped.
    on_error          after a failed action: "stop" skips the rest of `actions`, "continue" still tries each of them. Either way
                      `status` is written, and the key is retried with backoff.
    status_on_error   the status write after a failed action. "same": `status`, as Kubernetes controllers do
                      (observedGeneration advances although pods fail); "none": no write; else this Update or Patch, with
                      `{error}` in its strings replaced by the first error's message.
    retry             sync the key again with the controller's backoff, as after a failed request
    memory            what `take_snapshot` gets as `memory` at the next sync of this key; None: nothing
    """

    actions: tuple[Action, ...] = ()
    status: Update | Patch | None = None
    requeue_at: Instant | None = None
    memory: Hashable | None = None
    on_error: Literal["stop", "continue"] = "stop"
    batches: tuple[Batch, ...] = field(default=(), kw_only=True)
    status_on_error: Update | Patch | Literal["same", "none"] = field(default="same", kw_only=True)
    retry: bool = field(default=False, kw_only=True)


NOTHING = Plan()


def normal(regarding: Obj, reason: str, message: str, component: str = "") -> RecordEvent:
    return RecordEvent(regarding, "Normal", reason, message, component)


def warning(regarding: Obj, reason: str, message: str, component: str = "") -> RecordEvent:
    return RecordEvent(regarding, "Warning", reason, message, component)


def update_status(resource: str, obj: Obj, status: Obj, events: ActionEvents = NO_EVENTS) -> Update:
    return Update(resource, {**obj, "status": status}, "status", events)


def delete_object(resource: str, obj: Obj, events: ActionEvents = IGNORE_NOT_FOUND, **options: Any) -> Delete:
    """Delete this very object, not a later one of its name. `options`: further fields of `Delete`."""
    return Delete(Ref.of(resource, obj), uid_of(obj), events=events, **options)


def earliest(*instants: Instant | None) -> Instant | None:
    return min((at for at in instants if at is not None), default=None)


# A controller as data: its watches, the function that reads a snapshot, the function that decides.

Keys = Callable[[Reader, Obj | None, Obj | None], Iterable[Key]]


class Watch(NamedTuple):
    """The keys to enqueue when an object of `resource` changes: `keys(reader, old, new)`.

    `old` is None for a created object, `new` is None for a deleted one. The reader already holds the change.
    The resource "*" stands for all.
    """

    resource: str
    keys: Keys


@dataclass(frozen=True)
class Index:
    """An index of a resource's objects: `values(obj)` returns the strings under which an object is found."""

    resource: str
    name: str
    values: Callable[[Obj], Iterable[str]]


@dataclass(frozen=True)  # with slots, each copy of a simulated cluster would take a third longer
class Controller:
    """One controller. Its functions are pure, and module-level because a simulated cluster is pickled.

    name            event source and workqueue name, e.g. "statefulset-controller"
    watches         the changes that enqueue keys
    take_snapshot   (reader, key, memory) -> the state that `decide` works on; None if there is nothing to do, which also
                    drops the memory. `memory` is `Plan.memory` of the key's last sync.
    decide          (snapshot, now) -> Plan
    indexes         indexes it needs beside those that always exist
    views           the classes of the views that it reads; `reader.view(ThatClass)` returns the instance, which is shared
    expectations    "key": no sync of a key before the cache has the controller's last write for that key;
                    "controller": no sync of any key before the cache has its last write for any key
    backoff         the delays before a failed key is retried
    priority        (reader, key) -> sort key: the smallest is synced first, equal ones in order of arrival.
                    None: all in order of arrival
    user            the user name of its requests; "" for its service account
    account         its service account in kube-system; "" for the one of its name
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
    account: str = ""
    field_manager: str = "kube-controller-manager"


def own_key(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the key of the object itself: the usual watch on a controller's own kind."""
    return (key_of(new or old or {}),)


def existing(condition: Callable[[Obj], Any] = bool) -> Keys:
    """Return a watch for the key of the object itself, unless it is deleted or does not meet the condition."""
    return partial(_existing, condition)


def _existing(condition: Callable[[Obj], Any], _: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    return (key_of(new),) if new is not None and condition(new) else ()


def if_changed(part: Callable[[Obj], Any], keys: Keys = own_key) -> Keys:
    """Return a watch that ignores the updates after which `part` of the object is the same."""
    return partial(_if_changed, part, keys)


def _if_changed(
    part: Callable[[Obj], Any], keys: Keys, reader: Reader, old: Obj | None, new: Obj | None
) -> Iterable[Key]:
    return () if old is not None and new is not None and part(old) == part(new) else keys(reader, old, new)


def keys_of(objects: Iterable[Obj]) -> list[Key]:
    return [key_of(obj) for obj in objects]


def bound_pod(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the key of a pod that is bound to a node."""
    pod = new or old or {}
    return (key_of(pod),) if node_of(pod) else ()
