"""Requests that arrive whole and alone, as most do. A client repeats its headers, so httptools parses them only once.

Whatever is unusual or invalid is left to the parser of the connection.
"""

import re
from functools import lru_cache

import httptools

MAX_HEAD_BYTES = 8192
MAX_HEADERS = 32
"""Bytes of the request line with its headers, and their number. These bound the cache."""
_LINE = re.compile(rb"(GET|POST|PUT|PATCH|DELETE) (/[-\w/.:]*)(?:\?([-\w/.:%&=+,]*))? HTTP/1\.1\r\n")
_UNUSUAL = frozenset({"expect", "transfer-encoding", "upgrade"})
_COMMON_HEADERS = {
    name.encode(): name.lower()
    for name in ("Host", "User-Agent", "Authorization", "Accept", "Accept-Encoding", "Content-Type", "Content-Length")
}

SimpleRequest = tuple[str, str, bytes, dict[str, str], bytes]
"""Method, path, query, headers and body. Requests share their headers, so they must not be changed."""


def parse_simple(data: bytes) -> SimpleRequest | None:
    """Return the request if `data` is exactly one, which keeps the connection alive and has no escapes in its path."""
    line, end = _LINE.match(data), data.find(b"\r\n\r\n", 0, MAX_HEAD_BYTES) + 4
    if line is None or end < 4:
        return None
    method, path, query = line.groups(b"")
    head = _parse_head(method, data[line.end() : end])
    if head is None or len(data) - end != head.body_bytes:
        return None
    return head.method, path.decode(), query, head.headers, data[end:]


def add_header(headers: dict[str, str], raw: bytes, value: bytes) -> None:
    """The first of repeated headers counts (as in Go), but impersonation headers get a line for each value."""
    name = _COMMON_HEADERS.get(raw) or raw.decode("latin-1").lower()
    if name not in headers:
        headers[name] = value.decode("latin-1")
    elif name.startswith("impersonate-"):
        headers[name] = f"{headers[name]}\n{value.decode('latin-1')}"


class _Head:
    """What httptools finds in the head of a request."""

    __slots__ = ("body_bytes", "headers", "method")

    def __init__(self, method: str) -> None:
        self.method, self.body_bytes = method, 0
        self.headers: dict[str, str] = {}

    def on_header(self, raw: bytes, value: bytes) -> None:
        add_header(self.headers, raw, value)


@lru_cache(maxsize=256)
def _parse_head(method: bytes, block: bytes) -> _Head | None:
    """Parse the lines of the headers with the empty one after them. Return None if they are not those of a simple request."""
    head = _Head(method.decode())
    parser = httptools.HttpRequestParser(head)
    try:
        parser.feed_data(b"%b / HTTP/1.1\r\n%b" % (method, block))
    except (httptools.HttpParserError, httptools.HttpParserUpgrade):
        return None
    length = head.headers.get("content-length", "0")
    # With a bare line feed, the headers might end elsewhere. "close" may be in Connection or Proxy-Connection.
    if not block.count(b"\n") == block.count(b"\r") == block.count(b"\r\n") or b"close" in block.lower():
        return None
    if len(head.headers) > MAX_HEADERS or not _UNUSUAL.isdisjoint(head.headers):
        return None
    if not length.isdecimal() or len(length) > 6:  # the connection enforces its limit for bodies
        return None
    head.body_bytes = int(length)
    return head
