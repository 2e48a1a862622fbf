"""PodTopologySpread's score: the fewer matching pods in the node's domains, the better (ScheduleAnyway constraints).

A pod without constraints gets the default ones: its siblings are spread over hosts and zones.
"""

from math import floor, log

from quorate.simulator.scheduler.node_table import NodeSet, NodeTable, within
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo, selects_nodes
from quorate.simulator.scheduler.scores.normalize import MAX_SCORE
from quorate.simulator.scheduler.scores.points import Points, added, rescaled, with_rest
from quorate.simulator.scheduler.spread import HOSTNAME, Constraint, constraints, counts, default_constraints
from quorate.simulator.scheduler.view import Cluster, fits_selector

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
    totals: dict[float, NodeSet] = {}
    for constraint in wanted:
        domains = table.domains(constraint.key)
        hosts = view.pod_counts((constraint.term,), exclude_terminating=True).nodes_by_count(view.node_infos)
        if constraint.key == HOSTNAME:
            by_count, size = with_rest(within(hosts, scored), scored), scored.bit_count()
        else:
            counted = _counted_nodes(pod, constraint, included, table)
            by_count, size = _domains_by_count(within(hosts, counted), domains, scored)
        raw = _raw_scores(by_count, size, constraint, scored & domains.get(None, 0))
        totals = added(totals, raw) if totals else raw
    rounded = [floor(total + 0.5) for total in totals]
    low, high = min(rounded), max(rounded)
    points = rescaled(totals, [MAX_SCORE * (high + low - total) // high if high else MAX_SCORE for total in rounded])
    return points if scored == nodes else with_rest(points, nodes)


def _counted_nodes(pod: PodInfo, constraint: Constraint, included: NodeSet, table: NodeTable) -> NodeSet:
    """Return the nodes whose pods count under the node policies."""
    if not constraint.honor_taints and not selects_nodes(pod.pod["spec"]):
        return included
    key = ("counted", constraint.honor_affinity, constraint.honor_taints, pod.signature())
    return included & table.by_node(key, included, _is_counted, (pod, constraint)).get(True, 0)


def _is_counted(of: tuple[PodInfo, Constraint], node: NodeInfo) -> bool:
    pod, constraint = of
    return counts(constraint, pod, fits_selector(pod, node), node.taints)


def _domains_by_count(
    hosts: dict[int, NodeSet], domains: dict[str | None, NodeSet], scored: NodeSet
) -> tuple[dict[int, NodeSet], int]:
    """Return the scored nodes by the number of matching pods in their domain, and the number of their domains.

    `hosts` has the nodes by their own number of such pods. Nodes without the label belong to the domain "".
    """
    if None in domains and "" in domains:
        domains = {**domains, "": domains[""] | domains[None], None: 0}
    by_count: dict[int, NodeSet] = {}
    size = 0
    for domain in domains.values():
        if common := domain & scored:
            size += 1
            count = 0
            for own, nodes in hosts.items():
                count += own * (nodes & domain).bit_count()
            by_count[count] = by_count.get(count, 0) | common
    return by_count, size


def _raw_scores(
    by_count: dict[int, NodeSet], size: int, constraint: Constraint, unlabelled: NodeSet
) -> dict[float, NodeSet]:
    """Return the nodes by their raw score for a constraint with `size` domains. Those without its label get none."""
    factor, extra = log(size + 2), constraint.max_skew - 1
    raw = {count * factor + extra: nodes for count, nodes in by_count.items()}
    if unlabelled:
        raw = within(raw, ~unlabelled)
        raw[0.0] = raw.get(0.0, 0) | unlabelled
    return raw
