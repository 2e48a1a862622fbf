"""Stand-ins for the nodes, StorageClasses and PersistentVolumes that a user may not list, inferred from pods and PVCs.

They allow everything: a change must not fail in a copy because of an object that was made up.
"""

from collections.abc import Iterator, Sequence

from quorate.kube import Obj
from quorate.kube.claims import (
    CLAIMS,
    DEFAULT_CLASS,
    STORAGE_CLASSES,
    VOLUMES,
    requested_storage,
    storage_class_name,
    volume_name,
)
from quorate.kube.objects import all_containers_in, field_at, name_of, namespace_of, status_of, uid_of, without
from quorate.kube.pod import node_of
from quorate.model.evidence import FORBIDDEN, Evidence
from quorate.simulator.apiserver.admission import CREATE, PODS
from quorate.simulator.apiserver.admission.chain import Plugin
from quorate.simulator.nodes.csi.driver import DRIVER
from quorate.simulator.nodes.simulated.node import node

AMPLE = "1P"
"""The amount of each resource on a stand-in node."""


def is_forbidden(evidence: Evidence, resource: str) -> bool:
    """Whether the API server has refused to list the resource."""
    return evidence.why_unread(resource) == FORBIDDEN


def inferred_objects(evidence: Evidence, new: Sequence[Obj]) -> Iterator[tuple[str, Obj]]:
    """Yield (resource, object) for the lists that were forbidden. `new` are the StatefulSets that will be written."""
    workloads = [*evidence.list("statefulsets.apps"), *new]
    claims = evidence.list(CLAIMS)
    if is_forbidden(evidence, "nodes"):
        yield from (("nodes", obj) for obj in _nodes(evidence, workloads))
    if is_forbidden(evidence, STORAGE_CLASSES):
        templates = [template for obj in workloads for template in obj["spec"].get("volumeClaimTemplates") or ()]
        yield from ((STORAGE_CLASSES, obj) for obj in _storage_classes([*claims, *templates]))
    if is_forbidden(evidence, VOLUMES):
        yield from ((VOLUMES, _volume(claim)) for claim in claims if status_of(claim).get("phase") == "Bound")


def _nodes(evidence: Evidence, workloads: Sequence[Obj]) -> Iterator[Obj]:
    pods = [*evidence.list("pods"), *(workload["spec"]["template"] for workload in workloads)]
    resources = {"cpu", "memory", "ephemeral-storage", "pods"}
    for pod in pods:
        for container in all_containers_in(pod["spec"]):
            resources.update(field_at(container, "resources", "limits"))  # GPUs and huge pages must have a limit
    amounts = dict.fromkeys(sorted(resources), AMPLE)
    for name in sorted({node_of(pod) or "stand-in" for pod in pods}):
        made = node(name, now=evidence.now, kubernetes=evidence.kubernetes)
        yield {**made, "status": {**made["status"], "capacity": amounts, "allocatable": amounts}}


def _storage_classes(claims: Sequence[Obj]) -> Iterator[Obj]:
    names = list(dict.fromkeys(filter(None, map(storage_class_name, claims)))) or ["stand-in"]
    for name in names:
        yield {
            "metadata": {"name": name, "annotations": {DEFAULT_CLASS: "true" if name == names[0] else "false"}},
            "provisioner": DRIVER,
            "reclaimPolicy": "Delete",
            "volumeBindingMode": "WaitForFirstConsumer",
            "allowVolumeExpansion": True,
        }


def _volume(claim: Obj) -> Obj:
    reference = {"namespace": namespace_of(claim), "name": name_of(claim), "uid": uid_of(claim)}
    return {
        "metadata": {"name": volume_name(claim)},
        "spec": {
            "accessModes": claim["spec"]["accessModes"],
            "capacity": field_at(claim, "status", "capacity") or {"storage": requested_storage(claim)},
            "claimRef": {"apiVersion": "v1", "kind": "PersistentVolumeClaim", **reference},
            "csi": {"driver": DRIVER, "volumeHandle": volume_name(claim)},
            "persistentVolumeReclaimPolicy": "Delete",
            "storageClassName": storage_class_name(claim),
            "volumeMode": claim["spec"].get("volumeMode") or "Filesystem",
        },
        "status": {"phase": "Bound"},
    }


def without_placement(resource: str, obj: Obj) -> Obj:
    """Return an object without the rules that depend on the labels of nodes, which the stand-ins lack."""
    if resource == "pods":
        return {**obj, "spec": without(obj["spec"], "nodeSelector", "affinity", "topologySpreadConstraints")}
    if resource == VOLUMES and "nodeAffinity" in obj["spec"]:  # a local volume must have one
        any_node = {"matchExpressions": [{"key": "kubernetes.io/os", "operator": "Exists"}]}
        return {**obj, "spec": {**obj["spec"], "nodeAffinity": {"required": {"nodeSelectorTerms": [any_node]}}}}
    if resource == STORAGE_CLASSES:
        return without(obj, "allowedTopologies")
    return obj


IGNORE_PLACEMENT: Plugin = (
    "IgnorePlacement",
    PODS,
    CREATE,
    lambda attributes, _: attributes.obj and without_placement("pods", attributes.obj),
)
"""Changes each new pod at its admission, so that its template and its revision stay as they are."""
