"""Sync one StatefulSet (Kubernetes: stateful_set_control.go, updateStatefulSet).

    adopt and release -> write the template's revision -> create, update, wait for replicas -> scale down -> update

The first two steps are plans of their own: until they succeed, nothing else happens and the status is not updated. All later
steps update the status, even if a request for a pod fails.
"""

from collections.abc import Sequence
from functools import partial

from quorate.contract.plan import NOTHING, Action, Batch, Obj, Plan, Update
from quorate.controllers.adoption import adopt, claim_objects
from quorate.controllers.history import template_of
from quorate.controllers.statefulset import replicas, revisions, rolling, status
from quorate.controllers.statefulset.names import PODS, REVISIONS, parse_pod_name, pod_name
from quorate.controllers.statefulset.pods import Replica, new_pod, replica_from_pod
from quorate.controllers.statefulset.replicas import SyncContext, delete
from quorate.controllers.statefulset.revisions import History
from quorate.controllers.statefulset.snapshot import Snapshot
from quorate.kernel.clock import Instant
from quorate.kernel.dataclass import replace
from quorate.objects import selectors
from quorate.objects.owners import controller_of
from quorate.objects.pod import is_terminating, next_available


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    stateful_set = snapshot.stateful_set
    terminating = is_terminating(stateful_set)
    if terminating and any(controller_of(revision) is None for revision in snapshot.revisions):
        return NOTHING  # A terminating set cannot adopt its revisions.
    selector, name = selectors.selector(stateful_set["spec"].get("selector")), stateful_set["metadata"]["name"]
    claims, pods = claim_objects(
        stateful_set, PODS, snapshot.pods, selector, belongs=lambda p: parse_pod_name(p["metadata"]["name"])[0] == name
    )
    adoptions = [adopt(stateful_set, REVISIONS, r) for r in snapshot.revisions if controller_of(r) is None]
    if adoptions or claims:
        return Plan((*adoptions, *claims), memory=snapshot.collisions or None)
    history = revisions.get_revisions(stateful_set, snapshot.revisions, snapshot.new_revision, snapshot.collisions)
    if history.write is not None and not terminating:
        return Plan((history.write,), memory=history.collisions or None)
    min_ready = stateful_set["spec"].get("minReadySeconds") or 0
    replicas = [replica_from_pod(pod, min_ready, now) for pod in pods]
    update = _update_status_only if terminating else _update_stateful_set
    return replace(update(snapshot, history, replicas), requeue_at=next_available(pods, min_ready, now))


def _update_status_only(snapshot: Snapshot, history: History, replicas: Sequence[Replica]) -> Plan:
    """Only update the status of a terminating set: the garbage collector deletes its pods."""
    actions = [] if history.write is None else [history.write]
    actions += _truncate_history(snapshot, history, replicas)
    status_update = _status_update(snapshot.stateful_set, history, replicas, 0)
    return Plan(tuple(actions), status_update)


def _update_stateful_set(snapshot: Snapshot, history: History, replicas: Sequence[Replica]) -> Plan:
    stateful_set = snapshot.stateful_set
    spec = stateful_set["spec"]
    start = (spec.get("ordinals") or {}).get("start", 0)
    context = SyncContext(
        stateful_set, snapshot.claims, snapshot.foreign_pods, partial(_build_pod, stateful_set, history),
        start, start + spec.get("replicas", 1), ordered=spec.get("podManagementPolicy") != "Parallel",
    )  # fmt: skip
    desired, condemned = _desired_and_condemned(context, replicas, history)
    batches, failed, outdated = _process(context, desired, condemned, history)
    status_update = _status_update(stateful_set, history, [*desired, *condemned], len(outdated))
    unsaved = failed or (status_update is not None and snapshot.collisions)
    memory = (history.collisions or None) if unsaved else None
    old_revisions = _truncate_history(snapshot, history, replicas)
    if old_revisions:
        batches.insert(0, (tuple(old_revisions),))
    plan = Plan(
        tuple(delete(stateful_set, replica) for replica in outdated), status_update, memory=memory,
        batches=tuple(batches), retry=failed,
    )  # fmt: skip
    if not outdated:
        return plan
    # After an error the remaining pods still count as current.
    return replace(plan, status_on_error=_status_update(stateful_set, history, [*desired, *condemned], 0) or "none")


def _desired_and_condemned(
    context: SyncContext, replicas: Sequence[Replica], history: History
) -> tuple[list[Replica], list[Replica]]:
    """Return the desired replicas by ordinal, including missing ones, and the condemned ones, highest ordinal first.

    An ordered set creates one pod at a time, so only its first missing replica is included.
    """
    existing = {replica.ordinal: replica for replica in replicas if context.in_ordinal_range(replica.ordinal)}
    desired = []
    for ordinal in range(context.start, context.end):
        replica = existing.get(ordinal)
        if replica is None:
            desired.append(_missing_replica(context, ordinal, history))
            if context.ordered:
                desired += [existing[o] for o in sorted(existing) if o > ordinal]
                break
        else:
            desired.append(replica)
    condemned = [
        replica for replica in replicas if replica.ordinal >= 0 and not context.in_ordinal_range(replica.ordinal)
    ]
    return desired, sorted(condemned, key=_ordinal, reverse=True)


def _ordinal(replica: Replica) -> int:
    return replica.ordinal


def _missing_replica(context: SyncContext, ordinal: int, history: History) -> Replica:
    revision = (
        history.current if rolling.keeps_current(context.stateful_set, ordinal - context.start) else history.update
    )
    return Replica(
        None, pod_name(context.stateful_set["metadata"]["name"], ordinal), ordinal, revision["metadata"]["name"]
    )


def _build_pod(stateful_set: Obj, history: History, replica: Replica) -> Obj:
    revision = history.current if replica.revision == history.current["metadata"]["name"] else history.update
    template = template_of(revision, stateful_set["spec"]["template"])
    return new_pod(stateful_set, template, replica.ordinal, replica.revision)


def _process(
    context: SyncContext, desired: Sequence[Replica], condemned: Sequence[Replica], history: History
) -> tuple[list[Batch], bool, list[Replica]]:  # fmt: skip
    """Return the changes of replicas, whether one failed, and the pods that the rolling update deletes after them."""
    first_unavailable = next((replica for replica in (*desired, *reversed(condemned)) if replica.unavailable), None)
    batches: list[Batch] = []
    for group, process in (
        (desired, replicas.process_replica),
        (condemned, replicas.update_condemned_claims),
        (condemned, partial(replicas.process_condemned, first_unavailable=first_unavailable)),
    ):
        changes, last = replicas.run_for_all(context, group, process)
        batches += changes
        if last is not None:
            return batches, last.failed, []
    return batches, False, rolling.pods_to_delete(context.stateful_set, desired, history.update["metadata"]["name"])


def _status_update(stateful_set: Obj, history: History, replicas: Sequence[Replica], deleted: int) -> Update | None:
    """Return the status update. `deleted`: pods deleted in this sync, which no longer count as current."""
    current, update = history.current["metadata"]["name"], history.update["metadata"]["name"]
    counts = status.count(replicas, current, update)
    if deleted:
        counts = status.Counts(
            counts.replicas, counts.ready, counts.available, counts.current - deleted, counts.updated
        )  # fmt: skip
    return status.write(stateful_set, status.status_of(stateful_set, counts, current, update, history.collisions))


def _truncate_history(snapshot: Snapshot, history: History, replicas: Sequence[Replica]) -> list[Action]:
    return revisions.truncate_history(
        snapshot.stateful_set, snapshot.revisions, history, {replica.revision for replica in replicas}
    )
