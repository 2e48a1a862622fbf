"""A new pod template for a StatefulSet, member by member, each judged before the next.

The partition holds the set back before the template changes. rollout_order.py releases the members, rollout_abort.py is the way
back. docs/rollout.md describes each request.
"""

from collections.abc import Mapping
from dataclasses import asdict, replace
from functools import partial

from quorate.change import record
from quorate.change.decision import Check, Decision, Do, Done, Stop, Wait, WhoLeads, until_all
from quorate.change.leadership import NOBODY
from quorate.change.machine import Machine
from quorate.change.rollout_abort import go_back
from quorate.change.rollout_order import hold, holding_partition, let_return, partition_for, update_next
from quorate.change.rollout_state import (
    Change,
    Plan,
    change_of,
    dwelling,
    finish,
    patch,
    pod_names,
    rolling,
    until_committed,
    updated_members,
)
from quorate.change.view import SetView, revision_of
from quorate.kube import Obj
from quorate.kube.clock import SECOND
from quorate.kube.pod import is_ready, is_terminating
from quorate.kube.stateful_sets import FROZEN, is_on_delete, is_unobserved, ordinals, partition_of, pod_name


def begin(view: SetView, template: Obj, plan: Plan) -> Do:
    """Return the first write. guards.py has checked the view before."""
    assert view.obj is not None
    spec, status = view.obj["spec"], view.obj.get("status") or {}
    fields = asdict(plan)
    change = Change(
        spec["template"], template, spec.get("updateStrategy") or {}, str(status.get("updateRevision") or ""), fields
    )
    return record.create(view, "rollout", asdict(change))


def abort(view: SetView, /, **fields: int | str) -> Do:
    """Return the write after which the same machine brings the old template back. `fields`: new values for the Plan."""
    change = _planned(change_of(view), fields)
    return record.update(view, "note that the rollout is aborted", asdict(replace(change, aborting=True)))


def pause(view: SetView) -> Do:
    """Return the write after which no further member is updated."""
    change = change_of(view)
    updated = len(updated_members(view, change))
    return record.update(view, "note the pause", asdict(_planned(change, {"stop_at": updated})))


def promote(view: SetView, /, **fields: int | str) -> Do:
    """Return the write after which the rollout goes on without further pauses. `fields`: new values for the Plan."""
    change = _planned(change_of(view), {**fields, "stop_at": -1})
    return record.update(view, "note that the rollout goes on", asdict(change))


def describe(view: SetView) -> str:
    """Return what the rollout is about: "db=postgres:17.2; 1 of 3 members updated"."""
    change = change_of(view)
    members = len(ordinals(view.obj)) if view.obj is not None else 0
    state = "going back" if change.aborting else f"{len(updated_members(view, change))} of {members} members updated"
    return f"{difference(change.old, change.new)}; {state}"


def difference(old: Obj, new: Obj) -> str:
    """Return the images that differ between two pod templates, or that something else does."""
    images = [
        f"{c['name']}={c['image']}"
        for part in ("initContainers", "containers")
        for c in new["spec"].get(part) or ()
        if c.get("image") not in [o.get("image") for o in old["spec"].get(part) or () if o["name"] == c["name"]]
    ]
    return ", ".join(images) or "another pod template"


def notes_on_abort(view: SetView) -> tuple[str, ...]:
    """Return what the user has to know before members with data go back to an older image."""
    change = change_of(view)
    names = [pod_name(view.name, i) for i in updated_members(view, change)]
    if not names or view.obj is None or not view.obj["spec"].get("volumeClaimTemplates"):
        return ()
    new = difference(change.old, change.new)
    return (
        f"{', '.join(names)} may have changed its data with {new}, so that the old version cannot read it any more: "
        "ask the software's documentation before you go back",
    )


def decide(view: SetView) -> Decision:
    """Return the next step. Raises DamagedRecordError."""
    if view.record is None:
        return _without_record(view)
    change, obj = change_of(view), view.obj
    if obj is None or is_terminating(obj):
        deleted = f"{view.ref.label} was deleted"
        if change.aborting:
            return record.delete(view, Done(f"{deleted}, and its rollout is forgotten"))
        return Stop(f"{deleted}; an abort forgets its rollout")
    if change.aborting:
        return go_back(view, obj, change)
    return _go_on(view, obj, change)


def _without_record(view: SetView) -> Decision:
    if view.former is None or view.obj is None:
        return Done("the rollout has ended")
    change, spec = change_of(replace(view, record=view.former)), view.obj["spec"]
    updated = set(updated_members(view, change))
    if change.aborting:
        is_complete = spec["template"] != change.new and not updated
    else:
        is_complete = spec["template"] == change.new and updated >= set(ordinals(view.obj)[change.kept :])
    is_held = (spec.get("updateStrategy") or {}) != change.strategy
    return record.after_removal(view, is_held=is_held, is_complete=is_complete)


def _go_on(view: SetView, obj: Obj, change: Change) -> Decision:
    if obj["spec"]["template"] != change.new:
        return hold(view) or _give_template(view, obj, change)
    if is_unobserved(obj):
        return Wait(f"until {view.ref.label} has its new revision")
    members, updated = ordinals(obj), set(updated_members(view, change))
    partition = holding_partition(view, obj, change) if is_on_delete(obj) else partition_of(obj)
    released = [i for i in members[partition:] if i in view.pods and i not in updated]
    if len(released) > 1:
        summary = f"hold {view.ref.label} back again, as somebody else has released {len(released)} members at once"
        # The controller has usually begun with the highest.
        partition = partition_for(obj, change, {*updated, *view.away(members)})
        return replace(patch(view, summary, strategy=rolling(change, partition)), urgent=True)
    if returning := let_return(view, obj, change, partition):
        return returning
    new = updated.union(members[partition:])
    old = [i for i in members[change.kept :] if i not in new]
    if step := _judge(view, obj, change, sorted(new, reverse=True), is_last=not old):
        return hold(view) or step
    if not old:
        end = Done(f"{view.ref.label} has {difference(change.old, change.new)}", _kept(view, change, members))
        return finish(view, obj, change, end)
    # A member that was lost after its update and came back old may not be able to read its data: it does not wait for its turn.
    fallen = [i for i in old if i in change.reached and i in view.pods and not is_ready(view.pods[i])]
    if waiting := _before_next(view, obj, change, new, fallen):
        return hold(view) or waiting
    choose = partial(update_next, view, change, fallen or old)
    if len(fallen or old) == 1:
        return choose(())
    # During an election a restart takes a vote away, and may hit the member that is about to win.
    plan, hint = Plan(**change.plan), f"to go on in the order of the ordinals, add --leader {NOBODY}"
    election = Wait(f"until a member of {view.ref.label} is known to lead again", plan.deadline * SECOND, hint)
    return WhoLeads(plan.leader, choose, None if fallen else hold(view) or election)


def _give_template(view: SetView, obj: Obj, change: Change) -> Decision:
    """Return the next step while the set does not have the new template."""
    label, partition, frozen = view.ref.label, partition_of(obj), rolling(change, FROZEN)
    committed = Plan(**change.plan).committed
    if obj["spec"]["template"] != change.old:
        return Stop(f"somebody else has changed the pod template of {label} meanwhile; an abort lets theirs go on")
    if committed and partition == FROZEN:
        return until_committed(view, "new", change.new, "commit the change")
    if committed:
        return patch(view, f"hold {label} back", strategy=frozen)
    if updated_members(view, change) or partition != change.kept:
        return Stop(f"somebody else has given {label} its old pod template back")
    if (obj.get("status") or {}).get("currentRevision") != change.revision:
        # After updates with OnDelete the status has a revision from long ago, which lost members would get.
        if not is_on_delete(obj):
            return Wait(f"until the status of {label} has its present revision")
        return patch(view, f"let the status of {label} have its present revision", strategy=rolling(change, 0))
    return patch(view, f"hold {label} back, and give it the new template", template=change.new, strategy=frozen)


def _judge(view: SetView, obj: Obj, change: Change, new: list[int], *, is_last: bool) -> Check | Wait | Stop | None:
    """Return what these members still have to show, or the question to the user's checks; None if the rollout may go on."""
    plan, available, judged = Plan(**change.plan), int(obj["spec"].get("minReadySeconds") or 0), set(change.judged)
    fresh = [i for i in new if i not in view.pods or view.pods[i]["metadata"]["uid"] not in judged]
    for ordinal in new:
        is_fresh = ordinal in fresh
        if waiting := _not_yet_good(view, change, ordinal, available if is_fresh else 0, is_fresh=is_fresh):
            return waiting
    if not fresh or not (is_last or len(fresh) >= (plan.batch if judged else 1)):
        return None
    for ordinal in fresh:
        if waiting := _not_yet_good(view, change, ordinal, max(plan.dwell, available), is_fresh=True):
            return waiting
    names = tuple(pod_name(view.name, i) for i in fresh)
    summary = f"note that {', '.join(names)} {'is' if len(names) == 1 else 'are'} good"
    good = [view.pods[i]["metadata"]["uid"] for i in new]
    return Check(names, record.update(view, summary, asdict(replace(change, judged=good))))


def _not_yet_good(view: SetView, change: Change, ordinal: int, dwell: int, *, is_fresh: bool) -> Wait | Stop | None:
    """Return what a released member still has to show; None if it has been ready for `dwell` seconds with the new revision."""
    pod = view.pods.get(ordinal)
    if pod is None or is_terminating(pod) or revision_of(pod) == change.revision or not is_ready(pod):
        until = f"until {pod_name(view.name, ordinal)} is ready with the new revision"
        return Wait(until, Plan(**change.plan).deadline * SECOND, view.why(ordinal))
    if not is_fresh:
        return None
    restarts = sum(int(c.get("restartCount") or 0) for c in (pod.get("status") or {}).get("containerStatuses") or ())
    if restarts:
        name = pod_name(view.name, ordinal)
        return Stop(f"{name} has restarted {restarts} times with the new revision ({view.why(ordinal)})")
    return dwelling(view, change, ordinal, dwell)


def _before_next(view: SetView, obj: Obj, change: Change, new: set[int], fallen: list[int]) -> Wait | Stop | None:
    """Return why no further member is updated now; None if one may be."""
    plan, members = Plan(**change.plan), ordinals(obj)
    available = int(obj["spec"].get("minReadySeconds") or 0)
    if 0 <= plan.stop_at <= len(new):
        have = "has" if len(new) == 1 else "have"
        reason = f"{len(new)} of {len(members)} members {have} the new revision, and the others wait for you"
        return Stop(reason, wanted=True)
    others = [i for i in members if i not in fallen]
    if unready := view.unready(others) or [pod_name(view.name, i) for i in view.away(fallen)]:
        within = (plan.deadline + available) * SECOND
        return Wait(until_all(unready, "ready"), within, "no further member is updated while one is missing")
    if fallen:
        return None
    if leaving := pod_names(view, sorted(i for i in view.pods if i not in members)):
        return Wait(f"until {view.ref.label} is scaled down, without {leaving}", plan.deadline * SECOND, view.why())
    # An old member that has only just come back may still be catching up.
    waits = (dwelling(view, change, i, available if i in new else max(plan.dwell, available)) for i in others)
    return next(filter(None, waits), None)


def _kept(view: SetView, change: Change, members: range) -> tuple[str, ...]:
    updated = updated_members(view, change)
    names = pod_names(view, (i for i in members[: change.kept] if i not in updated))
    if not names:
        return ()
    return (f"{names} keep the old revision, as the partition of the set was {change.kept} before",)


def _planned(change: Change, fields: Mapping[str, int | str]) -> Change:
    return replace(change, plan={**change.plan, **fields})


COMMANDS = (("To go on", ["rollout", "promote"], []), ("To go back", ["rollout", "abort"], []))
MACHINE = Machine("rollout", decide, abort, describe, COMMANDS, hold)
