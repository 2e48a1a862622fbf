"""Our dataclasses behave as those of the standard library."""

import dataclasses
import pickle
from contextlib import suppress
from dataclasses import FrozenInstanceError, field
from typing import Any, ClassVar

import orjson
import pytest

from quorate.kernel.dataclass import FEW_COPIES, dataclass, replace
from quorate.kernel.dataclass import field as our_field


@dataclass(frozen=True, slots=True)
class Ours:
    """A class with every kind of field."""

    a: int
    b: str = "x"
    c: list[int] = field(default_factory=list, hash=False)
    d: int = field(default=0, compare=False, repr=False)
    e: str = field(init=False, compare=False)
    f: int = field(default=7, kw_only=True)

    def __post_init__(self) -> None:
        object.__setattr__(self, "e", self.b * 2)


Standard: Any = dataclasses.dataclass(frozen=True, slots=True)(
    type("Ours", (), {**{k: v for k, v in vars(Ours).items() if k in ("__annotations__", "__post_init__", "__module__")},
    "b": "x", "c": field(default_factory=list, hash=False), "d": field(default=0, compare=False, repr=False),
    "e": field(init=False, compare=False), "f": field(default=7, kw_only=True)})
)  # fmt: skip


@dataclass(frozen=True, slots=True)
class Derived(Ours):
    g: int = 5


@dataclass(frozen=True, slots=True)
class Empty:
    pass


@pytest.mark.parametrize("arguments", [(1,), (1, "y"), (1, "y", [2]), (1, "y", [2], 3)])
def test_values_texts_and_hashes_are_the_same(arguments: tuple[Any, ...]) -> None:
    ours, standard = Ours(*arguments, f=8), Standard(*arguments, f=8)
    assert dataclasses.asdict(ours) == dataclasses.asdict(standard)
    assert repr(ours) == repr(standard) and hash(ours) == hash(standard)
    assert Ours.__match_args__ == Standard.__match_args__


def test_equality_needs_the_same_class_and_compared_fields() -> None:
    assert Ours(1, d=1) == Ours(1, d=2) != Ours(1, f=1)
    assert Ours(1) != Derived(1) and Ours(1) != 1 and Empty() == Empty()


def test_a_default_factory_is_called_for_each_instance() -> None:
    assert Ours(1).c is not Ours(1).c


@pytest.mark.parametrize("value", [Ours(1, "y", [3], 4, f=5), Derived(1, g=6), Empty()])
def test_pickled_copied_and_replaced(value: Any) -> None:
    again = pickle.loads(pickle.dumps(value))
    assert again == value and dataclasses.asdict(again) == dataclasses.asdict(value)
    assert dataclasses.replace(value) == value


def test_it_cannot_be_changed() -> None:
    value = Ours(1)
    for change in (lambda: setattr(value, "a", 2), lambda: delattr(value, "a"), lambda: setattr(value, "z", 2)):
        with pytest.raises(FrozenInstanceError):
            change()
    assert value.a == 1 and not hasattr(value, "__dict__")


def test_missing_and_unknown_arguments_are_errors() -> None:
    for arguments, named in (((), {}), ((1,), {"z": 2}), ((1, "", [], 0, 7), {})):
        with pytest.raises(TypeError, match=r"__init__\(\)"):
            Ours(*arguments, **named)  # type: ignore[arg-type]


def test_a_method_of_the_class_is_kept() -> None:
    @dataclass(frozen=True, slots=True)
    class Own:
        a: int

        def __repr__(self) -> str:
            return "own"

        def __eq__(self, other: object) -> bool:
            return True

    assert repr(Own(1)) == "own" and Own(1) == 2 and hash(Own(1)) == hash((1,))


@dataclass(frozen=True, slots=True)
class Checked:
    a: int
    b: int = 2
    c: list[int] = field(default_factory=list)
    d: int = field(default=4, kw_only=True)

    def __post_init__(self) -> None:
        if self.a < 0:
            raise ValueError("negative")


class Plain(Checked):
    """A subclass that is no dataclass itself."""


@pytest.mark.parametrize("value", [Checked(1), Plain(1), Ours(1), Derived(1), Standard(1), Empty(), 1])
@pytest.mark.parametrize("changes", [{}, {"a": 5}, {"d": 0, "b": 1}, {"a": -1}, {"e": ""}, {"__class__": Plain}])
def test_replace_gives_and_raises_what_the_standard_one_does(value: Any, changes: dict[str, Any]) -> None:
    def outcome(function: Any) -> Any:
        try:
            new = function(value, **changes)
        except (TypeError, ValueError) as error:
            return repr(error)
        with pytest.raises(FrozenInstanceError):
            new.a = 0
        return type(new), dataclasses.asdict(new), new is value

    for _ in range(FEW_COPIES + 2):
        assert outcome(replace) == outcome(dataclasses.replace)


def test_classes_of_one_shape_have_their_own_names_and_defaults() -> None:
    @dataclass(frozen=True, slots=True)
    class One:
        a: int
        b: int = 1

    @dataclass(frozen=True, slots=True)
    class Other:
        b: int
        a: int = 2

    assert dataclasses.asdict(One(a=0)) == {"a": 0, "b": 1} and dataclasses.asdict(Other(b=0)) == {"b": 0, "a": 2}
    with pytest.raises(TypeError, match="argument: 'b'"):
        Other(a=0)  # type: ignore[call-arg]


def test_an_instance_keeps_its_class() -> None:
    assert type(Plain(1)) is Plain and type(pickle.loads(pickle.dumps(Checked(1)))) is Checked


@dataclass(slots=True)
class Mutable:
    a: int
    b: list[int] = field(default_factory=list)


def test_one_that_is_not_frozen_can_be_changed_and_has_no_hash() -> None:
    value = Mutable(1)
    value.a = 2
    assert pickle.loads(pickle.dumps(value)) == value == replace(Mutable(1), a=2) != Mutable(1)
    assert repr(value) == "Mutable(a=2, b=[])"
    with pytest.raises(TypeError, match="unhashable"):
        hash(value)


@pytest.mark.parametrize(
    "options", [{}, {"frozen": True}, {"slots": True}, {"frozen": True, "slots": True}, {"order": True}]
)
def test_with_our_fields_a_class_is_as_the_standard_one(options: dict[str, bool]) -> None:
    def described(decorator: Any, field: Any, replace: Any) -> Any:
        @decorator(**options)
        class Sample:
            a: int
            b: list[int] = field(default_factory=list)
            c: int = field(default=3, repr=False, kw_only=True)
            d: ClassVar[int] = 4

        class Child(Sample):
            pass

        def can_set(value: object, name: str) -> bool:
            with suppress(AttributeError, TypeError):
                setattr(value, name, 0)
                return True
            return False

        fields = [(f.name, f.type, f.default, f.default_factory, f.repr, f.kw_only) for f in dataclasses.fields(Sample)]
        names = [name for name in vars(Sample) if not name.startswith("_")]
        changed = replace(Sample(1), c=5)
        writable = [can_set(Sample(1), "a"), can_set(Sample(1), "z"), can_set(Child(1), "a")]
        writable += [] if "slots" in options else [can_set(Child(1), "z")]
        return fields, names, Sample.__match_args__, repr(changed), orjson.dumps(changed), writable, not Sample.__hash__

    assert described(dataclass, our_field, replace) == described(dataclasses.dataclass, field, dataclasses.replace)
