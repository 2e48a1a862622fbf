"""Routes HTTP requests to their handlers, by path and method."""

from collections.abc import Callable
from dataclasses import replace

from quorate.kube.errors import StatusError, not_found
from quorate.simulator.apiserver import non_resource, respond, verbs
from quorate.simulator.apiserver.custom.strategy import check_version
from quorate.simulator.apiserver.http import HttpRequest, HttpResponse, Route, not_allowed, parse_route, warning_headers
from quorate.simulator.apiserver.server import ApiServer
from quorate.simulator.apiserver.subresources import serve
from quorate.simulator.apiserver.subresources.streams import LogRequest, ReadLog, ReadPage
from quorate.simulator.apiserver.warnings import DEPRECATION_WARNINGS
from quorate.simulator.apiserver.watching import Watcher, WatchRequest

Response = HttpResponse | WatchRequest | LogRequest
Verb = Callable[[ApiServer, HttpRequest, Route], HttpResponse | WatchRequest]

_OBJECT_VERBS: dict[str, tuple[str, Verb]] = {
    "GET": ("get", verbs.get),
    "PUT": ("update", verbs.update),
    "PATCH": ("patch", verbs.patch),
    "DELETE": ("delete", verbs.delete),
}
_COLLECTION_VERBS: dict[str, tuple[str, Verb]] = {
    "GET": ("list", verbs.read_many),
    "POST": ("create", verbs.create),
    "DELETE": ("deletecollection", verbs.delete_many),
}


class RequestHandler:
    """Handles the HTTP requests of one API server.

    logs    reads container logs; None if nodes keep none
    pages   reads the simulated pages of pods and nodes; None if there are none
    ready   whether the controllers run, for /readyz
    """

    def __init__(self, server: ApiServer, logs: ReadLog | None = None, pages: ReadPage | None = None) -> None:
        self.server, self.logs, self.pages = server, logs, pages
        self.ready = True

    def handle(self, request: HttpRequest) -> Response:
        """Handle a request. Errors become responses."""
        try:
            request = self.server.authorizer.authorize(request)
            route = parse_route(self.server.rest_mapper, request.path)
            if route is None:
                return non_resource.serve_non_resource(self.server, request, self.ready)
            response = self._resource(request, route)
        except StatusError as status:
            response = respond.write_error(status, request.headers, request.query)
            route = parse_route(self.server.rest_mapper, request.path)
        if route is None:
            return response
        resource = route.resource
        if resource.group_resource in DEPRECATION_WARNINGS:
            return _with_warning(response, DEPRECATION_WARNINGS[resource.group_resource])
        if resource.custom is not None and resource.custom.deprecation_warning:
            return _with_warning(response, resource.custom.deprecation_warning)
        return response

    def _resource(self, request: HttpRequest, route: Route) -> Response:
        resource = route.resource
        if resource.custom is not None:
            check_version(resource)
        if route.subresource:
            if route.subresource not in resource.subresources:
                raise not_found(resource.plural, resource.group, route.name)
            return serve.serve_subresource(self.server, self.logs, self.pages, request, route)
        if route.watch and request.method == "GET":
            return verbs.read_many(self.server, request, route)
        verb, handle = (_OBJECT_VERBS if route.name else _COLLECTION_VERBS).get(request.method, ("", None))
        if handle is None or verb not in resource.verbs or route.watch:
            raise not_allowed()
        if not resource.stored:
            return serve.post(self.server, request, route)
        return handle(self.server, request, route)


def _with_warning(response: Response, text: str) -> Response:
    """Return the response with one more Warning header, before its own."""
    if isinstance(response, LogRequest):
        return response
    return replace(response, headers=(*warning_headers((text,)), *response.headers))


__all__ = ["LogRequest", "RequestHandler", "Response", "WatchRequest", "Watcher"]
