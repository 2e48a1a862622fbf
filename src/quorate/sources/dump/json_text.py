"""Parses the JSON of dumps as orjson does. To import that takes longer than to parse a small dump without it."""

import json
import sys
from contextlib import suppress
from typing import Any, NoReturn

SMALL_BYTES = 1 << 20
"""From so many bytes on, all documents together, orjson has made up for its import."""


def _refuse(text: str) -> NoReturn:
    raise ValueError(text)


def _integer(text: str) -> int:
    return _refuse(text) if len(text) > 18 or text == "-0" else int(text)  # orjson makes floats of some


_DECODER = json.JSONDecoder(parse_float=_refuse, parse_int=_integer, parse_constant=_refuse)
_parsed_bytes = 0


def loads(data: bytes) -> Any:
    """Raises json.JSONDecodeError."""
    global _parsed_bytes
    if "orjson" not in sys.modules and _parsed_bytes + len(data) <= SMALL_BYTES:
        _parsed_bytes += len(data)
        with suppress(ValueError, RecursionError):
            return loads_plain(data)
    import orjson

    return orjson.loads(data)


def loads_plain(data: bytes) -> Any:
    """Raises ValueError or RecursionError, also for all that orjson may read differently: other numbers, surrogates."""
    if b"\\ud" in data or b"\\uD" in data:
        raise ValueError("a surrogate")
    return _DECODER.decode(data.decode())
