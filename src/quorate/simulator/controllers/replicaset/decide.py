"""Sync one ReplicaSet (Kubernetes: pkg/controller/replicaset/replica_set.go).

adopt and release pods -> create missing or delete surplus pods -> status
"""

from collections.abc import Sequence

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.pod import is_finished, is_terminating, next_available
from quorate.simulator.controllers import slowstart
from quorate.simulator.controllers.adoption import claim_objects
from quorate.simulator.controllers.pod_control import create_pod, delete_pod, pod_metadata
from quorate.simulator.controllers.replicaset import ranking, status
from quorate.simulator.controllers.replicaset.snapshot import PODS, Snapshot, is_active
from quorate.simulator.runtime.plan import Batch, Create, Plan

BURST = 500
"""Maximum number of pods that one sync creates or deletes (BurstReplicas)."""


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    replica_set = snapshot.replica_set
    terminating = is_terminating(replica_set)
    selector = snapshot.workload.selector(replica_set)
    claims, owned = claim_objects(replica_set, PODS, snapshot.pods, selector)
    if claims:
        # Finished and terminating pods that no longer match are not released.
        pods = [pod for pod in snapshot.pods if is_active(pod) or selector.matches(pod["metadata"].get("labels"))]
        claims, _ = claim_objects(replica_set, PODS, pods, selector)
    if claims:
        return Plan(tuple(claims), status_on_error="none")
    unfinished = [pod for pod in owned if not is_finished(pod)]
    active = [pod for pod in unfinished if not is_terminating(pod)]
    terminating_pods = len(unfinished) - len(active)
    batches = () if terminating else _manage_replicas(snapshot, active, now)
    status_update = status.write(
        snapshot.workload,
        replica_set,
        status.status_of(snapshot.workload, replica_set, active, terminating_pods, False, now),
    )
    requeue_at = next_available(active, replica_set["spec"].get("minReadySeconds") or 0, now)
    if not batches:
        return Plan((), status_update, requeue_at)
    failed_update = status.write(
        snapshot.workload,
        replica_set,
        status.status_of(snapshot.workload, replica_set, active, terminating_pods, True, now),
    )
    return Plan((), status_update, requeue_at, batches=batches, status_on_error=failed_update or "none")


def _manage_replicas(snapshot: Snapshot, active: Sequence[Obj], now: Instant) -> tuple[Batch, ...]:
    """Delete surplus pods all at once, or create missing ones with a slow start."""
    replica_set = snapshot.replica_set
    surplus = len(active) - replica_set["spec"].get("replicas", 1)
    if surplus > 0:
        surplus_pods = ranking.pods_to_delete(active, snapshot.siblings, min(surplus, BURST), now)
        return (tuple((delete_pod(replica_set, pod["metadata"]["name"]),) for pod in surplus_pods),)
    if surplus < 0:
        return slowstart.batches([(_create(replica_set),)] * min(-surplus, BURST))
    return ()


def _create(replica_set: Obj) -> Create:
    template = replica_set["spec"]["template"]
    return create_pod(replica_set, pod_metadata(replica_set, template, {}), template["spec"])
