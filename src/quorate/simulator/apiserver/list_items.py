"""The JSON of the items of a list. A long list is made of parts, and only those with changed objects are made again.

A part ends at an object whose name has a certain checksum, so creating or deleting an object leaves the other parts as they are.
"""

from collections.abc import Sequence
from operator import is_
from typing import NamedTuple
from zlib import crc32

import orjson

from quorate.kube.api_resources import APIResource
from quorate.kube.json_bytes import trimmed
from quorate.kube.sized_cache import SizedCache
from quorate.simulator.apiserver.conversion import is_converted, to_served
from quorate.simulator.apiserver.store.store import Store
from quorate.simulator.apiserver.strategies.registry import strategy_of
from quorate.simulator.runtime.plan import Obj

PART_OBJECTS = 128
"""Objects in a part, on average."""
CACHE_BYTES = 24 << 20
"""Of JSON. An entry also keeps its objects alive after they are replaced, and they take several times as much."""


class _Part(NamedTuple):
    """`json` begins with a comma, except in the first part. The resource and the objects are kept because their ids are the key."""

    resource: APIResource
    objects: Sequence[Obj]
    json: bytes


_PARTS: SizedCache[_Part] = SizedCache(CACHE_BYTES)
_METADATA: SizedCache[tuple[Obj, orjson.Fragment]] = SizedCache(CACHE_BYTES // 2)


def items_json(store: Store, resource: APIResource, objects: Sequence[Obj]) -> bytes:
    """Return stored objects with commas between them. As in Kubernetes, items of built-in kinds have no kind and apiVersion."""
    if is_converted(resource):
        raws = [orjson.dumps(to_served(resource, obj)) for obj in objects]
    else:
        json, name, from_storage = store.json, resource.group_resource, strategy_of(resource).from_storage
        served = objects if resource.custom is None else [from_storage(resource, obj) for obj in objects]
        raws = [json(name, obj) for obj in served]
    if resource.type:
        typed = orjson.dumps({"kind": resource.kind, "apiVersion": resource.api_version})[:-1] + b","
        skip = len(typed)
        raws = [b"{" + raw[skip:] if raw.startswith(typed) else raw for raw in raws]
    return b",".join(raws)


def items_parts(store: Store, resource: APIResource, objects: Sequence[Obj]) -> list[bytes]:
    """Return `items_json` in parts."""
    parts, start = [], 0
    while start < len(objects):
        key = id(resource), id(objects[start]), start == 0
        part = _PARTS.get(key)
        if part is None or not _is_at(part, objects, start):
            members = objects[start : end_of_part(objects, start, PART_OBJECTS)]
            json = (b"," if start else b"") + items_json(store, resource, members)
            part = _PARTS.put(key, _Part(resource, members, json), len(json))
        parts.append(part.json)
        start += len(part.objects)
    return parts


def metadata_json(metadata: Obj) -> orjson.Fragment:
    """Return the metadata of a stored object as JSON."""
    known = _METADATA.get(id(metadata))
    if known is None:
        raw = trimmed(orjson.dumps(metadata))
        known = _METADATA.put(id(metadata), (metadata, orjson.Fragment(raw)), len(raw))
    return known[1]


def _is_at(part: _Part, objects: Sequence[Obj], start: int) -> bool:
    """Whether the part that begins at `start` has exactly the objects of this one."""
    end = start + len(part.objects)
    if end > len(objects) or not all(map(is_, part.objects, objects[start:end])):
        return False
    return end_of_part(objects, end - 1, PART_OBJECTS) == end


def end_of_part(objects: Sequence[Obj], start: int, average: int) -> int:
    """Return the index behind the part that begins at `start`, for parts of `average` objects."""
    for at in range(start, len(objects)):
        if not crc32(objects[at]["metadata"]["name"].encode()) % average:
            return at + 1
    return len(objects)
