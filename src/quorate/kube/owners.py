"""Owner references, as garbage collection and adoption use them."""

from functools import lru_cache

from quorate.kube import Obj


def controller_of(obj: Obj) -> Obj | None:
    """The ownerReference whose `controller` is true; None for an orphan."""
    for ref in obj["metadata"].get("ownerReferences") or ():
        if ref.get("controller"):
            return ref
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
    """Return the label that tells of which revision of its controller a pod is."""
    return "pod-template-hash" if kind in ("Deployment", "ReplicaSet") else "controller-revision-hash"
