"""What all API objects have: metadata, owner references, conditions. A field that is missing or null reads as empty.

What is returned belongs to the object: do not change it.
"""

from collections.abc import Mapping, Sequence
from functools import lru_cache
from typing import Any, cast

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.times import time_text

# Read the fields that all API objects have. A field that is missing or null reads as empty.
#
# What is returned belongs to the object: do not change it.


def name_of(obj: Obj) -> str:
    name: str = obj["metadata"]["name"]
    return name


def namespace_of(obj: Obj) -> str:
    """Return the namespace; "" for an object that has none."""
    return obj["metadata"].get("namespace") or ""


def key_of(obj: Obj) -> tuple[str, str]:
    """(namespace, name); the namespace of a cluster-scoped object is ""."""
    meta = obj["metadata"]
    return meta.get("namespace") or "", meta["name"]


def key_text(obj: Obj) -> str:
    """Return "namespace/name"."""
    return f"{namespace_of(obj)}/{name_of(obj)}"


def created_at(obj: Obj) -> str:
    """Return creationTimestamp; such texts sort like their times."""
    return obj["metadata"].get("creationTimestamp") or ""


def generation_of(obj: Obj) -> int:
    return obj["metadata"].get("generation") or 0


def uid_of(obj: Obj) -> str:
    uid: str = obj["metadata"]["uid"]
    return uid


def metadata_of(obj: Obj) -> Obj:
    """Return the metadata, which a template may lack."""
    return obj.get("metadata") or {}


def labels_of(obj: Obj) -> dict[str, str]:
    """Return the labels of an object or of a template."""
    return (obj.get("metadata") or {}).get("labels") or {}


def annotations_of(obj: Obj) -> dict[str, str]:
    """Return the annotations of an object or of a template."""
    return (obj.get("metadata") or {}).get("annotations") or {}


def finalizers_of(obj: Obj) -> list[str]:
    return obj["metadata"].get("finalizers") or []


def owners_of(obj: Obj) -> list[Obj]:
    """Return the owner references."""
    return obj["metadata"].get("ownerReferences") or []


def is_terminating(obj: Obj) -> bool:
    """Return whether the object has been deleted, and waits for its finalizers or its grace period."""
    return bool(obj["metadata"].get("deletionTimestamp"))


def spec_of(obj: Obj) -> Obj:
    return obj.get("spec") or {}


def status_of(obj: Obj) -> Obj:
    return obj.get("status") or {}


def conditions_of(obj: Obj) -> list[Obj]:
    return status_of(obj).get("conditions") or []


def condition_of(obj: Obj, type: str) -> Obj | None:
    """Return the condition of this type in the object's status."""
    for condition in status_of(obj).get("conditions") or ():
        if condition.get("type") == type:
            return cast(Obj, condition)
    return None


def has_condition(obj: Obj, type: str, status: str = "True") -> bool:
    condition = condition_of(obj, type)
    return condition is not None and condition.get("status") == status


def field_at(obj: Obj | None, *path: str) -> Obj:
    """Return the mapping at a path, e.g. `field_at(pod, "spec", "affinity")`; {} if a part of the path is missing."""
    for key in path:
        obj = obj.get(key) if obj else None
    return obj or {}


def without(mapping: Mapping[str, Any], *keys: str) -> Obj:
    return {key: value for key, value in mapping.items() if key not in keys}


def non_null(mapping: Mapping[str, Any]) -> Obj:
    return {key: value for key, value in mapping.items() if value is not None}


def non_empty(**fields: Any) -> Obj:
    """Return the fields that Go's `omitempty` writes."""
    return {name: value for name, value in fields.items() if value}


def with_metadata(obj: Obj, **fields: Any) -> Obj:
    return {**obj, "metadata": {**obj["metadata"], **fields}}


def unconditional(obj: Obj) -> Obj:
    """Return the object without its resourceVersion, for an update that follows another one."""
    return {**obj, "metadata": without(obj["metadata"], "resourceVersion")}


def reference_to(obj: Obj, api_version: str, kind: str) -> Obj:
    """Return the ObjectReference to an object in a namespace."""
    meta = obj["metadata"]
    identity = {"kind": kind, "namespace": meta["namespace"], "name": meta["name"], "uid": meta["uid"]}
    return {**identity, "apiVersion": api_version, "resourceVersion": meta["resourceVersion"]}


def with_spec(obj: Obj, **fields: Any) -> Obj:
    """Return a copy of an object or of a template with these fields in its spec."""
    return {**obj, "spec": {**obj["spec"], **fields}}


# Owner references, as garbage collection and adoption use them.


def controller_of(obj: Obj) -> Obj | None:
    """The ownerReference whose `controller` is true; None for an orphan."""
    for ref in obj["metadata"].get("ownerReferences") or ():
        if ref.get("controller"):
            return cast(Obj, ref)
    return None


def is_controlled_by(obj: Obj, owner: Obj) -> bool:
    ref = controller_of(obj)
    return ref is not None and ref["uid"] == owner["metadata"]["uid"]


def controller_reference(owner: Obj) -> Obj:
    """The ownerReference that a controller sets on objects that it creates or adopts."""
    return controller_references(owner)[0]


def controller_references(owner: Obj) -> list[Obj]:
    """The ownerReferences of an object that a controller creates. Its objects share the list: never change it."""
    meta = owner["metadata"]
    return _references(owner["apiVersion"], owner["kind"], meta["name"], meta["uid"])


@lru_cache(maxsize=4096)
def _references(api_version: str, kind: str, name: str, uid: str) -> list[Obj]:
    return [
        {
            "apiVersion": api_version,
            "kind": kind,
            "name": name,
            "uid": uid,
            "controller": True,
            "blockOwnerDeletion": True,
        }
    ]


WORKLOADS = {
    "StatefulSet": "statefulsets.apps",
    "Deployment": "deployments.apps",
    "DaemonSet": "daemonsets.apps",
    "ReplicaSet": "replicasets.apps",
    "Job": "jobs.batch",
    "ReplicationController": "replicationcontrollers",
}
"""The kinds that control pods, with their resources."""


def hash_label(kind: str) -> str:
    """Return the label that holds a pod's controller revision."""
    return "pod-template-hash" if kind in ("Deployment", "ReplicaSet") else "controller-revision-hash"


# Conditions of an object's status. Their lastTransitionTime changes only with their status.


def find_condition(conditions: Sequence[Obj], type: str) -> Obj | None:
    for condition in conditions:
        if condition["type"] == type:
            return condition
    return None


def new_condition(type: str, status: str, now: Instant, old: Obj | None = None, /, **fields: Any) -> Obj:
    """Return a condition with these fields, e.g. `reason` and `message`, in place of the `old` one."""
    same = old is not None and old["status"] == status
    changed_at = (old.get("lastTransitionTime") if old is not None and same else None) or time_text(now)
    return {"type": type, "status": status, "lastTransitionTime": changed_at, **fields}


def set_condition(conditions: Sequence[Obj], type: str, status: str, now: Instant, /, **fields: Any) -> list[Obj]:
    """Return the conditions with a new one in the place of its type, else at the end (meta.SetStatusCondition)."""
    old = find_condition(conditions, type)
    new = new_condition(type, status, now, old, **fields)
    return [*conditions, new] if old is None else [new if condition is old else condition for condition in conditions]


def updated_pod_condition(pod: Obj, type: str, status: str, reason: str, message: str, now: Instant) -> Obj | None:
    """Return a pod's new condition; None if the pod has it already (podutil.UpdatePodCondition)."""
    old = find_condition((pod.get("status") or {}).get("conditions") or (), type)
    new = new_condition(type, status, now, old, reason=reason, message=message)
    if pod["metadata"].get("generation"):
        new["observedGeneration"] = pod["metadata"]["generation"]
    fields = ("status", "reason", "message", "observedGeneration")
    return None if old is not None and all(old.get(field) == new.get(field) for field in fields) else new


def label_of(obj: Obj) -> str:
    """Return its key: "StatefulSet/db"."""
    return f"{obj['kind']}/{name_of(obj)}"


def containers_in(pod_spec: Obj) -> Sequence[Obj]:
    """Return the containers, without the init containers."""
    return pod_spec.get("containers") or ()


def all_containers_in(pod_spec: Obj) -> Sequence[Obj]:
    """Return the init containers, and then the others."""
    return (*(pod_spec.get("initContainers") or ()), *containers_in(pod_spec))


def command_words(container: Obj) -> Sequence[str]:
    """Return its command, followed by its args."""
    return (*(container.get("command") or ()), *(container.get("args") or ()))


def resources_of(container: Obj, field: str) -> Obj:
    """Return its "requests" or its "limits", by resource."""
    return (container.get("resources") or {}).get(field) or {}
