"""metadata.managedFields: which manager owns which fields. Every write updates it.

(Kubernetes: apimachinery/pkg/util/managedfields, structured-merge-diff/merge.)
"""

import operator
from collections.abc import Hashable
from copy import deepcopy
from functools import lru_cache
from typing import Any, NamedTuple

import orjson

from quorate.kube import Obj
from quorate.kube.caches import IdentityCache
from quorate.kube.clock import Instant
from quorate.kube.objects import metadata_of, without
from quorate.kube.patch import fieldset as sets
from quorate.kube.patch.fieldset import EMPTY, Node, Path, Shape, of_path, shape_of, union
from quorate.kube.patch.typed import by_key, compare
from quorate.kube.schema import Type
from quorate.kube.times import parse_time, time_text

# Fields that a write cannot change, so that its manager does not own them (Kubernetes: each strategy's GetResetFields).

STRIPPED: Node = {
    "f:apiVersion": {},
    "f:kind": {},
    "f:metadata": {
        ".": {},
        "f:clusterName": {},
        "f:creationTimestamp": {},
        "f:generation": {},
        "f:managedFields": {},
        "f:name": {},
        "f:namespace": {},
        "f:resourceVersion": {},
        "f:selfLink": {},
        "f:uid": {},
    },
}
"""Fields that no managedFields entry contains."""

_STATUS_RESET_FIELDS: dict[str, tuple[tuple[str, ...], ...]] = {
    "io.k8s.api.core.v1.Pod": (("spec",), ("metadata", "deletionTimestamp"), ("metadata", "ownerReferences")),
    "io.k8s.api.apps.v1.Deployment": (("spec",), ("metadata", "labels")),
    "io.k8s.api.storage.v1.VolumeAttachment": (("spec",), ("metadata",)),
    "io.k8s.api.flowcontrol.v1.FlowSchema": (("spec",), ("metadata",)),
    "io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration": (("spec",), ("metadata",)),
    "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition": (("spec",), ("metadata",)),
    "io.k8s.api.certificates.v1.CertificateSigningRequest": (("spec",),),
}
"""Fields that a write to the status subresource cannot change, for types where this is not just the spec."""


@lru_cache(maxsize=1024)
def reset_fields(shape: Shape, subresource: str) -> Node:
    """The fields that a write to the main resource ("") or to a subresource cannot change."""
    match subresource:
        case "" | "finalize" | "ephemeralcontainers" | "resize":
            return _set(("status",)) if shape.has("status") or not shape.name else EMPTY
        case "status":
            return _set(*_STATUS_RESET_FIELDS.get(shape.name, (("spec",),)))
        case _:
            return EMPTY


def _set(*paths: tuple[str, ...]) -> Node:
    out: Node = EMPTY
    for path in paths:
        out = union(out, of_path(tuple(f"f:{name}" for name in path)))
    return out


# What an update does to the fields of its writer and of the other managers.
#
# Replicas go through the same updates, so each result is computed once, and their entries share it.

MAX_TRANSFERS, MAX_RESULTS = 256, 16


class Transfer:
    """`own`: the fields that the writer gets, ordered. `lost`: those that other managers lose."""

    def __init__(self, changed: Node, removed: Node, reset: Node) -> None:
        changed, self._removed = sets.recursive_difference(changed, reset), sets.recursive_difference(removed, reset)
        self.reset = reset
        self.lost = sets.union(changed, self._removed)
        self.own = sets.ordered_through(sets.difference(changed, STRIPPED))
        self._of_writer: IdentityCache[Node] = IdentityCache(MAX_RESULTS)
        self._of_others: IdentityCache[Node] = IdentityCache(MAX_RESULTS)

    def of_writer(self, fields: Node) -> Node:
        """Return the writer's fields after the update."""
        known = self._of_writer.entry(fields)
        if known is not None:
            return known[1]
        return self._of_writer.put(fields, sets.union(sets.difference(fields, self._removed), self.own))

    def of_other(self, fields: Node) -> Node:
        """Return what another manager keeps; `fields` itself if it loses nothing."""
        known = self._of_others.entry(fields)
        return known[1] if known is not None else self._of_others.put(fields, sets.difference(fields, self.lost))


_known: dict[str, Transfer] = {}


def transfer_of(changed: Node, removed: Node, reset: Node) -> Transfer:
    """Return the transfer of an update that changes and removes these fields. Those in `reset` do not count."""
    key = orjson.dumps((changed, removed)).decode()
    transfer = _known.get(key)
    if transfer is None or transfer.reset is not reset:
        if len(_known) >= MAX_TRANSFERS:
            _known.clear()
        transfer = _known[key] = Transfer(changed, removed, reset)
    return transfer


# The fields that the creator of an object owns.
#
# They depend on its outline, which is quick to find, and not on its values. So objects with the same outline, such as the
# pods of a template, share one set, which is built once.

MAX_OUTLINES = 512
_SCALARS = frozenset({str, int, bool})

_known_fields: dict[tuple[Shape, Hashable], tuple[Node, Node]] = {}
"""(reset fields, owned fields) by (shape, outline)."""


def fields_of_new(shape: Shape, obj: Obj, reset: Node) -> Node:
    """Return the ordered set of the fields of a new object, except those in `reset` and unowned ones."""
    # `compare` looks into the object itself even if its type is atomic.
    key = shape, _outline(shape, obj, True)
    known = _known_fields.get(key)
    if known is None or known[0] is not reset:
        changed = sets.recursive_difference(compare(shape, {}, obj)[0], reset)
        if len(_known_fields) >= MAX_OUTLINES:
            _known_fields.clear()
        known = _known_fields[key] = reset, sets.ordered_through(sets.difference(changed, STRIPPED))
    return known[1]


def _outline(shape: Shape, value: Any, is_root: bool = False) -> Hashable:
    """Return what `compare` can see of a value: the keys in it, and whether it is the zero value of some type."""
    if not value or value == "0":
        return type(value).__name__, bool(value)
    if shape.atomic and not is_root:
        return None
    element = shape.element
    if isinstance(value, dict):
        outline: list[Hashable] = ["map", *value]
        if shape.kind != "map" or element is None or element.kind != "scalar":
            for name, item in value.items():
                if not item or item.__class__ not in _SCALARS or item == "0":
                    outline.append((name, _outline(shape.field(name), item)))
        return tuple(outline)
    if not isinstance(value, list) or shape.kind != "list" or element is None:
        return None
    groups = by_key(shape, value).items()
    return "list", tuple([(key, _outline(element, items[0]) if len(items) == 1 else None) for key, items in groups])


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
    writer = ManagerId(manager or UNKNOWN, operation, api_version, subresource)
    entries = _entries(old, new, subresource)
    if old is None and not entries:
        own = fields_of_new(shape, new, reset)
        if own:
            entries = [new_entry(writer, own, now)]
    elif entries:
        changed, removed = compare(shape, old or {}, new)
        entries = _update_entries(entries, transfer_of(changed, removed, reset), writer, now)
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
    meta = metadata_of(obj)
    if "managedFields" not in meta:
        return obj
    return {**obj, "metadata": without(meta, "managedFields")}


def _entries(old: Obj | None, new: Obj, subresource: str) -> list[Obj]:
    """The entries before this write: those in the request if they are valid, else the stored ones."""
    stored: list[Obj] = (old and metadata_of(old).get("managedFields")) or []
    requested = metadata_of(new).get("managedFields")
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


def _update_entries(entries: list[Obj], transfer: Transfer, writer: ManagerId, now: str | Instant) -> list[Obj]:
    if not transfer.lost:
        return entries

    out, needs_entry = [], bool(transfer.own)
    for entry in entries:
        fields = entry.get("fieldsV1") or sets.EMPTY
        if needs_entry and id_of(entry) == writer:
            needs_entry = False
            out.append(new_entry(writer, transfer.of_writer(fields), now))
            continue
        left = transfer.of_other(fields)
        if left is fields:
            out.append(entry)
        elif left:
            out.append({**entry, "fieldsV1": left})
    if needs_entry:
        out.append(new_entry(writer, transfer.own, now))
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
    meta = metadata_of(obj)
    if not entries:
        return without_managed_fields(obj)
    if meta.get("managedFields") is entries:
        return obj
    return {**obj, "metadata": {**meta, "managedFields": entries}}


# Who owns the replicas, as the scale subresource shows it (Kubernetes: managedfields.ScaleHandler).

SCALE_REPLICAS: Path = ("f:spec", "f:replicas")


def to_scale(entries: list[Obj], replicas: Path, scale_version: str) -> list[Obj]:
    """Return the managedFields of a Scale: the managers that own the replicas of the workload, at the path `replicas`."""
    return [
        {**entry, "apiVersion": scale_version, "fieldsV1": sets.of_path(SCALE_REPLICAS)}
        for entry in entries
        if sets.contains(entry.get("fieldsV1") or sets.EMPTY, replicas)
    ]


def to_workload(entries: list[Obj], scale_entries: list[Obj], replicas: Path, api_version: str) -> list[Obj]:
    """Return the workload's managedFields after a write of its Scale.

    `entries` are those before it. An updater that keeps the replicas gets an entry of their own for them, without a time.
    """
    owners = {
        _identity(entry): entry
        for entry in scale_entries
        if sets.contains(entry.get("fieldsV1") or sets.EMPTY, SCALE_REPLICAS)
    }
    out: list[Obj] = []
    for entry in entries:
        fields = entry.get("fieldsV1") or sets.EMPTY
        if not sets.contains(fields, replicas):
            out.append(entry)
            continue
        if owners.pop(_identity(entry), None) is not None:
            out.append(entry)
            continue
        left = sets.difference(fields, sets.of_path(replicas))
        if left:
            out.append({**entry, "fieldsV1": left})
    for entry in owners.values():
        timeless = without(entry, "time")
        out.append({**timeless, "apiVersion": api_version, "fieldsV1": sets.of_path(replicas)})
    return sort_entries(out)


def _identity(entry: Obj) -> ManagerId:
    """Return what identifies the manager. The version counts only for updaters, so that they never match across versions."""
    manager_id = id_of(entry)
    return manager_id if manager_id.operation == "Update" else manager_id._replace(api_version="")
