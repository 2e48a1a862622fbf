"""Lists: selectors, pages of one revision, resourceVersion rules.

(Kubernetes: apimachinery/pkg/apis/meta/internalversion/validation, apiserver/pkg/storage.)
"""

import base64
import posixpath
from bisect import bisect_right
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import islice
from typing import NamedTuple

import orjson

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.errors import StatusError, bad_request
from quorate.kube.indexer import key_of
from quorate.kube.patch.golang import json_kind
from quorate.kube.selectors import Selector, parse
from quorate.simulator.apiserver.bodies import parse_json
from quorate.simulator.apiserver.field_selectors import FieldFilter, FieldTerms, field_filter, field_terms, field_value
from quorate.simulator.apiserver.store.store import Store
from quorate.simulator.apiserver.validation.errors import FieldError, forbidden, not_supported, status_error

LIST_OPTIONS = APIResource("meta.k8s.io", "v1", "ListOptions", "", "", False, "")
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


def check_list_options(query: ListQuery) -> None:
    """Raise StatusError (422) for combinations of options that Kubernetes does not allow."""
    match, version, send = query.resource_version_match, query.resource_version, query.send_initial_events
    if not match and send is None:
        return
    field = "resourceVersionMatch"
    errors: list[FieldError] = []
    if query.watch:
        if send is not None and match != "NotOlderThan":
            errors.append(forbidden(field, "sendInitialEvents requires setting resourceVersionMatch to NotOlderThan"))
        if match and send is None:
            message = "resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided"
            errors.append(forbidden(field, message))
        if match and match != "NotOlderThan":
            errors.append(not_supported(field, match, ["NotOlderThan"]))
        if match and query.continue_token:
            errors.append(forbidden(field, "resourceVersionMatch is forbidden when continue is provided"))
    else:
        if match:
            if not version:
                errors.append(forbidden(field, "resourceVersionMatch is forbidden unless resourceVersion is provided"))
            if query.continue_token:
                errors.append(forbidden(field, "resourceVersionMatch is forbidden when continue is provided"))
            if match not in ("Exact", "NotOlderThan"):
                errors.append(not_supported(field, match, ["Exact", "NotOlderThan", ""]))
            elif match == "Exact" and version == "0":
                errors.append(forbidden(field, 'resourceVersionMatch "exact" is forbidden for resourceVersion "0"'))
        if send is not None:
            errors.append(forbidden("sendInitialEvents", "sendInitialEvents is forbidden for list"))
    if errors:
        raise status_error(LIST_OPTIONS, "", errors)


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
            labels: dict[str, str] = obj["metadata"].get("labels") or {}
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
                terms = field_terms(query.field_selector)
        except ValueError as error:
            raise bad_request(str(error)) from None
        check_list_options(query)
        if terms:
            self.fields = field_filter(resource, terms)

    def __call__(self, obj: Obj) -> bool:
        if self.labels is not None and not self.labels.matches(obj["metadata"].get("labels")):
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
