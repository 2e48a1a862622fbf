"""Handles the HTTP verbs on objects and collections."""

from collections.abc import Iterable
from dataclasses import replace
from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.errors import StatusError, bad_request, not_found
from quorate.simulator.apiserver import respond
from quorate.simulator.apiserver.admission.webhook_client import WebhookCall, WebhookPending
from quorate.simulator.apiserver.conversion import is_converted
from quorate.simulator.apiserver.deletion import check_preconditions
from quorate.simulator.apiserver.http import HttpRequest, HttpResponse, Route, not_allowed
from quorate.simulator.apiserver.listing import (
    ListQuery,
    list_objects,
    parse_version,
    selection_predicate,
    too_large_version,
)
from quorate.simulator.apiserver.negotiate import (
    JSON,
    PROTOBUF,
    YAML,
    Body,
    MediaTypeOptions,
    media_type,
    negotiate_media_type,
    object_body,
    patch_body,
    unsupported_media_type,
)
from quorate.simulator.apiserver.options import delete_options, list_query, write_options
from quorate.simulator.apiserver.prepare import check_path_segment
from quorate.simulator.apiserver.request import Options
from quorate.simulator.apiserver.server import ApiServer
from quorate.simulator.apiserver.watching import EncodeEvent, WatchRequest, encode_event

# Handles GET: one object, a list or a watch. (Kubernetes: apiserver/pkg/endpoints/handlers/get.go.)


def get(server: ApiServer, request: HttpRequest, route: Route) -> HttpResponse:
    """Return one object. Raises StatusError: 400, 404, 406, 500, 504."""
    media_type = negotiate_media_type(request.headers, request.query)
    resource, store = route.resource, server.store
    if media_type.shape:
        respond.check_single_object(resource, media_type, request.query)
    check_path_segment(route.name)
    version = request.query.get("resourceVersion")
    if version and version != "0":
        requested = parse_version(version, watch=True)
        if requested > store.revision:
            raise too_large_version(requested, store.revision)
    obj = store.objects.get(resource.stored_resource, route.namespace or "", route.name)
    if obj is None:
        raise not_found(resource.plural, resource.group, route.name)
    return respond.write_object(server, resource, obj, media_type, 200, request.query)


def read_many(server: ApiServer, request: HttpRequest, route: Route) -> HttpResponse | WatchRequest:
    """Return a list or a watch. Raises StatusError: 400, 406, 410, 422, 504."""
    media_type = negotiate_media_type(request.headers, request.query)
    query = list_query(request)
    if route.watch and route.name:
        query = _select_name(query, route.name)
    if query.watch or route.watch:
        return _watch(server, request, route, replace(query, watch=True), media_type)
    server.compaction.catch_up()
    result = list_objects(server.store, route.resource, route.namespace, query)
    return respond.write_list(server, route.resource, result, media_type, request.query)


def _select_name(query: ListQuery, name: str) -> ListQuery:
    """Convert the object name in a deprecated /watch/ path to a field selector."""
    selector = f"metadata.name={name}"
    if query.field_selector not in ("", selector, f"metadata.name=={name}"):
        raise bad_request("fieldSelector metadata.name doesn't match requested name")
    return replace(query, field_selector=selector)


def _watch(
    server: ApiServer, request: HttpRequest, route: Route, query: ListQuery, media_type: MediaTypeOptions
) -> WatchRequest:
    if "watch" not in route.resource.verbs:
        raise StatusError(
            "MethodNotAllowed", f"watch is not supported on resources of kind {route.resource.plural!r}", {}
        )
    if media_type.media == YAML:
        streams = f"{JSON};stream=watch, {PROTOBUF};stream=watch"
        raise StatusError("NotAcceptable", f"only the following media types are accepted: {streams}")
    selection_predicate(route.resource, query)  # raises errors in the selectors before the stream begins
    encode: EncodeEvent = encode_event
    if media_type.shape or is_converted(route.resource) or route.resource.custom is not None:
        encode = respond.EventEncoder(server, route.resource, media_type, request.query)
    return WatchRequest(route.resource, route.namespace, query, encode)


# Handles POST, PUT, PATCH and DELETE of objects. (Kubernetes: apiserver/pkg/endpoints/handlers.)

PATCH_TYPES = {
    "application/json-patch+json": "json",
    "application/merge-patch+json": "merge",
    "application/strategic-merge-patch+json": "strategic",
    "application/apply-patch+yaml": "apply",
}


def create(server: ApiServer, request: HttpRequest, route: Route) -> HttpResponse:
    """Create an object. Raises StatusError."""
    kind, media_type = route.resource, _media_type(request, route)
    options = write_options(request, "CreateOptions")
    body = body_of(request, kind, options)
    result = server.create(kind, _namespace(route), body, options)
    return respond.write_object(server, kind, result.obj, media_type, result.code, request.query, result.warnings)


def update(server: ApiServer, request: HttpRequest, route: Route, subresource: str = "") -> HttpResponse:
    """Replace an object or its subresource. Raises StatusError."""
    kind, media_type = route.resource, _media_type(request, route)
    options = write_options(request, "UpdateOptions")
    body = body_of(request, kind, options)
    result = server.replace(kind, _namespace(route), route.name, body, options, subresource)
    return respond.write_object(server, kind, result.obj, media_type, result.code, request.query, result.warnings)


def patch(server: ApiServer, request: HttpRequest, route: Route, subresource: str = "") -> HttpResponse:
    """Patch an object or its subresource. Raises StatusError."""
    type = patch_type(request, route.resource)
    kind, media_type = route.resource, _media_type(request, route)
    options = write_options(request, "PatchOptions", type)
    body = patch_body(request.body, type, options.field_validation)
    result = server.patch(kind, _namespace(route), route.name, body, type, options, subresource)
    return respond.write_object(server, kind, result.obj, media_type, result.code, request.query, result.warnings)


def body_of(request: HttpRequest, kind: APIResource, options: Options) -> Body:
    return object_body(request.body, request.headers.get("content-type", ""), kind, options.field_validation)


def patch_type(request: HttpRequest, resource: APIResource) -> Any:
    """Return the patch type for the Content-Type. Custom resources have no strategic merge patch. Raises StatusError (415)."""
    type = PATCH_TYPES.get(media_type(request.headers.get("content-type", "")))
    if type is None or (type == "strategic" and not resource.type):
        raise unsupported_media_type(
            name for name, merge_type in PATCH_TYPES.items() if resource.type or merge_type != "strategic"
        )
    return type


def delete(server: ApiServer, request: HttpRequest, route: Route) -> HttpResponse:
    """Delete one object. Raises StatusError."""
    media_type = _media_type(request, route)
    options = delete_options(request)
    result = server.delete(route.resource, route.namespace or "", route.name, options)
    return respond.write_object(
        server, route.resource, result.obj, media_type, result.code, request.query, result.warnings
    )


def delete_many(server: ApiServer, request: HttpRequest, route: Route) -> HttpResponse:
    """Delete the selected objects and return their list. Raises StatusError before the first deletion."""
    _namespace(route)
    media_type = negotiate_media_type(request.headers, request.query)
    server.compaction.catch_up()
    selected = list_objects(server.store, route.resource, route.namespace, list_query(request))
    options = delete_options(request)
    response = respond.write_list(server, route.resource, selected, media_type, request.query)
    for obj in selected.objects:
        check_preconditions(route.resource, obj, options)
    if server.dynamic_admission.configurations.has_webhooks:
        _admit_all(server, route.resource, selected.objects, options)
    for obj in selected.objects:
        meta = obj["metadata"]
        server.delete(route.resource, meta.get("namespace", ""), meta["name"], options)
    return response


def _admit_all(server: ApiServer, resource: APIResource, objects: Iterable[Obj], options: Options) -> None:
    """Call the webhooks for all deletions before the first one. Raises WebhookPending."""
    calls: list[WebhookCall] = []
    for obj in objects:
        try:
            server.admit_deletion(resource, obj, options)
        except WebhookPending as pending:
            calls += pending.calls
        except StatusError:
            continue  # raised again by the deletion itself
    if calls:
        raise WebhookPending(calls)


def _media_type(request: HttpRequest, route: Route) -> MediaTypeOptions:
    media_type = negotiate_media_type(request.headers, request.query)
    if media_type.shape:
        respond.check_single_object(route.resource, media_type, request.query)
    return media_type


def _namespace(route: Route) -> str:
    """Return the namespace of a write. Raises StatusError (405) for a namespaced kind without one."""
    if route.resource.namespaced and route.namespace is None:
        raise not_allowed()
    return route.namespace or ""
