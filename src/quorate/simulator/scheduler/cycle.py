"""The scheduling cycle of one pod: which nodes fit, why the others do not, and preemption."""

from bisect import bisect_left
from collections import Counter
from collections.abc import Iterable
from itertools import repeat
from typing import Any, Literal, NamedTuple
from zlib import crc32

from quorate.kube import Obj
from quorate.kube.budgets import BUDGETS
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.objects import condition_of, new_condition, status_of, updated_pod_condition
from quorate.kube.ports import Reader
from quorate.kube.selectors import selector
from quorate.kube.times import parse_time
from quorate.simulator.loop import Backoff
from quorate.simulator.runtime.controller import (
    IGNORE_NOT_FOUND,
    NO_EVENTS,
    NOTHING,
    Action,
    ActionEvents,
    Bind,
    Delete,
    Key,
    Patch,
    Plan,
    RecordEvent,
    Ref,
)
from quorate.simulator.scheduler import filters as node_affinity
from quorate.simulator.scheduler import filters as volume_binding
from quorate.simulator.scheduler import framework
from quorate.simulator.scheduler import framework as reasons
from quorate.simulator.scheduler.filters import NODE_PLUGINS, PRE_FILTER_PLUGINS
from quorate.simulator.scheduler.framework import Check, FilterStatus, PreFilterStatus
from quorate.simulator.scheduler.nodeinfo import NodeInfo, NodeSet, node_set, pick, within
from quorate.simulator.scheduler.podinfo import SCHEDULER, PodInfo, is_gated, is_pending, nominated_node
from quorate.simulator.scheduler.scores import SCORES, Points, added
from quorate.simulator.scheduler.view import Cluster, ClusterView
from quorate.simulator.scheduler.volumes import (
    BIND_TIMEOUT,
    NO_VOLUMES,
    TIMEOUT_MESSAGE,
    PodVolumes,
    binding_failure,
    binding_requests,
    binding_status,
)

# The scheduling cycle of one pod: which nodes fit, and if none does, one reason for each node why not.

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
            check = plugin(self.pod, self.cluster)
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
        status: FilterStatus | None = plugin(pod, node)
        if status is not None:
            return status
    return None


def add_pod(checks: list[Check], node: NodeInfo, pod: PodInfo) -> None:
    """Add a pod to a copy of a node, and to the counts of all filters."""
    node.add(pod)
    for check in checks:
        check.count(pod, node, 1)


def remove_pod(checks: list[Check], node: NodeInfo, pod: PodInfo) -> None:
    """Remove a pod from a copy of a node, and from the counts of all filters."""
    node.remove(pod)
    for check in checks:
        check.count(pod, node, -1)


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
    to seed, as the uid does, and repeats with the simulated cluster. Of equal hashes the first from the position `first` on wins.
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
    for plugin, weight in SCORES:
        points = plugin(pod, cluster, nodes)
        if points is not None and len(points) > 1:
            totals = added(totals, points, weight)
    return totals


# Preemption: which pods of lower priority to evict so that this one fits (Kubernetes: DefaultPreemption).

MIN_CANDIDATES = 100
"""Search for at least this many candidate nodes (minCandidateNodesAbsolute), or a tenth of the nodes if that is more."""
MIN_PRIORITY = -(1 << 31)
NOT_HELPFUL = FilterStatus((framework.NOT_HELPFUL,), unresolvable=True)
NO_VICTIMS = FilterStatus((framework.NO_VICTIMS,), unresolvable=True)


class Preemption(NamedTuple):
    """The result of preemption.

    message    why it failed; "" if it succeeded
    nominate   the node to nominate; "" clears the nomination, None keeps it
    victims    the pods to delete
    """

    message: str = ""
    nominate: str | None = ""
    victims: tuple[PodInfo, ...] = ()


class Candidate(NamedTuple):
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
            # The search continues until one candidate violates no PDB.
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
            target = condition_of(other.pod, "DisruptionTarget")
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
    text = status_of(pod.pod).get("startTime")
    return parse_time(text) if text else 1 << 62


def _by_importance(pod: PodInfo) -> tuple[int, int, str]:
    """Sort key, most important first: by priority, then by running time."""
    return -pod.priority, _start_time(pod), pod.key[1]


def _by_harm(found: Candidate) -> tuple[int, int, int, int, int, str]:
    """Sort key, least harmful first: PDB violations, highest priority, sum of priorities, number, latest start."""
    highest = found.victims[0].priority
    earliest = min(_start_time(v) for v in found.victims if v.priority == highest)
    priorities = sum(v.priority - MIN_PRIORITY for v in found.victims)
    return found.violations, highest, priorities, len(found.victims), -earliest, found.node.name


def _split_by_budget(pods: list[PodInfo], budgets: list[Obj]) -> tuple[list[PodInfo], list[PodInfo]]:
    """Return (pods whose eviction a PDB forbids, other pods). Each eviction counts against the PDBs."""
    allowed = [status_of(b).get("disruptionsAllowed") or 0 for b in budgets]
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
            if pod.key[1] in (status_of(budget).get("disruptedPods") or {}):
                continue
            allowed[number] -= 1
            violated = violated or allowed[number] < 0
        (violating if violated else harmless).append(pod)
    return violating, harmless


# Every reason against each node. A scheduling cycle stops at the first reason of a node; who asks what to repair needs all.


def obstacles(pod: PodInfo, cluster: Cluster) -> dict[str, frozenset[str]]:
    """Return the messages of all filters that reject a node, by node. Reasons that concern the pod alone are left out."""
    prepared = [plugin(pod, cluster) for plugin in PRE_FILTER_PLUGINS]
    checks = [c for c in prepared if isinstance(c, Check)]
    out = {}
    for node in cluster.view.nodes():
        statuses = [plugin(pod, node) for plugin in NODE_PLUGINS] + [c.check(node) for c in checks]
        out[node.name] = frozenset(reason for status in statuses if status is not None for reason in status.reasons)
    return out


PLACE = (framework.OTHER_SELECTOR, framework.OTHER_NAME)
"""The pod itself names the nodes that it may run on."""
VOLUMES = (framework.VOLUME_ELSEWHERE, framework.OTHER_ZONE, framework.NO_VOLUME)
"""The volumes of the pod cannot be used on the node."""


# One scheduling attempt for one pod: bind it, assume it while its volumes are bound, or report why it is unschedulable.

# The state for one scheduling attempt of a pod, and the scheduler's memory of the last attempt.


class UnschedulablePod(NamedTuple):
    """No node fitted when the view was at `version`. Without a change, the pod is not retried before `retry_at`.

    After an error (`errors` in a row) changes do not shorten the wait, and `version` is None.
    """

    version: int | None
    retry_at: Instant
    errors: int = 0


class AssumedPod(NamedTuple):
    """A pod that is assumed on `node` until it is bound; its volumes must be bound by `until`."""

    node: str
    until: Instant
    errors: int = 0


class Snapshot(NamedTuple):
    pod: PodInfo
    cluster: Cluster
    memory: UnschedulablePod | AssumedPod | None


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    """Return None for a pod that is deleted, assigned, terminating, finished, or another scheduler's."""
    view = reader.view(ClusterView)
    info = view.pending.get(key)
    if info is None:
        pod = reader.get("pods", *key)
        if pod is None or not is_pending(pod):
            return None
        info = view.pods.get(key) or PodInfo(pod)
    return Snapshot(info, Cluster(view, reader), memory)


FLUSH_INTERVAL: Duration = 5 * MINUTE
"""An unschedulable pod is retried after this time even if nothing has changed."""
BACKOFF = Backoff(SECOND, 10 * SECOND)
"""podInitialBackoffSeconds and podMaxBackoffSeconds."""
KEEP_NOMINATION: str | None = None
"""Leave status.nominatedNodeName as it is."""
NOT_FOUND = frozenset(("NotFound",))


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    """Pure: `snapshot.cluster` is only read, apart from its caches."""
    pod, view, memory = snapshot.pod, snapshot.cluster.view, snapshot.memory
    if is_gated(pod.pod):
        return _gated(pod, now)
    if isinstance(memory, AssumedPod) or view.is_assumed(pod.key):
        assumed = memory if isinstance(memory, AssumedPod) else AssumedPod(nominated_node(pod.pod), now + BIND_TIMEOUT)
        return _wait_for_volumes(snapshot, assumed, now)
    if isinstance(memory, UnschedulablePod) and memory.version in (None, view.version) and now < memory.retry_at:
        return Plan(requeue_at=memory.retry_at, memory=memory)
    if not view.nodes():
        return _unschedulable(snapshot, framework.NO_NODES, "", (), now)
    cycle = Cycle(pod, snapshot.cluster)
    nodes = cycle.find_nodes()
    if not nodes:
        return _reject(snapshot, cycle, cycle.diagnose(), now)
    return _assign(snapshot, cycle, select_host(pod, snapshot.cluster, nodes, cycle.first), now)


def _assign(snapshot: Snapshot, cycle: Cycle, node: NodeInfo, now: Instant) -> Plan:
    pod = snapshot.pod
    volumes: PodVolumes = cycle.pod_volumes(node)
    if not volumes.static_bindings and not volumes.dynamic_provisions:
        return Plan((_bind(pod, node.name),))
    actions: list[Action] = []
    if nominated_node(pod.pod) != node.name:
        actions.append(_patch_status(pod, {"nominatedNodeName": node.name}))
    actions += binding_requests(volumes, node.name)
    assumed = AssumedPod(node.name, now + BIND_TIMEOUT, snapshot.memory.errors if snapshot.memory is not None else 0)
    return Plan(tuple(actions), requeue_at=assumed.until, memory=assumed)


def _wait_for_volumes(snapshot: Snapshot, assumed: AssumedPod, now: Instant) -> Plan:
    binding = binding_status(snapshot.pod, assumed.node, snapshot.cluster.view, snapshot.cluster.reader)
    if binding.state == "bound":
        return Plan((_bind(snapshot.pod, assumed.node),))
    if binding.state == "waiting" and now < assumed.until:
        return Plan(requeue_at=assumed.until, memory=assumed)
    reason = binding_failure(binding.reason or TIMEOUT_MESSAGE)
    event, status = _report(snapshot.pod, "SchedulerError", reason, "", now)
    retry_at = now + BACKOFF.delay(assumed.errors)
    return Plan((event,), status, requeue_at=retry_at, memory=UnschedulablePod(None, retry_at, assumed.errors + 1))


def _reject(snapshot: Snapshot, cycle: Cycle, diagnosis: Diagnosis, now: Instant) -> Plan:
    if diagnosis.pre_filter_message:
        return _unschedulable(snapshot, fit_error(diagnosis, NO_CYCLE_STATE), KEEP_NOMINATION, (), now)
    preemption = preempt(cycle, diagnosis)
    if preemption.victims:
        assert preemption.nominate is not None
        actions = _preemption_actions(snapshot, preemption.nominate, preemption.victims, now)
        return _unschedulable(snapshot, fit_error(diagnosis, ""), preemption.nominate, actions, now)
    after = f"{NO_CLAIMS_TO_DEALLOCATE}, preemption: {preemption.message}"
    return _unschedulable(snapshot, fit_error(diagnosis, after), preemption.nominate, (), now)


def _unschedulable(
    snapshot: Snapshot, message: str, nominate: str | None, actions: tuple[Action, ...], now: Instant
) -> Plan:
    event, status = _report(snapshot.pod, "Unschedulable", message, nominate, now)
    retry_at = now + FLUSH_INTERVAL
    # The pod's own event and status come first: deleting victims requeues the pod, which must then be known as rejected.
    first = (event,) if status is None else (event, status)
    return Plan(
        (*first, *actions), None, requeue_at=retry_at, memory=UnschedulablePod(snapshot.cluster.view.version, retry_at)
    )


def _preemption_actions(
    snapshot: Snapshot, node: str, victims: tuple[PodInfo, ...], now: Instant
) -> tuple[Action, ...]:
    actions: list[Action] = []
    node_info = snapshot.cluster.view.node(node)
    for other in node_info.nominated.values() if node_info is not None else ():
        if other.priority < snapshot.pod.priority:
            actions.append(_patch_status(other, {"nominatedNodeName": None}))
    for victim in victims:
        if victim.terminating:
            continue
        target = updated_pod_condition(
            victim.pod,
            "DisruptionTarget",
            "True",
            "PreemptionByScheduler",
            f"{SCHEDULER}: preempting to accommodate a higher priority pod",
            now,
        )
        if target is not None:
            actions.append(_patch_status(victim, {"conditions": [target]}, IGNORE_NOT_FOUND))
        event = _event(
            victim, "Normal", "Preempting", "Preempted", f"Preempted by pod {snapshot.pod.uid} on node {node}"
        )
        events = ActionEvents(event, ignore=NOT_FOUND)
        actions.append(Delete(Ref("pods", *victim.key), uid=victim.uid, events=events))
    return tuple(actions)


def _bind(pod: PodInfo, node: str) -> Bind:
    namespace, name = pod.key
    event = _event(pod, "Normal", "Binding", "Scheduled", f"Successfully assigned {namespace}/{name} to {node}")
    failed = _event(pod, "Warning", "Scheduling", "FailedScheduling", "binding rejected: {error}")
    return Bind(namespace, name, pod.uid, node, ActionEvents(event, failed, NOT_FOUND))


def _report(
    pod: PodInfo, reason: str, message: str, nominate: str | None, now: Instant
) -> tuple[RecordEvent, Patch | None]:
    """Return the event, and the status patch; None if the status already says the same."""
    event = _event(pod, "Warning", "Scheduling", "FailedScheduling", note(message))
    body: Obj = {}
    unscheduled = updated_pod_condition(pod.pod, "PodScheduled", "False", reason, message, now)
    if unscheduled is not None:
        body["conditions"] = [unscheduled]
    if nominate is not KEEP_NOMINATION and nominated_node(pod.pod) != nominate:
        body["nominatedNodeName"] = nominate or None
    return event, _patch_status(pod, body) if body else None


def _gated(pod: PodInfo, now: Instant) -> Plan:
    """The API server writes this condition when it creates a gated pod. It is missing if the pod was created otherwise."""
    if condition_of(pod.pod, "PodScheduled") is not None:
        return NOTHING
    message = "Scheduling is blocked due to non-empty scheduling gates"
    gated = new_condition("PodScheduled", "False", now, reason="SchedulingGated", message=message)
    return Plan((), _patch_status(pod, {"conditions": [gated]}))


def _patch_status(pod: PodInfo, body: Obj, events: ActionEvents = NO_EVENTS) -> Patch:
    return Patch(Ref("pods", *pod.key), {"status": body}, "strategic", "status", events)


def _event(pod: PodInfo, type: Literal["Normal", "Warning"], action: str, reason: str, message: str) -> RecordEvent:
    return RecordEvent(pod.pod, type, reason, message, SCHEDULER, style="series", action=action)
