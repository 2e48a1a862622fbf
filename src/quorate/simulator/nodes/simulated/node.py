"""A simulated Node object: how its kubelet registers it, and the status that the kubelet posts."""

import hashlib
import re
from functools import lru_cache

from quorate.kube import Obj
from quorate.kube.caches import by_identity
from quorate.kube.clock import Instant
from quorate.kube.names import HOSTNAME, REGION, ZONE
from quorate.kube.times import time_text

ARCHITECTURE = "kubernetes.io/arch"
KUBELET_VERSION = "v1.36.0"

HEALTHY = (
    ("MemoryPressure", "False", "KubeletHasSufficientMemory", "kubelet has sufficient memory available"),
    ("DiskPressure", "False", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"),
    ("PIDPressure", "False", "KubeletHasSufficientPID", "kubelet has sufficient PID available"),
    ("Ready", "True", "KubeletReady", "kubelet is posting ready status"),
)
"""(type, status, reason, message) of the conditions that a healthy kubelet posts, in its order."""
ORDINAL = re.compile(r"(\d+)$")
"""The number at the end of a node's name."""
_ANNOTATIONS = {"volumes.kubernetes.io/controller-managed-attach-detach": "true"}
_DAEMON_ENDPOINTS = {"kubeletEndpoint": {"Port": 10250}}


def node(
    name: str,
    zone: str = "",
    region: str = "",
    cpu: str = "4",
    memory: str = "16Gi",
    pods: int = 110,
    ephemeral: str = "100Gi",
    now: Instant = 0,
) -> Obj:
    """Return a Node as its kubelet registers it, ready at `now`. `zone` and `region` "" leave out the labels.

    Nodes share their equal parts, as committed objects do: do not change them.
    """
    labels = own_labels(name)
    if region:
        labels[REGION] = region
    if zone:
        labels[ZONE] = zone
    status = {**machine_status(name, cpu, memory, pods, ephemeral), "conditions": healthy_conditions((), now)}
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "labels": labels, "annotations": _ANNOTATIONS},
        "spec": {},
        "status": status,
    }


def own_labels(name: str) -> dict[str, str]:
    """The labels that every kubelet gives its node."""
    return {
        "beta.kubernetes.io/arch": "amd64",
        "beta.kubernetes.io/os": "linux",
        ARCHITECTURE: "amd64",
        HOSTNAME: name,
        "kubernetes.io/os": "linux",
    }


def machine_status(name: str, cpu: str = "4", memory: str = "16Gi", pods: int = 110, ephemeral: str = "100Gi") -> Obj:
    """Return the status that describes the machine: everything but the conditions."""
    amounts = _amounts(cpu, memory, pods, ephemeral)
    identity = hashlib.sha256(name.encode()).hexdigest()
    return {
        "addresses": [{"type": "InternalIP", "address": internal_ip(name)}, {"type": "Hostname", "address": name}],
        "allocatable": amounts,
        "capacity": amounts,
        "daemonEndpoints": _DAEMON_ENDPOINTS,
        "nodeInfo": {
            "architecture": "amd64",
            "bootID": _uuid(identity[16:48]),
            "containerRuntimeVersion": "containerd://2.2.1",
            "kernelVersion": "6.12.0-quorate",
            "kubeProxyVersion": "",
            "kubeletVersion": KUBELET_VERSION,
            "machineID": identity[:32],
            "operatingSystem": "linux",
            "osImage": "Quorate simulated node",
            "systemUUID": _uuid(identity[32:64]),
        },
    }


@lru_cache(maxsize=64)
def _amounts(cpu: str, memory: str, pods: int, ephemeral: str) -> Obj:
    return {"cpu": cpu, "ephemeral-storage": ephemeral, "memory": memory, "pods": str(pods)}


def healthy_conditions(before: tuple[Obj, ...] | list[Obj], now: Instant) -> list[Obj]:
    """Return the kubelet's conditions, posted at `now`. A transition time changes only with its status.

    Conditions of other writers in `before` (NetworkUnavailable, a node problem detector's) are kept.
    """
    stamp = time_text(now)
    if not before:
        return _healthy_conditions(stamp, (stamp,) * len(HEALTHY))
    was = {c["type"]: c for c in before}
    transitions = []
    for kind, status, _, _ in HEALTHY:
        old = was.pop(kind, None)
        transitions.append(old["lastTransitionTime"] if old is not None and old["status"] == status else stamp)
    own = _healthy_conditions(stamp, tuple(transitions))
    return [*was.values(), *own] if was else own


@lru_cache(maxsize=64)
def _healthy_conditions(stamp: str, transitions: tuple[str, ...]) -> list[Obj]:
    return [
        {
            "type": kind,
            "status": status,
            "lastHeartbeatTime": stamp,
            "lastTransitionTime": since,
            "reason": reason,
            "message": message,
        }
        for (kind, status, reason, message), since in zip(HEALTHY, transitions, strict=True)
    ]


def is_healthy(found: Obj) -> bool:
    """Whether the API already has the conditions that this kubelet posts."""
    conditions = (found.get("status") or {}).get("conditions")
    return _are_healthy(conditions) if conditions else False


@by_identity
def _are_healthy(conditions: list[Obj]) -> bool:
    posted = {c["type"]: (c["status"], c.get("reason")) for c in conditions}
    return all(posted.get(kind) == (status, reason) for kind, status, reason, _ in HEALTHY)


def internal_ip(name: str) -> str:
    """Return 172.18.x.y, from the number at the end of the node's name, else from a hash of the name."""
    ordinal = ORDINAL.search(name)
    number = int(ordinal[1]) if ordinal else int.from_bytes(hashlib.sha256(name.encode()).digest()[:2], "big")
    high, low = divmod(number % 65_000 + 2, 250)
    return f"172.18.{high % 256}.{low + 1}"


def address_of(found: Obj) -> str:
    for address in (found.get("status") or {}).get("addresses") or ():
        if address["type"] == "InternalIP":
            return str(address["address"])
    return internal_ip(found["metadata"]["name"])


def can_execute(found: Obj, architecture: str) -> bool:
    """Whether the node has this architecture, as its label says."""
    return (found["metadata"].get("labels") or {}).get(ARCHITECTURE, architecture) == architecture


def _uuid(digits: str) -> str:
    return f"{digits[:8]}-{digits[8:12]}-{digits[12:16]}-{digits[16:20]}-{digits[20:32]}"
