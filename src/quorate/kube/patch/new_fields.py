"""The fields that the creator of an object owns.

They depend on its outline, which is quick to find, and not on its values. So objects with the same outline, such as the
pods of a template, share one set, which is built once.
"""

from collections.abc import Hashable
from typing import Any

from quorate.kube import Obj
from quorate.kube.patch import fieldset as sets
from quorate.kube.patch.compare import by_key, compare
from quorate.kube.patch.fieldset import Node
from quorate.kube.patch.reset import STRIPPED
from quorate.kube.patch.shape import Shape

MAX_OUTLINES = 512
_SCALARS = frozenset({str, int, bool})

_known: dict[tuple[Shape, Hashable], tuple[Node, Node]] = {}
"""(reset fields, owned fields) by (shape, outline)."""


def fields_of_new(shape: Shape, obj: Obj, reset: Node) -> Node:
    """Return the ordered set of the fields of a new object, except those in `reset` and those that nobody owns."""
    # `compare` looks into the object itself even if its type is atomic.
    key = shape, _outline(shape, obj, True)
    known = _known.get(key)
    if known is None or known[0] is not reset:
        changed = sets.recursive_difference(compare(shape, {}, obj)[0], reset)
        if len(_known) >= MAX_OUTLINES:
            _known.clear()
        known = _known[key] = reset, sets.ordered_through(sets.difference(changed, STRIPPED))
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
