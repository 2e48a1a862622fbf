"""The nodes in order of their names, and sets of them as the bits of an integer.

Filters and scores work on such sets: nodes that they cannot tell apart are handled together, and a result for a node is kept
until that node changes.
"""

from collections.abc import Callable, Hashable, Iterable
from itertools import compress
from typing import Any, TypeVar

from quorate.simulator.scheduler.nodeinfo import NodeInfo

A = TypeVar("A")
T = TypeVar("T")
V = TypeVar("V", bound=Hashable)

NodeSet = int
"""Bit n stands for the node at position n of the table (`NodeInfo.bit`)."""

MAX_GROUPINGS = 256
"""Of those by Node object, and of those by usage. Beyond this number the oldest is dropped."""
FEW_NODES = 8
"""Up to this number it is cheaper to pick the nodes of a set one by one than to go through the table."""
_DIGITS = bytes.maketrans(b"01", b"\0\1")


class Grouping:
    """The nodes by the result of a function. It has to be called again for the `stale` ones."""

    __slots__ = ("groups", "stale")

    def __init__(self, stale: NodeSet) -> None:
        self.groups: dict[Any, NodeSet] = {}
        self.stale = stale


class NodeTable:
    """Valid until a node is added or deleted. The view reports other changes: `node_changed`, `usage_changed`."""

    __slots__ = ("_by_node", "_by_usage", "_used", "all", "encoded_names", "nodes")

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
        grouping = self._by_node.get(key) or self._new(self._by_node, key)
        if grouping.stale & among:
            self._regroup(grouping, among, function, argument)
        return grouping.groups

    def by_usage(self, among: NodeSet, function: Callable[[A, NodeInfo], V], argument: A) -> dict[V, NodeSet]:
        """Like `by_node`, for a function that also depends on the pods of the node. It is the key, with its argument."""
        if self._used:
            for other in self._by_usage.values():
                other.stale |= self._used
            self._used = 0
        key = (function, argument)
        grouping = self._by_usage.get(key) or self._new(self._by_usage, key)
        if grouping.stale & among:
            self._regroup(grouping, among, function, argument)
        return grouping.groups

    def _new(self, groupings: dict[Hashable, Grouping], key: Hashable) -> Grouping:
        if len(groupings) >= MAX_GROUPINGS:
            del groupings[next(iter(groupings))]
        grouping = groupings[key] = Grouping(self.all)
        return grouping

    def _regroup(self, grouping: Grouping, among: NodeSet, function: Callable[[A, NodeInfo], V], argument: A) -> None:
        stale = grouping.stale & among
        groups = within(grouping.groups, self.all ^ stale)
        for node in pick(self.nodes, stale):
            result = function(argument, node)
            groups[result] = groups.get(result, 0) | node.bit
        grouping.groups = groups
        grouping.stale ^= stale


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
