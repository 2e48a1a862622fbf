"""Objects as a `meta.k8s.io/v1 Table`, as `kubectl get` requests them."""

from collections.abc import Sequence
from functools import cache
from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.clock import Instant
from quorate.kube.errors import bad_request
from quorate.kube.schema import describe
from quorate.simulator.apiserver.columns.custom import custom_printer
from quorate.simulator.apiserver.columns.printer import NAME, Column, Printer, field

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
