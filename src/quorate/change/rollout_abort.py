"""The way back of a rollout. The partition is raised first: from then on a deleted pod comes back with the old template."""

from collections.abc import Collection
from functools import partial

from quorate.change.decision import Decision, Do, Done, Stop, Wait, WhoLeads, until_all
from quorate.change.rollout_state import (
    Change,
    Plan,
    dwelling,
    finish,
    patch,
    rolling,
    until_committed,
    updated_members,
)
from quorate.change.view import SetView
from quorate.kube import Obj
from quorate.kube.clock import SECOND
from quorate.kube.pod import is_ready, is_terminating
from quorate.kube.stateful_sets import FROZEN, is_on_delete, is_unobserved, ordinals, partition_of, pod_name


def go_back(view: SetView, obj: Obj, change: Change) -> Decision:
    """Return the next step of an abort."""
    label, plan = view.ref.label, Plan(**change.plan)
    is_new = obj["spec"]["template"] == change.new
    if not is_new and obj["spec"]["template"] != change.old:
        return finish(view, obj, change, Done(f"{label} gets the pod template that somebody else gave it meanwhile"))
    status = obj.get("status") or {}
    updated = updated_members(view, change)
    # Once all members were updated, or the set was created again, the old revision is no longer the current one: a pod only comes
    # back with it if the set has the old template. With OnDelete that restarts nobody, so that the order stays ours.
    is_forgotten = bool(updated) and status.get("currentRevision") not in (None, "", change.revision)
    template = change.old if is_new and not plan.committed else None
    if is_forgotten and (template or not is_on_delete(obj)):
        summary = f"switch {label} to OnDelete" + (", and give it its old template back" if template else "")
        return patch(view, summary, template=template, strategy={"type": "OnDelete"})
    if is_forgotten and is_new:
        return _until_reverted(view, change)
    if not is_forgotten and partition_of(obj) != FROZEN and (is_new or updated):
        return patch(view, f"hold {label} back", strategy=rolling(change, FROZEN))
    if is_unobserved(obj):
        return Wait(f"until the controller has seen the newest fields of {label}")
    if updated:
        take_back = partial(_take_back, view, obj, change, updated)
        has_choice = len(updated) > 1 and not view.unready(ordinals(obj))
        return WhoLeads(plan.leader, take_back) if has_choice else take_back(())
    if unready := view.unready(ordinals(obj)):
        return Wait(until_all(unready, "ready"), plan.deadline * SECOND, view.why())
    if is_new:
        if plan.committed:
            return _until_reverted(view, change)
        return patch(view, f"give {label} its old template back", template=change.old)
    if status.get("updateRevision") != change.revision:
        return Wait(f"until {label} has its old revision")
    return finish(view, obj, change, Done(f"{label} is as it was before"))


def _take_back(
    view: SetView, obj: Obj, change: Change, updated: list[int], leaders: Collection[int]
) -> Do | Wait | Stop:
    """Return the next step for the updated members: those that are not ready first, the leader last."""
    ordinal = min(updated, key=lambda i: (is_ready(view.pods[i]), i in leaders, -i))
    pod, name = view.pods[ordinal], pod_name(view.name, ordinal)
    others = [i for i in ordinals(obj) if i != ordinal]
    if awaited := [name] if is_terminating(pod) else view.unready(others) if is_ready(pod) else []:
        within = Plan(**change.plan).deadline * SECOND
        return Wait(f"until {', '.join(awaited)} is back with the old revision", within, view.why())
    available = int(obj["spec"].get("minReadySeconds") or 0) if is_ready(pod) else 0
    if waiting := next(filter(None, (dwelling(view, change, i, available) for i in others if available)), None):
        return waiting
    if reason := next(view.dying_claims([ordinal]), ""):
        return Stop(reason)
    return Do.delete(f"delete {name}, which comes back with the old revision", view.pods[ordinal])


def _until_reverted(view: SetView, change: Change) -> Wait:
    return until_committed(view, "old", change.old, "revert the commit")
