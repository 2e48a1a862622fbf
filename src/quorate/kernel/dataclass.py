"""dataclass whose methods are compiled when they are first used, and a faster replace.

The standard library compiles seven methods for each class, which takes almost half of the time to import what a world needs.
A command uses few of them. Its module is imported only for what is rare: other options, asdict, errors.
Methods are written with the fields' positions (_0, _1) for their names, so that one compilation serves all classes of a shape.
"""

from collections.abc import Callable, Iterable
from functools import cache
from operator import attrgetter
from types import CodeType, FunctionType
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
        return _copiers.get(type(value), _first_copy)(value, changes)


# Changing the class of an instance and back costs as much as setting three fields past its __setattr__.
FEW_FIELDS = 3
# Compiling a function that copies costs as much as this many copies without it.
FEW_COPIES = 50

Method = Callable[..., Any]

_generated_init: set[type] = set()
_copies: dict[type, int] = {}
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
    for name, make in (METHODS if not frozen else FROZEN_SLOTS_METHODS if slots else FROZEN_METHODS).items():
        if name not in own or (name == "__hash__" and own[name] is None):  # None: it has an __eq__
            added[name] = _compiled_later(lambda: cls, name, make)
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


def _numbered(cls: Any) -> dict[str, Field]:
    """The fields by the names that they have in sources."""
    return {f"_{position}": field for position, field in enumerate(_fields(cls))}


@cache
def _code(source: str) -> CodeType:
    return next(part for part in compile(source, "<string>", "exec").co_consts if isinstance(part, CodeType))


def _function(cls: type, source: str, scope: dict[str, Any]) -> FunctionType:
    """The function that `source` defines, with the names of the fields in place of their positions."""
    code, names = _code(source), {number: field.name for number, field in _numbered(cls).items()}
    variables, attributes = (tuple(map(names.get, used, used)) for used in (code.co_varnames, code.co_names))
    return FunctionType(code.replace(co_varnames=variables, co_names=attributes), scope)


def _first_copy(value: Any, changes: dict[str, Any]) -> Any:
    """Copy by __init__, until the class has been copied so often that a function of its own pays."""
    cls = type(value)
    if "__own_fields__" not in cls.__dict__:
        return _standard_replace(value, **changes)
    values = {field.name: getattr(value, field.name) for field in _fields(cls) if field.init}
    if not changes.keys() <= values.keys():
        return _standard_replace(value, **changes)  # which raises
    if cls in _generated_init and len(values) == len(cls.__own_fields__):
        _copies[cls] = _copies.get(cls, 0) + 1
        if _copies[cls] >= FEW_COPIES:
            _copiers[cls] = _copier(cls)
    return cls(**values | changes)


def _copier(cls: Any) -> Callable[[Any, dict[str, Any]], Any]:
    body = ["new = Writable()", *(f"new.{number} = old.{number}" for number in _numbered(cls))]
    body += ["for name in changes:", " if name not in names: return replace(old, **changes)"]  # which raises
    body += [" setattr(new, name, changes[name])", "new.__class__ = cls"]
    body += ["new.__post_init__()"] if hasattr(cls, "__post_init__") else []
    scope = {"cls": cls, "replace": _standard_replace, "Writable": _writable(cls), "names": cls.__own_fields__}
    return _function(cls, "def copy(old, changes):\n " + "\n ".join([*body, "return new"]), scope)


def _assignments(cls: Any, values: dict[str, str], scope: dict[str, Any]) -> list[str]:
    """Statements that give the fields of `self` the values of these expressions."""
    assignments = [f"self.{number} = {value}" for number, value in values.items()]
    if cls.__setattr__ is _refuse_fields:
        scope.update({f"name{number}": field.name for number, field in _numbered(cls).items()}, _set=object.__setattr__)
        return [f"_set(self, name{number}, {value})" for number, value in values.items()]
    if cls.__setattr__ is not _refuse:
        return assignments
    if len(values) <= FEW_FIELDS:
        scope.update({f"_set{number}": getattr(cls, field.name).__set__ for number, field in _numbered(cls).items()})
        return [f"_set{number}(self, {value})" for number, value in values.items()]
    scope.update(_set_class=vars(object)["__class__"].__set__, _writable=_writable)
    return ["_class = self.__class__", "_set_class(self, _writable(_class))", *assignments, "self.__class__ = _class"]


def _compiled_later(owner: Callable[[], type], name: str, make: Callable[[type], Method]) -> Method:
    def method(self: object, *arguments: Any, **named: Any) -> Any:
        cls = owner()
        compiled = make(cls)
        compiled.__qualname__ = f"{cls.__qualname__}.{name}"
        setattr(cls, name, compiled)
        return compiled(self, *arguments, **named)

    return method


def _init(cls: Any) -> Method:
    scope: dict[str, Any] = {"MISSING": MISSING}
    positional, named, values = ["self"], ["*"], {}
    defaults, named_defaults = [], {}
    for number, field in _numbered(cls).items():
        has_factory = field.default_factory is not MISSING
        has_default = has_factory or field.default is not MISSING
        if has_factory:
            scope[f"new{number}"] = field.default_factory
            values[number] = f"new{number}() if {number} is MISSING else {number}" if field.init else f"new{number}()"
        elif field.init:
            values[number] = number
        elif has_default:  # otherwise __post_init__ sets it
            scope[f"default{number}"], values[number] = field.default, f"default{number}"
        if not field.init:
            continue
        (named if field.is_named else positional).append(number)
        if has_default and field.is_named:
            named_defaults[field.name] = field.default
        elif has_default:
            defaults.append(field.default)
        elif defaults and not field.is_named:
            raise TypeError(f"non-default argument {field.name!r} follows default argument")
    body = _assignments(cls, values, scope) or ["pass"]
    if hasattr(cls, "__post_init__"):
        body.append("self.__post_init__()")
    parameters = positional + (named if len(named) > 1 else [])
    init = _function(cls, f"def __init__({', '.join(parameters)}):\n " + "\n ".join(body), scope)
    init.__defaults__, init.__kwdefaults__ = tuple(defaults) or None, named_defaults or None
    return init


def _values(cls: Any, owner: str, used: Callable[[Any], Any]) -> str:
    return "(" + "".join(f"{owner}.{number}," for number, field in _numbered(cls).items() if used(field)) + ")"


def _eq(cls: type) -> Method:
    ours, theirs = (_values(cls, owner, lambda field: field.compare) for owner in ("self", "other"))
    result = f"(self is other or {ours} == {theirs}) if other.__class__ is self.__class__ else NotImplemented"
    return _function(cls, f"def __eq__(self, other):\n return {result}", {})


def _hash(cls: type) -> Method:
    values = _values(cls, "self", lambda field: field.compare if field.hash is None else field.hash)
    return _function(cls, f"def __hash__(self):\n return hash({values})", {})


def _repr(cls: type) -> Method:
    values = ", ".join(f"{field.name}={{self.{number}!r}}" for number, field in _numbered(cls).items() if field.repr)
    return _function(cls, f"def __repr__(self):\n return f'{{self.__class__.__qualname__}}({values})'", {})


def _getstate(cls: Any) -> Method:
    names = [field.name for field in _fields(cls)]
    if len(names) < 2:  # attrgetter returns no tuple then
        return lambda self: tuple([getattr(self, name) for name in names])
    values = attrgetter(*names)
    return lambda self: values(self)


def _setstate(cls: Any) -> Method:
    setters = [getattr(cls, field.name).__set__ for field in _fields(cls)]

    def setstate(self: object, state: tuple[Any, ...]) -> None:
        for setter, value in zip(setters, state, strict=True):
            setter(self, value)

    return setstate


METHODS = {"__init__": _init, "__eq__": _eq, "__repr__": _repr}
FROZEN_METHODS = {**METHODS, "__hash__": _hash}
FROZEN_SLOTS_METHODS = {**FROZEN_METHODS, "__getstate__": _getstate, "__setstate__": _setstate}
