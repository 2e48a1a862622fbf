"""PodTopologySpread: no domain may exceed the emptiest one by more than maxSkew (DoNotSchedule constraints)."""

from quorate.simulator.scheduler import framework
from quorate.simulator.scheduler.framework import Check, FilterStatus
from quorate.simulator.scheduler.node_table import NodeSet, NodeTable
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo
from quorate.simulator.scheduler.spread import Constraint, constraints, counts
from quorate.simulator.scheduler.view import Cluster, fits_selector

SKEWED = FilterStatus((framework.SPREAD,))


def pre_filter(pod: PodInfo, cluster: Cluster) -> Check | None:
    all_constraints = constraints(pod, "DoNotSchedule")
    if not all_constraints:
        return None
    keys = tuple([c.key for c in all_constraints])
    return Spread(pod, all_constraints, [_per_domain(pod, c, keys, cluster) for c in all_constraints])


def _per_domain(pod: PodInfo, constraint: Constraint, keys: tuple[str, ...], cluster: Cluster) -> dict[str, int]:
    """Return the number of matching pods in each domain."""
    view, table = cluster.view, cluster.view.table()
    key = ("spread", keys, constraint.key, constraint.honor_affinity, constraint.honor_taints, pod.signature())
    domains = table.by_node(key, table.all, _domain, (pod, constraint, keys))
    per_domain = {value: 0 for value in domains if value is not None}
    counted = table.all ^ domains.get(None, 0)
    for name, count in view.pod_counts((constraint.term,), exclude_terminating=True).counts.items():
        node = view.node_infos.get(name)
        if node is not None and node.bit & counted:
            per_domain[node.labels[constraint.key]] += count
    return per_domain


def _domain(of: tuple[PodInfo, Constraint, tuple[str, ...]], node: NodeInfo) -> str | None:
    """Return the node's topology value if its pods count: it must have all topology keys, and meet the node policies."""
    pod, constraint, keys = of
    if all(k in node.labels for k in keys) and counts(constraint, pod, fits_selector(pod, node), node.taints):
        return node.labels[constraint.key]
    return None


class Spread(Check):
    __slots__ = ("all_constraints", "min_match", "per_domain", "pod", "self_match")

    def __init__(self, pod: PodInfo, all_constraints: tuple[Constraint, ...], per_domain: list[dict[str, int]]) -> None:
        self.pod, self.all_constraints, self.per_domain = pod, all_constraints, per_domain
        self.self_match = [int(c.term.selector.matches(pod.labels)) for c in all_constraints]
        self.min_match = [_min_match(c, d) for c, d in zip(all_constraints, per_domain, strict=True)]

    def check(self, node: NodeInfo) -> FilterStatus | None:
        for number, constraint in enumerate(self.all_constraints):
            value = node.labels.get(constraint.key)
            if value is None:
                return FilterStatus((framework.SPREAD_LABEL,), unresolvable=True)
            skew = self.per_domain[number].get(value, 0) + self.self_match[number] - self.min_match[number]
            if skew > constraint.max_skew:
                return SKEWED
        return None

    def fitting(self, nodes: NodeSet, table: NodeTable) -> NodeSet:
        for number, constraint in enumerate(self.all_constraints):
            most = constraint.max_skew + self.min_match[number] - self.self_match[number]
            if most < 0:
                return 0
            domains = table.domains(constraint.key)
            nodes &= ~domains.get(None, 0)
            for value, count in self.per_domain[number].items():
                if count > most:
                    nodes &= ~domains[value]
        return nodes

    def add_pod(self, pod: PodInfo, node: NodeInfo) -> None:
        self._count(pod, node, 1)

    def remove_pod(self, pod: PodInfo, node: NodeInfo) -> None:
        self._count(pod, node, -1)

    def _count(self, pod: PodInfo, node: NodeInfo, by: int) -> None:
        if pod.namespace != self.pod.namespace or not all(c.key in node.labels for c in self.all_constraints):
            return
        for number, constraint in enumerate(self.all_constraints):
            fits = fits_selector(self.pod, node)
            if not constraint.term.selector.matches(pod.labels) or not counts(constraint, self.pod, fits, node.taints):
                continue
            domains, value = self.per_domain[number], node.labels[constraint.key]
            domains[value] = domains.get(value, 0) + by
            self.min_match[number] = _min_match(constraint, domains)

    def copy(self) -> Check:
        return Spread(self.pod, self.all_constraints, [dict(d) for d in self.per_domain])


def _min_match(constraint: Constraint, domains: dict[str, int]) -> int:
    """Return the number of pods in the emptiest domain; 0 while there are fewer domains than minDomains."""
    return min(domains.values()) if len(domains) >= max(constraint.min_domains, 1) else 0
