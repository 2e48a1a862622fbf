"""Remove the tracking finalizer from pods that no Job will count (Kubernetes: syncOrphanPod). The key is the pod."""

from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.owners import controller_of
from quorate.kube.ports import Reader
from quorate.simulator.controllers.adoption import owner_of
from quorate.simulator.controllers.job.pods import (
    JOBS,
    PODS,
    finished,
    is_managed_externally,
    is_tracked,
    remove_tracking_finalizer,
)
from quorate.simulator.controllers.job.snapshot import ORPHAN_WATCHES
from quorate.simulator.runtime.controller import Controller
from quorate.simulator.runtime.plan import Key, Plan


@dataclass(frozen=True, slots=True)
class Snapshot:
    pod: Obj


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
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
    return Snapshot(pod)


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    return Plan((remove_tracking_finalizer(snapshot.pod),))


CONTROLLER = Controller(
    name="job-controller-orphans",
    watches=ORPHAN_WATCHES,
    take_snapshot=take_snapshot,
    decide=decide,
    user="system:serviceaccount:kube-system:job-controller",
)
