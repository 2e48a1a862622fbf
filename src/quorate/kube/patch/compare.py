"""Compares two objects; the result is sets of fields. (Kubernetes: structured-merge-diff, TypedValue.Compare.)"""

from typing import Any

from quorate.kube import Obj
from quorate.kube.patch.fieldset import LEAF, SELF, Node, item_key
from quorate.kube.patch.shape import ABSENT, Shape


def compare(shape: Shape, old: Obj, new: Obj) -> tuple[Node, Node]:
    """(changed, removed): the fields that are new or different in `new`, and those of `old` that it no longer has.

    Parts that are the same Python object in both are skipped.
    """
    changed: Node = {}
    removed: Node = {}
    if old is not new:
        _maps(shape, old, new, changed, removed)
    return changed, removed


def _maps(shape: Shape, old: Obj, new: Obj, changed: Node, removed: Node) -> None:
    for name, new_value in new.items():
        old_value = old.get(name)
        if old_value is new_value:
            if new_value is not None or name in old:
                continue
        elif old_value is not None:
            if old_value == new_value:
                continue
            if isinstance(old_value, (dict, list)):
                _values(shape.field(name), old_value, new_value, "f:" + name, changed, removed)
            else:
                changed["f:" + name] = LEAF
            continue
        inner = shape.field(name)
        if name in old or inner.zero is not ABSENT:
            _values(inner, old.get(name, inner.zero), new_value, "f:" + name, changed, removed)
        else:
            changed["f:" + name] = all_fields(inner, new_value)
    for name in old.keys() - new.keys():
        inner = shape.field(name)
        if inner.zero is not ABSENT:
            _values(inner, old[name], inner.zero, "f:" + name, changed, removed)
        else:
            removed["f:" + name] = all_fields(inner, old[name])


def _values(shape: Shape, old_value: Any, new_value: Any, key: str, changed: Node, removed: Node) -> None:
    """Compare two values of one field. Either may be null."""
    if old_value == new_value:
        return
    if not shape.atomic and (old_value or new_value):
        fresh: Node = {}
        gone: Node = {}
        if _are_both(dict, old_value, new_value) and shape.kind != "scalar":
            _maps(shape, old_value or {}, new_value or {}, fresh, gone)
        elif _are_both(list, old_value, new_value) and shape.kind == "list":
            _lists(shape, old_value or [], new_value or [], fresh, gone)
        else:
            changed[key] = LEAF
            inner = all_fields(shape, old_value)
            if inner:
                removed[key] = {k: v for k, v in inner.items() if k != SELF}
            return
        if fresh:
            changed[key] = fresh
        if gone:
            removed[key] = gone
        return
    changed[key] = LEAF


def _are_both(python_type: type, old_value: Any, new_value: Any) -> bool:
    return (old_value is None or isinstance(old_value, python_type)) and (
        new_value is None or isinstance(new_value, python_type)
    )


def _lists(shape: Shape, old: list[Any], new: list[Any], changed: Node, removed: Node) -> None:
    assert shape.element is not None
    old_by_key, new_by_key = by_key(shape, old), by_key(shape, new)
    for key, items in new_by_key.items():
        old_items = old_by_key.get(key)
        if old_items is None:
            changed[key] = _group(shape.element, items)
        elif len(old_items) == len(items) == 1:
            if old_items[0] is not items[0]:
                _values(shape.element, old_items[0], items[0], key, changed, removed)
        elif old_items != items:
            changed[key] = LEAF
    for key in old_by_key.keys() - new_by_key.keys():
        removed[key] = _group(shape.element, old_by_key[key])


def _group(shape: Shape, items: list[Any]) -> Node:
    """The fields of the items with one key. Several items with the same key are owned as one."""
    return all_fields(shape, items[0]) if len(items) == 1 else LEAF


def by_key(shape: Shape, items: list[Any]) -> dict[str, list[Any]]:
    """The items by their path elements. Items without one are left out."""
    out: dict[str, list[Any]] = {}
    for item in items:
        try:
            key = item_key(shape, item)
        except ValueError:
            continue
        out.setdefault(key, []).append(item)
    return out


def all_fields(shape: Shape, value: Any) -> Node:
    """The set of a value and all fields in it."""
    if shape.atomic or not value or shape.kind == "scalar":
        return LEAF
    if isinstance(value, dict):
        fields: Node = {SELF: LEAF}
        for name, item in value.items():
            fields["f:" + name] = all_fields(shape.field(name), item) if isinstance(item, (dict, list)) else LEAF
        return fields
    if isinstance(value, list) and shape.kind == "list":
        assert shape.element is not None
        return {SELF: LEAF, **{key: _group(shape.element, items) for key, items in by_key(shape, value).items()}}
    return LEAF
