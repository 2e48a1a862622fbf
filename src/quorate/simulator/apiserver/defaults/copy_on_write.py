"""Copy on write: functions that return a changed copy, or the same object if nothing changes."""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any

from quorate.kube import Obj, quantity

UNSET: tuple[Any, ...] = (None, "")
POINTER: tuple[Any, ...] = (None,)
"""For fields that are pointers in Go: an empty string is a value, which validation judges."""
ZERO: tuple[Any, ...] = (None, "", 0, [])


def with_defaults(obj: Obj, values: Mapping[str, Any], unset: tuple[Any, ...] = UNSET) -> Obj:
    """Return `obj` with those of `values` whose fields are unset: absent, None or "", but not 0 or False."""
    new = obj
    for field, value in values.items():
        old = obj.get(field)
        if old in unset and old != value:
            if new is obj:
                new = {**obj}
            new[field] = value
    return new


def defaulter(
    values: Mapping[str, Any],
    functions: Mapping[str, Callable[[Any], Any]] | None = None,
    unset: tuple[Any, ...] = UNSET,
) -> Callable[[Obj], Obj]:
    """Return a function that sets defaults by path, in this order: `{"spec.ports[].protocol": "TCP"}`.

    An absent parent stays absent, unless it has a default itself. `functions` then change fields that are set, by path, too.
    """
    here: tuple[dict[str, Any], dict[str, Any]] = {}, {}
    below: dict[str, tuple[dict[str, Any], dict[str, Any]]] = {}
    for i, rules in enumerate((values, functions or {})):
        for path, rule in rules.items():
            field, _, rest = path.partition(".")
            if rest:
                below.setdefault(field, ({}, {}))[i][rest] = rule
            else:
                here[i][field] = rule
    changes = here[1] | {field: defaulter(*inner, unset) for field, inner in below.items()}
    steps = tuple((field.removesuffix("[]"), field.endswith("[]"), function) for field, function in changes.items())
    return partial(_set_defaults, here[0], steps, unset)


def _set_defaults(
    values: Mapping[str, Any],
    steps: tuple[tuple[str, bool, Callable[[Any], Any]], ...],
    unset: tuple[Any, ...],
    obj: Obj,
) -> Obj:
    new = with_defaults(obj, values, unset) if values else obj
    for field, is_list, function in steps:
        old = new.get(field)
        if old is None:
            continue
        changed = map_items(old, function) if is_list else function(old)
        if changed is not old:
            if new is obj:
                new = {**obj}
            new[field] = changed
    return new


def map_field(obj: Obj, field: str, function: Callable[[Any], Any]) -> Obj:
    """Return `obj` with `function` applied to a field, if it is set."""
    value = obj.get(field)
    if value is None:
        return obj
    done = function(value)
    return obj if done is value else {**obj, field: done}


def map_items(items: Sequence[Obj], function: Callable[[Obj], Obj]) -> Sequence[Obj]:
    """Return the list with `function` applied to each item."""
    done: list[Obj] | None = None
    for i, item in enumerate(items):
        new = function(item)
        if new is not item:
            if done is None:
                done = list(items)
            done[i] = new
    return items if done is None else done


def map_field_items(obj: Obj, field: str, function: Callable[[Obj], Obj]) -> Obj:
    """Return `obj` with `function` applied to each item of a list field."""
    items = obj.get(field)
    if not items:
        return obj
    done = map_items(items, function)
    return obj if done is items else {**obj, field: done}


def round_quantities(amounts: Obj) -> Obj:
    """Round a ResourceList up to thousandths, as Kubernetes does."""
    rounded = amounts
    for name, amount in amounts.items():
        if isinstance(amount, str) and amount[-1:] in "nu":
            rounded = {**rounded, name: quantity.from_milli(quantity.milli(amount))}
    return rounded


def round_resources(resources: Obj) -> Obj:
    """Round limits and requests up to thousandths."""
    for field in ("limits", "requests"):
        amounts = resources.get(field)
        if amounts and (rounded := round_quantities(amounts)) is not amounts:
            resources = {**resources, field: rounded}
    return resources
