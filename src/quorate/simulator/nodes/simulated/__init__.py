"""Simulated nodes: kubelets that run pods without containers. `annotations.py` lists the annotations that control them."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.kube.claims import VOLUME_ATTACHMENTS, is_attached, node_of, volume_of
from quorate.kube.clock import SECOND, Duration
from quorate.kube.indexer import key_of
from quorate.kube.ports import Reader
from quorate.simulator.nodes.simulated import node as heartbeat
from quorate.simulator.nodes.simulated import volumes as volumes_in_use
from quorate.simulator.nodes.simulated.admission import NodeAllocations
from quorate.simulator.nodes.simulated.annotations import has_reachability_changed
from quorate.simulator.nodes.simulated.kubelet import decide, take_snapshot
from quorate.simulator.nodes.simulated.volumes import VolumeDrivers
from quorate.simulator.runtime.controller import Controller, Key, Watch


def _pod_keys(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the key of a pod that is bound to a node."""
    pod = new or old or {}
    meta = pod["metadata"]
    return ((meta["namespace"], meta["name"]),) if pod["spec"].get("nodeName") else ()


def _node_keys(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return all pods of a node that was added or deleted, or whose kubelet stopped or started."""
    if old is not None and new is not None and not has_reachability_changed(old, new):
        return ()
    name = (new or old or {})["metadata"]["name"]
    return [key_of(p) for p in reader.indexed("pods", "node", name)]


def _attachment_keys(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the pods on the node that use the volume, once it is attached."""
    if new is None or not is_attached(new) or (old is not None and is_attached(old)):
        return ()
    volume = reader.get("persistentvolumes", "", volume_of(new))
    ref = (volume or {}).get("spec", {}).get("claimRef") or {}
    pods = reader.indexed("pods", "claim", f"{ref.get('namespace')}/{ref.get('name')}")
    return [key_of(p) for p in pods if p["spec"].get("nodeName") == node_of(new)]


KUBELET = Controller(
    name="kubelet",
    watches=(Watch("pods", _pod_keys), Watch("nodes", _node_keys), Watch(VOLUME_ATTACHMENTS, _attachment_keys)),
    take_snapshot=take_snapshot,
    decide=decide,
    views=(NodeAllocations, VolumeDrivers),
    user="system:nodes",
    field_manager="kubelet",
)


def controllers(grace: Duration = 40 * SECOND, heartbeats: bool = True) -> tuple[Controller, ...]:
    """`grace`: how long the control plane waits for a node's heartbeat (--node-monitor-grace-period).

    `heartbeats` False saves those that change nothing.
    """
    return (KUBELET, heartbeat.controller(grace, saved=not heartbeats), volumes_in_use.CONTROLLER)
