"""The claims of a workload's members, each with its volume, class and driver, as far as they exist and were read."""

from dataclasses import dataclass

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.backups.tools import member_claims
from quorate.audit.resources import CLAIMS, CLASSES
from quorate.kube import Obj
from quorate.kube.claims import default_class, has_class, storage_class_name
from quorate.simulator.nodes.csi.snapshotter import names as snapshots


@dataclass(frozen=True, slots=True)
class MemberVolume:
    """One claim. Objects are None if they do not exist or were not read.

    member             the position of its member in the workload
    request            the claim, else its template
    class_name         "" if it has none; None if that is not known, as it gets the default class
    snapshot_classes   the VolumeSnapshotClasses with the driver of its volume
    """

    name: str
    member: int
    request: Obj | None
    claim: Obj | None
    volume: Obj | None
    class_name: str | None
    storage_class: Obj | None
    snapshot_classes: tuple[Obj, ...]

    @property
    def driver(self) -> str:
        """The CSI driver of its volume; "" if it has none."""
        return _driver(self.volume)

    @property
    def is_bound(self) -> bool:
        return self.claim is not None and (self.claim.get("status") or {}).get("phase") == "Bound"

    @property
    def size(self) -> str:
        """Its capacity, else its request; "" if neither is known."""
        request = self.request or {}
        capacity = (request.get("status") or {}).get("capacity")
        resources = (request.get("spec") or {}).get("resources") or {}
        return str((capacity or resources.get("requests") or {}).get("storage") or "")

    @property
    def reclaim_policy(self) -> str:
        """That of its volume, or of the class if it has no volume yet; "" if it is not known."""
        if self.volume is not None:
            return str(self.volume["spec"].get("persistentVolumeReclaimPolicy") or "Retain")
        if self.is_bound or self.storage_class is None:
            return ""
        return str(self.storage_class.get("reclaimPolicy") or "Delete")


def _driver(volume: Obj | None) -> str:
    return str((((volume or {}).get("spec") or {}).get("csi") or {}).get("driver") or "")


def member_volumes(workload: AuditedWorkload) -> list[MemberVolume]:
    """Return those of all workloads of its application."""
    return [volume for peer in workload.peers for volume in own_volumes(peer)]


def own_volumes(workload: AuditedWorkload) -> list[MemberVolume]:
    scope, found = workload.scope, []
    templates = workload.obj["spec"].get("volumeClaimTemplates") or ()
    for member, names in enumerate(member_claims(workload)):
        for position, name in enumerate(names):
            claim = scope.get(CLAIMS, name)
            request = claim or (templates[position] if position < len(templates) else None)
            volume = scope.volume_of(claim)
            class_name = storage_class_name(request) if request and (has_class(request) or volume) else None
            if class_name is None and request is not None and (default := default_class(scope.list(CLASSES))):
                class_name = default["metadata"]["name"]
            fitting = tuple(c for c in scope.list(snapshots.CLASSES) if volume and c.get("driver") == _driver(volume))
            found.append(
                MemberVolume(
                    name, member, request, claim, volume, class_name, scope.get(CLASSES, class_name or ""), fitting
                )
            )
    return found
