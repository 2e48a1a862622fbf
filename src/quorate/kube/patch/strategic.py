"""Strategic merge patch: a merge patch that merges lists by the merge keys of their types.

Directives in the patch: `$patch: replace|delete` in a map or a list item, `$deleteFromPrimitiveList/FIELD`,
`$setElementOrder/FIELD`, `$retainKeys`. (Kubernetes: apimachinery/pkg/util/strategicpatch, with its error messages.)
"""

from collections.abc import Callable
from functools import cmp_to_key
from typing import Any

from quorate.kube import Obj
from quorate.kube.patch.fieldset import Shape, shape_of
from quorate.kube.patch.json_patch import PatchError, bad_request, go_value, json_kind, same, type_name, without_nulls

# Lists in a strategic merge patch: merge by key or by value, and order.

DIRECTIVE = "$patch"
SET_ORDER = "$setElementOrder"


def no_merge_key(item: Obj, key: str) -> PatchError:
    return PatchError(f"map: {go_value(item)} does not contain declared merge key: {key}")


def bad_type(expected: Any, actual: Any) -> PatchError:
    return PatchError(f"expected a {type_name(expected)}, but received a {type_name(actual)}")


def element_type(*lists: list[Any]) -> str:
    """The type of all elements: "map" or a scalar's. Raises PatchError if they differ or there are none."""
    found = None
    for items in lists:
        for item in items:
            if isinstance(item, list):
                raise PatchError("lists of lists are not supported", "Invalid", 422, {})
            if found is None:
                found = type(item)
            elif type(item) is not found:
                raise PatchError(f"list element types are not identical: {go_value(list(lists))}")
    if found is None:
        raise PatchError("no elements in any of the given slices")
    return "map" if found is dict else found.__name__


def delete_items(old: list[Any], removed: list[Any]) -> list[Any]:
    return [item for item in old if item not in removed]


def merge_values(old: list[Any], patch: list[Any]) -> list[Any]:
    """Merge two lists of scalars as sets. Items of the patch get its order."""
    merged = list(dict.fromkeys([*old, *patch]))
    return normalize_order(merged, patch, old, "")


def merge_items(old: list[Any], patch: list[Any], key: str, merge: Callable[[Obj, Obj], Obj]) -> list[Any]:
    """Merge two lists of maps by their merge key. `merge(old_item, item)` merges two items with the same key."""
    added, replace = [], False
    for item in patch:
        match item.get(DIRECTIVE):
            case None if DIRECTIVE not in item:
                added.append(item)
            case "delete":
                if not _has_key(item, key):
                    raise no_merge_key(item, key)
                old = [old_item for old_item in old if old_item.get(key) != item[key]]
            case "replace":
                replace = True
            case "merge":
                raise PatchError("merging lists cannot yet be specified in the patch")
            case unknown:
                raise PatchError(f"unknown patch type: {go_value(unknown)} in map: {go_value(item)}")
    if replace:
        return added
    merged = list(old)
    positions = _positions(merged, key)
    for item in added:
        if not _has_key(item, key):
            raise no_merge_key(item, key)
        found = positions.get(item[key])
        if found is None:
            positions[item[key]] = len(merged)
            merged.append(item)
        else:
            merged[found] = merge(merged[found], item)
    return normalize_order(merged, added, old, key)


def normalize_order(merged: list[Any], patch_order: list[Any], live: list[Any], key: str) -> list[Any]:
    """Sort `merged`: items of `patch_order` in that order, live-only items in the order of `live`.

    The two sequences are interleaved: a live-only item comes before the next item of the patch if it does so in `live`.
    (Kubernetes: normalizeElementOrder.)
    """
    if key:
        for item in [*merged, *patch_order]:
            if not isinstance(item, dict):
                raise bad_type({}, item)
            if not _has_key(item, key):
                raise no_merge_key(item, key)

    patch_positions, live_positions = _positions(patch_order, key), _positions(live, key)
    named = sorted(
        (i for i in merged if _key_of(i, key) in patch_positions), key=lambda i: patch_positions[_key_of(i, key)]
    )
    others = _sort_by_position([i for i in merged if _key_of(i, key) not in patch_positions], live_positions, key)
    out: list[Any] = []
    for item in named:
        here = live_positions.get(_key_of(item, key))
        while others and here is not None:
            there = live_positions.get(_key_of(others[0], key))
            if there is None or there >= here:
                break
            out.append(others.pop(0))
        out.append(item)
    return out + others


def _has_key(item: Obj, key: str) -> bool:
    """Whether the item has the merge key, with a scalar value."""
    return key in item and not isinstance(item[key], (dict, list))


def _key_of(item: Any, key: str) -> Any:
    return item[key] if key else item


def _positions(items: list[Any], key: str) -> dict[Any, int]:
    """The position of the first item with each key."""
    positions: dict[Any, int] = {}
    for i, item in enumerate(items):
        if not key:
            positions.setdefault(item, i)
        elif _has_key(item, key):
            positions.setdefault(item[key], i)
    return positions


def _sort_by_position(items: list[Any], positions: dict[Any, int], key: str) -> list[Any]:
    def compare(a: Any, b: Any) -> int:
        first, second = positions.get(_key_of(a, key)), positions.get(_key_of(b, key))
        return 0 if first is None or second is None else first - second

    return sorted(items, key=cmp_to_key(compare))


def check_against_order(patch: list[Any], order: list[Any], key: str) -> None:
    """Check that the patch's items are in the `$setElementOrder` list, in its order. Deletions need not be in it."""
    if not order or not patch:
        return
    if key:
        for item in patch:
            if not isinstance(item, dict):
                raise bad_type({}, item)
    rest = iter(order)
    for item in patch:
        if isinstance(item, dict) and DIRECTIVE in item:
            continue
        if not any(_same_key(item, ordered, key) for ordered in rest):
            raise PatchError(
                f"The order in patch list:\n{go_value(patch)}\n doesn't match {SET_ORDER} list:\n{go_value(order)}\n"
            )


def _same_key(item: Any, ordered: Any, key: str) -> bool:
    if not key:
        return bool(item == ordered)
    for value in (item, ordered):
        if not isinstance(value, dict):
            raise bad_type({}, value)
        if key not in value:
            raise no_merge_key(value, key)
    return bool(item[key] == ordered[key])


RETAIN_KEYS = "$retainKeys"
DELETE_VALUES = "$deleteFromPrimitiveList"


def apply_strategic_patch(type: Any, obj: Obj, patch: Any) -> Obj:
    """Merge the patch into the object by the merge keys of its type (a schema Type or its name).

    Returns `obj` itself if nothing changes, and shares unchanged parts. Raises PatchError.
    """
    if patch is None:
        return obj
    if not isinstance(patch, dict):
        raise bad_request(f"json: cannot unmarshal {json_kind(patch)} into Go value of type map[string]interface {{}}")
    return merge_map(shape_of(type), obj, patch)


def merge_map(shape: Shape, old: Obj, patch: Obj) -> Obj:
    """Merge `patch` into `old`. A `$patch` directive at the top of the patch takes precedence."""
    if DIRECTIVE in patch:
        return _apply_directive(patch[DIRECTIVE], patch)
    new = dict(old)
    _merge_fields(shape, new, patch)
    is_same = len(new) == len(old) and all(key in old and old[key] is value for key, value in new.items())
    return old if is_same else new


def _merge_fields(shape: Shape, new: Obj, patch: Obj) -> None:
    if RETAIN_KEYS in patch:
        _retain_keys(new, patch)
    done = {RETAIN_KEYS}
    for key in patch:
        if key.startswith(SET_ORDER):
            done |= {key, _ordered_list(shape, new, patch, key)}
    for key, value in patch.items():
        if key in done:
            continue
        if key.startswith(DELETE_VALUES):
            _delete_values(shape, new, _field_of(key, DELETE_VALUES), value)
        else:
            _merge_field(shape, new, key, value)


def _apply_directive(directive: Any, patch: Obj) -> Obj:
    match directive:
        case "replace":
            return {k: v for k, v in patch.items() if k != DIRECTIVE}
        case "delete":
            return {}
        case _:
            raise PatchError(f"unknown patch type: {go_value(directive)} in map: {go_value(patch)}")


def _retain_keys(new: Obj, patch: Obj) -> None:
    """Keep only the listed keys. Unions drop their old member this way."""
    kept = patch[RETAIN_KEYS]
    if not isinstance(kept, list):
        raise bad_request("invalid patch format of retainKeys")
    for key, value in patch.items():
        if value is None or key == RETAIN_KEYS or key.startswith((DELETE_VALUES, SET_ORDER)):
            continue
        if key not in kept:
            raise bad_request("invalid patch format of retainKeys")
    for key in [key for key in new if key not in kept]:
        del new[key]


def _field_of(key: str, prefix: str) -> str:
    """FIELD of "$prefix/FIELD"."""
    head, slash, field = key.partition("/")
    if head == prefix and slash:
        return field
    raise bad_request(
        "invalid patch format of primitive list"
        if prefix == DELETE_VALUES
        else "invalid patch format of setElementOrder list"
    )


def _ordered_list(shape: Shape, new: Obj, patch: Obj, key: str) -> str:
    """Merge the list of a `$setElementOrder/FIELD` directive, in its order. Returns FIELD."""
    order = patch[key]
    if not isinstance(order, list):
        raise bad_type([], order)
    field = _field_of(key, SET_ORDER)
    live, patched = new.get(field, []), patch.get(field, [])
    for value in (live, patched):
        if not isinstance(value, list):
            raise bad_type([], value)
    inner = _field(shape, field)
    check_against_order(patched, order, inner.merge_key)
    if field not in patch:
        if field not in new:
            return field
        merged = live
    elif field not in new:
        merged, _ = without_directives(patched)
    else:
        merged = _merge_list(inner, live, patched)
    element_type(live, patched)  # raises PatchError for a list of mixed types
    new[field] = _old_if_equal(live, normalize_order(merged, order, live, inner.merge_key))
    return field


def _delete_values(shape: Shape, new: Obj, field: str, value: Any) -> None:
    if value is None:
        new.pop(field, None)
    elif field in new and type(new[field]) is type(value):
        inner = _field(shape, field)
        if isinstance(value, list) and inner.merges:
            element_type(new[field], value)
            new[field] = _old_if_equal(new[field], delete_items(new[field], value))
        elif isinstance(value, list):
            new[field] = value


def _merge_field(shape: Shape, new: Obj, key: str, value: Any) -> None:
    if value is None:
        new.pop(key, None)
        return
    if isinstance(value, str):
        if new.get(key) != value:
            new[key] = value
        return
    if key not in new or type(new[key]) is not type(value):
        cleaned, keep = without_directives(without_nulls(value))
        if keep:
            new[key] = cleaned
        else:
            new.pop(key, None)
        return
    old_value = new[key]
    if isinstance(old_value, dict):
        inner = _field(shape, key)
        new[key] = value if inner.replaces else merge_map(inner, old_value, value)
    elif isinstance(old_value, list):
        inner = _field(shape, key)
        new[key] = _old_if_equal(old_value, _merge_list(inner, old_value, value) if inner.merges else value)
    elif not same(old_value, value):
        new[key] = value


def _field(shape: Shape, name: str) -> Shape:
    if shape.kind == "object" and not shape.has(name):
        struct = shape.name.rpartition(".")[2]
        raise PatchError(f'unable to find api field in struct {struct} for the json field "{name}"')
    return shape.field(name)


def _merge_list(shape: Shape, old: list[Any], patch: list[Any]) -> list[Any]:
    if not old and not patch:
        return old
    if element_type(old, patch) != "map":
        return merge_values(old, patch)
    if not shape.merge_key:
        raise PatchError("cannot merge lists without merge key for type struct")
    element = shape.element
    assert element is not None
    return merge_items(old, patch, shape.merge_key, lambda old_item, item: merge_map(element, old_item, item))


def _old_if_equal(old: list[Any], new: list[Any]) -> list[Any]:
    """The old list itself if the new one is equal."""
    return old if same(old, new) else new


def without_directives(value: Any) -> tuple[Any, bool]:
    """(a new value without the maps that are directives, whether to keep it)."""
    if isinstance(value, dict):
        if DIRECTIVE in value:
            return None, False
        out: Obj = {}
        for key, item in value.items():
            cleaned, keep = without_directives(item)
            if keep:
                out[key] = cleaned
        return out, True
    if isinstance(value, list):
        return [v for v, keep in map(without_directives, value) if keep], True
    return value, True


# The strategic merge patch that turns one object into another. kubectl and kustomize apply it.


def strategic_difference(type: Any, old: Obj, new: Obj) -> Obj:
    """Return the patch. `type`: a schema Type or its name. It does not keep the order of lists that are merged."""
    return _difference(shape_of(type), old, new)


def _difference(shape: Shape, old: Obj, new: Obj) -> Obj:
    patch: Obj = {key: None for key in old if key not in new}
    for key, value in new.items():
        before = old.get(key)
        if before == value:
            continue
        inner = shape.field(key)
        if isinstance(before, dict) and isinstance(value, dict) and not inner.replaces:
            patch[key] = _difference(inner, before, value)
        elif isinstance(before, list) and isinstance(value, list) and inner.merges:
            patch[key] = _list_difference(inner, before, value)
        else:
            patch[key] = value
    return patch


def _list_difference(shape: Shape, old: list[Any], new: list[Any]) -> list[Any]:
    key, element = shape.merge_key, shape.element
    by_key = {item[key]: item for item in old if isinstance(item, dict) and key in item}
    kept = {item[key] for item in new if isinstance(item, dict) and key in item}
    # Two items have the same key, or further fields identify an item for kustomize, but not for kubectl.
    if element is None or len(by_key) < len(old) or len(kept) < len(new) or len(shape.keys) > 1:
        return [*new, {DIRECTIVE: "replace"}]
    patch = [{key: k, DIRECTIVE: "delete"} for k in by_key if k not in kept]
    for item in new:
        before = by_key.get(item[key])
        if before != item:
            patch.append({key: item[key], **_difference(element, before, item)} if before is not None else item)
    return patch
