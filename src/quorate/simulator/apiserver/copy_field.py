"""Copies one field between objects."""

from quorate.kube import Obj


def copy_field(into: Obj, field: str, source: Obj) -> None:
    """Make a field of an object under construction the same as in `source`, or missing as there."""
    into.pop(field, None)
    if field in source:
        into[field] = source[field]
