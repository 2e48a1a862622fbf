"""The published schema. conftest.py checks what commands print against it."""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import fastjsonschema
import pytest

import quorate
from quorate.report.formats import error_formats
from quorate.report.schema import kinds, schema


def undescribed(part: Any, path: str) -> Iterator[str]:
    if isinstance(part, dict):
        for name, field in part.get("properties", {}).items():
            yield from [f"{path}.{name}"] if "description" not in field and "anyOf" not in field else ()
            yield from undescribed(field, f"{path}.{name}")
        yield from undescribed(part.get("items"), path)
        yield from (f"{path}: unquoted comma before {key!r}" for key, value in part.items() if value is None)


def test_every_field_is_described() -> None:
    assert not [path for name, part in schema()["definitions"].items() for path in undescribed(part, name)]


def test_it_has_no_kind_that_the_code_lacks() -> None:
    code = "".join(file.read_text() for file in Path(quorate.__file__).parent.rglob("*.py"))
    assert set(kinds()) <= set(re.findall(r'"([A-Z]\w+)"', code))


def test_it_allows_new_fields_but_no_other_kind_or_missing_field() -> None:
    validate, error = fastjsonschema.compile(schema("Error", "FixReport")), error_formats("no").envelope()
    validate(error | {"later": 1})
    for wrong in ({}, error | {"kind": "Report"}, error | {"kind": "FixReport"}, error | {"message": 1}):
        with pytest.raises(fastjsonschema.JsonSchemaException):
            validate(wrong)
