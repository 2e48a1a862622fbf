"""Calls the admission webhooks of a served cluster over HTTPS. Errors have the messages of Go."""

import asyncio
import base64
import binascii
import contextlib
import os
import socket
import ssl
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import lru_cache
from ipaddress import ip_address
from typing import Any
from urllib.parse import urlsplit

import aiohttp
import orjson

from quorate.kube import Obj
from quorate.kube.regexes import lazy_regex
from quorate.simulator.apiserver.admission.webhook_client import (
    ALLOWED,
    WebhookCall,
    WebhookCallError,
    WebhookFunctions,
    WebhookPending,
)
from quorate.simulator.loop import RandomStreams, SimulationLoop

# Verify the certificate of a webhook's server. Errors have Go's messages (crypto/x509, crypto/tls).

FAILED = "tls: failed to verify certificate: x509: "
EXPIRED, NOT_YET = 10, 9
"""OpenSSL's numbers (X509_V_ERR_...)."""


@lru_cache(maxsize=256)
def trust(ca_bundle: str) -> ssl.SSLContext:
    """Create TLS settings that trust these CAs (PEM in base64), or the system's if there are none. Raises WebhookCallError.

    `check_name` checks the host name, not the handshake, because a server that replaces a Service may have either name.
    """
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.minimum_version = ssl.TLSVersion.TLSv1_2
    # As in Go: a certificate that is itself trusted needs no issuer.
    context.verify_flags = (context.verify_flags | ssl.VERIFY_X509_PARTIAL_CHAIN) & ~ssl.VERIFY_X509_STRICT
    if not ca_bundle:
        context.load_default_certs()
        return context
    try:
        context.load_verify_locations(cadata=base64.b64decode(ca_bundle).decode("latin-1"))
    except (binascii.Error, ValueError, ssl.SSLError):
        raise WebhookCallError("unable to load root certificates: unable to parse bytes as PEM block") from None
    return context


def verification_error(error: ssl.SSLCertVerificationError) -> str:
    if error.verify_code in (EXPIRED, NOT_YET):
        now = datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
        problem = "is after its end" if error.verify_code == EXPIRED else "is before its beginning"
        return f"{FAILED}certificate has expired or is not yet valid: current time {now} {problem}"
    return f"{FAILED}certificate signed by unknown authority"


def check_name(certificate: dict[str, Any], hosts: Sequence[str]) -> None:
    """Check that the certificate is valid for one of these hosts. Errors name the first one. Raises WebhookCallError."""
    alt_names = certificate.get("subjectAltName") or ()
    names = [value for kind, value in alt_names if kind == "DNS"]
    addresses = [value for kind, value in alt_names if kind == "IP Address"]
    for host in hosts:
        if _is_address(host):
            if any(ip_address(a) == ip_address(host) for a in addresses):
                return
        elif any(_matches(name.lower(), host.lower()) for name in names):
            return
    host_ = hosts[0]
    if not alt_names:
        raise WebhookCallError(f"{FAILED}certificate relies on legacy Common Name field, use SANs instead")
    if _is_address(host_):
        if not addresses:
            reason = f"cannot validate certificate for {host_} because it doesn't contain any IP SANs"
            raise WebhookCallError(f"{FAILED}{reason}")
        raise WebhookCallError(f"{FAILED}certificate is valid for {', '.join(addresses)}, not {host_}")
    if not names:
        raise WebhookCallError(f"{FAILED}certificate is not valid for any names, but wanted to match {host_}")
    raise WebhookCallError(f"{FAILED}certificate is valid for {', '.join(names)}, not {host_}")


def _is_address(host: str) -> bool:
    try:
        ip_address(host)
    except ValueError:
        return False
    return True


def _matches(name: str, host: str) -> bool:
    """Whether a name of a certificate matches a host. "*" matches the first label."""
    if name.startswith("*."):
        return host.partition(".")[2] == name[2:] and bool(host.partition(".")[0])
    return name.rstrip(".") == host.rstrip(".")


# POST one AdmissionReview to a webhook, within its timeout. Errors have Go's messages.
#
# (Kubernetes: client-go/rest, and net/http beneath it.)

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


# Calls admission webhooks of a served cluster over HTTPS, without blocking other requests.
#
# Each request has its own `WebhookResponses`. When WebhookPending is raised, `fetch` calls the webhooks and the request is
# handled again. Webhooks for writes of controllers are called in the background; `WebhookPending.on_answer` reports the end.

RESPONSE_TTL = 30.0
"""Seconds that a response for a controller stays valid if the controller does not retry at once."""
VOLATILE_METADATA = ("uid", "creationTimestamp", "managedFields")
"""Fields of metadata that differ between two attempts of the same request."""
VOLATILE_TEXT = lazy_regex(
    rb'(?<=")\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z(?=")|(?<="kube-api-access-)[a-z0-9]{5}(?=")'
)
"""Times, such as that of a Lease's renewal, and the names of token volumes, which are new at each attempt."""
REQUEST_UID = object()
"""Placeholder in saved responses for the uid of the request, which differs between attempts."""

Result = Obj | WebhookCallError


@dataclass(slots=True)
class WebhookResponses:
    """The webhook responses for one request so far. `rng` makes its random choices the same at each attempt."""

    known: dict[bytes, Result] = field(default_factory=dict)
    rng: RandomStreams | None = None


class HttpWebhookClient:
    """Calls webhooks over HTTPS. `service_urls` maps "SERVICE.NAMESPACE" to the URL to call, e.g. "https://127.0.0.1:9443"."""

    def __init__(
        self,
        functions: WebhookFunctions,
        simulation_loop: SimulationLoop,
        service_urls: Mapping[str, str] | None = None,
    ) -> None:
        self._functions, self._loop = functions, simulation_loop
        self._service_urls = dict(service_urls or {})
        self._responses: WebhookResponses | None = None
        self._controller_results: dict[bytes, tuple[float, Result]] = {}
        self._waiting: dict[bytes, list[Callable[[], None]]] = {}
        self._tasks: set[asyncio.Task[None]] = set()
        self.on_wake: Callable[[], None] = lambda: None
        """Called when a controller can continue."""

    @contextmanager
    def using(self, responses: WebhookResponses) -> Iterator[None]:
        """Take the responses of `call` from here within the `with` block."""
        previous, self._responses = self._responses, responses
        try:
            yield
        finally:
            self._responses = previous

    # -- contract.webhooks.WebhookClient

    def call(self, calls: Sequence[WebhookCall]) -> list[Result]:
        """Raises WebhookPending."""
        found = [self._known(call) for call in calls]
        unknown = [call for call, result in zip(calls, found, strict=True) if result is None]
        if unknown:
            raise WebhookPending(unknown) if self._responses is not None else self._call_in_background(unknown)
        if self._responses is None:
            for call in calls:
                self._controller_results.pop(_key(call), None)
        return [_restore_uid(call, result) for call, result in zip(calls, found, strict=True) if result is not None]

    def _known(self, call: WebhookCall) -> Result | None:
        if self._functions.serves(call.webhook):
            return _mask_uid(call, self._functions.call([call])[0])
        if not self._url(call):
            if call.unreachable:
                return WebhookCallError(f'Post "{call.url}": {call.unreachable}')
            if call.is_simulated:
                # Simulated pods run no programs: a ready one counts as a webhook that allows everything.
                return {**call.review, "response": {"uid": REQUEST_UID, **ALLOWED}}
        if self._responses is not None:
            return self._responses.known.get(_key(call))
        saved = self._controller_results.get(_key(call))
        return saved[1] if saved is not None and saved[0] > asyncio.get_running_loop().time() else None

    def _url(self, call: WebhookCall) -> str:
        return self._service_urls.get(call.service, "") or call.served_at

    # -- requests

    async def fetch(self, calls: Sequence[WebhookCall], responses: WebhookResponses) -> None:
        """Call the webhooks concurrently and save their responses."""
        results = await asyncio.gather(*(post(call, self._url(call)) for call in calls))
        responses.known.update(
            (_key(call), _mask_uid(call, response)) for call, response in zip(calls, results, strict=True)
        )

    def _call_in_background(self, calls: Sequence[WebhookCall]) -> WebhookPending:
        """Call the webhooks in the background. Identical calls at the same time share one request."""
        waiting: list[list[Callable[[], None]]] = []
        for call in calls:
            key = _key(call)
            if key not in self._waiting:
                self._waiting[key] = []
                task = asyncio.ensure_future(self._fetch_for_controller(key, call))
                self._tasks.add(task)
                task.add_done_callback(self._tasks.discard)
            waiting.append(self._waiting[key])
        return WebhookPending(calls, waiting)

    async def _fetch_for_controller(self, key: bytes, call: WebhookCall) -> None:
        result = _mask_uid(call, await post(call, self._url(call)))
        now = asyncio.get_running_loop().time()
        self._controller_results = {other: saved for other, saved in self._controller_results.items() if saved[0] > now}
        self._controller_results[key] = now + RESPONSE_TTL, result
        for callback in self._waiting.pop(key):
            self._loop.call_soon(callback)
        self.on_wake()


def _key(call: WebhookCall) -> bytes:
    """Return a key that identical calls share."""
    request = {k: v for k, v in call.review["request"].items() if k != "uid"}
    for field_ in ("object", "oldObject"):
        if request.get(field_):
            request[field_] = _without_volatile_metadata(request[field_])
    text = orjson.dumps((call.webhook, call.url, request), option=orjson.OPT_SORT_KEYS)
    meta = (request.get("object") or {}).get("metadata") or {}
    if meta.get("generateName") and meta.get("name") and request.get("operation") == "CREATE":
        text = text.replace(orjson.dumps(meta["name"]), orjson.dumps(meta["generateName"]))
    return VOLATILE_TEXT.sub(b"", text)


def _without_volatile_metadata(obj: Obj) -> Obj:
    meta: dict[str, Any] = obj.get("metadata") or {}
    return {**obj, "metadata": {k: v for k, v in meta.items() if k not in VOLATILE_METADATA}}


def _replace_uid(result: Result, old: object, new: object) -> Result:
    response = None if isinstance(result, WebhookCallError) else result.get("response")
    if not isinstance(result, dict) or not isinstance(response, dict) or response.get("uid") != old:
        return result
    return {**result, "response": {**response, "uid": new}}


def _restore_uid(call: WebhookCall, result: Result) -> Result:
    """Insert the uid of this attempt into a saved response."""
    return _replace_uid(result, REQUEST_UID, call.review["request"]["uid"])


def _mask_uid(call: WebhookCall, result: Result) -> Result:
    """Return the response for saving, with a placeholder for the uid of the request."""
    return _replace_uid(result, call.review["request"]["uid"], REQUEST_UID)
