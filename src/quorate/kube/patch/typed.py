"""The typed operations of server-side apply: validate, merge, list fields, remove fields.

(Kubernetes: structured-merge-diff's TypedValue: Validate, Merge, ToFieldSet, RemoveItems, with its error messages.)
"""

from typing import Any

from quorate.kube import Obj
from quorate.kube.patch.fieldset import ABSENT, EMPTY, LEAF, SELF, Node, Shape, element_text, is_member, item_key
from quorate.kube.patch.json_patch import go_syntax, go_value, same, type_name

# Compares two objects; the result is sets of fields. (Kubernetes: structured-merge-diff, TypedValue.Compare.)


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


def validation_errors(shape: Shape, value: Any) -> list[str]:
    """Why a value does not match its type: ".spec.replicas: expected numeric (int or float), got string"."""
    return [f"{path}: {text}" if path else text for path, text in _errors(shape, value)]


def _errors(shape: Shape, value: Any) -> list[tuple[str, str]]:
    if value is None:
        return []
    match shape.kind:
        case "scalar":
            text = _scalar_error(shape.scalar, value)
            return [("", text)] if text else []
        case "list":
            if not isinstance(value, list):
                return [("", f"expected list, got &{{{go_value(value)}}}")]
            return _list_errors(shape, value)
        case "object" | "map":
            if not isinstance(value, dict):
                return [("", f"expected map, got &{{{go_value(value)}}}")]
            return _map_errors(shape, value)
        case _:
            return []


def _scalar_error(scalar: str, value: Any) -> str:
    number = isinstance(value, int | float) and not isinstance(value, bool)
    match scalar:
        case "int32" | "int64" | "double":
            return "" if number else f"expected numeric (int or float), got {type_name(value)}"
        case "string" | "bytes":
            return (
                ""
                if isinstance(value, str)
                else f"expected string, got &value.valueUnstructured{{Value:{go_syntax(value)}}}"
            )
        case "bool":
            return "" if isinstance(value, bool) else f"expected boolean, got &{{{go_value(value)}}}"
        case _:
            return "" if isinstance(value, str | bool) or number else f"expected any scalar, got &{{{go_value(value)}}}"


def _map_errors(shape: Shape, value: Obj) -> list[tuple[str, str]]:
    found: list[tuple[str, str]] = []
    for name, item in value.items():
        if shape.kind == "object" and not shape.has(name) and shape.element is None:
            return [*found, (f".{name}", "field not declared in schema")]
        found += [(f".{name}{path}", text) for path, text in _errors(shape.field(name), item)]
    return found


def _list_errors(shape: Shape, value: list[Any]) -> list[tuple[str, str]]:
    assert shape.element is not None
    found: list[tuple[str, str]] = []
    seen = set()
    for i, item in enumerate(value):
        at = f"[{i}]"
        if not shape.atomic:
            try:
                key = item_key(shape, item)
            except ValueError as error:
                return [*found, ("", f"element {i}: {error}")]
            at = element_text(key)
            if key in seen:
                found.append(("", f"duplicate entries for key {at}"))
            seen.add(key)
        found += [(at + path, text) for path, text in _errors(shape.element, item)]
    return found


def to_field_set(shape: Shape, value: Any) -> Node:
    """The set of fields in a configuration: its leaves, list items and map entries."""
    return _fields(shape, value)[1] or EMPTY


def _fields(shape: Shape, value: Any) -> tuple[bool, Node]:
    """(whether the value itself is in the set, the set of fields below it)."""
    if shape.kind == "scalar" or shape.atomic:
        return True, EMPTY
    if not isinstance(value, dict | list):
        return value is not None or shape.kind == "any", EMPTY
    if isinstance(value, dict):
        return False, _map_fields(shape, value)
    if shape.kind == "list":
        return False, _list_fields(shape, value)
    return True, EMPTY


def _map_fields(shape: Shape, value: Obj) -> Node:
    out: Node = {}
    for name, item in value.items():
        in_set, below = _fields(shape.field(name), item)
        if item is None or item == {} or not (shape.kind == "object" and shape.has(name)):
            in_set = True
        if in_set or below:
            out["f:" + name] = {SELF: LEAF, **below} if in_set and below else below or LEAF
    return out


def _list_fields(shape: Shape, value: list[Any]) -> Node:
    assert shape.element is not None
    out: Node = {}
    for key, items in by_key(shape, value).items():
        below = _fields(shape.element, items[0])[1] if len(items) == 1 else EMPTY
        out[key] = {SELF: LEAF, **below} if below else LEAF
    return out


def merge(shape: Shape, live: Any, config: Any) -> Any:
    """Merge the configuration into the live value. Unchanged parts are shared. A null does not change a map or list."""
    if config is None:
        if isinstance(live, dict | list) and live and not shape.atomic:
            return live
        return None
    if shape.atomic or shape.kind == "scalar" or live is None or type(live) is not type(config):
        return live if same(live, config) else config
    if isinstance(config, dict):
        return _merge_maps(shape, live, config)
    if shape.kind == "list":
        return _merge_lists(shape, live, config)
    return live if same(live, config) else config


def _merge_maps(shape: Shape, live: Obj, config: Obj) -> Obj:
    changes = {}
    for name, item in config.items():
        live_value = live.get(name)
        merged = merge(shape.field(name), live_value, item)
        if merged is not live_value or name not in live:
            changes[name] = merged
    return {**live, **changes} if changes else live


def _merge_lists(shape: Shape, live: list[Any], config: list[Any]) -> list[Any]:
    """Merge two lists in the configuration's order. Live-only items keep their places among the others."""
    assert shape.element is not None
    live_items, config_items = by_key(shape, live), {key: items[0] for key, items in by_key(shape, config).items()}
    left = [(item_key(shape, item), item) for item in live]
    right = list(config_items)
    shared = [key for key in right if key in live_items]
    out: list[Any] = []
    merged: set[str] = set()
    i = j = 0
    while i < len(left) or j < len(right):
        key, item = left[i] if i < len(left) else ("", None)
        if i < len(left) and key in merged:
            i += 1
        elif (
            i < len(left) and j < len(right) and key != right[j] and key in config_items and shared and shared[0] != key
        ):
            i += 1  # the configuration has this item, but at a later place
        elif i < len(left) and key not in config_items:
            out.append(item)
            i += 1
        else:
            key = right[j]
            old_items = live_items.get(key, [])
            # Live items with the same key are indistinguishable, so the configuration's item replaces them all.
            out.append(
                merge(shape.element, old_items[0], config_items[key]) if len(old_items) == 1 else config_items[key]
            )
            merged.add(key)
            if shared and shared[0] == key:
                shared.pop(0)
            j += 1
    return live if len(out) == len(live) and all(a is b for a, b in zip(out, live, strict=True)) else out


def remove(shape: Shape, value: Any, fields: Node) -> Any:
    """Remove these fields and items from the value. A map or list that becomes empty is removed too (None)."""
    if not fields:
        return value
    if shape.atomic or shape.kind == "scalar" or not value:
        return None if shape.kind != "scalar" else value
    if isinstance(value, dict):
        return _remove_fields(shape, value, fields) or None
    if isinstance(value, list) and shape.kind == "list":
        return _remove_items(shape, value, fields) or None
    return value


def _remove_fields(shape: Shape, value: Obj, fields: Node) -> Obj:
    out = {}
    for name, item in value.items():
        node = fields.get("f:" + name)
        left = item if node is None else None if is_member(node) else remove(shape.field(name), item, node)
        if left is not None or item is None:
            out[name] = left
    return value if len(out) == len(value) and all(out[k] is value[k] for k in out) else out


def _remove_items(shape: Shape, value: list[Any], fields: Node) -> list[Any]:
    assert shape.element is not None
    out = []
    for item in value:
        node = fields.get(item_key(shape, item))
        if node is None:
            out.append(item)
        elif not is_member(node):
            out.append(remove(shape.element, item, node))
    return value if len(out) == len(value) and all(a is b for a, b in zip(out, value, strict=True)) else out


def without_nulls(shape: Shape, value: Any) -> Any:
    """Remove null fields, as Go's typed objects do. A null in a map of strings becomes an empty string."""
    if isinstance(value, dict):
        out = {}
        for name, item in value.items():
            inner = shape.field(name)
            kept = without_nulls(inner, item)
            if kept is None and shape.kind == "map" and inner.scalar == "string":
                kept = ""
            if kept is not None:
                out[name] = kept
        return value if len(out) == len(value) and all(out[k] is value[k] for k in out) else out
    if isinstance(value, list):
        element = shape.element if shape.element is not None and shape.kind == "list" else shape.field("")
        items = [without_nulls(element, item) for item in value]
        return value if all(a is b for a, b in zip(items, value, strict=True)) else items
    return value
