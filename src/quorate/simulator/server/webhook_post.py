"""POST one AdmissionReview to a webhook, within its timeout. Errors have Go's messages.

(Kubernetes: client-go/rest, and net/http beneath it.)
"""

import asyncio
import contextlib
import os
import socket
import ssl
from typing import Any
from urllib.parse import urlsplit

import aiohttp
import orjson

from quorate.kube import Obj
from quorate.simulator.apiserver.admission.webhook_client import WebhookCall, WebhookCallError
from quorate.simulator.server.webhook_trust import check_name, trust, verification_error

MAX_RESPONSE_BYTES = 3 * 1024 * 1024
"""Bytes of a response."""
CODES = {
    400: "the server rejected our request for an unknown reason",
    401: "the server has asked for the client to provide credentials",
    404: "the server could not find the requested resource",
    405: "the server does not allow this method on the requested resource",
    409: "the server reported a conflict",
    422: "the server rejected our request due to an error in our request",
    429: "the server has received too many requests and has asked us to try again later",
    503: "the server is currently unable to handle the request",
    504: "the server was unable to return a response in the time allotted, but may still be processing the request",
}
CODES_WITH_BODY = (403, 406, 415)


async def post(call: WebhookCall, at: str) -> Obj | WebhookCallError:
    """Return the webhook's AdmissionReview. `at` is the URL that replaces the Service; "" for the call's own address."""
    try:
        async with asyncio.timeout(call.timeout):
            return await _post(call, at)
    except TimeoutError:
        return WebhookCallError(f'Post "{call.url}": context deadline exceeded')
    except WebhookCallError as error:
        return error


async def _post(call: WebhookCall, at: str) -> Obj:
    body = orjson.dumps(call.review)
    try:
        code, content_type, text = await _exchange(call, at, body)
    except WebhookCallError as error:
        raise WebhookCallError(f'Post "{call.url}": {error}') from None
    review: object = None
    with contextlib.suppress(orjson.JSONDecodeError):
        review = orjson.loads(text)
    if code >= 300:
        raise WebhookCallError(_error_message(code, review, text.decode("utf-8", "replace").strip()))
    if not text:
        kind = content_type or "application/json"
        raise WebhookCallError(f"0-length response with status code: {code} and content type: {kind}")
    if not isinstance(review, dict):
        raise WebhookCallError("couldn't get version/kind; json parse error: the answer is no JSON object")
    if review.get("kind") == "Status" and review.get("status") != "Success":
        raise WebhookCallError(str(review.get("message") or "unknown"))
    return review


def _error_message(code: int, status: object, text: str) -> str:
    if isinstance(status, dict) and status.get("kind") == "Status" and status.get("message"):
        return str(status["message"])
    if code in CODES:
        return CODES[code]
    if code in CODES_WITH_BODY:
        return text or "unknown"
    if code >= 500:
        return f"an error on the server ({orjson.dumps(text or 'unknown').decode()}) has prevented the request from succeeding"
    return f"the server responded with the status code {code} but did not return more information"


async def _exchange(call: WebhookCall, at: str, body: bytes) -> tuple[int, str, bytes]:
    """Return the code, Content-Type and body of the response. Raises WebhookCallError."""
    url, override = urlsplit(call.url), urlsplit(at)
    scheme = "http" if override.scheme == "http" else "https"
    address = override.netloc or call.address or url.netloc
    names = (url.hostname or "", *([override.hostname or ""] if at else []))
    headers = {
        "Host": url.netloc,
        "User-Agent": "kube-apiserver-admission",
        "Accept": "application/json, */*",
        "Content-Type": "application/json",
    }
    connector = _Connector(names, trust(call.ca_bundle) if scheme == "https" else None)
    try:
        async with (
            aiohttp.ClientSession(
                connector=connector, auto_decompress=False, skip_auto_headers=["Accept-Encoding"]
            ) as session,
            session.post(
                f"{scheme}://{address}{url.path or '/'}?{url.query}",
                data=body,
                headers=headers,
                allow_redirects=False,
                server_hostname=names[0] if scheme == "https" else None,
            ) as response,
        ):
            text = bytearray()
            async for part in response.content.iter_any():
                text += part
                if len(text) > MAX_RESPONSE_BYTES:
                    raise WebhookCallError("http: response body too large")
            return response.status, response.headers.get("Content-Type", ""), bytes(text)
    except aiohttp.ClientConnectorError as error:
        raise WebhookCallError(_dial_error(error.__cause__ or error.os_error, error.host, error.port)) from None
    except aiohttp.ClientResponseError:
        raise WebhookCallError("net/http: HTTP/1.x transport connection broken: malformed HTTP response") from None
    except aiohttp.ClientError:
        raise WebhookCallError("EOF") from None
    finally:
        if connector.transport is not None:
            connector.transport.abort()  # close() waits for the peer, and the event loop may end before that


class _Connector(aiohttp.TCPConnector):
    """Makes one connection, and checks before anything is sent that the server's certificate has one of these names."""

    def __init__(self, names: tuple[str, ...], tls: ssl.SSLContext | None) -> None:
        super().__init__(ssl=tls or False)
        self._names = names if tls is not None else ()
        self.transport: asyncio.Transport | None = None

    async def connect(self, *arguments: Any, **named: Any) -> aiohttp.connector.Connection:
        connection = await super().connect(*arguments, **named)
        self.transport = connection.transport
        if self._names and self.transport is not None:
            try:
                check_name(self.transport.get_extra_info("peercert") or {}, self._names)
            except WebhookCallError:
                connection.close()
                raise
        return connection


def _dial_error(error: BaseException, host: str, port: int | None) -> str:
    target = f"[{host}]:{port}" if ":" in host else f"{host}:{port}"
    match error:
        case ssl.SSLCertVerificationError():
            return verification_error(error)
        case ssl.SSLError(reason="WRONG_VERSION_NUMBER" | "HTTP_REQUEST"):
            return "http: server gave HTTP response to HTTPS client"
        case ssl.SSLError():
            return f"tls: {(error.reason or 'handshake failure').lower().replace('_', ' ')}"
        case socket.gaierror():
            return f"dial tcp: lookup {host}: no such host"
        case ConnectionResetError():
            return f"read tcp {target}: read: connection reset by peer"
        case OSError(errno=int(number)):
            return f"dial tcp {target}: connect: {os.strerror(number).lower()}"
    return f"dial tcp {target}: connect: failed"
