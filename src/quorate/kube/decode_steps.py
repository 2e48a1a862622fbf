"""A function for each type of the schema that decodes its values: it returns the same value, or a changed copy.

The functions raise FastPathError for a value of the wrong type and for an unknown field. Each field is prepared when a body
first has it, because a command meets few of the fields of the API, and because types can be recursive.
"""

from collections.abc import Callable
from functools import cache
from operator import is_
from typing import Any

from quorate.kube import Obj
from quorate.kube.contents import skipping_unchanged
from quorate.kube.decode_scalars import CANONICAL_QUANTITIES, CANONICAL_TIMES, MAX_INT32, SCALARS, FastPathError
from quorate.kube.schema import Field, Type

Step = Callable[..., Any]
"""step(value), or step(value, old) for structs and lists: what is identical to its place in `old` is skipped."""

STORED_AS_JSON = "io.k8s.apiextensions-apiserver."
"""Prefix of the types of CustomResourceDefinitions."""
SHARED_BY_PODS = {
    "io.k8s.api.core.v1.PodSpec": (
        "containers",
        "initContainers",
        "affinity",
        "tolerations",
        "topologySpreadConstraints",
    ),
    "io.k8s.api.core.v1.PodStatus": ("conditions",),
}
"""The large fields that many pods have in common: those of a template, those that change in the same second."""

_OMITTED: Any = object()
"""Stands for a value that is left out."""


class _Struct:
    """The fields of a struct that bodies had so far, sorted by what has to be done with their values.

    texts, flags, counts, times   fields of these scalars
    structs, lists, maps          the steps of fields of these kinds
    nils                          fields that Go writes as null if they are not set
    zeros                         the values of fields that Go always writes
    """

    __slots__ = ("_rules", "_type", "counts", "flags", "lists", "maps", "nils", "structs", "texts", "times", "zeros")

    def __init__(self, struct: Type) -> None:
        self._type = struct
        self._rules: dict[str, tuple[Any, bool, Step | None]] = {}
        self.texts: set[str] = set()
        self.flags: set[str] = set()
        self.counts: set[str] = set()
        self.times: set[str] = set()
        self.structs: dict[str, Step] = {}
        self.lists: dict[str, Step] = {}
        self.maps: dict[str, Step] = {}
        self.zeros = {field.name: _zero_of(field.type) for field in struct.always_written()}
        self.nils = frozenset(name for name, zero in self.zeros.items() if zero is None)

    def decode_field(self, name: str, item: Any, old: Any) -> Any:
        """Return the decoded value of any field, or _OMITTED. `old`: its value in the committed object."""
        python, drop, step = self._rules.get(name) or self._prepare(name)
        if type(item) is python:
            if drop and not item:
                return None if name in self.nils else _OMITTED
            if step is None:
                return item
            return step(item, old) if name in self.structs or name in self.lists else step(item)
        if item is None:
            # Null counts as absent. Fields that Go always writes get their zero afterwards.
            return None if name in self.nils else _OMITTED
        if python is not None or step is None:
            raise FastPathError
        return step(item)

    def _prepare(self, name: str) -> tuple[Any, bool, Step | None]:
        """Return (Python type, whether a zero value is dropped, step) of a field."""
        field = self._type.field(name)
        if field is None:
            raise FastPathError
        kind, scalar = field.type.kind, field.type.scalar
        python, step = _step(field.type)
        if step is not None and kind in ("object", "list"):
            if name in SHARED_BY_PODS.get(self._type.name, ()):
                step = _shared_step(step)
            (self.structs if kind == "object" else self.lists)[name] = step
        elif step is not None and kind == "map":
            self.maps[name] = step
        elif scalar == "string":
            self.texts.add(name)
        elif scalar == "bool":
            self.flags.add(name)
        elif scalar in ("int32", "int64"):
            self.counts.add(name)
        elif scalar == "time":
            self.times.add(name)
        rule = self._rules[name] = python, self._drops_zero(field), step
        return rule

    def _drops_zero(self, field: Field) -> bool:
        if field.zero == "omitted":
            return field.type.kind not in ("object", "any")
        # Kubernetes stores most kinds as protobuf, from which an empty list comes back as null.
        is_collection = field.type.kind in ("list", "map")
        return field.zero == "always" and is_collection and not self._type.name.startswith(STORED_AS_JSON)


@cache
def object_step(struct: Type) -> Step:
    """Return the function that decodes a dict as this struct."""
    fields = _Struct(struct)
    texts, flags, counts, times = fields.texts, fields.flags, fields.counts, fields.times
    structs, lists, maps = fields.structs, fields.lists, fields.maps
    nils, zeros, decode_field = fields.nils, fields.zeros, fields.decode_field
    always = zeros.keys()

    def run(value: Any, old: Any = None) -> Any:
        if type(value) is not dict:
            raise FastPathError
        out = value
        for name, item in value.items():
            if old and old.get(name) is item and item is not None:
                continue
            # The usual values are handled here, which takes less time than a call of `decode_field`.
            kind = type(item)
            if kind is str:
                if (name in texts and item) or (name in times and item in CANONICAL_TIMES):
                    continue
                new = decode_field(name, item, None)
            elif kind is dict and name in structs:
                new = structs[name](item, old and old.get(name))
            elif kind is int and name in counts and 0 < item <= MAX_INT32:
                continue
            elif kind is dict and name in maps and item:
                new = maps[name](item)
            elif kind is list and name in lists and item:
                new = lists[name](item, old and old.get(name))
            elif (item is True and name in flags) or (item is None and name in nils):
                continue
            else:
                new = decode_field(name, item, old and old.get(name))
            if new is not item:
                if out is value:
                    out = value.copy()
                if new is _OMITTED:
                    del out[name]
                else:
                    out[name] = new
        if zeros and not (out is value and always <= value.keys()):
            for name in zeros:
                if name not in value or (value[name] is None and name not in nils):
                    if out is value:
                        out = value.copy()
                    out[name] = zeros[name]
        return out

    return run


def _shared_step(step: Step) -> Step:
    """Return a step that skips the contents that it knows, unless the committed object already has parts of the value."""
    remembering = skipping_unchanged(step)

    def run(value: Any, old: Any = None) -> Any:
        if old and (type(value) is not list or any(map(is_, value, old))):
            return step(value, old)
        return remembering(value)

    return run


def _zero_of(type: Type) -> Any:
    """The zero value that Go writes: null for lists, maps and times; for structs the fields that are always written."""
    match type.kind:
        case "object":
            return object_step(type)({})
        case "scalar":
            return {
                "string": "",
                "int32": 0,
                "int64": 0,
                "bool": False,
                "double": 0,
                "quantity": "0",
                "int-or-string": 0,
            }.get(type.scalar)
        case _:
            return None


def _null_item(type: Type) -> Any:
    """The value for null in a list or a map. Null bytes come back from storage as empty bytes."""
    return "" if type.kind == "scalar" and type.scalar == "bytes" else _zero_of(type)


def _step(type: Type) -> tuple[Any, Step | None]:
    """(the expected Python type or None for any, a function for the value or None)."""
    match type.kind:
        case "object":
            return dict, object_step(type)
        case "list":
            return list, _list_step(type)
        case "map":
            return dict, _map_step(type)
        case "any":
            return None, _unchanged
        case _:
            return SCALARS[type.scalar]


def _unchanged(value: Any) -> Any:
    return value


@cache
def _list_step(items: Type) -> Step:
    assert items.element is not None
    element = items.element
    python, step = _step(element)

    def run(value: list[Any], old: Any = None) -> list[Any]:
        out = value
        for i, item in enumerate(value):
            if old and i < len(old) and old[i] is item and item is not None:
                continue
            if type(item) is python:
                if step is None:
                    continue
                new = step(item)
            elif item is None:
                new = _null_item(element)
            elif step is not None and python is None:
                new = step(item)
            else:
                raise FastPathError
            if new is not item:
                if out is value:
                    out = value.copy()
                out[i] = new
        return out

    return run


@cache
def _map_step(entries: Type) -> Step:
    assert entries.element is not None
    element = entries.element
    python, step = _step(element)

    def run_texts(value: Obj) -> Obj:
        for item in value.values():
            if type(item) is not str:
                return run(value)
        return value

    def run_quantities(value: Obj) -> Obj:
        for item in value.values():
            if type(item) is not str or item not in CANONICAL_QUANTITIES:
                return run(value)
        return value

    def run(value: Obj) -> Obj:
        out = value
        for name, item in value.items():
            if type(item) is python:
                if step is None:
                    continue
                new = step(item)
            elif item is None:
                new = _null_item(element)
            elif step is not None and python is None:
                new = step(item)
            else:
                raise FastPathError
            if new is not item:
                if out is value:
                    out = value.copy()
                out[name] = new
        return out

    return run_texts if element.scalar == "string" else run_quantities if element.scalar == "quantity" else run
