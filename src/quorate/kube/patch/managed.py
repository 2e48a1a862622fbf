"""metadata.managedFields: which manager owns which fields. Every write updates it.

(Kubernetes: apimachinery/pkg/util/managedfields, structured-merge-diff/merge.)
"""

import operator
from copy import deepcopy
from functools import lru_cache
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.patch import fieldset as sets
from quorate.kube.patch.compare import compare
from quorate.kube.patch.fieldset import Node
from quorate.kube.patch.new_fields import fields_of_new
from quorate.kube.patch.reset import reset_fields
from quorate.kube.patch.shape import Shape, shape_of
from quorate.kube.patch.transfer import transfer_of
from quorate.kube.schema import Type
from quorate.kube.times import parse_time, time_text

MAX_UPDATERS = 10
ANCIENT_CHANGES = "ancient-changes"
UNKNOWN = "unknown"


class ManagerId(NamedTuple):
    """Identifies an entry. Appliers have one entry for all versions of a kind, updaters have one for each version."""

    manager: str
    operation: str
    api_version: str
    subresource: str


def track(
    type: Type | Shape | str,
    old: Obj | None,
    new: Obj,
    manager: str,
    now: str | Instant,
    api_version: str,
    subresource: str = "",
    operation: str = "Update",
    *,
    reset: Node | None = None,
) -> Obj:
    """Return `new` with its managedFields updated for an ordinary write by `manager`.

    The manager owns the fields that it changed or added, and other managers lose these. All managers lose removed fields.
    A write that changes nothing leaves the entries as they are. `old` is the stored object (None for a create), `now` a
    metav1.Time. `new` should have defaults but no changes by admission, as no manager owns those.

    An object without managedFields gets none until it is applied. A client can remove them with [] or [{}].
    """
    shape = shape_of(type)
    if reset is None:
        reset = reset_fields(shape, subresource)
    entries = _entries(old, new, subresource)
    if old is None and not entries:
        own = fields_of_new(shape, new, reset)
        if own:
            entries = [
                {**_entry_without_fields(manager or UNKNOWN, operation, api_version, subresource, now), "fieldsV1": own}
            ]
    elif entries:
        changed, removed = compare(shape, old or {}, new)
        entries = _update_entries(
            entries, changed, removed, reset, manager or UNKNOWN, operation, now, api_version, subresource
        )
    return with_managed_fields(new, entries)


def same_managers(a: Obj, b: Obj) -> bool:
    """Whether the same managers own the same fields. Times do not matter."""
    entries: list[Obj] = a["metadata"].get("managedFields") or []
    others: list[Obj] = b["metadata"].get("managedFields") or []
    return entries is others or (
        len(entries) == len(others)
        and all({**x, "time": None} == {**y, "time": None} for x, y in zip(entries, others, strict=True))
    )


def without_managed_fields(obj: Obj) -> Obj:
    """The object without its managedFields."""
    meta = obj.get("metadata") or {}
    if "managedFields" not in meta:
        return obj
    return {**obj, "metadata": {k: v for k, v in meta.items() if k != "managedFields"}}


def _entries(old: Obj | None, new: Obj, subresource: str) -> list[Obj]:
    """The entries before this write: those in the request if they are valid, else the stored ones."""
    stored: list[Obj] = (old and (old.get("metadata") or {}).get("managedFields")) or []
    requested = (new.get("metadata") or {}).get("managedFields")
    if subresource or requested is None or requested is stored:
        return stored
    if requested in ([], [{}]):
        return []
    # A copy, because sets of fields are remembered by their identity and the client may change its own.
    return deepcopy(requested) if requested != stored and all(map(_is_valid, requested)) else stored


def _is_valid(entry: Any) -> bool:
    return (
        isinstance(entry, dict)
        and entry.get("operation") in ("Apply", "Update")
        and bool(entry.get("apiVersion"))
        and entry.get("fieldsType") == "FieldsV1"
        and isinstance(entry.get("fieldsV1", {}), dict)
    )


def _update_entries(
    entries: list[Obj],
    changed: Node,
    removed: Node,
    reset: Node,
    manager: str,
    operation: str,
    now: str | Instant,
    api_version: str,
    subresource: str,
) -> list[Obj]:
    transfer = transfer_of(changed, removed, reset)
    if not transfer.lost:
        return entries
    writer = (manager, operation, api_version, subresource)
    out, needs_entry = [], bool(transfer.own)
    for entry in entries:
        fields = entry.get("fieldsV1") or sets.EMPTY
        if needs_entry and entry.get("manager", "") == manager and id_of(entry) == writer:
            needs_entry = False
            out.append({**_entry_without_fields(*writer, now), "fieldsV1": transfer.of_writer(fields)})
            continue
        left = transfer.of_other(fields)
        if left is fields:
            out.append(entry)
        elif left:
            out.append({**entry, "fieldsV1": left})
    if needs_entry:
        out.append({**_entry_without_fields(*writer, now), "fieldsV1": transfer.own})
    if len(out) == len(entries) and all(map(operator.is_, out, entries)):
        return entries
    return sort_entries(cap_updaters(out))


def new_entry(manager_id: ManagerId, fields: Node, now: str | Instant | None) -> Obj:
    """Create a managedFields entry. Entries of the scale subresource have no time."""
    entry: Obj = {
        "manager": manager_id.manager,
        "operation": manager_id.operation,
        "apiVersion": manager_id.api_version,
    }
    if now is not None and manager_id.subresource != "scale":
        entry["time"] = now if isinstance(now, str) else time_text(now)
    entry["fieldsType"], entry["fieldsV1"] = "FieldsV1", fields
    if manager_id.subresource:
        entry["subresource"] = manager_id.subresource
    return entry


@lru_cache(maxsize=256)
def _entry_without_fields(manager: str, operation: str, api_version: str, subresource: str, now: str | Instant) -> Obj:
    return new_entry(ManagerId(manager, operation, api_version, subresource), sets.EMPTY, now)


def id_of(entry: Obj) -> ManagerId:
    return ManagerId(entry.get("manager", ""), entry["operation"], entry["apiVersion"], entry.get("subresource", ""))


def sort_entries(entries: list[Obj]) -> list[Obj]:
    """Appliers before updaters, then by time in seconds, then by name."""
    return sorted(entries, key=_entry_order) if len(entries) > 1 else entries


def _entry_order(entry: Obj) -> tuple[Any, ...]:
    name = entry.get("manager", "")
    return entry["operation"], _seconds(entry), name, entry["apiVersion"], entry.get("subresource", "")


def _seconds(entry: Obj) -> int:
    try:
        return parse_time(entry["time"]) // 1_000_000
    except (KeyError, TypeError, ValueError):
        return 0


def cap_updaters(entries: list[Obj]) -> list[Obj]:
    """Limit the updaters to ten: the oldest entries of a version are merged into "ancient-changes"."""
    if len(entries) <= MAX_UPDATERS:
        return entries
    updaters = [entry for entry in entries if entry["operation"] == "Update"]
    over = len(updaters) - MAX_UPDATERS
    if over <= 0:
        return entries
    merged: list[int] = []
    buckets: dict[str, Obj] = {}
    for entry in sorted(updaters, key=_age_order):
        if over <= 0:
            break
        version = entry["apiVersion"]
        merged.append(id(entry))
        bucket = buckets.get(version)
        if bucket is None:
            buckets[version] = entry
            continue
        fields = sets.union(bucket.get("fieldsV1") or sets.EMPTY, entry.get("fieldsV1") or sets.EMPTY)
        buckets[version] = new_entry(ManagerId(ANCIENT_CHANGES, "Update", version, ""), fields, entry.get("time"))
        over -= 1
    return [entry for entry in entries if id(entry) not in merged] + list(buckets.values())


def _age_order(entry: Obj) -> tuple[Any, ...]:
    manager_id = id_of(entry)
    return manager_id.manager != ANCIENT_CHANGES, _seconds(entry), manager_id


def with_managed_fields(obj: Obj, entries: list[Obj]) -> Obj:
    """The object with these entries; without managedFields if there are none."""
    meta = obj.get("metadata") or {}
    if not entries:
        if "managedFields" not in meta:
            return obj
        return {**obj, "metadata": {k: v for k, v in meta.items() if k != "managedFields"}}
    if meta.get("managedFields") is entries:
        return obj
    return {**obj, "metadata": {**meta, "managedFields": entries}}
