"""A fix as data: a list of steps. executor.py executes them as ordinary API requests.

    Fix(remedy, summary, steps, risks)
    Action = Patch | Delete | Evict | Create | WaitFor

No step deletes without a grace period, removes a finalizer, or deletes a claim unless the user asks: see forbidden.py.
"""

from dataclasses import dataclass, field
from typing import Any, Literal

from quorate.kube.clock import MINUTE, Duration

Obj = dict[str, Any]


class RemedyError(Exception):
    """The remedy does not apply here. The message has a line for each reason. Nothing has been changed."""


class MissingValueError(RemedyError):
    """The remedy needs a value from the user. The message names the parameter for --set."""


@dataclass(frozen=True, slots=True)
class Ref:
    """A reference to an object. `resource` is e.g. "statefulsets.apps"; `namespace` is "" for cluster-scoped objects."""

    kind: str
    resource: str
    namespace: str
    name: str

    @property
    def label(self) -> str:
        return f"{self.kind}/{self.name}"


@dataclass(frozen=True, slots=True)
class Patch:
    """A patch. The executor adds the resourceVersion as a precondition."""

    ref: Ref
    body: Any
    type: Literal["merge", "json"] = "merge"


@dataclass(frozen=True, slots=True)
class Delete:
    """A deletion with the object's own grace period. `orphan` keeps its dependents."""

    ref: Ref
    orphan: bool = False


@dataclass(frozen=True, slots=True)
class Evict:
    """An eviction, which respects the pod's disruption budgets."""

    ref: Ref


@dataclass(frozen=True, slots=True)
class Create:
    """A creation."""

    ref: Ref
    obj: Obj = field(hash=False)


@dataclass(frozen=True, slots=True)
class WaitFor:
    """A wait until `ref` is "observed" (its controller has processed its newest spec), "gone" (by uid) or "replaced" (a new
    object of its name is ready).
    """

    ref: Ref
    until: Literal["observed", "gone", "replaced"]
    uid: str = ""
    within: Duration = 5 * MINUTE


Action = Patch | Delete | Evict | Create | WaitFor


@dataclass(frozen=True, slots=True)
class Step:
    """One step of a fix.

    expected           the object as it was diagnosed; the step fails if it has changed. None: no check
    unready            the step fails if the pod has become ready
    check_disruption   the step fails if a disruption budget or the quorum does not allow it
    wait_for_budget    wait for the budget or quorum instead of failing
    """

    summary: str
    action: Action
    expected: Obj | None = field(default=None, hash=False)
    unready: bool = False
    check_disruption: bool = False
    wait_for_budget: bool = False


@dataclass(frozen=True, slots=True)
class Fix:
    """A planned fix. `facts` are shown before the user agrees. `needs_yes`: the prompt is not enough, the user must give --yes."""

    remedy: str
    summary: str
    steps: tuple[Step, ...]
    risks: tuple[str, ...] = ()
    facts: tuple[str, ...] = ()
    needs_yes: bool = False


def ref_of(obj: Obj, resource: str) -> Ref:
    meta = obj["metadata"]
    return Ref(obj["kind"], resource, meta.get("namespace", ""), meta["name"])
