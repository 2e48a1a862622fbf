"""gzip for large responses (Kubernetes: apiserver/pkg/endpoints/handlers/responsewriters/writers.go)."""

import asyncio
import struct
import zlib

from quorate.kube.sized_cache import SizedCache

MAX_UNCOMPRESSED = 128 * 1024
"""Bytes. Bodies up to this size are sent uncompressed."""
LEVEL = 1
GZIP = zlib.MAX_WBITS | 16
"""Value of zlib's `wbits` for a gzip header."""
HEADERS = (("Content-Encoding", "gzip"), ("Vary", "Accept-Encoding"))
CACHE_BYTES = 32 << 20

_GZIP_HEADER = zlib.compress(b"", LEVEL, GZIP)[:10]
_LAST_BLOCK = zlib.compress(b"", LEVEL, -zlib.MAX_WBITS)
_DEFLATED: SizedCache[bytes] = SizedCache(CACHE_BYTES)

Content = bytes | tuple[bytes, ...]
"""A body, or its parts. Parts are likely to be in later bodies again."""


def should_compress(content: Content, accept_encoding: str) -> bool:
    size = len(content) if isinstance(content, bytes) else sum(map(len, content))
    return size > MAX_UNCOMPRESSED and any(encoding.strip() == "gzip" for encoding in accept_encoding.split(","))


async def compress(content: Content) -> bytes:
    """Compress in a thread, so that the event loop goes on with other requests."""
    return await asyncio.to_thread(_compress, content)


def _compress(content: Content) -> bytes:
    if isinstance(content, bytes):
        return zlib.compress(content, LEVEL, GZIP)
    checksum = 0
    for part in content:
        checksum = zlib.crc32(part, checksum)
    trailer = struct.pack("<II", checksum, sum(map(len, content)) % (1 << 32))
    return b"".join((_GZIP_HEADER, *map(_deflate, content), _LAST_BLOCK, trailer))


def _deflate(part: bytes) -> bytes:
    """Return blocks that refer to nothing before them and end with a whole byte, so that they can be joined (as pigz does)."""
    blocks = _DEFLATED.get(part)
    if blocks is None:
        compressor = zlib.compressobj(LEVEL, zlib.DEFLATED, -zlib.MAX_WBITS)
        blocks = compressor.compress(part) + compressor.flush(zlib.Z_SYNC_FLUSH)
        _DEFLATED.put(part, blocks, len(part) + len(blocks))
    return blocks
