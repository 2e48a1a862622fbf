"""The replicas of a pod's owner, to which a budget's percentages refer (Kubernetes: disruption's pod finders)."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.kube.owners import controller_of
from quorate.kube.ports import Reader
from quorate.simulator.controllers.resources import Resource, resource_of

Scale = tuple[str, int]
"""(uid of the workload, its replicas)."""


class UnknownScaleError(Exception):
    """The replicas of an owner cannot be determined."""


def expected_pods(reader: Reader, pods: Iterable[Obj]) -> tuple[int, bool]:
    """Return (replicas of all owners of the pods, whether a pod has no owner). Raises UnknownScaleError."""
    by_owner: dict[str, int] = {}
    unmanaged, last_ref = False, None
    for pod in pods:
        ref = controller_of(pod)
        if ref is None:
            unmanaged = True
        elif ref is not last_ref and ref["uid"] not in by_owner:
            last_ref = ref  # The pods of a ReplicaSet share it, but count under the uid of its Deployment.
            scale = scale_of(reader, ref, pod["metadata"]["namespace"])
            if scale is None:
                raise UnknownScaleError(f'found no controllers for pod "{pod["metadata"]["name"]}"')
            by_owner[scale[0]] = scale[1]
    return sum(by_owner.values()), unmanaged


def scale_of(reader: Reader, ref: Obj, namespace: str) -> Scale | None:
    """Return the scale of a controller reference; for a Deployment's ReplicaSet the Deployment's. Raises UnknownScaleError."""
    resource = resource_of(reader, ref["apiVersion"], ref["kind"])
    if resource is None:
        raise UnknownScaleError(f'no matches for kind "{ref["kind"]}" in version "{ref["apiVersion"]}"')
    owner = reader.get(resource.name, namespace if resource.namespaced else "", ref["name"])
    if owner is not None and owner["metadata"]["uid"] == ref["uid"] and resource.name == "replicasets.apps":
        deployment_ref = controller_of(owner)
        if deployment_ref is not None and deployment_ref["kind"] == "Deployment":
            deployment = reader.get("deployments.apps", namespace, deployment_ref["name"])
            if deployment is not None and deployment["metadata"]["uid"] == deployment_ref["uid"]:
                return deployment_ref["uid"], _replicas(deployment, ("spec", "replicas"))
    if not resource.replicas:
        raise UnknownScaleError(f"{resource.name} does not implement the scale subresource")
    return _verified_scale(owner, ref, resource)


def _verified_scale(owner: Obj | None, ref: Obj, resource: Resource) -> Scale | None:
    if owner is None or owner["metadata"]["uid"] != ref["uid"]:
        return None
    return ref["uid"], _replicas(owner, resource.replicas)


def _replicas(owner: Obj, path: tuple[str, ...]) -> int:
    value: object = owner
    for key in path:
        value = value.get(key) if isinstance(value, dict) else None
    return (
        value
        if isinstance(value, int)
        else (1 if path == ("spec", "replicas") and "apps/" in owner["apiVersion"] else 0)
    )
