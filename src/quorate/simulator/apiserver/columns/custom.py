"""Columns of custom resources: additionalPrinterColumns, or name and age."""

from collections.abc import Sequence
from typing import Any

import orjson

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.times import human_duration, parse_time
from quorate.simulator.apiserver.columns.jsonpath import first
from quorate.simulator.apiserver.columns.printer import AGE, NAME, Cells, Column, Printer, name

_AGE = {"name": "Age", "type": "date", "jsonPath": ".metadata.creationTimestamp", "description": AGE.description}


def custom_printer(columns: Sequence[Obj]) -> Printer:
    shown_columns = list(columns) or [_AGE]

    def cells(obj: Obj, now: Instant) -> Cells:
        return [name(obj), *(_cell(column, obj, now) for column in shown_columns)]

    return Printer((NAME, *(_column(column) for column in shown_columns)), cells)


def _column(column: Obj) -> Column:
    path = column["jsonPath"]
    description = column.get("description") or f"Custom resource definition column (in JSONPath format): {path}"
    return Column(column["name"], column["type"], description, bool(column.get("priority")), column.get("format", ""))


def _cell(column: Obj, obj: Obj, now: Instant) -> Any:
    """Return the value; None if its type is not the column's. A string column accepts any value."""
    value = first(column["jsonPath"], obj)
    if value is None:
        return None
    match column["type"]:
        case "string":
            return value if isinstance(value, str) else orjson.dumps(value).decode()
        case "boolean":
            return value if isinstance(value, bool) else None
        case "integer":
            return int(value) if isinstance(value, int | float) and not isinstance(value, bool) else None
        case "number":
            return value if isinstance(value, int | float) and not isinstance(value, bool) else None
        case "date" if isinstance(value, str):
            try:
                return human_duration(now - parse_time(value))
            except ValueError:
                return "<invalid>"
        case _:
            return None
