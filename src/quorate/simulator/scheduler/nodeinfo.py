"""A node as the scheduler sees it: its allocatable resources and running sums of its pods' requests."""

from quorate.kube import Obj
from quorate.kube.pod import Amounts, amounts
from quorate.simulator.runtime.plan import Key
from quorate.simulator.scheduler.podinfo import PodInfo, Port

MAX_CACHED_SELECTORS = 512
"""Distinct node selectors cached per node. A full cache is emptied."""


class NodeInfo:
    """`node` is None if only pods refer to this name; no pod is scheduled to it then.

    `bit` stands for the node in sets of nodes (see NodeTable); 0 if it does not exist.
    """

    __slots__ = (
        "bit",
        "cpu",
        "labels",
        "max_pods",
        "memory",
        "name",
        "node",
        "nominated",
        "pods",
        "ports",
        "scalars",
        "score_cpu",
        "score_memory",
        "selector_cache",
        "storage",
        "taints",
        "unschedulable",
        "used_cpu",
        "used_memory",
        "used_scalars",
        "used_storage",
    )

    def __init__(self, name: str) -> None:
        self.name = name
        self.bit = 0
        self.node: Obj | None = None
        self.labels: dict[str, str] = {}
        self.taints: tuple[Obj, ...] = ()
        self.unschedulable = False
        self.cpu = self.memory = self.storage = self.max_pods = 0
        self.scalars: Amounts = {}
        self.used_cpu = self.used_memory = self.used_storage = 0
        self.score_cpu = self.score_memory = 0
        self.used_scalars: Amounts = {}
        self.pods: dict[Key, PodInfo] = {}
        self.nominated: dict[Key, PodInfo] = {}
        self.ports: dict[Port, int] = {}
        self.selector_cache: dict[bytes, bool] = {}

    def set_node(self, node: Obj | None) -> None:
        """Apply a new version of the Node object; None if it was deleted."""
        before, allocatable = _allocatable(self.node), _allocatable(node)
        self.set_labels_and_taints(node)
        if node is None:
            self.bit = 0
        if allocatable != before:
            has = amounts(allocatable)
            self.cpu, self.memory = has.pop("cpu", 0), has.pop("memory", 0)
            self.storage, self.max_pods = has.pop("ephemeral-storage", 0), has.pop("pods", 0)
            self.scalars = dict(has)

    def set_labels_and_taints(self, node: Obj | None) -> None:
        """Apply the part of a Node object that is enough for NODE_PLUGINS."""
        self.node = node
        spec = (node or {}).get("spec") or {}
        self.labels = ((node or {}).get("metadata") or {}).get("labels") or {}
        self.taints = tuple(spec.get("taints") or ())
        self.unschedulable = bool(spec.get("unschedulable"))
        self.selector_cache.clear()

    def add(self, pod: PodInfo) -> None:
        self.pods[pod.key] = pod
        self._count(pod, 1)

    def remove(self, pod: PodInfo) -> None:
        del self.pods[pod.key]
        self._count(pod, -1)

    def _count(self, pod: PodInfo, by: int) -> None:
        cpu, memory, storage, scalars, score_cpu, score_memory, ports = pod.requests
        self.used_cpu += by * cpu
        self.used_memory += by * memory
        self.used_storage += by * storage
        self.score_cpu += by * score_cpu
        self.score_memory += by * score_memory
        for name, amount in scalars:
            self.used_scalars[name] = self.used_scalars.get(name, 0) + by * amount
        for port in ports:
            left = self.ports.get(port, 0) + by
            if left:
                self.ports[port] = left
            else:
                self.ports.pop(port, None)

    def copy(self) -> "NodeInfo":
        """Return a copy for trying out other pods; the Node object and results that depend only on it are shared."""
        out = NodeInfo.__new__(NodeInfo)
        for slot in NodeInfo.__slots__:
            setattr(out, slot, getattr(self, slot))
        out.pods, out.nominated = dict(self.pods), dict(self.nominated)
        out.used_scalars, out.ports = dict(self.used_scalars), dict(self.ports)
        return out

    @property
    def existing(self) -> Obj:
        """The Node object. Only valid while it exists."""
        assert self.node is not None
        return self.node


def _allocatable(node: Obj | None) -> Obj | None:
    return None if node is None else (node.get("status") or {}).get("allocatable")
