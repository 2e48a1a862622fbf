"""The catalogue of faults: the modules of `quorate.simulator.faults`, found by name."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import lru_cache
from importlib import import_module
from inspect import getdoc
from pathlib import Path
from typing import Any

from quorate.simulator.faults.injection.fault import FaultError, FaultNotFoundError, Parameter, unknown

FOLDER = "quorate.simulator.faults"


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
        arguments = {name.replace("-", "_"): value for name, value in arguments.items()}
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


@lru_cache(maxsize=1)
def names() -> tuple[str, ...]:
    """Return the names of all faults, e.g. "controller-slow", without importing their modules."""
    files = [f.name for f in Path(__file__).parents[1].iterdir() if f.name.endswith(".py") and f.name[0] != "_"]
    return tuple(sorted(name.removesuffix(".py").replace("_", "-") for name in files))


def catalogue() -> tuple[Fault, ...]:
    return tuple(fault_named(name) for name in names())


@lru_cache(maxsize=64)
def fault_named(name: str) -> Fault:
    """Raises FaultNotFoundError."""
    if name not in names():
        raise FaultNotFoundError(unknown("fault", name, names()))
    module = import_module(f"{FOLDER}.{name.replace('-', '_')}")
    about, _, story = (getdoc(module) or "").partition("\n")
    return Fault(name, about.rstrip("."), story.strip(), module.PARAMETERS, module.EXAMPLES, module.inject, module.undo)
