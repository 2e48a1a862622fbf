"""`quorate resize --replicas`: whether the change may begin, and what its plan says."""

import re
from collections.abc import Iterator
from functools import partial
from typing import Any

from quorate.change import guards, permissions
from quorate.change.live import LiveChange
from quorate.change.live_resize import ResizeOptions, show_status
from quorate.change.scale import steps
from quorate.engine.first_answers import FirstAnswers
from quorate.engine.steps import RefusedError
from quorate.engine.switchover import commands_for
from quorate.engine.view import SetView, open_rollout
from quorate.errors import UsageError
from quorate.kube import Obj
from quorate.kube.claims import VOLUMES
from quorate.kube.objects import field_at, name_of, with_spec
from quorate.kube.stateful_sets import ordinals, pod_name, template_names
from quorate.model.application import Application
from quorate.model.command import kubectl, quorate
from quorate.model.evidence import Evidence, collect
from quorate.model.fix import scale
from quorate.model.gate import gate
from quorate.model.redaction import sanitize
from quorate.model.replication import majority
from quorate.model.status.calls import rendered_for, status_section
from quorate.model.wording import plural
from quorate.software.queries import Scaling, ScalingStep
from quorate.software.templates import TemplateError

AUTOSCALERS = "horizontalpodautoscalers.autoscaling"


def run_scale(change: LiveChange, verb: str, replicas: int, options: ResizeOptions) -> int:
    """Start the change, or carry out `verb` on the one in progress. Return the exit code. Raises QuorateError."""
    change.machine, view = steps.MACHINE, change.view
    if options.exec is False or options.no_switchover:
        raise UsageError("scaling needs the members' answers and a switchover: leave out --no-exec and --no-switchover")
    start = partial(change.start, yes=options.yes, dry_run=options.dry_run, overrules=options.ignore_simulation)
    if verb == "status":
        return show_status(change)
    if not verb and view.record is not None:
        return change.refuse_second()
    # --no-exec is no way out here, so the refusal for missing answers is the one below.
    first = change.ask_first(options, pods=()) if view.obj is not None else FirstAnswers()
    if verb:
        fields: dict[str, Any] = {"ignored": list(options.ignore_problem)} if options.ignore_problem else {}
        resume = partial(steps.go_on, **fields) if fields else None
        return start(partial(steps.abort, **fields) if verb == "abort" else resume, (), group=first.group)
    size = len(view.members)
    if size == replicas:
        status = first.group.status
        problems = [*(p.text for p in status.problems), *status.unknowns] if status else first.notes
        return change.end("unneeded", f"{view.ref.argument} already has {plural(size, 'replica')}", problems)
    wanted = steps.Change(size, replicas, size, committed=options.committed, ignored=list(options.ignore_problem))
    try:
        _check_set(change, wanted)
        limits = _check_permissions(change, wanted, dry_run=options.dry_run)
        if first.group.status is None:
            raise RefusedError(*first.notes[:1], "without the answers of its members, no group is scaled")
        pending = steps.MemberChange(view, wanted, first.group, {})
        _check_group(change, pending)
    except (RefusedError, TemplateError) as error:
        return change.end("refused", str(error))
    notes = FirstAnswers(notes=(*_notes_on_result(pending), *_notes_on_commands(pending), *limits)).notes_for(
        dry_run=options.dry_run
    )
    return start(partial(steps.begin, change=wanted), notes, group=first.group)


def _check_set(change: LiveChange, wanted: steps.Change) -> None:
    view, label = change.view, change.view.ref.argument
    obj = guards.check_set(view, needs_members=False)
    if not view.members:
        raise RefusedError(f"{label} has no members that could admit others: start them with kubectl scale")
    _check_software(change.groups.recognise(view), view, wanted)
    if rollout := open_rollout(view):
        raise RefusedError(f"a rollout of {label} is not complete ({rollout}): finish or undo it first")
    if dying := list(view.dying_claims(ordinals(obj))):
        raise RefusedError(*dying)
    for autoscaler in change.writer.list(AUTOSCALERS, view.namespace):
        target = field_at(autoscaler, "spec", "scaleTargetRef")
        if (target.get("kind"), target.get("name")) == ("StatefulSet", view.name):
            raise RefusedError(f"hpa/{name_of(autoscaler)} scales {label}, and would undo the change: remove it first")
    if not wanted.committed and "replicas" in (guards.applied_fields(obj) or {"replicas"}):
        how = "add --committed, and commit each number of replicas when this command asks you to, not before"
        guards.check_committed(view, obj, with_spec(obj, replicas=wanted.next_size)["spec"], how)


def _check_permissions(change: LiveChange, wanted: steps.Change, *, dry_run: bool) -> list[str]:
    """A member that leaves keeps its PersistentVolumes. Return notes; raises RefusedError."""
    if not template_names(change.view.obj or {}):
        return []
    if not wanted.grows:
        permissions.require_volumes(change.writer, "keeping the volume of a removed member", dry_run=dry_run)
    elif change.writer.is_denied("patch", VOLUMES):
        return [f"you may not patch {VOLUMES}: if a new member does not join, a cluster administrator has to abort"]
    return []


def _check_software(application: Application, view: SetView, wanted: steps.Change) -> None:
    """Raise RefusedError unless its entry says how members join and leave."""
    software, label = application.software, view.ref.argument
    if status_section(software).scaling is not None and software.leadership != "separate":
        return
    size = wanted.next_size if software.members.remove_first else wanted.replicas
    command = _scale_by_hand(application, view, size)
    if not software.known:
        what = (
            f"the software of {label} is unknown, and so is whether its members vote, or each have a part of the data"
        )
        raise RefusedError(what, f"If its manual allows it: {command}")
    if wanted.grows:
        raise RefusedError(f"quorate cannot add a member to {software.name}", f"If its manual allows it: {command}")
    lines = [f"quorate cannot remove a member from {software.name}"]
    if application.are_separate_servers or application.rules.replication_factor or application.rules.shards:
        lines.append("Each member has only a part of the data, so scaling down may lose some.")
    if software.members.remove_first:
        last = pod_name(view.name, max(view.members))
        raise RefusedError(*lines, f"For {last}, first {software.members.remove_first}. Then: {command}")
    raise RefusedError(*lines, f"If its manual allows it: {command}")


def _scale_by_hand(application: Application, view: SetView, size: int) -> str:
    """Return the command that sets the replicas; if the gate refuses that, what has to come first."""
    workloads = application.workloads
    objects = [*(workload.obj for workload in workloads), *(pod for workload in workloads for pod in workload.pods)]
    decision = gate(Evidence(collect(objects), view.now), [scale(view.ref, size)])
    if decision:
        return str(kubectl("scale", view.ref.argument, n=view.namespace).followed_by(f"--replicas={size}"))
    return ". ".join(filter(None, (f"scale it yourself, but not now: {decision.reason}", decision.remediation)))


def _check_group(change: LiveChange, pending: steps.MemberChange) -> None:
    view, status = pending.view, pending.status
    # Lag alone passes with time.
    is_lagging = any(m.is_behind for m in status.members) and not (status.problems or status.unknowns)
    if reason := pending.obstacle():
        raise RefusedError(reason)
    if (objections := dict.fromkeys(pending.objections())) and not (is_lagging and pending.leader):
        see = f"See {quorate('status', view.ref.argument, n=view.namespace)}"
        raise RefusedError(f"{view.ref.argument} cannot be scaled safely now:", *objections, see)
    if pending.change.grows:
        return _check_joins(pending, pending.section)
    assert pending.leader and pending.leader.pod and change.groups.members
    left = sum(not m.member.arbiter and m.name not in _leaving(pending) for m in status.members)
    variables = pending.variables() | {"remaining": left}
    if refusal := change.groups.members.act(status.application.software, "check", pending.leader.pod, variables):
        raise RefusedError(f"{view.ref.argument} cannot be scaled to {pending.change.replicas}: {refusal}")


def _leaving(pending: steps.MemberChange) -> list[str]:
    return list(pending.view.members.values())[pending.change.replicas :]


def _check_joins(pending: steps.MemberChange, section: Scaling) -> None:
    """Raise RefusedError if a new pod would not join with these settings. It might form a group of its own."""
    view, application = pending.view, pending.status.application
    software, configuration = application.software, application.recognised.configuration
    own_way = software.members.removes_itself_if
    if section.add and own_way and re.search(own_way, f"{configuration.pre_stop} {configuration.images}"):
        raise RefusedError(f"the scripts of {view.ref.argument} manage its members: scale it up as its chart says")
    names = [member.name for member in pending.status.members]
    for ordinal in range(pending.ordinal, pending.ordinal + pending.change.replicas - pending.change.size):
        names.append(pod_name(view.name, ordinal))
        variables = {"others": names[:-1], "target": {"pod": names[-1]}}
        reason = rendered_for(software, section.cannot_join, view.pods[min(view.members)], variables)
        if not reason and section.joins_if and not application.recognised.found(section.joins_if):
            reason = "nothing in its configuration tells it to"
        if reason:
            raise RefusedError(f"{names[-1]} would not join the group: {sanitize(reason)}", section.to_join)


def _notes_on_result(pending: steps.MemberChange) -> Iterator[str]:
    view, change, application = pending.view, pending.change, pending.status.application
    assert view.obj is not None
    own = pending.status.application.workloads[0] if len(application.workloads) == 1 else None
    if change.replicas == 1:
        yield "with one member there is no failover" + ", and no second copy of the data" * application.holds_data
    elif application.software.failover.votes == "majority" and own and change.replicas % 2 == 0:
        spare = change.replicas - majority(change.replicas)
        yield (
            f"a majority of {change.replicas} is {majority(change.replicas)}, so the group can lose "
            f"{plural(spare, 'member') if spare else 'no member'}, as with {change.replicas - 1}: prefer an odd number"
        )
    if change.grows:
        return
    for budget in view.budgets_of(view.obj["spec"]["template"]):
        if isinstance(least := budget["spec"].get("minAvailable"), int) and least >= change.replicas:
            yield f"pdb/{name_of(budget)} has minAvailable: {least}, and may then block every drain"
    for member in (m for m in pending.status.members if m.name in _leaving(pending)):
        if pending.leader and (listed := member.listed_by(pending.leader)) and listed.synchronous:
            yield f"{member.name} is a synchronous standby: when it stops, commits wait until it is replaced"
    yield from filter(None, [pending.section.note])


def _notes_on_commands(pending: steps.MemberChange) -> Iterator[str]:
    """Yield what runs in the pods for the first member. A new one has no ID yet."""
    assert pending.leader is not None
    voter = next((m for m in pending.others if m.state and m.state.votes), pending.leader)
    where: dict[ScalingStep, Obj | None] = {"remove": pending.leader.pod, "forget": voter.pod}
    for step, pod in ({"add": pending.leader.pod} if pending.change.grows else where).items():
        action, software = getattr(pending.section, step), pending.status.application.software
        if action and "simulation" not in pending.status.sources:
            if not (lines := commands_for(software, action, pod or {}, pending.section.limit, pending.variables())):
                continue
            yield "\n".join((f"to {step} {pending.name}, this runs:", *lines))
