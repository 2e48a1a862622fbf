"""What all blocking HTTP clients share: connection pools, proxies, and the reason why a request got no response.

urllib3 and ssl are imported when they are used: most commands that may make requests read files.
"""

import ipaddress
import logging
import os
import time
from typing import TYPE_CHECKING, Any
from urllib.parse import unquote, urlsplit

import orjson

from quorate.version import __version__

if TYPE_CHECKING:
    import socket

    import urllib3

log = logging.getLogger(__name__)

KEPT_CONNECTIONS = 32
"""Idle connections that are kept: a reflector has one for each resource."""
USER_AGENT = f"quorate/{__version__}"


class NoResponseError(Exception):
    """The server does not respond, or not in time."""


def pool_manager(server: str, proxy: str = "", **options: Any) -> "urllib3.PoolManager":
    """Create the connection pool for a server. `proxy` "" takes that of the environment."""
    import urllib3

    options = {"maxsize": KEPT_CONNECTIONS, **{k: v for k, v in options.items() if v is not None}}
    proxy = proxy or proxy_from_environment(server)
    if not proxy:
        return urllib3.PoolManager(**options)
    if proxy.startswith("socks5"):
        from urllib3.contrib.socks import SOCKSProxyManager

        # The proxy resolves the server's name, as in Go.
        return SOCKSProxyManager(proxy.replace("socks5://", "socks5h://", 1), **options)
    user = urllib3.util.parse_url(proxy).auth
    headers = urllib3.make_headers(proxy_basic_auth=unquote(user)) if user else None
    return urllib3.ProxyManager(proxy, proxy_headers=headers, **options)


def open_socket(server: str, proxy: str, timeout: float) -> "socket.socket":
    """Open a TCP connection to the host of a URL. `proxy` "" takes that of the environment. Raises OSError."""
    import socket

    import socks

    url = urlsplit(server)
    address = url.hostname, url.port or (443 if url.scheme == "https" else 80)
    if not (proxy := proxy or proxy_from_environment(server)):
        return socket.create_connection(address, timeout)
    via = urlsplit(proxy)
    if via.scheme == "https":
        raise OSError("streams cannot pass an https:// proxy: use http:// or socks5://")
    kind = socks.SOCKS5 if via.scheme.startswith("socks5") else socks.HTTP
    login = (unquote(part) if part else None for part in (via.username, via.password))
    opened: socket.socket = socks.create_connection(
        address, timeout, None, kind, via.hostname, via.port or (80 if kind == socks.HTTP else 1080), True, *login
    )
    return opened


def request(pool: "urllib3.PoolManager", method: str, url: str, **options: Any) -> "urllib3.BaseHTTPResponse":
    """Send one request, without retries or redirects. `options` are urllib3's.

    Raises NoResponseError, whose message never contains the URL, which may be a secret. The log has only its host.
    """
    import urllib3

    headers = {"User-Agent": USER_AGENT, **options.pop("headers", {})}
    host = url.partition("://")[2].partition("/")[0].partition("?")[0].rpartition("@")[2]
    started = time.monotonic()
    try:
        response = pool.request(method, url, headers=headers, retries=False, redirect=False, **options)
    except (urllib3.exceptions.HTTPError, OSError) as error:
        log.debug("%s to %s -> %s in %.3f s", method, host, failure_reason(error), time.monotonic() - started)
        raise NoResponseError(failure_reason(error)) from None
    log.debug("%s to %s -> %d in %.3f s", method, host, response.status, time.monotonic() - started)
    return response


def json_of(response: "urllib3.BaseHTTPResponse") -> Any:
    """Return None if the body is not JSON."""
    try:
        return orjson.loads(response.data)
    except orjson.JSONDecodeError:
        return None


def failure_reason(error: BaseException) -> str:
    """Name the innermost error of a connection: the texts of urllib3 contain the URL."""
    import ssl

    cause: BaseException | None = error
    while cause is not None:
        if isinstance(cause, ssl.SSLCertVerificationError):
            return f"its certificate is not trusted ({cause.verify_message}); SSL_CERT_FILE can name another authority"
        if isinstance(cause, ssl.SSLError):
            return f"TLS fails ({cause.reason})"
        if isinstance(cause, TimeoutError):
            return "timed out"
        if isinstance(cause, OSError) and cause.strerror:
            return cause.strerror.lower()
        cause = cause.__cause__ or cause.__context__
    return f"the connection failed ({type(error).__name__})"


def proxy_from_environment(server: str) -> str:
    """Return the proxy that HTTPS_PROXY, HTTP_PROXY and NO_PROXY set, "" for none. The rules are Go's (x/net/http/httpproxy)."""
    address = urlsplit(server)
    host, port = (address.hostname or "").rstrip("."), address.port or (443 if address.scheme == "https" else 80)
    proxy = _variable(f"{address.scheme.upper()}_PROXY")
    if not proxy or is_loopback(host) or _is_excluded(host, port):
        return ""
    return proxy if "://" in proxy else f"http://{proxy}"


def _variable(name: str) -> str:
    return os.environ.get(name) or os.environ.get(name.lower()) or ""


def is_loopback(host: str) -> bool:
    ip = _ip(host)
    return host == "localhost" or (ip is not None and ip.is_loopback)


def _is_excluded(host: str, port: int) -> bool:
    """Whether NO_PROXY names the host: "*", an address, a network, or a domain, which includes its subdomains."""
    ip = _ip(host)
    for word in _variable("NO_PROXY").lower().replace(",", " ").split():
        if word == "*":
            return True
        if ip is not None and "/" in word:
            try:
                if ip in ipaddress.ip_network(word, strict=False):
                    return True
            except ValueError:
                continue
        name, colon, only_port = word.rpartition(":")
        if colon and only_port.isdigit() and _ip(word) is None:
            if int(only_port) != port:
                continue
            word = name.strip("[]")
        if ip is not None:
            if ip == _ip(word):
                return True
        elif host == word or host.endswith("." + word.removeprefix("*").removeprefix(".")):
            return True
    return False


def _ip(host: str) -> ipaddress.IPv4Address | ipaddress.IPv6Address | None:
    try:
        return ipaddress.ip_address(host)
    except ValueError:
        return None
