"""The newest backup from which one pod of a StatefulSet can be restored: VolumeSnapshots, or a Backup of Velero."""

from collections.abc import Sequence
from dataclasses import dataclass, field

from quorate.engine.steps import Stop, Wait
from quorate.engine.view import SetView
from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE, Instant
from quorate.kube.objects import field_at, name_of, non_null, status_of
from quorate.kube.stateful_sets import claim_name, ordinals, parse_pod_name, template_names
from quorate.kube.volume_snapshots import (
    CONTENTS,
    SNAPSHOTS,
    bound_content,
    is_ready,
    is_restorable,
    restores,
    source_claim,
)
from quorate.model.backups import BACKUPS, includes_claims, started_at, taken_at
from quorate.model.command import command
from quorate.model.fix import ObjectRef
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.writer import ClusterWriter

# Velero backups in restore tests: which one is the newest, and the Restore that brings the PVCs of a StatefulSet back.
#
# Velero restores PVCs in another namespace by `namespaceMapping`, and selects them by their labels. PersistentVolumes are
# left out, as they could have the disks of the original. Files of pods (PodVolumeBackup) come back only with their pods, so they
# cannot be tested.

RESTORES = "restores.velero.io"
OF_RESTORE = "velero.io/restore-name"
"""Label of what a Restore has created: its name."""
REBOUND = "velero.io/dynamic-pv-restore"
"""In the selector of a PVC whose data is on its way: no other volume fits."""


def newest_velero_backup(writer: ClusterWriter, namespace: str) -> Obj | None:
    """Return the newest complete Backup with the PVCs of a namespace. Raises RequestError."""
    backups = writer.list_if_allowed(BACKUPS, "")
    return max((b for b in backups if _contains_claims(b, namespace)), key=started_at, default=None)


def _contains_claims(backup: Obj, namespace: str) -> bool:
    return status_of(backup).get("phase") == "Completed" and includes_claims(backup["spec"], namespace)


def restore_of(backup: Obj, source: str, target: str, labels: dict[str, str]) -> tuple[ObjectRef, Obj]:
    """Return the Restore that creates the PVCs with these labels in namespace `target`, whose name it has."""
    meta = {"name": target, "namespace": backup["metadata"]["namespace"]}
    spec = {
        "backupName": name_of(backup),
        "includedNamespaces": [source],
        "namespaceMapping": {source: target},
        "includedResources": ["persistentvolumeclaims", SNAPSHOTS, CONTENTS],
        "labelSelector": {"matchLabels": labels},
        "restorePVs": True,
    }
    obj = {"apiVersion": "velero.io/v1", "kind": "Restore", "metadata": meta, "spec": spec}
    return ObjectRef("Restore", meta["namespace"], target, RESTORES), obj


def unfinished(restore: Obj) -> Wait | Stop | None:
    """Return what the PVCs wait for. `WaitingForPluginOperations`: they exist, and their data is on its way."""
    status = status_of(restore)
    phase, name = status.get("phase") or "New", name_of(restore)
    details_command = str(command("velero", "restore", "describe", name, details=True))
    if "Failed" in phase:
        errors = [status.get("failureReason"), *(status.get("validationErrors") or ())]
        details = "; ".join(filter(None, errors)) or details_command
        return Stop(f"Velero could not restore the PVCs ({phase}): {details}")
    if phase in ("New", "InProgress"):
        return Wait("until Velero has restored the PVCs", HOUR, details_command)
    return None


def missing_data(claim: Obj) -> Stop | None:
    """Stop if Velero has created the PVC without its data: it would be a new, empty volume."""
    selected = field_at(claim["spec"], "selector", "matchLabels")
    if restores(claim) or REBOUND in selected:
        return None
    return Stop(
        f"the backup has no VolumeSnapshot of PVC {name_of(claim)}; file system backups cannot be restored "
        "without their pods"
    )


@dataclass(frozen=True, slots=True)
class Backup:
    """The data of all PVCs of one pod.

    taken              what was written later is lost
    volume_snapshots   by claim template, ready to use
    velero             or the Backup with the PVCs
    """

    ordinal: int
    taken: Instant
    volume_snapshots: dict[str, Obj] = field(default_factory=dict, hash=False)
    velero: Obj | None = field(default=None, hash=False)

    @property
    def label(self) -> str:
        """Return e.g. "volumesnapshot/nightly"."""
        objects = [self.velero] if self.velero is not None else self.volume_snapshots.values()
        return ", ".join(ObjectRef.of(o).argument for o in objects)


def read_newest_backup(writer: ClusterWriter, view: SetView) -> Backup | None:
    """Return the newest backup; None if there is none. Raises RequestError."""
    assert view.obj is not None
    found = newest_backup(view, read_volume_snapshots(writer, view.namespace))
    velero = newest_velero_backup(writer, view.namespace)
    if velero is None or (found is not None and found.taken >= started_at(velero)):
        return found
    return Backup(next(iter(ordinals(view.obj)), 0), started_at(velero), velero=velero)


def newest_backup(view: SetView, volume_snapshots: Sequence[Obj]) -> Backup | None:
    """Return the newest VolumeSnapshots; None if no pod has a ready one for each of its PVCs."""
    assert view.obj is not None
    newest: dict[str, Obj] = {}
    for volume_snapshot in sorted(filter(is_restorable, volume_snapshots), key=taken_at):
        newest[source_claim(volume_snapshot)] = volume_snapshot
    templates = sorted(set(template_names(view.obj)))
    backups = []
    for ordinal in sorted({parse_pod_name(claim)[1] for claim in newest}):
        claims = {t: newest.get(claim_name(t, view.name, ordinal)) for t in templates}
        complete = non_null(claims)
        if templates and len(complete) == len(templates):
            backups.append(Backup(ordinal, min(map(taken_at, complete.values())), complete))
    # The snapshot of a pod that was scaled away may be new, but its data is not.
    return max(backups, key=lambda b: (b.ordinal in view.members, b.taken), default=None)


def read_volume_snapshots(writer: ClusterWriter, namespace: str) -> list[Obj]:
    """Return those of a namespace; none if the cluster does not know VolumeSnapshots. Raises RequestError."""
    return writer.list_if_allowed(SNAPSHOTS, namespace, (404,))


def read_contents(writer: ClusterWriter, backup: Backup) -> dict[str, Obj]:
    """Return the VolumeSnapshotContents by claim template. Raises RequestError."""
    refs = {t: content_ref(bound_content(s)) for t, s in backup.volume_snapshots.items()}
    contents = {template: writer.read(ref) for template, ref in refs.items()}
    if missing := [refs[t].argument for t, c in contents.items() if c is None]:
        raise RequestError(f"{', '.join(missing)} does not exist, so the data of its VolumeSnapshot cannot be found")
    return non_null(contents)


def until_snapshot_ready(snapshot: Obj, hint: str) -> Wait | None:
    """Return the wait until a VolumeSnapshot is ready to use; None if it is. Only its upload may take hours."""
    what = f"volumesnapshot/{name_of(snapshot)}"
    if is_ready(snapshot):
        return None
    if status_of(snapshot).get("error"):
        return Wait(f"until a retry of {what} succeeds", 2 * MINUTE, hint, about=(snapshot,))
    if not status_of(snapshot).get("creationTime"):
        silent = f"there is no error either if the snapshot controller or the driver's sidecar is down; {hint}"
        return Wait(
            f"until {what} is taken", HOUR if bound_content(snapshot) else 2 * MINUTE, silent, about=(snapshot,)
        )
    return Wait(f"until {what} is ready to use", 6 * HOUR, hint, about=(snapshot,))


def content_ref(name: str) -> ObjectRef:
    return ObjectRef("VolumeSnapshotContent", "", name, CONTENTS)
