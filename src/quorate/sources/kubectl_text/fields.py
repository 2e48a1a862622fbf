"""Values of a description: counts, and fields that may be empty."""

from typing import Any

from quorate.kube.lazy_regex import lazy_regex

Obj = dict[str, Any]
_NUMBER = lazy_regex(r"\d+")


def counts(text: str) -> list[int]:
    """Return all numbers of a text."""
    return [int(n) for n in _NUMBER.findall(text)]


def number(text: str) -> int | None:
    """Return the number that a text begins with; None if there is none."""
    found = _NUMBER.match(text)
    return int(found[0]) if found is not None else None


def given(**fields: Any) -> Obj:
    """Return the fields that have a value."""
    return {name: value for name, value in fields.items() if value not in (None, "", [], {})}
