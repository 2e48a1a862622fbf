"""The HTTP application: authenticates each request, hands it to the API server, and sends the response or stream."""

import asyncio
import traceback
from email.utils import formatdate
from functools import lru_cache
from hashlib import sha256
from typing import Any
from urllib.parse import parse_qsl, unquote

from aiohttp import web

from quorate.kube.clock import SECOND
from quorate.kube.errors import StatusError, bad_request
from quorate.monitoring.metrics import CONTENT_TYPE
from quorate.simulator.apiserver.access.authenticate import Certificate, InvalidTokenError
from quorate.simulator.apiserver.access.user import ANONYMOUS, User
from quorate.simulator.apiserver.admission.webhook_client import WebhookPending
from quorate.simulator.apiserver.handler import LogRequest, Response, WatchRequest
from quorate.simulator.apiserver.http import HttpRequest, HttpResponse, error_response
from quorate.simulator.server.control_api import ControlApi
from quorate.simulator.server.driver import Driver
from quorate.simulator.server.persistence import Persistence
from quorate.simulator.server.persistence_file import DataError
from quorate.simulator.server.serving import WorldApi
from quorate.simulator.server.streams import Stream
from quorate.simulator.server.webhooks import WebhookResponses
from quorate.system.http_server import RequestError, compressed_response, read_body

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
        """The date is the world's: clients compare it with the times in objects."""
        date = _date(self._api.world.now // SECOND)
        return (
            ("Cache-Control", "no-cache, private"),
            ("Content-Type", response.content_type),
            ("Date", date),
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
