"""What the clients of databases, brokers and web servers log when they cannot connect, word for word."""

from dataclasses import dataclass
from typing import Literal
from urllib.parse import urlsplit

CallFailure = Literal["refused", "unresolved", "timeout", "dns-timeout"]
"""Nothing listens there; the name does not exist; no answer; no answer of the DNS server."""

_NODE = {
    "refused": "Error: connect ECONNREFUSED {address}:{port}",
    "unresolved": "Error: getaddrinfo ENOTFOUND {host}",
    "timeout": "Error: connect ETIMEDOUT {address}:{port}",
    "dns-timeout": "Error: getaddrinfo EAI_AGAIN {host}",
}
_LIBC = {
    "refused": "Connection refused",
    "unresolved": "Name or service not known",
    "timeout": "Connection timed out",
    "dns-timeout": "Temporary failure in name resolution",
}
_GO = {
    "refused": "dial tcp {address}:{port}: connect: connection refused",
    "unresolved": "dial tcp: lookup {host} on {dns}:53: no such host",
    "timeout": "dial tcp {address}:{port}: i/o timeout",
    "dns-timeout": "dial tcp: lookup {host}: i/o timeout",
}
_POSTGRES = 'connection to server at "{host}" ({address}), port {port} failed: '
_POSTGRES_NAME = 'could not translate host name "{host}" to address: '
_KAFKA = (
    "[AdminClient clientId=adminclient-1] Connection to node -1 ({host}/{address}:{port}) could not be established. "
    "Node may not be available."
)
_KAFKA_NAME = "Couldn't resolve server {host}:{port} from bootstrap.servers as DNS resolution failed for {host}"

WORDS: dict[str, dict[str, str]] = {
    "go": _GO,
    "http": {kind: f'Get "{{url}}": {text}' for kind, text in _GO.items()},
    "java": {
        "refused": "java.net.ConnectException: Connection refused",
        "unresolved": "java.net.UnknownHostException: {host}: Name or service not known",
        "timeout": "java.net.SocketTimeoutException: Connect timed out",
        "dns-timeout": "java.net.UnknownHostException: {host}: Temporary failure in name resolution",
    },
    "node": _NODE,
    "python": {
        "refused": "ConnectionRefusedError: [Errno 111] Connection refused",
        "unresolved": "socket.gaierror: [Errno -2] Name or service not known",
        "timeout": "TimeoutError: [Errno 110] Connection timed out",
        "dns-timeout": "socket.gaierror: [Errno -3] Temporary failure in name resolution",
    },
    "postgresql": {
        kind: (_POSTGRES if kind in ("refused", "timeout") else _POSTGRES_NAME) + text for kind, text in _LIBC.items()
    },
    "mysql": {
        "refused": "ERROR 2003 (HY000): Can't connect to MySQL server on '{host}:{port}' (111)",
        "unresolved": "ERROR 2005 (HY000): Unknown MySQL server host '{host}' (-2)",
        "timeout": "ERROR 2003 (HY000): Can't connect to MySQL server on '{host}:{port}' (110)",
        "dns-timeout": "ERROR 2005 (HY000): Unknown MySQL server host '{host}' (-3)",
    },
    "redis": {kind: f"Could not connect to Redis at {{host}}:{{port}}: {text}" for kind, text in _LIBC.items()},
    "mongodb": {kind: text.replace("Error:", "MongoServerSelectionError:") for kind, text in _NODE.items()},
    "amqp": _NODE,
    "kafka": {"refused": _KAFKA, "unresolved": _KAFKA_NAME, "timeout": _KAFKA, "dns-timeout": _KAFKA_NAME},
}
"""By client: the scheme of the URL, or a language."""
PORTS = {
    "http": 80,
    "https": 443,
    "postgresql": 5432,
    "mysql": 3306,
    "redis": 6379,
    "mongodb": 27017,
    "amqp": 5672,
    "kafka": 9092,
}
_ALIASES = {"postgres": "postgresql", "https": "http", "rediss": "redis", "amqps": "amqp", "tcp": "go", "udp": "go"}


@dataclass(frozen=True, slots=True)
class Call:
    """A connection that a container opens. `client` is a key of WORDS."""

    url: str
    host: str
    port: int
    client: str
    protocol: str = "TCP"

    def error(self, kind: CallFailure, address: str, dns: str) -> str:
        """Return the client's message. `address` is the one that it has tried, `dns` the one of the DNS server."""
        text = WORDS[self.client][kind]
        return text.format(url=self.url, host=self.host, port=self.port, address=address, dns=dns)


def parse_calls(text: str, client: str = "") -> tuple[Call, ...]:
    """Read "db:5432, redis://cache, http://api.shop/health". What cannot be read is left out."""
    found = (_parse(part.strip(), client) for part in text.split(",") if part.strip())
    return tuple(call for call in found if call is not None)


def _parse(text: str, client: str) -> Call | None:
    url = urlsplit(text if "://" in text else f"tcp://{text}")
    scheme = _ALIASES.get(url.scheme, url.scheme)
    try:
        port = url.port or PORTS.get(url.scheme) or PORTS.get(scheme)
    except ValueError:
        return None
    if not url.hostname or not port:
        return None
    words = client if client in WORDS else scheme if scheme in WORDS else "go"
    return Call(text, url.hostname, port, words, "UDP" if url.scheme == "udp" else "TCP")
