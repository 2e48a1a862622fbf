"""Nodes as the scheduler sees them, and sets of them."""

from collections.abc import Callable, Hashable, Iterable
from copy import copy
from itertools import compress
from typing import Any, TypeVar

from quorate.kube import Obj
from quorate.kube.objects import labels_of, spec_of, status_of
from quorate.kube.pod import Amounts, amounts
from quorate.simulator.runtime.controller import Key
from quorate.simulator.scheduler.podinfo import PodInfo, Port

# A node as the scheduler sees it: its allocatable resources and running sums of its pods' requests.


class NodeInfo:
    """`node` is None if only pods refer to this name; no pod is scheduled to it then.

    `bit` stands for the node in sets of nodes (see NodeTable); 0 if it does not exist.
    """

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
        spec, self.labels = spec_of(node or {}), labels_of(node or {})
        self.taints = tuple(spec.get("taints") or ())
        self.unschedulable = bool(spec.get("unschedulable"))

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
            add_count(self.ports, port, by)

    def copy(self) -> "NodeInfo":
        """Return a copy for trying out other pods; the Node object and results that depend only on it are shared."""
        out = copy(self)
        out.pods, out.nominated = dict(self.pods), dict(self.nominated)
        out.used_scalars, out.ports = dict(self.used_scalars), dict(self.ports)
        return out

    @property
    def existing(self) -> Obj:
        """The Node object. Only valid while it exists."""
        assert self.node is not None
        return self.node


def _allocatable(node: Obj | None) -> Obj | None:
    return None if node is None else status_of(node).get("allocatable")


def add_count(counts: dict[Any, int], key: Hashable, by: int) -> None:
    """Change a count. Counts of 0 are left out."""
    counts[key] = counts.get(key, 0) + by
    if not counts[key]:
        del counts[key]


# The nodes in order of their names, and sets of them as the bits of an integer.
#
# Filters and scores work on such sets: nodes that they cannot distinguish are handled together, and a result for a node is kept
# until that node changes.

A = TypeVar("A")
T = TypeVar("T")
V = TypeVar("V", bound=Hashable)

NodeSet = int
"""Bit n represents the node at position n of the table (`NodeInfo.bit`)."""

MAX_GROUPINGS = 256
"""Of those by Node object, and of those by usage. Beyond this number the oldest is dropped."""


FEW_NODES = 8
"""Up to this number it is cheaper to pick the nodes of a set one by one than to go through the table."""


_DIGITS = bytes.maketrans(b"01", b"\0\1")


class Grouping:
    """The nodes by the result of a function. It has to be called again for the `stale` ones."""

    def __init__(self, stale: NodeSet) -> None:
        self.groups: dict[Any, NodeSet] = {}
        self.stale = stale


class NodeTable:
    """Valid until a node is added or deleted. The view reports other changes: `node_changed`, `usage_changed`."""

    def __init__(self, nodes: list[NodeInfo]) -> None:
        self.nodes = nodes
        self.encoded_names = [node.name.encode() for node in nodes]
        self.all: NodeSet = (1 << len(nodes)) - 1
        for position, node in enumerate(nodes):
            node.bit = 1 << position
        self._by_node: dict[Hashable, Grouping] = {}
        self._by_usage: dict[Hashable, Grouping] = {}
        self._used: NodeSet = 0
        """Nodes whose usage changed, and that are not yet marked as stale."""

    def node_changed(self, node: NodeInfo) -> None:
        for grouping in self._by_node.values():
            grouping.stale |= node.bit
        self._used |= node.bit

    def usage_changed(self, node: NodeInfo) -> None:
        self._used |= node.bit

    def members(self, nodes: NodeSet) -> list[NodeInfo]:
        """Return the nodes of a set, in order."""
        return pick(self.nodes, nodes)

    def span(self, first: int, count: int) -> NodeSet:
        """Return `count` nodes from the position `first` on; the last node is followed by the first."""
        size = len(self.nodes)
        nodes = ((1 << min(count, size)) - 1) << first
        return (nodes | nodes >> size) & self.all

    def domains(self, key: str) -> dict[str | None, NodeSet]:
        """Return the nodes by the value of a label; those without it under None."""
        return self.by_node(key, self.all, _label, key)

    def by_node(
        self, key: Hashable, among: NodeSet, function: Callable[[A, NodeInfo], V], argument: A
    ) -> dict[V, NodeSet]:
        """Return the nodes by `function(argument, node)`, which depends only on `key` and the Node object.

        The result is shared, and only its nodes that are `among` the given ones count.
        """
        return self._groups(self._by_node, key, among, function, argument)

    def by_usage(self, among: NodeSet, function: Callable[[A, NodeInfo], V], argument: A) -> dict[V, NodeSet]:
        """Like `by_node`, for a function that also depends on the pods of the node. It is the key, with its argument."""
        if self._used:
            for other in self._by_usage.values():
                other.stale |= self._used
            self._used = 0
        return self._groups(self._by_usage, (function, argument), among, function, argument)

    def _groups(
        self,
        groupings: dict[Hashable, Grouping],
        key: Hashable,
        among: NodeSet,
        function: Callable[[A, NodeInfo], V],
        argument: A,
    ) -> dict[V, NodeSet]:
        grouping = groupings.get(key)
        if grouping is None:
            if len(groupings) >= MAX_GROUPINGS:
                del groupings[next(iter(groupings))]
            grouping = groupings[key] = Grouping(self.all)
        if stale := grouping.stale & among:
            groups = within(grouping.groups, self.all ^ stale)
            for node in pick(self.nodes, stale):
                result = function(argument, node)
                groups[result] = groups.get(result, 0) | node.bit
            grouping.groups = groups
            grouping.stale ^= stale
        return grouping.groups


def _label(key: str, node: NodeInfo) -> str | None:
    return node.labels.get(key)


def pick(items: list[T], nodes: NodeSet) -> list[T]:
    """Return the items of these nodes, from a list with one item for each node of the table."""
    if nodes.bit_count() > FEW_NODES:
        return list(compress(items, bin(nodes)[:1:-1].encode().translate(_DIGITS)))
    found = []
    while nodes:
        first = nodes & -nodes
        found.append(items[first.bit_length() - 1])
        nodes ^= first
    return found


def node_set(nodes: Iterable[NodeInfo]) -> NodeSet:
    """Return the set of these nodes of the present table."""
    found = 0
    for node in nodes:
        found |= node.bit
    return found


def within(groups: dict[V, NodeSet], among: NodeSet) -> dict[V, NodeSet]:
    """Return the groups with only these nodes; none of them is empty."""
    return {result: common for result, nodes in groups.items() if (common := nodes & among)}
