"""Find or build the ReplicaSet of a Deployment's current template.

(Kubernetes: pkg/controller/deployment/sync.go and util/deployment_util.go.)
"""

from collections.abc import Iterable, Sequence

from quorate.kube import Obj
from quorate.kube.owners import controller_reference
from quorate.simulator.controllers.deployment import annotations
from quorate.simulator.controllers.deployment.amounts import max_surge, new_replicas, replicas_of
from quorate.simulator.controllers.hashing import template_hash

HASH_LABEL = "pod-template-hash"


def oldest_first(replica_sets: Iterable[Obj]) -> list[Obj]:
    return sorted(replica_sets, key=_age)


def _age(replica_set: Obj) -> tuple[str, str]:
    meta = replica_set["metadata"]
    return meta.get("creationTimestamp") or "", meta["name"]


def equal_ignoring_hash(left: Obj, right: Obj) -> bool:
    """Whether two pod templates are equal, ignoring the pod-template-hash label."""
    if left.get("spec") != right.get("spec"):
        return False
    return _without_hash(left.get("metadata") or {}) == _without_hash(right.get("metadata") or {})


def _without_hash(meta: Obj) -> Obj:
    """Return a template's metadata without the hash label and without empty fields."""
    labels = dict(meta.get("labels") or ())
    labels.pop(HASH_LABEL, None)
    compared = {"labels": labels}
    for field, value in meta.items():
        if field not in ("labels", "creationTimestamp") and value not in (None, {}, []):
            compared[field] = value
    return compared


def find_new_replica_set(deployment: Obj, replica_sets: Iterable[Obj]) -> Obj | None:
    """Return the oldest ReplicaSet with the Deployment's template."""
    template = deployment["spec"]["template"]
    for replica_set in oldest_first(replica_sets):
        if equal_ignoring_hash(template, replica_set["spec"]["template"]):
            return replica_set
    return None


def new_replica_set_name(deployment: Obj) -> tuple[str, str]:
    """Return (name, hash) of the ReplicaSet for the Deployment's template."""
    collisions = (deployment.get("status") or {}).get("collisionCount")
    pod_template_hash = template_hash(deployment["spec"]["template"], collisions)
    return f"{deployment['metadata']['name']}-{pod_template_hash}", pod_template_hash


def new_replica_set(deployment: Obj, old: Sequence[Obj]) -> Obj:
    """Return the ReplicaSet for the Deployment's template, with as many replicas as the strategy allows."""
    spec, meta = deployment["spec"], deployment["metadata"]
    name, pod_template_hash = new_replica_set_name(deployment)
    template = spec["template"]
    template_meta = template.get("metadata") or {}
    labels = {**(template_meta.get("labels") or {}), HASH_LABEL: pod_template_hash}
    selector = spec["selector"]
    body = {
        "replicas": 0,
        "selector": {**selector, "matchLabels": {**(selector.get("matchLabels") or {}), HASH_LABEL: pod_template_hash}},
        "template": {**template, "metadata": {**template_meta, "labels": labels}},
    }
    if spec.get("minReadySeconds"):
        body["minReadySeconds"] = spec["minReadySeconds"]
    replica_set: Obj = {
        "apiVersion": "apps/v1",
        "kind": "ReplicaSet",
        "metadata": {
            "name": name,
            "namespace": meta["namespace"],
            "labels": labels,
            "annotations": {
                **annotations.new_replica_set_annotations(deployment, {}, annotations.max_revision(old) + 1),
                **annotations.replicas_annotations(
                    replicas_of(deployment), replicas_of(deployment) + max_surge(deployment)
                ),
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
    if new is None:
        return False
    desired = replicas_of(deployment)
    available = (new.get("status") or {}).get("availableReplicas", 0)
    return replicas_of(new) == desired == annotations.desired_replicas_of(new) == available
