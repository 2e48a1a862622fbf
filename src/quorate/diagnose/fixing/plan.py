"""The plan of --fix and its result. steps.py runs it on the engine.

No step deletes without a grace period, removes a finalizer, or deletes a PVC unless the user asks: see `forbidden_reason`.
"""

from dataclasses import dataclass, field
from difflib import unified_diff
from typing import Any, Literal

from quorate.checks.resources import CLAIMS, VOLUMES
from quorate.kube import Obj, go_yaml
from quorate.kube.objects import (
    annotations_of,
    generation_of,
    metadata_of,
    non_empty,
    owners_of,
    spec_of,
    status_of,
    without,
)
from quorate.kube.pod import is_ready, is_terminating
from quorate.model.fix import Action, Create, Delete, Evict, ObjectRef, Patch, Wait
from quorate.model.status.health import NO_PROBLEM


class RemedyError(Exception):
    """The remedy does not apply here. The message has a line for each reason. Nothing has been changed."""


class MissingValueError(RemedyError):
    """The remedy needs a value from the user. The message names the parameter for --param."""


Request = Patch | Create | Delete | Evict
"""The actions that are requests to the API server."""


@dataclass(frozen=True, slots=True)
class PlanStep:
    """One step of a fix.

    expected           the object as it was diagnosed; the step fails if it has changed. None: no check
    unready            the step fails if the pod has become ready
    waits_for_gate     the step waits until it passes the gate (quorum and PodDisruptionBudgets), instead of failing
    irreversible       why it cannot be undone; None if it can
    """

    summary: str
    action: Request | Wait
    expected: Obj | None = field(default=None, hash=False)
    unready: bool = False
    waits_for_gate: bool = False
    irreversible: str | None = None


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
    def of(cls, summary: str, action: Request, expected: Obj, *risks: str, irreversible: str | None = None) -> "Plan":
        """Return the plan with one step."""
        return cls(summary, (PlanStep(summary, action, expected, irreversible=irreversible),), risks)


CLAIM_REMEDY = "remove-claim"
"""The only remedy that may delete a PVC. The user has to name it and to give --yes."""


def forbidden_reason(remedy: str, action: Action) -> str | None:
    """Return why the action is never done automatically; None if it is allowed."""
    match action:
        case Patch(ref, body, "merge" | "json" as type):
            if any(map(_touches_finalizers, body)) if type == "json" else "finalizers" in metadata_of(body):
                return f"the finalizers of {ref.argument} protect against data loss"
        case Delete(ref):
            if ref.resource == VOLUMES:
                return f"{ref.argument} may be the only copy of its data"
            if ref.resource == CLAIMS and remedy != CLAIM_REMEDY:
                return f"{ref.argument} may be the only copy of its data: only {CLAIM_REMEDY} deletes a PVC, and only with --yes"
            if ref.resource not in (CLAIMS, "pods") and not action.orphan:
                return f"deleting {ref.argument} would delete its pods with it"
        case Create(ref, obj):
            if metadata_of(obj).get("ownerReferences"):
                return f"{ref.argument} belongs to a controller that creates it"
    return None


def _touches_finalizers(op: dict[str, Any]) -> bool:
    path = str(op.get("path") or "")
    return path.startswith("/metadata/finalizers") or path in ("", "/metadata")


SERVER_FIELDS = ("managedFields", "resourceVersion", "generation", "uid", "creationTimestamp", "selfLink")


def diff(old: Obj | None, new: Obj | None) -> str:
    """Return a unified diff of YAML, without the fields that the server manages. A deleted object takes one line."""
    if new is None:
        return "" if old is None else f"- {ObjectRef.of(old).argument} (uid {old['metadata'].get('uid')})\n"
    label = ObjectRef.of(new).argument
    lines = unified_diff(_lines(old), _lines(new), f"{label} before", f"{label} after", n=2, lineterm="")
    return "\n".join(lines) + ("\n" if old != new else "")


def _lines(obj: Obj | None) -> list[str]:
    if obj is None:
        return []
    annotations = {k: v for k, v in annotations_of(obj).items() if "last-applied-configuration" not in k}
    meta = without(obj["metadata"], "annotations", *SERVER_FIELDS) | non_empty(annotations=annotations)
    shown = {**without(obj, "status"), "metadata": meta}
    return go_yaml.dump(shown, sort_keys=True, width=1000).splitlines()


CONTROLLER_FIELDS = {"Node": ("taints", "podCIDR", "podCIDRs", "providerID"), "PersistentVolumeClaim": ("volumeName",)}
"""Fields of a spec that controllers set."""


def find_drift(old: Obj, new: Obj | None) -> str | None:
    """Describe how the object has changed since the diagnosis; None if it has not. Status, labels and annotations are ignored."""
    label = ObjectRef.of(old).argument
    if new is None:
        return f"{label} was deleted after the diagnosis"
    if new["metadata"].get("uid") != old["metadata"].get("uid"):
        return f"{label} was deleted and re-created after the diagnosis"
    if is_terminating(new) and not is_terminating(old):
        return f"{label} has started terminating since the diagnosis"
    if owners_of(new) != owners_of(old):
        return f"{label} has changed owners since the diagnosis"
    ignored = CONTROLLER_FIELDS.get(old["kind"], ())
    old_spec, new_spec = (without(spec_of(o), *ignored) for o in (old, new))
    if old_spec != new_spec:
        parts = ", ".join(sorted(k for k in old_spec.keys() | new_spec.keys() if old_spec.get(k) != new_spec.get(k)))
        return f"{label} has changed since it was diagnosed (spec: {parts}): run the command again"
    return None


def is_met(wait: Wait, obj: Obj | None) -> bool:
    """Whether the object, None if it does not exist, meets the condition."""
    if wait.until not in CONDITION_TEXTS:
        raise NotImplementedError(f"no remedy waits until a workload is {wait.until}")
    if obj is None:
        return wait.until == "gone"
    if wait.until == "observed":
        return int(status_of(obj).get("observedGeneration") or 0) >= int(generation_of(obj))
    is_new: bool = obj["metadata"].get("uid") != wait.uid
    return is_new and (wait.until == "gone" or (is_ready(obj) and not is_terminating(obj)))


CONDITION_TEXTS = {
    "gone": "to be gone",
    "observed": "to be observed by its controller",
    "replaced": "to be replaced and ready",
}


State = Literal["would", "done", "failed", "left"]
"""would: the dry run succeeded. failed: the step failed and ended the fix. left: not executed, because an earlier step failed."""


@dataclass(frozen=True, slots=True)
class StepResult:
    """The result of a step. `changes` is a unified diff; `message` is the error, or "".

    `maybe_done`: the step failed, but the server may have executed it.
    """

    step: PlanStep
    state: State
    changes: str = ""
    message: str = ""
    maybe_done: bool = False


FixState = Literal["needless", "refused", "planned", "declined", "failed", "partly", "done", "fixed"]
"""needless: nothing is wrong. refused: nothing was done, see the message. planned: --dry-run. declined: the user said no.
failed: the first step failed. partly: a later step failed, or the server may have executed the first one. done: all steps succeeded, but a problem remains.
fixed: all steps succeeded, and the workload is healthy."""


@dataclass(frozen=True, slots=True)
class FixResult:
    """The result of a fix. `before` and `after` are the verdicts of the diagnoses, "" if there was none; `headline` is that of the last one."""

    source: str
    kind: str
    namespace: str
    name: str
    state: FixState
    before: str
    cause: str = ""
    fix: Plan | None = None
    message: str = ""
    steps: tuple[StepResult, ...] = ()
    after: str = ""
    headline: str = ""

    @property
    def label(self) -> str:
        return self.ref.full_name if self.kind else self.source

    @property
    def ref(self) -> ObjectRef:
        return ObjectRef(self.kind, self.namespace, self.name)

    @property
    def left(self) -> tuple[StepResult, ...]:
        return tuple(s for s in self.steps if s.state in ("failed", "left"))

    @property
    def exit_code(self) -> int:
        """0: healthy now. 1: a problem remains. 2: the fix was refused or failed."""
        if self.state in ("planned", "declined"):
            return 0 if self.before in (*NO_PROBLEM, "progressing") else 1
        return {"needless": 0, "fixed": 0, "done": 1}.get(self.state, 2)
