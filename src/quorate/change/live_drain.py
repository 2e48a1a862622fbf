"""The commands of a drain: say beforehand what will block or hurt, ask, run, and report what is left."""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace

from quorate.change import drain
from quorate.change.copy_jobs import OF_SET
from quorate.change.drain import KIND, Drain, DrainOptions, Group, Record, pods_of, record_of
from quorate.engine.first_answers import Recorded, ask_first
from quorate.engine.gate import can_switch_over
from quorate.engine.group_view import SETS, GroupReader
from quorate.engine.report import ChangePrinter
from quorate.engine.runner import MANAGER
from quorate.engine.steps import Done, Stop, Wait
from quorate.errors import UsageError
from quorate.inputs.given import Input
from quorate.kube import Obj
from quorate.kube.budgets import BUDGETS, Budget, budgets_selecting
from quorate.kube.claims import CLAIMS, VOLUMES
from quorate.kube.objects import controller_of, labels_of, name_of, namespace_of, spec_of, uid_of
from quorate.kube.pod import claim_names, is_ready, is_terminating, node_of
from quorate.kube.stateful_sets import PODS
from quorate.kube.times import time_text
from quorate.model.application import Application
from quorate.model.command import Command, kubectl, quorate
from quorate.model.discovery import namespace_in
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef
from quorate.model.wording import join_words, plural, some, verb
from quorate.report.document import Paragraph, Span
from quorate.report.output import progress
from quorate.sources.cluster.writer import live_writer
from quorate.sources.members import Members
from quorate.system.signals import interrupted_by_signals

ORDER = "Groups do not wait for each other. Who leads is asked again before each eviction, so the order may change."
Left = tuple[ObjectRef, str, str]
"""(object, node, reason)"""
PodKey = tuple[str, str]
Place = Callable[[Evidence, Collection[str], Collection[PodKey]], tuple[dict[PodKey, str], list[PodKey]]]
"""Simulates evictions from nodes. Returns the pods that find no other node, with the reason, and those that are preempted."""


@dataclass
class Plan:
    """What a drain will do. `steps` has a line for each group, and for the other pods of each namespace."""

    drain: Drain
    is_dry_run: bool
    steps: list[str] = field(default_factory=list)
    left: list[Left] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)


def make_plan(state: Evidence, run: Drain, place: Place, *, dry_run: bool = False) -> Plan:
    """Decide about each pod of the nodes, and tell `run`. `state` has all namespaces. Raises RequestError."""
    plan, record, options = Plan(run, dry_run), run.record, run.record.options
    pods = [pod for pod in state.list(PODS) if node_of(pod) in record.nodes and drain.must_leave(pod)]
    namespaces = {name: run.read_namespace(name) for name in sorted({*map(namespace_of, pods)})}
    applications = [one for name, evidence in namespaces.items() for one in namespace_in(evidence, name).applications]
    run.read_nodes()
    owners = {uid_of(pod): application for application in applications for pod in pods_of(application)}
    for pod in (pod for pod in pods if not is_terminating(pod)):
        application = owners.get(uid_of(pod))
        busy = application and drain.change_in_progress(application, namespaces[namespace_of(pod)])
        if reason := busy or next(_obstacles(pod, application, state, options), ""):
            run.stays[uid_of(pod)] = reason
    plan.notes += _simulate(state, run, place, [pod for pod in pods if uid_of(pod) not in run.stays])
    for pod in (pod for pod in pods if uid_of(pod) not in (*run.stays, *run.pending) and not is_terminating(pod)):
        if (owner := owners.get(uid_of(pod))) and owner.holds_data and (names := _data_on_host(pod)):
            lost = f"the data in its hostPath {join_words(names)} does not move to another node"
            if options.delete_emptydir_data:
                plan.notes.append(f"{name_of(pod)}: {lost}")
            else:
                run.stays[uid_of(pod)] = f"{lost}. To accept that, add --delete-emptydir-data"
    plan.left += [(ObjectRef.of(pod), node_of(pod), run.stays[uid_of(pod)]) for pod in pods if uid_of(pod) in run.stays]
    evicted: dict[Application | str, list[Obj]] = defaultdict(list)
    for pod in (pod for pod in pods if uid_of(pod) not in run.stays):
        application = owners.get(uid_of(pod))
        run.evictions[uid_of(pod)] = ObjectRef.of(application.workloads[0].obj) if application else None
        evicted[application or namespace_of(pod)].append(pod)
    for subject, own in evicted.items():
        if isinstance(subject, str):
            plan.steps.append(f"other pods in {subject}: evict {some([*map(name_of, own)], 5)}")
        else:
            _plan_group(plan, subject, own, namespaces[subject.namespace])
    plan.notes += _notes_on_losses([pod for own in evicted.values() for pod in own])
    return plan


def _notes_on_losses(pods: Sequence[Obj]) -> Iterator[str]:
    for kind in ("emptyDir", "ephemeral"):
        if names := [name_of(pod) for pod in pods if _volumes(pod, kind)]:
            yield f"the data in the {kind} volumes of {some(names, 5)} is deleted"
    if names := [name_of(pod) for pod in pods if (controller_of(pod) or {}).get("kind") == "Job"]:
        yield f"the Job of {some(names, 5)} is interrupted: it starts again, or fails if its backoffLimit is reached"


def _data_on_host(pod: Obj) -> list[str]:
    """Beside a PVC a hostPath is usually the time zone or a kernel setting."""
    return [] if claim_names(pod) else _volumes(pod, "hostPath")


def _volumes(pod: Obj, kind: str) -> list[str]:
    return [volume["name"] for volume in spec_of(pod).get("volumes") or () if kind in volume]


def _obstacles(pod: Obj, application: Application | None, state: Evidence, options: DrainOptions) -> Iterator[str]:
    """Yield why the pod must not be evicted, wherever it could start."""
    if drain.is_lost(state.get("nodes", "", node_of(pod)) or {}):
        yield drain.LOST
    if reason := drain.dying_claim(pod, state):
        yield reason
    if copied := labels_of(pod).get(OF_SET):
        yield f"it copies data for a resize of statefulset/{copied}: finish or abort that first"
    if controller_of(pod) is None:
        delete = kubectl("delete", "pod", name_of(pod), n=namespace_of(pod))
        yield f"no controller would replace it. If you can do without it: {delete}"
    if is_ready(pod) and not options.ignore_simulation:
        budgets = budgets_selecting(state.list(BUDGETS, namespace_of(pod)), labels_of(pod))
        if len(budgets) > 1:
            yield f"Kubernetes evicts no pod with several PodDisruptionBudgets: {join_words(map(name_of, budgets))}"
        # One that selects a role, such as the primary, no longer covers the pod after a switchover.
        for obj in (obj for obj in budgets if not (application and _selects_role(obj, application))):
            covered = sum(bool(budgets_selecting([obj], labels_of(p))) for p in state.list(PODS, namespace_of(pod)))
            if (budget := Budget(obj, covered)).never_allows:
                yield (
                    f"PodDisruptionBudget {budget.name} never allows an eviction ({budget.summary}). Change it, or add "
                    "--ignore-simulation if an operator moves the pod when an eviction is tried"
                )
    for kind in () if options.delete_emptydir_data else ("emptyDir", "ephemeral"):
        if names := _volumes(pod, kind):
            yield f"the data in its {kind} {join_words(names)} would be deleted. To accept that, add --delete-emptydir-data"


def _selects_role(budget: Obj, application: Application) -> bool:
    covered = [bool(budgets_selecting([budget], labels_of(pod))) for pod in pods_of(application)]
    return not all(covered) and not any(budgets_selecting([budget], w.pod_labels) for w in application.workloads)


def _simulate(state: Evidence, run: Drain, place: Place, pods: Sequence[Obj]) -> Iterator[str]:
    """Tell `run` which of these pods cannot start elsewhere, and yield notes."""
    by_key, options = {(namespace_of(pod), name_of(pod)): pod for pod in pods}, run.record.options
    unschedulable, preempted = place(state, run.record.nodes, by_key)
    for key, message in unschedulable.items():
        pod, reason = by_key[key], f"cannot start on another node ({message})"
        if options.allow_pending:
            run.pending.add(uid_of(pod))
            yield f"{key[1]} in {key[0]} {reason}, so it is down until you uncordon {node_of(pod)}"
        elif options.ignore_simulation or is_terminating(pod):
            yield f"in the simulation, {key[1]} in {key[0]} {reason}. The drain waits for it"
        else:
            run.stays[uid_of(pod)] = (
                f"it {reason}. To let it wait for this node, as for a reboot, add --allow-pending. If an autoscaler "
                "adds a node for it, add --ignore-simulation"
            )
    if victims := [f"{name} in {namespace}" for namespace, name in preempted]:
        yield f"to make room, the scheduler may preempt {some(victims, 5)}, without a switchover"


def _plan_group(plan: Plan, application: Application, pods: Sequence[Obj], evidence: Evidence) -> None:
    run, ref = plan.drain, ObjectRef.of(application.workloads[0].obj)
    record, operator = run.record, drain.switching_operator(application)
    old = next((group for group in record.groups if group.ref == ref), None)
    reader = GroupReader(run.writer, run.members, application=application)
    recorded = Recorded(True, old.switchover) if old and old.queries else None
    names = [] if operator else [*map(name_of, pods)]
    first = ask_first(reader, drain.get_view(application, evidence), record.options, recorded, names)
    size = max(application.replicas if application.workloads[0].is_equivalent else 0, old.size if old else 0)
    group = Group(ref, first.fields["queries"], first.fields["switchover"], size)
    run.record = replace(record, groups=(*(other for other in record.groups if other is not old), group))
    leaders, steps = drain.leaders_of(application, first.group), []
    status = first.group.status
    switching = [m.name for m in status.leaders if can_switch_over(m)] if status and group.switchover else []
    for name in map(name_of, run.in_order(pods, leaders)):
        if operator and name in leaders and not record.options.no_switchover:
            steps.append(f"wait until {operator} has moved the primary away from {name}")
        elif name in switching:
            steps.append(f"switch over from {name}")
        steps.append(f"evict {name}")
    plan.steps.append(f"{ref.full_name}: {', then '.join(steps)}")
    plan.notes += [f"{ref.full_name}: {note}" for note in first.notes_for(dry_run=plan.is_dry_run)]
    if len(application.up) == application.replicas:  # Otherwise the drain waits, and the reason is not an outage.
        plan.notes += filter(None, (application.can_lose([name_of(pod)], budgets=False).reason for pod in pods))
    step = run.step_of_group(group)
    if isinstance(step, Stop) or (isinstance(step, Wait) and step.detail):
        plan.left += [(ObjectRef.of(pod), node_of(pod), drain.reason_of(step)) for pod in pods]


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
        if dry_run and plan.left:
            return printer.end(
                "blocked", f"{plural(len(plan.left), 'pod')} cannot be evicted now. Nothing was changed.", notes
            )
        if dry_run:
            return printer.planned(notes)
        if not yes and not printer.ask():
            return printer.end("declined", "Nothing was changed.")
        state, result = _interruptible(lambda: run.run(printer.step))
        self._show_left("Left:", [*run.left()])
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
