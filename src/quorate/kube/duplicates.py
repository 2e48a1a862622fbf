"""Duplicate keys in request bodies, as strict field validation reports them.

Parsers silently keep the last value, so these functions parse the body again. Only fieldValidation Strict and Warn need them.
"""

import json
from collections.abc import Iterator
from typing import Any


def json_duplicates(raw: bytes) -> tuple[str, ...]:
    """Errors in document order: 'duplicate field "data.a"'. () if the body is not JSON."""
    if not _has_duplicates(raw):
        return ()
    tree = json.loads(raw, object_pairs_hook=_Pairs)
    return tuple(f'duplicate field "{path}"' for path in _repeated(tree, ""))


def yaml_duplicates(raw: bytes) -> tuple[str, ...]:
    """One error that lists all duplicates with their lines; () if there are none."""
    from quorate.kube import go_yaml

    try:
        duplicates = go_yaml.load_document(raw).duplicates
    except go_yaml.YamlError:
        return ()
    lines = [f'  line {line}: key "{key}" already set in map' for line, key in duplicates]
    return ("\n".join(["yaml: unmarshal errors:", *lines]),) if lines else ()


class _Pairs(list[tuple[str, Any]]):
    """A JSON object as a list of pairs, which keeps duplicate keys."""


def _has_duplicates(raw: bytes) -> bool:
    found = False

    def check(pairs: list[tuple[str, Any]]) -> None:
        nonlocal found
        found = found or len({key for key, _ in pairs}) != len(pairs)

    try:
        json.loads(raw, object_pairs_hook=check)
    except ValueError:
        return False
    return found


def _repeated(value: Any, path: str) -> Iterator[str]:
    if isinstance(value, _Pairs):
        seen: set[str] = set()
        for key, item in value:
            at = f"{path}.{key}" if path else key
            if key in seen:
                yield at
            seen.add(key)
            yield from _repeated(item, at)
    elif isinstance(value, list):
        for i, item in enumerate(value):
            yield from _repeated(item, f"{path}[{i}]")
