"""The steps that all changes to a StatefulSet share: simulate, show the plan, ask, run, report."""

from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import suppress
from functools import cached_property, partial
from typing import Any, NoReturn

from quorate.change import adopt, resize, rollout
from quorate.change.guards import notes_on_nodes
from quorate.change.scale import steps as scale
from quorate.change.trial import COPIED, CopyWriter, begin_and_run, causes_of, copy_of, rehearse_change
from quorate.engine.first_answers import FirstAnswers, MemberOptions, Recorded, ask_first
from quorate.engine.group_view import GroupReader, GroupView
from quorate.engine.plan import Rehearsal
from quorate.engine.record import kind_of
from quorate.engine.report import ChangePrinter
from quorate.engine.runner import MANAGER, Judge, after_reading
from quorate.engine.steps import Act, Ask, Begin, Check, Do, Done, Machine, Stop, SwitchOver, Wait, WhichNodes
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
from quorate.model.command import Command, describe, get
from quorate.model.fix import ObjectRef
from quorate.model.redaction import sanitize
from quorate.model.target import TargetError
from quorate.model.wording import join_words, some
from quorate.report.output import progress
from quorate.simulator.nodes.csi.driver import DRIVERS
from quorate.simulator.world import World
from quorate.sources.cluster.connection import ClusterError, RequestError
from quorate.sources.cluster.writer import live_writer
from quorate.sources.members import Members
from quorate.sources.silences import Silencer, silenced, tail_after_restarts
from quorate.system.signals import interrupted_by_signals

MACHINES = {m.kind: m for m in (resize.MACHINE, rollout.MACHINE, scale.MACHINE, adopt.MACHINE)}
LOG_LINES = 5


def _identity(view: SetView) -> tuple[Any, ...]:
    meta = view.obj["metadata"] if view.obj is not None else {}
    return meta.get("uid"), meta.get("generation"), view.record is None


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
        self, options: MemberOptions, recorded: Recorded | None = None, pods: Collection[str] | None = None
    ) -> FirstAnswers:
        """Query the members before the plan. A change in progress goes on as `recorded`. `pods`: those that restart."""
        with progress() as report:
            report("querying the members")
            return ask_first(self.groups, self.view, options, recorded, pods)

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
        view, printer, planned = self.view, self.printer, None
        restarts: tuple[str, ...] | None = None
        if view.record is None:
            notes = (*notes, *notes_on_nodes(view, self.writer.list_if_allowed("nodes", "")))
        if not view.is_missing or view.record is None or dry_run or self.machine is not resize.MACHINE:
            try:
                rehearsal = self._rehearse(begin, new, group)
            except ClusterError as error:
                if view.record is None or dry_run:
                    raise
                notes = (*notes, f"the change could not be simulated: {error}")
            else:
                printer.data["plan"], planned = rehearsal.data(), rehearsal.planned
                restarts = rehearsal.restarted
                title = f"Plan for {view.ref.full_name}. Result: {rehearsal.outcome}"
                if isinstance(rehearsal.result, Done):
                    notes = (*notes, *rehearsal.result.notes)
                elif not rehearsal.result.wanted:
                    failure = f"the simulation failed: {rehearsal.result.reason}"
                    if self.unread:
                        raise UsageError(f"the result is unknown: the input lacks {self.unread}, and {failure}")
                    if view.record is None and not overrules:
                        return self.end("refused", failure, self._doubts(rehearsal.result))
                    if yes and must_work:
                        anyway = "To continue anyway, run it without --yes and confirm."
                        return self.end("refused", f"{failure}\n{anyway}", (), self.next_commands)
                    title = f"{view.ref.full_name}: {failure}"
                    printer.noted.add(failure)
                    notes = (*notes, failure)  # A half-done change must still be resumed or aborted.
                printer.plan(title, rehearsal, notes)
        else:
            printer.say(f"{view.ref.argument} does not exist, so lost pods are not replaced. It is recreated first.")
        if dry_run:
            return printer.planned(notes)
        if not yes and not printer.ask():
            return self.end("declined", "Nothing was changed.")
        return self._perform(
            partial(begin_and_run, begin=begin, judge=judge, planned=planned, groups=self.groups), notes, restarts
        )

    def _doubts(self, stop: Stop) -> list[str]:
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

    def _perform(
        self, run: Callable[..., Done | Stop], notes: tuple[str, ...], restarts: tuple[str, ...] | None
    ) -> int:
        """Do what was agreed to. `restarts` are the pods that restarted in the simulation; None without one."""
        view, printer = self.view, self.printer
        now = read_view(self.writer, view.namespace, view.name)  # The answer may have taken an hour.
        if view.record is None and _identity(now) != _identity(view):
            return self.end(
                "refused", f"{view.ref.argument} has changed since the plan was made: run the command again"
            )
        if view.record is not None and now.record is None:
            return self.end("unneeded", f"the {self.machine.kind} of {view.ref.argument} has already ended")
        state = "stopped"
        try:
            with interrupted_by_signals():
                act = partial(run, self.writer, now, machine=self.machine, show=printer.step)
                result = self._run_quietly(act, now, may_restart=restarts != ())
        except KeyboardInterrupt as interrupt:
            state, result = "interrupted", Stop(f"interrupted\n{interrupt}".rstrip())
        if isinstance(result, Done):
            printer.noted.difference_update(result.notes)  # The plan had them, but that was long ago.
        if restarts is not None:
            notes = (*notes, *self._surprises(now, restarts))
        if isinstance(result, Stop):
            notes = (*notes, *self.notes_on_crash(result))
            return self.end("paused" if result.wanted else state, result.reason, notes, self.next_commands)
        return self.end("done", result.summary, tuple(dict.fromkeys((*result.notes, *notes))))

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

    def _copy(self, namespace: str, new: Sequence[Obj] = ()) -> World:
        return copy_of(self.cluster, namespace, new, self.given.kubernetes_version)

    def _rehearse(self, begin: Begin | None, new: Sequence[Obj], group: GroupView | None) -> Rehearsal:
        with progress() as report:
            report("simulating the change")
            world = self._copy(self.view.namespace, new)
            return rehearse_change(world, self.view.namespace, self.view.name, begin, self.machine, group)

    @property
    def next_commands(self) -> dict[str, Command]:
        return self.machine.next_commands(self.view.ref)


def raise_not_found(given: Input, ref: ObjectRef) -> NoReturn:
    """Raise TargetError, with the names of similar StatefulSets if they can be listed."""
    with suppress(ClusterError, RequestError):
        given.select(given.cluster.list(ref.resource, ref.namespace), "StatefulSet")
    raise TargetError(f"{ref.full_name} not found")
