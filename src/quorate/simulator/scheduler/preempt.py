"""Preemption: which pods of lower priority to evict so that this one fits (Kubernetes: DefaultPreemption)."""

from dataclasses import dataclass
from zlib import crc32

from quorate.kube import Obj
from quorate.kube.pod import condition
from quorate.kube.selectors import selector
from quorate.kube.times import parse_time
from quorate.simulator.scheduler import framework
from quorate.simulator.scheduler.cycle import Cycle, Diagnosis, add_pod, histogram, remove_pod
from quorate.simulator.scheduler.framework import FilterStatus
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo, nominated_node

BUDGETS = "poddisruptionbudgets.policy"
MIN_CANDIDATES = 100
"""Search for at least this many candidate nodes (minCandidateNodesAbsolute), or a tenth of the nodes if that is more."""
MIN_PRIORITY = -(1 << 31)
NOT_HELPFUL = FilterStatus((framework.NOT_HELPFUL,), unresolvable=True)
NO_VICTIMS = FilterStatus((framework.NO_VICTIMS,), unresolvable=True)


@dataclass(frozen=True, slots=True)
class Preemption:
    """The result of preemption.

    message    why it failed; "" if it succeeded
    nominate   the node to nominate; "" clears the nomination, None keeps it
    victims    the pods to delete
    """

    message: str = ""
    nominate: str | None = ""
    victims: tuple[PodInfo, ...] = ()


@dataclass(frozen=True, slots=True)
class Candidate:
    node: NodeInfo
    victims: tuple[PodInfo, ...]
    """Most important first."""
    violations: int


def preempt(cycle: Cycle, diagnosis: Diagnosis) -> Preemption:
    pod = cycle.pod
    if (pod.pod["spec"].get("preemptionPolicy") or "") == "Never":
        return Preemption("not eligible due to preemptionPolicy=Never.", None)
    if _has_terminating_victim(cycle, diagnosis):
        return Preemption("not eligible due to a terminating pod on the nominated node.", None)
    nodes = [n for n in cycle.cluster.view.nodes() if not diagnosis.statuses.get(n.name, NOT_HELPFUL).unresolvable]
    if len(nodes) > MIN_CANDIDATES:
        start = crc32(pod.uid.encode()) % len(nodes)
        nodes = nodes[start:] + nodes[:start]
    enough = max(MIN_CANDIDATES, len(nodes) // 10)
    candidates: list[Candidate] = []
    statuses: list[FilterStatus] = []
    budgets = list(cycle.cluster.reader.list(BUDGETS)) if nodes else []
    for node in nodes:
        found = _select_victims(cycle, node, budgets)
        if isinstance(found, FilterStatus):
            statuses.append(found)
        else:
            candidates.append(found)
            # The search goes on until one candidate violates no budget.
            if len(candidates) >= enough and any(not one.violations for one in candidates):
                break
    if not candidates:
        statuses += [NOT_HELPFUL] * (diagnosis.nodes - len(statuses))
        return Preemption(f"0/{diagnosis.nodes} nodes are available: {histogram(statuses)}.")
    best = min(candidates, key=_by_harm)
    return Preemption("", best.node.name, best.victims)


def _has_terminating_victim(cycle: Cycle, diagnosis: Diagnosis) -> bool:
    """Whether a victim of this pod is still terminating."""
    node = cycle.cluster.view.node(nominated_node(cycle.pod.pod))
    if node is None or diagnosis.statuses.get(node.name, NOT_HELPFUL).unresolvable:
        return False
    for other in node.pods.values():
        if other.priority < cycle.pod.priority and other.terminating:
            target = condition(other.pod, "DisruptionTarget")
            if target and target["status"] == "True" and target.get("reason") == "PreemptionByScheduler":
                return True
    return False


def _select_victims(cycle: Cycle, node: NodeInfo, budgets: list[Obj]) -> Candidate | FilterStatus:
    """Remove all pods of lower priority; if the pod then fits, keep as many as possible, the most important first."""
    pod = cycle.pod
    lower_priority_pods = [p for p in node.pods.values() if p.priority < pod.priority]
    if not lower_priority_pods:
        return NO_VICTIMS
    node_copy, checks = node.copy(), [c.copy() for c in cycle.checks]
    for victim in lower_priority_pods:
        remove_pod(checks, node_copy, victim)
    status = cycle.run_checks(checks, node_copy)
    if status is not None:
        return status
    lower_priority_pods.sort(key=_by_importance)
    violating, harmless = _split_by_budget(lower_priority_pods, budgets)
    victims: list[PodInfo] = []
    violations = 0
    for group in (violating, harmless):
        for other in group:
            add_pod(checks, node_copy, other)
            if cycle.run_checks(checks, node_copy) is not None:
                remove_pod(checks, node_copy, other)
                victims.append(other)
                violations += group is violating
    if not victims:
        return FilterStatus((f'expected at least one victim pod on node "{node.name}"',))
    return Candidate(node, tuple(sorted(victims, key=_by_importance)), violations)


def _start_time(pod: PodInfo) -> int:
    text = (pod.pod.get("status") or {}).get("startTime")
    return parse_time(text) if text else 1 << 62


def _by_importance(pod: PodInfo) -> tuple[int, int, str]:
    """Sort key, most important first: by priority, then by running time."""
    return -pod.priority, _start_time(pod), pod.key[1]


def _by_harm(found: Candidate) -> tuple[int, int, int, int, int, str]:
    """Sort key, least harmful first: budget violations, highest priority, sum of priorities, number, latest start."""
    highest = found.victims[0].priority
    earliest = min(_start_time(v) for v in found.victims if v.priority == highest)
    priorities = sum(v.priority - MIN_PRIORITY for v in found.victims)
    return found.violations, highest, priorities, len(found.victims), -earliest, found.node.name


def _split_by_budget(pods: list[PodInfo], budgets: list[Obj]) -> tuple[list[PodInfo], list[PodInfo]]:
    """Return (pods whose eviction a budget forbids, other pods). Each eviction counts against the budgets."""
    allowed = [(b.get("status") or {}).get("disruptionsAllowed") or 0 for b in budgets]
    violating: list[PodInfo] = []
    harmless: list[PodInfo] = []
    for pod in pods:
        violated = False
        for number, budget in enumerate(budgets):
            if not pod.labels or budget["metadata"].get("namespace") != pod.namespace:
                continue
            label_selector = selector(budget["spec"].get("selector"))
            if label_selector.empty or not label_selector.matches(pod.labels):
                continue
            if pod.key[1] in ((budget.get("status") or {}).get("disruptedPods") or {}):
                continue
            allowed[number] -= 1
            violated = violated or allowed[number] < 0
        (violating if violated else harmless).append(pod)
    return violating, harmless
