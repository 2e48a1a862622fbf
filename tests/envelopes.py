"""Checks the output of `-o json` against the published schema. conftest.py applies it to all that tests render."""

from functools import cache
from typing import Any

import orjson
import pytest

from quorate.report.data import json_bytes
from quorate.report.schema import kinds, schema


@cache
def _validator(kind: str) -> Any:
    import fastjsonschema

    if kind not in kinds():
        pytest.fail(f"report/schemas/{kind}.yaml is missing")
    return fastjsonschema.compile(schema(kind, strict=True))


def validated(envelope: Any) -> Any:
    """Return the envelope. Fail the test if it lacks a field of its schema, or has one that is not described."""
    try:
        _validator(envelope["kind"])(orjson.loads(json_bytes(envelope)))
    except ValueError as error:
        pytest.fail(f"{envelope['kind']} does not match report/schemas: {error}")
    return envelope
