"""The plan of a remedy as steps of the engine. Before each one, its object is read again and the gate is asked."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from quorate.diagnose.fixing.plan import CONDITION_TEXTS, Plan, PlanStep, StepResult, diff, find_drift, is_met
from quorate.engine.group_view import READ, GroupReader, GroupView
from quorate.engine.restarts import Restarts, can_switch_over
from quorate.engine.runner import CONFLICT, TEMPORARY, Event, Show, run_steps
from quorate.engine.steps import Act, Do, Done, Stop, SwitchOver, Wait
from quorate.engine.view import SetView
from quorate.kube import Obj
from quorate.kube.budgets import BUDGETS, is_healthy
from quorate.kube.clock import Duration
from quorate.kube.objects import name_of, namespace_of, uid_of
from quorate.kube.pod import is_ready, is_terminating
from quorate.kube.stateful_sets import CLAIMS, PODS
from quorate.model import fix
from quorate.model.application import Application, Decision
from quorate.model.command import quorate
from quorate.model.discovery import application_of
from quorate.model.disruption import WITH_PODS, Disruption, disruptions_in
from quorate.model.evidence import Evidence, LogKey, LogSource, collect
from quorate.model.fix import Create, Delete, Evict, ObjectRef, Patch
from quorate.model.gate import NOT_ASKED, gate, has_answers, needs_answers
from quorate.model.wording import join_words
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.writer import ClusterWriter
from quorate.sources.members import Members

BY_READINESS = "to rely on readiness alone, add --no-exec"


@dataclass(frozen=True, slots=True)
class Clearance:
    """What the gate says about a step now.

    blocker   why it must not be done; None if it may
    note      an outage that no order avoids, or what could not be checked
    first     a switchover or a wait that has to precede it
    switches_over   whether it restarts a leader, which hands over first once nothing blocks that
    """

    blocker: str | None = None
    note: str | None = None
    first: SwitchOver | Act | Wait | Stop | None = None
    switches_over: bool = False


class FixSteps:
    """Previews and runs one plan.

    members   None with --no-exec
    logs      those of the diagnosis, which show whether a failing member is ahead of its group
    timeout   for each wait
    notes     what the gate has remarked in the preview
    """

    def __init__(
        self,
        plan: Plan,
        writer: ClusterWriter,
        members: Members | None,
        logs: LogSource | Mapping[LogKey, Sequence[str]],
        timeout: Duration,
    ) -> None:
        self.notes: list[str] = []
        self._plan = plan
        self._writer = writer
        self._members = members
        self._logs = logs
        self._timeout = timeout
        self._done = 0
        self._is_unanswered = False
        """Whether the present step was sent, and the server has not said what became of it."""
        self._after_error: Wait | Stop | None = None
        self._deleted: dict[ObjectRef, Obj] = {}
        """An object that is created again gets the field managers of its predecessor."""

    def preview(self) -> list[StepResult]:
        """Try each step at the gate, and with a server-side dry run."""
        results = []
        for number, step in enumerate(self._plan.steps):
            try:
                results.append(self._dry_run(step, self._plan.steps[:number]))
            except RequestError as error:
                results.append(StepResult(step, "failed", message=str(error)))
        return results

    def run(self, show: Show) -> Done | Stop:
        def on_event(event: Event) -> None:
            if self._is_unanswered and event.state == "done" and event.text == self._plan.steps[self._done].summary:
                self._advance()
            show(event)

        groups = GroupReader(self._writer, self._members)
        return run_steps(self._decide, lambda: None, self._writer, on_event, groups)

    def results(self, previews: Sequence[StepResult], failure: str) -> Iterator[StepResult]:
        """Yield what has become of each step. `failure` is why the run has ended, if it did so early."""
        for number, preview in enumerate(previews):
            if number == self._done:
                yield StepResult(preview.step, "failed", message=failure, maybe_done=self._is_unanswered)
            else:
                yield replace(preview, state="done") if number < self._done else StepResult(preview.step, "left")

    def _dry_run(self, step: PlanStep, earlier: Sequence[PlanStep]) -> StepResult:
        action = step.action
        if isinstance(action, fix.Wait):
            return StepResult(step, "would")
        old = self._writer.read(action.ref)
        if isinstance(action, Create):
            try:
                self._writer.send(action, "", "", dry_run=True)
            except RequestError as error:
                if error.code != CONFLICT:  # In a dry run the object that it replaces still exists.
                    raise
            return StepResult(step, "would", diff(old, action.obj))
        if reason := _why_obsolete(step, old):
            return StepResult(step, "failed", message=reason)
        assert old is not None
        clearance = self._ask_gate(action)
        if clearance.switches_over:
            step = replace(step, summary=f"{step.summary}, after a switchover to a replica")
            self.notes.append(f"{action.ref.name} leads now. Any pod that leads at its turn first switches over")
        if step.waits_for_gate and earlier:  # The earlier steps may repair what blocks it now.
            return StepResult(step, "would", diff(old, None))
        if clearance.blocker:
            return StepResult(step, "failed", message=clearance.blocker)
        if clearance.note:
            self.notes.append(clearance.note)
        new = self._writer.send(action, uid_of(old), "", dry_run=True)
        return StepResult(step, "would", diff(old, new if isinstance(action, Patch) else None))

    def _decide(self, _: None) -> Do | Wait | SwitchOver | Act | Stop | Done:
        if reaction := self._after_error:
            self._after_error = None
            return reaction
        while self._done < len(self._plan.steps):
            if decision := self._next(self._plan.steps[self._done]):
                return decision
            self._advance()
        return Done(self._plan.summary)

    def _advance(self) -> None:
        self._done += 1
        self._is_unanswered = False

    def _next(self, step: PlanStep) -> Do | Wait | SwitchOver | Act | Stop | None:
        """Return what this step needs now; None if it is complete."""
        action = step.action
        obj = self._writer.read(action.ref)
        if isinstance(action, fix.Wait):
            until = f"for {action.ref.argument} {CONDITION_TEXTS[action.until]}"
            wait = Wait(until, min(action.within, self._timeout), about=(obj,) if obj else ())
            return None if is_met(action, obj) else wait
        if self._is_unanswered and _has_taken_effect(step, obj):
            return None
        write = Do(step.summary, action, on_error=self._on_error, irreversible=step.irreversible)
        if isinstance(action, Create):
            write = replace(write, before=self._deleted.get(action.ref))
        else:
            if reason := _why_obsolete(step, obj):
                return Stop(reason)
            assert obj is not None
            clearance = self._ask_gate(action)
            if clearance.blocker:
                return self._blocked(step, clearance.blocker)
            if clearance.first:
                return clearance.first
            if isinstance(action, Delete):
                self._deleted[action.ref] = obj
            # The status of a pod changes all the time.
            version = "" if action.ref.kind == "Pod" else obj["metadata"]["resourceVersion"]
            write = replace(write, uid=uid_of(obj), version=version, before=obj if isinstance(action, Patch) else None)
        self._is_unanswered = True
        return write

    def _blocked(self, step: PlanStep, reason: str) -> Wait | Stop:
        if not step.waits_for_gate:
            return Stop(reason)
        return Wait(f"until the group can do without {step.action.ref.name}", self._timeout, detail=reason)

    def _on_error(self, code: int, message: str) -> None:
        self._is_unanswered = code >= 500
        is_temporary = code in TEMPORARY
        retry = Wait("until the API server accepts the step", self._timeout, detail=message, is_brief=True)
        self._after_error = retry if is_temporary else Stop(message)

    def _ask_gate(self, action: Patch | Delete | Evict) -> Clearance:
        """Read the cluster, and ask the members that the action takes down. Raises RequestError."""
        if action.ref.kind not in ("Pod", "Node", *WITH_PODS):
            return Clearance()
        evidence = self._read(action)
        disruption = next(disruptions_in(evidence, [action]), None)
        if disruption is None:
            return Clearance()
        applications = dict.fromkeys(filter(None, (application_of(evidence, pod) for pod in disruption.pods)))
        groups = {application: self._ask(application) for application in applications} if self._members else {}
        answers = {
            (application.namespace, member.name): member.answers
            for application, group in groups.items()
            if group.status
            for member in group.status.members
        }
        evidence = replace(evidence, answers=answers, logs=self._logs)
        switches_over = action.ref.kind == "Pod" and any(
            _hands_over(group, action.ref.name) for group in groups.values()
        )
        decision = fix_gate(evidence, action) if self._members else gate(evidence, [action])
        if not decision:
            blocker = ". ".join(filter(None, (decision.reason, decision.remediation)))
            return Clearance(blocker=blocker, switches_over=switches_over)
        steps = (self._before_restart(action.ref, application, group) for application, group in groups.items())
        first = next((step for step in steps if step), None)
        return Clearance(note=decision.reason or None, first=first, switches_over=switches_over)

    def _before_restart(
        self, ref: ObjectRef, application: Application, group: GroupView
    ) -> SwitchOver | Act | Wait | Stop | None:
        if ref.kind != "Pod" or not (group.status and has_answers(group.status)):
            return None
        pending = [step.action.ref.name for step in self._plan.steps[self._done :]]
        step = Restarts(self._view(application), group, self._timeout, pending=pending).before_restart(ref.name)
        return replace(step, remediation=f"{ref.name} was not restarted") if isinstance(step, SwitchOver) else step

    def _ask(self, application: Application) -> GroupView:
        reader = GroupReader(self._writer, self._members, application=application)
        return reader.read(self._view(application), queries=True)

    def _view(self, application: Application) -> SetView:
        obj = application.workloads[0].obj
        return SetView(application.namespace, application.name, obj, {}, {}, None, self._writer.server_time)

    def _read(self, action: Patch | Delete | Evict) -> Evidence:
        """Return what the gate needs of the namespaces in which the action may take pods down."""
        writer = self._writer
        objects: list[Obj] = []
        namespaces = {action.ref.namespace}
        if action.ref.kind == "Node":
            objects += filter(None, [writer.read(action.ref)])
            pods = writer.select(PODS, fieldSelector=f"spec.nodeName={action.ref.name}")
            on_node = Evidence(collect([*objects, *pods]), writer.server_time)
            namespaces = {namespace_of(pod) for one in disruptions_in(on_node, [action]) for pod in one.pods}
        required = {PODS, "statefulsets.apps", BUDGETS} if action.ref.kind == "Pod" else {PODS, "statefulsets.apps"}
        for namespace in sorted(namespaces):
            for resource in (*READ, BUDGETS, CLAIMS, "controllerrevisions.apps"):
                listed = writer.list if resource in required else writer.list_if_allowed
                objects += listed(resource, namespace)
        if any(obj["kind"] == "PersistentVolumeClaim" and is_terminating(obj) for obj in objects):
            objects += writer.list_if_allowed("persistentvolumes", "")
        return Evidence(collect(objects), writer.server_time)


def fix_gate(evidence: Evidence, action: fix.Action, *, has_asked: bool = True) -> Decision:
    """Decide whether --fix may do this without --no-exec. Unless `has_asked`, it is no blocker that answers are missing."""
    decision = gate(evidence, [action], ignored=(NOT_ASKED,))
    if not decision:
        return decision
    if has_asked and not (strict := gate(evidence, [action], ignored=())):
        return Decision(False, f"{strict.reason}; {BY_READINESS}")
    for disruption in disruptions_in(evidence, [action]):
        if reason := bypasses_gate(evidence, disruption):
            return Decision(False, f"{reason}; {BY_READINESS}")
    return decision


def _hands_over(group: GroupView, pod: str) -> bool:
    leaders = group.status.leaders if group.status else ()
    return any(leader.name == pod and can_switch_over(leader) for leader in leaders)


def _why_obsolete(step: PlanStep, obj: Obj | None) -> str | None:
    """Return why a step no longer applies to its object as it is now."""
    if step.expected is not None and (drift := find_drift(step.expected, obj)):
        return drift
    if obj is None:
        return f"{step.action.ref.argument} does not exist"
    if step.unready and is_ready(obj):
        return f"{step.action.ref.argument} has become ready since it was diagnosed"
    return None


def _has_taken_effect(step: PlanStep, obj: Obj | None) -> bool:
    """Whether the object shows that the server has executed a request whose response was lost."""
    if isinstance(step.action, Create):
        return obj is not None
    if isinstance(step.action, Patch) or step.expected is None:
        return False
    return obj is None or is_terminating(obj) or uid_of(obj) != uid_of(step.expected)


def bypasses_gate(evidence: Evidence, disruption: Disruption) -> str | None:
    """Return what to use instead, if a controller would take working members down without asking the others."""
    ref = ObjectRef.of(disruption.obj)
    serving = [name_of(pod) for pod in disruption.pods if is_healthy(pod)]
    if ref.kind != "StatefulSet" or not serving:
        return None
    application = application_of(evidence, disruption.obj)
    if application is None or not needs_answers(application):
        return None
    if not disruption.is_rolling:
        resize = quorate("resize", ref.argument, n=ref.namespace, replicas="N")
        return f"the group would still count {join_words(serving)}: remove members with {resize}"
    rollout = quorate("rollout", ref.argument, n=ref.namespace)
    how = f"{rollout} --template FILE" if fix.changes_template(disruption.action) else rollout
    return (
        f"Kubernetes would restart {join_words(serving)} without a switchover, and without waiting until the others "
        f"are in sync: use {how}"
    )
