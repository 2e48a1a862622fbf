"""dataclass whose methods are compiled when they are first used, and a faster replace.

The standard library compiles seven methods for each class, which takes almost half of the time to import what a world needs.
A command uses few of them. Its module is imported only for what is rare: other options, asdict, errors.
"""

from collections.abc import Callable, Iterable
from functools import cache
from typing import TYPE_CHECKING, Any

from quorate.kernel.dataclass_fields import MISSING, Field, Standard, declared_fields

if TYPE_CHECKING:
    from dataclasses import dataclass as dataclass
    from dataclasses import field as field
    from dataclasses import replace as replace
else:
    field = Field

    def dataclass(cls: type | None = None, /, **options: bool) -> Any:
        """Like `dataclasses.dataclass`. Only classes with no other options than frozen and slots start faster."""
        if cls is None:
            return lambda cls: dataclass(cls, **options)
        if options.keys() - {"frozen", "slots"} or any(map(_is_standard, cls.__mro__[1:-1])):
            return _standard(cls, options)
        return _made(cls, options.get("frozen", False), options.get("slots", False))

    def replace(value: Any, /, **changes: Any) -> Any:
        """Like `dataclasses.replace`."""
        copy = _copiers.get(type(value)) or _copier(type(value))
        return copy(value, changes)


# Changing the class of an instance and back costs as much as setting three fields past its __setattr__.
FEW_FIELDS = 3

_generated_init: set[type] = set()
_copiers: dict[type, Callable[[Any, dict[str, Any]], Any]] = {}


def _is_standard(cls: type) -> bool:
    return "__dataclass_fields__" in cls.__dict__ and "__own_fields__" not in cls.__dict__


def _standard(cls: type, options: dict[str, bool]) -> Any:
    import dataclasses

    for name, value in list(cls.__dict__.items()):
        if isinstance(value, Field):
            setattr(cls, name, value.standard())
    return dataclasses.dataclass(cls, **options)


def _made(cls: type, frozen: bool, slots: bool) -> type:
    fields, own = declared_fields(cls), cls.__dict__
    added: dict[str, Any] = {
        "__own_fields__": fields, "__dataclass_fields__": Standard(frozen), "__dataclass_params__": Standard(frozen),
        "__match_args__": own.get("__match_args__", tuple(f.name for f in fields.values() if f.init and not f.is_named)),
    }  # fmt: skip
    for name, write in (METHODS if not frozen else FROZEN_SLOTS_METHODS if slots else FROZEN_METHODS).items():
        if name not in own or (name == "__hash__" and own[name] is None):  # None: it has an __eq__
            added[name] = _compiled_later(lambda: cls, name, write)
    if frozen:
        added["__setattr__"] = added["__delattr__"] = _refuse if slots else _refuse_fields
    elif "__hash__" not in own:
        added["__hash__"] = None
    cls = _with_slots(cls, fields, added) if slots else _in_place(cls, fields, added)
    if slots and "__init__" in added:
        _generated_init.add(cls)
    return cls


def _with_slots(cls: type, fields: dict[str, Field], added: dict[str, Any]) -> type:
    """Return a new class: slots cannot be added to one that exists."""
    inherited = {name for base in cls.__mro__[1:-1] for name in base.__dict__.get("__slots__", ())}
    content = {**cls.__dict__, **added, "__qualname__": cls.__qualname__}
    for name in (*fields, "__dict__", "__weakref__"):
        content.pop(name, None)
    content["__slots__"] = tuple(name for name in fields if name not in inherited)
    return type(cls)(cls.__name__, cls.__bases__, content)


def _in_place(cls: type, fields: dict[str, Field], added: dict[str, Any]) -> type:
    for name, value in added.items():
        setattr(cls, name, value)
        if isinstance(value, Standard):
            value.__set_name__(cls, name)
    for name in fields.keys() & cls.__annotations__.keys() & cls.__dict__.keys():
        if fields[name].default is MISSING:
            delattr(cls, name)
        else:
            setattr(cls, name, fields[name].default)
    return cls


def _fields(cls: Any) -> Iterable[Field]:
    fields: dict[str, Field] = cls.__own_fields__
    return fields.values()


def _refuse(self: object, name: str, value: object = None) -> None:
    from dataclasses import FrozenInstanceError

    raise FrozenInstanceError(f"cannot assign to field {name!r}")


def _refuse_fields(self: Any, name: str, value: object = MISSING) -> None:
    """Without slots, a subclass that is no dataclass may have attributes of its own."""
    if "__own_fields__" in type(self).__dict__ or name in self.__own_fields__:
        _refuse(self, name)
    elif value is MISSING:
        object.__delattr__(self, name)
    else:
        object.__setattr__(self, name, value)


def _standard_replace(value: Any, /, **changes: Any) -> Any:
    import dataclasses

    return dataclasses.replace(value, **changes)


@cache
def _writable(cls: type) -> type:
    """The class that an instance has while it is being filled: plain assignment is by far the fastest way to a slot."""
    plain = {name: getattr(object, name) for name in ("__init__", "__setattr__", "__delattr__")}
    return type(cls)(cls.__name__, (cls,), {"__slots__": (), **plain})


def _copier(cls: Any) -> Callable[[Any, dict[str, Any]], Any]:
    scope: dict[str, Any] = {"cls": cls, "replace": _standard_replace}
    fields = _fields(cls) if cls in _generated_init else ()
    source = "def copy(old, changes):\n"
    if fields and all(field.init for field in fields):
        scope.update(Writable=_writable(cls), names=frozenset(field.name for field in fields))
        body = ["new = Writable()", *(f"new.{field.name} = old.{field.name}" for field in fields)]
        body += ["for name in changes:", " if name not in names: return replace(old, **changes)"]  # which raises
        body += [" setattr(new, name, changes[name])", "new.__class__ = cls"]
        body += ["new.__post_init__()"] if hasattr(cls, "__post_init__") else []
        source += "".join(f" {line}\n" for line in body) + " return new"
    elif "__own_fields__" in cls.__dict__:
        names = [field.name for field in _fields(cls) if field.init]
        scope["names"] = frozenset(names)
        source += " if not changes.keys() <= names: return replace(old, **changes)\n"  # which raises
        source += f" return cls(**{{{''.join(f'{name!r}: old.{name}, ' for name in names)}**changes}})"
    else:
        source += " return replace(old, **changes)"
    exec(source, scope)
    _copiers[cls] = scope["copy"]
    return _copiers[cls]


def _assignments(cls: Any, values: dict[str, str], scope: dict[str, Any]) -> list[str]:
    """Statements that give the fields of `self` the values of these expressions."""
    assignments = [f"self.{name} = {value}" for name, value in values.items()]
    if cls.__setattr__ is _refuse_fields:
        scope["_set"] = object.__setattr__
        return [f"_set(self, {name!r}, {value})" for name, value in values.items()]
    if cls.__setattr__ is not _refuse:
        return assignments
    if len(values) <= FEW_FIELDS:
        scope.update({f"_set_{name}": getattr(cls, name).__set__ for name in values})
        return [f"_set_{name}(self, {value})" for name, value in values.items()]
    scope.update(_set_class=vars(object)["__class__"].__set__, _writable=_writable)
    return ["_class = self.__class__", "_set_class(self, _writable(_class))", *assignments, "self.__class__ = _class"]


def _compiled_later(
    owner: Callable[[], type], name: str, write: Callable[[type, dict[str, Any]], str]
) -> Callable[..., Any]:
    def method(self: object, *arguments: Any, **named: Any) -> Any:
        cls = owner()
        scope = {"cls": cls}
        exec(write(cls, scope), scope)
        compiled: Any = scope[name]
        compiled.__qualname__ = f"{cls.__qualname__}.{name}"
        setattr(cls, name, compiled)
        return compiled(self, *arguments, **named)

    return method


def _init(cls: Any, scope: dict[str, Any]) -> str:
    positional, named, values = ["self"], ["*"], {}
    for field in _fields(cls):
        name = value = field.name
        parameter = name
        if field.default is not MISSING:
            scope[f"default_{name}"] = field.default
            parameter, value = f"{name}=default_{name}", name if field.init else f"default_{name}"
        elif field.default_factory is not MISSING:
            scope[f"new_{name}"], scope["MISSING"] = field.default_factory, MISSING
            parameter = f"{name}=MISSING"
            value = f"new_{name}() if {name} is MISSING else {name}" if field.init else f"new_{name}()"
        elif not field.init:
            continue  # __post_init__ sets it
        values[name] = value
        if field.init:
            (named if field.is_named else positional).append(parameter)
    body = _assignments(cls, values, scope) or ["pass"]
    if hasattr(cls, "__post_init__"):
        body.append("self.__post_init__()")
    parameters = positional + (named if len(named) > 1 else [])
    return f"def __init__({', '.join(parameters)}):\n " + "\n ".join(body)


def _values(cls: Any, owner: str, used: Callable[[Any], Any] = lambda field: True) -> str:
    return "(" + "".join(f"{owner}.{field.name}," for field in _fields(cls) if used(field)) + ")"


def _eq(cls: type, scope: dict[str, Any]) -> str:
    ours, theirs = (_values(cls, owner, lambda field: field.compare) for owner in ("self", "other"))
    equal = f"self is other or {ours} == {theirs}"
    return f"def __eq__(self, other):\n return ({equal}) if other.__class__ is self.__class__ else NotImplemented"


def _hash(cls: type, scope: dict[str, Any]) -> str:
    values = _values(cls, "self", lambda field: field.compare if field.hash is None else field.hash)
    return f"def __hash__(self):\n return hash({values})"


def _repr(cls: Any, scope: dict[str, Any]) -> str:
    values = ", ".join(f"{f.name}={{self.{f.name}!r}}" for f in _fields(cls) if f.repr)
    return f"def __repr__(self):\n return f'{{self.__class__.__qualname__}}({values})'"


def _getstate(cls: type, scope: dict[str, Any]) -> str:
    return f"def __getstate__(self):\n return {_values(cls, 'self')}"


def _setstate(cls: Any, scope: dict[str, Any]) -> str:
    names = [field.name for field in _fields(cls)]
    unpacking = f"({''.join(f'{name}, ' for name in names)}) = state"
    body = [unpacking, *_assignments(cls, {name: name for name in names}, scope)]
    return "def __setstate__(self, state):\n " + "\n ".join(body)


METHODS = {"__init__": _init, "__eq__": _eq, "__repr__": _repr}
FROZEN_METHODS = {**METHODS, "__hash__": _hash}
FROZEN_SLOTS_METHODS = {**FROZEN_METHODS, "__getstate__": _getstate, "__setstate__": _setstate}
