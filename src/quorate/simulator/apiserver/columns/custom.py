"""Columns of custom resources: additionalPrinterColumns, or name and age."""

from collections.abc import Sequence
from functools import partial
from typing import Any

import orjson

from quorate.kube import Obj
from quorate.kube.times import human_duration, parse_time
from quorate.simulator.apiserver.columns.jsonpath import first
from quorate.simulator.apiserver.columns.printer import AGE, NAME, Column, Printer, Row

_AGE = {"name": "Age", "type": "date", "jsonPath": ".metadata.creationTimestamp", "description": AGE.description}


def custom_printer(columns: Sequence[Obj]) -> Printer:
    return Printer(NAME, *map(_column, columns or [_AGE]))


def _column(column: Obj) -> Column:
    path, type = column["jsonPath"], column["type"]
    description = column.get("description") or f"Custom resource definition column (in JSONPath format): {path}"
    cell = partial(_cell, path, type)
    return Column(column["name"], description, cell, type, bool(column.get("priority")), column.get("format", ""))


def _cell(path: str, type: str, row: Row) -> Any:
    """Return the value; None if its type is not the column's. A string column accepts any value."""
    value = first(path, row.obj)
    match type, value:
        case ("string", str()) | ("boolean", bool()) | (_, None):
            return value
        case "string", _:
            return orjson.dumps(value).decode()
        case "integer" | "number", int() | float() if not isinstance(value, bool):
            return int(value) if type == "integer" else value
        case "date", str():
            try:
                return human_duration(row.now - parse_time(value))
            except ValueError:
                return "<invalid>"
    return None
