"""dataclass whose methods are compiled when they are first used, and a faster replace.

The standard library compiles seven methods for each class, which takes almost half of the time to import what a world needs.
A command uses few of them.
"""

import dataclasses
from collections.abc import Callable
from functools import cache
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from dataclasses import dataclass as dataclass
    from dataclasses import replace as replace
else:

    def dataclass(cls: type | None = None, /, **options: bool) -> Any:
        """Like `dataclasses.dataclass`. Only classes with slots=True, and no other option than frozen, start faster."""
        if cls is None:
            return lambda cls: dataclass(cls, **options)
        if not options.get("slots") or options.keys() - {"frozen", "slots"}:
            return dataclasses.dataclass(cls, **options)
        return _with_slots(cls, options.get("frozen", False))

    def replace(value: Any, /, **changes: Any) -> Any:
        """Like `dataclasses.replace`."""
        copy = _copiers.get(type(value)) or _copier(type(value))
        return copy(value, changes)


# Changing the class of an instance and back costs as much as setting three fields past its __setattr__.
FEW_FIELDS = 3

_generated_init: set[type] = set()
_copiers: dict[type, Callable[[Any, dict[str, Any]], Any]] = {}


def _with_slots(cls: type, frozen: bool) -> type:
    has_text = bool(cls.__doc__)
    cls.__doc__ = cls.__doc__ or cls.__name__  # otherwise the standard library compiles a signature for it
    made: Any = dataclasses.dataclass(init=False, repr=False, eq=False, slots=True)(cls)
    if not has_text:
        made.__doc__ = None
    for name, write in (FROZEN_METHODS if frozen else METHODS).items():
        if name not in cls.__dict__ or (name == "__hash__" and cls.__dict__[name] is None):  # None: it has an __eq__
            setattr(made, name, _compiled_later(made, name, write))
    if "__init__" not in cls.__dict__:
        _generated_init.add(made)
    if frozen:
        made.__setattr__ = made.__delattr__ = _refuse
    elif "__hash__" not in cls.__dict__:
        made.__hash__ = None
    return made


def _refuse(self: object, name: str, value: object = None) -> None:
    raise dataclasses.FrozenInstanceError(f"cannot assign to field {name!r}")


@cache
def _writable(cls: type) -> type:
    """The class that an instance has while it is being filled: plain assignment is by far the fastest way to a slot."""
    plain = {name: getattr(object, name) for name in ("__init__", "__setattr__", "__delattr__")}
    return type(cls)(cls.__name__, (cls,), {"__slots__": (), **plain})


def _copier(cls: Any) -> Callable[[Any, dict[str, Any]], Any]:
    scope: dict[str, Any] = {"cls": cls, "replace": dataclasses.replace}
    fields = dataclasses.fields(cls) if cls in _generated_init else ()
    source = "def copy(old, changes):\n"
    if fields and all(field.init for field in fields):
        scope.update(Writable=_writable(cls), names=frozenset(field.name for field in fields))
        body = ["new = Writable()", *(f"new.{field.name} = old.{field.name}" for field in fields)]
        body += ["for name in changes:", " if name not in names: return replace(old, **changes)"]  # which raises
        body += [" setattr(new, name, changes[name])", "new.__class__ = cls"]
        body += ["new.__post_init__()"] if hasattr(cls, "__post_init__") else []
        source += "".join(f" {line}\n" for line in body) + " return new"
    else:
        source += " return replace(old, **changes)"
    exec(source, scope)
    _copiers[cls] = scope["copy"]
    return _copiers[cls]


def _assignments(cls: Any, values: dict[str, str], scope: dict[str, Any]) -> list[str]:
    """Statements that give the fields of `self` the values of these expressions."""
    assignments = [f"self.{name} = {value}" for name, value in values.items()]
    if cls.__setattr__ is not _refuse:
        return assignments
    if len(values) <= FEW_FIELDS:
        scope.update({f"_set_{name}": getattr(cls, name).__set__ for name in values})
        return [f"_set_{name}(self, {value})" for name, value in values.items()]
    scope.update(_set_class=vars(object)["__class__"].__set__, _writable=_writable)
    return ["_class = self.__class__", "_set_class(self, _writable(_class))", *assignments, "self.__class__ = _class"]


def _compiled_later(cls: type, name: str, write: Callable[[type, dict[str, Any]], str]) -> Callable[..., Any]:
    def method(self: object, *arguments: Any, **named: Any) -> Any:
        scope = {"cls": cls}
        exec(write(cls, scope), scope)
        compiled: Any = scope[name]
        compiled.__qualname__ = f"{cls.__qualname__}.{name}"
        setattr(cls, name, compiled)
        return compiled(self, *arguments, **named)

    return method


def _init(cls: Any, scope: dict[str, Any]) -> str:
    positional, named, values = ["self"], ["*"], {}
    for field in dataclasses.fields(cls):
        name = value = field.name
        parameter = name
        if field.default is not dataclasses.MISSING:
            scope[f"default_{name}"] = field.default
            parameter, value = f"{name}=default_{name}", name if field.init else f"default_{name}"
        elif field.default_factory is not dataclasses.MISSING:
            scope[f"new_{name}"], scope["MISSING"] = field.default_factory, dataclasses.MISSING
            parameter = f"{name}=MISSING"
            value = f"new_{name}() if {name} is MISSING else {name}" if field.init else f"new_{name}()"
        elif not field.init:
            continue  # __post_init__ sets it
        values[name] = value
        if field.init:
            (named if field.kw_only else positional).append(parameter)
    body = _assignments(cls, values, scope) or ["pass"]
    if hasattr(cls, "__post_init__"):
        body.append("self.__post_init__()")
    parameters = positional + (named if len(named) > 1 else [])
    return f"def __init__({', '.join(parameters)}):\n " + "\n ".join(body)


def _values(cls: Any, owner: str, used: Callable[[Any], Any] = lambda field: True) -> str:
    return "(" + "".join(f"{owner}.{field.name}," for field in dataclasses.fields(cls) if used(field)) + ")"


def _eq(cls: type, scope: dict[str, Any]) -> str:
    ours, theirs = (_values(cls, owner, lambda field: field.compare) for owner in ("self", "other"))
    equal = f"self is other or {ours} == {theirs}"
    return f"def __eq__(self, other):\n return ({equal}) if other.__class__ is self.__class__ else NotImplemented"


def _hash(cls: type, scope: dict[str, Any]) -> str:
    values = _values(cls, "self", lambda field: field.compare if field.hash is None else field.hash)
    return f"def __hash__(self):\n return hash({values})"


def _repr(cls: Any, scope: dict[str, Any]) -> str:
    values = ", ".join(f"{f.name}={{self.{f.name}!r}}" for f in dataclasses.fields(cls) if f.repr)
    return f"def __repr__(self):\n return f'{{self.__class__.__qualname__}}({values})'"


def _getstate(cls: type, scope: dict[str, Any]) -> str:
    return f"def __getstate__(self):\n return {_values(cls, 'self')}"


def _setstate(cls: Any, scope: dict[str, Any]) -> str:
    names = [field.name for field in dataclasses.fields(cls)]
    unpacking = f"({''.join(f'{name}, ' for name in names)}) = state"
    body = [unpacking, *_assignments(cls, {name: name for name in names}, scope)]
    return "def __setstate__(self, state):\n " + "\n ".join(body)


METHODS = {"__init__": _init, "__eq__": _eq, "__repr__": _repr}
FROZEN_METHODS = {**METHODS, "__hash__": _hash, "__getstate__": _getstate, "__setstate__": _setstate}
