"""The snapshot of one volume: where it is needed, attached and mounted."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.attachments import (
    ATTACHMENTS_BY_NODE,
    ATTACHMENTS_BY_VOLUME,
    CSI_DRIVERS,
    VOLUME_ATTACHMENTS,
    by_node,
    by_volume,
    driver_of,
    must_attach,
    node_of,
    unique_volume_name,
)
from quorate.kube.clock import Instant
from quorate.kube.pod import is_finished, is_terminating
from quorate.kube.ports import Reader
from quorate.simulator.runtime.controller import Index
from quorate.simulator.runtime.plan import Key

VOLUMES, CLAIMS = "persistentvolumes", "persistentvolumeclaims"


class NodeTime(NamedTuple):
    node: str
    at: Instant


class Memory(NamedTuple):
    """attaching            nodes with a pending attachment, and since when
    detaching            nodes that still have the unneeded volume mounted, and since when
    multi_attach_errors  nodes whose pods have a Multi-Attach event already
    attach_errors        (node, time) of attach errors that have been reported
    """

    attaching: tuple[NodeTime, ...] = ()
    detaching: tuple[NodeTime, ...] = ()
    multi_attach_errors: frozenset[str] = frozenset()
    attach_errors: frozenset[tuple[str, str]] = frozenset()


BLANK = Memory()


@dataclass(frozen=True, slots=True)
class Snapshot:
    """volume       None if deleted
    desired      node -> its pods that use the volume
    attachments  all VolumeAttachments of the volume
    nodes        existing nodes with an attachment, by name
    mounted      nodes whose kubelet reports the volume in use
    """

    name: str
    volume: Obj | None
    desired: Mapping[str, Sequence[Obj]]
    attachments: Sequence[Obj]
    nodes: Mapping[str, Obj]
    mounted: frozenset[str]
    memory: Memory = BLANK


INDEXES = (
    Index(VOLUME_ATTACHMENTS, ATTACHMENTS_BY_VOLUME, by_volume),
    Index(VOLUME_ATTACHMENTS, ATTACHMENTS_BY_NODE, by_node),
)


def take_snapshot(reader: Reader, key: Key, memory: Memory | None) -> Snapshot | None:
    name = key[1]
    volume = reader.get(VOLUMES, "", name)
    attachments = reader.indexed(VOLUME_ATTACHMENTS, ATTACHMENTS_BY_VOLUME, name)
    desired: dict[str, list[Obj]] = {}
    if volume is not None and must_attach(volume, reader.get(CSI_DRIVERS, "", driver_of(volume))):
        for pod in _pods_of_claim(reader, volume):
            node = pod["spec"].get("nodeName")
            if node and needs_volumes(pod) and reader.get("nodes", "", node) is not None:
                desired.setdefault(node, []).append(pod)
    if not desired and not attachments:
        return None
    nodes_by_name = {node_of(a): reader.get("nodes", "", node_of(a)) for a in attachments}
    nodes = {at: node for at, node in nodes_by_name.items() if node is not None}
    # The state on a deleted node is unknown, so the volume counts as mounted there.
    mounted = {
        at for at in nodes_by_name if at not in nodes or (volume is not None and _has_mounted(nodes[at], volume))
    }
    return Snapshot(name, volume, desired, attachments, nodes, frozenset(mounted), memory or BLANK)


def _pods_of_claim(reader: Reader, volume: Obj) -> Iterable[Obj]:
    """Return the pods that use the volume's bound claim."""
    ref = volume["spec"].get("claimRef")
    if not ref:
        return ()
    claim = reader.get(CLAIMS, ref.get("namespace", ""), ref.get("name", ""))
    if claim is None or claim["spec"].get("volumeName") != volume["metadata"]["name"]:
        return ()
    if (claim.get("status") or {}).get("phase") != "Bound":
        return ()
    return reader.indexed("pods", "claim", f"{ref['namespace']}/{ref['name']}")


def needs_volumes(pod: Obj) -> bool:
    """Whether a pod still needs its volumes: it has not finished, and if it is terminating, a container still runs."""
    if is_finished(pod):
        return False
    if not is_terminating(pod):
        return True
    statuses = (pod.get("status") or {}).get("containerStatuses") or ()
    return any("running" in (c.get("state") or {}) for c in statuses)


def _has_mounted(node: Obj, volume: Obj) -> bool:
    in_use: Sequence[str] = (node.get("status") or {}).get("volumesInUse") or ()
    return bool(in_use) and bool(driver_of(volume)) and unique_volume_name(volume) in in_use
