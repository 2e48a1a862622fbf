"""The file format of drills: reading with errors that say where and what is allowed, and the JSON schema for editors."""

from collections.abc import Callable, Iterable
from functools import partial
from typing import Any, TypeVar

from quorate.drills.drill import Drill, Step
from quorate.drills.steps import Argument, Definition, definitions
from quorate.drills.steps.arguments import STEP_LISTS
from quorate.kube import go_yaml

T = TypeVar("T")
Path = tuple[str | int, ...]
"""Where a value is in the document."""

FIELDS: dict[str, tuple[type, str]] = {
    "about": (str, "what happens, in a sentence"),
    "planned": (bool, "whether it is planned work, which may cost the quorum 5 s at most; an accident may cost 60 s"),
    "default": (bool, "whether it runs without being named; default: true"),
    "rank": (int, "position among the drills, lowest first; default: 100"),
    "steps": (list, "what happens, in order"),
}
_TYPES = {
    str: ("string", "text"),
    bool: ("boolean", "true or false"),
    int: ("integer", "a number"),
    list: ("array", "a list"),
}


class DrillFileError(ValueError):
    """A file is not a drill. The message has a line for each mistake: the file, the line, and what is allowed."""


class _InvalidError(Exception):
    """`mistakes`: all that were found, each with its place."""

    def __init__(self, path: Path, message: str) -> None:
        super().__init__(message)
        self.mistakes = [(path, message)]


def _read_all(parts: Iterable[Callable[[], T]]) -> list[T]:
    """Read every part, so that the error has the mistakes of all."""
    out: list[T] = []
    errors: list[_InvalidError] = []
    for read in parts:
        try:
            out.append(read())
        except _InvalidError as error:
            errors.append(error)
    if errors:
        errors[0].mistakes = [mistake for error in errors for mistake in error.mistakes]
        raise errors[0]
    return out


def parse_drill(text: str, source: str, name: str) -> Drill:
    """Return the drill in a text. `source`: its file, for errors. Raises DrillFileError."""
    try:
        data = go_yaml.load(text)
        return _drill(data, name)
    except go_yaml.YamlError as error:
        raise DrillFileError(f"{source}{f':{error.line}' if error.line else ''}: {error}") from None
    except _InvalidError as error:
        root = go_yaml.compose(text)
        lines = [f"{source}:{line_of(root, path)}: {message}" for path, message in error.mistakes]
        raise DrillFileError("\n".join(lines)) from None


def parse_steps(items: Any) -> tuple[Step, ...]:
    """Return the steps of a list as a file has it. Raises DrillFileError."""
    try:
        return _steps(items, ())
    except _InvalidError as error:
        raise DrillFileError(str(error)) from None


def _drill(data: Any, name: str) -> Drill:
    if not isinstance(data, dict):
        raise _InvalidError((), f"a drill has the fields {', '.join(FIELDS)}")
    *_, steps = _read_all([*(partial(_field, key, value) for key, value in data.items()), partial(_drill_steps, data)])
    return Drill(
        name, data.get("about", ""), data.get("planned", False), steps, data.get("default", True), data.get("rank", 100)
    )


def _field(key: Any, value: Any) -> tuple[Step, ...]:
    """Check a field. Only `steps` has steps, which are read apart."""
    if key not in FIELDS:
        raise _InvalidError((key,), f"a drill has no field {_guess(str(key), FIELDS)}")
    if not isinstance(value, FIELDS[key][0]) or (FIELDS[key][0] is int and isinstance(value, bool)):
        raise _InvalidError((key,), f"{key} must be {_TYPES[FIELDS[key][0]][1]}")
    return ()


def _drill_steps(data: dict[str, Any]) -> tuple[Step, ...]:
    if not data.get("steps"):
        raise _InvalidError((), "a drill needs steps, e.g. steps: [delete-pod: leader, wait-until-healthy]")
    steps = _steps(data["steps"], ("steps",)) if isinstance(data["steps"], list) else ()
    names = [step.name for step in steps]
    if "revert" in names and "update" not in names[: names.index("revert")]:
        raise _InvalidError(("steps", names.index("revert")), "revert needs an update before it")
    return steps


def _steps(items: Any, path: Path) -> tuple[Step, ...]:
    if not isinstance(items, list):
        raise _InvalidError(path, "expected a list of steps")
    return tuple(_read_all(partial(_step, item, (*path, i)) for i, item in enumerate(items)))


def _step(item: Any, path: Path) -> Step:
    """Read a step: "uncordon", {"sleep": "10m"} or {"drain": {"nodes": "leader"}}."""
    if isinstance(item, dict) and len(item) != 1:
        raise _InvalidError(
            path, f"a step has one name, not {len(item)}: {', '.join(item) or 'none'}. Begin each with -"
        )
    name, given = next(iter(item.items())) if isinstance(item, dict) else (item, None)
    definition = definitions().get(name) if isinstance(name, str) else None
    if definition is None:
        raise _InvalidError(path, f"there is no step {_guess(str(name), definitions())}")
    if isinstance(item, dict):
        path = (*path, name)
    if given is not None and not isinstance(given, dict):
        if not definition.arguments:
            raise _InvalidError(path, f"{name} takes no arguments")
        given = {definition.arguments[0].name: given}
    given = given or {}
    missing = [a for a in definition.arguments if a.required and a.name not in given]
    arguments = _read_all(
        [
            *(partial(_argument, definition, key, value, path) for key, value in given.items()),
            *(partial(_missing, definition, argument, path) for argument in missing),
        ]
    )
    return Step(name, definition.run, dict(arguments))


def _argument(definition: Definition, key: Any, value: Any, path: Path) -> tuple[str, Any]:
    """Return the parameter of the step's function, and its value."""
    known = {a.name: a for a in definition.arguments}
    argument = known.get(key)
    if argument is None:
        raise _InvalidError((*path, key), f"{definition.name} has no argument {_guess(str(key), known)}")
    if not argument.kind.is_valid(value):
        raise _InvalidError((*path, key), f"{definition.name}: {key}: expected {argument.kind.about}, not {value!r}")
    if argument.kind is STEP_LISTS:
        value = tuple(_read_all(partial(_steps, steps, (*path, key, i)) for i, steps in enumerate(value)))
    return argument.parameter, value


def _missing(definition: Definition, argument: Argument, path: Path) -> tuple[str, Any]:
    raise _InvalidError(path, f"{definition.name} needs {argument.name}: {argument.kind.about}")


def _guess(name: str, known: Any) -> str:
    """Return the unknown name with the one that was probably meant, else with all that exist."""
    from difflib import get_close_matches

    similar = get_close_matches(name, list(known), n=1)
    return f"{name}: did you mean {similar[0]}?" if similar else f"{name} (there are {', '.join(known) or 'none'})"


def line_of(node: Any, path: Path) -> int:
    """Return the line of the value at `path`, of its key if it has one."""
    line = node.start_mark.line + 1 if node is not None else 1
    for part in path:
        if isinstance(part, int):
            if not isinstance(node.value, list) or part >= len(node.value) or isinstance(node.value[part], tuple):
                break
            node = node.value[part]
            line = node.start_mark.line + 1
            continue
        entry = next(((k, v) for k, v in node.value if k.value == part), None) if isinstance(node.value, list) else None
        if entry is None:
            break
        line, node = entry[0].start_mark.line + 1, entry[1]
    return int(line)


def drill_schema() -> dict[str, Any]:
    """Return the JSON schema of a drill, for editors."""
    fields = {name: {"type": _TYPES[kind][0], "description": about} for name, (kind, about) in FIELDS.items()}
    return {
        "$schema": "http://json-schema.org/draft-07/schema#",
        "title": "A drill for quorate rehearse",
        "type": "object",
        "properties": {**fields, "steps": {"$ref": "#/$defs/steps", "description": FIELDS["steps"][1]}},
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
