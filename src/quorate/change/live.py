"""The steps that all changes to a StatefulSet share: simulate, show the plan, ask, run, report."""

from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import suppress
from functools import partial
from typing import Any

from quorate.change import resize, rollout
from quorate.change.guards import notes_on_nodes
from quorate.change.leadership import Leads
from quorate.change.machine import Begin, Done, Machine, Stop
from quorate.change.record import kind_of
from quorate.change.report import ChangePrinter
from quorate.change.run import MANAGER, Judge
from quorate.change.trial import Rehearsal, begin_and_run, copy_of, rehearse_change
from quorate.change.view import SetView, read_view
from quorate.kube import Obj
from quorate.kube.objects import uid_of
from quorate.kube.stateful_sets import ordinals
from quorate.kube.times import human_duration
from quorate.model.command import get
from quorate.model.leaders import Leaders
from quorate.report.output import progress
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.connection import ClusterError, RequestError
from quorate.sources.cluster.writer import live_writer
from quorate.sources.silences import Silencer, silenced, tail_after_restarts
from quorate.system.signals import interrupted_by_signals

MACHINES = {m.kind: m for m in (resize.MACHINE, rollout.MACHINE)}
GOOD = ("done", "planned", "unneeded", "paused", "in progress")
"""The results with exit code 0."""


def place_of(cluster: ClusterClient) -> str:
    """Return where the change would be made, for the question."""
    return f"{cluster.source} (context {cluster.context})" if cluster.context else cluster.source


def _identity(view: SetView) -> tuple[Any, ...]:
    meta = view.obj["metadata"] if view.obj is not None else {}
    return meta.get("uid"), meta.get("generation"), view.record is None


class LiveChange:
    """A change of one StatefulSet. `view` is what was seen at the start. `silencer` silences its alerts while it is changed."""

    def __init__(
        self,
        cluster: ClusterClient,
        namespace: str | None,
        name: str,
        machine: Machine,
        output: str,
        silencer: Silencer | None = None,
    ) -> None:
        self.silencer = silencer
        self.cluster, self.machine, self.printer = cluster, machine, ChangePrinter(output)
        self.writer = live_writer(cluster, MANAGER)
        with progress() as report:
            report(f"reading {cluster.source}")
            self.view = read_view(self.writer, namespace or cluster.namespace, name)
        self.document: dict[str, Any] = {"change": machine.kind, "namespace": self.view.namespace, "name": name}

    def refuse_second(self) -> int:
        """Say that another change is in progress. Returns the exit code."""
        record, label = self.view.record, self.view.ref.argument
        assert record is not None
        kind = kind_of(record)
        what = f" ({self.machine.describe(self.view)})" if kind == self.machine.kind else ""
        commands = (
            MACHINES[kind].next_commands(self.view.ref)
            if kind in MACHINES
            else "Finish it with the version of quorate that started it."
        )
        return self.end("refused", f"a {kind} of {label} is in progress{what}\n{commands}")

    def go_on(self, first: Begin | None, *, yes: bool, dry_run: bool) -> int:
        """Resume the change that is in progress, after this write to its record."""
        assert self.view.record is not None
        if kind_of(self.view.record) != self.machine.kind:
            return self.refuse_second()
        return self.start(first, (), yes=yes, dry_run=dry_run)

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
        leaders: Leaders | None = None,
        leads: Leads | None = None,
    ) -> int:
        """Simulate the change, show the plan, ask, and do it. Returns the exit code.

        new         the workloads that will be written
        must_work   whether `yes` does not cover a change that is in progress and fails in the simulation
        leaders     the current leaders; `leads` reads them again before each step
        """
        view, printer, planned = self.view, self.printer, None
        restarts: tuple[str, ...] | None = None
        if view.record is None:
            notes = (*notes, *notes_on_nodes(view, self.writer.list_if_allowed("nodes", "")))
        if not view.is_missing or view.record is None or dry_run or self.machine is not resize.MACHINE:
            try:
                rehearsal = self._rehearse(begin, new, leaders)
            except ClusterError as error:
                if view.record is None or dry_run:
                    raise
                notes = (*notes, f"the change could not be simulated: {error}")
            else:
                self.document["plan"], planned = rehearsal.data(), rehearsal.planned
                restarts = rehearsal.restarted
                title = f"Plan for {view.ref.full_name}. Result: {rehearsal.outcome}"
                if isinstance(rehearsal.result, Done):
                    notes = (*notes, *rehearsal.result.notes)
                elif not rehearsal.result.wanted:
                    failure = f"the simulation failed: {rehearsal.result.reason}"
                    if view.record is None:
                        return self.end("refused", failure)
                    if yes and must_work:
                        return self.end(
                            "refused",
                            f"{failure}\nTo continue anyway, run it without --yes and confirm.\n{self.next_commands}",
                        )
                    title = f"{view.ref.full_name}: {failure}"
                    printer.noted.add(failure)
                    notes = (*notes, failure)  # A half-done change must still be resumed or aborted.
                printer.plan(title, rehearsal, notes)
        else:
            printer.say(f"{view.ref.argument} does not exist, so lost pods are not replaced. It is recreated first.")
        if dry_run:
            return self.end("planned", "--dry-run: nothing was changed", notes)
        if not yes and not printer.ask(place_of(self.cluster)):
            return self.end("declined", "Nothing was changed.")
        return self._perform(
            partial(begin_and_run, begin=begin, judge=judge, planned=planned, leads=leads), notes, restarts
        )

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
        try:
            with interrupted_by_signals():
                act = partial(run, self.writer, now, machine=self.machine, show=printer.step)
                result = self._run_quietly(act, now, may_restart=restarts != ())
        except KeyboardInterrupt as interrupt:
            result = Stop(f"interrupted\n{interrupt}".rstrip())
        if isinstance(result, Done):
            printer.noted.difference_update(result.notes)  # The plan had them, but that was long ago.
        if restarts is not None:
            notes = (*notes, *self._surprises(now, restarts))
        if isinstance(result, Stop):
            state = "paused" if result.wanted else "stopped"
            return self.end(state, f"{result.reason}\n{self.next_commands}", notes)
        return self.end("done", result.summary, tuple(dict.fromkeys((*result.notes, *notes))))

    def _run_quietly(self, act: Callable[[], Done | Stop], view: SetView, *, may_restart: bool) -> Done | Stop:
        if self.silencer is None:
            return act()
        comment = f"A {self.machine.kind} of {view.ref.argument} -n {view.namespace} is in progress."
        with silenced(self.silencer, {(view.namespace, view.name): comment}) as ending:
            if not self.silencer.failure:
                self.printer.say(
                    f"  Alerts for {view.ref.argument} are silenced during the change, except quorum loss."
                )
            result = act()
            if isinstance(result, Done) and may_restart and view.obj is not None:
                ending.tail = tail_after_restarts(len(ordinals(view.obj)))
        if ending.tail and not self.silencer.failure:
            self.printer.say(
                f"  The silence ends in {human_duration(ending.tail)}: the restarts have consumed error budget."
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

    def _rehearse(self, begin: Begin | None, new: Sequence[Obj], leaders: Leaders | None) -> Rehearsal:
        with progress() as report:
            report("simulating the change")
            world = copy_of(self.cluster, self.view.namespace, new)
            return rehearse_change(world, self.view.namespace, self.view.name, begin, self.machine, leaders)

    def end(self, state: str, result: str, notes: tuple[str, ...] = ()) -> int:
        """Print the result and return the exit code."""
        self.printer.end({**self.document, "state": state, "result": result, "notes": list(notes)})
        return 0 if state in GOOD else 1

    @property
    def next_commands(self) -> str:
        return self.machine.next_commands(self.view.ref)
