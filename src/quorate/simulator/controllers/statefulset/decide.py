"""Sync one StatefulSet (Kubernetes: stateful_set_control.go, updateStatefulSet).

    adopt and release -> write the template's revision -> create, update, wait for replicas -> scale down -> update

The first two steps are plans of their own: until they succeed, nothing else happens and the status is not updated. All later
steps update the status, even if a request for a pod fails.
"""

from collections.abc import Sequence
from functools import partial

from quorate.kube import Obj, selectors
from quorate.kube.clock import Instant
from quorate.kube.owners import controller_of
from quorate.kube.pod import is_available, is_terminating, next_available
from quorate.simulator.controllers.adoption import adopt, claim_objects
from quorate.simulator.controllers.history import template_of
from quorate.simulator.controllers.statefulset import replicas, revisions, rolling, status
from quorate.simulator.controllers.statefulset.names import PODS, REVISIONS, pod_name
from quorate.simulator.controllers.statefulset.pods import Replica, desired_ordinals, new_pod
from quorate.simulator.controllers.statefulset.replicas import SyncContext, delete
from quorate.simulator.controllers.statefulset.revisions import History
from quorate.simulator.controllers.statefulset.snapshot import Snapshot, belongs_to
from quorate.simulator.runtime.plan import NOTHING, Action, Batch, Plan


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    stateful_set, selected = snapshot.stateful_set, snapshot.revisions
    terminating = is_terminating(stateful_set)
    orphans = [revision for revision in selected if controller_of(revision) is None]
    if terminating and orphans:
        return NOTHING  # A terminating set cannot adopt its revisions.
    if not terminating and (orphans or snapshot.unclaimed):
        return Plan(_adopt_and_release(stateful_set, orphans, snapshot.unclaimed), memory=snapshot.collisions or None)
    history = revisions.get_revisions(stateful_set, selected, snapshot.new_name, snapshot.collisions)
    if history.write is not None and not terminating:
        return Plan((history.write,), memory=history.collisions or None)
    replicas, requeue_at = snapshot.replicas, None
    min_ready = stateful_set["spec"].get("minReadySeconds")
    if min_ready:
        replicas = [_as_of(replica, min_ready, now) for replica in replicas]
        requeue_at = next_available([r.pod for r in replicas if r.pod is not None and not r.available], min_ready, now)
    update = _update_status_only if terminating else _update_stateful_set
    return update(snapshot, history, replicas, requeue_at)


def _adopt_and_release(stateful_set: Obj, orphan_revisions: Sequence[Obj], pods: Sequence[Obj]) -> tuple[Action, ...]:
    selector = selectors.selector(stateful_set["spec"].get("selector"))
    patches, _ = claim_objects(stateful_set, PODS, pods, selector, belongs=partial(belongs_to, stateful_set))
    return (*(adopt(stateful_set, REVISIONS, revision) for revision in orphan_revisions), *patches)


def _as_of(replica: Replica, min_ready: int, now: Instant) -> Replica:
    assert replica.pod is not None
    available = is_available(replica.pod, min_ready, now)
    return replica if available == replica.available else replica._replace(available=available)


def _update_status_only(
    snapshot: Snapshot, history: History, replicas: Sequence[Replica], requeue_at: Instant | None
) -> Plan:
    """Only update the status of a terminating set: the garbage collector deletes its pods."""
    actions = [] if history.write is None else [history.write]
    actions += _truncate_history(snapshot, history)
    status_update = status.write(snapshot.stateful_set, _new_status(snapshot.stateful_set, history, replicas, 0))
    return Plan(tuple(actions), status_update, requeue_at)


def _update_stateful_set(
    snapshot: Snapshot, history: History, replicas: Sequence[Replica], requeue_at: Instant | None
) -> Plan:
    stateful_set = snapshot.stateful_set
    context = SyncContext(
        stateful_set,
        snapshot.claims,
        snapshot.foreign_pods,
        partial(_build_pod, stateful_set, history),
        desired_ordinals(stateful_set),
        stateful_set["spec"].get("podManagementPolicy") != "Parallel",
    )
    desired, condemned = _desired_and_condemned(context, replicas, history)
    batches, failed, outdated = _process(context, desired, condemned, history)
    new_status = _new_status(stateful_set, history, desired + condemned, len(outdated))
    status_update = status.write(stateful_set, new_status)
    old_revisions = _truncate_history(snapshot, history)
    if old_revisions:
        batches.insert(0, (tuple(old_revisions),))
    unsaved = failed or (status_update is not None and snapshot.collisions)
    memory = history.collisions if unsaved and history.collisions else None
    if not outdated:
        return Plan((), status_update, requeue_at, memory, batches=tuple(batches), retry=failed)
    # After an error the remaining pods still count as current.
    status_on_error = status.write(stateful_set, _new_status(stateful_set, history, desired + condemned, 0))
    return Plan(
        tuple(delete(stateful_set, replica) for replica in outdated),
        status_update,
        requeue_at,
        memory,
        batches=tuple(batches),
        status_on_error=status_on_error or "none",
    )


def _desired_and_condemned(
    context: SyncContext, replicas: Sequence[Replica], history: History
) -> tuple[list[Replica], list[Replica]]:
    """Return the desired replicas by ordinal, including missing ones, and the condemned ones, highest ordinal first.

    An ordered set creates one pod at a time, so only its first missing replica is included.
    """
    ordinals = context.ordinals
    start, end = ordinals.start, ordinals.stop
    existing: dict[int, Replica] = {}
    condemned = []
    for replica in replicas:
        if start <= (ordinal := replica.ordinal) < end:
            existing[ordinal] = replica
        elif ordinal >= 0:
            condemned.append(replica)
    desired = []
    for ordinal in ordinals:
        if ordinal in existing:
            desired.append(existing.pop(ordinal))
            continue
        desired.append(_missing_replica(context, ordinal, history))
        if context.ordered:
            desired += sorted(existing.values(), key=_ordinal)
            break
    if condemned:
        condemned.sort(key=_ordinal, reverse=True)
    return desired, condemned


def _ordinal(replica: Replica) -> int:
    return replica.ordinal


def _missing_replica(context: SyncContext, ordinal: int, history: History) -> Replica:
    revision = (
        history.current
        if rolling.keeps_current(context.stateful_set, ordinal - context.ordinals.start)
        else history.update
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
) -> tuple[list[Batch], bool, list[Replica]]:
    """Return the changes of replicas, whether one failed, and the pods that the rolling update deletes after them."""
    batches, last = replicas.run_for_all(context, desired, replicas.process_replica)
    if last is not None:
        return batches, last.failed, []
    if condemned:
        first_unavailable = next((replica for replica in (*desired, *reversed(condemned)) if replica.unavailable), None)
        for process in (
            replicas.update_condemned_claims,
            partial(replicas.process_condemned, first_unavailable=first_unavailable),
        ):
            changes, last = replicas.run_for_all(context, condemned, process)
            batches += changes
            if last is not None:
                return batches, last.failed, []
    return batches, False, rolling.pods_to_delete(context.stateful_set, desired, history.update["metadata"]["name"])


def _new_status(stateful_set: Obj, history: History, replicas: Sequence[Replica], deleted: int) -> Obj:
    """`deleted`: pods deleted in this sync, which no longer count as current."""
    current, update = history.current["metadata"]["name"], history.update["metadata"]["name"]
    counts = status.count(replicas, current, update)
    if deleted:
        counts = status.Counts(
            counts.replicas, counts.ready, counts.available, counts.current - deleted, counts.updated
        )
    return status.status_of(stateful_set, counts, current, update, history.collisions)


def _truncate_history(snapshot: Snapshot, history: History) -> list[Action]:
    running = (replica.revision for replica in snapshot.replicas)
    return revisions.truncate_history(snapshot.stateful_set, snapshot.revisions, history, running)
