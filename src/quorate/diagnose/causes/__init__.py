"""The causes that a diagnosis can find, in one module for each subject.

A cause is a function under `@cause`. `load()` finds them, and adds those of `volumes.WALK` and members.yaml.
"""

from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import lru_cache, wraps
from importlib import import_module
from inspect import getdoc
from pkgutil import iter_modules

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Depth, Hypothesis, Phase
from quorate.kube.api_resources import built_in_resources

Detect = Callable[[Case], Hypothesis | None]

# Resources that many causes read.
SCHEDULING = ("pods", "nodes", "events")
CALLERS = ("pods", "services", "configmaps")


@dataclass(frozen=True, slots=True)
class Cause:
    """A cause. `cause` describes the fields."""

    id: str
    title: str
    needs: tuple[str, ...]
    phase: Phase
    depth: Depth
    function: Detect

    @property
    def description(self) -> str:
        return getdoc(self.function) or ""

    @property
    def resources(self) -> tuple[str, ...]:
        """What it reads, with the groups: "leases.coordination.k8s.io"."""
        stored = {resource.plural: resource.stored_resource for resource in built_in_resources()}
        return tuple(stored.get(name, name) for name in self.needs)

    def detect(self, case: Case) -> Hypothesis | None:
        found = self.function(case)
        return found and replace(
            found,
            cause=self.id,
            title=found.title or self.title,
            objects=found.objects or (case.label,),
            phase="upkeep" if found.phase == "upkeep" else self.phase,  # A finding may say that it stops no pod.
            depth=found.depth or self.depth,
        )


def cause(
    title: str, phase: Phase, depth: Depth = "reason", *, needs: tuple[str, ...] = ("pods",)
) -> Callable[[Detect], Cause]:
    """Declare a cause. Its id is the name of its function with hyphens, and the docstring describes it.

    title         the cause in a few words, for hypotheses without a title of their own
    phase, depth  what it breaks, and how far it gets: `ranking` tells causes from consequences by these
    needs         resources that it reads; built-in ones without their group
    """
    return lambda detect: Cause(detect.__name__.replace("_", "-"), title, needs, phase, depth, detect)


@lru_cache(maxsize=1)
def load() -> tuple[Cause, ...]:
    """Return all causes, sorted by id."""
    modules = [import_module(f"{__name__}.{module.name}") for module in iter_modules(__path__)]
    causes = {value for module in modules for value in vars(module).values() if isinstance(value, Cause)}
    by_id = {one.id: one for one in (*causes, *import_module(f"{__name__}.volumes").CAUSES)}
    for answered in import_module(f"{__name__}.members").CAUSES:
        by_id[answered.id] = _combined(by_id[answered.id], answered) if answered.id in by_id else answered
    return tuple(one for _, one in sorted(by_id.items()))


def _combined(inferred: Cause, answered: Cause) -> Cause:
    """Return a cause that both logs and the answers of members can show. The advice from a log is the more specific."""

    @wraps(inferred.function)
    def detect(case: Case) -> Hypothesis | None:
        found, shown = inferred.function(case), answered.function(case)
        if found is None or shown is None or found.caused_by is not None or found.severity != "problem":
            return shown or found
        return replace(
            found,
            strength=max(found.strength, shown.strength),
            depth=found.depth if found.depth == "origin" else shown.depth,
            evidence_for=(*shown.evidence_for, *found.evidence_for),
            objects=tuple(dict.fromkeys((*found.objects, *shown.objects))),
        )

    return replace(inferred, function=detect)
