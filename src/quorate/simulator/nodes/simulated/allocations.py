"""What the pods of each node use: addresses, images, requested resources. Derived from the cache."""

from collections import defaultdict

from quorate.kube import Obj
from quorate.kube.names import full_name
from quorate.kube.pod import is_finished, pod_requests
from quorate.simulator.nodes.simulated.node import ORDINAL

FIRST_SUBNET = 244 * 256
"""10.244.0.0/24, the default of most network plugins."""
SPARE_SUBNETS = 4096
"""Subnets from here on are for nodes without a number in their name, or whose first subnet is full."""
SLOTS = 253
"""Pod addresses of a /24: .1 is the node's bridge, .0 and .255 are not used."""
NO_IMAGES: frozenset[str] = frozenset()


class NodeAllocations:
    """A view (see contract.controller.View).

    A pod gets its address when it first appears on a node, in round-robin order as in the host-local plugin, so that an address
    is not reused at once.
    """

    resources: tuple[str, ...] = ("nodes", "pods")

    def __init__(self) -> None:
        self._subnets: dict[str, list[int]] = {}
        self._used_subnets: set[int] = set()
        self._taken: dict[str, set[int]] = {}
        self._next: dict[str, int] = {}
        self._pods: dict[str, tuple[str, int, int, int]] = {}
        self._asked: dict[str, list[int]] = {}
        self._images: defaultdict[str, set[str]] = defaultdict(set)

    def apply(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        if resource == "nodes":
            if old is None and new is not None:
                self._subnets_of(new["metadata"]["name"])
        elif new is None:
            if old is not None:
                self._remove_pod(old["metadata"]["uid"])
        elif new["spec"].get("nodeName"):
            self._update_pod(old, new)

    def address(self, node: str, uid: str) -> str:
        """Return the pod's address; "" if the pod is not on the node or is finished."""
        known = self._pods.get(uid)
        if known is None or known[0] != node:
            return ""
        subnets, slot = self._subnets[node], known[1]
        subnet = (FIRST_SUBNET + subnets[slot // SLOTS]) % 65536
        return f"10.{subnet // 256}.{subnet % 256}.{slot % SLOTS + 2}"

    def present_images(self, node: str, images: frozenset[str]) -> frozenset[str]:
        """Return those of the images that the node has."""
        on_node = self._images.get(node)
        if on_node is None:
            return NO_IMAGES
        for image in images:
            if full_name(image) not in on_node:
                return frozenset(other for other in images if full_name(other) in on_node)
        return images

    def requested(self, node: str) -> tuple[int, int, int]:
        """Return (millicores, bytes, pods): the sums over the unfinished pods of the node."""
        cpu, memory, pods = self._asked.get(node, (0, 0, 0))
        return cpu, memory, pods

    def _update_pod(self, old: Obj | None, new: Obj) -> None:
        meta, node = new["metadata"], new["spec"]["nodeName"]
        uid = meta["uid"]
        if is_finished(new):
            self._remove_pod(uid)
        elif uid not in self._pods:
            self._add_pod(node, uid, new)
        elif old and old["metadata"].get("generation") != meta.get("generation") and not meta.get("deletionTimestamp"):
            self._resize_pod(uid, new)
        for found in (new.get("status") or {}).get("containerStatuses") or ():
            if found.get("imageID"):
                self._images[node].add(found["image"])

    def _add_pod(self, node: str, uid: str, pod: Obj) -> None:
        taken = self._taken.get(node)
        if taken is None:
            self._subnets_of(node)
            taken = self._taken[node] = set()
            self._asked[node] = [0, 0, 0]
        address = (pod.get("status") or {}).get("podIP")
        slot = self._slot_of(node, address) if address else None
        if slot is None or slot in taken:
            slot = self._free_slot(node, taken)
        taken.add(slot)
        requested = pod_requests(pod["spec"])
        cpu, memory = requested.get("cpu", 0), requested.get("memory", 0)
        self._pods[uid] = (node, slot, cpu, memory)
        sums = self._asked[node]
        sums[0] += cpu
        sums[1] += memory
        sums[2] += 1

    def _resize_pod(self, uid: str, pod: Obj) -> None:
        node, slot, cpu, memory = self._pods[uid]
        requested, sums = pod_requests(pod["spec"]), self._asked[node]
        self._pods[uid] = (node, slot, requested.get("cpu", 0), requested.get("memory", 0))
        sums[0] += requested.get("cpu", 0) - cpu
        sums[1] += requested.get("memory", 0) - memory

    def _remove_pod(self, uid: str) -> None:
        known = self._pods.pop(uid, None)
        if known is None:
            return
        node, slot, cpu, memory = known
        self._taken[node].discard(slot)
        sums = self._asked[node]
        sums[0] -= cpu
        sums[1] -= memory
        sums[2] -= 1

    def _free_slot(self, node: str, taken: set[int]) -> int:
        subnets = self._subnets[node]
        room = len(subnets) * SLOTS
        if len(taken) >= room:
            subnets.append(self._new_subnet(SPARE_SUBNETS))
            self._next[node], room = room, room + SLOTS
        slot = self._next.get(node, 0)
        while slot % room in taken:
            slot += 1
        self._next[node] = (slot + 1) % room
        return slot % room

    def _slot_of(self, node: str, address: str) -> int | None:
        """Return the slot of an address that a pod already has: it keeps the address after a restart."""
        parts = address.split(".")
        if len(parts) != 4 or parts[0] != "10" or not all(p.isdecimal() for p in parts):
            return None
        subnet = (int(parts[1]) * 256 + int(parts[2]) - FIRST_SUBNET) % 65536
        subnets = self._subnets[node]
        host = int(parts[3]) - 2
        return subnets.index(subnet) * SLOTS + host if subnet in subnets and 0 <= host < SLOTS else None

    def _subnets_of(self, node: str) -> list[int]:
        """A node's subnet follows from the number in its name, so that it is the same after a restart."""
        subnets = self._subnets.get(node)
        if subnets is None:
            number = ORDINAL.search(node)
            wanted = int(number[1]) % SPARE_SUBNETS if number else SPARE_SUBNETS
            if wanted in self._used_subnets:
                wanted = SPARE_SUBNETS
            subnets = self._subnets[node] = [self._new_subnet(wanted)]
        return subnets

    def _new_subnet(self, wanted: int) -> int:
        while wanted in self._used_subnets:
            wanted += 1
        self._used_subnets.add(wanted)
        return wanted
