"""Claims and volumes as the copy has them: bound, and usable on the same nodes as the real ones."""

from collections.abc import Container

from quorate.kube import Obj
from quorate.kube.claims import BIND_COMPLETED, CSI_DRIVERS, driver_of, must_attach
from quorate.kube.names import ZONE
from quorate.kube.selectors import node_selector_matches
from quorate.model.manifests import name_of
from quorate.model.workload import claims_of
from quorate.simulator.nodes.csi.driver import DISK_DRIVER, DRIVER
from quorate.watch.questions.owners import LiveCluster, key_of, node_of, object_labels
from quorate.watch.questions.pods import uid_of

CLAIMS, VOLUMES = "persistentvolumeclaims", "persistentvolumes"
DISKS = frozenset(
    {"awsElasticBlockStore", "azureDisk", "cinder", "fc", "gcePersistentDisk", "iscsi", "rbd", "vsphereVolume"}
)
"""Volumes without a CSI driver that are attached to one node."""
ZONE_LABELS = (ZONE, "failure-domain.beta.kubernetes.io/zone")
SIZE = {"storage": "1Gi"}


class Volumes:
    """The volumes of a live cluster. One that was not read is taken for a disk in the zone of its pod."""

    def __init__(self, cluster: LiveCluster) -> None:
        self._nodes = cluster.nodes
        self._fitting: dict[str, list[str]] = {}
        self._claims = {key_of(claim): claim for claim in cluster.evidence.list(CLAIMS)}
        self._volumes = {name_of(volume): volume for volume in cluster.evidence.list(VOLUMES) if volume.get("spec")}
        self._drivers = {name_of(driver): driver for driver in cluster.evidence.list(CSI_DRIVERS)}

    def are_known(self, pod: Obj) -> bool:
        return not node_of(pod) or all(self._volume(pod, claim) is not None for claim in claims_of(pod))

    def can_use(self, pod: Obj, dead: Container[str]) -> bool:
        """Whether a node that is not dead can use all volumes of the pod."""
        selectors = [found for claim in claims_of(pod) if (found := self._node_selector(pod, claim))]
        key = str(selectors)
        if key not in self._fitting:
            self._fitting[key] = [
                n for n, node in self._nodes.items() if all(node_selector_matches(s, node) for s in selectors)
            ]
        return any(name not in dead for name in self._fitting[key])

    def copies(self, pod: Obj, claim: str, with_attachment: bool) -> tuple[Obj, Obj]:
        """Return (claim, volume). Without `with_attachment` the volume is free as soon as its pod is gone."""
        namespace, real = key_of(pod)[0], self._volume(pod, claim)
        uid = uid_of("claim", namespace, claim)
        modes = (real or {}).get("spec", {}).get("accessModes") or ["ReadWriteOnce"]
        driver = DISK_DRIVER if with_attachment and self._is_attached(real) else DRIVER
        spec = {
            "accessModes": modes,
            "capacity": SIZE,
            "volumeMode": "Filesystem",
            "persistentVolumeReclaimPolicy": "Retain",
            "csi": {"driver": driver, "volumeHandle": uid},
            "claimRef": {
                "apiVersion": "v1",
                "kind": "PersistentVolumeClaim",
                "namespace": namespace,
                "name": claim,
                "uid": uid,
            },
        }
        if required := self._node_selector(pod, claim):
            spec["nodeAffinity"] = {"required": required}
        volume_meta = {"name": f"pvc-{uid}", "finalizers": ["kubernetes.io/pv-protection"]}
        meta = {
            "name": claim,
            "namespace": namespace,
            "uid": uid,
            "annotations": {BIND_COMPLETED: "yes"},
            "finalizers": ["kubernetes.io/pvc-protection"],
        }
        claim_spec = {
            "accessModes": modes,
            "resources": {"requests": SIZE},
            "volumeMode": "Filesystem",
            "volumeName": f"pvc-{uid}",
        }
        return (
            {
                "metadata": meta,
                "spec": claim_spec,
                "status": {"phase": "Bound", "accessModes": modes, "capacity": SIZE},
            },
            {"metadata": volume_meta, "spec": spec, "status": {"phase": "Bound"}},
        )

    def _volume(self, pod: Obj, claim: str) -> Obj | None:
        found = self._claims.get((key_of(pod)[0], claim)) or {}
        return self._volumes.get((found.get("spec") or {}).get("volumeName") or "")

    def _node_selector(self, pod: Obj, claim: str) -> Obj | None:
        volume = self._volume(pod, claim)
        if volume is not None and (required := (volume["spec"].get("nodeAffinity") or {}).get("required")):
            return dict(required)
        labels = object_labels(volume or self._nodes.get(node_of(pod)) or {})
        zone = next((labels[label] for label in ZONE_LABELS if label in labels), "")
        terms = [
            {"matchExpressions": [{"key": key, "operator": "In", "values": zone.split("__")}]} for key in ZONE_LABELS
        ]
        return {"nodeSelectorTerms": terms} if zone else None

    def _is_attached(self, volume: Obj | None) -> bool:
        if volume is None or not DISKS.isdisjoint(volume["spec"]):
            return True
        return driver_of(volume) != DRIVER and must_attach(volume, self._drivers.get(driver_of(volume)))
