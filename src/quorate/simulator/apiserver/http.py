"""HTTP requests and responses as data. `simulator.server` reads and writes the sockets."""

import re
from dataclasses import dataclass
from typing import Any

import orjson

from quorate.kube.api_resources import APIResource, RESTMapper
from quorate.kube.errors import StatusError
from quorate.simulator.apiserver.access.user import ADMIN, User

JSON = "application/json"
SUCCESS = {"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Success"}
_CONTROL = re.compile(r"[\x00-\x1f\x7f]")


@dataclass(slots=True)
class HttpRequest:
    """One HTTP request.

    path      percent-decoded
    query     each parameter with one value
    headers   by lower-case name
    user      the authenticated user
    """

    method: str
    path: str
    query: dict[str, str]
    headers: dict[str, str]
    body: bytes = b""
    user: User = ADMIN


@dataclass(slots=True)
class HttpResponse:
    code: int
    body: bytes
    content_type: str = JSON
    headers: tuple[tuple[str, str], ...] = ()


def json_response(code: int, obj: Any) -> HttpResponse:
    return HttpResponse(code, orjson.dumps(obj))


def warning_headers(warnings: tuple[str, ...]) -> tuple[tuple[str, str], ...]:
    """Return Warning headers (RFC 7234, code 299) without duplicates. kubectl prints them."""
    out = []
    for text in dict.fromkeys(warnings):
        if _CONTROL.search(text):
            continue  # as Kubernetes does: the text is not valid in a header
        quoted = text.replace("\\", "\\\\").replace('"', '\\"')
        out.append(("Warning", f'299 - "{quoted}"'))
    return tuple(out)


def error_response(status: StatusError) -> HttpResponse:
    return HttpResponse(status.code, orjson.dumps(status.status()), headers=retry_after(status))


def retry_after(status: StatusError) -> tuple[tuple[str, str], ...]:
    seconds = (status.details or {}).get("retryAfterSeconds")
    return () if seconds is None else (("Retry-After", str(seconds)),)


def not_served() -> StatusError:
    return StatusError("NotFound", "the server could not find the requested resource", {})


def internal_error(text: str) -> StatusError:
    """Return the 500 that apimachinery makes of any error (NewInternalError)."""
    return StatusError("InternalError", f"Internal error occurred: {text}", {"causes": [{"message": text}]})


def plain_text(code: int, text: str) -> HttpResponse:
    return HttpResponse(code, text.encode(), "text/plain; charset=utf-8", (("X-Content-Type-Options", "nosniff"),))


def not_allowed() -> StatusError:
    return StatusError("MethodNotAllowed", "the server does not allow this method on the requested resource", {})


# Parses resource paths of the API.


@dataclass(slots=True)
class Route:
    """A parsed resource path.

    namespace    None for all namespaces and for cluster-scoped kinds
    name         "" for a collection
    watch        whether it is one of the deprecated /watch/ paths
    proxy_path   the path behind NAME/proxy/
    """

    resource: APIResource
    namespace: str | None
    name: str
    subresource: str
    watch: bool = False
    proxy_path: str = ""


def parse_route(mapper: RESTMapper, path: str) -> Route | None:
    """Parse a path under /api or /apis. Returns None if it is not served, except for subresources of custom objects."""
    parts = list(filter(None, path.split("/")))
    if len(parts) >= 3 and parts[0] == "api":
        group, version, rest = "", parts[1], parts[2:]
    elif len(parts) >= 4 and parts[0] == "apis":
        group, version, rest = parts[1], parts[2], parts[3:]
    else:
        return None
    watch = rest[0] == "watch" and len(rest) > 1
    if watch:
        rest = rest[1:]
    namespace: str | None = None
    if rest[0] == "namespaces" and len(rest) >= 3 and not _of_namespace(group, rest):
        namespace, rest = rest[1], rest[2:]
    resource = mapper.by_gvr(group, version, rest[0])
    if resource is None or (len(rest) > 3 and rest[2] != "proxy"):
        return None
    if (namespace is not None) != resource.namespaced and (namespace is not None or len(rest) > 1):
        return None
    name = rest[1] if len(rest) > 1 else ""
    subresource = rest[2] if len(rest) > 2 else ""
    if subresource and (watch or (subresource not in resource.subresources and resource.custom is None)):
        return None
    return Route(resource, namespace, name, subresource, watch, "/".join(rest[3:]))


def _of_namespace(group: str, rest: list[str]) -> bool:
    """Whether the path is a subresource of a Namespace, not a collection in it."""
    return group == "" and len(rest) == 3 and rest[2] in ("status", "finalize")
