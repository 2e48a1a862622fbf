"""Parses and validates options from query parameters and the body of a DELETE (metav1.CreateOptions, DeleteOptions, ...).

(Kubernetes: apimachinery/pkg/apis/meta/v1/validation, meta/internalversion/validation.)
"""

from functools import lru_cache
from typing import Any

from quorate.kube.errors import bad_request
from quorate.kube.patch.json_patch import quoted
from quorate.simulator.apiserver.access.user import User
from quorate.simulator.apiserver.decoding import decode_options, no_type_meta
from quorate.simulator.apiserver.http import HttpRequest
from quorate.simulator.apiserver.listing import ListQuery, reject_options
from quorate.simulator.apiserver.negotiate import (
    JSON,
    PROTOBUF,
    YAML,
    media_type,
    parse_json,
    parse_yaml,
    unsupported_media_type,
)
from quorate.simulator.apiserver.request import Options
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    forbidden,
    invalid,
    not_supported,
    required,
    too_long,
)

MAX_MANAGER_BYTES = 128
"""Maximum length of a field manager's name, in bytes."""
_DELETE_OPTIONS = "io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions"
_VALIDATIONS = ("", "Ignore", "Strict", "Warn")


def write_options(request: HttpRequest, options_kind: str, patch_type: str = "") -> Options:
    """Return the options of a write. `options_kind`: "CreateOptions", "UpdateOptions", ... Raises StatusError (422)."""
    query = request.query
    if not query:
        return _plain_options(request.user, request.headers.get("user-agent", ""), patch_type)
    errors: list[FieldError] = []
    field_manager, dry = query.get("fieldManager", ""), query.get("dryRun")
    validation: Any = query.get("fieldValidation") or "Warn"
    force = flag(query.get("force"))
    if patch_type == "apply":
        if not field_manager:
            errors.append(required("fieldManager", "is required for apply patch"))
    elif patch_type and force is not None:
        errors.append(forbidden("force", "may not be specified for non-apply patch"))
    errors += _manager_errors(field_manager)
    errors += dry_run_errors(None if dry is None else [dry])
    if validation not in _VALIDATIONS:
        errors.append(not_supported("fieldValidation", validation, _VALIDATIONS))
    reject_options(options_kind, errors)

    return Options(
        user=request.user,
        dry_run=dry is not None,
        field_manager=field_manager or manager_from_user_agent(request.headers.get("user-agent", "")),
        force=bool(force),
        field_validation=validation,
    )


@lru_cache(maxsize=32)
def _plain_options(user: User, user_agent: str, patch_type: str) -> Options:
    if patch_type == "apply":
        reject_options("PatchOptions", [required("fieldManager", "is required for apply patch")])
    return Options(user=user, field_manager=manager_from_user_agent(user_agent))


@lru_cache(maxsize=32)
def manager_from_user_agent(user_agent: str) -> str:
    """Return the default field manager: the part of the User-Agent before the "/"."""
    name = "".join(letter for letter in user_agent.partition("/")[0] if letter.isprintable())
    return name.encode()[:MAX_MANAGER_BYTES].decode(errors="ignore") or "unknown"


def _manager_errors(field_manager: str) -> list[FieldError]:
    errors = []
    if len(field_manager.encode("utf-8", "replace")) > MAX_MANAGER_BYTES:
        errors.append(too_long("fieldManager", MAX_MANAGER_BYTES))
    position = 0
    for letter in field_manager:
        if not letter.isprintable():
            code_point = f"U+{ord(letter):04X}"
            errors.append(
                invalid("fieldManager", field_manager, f"invalid character {code_point} (at position {position})")
            )
        position += len(letter.encode("utf-8", "replace"))
    return errors


def dry_run_errors(values: list[Any] | None) -> list[FieldError]:
    if not values or all(value == "All" for value in values):
        return []
    return [not_supported("dryRun", values, ("All",))]


def propagation_errors(propagation: str | None, orphan_dependents: bool | None) -> list[FieldError]:
    errors = []
    if orphan_dependents is not None and propagation is not None:
        message = "orphanDependents and deletionPropagation cannot be both set"
        errors.append(invalid("propagationPolicy", propagation, message))
    if propagation not in (None, "Foreground", "Background", "Orphan"):
        errors.append(not_supported("propagationPolicy", propagation, ("Foreground", "Background", "Orphan", "nil")))
    return errors


def delete_options(request: HttpRequest) -> Options:
    """Return the options of a DELETE, from the body if there is one, else from the query.

    Raises StatusError: 400, 415, 422.
    """
    query = request.query
    if request.body:
        tree = _options_tree(request)
        values = decode_options({} if tree is None else tree, _DELETE_OPTIONS)
        preconditions = values.get("preconditions") or {}
        grace, propagation, orphan = map(values.get, ("gracePeriodSeconds", "propagationPolicy", "orphanDependents"))
        dry: list[Any] | None = values.get("dryRun")
    else:
        preconditions = {"uid": query.get("uid") or None, "resourceVersion": query.get("resourceVersion") or None}
        propagation = query.get("propagationPolicy")
        grace, orphan = number(query.get("gracePeriodSeconds")), flag(query.get("orphanDependents"))
        dry = [query["dryRun"]] if "dryRun" in query else None
    errors = [*propagation_errors(propagation, orphan), *dry_run_errors(dry)]
    reject_options("DeleteOptions", errors)
    return Options(
        user=request.user,
        field_manager=manager_from_user_agent(request.headers.get("user-agent", "")),
        dry_run=bool(dry),
        grace_seconds=grace,
        propagation=propagation,
        orphan_dependents=orphan,
        uid=preconditions.get("uid"),
        resource_version=preconditions.get("resourceVersion"),
    )


def _options_tree(request: HttpRequest) -> Any:
    media = media_type(request.headers.get("content-type", ""))
    if media == YAML:
        return parse_yaml(request.body)
    if media == PROTOBUF:
        return _from_protobuf(request.body)
    if media != JSON:
        raise unsupported_media_type((JSON, YAML, PROTOBUF))
    try:
        tree = parse_json(request.body)
    except ValueError as error:
        raise bad_request(f"couldn't get version/kind; json parse error: {error}") from None
    if tree is not None and not isinstance(tree, dict):
        raise bad_request(no_type_meta(tree))
    return tree


def _from_protobuf(raw: bytes) -> Any:
    from quorate.kube.protobuf import ProtobufError, envelope, read_message
    from quorate.kube.schema import type_named

    try:
        return read_message(type_named(_DELETE_OPTIONS), envelope(raw).raw)
    except ProtobufError as error:
        raise bad_request(str(error)) from None


def list_query(request: HttpRequest) -> ListQuery:
    """Return the options of a list or watch. Raises StatusError (400) for an invalid number."""
    query = request.query
    if not query:
        return LIST_ALL
    return ListQuery(
        label_selector=query.get("labelSelector", ""),
        field_selector=query.get("fieldSelector", ""),
        resource_version=query.get("resourceVersion", ""),
        resource_version_match=query.get("resourceVersionMatch", ""),
        limit=number(query.get("limit")) or 0,
        continue_token=query.get("continue", ""),
        watch=bool(flag(query.get("watch"))),
        send_initial_events=flag(query.get("sendInitialEvents")),
        allow_bookmarks=bool(flag(query.get("allowWatchBookmarks"))),
        timeout_seconds=number(query.get("timeoutSeconds")),
    )


LIST_ALL = ListQuery()


def flag(text: str | None) -> bool | None:
    """Parse a boolean parameter. Everything but "false" and "0" is true; None if it is missing."""
    return None if text is None else text.lower() not in ("false", "0")


def number(text: str | None) -> int | None:
    """Parse a 64-bit integer. Raises StatusError (400)."""
    if text is None:
        return None
    digits = text[1:] if text[:1] in ("-", "+") else text
    if not (digits.isascii() and digits.isdigit()):
        raise bad_request(f"strconv.ParseInt: parsing {quoted(text)}: invalid syntax")
    if len(digits) > 20 or not -(1 << 63) <= int(text) < 1 << 63:
        raise bad_request(f"strconv.ParseInt: parsing {quoted(text)}: value out of range")
    return int(text)
