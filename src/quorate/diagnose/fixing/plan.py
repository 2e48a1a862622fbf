"""The plan of --fix: the actions of a fix, each with what must hold when it is sent; and what is never done."""

from dataclasses import dataclass, field
from typing import Any

from quorate.kube import Obj
from quorate.kube.objects import metadata_of
from quorate.model.fix import Action, Create, Delete, Evict, Patch, Wait

# The plan of --fix: the actions of a fix, each with what must hold when executor.py sends it.
#
# No step deletes without a grace period, removes a finalizer, or deletes a claim unless the user asks: see forbidden.py.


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


# Actions that no remedy may execute. Every step is checked before it is sent.

CLAIMS = "persistentvolumeclaims"
VOLUMES = "persistentvolumes"
CLAIM_REMEDY = "remove-claim"
"""The only remedy that may delete a claim. The user has to name it and to give --yes."""


def forbidden_reason(remedy: str, action: Action) -> str | None:
    """Return why the action is never done automatically; None if it is allowed."""
    match action:
        case Patch(ref, body, "merge"):
            if "finalizers" in metadata_of(body):
                return f"the finalizers of {ref.label} guard what would be lost without them"
        case Patch(ref, body, "json"):
            if any(_touches_finalizers(op) for op in body):
                return f"the finalizers of {ref.label} guard what would be lost without them"
        case Delete(ref):
            if ref.resource == VOLUMES:
                return f"{ref.label} may be the only copy of its data"
            if ref.resource == CLAIMS and remedy != CLAIM_REMEDY:
                return f"{ref.label} may be the only copy of its data: only {CLAIM_REMEDY} removes a claim, and only with --yes"
            if ref.resource not in (CLAIMS, "pods") and not action.orphan:
                return f"deleting {ref.label} would delete its pods with it"
        case Create(ref, obj):
            if metadata_of(obj).get("ownerReferences"):
                return f"{ref.label} belongs to a controller that creates it"
        case _:
            pass
    return None


def _touches_finalizers(op: dict[str, Any]) -> bool:
    path = str(op.get("path") or "")
    return path.startswith("/metadata/finalizers") or path in ("", "/metadata")
