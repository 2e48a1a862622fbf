"""Lists in a strategic merge patch: merge by key or by value, and order."""

from collections.abc import Callable
from functools import cmp_to_key
from typing import Any

from quorate.kube import Obj
from quorate.kube.patch.errors import PatchError
from quorate.kube.patch.golang import go_value, type_name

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
    if key and len(merged) < 2:
        return list(merged)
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
