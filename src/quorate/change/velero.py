"""Velero backups in restore drills: which one is the newest, and the Restore that brings the claims of a StatefulSet back.

Velero restores claims in another namespace by `namespaceMapping`, and those of a set by their labels. PersistentVolumes are
left out, as they could have the disks of the original. Files of pods (PodVolumeBackup) come back only with their pods, so they
cannot be drilled.
"""

from collections.abc import Sequence
from fnmatch import fnmatch
from typing import Any

from quorate.change.decision import Stop, Wait
from quorate.kube.clock import HOUR, Instant
from quorate.model.events import instant
from quorate.model.fix import ObjectRef
from quorate.simulator.nodes.csi.snapshotter.names import CONTENTS, SNAPSHOTS, restores
from quorate.sources.cluster.api_writer import ClusterWriter

Obj = dict[str, Any]
BACKUPS, RESTORES = "backups.velero.io", "restores.velero.io"
OF_RESTORE = "velero.io/restore-name"
"""Label of what a Restore has created: its name."""
REBOUND = "velero.io/dynamic-pv-restore"
"""In the selector of a claim whose data is on its way: no other volume fits."""
CLAIM_NAMES = ("persistentvolumeclaims", "persistentvolumeclaim", "pvc", "*")


def newest_velero_backup(writer: ClusterWriter, namespace: str) -> Obj | None:
    """Return the newest complete Backup with the claims of a namespace. Raises RequestError."""
    backups = writer.list_if_allowed(BACKUPS, "")
    return max((b for b in backups if _contains_claims(b, namespace)), key=started_at, default=None)


def started_at(backup: Obj) -> Instant:
    return instant((backup.get("status") or {}).get("startTimestamp")) or 0


def _contains_claims(backup: Obj, namespace: str) -> bool:
    return (backup.get("status") or {}).get("phase") == "Completed" and includes_claims(backup["spec"], namespace)


def includes_claims(spec: Obj, namespace: str) -> bool:
    """Whether the spec of a Backup, or the template of a Schedule, includes the claims of a namespace. Labels are not looked at."""

    def has(kind: str, names: Sequence[str]) -> bool:
        included, excluded = spec.get(f"included{kind}") or ["*"], spec.get(f"excluded{kind}") or ()
        return any(fnmatch(n, p) for p in included for n in names) and not any(
            fnmatch(n, p) for p in excluded for n in names
        )

    return has("Namespaces", [namespace]) and has("Resources", CLAIM_NAMES[:-1])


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
    if "Failed" in phase:
        errors = [status.get("failureReason"), *(status.get("validationErrors") or ())]
        details = "; ".join(filter(None, errors)) or f"velero restore describe {name} --details"
        return Stop(f"Velero could not restore the claims ({phase}): {details}")
    if phase in ("New", "InProgress"):
        return Wait("until Velero has restored the claims", HOUR, f"velero restore describe {name} --details")
    return None


def missing_data(claim: Obj) -> Stop | None:
    """Stop if Velero has created the claim without its data: it would be a new, empty volume."""
    selected = (claim["spec"].get("selector") or {}).get("matchLabels") or {}
    if restores(claim) or REBOUND in selected:
        return None
    return Stop(
        f"the backup has no VolumeSnapshot of claim {claim['metadata']['name']}; files of pods cannot be restored without the pods"
    )
