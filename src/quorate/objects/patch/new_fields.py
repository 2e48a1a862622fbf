"""The fields that the creator of an object owns.

They depend on its outline, which is quick to find, and not on its values. So objects with the same outline, such as the
pods of a template, share one set, which is built once.
"""

from collections.abc import Hashable
from typing import Any

from quorate.objects.patch import fieldset as sets
from quorate.objects.patch.compare import by_key, compare
from quorate.objects.patch.fieldset import Node
from quorate.objects.patch.reset import STRIPPED
from quorate.objects.patch.shape import Shape

Obj = dict[str, Any]

MAX_OUTLINES = 512

_known: dict[tuple[Shape, Hashable], tuple[Node, Node]] = {}
"""(reset fields, owned fields) by (shape, outline)."""


def fields_of_new(shape: Shape, obj: Obj, reset: Node) -> Node:
    """Return the ordered set of the fields of a new object, except those in `reset` and those that nobody owns."""
    key = shape, _map_outline(shape, obj)
    known = _known.get(key)
    if known is None or known[0] is not reset:
        changed = sets.recursive_difference(compare(shape, {}, obj)[0], reset)
        if len(_known) >= MAX_OUTLINES:
            _known.clear()
        known = _known[key] = reset, sets.ordered_through(sets.difference(changed, STRIPPED))
    return known[1]


def _map_outline(shape: Shape, value: Obj) -> Hashable:
    """Return the names of the fields, each followed by its outline unless it is an ordinary text."""
    outline: list[Hashable] = []
    for name, item in value.items():
        outline.append(name)
        if item.__class__ is not str or not item or item == "0":
            outline.append((_outline(shape.field(name), item),))
    return tuple(outline)


def _outline(shape: Shape, value: Any) -> Hashable:
    """Return what `compare` can see of a value: the keys in it, and whether it is some type's zero value."""
    if not value or value == "0":
        return type(value).__name__, bool(value)
    if shape.atomic:
        return None
    if isinstance(value, dict):
        return "map", _map_outline(shape, value)
    if not isinstance(value, list) or shape.kind != "list":
        return None
    element = shape.element
    assert element is not None
    groups = by_key(shape, value).items()
    return "list", tuple([(key, _outline(element, items[0]) if len(items) == 1 else None) for key, items in groups])
