"""Volume snapshots: their CRDs, the snapshot controller, and the sidecar of the simulated drivers."""

from quorate.kube.volume_snapshots import CLASSES, OF_CLAIM, RESTORING, SNAPSHOTS, by_claim, by_restored
from quorate.simulator.nodes.csi.driver import RETRY_BACKOFF
from quorate.simulator.nodes.csi.snapshotter import sidecar
from quorate.simulator.nodes.csi.snapshotter.crds import snapshot_class, volume_snapshot_crds
from quorate.simulator.nodes.csi.snapshotter.decide import WATCHES, decide, take_snapshot
from quorate.simulator.runtime.controller import Controller, Index

CONTROLLERS: tuple[Controller, ...] = (
    Controller(
        name="snapshot-controller",
        watches=WATCHES,
        indexes=(Index(SNAPSHOTS, OF_CLAIM, by_claim), Index("persistentvolumeclaims", RESTORING, by_restored)),
        take_snapshot=take_snapshot,
        decide=decide,
        backoff=RETRY_BACKOFF,
        user="system:serviceaccount:kube-system:snapshot-controller",
        field_manager="snapshot-controller",
    ),
    sidecar.CONTROLLER,
)

__all__ = ["CLASSES", "CONTROLLERS", "snapshot_class", "volume_snapshot_crds"]
