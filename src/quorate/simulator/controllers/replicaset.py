"""The controller of ReplicaSets and of ReplicationControllers (Kubernetes: pkg/controller/replicaset, replication)."""

from collections import Counter
from collections.abc import Iterable, Sequence
from functools import cmp_to_key, partial
from typing import Any, NamedTuple

from quorate.kube import Obj, selectors
from quorate.kube.clock import Instant
from quorate.kube.objects import (
    annotations_of,
    condition_of,
    conditions_of,
    controller_of,
    generation_of,
    is_terminating,
    key_of,
    labels_of,
    name_of,
    namespace_of,
    new_condition,
    non_empty,
    uid_of,
)
from quorate.kube.pod import (
    container_statuses,
    is_active,
    is_available,
    is_finished,
    is_ready,
    next_available,
    node_of,
    phase,
    sidecar_statuses,
)
from quorate.kube.ports import Reader
from quorate.kube.selectors import Selector
from quorate.kube.times import parse_time
from quorate.simulator.controllers import pod_control as slowstart
from quorate.simulator.controllers.adoption import (
    ORPHAN_PODS,
    claim_objects,
    index_value,
    orphan_labels,
    orphan_pods,
    owner_keys,
)
from quorate.simulator.controllers.pod_control import create_pod, delete_pod, most_restarts, pod_metadata
from quorate.simulator.runtime.controller import (
    Batch,
    Controller,
    Create,
    Index,
    Key,
    Plan,
    Update,
    Watch,
    own_key,
    update_status,
)

# The ReplicaSet controller (Kubernetes: pkg/controller/replicaset).

# The order in which surplus pods are deleted (Kubernetes: ActivePodsWithRanks in controller_utils.go).
#
# First unscheduled pods, then not running, unready, with low pod-deletion-cost, with many siblings on the node, recently
# ready, often restarted, young. Times are compared by their logarithm, so that small differences between old pods do not
# matter; equal ones are ordered by uid.

DELETION_COST = "controller.kubernetes.io/pod-deletion-cost"
_PHASES = {"Pending": 0, "Unknown": 1, "Running": 2}
_INT32 = 2**31


class RankedPod(NamedTuple):
    """A pod with all that is compared. `restarts`: of its containers, and of its sidecars."""

    pod: Obj
    rank: tuple[bool, int, bool, int, int]
    ready_since: Instant | None
    restarts: tuple[int, int]
    created_at: Instant | None


def pods_to_delete(active: Sequence[Obj], siblings: Iterable[Obj], surplus: int, now: Instant) -> list[Obj]:
    """Return the `surplus` pods of `active` to delete. `siblings`: pods of all ReplicaSets of the same Deployment."""
    if surplus >= len(active):
        return list(active)
    pods_by_node = Counter(
        pod["spec"].get("nodeName", "") for pod in siblings if not is_finished(pod) and not is_terminating(pod)
    )
    pods = sorted((ranked(pods_by_node, pod) for pod in active), key=cmp_to_key(partial(compare, now)))
    return [found.pod for found in pods[:surplus]]


def ranked(pods_by_node: Counter[str], pod: Obj) -> RankedPod:
    restarts = most_restarts(container_statuses(pod)), most_restarts(sidecar_statuses(pod))
    return RankedPod(pod, _rank(pods_by_node, pod), _ready_since(pod), restarts, _created_at(pod))


def compare(now: Instant, left: RankedPod, right: RankedPod) -> int:
    """Compare function for sorting: negative if `left` is deleted before `right`."""
    if left.rank != right.rank:
        return -1 if left.rank < right.rank else 1
    if left.ready_since != right.ready_since:
        return _compare_age(left.ready_since, right.ready_since, now) or _by_uid(left.pod, right.pod)
    if left.restarts != right.restarts:
        return -1 if left.restarts > right.restarts else 1
    if left.created_at != right.created_at:
        return _compare_age(left.created_at, right.created_at, now) or _by_uid(left.pod, right.pod)
    return 0


def _rank(pods_by_node: Counter[str], pod: Obj) -> tuple[bool, int, bool, int, int]:
    node = node_of(pod)
    return (bool(node), _PHASES.get(phase(pod), 0), is_ready(pod), _deletion_cost(pod), -pods_by_node[node])


def _deletion_cost(pod: Obj) -> int:
    """Return the pod-deletion-cost; 0 unless it is an int32 without plus sign and leading zeroes."""
    text = annotations_of(pod).get(DELETION_COST, "0")
    digits = text.removeprefix("-")
    if not digits.isascii() or not digits.isdigit() or str(int(digits)) != digits or text == "-0":
        return 0
    return int(text) if -_INT32 <= int(text) < _INT32 else 0


def _ready_since(pod: Obj) -> Instant | None:
    ready = condition_of(pod, "Ready")
    if ready is None or ready["status"] != "True" or not ready.get("lastTransitionTime"):
        return None
    return parse_time(ready["lastTransitionTime"])


def _created_at(pod: Obj) -> Instant | None:
    text = pod["metadata"].get("creationTimestamp")
    return parse_time(text) if text else None


def _compare_age(one: Instant | None, other: Instant | None, now: Instant) -> int:
    """Compare ages by their base-2 logarithm: negative if `one` is younger. A missing time counts as youngest."""
    if one is None or other is None:
        return -1 if one is None else 1
    return _log2(now - one) - _log2(now - other)


def _log2(microseconds: int) -> int:
    """Kubernetes takes the logarithm of nanoseconds."""
    return (microseconds * 1000).bit_length() - 1 if microseconds > 0 else -1


def _by_uid(left: Obj, right: Obj) -> int:
    one, other = left["metadata"].get("uid", ""), right["metadata"].get("uid", "")
    return int((one > other) - (one < other))


# The differences between ReplicaSets and ReplicationControllers; both share one controller.


class WorkloadKind(NamedTuple):
    """`plain_selector`: spec.selector is a map of labels. `counts_terminating`: the status has terminatingReplicas."""

    resource: str
    kind: str
    plain_selector: bool
    counts_terminating: bool

    def selector(self, replica_set: Obj) -> Selector:
        spec = replica_set["spec"].get("selector")
        return selectors.of_labels(spec) if self.plain_selector else selectors.selector(spec)


REPLICA_SET = WorkloadKind("replicasets.apps", "ReplicaSet", plain_selector=False, counts_terminating=True)
REPLICATION_CONTROLLER = WorkloadKind(
    "replicationcontrollers", "ReplicationController", plain_selector=True, counts_terminating=False
)


# The snapshot of one ReplicaSet, its pods, and the pods of its siblings.

PODS = "pods"


class Snapshot(NamedTuple):
    """pods      owned ones, and active orphans that match
    siblings  pods of all ReplicaSets of the same Deployment; only if there may be surplus pods
    """

    workload: WorkloadKind
    replica_set: Obj
    pods: Sequence[Obj]
    siblings: Sequence[Obj] = ()


def take_snapshot(workload: WorkloadKind, reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    namespace, name = key
    replica_set = reader.get(workload.resource, namespace, name)
    if replica_set is None:
        return None
    owned = reader.indexed(PODS, "owner", uid_of(replica_set))
    surplus = len(owned) > replica_set["spec"].get("replicas", 1)
    orphans = [pod for pod in orphan_pods(reader, namespace, workload.selector(replica_set)) if not is_finished(pod)]
    siblings = _siblings(reader, workload, replica_set) if surplus else ()
    return Snapshot(workload, replica_set, [*owned, *orphans], siblings)


def _siblings(reader: Reader, workload: WorkloadKind, replica_set: Obj) -> list[Obj]:
    owner = controller_of(replica_set)
    if owner is None:
        return []
    replica_sets = reader.indexed(workload.resource, "owner", owner["uid"])
    return [pod for sibling in replica_sets for pod in reader.indexed(PODS, "owner", uid_of(sibling))]


# A ReplicaSet's status: counts of its active pods, and the ReplicaFailure condition.

FAILURE = "ReplicaFailure"
_COMPARED = ("replicas", "observedGeneration", "fullyLabeledReplicas", "readyReplicas", "availableReplicas")


def new_status(
    workload: WorkloadKind, replica_set: Obj, active: Sequence[Obj], terminating: int, failed: bool, now: Instant
) -> Obj:
    """Return the new status. Optional fields that are 0 are left out, as in Kubernetes.

    With `failed` it has a ReplicaFailure condition whose message "{error}" is replaced by the error of the request.
    """
    spec = replica_set["spec"]
    min_ready = spec.get("minReadySeconds") or 0
    template = labels_of(spec.get("template") or {})
    ready = [pod for pod in active if is_ready(pod)]
    status: Obj = {"replicas": len(active)} | non_empty(
        fullyLabeledReplicas=sum(template.items() <= labels_of(pod).items() for pod in active),
        readyReplicas=len(ready),
        availableReplicas=sum(not min_ready or is_available(pod, min_ready, now) for pod in ready),
    )
    if workload.counts_terminating:
        status["terminatingReplicas"] = terminating
    status["observedGeneration"] = generation_of(replica_set)
    old_conditions = conditions_of(replica_set)
    if not old_conditions and not failed:
        return status
    failure = condition_of(replica_set, FAILURE)
    others = [c for c in old_conditions if c["type"] != FAILURE]
    if failed and failure is None:
        reason = "FailedCreate" if len(active) < spec.get("replicas", 1) else "FailedDelete"
        failure = new_condition(FAILURE, "True", now, reason=reason, message="{error}")
    conditions = [*others, failure] if failed and failure is not None else others
    return {**status, "conditions": conditions} if conditions else status


def write(workload: WorkloadKind, replica_set: Obj, status: Obj) -> Update | None:
    """Return the status update; None if nothing changes."""
    old_status = replica_set.get("status") or {}
    changed = old_status.get("terminatingReplicas") != status.get("terminatingReplicas")
    changed = changed or (old_status.get("conditions") or []) != status.get("conditions", [])
    for field in _COMPARED:
        changed = changed or (old_status.get(field) or 0) != (status.get(field) or 0)
    return update_status(workload.resource, replica_set, status) if changed else None


# Sync one ReplicaSet (Kubernetes: pkg/controller/replicaset/replica_set.go).
#
# adopt and release pods -> create missing or delete surplus pods -> status

BURST = 500
"""Maximum number of pods that one sync creates or deletes (BurstReplicas)."""


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    replica_set = snapshot.replica_set
    terminating = is_terminating(replica_set)
    selector = snapshot.workload.selector(replica_set)
    claims, owned = claim_objects(replica_set, PODS, snapshot.pods, selector)
    if claims:
        # Finished and terminating pods that no longer match are not released.
        pods = [pod for pod in snapshot.pods if is_active(pod) or selector.matches(labels_of(pod))]
        claims, _ = claim_objects(replica_set, PODS, pods, selector)
    if claims:
        return Plan(tuple(claims), status_on_error="none")
    unfinished = [pod for pod in owned if not is_finished(pod)]
    active = [pod for pod in unfinished if not is_terminating(pod)]
    terminating_pods = len(unfinished) - len(active)
    batches = () if terminating else _manage_replicas(snapshot, active, now)
    status_update = write(
        snapshot.workload, replica_set, new_status(snapshot.workload, replica_set, active, terminating_pods, False, now)
    )
    requeue_at = next_available(active, replica_set["spec"].get("minReadySeconds") or 0, now)
    if not batches:
        return Plan((), status_update, requeue_at)
    failed_update = write(
        snapshot.workload, replica_set, new_status(snapshot.workload, replica_set, active, terminating_pods, True, now)
    )
    return Plan((), status_update, requeue_at, batches=batches, status_on_error=failed_update or "none")


def _manage_replicas(snapshot: Snapshot, active: Sequence[Obj], now: Instant) -> tuple[Batch, ...]:
    """Delete surplus pods all at once, or create missing ones with a slow start."""
    replica_set = snapshot.replica_set
    surplus = len(active) - replica_set["spec"].get("replicas", 1)
    if surplus > 0:
        surplus_pods = pods_to_delete(active, snapshot.siblings, min(surplus, BURST), now)
        return (tuple((delete_pod(replica_set, name_of(pod)),) for pod in surplus_pods),)
    if surplus < 0:
        return slowstart.batches([(_create(replica_set),)] * min(-surplus, BURST))
    return ()


def _create(replica_set: Obj) -> Create:
    template = replica_set["spec"]["template"]
    return create_pod(replica_set, pod_metadata(replica_set, template, {}), template["spec"])


# Watches of the ReplicaSet controller: ReplicaSets, their pods, and orphans that they may adopt.

BY_LABEL = "by-selected-label"


def _index_values(workload: WorkloadKind, replica_set: Obj) -> Iterable[str]:
    return (index_value(namespace_of(replica_set), workload.selector(replica_set)),)


def _selecting(workload: WorkloadKind, reader: Reader, pod: Obj) -> Iterable[Key]:
    labels = pod["metadata"].get("labels")
    for value in orphan_labels(pod):
        for replica_set in reader.indexed(workload.resource, BY_LABEL, value):
            if workload.selector(replica_set).matches(labels):
                yield key_of(replica_set)


def controller(name: str, workload: WorkloadKind) -> Controller:
    return Controller(
        name=name,
        watches=(
            Watch(workload.resource, own_key),
            Watch(PODS, owner_keys(workload.resource, workload.kind, partial(_selecting, workload))),
        ),
        take_snapshot=partial(take_snapshot, workload),
        decide=decide,
        indexes=(ORPHAN_PODS, Index(workload.resource, BY_LABEL, partial(_index_values, workload))),
    )


CONTROLLERS = (controller("replicaset-controller", REPLICA_SET),)


# The ReplicationController controller: the ReplicaSet controller for another kind (Kubernetes: pkg/controller/replication).

REPLICATION_CONTROLLERS = (controller("replication-controller", REPLICATION_CONTROLLER),)
