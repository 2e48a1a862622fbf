"""Velero backups in restore drills: which one is the newest, and the Restore that brings the claims of a StatefulSet back.

Velero restores claims in another namespace by `namespaceMapping`, and those of a set by their labels. PersistentVolumes are
left out, as they could have the disks of the original. Files of pods (PodVolumeBackup) come back only with their pods, so they
cannot be drilled.
"""

from quorate.change.decision import Stop, Wait
from quorate.kube import Obj
from quorate.kube.clock import HOUR
from quorate.kube.volume_snapshots import CONTENTS, SNAPSHOTS, restores
from quorate.model.backups import BACKUPS, includes_claims, started_at
from quorate.model.command import command
from quorate.model.fix import ObjectRef
from quorate.sources.cluster.api_writer import ClusterWriter

RESTORES = "restores.velero.io"
OF_RESTORE = "velero.io/restore-name"
"""Label of what a Restore has created: its name."""
REBOUND = "velero.io/dynamic-pv-restore"
"""In the selector of a claim whose data is on its way: no other volume fits."""


def newest_velero_backup(writer: ClusterWriter, namespace: str) -> Obj | None:
    """Return the newest complete Backup with the claims of a namespace. Raises RequestError."""
    backups = writer.list_if_allowed(BACKUPS, "")
    return max((b for b in backups if _contains_claims(b, namespace)), key=started_at, default=None)


def _contains_claims(backup: Obj, namespace: str) -> bool:
    return (backup.get("status") or {}).get("phase") == "Completed" and includes_claims(backup["spec"], namespace)


def restore_of(backup: Obj, source: str, target: str, labels: dict[str, str]) -> tuple[ObjectRef, Obj]:
    """Return the Restore that creates the claims with these labels in namespace `target`, whose name it has."""
    meta = {"name": target, "namespace": backup["metadata"]["namespace"]}
    spec = {
        "backupName": backup["metadata"]["name"],
        "includedNamespaces": [source],
        "namespaceMapping": {source: target},
        "includedResources": ["persistentvolumeclaims", SNAPSHOTS, CONTENTS],
        "labelSelector": {"matchLabels": labels},
        "restorePVs": True,
    }
    obj = {"apiVersion": "velero.io/v1", "kind": "Restore", "metadata": meta, "spec": spec}
    return ObjectRef("Restore", meta["namespace"], target, RESTORES), obj


def unfinished(restore: Obj) -> Wait | Stop | None:
    """Return what the claims wait for. `WaitingForPluginOperations`: they exist, and their data is on its way."""
    status = restore.get("status") or {}
    phase, name = status.get("phase") or "New", restore["metadata"]["name"]
    details_command = str(command("velero", "restore", "describe", name, details=True))
    if "Failed" in phase:
        errors = [status.get("failureReason"), *(status.get("validationErrors") or ())]
        details = "; ".join(filter(None, errors)) or details_command
        return Stop(f"Velero could not restore the claims ({phase}): {details}")
    if phase in ("New", "InProgress"):
        return Wait("until Velero has restored the claims", HOUR, details_command)
    return None


def missing_data(claim: Obj) -> Stop | None:
    """Stop if Velero has created the claim without its data: it would be a new, empty volume."""
    selected = (claim["spec"].get("selector") or {}).get("matchLabels") or {}
    if restores(claim) or REBOUND in selected:
        return None
    return Stop(
        f"the backup has no VolumeSnapshot of claim {claim['metadata']['name']}; files of pods cannot be restored without the pods"
    )
