"""Simulated nodes: kubelets that run pods without containers. `annotations.py` lists the annotations that control them."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.kube.claims import VOLUME_ATTACHMENTS, VOLUMES, is_attached, node_of, volume_of
from quorate.kube.clock import SECOND, Duration
from quorate.kube.objects import field_at, key_of, name_of
from quorate.kube.ports import Reader
from quorate.simulator.nodes.simulated import node as heartbeat
from quorate.simulator.nodes.simulated import volumes as volumes_in_use
from quorate.simulator.nodes.simulated.admission import NodeAllocations
from quorate.simulator.nodes.simulated.annotations import kubelet_state
from quorate.simulator.nodes.simulated.kubelet import decide, take_snapshot
from quorate.simulator.nodes.simulated.volumes import VolumeDrivers
from quorate.simulator.runtime.controller import Controller, Key, Watch, bound_pod, if_changed, keys_of


def _node_keys(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return all pods of a node that was added or deleted, or whose kubelet stopped or started."""
    return keys_of(reader.indexed("pods", "node", name_of(new or old or {})))


def _attachment_keys(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the pods on the node that use the volume, once it is attached."""
    if new is None or not is_attached(new) or (old is not None and is_attached(old)):
        return ()
    volume = reader.get(VOLUMES, "", volume_of(new))
    ref = field_at(volume, "spec", "claimRef")
    pods = reader.indexed("pods", "claim", f"{ref.get('namespace')}/{ref.get('name')}")
    return [key_of(p) for p in pods if p["spec"].get("nodeName") == node_of(new)]


KUBELET = Controller(
    name="kubelet",
    watches=(
        Watch("pods", bound_pod),
        Watch("nodes", if_changed(kubelet_state, _node_keys)),
        Watch(VOLUME_ATTACHMENTS, _attachment_keys),
    ),
    take_snapshot=take_snapshot,
    decide=decide,
    views=(NodeAllocations, VolumeDrivers),
    user="system:nodes",
    field_manager="kubelet",
)


def controllers(grace: Duration = 50 * SECOND, heartbeats: bool = True) -> tuple[Controller, ...]:
    """`grace`: how long the control plane waits for a node's heartbeat (--node-monitor-grace-period).

    `heartbeats` False saves those that change nothing.
    """
    return (KUBELET, heartbeat.controller(grace, saved=not heartbeats), volumes_in_use.CONTROLLER)
