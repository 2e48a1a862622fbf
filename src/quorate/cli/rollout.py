"""quorate rollout: a new pod template for a StatefulSet, member by member, each judged before the next."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from quorate.cli.options import (
    KubeOptions,
    change_options,
    check_consent,
    prometheus_option,
    silence_options,
    silencer_for,
    software_option,
    statefulset_name,
    target_argument,
)
from quorate.cli.parsing import DURATION, PATH, POSITIVE, command, flag, option, refuse_if, repeatable
from quorate.errors import UsageError

if TYPE_CHECKING:
    from quorate.change.leadership import Leads
    from quorate.change.live import LiveChange
    from quorate.change.run import Judge
    from quorate.change.view import SetView
    from quorate.model.leaders import Leaders
    from quorate.sources.cluster.writer import ClusterWriter

EPILOG = """\
Examples:
  quorate rollout statefulset/db --image db=postgres:17.2        show the plan, ask, then one member after the other
  quorate rollout sts/db -f db.yaml --canary                     only the first member; the others wait
  quorate rollout sts/db --image db=postgres:17.2 --check-command 'kubectl exec $POD -- pg_isready'
  quorate rollout sts/web --image web=web:2 --prometheus http://prometheus:9090 --check 'rate(errors{pod="$POD"}[1m]) < 0.1'
  quorate rollout sts/zk --image zk=zookeeper:3.9 --leader zk-2   the leader last, if the cluster does not tell which it is
  quorate rollout status sts/db                                  how far it is
  quorate rollout pause sts/db                                   no further member for now
  quorate rollout promote sts/db                                 go on, also after an interruption (or: resume)
  quorate rollout abort sts/db                                   every member gets the old template back

The rollout is tried in a copy of the cluster first; without --yes nothing is written before you agree.

Exit code: 0 done (or planned, paused, needless, under way), 1 refused, stopped or a bad member,
2 the cluster or the command line cannot be used.
"""
VERBS = ("status", "pause", "resume", "promote", "abort")


@command(EPILOG)
@target_argument(
    "[VERB] statefulset/NAME",
    "The StatefulSet. For one that is under way, first status, pause, resume, promote or abort.",
    required=True,
)
@repeatable("--image", metavar="[CONTAINER=]IMAGE", help="New image of a container (repeatable).")
@option(
    "-f",
    "--file",
    type=PATH,
    metavar="FILE",
    help="A manifest with the new pod template; its other fields are ignored.",
)
@flag("--canary", help="Stop after the first member, until you promote.")
@option("--batch", type=POSITIVE, help="Members between two judgements, after the first; 1 at first.")
@option("--dwell", type=DURATION, help="How long a new member has to stay ready; 30s at first.")
@option("--deadline", type=DURATION, help="How long a new member may take to get ready; 10m at first.")
@repeatable(
    "--check", metavar="PROMQL", help="A condition that Prometheus has to confirm for each new member (repeatable)."
)
@prometheus_option("for --check")
@option(
    "--check-command",
    default="",
    help="A shell command that has to succeed for each new member, with $POD and $NAMESPACE.",
)
@option("--leader", metavar="POD", help="The member that leads, and goes last; none: the ordinals give the order.")
@option(
    "--leader-command", default="", help="A shell command that succeeds if $POD leads; it is asked before each step."
)
@flag("--ignore-budgets", help="Restart members although a PodDisruptionBudget forbids it.")
@flag("--committed", help="Argo CD, Flux or another tool applies the template: wait for its sync.")
@silence_options
@change_options
@software_option
def rollout(
    target: Sequence[str],
    image: Sequence[str],
    file: Path | None,
    canary: bool,
    batch: int | None,
    dwell: int | None,
    deadline: int | None,
    check: Sequence[str],
    prometheus: str | None,
    check_command: str,
    leader: str | None,
    leader_command: str,
    ignore_budgets: bool,
    committed: bool,
    alertmanager: str | None,
    cluster_label: str | None,
    kube: KubeOptions,
    yes: bool,
    dry_run: bool,
    output: str,
) -> int:
    """Give a StatefulSet a new image or pod template: one member first, then the others, and back if you say so."""
    from quorate.change import guards
    from quorate.change import rollout as machine
    from quorate.change.leadership import notes_on_leader
    from quorate.change.live import LiveChange
    from quorate.change.machine import RefusedError
    from quorate.change.rollout import Plan
    from quorate.change.user_checks import UserChecks
    from quorate.kube.clock import SECOND
    from quorate.kube.stateful_sets import partition_of
    from quorate.sources.prometheus import Prometheus

    verb = target[0] if len(target) > 1 and target[0] in VERBS else ""
    refuse_if(
        len(target) > 1 and target[0] in ("undo", "rollback"),
        f"there is no {target[0]}: quorate rollout abort takes back a rollout that is under way; after its end, roll out "
        "the old image or manifest",
    )
    check_consent(yes=yes or verb in ("status", "pause"), dry_run=dry_run)
    refuse_if(verb and (image or file), f"rollout {verb} takes no new template")
    refuse_if(not (verb or image or file), "say what to roll out: --image CONTAINER=IMAGE or -f FILE")
    refuse_if(check and not prometheus, "--check asks Prometheus: add --prometheus URL")
    refuse_if(leader and leader_command, "--leader and --leader-command exclude each other")
    of_plan = {
        "dwell": dwell and dwell // SECOND,
        "deadline": deadline and deadline // SECOND,
        "batch": batch,
        "leader": leader and leader.removeprefix("pod/"),
        "budgets": False if ignore_budgets else None,
    }
    fields: dict[str, Any] = {key: value for key, value in of_plan.items() if value is not None}
    name = statefulset_name(target[1:] if verb else target)
    silencer = silencer_for(alertmanager, cluster_label, "quorate rollout") if alertmanager else None
    change = LiveChange(kube.cluster, kube.namespace, name, machine.MACHINE, output, silencer)
    view = change.view
    judge = UserChecks(
        kube.cluster, view.namespace, check, Prometheus(prometheus) if prometheus else None, check_command
    )
    if verb:
        return _act(change, verb, judge, leader_command, fields, yes=yes, dry_run=dry_run)
    if view.record is not None:
        return change.refuse_second()
    try:
        obj = guards.check_set(view)
        guards.check_strategy(view, obj)
        template = _template(change.writer, view, image, file)
        new = {**obj, "spec": {**obj["spec"], "template": template}}
        if not committed:
            # A commit before the set is held back would update all members without a judgement.
            how = "add --committed, and change these fields there when this asks for it, not before"
            guards.check_committed(view, obj, new["spec"], how)
    except RefusedError as error:
        return change.end("refused", str(error))
    if template == obj["spec"]["template"]:
        return change.end("unneeded", f"{view.ref.label} has this template already: there is nothing to change")
    leaders, leads = _leadership(change, leader_command, fields, must_tell=True)
    plan = Plan(stop_at=1 if canary else -1, committed=committed, **fields)
    notes = (
        *notes_on_leader(view, leaders, plan.leader, partition_of(obj)),
        *guards.notes_on_restarts(view, obj),
        *guards.notes_on_versions(obj, template),
        *guards.notes_on_owner(obj),
    )
    begin = partial(machine.begin, template=template, plan=plan)
    return change.start(begin, notes, yes=yes, dry_run=dry_run, judge=judge, new=[new], leaders=leaders, leads=leads)


def _leadership(
    change: LiveChange, command: str, fields: dict[str, Any], *, must_tell: bool
) -> tuple[Leaders, Leads | None]:
    """Return who leads now, and how to ask the user's command again. Raises UsageError.

    The command's answer is added to `fields`, for whoever goes on without it.
    """
    from quorate.change.leadership import NOBODY, read_leaders
    from quorate.change.rollout import Plan, change_of
    from quorate.change.user_checks import UserChecks
    from quorate.kube.stateful_sets import ordinals, pod_name
    from quorate.model.leaders import leaders_among

    view = change.view
    members = [pod_name(view.name, i) for i in ordinals(view.obj)] if view.obj is not None else []
    if fields.get("leader", NOBODY) not in (NOBODY, "", *members):
        raise UsageError(f"--leader {fields['leader']}: that is no member of {view.ref.label}")
    if not command or len(members) < 2:
        stored = Plan(**change_of(view).plan).leader if view.record is not None else ""
        return read_leaders(change.writer, view, fields.get("leader", stored)), None
    objection = UserChecks(change.cluster, view.namespace, (), None, command)

    def leads(seen: SetView, _: str = "") -> Leaders:
        return leaders_among(seen.members, lambda pod: not objection(pod), "by your command")

    leaders = leads(view)
    if leaders.ordinals:
        fields["leader"] = pod_name(view.name, leaders.ordinals[0])
    elif must_tell:
        why = objection(members[0])
        raise UsageError(f"--leader-command succeeds for {f'no member: {why}' if why else 'every member'}")
    return leaders, leads


def _act(
    change: LiveChange,
    verb: str,
    judge: Judge,
    leader_command: str,
    fields: dict[str, Any],
    *,
    yes: bool,
    dry_run: bool,
) -> int:
    """Carry out `status`, `pause`, ... on the rollout that is under way. `fields`: new values for its Plan."""
    from quorate.change import rollout as machine
    from quorate.change.record import kind_of
    from quorate.change.rollout import change_of
    from quorate.change.trial import hold, send_first

    view = change.view
    if view.record is None:
        return change.end("unneeded", f"no rollout of {view.ref.label} is under way")
    if kind_of(view.record) != "rollout":
        return change.refuse_second()
    if verb == "status":
        return _status(change)
    is_aborted = change_of(view).aborting
    if verb == "pause" and is_aborted:
        reason = f"the rollout of {view.ref.label} is aborted, and its way back has no pause: interrupt the command that runs it"
        return change.end("refused", reason)
    if verb == "pause":
        send_first(change.writer, view, machine.pause)
        if failure := hold(change.writer, view, machine.MACHINE):
            return change.end("stopped", failure)
        return change.end("paused", f"{view.ref.label} is held: {machine.describe(view)}")
    leaders, leads = _leadership(change, leader_command, fields, must_tell=verb != "abort" and not is_aborted)
    begin = partial(machine.abort if verb == "abort" else machine.promote, **fields)
    notes = machine.notes_on_abort(view) if verb == "abort" or is_aborted else ()
    if is_aborted and verb != "abort":
        notes = ("the rollout was aborted: this goes on with its way back", *notes)
    return change.start(
        begin, notes, yes=yes, dry_run=dry_run, judge=judge, must_work=verb != "abort", leaders=leaders, leads=leads
    )


def _status(change: LiveChange) -> int:
    """Say how far the rollout is, what is wrong with members that are not ready, and how to go on or back."""
    from quorate.change import rollout as machine
    from quorate.change.leadership import read_leaders
    from quorate.change.machine import Stop, WhoLeads
    from quorate.change.restore_drill import causes_of
    from quorate.change.rollout import hold
    from quorate.kube.stateful_sets import ordinals
    from quorate.model.fix import ObjectRef

    view, state, lines = change.view, "under way", [machine.describe(change.view)]
    decision = machine.decide(view)
    if isinstance(decision, WhoLeads):
        decision = decision.then(read_leaders(change.writer, view, decision.stated).ordinals)
    if hold(view) is not None:
        lines.append(
            "its strategy is OnDelete now, so that lost members come back new: if nobody runs the rollout, pause it"
        )
    if isinstance(decision, Stop):
        state = "paused" if decision.wanted else "stopped"
        lines.append(decision.reason)
    for name in view.unready(ordinals(view.obj)) if view.obj is not None else ():
        causes = causes_of(change.cluster, ObjectRef("Pod", view.namespace, name))
        state = "stopped" if causes else state
        lines.append(f"{name} is not ready" + (f": {causes}" if causes else " yet"))
    return change.end(state, "\n".join((*lines, change.next_commands)))


def _template(writer: ClusterWriter, view: SetView, images: Sequence[str], file: Path | None) -> Any:
    """Return the new pod template with its defaults, as the API server would store it. Raises RefusedError, UsageError."""
    from quorate.change.machine import RefusedError
    from quorate.model.fix import Patch
    from quorate.sources.cluster.connection import RequestError

    assert view.obj is not None
    template = _from_file(file, view.name) if file else view.obj["spec"]["template"]
    for text in images:
        name, sign, new = text.partition("=")
        containers = template["spec"]["containers"]
        if not sign and len(containers) == 1:
            name, new = containers[0]["name"], text
        names = [c["name"] for part in ("initContainers", "containers") for c in template["spec"].get(part) or ()]
        if name not in names or not new:
            raise UsageError(f"--image {text}: write it as CONTAINER=IMAGE; the containers are {', '.join(names)}")
        parts = {
            part: [{**c, "image": new} if c["name"] == name else c for c in template["spec"][part]]
            for part in ("initContainers", "containers")
            if template["spec"].get(part)
        }
        template = {**template, "spec": {**template["spec"], **parts}}
    patch = Patch(view.ref, [{"op": "replace", "path": "/spec/template", "value": template}], "json")
    try:
        return writer.send(patch, "", "", True)["spec"]["template"]
    except RequestError as error:
        raise RefusedError(f"the API server does not accept the new template: {error}") from None


def _from_file(file: Path, name: str) -> Any:
    from quorate.sources.manifests.reader import read_manifests

    sets = [m.obj for m in read_manifests([str(file)]) if m.obj.get("kind") == "StatefulSet"]
    found = next((s for s in sets if s["metadata"].get("name") == name), None)
    if found is None:
        other = f", but {sets[0]['metadata'].get('name')}" if sets else ""
        raise UsageError(f"{file} has no StatefulSet {name}{other}")
    return found["spec"]["template"]
