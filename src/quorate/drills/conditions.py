"""The conditions that drills set as annotations and that the application's model reads.

On a Node: DOWN "true" (no power), NETWORK (the part of a cut network that it is in).
On a Pod: HUNG "true" (its processes answer neither peers nor probes, and go on when the annotation goes), DISK_FULL "true".
"""

from quorate.kube import Obj
from quorate.kube.names import ZONE
from quorate.simulator.nodes.simulated.annotations import DOWN, HUNG, NETWORK

DISK_FULL = "rehearsal.quorate.dev/disk-full"
"""The member's volume is full: it cannot write."""


def has_power(node: Obj) -> bool:
    annotations = node["metadata"].get("annotations")
    return not annotations or annotations.get(DOWN) != "true"


def network_of(node: Obj) -> str:
    """Return the network of the node. Nodes of different networks cannot reach each other; the control plane is in ""."""
    return _annotation(node, NETWORK)


def is_hung(pod: Obj) -> bool:
    annotations = pod["metadata"].get("annotations")
    return annotations is not None and annotations.get(HUNG) == "true"


def is_disk_full(pod: Obj) -> bool:
    return _annotation(pod, DISK_FULL) == "true"


def _annotation(obj: Obj, name: str) -> str:
    annotations = obj["metadata"].get("annotations")
    return str(annotations[name]) if annotations and name in annotations else ""


def zone_of(node: Obj | None) -> str:
    return "" if node is None else str((node["metadata"].get("labels") or {}).get(ZONE, ""))
