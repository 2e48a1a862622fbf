"""The state for one sync of a pod by its kubelet: the pod, its node and, while it starts, the objects that it needs."""

from typing import Any

from quorate.kube import Obj
from quorate.kube.ports import Reader
from quorate.simulator.nodes.simulated.admission import rejection_of
from quorate.simulator.nodes.simulated.allocations import NodeAllocations
from quorate.simulator.nodes.simulated.annotations import Behaviour, is_unreachable
from quorate.simulator.nodes.simulated.annotations import behaviour as behaviour_of
from quorate.simulator.nodes.simulated.connections import PEERS, call_error, find_peers
from quorate.simulator.nodes.simulated.decide import recover
from quorate.simulator.nodes.simulated.drivers import VolumeDrivers
from quorate.simulator.nodes.simulated.lifecycle import PodLifecycle
from quorate.simulator.nodes.simulated.mounts import config_problem, find_unattached, mount_problem, needs_of
from quorate.simulator.nodes.simulated.node import address_of
from quorate.simulator.nodes.simulated.resize import requested_resize
from quorate.simulator.nodes.simulated.sync import Idle, Snapshot
from quorate.simulator.runtime.plan import Key


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | Idle | None:
    """Return None for a pod without a node, or whose node does not exist: the pod garbage collector handles that one."""
    pod = reader.get("pods", *key)
    name: str = pod["spec"].get("nodeName", "") if pod is not None else ""
    node = reader.get("nodes", "", name) if name else None
    if pod is None or node is None:
        return None
    uid = pod["metadata"]["uid"]
    lifecycle: PodLifecycle | None = memory if isinstance(memory, PodLifecycle) and memory.uid == uid else None
    if is_unreachable(node):
        return Idle(lifecycle)
    if lifecycle is None and "startTime" in (pod.get("status") or ()):
        lifecycle = recover(pod, 0)
    rejection = rejection_of(reader, pod, node) if lifecycle is None else None
    behaviour = behaviour_of(pod)
    call_errors = _call_errors(reader, pod, behaviour) if behaviour.calls or behaviour.containers else ()
    peers = 0
    if behaviour.needs_peers:
        peers, error = find_peers(reader, pod, behaviour.client)
        if peers < behaviour.needs_peers:
            call_errors = (*call_errors, (PEERS, error))
    if lifecycle is not None and lifecycle.all_started:
        resize = requested_resize(reader, pod, node)
        return Snapshot(
            pod, node, lifecycle, address=lifecycle.address, peers=peers, call_errors=call_errors, resize=resize
        )
    allocations = reader.view(NodeAllocations)
    address = lifecycle.address if lifecycle is not None else ""
    if not address:
        address = address_of(node) if pod["spec"].get("hostNetwork") else allocations.address(name, uid)
    needs = needs_of(pod["spec"])
    config_errors = _config_errors(reader, pod, needs.configured) if needs.configured else ()
    mount_error = ""
    unattached_volumes: tuple[str, ...] = ()
    if pod["spec"].get("volumes") and not (lifecycle and lifecycle.address):
        mount_error = mount_problem(reader, pod)
        if not mount_error and reader.view(VolumeDrivers).attaching:
            unattached_volumes = find_unattached(reader, pod)
    return Snapshot(
        pod,
        node,
        lifecycle,
        address,
        rejection,
        mount_error,
        config_errors,
        allocations.present_images(name, needs.images),
        unattached_volumes,
        peers,
        call_errors,
    )


def _call_errors(reader: Reader, pod: Obj, behaviour: Behaviour) -> tuple[tuple[str, str], ...]:
    """Return (URL, error) of the calls that fail. A pod without an address does not call yet."""
    if not (pod.get("status") or {}).get("podIP"):
        return ()
    calls = dict.fromkeys((*behaviour.calls, *(call for _, own in behaviour.containers for call in own.calls)))
    return tuple((call.url, error) for call in calls if (error := call_error(reader, pod, call)))


def _config_errors(reader: Reader, pod: Obj, containers: tuple[Obj, ...]) -> tuple[tuple[str, str], ...]:
    namespace = pod["metadata"]["namespace"]
    return tuple((c["name"], error) for c in containers if (error := config_problem(reader, namespace, c)))
