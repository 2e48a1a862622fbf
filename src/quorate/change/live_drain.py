"""The commands of a drain: say beforehand what will block or hurt, ask, run, and report what is left."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial

from quorate.change import drain, permissions
from quorate.change.drain import KIND, Drain, DrainOptions, Left, Record, record_of
from quorate.change.drain_plan import Place, Plan, make_plan, try_on_server
from quorate.engine.failing_members import check_failing_members
from quorate.engine.group_view import SETS
from quorate.engine.lock import LockedError
from quorate.engine.report import ChangePrinter
from quorate.engine.runner import MANAGER, Show
from quorate.engine.session import Proposal, Session
from quorate.engine.steps import Done, RefusedError, Stop
from quorate.engine.user_checks import CheckOptions, UserChecks
from quorate.errors import UsageError
from quorate.inputs.given import Input
from quorate.kube.budgets import BUDGETS
from quorate.kube.claims import CLAIMS, VOLUMES
from quorate.kube.objects import name_of, uid_of
from quorate.kube.times import time_text
from quorate.model.command import Command, kubectl, quorate
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef
from quorate.model.wording import join_words, plural, verb
from quorate.report.document import Paragraph, Span
from quorate.report.output import progress
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.writer import live_writer
from quorate.sources.members import Members
from quorate.sources.prometheus import Prometheus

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

    def _next_commands(self, checks: CheckOptions) -> dict[str, Command]:
        needs_checks = self.record is not None and any(group.needs_checks for group in self.record.groups)
        return {
            "resume": checks.add_checks_to(quorate(KIND, "resume", *self.names), required=needs_checks),
            "abort": quorate(KIND, "abort", *self.names),
        }

    def begin(self, options: DrainOptions, checks: CheckOptions, *, yes: bool, dry_run: bool) -> int:
        if self.record:
            return self.printer.end(
                "refused", f"a drain of {join_words(self.names)} is in progress", (), self._next_commands(checks)
            )
        return self._start(Record(self.names, "", options), checks, yes=yes, dry_run=dry_run)

    def resume(self, options: DrainOptions, checks: CheckOptions, *, yes: bool, dry_run: bool) -> int:
        if self.record is None:
            return self._none_in_progress()
        given = {name: value for name, value in vars(options).items() if value != getattr(DrainOptions, name)}
        given |= {"timeout": options.timeout, "ignore_daemonsets": options.ignore_daemonsets}  # These are not kept.
        record = replace(self.record, nodes=self.names, options=replace(self.record.options, **given), cordons=False)
        return self._start(record, checks, yes=yes, dry_run=dry_run)

    def status(self) -> int:
        if self.record is None:
            return self._none_in_progress()
        self._show_plan(self._make_plan(self.record, CheckOptions(), dry_run=False))
        return self.printer.end(
            "in progress",
            f"a drain of {join_words(self.names)} is in progress",
            (),
            self._next_commands(CheckOptions()),
        )

    def abort(self, *, yes: bool, dry_run: bool) -> int:
        writes = [drain.release(node, aborts=True) for node in self.nodes if drain.stored_record(node)]
        if not writes:
            return self._none_in_progress()
        notes = ["evicted pods stay on their new nodes"]
        if kept := [name_of(n) for n in self.nodes if drain.is_cordoned(n) and not ((r := record_of(n)) and r.cordons)]:
            notes.append(
                f"{join_words(kept)} {verb(kept, 'stays')} cordoned: the drain did not cordon it, or had finished it"
            )

        def show() -> None:
            self._show_steps([write.summary for write in writes])
            self.printer.note(notes)

        session = self._session(resumes=True)
        outcome = session.execute(lambda: Proposal(show, partial(self._abort, session)), yes=yes, dry_run=dry_run)
        return self.printer.report(outcome, notes, {"abort": quorate(KIND, "abort", *self.names)})

    def _abort(self, session: Session, show: Show) -> Done | Stop:
        """An uncordon takes no pod down, so it needs no lock. Those of a drain that was killed are removed."""
        result = drain.abort(self.writer, self.names, show)
        records = filter(None, map(drain.stored_record, self.nodes))
        for workload in dict.fromkeys(workload for record in records for workload in record.workloads):
            with suppress(LockedError, RequestError):  # It is that of another change, or it expires.
                session.locks.clear(workload)
        return result

    def _session(self, *, resumes: bool) -> Session:
        subjects = [ObjectRef.of(node) for node in self.nodes]
        return Session(KIND, subjects, self.writer, self.printer, resumes=resumes, is_live=self.given.is_live)

    def _none_in_progress(self) -> int:
        return self.printer.end(
            "unneeded", f"no drain {f'of {join_words(self.names)} ' if self.names else ''}is in progress"
        )

    def _start(self, record: Record, checks: CheckOptions, *, yes: bool, dry_run: bool) -> int:
        plan = self._make_plan(record, checks, dry_run=dry_run)
        session = self._session(resumes=self.record is not None)
        outcome = session.execute(partial(self._propose, plan), yes=yes, dry_run=dry_run)
        if outcome.state == "planned" and plan.left:
            return self.printer.end("blocked", _cannot_evict(plan), plan.notes)
        if outcome.result is not None:
            self._show_left("Left:", [*plan.drain.left()])
        if outcome.state == "done":
            purpose = "use them again" if self.names[1:] else "use it again"
            notes = [*plan.notes, *self._notes_on_skipped(plan.drain)]
            return self.printer.end("done", outcome.message, notes, {purpose: kubectl("uncordon", *self.names)})
        has_begun = self.record is not None or plan.drain.has_begun
        return self.printer.report(outcome, plan.notes, self._next_commands(checks) if has_begun else {})

    def _notes_on_skipped(self, run: Drain) -> Iterator[str]:
        """A StatefulSet replaces no pod that still exists."""
        for pod in run.skipped:
            ref = ObjectRef.of(pod)
            is_member = drain.controller_kind(pod) == "StatefulSet"
            effect = ", and is not replaced until it has gone" if is_member else ""
            yield f"{ref.full_name} is still terminating{effect}: {quorate('diagnose', ref.argument, n=ref.namespace)}"

    def _propose(self, plan: Plan) -> Proposal:
        """Raises RefusedError. A drain that has cordoned all its nodes goes as far as it can."""
        if plan.is_refused and not plan.is_dry_run and not all(map(record_of, self.nodes)):
            self._show_plan(plan)
            raise RefusedError(_cannot_evict(plan))
        run = plan.drain
        members = [pod for pod in run.planned if run.evictions[uid_of(pod)]]
        check_failing_members(self.given.cluster, self.writer, members, run.record.options.ignore_problem)
        return Proposal(partial(self._show_plan, plan), partial(self._run, run), locks=run.record.workloads)

    def _run(self, run: Drain, show: Show) -> Done | Stop:
        result = run.run(show)
        if isinstance(result, Stop) and self.record is None and not run.has_begun:
            self._show_left("Left:", [*run.left()])
            raise RefusedError(result.reason, "Nothing was changed.")
        return result

    def _checks(self, options: CheckOptions) -> drain.Checks | None:
        if not options.has_checks:
            return None
        prometheus = Prometheus(options.prometheus) if options.prometheus else None

        def check(namespace: str, pod: str) -> str:
            return UserChecks(self.given.cluster, namespace, options.check_query, prometheus, options.check_command)(
                pod
            )

        return check

    def _make_plan(self, record: Record, checks: CheckOptions, *, dry_run: bool) -> Plan:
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
            members = Members.of(given.cluster) if given.is_live else None
            run = Drain(self.writer, members, replace(record, since=since), self._checks(checks))
            plan = make_plan(state, run, self.place, dry_run=dry_run)
            if record.options.server_dry_run and given.is_live:
                try_on_server(plan)
                plan.notes.append("the cordons and evictions were sent to the API server as dry runs")
        if unread := [resource for resource in (SETS, BUDGETS, CLAIMS, VOLUMES) if not state.was_read(resource)]:
            plan.notes.append(f"not read, so the plan ignores them: {', '.join(unread)}")
        return plan

    def _show_plan(self, plan: Plan) -> None:
        cordons = [name_of(node) for node in self.nodes if not drain.is_cordoned(node)]
        self._show_steps([f"cordon {join_words(cordons)}", *plan.steps] if cordons else plan.steps)
        if plan.steps:
            self.printer.say(ORDER)
        self.printer.note(plan.notes)
        self._show_left("Cannot be evicted now:", plan.left)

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


def _cannot_evict(plan: Plan) -> str:
    return f"{plural(len(plan.left), 'pod')} cannot be evicted now. Nothing was changed."
