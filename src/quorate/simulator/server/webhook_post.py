"""POST one AdmissionReview to a webhook, within its timeout. Errors have Go's messages.

(Kubernetes: client-go/rest, and net/http beneath it.)
"""

import asyncio
import contextlib
import errno
import socket
import ssl
from dataclasses import dataclass, field
from urllib.parse import urlsplit

import httptools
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
ERRNO = {
    errno.ECONNREFUSED: "connect: connection refused",
    errno.EHOSTUNREACH: "connect: no route to host",
    errno.ENETUNREACH: "connect: network is unreachable",
    errno.ETIMEDOUT: "connect: connection timed out",
}


@dataclass(slots=True)
class _Response:
    """The response so far; the parser calls its methods."""

    body: bytearray = field(default_factory=bytearray)
    is_complete: bool = False
    content_type: str = ""

    def on_header(self, name: bytes, value: bytes) -> None:
        if name.lower() == b"content-type":
            self.content_type = value.decode("latin-1")

    def on_body(self, body: bytes) -> None:
        self.body += body

    def on_message_complete(self) -> None:
        self.is_complete = True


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
        code, response = await _exchange(call, at, body)
    except WebhookCallError as error:
        raise WebhookCallError(f'Post "{call.url}": {error}') from None
    text = bytes(response.body)
    review: object = None
    with contextlib.suppress(orjson.JSONDecodeError):
        review = orjson.loads(text)
    if code >= 300:
        raise WebhookCallError(_error_message(code, review, text.decode("utf-8", "replace").strip()))
    if not text:
        kind = response.content_type or "application/json"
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


async def _exchange(call: WebhookCall, at: str, body: bytes) -> tuple[int, _Response]:
    url, override = urlsplit(call.url), urlsplit(at)
    service_host = url.hostname or ""
    if at:
        host, port, tls = (
            override.hostname or "",
            override.port or (443 if override.scheme == "https" else 80),
            override.scheme != "http",
        )
    elif call.address:
        host, _, port_text = call.address.rpartition(":")
        port, tls = int(port_text), True
    else:
        host, port, tls = service_host, url.port or 443, True
    context = trust(call.ca_bundle) if tls else None
    reader, writer = await _connect(host, port, context, service_host)
    try:
        if context is not None:
            check_name(writer.get_extra_info("peercert") or {}, (service_host, host) if at else (service_host,))
        path = f"{url.path or '/'}?{url.query}"
        head = (
            f"POST {path} HTTP/1.1\r\nHost: {url.netloc}\r\nUser-Agent: kube-apiserver-admission\r\n"
            f"Accept: application/json, */*\r\nContent-Type: application/json\r\nContent-Length: {len(body)}\r\n"
            "Connection: close\r\n\r\n"
        )
        writer.write(head.encode("latin-1") + body)
        return await _read_response(reader)
    except (ConnectionError, ssl.SSLError):
        raise WebhookCallError("EOF") from None
    finally:
        writer.transport.abort()  # close() would wait for the peer, and the event loop may end before that


async def _connect(
    host: str, port: int, context: ssl.SSLContext | None, service_host: str
) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
    """Raises WebhookCallError."""
    loop = asyncio.get_running_loop()
    try:
        addresses = await loop.getaddrinfo(host, port, type=socket.SOCK_STREAM)
    except OSError:
        raise WebhookCallError(f"dial tcp: lookup {host}: no such host") from None
    first_error = ""
    for *_, address in addresses:
        ip = address[0]
        target = f"[{ip}]:{port}" if ":" in str(ip) else f"{ip}:{port}"
        try:
            return await asyncio.open_connection(
                str(ip), port, ssl=context, server_hostname=service_host if context is not None else None
            )
        except ssl.SSLCertVerificationError as error:
            raise WebhookCallError(verification_error(error)) from None
        except ssl.SSLError as error:
            wrong_scheme = "http: server gave HTTP response to HTTPS client"
            reason = (error.reason or "handshake failure").lower().replace("_", " ")
            raise WebhookCallError(
                wrong_scheme if error.reason in ("WRONG_VERSION_NUMBER", "HTTP_REQUEST") else f"tls: {reason}"
            ) from None
        except ConnectionResetError:
            first_error = first_error or f"read tcp {target}: read: connection reset by peer"
        except OSError as error:
            reason = ERRNO.get(error.errno or 0, f"connect: {(error.strerror or 'failed').lower()}")
            first_error = first_error or f"dial tcp {target}: {reason}"
    raise WebhookCallError(first_error or f"dial tcp: lookup {host}: no such host")


async def _read_response(reader: asyncio.StreamReader) -> tuple[int, _Response]:
    response = _Response()
    parser = httptools.HttpResponseParser(response)
    while not response.is_complete:
        part = await reader.read(65536)
        if not part:
            break
        try:
            parser.feed_data(part)
        except httptools.HttpParserError:
            raise WebhookCallError(
                f"net/http: HTTP/1.x transport connection broken: malformed HTTP response {_quote(part)}"
            ) from None
        if len(response.body) > MAX_RESPONSE_BYTES:
            raise WebhookCallError("http: response body too large")
    code: int = parser.get_status_code()
    if not code:
        raise WebhookCallError("EOF")
    return code, response


def _quote(part: bytes) -> str:
    return orjson.dumps(part[:40].decode("latin-1")).decode()
