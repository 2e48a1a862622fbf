"""The fields of our dataclasses, without the standard library's module: that imports inspect, ast, dis and tokenize."""

from types import MemberDescriptorType
from typing import Any, ClassVar

MISSING: Any = object()
SETTINGS = ("default", "default_factory", "init", "repr", "hash", "compare", "kw_only")


class Field:
    """Like `dataclasses.Field`."""

    __slots__ = ("name", "type", *SETTINGS)
    name: str
    type: Any

    def __init__(
        self, *, default: Any = MISSING, default_factory: Any = MISSING, init: bool = True, repr: bool = True,
        hash: bool | None = None, compare: bool = True, kw_only: bool = MISSING,
    ) -> None:  # fmt: skip
        self.default, self.default_factory = default, default_factory
        self.init, self.repr, self.hash, self.compare, self.kw_only = init, repr, hash, compare, kw_only

    @property
    def is_named(self) -> bool:
        """Whether __init__ takes it only by its name."""
        return self.kw_only is True

    def standard(self) -> Any:
        import dataclasses

        return dataclasses.field(**{name: value for name in SETTINGS if (value := getattr(self, name)) is not MISSING})


def declared_fields(cls: type) -> dict[str, Field]:
    """Return the fields of a class that is to become a dataclass, the inherited ones first."""
    fields: dict[str, Field] = {}
    for base in cls.__mro__[-2:0:-1]:
        fields.update(getattr(base, "__own_fields__", ()))
    for name, annotation in cls.__annotations__.items():
        if getattr(annotation, "__origin__", annotation) is not ClassVar:
            fields[name] = field = _field(getattr(cls, name, MISSING))
            field.name, field.type = name, annotation
            if type(field.default).__hash__ is None:
                raise ValueError(f"mutable default for field {name} is not allowed: use default_factory")
    return fields


def _field(value: Any) -> Field:
    if isinstance(value, Field):
        return value
    if type(value).__module__ == "dataclasses":
        import dataclasses

        return Field(**{name: v for name in SETTINGS if (v := getattr(value, name)) is not dataclasses.MISSING})
    return Field(default=MISSING if isinstance(value, MemberDescriptorType) else value)


class Standard:
    """An attribute by which asdict, fields and other libraries know a dataclass. It is made when one of them asks."""

    def __init__(self, frozen: bool) -> None:
        self.frozen = frozen

    def __set_name__(self, owner: Any, name: str) -> None:
        self.owner, self.name = owner, name

    def __get__(self, instance: object, owner: type | None = None) -> Any:
        import dataclasses

        fields = [(field.name, field.type, field.standard()) for field in self.owner.__own_fields__.values()]
        twin = dataclasses.make_dataclass(
            self.owner.__name__, fields, init=False, repr=False, eq=False, frozen=self.frozen
        )
        setattr(self.owner, self.name, getattr(twin, self.name))
        return getattr(twin, self.name)
