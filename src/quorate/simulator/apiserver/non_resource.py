"""Non-resource paths: health, version, discovery, OpenAPI."""

from functools import lru_cache, partial
from hashlib import sha512

import orjson

from quorate import __version__
from quorate.simulator.apiserver import discovery, openapi
from quorate.simulator.apiserver.custom.strategy import schema_of
from quorate.simulator.apiserver.http import HttpRequest, HttpResponse, not_allowed, not_served, plain_text
from quorate.simulator.apiserver.negotiate import negotiate_media_type
from quorate.simulator.apiserver.respond import encode
from quorate.simulator.apiserver.server import ApiServer

VERSION = {
    "major": "1",
    "minor": "36",
    "gitVersion": "v1.36.0",
    "gitCommit": f"quorate-{__version__}",
    "gitTreeState": "clean",
    "buildDate": "2026-04-22T00:00:00Z",
    "goVersion": "go1.25",
    "compiler": "python",
    "platform": "linux/amd64",
    "emulationMajor": "1",
    "emulationMinor": "36",
    "minCompatibilityMajor": "1",
    "minCompatibilityMinor": "35",
}
HEALTH = ("/healthz", "/livez", "/readyz")
CHECKS = ("ping", "log", "etcd", "informer-sync")


ROOT = ("/api", "/apis", *HEALTH, "/openapi/v2", "/openapi/v3", "/version")


def serve_non_resource(server: ApiServer, request: HttpRequest, ready: bool) -> HttpResponse:
    """Handle a non-resource request. Raises StatusError (404) for an unserved resource."""
    path = request.path.rstrip("/") or "/"
    if path.startswith(HEALTH):
        return _health(request, path, ready)
    if path in ("/", "/version"):
        return _document(request, VERSION if path == "/version" else {"paths": [*_roots(server)]})
    groups = discovery.aggregated_groups(server.store.objects, server.rest_mapper) if path.startswith("/apis") else {}
    aggregated = discovery.serve_aggregated(groups, path)
    if aggregated is not None:
        return aggregated
    if path.startswith(("/api", "/openapi")):
        found = _discovery(server, request, path, groups)
        if found is not None:
            return found
    parts = path.split("/")
    if parts[1] == "api" and len(parts) > 2:
        if parts[2] == "v1":
            raise not_served()
    elif parts[1] == "apis" and len(parts) > 3 and parts[2] in server.rest_mapper.groups():
        raise not_served()
    return plain_text(404, "404 page not found\n")


def _roots(server: ApiServer) -> list[str]:
    groups = {"/apis/" + resource.group for resource in server.rest_mapper.all() if resource.group}
    versions = {"/apis/" + resource.api_version for resource in server.rest_mapper.all() if resource.group}
    return sorted({*ROOT, "/api/v1", *groups, *versions})


def _health(request: HttpRequest, path: str, ready: bool) -> HttpResponse:
    root, _, check = path[1:].partition("/")
    if f"/{root}" not in HEALTH or (check and check not in CHECKS):
        return plain_text(404, "404 page not found\n")
    if request.method not in ("GET", "HEAD"):
        raise not_allowed()
    if root == "readyz" and not ready:
        text = "[+]ping ok\n[-]informer-sync failed: reason withheld\nreadyz check failed\n"
        return plain_text(500, text)
    if "verbose" in request.query and not check:
        lines = [*(f"[+]{name} ok" for name in CHECKS), f"{root} check passed", ""]
        return plain_text(200, "\n".join(lines))
    return plain_text(200, "ok")


def _discovery(
    server: ApiServer, request: HttpRequest, path: str, aggregated: dict[str, discovery.Versions]
) -> HttpResponse | None:
    accept = request.headers.get("accept", "")
    for serve in (discovery.serve, partial(openapi.get_document, schema_of=schema_of)):
        document = serve(server.rest_mapper, path, accept)
        if document is None:
            continue
        if request.method not in ("GET", "HEAD"):
            raise not_allowed()
        body, content_type = document
        if aggregated and path == "/apis":
            body = discovery.add_groups(body, aggregated)
        if isinstance(body, bytes):
            return _with_etag(request, body, content_type)
        if content_type == "application/json":
            return _document(request, body)
        return _with_etag(request, orjson.dumps(body), content_type)
    return None


def _with_etag(request: HttpRequest, body: bytes, content_type: str) -> HttpResponse:
    """Return the response with an ETag; 304 without a body if the client has the current version."""
    tag = f'"{_digest(body)}"'
    headers = (("Etag", tag), ("Vary", "Accept"))
    known_tags = request.headers.get("if-none-match", "")
    if known_tags == "*" or tag in (one.strip().removeprefix("W/") for one in known_tags.split(",")):
        return HttpResponse(304, b"", content_type, headers)
    return HttpResponse(200, body, content_type, headers)


@lru_cache(maxsize=64)
def _digest(body: bytes) -> str:
    return sha512(body).hexdigest().upper()


def _document(request: HttpRequest, obj: object) -> HttpResponse:
    """Return an object as JSON or YAML."""
    if request.method not in ("GET", "HEAD"):
        raise not_allowed()
    return encode(200, orjson.dumps(obj), negotiate_media_type(request.headers, request.query))
