"""The JSON of the rows of a long Table, in parts as in `list_items`. Ages change, so the cells are made each time and compared."""

from collections.abc import Sequence
from operator import is_
from typing import NamedTuple

import orjson

from quorate.kube.api_resources import APIResource
from quorate.kube.clock import Instant
from quorate.kube.sized_cache import SizedCache
from quorate.simulator.apiserver.columns.printer import Cells, Printer
from quorate.simulator.apiserver.list_items import end_of_part
from quorate.simulator.apiserver.table import row
from quorate.simulator.runtime.plan import Obj

PART_ROWS = 32
"""Rows in a part, on average. kubectl reads pages of 500, whose first and last parts change with each earlier object."""
CACHE_BYTES = 12 << 20


class _Part(NamedTuple):
    """Each version of an object has its own metadata. `is_complete`: the part does not end just because its page does."""

    resource: APIResource
    metadata: list[Obj]
    cells: list[Cells]
    is_complete: bool
    json: bytes


_PARTS: SizedCache[_Part] = SizedCache(CACHE_BYTES)


def rows_parts(resource: APIResource, printer: Printer, objects: Sequence[Obj], now: Instant, api: str) -> list[bytes]:
    """Return the rows of stored objects, each with its metadata, and with commas between them. `api` is the Table's apiVersion."""
    cells_of = printer.cells
    cells, metadata = [cells_of(obj, now) for obj in objects], [obj["metadata"] for obj in objects]
    parts, start = [], 0
    while start < len(objects):
        key = id(resource), id(metadata[start]), start == 0, api
        part = _PARTS.get(key)
        if part is None or not _is_at(part, metadata, cells, start):
            end = end_of_part(objects, start, PART_ROWS)
            rows = [row(printer, objects[at], cells[at], "Metadata", api) for at in range(start, end)]
            json = (b"," if start else b"") + orjson.dumps(rows)[1:-1]
            part = _Part(resource, metadata[start:end], cells[start:end], end < len(objects), json)
            _PARTS.put(key, part, len(json))
        parts.append(part.json)
        start += len(part.cells)
    return parts


def _is_at(part: _Part, metadata: list[Obj], cells: list[Cells], start: int) -> bool:
    """Whether the part that begins at `start` has exactly the rows of this one."""
    end = start + len(part.cells) if part.is_complete else len(cells)
    return part.cells == cells[start:end] and all(map(is_, part.metadata, metadata[start:end]))
