"""The reader of hand-written files: configuration, drills, playbooks, SLOs, the software catalog.

msgspec checks a value against a type. This module finds the lines of the errors and says what to write instead.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from difflib import get_close_matches
from types import NoneType, UnionType
from typing import Annotated, Any, Literal, TypeVar, Union, dataclass_transform, get_args, get_origin, overload

import msgspec

from quorate.errors import ConfigError
from quorate.kube import go_yaml
from quorate.kube.clock import Duration
from quorate.kube.times import parse_duration

T = TypeVar("T")

Text = Annotated[str, msgspec.Meta(pattern=r"\S", description="a text")]
"""Not empty. The description of a `Meta` completes the message "write ..."."""
Texts = str | tuple[str, ...]
"""A single text counts as a list of one: see `listed`."""
_KINDS = {str: "a text", bool: "true or false", int: "a whole number", float: "a number", dict: "a map", list: "a list"}


@dataclass_transform(frozen_default=True, kw_only_default=True, field_specifiers=(msgspec.field,))
class Section(msgspec.Struct, frozen=True, forbid_unknown_fields=True, kw_only=True, rename="kebab"):
    """The base of the maps in a file. A ValueError of `__post_init__` is reported at the map."""


def listed(value: T | tuple[T, ...]) -> tuple[T, ...]:
    return value if isinstance(value, tuple) else (value,)


def suggestion(word: str, known: Iterable[str]) -> str:
    """Return "did you mean ...?" for a misspelt name, else all names that exist."""
    names = list(known)
    similar = get_close_matches(word, names, n=1)
    return f"did you mean {similar[0]}?" if similar else f"known: {', '.join(names) or 'none'}"


@dataclass(frozen=True, slots=True)
class Field:
    """A value and its place in a file. A missing field has the value None. All methods raise ConfigError.

    text, first_line   the document and where it begins; "" for a value that was not read from a file
    """

    value: Any
    file: str
    path: tuple[str | int, ...] = ()
    text: str = ""
    first_line: int = 1

    @property
    def place(self) -> str:
        """E.g. "slos.yaml:12": the line of its key, or of the nearest map or list around it that exists."""
        if not self.text:
            return self.file
        node = go_yaml.compose(self.text)
        start = line = node.start_mark.line
        for part in self.path:
            entries = enumerate(node.value) if node.id == "sequence" else ()
            found = [(item, item) for i, item in entries if i == part]
            found += [entry for entry in node.value if entry[0].value == part] if node.id == "mapping" else []
            if not found:
                break
            line, node = found[-1][0].start_mark.line, found[-1][1]
        return f"{self.file}:{self.first_line + line - start}"

    def error(self, problem: str) -> ConfigError:
        path = "".join(f"[{part}]" if isinstance(part, int) else f".{part}" for part in self.path).removeprefix(".")
        return ConfigError(": ".join(part for part in (self.place, path, problem) if part))

    @property
    def is_set(self) -> bool:
        return self.value is not None

    def __getitem__(self, key: str) -> "Field":
        return replace(self, value=(self.read(dict | None) or {}).get(key), path=(*self.path, key))

    def items(self) -> list["Field"]:
        """Return the items of a list that is not empty."""
        self.read(Annotated[list, msgspec.Meta(min_length=1, description="a list of one or more")])
        return self.each()

    def each(self) -> list["Field"]:
        """Return the items of a list; a single value is a list of one."""
        if not isinstance(self.value, list):
            return [self] if self.is_set else []
        return [replace(self, value=item, path=(*self.path, i)) for i, item in enumerate(self.value)]

    @overload
    def read(self, kind: type[T]) -> T: ...
    @overload
    def read(self, kind: object) -> Any: ...
    def read(self, kind: Any) -> Any:
        """Return the value as this type. The error has a line for each problem."""
        try:
            return msgspec.convert(self.value, kind)
        except msgspec.ValidationError:
            raise ConfigError("\n".join(map(str, self._errors(kind)))) from None

    def only(self, *known: str) -> "Field":
        """Return this map, if it has no other keys."""
        for error in self._unknown_fields(known):
            raise error
        return self

    def one_of(self, *keys: str) -> str:
        """Return the one of these keys that the map has."""
        present = [key for key in keys if self[key].is_set]
        if len(present) != 1:
            raise self.error(f"write {'only ' if present else ''}one of {', '.join(present or keys)}")
        return present[0]

    def choice(self, *choices: str) -> str:
        return str(self.read(Literal[choices]))

    def names(self, what: str, known: Collection[str]) -> tuple[str, ...]:
        """Return one name or a list of names, each of a known thing of the kind `what`."""
        for item in self.each():
            if item.read(Text) not in known:
                raise item.error(f"no such {what}: {item.value} ({suggestion(item.value, known)})")
        return tuple(item.value for item in self.each())

    def duration(self, default: Duration) -> Duration:
        try:
            return parse_duration(str(self.value)) if self.is_set else default
        except ValueError as error:
            raise self.error(str(error)) from None

    def _unknown_fields(self, known: Collection[str]) -> list[ConfigError]:
        keys = self.read(dict | None) or {}
        return [self[key].error(f"unknown field ({suggestion(key, known)})") for key in keys if key not in known]

    def _errors(self, kind: Any) -> list[ConfigError]:
        """Find the innermost values that msgspec rejects. It reports only the first, and without its line."""
        try:
            msgspec.convert(self.value, kind)
        except msgspec.ValidationError as error:
            if errors := [inner for option in _options(kind) for inner in self._inner_errors(option)]:
                return errors
            if error.__cause__:
                return [self.error(str(error.__cause__))]
            found = _KINDS[type(self.value)] if self.value and isinstance(self.value, dict | list) else repr(self.value)
            wanted = f"write {_description(kind)}"
            wanted += " (in quotes)" if str in _options(kind) and isinstance(self.value, int | float) else ""
            return [self.error(f"{wanted}, not {found[:60]}" if self.is_set else f"is missing: {wanted}")]
        return []

    def _inner_errors(self, kind: Any) -> Iterator[ConfigError]:
        arguments = get_args(kind)
        if isinstance(self.value, dict) and _is_struct(kind):
            fields = msgspec.structs.fields(kind)
            if kind.__struct_config__.forbid_unknown_fields:
                yield from self._unknown_fields([field.encode_name for field in fields])
            for field in (f for f in fields if f.required or f.encode_name in self.value):
                yield from self[field.encode_name]._errors(field.type)
        elif isinstance(self.value, dict) and get_origin(kind) in (dict, Mapping):
            for key in self.value:
                yield from replace(self[key], value=key)._errors(arguments[0]) or self[key]._errors(arguments[1])
        elif isinstance(self.value, list) and get_origin(kind) in (list, tuple):
            for item in self.each():
                yield from item._errors(arguments[0])


def _is_struct(kind: Any) -> bool:
    return isinstance(kind, type) and issubclass(kind, msgspec.Struct)


def _options(kind: Any) -> list[Any]:
    """Return the plain types of a union, without their constraints."""
    if get_origin(kind) is Annotated:
        return _options(get_args(kind)[0])
    return [o for one in get_args(kind) for o in _options(one)] if get_origin(kind) in (Union, UnionType) else [kind]


def _description(kind: Any) -> str:
    origin, arguments = get_origin(kind) or kind, get_args(kind)
    if origin is Annotated:
        return arguments[-1].description or _description(arguments[0])
    if origin is Literal:
        return " or ".join(map(str, arguments))
    if origin in (Union, UnionType):
        return " or ".join(dict.fromkeys(_description(option) for option in arguments if option is not NoneType))
    if _is_struct(kind):
        return f"a map with {', '.join(kind.__struct_encode_fields__)}"
    return _KINDS.get(origin) or _KINDS[list if origin is tuple else dict]


def documents(text: str | bytes, file: str) -> list[Field]:
    """Return the documents of a YAML or JSON file that are not empty. Raises ConfigError, also for a key that is written twice."""
    text = go_yaml.decode(text) if isinstance(text, bytes) else text
    try:
        read = list(go_yaml.documents(text))
    except go_yaml.YamlError as error:
        raise ConfigError(f"{file}{f':{error.line}' if error.line else ''}: not YAML: {error}") from None
    for line, key in (duplicate for document in read for duplicate in document.duplicates):
        raise ConfigError(f"{file}:{line}: {key} is written twice: remove one")
    return [Field(document.value, file, (), document.text, document.line) for document in read]


def document(text: str | bytes, file: str) -> Field:
    """Return the only document of a file; that of an empty file is not set. Raises ConfigError."""
    first, *more = documents(text, file) or [Field(None, file)]
    if more:
        raise more[0].error("a second document: write all into one")
    return first
