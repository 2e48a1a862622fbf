"""Server-side apply: a manager sends the fields that it wants to set, and owns exactly these.

(Kubernetes: structured-merge-diff/merge, apimachinery/pkg/util/managedfields, with their error messages.)
"""

from functools import reduce
from typing import Any

import orjson

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.objects import annotations_of, metadata_of, without
from quorate.kube.patch import fieldset as sets
from quorate.kube.patch import typed
from quorate.kube.patch.fieldset import Node, Path, Shape, shape_of
from quorate.kube.patch.json_patch import ApplyConflictError, Cause, PatchError, bad_request, escape_html, quoted
from quorate.kube.patch.managed import (
    STRIPPED,
    ManagerId,
    id_of,
    new_entry,
    reset_fields,
    sort_entries,
    track,
    with_managed_fields,
    without_managed_fields,
)
from quorate.kube.patch.typed import compare
from quorate.kube.schema import Type

# kubectl's client-side apply and its annotation, so that `kubectl apply --server-side` can take over from it.
#
# (Kubernetes: apimachinery/pkg/util/managedfields, lastAppliedManager and lastAppliedUpdater.)

ANNOTATION = "kubectl.kubernetes.io/last-applied-configuration"
LIMIT = 262_144
"""The maximum size of an object's annotations in bytes. If this annotation would exceed it, it is dropped."""


def allowed_conflicts(shape: Shape, live: Obj) -> Node | None:
    """The fields that client-side apply set and that have not changed since. None if it did not apply the object."""
    text = annotations_of(live).get(ANNOTATION)
    if not text:
        return None
    try:
        config = orjson.loads(text)
    except orjson.JSONDecodeError:
        return None
    if (
        not isinstance(config, dict)
        or config.get("apiVersion") != live.get("apiVersion")
        or typed.validation_errors(shape, config)
    ):
        return None
    changed, removed = compare(shape, config, live)
    return sets.difference(sets.difference(typed.to_field_set(shape, config), changed), removed)


def with_last_applied(obj: Obj, config: Obj) -> Obj:
    """Update the annotation if the object has one."""
    annotations = annotations_of(obj)
    if not annotations.get(ANNOTATION):
        return obj
    meta = metadata_of(config)
    own = {k: v for k, v in (meta.get("annotations") or {}).items() if k != ANNOTATION}
    meta = {**meta, "annotations": own} if own else without(meta, "annotations")
    text = escape_html(orjson.dumps({**config, "metadata": meta}, option=orjson.OPT_SORT_KEYS).decode()) + "\n"
    if text == annotations[ANNOTATION]:
        return obj
    kept = without(annotations, ANNOTATION)
    if len(text) + sum(len(k) + len(v) for k, v in kept.items()) <= LIMIT:
        kept[ANNOTATION] = text
    return {**obj, "metadata": {**obj["metadata"], "annotations": kept}}


BEFORE_FIRST_APPLY = "before-first-apply"
"""The owner of all existing fields when an object without managedFields is first applied."""
KUBECTL = "kubectl"
"""This manager may take over fields from its own earlier client-side apply."""

Owners = dict[ManagerId, Node]


def apply(
    type: Type | Shape | str,
    live: Obj | None,
    config: Obj,
    manager: str,
    force: bool,
    now: str | Instant,
    api_version: str,
    subresource: str = "",
    *,
    kind: str = "",
    reset: Node | None = None,
) -> Obj:
    """Apply a configuration to the live object (None if there is none) and update its managedFields.

    Fields that the manager applied before and now omits are removed, unless other managers own them. The caller sets
    defaults afterwards, so that no manager owns them. Returns `live` itself if nothing changes.

    Raises ApplyConflictError if other managers own fields that would change and `force` is not set. Raises PatchError if
    the configuration has managedFields, does not match its type, or is of another kind than `kind` ("" accepts any kind).
    """
    shape = shape_of(type)
    _check(shape, config, api_version, kind)
    reset = reset_fields(shape, subresource) if reset is None else reset
    applier = ManagerId(manager, "Apply", api_version, subresource)
    current, entries = _split_entries(shape, live, now, api_version, subresource)
    owners: Owners = {id_of(entry): entry.get("fieldsV1") or sets.EMPTY for entry in entries}
    last_applied = _last_applied(owners, applier)
    applied = sets.recursive_difference(typed.to_field_set(shape, config), reset)
    merged = typed.without_nulls(shape, typed.merge(shape, current, config))
    others = [fields for manager_id, fields in owners.items() if not _is_applier(manager_id, applier)]
    merged = _prune(shape, merged, last_applied, [applied, *others])
    changed, removed = compare(shape, current, merged)
    changed, removed = sets.recursive_difference(changed, reset), sets.recursive_difference(removed, reset)
    if not force:
        _check_conflicts(shape, current, manager, _find_conflicts(owners, applier, changed))
    unchanged = merged is current
    own, lost = sets.difference(applied, STRIPPED), sets.union(changed, removed)
    entries = _entries(entries, applier, own, lost, now, unchanged)
    if manager == KUBECTL:
        merged = with_last_applied(merged, config)
    if live is not None and merged is current:
        return live if entries == (live["metadata"].get("managedFields") or []) else with_managed_fields(live, entries)
    return with_managed_fields(merged, entries)


def _check(shape: Shape, config: Obj, api_version: str, kind: str) -> None:
    given_version, given_kind = _string(config.get("apiVersion")), _string(config.get("kind"))
    kind = kind or shape.name.rpartition(".")[2]
    meta = config.get("metadata")
    if given_version != api_version or (kind and given_kind != kind):
        raise bad_request(f"invalid object type: {_gvk(given_version, given_kind)}")
    if isinstance(meta, dict) and meta.get("managedFields"):
        raise bad_request("metadata.managedFields must be nil")
    errors = typed.validation_errors(shape, config)
    if errors:
        text = errors[0] if len(errors) == 1 else "\n".join(["errors:", *(f"  {error}" for error in errors)])
        meta = meta if isinstance(meta, dict) else {}
        described = f"{meta.get('namespace') or ''}/{meta.get('name') or ''}; {_gvk(given_version, given_kind)}"
        raise PatchError(f"failed to create typed patch object ({described}): {text}")


def _string(value: Any) -> str:
    """The value if it is a string, else ""."""
    return value if isinstance(value, str) else ""


def _gvk(api_version: str, kind: str) -> str:
    group, _, version = api_version.rpartition("/")
    return f"{group}/{version}, Kind={kind}"


def _split_entries(
    shape: Shape, live: Obj | None, now: str | Instant, api_version: str, subresource: str
) -> tuple[Obj, list[Obj]]:
    """(the live object without managedFields, its entries). If it has none, "before-first-apply" owns all fields."""
    if live is None:
        return {}, []
    entries = live["metadata"].get("managedFields") or []
    current = without_managed_fields(live)
    if not entries:
        first = track(shape, None, current, BEFORE_FIRST_APPLY, now, api_version, subresource, reset=sets.EMPTY)
        entries = first["metadata"].get("managedFields") or []
    return current, entries


def _last_applied(owners: Owners, applier: ManagerId) -> Node:
    """The fields that the manager applied last time, at any version."""
    for manager_id, fields in owners.items():
        if _is_applier(manager_id, applier):
            return fields
    return sets.EMPTY


def _is_applier(manager_id: ManagerId, applier: ManagerId) -> bool:
    same_name = manager_id.manager == applier.manager and manager_id.subresource == applier.subresource
    return manager_id.operation == "Apply" and same_name


def _prune(shape: Shape, merged: Obj, last_applied: Node, owners: list[Node]) -> Obj:
    """Remove the fields that the manager applied before and that no manager owns now.

    `owners` are the fields of all managers, first those that this one applies now.
    """
    if not sets.difference(last_applied, owners[0]):
        return merged
    named = sets.with_named_fields
    everything = named(typed.to_field_set(shape, merged), shape)
    last = named(last_applied, shape)
    owned = reduce(sets.union, owners)
    pruned = typed.remove(shape, merged, last) or {}
    kept = sets.union(named(typed.to_field_set(shape, pruned), shape), named(owned, shape))
    pruned = typed.remove(shape, merged, sets.difference(everything, kept)) or {}
    kept = named(typed.to_field_set(shape, pruned), shape)
    gone = sets.intersection(sets.difference(everything, kept), last)
    out: Obj = typed.remove(shape, merged, gone)
    return out


def _find_conflicts(owners: Owners, applier: ManagerId, changed: Node) -> list[tuple[ManagerId, Path]]:
    """The fields of other managers that would change."""
    return [
        (manager_id, path)
        for manager_id, fields in sorted(owners.items(), key=lambda owner: owner[0])
        if not _is_applier(manager_id, applier)
        for path in sets.paths(sets.intersection(fields, changed))
    ]


def _check_conflicts(shape: Shape, current: Obj, manager: str, conflicts: list[tuple[ManagerId, Path]]) -> None:
    if conflicts and manager == KUBECTL:
        allowed = allowed_conflicts(shape, current)
        if allowed is not None:
            conflicts = [(manager_id, path) for manager_id, path in conflicts if not sets.contains(allowed, path)]
    if conflicts:
        raise ApplyConflictError(
            _conflict_message(conflicts), [_cause(manager_id, path) for manager_id, path in conflicts]
        )


def _cause(manager_id: ManagerId, path: Path) -> Cause:
    return {
        "reason": "FieldManagerConflict",
        "message": f"conflict with {_manager_text(manager_id)}",
        "field": sets.path_text(path),
    }


def _conflict_message(conflicts: list[tuple[ManagerId, Path]]) -> str:
    if len(conflicts) == 1:
        manager_id, path = conflicts[0]
        return f"Apply failed with 1 conflict: conflict with {_manager_text(manager_id)}: {sets.path_text(path)}"
    lines = []
    for manager_id in dict.fromkeys(manager_id for manager_id, _ in conflicts):
        lines.append(f"conflicts with {_manager_text(manager_id)}:")
        lines += [f"- {sets.path_text(path)}" for owner, path in conflicts if owner == manager_id]
    return f"Apply failed with {len(conflicts)} conflicts: " + "\n".join(lines)


def _manager_text(manager_id: ManagerId) -> str:
    text = quoted(manager_id.manager)
    if manager_id.subresource:
        text += f" with subresource {quoted(manager_id.subresource)}"
    return f"{text} using {manager_id.api_version}" if manager_id.operation == "Update" else text


def _entries(
    entries: list[Obj], applier: ManagerId, applied: Node, lost: Node, now: str | Instant, unchanged: bool
) -> list[Obj]:
    """The entries after the apply. If it changed nothing, the manager's entry keeps its time, and a new entry has none."""
    out = []
    time: str | Instant | None = None if unchanged else now
    for entry in entries:
        if _is_applier(id_of(entry), applier):
            time = entry.get("time") if unchanged else now
            continue
        fields = entry.get("fieldsV1") or sets.EMPTY
        left = sets.difference(fields, lost)
        if left is fields:
            out.append(entry)
        elif left:
            out.append({**entry, "fieldsV1": left})
    if applied:
        out.append(new_entry(applier, sets.ordered_through(applied), time))
    return sort_entries(out)
