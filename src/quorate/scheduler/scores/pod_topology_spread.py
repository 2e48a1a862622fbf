"""PodTopologySpread's score: the fewer matching pods in the node's domains, the better (ScheduleAnyway constraints).

A pod without constraints gets the default ones: its siblings are spread over hosts and zones.
"""

from math import floor, log

from quorate.scheduler.cluster import Cluster, fits_selector
from quorate.scheduler.node_table import NodeSet
from quorate.scheduler.podinfo import PodInfo, selects_nodes
from quorate.scheduler.scores.normalize import MAX_SCORE
from quorate.scheduler.scores.points import Points, added, rescaled, with_rest
from quorate.scheduler.spread import HOSTNAME, Constraint, constraints, counts, default_constraints
from quorate.scheduler.view import ClusterView

WEIGHT = 2


def score(pod: PodInfo, cluster: Cluster, nodes: NodeSet) -> Points | None:
    own = bool(pod.pod["spec"].get("topologySpreadConstraints"))
    wanted = constraints(pod, "ScheduleAnyway") if own else default_constraints(pod, cluster.reader)
    if not wanted:
        return None
    view = cluster.view
    table = view.table()
    # The pod's own constraints exclude nodes without the topology key. Default ones do not: clusters may have no zones.
    included = table.all
    for constraint in wanted if own else ():
        included &= ~table.domains(constraint.key).get(None, 0)
    scored = nodes & included
    if not scored:
        return {0: nodes}
    totals = {0.0: scored}
    for constraint in wanted:
        per_node = view.pod_counts((constraint.term,), exclude_terminating=True).counts
        domains = table.domains(constraint.key)
        if constraint.key == HOSTNAME:
            by_count, size = _hosts_by_count(per_node, view, scored), scored.bit_count()
        else:
            per_domain = _pods_per_domain(pod, constraint, per_node, view, included)
            by_count, size = _domains_by_count(per_domain, domains, scored)
        totals = added(totals, _raw_scores(by_count, size, constraint, scored & domains.get(None, 0)))
    rounded = [floor(total + 0.5) for total in totals]
    low, high = min(rounded), max(rounded)
    points = rescaled(totals, [MAX_SCORE * (high + low - total) // high if high else MAX_SCORE for total in rounded])
    return points if scored == nodes else with_rest(points, nodes)


def _hosts_by_count(per_node: dict[str, int], view: ClusterView, scored: NodeSet) -> dict[int, NodeSet]:
    """Return the nodes by their number of matching pods."""
    by_count: dict[int, NodeSet] = {}
    for name, count in per_node.items():
        node = view.node_infos.get(name)
        if node is not None and node.bit & scored:
            by_count[count] = by_count.get(count, 0) | node.bit
    return with_rest(by_count, scored)


def _pods_per_domain(
    pod: PodInfo, constraint: Constraint, per_node: dict[str, int], view: ClusterView, included: NodeSet
) -> dict[str, int]:
    """Return the number of matching pods in each domain. Nodes without the label form the domain ""."""
    key, all_count = constraint.key, not constraint.honor_taints and not selects_nodes(pod.pod["spec"])
    per_domain: dict[str, int] = {}
    for name, count in per_node.items():
        node = view.node_infos.get(name)
        if node is None or not node.bit & included:
            continue
        if all_count or counts(constraint, pod, fits_selector(pod, node), node.taints):
            value = node.labels.get(key, "")
            per_domain[value] = per_domain.get(value, 0) + count
    return per_domain


def _domains_by_count(
    per_domain: dict[str, int], domains: dict[str | None, NodeSet], scored: NodeSet
) -> tuple[dict[int, NodeSet], int]:
    """Return the nodes by the number of matching pods in their domain, and the number of their domains."""
    by_count: dict[int, NodeSet] = {}
    present = set()
    for value, nodes in domains.items():
        if common := nodes & scored:
            present.add(value or "")
            count = per_domain.get(value or "", 0)
            by_count[count] = by_count.get(count, 0) | common
    return by_count, len(present)


def _raw_scores(
    by_count: dict[int, NodeSet], size: int, constraint: Constraint, unlabelled: NodeSet
) -> dict[float, NodeSet]:
    """Return the nodes by their raw score for a constraint with `size` domains. Those without its label get none."""
    factor, extra = log(size + 2), constraint.max_skew - 1
    raw = {count * factor + extra: nodes & ~unlabelled for count, nodes in by_count.items()}
    if unlabelled:
        raw[0.0] = raw.get(0.0, 0) | unlabelled
    return raw
