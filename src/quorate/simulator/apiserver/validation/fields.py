"""`Fields`, an object under validation, and `Rules`, the functions that validate a kind."""

import math
from collections.abc import Callable, Mapping, Sequence
from types import MappingProxyType
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    duplicate,
    forbidden,
    immutable,
    invalid,
    not_found,
    not_supported,
    required,
    too_long,
    too_many,
    without_value,
)

TextRule = Callable[[Any], Sequence[str]]
"""From a string or number to Kubernetes' messages about it; none for a valid one."""
OWN: Any = object()
"""As the value of a check or an error: that of the named field, "" if it is absent."""
POSITIVE = "must be greater than zero"


class Fields(dict[str, Any]):
    """An object or a part of one, with its path and the errors of the whole object (Kubernetes: field.Path, ErrorList).

    `name` is a field of this part. Errors can also name a path below it ("ports[0].name"), or the part itself ("").
    The checks that return a bool report whether the field has passed.
    """

    __slots__ = ("errors", "path")

    def __init__(self, value: Obj | None, path: str = "", errors: list[FieldError] | None = None) -> None:
        if value:
            self.update(value)
        self.path = path
        self.errors = [] if errors is None else errors

    # Reading

    def at(self, name: str) -> str:
        """Return the path of a field."""
        return f"{self.path}.{name}" if self.path and name else self.path or name

    def has(self, name: str) -> bool:
        """Whether a field is set, if only to an empty value."""
        return self.get(name) is not None

    def text(self, name: str) -> str:
        return self.get(name) or ""

    def number(self, name: str) -> Any:
        """Return a number or an IntOrString; 0 if it is absent."""
        value = self.get(name)
        return 0 if value is None else value

    def child(self, name: str, value: Obj | None = OWN) -> "Fields":
        """Return a nested object, empty if it is absent; or another value at its path."""
        return Fields(self.get(name) if value is OWN else value, self.at(name), self.errors)

    def each(self, name: str) -> "list[Fields]":
        """Return the objects of a list."""
        items = self.get(name)
        if not items:
            return []
        path = self.at(name)
        return [Fields(item, f"{path}[{i}]", self.errors) for i, item in enumerate(items)]

    def entries(self, name: str) -> list[tuple[str, Any]]:
        """Return (path below this part, value) for each item of a list."""
        items = self.get(name)
        return [(f"{name}[{i}]", item) for i, item in enumerate(items)] if items else []

    def _value(self, name: str, value: Any) -> Any:
        return self.get(name, "") if value is OWN else value

    # Errors

    def required(self, name: str, detail: str = "") -> None:
        self.errors.append(required(self.at(name), detail))

    def invalid(self, name: str, detail: str, value: Any = OWN) -> None:
        self.errors.append(invalid(self.at(name), self._value(name, value), detail))

    def invalid_without_value(self, name: str, detail: str) -> None:
        self.errors.append(without_value(self.at(name), detail))

    def immutable(self, name: str, value: Any) -> None:
        self.errors.append(immutable(self.at(name), value))

    def forbidden(self, name: str, detail: str) -> None:
        self.errors.append(forbidden(self.at(name), detail))

    def not_supported(self, name: str, choices: Sequence[str], value: Any = OWN) -> None:
        self.errors.append(not_supported(self.at(name), self._value(name, value), choices))

    def duplicate(self, name: str, value: Any = OWN, detail: str = "") -> None:
        self.errors.append(duplicate(self.at(name), self._value(name, value), detail))

    def not_found(self, name: str, value: Any = OWN, detail: str = "") -> None:
        self.errors.append(not_found(self.at(name), self._value(name, value), detail))

    def too_long(self, name: str, limit: int) -> None:
        self.errors.append(too_long(self.at(name), limit))

    # Checks

    def require(self, *names: str, detail: str = "") -> bool:
        """Require fields not to be empty."""
        passed = True
        for name in names:
            if not self.get(name):
                self.required(name, detail)
                passed = False
        return passed

    def require_set(self, name: str, detail: str = "") -> bool:
        """Require a field to be set, if only to an empty value."""
        if self.get(name) is None:
            self.required(name, detail)
            return False
        return True

    def forbid(self, *names: str, detail: str) -> None:
        """Forbid fields to be set, even to an empty value."""
        for name in names:
            if self.get(name) is not None:
                self.forbidden(name, detail)

    def check(self, name: str, rule: TextRule, value: Any = OWN) -> bool:
        """Record an error for each message of the rule."""
        if value is OWN:
            value = self.get(name) or ""
        messages = rule(value)
        for message in messages:
            self.invalid(name, message, value)
        return not messages

    def check_required(self, name: str, rule: TextRule, detail: str = "") -> bool:
        value = self.get(name)
        return (not rule(value) or self.check(name, rule, value)) if value else self.require(name, detail=detail)

    def check_if_set(self, name: str, rule: TextRule) -> bool:
        value = self.get(name)
        return value is None or self.check(name, rule, value)

    def check_unless_empty(self, name: str, rule: TextRule) -> bool:
        value = self.get(name)
        return not value or self.check(name, rule, value)

    def check_number(self, name: str, rule: TextRule) -> bool:
        return self.check(name, rule, self.number(name))

    def check_each(self, name: str, rule: TextRule) -> None:
        """Check the items of a list."""
        for at, value in self.entries(name):
            self.check(at, rule, value)

    def one_of(self, name: str, choices: Sequence[str], value: Any = OWN) -> bool:
        if self._value(name, value) in choices:
            return True
        self.not_supported(name, choices, value)
        return False

    def one_of_required(self, name: str, choices: Sequence[str], detail: str = "") -> bool:
        return self.get(name) in choices or (self.require(name, detail=detail) and self.one_of(name, choices))

    def one_of_if_set(self, name: str, choices: Sequence[str]) -> bool:
        return self.get(name) is None or self.one_of(name, choices)

    def not_negative(self, *names: str, detail: str = "must be greater than or equal to 0") -> None:
        for name in names:
            if (self.get(name) or 0) < 0:
                self.invalid(name, detail)

    def positive(self, name: str, detail: str = POSITIVE) -> bool:
        return self.within(name, 1, math.inf, detail)

    def within(self, name: str, low: float, high: float, detail: str) -> bool:
        """Check that a number is in a range, both ends included. An absent one counts as 0."""
        value = self.number(name)
        if not low <= value <= high:
            self.invalid(name, detail, value)
            return False
        return True

    def at_most(self, name: str, limit: int, reason: str = "") -> None:
        if self.has(name) and self[name] > limit:
            self.invalid(name, f"must be less than or equal to {limit}{reason}")

    def max_items(self, name: str, limit: int) -> bool:
        count = len(self.get(name) or ())
        if count > limit:
            self.errors.append(too_many(self.at(name), count, limit))
        return count <= limit

    def max_length(self, name: str, limit: int) -> bool:
        if len(self.text(name)) > limit:
            self.too_long(name, limit)
            return False
        return True

    def unique(self, name: str, seen: set[Any], value: Any = OWN) -> None:
        """Check that a value is not among those seen, and add it to them."""
        value = self._value(name, value)
        if value in seen:
            self.duplicate(name, value)
        seen.add(value)

    def no_duplicates(self, name: str) -> None:
        values = self.get(name) or ()
        for i, value in enumerate(values):
            if value in values[:i]:
                self.duplicate(f"{name}[{i}]", value)

    def each_one_of(self, name: str, choices: Sequence[str]) -> None:
        for at, value in self.entries(name):
            self.one_of(at, choices, value)

    def unique_choices(self, name: str, choices: Sequence[str]) -> None:
        seen: set[str] = set()
        for at, value in self.entries(name):
            self.one_of(at, choices, value)
            self.unique(at, seen, value)

    def wildcard_alone(self, name: str, what: str) -> bool:
        """Check that a list with "*" has no other items. Return whether it has "*"."""
        values = self.get(name) or ()
        if "*" in values and len(values) > 1:
            self.invalid(name, f"if '*' is present, must not specify other {what}")
        return "*" in values

    def unchanged(self, old: Obj | None, *names: str) -> None:
        """Check that fields are the same as in the old version of this part."""
        for name in names:
            if self.get(name) != (old or {}).get(name):
                self.immutable(name, self.get(name))

    def changed(self, old: Obj | None, *names: str) -> list[str]:
        """Return the fields that differ from the old version of this part. Empty values equal absent ones."""
        return [name for name in names if (self.get(name) or None) != ((old or {}).get(name) or None)]


def errors_of(rule: Callable[..., object], value: Obj | None, path: str = "", *arguments: Any) -> list[FieldError]:
    """Return the errors that `rule(fields, *arguments)` finds in the value at a path."""
    fields = Fields(value, path)
    rule(fields, *arguments)
    return fields.errors


UpdateRule = Callable[[Fields, Obj], None]
"""Validates the new object; the second argument is the old one."""


class Rules(NamedTuple):
    """The validation of a kind, without its metadata.

    create        for a new object
    update        finds all errors of an update, including those of the new object; None: `create` does
    status        for a write to the status subresource
    subresources  for other subresources whose rules are not those of `update`
    served_as     further rules for writes through another API group, by its resource; the old object may be None
    """

    create: Callable[[Fields], None] | None = None
    update: UpdateRule | None = None
    status: UpdateRule | None = None
    subresources: Mapping[str, UpdateRule] = MappingProxyType({})
    served_as: Mapping[str, Callable[[Fields, Obj | None], None]] = MappingProxyType({})

    def validate(self, obj: Obj) -> list[FieldError]:
        fields = Fields(obj)
        if self.create is not None:
            self.create(fields)
        return fields.errors

    def validate_update(self, new: Obj, old: Obj, subresource: str = "") -> list[FieldError]:
        rule = self.status if subresource == "status" else self.subresources.get(subresource, self.update)
        if rule is None:
            return [] if subresource == "status" else self.validate(new)
        fields = Fields(new)
        rule(fields, old)
        return fields.errors


def if_spec_is_new(rule: UpdateRule) -> UpdateRule:
    """Return a rule that skips updates which share their spec with the old object."""
    return lambda new, old: None if new.get("spec") is old.get("spec") else rule(new, old)


def semantic_equal(a: Any, b: Any) -> bool:
    """Whether two values are semantically equal: empty lists and maps equal absent ones (Kubernetes: equality.Semantic)."""
    return a is b or a == b or _without_empty(a) == _without_empty(b)


def _without_empty(value: Any) -> Any:
    if isinstance(value, dict):
        fields = {k: _without_empty(v) for k, v in value.items()}
        return {k: v for k, v in fields.items() if v is not None and v != []}
    return [_without_empty(item) for item in value] if isinstance(value, list) else value
