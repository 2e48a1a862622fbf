"""The steps that all changes to a StatefulSet share: simulate, show the plan, ask, run, report."""

from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property, partial
from typing import Any, NoReturn

from quorate.change import adopt, permissions, resize, rollout
from quorate.change.guards import notes_on_nodes
from quorate.change.scale import steps as scale
from quorate.change.trial import (
    COPIED,
    CopyWriter,
    begin_and_run,
    causes_of,
    copy_of,
    read_for_copy,
    rehearse_change,
    send_first,
)
from quorate.engine.first_answers import FirstAnswers, MemberOptions, Recorded, ask_first
from quorate.engine.group_view import GroupReader, GroupView
from quorate.engine.plan import Rehearsal
from quorate.engine.record import kind_of, take_over
from quorate.engine.report import ChangePrinter
from quorate.engine.runner import MANAGER, Judge, Show, after_reading
from quorate.engine.session import Outcome, Proposal, Session
from quorate.engine.steps import (
    Act,
    Ask,
    Begin,
    Check,
    Do,
    Done,
    Machine,
    RefusedError,
    Stop,
    SwitchOver,
    Wait,
    WhichNodes,
)
from quorate.engine.view import CONFIG_MAPS, SetView, read_view
from quorate.errors import UsageError
from quorate.inputs.given import Input
from quorate.inputs.simulation import simulated_members
from quorate.kube import Obj
from quorate.kube.claims import STORAGE_CLASSES
from quorate.kube.objects import uid_of
from quorate.kube.stateful_sets import ordinals
from quorate.kube.times import human_duration
from quorate.kube.versions import out_of_range, parse_version
from quorate.model.command import describe, get
from quorate.model.fix import ObjectRef
from quorate.model.redaction import sanitize
from quorate.model.target import TargetError
from quorate.model.wording import join_words, some
from quorate.report.output import progress
from quorate.simulator.cluster_copy import copy_cluster
from quorate.simulator.nodes.csi.driver import DRIVERS
from quorate.simulator.world import World
from quorate.sources.cluster.connection import ClusterError, RequestError
from quorate.sources.cluster.writer import live_writer
from quorate.sources.members import Members
from quorate.sources.silences import Silencer, silenced, tail_after_restarts

MACHINES = {m.kind: m for m in (resize.MACHINE, rollout.MACHINE, scale.MACHINE, adopt.MACHINE)}
LOG_LINES = 5


def _identity(view: SetView) -> tuple[Any, ...]:
    meta = view.obj["metadata"] if view.obj is not None else {}
    return meta.get("uid"), meta.get("generation"), view.record is None


@dataclass
class _Progress:
    """What the report of a change needs to know of its simulation and its run.

    rehearsal       None if the change was not simulated
    before          the StatefulSet when the run began
    refusal_notes   how to go on after a refusal
    """

    notes: list[str]
    rehearsal: Rehearsal | None = None
    before: SetView | None = None
    refusal_notes: Sequence[str] = ()


class LiveChange:
    """A change of one StatefulSet. `view` is what was seen at the start. `silencer` silences its alerts while it is changed."""

    def __init__(self, given: Input, machine: Machine, output: str, silencer: Silencer | None = None) -> None:
        """Raises QuorateError, also if the StatefulSet neither exists nor is being recreated."""
        self.given, self.cluster, self.machine, self.silencer = given, given.cluster, machine, silencer
        with progress() as report:
            report(f"reading {self.cluster.source}")
            namespace, name = given.statefulset()
            self.writer = live_writer(self.cluster, MANAGER) if given.is_live else CopyWriter(self._copy(namespace))
            self.view = read_view(self.writer, namespace, name)
        if self.view.obj is None and self.view.record is None:
            raise_not_found(given, self.view.ref)
        self.printer = ChangePrinter(machine.kind, [self.view.ref], given, output)
        self.end = self.printer.end
        self.next_commands = machine.next_commands(self.view.ref)
        copied = () if given.is_live else (request.resource for request in COPIED)
        self.unread = ", ".join(resource for resource in copied if not given.snapshot.was_read(resource, namespace))
        """The resources that the simulation uses and a dump lacks."""
        if self.unread:
            self.printer.warnings.append(f"not in the input, so the plan ignores them: {self.unread}")
        self.printer.warnings += filter(None, [out_of_range(parse_version(given.kubernetes_version))])

    @cached_property
    def groups(self) -> GroupReader:
        """With manifests or a dump as input, simulated members answer."""
        if isinstance(self.writer, CopyWriter):
            return GroupReader(self.writer, simulated_members(self.writer.world))
        return GroupReader(self.writer, Members.of(self.cluster))

    def ask_first(
        self,
        options: MemberOptions,
        recorded: Recorded | None = None,
        pods: Collection[str] | None = None,
        *,
        switching: Collection[str] | None = None,
    ) -> FirstAnswers:
        """Query the members before the plan. The arguments are those of `first_answers.ask_first`."""
        with progress() as report:
            report("querying the members")
            return ask_first(
                self.groups, self.view, options, recorded, pods, is_live=self.given.is_live, switching=switching
            )

    def handle(self, command: Callable[[], int]) -> int:
        """Return the exit code of a command, and report a RefusedError that it raises."""
        try:
            return command()
        except RefusedError as refusal:
            return self.end("refused", str(refusal))

    def next_step(self, queries: bool | None = None) -> Do | Wait | Check | SwitchOver | Act | WhichNodes | Stop | Done:
        """Return what the change in progress would do now. With `queries` False no member is queried for that."""
        decision = after_reading(self.machine.decide(self.view), self.writer)
        if isinstance(decision, Ask):
            queries = decision.queries and queries is not False
            return decision.then(self.groups.read(self.view, queries=queries, template=decision.template))
        return decision

    def unless_in_progress(self) -> int | None:
        """Return None if a change of this kind is in progress. Otherwise say so, and return the exit code."""
        if self.view.record is not None:
            return None if kind_of(self.view.record) == self.machine.kind else self.refuse_second()
        if not (self.given.is_live or self.given.snapshot.was_read(CONFIG_MAPS, self.view.namespace)):
            raise UsageError(f"the state of a {self.machine.kind} is in a ConfigMap, and the input has no ConfigMaps")
        return self.end("unneeded", f"no {self.machine.kind} of {self.view.ref.argument} is in progress")

    def refuse_second(self) -> int:
        """Say that a change is already in progress. Returns the exit code."""
        assert self.view.record is not None
        kind = kind_of(self.view.record)
        text = f"a {kind} of {self.view.ref.argument} is in progress"
        if kind not in MACHINES:
            return self.end("refused", f"{text}: finish it with the version of quorate that started it")
        other = MACHINES[kind]
        return self.end("refused", f"{text} ({other.describe(self.view)})", (), other.next_commands(self.view.ref))

    def start(
        self,
        begin: Begin | None,
        notes: tuple[str, ...],
        *,
        yes: bool,
        dry_run: bool,
        judge: Judge = lambda _: "",
        new: Sequence[Obj] = (),
        must_work: bool = False,
        overrules: bool = False,
        group: GroupView | None = None,
    ) -> int:
        """Simulate the change, show the plan, ask, and do it. Returns the exit code.

        new         the workloads that will be written
        must_work   whether `yes` does not cover a change that is in progress and fails in the simulation
        overrules   whether a new change goes on although it fails in the simulation
        group       as it is now
        """
        view = self.view
        state = _Progress(list(notes))

        def simulate() -> Proposal:
            if view.record is None and self.given.is_live:
                session.locks.check(view.ref)  # Beside another change, the simulation may fail for a misleading reason.
            self._simulate(state, begin, new, group, dry_run=dry_run)
            title = self._judge_simulation(state, must_work=yes and must_work, overrules=overrules)
            return Proposal(
                show=partial(self._show_plan, title, state),
                run=partial(self._run, state, begin, judge),
                locks=self._other_workloads(group),
                record_of=view.ref if view.record is None else None,
            )

        resumes = view.record is not None
        session = Session(
            self.machine.kind, [view.ref], self.writer, self.printer, resumes=resumes, is_live=self.given.is_live
        )
        return self._report(session.execute(simulate, yes=yes, dry_run=dry_run), state)

    def _other_workloads(self, group: GroupView | None) -> list[ObjectRef]:
        """Return the workloads with further members of its group, which must not be restarted at the same time.

        One that has an unfinished change of its own does not keep this one from being resumed or aborted.
        """
        workloads = group.application.workloads if group and group.application else ()
        others = [ObjectRef.of(workload.obj) for workload in workloads if workload.name != self.view.name]
        if self.view.record is None:
            return others
        return [ref for ref in others if read_view(self.writer, ref.namespace, ref.name).record is None]

    def _simulate(
        self, state: _Progress, begin: Begin | None, new: Sequence[Obj], group: GroupView | None, *, dry_run: bool
    ) -> None:
        view = self.view
        is_unfinished = view.record is not None and not dry_run
        if view.record is None:
            state.notes += notes_on_nodes(view, self.writer.list_if_allowed("nodes", ""))
        if is_unfinished and view.is_missing and self.machine is resize.MACHINE:
            self.printer.say(
                f"{view.ref.argument} does not exist, so lost pods are not replaced. It is recreated first."
            )
            return
        try:
            state.rehearsal = self._rehearse(state, begin, new, group)
        except ClusterError as error:
            if not is_unfinished:
                raise
            state.notes.append(f"the change could not be simulated: {error}")
        else:
            if permissions.changes_volumes(state.rehearsal):
                permissions.require_volumes(self.writer, "this change", dry_run=dry_run)
            self.printer.data["plan"] = state.rehearsal.data()

    def _judge_simulation(self, state: _Progress, *, must_work: bool, overrules: bool) -> str | None:
        """Return the title of the plan; None without a simulation. Raises RefusedError, UsageError."""
        if state.rehearsal is None:
            return None
        result = state.rehearsal.result
        if isinstance(result, Done):
            state.notes += result.notes
        if isinstance(result, Done) or result.wanted:
            return f"Plan for {self.view.ref.full_name}. Result: {state.rehearsal.outcome}"
        failure = f"the simulation failed: {result.reason}"
        if self.unread:
            raise UsageError(f"the result is unknown: the input lacks {self.unread}, and {failure}")
        if self.view.record is None and not overrules:
            state.refusal_notes = self._notes_on_failure(result)
            raise RefusedError(failure)
        if must_work:
            raise RefusedError(failure, "To continue anyway, run it without --yes and confirm.")
        # A half-done change must still be resumed or aborted.
        self.printer.noted.add(failure)
        state.notes.append(failure)
        return f"{self.view.ref.full_name}: {failure}"

    def _show_plan(self, title: str | None, state: _Progress) -> None:
        if title and state.rehearsal:
            self.printer.plan(title, state.rehearsal, state.notes)
        else:
            self.printer.note(state.notes)

    def _notes_on_failure(self, stop: Stop) -> list[str]:
        """Return a note on how to go on after a simulation that has failed."""
        if "exceeded quota" in stop.reason:
            return [f"raise the quota for the time of the change: {describe('resourcequota', n=self.view.namespace)}"]
        if stop.is_refusal:
            return []
        classes = self.writer.list_if_allowed(STORAGE_CLASSES, "")
        real = sorted({one["provisioner"] for one in classes} - DRIVERS)
        storage = [f"the {'provisioner' if len(real) == 1 else 'provisioners'} {some(real)}"] * bool(real)
        unknown = join_words([*storage, "node autoscalers", "operators", "admission webhooks"])
        return [
            f"the simulated cluster does not model {unknown}. If one of them makes the difference, add --ignore-simulation"
        ]

    def _run(self, state: _Progress, begin: Begin | None, judge: Judge, show: Show) -> Done | Stop:
        """Do what was agreed to. Raises RefusedError."""
        view = self.view
        now = read_view(self.writer, view.namespace, view.name)  # The answer may have taken an hour.
        if view.record is None and _identity(now) != _identity(view):
            raise RefusedError(f"{view.ref.argument} has changed since the plan was made: run the command again")
        if now.record is not None:
            send_first(self.writer, now, take_over)
            now = read_view(self.writer, view.namespace, view.name)
        if view.record is not None and now.record is None:
            return Done(f"the {self.machine.kind} of {view.ref.argument} has already ended")
        state.before = now
        planned = state.rehearsal.planned if state.rehearsal else None
        act = partial(begin_and_run, self.writer, now, begin, self.machine, show, judge, planned, self.groups)
        return self._run_quietly(act, now, may_restart=state.rehearsal is None or bool(state.rehearsal.restarted))

    def _report(self, outcome: Outcome, state: _Progress) -> int:
        if outcome.state == "refused":
            commands = self.next_commands if self.view.record is not None else {}
            return self.end("refused", outcome.message, state.refusal_notes, commands)
        if outcome.state == "done" and state.before is None:
            return self.end("unneeded", outcome.message)
        notes = state.notes
        if state.before and state.rehearsal:
            notes += self._surprises(state.before, state.rehearsal.restarted)
        if isinstance(outcome.result, Stop):
            notes += self.notes_on_crash(outcome.result)
        if isinstance(outcome.result, Done):
            self.printer.noted.difference_update(outcome.result.notes)  # The plan had them, but that was long ago.
            notes = list(dict.fromkeys((*outcome.result.notes, *notes)))
        return self.printer.report(outcome, notes, self.next_commands)

    def notes_on_crash(self, stop: Stop) -> Iterator[str]:
        """Yield the last lines of a container that has crashed; without any, its diagnosis."""
        if stop.crashed is None:
            return
        (pod, container), namespace = stop.crashed, self.view.namespace
        self.cluster.begin()
        for previous in (True, False):
            with suppress(ClusterError, RequestError):
                # Each line begins with a timestamp. The kubelet's own excuses have none.
                log = [line for line in self.cluster.log(namespace, pod, container, previous) if line[:4].isdecimal()]
                if lines := [sanitize(line.partition(" ")[2]) for line in log[-LOG_LINES:]]:
                    yield "\n".join((f"the last lines of container {container} in {pod}:", *lines))
                    return
        if causes := causes_of(self.cluster, ObjectRef("Pod", namespace, pod)):
            yield causes

    def _run_quietly(self, act: Callable[[], Done | Stop], view: SetView, *, may_restart: bool) -> Done | Stop:
        if self.silencer is None:
            return act()
        comment = f"A {self.machine.kind} of {view.ref.argument} -n {view.namespace} is in progress."
        with silenced(self.silencer, {(view.namespace, view.name): comment}) as ending:
            if not self.silencer.failure:
                self.printer.say(f"Alerts for {view.ref.argument} are silenced during the change, except quorum loss.")
            result = act()
            if isinstance(result, Done) and may_restart and view.obj is not None:
                ending.tail = tail_after_restarts(len(ordinals(view.obj)))
        if ending.tail and not self.silencer.failure:
            self.printer.say(
                f"The silence ends in {human_duration(ending.tail)}: the restarts have consumed error budget."
            )
        return result

    def _surprises(self, before: SetView, planned: Collection[str]) -> Iterator[str]:
        """Yield a note about the pods that were restarted although the simulation did not restart them."""
        with suppress(RequestError):
            now = read_view(self.writer, before.namespace, before.name).pods
            pods = [p["metadata"] for i, p in before.pods.items() if i not in now or uid_of(now[i]) != uid_of(p)]
            if names := [meta["name"] for meta in pods if meta["name"] not in planned]:
                events = get("events", n=before.namespace)
                yield f"not in the plan: {', '.join(names)} restarted or was deleted during the change ({events})"

    def _copy(self, namespace: str) -> World:
        return copy_of(self.cluster, namespace, version=self.given.kubernetes_version)

    def _rehearse(
        self, state: _Progress, begin: Begin | None, new: Sequence[Obj], group: GroupView | None
    ) -> Rehearsal:
        with progress() as report:
            report("simulating the change")
            evidence = read_for_copy(self.cluster, self.view.namespace, self.given.kubernetes_version)
            if self.given.is_live:
                state.notes += permissions.notes_on_unread(evidence)
            world = copy_cluster(evidence, new, infers=True)
            return rehearse_change(world, self.view.namespace, self.view.name, begin, self.machine, group)


def raise_not_found(given: Input, ref: ObjectRef) -> NoReturn:
    """Raise TargetError, with the names of similar StatefulSets if they can be listed."""
    with suppress(ClusterError, RequestError):
        given.select(given.cluster.list(ref.resource, ref.namespace), "StatefulSet")
    raise TargetError(f"{ref.full_name} not found")
