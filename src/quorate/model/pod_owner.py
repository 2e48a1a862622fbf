"""The workload that a pod belongs to, derived from the pod alone."""

from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.api_resources import by_kind
from quorate.kube.objects import controller_of, labels_of, name_of

POD_NAME = "statefulset.kubernetes.io/pod-name"
REPLICATED = ("Deployment", "ReplicaSet", "ReplicationController", "Job")
"""Kinds that replace a pod as soon as it terminates, by one with another name."""


@dataclass(frozen=True, slots=True)
class PodOwner:
    """A pod without a workload is its own owner, of the kind "Pod". `is_custom`: the owner is a custom resource."""

    kind: str
    name: str
    is_custom: bool = False


def owner_of(pod: Obj) -> PodOwner:
    """A custom kind with the name of a built-in one gets its group: StatefulSet.apps.kruise.io."""
    name, labels = name_of(pod), labels_of(pod)
    reference = controller_of(pod)
    if reference is None:
        # A resize leaves the pods of a StatefulSet without an owner for a moment.
        is_member = POD_NAME in labels and ordinal_of(name) is not None
        return PodOwner("StatefulSet", name.rpartition("-")[0]) if is_member else PodOwner("Pod", name)
    kind, api_version = reference["kind"], reference.get("apiVersion", "")
    if by_kind(api_version, kind) is None:
        if pod["spec"].get("restartPolicy") == "Never":  # a task, not a member
            return PodOwner("Pod", name)
        if kind in ("StatefulSet", *REPLICATED):
            kind = f"{kind}.{api_version.partition('/')[0]}"
        return PodOwner(kind, reference["name"], is_custom=True)
    suffix = f"-{labels.get('pod-template-hash')}"
    if kind == "ReplicaSet" and reference["name"].endswith(suffix):
        return PodOwner("Deployment", reference["name"].removesuffix(suffix))
    return PodOwner(kind, reference["name"])


def ordinal_of(pod: str) -> int | None:
    suffix = pod.rpartition("-")[2]
    return int(suffix) if suffix.isdecimal() and str(int(suffix)) == suffix else None


def workload_id(kind: str, namespace: str, name: str) -> str:
    """Return "prod/db" for a StatefulSet, else e.g. "prod/Deployment/wiki"."""
    return f"{namespace}/{name}" if kind == "StatefulSet" else f"{namespace}/{kind}/{name}"


def parts_of(id: str) -> tuple[str, str, str]:
    """Return (kind, namespace, name) of a `workload_id`."""
    namespace, *kind, name = id.split("/")
    return kind[0] if kind else "StatefulSet", namespace, name
