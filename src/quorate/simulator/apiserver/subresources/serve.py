"""Routes requests for subresources to their handlers."""

from dataclasses import replace
from typing import Any

from quorate.kube import Obj
from quorate.kube.objects import metadata_of
from quorate.kube.patch import PatchError, apply_plain_patch
from quorate.simulator.apiserver import respond, verbs
from quorate.simulator.apiserver.decoding import decode_body, decode_patched
from quorate.simulator.apiserver.http import SUCCESS, HttpRequest, HttpResponse, Route, not_allowed
from quorate.simulator.apiserver.negotiate import negotiate_media_type, patch_body
from quorate.simulator.apiserver.options import write_options
from quorate.simulator.apiserver.prepare import check_namespace
from quorate.simulator.apiserver.server import ApiServer, patch_status_error
from quorate.simulator.apiserver.subresources import binding, eviction, reviews, scale, streams
from quorate.simulator.apiserver.subresources.eviction import EVICTION
from quorate.simulator.apiserver.subresources.reviews import reviewed
from quorate.simulator.apiserver.subresources.streams import LogRequest, ReadLog, ReadPage, read_log
from quorate.simulator.apiserver.watching import WatchRequest

OBJECT_SUBRESOURCES = frozenset({"status", "finalize", "ephemeralcontainers", "resize", "approval"})
"""Subresources that are read and written as the object itself."""


POSTED_KINDS = {"eviction": EVICTION, "binding": binding.BINDING, "token": reviews.REQUEST}


def serve_subresource(
    server: ApiServer, logs: ReadLog | None, pages: ReadPage | None, request: HttpRequest, route: Route
) -> HttpResponse | WatchRequest | LogRequest:
    """Handle a request for a subresource. Raises StatusError; 405 if it does not support the method."""
    method, name = request.method, route.subresource
    match name:
        case _ if name in OBJECT_SUBRESOURCES:
            return _part(server, request, route)
        case "scale":
            return _scale(server, request, route)
        case "log" if method == "GET":
            return read_log(server, logs, request, route.namespace or "", route.name)
        case "eviction" | "binding" | "token" if method == "POST":
            return post(server, request, route)
        case "exec" | "attach" | "portforward" if method in ("GET", "POST"):
            raise streams.unsupported_error(server, route)
        case "proxy":
            return streams.serve_proxy(server, pages, request, route)
    raise not_allowed()


def _part(server: ApiServer, request: HttpRequest, route: Route) -> HttpResponse:
    match request.method:
        case "GET" if route.subresource != "finalize":
            return verbs.get(server, request, replace(route, subresource=""))
        case "PUT":
            return verbs.update(server, request, route, route.subresource)
        case "PATCH" if route.subresource != "finalize":
            return verbs.patch(server, request, route, route.subresource)
    raise not_allowed()


def _scale(server: ApiServer, request: HttpRequest, route: Route) -> HttpResponse:
    resource, namespace, name = route.resource, route.namespace or "", route.name
    media_type = negotiate_media_type(request.headers, request.query)
    match request.method:
        case "GET":
            scale_object = scale.get_scale(server, resource, namespace, name)
            if media_type.shape:
                respond.check_single_object(scale.SCALE, media_type, request.query)
                return respond.write_object(server, scale.SCALE, scale_object, media_type, 200, request.query)
            return respond.write_other(200, scale_object, media_type)
        case "PUT":
            options = write_options(request, "UpdateOptions")
            body = verbs.body_of(request, scale.SCALE, options)
            obj, warnings = decode_body(server.rest_mapper, scale.SCALE, body, options.field_validation)
        case "PATCH":
            type: Any = verbs.patch_type(request, resource)
            options = write_options(request, "PatchOptions", type)
            patch = patch_body(request.body, type, options.field_validation)
            if type == "apply":
                result = scale.apply_scale(server, resource, namespace, name, patch.tree, options)
                return respond.write_other(result.code, result.obj, media_type, result.warnings)
            current = scale.get_scale(server, resource, namespace, name, to_change=True)
            try:
                changed = apply_plain_patch(current, patch.tree, "merge" if type == "strategic" else type)
            except PatchError as error:
                raise patch_status_error(error) from None
            obj, warnings = decode_patched(
                server.rest_mapper, scale.SCALE, current, changed, patch, type, options.field_validation
            )
        case _:
            raise not_allowed()
    result = scale.put_scale(server, resource, namespace, name, obj, options, patched=request.method == "PATCH")
    return respond.write_other(result.code, result.obj, media_type, (*warnings, *result.warnings))


def post(server: ApiServer, request: HttpRequest, route: Route) -> HttpResponse:
    """Handle a posted object that is never stored: an Eviction, Binding, TokenRequest or review. Raises StatusError."""
    kind, namespace = POSTED_KINDS.get(route.subresource, route.resource), route.namespace or ""
    if kind.namespaced and not route.subresource and route.namespace is None:
        raise not_allowed()
    media_type = negotiate_media_type(request.headers, request.query)
    options = write_options(request, "CreateOptions")
    body = verbs.body_of(request, kind, options)
    if kind is EVICTION and isinstance(body.tree, dict) and body.tree.get("apiVersion") == eviction.OLD_API_VERSION:
        body = replace(body, tree={**body.tree, "apiVersion": EVICTION.api_version})
    obj, warnings = decode_body(server.rest_mapper, kind, body, options.field_validation)
    response: Obj = {**SUCCESS, "code": 201}
    if kind is EVICTION:
        eviction.evict(server, namespace, route.name, obj, options)
    elif kind.kind == "Binding":
        binding.post(server, namespace, route.name or metadata_of(obj).get("name") or "", obj, options)
    elif route.subresource == "token":
        response = reviews.create_token(server, route, obj, options)
    else:
        check_namespace(kind, namespace, obj)
        response = reviewed(server, kind, obj, options, namespace)
    return respond.write_other(201, response, media_type, warnings)
