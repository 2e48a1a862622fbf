"""The point in time of a backup, and what a Velero Backup includes."""

from collections.abc import Sequence
from fnmatch import fnmatch

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.objects import status_of
from quorate.model.events import created_at, instant

BACKUPS, SCHEDULES = "backups.velero.io", "schedules.velero.io"
CLAIM_NAMES = ("persistentvolumeclaims", "persistentvolumeclaim", "pvc")


def taken_at(volume_snapshot: Obj) -> Instant:
    """Return the point in time that the VolumeSnapshot captured."""
    taken = instant(status_of(volume_snapshot).get("creationTime"))
    return taken or created_at(volume_snapshot) or 0


def started_at(backup: Obj) -> Instant:
    return instant(status_of(backup).get("startTimestamp")) or 0


def includes_claims(spec: Obj, namespace: str) -> bool:
    """Whether a Backup's spec or a Schedule's template includes the PVCs of a namespace. Labels are ignored."""

    def has(kind: str, names: Sequence[str]) -> bool:
        included, excluded = spec.get(f"included{kind}") or ["*"], spec.get(f"excluded{kind}") or ()
        return any(fnmatch(n, p) for p in included for n in names) and not any(
            fnmatch(n, p) for p in excluded for n in names
        )

    return has("Namespaces", [namespace]) and has("Resources", CLAIM_NAMES)
