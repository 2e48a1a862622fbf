"""Which member a rollout updates next, and how: the highest ordinal first, the leader last.

A partition only releases the members from one ordinal upwards. A member below a leader is deleted instead, and the set has the
strategy OnDelete just until its successor exists. docs/decisions/026-the-leader-goes-last.md has the reasons.
"""

from collections.abc import Collection
from dataclasses import asdict, replace

from quorate.change import record
from quorate.change.decision import Do, Stop, Wait
from quorate.change.rollout_state import Change, Plan, change_of, patch, pod_names, rolling, updated_members
from quorate.change.view import SetView
from quorate.kube import Obj
from quorate.kube.budgets import refusal
from quorate.kube.clock import SECOND
from quorate.kube.stateful_sets import FROZEN, is_on_delete, ordinals, pod_name
from quorate.model.command import get


def update_next(view: SetView, change: Change, old: list[int], leaders: Collection[int]) -> Do | Wait | Stop:
    """Return the next step towards updating one of these members.

    One at a time, as sets with the policy Parallel, or with maxUnavailable, would update several at once.
    """
    assert view.obj is not None
    following = min(old, key=lambda i: (i in leaders, i not in change.reached, -i))
    name, updated = pod_name(view.name, following), updated_members(view, change)
    if reason := next(view.dying_claims([following]), ""):
        return Stop(reason)
    if waiting := _until_budget_allows(view, Plan(**change.plan), following):
        return hold(view) or waiting
    reached = sorted({*change.reached, *updated, following})
    partition = partition_for(view.obj, change, {*updated, following})
    if following in ordinals(view.obj)[partition:]:
        return patch(view, f"update {name}", strategy=rolling(change, partition))
    if reached != list(change.reached):
        return record.update(view, f"note that {name} is next", asdict(replace(change, reached=reached)))
    return Do.delete(f"update {name}", view.pods[following]) if is_on_delete(view.obj) else _open(view, [following])


def let_return(view: SetView, obj: Obj, change: Change, partition: int) -> Do | Wait | None:
    """Return the next step for members below the partition that are away and have to come back new; None if there are none.

    These are the one that was just deleted, and an updated one that is lost. While any other is away too, all come back old.
    """
    members = ordinals(obj)
    away = [i for i in view.away(members) if i not in members[partition:]]
    if not away or not set(away) <= set(change.reached):
        return None
    if not is_on_delete(obj):
        return _open(view, away)
    return Wait(f"until {pod_names(view, away)} has a new pod", Plan(**change.plan).deadline * SECOND, view.why())


def hold(view: SetView) -> Do | None:
    """Return the write that ends OnDelete, so that lost members come back old again; None if none is needed."""
    obj = view.obj
    if view.record is None or obj is None or not is_on_delete(obj):
        return None
    if record.kind_of(view.record) != "rollout":
        return None
    change = change_of(view)
    if change.aborting or not change.reached or len(updated_members(view, change)) == len(ordinals(obj)):
        return None
    # The number tells these writes apart: the same one is only sent a few times.
    summary = f"hold {view.ref.label} back again, with {len(change.reached)} of {len(ordinals(obj))} members released"
    return replace(patch(view, summary, strategy=rolling(change, holding_partition(view, obj, change))), urgent=True)


def holding_partition(view: SetView, obj: Obj, change: Change) -> int:
    """Return the lowest partition that restarts no member."""
    if obj["spec"]["template"] != change.new:
        return FROZEN
    returning = set(view.away(ordinals(obj))).intersection(change.reached)
    return partition_for(obj, change, {*updated_members(view, change), *returning})


def partition_for(obj: Obj, change: Change, new: Collection[int]) -> int:
    """Return the lowest partition that releases only members among these; FROZEN if it releases none."""
    members = ordinals(obj)
    index = len(members)
    while index > change.kept and members[index - 1] in new:
        index -= 1
    return index if index < len(members) else FROZEN


def _open(view: SetView, members: list[int]) -> Do:
    summary = f"switch to OnDelete, so that {pod_names(view, members)} comes back with the new template"
    return replace(patch(view, summary, strategy={"type": "OnDelete"}), urgent=True)


def _until_budget_allows(view: SetView, plan: Plan, ordinal: int) -> Wait | None:
    """Rollouts of Kubernetes ask no budget. A pod that is not ready counts in none."""
    pod = view.pods[ordinal]
    budget = next((b["metadata"]["name"] for b in view.budgets if plan.budgets and refusal([pod], [b])), "")
    if not budget:
        return None
    hint = f"see {get('poddisruptionbudget', budget, n=view.namespace)}; if it never allows that, add --ignore-budgets"
    until = f"until PodDisruptionBudget/{budget} allows the restart of {pod['metadata']['name']}"
    return Wait(until, plan.deadline * SECOND, hint)
