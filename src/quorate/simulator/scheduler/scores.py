"""The score plugins of the default profile."""

from math import floor, log
from typing import TypeVar

import orjson

from quorate.kube import Obj
from quorate.kube.names import HOSTNAME
from quorate.kube.selectors import PREFERRED, node_term_matches
from quorate.kube.taints import tolerated
from quorate.simulator.scheduler.nodeinfo import NodeInfo, NodeSet, NodeTable, within
from quorate.simulator.scheduler.podinfo import (
    Constraint,
    PodInfo,
    Requests,
    constraints,
    counts,
    default_constraints,
    selects_nodes,
)
from quorate.simulator.scheduler.view import Cluster, fits_selector

# Scores of nodes, as the set of nodes for each number of points.

N = TypeVar("N", int, float)

Points = dict[int, NodeSet]
"""Each scored node is in one set, and no set is empty."""


def added(totals: dict[N, NodeSet], more: dict[N, NodeSet], weight: int = 1) -> dict[N, NodeSet]:
    """Return the totals after each node has got `weight` times its points in `more`."""
    out: dict[N, NodeSet] = {}
    for points, nodes in more.items():
        weighted = weight * points
        for total, others in totals.items():
            common = nodes & others
            if common:
                new = total + weighted
                out[new] = out.get(new, 0) | common
    return out


def rescaled(raw: dict[N, NodeSet], scores: list[int]) -> Points:
    """Return the nodes by their scores: there is one for each raw number, in their order."""
    out: Points = {}
    for score, nodes in zip(scores, raw.values(), strict=True):
        out[score] = out.get(score, 0) | nodes
    return out


def with_rest(points: dict[N, NodeSet], among: NodeSet) -> dict[N, NodeSet]:
    """Give 0 points to the nodes that have none yet."""
    for nodes in points.values():
        among &= ~nodes
    return {**points, 0: points.get(0, 0) | among} if among else points


# NodeResourcesBalancedAllocation: better where the pod brings the used shares of cpu and memory closer together.
#
# Pods without requests are not scored.


def balanced_allocation(pod: PodInfo, cluster: Cluster, nodes: NodeSet) -> Points | None:
    requests = pod.requests
    if not requests.cpu and not requests.memory:
        return None
    return within(cluster.view.table().by_usage(nodes, _improvement, requests), nodes)


def _improvement(requests: Requests, node: NodeInfo) -> int:
    before = balance(node.used_cpu, node.cpu, node.used_memory, node.memory)
    after = balance(node.used_cpu + requests.cpu, node.cpu, node.used_memory + requests.memory, node.memory)
    return 50 + (50 + after - before) // 2


def balance(cpu: int, has_cpu: int, memory: int, has_memory: int) -> int:
    """Return 100 minus the standard deviation of the used shares. A resource that the node does not have is left out."""
    if not has_cpu or not has_memory:
        return 100
    one = cpu / has_cpu if cpu < has_cpu else 1.0
    other = memory / has_memory if memory < has_memory else 1.0
    return int((1 - abs((one - other) / 2)) * 100)


# Scales raw scores to 0..100 (Kubernetes: plugins/helper, DefaultNormalizeScore).

MAX_SCORE = 100


def normalized(raw: list[int], reverse: bool = False) -> list[int]:
    """Scale in proportion to the largest score; with `reverse` the largest becomes 0."""
    highest = max(raw)
    if highest == 0:
        return [MAX_SCORE if reverse else 0] * len(raw)
    if reverse:
        return [MAX_SCORE - MAX_SCORE * score // highest for score in raw]
    return [MAX_SCORE * score // highest for score in raw]


# InterPodAffinity's score: the pod's preferred terms, and the terms of existing pods that match it.
#
# Required affinity of an existing pod attracts matching pods with weight 1 (hardPodAffinityWeight).


def inter_pod_affinity(pod: PodInfo, cluster: Cluster, nodes: NodeSet) -> Points | None:
    view = cluster.view
    by_key: dict[str, dict[str, int]] = {}
    for term, weight in pod.preferred_terms:
        _add(by_key, term.topology_key, cluster.by_value(view.pod_counts((term,)), term.topology_key), weight)
    for term_count in view.preferred_terms.terms_matching(pod.namespace, pod.labels, view.namespace_labels):
        key = term_count.term.topology_key
        _add(by_key, key, cluster.by_value(term_count.nodes, key), term_count.weight)
    if not by_key:
        return None
    raw = {0: nodes}
    for key, values in by_key.items():
        raw = added(raw, with_rest(_by_points(values, view.table().domains(key)), nodes))
    low, high = min(0, *raw), max(0, *raw)
    if high == low:
        return None
    return rescaled(raw, [int(MAX_SCORE * ((value - low) / (high - low))) for value in raw])


def _by_points(values: dict[str, int], domains: dict[str | None, NodeSet]) -> Points:
    """Nodes without the label count as those with the value ""."""
    out: Points = {}
    for value, points in values.items():
        out[points] = out.get(points, 0) | domains[value] | (0 if value else domains.get(None, 0))
    return out


def _add(to: dict[str, dict[str, int]], key: str, values: dict[str, int], weight: int) -> None:
    of_key = to.setdefault(key, {})
    for value, count in values.items():
        of_key[value] = of_key.get(value, 0) + weight * count


# NodeResourcesFit's score, LeastAllocated: the larger the free share of cpu and memory, the better.
#
# Containers without requests count with a default request, so that they spread too.


def least_allocated(pod: PodInfo, cluster: Cluster, nodes: NodeSet) -> Points:
    return within(cluster.view.table().by_usage(nodes, _free_share, pod.requests), nodes)


def _free_share(requests: Requests, node: NodeInfo) -> int:
    resources = (
        (node.cpu, node.score_cpu + requests.score_cpu),
        (node.memory, node.score_memory + requests.score_memory),
    )
    shares = [max(0, allocatable - used) * 100 // allocatable for allocatable, used in resources if allocatable]
    return sum(shares) // len(shares) if shares else 0


# NodeAffinity's score: the sum of the weights of the preferred terms that the node matches.


def node_affinity(pod: PodInfo, cluster: Cluster, nodes: NodeSet) -> Points | None:
    affinity = pod.pod["spec"].get("affinity")
    terms = (affinity.get("nodeAffinity") or {}).get(PREFERRED) if affinity else None
    if not terms:
        return None
    raw = within(cluster.view.table().by_node(("preferred", orjson.dumps(terms)), nodes, _weight, terms), nodes)
    return rescaled(raw, normalized(list(raw)))


def _weight(terms: list[Obj], node: NodeInfo) -> int:
    return sum(t["weight"] for t in terms if node_term_matches(t["preference"], node.existing))


# PodTopologySpread's score: the fewer matching pods in the node's domains, the better (ScheduleAnyway constraints).
#
# A pod without constraints gets the default ones: its siblings are spread over hosts and zones.


def pod_topology_spread(pod: PodInfo, cluster: Cluster, nodes: NodeSet) -> Points | None:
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


# TaintToleration's score: the fewer PreferNoSchedule taints that the pod does not tolerate, the better.

SOFT = "PreferNoSchedule"


def taint_toleration(pod: PodInfo, cluster: Cluster, nodes: NodeSet) -> Points | None:
    table = cluster.view.table()
    if not nodes & table.by_node(("taints", SOFT), nodes, _has_taint, SOFT).get(True, 0):
        return None
    raw = within(table.by_node(("untolerated", pod.signature()), nodes, _count_untolerated, pod), nodes)
    return rescaled(raw, normalized(list(raw), reverse=True))


def _has_taint(effect: str, node: NodeInfo) -> bool:
    return any(taint.get("effect") == effect for taint in node.taints)


def _count_untolerated(pod: PodInfo, node: NodeInfo) -> int:
    own = [t for t in pod.pod["spec"].get("tolerations") or () if t.get("effect") in (None, "", SOFT)]
    return sum(t.get("effect") == SOFT and not tolerated(t, own) for t in node.taints)


# The score plugins of the default profile. Each gives 0..100 points to each node, or None if it makes no difference for this pod.
#
# ImageLocality is left out: simulated nodes hold no images, so it would give 0 to every node.

SCORES = (
    (taint_toleration, 3),
    (node_affinity, 2),
    (least_allocated, 1),
    (pod_topology_spread, 2),
    (inter_pod_affinity, 2),
    (balanced_allocation, 1),
)
"""Each plugin with its weight."""
