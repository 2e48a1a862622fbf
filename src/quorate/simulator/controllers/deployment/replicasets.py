"""Find or build the ReplicaSet of a Deployment's current template.

(Kubernetes: pkg/controller/deployment/sync.go and util/deployment_util.go.)
"""

from collections.abc import Iterable, Sequence
from functools import lru_cache
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.objects import (
    annotations_of,
    controller_reference,
    created_at,
    field_at,
    find_condition,
    metadata_of,
    name_of,
    new_condition,
    non_empty,
    status_of,
    without,
)
from quorate.kube.quantity import scaled_value
from quorate.kube.times import time_text
from quorate.simulator.controllers.history import template_hash

# Annotations of a Deployment's ReplicaSets: revision, revision history, replicas, and the Deployment's own.
#
# (Kubernetes: pkg/controller/deployment/util/deployment_util.go.)

REVISION = "deployment.kubernetes.io/revision"
HISTORY = "deployment.kubernetes.io/revision-history"
DESIRED = "deployment.kubernetes.io/desired-replicas"
MAX_REPLICAS = "deployment.kubernetes.io/max-replicas"
_NOT_COPIED = frozenset(
    {
        "kubectl.kubernetes.io/last-applied-configuration",
        REVISION,
        HISTORY,
        DESIRED,
        MAX_REPLICAS,
        "deprecated.deployment.rollback.to",
    }
)
_MAX_HISTORY_LENGTH = 2000
"""In characters."""

Annotations = dict[str, str]


@lru_cache(maxsize=1024)
def _number(text: str | None) -> int | None:
    """Parse a number as Go's ParseInt does; None if it is invalid."""
    try:
        return int(text) if text and text.isascii() and "_" not in text and text == text.strip() else None
    except ValueError:
        return None


def revision_of(replica_set: Obj) -> int | None:
    return _number(annotations_of(replica_set).get(REVISION))


def desired_replicas_of(replica_set: Obj) -> int | None:
    """Return the Deployment's replicas when this ReplicaSet was last scaled."""
    return _number(annotations_of(replica_set).get(DESIRED))


def max_replicas_of(replica_set: Obj) -> int | None:
    """Return the Deployment's replicas plus maxSurge when this ReplicaSet was last scaled."""
    return _number(annotations_of(replica_set).get(MAX_REPLICAS))


def max_revision(replica_sets: Sequence[Obj]) -> int:
    """Return the highest revision of these ReplicaSets; 0 for none."""
    return max((revision_of(replica_set) or 0 for replica_set in replica_sets), default=0)


def replicas_annotations(desired: int, max_replicas: int) -> Annotations:
    return {DESIRED: str(desired), MAX_REPLICAS: str(max_replicas)}


def new_replica_set_annotations(deployment: Obj, existing: Annotations, revision: int) -> Annotations:
    """Return the new ReplicaSet's annotations: its own, the Deployment's, and `revision` if it is higher than before.

    After a rollback to an existing ReplicaSet its old revision is appended to its revision history.
    """
    out = {**existing, **{k: v for k, v in annotations_of(deployment).items() if k not in _NOT_COPIED}}
    text = existing.get(REVISION)
    old_revision = _number(text) if text else 0
    if old_revision is None or old_revision >= revision:
        return out
    out[REVISION] = str(revision)
    if text is not None:
        history = _append_revision(existing.get(HISTORY, ""), text)
        if history is not None:
            out[HISTORY] = history
    return out


def _append_revision(history: str, revision: str) -> str | None:
    """Append a revision and drop the oldest ones if the history gets too long; None if the revision alone is too long."""
    kept = history.split(",")
    if not kept[0]:
        return revision
    length = len(history) + len(revision) + 1
    while length > _MAX_HISTORY_LENGTH and kept:
        length -= len(kept.pop(0)) + 1
    return ",".join([*kept, revision]) if length <= _MAX_HISTORY_LENGTH else None


# Replica counts of a Deployment and its ReplicaSets (Kubernetes: pkg/controller/deployment/util/deployment_util.go).


def replicas_of(workload: Obj) -> int:
    """spec.replicas of a Deployment or ReplicaSet."""
    return int(workload["spec"].get("replicas", 1))


def available_replicas_of(replica_set: Obj) -> int:
    return int(status_of(replica_set).get("availableReplicas", 0))


def is_rolling(deployment: Obj) -> bool:
    return bool((deployment["spec"].get("strategy") or {}).get("type", "RollingUpdate") == "RollingUpdate")


def max_surge(deployment: Obj) -> int:
    """Number of pods that an update may run beyond spec.replicas; percentages are rounded up."""
    if not is_rolling(deployment):
        return 0
    return scaled_value(
        field_at(deployment, "spec", "strategy", "rollingUpdate").get("maxSurge") or 0,
        replicas_of(deployment),
        round_up=True,
    )


def max_unavailable(deployment: Obj) -> int:
    """Number of pods that may be unavailable in an update; percentages are rounded down. 1 if this and maxSurge are 0."""
    desired = replicas_of(deployment)
    if not is_rolling(deployment) or desired == 0:
        return 0
    unavailable = scaled_value(
        field_at(deployment, "spec", "strategy", "rollingUpdate").get("maxUnavailable") or 0, desired, round_up=False
    )
    if unavailable == 0 and max_surge(deployment) == 0:
        unavailable = 1
    return min(unavailable, desired)


def total_replicas(replica_sets: Sequence[Obj]) -> int:
    return sum(replicas_of(replica_set) for replica_set in replica_sets)


def new_replicas(deployment: Obj, replica_sets: Sequence[Obj], new: Obj) -> int:
    """Return the replicas that the new ReplicaSet may have (NewRSNewReplicas). `replica_sets` includes it."""
    desired, size = replicas_of(deployment), replicas_of(new)
    if not is_rolling(deployment):
        return desired
    room = desired + max_surge(deployment) - total_replicas(replica_sets)
    return size if room <= 0 else size + min(room, desired - size)


def proportion(deployment: Obj, replica_set: Obj, to_add: int, added_so_far: int) -> int:
    """Return a ReplicaSet's share of `to_add` replicas (negative: to remove), of which `added_so_far` are distributed."""
    if replicas_of(replica_set) == 0 or to_add in (0, added_so_far):
        return 0
    share, allowed = _fraction(deployment, replica_set), to_add - added_so_far
    return min(share, allowed) if to_add > 0 else max(share, allowed)


def _fraction(deployment: Obj, replica_set: Obj) -> int:
    """Return the change that keeps the ReplicaSet's proportion of the Deployment, rounded half away from zero."""
    size = replicas_of(replica_set)
    if replicas_of(deployment) == 0:
        return -size
    old_max = max_replicas_of(replica_set) or status_of(deployment).get("replicas", 0)
    if old_max == 0:
        return 0
    target = size * (replicas_of(deployment) + max_surge(deployment)) / old_max
    return int(target + 0.5) - size


HASH_LABEL = "pod-template-hash"


def oldest_first(replica_sets: Iterable[Obj]) -> list[Obj]:
    return sorted(replica_sets, key=lambda replica_set: (created_at(replica_set), name_of(replica_set)))


def equal_ignoring_hash(left: Obj, right: Obj) -> bool:
    """Whether two pod templates are equal, ignoring the pod-template-hash label."""
    if left.get("spec") != right.get("spec"):
        return False
    return _without_hash(metadata_of(left)) == _without_hash(metadata_of(right))


def _without_hash(meta: Obj) -> Obj:
    """Return a template's metadata without the hash label and without empty fields."""
    others = {k: v for k, v in meta.items() if k not in ("labels", "creationTimestamp") and v not in (None, {}, [])}
    return {"labels": without(meta.get("labels") or {}, HASH_LABEL), **others}


def find_new_replica_set(deployment: Obj, replica_sets: Iterable[Obj]) -> Obj | None:
    """Return the oldest ReplicaSet with the Deployment's template."""
    template = deployment["spec"]["template"]
    for replica_set in oldest_first(replica_sets):
        if equal_ignoring_hash(template, replica_set["spec"]["template"]):
            return replica_set
    return None


def new_replica_set_name(deployment: Obj) -> tuple[str, str]:
    """Return (name, hash) of the ReplicaSet for the Deployment's template."""
    collisions = status_of(deployment).get("collisionCount")
    pod_template_hash = template_hash(deployment["spec"]["template"], collisions)
    return f"{name_of(deployment)}-{pod_template_hash}", pod_template_hash


def new_replica_set(deployment: Obj, old: Sequence[Obj]) -> Obj:
    """Return the ReplicaSet for the Deployment's template, with as many replicas as the strategy allows."""
    spec, meta = deployment["spec"], deployment["metadata"]
    name, pod_template_hash = new_replica_set_name(deployment)
    template = spec["template"]
    template_meta = metadata_of(template)
    labels = {**(template_meta.get("labels") or {}), HASH_LABEL: pod_template_hash}
    selector = spec["selector"]
    body = {
        "replicas": 0,
        "selector": {**selector, "matchLabels": {**(selector.get("matchLabels") or {}), HASH_LABEL: pod_template_hash}},
        "template": {**template, "metadata": {**template_meta, "labels": labels}},
    }
    body |= non_empty(minReadySeconds=spec.get("minReadySeconds"))
    replica_set: Obj = {
        "apiVersion": "apps/v1",
        "kind": "ReplicaSet",
        "metadata": {
            "name": name,
            "namespace": meta["namespace"],
            "labels": labels,
            "annotations": {
                **new_replica_set_annotations(deployment, {}, max_revision(old) + 1),
                **replicas_annotations(replicas_of(deployment), replicas_of(deployment) + max_surge(deployment)),
            },
            "ownerReferences": [controller_reference(deployment)],
        },
        "spec": body,
    }
    return {**replica_set, "spec": {**body, "replicas": new_replicas(deployment, [*old, replica_set], replica_set)}}


def active(replica_sets: Iterable[Obj | None]) -> list[Obj]:
    return [replica_set for replica_set in replica_sets if replica_set is not None and replicas_of(replica_set) > 0]


def find_active_or_latest(new: Obj | None, old: Sequence[Obj]) -> Obj | None:
    """Return the only active ReplicaSet, or the newest if none is active; None if several are active or none exists."""
    active_sets = active([*old, new])
    if len(active_sets) == 1:
        return active_sets[0]
    if active_sets:
        return None
    return new if new is not None else (oldest_first(old)[-1] if old else None)


def is_saturated(deployment: Obj, new: Obj | None) -> bool:
    """Whether the new ReplicaSet has all replicas of the Deployment, and all are available."""
    return new is not None and replicas_of(new) == replicas_of(deployment) == desired_replicas_of(
        new
    ) == available_replicas_of(new)


# A Deployment's conditions. The one that changed last is at the end.
#
# (Kubernetes: pkg/controller/deployment/util/deployment_util.go.)

PROGRESSING, AVAILABLE, FAILURE = "Progressing", "Available", "ReplicaFailure"
NO_DEADLINE = 2**31 - 1


class Condition(NamedTuple):
    """A condition without its timestamps."""

    type: str
    status: str
    reason: str
    message: str


def remove_condition(conditions: Sequence[Obj], type: str) -> list[Obj]:
    return [c for c in conditions if c["type"] != type]


def set_condition(conditions: Sequence[Obj], new: Condition, now: Instant) -> list[Obj]:
    """Set a condition. One with the same status and reason stays unchanged, including its message and timestamps."""
    old = find_condition(conditions, new.type)
    if old is not None and (old["status"], old.get("reason")) == (new.status, new.reason):
        return list(conditions)
    return replace_condition(conditions, old, new, now)


def replace_condition(conditions: Sequence[Obj], old: Obj | None, new: Condition, now: Instant) -> list[Obj]:
    """Put a condition at the end, with the transition time of the old one if the status is the same."""
    fields = {"lastUpdateTime": time_text(now), "reason": new.reason, "message": new.message}
    return [*remove_condition(conditions, new.type), new_condition(new.type, new.status, now, old, **fields)]


def has_progress_deadline(deployment: Obj) -> bool:
    """Whether progressDeadlineSeconds is set; its largest value disables the deadline."""
    return bool(deployment["spec"].get("progressDeadlineSeconds", NO_DEADLINE) != NO_DEADLINE)
