"""The plan of --fix, its execution and its result. Each step first checks that its object has not changed.

No step deletes without a grace period, removes a finalizer, or deletes a PVC unless the user asks: see `forbidden_reason`.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from difflib import unified_diff
from typing import Any, Literal

from quorate.checks.resources import CLAIMS, VOLUMES
from quorate.kube import Obj, go_yaml
from quorate.kube.budgets import BUDGETS
from quorate.kube.clock import SECOND, Duration, Instant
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
from quorate.kube.times import human_duration
from quorate.model.disruption import WITH_PODS
from quorate.model.evidence import Evidence, collect
from quorate.model.fix import Action, Create, Delete, Evict, ObjectRef, Patch, Wait
from quorate.model.gate import gate
from quorate.model.status.health import NO_PROBLEM
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.writer import ClusterWriter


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

POLL_INTERVAL: Duration = 2 * SECOND
MAX_PATCH_TRIES = 3
"""How often a patch is tried if only the status of its object changes at the same time."""
TOO_MANY_REQUESTS = 429


class StepError(Exception):
    """A step cannot be executed. The message says why."""


class UnansweredError(RequestError):
    """The server did not respond to a write, and may have executed it."""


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


def preview(fix: Plan, writer: ClusterWriter) -> list[StepResult]:
    """Try each step with a server-side dry run (dryRun=All)."""
    out = []
    deleted: set[ObjectRef] = set()
    for step in fix.steps:
        try:
            out.append(StepResult(step, "would", _dry_run(fix, step, writer, deleted)))
        except (StepError, RequestError) as error:
            out.append(StepResult(step, "failed", message=str(error)))
        if isinstance(step.action, Delete):
            deleted.add(step.action.ref)
    return out


def _dry_run(fix: Plan, step: PlanStep, writer: ClusterWriter, deleted: set[ObjectRef]) -> str:
    action = step.action
    if isinstance(action, Wait):
        return ""
    if isinstance(action, Create) and action.ref in deleted:
        # In a dry run the old object still exists, so a conflict is expected. Other errors count.
        try:
            writer.send(action, "", "", True)
        except RequestError as error:
            if error.code != 409:
                raise
        return diff(step.expected or writer.read(action.ref), action.obj)
    old = _current_object(fix, step, writer, step.expected)
    if not step.wait_for_budget:
        _check_disruption(step, writer)
    new = _send(step, writer, old, dry_run=True)
    return diff(old, None if isinstance(action, Delete | Evict) else new)


def execute(
    fix: Plan, writer: ClusterWriter, within: Duration, on_result: Callable[[StepResult], None] | None = None
) -> list[StepResult]:
    """Execute the steps and return their results. `within` limits all waits together. `on_result` is called after each step."""
    out: list[StepResult] = []
    until = writer.now + within
    latest: dict[ObjectRef, Obj] = {}
    for number, step in enumerate(fix.steps):
        try:
            result = StepResult(step, "done", _execute_step(fix, step, writer, until, latest))
        except (StepError, RequestError) as error:
            result = StepResult(step, "failed", message=str(error), maybe_done=isinstance(error, UnansweredError))
        except KeyboardInterrupt:
            # The result has the manifest of an object that was deleted to be created again.
            result = StepResult(step, "failed", message="interrupted", maybe_done=not isinstance(step.action, Wait))
        out.append(result)
        if on_result is not None:
            on_result(result)
        if result.state == "failed":
            return out + [StepResult(step_, "left") for step_ in fix.steps[number + 1 :]]
    return out


def _execute_step(
    fix: Plan, step: PlanStep, writer: ClusterWriter, until: Instant, latest: dict[ObjectRef, Obj]
) -> str:
    action = step.action
    if isinstance(action, Wait):
        _wait_for(action, writer, until)
        return ""
    if isinstance(action, Create):
        if reason := forbidden_reason(fix.remedy, action):
            raise StepError(reason)
        return diff(None, writer.send(action, "", "", False))
    # Compare with what this fix has written itself.
    expected = latest.get(action.ref, step.expected)
    for attempt in range(MAX_PATCH_TRIES):
        old = _current_object(fix, step, writer, expected)
        if not _wait_until_allowed(step, writer, old, until):
            old = _current_object(fix, step, writer, expected)
        try:
            new = _send_with_retry(step, writer, old, until)
        except RequestError as error:
            if error.code == 409 and isinstance(action, Patch) and attempt + 1 < MAX_PATCH_TRIES:
                continue
            raise
        if isinstance(action, Patch):
            latest[action.ref] = new
            return diff(old, new)
        return diff(old, None)
    raise StepError(f"{action.ref.argument} keeps changing")


def _current_object(fix: Plan, step: PlanStep, writer: ClusterWriter, expected: Obj | None) -> Obj:
    """Return the present object. Raises StepError if it has changed since the diagnosis or the step no longer applies."""
    if reason := forbidden_reason(fix.remedy, step.action):
        raise StepError(f"never done automatically: {reason}")
    obj = writer.read(step.action.ref)
    if expected is not None and (change := find_drift(expected, obj)):
        raise StepError(change)
    if obj is None:
        raise StepError(f"{step.action.ref.argument} does not exist")
    if step.unready and is_ready(obj):
        raise StepError(f"{step.action.ref.argument} has become ready since it was diagnosed")
    return obj


def _check_disruption(step: PlanStep, writer: ClusterWriter) -> None:
    """Raise StepError if the step does not pass the gate with the objects as they are now."""
    ref = step.action.ref
    if ref.kind not in ("Pod", *WITH_PODS):
        return
    needed = ("pods", "statefulsets.apps", *([BUDGETS] if ref.kind == "Pod" else []))
    objects = [obj for resource in needed for obj in writer.list(resource, ref.namespace)]
    for resource in ("deployments.apps", "configmaps", "services", "persistentvolumeclaims"):
        objects += writer.list_if_allowed(resource, ref.namespace)
    decision = gate(Evidence(collect(objects), writer.server_time), [step.action])
    if not decision:
        raise StepError(decision.reason)


def _wait_until_allowed(step: PlanStep, writer: ClusterWriter, pod: Obj, until: Instant) -> bool:
    """Wait until the disruption is allowed. Return False if that took time. Raises StepError if it is not allowed in time."""
    at_once = True
    while True:
        try:
            _check_disruption(step, writer)
            return at_once
        except StepError as error:
            if not step.wait_for_budget:
                raise
            if writer.now >= until:
                raise StepError(f"timed out: {error}") from None
        at_once = False
        writer.wait(POLL_INTERVAL)
        obj = writer.read(step.action.ref)
        if obj is None or obj["metadata"].get("uid") != pod["metadata"].get("uid"):
            raise StepError(f"{step.action.ref.argument} disappeared during the wait")


def _send_with_retry(step: PlanStep, writer: ClusterWriter, old: Obj, until: Instant) -> Obj:
    while True:
        try:
            return _send(step, writer, old, dry_run=False)
        except RequestError as error:
            if not (step.wait_for_budget and error.code == TOO_MANY_REQUESTS) or writer.now >= until:
                raise
        writer.wait(POLL_INTERVAL)


def _send(step: PlanStep, writer: ClusterWriter, old: Obj, dry_run: bool) -> Obj:
    """Send the step if the object is still `old`. Of a pod only the uid counts, since its status changes all the time."""
    assert not isinstance(step.action, Wait)
    version = "" if step.action.ref.resource == "pods" else old["metadata"].get("resourceVersion")
    try:
        return writer.send(step.action, old["metadata"].get("uid") or "", version or "", dry_run)
    except RequestError as error:
        if error.code:
            raise
        raise UnansweredError(str(error)) from None


def _wait_for(action: Wait, writer: ClusterWriter, until: Instant) -> None:
    """Wait until the condition is met. Raises StepError on a timeout."""
    started, limit = writer.now, min(until, writer.now + action.within)
    while not is_met(action, writer.read(action.ref)):
        if writer.now >= limit:
            waited = human_duration(writer.now - started)
            raise StepError(
                f"timed out after {waited} waiting for {action.ref.argument} {CONDITION_TEXTS[action.until]}"
            )
        writer.wait(POLL_INTERVAL)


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
