"""The scheduling cycle of one pod: which nodes fit, and if none does, one reason for each node why not."""

from bisect import bisect_left
from collections import Counter
from collections.abc import Iterable
from itertools import repeat
from typing import NamedTuple
from zlib import crc32

from quorate.simulator.scheduler import framework as reasons
from quorate.simulator.scheduler.filters import NODE_PLUGINS, PRE_FILTER_PLUGINS, node_affinity, volume_binding
from quorate.simulator.scheduler.framework import Check, FilterStatus, PreFilterStatus
from quorate.simulator.scheduler.node_table import NodeSet, node_set, pick, within
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo, nominated_node
from quorate.simulator.scheduler.scores import SCORES
from quorate.simulator.scheduler.scores.points import Points, added
from quorate.simulator.scheduler.view import Cluster
from quorate.simulator.scheduler.volumes.matching import NO_VOLUMES, PodVolumes

MIN_FEASIBLE_NODES = 100
"""Up to this number all nodes are checked; beyond it, a share of feasible ones is enough (minFeasibleNodesToFind)."""

NOT_NAMED = FilterStatus((reasons.OTHER_NODES,), unresolvable=True)


class Diagnosis(NamedTuple):
    """Why no node fits (Kubernetes: framework.Diagnosis): a status per node, or a `pre_filter_message` for all of them."""

    nodes: int
    statuses: dict[str, FilterStatus]
    pre_filter_message: str = ""


class Cycle:
    """One pod, scheduled against the present state of the cluster. `first` is the position where the search began."""

    __slots__ = ("_candidates", "_rejection", "checks", "cluster", "first", "pod", "table")

    def __init__(self, pod: PodInfo, cluster: Cluster) -> None:
        self.pod, self.cluster, self.table = pod, cluster, cluster.view.table()
        self.checks: list[Check] = []
        self.first = 0
        self._candidates = self.table.all
        self._rejection: PreFilterStatus | None = None

    def find_nodes(self) -> NodeSet:
        """Return the nodes that fit; of a large cluster, enough to choose from."""
        view = self.cluster.view
        names = node_affinity.named_nodes(self.pod)
        self._rejection = names if isinstance(names, PreFilterStatus) else self.run_pre_filters()
        if self._rejection is not None:
            return 0
        nominated = view.node(nominated_node(self.pod.pod))
        if nominated is not None and self.fitting(nominated.bit):
            return nominated.bit
        if isinstance(names, frozenset):
            self._candidates = node_set(view.node_infos[name] for name in names if name in view.node_infos)
        count = self._candidates.bit_count()
        enough = feasible_nodes_to_find(count)
        if enough >= count:
            return self.fitting(self._candidates)
        # Kubernetes continues where it stopped for the previous pod. Here the pod's uid decides where to start.
        self.first = crc32(self.pod.uid.encode()) % count
        if self._candidates != self.table.all:
            self.first = self.table.members(self._candidates)[self.first].bit.bit_length() - 1
        return self._first_fitting(enough)

    def _first_fitting(self, enough: int) -> NodeSet:
        """Return the first nodes that fit. They are checked in portions, each of which could be enough."""
        table, unchecked = self.table, self._candidates
        found = length = 0
        while unchecked and found.bit_count() < enough:
            length += enough
            portion = unchecked & table.span(self.first, length)
            found |= self.fitting(portion)
            unchecked ^= portion
        if found.bit_count() <= enough:
            return found
        length = bisect_left(range(length), enough, key=lambda n: (found & table.span(self.first, n)).bit_count())
        return found & table.span(self.first, length)

    def run_pre_filters(self) -> PreFilterStatus | None:
        for plugin in PRE_FILTER_PLUGINS:
            check = plugin.pre_filter(self.pod, self.cluster)
            if check is not None:
                if isinstance(check, PreFilterStatus):
                    return check
                self.checks.append(check)
        return None

    def fitting(self, nodes: NodeSet) -> NodeSet:
        """Return those of the nodes that pass all filters. The PreFilters have run."""
        nodes &= self._by_node_status(nodes).get(None, 0)
        for check in self.checks:
            if not nodes:
                break
            nodes = check.fitting(nodes, self.table)
        for node in self.cluster.view.with_nominations.values():
            if nodes & node.bit and self._check_with_nominated_pods(node) is not None:
                nodes ^= node.bit
        return nodes

    def diagnose(self) -> Diagnosis:
        """Return why `find_nodes` rejected nodes."""
        table = self.table
        if self._rejection is not None:
            return Diagnosis(len(table.nodes), {}, self._rejection.reason)
        statuses = {node.name: NOT_NAMED for node in table.members(table.all ^ self._candidates)}
        by_status = within(self._by_node_status(self._candidates), self._candidates)
        for status, nodes in by_status.items():
            if status is not None:
                statuses |= {node.name: status for node in table.members(nodes)}
        left = by_status.get(None, 0)
        for node in self.cluster.view.with_nominations.values():
            if left & node.bit and (status := self._check_with_nominated_pods(node)):
                statuses[node.name] = status
                left ^= node.bit
        for check in self.checks:
            fitting = check.fitting(left, table)
            statuses |= {node.name: status for node in table.members(left ^ fitting) if (status := check.check(node))}
            left = fitting
        return Diagnosis(len(table.nodes), statuses)

    def _by_node_status(self, among: NodeSet) -> dict[FilterStatus | None, NodeSet]:
        return self.table.by_node(("filters", self.pod.signature()), among, _check_node_plugins, self.pod)

    @staticmethod
    def run_checks(checks: list[Check], node: NodeInfo) -> FilterStatus | None:
        for check in checks:
            status = check.check(node)
            if status is not None:
                return status
        return None

    def _check_with_nominated_pods(self, node: NodeInfo) -> FilterStatus | None:
        """Pods nominated for this node, with the same or a higher priority, must fit beside this one."""
        nominated_pods = [p for k, p in node.nominated.items() if k != self.pod.key and p.priority >= self.pod.priority]
        if not nominated_pods:
            return None
        node_copy, checks = node.copy(), [c.copy() for c in self.checks]
        for pod in nominated_pods:
            add_pod(checks, node_copy, pod)
        return self.run_checks(checks, node_copy)

    def pod_volumes(self, node: NodeInfo) -> PodVolumes:
        """Return the volume bindings for a node that fits."""
        for check in self.checks:
            if isinstance(check, volume_binding.Binding):
                return check.pod_volumes(node) or NO_VOLUMES
        return NO_VOLUMES


def _check_node_plugins(pod: PodInfo, node: NodeInfo) -> FilterStatus | None:
    for plugin in NODE_PLUGINS:
        status: FilterStatus | None = plugin.check(pod, node)
        if status is not None:
            return status
    return None


def add_pod(checks: list[Check], node: NodeInfo, pod: PodInfo) -> None:
    """Add a pod to a copy of a node, and to the counts of all filters."""
    node.add(pod)
    for check in checks:
        check.add_pod(pod, node)


def remove_pod(checks: list[Check], node: NodeInfo, pod: PodInfo) -> None:
    """Remove a pod from a copy of a node, and from the counts of all filters."""
    node.remove(pod)
    for check in checks:
        check.remove_pod(pod, node)


def feasible_nodes_to_find(nodes: int) -> int:
    """Return how many nodes that fit are enough to choose from (numFeasibleNodesToFind, adaptive percentage)."""
    if nodes < MIN_FEASIBLE_NODES:
        return nodes
    return max(MIN_FEASIBLE_NODES, nodes * max(5, 50 - nodes // 125) // 100)


# The message for a pod that fits no node: "0/3 nodes are available: ..." (Kubernetes: framework, FitError).

MAX_NOTE_BYTES = 1024
"""Kubernetes cuts an event's note at this length, but not the condition's message."""
NO_CLAIMS_TO_DEALLOCATE = "no new claims to deallocate"
"""PostFilter message of DynamicResources, which runs before preemption, for a pod without resource claims."""
NO_CYCLE_STATE = "not found"
"""Its message if a filter rejected the pod before DynamicResources ran; preemption does not run then."""


def fit_error(diagnosis: Diagnosis, after: str) -> str:
    """`after` is the message of the PostFilter plugins (deallocation, preemption)."""
    cause = diagnosis.pre_filter_message if diagnosis.pre_filter_message else histogram(diagnosis.statuses.values())
    text = f"0/{diagnosis.nodes} nodes are available:"
    if cause:
        text += f" {cause}."
    return f"{text} {after}" if after else text


def histogram(statuses: Iterable[FilterStatus]) -> str:
    """ "1 Insufficient cpu, 2 node(s) were unschedulable": sorted as text including the counts, as in Kubernetes."""
    counts = Counter([reason for status in statuses for reason in status.reasons])
    return ", ".join(sorted(f"{count} {reason}" for reason, count in counts.items()))


def note(text: str) -> str:
    """Cut the text to the length that an event's note allows."""
    if len(text.encode()) <= MAX_NOTE_BYTES:
        return text
    return text.encode()[: MAX_NOTE_BYTES - 4].decode(errors="ignore") + " ..."


# Selects the node with the highest weighted score among those that fit (selectHost).


def select_host(pod: PodInfo, cluster: Cluster, nodes: NodeSet, first: int = 0) -> NodeInfo:
    """Return the node with the highest score.

    Kubernetes picks randomly among equal ones. Here a hash of the pod's uid and the node's name decides: it differs from seed
    to seed, as the uid does, and repeats with the world. Of equal hashes the first from the position `first` on wins.
    """
    if nodes.bit_count() > 1:
        totals = _totals(pod, cluster, nodes)
        nodes = totals[max(totals)]
    names = pick(cluster.view.table().encoded_names, nodes)
    if first:
        before = (nodes & ((1 << first) - 1)).bit_count()
        names = names[before:] + names[:before]
    hashes = list(map(crc32, names, repeat(crc32(f"{pod.uid}/".encode()))))
    return cluster.view.node_infos[names[hashes.index(max(hashes))].decode()]


def _totals(pod: PodInfo, cluster: Cluster, nodes: NodeSet) -> Points:
    """Return the weighted sums of scores, without the scores that are the same for all nodes."""
    totals = {0: nodes}
    for plugin in SCORES:
        points = plugin.score(pod, cluster, nodes)
        if points is not None and len(points) > 1:
            totals = added(totals, points, plugin.WEIGHT)
    return totals
