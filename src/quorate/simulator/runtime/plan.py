"""The result of a controller's `decide`, as data. `runtime` executes it as ordinary API requests.

    Plan(actions, status, requeue_at, memory)
    Action = Create | Update | Patch | Delete | Evict | Bind | IssueToken | SignCertificate | RecordEvent

`resource` is always resource and group as kubectl writes them: "pods", "statefulsets.apps", "poddisruptionbudgets.policy".

Nobody changes these values. Those that nearly every sync builds are not declared frozen, which would double their cost.
"""

from collections.abc import Hashable
from dataclasses import dataclass, field
from typing import Any, Literal

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.ports import Subresource

Key = tuple[str, str]
"""(namespace, name); namespace is "" for cluster-scoped objects. The items of a controller's work queue."""


@dataclass(frozen=True, slots=True)
class Ref:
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


@dataclass(frozen=True, slots=True)
class ActionEvents:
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


@dataclass(frozen=True, slots=True)
class Delete:
    ref: Ref
    uid: str | None = None
    resource_version: str | None = None
    grace_seconds: int | None = None
    propagation: Literal["Background", "Foreground", "Orphan"] | None = None
    events: ActionEvents = NO_EVENTS


@dataclass(frozen=True, slots=True)
class Evict:
    namespace: str
    name: str
    grace_seconds: int | None = None
    events: ActionEvents = NO_EVENTS


@dataclass(frozen=True, slots=True)
class Bind:
    """Put a pod on a node (the binding subresource)."""

    namespace: str
    name: str
    uid: str
    node: str
    events: ActionEvents = NO_EVENTS


@dataclass(frozen=True, slots=True)
class IssueToken:
    """Sign a service account token with these claims, and write `secret` with it as `data.token`."""

    secret: Obj
    claims: Obj
    events: ActionEvents = NO_EVENTS


@dataclass(frozen=True, slots=True)
class SignCertificate:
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
    status_on_error   the status write after a failed action. "same": `status`, as Kubernetes controllers do (TRUTHS:
                      observedGeneration advances although pods fail); "none": no write; else this Update or Patch, with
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
