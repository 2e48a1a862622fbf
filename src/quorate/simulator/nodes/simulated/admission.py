"""The resources of a node: what its pods use, which pods it rejects, and resizes in place."""

import json
from collections import defaultdict
from collections.abc import Iterable

from quorate.kube import Obj
from quorate.kube.caches import by_identity
from quorate.kube.clock import SECOND, Duration
from quorate.kube.names import full_name
from quorate.kube.objects import (
    conditions_of,
    field_at,
    find_condition,
    is_terminating,
    name_of,
    spec_of,
    status_of,
    uid_of,
)
from quorate.kube.pod import container_statuses, host_ports, is_finished, node_of, pod_requests
from quorate.kube.ports import Reader
from quorate.kube.quantity import milli, value
from quorate.kube.selectors import fits_node
from quorate.kube.taints import tolerated
from quorate.kube.times import time_text
from quorate.simulator.nodes.simulated.annotations import behaviour
from quorate.simulator.nodes.simulated.lifecycle import Container, PodLifecycle, Resize, SyncContext, handle_exit
from quorate.simulator.nodes.simulated.node import ORDINAL

# What the pods of each node use: addresses, images, requested resources. Derived from the cache.

FIRST_SUBNET = 244 * 256
"""10.244.0.0/24, the default of most network plugins."""
SPARE_SUBNETS = 4096
"""Subnets from here on are for nodes without a number in their name, or whose first subnet is full."""
SLOTS = 253
"""Pod addresses of a /24: .1 is the node's bridge, .0 and .255 are not used."""
NO_IMAGES: frozenset[str] = frozenset()


class NodeAllocations:
    """A view (see kube.indexer.View).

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
        self._asked: dict[str, tuple[int, int, int]] = {}
        self._images: defaultdict[str, set[str]] = defaultdict(set)

    def apply(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        if resource == "nodes":
            if old is None and new is not None:
                self._subnets_of(name_of(new))
        elif new is None:
            if old is not None:
                self._remove_pod(uid_of(old))
        elif node_of(new):
            self._update_pod(old, new)

    def address(self, node: str, uid: str) -> str:
        """Return the pod's address; "" if the pod is not on the node or is finished."""
        known = self._pods.get(uid)
        if known is None or known[0] != node:
            return ""
        subnets, slot = self._subnets[node], known[1]
        subnet = (FIRST_SUBNET + subnets[slot // SLOTS]) % 65536
        return f"10.{subnet // 256}.{subnet % 256}.{slot % SLOTS + 2}"

    def present_images(self, node: str, images: Iterable[str]) -> frozenset[str]:
        """Return those of the images that the node has."""
        on_node = self._images.get(node, NO_IMAGES)
        return frozenset(image for image in images if full_name(image) in on_node)

    def requested(self, node: str) -> tuple[int, int, int]:
        """Return (millicores, bytes, pods): the sums over the unfinished pods of the node."""
        return self._asked.get(node, (0, 0, 0))

    def _update_pod(self, old: Obj | None, new: Obj) -> None:
        meta, node = new["metadata"], new["spec"]["nodeName"]
        uid = meta["uid"]
        if is_finished(new):
            self._remove_pod(uid)
        elif uid not in self._pods:
            self._add_pod(node, uid, new)
        elif old and old["metadata"].get("generation") != meta.get("generation") and not meta.get("deletionTimestamp"):
            self._reserve(uid, self._pods[uid][0], self._pods[uid][1], new)
        for found in container_statuses(new):
            if found.get("imageID"):
                self._images[node].add(found["image"])

    def _add_pod(self, node: str, uid: str, pod: Obj) -> None:
        taken = self._taken.get(node)
        if taken is None:
            self._subnets_of(node)
            taken = self._taken[node] = set()

        address = status_of(pod).get("podIP")
        slot = self._slot_of(node, address) if address else None
        if slot is None or slot in taken:
            slot = self._free_slot(node, taken)
        self._reserve(uid, node, slot, pod)

    def _reserve(self, uid: str, node: str, slot: int, pod: Obj) -> None:
        """Count the pod's present requests, in place of earlier ones."""
        self._remove_pod(uid)
        requested = pod_requests(pod["spec"])
        self._pods[uid] = (node, slot, requested.get("cpu", 0), requested.get("memory", 0))
        self._taken[node].add(slot)
        self._count(*self._pods[uid], 1)

    def _count(self, node: str, slot: int, cpu: int, memory: int, by: int) -> None:
        all_cpu, all_memory, pods = self.requested(node)
        self._asked[node] = (all_cpu + by * cpu, all_memory + by * memory, pods + by)

    def _remove_pod(self, uid: str) -> None:
        known = self._pods.pop(uid, None)
        if known is not None:
            self._taken[known[0]].discard(known[1])
            self._count(*known, -1)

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


# Pods that their node cannot run, for example because a client bypassed the scheduler (kubelet: lifecycle/predicate).
#
# Such a pod fails with one of these reasons: OutOfpods, OutOfcpu, OutOfmemory and those of other resources, NodeAffinity,
# NodePorts,
# TaintToleration, UnexpectedAdmissionError.

DEVICE_ERROR = "UnexpectedAdmissionError"
DEVICE_UNAVAILABLE = (
    "Allocate failed due to no healthy devices present; cannot allocate unhealthy devices example.com/device, "
    "which is unexpected"
)
_ANY_ADDRESS = "0.0.0.0"


def rejection_of(reader: Reader, pod: Obj, node: Obj) -> tuple[str, str] | None:
    """Return (reason, message) if the node cannot accept the pod."""
    name = name_of(node)
    if behaviour(pod).fault == DEVICE_ERROR:
        return DEVICE_ERROR, DEVICE_UNAVAILABLE
    try:
        capacity = capacity_of(node)
    except ValueError:
        return None
    cpu, memory, pods = reader.view(NodeAllocations).requested(name)
    requested = (name for c in pod["spec"]["containers"] for name in field_at(c, "resources", "requests"))
    other_resources = any(name not in ("cpu", "memory") for name in requested)
    if other_resources or pods > capacity["pods"] or cpu > capacity["cpu"] or memory > capacity["memory"]:
        # The node is overcommitted. This pod is rejected only if the pods accepted before it leave no room.
        rejection = insufficient_resources(reader, pod, name, capacity)
        if rejection is not None:
            return rejection
    return _affinity_mismatch(pod, node) or _port_conflict(reader, pod, name) or _untolerated_taint(pod, node)


def capacity_of(node: Obj) -> dict[str, int]:
    """Return what the node has for pods. Raises ValueError if it reports an invalid quantity."""
    return _capacity(status_of(node).get("allocatable") or {})


@by_identity
def _capacity(limits: Obj) -> dict[str, int]:
    others = {name: value(amount) for name, amount in limits.items() if name != "cpu"}
    return {"pods": 0, "memory": 0, **others, "cpu": milli(limits.get("cpu", 0))}


def insufficient_resources(reader: Reader, pod: Obj, node: str, capacity: dict[str, int]) -> tuple[str, str] | None:
    """Return (reason, message) if the pods that the node has accepted leave no room for this one."""
    own_requests = _requests(pod["spec"])
    used = dict.fromkeys(own_requests, 0)
    for other in _accepted_before(reader, pod, node):
        theirs = _requests(_allocated_spec(other))
        used = {name: amount + theirs.get(name, 0) for name, amount in used.items()}
    for resource, requested in own_requests.items():
        # A resource that the node does not know belongs to the cluster.
        if requested and resource in capacity and used[resource] + requested > capacity[resource]:
            return f"OutOf{resource}", (
                f"Node didn't have enough resource: {resource}, requested: {requested}, used: {used[resource]}, "
                f"capacity: {capacity[resource]}"
            )
    return None


def _accepted_before(reader: Reader, pod: Obj, node: str) -> list[Obj]:
    """Return the other pods that the node has accepted, and that have not finished."""
    others = (other for other in reader.indexed("pods", "node", node) if uid_of(other) != uid_of(pod))
    return [other for other in others if status_of(other).get("startTime") and not is_finished(other)]


def _allocated_spec(pod: Obj) -> Obj:
    """Return the spec with the resources that the node has given the pod: a resize may be pending."""
    spec: Obj = pod["spec"]
    if (pod["metadata"].get("generation") or 1) < 2:
        return spec
    given = {c["name"]: c.get("allocatedResources") for c in pod["status"].get("containerStatuses") or ()}
    containers = [
        {**c, "resources": {"requests": given[c["name"]]}} if given.get(c["name"]) else c for c in spec["containers"]
    ]
    return {**spec, "containers": containers}


def _requests(spec: Obj) -> dict[str, int]:
    return {"pods": 1, "cpu": 0, "memory": 0, **pod_requests(spec)}


def _port_conflict(reader: Reader, pod: Obj, node: str) -> tuple[str, str] | None:
    """Return the rejection of a pod whose host port is taken."""
    for address, *port in host_ports(pod["spec"]):
        taken = (
            a for other in _accepted_before(reader, pod, node) for a, *rest in host_ports(other["spec"]) if rest == port
        )
        if any(address == a or _ANY_ADDRESS in (address, a) for a in taken):
            return "NodePorts", "Predicate NodePorts failed: node(s) didn't have free ports for the requested pod ports"
    return None


def _untolerated_taint(pod: Obj, node: Obj) -> tuple[str, str] | None:
    for taint in spec_of(node).get("taints") or ():
        if taint["effect"] == "NoExecute" and not tolerated(taint, pod["spec"].get("tolerations") or ()):
            detail = "node(s) had taints that the pod didn't tolerate"
            return "TaintToleration", f"Predicate TaintToleration failed: {detail}"
    return None


def _affinity_mismatch(pod: Obj, node: Obj) -> tuple[str, str] | None:
    detail = "node(s) didn't match Pod's node affinity/selector"
    return None if fits_node(pod, node) else ("NodeAffinity", f"Predicate NodeAffinity failed: {detail}")


# Resizes of running pods in place (Kubernetes: pkg/kubelet/allocation, pkg/kubelet/events).
#
# The spec has the desired resources. The container statuses have the allocated ones until the node has room and the resize is
# done.

RETRY_INTERVAL: Duration = 10 * SECOND
"""While a resize waits for room. A kubelet also tries as soon as another pod leaves."""
ACTUATION: Duration = SECOND
"""From the allocation until the runtime has changed the containers' limits."""
PENDING, IN_PROGRESS = "PodResizePending", "PodResizeInProgress"


def requested_resize(reader: Reader, pod: Obj, node: Obj) -> Resize | None:
    """Return what prevents the resize that the spec asks for; None if it asks for none."""
    if not is_resized(pod):
        return None
    capacity, requested = capacity_of(node), pod_requests(pod["spec"])
    for resource in ("memory", "cpu"):
        if requested.get(resource, 0) > capacity[resource]:
            detail = f"{resource}, requested: {requested[resource]}, capacity: {capacity[resource]}"
            return Resize("Infeasible", f"Node didn't have enough capacity: {detail}")
    rejection = insufficient_resources(reader, pod, name_of(node), capacity)
    return Resize("Deferred", rejection[1]) if rejection is not None else Resize()


def is_resized(pod: Obj) -> bool:
    """Whether a running container has other resources than its spec says."""
    if (pod["metadata"].get("generation") or 1) < 2 or is_terminating(pod):
        return False
    statuses = {c["name"]: c for c in container_statuses(pod)}
    return any(
        "running" in (statuses.get(c["name"], {}).get("state") or {})
        and (statuses[c["name"]].get("resources") or {}) != (c.get("resources") or {})
        for c in pod["spec"]["containers"]
    )


def advance_resize(sync: SyncContext, lifecycle: PodLifecycle) -> PodLifecycle:
    """Report a resize that has to wait, begin one for which there is room, or end it."""
    resize = sync.snapshot.resize
    if resize is None or lifecycle.phase:
        return lifecycle._replace(resize="", resized_at=None) if lifecycle.resize else lifecycle
    if resize.reason:
        if not _is_reported(sync.pod, resize):
            message = _message(sync.pod, f"Pod resize {resize.reason}", resize.message)
            sync.record_event("Warning", f"Resize{resize.reason}", message)
        if resize.reason == "Deferred":
            sync.requeue(sync.now + RETRY_INTERVAL)
        return lifecycle._replace(resize=resize.reason, resized_at=None)
    if lifecycle.resized_at is None:
        sync.record_event("Normal", "ResizeStarted", _message(sync.pod, "Pod resize started"))
        sync.requeue(sync.now + ACTUATION)
        return lifecycle._replace(resize="InProgress", resized_at=sync.now + ACTUATION)
    if not sync.is_due(lifecycle.resized_at):
        return lifecycle
    statuses = {c["name"]: c for c in sync.pod["status"]["containerStatuses"]}
    specs = sync.pod["spec"]["containers"]
    containers = tuple(
        _restart(sync, spec, container) if _needs_restart(spec, statuses[spec["name"]]) else container
        for spec, container in zip(specs, lifecycle.containers, strict=True)
    )
    sync.record_event("Normal", "ResizeCompleted", _message(sync.pod, "Pod resize completed"))
    return lifecycle._replace(containers=containers, resize="", resized_at=None)


def _needs_restart(spec: Obj, status: Obj) -> bool:
    """Whether a resource has changed whose resizePolicy is RestartContainer."""
    policies = {p["resourceName"] for p in spec.get("resizePolicy") or () if p["restartPolicy"] == "RestartContainer"}
    old, new = status.get("resources") or {}, spec.get("resources") or {}
    return any(
        (old.get(part) or {}).get(name) != (new.get(part) or {}).get(name)
        for name in policies
        for part in ("requests", "limits")
    )


def _restart(sync: SyncContext, spec: Obj, container: Container) -> Container:
    if container.state != "running":
        return container
    message = f"Container {container.name} resize requires restart"
    sync.record_event("Normal", "Killing", message, container.name)
    sync.requeue(sync.now)
    return handle_exit(sync, spec, container._replace(crash_backoff=0), "main", 0, "Completed")._replace(due=sync.now)


def _is_reported(pod: Obj, resize: Resize) -> bool:
    old = find_condition(conditions_of(pod), PENDING) or {}
    generation = pod["metadata"].get("generation")
    return (old.get("reason"), old.get("observedGeneration")) == (resize.reason, generation)


def _message(pod: Obj, prefix: str, error: str = "") -> str:
    """Return the text of an event, with the desired resources as JSON."""
    summary: Obj = {}
    for field in ("initContainers", "containers"):
        if pod["spec"].get(field):
            summary[field] = [{"name": c["name"], "resources": _sorted(c)} for c in pod["spec"][field]]
    summary["generation"] = pod["metadata"].get("generation")
    if error:
        summary["error"] = error
    return f"{prefix}: {json.dumps(summary, separators=(',', ':'))}"


def _sorted(container: Obj) -> Obj:
    resources = container.get("resources") or {}
    return {part: dict(sorted(resources[part].items())) for part in ("limits", "requests") if resources.get(part)}


def allocated_containers(pod: Obj, in_progress: bool) -> list[Obj]:
    """Return the containers of the spec with the resources that they have now.

    While a resize is in progress, what the node has reserved (`allocatedResources`) is already the new amount.
    """
    statuses = {c["name"]: c for c in container_statuses(pod)}
    out = []
    for spec in pod["spec"]["containers"]:
        resources = statuses.get(spec["name"], {}).get("resources")
        reserved = (spec.get("resources") or {}).get("requests") if in_progress else None
        out.append({**spec, "resources": resources, "allocated": reserved})
    return out


def with_resize_condition(sync: SyncContext, lifecycle: PodLifecycle, conditions: list[Obj]) -> list[Obj]:
    """Return the pod's conditions with the one that reports its resize."""
    others = [c for c in conditions if c["type"] not in (PENDING, IN_PROGRESS)]
    if not lifecycle.resize:
        return others
    resize, kind = sync.snapshot.resize, IN_PROGRESS if lifecycle.resize == "InProgress" else PENDING
    fields = {"reason": resize.reason, "message": resize.message} if resize is not None and resize.reason else {}
    generation, old = sync.pod["metadata"].get("generation"), find_condition(conditions, kind) or {}
    if all(old.get(name) == value for name, value in {**fields, "observedGeneration": generation}.items()):
        return [*others, old]
    now = time_text(sync.now)
    since = old["lastTransitionTime"] if old and old.get("reason") == fields.get("reason") else now
    new = {"type": kind, "observedGeneration": generation, "status": "True", "lastProbeTime": now}
    return [*others, {**new, "lastTransitionTime": since, **fields}]
