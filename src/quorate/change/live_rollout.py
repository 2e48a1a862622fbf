"""`quorate rollout`: start a rollout or a restart, or show, pause, resume or abort the one in progress."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

from quorate.change import guards
from quorate.change import rollout as machine
from quorate.change.leadership import NO_LEADER, notes_on_leader
from quorate.change.live import LiveChange
from quorate.change.revisions import check_steps, read_revisions
from quorate.change.rollout import Plan, change_of
from quorate.change.trial import causes_of, hold, send_first
from quorate.engine.failing_members import check_failing_members
from quorate.engine.first_answers import FirstAnswers, MemberOptions, Recorded, check_group
from quorate.engine.record import kind_of
from quorate.engine.restarts import UNSUPPORTED_VERSION
from quorate.engine.runner import Judge, Show, event_of
from quorate.engine.session import Proposal, Session
from quorate.engine.steps import Check, Do, RefusedError, Stop, SwitchOver, Wait
from quorate.engine.user_checks import CheckOptions, UserChecks
from quorate.engine.view import SetView, open_rollout
from quorate.errors import UsageError
from quorate.kube import Obj
from quorate.kube.clock import SECOND
from quorate.kube.objects import all_containers_in, field_at, name_of, namespace_of, non_null, with_spec
from quorate.kube.pod import node_of
from quorate.kube.stateful_sets import is_on_delete, ordinals, partition_of
from quorate.model.command import Command, quorate
from quorate.model.external_owners import owner_of_object
from quorate.model.fix import ObjectRef, replace_field
from quorate.model.gate import needs_answers
from quorate.model.wording import plural
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.writer import ClusterWriter
from quorate.sources.manifests.reader import read_manifests
from quorate.sources.prometheus import Prometheus


@dataclass(frozen=True)
class RolloutOptions(CheckOptions, MemberOptions):
    """The options of the command. `min_ready` (--min-ready) and `deadline` (--timeout) are in microseconds."""

    image: Sequence[str] = ()
    template: Path | None = None
    canary: bool = False
    batch: int | None = None
    min_ready: int | None = None
    deadline: int | None = None
    leader: str | None = None
    ignore_pdbs: bool = False
    ignore_simulation: bool = False
    committed: bool = False
    yes: bool = False
    dry_run: bool = False

    def plan_fields(self) -> dict[str, Any]:
        """Return the fields of the Plan that were given."""
        of_plan = {
            "dwell": self.min_ready and self.min_ready // SECOND,
            "deadline": self.deadline and self.deadline // SECOND,
            "batch": self.batch,
            "leader": self.leader and self.leader.removeprefix("pod/"),
            "budgets": False if self.ignore_pdbs else None,
            "has_checks": True if self.has_checks else None,
        }
        return non_null(of_plan)


@dataclass(frozen=True, slots=True)
class _Start:
    """A rollout that has passed the checks of its kind.

    begin          takes the view and `plan`, and returns the first write
    members        the ordinals of the pods that it replaces
    new            the pod template afterwards
    by_partition   whether it writes the update strategy; otherwise it only deletes pods
    updated        the number of pods that have the new template already
    """

    begin: Callable[..., Do]
    members: Sequence[int]
    new: Obj
    notes: Sequence[str]
    by_partition: bool = True
    updated: int = 0


def run_rollout(change: LiveChange, verb: str, options: RolloutOptions) -> int:
    """Begin a rollout, or carry out `verb` on the one that is in progress. Return the exit code. Raises QuorateError."""
    view, fields = change.view, options.plan_fields()
    prometheus = Prometheus(options.prometheus) if options.prometheus else None
    judge = UserChecks(change.cluster, view.namespace, options.check_query, prometheus, options.check_command)
    if fields.get("leader", NO_LEADER) not in (NO_LEADER, "", *view.members.values()):
        raise UsageError(f"--leader {fields['leader']}: not a pod of {view.ref.argument}")
    if verb not in ("", "restart"):
        return _act(change, verb, judge, options)
    has_template = bool(options.image or options.template)
    if view.record is not None and (verb or has_template or not _is_overtaken(view)):
        return change.refuse_second()
    choose = _restart if verb else _new_template if has_template else _applied_template
    try:
        if start := choose(change.writer, view, options):
            return _begin(change, start, judge, options)
    except RefusedError as error:
        return change.end("refused", str(error))
    if verb:
        return change.end("unneeded", f"{view.ref.argument} has no pods: nothing to restart")
    if has_template:
        return change.end("unneeded", f"{view.ref.argument} already has this template: nothing to change")
    restart = quorate("rollout", "restart", view.ref.argument, n=view.namespace)
    text = f"all pods of {view.ref.argument} have its template: nothing to roll out. For a new one, pass --image or --template"
    return change.end("unneeded", text, (), {"restart them": restart})


def _begin(change: LiveChange, start: _Start, judge: Judge, options: RolloutOptions) -> int:
    """Query the members, and run the rollout. Returns the exit code. Raises RefusedError."""
    view = change.view
    assert view.obj is not None
    change.next_commands = {verb: options.add_checks_to(command) for verb, command in change.next_commands.items()}
    first = change.ask_first(options, pods=[view.members[i] for i in start.members])
    check_group(view, first.group, options.ignore_problem)
    pods = [view.pods[i] for i in start.members if i in view.pods]
    check_failing_members(change.cluster, change.writer, pods, options.ignore_problem)
    fields = {**options.plan_fields(), **first.fields}
    plan = Plan(stop_at=start.updated + 1 if options.canary else -1, committed=options.committed, **fields)
    notes = (
        *notes_on_leader(view, first.group, plan.leader, start.members, by_partition=start.by_partition),
        *(f"{name} is down, and is updated first" for name in view.unready(view.members)),
        *first.notes_for(dry_run=options.dry_run),
        *guards.notes_on_restarts(view, first.group.application or change.groups.recognise(view)),
        *start.notes,
    )
    return change.start(
        partial(start.begin, plan=plan),
        notes,
        yes=options.yes,
        dry_run=options.dry_run,
        judge=judge,
        new=[with_spec(view.obj, template=start.new)],
        must_work=not options.ignore_simulation,
        overrules=options.ignore_simulation,
        group=first.group,
    )


def _new_template(writer: ClusterWriter, view: SetView, options: RolloutOptions) -> _Start | None:
    """Check a rollout of --image or --template. None if there is nothing to do. Raises RefusedError, UsageError."""
    obj = guards.check_set(view, needs_members=False)
    old = obj["spec"]["template"]
    template = _template(writer, view, options.image, options.template)
    members = ordinals(obj)[partition_of(obj) :]
    # A partition in the middle stays in force: repeating a command must not promote its canary.
    if template == old and (is_on_delete(obj) or not members):
        return _applied_template(writer, view, options)
    guards.check_set(view, repairs=True)
    if template == old:
        return None
    guards.check_strategy(view, obj)
    new = with_spec(obj, template=template)
    if not options.committed:
        # A commit before the partition is raised would update all pods unverified.
        how = "add --committed, and commit these fields when this command asks you to, not before"
        guards.check_committed(view, obj, new["spec"], how)
    notes = (*guards.check_versions(obj, new, options.ignore_problem), *guards.notes_on_owner(obj))
    return _Start(partial(machine.begin, template=template, down=view.down), members, template, notes)


def _applied_template(writer: ClusterWriter, view: SetView, options: RolloutOptions) -> _Start | None:
    """Check a rollout of the template that another client has applied. None if all pods have it. Raises RefusedError."""
    assert view.obj is not None
    down = _broken(view, view.outdated)
    guards.check_pods_can_go(view, down)
    if not view.outdated and view.record is None:
        return None
    revisions = read_revisions(writer, view)
    notes = check_steps(revisions, (view.pods[i] for i in view.outdated), revisions.newest, options.ignore_problem)
    if view.record is not None:
        begin = partial(machine.retarget, down=down)
        notes.append(f"this replaces the rollout in progress ({machine.describe(view)})")
    else:
        old = revisions.of_pod(view.pods[view.outdated[0]])
        begin = partial(machine.begin_applied, old=old, down=down)
        notes += _notes_on_applied(view, view.obj)
    updated = len(view.members) - len(view.outdated)
    return _Start(
        begin, view.outdated, revisions.newest, notes, by_partition=not is_on_delete(view.obj), updated=updated
    )


def _notes_on_applied(view: SetView, obj: Obj) -> Iterator[str]:
    if is_on_delete(obj):
        yield "the template is already applied, so pods are only deleted. An abort stops that, and rolls no pod back"
        return
    yield f"the pods below partition {partition_of(obj)} are updated too. It is restored at the end, for the next upgrade"
    if not machine.has_current_revision(view):
        yield "status.currentRevision is not the revision of all these pods, so an abort rolls no pod back"
    if owner := owner_of_object(obj):
        yield (
            f"if {owner.name} resets the partition meanwhile, a pod may return with the old template and be restarted "
            "again: suspend its sync until the end, or use updateStrategy OnDelete"
        )


def _restart(writer: ClusterWriter, view: SetView, options: RolloutOptions) -> _Start | None:
    """Check a restart of all pods. None if there are none. Raises RefusedError."""
    members = list(view.members)
    down = _broken(view, members)
    guards.check_pods_can_go(view, down)
    if not members:
        return None
    revisions = read_revisions(writer, view)
    old = revisions.newest
    notes = []
    for ordinal, name in view.members.items():
        pod = view.pods[ordinal]
        successor = revisions.after_deletion(ordinal)
        if revisions.of_pod(pod) != successor:
            old = revisions.of_pod(pod)
            notes.append(f"{name} is not only restarted: it comes back with {machine.difference(old, successor)}")
            notes += check_steps(revisions, [pod], successor, options.ignore_problem)
        elif ordinal in view.outdated:
            notes.append(f"{name} keeps its older template, as it is below the partition")
    begin = partial(machine.begin_applied, old=old, down=down, restart=True)
    return _Start(begin, members, revisions.newest, list(dict.fromkeys(notes)), by_partition=False)


def _broken(view: SetView, members: Sequence[int]) -> list[int]:
    """Return those that crash or cannot start, or that found no node with an older template."""
    return [i for i in members if i in view.down or (i in view.outdated and not node_of(view.pods[i]))]


def _is_overtaken(view: SetView) -> bool:
    """Whether the change in progress is a rollout that holds back a template of another client."""
    if view.record is None or kind_of(view.record) != machine.MACHINE.kind:
        return False
    change = change_of(view)
    return not change.only_deletes and machine.has_foreign_template(view, change)


def _act(change: LiveChange, verb: str, judge: Judge, options: RolloutOptions) -> int:
    """Carry out `status`, `pause`, ... on the rollout that is in progress."""
    view = change.view
    if view.record is None and (other := open_rollout(view)):
        text = f"{view.ref.argument} is not fully updated ({other}), but no rollout by quorate is in progress"
        diagnose = {"see what it waits for": quorate("diagnose", view.ref.argument, n=view.namespace)}
        take_over = {"update the remaining pods": quorate("rollout", view.ref.argument, n=view.namespace)}
        return change.end("refused", text, (), take_over if view.outdated and not view.is_rolling else diagnose)
    if (exit_code := change.unless_in_progress()) is not None:
        return exit_code
    change.next_commands = _next_commands(view, options)
    if verb == "status":
        return _status(change, options.exec)
    is_aborted = change_of(view).aborting
    if verb == "pause" and is_aborted:
        reason = (
            f"the rollout of {view.ref.argument} is rolling back, which cannot be paused: press Ctrl-C in the command "
            "that runs it"
        )
        return change.end("refused", reason)
    if verb == "pause":
        return _pause(change, dry_run=options.dry_run)
    try:
        notes = _check_abort(change, options) if verb == "abort" or is_aborted else ()
    except RefusedError as error:
        forward = {purpose: command for purpose, command in change.next_commands.items() if purpose != "abort"}
        return change.end("refused", str(error), (), forward)
    try:
        return _continue(change, verb, judge, options, notes)
    except RefusedError as error:
        return change.end("refused", str(error), (), change.next_commands)


def _next_commands(view: SetView, options: RolloutOptions) -> dict[str, Command]:
    """Return the commands that end the rollout in progress, by purpose."""
    plan = change_of(view).settings
    if _is_overtaken(view):
        take_over = quorate("rollout", view.ref.argument, n=view.namespace)
        return {"roll out the applied template": options.add_checks_to(take_over, required=plan.has_checks)}
    commands = machine.MACHINE.next_commands(view.ref)
    return {
        "resume": options.add_checks_to(commands["resume"], required=plan.has_checks),
        "abort": options.add_checks_to(commands["abort"], required=plan.needs_checks),
    }


def _pause(change: LiveChange, *, dry_run: bool) -> int:
    """A pause takes no pod down and may be urgent, so it is neither simulated nor confirmed."""
    view = change.view

    def run(show: Show) -> Stop:
        show(event_of(send_first(change.writer, view, machine.pause), change.writer.now, view))
        if failure := hold(change.writer, view, machine.MACHINE, show):
            return Stop(failure)
        return Stop(f"{view.ref.argument} is paused: {machine.describe(view)}", wanted=True)

    session = Session("rollout", [view.ref], change.writer, change.printer, is_live=change.given.is_live)
    outcome = session.execute(lambda: Proposal(lambda: None, run), yes=True, dry_run=dry_run)
    notes = [f"this would pause the rollout: {machine.describe(view)}"] if dry_run else []
    return change.printer.report(outcome, notes, change.next_commands)


def _check_abort(change: LiveChange, options: RolloutOptions) -> tuple[str, ...]:
    """Return the notes for the plan of an abort. Raises RefusedError."""
    view = change.view
    recorded = change_of(view)
    ignored = options.ignore_problem
    if recorded.aborting:  # It was accepted then.
        ignored = [UNSUPPORTED_VERSION]
    if not _is_overtaken(view) or recorded.applied or recorded.strategy.get("type") == "OnDelete":
        return machine.check_abort(view, ignored)
    revisions = read_revisions(change.writer, view)
    take_over = quorate("rollout", view.ref.argument, n=view.namespace)
    is_verified = options.exec is not False and (recorded.settings.queries or recorded.settings.needs_checks)
    if is_verified and view.outdated and needs_answers(change.groups.recognise(view)):
        raise RefusedError(
            "another client has changed the pod template. After an abort, Kubernetes would restart the pods with it, "
            "without asking the members.",
            f"To verify each pod, run instead: {take_over}",
            "To rely on readiness alone, add --no-exec.",
        )
    return (
        *check_steps(revisions, (view.pods[i] for i in view.outdated), revisions.newest, ignored),
        f"Kubernetes will restart the pods without asking the members. To verify each pod, run instead: {take_over}",
    )


def _check_resume(view: SetView, options: RolloutOptions) -> tuple[str, ...]:
    """Return the notes for the plan of a rollout that goes on. Raises RefusedError."""
    recorded = change_of(view)
    if _is_overtaken(view):
        raise RefusedError(f"another client changed the pod template of {view.ref.argument}")
    if options.has_checks or not recorded.settings.has_checks:
        return ()
    unverified = machine.pod_names(view, machine.unverified_members(view, recorded))
    if unverified and not recorded.settings.needs_checks:  # Otherwise `ask_first` demands checks or --no-exec.
        raise RefusedError(
            f"the checks of this rollout have not passed on {unverified}. They are not stored, so pass them again.",
            "To go on without them, add --check-command true.",
        )
    return ("the remaining pods are updated without the checks that this rollout had, unless you pass them again",)


def _continue(change: LiveChange, verb: str, judge: Judge, options: RolloutOptions, notes: Sequence[str]) -> int:
    """Resume or abort the rollout in progress. Returns the exit code. Raises RefusedError."""
    view = change.view
    recorded = change_of(view)
    goes_back = verb == "abort" or recorded.aborting
    if not goes_back:
        notes = _check_resume(view, options)
    if recorded.aborting and verb != "abort":
        notes = ("the rollout was aborted: this continues the rollback", *notes)
    first = FirstAnswers()
    if not goes_back or machine.restores_pods(view, recorded):
        plan = recorded.settings
        pending = [pod for pod in view.pods.values() if recorded.is_updated(pod) == goes_back]
        settings = Recorded(plan.queries, plan.switchover, recorded.old, plan.needs_checks)
        first = change.ask_first(options, settings, switching=[name_of(pod) for pod in pending])
        check_failing_members(change.cluster, change.writer, pending, (*plan.ignored, *options.ignore_problem))
    begin = partial(machine.abort if verb == "abort" else machine.promote, **options.plan_fields(), **first.fields)
    return change.start(
        begin,
        (*notes, *first.notes_for(dry_run=options.dry_run)),
        yes=options.yes,
        dry_run=options.dry_run,
        judge=judge,
        must_work=verb != "abort",
        group=first.group,
    )


def _status(change: LiveChange, queries: bool | None) -> int:
    """Report the progress, why pods are not ready, and how to resume or abort."""
    view, state, lines = change.view, "in progress", [machine.describe(change.view)]
    recorded = change_of(view)
    decision = change.next_step(queries)
    if machine.hold(view) is not None:
        lines.append(
            "its strategy is OnDelete now, so deleted pods get the new template: if no command is running this "
            "rollout, pause it"
        )
    if isinstance(decision, Stop):
        state = "paused" if decision.wanted else "stopped"
        lines.append(decision.reason)
    elif recorded.settings.stop_at >= 0 and not recorded.aborting:
        lines.append(f"it pauses at {plural(recorded.settings.stop_at, 'pod')}, until you resume it")
    if isinstance(decision, Check) and recorded.settings.has_checks:
        lines.append(f"next step: your checks have to pass on {', '.join(decision.pods)}")
    if isinstance(decision, Wait) and decision.detail:
        lines.append(f"waiting {decision.with_hint}")
    if isinstance(decision, SwitchOver):
        lines.append(f"next step: switch over from {decision.leader} to {decision.target}")
    for name in view.unready(view.members):
        causes = causes_of(change.cluster, ObjectRef("Pod", view.namespace, name))
        state = "stopped" if causes else state
        lines.append(f"{name} is not ready" + (f": {causes}" if causes else " yet"))
    return change.end(state, "\n".join(lines), (), change.next_commands)


def _template(writer: ClusterWriter, view: SetView, images: Sequence[str], file: Path | None) -> Any:
    """Return the new pod template with its defaults, as the API server would store it. Raises RefusedError, UsageError."""
    assert view.obj is not None
    template = _from_file(file, view.ref) if file else view.obj["spec"]["template"]
    for text in images:
        name, sign, new = text.partition("=")
        containers = template["spec"]["containers"]
        if not sign and len(containers) == 1:
            name, new = containers[0]["name"], text
        names = [c["name"] for c in all_containers_in(template["spec"])]
        if name not in names or not new:
            raise UsageError(f"--image {text}: expected CONTAINER=IMAGE; the containers are {', '.join(names)}")
        if new.endswith((":", "@")):
            raise UsageError(f"--image {text}: the tag or digest is empty")
        parts = {
            part: [{**c, "image": new} if c["name"] == name else c for c in template["spec"][part]]
            for part in ("initContainers", "containers")
            if template["spec"].get(part)
        }
        template = with_spec(template, **parts)
    patch = replace_field(view.ref, "/spec/template", template)
    try:
        return writer.send(patch, "", "", True)["spec"]["template"]
    except RequestError as error:
        raise RefusedError(f"the API server rejects the new template: {error}") from None


def _from_file(file: Path, ref: ObjectRef) -> Any:
    """Return the pod template of this StatefulSet, never that of a namesake in another namespace. Raises UsageError."""
    sets = [m.obj for m in read_manifests([str(file)]) if m.obj.get("kind") == "StatefulSet"]
    found = [s for s in sets if name_of(s) == ref.name and namespace_of(s) in ("", ref.namespace)]
    if len(found) != 1:
        names = ", ".join(ObjectRef.of(s).full_name for s in sets) or "no StatefulSet"
        raise UsageError(f"--template {file} must define {ref.full_name} once; it has {names}")
    if not field_at(found[0], "spec", "template", "spec").get("containers"):
        raise UsageError(f"--template {file}: {ref.argument} has no spec.template with containers")
    return found[0]["spec"]["template"]
