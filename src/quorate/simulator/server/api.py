"""The HTTP API of a served cluster: Kubernetes' API with its streams, metrics, and the endpoints that control the cluster."""

import asyncio
import math
import traceback
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from email.utils import formatdate
from functools import lru_cache
from hashlib import sha256
from typing import Any
from urllib.parse import parse_qsl, unquote

import orjson
from aiohttp import web

from quorate.kube.clock import SECOND
from quorate.kube.errors import StatusError, bad_request
from quorate.kube.times import parse_duration, time_text
from quorate.monitoring.metrics import CONTENT_TYPE, RESOURCES, ChangeMetrics, Exposition
from quorate.simulator.apiserver.access.authenticate import (
    Authenticator,
    Authority,
    Certificate,
    InvalidTokenError,
    Keys,
)
from quorate.simulator.apiserver.access.user import ANONYMOUS, User
from quorate.simulator.apiserver.admission.webhook_client import WebhookPending
from quorate.simulator.apiserver.handler import LogRequest, Response, WatchRequest
from quorate.simulator.apiserver.http import HttpRequest, HttpResponse, error_response, json_response
from quorate.simulator.apiserver.store import Change, Store
from quorate.simulator.faults.fault import FaultError, FaultNotFoundError
from quorate.simulator.faults.injector import catalogue
from quorate.simulator.loop import RandomStreams
from quorate.simulator.server.credentials import TokenKeys
from quorate.simulator.server.driver import Driver
from quorate.simulator.server.persistence import DataError, Persistence
from quorate.simulator.server.snapshots import MEDIA, pack, take_snapshot
from quorate.simulator.server.webhooks import HttpWebhookClient, WebhookResponses
from quorate.simulator.world import World
from quorate.system.http_server import RequestError, compressed_response, read_body

READS = frozenset({"GET", "HEAD"})
WATCH_CACHE_SIZE = 20_000
"""Changes in memory for watches to resume from."""


class WorldApi:
    """A cluster with what it needs to be served: credentials, webhooks over HTTPS, and metrics.

    token         the administrator's bearer token; "": every client is the administrator
    service_urls  URLs that replace Services of webhooks, see `HttpWebhookClient`
    """

    def __init__(
        self, world: World, token: str = "", keys: Keys | None = None, service_urls: Mapping[str, str] | None = None
    ) -> None:
        self.world, self._front = world, world.handler
        self._exposition = Exposition()
        self._changes: ChangeMetrics | None = None
        self.webhooks = HttpWebhookClient(world.server.webhook_functions, world.loop, service_urls)
        world.server.dynamic_admission.webhook_client = self.webhooks
        authenticator = Authenticator(world.reader, world.loop, token, keys or TokenKeys())
        self._authenticator = world.server.authorizer.authenticator = authenticator

    def trust(self, authority: Authority) -> None:
        """Sign with this CA from now on, and write its certificate to kube-system.

        From there controllers copy it to each namespace's kube-root-ca.crt.
        """
        self.world.server.authorizer.authority = authority
        meta = {"name": "extension-apiserver-authentication", "namespace": "kube-system"}
        config_map = {
            "apiVersion": "v1",
            "kind": "ConfigMap",
            "metadata": meta,
            "data": {"client-ca-file": authority.certificate.decode()},
        }
        client = self.world.client("system:apiserver", "kube-apiserver")
        present = self.world.get("configmaps", meta["namespace"], meta["name"]) is not None
        (client.update if present else client.create)("configmaps", config_map)

    def metrics(self) -> bytes:
        """Return the metrics in Prometheus' text format."""
        # Counting begins with the first scrape, so a cluster that is never scraped does not pay for it.
        self._changes = self._changes or _count_changes(self.world)
        return self._exposition.render(self.world.reader, self.world.now) + self._changes.render()

    def dns(self, question: bytes, tcp: bool) -> bytes | None:
        """Return the response to a DNS message; None to send none."""
        from quorate.simulator.dns.message import respond

        return respond(self.world.reader, question, self.world.store.revision, tcp)

    def authenticate(self, authorization: str, certificate: Certificate | None) -> User | None:
        """Return the user of a request; None if it has no credentials. Raises InvalidTokenError."""
        user = self._authenticator.authenticate(authorization, certificate)
        # As in kube-apiserver, anonymous users exist only where roles say what they may do.
        return ANONYMOUS if user is None and self.world.server.authorizer.authorization == "rbac" else user

    def handle(self, request: HttpRequest, responses: WebhookResponses) -> Response:
        """Raises WebhookPending while webhooks still have to be called; nothing has been changed then."""
        server = self.world.server
        if request.method in READS or not server.dynamic_admission.configurations.has_webhooks:
            return self._front.handle(request)
        if responses.rng is None:
            responses.rng = RandomStreams(server.rng.stream("requests").getrandbits(62))
        server_rng, server.rng = server.rng, responses.rng.restart()
        try:
            with self.webhooks.using(responses):
                return self._front.handle(request)
        finally:
            server.rng = server_rng


def _count_changes(world: World) -> ChangeMetrics:
    changes = ChangeMetrics()
    for resource in RESOURCES:
        for obj in world.reader.list(resource):
            changes.on_change(resource, None, obj, world.now)

    def on_commit(change: Change) -> None:
        changes.on_change(change.resource, change.old, None if change.type == "DELETED" else change.new, world.now)

    world.store.subscribe(on_commit)
    return changes


# Watches and followed logs over HTTP: sends lines as they arrive, until the client or the server ends the stream.

MAX_BACKLOG = 16 * 1024 * 1024
"""Bytes that a client may fall behind, apart from the initial lines, before it is disconnected. It can resume by revision."""
BOOKMARK_EVERY = 60.0
BOOKMARK_BEFORE_END = 2.0
"""Seconds, as in kube-apiserver."""


class Stream:
    """The response to one watch or log request. Raises StatusError if it cannot begin."""

    def __init__(self, request: web.BaseRequest, wanted: WatchRequest | LogRequest, store: Store) -> None:
        self._request, self._wanted = request, wanted
        self._lines: list[bytes] = []
        self._room = math.inf
        self._has_news, self._is_stopped = asyncio.Event(), False
        self._timer: asyncio.TimerHandle | None = None
        self._source = wanted.open(store, self._take)

    async def send(self, response: web.StreamResponse, wait_until_synced: Callable[[], Awaitable[None]]) -> None:
        """Send each line once it is on disk, until the stream ends. Lines that arrive meanwhile share the next write."""
        now = asyncio.get_running_loop().time()
        self._set_timer(now, now + (self._wanted.timeout_seconds or math.inf))
        try:
            with suppress(DataError, ConnectionError):
                await response.prepare(self._request)
                while True:
                    self._has_news.clear()
                    lines, self._lines, self._room = self._lines, [], MAX_BACKLOG
                    is_last = self._is_stopped or not self._source.is_open
                    await wait_until_synced()
                    await response.write(b"".join(lines))
                    if is_last:
                        return
                    await self._has_news.wait()
        finally:
            self._source.close()
            if self._timer is not None:
                self._timer.cancel()

    def stop(self) -> None:
        """Complete the response."""
        self._is_stopped = True
        self._has_news.set()

    def _take(self, line: bytes) -> None:
        """Add a line. An empty one signals that the source has ended."""
        self._room -= len(line)
        if self._room >= 0:
            self._lines.append(line)
            self._has_news.set()
        elif self._request.transport is not None:
            self._request.transport.abort()  # the client does not read, so the response cannot be completed

    def _set_timer(self, now: float, end: float) -> None:
        """Set the timer for the next bookmark or the end, whichever comes first."""
        loop, due = asyncio.get_running_loop(), min(now + BOOKMARK_EVERY, end - BOOKMARK_BEFORE_END)
        if self._wanted.bookmarks and due > now:
            self._timer = loop.call_at(due, self._bookmark, due, end)
        elif end < math.inf:
            self._timer = loop.call_at(end, self.stop)

    def _bookmark(self, now: float, end: float) -> None:
        self._source.bookmark()
        self._set_timer(now, end)


# The endpoints that control a cluster, beside the Kubernetes API:
#
#     GET    /quorate/clock               {"now", "speed"}
#     POST   /quorate/clock               {"advance": "10m"}; the response comes after that time has passed
#     GET    /quorate/snapshot            the whole cluster as one file
#     GET    /quorate/faults              {"items": [...]}: the active faults
#     GET    /quorate/faults/catalogue    {"items": [...]}: all faults that can be injected
#     GET    /quorate/faults/ID
#     POST   /quorate/faults              {"fault": "node-down", "arguments": {"node": "node-0"}, "for": "10m"}
#     DELETE /quorate/faults[/ID]         ends one, or all; returns the ended faults
#
# Errors are Status objects, as in the Kubernetes API.


class ControlApi:
    def __init__(self, driver: Driver, world: World) -> None:
        self.driver, self.world = driver, world

    async def handle(self, method: str, path: str, body: bytes) -> HttpResponse:
        """Raises StatusError."""
        try:
            if path == "/quorate/clock":
                return await self._clock(method, body)
            if path == "/quorate/snapshot":
                return await self._snapshot(method)
            if path == "/quorate/faults" or path.startswith("/quorate/faults/"):
                result = self._faults(method, path.removeprefix("/quorate/faults").strip("/"), body)
                self.driver.wake()
                return result
            raise StatusError("NotFound", f"nothing is served at {path}")
        except FaultNotFoundError as error:
            raise StatusError("NotFound", str(error)) from None
        except ValueError as error:
            raise bad_request(str(error)) from None

    async def _clock(self, method: str, body: bytes) -> HttpResponse:
        match method:
            case "GET":
                pass
            case "POST":
                await self.driver.advance(parse_duration(_text(_object(body), "advance")))
            case _:
                raise _not_allowed(method)
        return json_response(
            200, {"now": time_text(self.driver.simulation_loop.now()), "speed": self.driver.wall.speed}
        )

    async def _snapshot(self, method: str) -> HttpResponse:
        if method != "GET":
            raise StatusError(
                "MethodNotAllowed", "a running cluster cannot be restored: start a new one with quorate sim up --from"
            )
        snapshot = take_snapshot(self.world)  # at one moment; packing takes longer
        return HttpResponse(200, await asyncio.to_thread(pack, snapshot), MEDIA)

    def _faults(self, method: str, id: str, body: bytes) -> HttpResponse:
        faults = self.world.faults
        match method:
            case "GET" if not id:
                return json_response(200, {"items": [u.to_dict() for u in faults.active()]})
            case "GET" if id == "catalogue":
                return json_response(200, {"items": [f.to_dict() for f in catalogue()]})
            case "GET":
                return json_response(200, faults.get(id).to_dict())
            case "POST" if not id:
                request = _object(body)
                duration = parse_duration(_text(request, "for")) if request.get("for") is not None else None
                arguments = request.get("arguments") or {}
                if not isinstance(arguments, dict):
                    raise FaultError(f"arguments must be an object, not {arguments!r}")
                return json_response(201, faults.inject(_text(request, "fault"), arguments, duration).to_dict())
            case "DELETE" if not id:
                return json_response(200, {"items": [u.to_dict() for u in faults.clear()]})
            case "DELETE":
                return json_response(200, faults.undo(id).to_dict())
        raise _not_allowed(method)


def _object(body: bytes) -> dict[str, Any]:
    content = orjson.loads(body or b"{}")
    if not isinstance(content, dict):
        raise ValueError("the body must be a JSON object")
    return content


def _text(request: dict[str, Any], field: str) -> str:
    value = request.get(field)
    if not isinstance(value, str):
        raise ValueError(f"the body needs a string field {field!r}")
    return value


def _not_allowed(method: str) -> StatusError:
    return StatusError("MethodNotAllowed", f"{method} is not served here")


# The HTTP application: authenticates each request, hands it to the API server, and sends the response or stream.

MAX_BODY_BYTES = 3 * 1024 * 1024
MAX_UNCOMPRESSED_BYTES = 128 * 1024
REQUEST_TIMEOUT = 60.0
"""Seconds for one request, webhook calls included. All three limits are those of kube-apiserver."""
TIMED_OUT = "Timeout: request did not complete within requested timeout - context deadline exceeded"
TOKEN_PATH = "/token/"
"""Paths may begin with /token/TOKEN: client-go sends no Authorization header over plain HTTP."""
PUBLIC_PATHS = frozenset({"/readyz", "/healthz", "/livez", "/version", "/version/"})
"""Paths for clients without credentials (the role system:public-info-viewer)."""


class App:
    """Unauthenticated clients reach only the health and version endpoints."""

    def __init__(self, api: WorldApi, driver: Driver, persistence: Persistence | None = None) -> None:
        self._api, self._driver, self._persistence = api, driver, persistence
        self._control_api = ControlApi(driver, api.world)
        self._streams: set[Stream] = set()
        api.webhooks.on_wake = driver.wake

    async def handle(self, request: web.BaseRequest) -> web.StreamResponse:
        """Respond when all that the response may mention is on disk. Every error becomes a Status."""
        try:
            response = await self._answer(await self._read(request))
            if not isinstance(response, HttpResponse):
                return await self._stream(request, response)
            await self._wait_until_synced()
        except Exception as error:
            response = error_response(_status_of(error))
        return await compressed_response(
            request, response.code, response.body, self._headers(response), MAX_UNCOMPRESSED_BYTES
        )

    def stop_streams(self) -> None:
        for stream in self._streams:
            stream.stop()

    async def _read(self, request: web.BaseRequest) -> HttpRequest:
        """Authenticate a request, and only then read its body. Raises StatusError, RequestError."""
        if not request.raw_path.isascii():
            raise bad_request("the URL has characters that are not percent-encoded")
        path, query, headers = unquote(request.rel_url.raw_path), request.rel_url.raw_query_string, _headers_of(request)
        if path.startswith(TOKEN_PATH):
            token, _, path = path.removeprefix(TOKEN_PATH).partition("/")
            path = f"/{path}"
            headers.setdefault("authorization", f"Bearer {unquote(token)}")
        user = self._authenticate(path, headers.get("authorization", ""), _certificate_of(request))
        # The first value of a repeated parameter counts, as in Go.
        parameters = dict(reversed(parse_qsl(query, keep_blank_values=True))) if query else {}
        body = b"" if user is ANONYMOUS and path in PUBLIC_PATHS else await read_body(request, MAX_BODY_BYTES)
        return HttpRequest(request.method, path, parameters, headers, body, user)

    def _authenticate(self, path: str, authorization: str, certificate: Certificate | None) -> User:
        try:
            user = self._api.authenticate(authorization, certificate) or (ANONYMOUS if path in PUBLIC_PATHS else None)
        except InvalidTokenError:  # on public paths, too
            user = None
        if user is None:
            raise StatusError("Unauthorized", "Unauthorized", code=401)
        return user

    async def _answer(self, request: HttpRequest) -> Response:
        self._driver.catch_up()
        if request.path.startswith("/quorate/") or request.path == "/metrics":
            self._api.world.server.authorizer.authorize(request)
            if request.path == "/metrics":
                return HttpResponse(200, self._api.metrics(), CONTENT_TYPE)
            return await self._control_api.handle(request.method, request.path, request.body)
        responses, deadline = WebhookResponses(), asyncio.get_running_loop().time() + REQUEST_TIMEOUT
        while True:
            try:
                return self._api.handle(request, responses)
            except WebhookPending as pending:
                calls = pending.calls
            finally:
                self._driver.wake_for_new_calls()
            async with asyncio.timeout_at(deadline):
                await self._api.webhooks.fetch(calls, responses)
            self._driver.catch_up()

    async def _stream(self, request: web.BaseRequest, wanted: WatchRequest | LogRequest) -> web.StreamResponse:
        response = web.StreamResponse(headers=self._headers(wanted))
        stream = Stream(request, wanted, self._api.world.store)
        self._driver.wake_for_new_calls()
        self._streams.add(stream)
        try:
            await stream.send(response, self._wait_until_synced)
        finally:
            self._streams.remove(stream)
        return response

    async def _wait_until_synced(self) -> None:
        """Raises DataError."""
        if self._persistence is not None:
            await self._persistence.wait_until_synced()

    def _headers(self, response: Response) -> tuple[tuple[str, str], ...]:
        """The date is the cluster's: clients compare it with the times in objects."""
        date = _date(self._api.world.now // SECOND)
        return (
            ("Cache-Control", "no-cache, private"),
            ("Content-Type", response.content_type),
            ("Date", date),
            ("X-Quorate-Simulated", "true"),
            *response.headers,
        )


@lru_cache(maxsize=4)
def _date(seconds: int) -> str:
    return formatdate(seconds, usegmt=True)


def _headers_of(request: web.BaseRequest) -> dict[str, str]:
    """The first of repeated headers counts (as in Go), but impersonation headers get a line for each value."""
    headers: dict[str, str] = {}
    for raw_name, raw_value in request.raw_headers:
        name, value = raw_name.decode("latin-1").lower(), raw_value.decode("latin-1")
        if name not in headers:
            headers[name] = value
        elif name.startswith("impersonate-"):
            headers[name] += f"\n{value}"
    return headers


def _certificate_of(request: web.BaseRequest) -> Certificate | None:
    """Return name, groups and hash of the client's certificate, which the TLS handshake has verified."""
    peer: Any = request.get_extra_info("peercert")
    if not peer:
        return None
    parts = [pair for group in peer.get("subject", ()) for pair in group]
    name = next((value for key, value in parts if key == "commonName"), "")
    digest = sha256(request.get_extra_info("ssl_object").getpeercert(binary_form=True)).hexdigest()
    return Certificate(name, tuple(value for key, value in parts if key == "organizationName"), digest)


def _status_of(error: Exception) -> StatusError:
    """Return the Status for an exception. For an unexpected one, stderr gets the traceback."""
    match error:
        case StatusError():
            return error
        case RequestError():
            return StatusError("RequestEntityTooLarge" if error.code == 413 else "Timeout", str(error), code=error.code)
        case TimeoutError():
            return StatusError("Timeout", TIMED_OUT, code=504)
        case DataError():
            return StatusError("InternalError", f"Internal error occurred: {error}")
    traceback.print_exception(error)
    return StatusError("InternalError", f"Internal error occurred: {type(error).__name__}: {error}")
