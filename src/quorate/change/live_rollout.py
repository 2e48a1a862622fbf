"""`quorate rollout`: start a rollout, or show, pause, resume or abort the one in progress."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

from quorate.change import guards
from quorate.change import rollout as machine
from quorate.change.leadership import NO_LEADER, notes_on_leader
from quorate.change.live import LiveChange
from quorate.change.rollout import Plan, change_of
from quorate.change.trial import causes_of, hold, send_first
from quorate.engine.first_answers import MemberOptions, Recorded, check_group
from quorate.engine.runner import Judge
from quorate.engine.steps import RefusedError, Stop, SwitchOver, Wait
from quorate.engine.user_checks import UserChecks
from quorate.engine.view import SetView, open_rollout
from quorate.errors import UsageError
from quorate.kube.clock import SECOND
from quorate.kube.objects import all_containers_in, field_at, name_of, namespace_of, non_null, with_spec
from quorate.kube.stateful_sets import partition_of
from quorate.model.command import quorate
from quorate.model.fix import ObjectRef, replace_field
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.writer import ClusterWriter
from quorate.sources.manifests.reader import read_manifests
from quorate.sources.prometheus import Prometheus


@dataclass(frozen=True)
class RolloutOptions(MemberOptions):
    """The options of the command. `min_ready` (--min-ready) and `deadline` (--timeout) are in microseconds."""

    image: Sequence[str] = ()
    template: Path | None = None
    canary: bool = False
    batch: int | None = None
    min_ready: int | None = None
    deadline: int | None = None
    check_query: Sequence[str] = ()
    prometheus: str | None = None
    check_command: str = ""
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
        }
        return non_null(of_plan)


def run_rollout(change: LiveChange, verb: str, options: RolloutOptions) -> int:
    """Begin a rollout, or carry out `verb` on the one that is in progress. Return the exit code. Raises QuorateError."""
    view, fields = change.view, options.plan_fields()
    prometheus = Prometheus(options.prometheus) if options.prometheus else None
    judge = UserChecks(change.cluster, view.namespace, options.check_query, prometheus, options.check_command)
    if fields.get("leader", NO_LEADER) not in (NO_LEADER, "", *view.members.values()):
        raise UsageError(f"--leader {fields['leader']}: not a pod of {view.ref.argument}")
    if verb:
        return _act(change, verb, judge, options)
    if view.record is not None:
        return change.refuse_second()
    try:
        obj = guards.check_set(view, repairs=True)
        guards.check_strategy(view, obj)
        template = _template(change.writer, view, options.image, options.template)
        new = {**obj, "spec": {**obj["spec"], "template": template}}
        if not options.committed:
            # A commit before the partition is raised would update all pods unverified.
            how = "add --committed, and commit these fields when this command asks you to, not before"
            guards.check_committed(view, obj, new["spec"], how)
        if template == obj["spec"]["template"]:
            return change.end("unneeded", f"{view.ref.argument} already has this template: nothing to change")
        versions = guards.check_versions(obj, new, options.ignore_problem)
        first = change.ask_first(options)
        check_group(view, first.group, options.ignore_problem)
    except RefusedError as error:
        return change.end("refused", str(error))
    fields |= first.fields
    plan = Plan(stop_at=1 if options.canary else -1, committed=options.committed, **fields)
    notes = (
        *notes_on_leader(view, first.group, plan.leader, partition_of(obj)),
        *(f"{name} is down, and is updated first" for name in view.unready(view.members)),
        *first.notes_for(dry_run=options.dry_run),
        *guards.notes_on_restarts(view, obj),
        *versions,
        *guards.notes_on_owner(obj),
    )
    begin = partial(machine.begin, template=template, plan=plan, down=view.down)
    return change.start(
        begin,
        notes,
        yes=options.yes,
        dry_run=options.dry_run,
        judge=judge,
        new=[new],
        overrules=options.ignore_simulation,
        group=first.group,
    )


def _act(change: LiveChange, verb: str, judge: Judge, options: RolloutOptions) -> int:
    """Carry out `status`, `pause`, ... on the rollout that is in progress."""
    view, fields = change.view, options.plan_fields()
    if view.record is None and (other := open_rollout(view)):
        text = f"{view.ref.argument} is not fully updated ({other}), but no rollout by quorate is in progress"
        diagnose = {"see what it waits for": quorate("diagnose", view.ref.argument, n=view.namespace)}
        return change.end("refused", text, (), diagnose)
    if (exit_code := change.unless_in_progress()) is not None:
        return exit_code
    if verb == "status":
        return _status(change, options.exec)
    is_aborted = change_of(view).aborting
    if verb == "pause" and is_aborted:
        reason = (
            f"the rollout of {view.ref.argument} is rolling back, which cannot be paused: press Ctrl-C in the command "
            "that runs it"
        )
        return change.end("refused", reason)
    if verb == "pause" and options.dry_run:
        return change.printer.planned([f"this would pause the rollout: {machine.describe(view)}"])
    if verb == "pause":
        send_first(change.writer, view, machine.pause)
        if failure := hold(change.writer, view, machine.MACHINE):
            return change.end("stopped", failure)
        return change.end(
            "paused", f"{view.ref.argument} is paused: {machine.describe(view)}", (), change.next_commands
        )
    plan, old = change_of(view).settings, change_of(view).old
    first = change.ask_first(options, Recorded(plan.queries, plan.switchover, old))
    fields |= first.fields
    begin = partial(machine.abort if verb == "abort" else machine.promote, **fields)
    notes = machine.notes_on_abort(view) if verb == "abort" or is_aborted else ()
    if is_aborted and verb != "abort":
        notes = ("the rollout was aborted: this continues the rollback", *notes)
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
    decision = change.next_step(queries)
    if machine.hold(view) is not None:
        lines.append(
            "its strategy is OnDelete now, so deleted pods get the new template: if no command is running this "
            "rollout, pause it"
        )
    if isinstance(decision, Stop):
        state = "paused" if decision.wanted else "stopped"
        lines.append(decision.reason)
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
