"""The proxy that HTTPS_PROXY, HTTP_PROXY and NO_PROXY set for a server. The rules are Go's (x/net/http/httpproxy)."""

import ipaddress
import os
from urllib.parse import urlsplit


def proxy_from_environment(server: str) -> str:
    """Return the URL of the proxy, "" for none."""
    address = urlsplit(server)
    host, port = (address.hostname or "").rstrip("."), address.port or (443 if address.scheme == "https" else 80)
    proxy = _variable(f"{address.scheme.upper()}_PROXY")
    if not proxy or _is_loopback(host) or _is_excluded(host, port):
        return ""
    return proxy if "://" in proxy else f"http://{proxy}"


def _variable(name: str) -> str:
    return os.environ.get(name) or os.environ.get(name.lower()) or ""


def _is_loopback(host: str) -> bool:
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
