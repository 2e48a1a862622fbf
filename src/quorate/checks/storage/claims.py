"""The PVCs of a workload, with their templates, volumes, classes and provisioners."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from fractions import Fraction

from quorate.checks.resources import CLAIMS, CLASSES, DEPLOYMENTS, SETS
from quorate.checks.scope import AuditedWorkload, Scope
from quorate.kube import Obj
from quorate.kube import volume_snapshots as snapshots
from quorate.kube.claims import (
    NO_PROVISIONER,
    default_class,
    has_class,
    is_on_nodes,
    reclaim_policy,
    storage_class_name,
)
from quorate.kube.objects import field_at, metadata_of, name_of, spec_of, status_of
from quorate.kube.pod import claim_names
from quorate.kube.regexes import lazy_regex
from quorate.kube.stateful_sets import claim_name, claim_templates, ordinals
from quorate.model.command import quorate
from quorate.model.fix import Manual, ObjectRef
from quorate.model.upgrades.pruning import RETENTION
from quorate.model.workload import Workload, claims_of, named_claims, title_of

# Where the volumes of a workload come from: its volumeClaimTemplates, the PVCs that it names, and their classes.


@dataclass(frozen=True, slots=True)
class ClaimSource:
    """A volumeClaimTemplate, or a PVC that the pod template names.

    holder   the object in which it is written: the StatefulSet, or the PVC itself
    claims   the existing PVCs of the current members; for manifests none of a template
    wanted   how many PVCs the current members need
    """

    obj: Obj
    holder: Obj
    claims: tuple[Obj, ...]
    wanted: int

    @property
    def name(self) -> str:
        return name_of(self.obj)

    @property
    def is_template(self) -> bool:
        return self.obj is not self.holder

    @property
    def is_bound(self) -> bool:
        """Whether all current members have their volume."""
        return sum(bool(c["spec"].get("volumeName")) for c in self.claims) >= self.wanted

    def field(self, path: str) -> str:
        """Return the path of a field of its spec in the holder."""
        return f"spec.volumeClaimTemplates[{self.name}].spec.{path}" if self.is_template else f"spec.{path}"


def claim_sources(workload: AuditedWorkload) -> list[ClaimSource]:
    """Return its volumeClaimTemplates, then the PVCs that it names and that were read."""
    if workload.is_equivalent:
        # Its templates are derived from the PVCs, which the operator writes.
        return [ClaimSource(c, c, (c,), 1) for c in claims_of_members(workload)]
    return list(_sources(workload.scope, workload.obj))


def _sources(scope: Scope, obj: Obj) -> Iterator[ClaimSource]:
    namespace, name = obj["metadata"]["namespace"], name_of(obj)
    for template in claim_templates(obj):
        names = [claim_name(name_of(template), name, i) for i in ordinals(obj)]
        claims = (c for n in names if (c := scope.evidence.get(CLAIMS, namespace, n)) is not None)
        yield ClaimSource(template, obj, tuple(claims), len(names))
    for named in named_claims(obj):
        if (claim := scope.evidence.get(CLAIMS, namespace, named)) is not None and claim.get("spec"):
            yield ClaimSource(claim, claim, (claim,), 1)


def claims_of_members(workload: AuditedWorkload) -> list[Obj]:
    """Return the existing PVCs of its current members."""
    if not workload.is_equivalent:
        return [c for source in claim_sources(workload) for c in source.claims]
    names = dict.fromkeys(name for pod in workload.pods for name in claim_names(pod))
    return [c for name in names if (c := workload.scope.get(CLAIMS, name)) is not None]


def volumes_of_claims(scope: Scope, claims: Iterable[Obj]) -> list[Obj]:
    """Return the PersistentVolumes to which these PVCs are bound, as far as they were read."""
    return [v for c in claims if (v := scope.volume_of(c)) is not None]


def class_of(scope: Scope, claim: Obj) -> Obj | None:
    """Return the StorageClass that a PVC or a template gets; None if that is not among the objects."""
    return scope.get(CLASSES, storage_class_name(claim)) if has_class(claim) else default_class(scope.list(CLASSES))


def audited_sources(scope: Scope) -> list[tuple[str, ClaimSource]]:
    """Return (title of a StatefulSet or Deployment, a source of its PVCs) for all namespaces that are audited.

    With these, a finding about a class is the same whichever namespace yields it.
    """
    namespaces = scope.evidence.namespaces or (None,)
    objects = (o for r in (SETS, DEPLOYMENTS) for n in namespaces for o in scope.evidence.list(r, n) if _is_readable(o))
    return scope.cached("claim sources", lambda: [(title_of(o), s) for o in objects for s in _sources(scope, o)])


def _is_readable(obj: Obj) -> bool:
    spec = spec_of(obj)
    templates = spec.get("volumeClaimTemplates") or ()
    is_named = all(metadata_of(t).get("name") and t.get("spec") for t in templates)
    return bool((spec.get("template") or {}).get("spec")) and is_named


def names_in(objects: Iterable[Obj]) -> list[str]:
    return [name_of(o) for o in objects]


def resize(ref: ObjectRef, values: Sequence[tuple[str, str]], option: str = "--storage") -> Manual:
    """Return the step that gives these volumeClaimTemplates and their PVCs a size, or a class. It asks before it writes."""
    options = (word for template, value in values for word in (option, f"{template}={value}"))
    return Manual(quorate("resize", ref.argument, n=ref.namespace).followed_by(*options), ref)


def size_text(size: Fraction | float) -> str:
    """Format bytes: "1.5Gi", "820Mi"."""
    power, unit = next(((p, u) for p, u in ((40, "Ti"), (30, "Gi")) if size >= 2**p), (20, "Mi"))
    return f"{round(float(size) / 2**power, 1 if size < 100 * 2**power else 0):g}{unit}"


# The PVCs of a workload's members, each with its volume, class and driver, as far as they exist and were read.


@dataclass(frozen=True, slots=True)
class MemberVolume:
    """One PVC. Objects are None if they do not exist or were not read.

    member             the position of its member in the workload
    request            the PVC, else its template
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
        return self.claim is not None and status_of(self.claim).get("phase") == "Bound"

    @property
    def size(self) -> str:
        """Its capacity, else its request; "" if neither is known."""
        request = self.request or {}
        capacity = status_of(request).get("capacity")
        resources = spec_of(request).get("resources") or {}
        return str((capacity or resources.get("requests") or {}).get("storage") or "")

    @property
    def reclaim_policy(self) -> str:
        """The policy of its volume, or of the class if it has no volume yet; "" if it is not known."""
        if self.volume is not None:
            return str(reclaim_policy(self.volume) or "Retain")
        if self.is_bound or self.storage_class is None:
            return ""
        return str(self.storage_class.get("reclaimPolicy") or "Delete")


def _driver(volume: Obj | None) -> str:
    return str(field_at(volume, "spec", "csi").get("driver") or "")


def member_claims(workload: AuditedWorkload) -> list[list[str]]:
    """Return the PVC names of each member."""
    if workload.is_equivalent and workload.pods:
        return list(map(claims_of, workload.pods))
    if not workload.templates:
        return [named_claims(workload.obj)]
    return [[claim_name(t, workload.name, i) for t in workload.claim_templates] for i in ordinals(workload.obj)]


def member_volumes(workload: AuditedWorkload) -> list[MemberVolume]:
    """Return the volumes of all workloads of its application."""
    return [volume for peer in workload.peers for volume in own_volumes(peer)]


def own_volumes(workload: AuditedWorkload) -> list[MemberVolume]:
    scope, found = workload.scope, []
    templates = workload.templates
    for member, names in enumerate(member_claims(workload)):
        for position, name in enumerate(names):
            claim = scope.get(CLAIMS, name)
            request = claim or (templates[position] if position < len(templates) else None)
            volume = scope.volume_of(claim)
            class_name = storage_class_name(request) if request and (has_class(request) or volume) else None
            if class_name is None and request is not None and (default := default_class(scope.list(CLASSES))):
                class_name = name_of(default)
            fitting = tuple(c for c in scope.list(snapshots.CLASSES) if volume and c.get("driver") == _driver(volume))
            storage_class = scope.get(CLASSES, class_name or "")
            found.append(MemberVolume(name, member, request, claim, volume, class_name, storage_class, fitting))
    return found


# What is known about the provisioners of volumes.

ZONAL = frozenset(
    {
        "ebs.csi.aws.com",
        "ebs.csi.eks.amazonaws.com",
        "kubernetes.io/aws-ebs",
        "pd.csi.storage.gke.io",
        "kubernetes.io/gce-pd",
        "disk.csi.azure.com",
        "kubernetes.io/azure-disk",
        "diskplugin.csi.alibabacloud.com",
        "blockvolume.csi.oraclecloud.com",
        "vpc.block.csi.ibm.io",
        "csi.hetzner.cloud",
        "csi.scaleway.com",
    }
)
"""Provisioners of disks that only the nodes of one zone can attach."""
EXPANDING = ZONAL | {
    "cinder.csi.openstack.org",
    "csi.vsphere.vmware.com",
    "dobs.csi.digitalocean.com",
    "driver.longhorn.io",
    "rbd.csi.ceph.com",
    "rook-ceph.rbd.csi.ceph.com",
    "topolvm.io",
}
"""Provisioners that can expand volumes."""
IN_SEVERAL_ZONES = lazy_regex(r"regional|_zrs$|high-availability", re.IGNORECASE)
_FOLDERS = lazy_regex(r"local-path|hostpath|openebs\.io/local$|(?:^|[-./])(?:nfs|efs|smb|s3|blob|gcsfuse)(?:[-./]|$)")


def is_zonal(storage_class: Obj) -> bool:
    """Whether its provisioner and its parameters show that each volume belongs to one zone."""
    values = (storage_class.get("parameters") or {}).values()
    return storage_class.get("provisioner") in ZONAL and not any(IN_SEVERAL_ZONES.search(str(v)) for v in values)


def needs_no_attachment(scope: Scope, claim: Obj) -> bool:
    """Whether its provisioner, or else the name of its class, indicates a node-local disk or a file share."""
    name = str((class_of(scope, claim) or {}).get("provisioner") or storage_class_name(claim))
    return name == NO_PROVISIONER or is_on_nodes(name) or _FOLDERS.search(name) is not None


def has_own_size(storage_class: Obj) -> bool:
    """Whether a volume gets the size that its PVC requests, unlike host directories and node-local disks."""
    provisioner = str(storage_class.get("provisioner"))
    return provisioner != NO_PROVISIONER and not _FOLDERS.search(provisioner)


# What deletes the PVCs of a StatefulSet, and what becomes of their volumes.


def deleting_rules(workload: Workload) -> list[str]:
    """Return those of whenScaled and whenDeleted that delete the PVCs of its templates."""
    spec = workload.obj["spec"]
    policy = (spec.get(RETENTION) or {}) if spec.get("volumeClaimTemplates") and not workload.is_equivalent else {}
    return [rule for rule in ("whenScaled", "whenDeleted") if policy.get(rule) == "Delete"]


def retains_volumes(workload: AuditedWorkload) -> bool:
    """Whether the volumes of all its volumeClaimTemplates are known to outlive their PVCs."""
    policies = []
    for source in (s for s in claim_sources(workload) if s.is_template):
        volumes = volumes_of_claims(workload.scope, source.claims)
        of_class = (class_of(workload.scope, source.obj) or {}).get("reclaimPolicy")
        policies += [reclaim_policy(v) for v in volumes] or [of_class]
    return set(policies) == {"Retain"}
