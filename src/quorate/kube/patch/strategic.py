"""Strategic merge patch: a merge patch that merges lists by the merge keys of their types.

Directives in the patch: `$patch: replace|delete` in a map or a list item, `$deleteFromPrimitiveList/FIELD`,
`$setElementOrder/FIELD`, `$retainKeys`. (Kubernetes: apimachinery/pkg/util/strategicpatch, with its error messages.)
"""

from typing import Any

from quorate.kube import Obj
from quorate.kube.patch.errors import PatchError, bad_request
from quorate.kube.patch.golang import go_value, json_kind
from quorate.kube.patch.merge import same, without_nulls
from quorate.kube.patch.shape import Shape, shape_of
from quorate.kube.patch.strategic_lists import (
    DIRECTIVE,
    SET_ORDER,
    bad_type,
    check_against_order,
    delete_items,
    element_type,
    merge_items,
    merge_values,
    normalize_order,
)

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
    for key in patch:
        if key.startswith("$"):
            _merge_with_directives(shape, new, patch)
            break
    else:
        for key, value in patch.items():
            _merge_field(shape, new, key, value)
    if len(new) != len(old):
        return new
    for key, value in new.items():
        if key not in old or old[key] is not value:
            return new
    return old


def _merge_with_directives(shape: Shape, new: Obj, patch: Obj) -> None:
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
            cleaned, keep = (item, True) if isinstance(item, str) else without_directives(item)
            if keep:
                out[key] = cleaned
        return out, True
    if isinstance(value, list):
        return [v for v, keep in map(without_directives, value) if keep], True
    return value, True
