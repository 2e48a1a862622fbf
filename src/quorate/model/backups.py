"""When the data of a backup was taken, and what a Backup of Velero includes."""

from collections.abc import Sequence
from fnmatch import fnmatch

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.objects import status_of
from quorate.model.events import created_at, instant

BACKUPS = "backups.velero.io"
CLAIM_NAMES = ("persistentvolumeclaims", "persistentvolumeclaim", "pvc")


def taken_at(volume_snapshot: Obj) -> Instant:
    """Return when the data was as the VolumeSnapshot has it."""
    taken = instant(status_of(volume_snapshot).get("creationTime"))
    return taken or created_at(volume_snapshot) or 0


def started_at(backup: Obj) -> Instant:
    return instant(status_of(backup).get("startTimestamp")) or 0


def includes_claims(spec: Obj, namespace: str) -> bool:
    """Whether the spec of a Backup, or the template of a Schedule, includes the claims of a namespace. Labels are not looked at."""

    def has(kind: str, names: Sequence[str]) -> bool:
        included, excluded = spec.get(f"included{kind}") or ["*"], spec.get(f"excluded{kind}") or ()
        return any(fnmatch(n, p) for p in included for n in names) and not any(
            fnmatch(n, p) for p in excluded for n in names
        )

    return has("Namespaces", [namespace]) and has("Resources", CLAIM_NAMES)
