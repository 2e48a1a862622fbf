"""Handles POST, PUT, PATCH and DELETE of objects. (Kubernetes: apiserver/pkg/endpoints/handlers.)"""

from collections.abc import Iterable
from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.errors import StatusError
from quorate.simulator.apiserver import respond
from quorate.simulator.apiserver.admission.webhook_client import WebhookCall, WebhookPending
from quorate.simulator.apiserver.deletion import check_preconditions
from quorate.simulator.apiserver.http import HttpRequest, HttpResponse, Route, not_allowed
from quorate.simulator.apiserver.listing import list_objects
from quorate.simulator.apiserver.negotiate import (
    Body,
    MediaTypeOptions,
    media_type,
    negotiate_media_type,
    object_body,
    patch_body,
    unsupported_media_type,
)
from quorate.simulator.apiserver.options import delete_options, list_query, write_options
from quorate.simulator.apiserver.request import Options
from quorate.simulator.apiserver.server import ApiServer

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
