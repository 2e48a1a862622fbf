"""Roll out a new pod template to a StatefulSet one pod at a time, and verify each pod before the next.

The partition is raised before the template changes, so the controller restarts no pod on its own. A restart, and a
template that another client has applied under OnDelete, need no write to the StatefulSet: the pods are only deleted.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from functools import partial
from typing import Any

from quorate.change.crashes import crash_of
from quorate.change.leadership import NO_LEADER, goes_last
from quorate.change.revisions import has_started
from quorate.engine import record
from quorate.engine.group_view import GroupView
from quorate.engine.restarts import UNSUPPORTED_VERSION, Restarts, data_lost_with, until_budget_allows
from quorate.engine.steps import (
    Act,
    Ask,
    Check,
    Decision,
    Do,
    Done,
    Machine,
    RefusedError,
    StepId,
    Stop,
    SwitchOver,
    Wait,
    until_all,
)
from quorate.engine.view import SetView, why_down
from quorate.kube import Obj
from quorate.kube.clock import HOUR, SECOND
from quorate.kube.objects import name_of, status_of, uid_of, with_spec
from quorate.kube.pod import is_ready, is_terminating
from quorate.kube.stateful_sets import (
    FROZEN,
    is_on_delete,
    is_unobserved,
    min_ready_seconds,
    ordinals,
    partition_of,
    pod_name,
)
from quorate.kube.times import human_duration
from quorate.model.command import quorate
from quorate.model.fix import ObjectRef, Patch
from quorate.model.upgrades.revisions import revision_of
from quorate.model.upgrades.versions import VersionStep, version_steps
from quorate.model.wording import verb
from quorate.model.workload import Workload

# What a rollout stores, how far it is, and the writes that both of its directions need.


@dataclass(frozen=True, slots=True)
class Plan:
    """The settings of a rollout.

    batch      pods that are updated between two verifications, after the first one
    dwell      seconds that an updated pod has to stay ready, without a restart (--min-ready; the key of stored records)
    deadline   seconds that it may take to get ready
    stop_at    the number of updated pods at which to wait for the user; -1: never
    committed  whether a GitOps tool writes the template, so that this waits for it
    leader     the leader that the user named, or leadership.NO_LEADER; "": detect it
    budgets    whether a pod is restarted only if its PodDisruptionBudgets allow it
    queries    whether the members are queried. Then a missing answer holds the rollout back
    switchover whether a leader hands over before its restart
    ignored    the ids of the problems that do not hold a restart back
    has_checks     whether the user has given checks. The checks themselves are not recorded
    needs_checks   whether the user's checks stand in for the members' answers, so that each pod has to pass them
    """

    batch: int = 1
    dwell: int = 30
    deadline: int = 600
    stop_at: int = -1
    committed: bool = False
    leader: str = ""
    budgets: bool = True
    queries: bool = False
    switchover: bool = True
    ignored: Sequence[str] = ()
    has_checks: bool = False
    needs_checks: bool = False


@dataclass(frozen=True, slots=True)
class Change:
    """What the record stores.

    old, new   the pod templates before and after
    strategy   the update strategy before
    revision   the name of the revision before; with `applied`, empty unless a partition can bring it back
    plan       see Plan
    judged     the uids of the updated pods that were verified
    aborting   whether the user wants the old template back
    reached    the ordinals whose turn has come, recorded whenever a leader is skipped: the partition cannot express that
    down       the ordinals of the pods that were down before. An abort does not expect the old template to repair them
    applied    whether another client has applied the template, which is then never written
    restart    whether the pods are replaced whatever their revision
    target     the name of the new revision, if it existed before: pods may then have several older ones
    pods       with `applied`, the uids of the pods to replace, by name
    first      if the data allows no downgrade: the uid of each member's first pod with the new template, by name
    """

    old: Obj
    new: Obj
    strategy: Obj
    revision: str
    plan: Obj
    judged: Sequence[str] = ()
    aborting: bool = False
    reached: Sequence[int] = ()
    down: Sequence[int] = ()
    applied: bool = False
    restart: bool = False
    target: str = ""
    pods: dict[str, str] = field(default_factory=dict)
    first: dict[str, str] = field(default_factory=dict)

    @property
    def settings(self) -> Plan:
        return Plan(**self.plan)

    @property
    def kept(self) -> int:
        """The number of pods that the StatefulSet's own partition keeps at the old template."""
        return 0 if self.applied else int((self.strategy.get("rollingUpdate") or {}).get("partition") or 0)

    @property
    def only_deletes(self) -> bool:
        """Whether the StatefulSet is not written at all."""
        return self.restart or (self.applied and self.strategy.get("type") == "OnDelete")

    def is_updated(self, pod: Obj) -> bool:
        """Whether a pod has had its turn. In an abort: whether it has yet to go back."""
        if self.restart:
            return uid_of(pod) != self.pods.get(name_of(pod))
        if self.applied and self.aborting:
            return name_of(pod) in self.pods and revision_of(pod) == self.target
        if self.target and not self.aborting:
            return revision_of(pod) == self.target
        return revision_of(pod) != self.revision


def change_of(view: SetView) -> Change:
    """Raises DamagedRecordError."""
    assert view.record is not None
    change = record.parse(Change, view.record)
    record.parse(Plan, view.record, change.plan)
    if not all(isinstance(t.get("spec"), dict) for t in (change.old, change.new)):
        raise record.damaged(view.record)
    return change


def updated_members(view: SetView, change: Change) -> list[int]:
    """Return the ordinals of the pods that have had their turn."""
    return [i for i in view.members if i in view.pods and change.is_updated(view.pods[i])]


def unverified_members(view: SetView, change: Change) -> list[int]:
    """Return the ordinals of the updated pods that have not passed the user's checks."""
    return [i for i in updated_members(view, change) if uid_of(view.pods[i]) not in change.judged]


def rolling(change: Change, partition: int) -> Obj:
    """Return the update strategy that the StatefulSet had, with this partition."""
    return {
        "type": "RollingUpdate",
        "rollingUpdate": {**(change.strategy.get("rollingUpdate") or {}), "partition": partition},
    }


def patch(view: SetView, summary: str, *, strategy: Obj | None = None, template: Obj | None = None) -> Do:
    """Return one write of the update strategy and the template."""
    assert view.obj is not None
    body = []
    if strategy is not None:
        body.append({"op": "add", "path": "/spec/updateStrategy", "value": strategy})
    if template is not None:
        body.append({"op": "replace", "path": "/spec/template", "value": template})
    meta = view.obj["metadata"]
    return Do(summary, Patch(view.ref, body, "json"), meta["uid"], meta["resourceVersion"])


def _has_own_strategy(obj: Obj, change: Change) -> bool:
    return (obj["spec"].get("updateStrategy") or {}) == change.strategy


def _is_held(obj: Obj, change: Change) -> bool:
    return not (change.only_deletes or _has_own_strategy(obj, change))


def finish(view: SetView, obj: Obj, change: Change, end: Done) -> Do:
    if _is_held(obj, change):
        return patch(view, f"restore the update strategy of {view.ref.argument}", strategy=change.strategy)
    return record.delete(view, end)


def until_committed(view: SetView, which: str, template: Obj, how: str) -> Wait:
    """Return the wait until a GitOps tool has applied this template; `which` is "new" or "old"."""
    sync = patch(view, f"you {how}, and {view.ref.argument} gets the {which} template", template=template)
    until = f"until the {which} template of {view.ref.argument} is applied from the repository: {how} now"
    return Wait(until, HOUR, awaited=sync)


def min_ready_wait(view: SetView, change: Change, ordinal: int, min_ready: int) -> Wait | None:
    """Return the wait until a ready pod has been so for `min_ready` seconds; None if it has."""
    left = view.time_until_ready_for(ordinal, min_ready)
    if not left:
        return None
    until = f"until {pod_name(view.name, ordinal)} has been ready for {human_duration(min_ready * SECOND)}"
    return Wait(until, (change.settings.deadline + min_ready) * SECOND, view.diagnose_hint(ordinal), at_least=left)


def until_ready(view: SetView, change: Change, members: Collection[int]) -> Wait:
    """Return the wait for those of these pods that are not ready."""
    until = until_all(view.unready(members), "ready")
    return Wait(until, change.settings.deadline * SECOND, view.diagnose_hint(), about=_awaited(view, members))


def _awaited(view: SetView, members: Iterable[int]) -> tuple[Obj | None, ...]:
    """Return the objects that tell why these pods are not ready. The StatefulSet's events tell why one is not created."""
    pods = (view.pods.get(i, view.obj) for i in members if view.unready([i]))
    return tuple(obj for obj in pods if obj is not None and not is_terminating(obj))


def _verify(view: SetView, change: Change, members: Sequence[int], judged: Sequence[str]) -> Check:
    """Return the user's checks of these pods, after which the uids `judged` are recorded."""
    names = tuple(pod_name(view.name, i) for i in members)
    summary = f"record that {', '.join(names)} {verb(names, 'is')} verified"
    passed = record.update(view, summary, asdict(replace(change, judged=judged)))
    if not (change.settings.needs_checks or change.aborting):
        return Check(names, passed)
    # Only the checks show that a member has caught up, which takes time.
    return Check(
        names, passed, Wait(f"until your checks pass for {', '.join(names)}", change.settings.deadline * SECOND)
    )


def gate_of(view: SetView, change: Change, group: GroupView, pending: Iterable[int] = ()) -> Restarts:
    plan, names = change.settings, [pod_name(view.name, i) for i in pending]
    return Restarts(view, group, plan.deadline * SECOND, plan.switchover, names, change.aborting, plan.ignored)


def when_caught_up(view: SetView, change: Change, members: Iterable[int], step: Do | Check) -> Do | Check | Ask:
    """Return the step, but not before these pods have rejoined their group."""
    names = [pod_name(view.name, i) for i in members]
    if not (change.settings.queries and names):
        return step
    return Ask(lambda group: gate_of(view, change, group).until_caught_up(names) or step, True, change.old)


def pod_names(view: SetView, members: Iterable[int]) -> str:
    return ", ".join(pod_name(view.name, i) for i in members)


# Which pod a rollout updates next, and how: the highest ordinal first, the leader last.
#
# A partition only releases the pods from one ordinal upwards. A pod below a leader is deleted instead, and the StatefulSet
# has the strategy OnDelete only until the pod is recreated.


def update_next(
    view: SetView, change: Change, old: list[int], group: GroupView
) -> Do | Wait | Check | SwitchOver | Act | Stop:
    """Return the next step towards updating one of these pods.

    One at a time, as StatefulSets with the policy Parallel, or with maxUnavailable, would update several at once.
    """
    assert view.obj is not None
    plan, updated = change.settings, updated_members(view, change)
    last = goes_last(view, group, plan.leader)
    is_leaderless = group.had_leader and not (last or group.status or plan.leader)
    if is_leaderless and len(old) > 1 and not view.unready(old):
        # During an election a restart takes a vote away, and may hit the member that is about to win.
        hint = f"to continue in ordinal order, add --leader {NO_LEADER}"
        return hold(view) or Wait(f"until {view.ref.argument} has a leader again", plan.deadline * SECOND, hint)
    gate, names = gate_of(view, change, group, (i for i in view.members if i not in updated)), view.members
    following = min(old, key=lambda i: (i in last, not gate.goes_first(names[i]), i not in change.reached, -i))
    name = names[following]
    if reason := next(view.dying_claims([following]), ""):
        return Stop(reason)
    step: Do | Wait | Check | SwitchOver | Act | Stop | None = gate.before_restart(name)
    if isinstance(step, SwitchOver):
        # Only a verified pod may lead, even in the middle of a batch.
        unverified = _judge(view, view.obj, change, updated, is_last=True)
        step = unverified.then(group) if isinstance(unverified, Ask) else unverified or step
    # A PDB that selects the leader by its label allows the restart only after the switchover.
    if step := step or (until_budget_allows(view, view.pods[following], gate.within) if plan.budgets else None):
        return hold(view) or step
    write = _replace_pod(view, change, group, following)
    if plan.needs_checks and is_ready(view.pods[following]):
        # Nothing else shows that the group can do without this pod.
        others = tuple(other for other in names.values() if other != name)
        hint = "if they can only pass on an updated pod, add --no-exec"
        return Check(others, write, Wait(f"until your checks pass for the peers of {name}", gate.within, hint))
    return write


def _replace_pod(view: SetView, change: Change, group: GroupView, following: int) -> Do:
    """Return the next write towards replacing the pod with this ordinal."""
    assert view.obj is not None
    name = view.members[following]
    updated = updated_members(view, change)
    downgrades = refused_downgrades(view.obj, change) if following in view.outdated else []
    irreversible = downgrades[0].reason if downgrades else data_lost_with(view, group, following)
    summary = f"{'restart' if change.restart else 'update'} {name}"
    id = StepId("RestartPod" if change.restart else "UpdatePod", ObjectRef.of(view.pods[following]))
    delete = Do.delete(summary, view.pods[following], step=id, irreversible=irreversible)
    if change.only_deletes:
        return delete
    reached = sorted({*change.reached, *updated, following})
    partition = partition_for(view.obj, change, {*updated, following})
    # With the policy OrderedReady the controller replaces no pod that is not ready.
    if following in ordinals(view.obj)[partition:] and is_ready(view.pods[following]):
        return replace(patch(view, summary, strategy=rolling(change, partition)), step=id, irreversible=irreversible)
    if reached != list(change.reached):
        return record.update(view, f"record that {name} is next", asdict(replace(change, reached=reached)))
    return delete if is_on_delete(view.obj) else _open(view, [following])


def let_return(view: SetView, obj: Obj, change: Change, partition: int) -> Do | Wait | None:
    """Return the next step for pods below the partition that are gone and must be recreated with the new template, or None.

    These are the one that was just deleted, and an updated one that is lost. While any other is away too, all come back old.
    """
    members = ordinals(obj)
    away = [i for i in view.away(members) if i not in members[partition:]]
    if not away or not set(away) <= set(change.reached):
        return None
    if not is_on_delete(obj):
        return _open(view, away)
    return replace(until_ready(view, change, away), until=f"until {pod_names(view, away)} is recreated")


def hold(view: SetView) -> Do | None:
    """Return the write that ends OnDelete, so that lost pods get the old template again; None if none is needed."""
    obj = view.obj
    if view.record is None or obj is None or not is_on_delete(obj):
        return None
    if record.kind_of(view.record) != "rollout":
        return None
    change = change_of(view)
    if change.only_deletes:
        return None
    if change.aborting or not change.reached or len(updated_members(view, change)) == len(ordinals(obj)):
        return None
    summary = f"restore the partition of {view.ref.argument}, with {len(change.reached)} of {len(ordinals(obj))} pods released"
    write = patch(view, summary, strategy=rolling(change, holding_partition(view, obj, change)))
    return replace(write, step=StepId("RestorePartition", view.ref, pod_names(view, change.reached)), urgent=True)


def holding_partition(view: SetView, obj: Obj, change: Change) -> int:
    """Return the lowest partition that restarts no pod."""
    if obj["spec"]["template"] != change.new:
        return FROZEN
    returning = set(view.away(ordinals(obj))).intersection(change.reached)
    return partition_for(obj, change, {*updated_members(view, change), *returning})


def partition_for(obj: Obj, change: Change, new: Collection[int]) -> int:
    """Return the lowest partition that releases only pods among these; FROZEN if it releases none."""
    members = ordinals(obj)
    index = len(members)
    while index > change.kept and members[index - 1] in new:
        index -= 1
    return index if index < len(members) else FROZEN


def _open(view: SetView, members: list[int]) -> Do:
    summary = f"switch to OnDelete, so that {pod_names(view, members)} is recreated with the new template"
    id = StepId("SwitchToOnDelete", view.ref, pod_names(view, members))
    return replace(patch(view, summary, strategy={"type": "OnDelete"}), step=id, urgent=True)


# Rollback. The partition is raised first: from then on a deleted pod comes back with the old template.


def go_back(view: SetView, obj: Obj, change: Change) -> Decision:
    """Return the next step of an abort."""
    label, plan = view.ref.argument, change.settings
    is_new = obj["spec"]["template"] == change.new
    if not is_new and obj["spec"]["template"] != change.old:
        return finish(view, obj, change, Done(f"{label} now rolls out the pod template that another client applied"))
    status = status_of(obj)
    updated = updated_members(view, change)
    # Once all pods are updated, or the StatefulSet is recreated, the old revision is no longer current: a pod only comes
    # back with it if the old template is restored. With OnDelete that restarts no pod, so the order is kept.
    is_forgotten = bool(updated) and status.get("currentRevision") not in (None, "", change.revision)
    template = change.old if is_new and not plan.committed else None
    if is_forgotten and (template or not is_on_delete(obj)):
        summary = f"switch {label} to OnDelete" + (", and restore its old template" if template else "")
        return patch(view, summary, template=template, strategy={"type": "OnDelete"})
    if is_forgotten and is_new:
        return _until_reverted(view, change)
    if not is_forgotten and partition_of(obj) != FROZEN and (is_new or updated):
        return patch(
            view, f"raise the partition of {label} so that no pod is updated", strategy=rolling(change, FROZEN)
        )
    if is_unobserved(obj):
        return Wait(f"until the controller has observed the latest generation of {label}")
    if step := _restore_pods(view, obj, change):
        return step
    if is_new:
        if plan.committed:
            return _until_reverted(view, change)
        return patch(view, f"restore the old template of {label}", template=change.old)
    if status.get("updateRevision") != change.revision:
        return Wait(f"until {label} has its old revision")
    return _end_rollback(view, obj, change, Done(f"{label} is rolled back"))


def _leave_applied(view: SetView, obj: Obj, change: Change) -> Decision:
    """Return the next step of an abort that leaves the template alone. Only a partition can bring old pods back."""
    label = view.ref.argument
    if change.restart:
        return record.delete(view, Done(f"the restart of {label} is aborted: {_progress(view, change)}"))
    again = quorate("rollout", label, n=view.namespace)
    note = f"{label} keeps the template that was applied. To undo that, apply the old one in the same way, then run: {again}"
    if _is_held(obj, change) or not restores_pods(view, change):
        return finish(
            view,
            obj,
            change,
            Done(f"the rollout of {label} is aborted, and no pod is rolled back", (note, *_at_risk(view, change))),
        )
    if is_unobserved(obj):
        return Wait(f"until the controller has observed the latest generation of {label}")
    end = Done(f"the pods below the partition of {label} are rolled back", (note,))
    return _restore_pods(view, obj, change) or _end_rollback(view, obj, change, end)


def _at_risk(view: SetView, change: Change) -> Iterator[str]:
    if not change.only_deletes and view.outdated and (names := pod_names(view, updated_members(view, change))):
        yield f"below the partition, a deleted pod comes back with an older template: that includes the updated {names}"


def restores_pods(view: SetView, change: Change) -> bool:
    """Whether an abort would bring the updated pods back to the old template."""
    if view.obj is None or change.only_deletes or has_foreign_template(view, change):
        return False
    return not change.applied or status_of(view.obj).get("currentRevision") == change.revision != change.target


def has_foreign_template(view: SetView, change: Change) -> bool:
    """Whether another client has changed the template during the rollout."""
    expected = [change.new] if change.applied else [change.new, change.old]
    return view.obj is not None and view.obj["spec"]["template"] not in expected


def _restore_pods(view: SetView, obj: Obj, change: Change) -> Decision | None:
    """Return the next step until all pods are ready with the old template; None if they are."""
    updated = updated_members(view, change)
    crashes = (crash_of(view, i) for i in _recreated(view, change) if view.unready([i]))
    # A broken pod of the new revision may be the reason, so that is replaced first.
    if not view.unready(updated) and (crash := next(filter(None, crashes), None)):
        return crash
    unverified = [i for i in _recreated(view, change) if uid_of(view.pods[i]) not in change.judged]
    if unverified and not view.unready([*unverified, *updated]):
        return _verify(view, change, unverified, [*change.judged, *(uid_of(view.pods[i]) for i in unverified)])
    if updated:
        return _take_back(view, obj, change, updated)
    expected = [i for i in ordinals(obj) if i not in change.down]
    if awaited := expected if view.unready(expected) else view.away(view.members):
        return until_ready(view, change, awaited)
    return None


def _recreated(view: SetView, change: Change) -> list[int]:
    return [i for i in view.created_since_record if i not in change.down and not change.is_updated(view.pods[i])]


def _end_rollback(view: SetView, obj: Obj, change: Change, end: Done) -> Decision:
    notes = (f"{name} is not ready, as before the rollout" for name in view.unready(ordinals(obj)))
    last = finish(view, obj, change, replace(end, notes=(*end.notes, *notes)))
    return when_caught_up(view, change, _recreated(view, change), last)


def _take_back(view: SetView, obj: Obj, change: Change, updated: list[int]) -> Decision:
    """Return the next step for the updated pods: those that are not ready or broken first, the leader last."""
    plan = change.settings

    def step(group: GroupView) -> Do | Wait | SwitchOver | Act | Stop:
        last, gate = goes_last(view, group, plan.leader), gate_of(view, change, group, updated)

        def rank(i: int) -> tuple[int, ...]:
            """No pod can follow one that is down again with the old template."""
            return is_ready(view.pods[i]), i in change.down, i in last, not gate.goes_first(view.members[i]), -i

        ordinal = min(updated, key=rank)
        name = view.members[ordinal]
        delete = Do.delete(f"delete {name} to recreate it with the old revision", view.pods[ordinal])
        # A broken pod must be able to go back, also if it is the reason why the budget is exhausted.
        is_counted = plan.budgets and is_ready(view.pods[ordinal])
        budget = until_budget_allows(view, view.pods[ordinal], gate.within) if is_counted else None
        return _until_others_are_ready(view, obj, change, ordinal) or gate.before_restart(name) or budget or delete

    if view.away(updated) or (view.unready(view.members) and not view.unready(updated)):
        return until_ready(view, change, view.away(updated) or view.members)
    return Ask(step, plan.queries, change.old)


def _until_others_are_ready(view: SetView, obj: Obj, change: Change, ordinal: int) -> Wait | Stop | None:
    pod, name = view.pods[ordinal], pod_name(view.name, ordinal)
    others = [i for i in ordinals(obj) if i != ordinal]
    if awaited := [name] if is_terminating(pod) else view.unready(others) if is_ready(pod) else []:
        within = change.settings.deadline * SECOND
        return Wait(f"until {', '.join(awaited)} is ready with the old revision", within, view.diagnose_hint())
    available = min_ready_seconds(obj) if is_ready(pod) else 0
    if waiting := next(filter(None, (min_ready_wait(view, change, i, available) for i in others if available)), None):
        return waiting
    return next(map(Stop, view.dying_claims([ordinal])), None)


def _until_reverted(view: SetView, change: Change) -> Wait:
    return until_committed(view, "old", change.old, "revert the commit")


def begin(view: SetView, template: Obj, plan: Plan, down: Collection[int] = ()) -> Do:
    """Return the first write. guards.py has checked the view before.

    down   the pods that were down when the plan was made. One that crash-loops may be running again by now
    """
    assert view.obj is not None
    spec, status = view.obj["spec"], status_of(view.obj)
    fields = asdict(plan)
    change = Change(
        spec["template"], template, spec.get("updateStrategy") or {}, str(status.get("updateRevision") or ""), fields
    )
    down = sorted({*down, *view.down})
    return record.create(view, "rollout", asdict(replace(change, reached=down, down=down)))


def begin_applied(view: SetView, old: Obj, plan: Plan, down: Collection[int] = (), *, restart: bool = False) -> Do:
    """Return the first write of a rollout of the template that the StatefulSet has already.

    old       the template of the outdated pods
    down      the broken pods, which go first
    restart   whether all pods are replaced, and not only the outdated ones
    """
    assert view.obj is not None
    status = status_of(view.obj)
    pods = view.pods.values() if restart else [view.pods[i] for i in view.outdated]
    change = Change(
        old=old,
        new=view.obj["spec"]["template"],
        strategy=view.obj["spec"].get("updateStrategy") or {},
        revision=status["currentRevision"] if has_current_revision(view) else "",
        plan=asdict(plan),
        reached=sorted(down),
        down=sorted(down),
        applied=True,
        restart=restart,
        target=status.get("updateRevision") or "",
        pods={name_of(pod): uid_of(pod) for pod in pods},
    )
    return record.create(view, "rollout", asdict(change))


def has_current_revision(view: SetView) -> bool:
    """Whether a partition recreates the outdated pods as they are. After updates with OnDelete it may name an older revision."""
    return {revision_of(view.pods[i]) for i in view.outdated} == {status_of(view.obj or {}).get("currentRevision")}


def retarget(view: SetView, plan: Plan, down: Collection[int] = ()) -> Do:
    """Return the write after which the rollout in progress goes to the template that another client has applied since."""
    assert view.obj is not None
    change = change_of(view)
    change = replace(
        change,
        new=view.obj["spec"]["template"],
        target=status_of(view.obj).get("updateRevision") or "",
        plan=asdict(plan),
        reached=sorted(down),
        aborting=False,
    )
    return record.update(view, "record the template that was applied", asdict(change))


def abort(view: SetView, /, **fields: Any) -> Do:
    """Return the write after which the same machine brings the old template back. `fields`: new values for the Plan.

    Raises RefusedError as `check_abort` does: the new version may have started while the user read the plan.
    """
    if not change_of(view).aborting:
        check_abort(view, fields.get("ignored", ()))
    change = _planned(change_of(view), fields)
    return record.update(view, "record that the rollout is aborted", asdict(replace(change, aborting=True)))


def pause(view: SetView) -> Do:
    """Return the write after which no further pod is updated."""
    change = change_of(view)
    updated = len(updated_members(view, change))
    return record.update(view, "record the pause", asdict(_planned(change, {"stop_at": updated})))


def promote(view: SetView, /, **fields: Any) -> Do:
    """Return the write after which the rollout continues without further pauses. `fields`: new values for the Plan."""
    change = _planned(change_of(view), {**fields, "stop_at": -1})
    return record.update(view, "record that the rollout continues", asdict(change))


def describe(view: SetView) -> str:
    """Return what the rollout is about: "db=postgres:17.2; 1 of 3 pods updated"."""
    change = change_of(view)
    subject = "a restart" if change.restart else difference(change.old, change.new)
    return f"{subject}; {'rolling back' if change.aborting else _progress(view, change)}"


def _progress(view: SetView, change: Change) -> str:
    done = "restarted" if change.restart else "updated"
    return f"{len(updated_members(view, change))} of {len(view.members)} pods {done}"


def difference(old: Obj, new: Obj) -> str:
    """Return the images that differ between two pod templates, or that something else does."""
    images = [
        f"{c['name']}={c['image']}"
        for part in ("initContainers", "containers")
        for c in new["spec"].get(part) or ()
        if c.get("image") not in [o.get("image") for o in old["spec"].get(part) or () if o["name"] == c["name"]]
    ]
    return ", ".join(images) or "a new pod template"


def refused_downgrades(obj: Obj, change: Change) -> list[VersionStep]:
    """Return the steps from the new template back to the old one that the data does not allow."""
    back = version_steps(*(Workload(with_spec(obj, template=one)) for one in (change.new, change.old)))
    return [step for step in back if step.verdict == "unsupported"]


def check_abort(view: SetView, ignored: Collection[str] = ()) -> tuple[str, ...]:
    """Return what the user has to know before pods with data roll back to an older image.

    Raises RefusedError if the new version has run, and the old one is known to refuse its data.
    """
    change = replace(change_of(view), aborting=True)
    if view.obj is None or not restores_pods(view, change):
        return ()
    notes = []
    for step in refused_downgrades(view.obj, change):
        if names := pod_names(view, _migrated(view, change, step.container)):
            notes.append(f"{names}: {step.reason}")
    if notes and UNSUPPORTED_VERSION not in ignored:
        raise RefusedError(
            *notes,
            f"Nothing was changed. If the data is ready for the old version, add --ignore-problem {UNSUPPORTED_VERSION}",
        )
    old_images = [container.get("image") for container in change.old["spec"]["containers"]]
    changed = [c["name"] for c in change.new["spec"]["containers"] if c.get("image") not in old_images]
    names = pod_names(view, sorted({i for container in changed for i in _migrated(view, change, container)}))
    if names and not notes and view.obj["spec"].get("volumeClaimTemplates"):
        notes.append(
            f"{difference(change.old, change.new)} may have migrated the data of {names} to a format that the old "
            "version cannot read: check the software's downgrade notes before you roll back"
        )
    return tuple(notes)


def _migrated(view: SetView, change: Change, container: str) -> list[int]:
    """Return the pods on whose volumes a container of the new template may have run."""
    updated = updated_members(view, change)
    present = {uid_of(pod) for pod in view.pods.values()}
    if not present.issuperset(change.judged):  # A verified pod was lost, and its successor may not have started yet.
        return sorted({*updated, *view.away(view.members)})
    # Nothing is known of a pod that is gone.
    lost = [i for i, name in view.members.items() if name in change.first and change.first[name] not in present]
    return sorted({*lost, *(i for i in updated if has_started(view.pods[i], container))})


def _record_first_pods(view: SetView, obj: Obj, change: Change) -> Do | None:
    """Return the write by which an abort knows that an updated pod was replaced; None if none is due."""
    updated = {view.members[i]: uid_of(view.pods[i]) for i in updated_members(view, change)}
    if updated.keys() <= change.first.keys() or not restores_pods(view, change) or not refused_downgrades(obj, change):
        return None
    return record.update(view, "record the updated pods", asdict(replace(change, first=updated | change.first)))


def decide(view: SetView) -> Decision:
    """Return the next step. Raises DamagedRecordError."""
    if view.record is None:
        return _without_record(view)
    change, obj = change_of(view), view.obj
    if obj is None or is_terminating(obj):
        deleted = f"{view.ref.argument} was deleted"
        if change.aborting:
            return record.delete(view, Done(f"{deleted}; the record of its rollout is removed"))
        return Stop(f"{deleted}; abort to remove the record of its rollout")
    if change.aborting:
        return _leave_applied(view, obj, change) if change.applied else go_back(view, obj, change)
    return _go_on_deleting(view, obj, change) if change.only_deletes else _go_on(view, obj, change)


def _without_record(view: SetView) -> Decision:
    if view.former is None or view.obj is None:
        return Done("the rollout has ended")
    change, spec = change_of(replace(view, record=view.former)), view.obj["spec"]
    updated = set(updated_members(view, change))
    if change.aborting:
        is_complete = change.only_deletes or ((change.applied or spec["template"] != change.new) and not updated)
    else:
        is_complete = spec["template"] == change.new and updated >= set(ordinals(view.obj)[change.kept :])
    return record.after_removal(view, is_held=_is_held(view.obj, change), is_complete=is_complete)


def _go_on_deleting(view: SetView, obj: Obj, change: Change) -> Decision:
    if has_foreign_template(view, change) or not _has_own_strategy(obj, change):
        return Stop(
            f"another client changed the pod template or the update strategy of {view.ref.argument}: abort, which "
            "restarts no pod, and start again"
        )
    return _advance(view, obj, change, {*updated_members(view, change), *view.away(view.members)})


def _go_on(view: SetView, obj: Obj, change: Change) -> Decision:
    if obj["spec"]["template"] != change.new:
        return hold(view) or _give_template(view, obj, change)
    if is_unobserved(obj):
        return Wait(f"until {view.ref.argument} has its new revision")
    members, updated = ordinals(obj), set(updated_members(view, change))
    partition = holding_partition(view, obj, change) if is_on_delete(obj) else partition_of(obj)
    released = [i for i in members[partition:] if i in view.pods and i not in updated]
    if len(released) > 1:
        summary = f"restore the partition of {view.ref.argument}: another client released {len(released)} pods at once"
        # The controller has usually begun with the highest.
        partition = partition_for(obj, change, {*updated, *view.away(members)})
        return replace(patch(view, summary, strategy=rolling(change, partition)), urgent=True)
    if returning := let_return(view, obj, change, partition):
        return returning
    return _advance(view, obj, change, updated.union(members[partition:]))


def _advance(view: SetView, obj: Obj, change: Change, new: set[int]) -> Decision:
    """Verify the pods whose turn has come, which are `new`, and then go to the next one."""
    members = ordinals(obj)
    old = [i for i in members[change.kept :] if i not in new]
    if write := _record_first_pods(view, obj, change):
        return write
    if step := _judge(view, obj, change, sorted(new, reverse=True), is_last=not old):
        return hold(view) or step
    if not old:
        result = "is restarted" if change.restart else f"has {difference(change.old, change.new)}"
        return finish(view, obj, change, Done(f"{view.ref.argument} {result}", _kept(view, change, members)))
    # These do not wait for their turn: a pod that was down at the start, and one that was lost after its update and came back
    # old, which may not be able to read its data.
    fallen = [i for i in old if i in change.reached and i in view.pods and not is_ready(view.pods[i])]
    if waiting := _before_next(view, obj, change, new, fallen):
        return hold(view) or waiting
    return Ask(partial(update_next, view, change, fallen or old), change.settings.queries, change.old)


def _give_template(view: SetView, obj: Obj, change: Change) -> Decision:
    """Return the next step while the StatefulSet does not have the new template."""
    label, partition, frozen = view.ref.argument, partition_of(obj), rolling(change, FROZEN)
    committed = change.settings.committed
    if has_foreign_template(view, change):
        take_over = quorate("rollout", label, n=view.namespace)
        return Stop(f"another client changed the pod template of {label}. To roll that one out instead: {take_over}")
    if committed and partition == FROZEN:
        return until_committed(view, "new", change.new, "commit the change")
    if committed:
        return patch(view, f"raise the partition of {label} so that no pod is updated", strategy=frozen)
    if updated_members(view, change) or partition != change.kept:
        return Stop(f"another client reverted the pod template of {label}")
    if status_of(obj).get("currentRevision") != change.revision:
        # After updates with OnDelete the status has a revision from long ago, which lost pods would get.
        if not is_on_delete(obj):
            return Wait(f"until the status of {label} has its current revision")
        return patch(
            view, f"switch {label} to RollingUpdate to update status.currentRevision", strategy=rolling(change, 0)
        )
    return patch(
        view,
        f"apply the new template to {label}, with a partition that restarts no pod",
        template=change.new,
        strategy=frozen,
    )


def _judge(
    view: SetView, obj: Obj, change: Change, new: list[int], *, is_last: bool
) -> Do | Check | Ask | Wait | Stop | None:
    """Return what these pods still have to pass, such as the user's checks; None if the rollout may continue."""
    plan, available, judged = change.settings, min_ready_seconds(obj), set(change.judged)
    fresh = [i for i in new if i not in view.pods or uid_of(view.pods[i]) not in judged]
    for ordinal in new:
        is_fresh = ordinal in fresh
        if waiting := _not_yet_good(view, change, ordinal, available if is_fresh else 0, is_fresh=is_fresh):
            return waiting
    if not fresh or not (is_last or len(fresh) >= (plan.batch if judged and not plan.needs_checks else 1)):
        return None
    for ordinal in fresh:
        if waiting := _not_yet_good(view, change, ordinal, max(plan.dwell, available), is_fresh=True):
            return waiting
    check = _verify(view, change, fresh, [uid_of(view.pods[i]) for i in new])
    return when_caught_up(view, change, fresh, check)


def _not_yet_good(view: SetView, change: Change, ordinal: int, min_ready: int, *, is_fresh: bool) -> Wait | Stop | None:
    """Return what a released pod still has to pass; None if it has been ready for `min_ready` seconds with the new revision."""
    pod = view.pods.get(ordinal)
    is_new = pod is not None and change.is_updated(pod)
    if is_new and (is_fresh or view.unready([ordinal])) and (crash := crash_of(view, ordinal)):
        return crash
    if not is_new or view.unready([ordinal]):
        until = (
            f"until {pod_name(view.name, ordinal)} is ready {'again' if change.restart else 'with the new revision'}"
        )
        detail = why_down(pod) if pod and is_new else ""
        about = _awaited(view, [ordinal]) if is_new or pod is None else ()
        return Wait(until, change.settings.deadline * SECOND, view.diagnose_hint(ordinal), detail=detail, about=about)
    return min_ready_wait(view, change, ordinal, min_ready)


def _before_next(view: SetView, obj: Obj, change: Change, new: set[int], fallen: list[int]) -> Wait | Stop | None:
    """Return why no further pod is updated now; None if one may be."""
    plan, members = change.settings, ordinals(obj)
    available = min_ready_seconds(obj)
    if 0 <= plan.stop_at <= len(new):
        reason = f"paused: {len(new)} of {len(members)} pods {verb(new, 'has')} the new revision"
        return Stop(f"paused: {_progress(view, change)}" if change.restart else reason, wanted=True)
    others = [i for i in members if i not in fallen]
    if unready := view.unready(others) or [pod_name(view.name, i) for i in view.away(fallen)]:
        within = (plan.deadline + available) * SECOND
        hint = "no pod is updated while another is unavailable"
        return Wait(until_all(unready, "ready"), within, hint, about=_awaited(view, others))
    if fallen:
        return None
    if leaving := pod_names(view, sorted(i for i in view.pods if i not in members)):
        return Wait(
            f"until {view.ref.argument} is scaled down, without {leaving}", plan.deadline * SECOND, view.diagnose_hint()
        )
    # An old pod that has only just come back may still be catching up.
    waits = (min_ready_wait(view, change, i, available if i in new else max(plan.dwell, available)) for i in others)
    return next(filter(None, waits), None)


def _kept(view: SetView, change: Change, members: range) -> tuple[str, ...]:
    updated = updated_members(view, change)
    names = pod_names(view, (i for i in members[: change.kept] if i not in updated))
    if not names:
        return ()
    return (f"{names} keep the old revision because the StatefulSet has partition {change.kept}",)


def _planned(change: Change, fields: Mapping[str, Any]) -> Change:
    return replace(change, plan={**change.plan, **fields})


MACHINE = Machine(
    "rollout",
    decide,
    abort,
    describe,
    hold,
    unheld="the partition of {} could not be restored, so deleted pods may be recreated with the new template",
)
