"""32-bit FNV hashes in names and labels, without vowels, so that they form no words (Kubernetes: apimachinery/pkg/util/rand)."""

from functools import lru_cache

import orjson

from quorate.kube import Obj
from quorate.kube.identity_cache import IdentityCache
from quorate.kube.json_bytes import trimmed

_SAFE = "bcdfghjklmnpqrstvwxz2456789"
_START, _PRIME = 2166136261, 16777619
_HASHES: IdentityCache[tuple[int | None, str]] = IdentityCache(512)


def fnv1(raw: bytes) -> int:
    """Return the FNV-1 hash, used in names of ControllerRevisions."""
    hash_value = _START
    for byte in raw:
        hash_value = (hash_value * _PRIME & 0xFFFFFFFF) ^ byte
    return hash_value


def fnv1a(raw: bytes) -> int:
    """Return the FNV-1a hash, used for pod-template-hash."""
    hash_value = _START
    for byte in raw:
        hash_value = (hash_value ^ byte) * _PRIME & 0xFFFFFFFF
    return hash_value


def safe_encode(number: int) -> str:
    """Encode the decimal digits in safe characters, e.g. "776999688b" (SafeEncodeString)."""
    return "".join(_SAFE[ord(digit) % len(_SAFE)] for digit in str(number))


def template_hash(template: Obj, collisions: int | None) -> str:
    """Return the pod-template-hash. It differs from Kubernetes', which hashes Go's dump of the struct."""
    known = _HASHES.get(template)
    if known is None or known[0] != collisions:
        raw = trimmed(orjson.dumps(template, option=orjson.OPT_SORT_KEYS))
        raw += b"" if collisions is None else str(collisions).encode()
        known = _HASHES.put(template, (collisions, _template_hash(raw)))
    return known[1]


@lru_cache(maxsize=4096)
def _template_hash(raw: bytes) -> str:
    return safe_encode(fnv1a(raw))
