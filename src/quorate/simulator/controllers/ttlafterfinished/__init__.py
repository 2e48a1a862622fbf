"""Delete finished Jobs after ttlSecondsAfterFinished (Kubernetes: pkg/controller/ttlafterfinished)."""

from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Instant
from quorate.kube.pod import is_terminating
from quorate.kube.ports import Reader
from quorate.kube.times import parse_time
from quorate.simulator.controllers.job.pods import JOBS, finished
from quorate.simulator.runtime.controller import Controller, Watch, own_key
from quorate.simulator.runtime.plan import IGNORE_MISSING_OR_CHANGED, Delete, Key, Plan, Ref


@dataclass(frozen=True, slots=True)
class Snapshot:
    """A finished Job. `due`: when to delete it."""

    job: Obj
    due: Instant


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    job = reader.get(JOBS, *key)
    if job is None or is_terminating(job):
        return None
    seconds, condition = job["spec"].get("ttlSecondsAfterFinished"), finished(job)
    if seconds is None or condition is None or not condition.get("lastTransitionTime"):
        return None
    return Snapshot(job, parse_time(condition["lastTransitionTime"]) + int(seconds) * SECOND)


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    """Delete the Job with foreground propagation: its pods are deleted first."""
    if now < snapshot.due:
        return Plan(requeue_at=snapshot.due)
    ref, uid = Ref.of(JOBS, snapshot.job), snapshot.job["metadata"]["uid"]
    return Plan((Delete(ref, uid, propagation="Foreground", events=IGNORE_MISSING_OR_CHANGED),))


CONTROLLERS = (
    Controller(
        name="ttl-after-finished-controller",
        watches=(Watch(JOBS, own_key),),
        take_snapshot=take_snapshot,
        decide=decide,
        user="system:serviceaccount:kube-system:ttl-after-finished-controller",
    ),
)
