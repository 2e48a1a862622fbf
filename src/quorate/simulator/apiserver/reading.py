"""Handles GET: one object, a list or a watch. (Kubernetes: apiserver/pkg/endpoints/handlers/get.go.)"""

from dataclasses import replace

from quorate.kube.errors import StatusError, bad_request, not_found
from quorate.simulator.apiserver import respond
from quorate.simulator.apiserver.conversion import is_converted
from quorate.simulator.apiserver.http import HttpRequest, HttpResponse, Route
from quorate.simulator.apiserver.listing import (
    ListQuery,
    list_objects,
    parse_version,
    selection_predicate,
    too_large_version,
)
from quorate.simulator.apiserver.negotiate import JSON, PROTOBUF, YAML, MediaTypeOptions, negotiate_media_type
from quorate.simulator.apiserver.options import list_query
from quorate.simulator.apiserver.prepare import check_path_segment
from quorate.simulator.apiserver.server import ApiServer
from quorate.simulator.apiserver.watching import EncodeEvent, WatchRequest, encode_event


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
