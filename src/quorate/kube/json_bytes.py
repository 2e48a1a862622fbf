"""JSON that is kept for long: in a cache, or as a key of one."""


def trimmed(json: bytes) -> bytes:
    """Return a copy that takes no more memory than its length. What orjson returns holds on to its whole buffer, 4 kB or more."""
    return memoryview(json).tobytes()
