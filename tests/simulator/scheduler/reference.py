"""The choice of a node written out node by node and pod by pod, as kube-scheduler does it. It keeps no results."""

from math import floor, log
from zlib import crc32

from quorate.kube.selectors import node_term_matches
from quorate.kube.taints import tolerated
from quorate.simulator.scheduler import filters
from quorate.simulator.scheduler.cycle import NOT_NAMED, Cycle, add_pod, feasible_nodes_to_find
from quorate.simulator.scheduler.filters import NODE_PLUGINS
from quorate.simulator.scheduler.framework import FilterStatus, PreFilterStatus
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import (
    HOSTNAME,
    PREFERRED,
    PodInfo,
    Term,
    constraints,
    counts,
    default_constraints,
    nominated_node,
)
from quorate.simulator.scheduler.scores import balance, normalized
from quorate.simulator.scheduler.view import Cluster

SOFT = "PreferNoSchedule"


def find_nodes(pod: PodInfo, cluster: Cluster) -> tuple[list[NodeInfo], dict[str, FilterStatus]]:
    cycle, nodes, names = Cycle(pod, cluster), cluster.view.nodes(), filters.named_nodes(pod)
    if isinstance(names, PreFilterStatus) or cycle.run_pre_filters() is not None:
        return [], {}
    nominated = cluster.view.node(nominated_node(pod.pod))
    if nominated is not None and check_node(cycle, nominated) is None:
        return [nominated], {}
    statuses = {n.name: NOT_NAMED for n in nodes if names is not None and n.name not in names}
    nodes = [n for n in nodes if n.name not in statuses]
    enough = feasible_nodes_to_find(len(nodes))
    start = crc32(pod.uid.encode()) % len(nodes) if enough < len(nodes) else 0
    found = []
    for node in nodes[start:] + nodes[:start]:
        if (status := check_node(cycle, node)) is None:
            found.append(node)
        else:
            statuses[node.name] = status
    return found[:enough], statuses


def check_node(cycle: Cycle, node: NodeInfo) -> FilterStatus | None:
    crowded, checks = node.copy(), [check.copy() for check in cycle.checks]
    for other in node.nominated.values():
        if other.key != cycle.pod.key and other.priority >= cycle.pod.priority:
            add_pod(checks, crowded, other)
    statuses = [plugin(cycle.pod, node) for plugin in NODE_PLUGINS]
    statuses += [check.check(crowded) for check in checks] + [check.check(node) for check in cycle.checks]
    return next(filter(None, statuses), None)


def select_host(pod: PodInfo, cluster: Cluster, nodes: list[NodeInfo]) -> NodeInfo:
    totals = [0] * len(nodes)
    for weight, score in SCORES.values():
        totals = [total + weight * part for total, part in zip(totals, score(pod, cluster, nodes), strict=True)]
    best = [node for node, total in zip(nodes, totals, strict=True) if total == max(totals)]
    return max(best, key=lambda node: crc32(f"{pod.uid}/{node.name}".encode()))


def soft_taints(pod: PodInfo, cluster: Cluster, nodes: list[NodeInfo]) -> list[int]:
    own = pod.pod["spec"].get("tolerations") or ()
    return normalized([sum(t["effect"] == SOFT and not tolerated(t, own) for t in n.taints) for n in nodes], True)


def preferred_nodes(pod: PodInfo, cluster: Cluster, nodes: list[NodeInfo]) -> list[int]:
    terms = pod.pod["spec"].get("affinity", {}).get("nodeAffinity", {}).get(PREFERRED, ())
    return normalized(
        [sum(t["weight"] for t in terms if node_term_matches(t["preference"], n.existing)) for n in nodes]
    )


def least_allocated(pod: PodInfo, cluster: Cluster, nodes: list[NodeInfo]) -> list[int]:
    out = []
    for node in nodes:
        requests = [p.requests for p in (pod, *node.pods.values())]
        usage = (node.cpu, sum(r.score_cpu for r in requests)), (node.memory, sum(r.score_memory for r in requests))
        shares = [max(has - used, 0) * 100 // has for has, used in usage if has]
        out.append(sum(shares) // len(shares) if shares else 0)
    return out


def balanced_allocation(pod: PodInfo, cluster: Cluster, nodes: list[NodeInfo]) -> list[int]:
    def of(node: NodeInfo, *more: PodInfo) -> int:
        requests = [p.requests for p in (*more, *node.pods.values())]
        return balance(sum(r.cpu for r in requests), node.cpu, sum(r.memory for r in requests), node.memory)

    return [50 + (50 + of(node, pod) - of(node)) // 2 for node in nodes]


def matches(term: Term, pod: PodInfo, cluster: Cluster) -> bool:
    return term.matches(pod.namespace, pod.labels, cluster.view.namespace_labels)


def topology_spread(pod: PodInfo, cluster: Cluster, nodes: list[NodeInfo]) -> list[int]:
    own = bool(pod.pod["spec"].get("topologySpreadConstraints"))
    wanted = constraints(pod, "ScheduleAnyway") if own else default_constraints(pod, cluster.reader)
    included = [n for n in cluster.view.nodes() if not own or all(c.key in n.labels for c in wanted)]
    totals = {node: 0.0 for node in nodes if node in included}
    for c in wanted:
        size = len(totals) if c.key == HOSTNAME else len({node.labels.get(c.key, "") for node in totals})
        counted = [n for n in included if counts(c, pod, filters.node_affinity(pod, n) is None, n.taints)]
        for node in (n for n in totals if c.key in n.labels):
            domain = (
                [node] if c.key == HOSTNAME else [n for n in counted if n.labels.get(c.key, "") == node.labels[c.key]]
            )
            count = sum(matches(c.term, p, cluster) and not p.terminating for n in domain for p in n.pods.values())
            totals[node] += count * log(size + 2) + (c.max_skew - 1)
    rounded = {node: floor(total + 0.5) for node, total in totals.items()}
    low, high = min(rounded.values(), default=0), max(rounded.values(), default=0)
    return [0 if n not in rounded else 100 * (high + low - rounded[n]) // high if high else 100 for n in nodes]


def pod_affinity(pod: PodInfo, cluster: Cluster, nodes: list[NodeInfo]) -> list[int]:
    raw = [0] * len(nodes)
    for there in cluster.view.nodes():
        for other in there.pods.values():
            theirs = (*other.preferred_terms, *((term, 1) for term in other.affinity))
            terms = [(t, weight) for t, weight in pod.preferred_terms if matches(t, other, cluster)]
            terms += [(t, weight) for t, weight in theirs if matches(t, pod, cluster)]
            for term, weight in terms:
                for i, node in enumerate(nodes):
                    raw[i] += weight * (there.labels.get(term.topology_key) == node.labels.get(term.topology_key, ""))
    low, high = min(0, *raw), max(0, *raw)
    return [int(100 * ((value - low) / (high - low))) if high != low else 0 for value in raw]


SCORES = {
    "taint_toleration": (3, soft_taints),
    "node_affinity": (2, preferred_nodes),
    "least_allocated": (1, least_allocated),
    "pod_topology_spread": (2, topology_spread),
    "inter_pod_affinity": (2, pod_affinity),
    "balanced_allocation": (1, balanced_allocation),
}
