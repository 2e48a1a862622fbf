"""The plan of --fix: the actions of a fix, each with what must hold when executor.py sends it.

No step deletes without a grace period, removes a finalizer, or deletes a claim unless the user asks: see forbidden.py.
"""

from dataclasses import dataclass, field

from quorate.kube import Obj
from quorate.model.fix import Create, Delete, Evict, Patch, Wait


class RemedyError(Exception):
    """The remedy does not apply here. The message has a line for each reason. Nothing has been changed."""


class MissingValueError(RemedyError):
    """The remedy needs a value from the user. The message names the parameter for --set."""


Request = Patch | Create | Delete | Evict
"""The actions that are requests to the API server."""


@dataclass(frozen=True, slots=True)
class PlanStep:
    """One step of a fix.

    expected           the object as it was diagnosed; the step fails if it has changed. None: no check
    unready            the step fails if the pod has become ready
    wait_for_budget    the step waits until it passes the gate (quorum and PodDisruptionBudgets), instead of failing
    """

    summary: str
    action: Request | Wait
    expected: Obj | None = field(default=None, hash=False)
    unready: bool = False

    wait_for_budget: bool = False


@dataclass(frozen=True, slots=True)
class Plan:
    """A planned fix. `facts` are shown before the user agrees. `needs_yes`: the prompt is not enough, the user must give --yes."""

    summary: str
    steps: tuple[PlanStep, ...]
    risks: tuple[str, ...] = ()
    facts: tuple[str, ...] = ()
    needs_yes: bool = False
    remedy: str = ""

    @classmethod
    def of(cls, summary: str, action: Request, expected: Obj, *risks: str) -> "Plan":
        """Return the plan with one step."""
        return cls(summary, (PlanStep(summary, action, expected),), risks)
