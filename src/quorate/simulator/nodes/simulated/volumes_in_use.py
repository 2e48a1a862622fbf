"""Maintains status.volumesInUse of the nodes: these volumes must not be detached. Keys are nodes."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.claims import unique_volume_name
from quorate.kube.clock import Instant
from quorate.kube.pod import is_finished
from quorate.kube.ports import Reader
from quorate.simulator.nodes.simulated.annotations import has_reachability_changed, is_unreachable
from quorate.simulator.nodes.simulated.drivers import VolumeDrivers
from quorate.simulator.nodes.simulated.mounts import attachable
from quorate.simulator.runtime.controller import Controller, Watch
from quorate.simulator.runtime.plan import NOTHING, Key, Patch, Plan, Ref


@dataclass(frozen=True, slots=True)
class Snapshot:
    """`names`: the unique names of the volumes that the node's pods use, sorted."""

    node: Obj
    names: tuple[str, ...]


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    """Return None while the kubelet is stopped: the last list stays."""
    node = reader.get("nodes", "", key[1])
    if node is None or is_unreachable(node):
        return None
    found = set()
    for pod in reader.indexed("pods", "node", key[1]):
        if pod["spec"].get("volumes") and not is_finished(pod):
            found |= {unique_volume_name(volume) for _, volume in attachable(reader, pod)}
    return Snapshot(node, tuple(sorted(found)))


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    old = (snapshot.node.get("status") or {}).get("volumesInUse") or []
    if list(snapshot.names) == old:
        return NOTHING
    ref = Ref.of("nodes", snapshot.node)
    return Plan((Patch(ref, {"status": {"volumesInUse": list(snapshot.names) or None}}, "merge", "status"),))


def pod_keys(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the node of a pod with attachable volumes that was added, deleted, or has finished."""
    if not reader.view(VolumeDrivers).attaching:
        return ()
    pod = new if new is not None else old
    assert pod is not None
    node = pod["spec"].get("nodeName")
    if not node or not pod["spec"].get("volumes"):
        return ()
    if (
        old is not None
        and new is not None
        and old["spec"].get("nodeName") == node
        and is_finished(old) == is_finished(new)
    ):
        return ()
    return (("", node),) if attachable(reader, pod) else ()


def node_keys(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the node if its kubelet stopped or started."""
    if old is None or new is None or not has_reachability_changed(old, new):
        return ()
    return (("", new["metadata"]["name"]),)


CONTROLLER = Controller(
    name="kubelet-volumes",
    watches=(Watch("pods", pod_keys), Watch("nodes", node_keys)),
    take_snapshot=take_snapshot,
    decide=decide,
    views=(VolumeDrivers,),
    user="system:nodes",
    field_manager="kubelet",
)
