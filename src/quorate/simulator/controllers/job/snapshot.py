"""The snapshot of a Job, and the cleanup after it has finished: orphaned pods, ttlSecondsAfterFinished."""

from collections.abc import Callable, Iterable, Sequence
from functools import partial
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Instant
from quorate.kube.objects import controller_of, is_terminating, key_of, uid_of
from quorate.kube.ports import Reader
from quorate.kube.times import parse_time
from quorate.simulator.controllers.adoption import (
    Selectors,
    orphan_pods,
    owner_keys,
    owner_of,
    selecting_keys,
    selector_of,
)
from quorate.simulator.controllers.job.pods import (
    JOBS,
    PODS,
    BackoffRecord,
    finished,
    is_managed_externally,
    is_tracked,
    remove_tracking_finalizer,
)
from quorate.simulator.runtime.controller import (
    IGNORE_MISSING_OR_CHANGED,
    Controller,
    Key,
    Plan,
    Watch,
    delete_object,
    own_key,
)

# The snapshot of one Job. Its pods are read only if the sync needs them.


class Memory(NamedTuple):
    """uid, generation  the Job and its generation at the last complete sync
    due              when to sync the changes since then; None without changes
    timer            when to sync without any change, e.g. at the end of a back-off; None for never
    record           failures of pods, for the back-off
    pods             number of existing pods when the last sync created some; -1 if it created none
    """

    uid: str = ""
    generation: int = -1
    due: Instant | None = None
    timer: Instant | None = None
    record: BackoffRecord = BackoffRecord()
    pods: int = -1


BLANK = Memory()


class Snapshot(NamedTuple):
    """`pods()` reads the owned pods and the orphans that the Job may adopt."""

    job: Obj
    pods: Callable[[], Sequence[Obj]]
    memory: Memory = BLANK


def take_snapshot(reader: Reader, key: Key, memory: Memory | None) -> Snapshot | None:
    job = reader.get(JOBS, *key)
    if job is None or finished(job) is not None or is_managed_externally(job):
        return None
    kept = memory if memory is not None and memory.uid == uid_of(job) else Memory(uid_of(job))
    return Snapshot(job, partial(_pods, reader, job), kept)


def _pods(reader: Reader, job: Obj) -> list[Obj]:
    meta, selector = job["metadata"], selector_of(job)
    return [*reader.indexed(PODS, "owner", meta["uid"]), *orphan_pods(reader, meta["namespace"], selector)]


# Watches of the Job controller and of the controller for orphaned pods.


class JobSelectors(Selectors):
    """The selectors of Jobs."""

    resources: tuple[str, ...] = (JOBS,)


def orphan_pod(reader: Reader, _: Obj | None, new: Obj | None) -> Iterable[Key]:
    """A tracked pod that no Job will count: an orphan, or a terminating pod of a deleted or finished Job."""
    if new is None or not is_tracked(new):
        return ()
    if controller_of(new) is not None:
        if not is_terminating(new):
            return ()
        job = owner_of(reader, new, JOBS, "Job")
        if job is not None and finished(job) is None:
            return ()
    return (key_of(new),)


def uncounted_pods(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The tracked pods of a deleted or finished Job."""
    job = new or old
    if job is None or (new is not None and finished(new) is None):
        return ()
    pods = reader.indexed(PODS, "owner", uid_of(job))
    return [key_of(p) for p in pods if is_tracked(p)]


WATCHES = (Watch(JOBS, own_key), Watch(PODS, owner_keys(JOBS, "Job", partial(selecting_keys, JobSelectors))))
ORPHAN_WATCHES = (Watch(PODS, orphan_pod), Watch(JOBS, uncounted_pods))


# Remove the tracking finalizer from pods that no Job will count (Kubernetes: syncOrphanPod). The key is the pod.


def take_orphan_snapshot(reader: Reader, key: Key, memory: Any) -> Obj | None:
    pod = reader.get(PODS, *key)
    if pod is None or not is_tracked(pod):
        return None
    ref = controller_of(pod)
    if ref is not None:
        if (ref["kind"], ref.get("apiVersion")) != ("Job", "batch/v1"):
            return None
        job = owner_of(reader, pod, JOBS, "Job")
        if job is not None and (is_managed_externally(job) or finished(job) is None):
            return None
    return pod


def decide_orphan(pod: Obj, now: Instant) -> Plan:
    return Plan((remove_tracking_finalizer(pod),))


ORPHAN_CONTROLLER = Controller(
    name="job-controller-orphans",
    watches=ORPHAN_WATCHES,
    take_snapshot=take_orphan_snapshot,
    decide=decide_orphan,
    account="job-controller",
)


# Delete finished Jobs after ttlSecondsAfterFinished (Kubernetes: pkg/controller/ttlafterfinished).


class TtlSnapshot(NamedTuple):
    """A finished Job. `due`: when to delete it."""

    job: Obj
    due: Instant


def take_ttl_snapshot(reader: Reader, key: Key, memory: Any) -> TtlSnapshot | None:
    job = reader.get(JOBS, *key)
    if job is None or is_terminating(job):
        return None
    seconds, condition = job["spec"].get("ttlSecondsAfterFinished"), finished(job)
    if seconds is None or condition is None or not condition.get("lastTransitionTime"):
        return None
    return TtlSnapshot(job, parse_time(condition["lastTransitionTime"]) + int(seconds) * SECOND)


def decide_ttl(snapshot: TtlSnapshot, now: Instant) -> Plan:
    """Delete the Job with foreground propagation: its pods are deleted first."""
    if now < snapshot.due:
        return Plan(requeue_at=snapshot.due)
    return Plan((delete_object(JOBS, snapshot.job, IGNORE_MISSING_OR_CHANGED, propagation="Foreground"),))


TTL_CONTROLLERS = (
    Controller(
        name="ttl-after-finished-controller",
        watches=(Watch(JOBS, own_key),),
        take_snapshot=take_ttl_snapshot,
        decide=decide_ttl,
    ),
)
