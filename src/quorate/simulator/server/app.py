"""The HTTP application: authenticates each request, hands it to the API server, and sends the response or stream."""

import asyncio
import sys
import traceback
from collections.abc import Callable, Coroutine
from email.utils import formatdate
from functools import lru_cache, partial
from typing import Any, Protocol
from urllib.parse import unquote

import orjson

from quorate.kube.clock import SECOND
from quorate.monitoring.metrics import CONTENT_TYPE
from quorate.simulator.apiserver.access.authenticate import Authority, Certificate, InvalidTokenError
from quorate.simulator.apiserver.access.user import ANONYMOUS, User
from quorate.simulator.apiserver.admission.webhook_client import WebhookPending
from quorate.simulator.faults.injection.injector import FaultInjector
from quorate.simulator.server import compression
from quorate.simulator.server.connection import MAX_BODY_BYTES, Connection, Headers, Request
from quorate.simulator.server.control_api import ControlApi
from quorate.simulator.server.driver import Driver
from quorate.simulator.server.persistence import Persistence
from quorate.simulator.server.persistence_file import DataError
from quorate.simulator.server.snapshot import MEDIA, WorldSnapshot
from quorate.simulator.server.streams import Flusher, Stream
from quorate.simulator.server.webhooks import HttpWebhookClient, WebhookResponses

REQUEST_TIMEOUT = 60.0
"""Seconds for one request, webhook calls included (kube-apiserver: --request-timeout)."""
TIMED_OUT = "Timeout: request did not complete within requested timeout - context deadline exceeded"
TOKEN_PATH = "/token/"
"""Paths may begin with /token/TOKEN: client-go sends no Authorization header over plain HTTP."""
PUBLIC_PATHS = frozenset({"/readyz", "/healthz", "/livez", "/version", "/version/"})
"""Paths for clients without credentials (the role system:public-info-viewer)."""


@lru_cache(maxsize=4)
def _date_header(seconds: int) -> Headers:
    return (("Date", formatdate(seconds, usegmt=True)),)


class Api(Protocol):
    """The API server as the application needs it. `assemble.serving.WorldApi` implements it."""

    @property
    def faults(self) -> FaultInjector: ...

    @property
    def webhooks(self) -> HttpWebhookClient: ...

    def trust(self, authority: Authority) -> None:
        """Publish the CA with whose certificate clients verify this server, and sign requests with it."""
        ...

    def metrics(self) -> bytes:
        """Return the metrics in Prometheus' text format."""
        ...

    def take_snapshot(self) -> WorldSnapshot:
        """Return a snapshot of the world at this moment."""
        ...

    def authenticate(self, authorization: str, certificate: Certificate | None) -> User | None:
        """Return the user of a request; None when it has no credentials. Raises InvalidTokenError."""
        ...

    def authorization_error(self, method: str, path: str, headers: dict[str, str], user: User) -> Any:
        """Return the error response if the user may not request this path, else None."""
        ...

    def handle(
        self,
        method: str,
        path: str,
        query: dict[str, str],
        headers: dict[str, str],
        body: bytes,
        user: User,
        responses: WebhookResponses,
    ) -> Any:
        """Raises WebhookPending while webhooks still have to be called; nothing has been changed then."""
        ...

    def open_stream(self, request: Any, send: Callable[[bytes], None]) -> Any: ...

    def is_stream(self, response: Any) -> bool: ...


class App:
    """Unauthenticated clients reach only the health and version endpoints."""

    def __init__(self, api: Api, driver: Driver, persistence: Persistence | None = None) -> None:
        self.api, self.driver, self.persistence = api, driver, persistence
        self.control_api = ControlApi(driver, api.faults, api.take_snapshot)
        api.webhooks.on_wake = driver.wake
        self._flusher = Flusher(persistence)
        self._streams: set[Stream] = set()
        self._tasks: set[asyncio.Task[None]] = set()

    def handle_request(self, request: Request, connection: Connection) -> None:
        """Respond at once if possible, otherwise from a callback or a new task."""
        try:
            rest = self._handle(request, connection)
        except Exception as error:
            _respond_to_exception(error, connection)
            return
        finally:
            self.driver.wake_for_new_calls()
        if rest is not None:
            task = asyncio.ensure_future(self._finish(rest, connection))
            self._tasks.add(task)
            task.add_done_callback(self._tasks.discard)

    def stop_streams(self) -> None:
        for stream in tuple(self._streams):
            stream.stop()

    async def _finish(self, rest: Coroutine[Any, Any, None], connection: Connection) -> None:
        try:
            await rest
        except Exception as error:
            _respond_to_exception(error, connection)

    def _handle(self, request: Request, connection: Connection) -> Coroutine[Any, Any, None] | None:
        if request.path.startswith(TOKEN_PATH):
            _authenticate_by_path(request)
        headers, path = request.headers, request.path
        try:
            user = self.api.authenticate(headers.get("authorization", ""), request.certificate)
            if user is None and path in PUBLIC_PATHS:
                user = ANONYMOUS
        except InvalidTokenError:  # on public paths, too
            user = None
        if user is None:
            _respond_with_status(connection, 401, "Unauthorized", "Unauthorized")
            return None
        if request.too_large:
            _respond_with_status(
                connection, 413, "RequestEntityTooLarge", f"Request entity too large: limit is {MAX_BODY_BYTES}"
            )
            return None
        self.driver.catch_up()
        if path.startswith("/quorate/") or path == "/metrics":
            return self._answer_control(request, user, connection)
        method, query, body = request.method, _query(request.query) if request.query else {}, request.body
        responses = WebhookResponses({})
        try:
            response = self.api.handle(method, path, query, headers, body, user, responses)
        except WebhookPending as pending:
            handle = partial(self.api.handle, method, path, query, headers, body, user)
            return self._handle_with_webhooks(handle, responses, pending.calls, headers, connection)
        return self._respond(response, headers, connection)

    def _respond(
        self, response: Any, headers: dict[str, str], connection: Connection
    ) -> Coroutine[Any, Any, None] | None:
        """Send a response or begin a stream. Return a coroutine if the response has to be compressed."""
        if self.api.is_stream(response):
            self._stream(response, connection)
            return None
        if "accept-encoding" in headers and compression.should_compress(response.body, headers["accept-encoding"]):
            return self._respond_compressed(response, connection)
        if self.persistence is not None and self.persistence.has_unsynced:
            self.persistence.when_synced().add_done_callback(partial(self._reply_when_synced, response, connection))
        else:
            self._reply(response, connection)
        return None

    def _reply(self, response: Any, connection: Connection) -> None:
        connection.reply(response.code, response.body, response.content_type, response.headers + self._date())

    def _reply_when_synced(self, response: Any, connection: Connection, synced: asyncio.Future[None]) -> None:
        try:
            synced.result()
            self._reply(response, connection)
        except DataError as error:
            _respond_to_disk_error(error, connection)
        except Exception as error:
            _respond_to_exception(error, connection)

    def _date(self) -> Headers:
        """Return the header with the world's time. Clients compare it with the times in objects."""
        return _date_header(self.driver.simulation_loop.clock.instant // SECOND)

    async def _respond_compressed(self, response: Any, connection: Connection) -> None:
        if await self._wait_until_synced(connection):
            raw = await compression.compress(response.body)
            connection.reply(
                response.code, raw, response.content_type, response.headers + compression.HEADERS + self._date()
            )

    async def _wait_until_synced(self, connection: Connection) -> bool:
        """Wait until everything a response may mention is on disk. Send an error and return False if the disk has failed."""
        if self.persistence is None:
            return True
        try:
            await self.persistence.wait_until_synced()
        except DataError as error:
            _respond_to_disk_error(error, connection)
            return False
        return True

    async def _handle_with_webhooks(
        self,
        handle: Callable[[WebhookResponses], Any],
        responses: WebhookResponses,
        calls: Any,
        headers: dict[str, str],
        connection: Connection,
    ) -> None:
        """Respond after all webhooks that the request needs have answered."""
        try:
            response = await self._call_webhooks(handle, responses, calls)
        except TimeoutError:
            _respond_with_status(connection, 504, "Timeout", TIMED_OUT)
            return
        self.driver.wake()
        rest = self._respond(response, headers, connection)
        if rest is not None:
            await rest

    async def _call_webhooks(
        self, handle: Callable[[WebhookResponses], Any], responses: WebhookResponses, calls: Any
    ) -> Any:
        """Raises TimeoutError."""
        async with asyncio.timeout(REQUEST_TIMEOUT):
            while True:
                self.driver.wake()
                await self.api.webhooks.fetch(calls, responses)
                self.driver.catch_up()
                try:
                    return handle(responses)
                except WebhookPending as pending:
                    calls = pending.calls

    async def _answer_control(self, request: Request, user: User, connection: Connection) -> None:
        """Respond to requests outside the Kubernetes API: metrics and `ControlApi`."""
        denied = self.api.authorization_error(request.method, request.path, request.headers, user)
        if denied is not None:
            connection.reply(denied.code, denied.body, denied.content_type, denied.headers)
            return
        if request.path == "/metrics":
            connection.reply(200, self.api.metrics(), CONTENT_TYPE)
            return
        code, content = await self.control_api.handle(request.method, request.path, request.body)
        if not await self._wait_until_synced(connection):
            return
        if isinstance(content, bytes):
            connection.reply(code, content, MEDIA)
        else:
            connection.reply(code, orjson.dumps(content))

    def _stream(self, request: Any, connection: Connection) -> None:
        stream = Stream(connection, self._flusher, self._streams.discard)
        opened = self.api.open_stream(request, stream.take)
        if not hasattr(opened, "is_open"):
            connection.reply(opened.code, opened.body, opened.content_type, opened.headers)
            return
        self._streams.add(stream)
        stream.run(request, opened)


def _authenticate_by_path(request: Request) -> None:
    """Move the token from the path to the Authorization header, if there is none."""
    token, _, path = request.path.removeprefix(TOKEN_PATH).partition("/")
    request.path = f"/{path}"
    request.headers = {"authorization": f"Bearer {unquote(token)}", **request.headers}


def _query(raw: bytes) -> dict[str, str]:
    """Decode a query string. The first value of a repeated parameter counts, as in Go."""
    found = {}
    for parameter in reversed(raw.decode("latin-1").replace("+", " ").split("&")):
        if parameter:
            name, _, value = parameter.partition("=")
            if "%" in parameter:
                name, value = unquote(name), unquote(value)
            found[name] = value
    return found


def _respond_with_status(connection: Connection, code: int, reason: str, message: str) -> None:
    status = {
        "kind": "Status",
        "apiVersion": "v1",
        "metadata": {},
        "status": "Failure",
        "message": message,
        "reason": reason,
        "code": code,
    }
    connection.reply(code, orjson.dumps(status))


def _respond_to_disk_error(error: DataError, connection: Connection) -> None:
    _respond_with_status(connection, 500, "InternalError", f"Internal error occurred: {error}")


def _respond_to_exception(error: Exception, connection: Connection) -> None:
    """Respond to an unexpected exception: the client gets a Status, stderr gets the traceback."""
    traceback.print_exception(error, file=sys.stderr)
    _respond_with_status(connection, 500, "InternalError", f"Internal error occurred: {type(error).__name__}: {error}")
