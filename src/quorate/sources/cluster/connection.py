"""Send requests to an API server: TLS, proxies and credentials, over urllib3.

urllib3 and ssl are imported when they are used: most commands that may read a cluster read files.
"""

import threading
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any
from urllib.parse import urlencode, urlsplit

import orjson

from quorate.errors import QuorateError
from quorate.kube.clock import SECOND, Instant
from quorate.model.evidence import FORBIDDEN, NOT_SERVED
from quorate.sources.cluster.credentials import Credential, Credentials
from quorate.system.http_client import USER_AGENT, open_socket, pool_manager
from quorate.system.wall_clock import wall_microseconds

if TYPE_CHECKING:
    import socket
    import ssl

    import urllib3

CONNECT_TIMEOUT, READ_TIMEOUT = 5.0, 30.0
"""Seconds to wait for a connection, and for a response."""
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
        """Whether the last response came from Quorate's simulator."""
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
        timeouts: tuple[float, float] = (CONNECT_TIMEOUT, READ_TIMEOUT),
        streamed: bool = False,
        max_bytes: int | None = None,
    ) -> "urllib3.BaseHTTPResponse":
        """Return the response, whatever its status. Raises ClusterError if there is none.

        It is a NoResponseError if other requests may have one. What the body has beyond `max_bytes` is not read.
        """
        import urllib3

        credential = self._credentials.get()
        sent = urllib3.HTTPHeaderDict({"Accept": "application/json", "User-Agent": USER_AGENT, **(headers or {})})
        sent.extend(self._headers)
        if credential.authorization:
            sent["Authorization"] = credential.authorization
        try:
            if self._pool is None or credential.certificate != self._certificate:
                self._pool, self._certificate = self._new_pool(credential.certificate), credential.certificate
            response = self._pool.request(
                method,
                self.server + path + (f"?{urlencode(query)}" if query else ""),
                headers=sent,
                body=body,
                timeout=urllib3.Timeout(connect=timeouts[0], read=timeouts[1]),
                retries=False,
                preload_content=not streamed and max_bytes is None,
            )
            if max_bytes is not None:
                with response as whole:
                    response = urllib3.HTTPResponse(whole.read(max_bytes), whole.headers, whole.status)
        except (urllib3.exceptions.ReadTimeoutError, urllib3.exceptions.ProtocolError) as error:
            late = isinstance(error, urllib3.exceptions.ReadTimeoutError)
            reason = f"no response within {timeouts[1]:g} s" if late else "the server closed the connection"
            raise NoResponseError(f"{self.server}: {describe_failure(error)}", reason) from None
        except Exception as error:  # urllib3 and ssl raise many types; each means that there is no response
            raise ClusterError(f"{self.server}: {describe_failure(error)}") from None
        if response.status == 401:
            self._credentials.reject(credential)
        self._note_time(response.headers.get("Date"))
        self.is_simulated = "X-Quorate-Simulated" in response.headers
        return response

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
            raise ClusterError(f"{self.server}: {describe_failure(error)}") from None
        return opened, [f"{name}: {value}" for name, value in headers if value], credential

    def reject(self, credential: Credential) -> None:
        """Obtain another one for the next request: the server has answered 401."""
        self._credentials.reject(credential)

    def _new_pool(self, certificate: tuple[bytes, bytes] | None) -> "urllib3.PoolManager":
        context = tls_context(**self._tls, certificate=certificate) if self.server.startswith("https") else None
        return pool_manager(self.server, self._proxy, ssl_context=context, server_hostname=self._server_hostname)

    def _note_time(self, date: str | None) -> None:
        if date:
            try:
                from email.utils import parsedate_to_datetime

                self.server_time = int(parsedate_to_datetime(date).timestamp() * SECOND)
            except ValueError:
                return
            self.clock_offset = self.server_time - wall_microseconds()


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
