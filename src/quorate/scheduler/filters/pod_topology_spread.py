"""PodTopologySpread: no domain may exceed the emptiest one by more than maxSkew (DoNotSchedule constraints)."""

from quorate.scheduler import reasons
from quorate.scheduler.check import Check
from quorate.scheduler.cluster import Cluster, fits_selector
from quorate.scheduler.filter_status import FilterStatus
from quorate.scheduler.node_table import MAX_GROUPINGS, NodeSet, NodeTable
from quorate.scheduler.nodeinfo import NodeInfo
from quorate.scheduler.podinfo import PodInfo
from quorate.scheduler.spread import Constraint, constraints, counts


def pre_filter(pod: PodInfo, cluster: Cluster) -> Check | None:
    all_constraints = constraints(pod, "DoNotSchedule")
    if not all_constraints:
        return None
    found = []
    for number, constraint in enumerate(all_constraints):
        domains = _domains(pod, all_constraints, number, cluster)
        per_domain = dict.fromkeys(domains.values(), 0)
        for name, count in cluster.view.pod_counts((constraint.term,), exclude_terminating=True).counts.items():
            value = domains.get(name)
            if value is not None:
                per_domain[value] += count
        found.append(per_domain)
    return Spread(pod, all_constraints, found)


def _domains(pod: PodInfo, all_constraints: tuple[Constraint, ...], number: int, cluster: Cluster) -> dict[str, str]:
    """Return node -> topology value, for the nodes whose pods count: those that have all topology keys."""
    constraint = all_constraints[number]
    keys = tuple(c.key for c in all_constraints)
    memo = cluster.view.memo
    key = ("spread", keys, number, constraint.honor_affinity, constraint.honor_taints, pod.signature())
    known: dict[str, str] | None = memo.get(key)
    if known is None:
        if len(memo) >= MAX_GROUPINGS:
            memo.clear()
        known = memo[key] = {
            node.name: node.labels[constraint.key]
            for node in cluster.view.nodes()
            if all(k in node.labels for k in keys) and counts(constraint, pod, fits_selector(pod, node), node.taints)
        }
    return known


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
                return FilterStatus((reasons.SPREAD_LABEL,), unresolvable=True)
            skew = self.per_domain[number].get(value, 0) + self.self_match[number] - self.min_match[number]
            if skew > constraint.max_skew:
                return FilterStatus((reasons.SPREAD,))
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
