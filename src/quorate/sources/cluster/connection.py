"""Send requests to an API server: TLS, proxies, credentials, retries and the log, over urllib3.

urllib3 and ssl are imported when they are used: most commands that may read a cluster read files.
"""

import logging
import threading
import time
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any
from urllib.parse import urlencode, urlsplit

import orjson

from quorate.errors import QuorateError
from quorate.kube.clock import SECOND, Instant
from quorate.model.evidence import FORBIDDEN, NOT_SERVED
from quorate.sources.cluster.credentials import Credential, Credentials
from quorate.sources.cluster.retries import MAX_WAIT, Retries
from quorate.system.http_client import USER_AGENT, failure_reason, open_socket, pool_manager
from quorate.system.wall_clock import wall_microseconds

if TYPE_CHECKING:
    import socket
    import ssl

    import urllib3

log = logging.getLogger(__name__)

CONNECT_TIMEOUT, READ_TIMEOUT = 5.0, 30.0
"""Seconds to wait for a connection, and for a response."""
PART_BYTES = 1 << 20
"""The most that one read of a body asks for."""
NOT_IN_DUMP = "not in the dump"
UNAUTHORIZED = (
    "authentication failed (401 Unauthorized): your credentials are missing, wrong or expired; log in again, or choose another "
    "--context or --kubeconfig"
)


class ClusterError(QuorateError):
    """The cluster cannot be reached or used. The message says which, why, and what to do, in one line."""


class NoResponseError(ClusterError):
    """The server is reachable, but did not respond to one request (`reason`). It may respond to others."""

    def __init__(self, message: str, reason: str) -> None:
        super().__init__(message)
        self.reason = reason


class RequestError(QuorateError):
    """One request has failed. `code` is the HTTP status, or that of a watch's ERROR event; 0 without a response."""

    def __init__(self, message: str, code: int = 0) -> None:
        super().__init__(message)
        self.message, self.code = message, code


class _DeadlineError(TimeoutError):
    """The response has begun, but was not complete within --request-timeout."""


def status_message(body: bytes) -> str:
    """Return the message of a response that is a metav1.Status; "" for another one."""
    try:
        return str(orjson.loads(body).get("message") or "")
    except (ValueError, AttributeError):
        return ""


def read_error(code: int, body: bytes) -> RequestError:
    """Return the error for a rejected GET request, in the short form that reports show beside the resource."""
    if status_message(body) == NOT_IN_DUMP:
        return RequestError(NOT_IN_DUMP, code)
    known = {401: UNAUTHORIZED, 403: FORBIDDEN, 404: NOT_SERVED}
    return RequestError(known.get(code) or f"{code} {status_message(body)[:200]}".strip(), code)


class ApiConnection:
    """Connections to one API server.

    `server_time` is the server's time at its last response, and `clock_offset` its difference to this machine's clock, both
    in microseconds; 0 before the first response and for a server that sends no Date.
    """

    def __init__(
        self,
        server: str,
        credentials: Credentials,
        headers: Sequence[tuple[str, str]] = (),
        proxy: str = "",
        **tls: Any,
    ) -> None:
        """`headers` are sent with every request; a name may occur several times.

        `tls` has the arguments of `tls_context`, and `server_hostname`: the name in the server's certificate.
        """
        self.server = server.rstrip("/")
        self.server_time: Instant = 0
        self.clock_offset = 0
        self.is_simulated = False
        """Whether the last successful response came from Quorate's simulator."""
        self.request_timeout: float | None = None
        """Seconds of --request-timeout, for a request with its whole response; 0: no limit. Not for watches."""
        self.max_retry_wait = MAX_WAIT
        """Seconds that one request waits for its retries, in total."""
        self._has_responded = False
        self._credentials, self._headers, self._proxy = credentials, headers, proxy
        self._server_hostname = tls.pop("server_hostname", None)
        self._tls = tls
        self._certificate: tuple[bytes, bytes] | None = None
        self._pool: urllib3.PoolManager | None = None
        self._context: tuple[tuple[bytes, bytes] | None, ssl.SSLContext] | None = None
        self._lock = threading.Lock()

    def request(
        self,
        method: str,
        path: str,
        query: Mapping[str, str] | None = None,
        headers: Mapping[str, str] | None = None,
        body: bytes | None = None,
        *,
        timeouts: tuple[float, float] | None = None,
        streamed: bool = False,
        max_bytes: int | None = None,
    ) -> "urllib3.BaseHTTPResponse":
        """Return the response, whatever its status. Raises ClusterError if there is none.

        It is a NoResponseError if other requests may have one. What the body has beyond `max_bytes` is not read.
        The request is repeated with a renewed credential after a 401, and as retries.py allows. `timeouts` are the seconds
        for the connection and for the response, if they are not the usual ones.
        """
        target = path + (f"?{urlencode(query)}" if query else "")
        timeout = self._timeout(timeouts, streamed=streamed)
        max_wait = min(self.max_retry_wait, self.request_timeout or self.max_retry_wait)
        retries = Retries(method, path, is_dry_run="dryRun" in (query or {}), max_wait=max_wait)
        limit = None if streamed else self.request_timeout
        may_renew = True
        while True:
            credential = self._credentials.get()
            started = time.monotonic()
            try:
                response = self._pool_for(credential).request(
                    method,
                    self.server + target,
                    headers=self._headers_for(credential, headers or {}),
                    body=body,
                    timeout=timeout,
                    retries=False,
                    preload_content=not streamed and not limit and max_bytes is None,
                )
                if limit:
                    response = _read_until(started + limit, response, max_bytes)
                elif max_bytes is not None:
                    response = _truncated(response, max_bytes)
                refusal = (response.data or b"") if response.status >= 400 else b""
            except Exception as error:  # urllib3 and ssl raise many types; each means that there is no response
                log_request(method, target, f"{type(error).__name__} ({failure_reason(error)})", started)
                if self._waits_to_reconnect(error, retries):
                    continue
                raise self._error_of(error, timeout) from None
            log_request(method, target, response.status, started)
            self._note_response(response)
            if response.status == 403 and "cannot impersonate" in status_message(refusal):
                raise ClusterError(f"{self.name}: {status_message(refusal)}; check --as, --as-group and --as-uid")
            if response.status == 401 and may_renew and self.renew(credential):
                may_renew = False
            elif not retries.after_response(response.status, response.headers, refusal):
                return response

    @property
    def name(self) -> str:
        """The server's address for messages, without the secret that `quorate sim up --http` puts in its path."""
        return self.server.partition("/token/")[0]

    def _timeout(self, timeouts: tuple[float, float] | None, *, streamed: bool) -> "urllib3.Timeout":
        import urllib3

        connect, read = timeouts or (CONNECT_TIMEOUT, READ_TIMEOUT)
        if streamed or self.request_timeout is None:
            return urllib3.Timeout(connect=connect, read=read)
        limit = self.request_timeout or None
        if timeouts is not None:  # the shorter one counts
            limit = min(read, limit or read)
        return urllib3.Timeout(connect=limit, read=limit, total=self.request_timeout or None)

    def _headers_for(self, credential: Credential, own: Mapping[str, str]) -> "urllib3.HTTPHeaderDict":
        import urllib3

        headers = urllib3.HTTPHeaderDict({"Accept": "application/json", "User-Agent": USER_AGENT, **own})
        headers.extend(self._headers)
        if credential.authorization:
            headers["Authorization"] = credential.authorization
        return headers

    def _waits_to_reconnect(self, error: Exception, retries: Retries) -> bool:
        """A server that has responded before may be restarting; otherwise its address is more likely wrong."""
        from urllib3.exceptions import NewConnectionError, ProtocolError

        if isinstance(error, NewConnectionError):
            return self._has_responded and retries.after_connection_error(was_sent=False)
        return isinstance(error, ProtocolError) and retries.after_connection_error(was_sent=True)

    def _error_of(self, error: Exception, timeout: "urllib3.Timeout") -> ClusterError:
        from urllib3.exceptions import ProtocolError, ReadTimeoutError

        message = f"{self.name}: {describe_failure(error)}"
        if isinstance(error, _DeadlineError):
            reason = f"no complete response within {self.request_timeout:g} s"
            return NoResponseError(f"{self.name}: {reason}: try a longer --request-timeout", reason)
        if isinstance(error, ReadTimeoutError) and timeout.read_timeout:
            reason = f"no response within {timeout.read_timeout:g} s"
            if timeout.read_timeout == self.request_timeout:
                message = f"{self.name}: {reason}: try a longer --request-timeout"
            return NoResponseError(message, reason)
        if isinstance(error, ProtocolError):
            return NoResponseError(message, "the server closed the connection")
        return ClusterError(message)

    def open_socket(self, timeout: float) -> "tuple[socket.socket, list[str], Credential]":
        """Return a new connection for a request that is upgraded, that request's header lines, and the credential in them.

        It is safe to call from threads. Raises ClusterError, TimeoutError.
        """
        url = urlsplit(self.server)
        with self._lock:
            credential = self._credentials.get()
            if url.scheme == "https" and (self._context is None or self._context[0] != credential.certificate):
                self._context = credential.certificate, tls_context(**self._tls, certificate=credential.certificate)
        headers = [("User-Agent", USER_AGENT), *self._headers, ("Authorization", credential.authorization)]
        try:
            opened = open_socket(self.server, self._proxy, timeout)
            if self._context:
                opened = self._context[1].wrap_socket(opened, server_hostname=self._server_hostname or url.hostname)
        except TimeoutError:
            raise
        except (OSError, ValueError) as error:
            raise ClusterError(f"{self.name}: {describe_failure(error)}") from None
        return opened, [f"{name}: {value}" for name, value in headers if value], credential

    def renew(self, rejected: Credential) -> bool:
        """Replace a credential that the server has answered with 401. Return whether the new one differs. Raises ClusterError."""
        is_new = self._credentials.renew(rejected)
        log.debug("the login was rejected, and %s", "has been renewed" if is_new else "there is no other")
        return is_new

    def _pool_for(self, credential: Credential) -> "urllib3.PoolManager":
        certificate = credential.certificate
        if self._pool is None or certificate != self._certificate:
            context = tls_context(**self._tls, certificate=certificate) if self.server.startswith("https") else None
            self._pool = pool_manager(
                self.server, self._proxy, ssl_context=context, server_hostname=self._server_hostname
            )
            self._certificate = certificate
        return self._pool

    def _note_response(self, response: "urllib3.BaseHTTPResponse") -> None:
        self._has_responded = True
        if response.status < 400:  # an error may be a proxy's
            self.is_simulated = "X-Quorate-Simulated" in response.headers
        if date := response.headers.get("Date"):
            try:
                from email.utils import parsedate_to_datetime

                self.server_time = int(parsedate_to_datetime(date).timestamp() * SECOND)
            except ValueError:
                return
            self.clock_offset = self.server_time - wall_microseconds()


def log_request(method: str, target: str, outcome: int | str, started: float) -> None:
    """Log a request that was sent at `started` (time.monotonic). Headers and bodies are never logged."""
    log.debug("%s %s -> %s in %.3f s", method, target, outcome, time.monotonic() - started)


def _truncated(response: "urllib3.BaseHTTPResponse", max_bytes: int) -> "urllib3.HTTPResponse":
    import urllib3

    with response:
        return urllib3.HTTPResponse(response.read(max_bytes), response.headers, response.status)


def _read_until(deadline: float, response: "urllib3.BaseHTTPResponse", max_bytes: int | None) -> "urllib3.HTTPResponse":
    """Read the body before the deadline (time.monotonic). The timeout of a socket alone restarts with each byte."""
    import urllib3

    body = bytearray()
    with response:
        while max_bytes is None or len(body) < max_bytes:
            part = _next_part(response, deadline - time.monotonic())
            if not part:
                break
            body += part
    return urllib3.HTTPResponse(bytes(body[:max_bytes]), response.headers, response.status)


def _next_part(response: "urllib3.BaseHTTPResponse", seconds_left: float) -> bytes:
    """Return what has arrived of the body; nothing at its end. Raises _DeadlineError."""
    from urllib3.exceptions import ReadTimeoutError

    if seconds_left <= 0:
        raise _DeadlineError
    if opened := getattr(response.connection, "sock", None):
        opened.settimeout(seconds_left)
    try:
        return response.read1(PART_BYTES)
    except ReadTimeoutError:
        raise _DeadlineError from None


def tls_context(
    authority: bytes = b"", certificate: tuple[bytes, bytes] | None = None, verify: bool = True
) -> "ssl.SSLContext":
    """Create the TLS settings of a client. Without `authority` (PEM) the system's are trusted. Raises ClusterError."""
    import ssl
    import tempfile

    import urllib3

    try:
        context = ssl.create_default_context(cadata=authority.decode("ascii") if authority else None)
    except (ssl.SSLError, ValueError):
        raise ClusterError("a certificate in the kubeconfig is invalid: fetch a new kubeconfig") from None
    # As in Go: many clusters' own authorities lack extensions of RFC 5280, and any certificate may be the trusted one.
    context.verify_flags = (context.verify_flags | ssl.VERIFY_X509_PARTIAL_CHAIN) & ~ssl.VERIFY_X509_STRICT
    if not verify:
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        urllib3.disable_warnings(urllib3.exceptions.InsecureRequestWarning)  # the kubeconfig asks for it
    if certificate is not None:
        with tempfile.TemporaryDirectory(prefix="quorate-") as folder:  # mode 0700; Python's ssl reads only files
            files = Path(folder, "tls.crt"), Path(folder, "tls.key")
            for file, content in zip(files, certificate, strict=True):
                file.write_bytes(content)
            try:
                context.load_cert_chain(
                    *files, password=""
                )  # an encrypted key fails instead of asking for its password
            except (ssl.SSLError, ValueError):
                raise ClusterError("the client certificate or its key is invalid: fetch a new kubeconfig") from None
    return context


EXPLANATIONS = (
    ("certificate has expired", "its certificate has expired: renew it, or check your clock"),
    ("Hostname mismatch", "its certificate is for another name: correct the server's address or set tls-server-name"),
    (
        "IP address mismatch",
        "its certificate is for another address: correct the server's address or set tls-server-name",
    ),
    ("CERTIFICATE_VERIFY_FAILED", "its certificate is not trusted by this kubeconfig: fetch a new kubeconfig"),
    ("CERTIFICATE_EXPIRED", "your client certificate has expired: fetch a new kubeconfig"),
    ("CERTIFICATE_REQUIRED", "it requires a client certificate, and the kubeconfig has none"),
    ("alert unknown ca", "it does not trust your client certificate: fetch a new kubeconfig"),
    ("WRONG_VERSION_NUMBER", "TLS handshake failed: does the kubeconfig need http://, or another port?"),
    ("Name or service not known", "DNS lookup failed: is the VPN up, and is it the right --context?"),
    ("nodename nor servname", "DNS lookup failed: is the VPN up, and is it the right --context?"),
    ("Failed to resolve", "DNS lookup failed: is the VPN up, and is it the right --context?"),
    (
        "Proxy URL had",
        "the proxy has no usable address: correct proxy-url or HTTPS_PROXY (http://, https:// or socks5://)",
    ),
    ("Connection refused", "connection refused: is the cluster up, and is it the right --context?"),
    ("timed out", "connection timed out: is the VPN up, and is it the right --context?"),
    ("unreachable", "network unreachable: is the VPN up, and is it the right --context?"),
    (
        "closed connection without response",
        "connection closed by the server: is it restarting, or does it use TLS (https://)?",
    ),
    ("Connection aborted", "connection closed by the server: is it restarting, or does it use TLS (https://)?"),
)
"""(text of an error, explanation), the more specific first."""


def describe_failure(error: Exception) -> str:
    """Explain why there was no response, and what to check."""
    import urllib3

    if isinstance(error, ClusterError):
        return str(error)
    text = " ".join(str(error).split())
    if isinstance(error, urllib3.exceptions.ProxyError):
        reason = str(error.original_error).rpartition("): ")[2]  # without the repr of the connection
        return f"the proxy does not connect: check proxy-url and HTTPS_PROXY ({reason[:160]})"
    explanation = next((words for sign, words in EXPLANATIONS if sign.lower() in text.lower()), "")
    return explanation or f"the request failed: {text[:200]}"
