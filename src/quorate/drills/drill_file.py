"""The file format of drills: reading with errors that say where and what is allowed, and the JSON schema for editors."""

from collections.abc import Callable, Iterable
from dataclasses import replace
from functools import lru_cache, partial
from pathlib import Path
from typing import Annotated, Any, TypeVar

import msgspec
from msgspec import Meta

from quorate.drills.drill import Drill, Step, in_order
from quorate.drills.steps import STEP_LISTS, Argument, Definition, definitions
from quorate.errors import ConfigError
from quorate.kube.config import Field, Section, document, suggestion

T = TypeVar("T")


class _DrillFile(Section):
    steps: Annotated[list[Any], Meta(min_length=1, description="steps, e.g. [delete-pod: leader, wait-until-healthy]")]
    about: Annotated[str, Meta(title="what happens, in a sentence")] = ""
    planned: Annotated[bool, Meta(title="planned work may stop writes for 5 s, a failure for 60 s")] = False
    default: Annotated[bool, Meta(title="whether it runs without being named")] = True
    rank: Annotated[int, Meta(title="position among the drills, lowest first")] = 100


def _read_all(parts: Iterable[Callable[[], T]]) -> list[T]:
    """Read every part, so that the error has the mistakes of all."""
    out, errors = [], []
    for read in parts:
        try:
            out.append(read())
        except ConfigError as error:
            errors.append(str(error))
    if errors:
        raise ConfigError("\n".join(errors))
    return out


def parse_drill(text: str, source: str, name: str) -> Drill:
    """Return the drill in a text. `source`: its file, for errors. Raises ConfigError."""
    top = document(text, source)
    has_steps = isinstance(top.value, dict) and isinstance(top.value.get("steps"), list)
    parts: list[Callable[[], Any]] = [lambda: top.read(_DrillFile), lambda: has_steps and parse_steps(top["steps"])]
    file, steps = _read_all(parts)
    names = [step.name for step in steps]
    if "revert" in names and "update" not in names[: names.index("revert")]:
        raise top["steps"].each()[names.index("revert")].error("revert needs an update before it")
    return Drill(name, file.about, file.planned, steps, file.default, file.rank)


def parse_steps(items: Field) -> tuple[Step, ...]:
    """Return the steps of a list as a file has it. Raises ConfigError."""
    items.read(Annotated[list, Meta(description="a list of steps")])
    return tuple(_read_all(partial(_step, item) for item in items.each()))


def _step(item: Field) -> Step:
    """Read a step: "uncordon", {"sleep": "10m"} or {"drain": {"nodes": "leader"}}."""
    names = list(item.value) if isinstance(item.value, dict) else [str(item.value)]
    if len(names) != 1:
        raise item.error(f"a step has one name, not {len(names)}: {', '.join(names) or 'none'}. Begin each with -")
    definition = definitions().get(names[0])
    if definition is None:
        raise item.error(f"there is no step {names[0]} ({suggestion(names[0], definitions())})")
    given = (
        item[definition.name]
        if isinstance(item.value, dict)
        else replace(item, value=None, path=(*item.path, definition.name))
    )
    if given.is_set and not isinstance(given.value, dict):
        if not definition.arguments:
            raise given.error("takes no arguments")
        given = replace(given, value={definition.arguments[0].name: given.value})
    used = [a for a in definition.arguments if a.required or a.name in (given.value or ())]
    parts: list[Callable[[], Any]] = [partial(given.only, *(a.name for a in definition.arguments))]
    parts += [partial(_argument, argument, given[argument.name]) for argument in used]
    _, *values = _read_all(parts)
    return Step(definition.name, definition.run, {a.parameter: value for a, value in zip(used, values, strict=True)})


def _argument(argument: Argument, given: Field) -> Any:
    if not argument.kind.is_valid(given.value):
        wanted = f"write {argument.kind.about}"
        raise given.error(f"{wanted}, not {given.value!r}" if given.is_set else f"is missing: {wanted}")
    if argument.kind is STEP_LISTS:
        return tuple(_read_all(partial(parse_steps, steps) for steps in given.each()))
    return given.value


def drill_schema() -> dict[str, Any]:
    """Return the JSON schema of a drill, for editors."""
    fields = msgspec.json.schema(_DrillFile)["$defs"]["_DrillFile"]["properties"]
    return {
        "$schema": "http://json-schema.org/draft-07/schema#",
        "title": "A drill for quorate rehearse",
        "type": "object",
        "properties": {**fields, "steps": {"$ref": "#/$defs/steps", "description": "what happens, in order"}},
        "required": ["steps"],
        "additionalProperties": False,
        "$defs": {
            "steps": {
                "type": "array",
                "minItems": 1,
                "items": {"anyOf": [_step_schema(d) for d in definitions().values()]},
            }
        },
    }


def _step_schema(definition: Definition) -> dict[str, Any]:
    """A step without required arguments may be its name alone, and its first argument may be a bare value."""
    required = [a.name for a in definition.arguments if a.required]
    arguments: dict[str, Any] = {
        "type": "object",
        "properties": {a.name: a.kind.schema for a in definition.arguments},
        "required": required,
        "additionalProperties": False,
    }
    values = [arguments, *([definition.arguments[0].kind.schema] if definition.arguments else [])]
    if not required:
        values.append({"type": "null"})
    mapping = {
        "type": "object",
        "properties": {definition.name: {"anyOf": values}},
        "required": [definition.name],
        "additionalProperties": False,
        "description": definition.about,
    }
    return mapping if required else {"anyOf": [{"const": definition.name, "description": definition.about}, mapping]}


@lru_cache(maxsize=1)
def drills() -> tuple[Drill, ...]:
    """Return all drills that come with Quorate, sorted by `rank`."""
    folder = Path(__file__).with_name("drills")
    files = [f for f in folder.iterdir() if f.name.endswith(".yaml")]
    return in_order(parse_drill(f.read_text("utf-8"), f.name, f.name.removesuffix(".yaml")) for f in files)


def default_drills() -> tuple[Drill, ...]:
    """Return the drills that run without being named."""
    return tuple(d for d in drills() if d.default)


def drill_named(name: str) -> Drill | None:
    return next((d for d in drills() if d.name == name), None)
