"""What the clients of databases, brokers and web servers log when they cannot connect, word for word."""

import re
from collections.abc import Mapping
from typing import NamedTuple
from urllib.parse import urlsplit

from quorate.software.entry import CallFailure
from quorate.software.servers import by_name, usual_ports

_GO: dict[CallFailure, str] = {
    "refused": "dial tcp {address}:{port}: connect: connection refused",
    "unresolved": "dial tcp: lookup {host} on {dns}:53: no such host",
    "timeout": "dial tcp {address}:{port}: i/o timeout",
    "dns-timeout": "dial tcp: lookup {host}: i/o timeout",
}

WORDS: dict[str, dict[CallFailure, str]] = {
    "go": _GO,
    "http": {kind: f'Get "{{url}}": {text}' for kind, text in _GO.items()},
    "java": {
        "refused": "java.net.ConnectException: Connection refused",
        "unresolved": "java.net.UnknownHostException: {host}: Name or service not known",
        "timeout": "java.net.SocketTimeoutException: Connect timed out",
        "dns-timeout": "java.net.UnknownHostException: {host}: Temporary failure in name resolution",
    },
    "node": {
        "refused": "Error: connect ECONNREFUSED {address}:{port}",
        "unresolved": "Error: getaddrinfo ENOTFOUND {host}",
        "timeout": "Error: connect ETIMEDOUT {address}:{port}",
        "dns-timeout": "Error: getaddrinfo EAI_AGAIN {host}",
    },
    "python": {
        "refused": "ConnectionRefusedError: [Errno 111] Connection refused",
        "unresolved": "socket.gaierror: [Errno -2] Name or service not known",
        "timeout": "TimeoutError: [Errno 110] Connection timed out",
        "dns-timeout": "socket.gaierror: [Errno -3] Temporary failure in name resolution",
    },
}
"""By language, or by the scheme of a URL. The clients of databases and brokers have their words in the catalogue."""
WORDS["https"] = WORDS["http"]


def words_of(client: str) -> Mapping[CallFailure, str]:
    """Return the messages of a client; none if it is not known."""
    if client in WORDS or client in ("", "tcp", "udp"):
        return WORDS.get(client, {})
    return by_name()[client].clients.errors if client in by_name() else {}


class Call(NamedTuple):
    """A connection that a container opens. `client` is one that `words_of` knows."""

    url: str
    host: str
    port: int
    client: str
    protocol: str = "TCP"

    def error(self, kind: CallFailure, address: str, dns: str) -> str:
        """Return the client's message. `address` is the one that it has tried, `dns` the one of the DNS server."""
        text = words_of(self.client).get(kind) or _GO[kind]
        values = {"url": self.url, "host": self.host, "port": str(self.port), "address": address, "dns": dns}
        return re.sub(r"\{(\w+)\}", lambda found: values.get(found[1], found[0]), text)


def parse_calls(text: str, client: str = "") -> tuple[Call, ...]:
    """Read "db:5432, redis://cache, http://api.shop/health". What cannot be read is left out."""
    found = (_parse(part.strip(), client) for part in text.split(",") if part.strip())
    return tuple(call for call in found if call is not None)


def _parse(text: str, client: str) -> Call | None:
    url = urlsplit(text if "://" in text else f"tcp://{text}")
    try:
        port = url.port or usual_ports().get(url.scheme)
    except ValueError:
        return None
    if not url.hostname or not port:
        return None
    words = next(filter(words_of, (client, url.scheme)), "go")
    return Call(text, url.hostname, port, words, "UDP" if url.scheme == "udp" else "TCP")
