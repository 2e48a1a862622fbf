"""The commands of a drain: say beforehand what will block or hurt, ask, run, and report what is left."""

from collections.abc import Callable, Sequence
from dataclasses import replace

from quorate.change import drain, permissions
from quorate.change.drain import KIND, Drain, DrainOptions, Left, Record, record_of
from quorate.change.drain_plan import Place, Plan, make_plan, try_on_server
from quorate.engine.group_view import SETS
from quorate.engine.report import ChangePrinter
from quorate.engine.runner import MANAGER
from quorate.engine.steps import Done, Stop
from quorate.errors import UsageError
from quorate.inputs.given import Input
from quorate.kube.budgets import BUDGETS
from quorate.kube.claims import CLAIMS, VOLUMES
from quorate.kube.objects import name_of
from quorate.kube.times import time_text
from quorate.model.command import Command, kubectl, quorate
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef
from quorate.model.wording import join_words, plural, verb
from quorate.report.document import Paragraph, Span
from quorate.report.output import progress
from quorate.sources.cluster.writer import live_writer
from quorate.sources.members import Members
from quorate.system.signals import interrupted_by_signals

ORDER = "Groups do not wait for each other. Who leads is asked again before each eviction, so the order may change."


class LiveDrain:
    """A drain of the nodes that the user has named, or of those that are drained together with them."""

    def __init__(
        self, given: Input, output: str, read_state: Callable[[Input], Evidence], place: Place, *, begins: bool
    ) -> None:
        """`read_state` returns what `place` needs. Raises QuorateError."""
        self.read_state, self.place = read_state, place
        if given.namespace and not given.has_manifests:
            raise UsageError("a drain concerns all namespaces: leave out -n")
        if begins and not given.has_selection:
            raise UsageError("name the nodes, e.g. quorate drain node-1, or select them: -l pool=old")
        self.given, self.writer = given, live_writer(given.cluster, MANAGER)
        permissions.require(self.writer, "a drain", "nodes", "list")
        nodes = self.writer.list("nodes", "")
        named = replace(given, namespace=None, everywhere=True).select(nodes, "node") if given.has_selection else nodes
        records = {(r.since, r.nodes): r for r in map(record_of, named) if r}
        if len(records) > 1:
            drains = "; ".join(" ".join(names) for _, names in records)
            raise UsageError(f"several drains are in progress: name the nodes of one ({drains})")
        self.record = next(iter(records.values()), None)
        if self.record:
            # A node that was uncordoned has its record still, and one that was never cordoned has none.
            named = [
                n
                for n in nodes
                if name_of(n) in self.record.nodes and (drain.is_cordoned(n) or not drain.stored_record(n))
            ]
        self.nodes = named if given.has_selection or self.record else []
        self.names = tuple(map(name_of, self.nodes))
        self.printer = ChangePrinter(KIND, [*map(ObjectRef.of, self.nodes)], given, output)

    @property
    def next_commands(self) -> dict[str, Command]:
        return {action: quorate(KIND, action, *self.names) for action in ("resume", "abort")}

    def begin(self, options: DrainOptions, *, yes: bool, dry_run: bool) -> int:
        if self.record:
            return self.printer.end(
                "refused", f"a drain of {join_words(self.names)} is in progress", (), self.next_commands
            )
        return self._start(Record(self.names, "", options), yes=yes, dry_run=dry_run)

    def resume(self, options: DrainOptions, *, yes: bool, dry_run: bool) -> int:
        if self.record is None:
            return self._none_in_progress()
        given = {name: value for name, value in vars(options).items() if value != getattr(DrainOptions, name)}
        given["timeout"] = options.timeout  # It limits one run.
        record = replace(self.record, nodes=self.names, options=replace(self.record.options, **given), cordons=False)
        return self._start(record, yes=yes, dry_run=dry_run)

    def status(self) -> int:
        if self.record is None:
            return self._none_in_progress()
        self._show_plan(self.record, dry_run=False)
        return self.printer.end(
            "in progress", f"a drain of {join_words(self.names)} is in progress", (), self.next_commands
        )

    def abort(self, *, yes: bool, dry_run: bool) -> int:
        printer, writes = self.printer, [drain.release(n, aborts=True) for n in self.nodes if drain.stored_record(n)]
        if not writes:
            return self._none_in_progress()
        self._show_steps([write.summary for write in writes])
        notes = ["evicted pods stay on their new nodes"]
        if kept := [name_of(n) for n in self.nodes if drain.is_cordoned(n) and not ((r := record_of(n)) and r.cordons)]:
            notes.append(
                f"{join_words(kept)} {verb(kept, 'stays')} cordoned: the drain did not cordon it, or had finished it"
            )
        printer.note(notes)
        if dry_run:
            return printer.planned(notes)
        if not yes and not printer.ask():
            return printer.end("declined", "Nothing was changed.")
        state, result = _interruptible(lambda: drain.abort(self.writer, self.names, printer.step))
        if isinstance(result, Stop):
            return printer.end(state, result.reason, notes, {"abort": self.next_commands["abort"]})
        return printer.end("done", result.summary, notes)

    def _none_in_progress(self) -> int:
        return self.printer.end(
            "unneeded", f"no drain {f'of {join_words(self.names)} ' if self.names else ''}is in progress"
        )

    def _start(self, record: Record, *, yes: bool, dry_run: bool) -> int:
        printer, plan = self.printer, self._show_plan(record, dry_run=dry_run)
        run, notes = plan.drain, plan.notes
        if (dry_run and plan.left) or (plan.is_refused and not self.record):
            reason = f"{plural(len(plan.left), 'pod')} cannot be evicted now. Nothing was changed."
            return printer.end("blocked" if dry_run else "refused", reason, notes)
        if dry_run:
            return printer.planned(notes)
        if not yes and not printer.ask():
            return printer.end("declined", "Nothing was changed.")
        state, result = _interruptible(lambda: run.run(printer.step))
        self._show_left("Left:", [*run.left()])
        if (
            isinstance(result, Stop)
            and state == "stopped"
            and not (self.record or run.has_written or result.is_refusal)
        ):
            return printer.end("refused", f"{result.reason}\nNothing was changed.", notes)
        if isinstance(result, Stop):
            return printer.end(state, result.reason, notes, self.next_commands)
        return printer.end(
            "done",
            result.summary,
            notes,
            {"use them again" if self.names[1:] else "use it again": kubectl("uncordon", *self.names)},
        )

    def _show_plan(self, record: Record, *, dry_run: bool) -> Plan:
        given = self.given
        with progress() as report:
            report(f"reading {given.cluster.source}")
            state = self.read_state(given)
            if state.namespaces and given.is_live:
                raise UsageError(
                    f"a drain needs the pods of all namespaces: {kubectl('auth', 'can-i', 'list', 'pods', A=True)}"
                )
            report("simulating the drain, and querying the members")
            since = record.since or time_text(self.writer.server_time)
            run = Drain(self.writer, Members.of(given.cluster) if given.is_live else None, replace(record, since=since))
            plan = make_plan(state, run, self.place, dry_run=dry_run)
            if record.options.server_dry_run and given.is_live:
                try_on_server(plan)
        if unread := [resource for resource in (SETS, BUDGETS, CLAIMS, VOLUMES) if not state.was_read(resource)]:
            plan.notes.append(f"not read, so the plan ignores them: {', '.join(unread)}")
        cordons = [name_of(node) for node in self.nodes if not drain.is_cordoned(node)]
        self._show_steps([f"cordon {join_words(cordons)}"] * bool(cordons) + plan.steps)
        if plan.steps:
            self.printer.say(ORDER)
        self.printer.note(plan.notes)
        self._show_left("Cannot be evicted now:", plan.left)
        return plan

    def _show_steps(self, steps: Sequence[str]) -> None:
        self.printer.data["steps"] = list(steps)
        self.printer.say(f"Plan for {join_words(self.names)}:{'' if steps else ' no pod to evict'}", "strong")
        self.printer.show(*(Paragraph((f"  {number:2}. ", step), hang=6) for number, step in enumerate(steps, 1)))

    def _show_left(self, title: str, left: Sequence[Left]) -> None:
        self.printer.data["left"] = [{**ref.data, "node": node, "reason": reason} for ref, node, reason in left]
        if left:
            self.printer.say(title, "bad")
        for ref, node, reason in left:
            self.printer.show(
                Paragraph(
                    ("  ", Span(f"{ref.full_name}{node and f', on {node}'}: ", "strong"), " ".join(reason.split())),
                    hang=4,
                )
            )


def _interruptible(act: Callable[[], Done | Stop]) -> tuple[str, Done | Stop]:
    """Return the result, after the state of the report in case it is a Stop."""
    try:
        with interrupted_by_signals():
            return "stopped", act()
    except KeyboardInterrupt as interrupt:
        return "interrupted", Stop(f"interrupted\n{interrupt}".rstrip())
