"""Update a node's status.volumesAttached (Kubernetes: attachdetach/statusupdater). The key is the node."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.claims import (
    ATTACHMENTS_BY_NODE,
    VOLUME_ATTACHMENTS,
    driver_of,
    is_attached,
    node_of,
    unique_volume_name,
    volume_of,
)
from quorate.kube.clock import Instant
from quorate.kube.ports import Reader
from quorate.simulator.controllers.attachdetach.decide import VOLUMES
from quorate.simulator.runtime.controller import Watch
from quorate.simulator.runtime.plan import NOTHING, Key, Patch, Plan, Ref


@dataclass(frozen=True, slots=True)
class Snapshot:
    """`attached`: sorted unique names of the attached volumes."""

    node: Obj
    attached: tuple[str, ...]


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    node = reader.get("nodes", "", key[1])
    if node is None:
        return None
    names = set()
    for attachment in reader.indexed(VOLUME_ATTACHMENTS, ATTACHMENTS_BY_NODE, key[1]):
        volume = reader.get(VOLUMES, "", volume_of(attachment))
        # A volume that is being detached is not reported, so that the kubelet does not mount it.
        terminating = attachment["metadata"].get("deletionTimestamp")
        if is_attached(attachment) and not terminating and volume is not None and driver_of(volume):
            names.add(unique_volume_name(volume))
    return Snapshot(node, tuple(sorted(names)))


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    old = (snapshot.node.get("status") or {}).get("volumesAttached") or []
    if sorted(volume["name"] for volume in old) == list(snapshot.attached):
        return NOTHING
    new = [{"name": name, "devicePath": ""} for name in snapshot.attached] or None
    ref = Ref.of("nodes", snapshot.node)
    return Plan((Patch(ref, {"status": {"volumesAttached": new}}, "merge", "status"),))


def attachment_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The node, when an attachment becomes attached or starts to be detached."""
    if old is not None and new is not None and _is_in_use(old) == _is_in_use(new):
        return ()
    return (("", node_of(new or old or {})),)


def _is_in_use(attachment: Obj) -> bool:
    return is_attached(attachment) and not attachment["metadata"].get("deletionTimestamp")


WATCHES = (Watch(VOLUME_ATTACHMENTS, attachment_changed),)
