"""no-volume-snapshot-class"""

from collections.abc import Iterator
from dataclasses import dataclass

from quorate.audit.backups.status import newest_backup
from quorate.audit.backups.tools import other_tool
from quorate.audit.member_volumes import member_volumes
from quorate.audit.resources import CLAIMS, SETS, VOLUMES
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial
from quorate.checks.check import check
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Create, Fix, ObjectRef
from quorate.simulator.nodes.csi.driver import DRIVER
from quorate.simulator.nodes.csi.snapshotter.names import (
    CLASSES,
    DEFAULT_CLASS,
    GROUP,
    KIND,
    SNAPSHOTS,
    is_ready,
    status_of,
)

CAVEAT = "the driver must support snapshots, and the cluster needs the CRDs and the controller of external-snapshotter"


@check(
    "no-volume-snapshot-class",
    "No VolumeSnapshot can be taken",
    severity="warning",
    sources=("p2", "a8"),
    reads="the CSI drivers of the members' volumes, and those of the VolumeSnapshotClasses",
    proof="a VolumeSnapshot in a simulated cluster with these classes",
    fix="a VolumeSnapshotClass for the driver",
    silent="backups by a dump, by Velero, an operator or a sidecar; caches; volumes without a CSI driver",
    needs=(SETS, CLAIMS, VOLUMES),
    live=True,
)
def no_volume_snapshot_class(scope: Scope) -> Iterator[Finding]:
    """No VolumeSnapshotClass has the CSI driver of the volumes, so no VolumeSnapshot of them can be taken: neither by a
    backup tool nor by hand before a risky change.
    """
    classes = tuple(scope.list(CLASSES))
    for workload in (w for w in scope.applications if w.keeps_data):
        volumes = {v.driver: v for v in member_volumes(workload) if v.driver and not v.snapshot_classes}
        if not volumes or newest_backup(workload).state in ("fresh", "scheduled") or other_tool(workload):
            continue
        if any(s.kind == "CronJob" for s in newest_backup(workload).schedules):
            continue
        if not scope.was_read(CLASSES):
            yield scope.unread(CLASSES)
            continue
        for driver, volume in volumes.items():
            others = ", ".join(sorted({str(c.get("driver")) for c in classes}))
            yield Finding(
                subject=ObjectRef("CSIDriver", "", driver),
                field="volumeSnapshotClasses",
                message="no VolumeSnapshotClass has this driver",
                evidence=(
                    f"it provides claim {volume.name} of {workload.ref}",
                    f"there are classes for {others}" if others else "the cluster has no VolumeSnapshotClass",
                ),
                simulation=SnapshotAttempt(driver, classes),
                fix=Fix("create a VolumeSnapshotClass for it", (Create.of(_class_for(driver)),), risk=CAVEAT),
            )


def _class_for(driver: str) -> Obj:
    meta = {"name": driver.lower(), "annotations": {DEFAULT_CLASS: "true"}}
    kind = {"apiVersion": f"{GROUP}/v1", "kind": "VolumeSnapshotClass"}
    return {**kind, "metadata": meta, "driver": driver, "deletionPolicy": "Delete"}


@dataclass(frozen=True, slots=True)
class SnapshotAttempt:
    """A Simulation: take a VolumeSnapshot with these classes, then with the fix. The simulated driver stands for `driver`."""

    driver: str
    classes: tuple[Obj, ...]

    def __call__(self, trial: Trial) -> Simulated:
        world = trial.simulator.empty(volume_snapshots=True)
        client = world.client()
        world.run_for(SECOND)
        for made in list(world.reader.list(CLASSES)):
            client.delete(CLASSES, "", made["metadata"]["name"])
        spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        client.create(CLAIMS, _named("v1", "PersistentVolumeClaim", "data", spec))

        def attempt(classes: tuple[Obj, ...], name: str) -> Obj:
            for given in classes:
                meta = {"name": given["metadata"]["name"], "annotations": given["metadata"].get("annotations") or {}}
                driver = DRIVER if given["driver"] == self.driver else "another.csi.example.org"
                client.create(CLASSES, {**_class_for(driver), "metadata": meta})
            world.run_for(MINUTE)
            client.create(
                SNAPSHOTS, _named(f"{GROUP}/v1", KIND, name, {"source": {"persistentVolumeClaimName": "data"}})
            )
            world.run_for(MINUTE)
            return world.reader.get(SNAPSHOTS, "default", name) or {}

        before = attempt(self.classes, "before")
        if is_ready(before):
            return refuted("a VolumeSnapshot becomes ready", "volume-snapshot")
        helps = is_ready(attempt(tuple(c.new for c in trial.changes), "after"))
        return Simulated(
            "a VolumeSnapshot of one of its volumes never becomes ready",
            "volume-snapshot",
            "not ready",
            "ready" if helps else "not ready",
            str((status_of(before).get("error") or {}).get("message") or ""),
            helps,
        )


def _named(api_version: str, kind: str, name: str, spec: Obj) -> Obj:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "namespace": "default"}, "spec": spec}
