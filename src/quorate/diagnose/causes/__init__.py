"""The causes that a diagnosis can find, in one module for each subject.

A cause is a function under `@cause`. `load()` finds them; there is no other list.
"""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, replace
from functools import lru_cache
from importlib import import_module
from inspect import getdoc
from pkgutil import iter_modules

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis

Detect = Callable[[Case], Hypothesis | None]

# Consequences that many causes have.
APPLICATION_FAILS = ("crash-application", "logged-error", "not-ready")
PROBES_FAIL = ("liveness-probe-wrong", "readiness-probe-wrong", "slow-start")
ROLLOUT_STALLS = ("progress-deadline", "unhealthy-surge")


@dataclass(frozen=True, slots=True)
class Cause:
    """A cause. `cause` describes the fields."""

    id: str
    title: str
    needs: tuple[str, ...]
    explains: frozenset[str]
    tells_why: bool
    function: Detect

    @property
    def description(self) -> str:
        return getdoc(self.function) or ""

    def detect(self, case: Case) -> Hypothesis | None:
        found = self.function(case)
        return found and replace(
            found, cause=self.id, title=found.title or self.title, objects=found.objects or (case.label,)
        )


def cause(
    id: str, title: str, *, needs: tuple[str, ...], explains: Iterable[str] = (), tells_why: bool = True
) -> Callable[[Detect], Cause]:
    """Declare a cause. The docstring of its function describes it in docs/causes.md.

    title       the cause in a few words, for hypotheses without a title of their own
    needs       resources that it reads
    explains    causes that are its consequences: they rank after it
    tells_why   False if it only says what happens: then it is stated with less certainty
    """
    return lambda function: Cause(id, title, needs, frozenset(explains), tells_why, function)


@lru_cache(maxsize=1)
def load() -> tuple[Cause, ...]:
    """Return all causes, sorted by id."""
    modules = [import_module(f"{__name__}.{module.name}") for module in iter_modules(__path__)]
    causes = {value for module in modules for value in vars(module).values() if isinstance(value, Cause)}
    return tuple(sorted(causes, key=lambda one: one.id))


@lru_cache(maxsize=1)
def explanations() -> Mapping[str, frozenset[str]]:
    """Return the consequences of each cause, by id."""
    return {one.id: one.explains for one in load()}
