"""Lists: selectors, pages of one revision, resourceVersion rules.

(Kubernetes: apimachinery/pkg/apis/meta/internalversion/validation, apiserver/pkg/storage.)
"""

import base64
import posixpath
from bisect import bisect_right
from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import islice
from typing import NamedTuple

import orjson

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.clock import MINUTE
from quorate.kube.errors import StatusError, bad_request
from quorate.kube.indexer import key_of
from quorate.kube.objects import labels_of, status_of
from quorate.kube.patch.json_patch import json_kind
from quorate.kube.selectors import Selector, parse, parse_fields
from quorate.simulator.apiserver.negotiate import parse_json
from quorate.simulator.apiserver.store import Change, Store
from quorate.simulator.apiserver.validation.errors import FieldError, status_error
from quorate.simulator.apiserver.validation.fields import Fields
from quorate.simulator.loop import SimulationLoop

# Field selectors: the supported fields of each kind, and their paths in stored objects.

FieldTerms = tuple[tuple[str, str, str], ...]
"""(path, "=" or "!=", value)."""

_NAMES = ("metadata.name", "metadata.namespace")
_OF: dict[str, tuple[str, ...]] = {
    "pods": (
        *_NAMES,
        "spec.nodeName",
        "spec.restartPolicy",
        "spec.schedulerName",
        "spec.serviceAccountName",
        "spec.hostNetwork",
        "status.phase",
        "status.podIP",
        "status.podIPs",
        "status.nominatedNodeName",
    ),
    "events": (
        *_NAMES,
        "involvedObject.kind",
        "involvedObject.namespace",
        "involvedObject.name",
        "involvedObject.uid",
        "involvedObject.apiVersion",
        "involvedObject.resourceVersion",
        "involvedObject.fieldPath",
        "reason",
        "reportingComponent",
        "source",
        "type",
    ),
    "nodes": ("metadata.name", "spec.unschedulable"),
    "namespaces": ("metadata.name", "status.phase"),
    "secrets": (*_NAMES, "type"),
    "services": (*_NAMES, "spec.clusterIP", "spec.type"),
    "replicationcontrollers": (*_NAMES, "status.replicas"),
    "jobs.batch": (*_NAMES, "status.successful"),
    "certificatesigningrequests.certificates.k8s.io": ("metadata.name", "spec.signerName"),
    "resourceslices.resource.k8s.io": ("metadata.name", "spec.nodeName", "spec.driver"),
}
_RENAMED: dict[str, dict[str, str]] = {
    "pods": {"spec.host": "spec.nodeName"},
    "events.events.k8s.io": {
        **{name: name for name in (*_NAMES, "reason", "type")},
        **{
            f"regarding.{field}": f"involvedObject.{field}"
            for field in ("kind", "namespace", "name", "uid", "apiVersion", "resourceVersion", "fieldPath")
        },
        "reportingController": "reportingComponent",
    },
}
"""Served field names that differ from the stored ones."""
_STORED_PATH = {"status.successful": "status.succeeded"}
_ZEROS = {"spec.hostNetwork": "false", "spec.unschedulable": "false", "status.succeeded": "0", "status.replicas": "0"}


def field_filter(resource: APIResource, terms: FieldTerms) -> "FieldFilter":
    """Return a predicate for stored objects. Raises StatusError (400) for an unsupported field."""
    return FieldFilter(
        resource.stored_resource, tuple((_stored_path(resource, path), op, value) for path, op, value in terms)
    )


def _stored_path(resource: APIResource, path: str) -> str:
    renamed, known = _RENAMED.get(resource.group_resource, {}), _OF.get(resource.group_resource)
    if path in renamed:
        return renamed[path]
    if resource.custom is not None:
        known = (*_NAMES, *resource.custom.selectable)
    elif known is None and resource.group_resource not in _RENAMED:
        if path in _NAMES:
            return path
        raise bad_request(f'"{path}" is not a known field selector: only "metadata.name", "metadata.namespace"')
    if path in (known or ()):
        return path
    if resource.group_resource == "jobs.batch":
        raise bad_request(f'field label "{path}" not supported for Job')
    raise bad_request(f"field label not supported: {path}")


@dataclass(slots=True)
class FieldFilter:
    """`terms` have the paths of stored objects."""

    resource: str
    terms: FieldTerms

    def __call__(self, obj: Obj) -> bool:
        return all((field_value(self.resource, obj, path) == value) == (op != "!=") for path, op, value in self.terms)


def field_value(resource: str, obj: Obj, path: str) -> str:
    """Return a field as text for comparison: "" if absent, "false" for an absent boolean."""
    if resource == "events" and path == "source":
        return (obj.get("source") or {}).get("component") or obj.get("reportingComponent") or ""
    if path == "status.podIPs":
        return ",".join(ip.get("ip", "") for ip in status_of(obj).get("podIPs") or ())
    path = _STORED_PATH.get(path, path)
    at: object = obj
    for part in path.split("."):
        at = at.get(part) if isinstance(at, dict) else None
    if at is None:
        return _ZEROS.get(path, "")
    return str(at).lower() if isinstance(at, bool) else str(at)


_INVALID = "invalid continue token: continue key is not valid"


@dataclass(frozen=True, slots=True)
class ListQuery:
    """metav1.ListOptions as the query string has them; "" where absent."""

    label_selector: str = ""
    field_selector: str = ""
    resource_version: str = ""
    resource_version_match: str = ""
    limit: int = 0
    continue_token: str = ""
    watch: bool = False
    send_initial_events: bool | None = None
    allow_bookmarks: bool = False
    timeout_seconds: int | None = None


@dataclass(frozen=True, slots=True)
class ListResult:
    objects: Sequence[Obj]
    revision: int
    continue_token: str
    remaining: int | None


def reject_options(options_kind: str, errors: list[FieldError]) -> None:
    """Raise StatusError (422) if there are errors in "ListOptions", "DeleteOptions", ..."""
    if errors:
        raise status_error(APIResource("meta.k8s.io", "v1", options_kind, "", "", False, ""), "", errors)


def check_list_options(query: ListQuery) -> None:
    """Raise StatusError (422) for combinations of options that Kubernetes does not allow."""
    match, version, send = query.resource_version_match, query.resource_version, query.send_initial_events
    if not match and send is None:
        return
    field = "resourceVersionMatch"
    options = Fields({field: match})
    if query.watch:
        if send is None:
            options.forbidden(field, f"{field} is forbidden for watch unless sendInitialEvents is provided")
        elif match != "NotOlderThan":
            options.forbidden(field, f"sendInitialEvents requires setting {field} to NotOlderThan")
        if match:
            options.one_of(field, ["NotOlderThan"])
    elif match and not version:
        options.forbidden(field, f"{field} is forbidden unless resourceVersion is provided")
    if match and query.continue_token:
        options.forbidden(field, f"{field} is forbidden when continue is provided")
    if not query.watch:
        options.one_of(field, ["Exact", "NotOlderThan", ""])
        if match == "Exact" and version == "0":
            options.forbidden(field, f'{field} "exact" is forbidden for resourceVersion "0"')
        if send is not None:
            options.forbidden("sendInitialEvents", "sendInitialEvents is forbidden for list")
    reject_options("ListOptions", options.errors)


def parse_version(text: str, *, watch: bool = False) -> int:
    """Parse a resourceVersion; 0 for "". Raises StatusError: 400, or 500 for a watch."""
    if not text:
        return 0
    if text.isascii() and text.isdigit() and len(text) < 20:
        return int(text)
    quoted = orjson.dumps(text).decode()
    reason = "value out of range" if text.isascii() and text.isdigit() else "invalid syntax"
    message = f"resourceVersion: Invalid value: {quoted}: strconv.ParseUint: parsing {quoted}: {reason}"
    if watch:
        raise StatusError("", message, code=500)
    raise bad_request(f"invalid resource version: {message}")


def list_objects(
    store: Store,
    api_resource: APIResource,
    namespace: str | None,
    query: ListQuery,
    predicate: "SelectionPredicate | None" = None,
) -> ListResult:
    """Return the selected objects as stored, sorted by (namespace, name). Raises StatusError: 400, 410, 422, 504."""
    predicate = predicate or selection_predicate(api_resource, query)
    version = parse_version(query.resource_version)
    start_after: tuple[str, str] | None = None
    revision = store.revision
    if query.continue_token:
        if version:
            raise bad_request("specifying resource version is not allowed when using continue")
        revision, start_after = _read_token(query.continue_token, namespace)
        revision = store.revision if revision < 0 else revision
    elif version > store.revision:
        raise too_large_version(version, store.revision, query.resource_version_match == "Exact")
    elif version and (
        query.resource_version_match == "Exact" or (query.limit > 0 and not query.resource_version_match)
    ):
        revision = version
    resource = api_resource.stored_resource
    objects: Sequence[Obj]
    if revision < store.revision and revision < max(store.compacted, store.history_start):
        raise _compacted(store, query, start_after, namespace)
    if revision < store.revision and store.since(revision, resource):
        objects = store.as_of(revision, resource, namespace)
    else:
        objects = store.objects.list(resource, namespace)
    if start_after is not None:
        objects = objects[bisect_right(objects, start_after, key=key_of) :]
    # Kubernetes serves resourceVersion 0 from the watch cache, without pages.
    limit = query.limit if query.resource_version != "0" else 0
    if predicate is not None:
        # One more than a page shows whether another page follows.
        objects = list(islice(filter(predicate, objects), limit + 1 if 0 < limit < len(objects) else None))
    if 0 < limit < len(objects):
        page = objects[:limit]
        remaining = None if predicate is not None else len(objects) - limit
        return ListResult(page, revision, _token(revision, key_of(page[-1]), namespace), remaining)
    return ListResult(objects, revision, "", None)


class Attribute(NamedTuple):
    """What selectors look at: the key of a label, or the path of a field."""

    name: str
    is_label: bool

    def of(self, resource: str, obj: Obj) -> str | None:
        if self.is_label:
            labels: dict[str, str] = labels_of(obj)
            return labels.get(self.name)
        return field_value(resource, obj, self.name)


Term = tuple[Attribute, str]


class SelectionPredicate:
    """Matches stored objects against label and field selectors. Raises StatusError (400, 422)."""

    __slots__ = ("fields", "labels")

    def __init__(self, resource: APIResource, query: ListQuery) -> None:
        self.labels: Selector | None = None
        self.fields: FieldFilter | None = None
        terms: FieldTerms = ()
        try:
            if query.label_selector:
                self.labels = parse(query.label_selector)
            if query.field_selector:
                terms = parse_fields(query.field_selector).terms
        except ValueError as error:
            raise bad_request(str(error)) from None
        check_list_options(query)
        if terms:
            self.fields = field_filter(resource, terms)

    def __call__(self, obj: Obj) -> bool:
        if self.labels is not None and not self.labels.matches(labels_of(obj)):
            return False
        return self.fields is None or self.fields(obj)

    def exact_term(self) -> Term | None:
        """Return an attribute that all selected objects have, with its one value; None if there is none."""
        for path, operator, value in self.fields.terms if self.fields is not None else ():
            if operator != "!=":
                return Attribute(path, False), value
        for label in self.labels.requirements if self.labels is not None else ():
            if label.operator in ("=", "in") and len(label.values) == 1:
                return Attribute(label.key, True), label.values[0]
        return None


def selection_predicate(resource: APIResource, query: ListQuery) -> SelectionPredicate | None:
    """Return the predicate of a query; None if it selects everything. Raises StatusError (400, 422)."""
    if not query.label_selector and not query.field_selector:
        check_list_options(query)
        return None
    return SelectionPredicate(resource, query)


def _token(revision: int, last: tuple[str, str], namespace: str | None) -> str:
    """Return the continue token for the page after the key `last`."""
    start = last[1] if namespace is not None or not last[0] else f"{last[0]}/{last[1]}"
    raw = orjson.dumps({"v": "meta.k8s.io/v1", "rv": revision, "start": f"{start}\u0000"})
    return base64.urlsafe_b64encode(raw).decode().rstrip("=")


def _read_token(token: str, namespace: str | None) -> tuple[int, tuple[str, str]]:
    """Return (revision, or -1 for the newest; last key of the previous page). Raises StatusError (400)."""
    for at, letter in enumerate(token):
        if not (letter.isascii() and (letter.isalnum() or letter in "-_")):
            raise bad_request(f"{_INVALID}: illegal base64 data at input byte {at}")
    try:
        raw = base64.urlsafe_b64decode(token + "=" * (-len(token) % 4))
    except ValueError:
        raise bad_request(f"{_INVALID}: illegal base64 data at input byte {len(token) // 4 * 4}") from None
    try:
        fields = parse_json(raw)
    except ValueError as error:
        raise bad_request(f"{_INVALID}: {error}") from None
    if not isinstance(fields, dict):
        raise bad_request(
            f"{_INVALID}: json: cannot unmarshal {json_kind(fields)} into Go value of type storage.continueToken"
        )
    version, revision, start = (fields.get(name, "") for name in ("v", "rv", "start"))
    if version != "meta.k8s.io/v1":
        raise bad_request(f"{_INVALID}: server does not recognize this encoded version {version}")
    if not isinstance(revision, int) or not revision:
        raise bad_request(f"{_INVALID}: incorrect encoded start resourceVersion (version meta.k8s.io/v1)")
    if not isinstance(start, str) or not start:
        raise bad_request(f"{_INVALID}: encoded start key empty (version meta.k8s.io/v1)")
    if posixpath.normpath(f"/{start.removeprefix('/')}") != f"/{start.removeprefix('/')}":
        raise bad_request(f"{_INVALID}: {start}")
    start = start.removesuffix("\u0000")
    if namespace is not None:
        return revision, (namespace, start)
    space, slash, name = start.partition("/")
    return revision, (space, name) if slash else ("", start)


def _compacted(
    store: Store, query: ListQuery, start_after: tuple[str, str] | None, namespace: str | None
) -> StatusError:
    """Return the 410 for a compacted revision. For a later page it has a token to continue at the newest revision."""
    if start_after is None:
        return StatusError("Expired", "The resourceVersion for the provided list is too old.")
    return StatusError(
        "Expired",
        "The provided continue parameter is too old to display a consistent list result. You can start a new list without "
        "the continue parameter, or use the continue token in this response to retrieve the remainder of the results. "
        "Continuing with the provided token results in an inconsistent list - objects that were created, modified, or "
        "deleted between the time the first chunk was returned and now may show up in the list.",
        continue_token=_token(-1, start_after, namespace),
    )


def too_large_version(version: int, current: int, exact: bool = False) -> StatusError:
    details: Obj = {"causes": [{"reason": "ResourceVersionTooLarge", "message": "Too large resource version"}]}
    if not exact:
        details["retryAfterSeconds"] = 1
    return StatusError("Timeout", f"Timeout: Too large resource version: {version}, current: {current}", details)


# How long old revisions can be listed (Kubernetes: apiserver/pkg/storage/etcd3/compact.go).

INTERVAL = 5 * MINUTE
"""kube-apiserver's --etcd-compaction-interval."""


class Compaction:
    """Forgets old revisions with time: every five minutes those that were old five minutes before.

    So a revision can be listed for five to ten minutes, also if little changes. Watches resume from the store's log.
    """

    def __init__(self, store: Store, loop: SimulationLoop) -> None:
        self.store, self.loop, self._start = store, loop, loop.now()
        self._ends: deque[tuple[int, int]] = deque()
        self._next_interval = self._start
        store.subscribe(self.on_change)

    def _interval(self) -> int:
        """Return the number of whole intervals since the start."""
        return (self.loop.now() - self._start) // INTERVAL

    def on_change(self, change: Change) -> None:
        if self.loop.clock.instant >= self._next_interval:
            interval = self._interval()
            self._ends.append((interval, change.revision - 1))
            self._next_interval = self._start + (interval + 1) * INTERVAL

    def catch_up(self) -> None:
        """Forget what is too old now. Called before each list, so that a quiet simulated cluster needs no timer."""
        last = self._interval() - 1
        if last < 1:
            return
        while self._ends and self._ends[0][0] < last:
            self._ends.popleft()
        self.store.history_start = self._ends[0][1] if self._ends else self.store.revision
