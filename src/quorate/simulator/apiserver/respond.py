"""Writes responses in the negotiated form: the object, a Table or its metadata, as JSON or YAML.

The store serializes each committed object once. Lists join those bytes.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any

import orjson

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.clock import Instant
from quorate.kube.errors import StatusError, bad_request
from quorate.kube.schema import describe
from quorate.simulator.apiserver.columns.custom import custom_printer
from quorate.simulator.apiserver.columns.printer import NAME, Column, Printer, field
from quorate.simulator.apiserver.conversion import is_converted, to_served
from quorate.simulator.apiserver.decoding import go_name
from quorate.simulator.apiserver.http import HttpResponse, retry_after, warning_headers
from quorate.simulator.apiserver.listing import ListResult
from quorate.simulator.apiserver.negotiate import JSON, YAML, MediaTypeOptions, negotiate_error_media_type
from quorate.simulator.apiserver.server import ApiServer
from quorate.simulator.apiserver.strategies.registry import strategy_of
from quorate.simulator.apiserver.watching import encode_event

# Objects as a `meta.k8s.io/v1 Table`, as `kubectl get` requests them.

INCLUDES = ("Metadata", "Object", "None")


def table(
    resource: APIResource,
    objects: Sequence[Obj],
    now: Instant,
    include: str = "Metadata",
    *,
    version: str = "v1",
    columns: Sequence[Obj] | None = None,
) -> Obj:
    """Return a Table without list metadata. Raises StatusError (400) for an invalid `include`.

    include   how much of the object each row has: "Metadata", "Object" or "None"
    version   of meta.k8s.io: v1 or v1beta1
    columns   the additionalPrinterColumns of a custom resource
    """
    check_include(include)
    api = f"meta.k8s.io/{version}"
    printer = printer_of(resource, columns)
    return {
        "kind": "Table",
        "apiVersion": api,
        "metadata": {},
        "columnDefinitions": [_definition(column) for column in printer.columns],
        "rows": [row(printer, obj, printer.cells(obj, now), include, api) for obj in objects],
    }


def check_include(include: str) -> None:
    """Raise StatusError (400) for an invalid includeObject."""
    if include and include not in INCLUDES:
        message = f"includeObject: Invalid value: \"{include}\": must be 'Metadata', 'Object', 'None', or empty"
        raise bad_request(f"Unable to convert to Table as requested: {message}")


def printer_of(resource: APIResource, columns: Sequence[Obj] | None = None) -> Printer:
    """Return the printer of a kind. The default one has the name and creation time."""
    if not resource.type:
        return custom_printer(columns or ())
    return _printers().get(resource.group_resource, DEFAULT_PRINTER)


def row(printer: Printer, obj: Obj, cells: list[Any], include: str, api: str) -> Obj:
    """Return the row of an object with these cells. `api` is the Table's apiVersion."""
    found: Obj = {"cells": cells}
    conditions = printer.conditions(obj) if printer.conditions else None
    if conditions:
        found["conditions"] = conditions
    match include:
        case "Object":
            found["object"] = obj
        case "None":
            found["object"] = None
        case _:
            found["object"] = {"kind": "PartialObjectMetadata", "apiVersion": api, "metadata": obj["metadata"]}
    return found


def _definition(column: Column) -> Obj:
    description = describe(column.description[1:]) if column.description.startswith("@") else column.description
    return {
        "name": column.name,
        "type": column.type,
        "format": column.format,
        "description": description,
        "priority": int(column.wide),
    }


_CREATED_AT = field("metadata.creationTimestamp", lambda time: time)
DEFAULT_PRINTER = Printer(NAME, Column("Created At", "@ObjectMeta.creationTimestamp", _CREATED_AT, "date"))


@cache
def _printers() -> dict[str, Printer]:
    """Return the printers by resource. Their modules are imported for the first table."""
    from quorate.simulator.apiserver.columns import access, cluster, pods, services, storage, workloads

    modules = (access, cluster, pods, services, storage, workloads)
    return {resource: printer for module in modules for resource, printer in module.PRINTERS.items()}


# Responses.

Headers = tuple[tuple[str, str], ...]


def write_object(
    server: ApiServer,
    resource: APIResource,
    obj: Obj,
    media_type: MediaTypeOptions,
    code: int,
    query: dict[str, str],
    warnings: tuple[str, ...] = (),
) -> HttpResponse:
    """Return the response with a stored object or a Status."""
    headers = warning_headers(warnings) if warnings else ()
    if obj.get("kind") == "Status" and "status" in obj:
        return encode(code, orjson.dumps(obj), media_type, headers)
    if media_type.shape:
        return encode(code, orjson.dumps(_shaped_one(server, resource, obj, media_type, query)), media_type, headers)
    return encode(code, object_json(server, resource, obj), media_type, headers)


def check_single_object(resource: APIResource, media_type: MediaTypeOptions, query: dict[str, str]) -> None:
    """Raise StatusError (400, 406) if a single object cannot be returned in this form. Runs before a write."""
    if media_type.shape == "PartialObjectMetadataList":
        message = (
            f"you requested PartialObjectMetadataList, but the requested object is not a list (*{go_name(resource)})"
        )
        raise StatusError("NotAcceptable", message)
    if media_type.shape == "Table":
        check_include(query.get("includeObject", ""))


def object_json(server: ApiServer, resource: APIResource, obj: Obj) -> bytes:
    """Return the JSON of a stored object at the version of this kind."""
    if is_converted(resource):
        return orjson.dumps(to_served(resource, obj))
    if resource.custom is not None:
        obj = strategy_of(resource).from_storage(resource, obj)
    return server.store.json(resource.group_resource, obj)


def write_other(code: int, obj: Any, media_type: MediaTypeOptions, warnings: tuple[str, ...] = ()) -> HttpResponse:
    """Return the response with an object that is not stored: a Scale, a review, a Status."""
    return encode(code, orjson.dumps(obj), media_type, warning_headers(warnings))


def write_error(status: StatusError, headers: dict[str, str], query: dict[str, str]) -> HttpResponse:
    """Return the response for an error: a Status, even if the client requests a Table."""
    response_headers = (*retry_after(status), *warning_headers(status.warnings))
    return encode(
        status.code, orjson.dumps(status.status()), negotiate_error_media_type(headers, query), response_headers
    )


def write_list(
    server: ApiServer, resource: APIResource, result: ListResult, media_type: MediaTypeOptions, query: dict[str, str]
) -> HttpResponse:
    """Return the response with a list. Raises StatusError (406) if the client requests the form of a single object."""
    meta: Obj = {"resourceVersion": str(result.revision)}
    if result.continue_token:
        meta["continue"] = result.continue_token
    if result.remaining is not None:
        meta["remainingItemCount"] = result.remaining
    if not media_type.shape:
        return _write_items(server, resource, result.objects, meta, media_type)
    api = f"meta.k8s.io/{media_type.version}"
    if media_type.shape == "Table":
        body = {**_table(server, resource, result.objects, media_type, query), "metadata": meta}
    elif media_type.shape == "PartialObjectMetadataList":
        items = [_metadata(o, api) for o in result.objects]
        body = {"kind": "PartialObjectMetadataList", "apiVersion": api, "metadata": meta, "items": items}
    else:
        message = f"you requested PartialObjectMetadata, but the requested object is a list (*{go_name(resource)}List)"
        raise StatusError("NotAcceptable", message)
    return encode(200, orjson.dumps(body), media_type)


def _write_items(
    server: ApiServer, resource: APIResource, objects: Sequence[Obj], meta: Obj, media_type: MediaTypeOptions
) -> HttpResponse:
    """As in Kubernetes, items of built-in kinds have no kind and apiVersion."""
    items = [object_json(server, resource, obj) for obj in objects]
    if resource.type:
        typed = orjson.dumps({"kind": resource.kind, "apiVersion": resource.api_version})[:-1] + b","
        items = [b"{" + raw[len(typed) :] if raw.startswith(typed) else raw for raw in items]
    empty = orjson.dumps(
        {"kind": resource.list_name, "apiVersion": resource.api_version, "metadata": meta, "items": []}
    )
    return encode(200, b"".join((empty[:-2], b",".join(items), empty[-2:])), media_type)


def _shaped_one(
    server: ApiServer, resource: APIResource, obj: Obj, media_type: MediaTypeOptions, query: dict[str, str]
) -> Obj:
    if media_type.shape == "Table":
        response = _table(server, resource, [obj], media_type, query)
        return {**response, "metadata": {"resourceVersion": obj["metadata"].get("resourceVersion", "")}}
    return _metadata(obj, f"meta.k8s.io/{media_type.version}")


def _table(
    server: ApiServer,
    resource: APIResource,
    objects: Sequence[Obj],
    media_type: MediaTypeOptions,
    query: dict[str, str],
) -> Obj:
    include = query.get("includeObject", "")
    if include == "Object" and is_converted(resource):
        response = table(resource, objects, server.loop.now(), "None", version=media_type.version)
        rows = [{**row, "object": to_served(resource, o)} for row, o in zip(response["rows"], objects, strict=True)]
        return {**response, "rows": rows}
    columns = None
    if resource.custom is not None:
        columns = resource.custom.columns
        objects = [strategy_of(resource).from_storage(resource, obj) for obj in objects]
    return table(resource, objects, server.loop.now(), include, version=media_type.version, columns=columns)


def _metadata(obj: Obj, api: str) -> Obj:
    return {"kind": "PartialObjectMetadata", "apiVersion": api, "metadata": obj["metadata"]}


def encode(code: int, raw: bytes, media_type: MediaTypeOptions, headers: Headers = ()) -> HttpResponse:
    """Return the response with JSON bytes, converted to YAML or indented if negotiated."""
    if media_type.media == YAML:
        from quorate.kube import go_yaml

        text = go_yaml.dump(orjson.loads(raw), sort_keys=True, width=1_000_000)
        return HttpResponse(code, text.encode(), YAML, headers)
    if media_type.pretty:
        raw = orjson.dumps(orjson.loads(raw), option=orjson.OPT_INDENT_2 | orjson.OPT_APPEND_NEWLINE)
    return HttpResponse(code, raw, JSON, headers)


@dataclass(slots=True)
class EventEncoder:
    """Encodes watch events of converted kinds, or as Tables or metadata. Only the first Table of a stream has columns."""

    server: ApiServer
    resource: APIResource
    media_type: MediaTypeOptions
    query: dict[str, str]
    is_first: bool = True

    def __call__(self, type: str, obj: Obj, raw: bytes) -> bytes:
        if type == "ERROR":
            return encode_event(type, obj, raw)
        if self.resource.custom is not None and not self.media_type.shape:
            response = strategy_of(self.resource).from_storage(self.resource, obj)
            return encode_event(type, obj, raw if response is obj else orjson.dumps(response))
        return encode_event(type, obj, orjson.dumps(self._convert(type, obj)))

    def _convert(self, type: str, obj: Obj) -> Obj:
        api = f"meta.k8s.io/{self.media_type.version}"
        if self.media_type.shape.startswith("Partial"):
            return _metadata(obj, api)
        if not self.media_type.shape:
            return obj if type == "BOOKMARK" else to_served(self.resource, obj)
        if type == "BOOKMARK":
            # A bookmark has no object, so its row has only the resourceVersion.
            response = _table(self.server, self.resource, [], self.media_type, self.query)
            response["rows"] = [{"cells": [], "object": _metadata(obj, api)}]
        else:
            response = _table(self.server, self.resource, [obj], self.media_type, self.query)
        response["metadata"] = {"resourceVersion": obj["metadata"].get("resourceVersion", "")}
        if not self.is_first:
            response["columnDefinitions"] = None
        self.is_first = False
        return response
