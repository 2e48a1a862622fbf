"""What a rollout stores, how far it is, and the writes that both of its directions need."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from quorate.change import record
from quorate.change.decision import Decision, Do, Done, Wait
from quorate.change.view import SetView, revision_of
from quorate.kube import Obj
from quorate.kube.clock import HOUR, SECOND
from quorate.kube.stateful_sets import ordinals, pod_name
from quorate.kube.times import human_duration
from quorate.model.fix import Patch


@dataclass(frozen=True, slots=True)
class Plan:
    """How a rollout goes on.

    batch      members that are updated between two judgements, after the first one
    dwell      seconds that a new member has to stay ready, without a restart
    deadline   seconds that it may take to get ready
    stop_at    the number of updated members at which to wait for the user; -1: never
    committed  whether a GitOps tool writes the template, so that this waits for it
    leader     the pod that leads, as the user says, or leadership.NOBODY; "": the cluster tells
    budgets    whether a member is only restarted if its disruption budgets allow that
    """

    batch: int = 1
    dwell: int = 30
    deadline: int = 600
    stop_at: int = -1
    committed: bool = False
    leader: str = ""
    budgets: bool = True


@dataclass(frozen=True, slots=True)
class Change:
    """What the record stores.

    old, new   the pod templates before and after
    strategy   the update strategy before
    revision   the name of the revision before
    plan       see Plan
    judged     the uids of the updated pods that were found good
    aborting   whether the user wants the old template back
    reached    the ordinals whose turn has come, noted whenever a leader is passed over: the partition cannot tell them
    """

    old: Obj
    new: Obj
    strategy: Obj
    revision: str
    plan: Obj
    judged: Sequence[str] = ()
    aborting: bool = False
    reached: Sequence[int] = ()

    @property
    def kept(self) -> int:
        """The number of members that the set's own partition keeps at the old template."""
        return int((self.strategy.get("rollingUpdate") or {}).get("partition") or 0)


def change_of(view: SetView) -> Change:
    """Raises DamagedRecordError."""
    assert view.record is not None
    change = record.parse(Change, view.record)
    record.parse(Plan, view.record, change.plan)
    if not all(isinstance(t.get("spec"), dict) for t in (change.old, change.new)):
        raise record.damaged(view.record)
    return change


def updated_members(view: SetView, change: Change) -> list[int]:
    """Return the ordinals of the pods that do not have the revision before the rollout."""
    members = ordinals(view.obj) if view.obj is not None else ()
    return [i for i in members if i in view.pods and revision_of(view.pods[i]) != change.revision]


def rolling(change: Change, partition: int) -> Obj:
    """Return the update strategy that the set had, with this partition."""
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


def finish(view: SetView, obj: Obj, change: Change, end: Done) -> Decision:
    if (obj["spec"].get("updateStrategy") or {}) != change.strategy:
        return patch(view, f"give {view.ref.label} its update strategy back", strategy=change.strategy)
    return record.delete(view, end)


def until_committed(view: SetView, which: str, template: Obj, how: str) -> Wait:
    """Return the wait until a GitOps tool has given the set this template; `which` is "new" or "old"."""
    sync = patch(view, f"you {how}, and {view.ref.label} gets the {which} template", template=template)
    until = f"until the {which} template of {view.ref.label} is applied from the repository: {how} now"
    return Wait(until, HOUR, awaited=sync)


def dwelling(view: SetView, change: Change, ordinal: int, dwell: int) -> Wait | None:
    """Return the wait until a ready member has been so for `dwell` seconds; None if it has."""
    left = view.time_until_ready_for(ordinal, dwell)
    if not left:
        return None
    until = f"until {pod_name(view.name, ordinal)} has been ready for {human_duration(dwell * SECOND)}"
    return Wait(until, (Plan(**change.plan).deadline + dwell) * SECOND, view.why(ordinal), at_least=left)


def pod_names(view: SetView, members: Iterable[int]) -> str:
    return ", ".join(pod_name(view.name, i) for i in members)
