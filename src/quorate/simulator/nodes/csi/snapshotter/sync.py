"""The state for one sync of a VolumeSnapshot or VolumeSnapshotContent, and the watches of the snapshot controller."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.ports import Reader
from quorate.simulator.nodes.csi.snapshotter.names import (
    CLASSES,
    CONTENTS,
    OF_CLAIM,
    RESTORING,
    SNAPSHOTS,
    bound_content,
    content_ref,
    dynamic_content,
    is_default,
    source_claim,
    source_content,
)
from quorate.simulator.runtime.controller import Watch, own_key
from quorate.simulator.runtime.plan import Key

CLAIMS, VOLUMES = "persistentvolumeclaims", "persistentvolumes"


@dataclass(frozen=True, slots=True)
class SyncContext:
    """The state for one sync of a VolumeSnapshot.

    claim, volume    its source; None if missing
    content          created for it, or named in its spec
    bound            the content that its status names
    snapshot_class   None if it names none, or none of that name exists
    defaults         classes marked as default
    siblings         all snapshots of the claim
    restoring        claims that are being restored from it
    """

    volume_snapshot: Obj
    claim: Obj | None
    volume: Obj | None
    content: Obj | None
    bound: Obj | None
    snapshot_class: Obj | None
    defaults: Sequence[Obj]
    siblings: Sequence[Obj]
    restoring: Sequence[Obj]


@dataclass(frozen=True, slots=True)
class ContentSyncContext:
    """`volume_snapshot` is the one that the content refers to by name, whatever its uid."""

    content: Obj
    volume_snapshot: Obj | None


def take_snapshot(reader: Reader, key: Key, _: Any) -> SyncContext | ContentSyncContext | None:
    namespace, name = key
    if not namespace:
        content = reader.get(CONTENTS, "", name)
        if content is None:
            return None
        ref = content_ref(content)
        return ContentSyncContext(content, reader.get(SNAPSHOTS, ref.get("namespace") or "", ref.get("name") or ""))
    volume_snapshot = reader.get(SNAPSHOTS, namespace, name)
    if volume_snapshot is None:
        return None
    of = source_claim(volume_snapshot)
    claim = reader.get(CLAIMS, namespace, of) if of else None
    volume = reader.get(VOLUMES, "", claim["spec"].get("volumeName") or "") if claim is not None else None
    restoring = [c for c in reader.indexed(CLAIMS, RESTORING, f"{namespace}/{name}") if _is_pending(c)]
    class_name = volume_snapshot["spec"].get("volumeSnapshotClassName")
    return SyncContext(
        volume_snapshot,
        claim,
        volume,
        reader.get(CONTENTS, "", source_content(volume_snapshot) or dynamic_content(volume_snapshot)),
        reader.get(CONTENTS, "", bound_content(volume_snapshot)),
        reader.get(CLASSES, "", class_name) if class_name else None,
        [] if class_name else [c for c in reader.list(CLASSES) if is_default(c)],
        reader.indexed(SNAPSHOTS, OF_CLAIM, f"{namespace}/{of}") if of else (),
        restoring,
    )


def _is_pending(claim: Obj) -> bool:
    return (claim.get("status") or {}).get("phase") == "Pending"


def content_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the content and the snapshot that it refers to."""
    some = new if new is not None else old
    assert some is not None
    keys: list[Key] = [("", some["metadata"]["name"])] if new is not None else []
    ref = content_ref(some)
    if ref.get("namespace") and ref.get("name"):
        keys.append((ref["namespace"], ref["name"]))
    return keys


def snapshot_gone(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the content of a snapshot that is being deleted."""
    some = new if new is not None else old
    assert some is not None
    name = bound_content(some)
    return (("", name),) if name and (new is None or new["metadata"].get("deletionTimestamp")) else ()


WATCHES = (Watch(SNAPSHOTS, own_key), Watch(SNAPSHOTS, snapshot_gone), Watch(CONTENTS, content_changed))
"""Changes of claims, volumes and classes enqueue nothing: the next retry reads them."""
