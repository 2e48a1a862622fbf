"""Copies the content's status to the VolumeSnapshot (external-snapshotter: updateSnapshotStatus)."""

from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.quantity import from_value, is_zero
from quorate.kube.times import time_text
from quorate.simulator.nodes.csi.snapshotter import writes
from quorate.simulator.nodes.csi.snapshotter.names import SNAPSHOTS, is_ready, key_text, status_of
from quorate.simulator.runtime.plan import Action


def copy_status(volume_snapshot: Obj, content: Obj, now: Instant) -> list[Action]:
    """Return the status update and its events; nothing if the status is up to date."""
    old_status, content_status = status_of(volume_snapshot), status_of(content)
    ready = bool(content_status.get("readyToUse"))
    fields: dict[str, Any] = {}
    if not old_status.get("boundVolumeSnapshotContentName"):
        fields["boundVolumeSnapshotContentName"] = content["metadata"]["name"]
    if content_status.get("creationTime") is not None and not old_status.get("creationTime"):
        fields["creationTime"] = time_text(content_status["creationTime"] // 1000)
    if old_status.get("readyToUse") is not ready:
        fields["readyToUse"] = ready
    size = content_status.get("restoreSize")
    if size is not None and (
        old_status.get("restoreSize") is None or (is_zero(old_status["restoreSize"]) and size > 0)
    ):
        fields["restoreSize"] = from_value(size, "binary")
    error = None if ready else content_status.get("error")
    if old_status.get("error") != error:
        fields["error"] = error
    if not fields:
        return []
    actions: list[Action] = []
    if "creationTime" in fields:
        text = f"Snapshot {key_text(volume_snapshot)} was successfully created by the CSI driver."
        actions.append(writes.event(volume_snapshot, "Normal", "SnapshotCreated", text))
    if ready and not is_ready(volume_snapshot):
        text = f"Snapshot {key_text(volume_snapshot)} is ready to use."
        actions.append(writes.event(volume_snapshot, "Normal", "SnapshotReady", text))
    return [*actions, writes.patch_status(SNAPSHOTS, volume_snapshot, fields)]
