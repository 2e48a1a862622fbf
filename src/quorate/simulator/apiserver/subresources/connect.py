"""exec, attach, port-forward and proxy.

Simulated nodes run no processes, so these return errors. The proxy can read the simulated pages of pods and nodes, such as
/metrics.

(Kubernetes: pkg/registry/core/pod, ResourceLocation.)
"""

from collections.abc import Callable

from quorate.kube import Obj
from quorate.kube.errors import StatusError, bad_request, not_found
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.http import HttpRequest, HttpResponse, Route
from quorate.simulator.apiserver.server import ApiServer

ReadPage = Callable[[Reader, Obj, str, str], str | None]
"""(reader, pod or node, port or "", path) -> text; None if there is no such page. Raises StatusError if the port is closed."""
TEXT = "text/plain; version=0.0.4; charset=utf-8"


def serve_proxy(server: ApiServer, pages: ReadPage | None, request: HttpRequest, route: Route) -> HttpResponse:
    """GET NAME:PORT/proxy/PATH or SCHEME:NAME:PORT/proxy/PATH. Raises StatusError: 400, 404, 503."""
    scheme, name, port = _address(route)
    obj = server.store.get(route.resource.group_resource, route.namespace or "", name)
    if (
        obj is not None
        and pages is not None
        and request.method == "GET"
        and route.resource.group_resource in ("pods", "nodes")
    ):
        if scheme not in ("", "http", "https"):
            raise bad_request(f'invalid {route.resource.singular} request "{route.name}"')
        text = pages(server.store.objects, obj, port, route.proxy_path)
        if text is not None:
            return HttpResponse(200, text.encode(), TEXT)
    raise unsupported_error(server, route)


def unsupported_error(server: ApiServer, route: Route) -> StatusError:
    """Return the error: 404 if the object does not exist, else 400 with the reason."""
    resource = route.resource
    name = _address(route)[1] if route.subresource == "proxy" else route.name
    obj = server.store.get(resource.group_resource, route.namespace or "", name)
    if obj is None:
        return not_found(resource.plural, resource.group, name)
    if resource.group_resource == "pods" and not obj["spec"].get("nodeName"):
        return bad_request(f"pod {name} does not have a host assigned")
    return bad_request(
        f"{route.subresource} is not possible here: the nodes of this cluster are simulated, and no process runs in "
        f"{resource.singular} {name}"
    )


def _address(route: Route) -> tuple[str, str, str]:
    """Parse NAME, NAME:PORT or SCHEME:NAME:PORT into (scheme, name, port). Raises StatusError (400)."""
    match route.name.split(":"):
        case [name]:
            return "", name, ""
        case [name, port] if name:
            return "", name, port
        case [scheme, name, port] if name:
            return scheme, name, port
    raise bad_request(f'invalid {route.resource.singular} request "{route.name}"')
