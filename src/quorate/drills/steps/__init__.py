"""The steps of drills. Each is a function whose first parameter is the DrillRunner, the others are the step's arguments.

A step's name is that of its function. The first paragraph of the docstring describes it, and the annotations say what its
arguments may be.
"""

import inspect
from collections.abc import Callable
from dataclasses import dataclass
from functools import lru_cache
from typing import Any, get_type_hints

from quorate.drills.steps import conditions, members, nodes, repetition, waits, workload
from quorate.drills.steps.arguments import ArgumentType

STEPS: tuple[Callable[..., None], ...] = (
    nodes.drain,
    nodes.uncordon,
    nodes.replace_nodes,
    nodes.reclaim,
    nodes.crash,
    nodes.out_of_service,
    nodes.power_on,
    conditions.cut_network,
    conditions.restore_network,
    conditions.registry_down,
    conditions.registry_up,
    conditions.hang,
    conditions.break_,
    conditions.go_on,
    conditions.fill_disk,
    conditions.free_disk,
    conditions.slow_start,
    members.delete_pod,
    members.kill,
    members.lose_volume,
    workload.update,
    workload.revert,
    workload.delete_blocking_pods,
    workload.finish_update,
    workload.scale,
    waits.sleep,
    waits.wait_until_healthy,
    waits.wait_for_scale,
    waits.wait_for_rollout,
    repetition.random,
)


@dataclass(frozen=True, slots=True)
class Argument:
    """An argument of a step. `parameter`: its name in Python. `default` inspect.Parameter.empty: it is required."""

    name: str
    parameter: str
    kind: ArgumentType
    default: Any

    @property
    def required(self) -> bool:
        return self.default is inspect.Parameter.empty


@dataclass(frozen=True, slots=True)
class Definition:
    """A step that drills can use. A step with a bare value, as in "sleep: 10m", gives it to the first argument."""

    name: str
    about: str
    arguments: tuple[Argument, ...]
    run: Callable[..., None]


@lru_cache(maxsize=1)
def definitions() -> dict[str, Definition]:
    """Return all steps by name."""
    return {d.name: d for d in map(_definition, STEPS)}


def _definition(function: Callable[..., None]) -> Definition:
    hints = get_type_hints(function, include_extras=True)
    parameters = list(inspect.signature(function).parameters.values())[1:]
    arguments = tuple(Argument(_dashed(p.name), p.name, hints[p.name].__metadata__[0], p.default) for p in parameters)
    about = inspect.cleandoc(function.__doc__ or "").partition("\n\n")[0]
    return Definition(_dashed(function.__name__), about, arguments, function)


def _dashed(name: str) -> str:
    return name.rstrip("_").replace("_", "-")
