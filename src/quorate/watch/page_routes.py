"""The routes of `quorate watch`: the page, its data, what-if, /metrics, and Alertmanager's webhook.

Static files are public, data needs the token. The token is sent in the Authorization header only: a cookie would also go to every
other port of localhost. A proxy that has authenticated the user may add that header itself.
"""

import hmac
import ipaddress
from collections.abc import Callable, Iterator
from dataclasses import replace
from importlib import resources
from importlib.resources.abc import Traversable
from typing import get_args
from urllib.parse import quote, urlsplit

import orjson
from aiohttp import BasicAuth, web

from quorate.monitoring.metrics import CONTENT_TYPE
from quorate.rehearse.api import Event, Scenario, WhatIfError, WhatIfResult
from quorate.report.data import json_bytes
from quorate.sources.cluster.connection import ClusterError
from quorate.system.http_server import TEXT, RequestError, Route, RouteRequest, RouteServer
from quorate.watch.report import state_formats
from quorate.watch.state import Overview, Update, for_json

HEARTBEAT = 1.0
"""Seconds after which an event is sent although nothing has changed. It carries the cluster's clock."""
MAX_ALERTS_BYTES, MAX_QUESTION_BYTES = 4 * 1024 * 1024, 4096
DEFAULT_ENTRIES, MAX_ENTRIES = 100, 1000
FILE_TYPES = {"html": "text/html", "css": "text/css", "js": "text/javascript", "txt": "text/plain"}
HEADERS = {
    "Content-Security-Policy": (
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; "
        "base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'"
    ),
    "X-Content-Type-Options": "nosniff",
    "Referrer-Policy": "no-referrer",
    "Cross-Origin-Resource-Policy": "same-origin",
    "Cache-Control": "no-store",
}


class PageServer(RouteServer):
    """Listens from construction, responds from `start` on. `port` 0 takes a free one. Raises ListenError.

    what_if      may raise WhatIfError
    receive      takes the body of Alertmanager's webhook. ValueError: it is malformed; after other errors Alertmanager retries
    metrics      may raise ClusterError
    public_url   the address under which a proxy serves it

    `login_url` holds the token in its fragment, which a browser sends to no server.
    """

    def __init__(
        self,
        overview: Overview,
        host: str,
        port: int,
        token: str,
        *,
        what_if: Callable[[Scenario], WhatIfResult] | None = None,
        receive: Callable[[bytes], None] | None = None,
        metrics: Callable[[], bytes] = bytes,
        public_url: str = "",
    ) -> None:
        if not token:
            raise ValueError("the token is empty")
        public = {**dict(_files(resources.files("quorate.watch.page"), "/")), "/livez": Route(b"ok\n", TEXT)}
        private = {
            **_data_routes(overview),
            "/metrics": Route(lambda _: _scrape(metrics), CONTENT_TYPE),
            "/api/what-if": Route(lambda r: _answer(what_if, r), method="POST", max_body=MAX_QUESTION_BYTES),
            "/api/alerts": Route(lambda r: _receive(receive, r), TEXT, "POST", max_body=MAX_ALERTS_BYTES),
        }
        routes = {path: replace(route, admit=self._check_host) for path, route in public.items()}
        routes |= {path: replace(route, admit=self._check_token) for path, route in private.items()}
        super().__init__(host, port, routes, HEADERS)
        self._hosts, self._token = ("localhost", host, urlsplit(public_url).hostname), token.encode()
        self._on_loopback = ipaddress.ip_address(self.socket.getsockname()[0]).is_loopback
        self.login_url = f"{self.url}/#token={quote(token, safe='')}"

    def _check_host(self, request: web.BaseRequest) -> None:
        """On loopback, refuse a Host header that DNS rebinding can produce."""
        try:
            name = urlsplit(f"//{request.headers.get('Host', '')}").hostname or ""
            if name not in self._hosts:
                ipaddress.ip_address(name)
        except ValueError:
            if self._on_loopback:
                raise RequestError(
                    403, f"Unknown Host header. Open {self.url}, or behind a proxy set --page-url."
                ) from None

    def _check_token(self, request: web.BaseRequest) -> None:
        """Any Host will do here: a page under a rebound name has an origin of its own, and so no token."""
        if _is_from_other_site(request):
            raise RequestError(403, "Cross-site requests are refused.")
        given = _token_in(request.headers.get("Authorization", "")).encode(errors="surrogateescape")
        if not hmac.compare_digest(given, self._token):
            raise RequestError(401, "The token is missing or wrong. Send it as: Authorization: Bearer TOKEN")


def _token_in(authorization: str) -> str:
    """Return a bearer token, or the password of basic authentication, which is what oauth2-proxy can add to a request."""
    scheme, _, token = authorization.partition(" ")
    try:
        return (token if scheme.lower() == "bearer" else BasicAuth.decode(authorization).password).strip()
    except ValueError:
        return ""


def _is_from_other_site(request: web.BaseRequest) -> bool:
    """Decide as Go's http.CrossOriginProtection does, which also holds behind a proxy that changes the Host."""
    if site := request.headers.get("Sec-Fetch-Site"):
        return site not in ("same-origin", "none")
    origin = request.headers.get("Origin")
    return origin is not None and origin.partition("://")[2] != request.headers.get("Host")


def _files(folder: Traversable, prefix: str) -> Iterator[tuple[str, Route]]:
    for file in folder.iterdir():
        if file.is_dir():
            yield from _files(file, f"{prefix}{file.name}/")
        elif media_type := FILE_TYPES.get(file.name.rpartition(".")[2]):
            yield (
                prefix + file.name.removesuffix("index.html"),
                Route(file.read_bytes(), f"{media_type}; charset=utf-8"),
            )


def _data_routes(overview: Overview) -> dict[str, Route]:
    """/api/workloads is public JSON. The others are for the page, and may change."""

    def report(_: RouteRequest) -> bytes:
        update = overview.update(0, 0)
        return json_bytes(state_formats(update.cluster, update.workloads).envelope())

    def timeline(request: RouteRequest) -> bytes:
        before = _number(request, "before") if "before" in request.query else None
        limit = min(_number(request, "limit"), MAX_ENTRIES) if "limit" in request.query else DEFAULT_ENTRIES
        return json_bytes(list(overview.timeline(before, request.query.get("workload", ""), limit)))

    return {
        "/api/events": Route(lambda _: _events(overview)),
        "/api/state": Route(lambda _: _update_json(overview.update(0, 0))),
        "/api/workloads": Route(report),
        "/api/timeline": Route(timeline),
        "/api/past": Route(lambda r: json_bytes(list(overview.workloads_at(_number(r, "at"))))),
        "/api/points": Route(lambda r: json_bytes(list(overview.points(r.query.get("workload", ""))))),
    }


def _scrape(metrics: Callable[[], bytes]) -> bytes:
    try:
        return metrics()
    except ClusterError as error:
        raise RequestError(503, str(error)) from None


def _events(overview: Overview) -> Iterator[bytes]:
    update = overview.update(0, 0)
    while True:
        yield _update_json(update)
        update = overview.update(update.version, HEARTBEAT)


def _number(request: RouteRequest, name: str) -> int:
    text = request.query.get(name, "")
    if not text.isdecimal() or len(text) > 18:
        raise RequestError(400, f"The parameter {name} must be a whole number. Times are microseconds since 1970.")
    return int(text)


def _answer(what_if: Callable[[Scenario], WhatIfResult] | None, request: RouteRequest) -> bytes:
    if what_if is None:
        raise RequestError(404, "What-if is not available on this server.")
    try:
        body = orjson.loads(request.body)
    except ValueError:
        body = None
    match body:
        case {"event": event, "target": str(target)} if event in get_args(Event):
            try:
                return json_bytes(what_if(Scenario(event, target)))
            except WhatIfError as error:
                raise RequestError(422, str(error)) from None
    raise RequestError(400, f'Send JSON with "target", and with "event": one of {", ".join(get_args(Event))}.')


def _receive(receive: Callable[[bytes], None] | None, request: RouteRequest) -> bytes:
    if receive is None:
        raise RequestError(404, "This server does not accept alerts. Start quorate watch with --notify.")
    try:
        receive(request.body)
    except ValueError as error:
        raise RequestError(400, str(error)) from None
    return b"ok\n"


def _update_json(update: Update) -> bytes:
    return json_bytes(replace(update, workloads=tuple(map(for_json, update.workloads))))
