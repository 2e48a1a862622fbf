"""What an operator makes of a custom resource: the format of the files in `operators/`."""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from functools import cache
from pathlib import Path
from typing import Annotated, Any, Literal

import msgspec

from quorate.kube import Obj
from quorate.kube.compiled import CompiledFolder
from quorate.kube.config import Field, Section, Text, documents
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.software.templates import (
    EXPRESSION,
    FOR_EACH,
    IF,
    VARIABLES,
    TemplateError,
    Variables,
    compiled,
    instances,
)

Template = Any
"""A value that may contain expressions."""
Pointer = Annotated[str, msgspec.Meta(pattern=r"^/", description="a JSON pointer, such as /spec/replicas")]
GIVEN = ("resource", "name", "spec", "value")
"""The variables that no file declares. `value` is known in fixes only."""


class Repeated(Section):
    """What may appear several times, or not at all."""

    for_each: dict[str, Template] = msgspec.field(default_factory=dict)
    variables: dict[str, Template] = msgspec.field(default_factory=dict)
    condition: Template = msgspec.field(name=IF, default=True)

    def instances(self, variables: Variables) -> Iterator[Variables]:
        """Yield the variables of each appearance. Raises TemplateError."""
        return instances({FOR_EACH: self.for_each, VARIABLES: self.variables, IF: self.condition}, variables)


class Related(Section):
    """Other objects that the operator reads. `where` tests `item`. With `needs_resource`, one without it is not judged."""

    kind: Text
    group: str | None = None
    where: Template = True
    any_namespace: bool = False
    needs_resource: bool = False
    defaults: Obj = msgspec.field(default_factory=dict)


class FieldFix(Repeated, kw_only=True):
    """Which fields of the resource (`set`) change a field of a made object (`of`), or make an object of the kind `of`.

    `note` is a warning; without `set`, how to make the change.
    """

    of: Text
    set: dict[Pointer, Template] = msgspec.field(default_factory=dict)
    note: str = ""
    written_in: Template = None


class Made(Repeated):
    """What StatefulSets and other objects have in common. `written_in`: the related object that has its fields."""

    written_in: Template = None
    fixes: tuple[FieldFix, ...] = ()


class MadeSet(Made, kw_only=True):
    """A StatefulSet, or the equivalent of pods that the operator makes by itself."""

    name: Text
    replicas: Template
    pod: Template
    labels: Template = None
    claims: Template = None
    spec: Template = None
    overrides: Template = None
    software: Template = None
    settings: Template = None
    quorum: Template = None


class MadeObject(Made, kw_only=True):
    """A Service, a PodDisruptionBudget or any other object. `owned`: whether a PVC is deleted with the resource."""

    object: Obj
    owned: Template = None


class Mistake(Repeated, kw_only=True):
    """A mistake that only this operator's resources can have. `set` makes the `fix`.

    An error needs a proof: the built-in `drill` fails, or without one a restart of all members loses writes.
    """

    field: Text
    message: Text
    fix: Text
    severity: Literal["error", "warning", "note"] = "warning"
    why: str = ""
    drill: Literal["", "node-drain", "node-crash", "rolling-update", "pod-delete", "scale-down-up", "volume-loss"] = ""
    risk: str = ""
    set: dict[Pointer, Template] = msgspec.field(default_factory=dict)
    written_in: Template = None


class Remark(Repeated, kw_only=True):
    """A sentence about a resource."""

    text: Text


class Assumption(Remark, kw_only=True):
    """What no manifest shows. The findings of `checks` rest on it, so they are no errors."""

    checks: tuple[Text, ...] = ()


class Behaviour(Section):
    """What the operator does itself. It also holds for the pods that it has really made.

    switchover       it moves the primary away from a cordoned node
    updates          the order in which it replaces pods, in words; "" if the StatefulSet does that
    waits_for        the probe that stands for its own test of a new pod, where real pods have no readiness probe
    volumes          how its volumes get another size or class, in words, with the source
    not_applicable   id of a check or a drill -> why it would be a false alarm
    """

    switchover: bool = False
    updates: str = ""
    waits_for: Obj | None = None
    volumes: str = ""
    not_applicable: dict[str, Text] = msgspec.field(default_factory=dict)


class Operator(Section, kw_only=True):
    """One kind of custom resource. All its pods have `labels`, and the resource's name in `name_label`, if any.

    leaders   the pod or pods that lead, by name or host name, from the status of a live `resource`
    """

    name: Text
    version: Text
    source: Text
    group: Text
    kind: Text
    versions: tuple[Text, ...]
    name_label: str = ""
    labels: dict[str, str] = msgspec.field(default_factory=dict)
    defaults: Obj = msgspec.field(default_factory=dict)
    related: dict[str, Related] = msgspec.field(default_factory=dict)
    variables: dict[str, Template] = msgspec.field(default_factory=dict)
    not_judged: tuple[Remark, ...] = ()
    assumed: tuple[Assumption, ...] = ()
    sets: tuple[MadeSet, ...]
    objects: tuple[MadeObject, ...] = ()
    backups: tuple[Remark, ...] | None = None
    mistakes: tuple[Mistake, ...] = ()
    leaders: Template = None
    behaviour: Behaviour = Behaviour()


def parse(file: str, content: bytes) -> tuple[Operator, ...]:
    """Return the kinds that a file describes, one in each document. Raises ConfigError, with file and line."""
    return tuple(top.read(Operator) for top in whole_documents(content, file))


def whole_documents(content: str | bytes, file: str) -> list[Field]:
    """Return the documents of a file. One with `like: KIND` is a merge patch of an earlier one. Raises ConfigError."""
    whole: list[Field] = []
    for top in documents(content, file):
        if (like := top["like"]).is_set:
            base = next((one.value for one in whole if one["kind"].value == like.value), None)
            if base is None:
                raise like.error("no earlier document of this file has this kind")
            top = replace(top, value=apply_merge_patch(base, {**top.value, "like": None}))
        whole.append(top)
    return whole


def check_expressions(top: Field, given: Iterable[str] = GIVEN) -> None:
    """Raise ConfigError for the first expression of a document that is not CEL, or uses a variable that it never declares."""
    fields = list(_fields(top))
    declared = {str(f.path[-1]) for f in fields if f.path[-2:-1] in ((FOR_EACH,), (VARIABLES,), ("related",))}
    names = frozenset({*given, "item", *declared, *(f"{name}_index" for name in declared)})
    for one in fields:
        for text in (t for t in (*one.path[-1:], one.value) if isinstance(t, str)):
            if "${" in EXPRESSION.sub("", text):
                raise one.error("an expression lacks its closing brace")
            try:
                for source in EXPRESSION.findall(text):
                    compiled(source, names)
            except TemplateError as error:
                raise one.error(str(error)) from None


def _fields(top: Field) -> Iterator[Field]:
    yield top
    if isinstance(top.value, dict | list):
        for inner in top.each() if isinstance(top.value, list) else (top[key] for key in top.value):
            yield from _fields(inner)


Operators = Mapping[tuple[str, str], Operator]
"""By group and kind."""
FILES = CompiledFolder(Path(__file__).with_name("operators"), parse)
_added: list[Operators] = []


@cache
def _built_in() -> Operators:
    return {(operator.group, operator.kind): operator for file in FILES.values() for operator in file}


def operators() -> Operators:
    """Return those in use: the built-in ones, with those of `adding`."""
    return _added[-1] if _added else _built_in()


@contextmanager
def adding(added: Iterable[Operator]) -> Iterator[None]:
    """Add or replace operators meanwhile, for all threads of this process."""
    _added.append({**operators(), **{(operator.group, operator.kind): operator for operator in added}})
    try:
        yield
    finally:
        _added.pop()


def described_kinds() -> set[tuple[str, str]]:
    """Return (group, kind) of the resources that are translated, and of those that belong to them."""
    related = {
        (o.group if r.group is None else r.group, r.kind) for o in operators().values() for r in o.related.values()
    }
    return {*operators(), *related}


def operator_of_pods(labels: Mapping[str, str]) -> Operator | None:
    """Return the operator that makes pods with these labels; None if none is known."""
    found = (o for o in operators().values() if o.name_label in labels and o.labels.items() <= labels.items())
    return max(found, key=lambda operator: len(operator.labels), default=None)
