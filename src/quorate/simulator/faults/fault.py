"""Types for faults: parameters, active faults and errors."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from inspect import getdoc
from typing import Any, Literal, NamedTuple

from quorate.errors import QuorateError
from quorate.kube.clock import Instant
from quorate.kube.objects import without
from quorate.kube.times import duration_text, parse_duration, time_text
from quorate.model.target import parse_kind


class FaultError(ValueError):
    """The fault cannot be injected with these arguments. The message says why and what is possible."""


class FaultNotFoundError(QuorateError, FaultError):
    """No fault has this name, or no active fault has this id."""


class Parameter(NamedTuple):
    """A parameter of a fault.

    default   None: the parameter is required
    kind      users write a "duration" like 30s or 10m; `inject` receives microseconds
    subject   whether it identifies the target: the same fault can be active only once for each target
    kinds     those of the objects that it names; the first parameter then accepts KIND/NAME too
    """

    name: str
    about: str
    default: str | int | None = None
    kind: Literal["text", "number", "duration"] = "text"
    subject: bool = False
    kinds: tuple[str, ...] = ()

    def parse(self, value: Any) -> Any:
        """Convert the user's value to the one for `inject`. Raises FaultError."""
        if self.kind == "text":
            if not isinstance(value, str):
                raise FaultError(f"{self.option} must be text, not {value!r}")
            return value
        if isinstance(value, int) and not isinstance(value, bool) and value >= 0:
            return value
        try:
            return parse_duration(str(value)) if self.kind == "duration" else _parse_count(str(value))
        except ValueError as error:
            raise FaultError(f"{self.option}: {error}") from None

    def format(self, value: Any) -> Any:
        """Convert a parsed value back to the user's notation."""
        return duration_text(value) if self.kind == "duration" else value

    @property
    def option(self) -> str:
        return "--" + self.name.replace("_", "-")


def _parse_count(text: str) -> int:
    if not text.isdecimal():
        raise ValueError(f"not a number: {text!r}")
    return int(text)


@dataclass(frozen=True, slots=True)
class Fault:
    """A fault that can be injected. `about` is one line; `story` says which real problem it simulates."""

    name: str
    about: str
    story: str
    parameters: tuple[Parameter, ...]
    examples: tuple[str, ...]
    inject: Callable[..., Any]
    undo: Callable[..., None]

    def parse_arguments(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Check the user's arguments and add the defaults. Raises FaultError."""
        known = {p.name: p for p in self.parameters}
        arguments = self._with_object({name.replace("-", "_"): value for name, value in arguments.items()})
        for name in arguments:
            if name not in known:
                raise FaultError(f"{self.name}: {unknown('parameter', name, known)}")
        out = {}
        for name, parameter in known.items():
            value = arguments.get(name, parameter.default)
            if value is None:
                raise FaultError(f"{self.name} requires {parameter.option}: {parameter.about}")
            out[name] = parameter.parse(value)
        return out

    def _with_object(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Give a KIND/NAME in the first parameter to the parameter for that kind, and the kind to `resource` if it has several."""
        first = self.parameters[0]
        word, slash, name = str(arguments.get(first.name)).partition("/")
        if not (slash and first.kinds):
            return arguments
        kind = parse_kind(word)
        parameter = next((p for p in self.parameters if kind in p.kinds), None)
        if parameter is None:
            expected = " or ".join(f"{k.lower()}/NAME" for p in self.parameters for k in p.kinds)
            raise FaultError(f"{self.name} takes {expected}, not {word}/{name}")
        resource = {"resource": f"{kind.lower()}s"} if len(parameter.kinds) > 1 else {}
        return {**without(arguments, first.name), parameter.name: name, **resource}

    def to_dict(self) -> dict[str, Any]:
        """Return `name`, `about`, `story`, `parameters` and `examples` for the command line and the HTTP API."""
        parameters = [
            {"name": p.name, "about": p.about, "type": p.kind, "default": p.default, "required": p.default is None}
            for p in self.parameters
        ]
        return {
            "name": self.name,
            "about": self.about,
            "story": self.story,
            "parameters": parameters,
            "examples": list(self.examples),
        }

    def format_arguments(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Convert parsed arguments back to the user's notation."""
        return {p.name: p.format(arguments[p.name]) for p in self.parameters}


def fault(*parameters: Parameter, examples: tuple[str, ...], undo: Callable[..., None]) -> Callable[..., Fault]:
    """Declare a fault, which has the name of its function: node_down is "node-down".

    `function(world, **arguments)` starts it and returns picklable data for `undo(world, undo_data)`, which reverts the changes
    as far as the objects still exist. It raises FaultError before it changes anything. The first line of its docstring says
    what happens, the rest which real problem it simulates. `parameters` are in the order of the command line.
    """

    def declare(inject: Callable[..., Any]) -> Fault:
        about, _, story = (getdoc(inject) or "").partition("\n")
        name = inject.__name__.replace("_", "-")
        return Fault(name, about.rstrip("."), story.strip(), parameters, examples, inject, undo)

    return declare


class ActiveFault(NamedTuple):
    """An active fault, with the data that ends it.

    arguments   the arguments in the user's notation, durations as text
    until       when it ends by itself; None if it stays until it is cleared
    undo_data   what the `inject` function of the fault has returned
    """

    id: str
    fault: str
    arguments: dict[str, Any]
    since: Instant
    until: Instant | None
    undo_data: Any

    def to_dict(self) -> dict[str, Any]:
        """Return `id`, `fault`, `arguments`, `since` and `until` for the command line and the HTTP API."""
        until = time_text(self.until) if self.until is not None else None
        return {
            "id": self.id,
            "fault": self.fault,
            "arguments": self.arguments,
            "since": time_text(self.since),
            "until": until,
        }


def duration(name: str, about: str, default: str | None = None) -> Parameter:
    return Parameter(name, about, default, "duration")


def subject(name: str, about: str, default: str | None = None, *, of: tuple[str, ...] = ()) -> Parameter:
    return Parameter(name, about, default, subject=True, kinds=of)


def unknown(kind: str, name: str, known: Iterable[str]) -> str:
    """Return e.g. 'no controller is named "statefulset": did you mean statefulset-controller?'"""
    from difflib import get_close_matches

    names = sorted(known)
    similar = get_close_matches(name, names, n=3, cutoff=0.5) or [n for n in names if name and name in n][:3]
    start = f'no {kind} is named "{name}"'
    if similar:
        return f"{start}: did you mean {' or '.join(similar)}?"
    if not names:
        return f"{start}: there is none"
    listed = ", ".join(names[:40])
    return f"{start}. There {'is' if len(names) == 1 else 'are'}: {listed}{', ...' if len(names) > 40 else ''}"
