"""Disks of the nodes: storage classes without a provisioner need PersistentVolumes that are there before the claims."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass

from quorate.drills.cluster_size import replicas_of
from quorate.kube import Obj
from quorate.kube.claims import NO_PROVISIONER, has_class, requested_storage, storage_class_name
from quorate.kube.names import HOSTNAME

EVERY_ZONE = "standard"
"""A storage class of the simulated cluster whose volumes are available in every zone."""
PODS_ON_A_NODE = 2
"""How many pods of a set find disks on one node."""


@dataclass(frozen=True, slots=True)
class Disk:
    """A disk that each node needs `count` times."""

    storage_class: str
    name: str
    size: str
    mode: str
    count: int

    def volumes(self, node: str, host: str) -> Iterator[Obj]:
        """Yield the PersistentVolumes of one node with this host name."""
        terms = [{"matchExpressions": [{"key": HOSTNAME, "operator": "In", "values": [host]}]}]
        for number in range(self.count):
            yield {
                "apiVersion": "v1",
                "kind": "PersistentVolume",
                "metadata": {"name": f"{node}-{self.storage_class}-{self.name}-{number}"},
                "spec": {
                    "capacity": {"storage": self.size},
                    "accessModes": ["ReadWriteOnce"],
                    "volumeMode": self.mode,
                    "persistentVolumeReclaimPolicy": "Retain",
                    "storageClassName": self.storage_class,
                    "local": {"path": f"/mnt/{self.name}-{number}"},
                    "nodeAffinity": {"required": {"nodeSelectorTerms": terms}},
                },
            }


def missing_disks(objects: Sequence[Obj]) -> tuple[Disk, ...]:
    """Return the disks for claims of classes without a provisioner, unless the manifests have enough volumes for them."""
    local = {o["metadata"].get("name") for o in objects if o.get("provisioner") == NO_PROVISIONER} - served_by_volumes(
        objects
    )
    return tuple(
        Disk(
            storage_class_name(claim),
            f"{owner}-{claim['metadata']['name']}",
            requested_storage(claim),
            claim["spec"].get("volumeMode") or "Filesystem",
            PODS_ON_A_NODE,
        )
        for owner, _, claim in _claims(objects)
        if storage_class_name(claim) in local
    )


def served_by_volumes(objects: Sequence[Obj]) -> set[str]:
    """Return the storage classes for whose claims the manifests have enough PersistentVolumes."""
    left: dict[str, int] = {}
    for obj in objects:
        if obj.get("kind") == "PersistentVolume":
            with suppress(KeyError, TypeError, AttributeError):
                left[storage_class_name(obj)] = left.get(storage_class_name(obj), 0) + 1
    for _, replicas, claim in _claims(objects):
        if storage_class_name(claim) in left:
            left[storage_class_name(claim)] -= replicas
    return {name for name, count in left.items() if name and count >= 0}


def is_volume_without_class(obj: Obj) -> bool:
    """Whether it is a PersistentVolume to which a claim with storageClassName "" can be bound."""
    return obj.get("kind") == "PersistentVolume" and isinstance(obj.get("spec"), dict) and not storage_class_name(obj)


def with_class_for_all_claims(obj: Obj) -> Obj:
    """Return a claim or StatefulSet whose claims with storageClassName "" have a class with volumes for every zone."""
    with suppress(KeyError, TypeError, AttributeError):  # the API server reports invalid manifests
        if obj["kind"] == "PersistentVolumeClaim" and _needs_class(obj):
            return _with_class(obj)
        claims = obj["spec"].get("volumeClaimTemplates") if obj["kind"] == "StatefulSet" else ()
        if any(map(_needs_class, claims or ())):
            changed = [_with_class(c) if _needs_class(c) else c for c in claims]
            return {**obj, "spec": {**obj["spec"], "volumeClaimTemplates": changed}}
    return obj


def _needs_class(claim: Obj) -> bool:
    return has_class(claim) and not storage_class_name(claim) and not claim["spec"].get("volumeName")


def _with_class(claim: Obj) -> Obj:
    spec = {k: v for k, v in claim["spec"].items() if k != "selector"}
    return {**claim, "spec": {**spec, "storageClassName": EVERY_ZONE}}


def _claims(objects: Sequence[Obj]) -> Iterator[tuple[str, int, Obj]]:
    """Yield (owner, how many, claim or its template)."""
    for obj in objects:
        with suppress(KeyError, TypeError, AttributeError):  # the API server reports invalid manifests
            owner, count, claims = "claim", 1, [obj] if obj["kind"] == "PersistentVolumeClaim" else []
            if obj["kind"] == "StatefulSet":
                owner, count, claims = (
                    obj["metadata"]["name"],
                    replicas_of(obj),
                    obj["spec"].get("volumeClaimTemplates") or [],
                )
            for claim in claims:
                if claim["metadata"]["name"] and storage_class_name(claim) and requested_storage(claim):
                    yield owner, count, claim
