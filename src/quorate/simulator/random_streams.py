"""Seeded random numbers. Each purpose draws from its own stream, so a new use never shifts the others."""

import hashlib
import random

ALPHANUMERIC = "bcdfghjklmnpqrstvwxz2456789"
"""The characters of generated names. Kubernetes leaves out vowels and similar characters, so that no words appear."""

_UUID_RANDOM = (1 << 128) - 1 & ~(0xF << 76 | 0x3 << 62)
_UUID_VERSION = 4 << 76 | 2 << 62
"""The bits of a UUID that are random, and the others: its version and variant."""


class RandomStreams:
    """Named streams of random numbers, all derived from one seed."""

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self._streams: dict[str, random.Random] = {}

    def restart(self) -> "RandomStreams":
        """Return new streams of the same seed, at their beginning."""
        return RandomStreams(self.seed)

    def stream(self, name: str) -> random.Random:
        """Return the stream of this name. The same seed and name give the same numbers in every process."""
        found = self._streams.get(name)
        if found is None:
            digest = hashlib.sha256(f"{self.seed}:{name}".encode()).digest()
            found = self._streams[name] = random.Random(int.from_bytes(digest[:16], "big"))
        return found

    def uid(self, stream: str = "uid") -> str:
        """Draw a version-4 UUID from this stream."""
        source = self._streams.get(stream) or self.stream(stream)
        text = (source.getrandbits(128) & _UUID_RANDOM | _UUID_VERSION).to_bytes(16, "big").hex()
        return f"{text[:8]}-{text[8:12]}-{text[12:16]}-{text[16:20]}-{text[20:]}"

    def suffix(self, length: int = 5) -> str:
        """Draw a suffix as generateName appends it."""
        return "".join(self.stream("suffix").choices(ALPHANUMERIC, k=length))
