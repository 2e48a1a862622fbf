"""The snapshots that the storage of the simulated drivers holds, which can differ from what the API objects say."""

from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.objects import status_of
from quorate.kube.volume_snapshots import CONTENTS


class StoredSnapshot(NamedTuple):
    """A snapshot in the storage. `size` is in bytes; None if the driver does not report one."""

    taken: Instant
    size: int | None


class StoredSnapshots:
    """A view of the cache that follows what the sidecar reports of its driver.

    A snapshot exists from when a content first reports its handle until the sidecar clears the status of any content with
    that handle. So it outlives a content with Retain, and is lost for all contents when one with Delete is deleted.
    """

    resources: tuple[str, ...] = (CONTENTS,)

    def __init__(self) -> None:
        self._stored: dict[tuple[str, str], StoredSnapshot] = {}

    def apply(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        if new is None:
            return
        driver = new["spec"]["driver"]
        status = status_of(new)
        before = status_of(old or {}).get("snapshotHandle")
        handle = status.get("snapshotHandle")
        if before and not handle:
            self._stored.pop((driver, before), None)
        elif handle and not before:
            taken = (status.get("creationTime") or 0) // 1000
            self._stored.setdefault((driver, handle), StoredSnapshot(taken, status.get("restoreSize")))

    def of(self, content: Obj) -> StoredSnapshot | None:
        """Return the snapshot whose handle a VolumeSnapshotContent has; None if the storage does not have it."""
        handle = status_of(content).get("snapshotHandle") or content["spec"]["source"].get("snapshotHandle")
        return self._stored.get((content["spec"]["driver"], handle))
