"""The plan of a drain: which pods go and in which order, what blocks it, and what cannot be undone."""

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from quorate.change import drain
from quorate.change.copy_jobs import OF_SET
from quorate.change.drain import Drain, DrainOptions, Group, Left, controller_kind
from quorate.change.drain_groups import (
    groups_in,
    leaders_of,
    pods_of,
    switching_operator,
    unmanaged_peers,
    workload_of_pods,
)
from quorate.engine.first_answers import FirstAnswers, MemberOptions, Recorded, ask_first
from quorate.engine.group_view import GroupReader
from quorate.engine.report import irreversible_mark
from quorate.engine.restarts import UNSUPPORTED_VERSION, can_switch_over
from quorate.engine.steps import RefusedError, Stop
from quorate.kube import Obj
from quorate.kube.budgets import BUDGETS, Budget, budgets_selecting
from quorate.kube.clock import SECOND
from quorate.kube.objects import controller_of, labels_of, name_of, namespace_of, spec_of, uid_of
from quorate.kube.pod import claim_names, grace_period, is_ready, is_terminating, node_of
from quorate.kube.stateful_sets import PODS
from quorate.model.application import Application
from quorate.model.command import quorate
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef
from quorate.model.gate import outage_without
from quorate.model.pod_owner import owner_of
from quorate.model.storage.directories import data_directories
from quorate.model.storage.local_data import holds_data, volumes_with_data
from quorate.model.upgrades.revisions import successor_steps, unsupported_successor
from quorate.model.wording import join_words, some
from quorate.sources.cluster.connection import RequestError

TOO_MANY_REQUESTS = 429
PodKey = tuple[str, str]
Place = Callable[[Evidence, Collection[str], Collection[PodKey]], tuple[dict[PodKey, str], list[PodKey]]]
"""Simulates evictions from nodes. Returns the pods that find no other node, with the reason, and those that are preempted."""


@dataclass
class Plan:
    """What a drain will do.

    steps        a line for each group, and for the other pods of each namespace
    left         what cannot be evicted now
    is_refused   whether some of that needs the user, so that it is of no use to wait
    """

    drain: Drain
    is_dry_run: bool
    steps: list[str] = field(default_factory=list)
    left: list[Left] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    is_refused: bool = False

    def leave(self, pod: Obj, reason: str) -> None:
        self.left.append(Left(ObjectRef.of(pod), node_of(pod), reason))


class Loss(NamedTuple):
    """What an eviction destroys, and the option with which the user accepts that."""

    text: str
    option: str
    is_accepted: bool


def make_plan(state: Evidence, run: Drain, place: Place, *, dry_run: bool = False) -> Plan:
    """Decide about each pod of the nodes, and tell `run`. `state` has all namespaces. Raises RequestError."""
    plan = Plan(run, dry_run)
    run.read_nodes()
    on_nodes = [pod for pod in state.list(PODS) if node_of(pod) in run.record.nodes]
    pods = [pod for pod in on_nodes if run.must_leave(pod)]
    names = {namespace_of(pod) for pod in on_nodes if run.must_leave(pod) or controller_kind(pod) != "DaemonSet"}
    namespaces = {name: run.read_namespace(name) for name in sorted(names)}
    applications = [one for name, evidence in namespaces.items() for one in groups_in(evidence, name)]
    owners = {uid_of(pod): application for application in applications for pod in pods_of(application)}

    for pod in (pod for pod in pods if not is_terminating(pod)):
        _check_pod(run, pod, owners.get(uid_of(pod)), state, namespaces[namespace_of(pod)])
    replaced = [pod for pod in pods if uid_of(pod) not in run.stays and controller_of(pod)]
    plan.notes += _simulate(state, run, place, replaced)
    for pod in pods:
        _plan_pod(plan, pod, owners.get(uid_of(pod)))
    for pod in run.planned:
        for step in successor_steps(state, pod):
            plan.notes.append(f"{name_of(pod)} in {namespace_of(pod)} is not only moved: it comes back with {step.new}")

    for application in applications:
        own = [pod for pod in run.planned if owners.get(uid_of(pod)) is application]
        if own or _is_switched_by_cordon(application, run.record.nodes):
            _plan_group(plan, application, own, namespaces[application.namespace])
    for name in namespaces:
        _plan_others(plan, [pod for pod in run.planned if namespace_of(pod) == name and uid_of(pod) not in owners])
    if run.checks:
        checked = join_words([group.ref.full_name for group in run.record.groups])
        plan.notes.append(
            f"your checks run on the members of {checked}"
            if checked
            else "your checks do not run: no stateful pod moves"
        )
    return plan


def try_on_server(plan: Plan) -> None:
    """Send the cordons and evictions with dryRun=All, and add what the API server refuses to the plan."""
    run = plan.drain
    writes = [(name, drain.cordon(node, run.record)) for name, node in run.read_nodes().items()]
    writes += [(node_of(pod), run.eviction(pod)) for pod in run.planned]
    for node, write in writes:
        try:
            run.writer.send(write.action, write.uid, "", dry_run=True)
        except RequestError as error:
            if error.code == TOO_MANY_REQUESTS:  # A PDB may allow it after a switchover, or when other pods are back.
                plan.notes.append(f"the drain would wait to {write.summary}: {error}")
            else:
                plan.left.append(Left(write.action.ref, node, str(error)))


def _is_switched_by_cordon(application: Application, nodes: Collection[str]) -> bool:
    """An operator does not know which pods the drain leaves out."""
    return bool(switching_operator(application)) and any(node_of(pod) in nodes for pod in pods_of(application))


def _check_pod(run: Drain, pod: Obj, application: Application | None, state: Evidence, namespace: Evidence) -> None:
    """Tell `run` if a pod must stay wherever it could start, and what is lost with it."""
    options = run.record.options
    blocker = drain.change_in_progress(application, namespace) if application else _unmanaged_member(pod, namespace)
    if blocker := blocker or next(_obstacles(pod, application, state, options), None):
        run.stays[uid_of(pod)] = blocker
    else:
        _record_losses(run, pod, list(_losses(pod, application, namespace, options)))


def _unmanaged_member(pod: Obj, namespace: Evidence) -> str | None:
    """Return why --force is not enough for a pod without a controller: its group would lose a member for good."""
    if controller_of(pod):
        return None
    if (owner := owner_of(pod)).kind == "StatefulSet":
        return f"statefulset/{owner.name} no longer owns it. Finish the resize of that, or create it again"
    if peers := unmanaged_peers(pod, namespace):
        return (
            f"no controller would replace it, and it may form a group with {some(peers, 5)}. Remove it from the group, "
            "then delete the pod yourself"
        )
    return None


def _losses(pod: Obj, application: Application | None, namespace: Evidence, options: DrainOptions) -> Iterator[Loss]:
    if controller_of(pod) is None:
        yield Loss("no controller replaces it", "--force", options.force)
    if not (_volumes(pod, "emptyDir") or _volumes(pod, "ephemeral")):
        return
    # The pod counts, not the template of its workload, which may have changed since.
    alone = workload_of_pods([pod], namespace)
    workloads = (w for w in application.workloads if uid_of(pod) in map(uid_of, w.pods)) if application else ()
    workload = next(iter(workloads), alone)
    directories = data_directories(alone.obj, alone.context, workload.own.software)
    for volume in volumes_with_data(pod, directories, holds_data=holds_data(workload)):
        text = f"any data in its {volume.kind} {volume.name} ({volume.path}) is deleted with it"
        yield Loss(text, "--delete-emptydir-data", options.delete_emptydir_data)


def _record_losses(run: Drain, pod: Obj, losses: Sequence[Loss]) -> None:
    uid = uid_of(pod)
    if refused := [loss for loss in losses if not loss.is_accepted]:
        options = " ".join(dict.fromkeys(loss.option for loss in refused))
        run.stays[uid] = f"{'; '.join(loss.text for loss in refused)}. To accept that, add {options}"
    elif losses:
        run.losses[uid] = "; ".join(filter(None, (run.losses.get(uid), *(loss.text for loss in losses))))


def _plan_pod(plan: Plan, pod: Obj, application: Application | None) -> None:
    run = plan.drain
    uid = uid_of(pod)
    moves = uid not in run.stays and uid not in run.pending and not is_terminating(pod)
    if moves and application and application.holds_data and (names := _data_on_host(pod)):
        text = f"the data in its hostPath {join_words(names)} does not move to another node"
        _record_losses(run, pod, [Loss(text, "--delete-emptydir-data", run.record.options.delete_emptydir_data)])
    if uid in run.stays:
        plan.leave(pod, run.stays[uid])
        plan.is_refused = True
    else:
        run.planned.append(pod)
        run.evictions[uid] = ObjectRef.of(application.workloads[0].obj) if application else None


def _eviction_text(run: Drain, pod: Obj) -> str:
    return f"{run.record.options.verb} {name_of(pod)}{irreversible_mark(run.losses.get(uid_of(pod))).text}"


def _plan_others(plan: Plan, pods: Sequence[Obj]) -> None:
    """Plan the pods of one namespace that belong to no group."""
    run = plan.drain
    steps = [_eviction_text(run, pod) for pod in pods if uid_of(pod) in run.losses]
    if harmless := [name_of(pod) for pod in pods if uid_of(pod) not in run.losses]:
        steps.append(f"{run.record.options.verb} {some(harmless, 5)}")
    plan.steps += [f"other pods in {namespace_of(pods[0])}: {step}" for step in steps]
    if jobs := [name_of(pod) for pod in pods if controller_kind(pod) == "Job"]:
        plan.notes.append(
            f"the Job of {some(jobs, 5)} is interrupted: it starts again, or fails if its backoffLimit is reached"
        )


def _data_on_host(pod: Obj) -> list[str]:
    """Beside a PVC a hostPath is usually the time zone or a kernel setting."""
    return [] if claim_names(pod) else _volumes(pod, "hostPath")


def _volumes(pod: Obj, kind: str) -> list[str]:
    return [volume["name"] for volume in spec_of(pod).get("volumes") or () if kind in volume]


def _obstacles(pod: Obj, application: Application | None, state: Evidence, options: DrainOptions) -> Iterator[str]:
    """Yield why the pod must not be evicted, wherever it could start."""
    if drain.is_lost(state.get("nodes", "", node_of(pod)) or {}) and not options.skip_wait_after:
        yield f"{drain.LOST}. Run: {quorate('diagnose', f'node/{node_of(pod)}')}"
    if reason := drain.dying_claim(pod, state):
        yield reason
    if UNSUPPORTED_VERSION not in options.ignore_problem and (unsupported := unsupported_successor(state, pod)):
        yield f"{unsupported}. Correct the pod template first, or add --ignore-problem {UNSUPPORTED_VERSION}"
    if copied := labels_of(pod).get(OF_SET):
        yield f"it copies data for a resize of statefulset/{copied}: finish or abort that first"
    if controller_kind(pod) == "DaemonSet":
        yield "its DaemonSet would replace it at once. To leave it on the node, use --ignore-daemonsets"
    if is_ready(pod) and not options.ignore_simulation and not options.disable_eviction:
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


@dataclass(frozen=True)
class _CheckedOptions(MemberOptions):
    checks: drain.Checks | None = None

    @property
    def has_checks(self) -> bool:
        return self.checks is not None


def _plan_group(plan: Plan, application: Application, pods: Sequence[Obj], evidence: Evidence) -> None:
    run = plan.drain
    ref = ObjectRef.of(application.workloads[0].obj)
    old = next((group for group in run.record.groups if group.ref == ref), None)
    try:
        first = _ask_members(run, application, pods, evidence, old)
    except RefusedError as refusal:
        reason = " ".join(refusal.reasons)
        run.stays |= dict.fromkeys(map(uid_of, pods), reason)
        _leave_group(plan, ref, pods, Stop(reason))
        return
    size = application.replicas if application.workloads[0].is_equivalent else 0
    group = Group(
        ref,
        queries=first.fields["queries"],
        switchover=first.fields["switchover"],
        size=max(size, old.size if old else 0),
        workloads=tuple(ObjectRef.of(workload.obj) for workload in application.workloads),
        needs_checks=first.fields.get("needs_checks", False),
    )
    run.record = replace(run.record, groups=(*(other for other in run.record.groups if other is not old), group))
    if steps := list(_steps_of_group(run, group, application, pods, first)):
        plan.steps.append(f"{ref.full_name}: {', then '.join(steps)}")
    plan.notes += [f"{ref.full_name}: {note}" for note in first.notes_for(dry_run=plan.is_dry_run)]
    plan.notes += _notes_on_group(run, application, pods, leaders_of(application, first.group.status))
    step = run.step_of_group(group, runs_checks=False)  # A command of the user's runs only after the confirmation.
    if drain.is_blocker(step):
        _leave_group(plan, ref, pods, step)


def _ask_members(
    run: Drain, application: Application, pods: Sequence[Obj], evidence: Evidence, old: Group | None
) -> FirstAnswers:
    """Raises RefusedError. All pods count for that: one that is not ready now may be when its turn comes."""
    options = run.record.options
    return ask_first(
        GroupReader(run.writer, run.members, application=application),
        drain.get_view(application, evidence),
        _CheckedOptions(options.exec, options.no_switchover, options.ignore_problem, run.checks),
        Recorded(queries=True, switchover=old.switchover) if old and old.queries else None,
        [name_of(pod) for pod in pods_of(application)],
        is_live=run.members is not None,
        switching=[] if switching_operator(application) else [name_of(pod) for pod in pods],
    )


def _leave_group(plan: Plan, ref: ObjectRef, pods: Sequence[Obj], blocker: drain.Step) -> None:
    plan.is_refused |= isinstance(blocker, Stop)
    for pod in pods:
        plan.leave(pod, drain.reason_of(blocker))
    if not pods:
        plan.left.append(Left(ref, "", drain.reason_of(blocker)))


def _steps_of_group(
    run: Drain, group: Group, application: Application, pods: Sequence[Obj], first: FirstAnswers
) -> Iterator[str]:
    status = first.group.status
    operator = switching_operator(application)
    leaders = leaders_of(application, status)
    switching = [m.name for m in status.leaders if can_switch_over(m)] if status and group.switchover else []
    for pod in run.in_order(pods, leaders):
        name = name_of(pod)
        if operator and name in leaders and not run.record.options.no_switchover:
            yield f"wait until {operator} has moved the primary away from {name}"
        elif name in switching:
            yield f"switch over from {name}"
        yield _eviction_text(run, pod)


def _notes_on_group(
    run: Drain, application: Application, pods: Sequence[Obj], leaders: Collection[str]
) -> Iterator[str]:
    if len(application.up) == application.replicas:  # Otherwise the reason is a fault, and not an outage to accept.
        yield from filter(None, (outage_without(application, name_of(pod)) for pod in pods))
    primaries = [name_of(p) for p in pods_of(application) if name_of(p) in leaders and node_of(p) in run.record.nodes]
    if primaries and (operator := switching_operator(application)):
        yield f"on the cordon, {operator} switches over from {join_words(primaries)}. An abort does not switch back"
    seconds = run.record.options.grace_seconds
    if seconds is not None and (names := [name_of(pod) for pod in pods if seconds * SECOND < grace_period(pod)]):
        yield f"--grace-period is shorter than that of {join_words(names)}: a server that needs longer to stop is killed"
