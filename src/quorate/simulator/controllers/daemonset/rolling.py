"""Rolling update of a DaemonSet: replace old pods, or surge new ones beside them (Kubernetes: daemon/update.go)."""

from collections.abc import Sequence
from heapq import nsmallest
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.int_or_percent import scaled_value
from quorate.kube.pod import is_available, is_terminating
from quorate.simulator.controllers.daemonset.names import is_updated, template_generation, template_labels
from quorate.simulator.controllers.daemonset.node_pods import DaemonSetNodes, NodePods


class SyncContext(NamedTuple):
    """The state of one sync. `out_of_sync`: the nodes that need work, sorted by name."""

    daemon_set: Obj
    nodes: DaemonSetNodes
    out_of_sync: Sequence[NodePods]
    revision_hash: str
    now: Instant

    @property
    def desired(self) -> int:
        """Number of nodes that should run a pod."""
        return sum(map(len, self.nodes.in_sync.values())) + sum(
            node_pods.placement.runs for node_pods in self.out_of_sync
        )

    def updated(self, pod: Obj) -> bool:
        return is_updated(template_labels(pod), self.revision_hash, template_generation(self.daemon_set))

    def available(self, pod: Obj) -> bool:
        return is_available(pod, self.daemon_set["spec"].get("minReadySeconds") or 0, self.now)

    def first_old(self, count: int, others: Sequence[tuple[str, Obj]]) -> list[tuple[str, Obj]]:
        """Return the first `count` (node, pod), by node, of `others` and of the nodes in sync that have an old pod."""
        if count <= 0:
            return []
        generation = template_generation(self.daemon_set)
        groups = [
            g for labels, g in self.nodes.in_sync.items() if not is_updated(labels, self.revision_hash, generation)
        ]
        nodes = nsmallest(count, [node for group in groups for node in group] + [node for node, _ in others])
        pods = dict(others)
        for group in groups:
            pods.update((node, group[node]) for node in nodes if node in group)
        return [(node, pods[node]) for node in nodes]


def is_rolling(daemon_set: Obj) -> bool:
    return (daemon_set["spec"].get("updateStrategy") or {}).get("type", "RollingUpdate") == "RollingUpdate"


def _rolling_limit(daemon_set: Obj, field: str, desired: int) -> int:
    rolling: Obj = (daemon_set["spec"].get("updateStrategy") or {}).get("rollingUpdate") or {}
    return scaled_value(rolling.get(field) or 0, desired, round_up=True) if is_rolling(daemon_set) else 0


def max_surge(daemon_set: Obj, desired: int) -> int:
    """Number of nodes that may run a new pod beside an available old one; percentages are rounded up."""
    return _rolling_limit(daemon_set, "maxSurge", desired)


def max_unavailable(daemon_set: Obj, desired: int) -> int:
    """Number of nodes that may lack an available pod; 1 if both this and maxSurge are 0."""
    amount = _rolling_limit(daemon_set, "maxUnavailable", desired)
    return 1 if amount == 0 and desired > 0 and max_surge(daemon_set, desired) == 0 else amount


def surges(daemon_set: Obj) -> bool:
    return max_surge(daemon_set, 1) > 0


def rolling_update(context: SyncContext) -> tuple[list[str], list[str]]:
    """Return (nodes that need a new pod, names of pods to delete)."""
    desired = context.desired
    surge = max_surge(context.daemon_set, desired)
    return (
        _surge_pods(context, surge, desired)
        if surge
        else ([], _replace_pods(context, max_unavailable(context.daemon_set, desired)))
    )


def _new_and_old_pod(context: SyncContext, node_pods: NodePods) -> tuple[Obj | None, Obj | None] | None:
    """Return the (new, old) pod of a node; None if it has several of either, which `PodChanges` deletes first."""
    by_revision: list[list[Obj]] = [[], []]
    for pod in node_pods.live:
        if not is_terminating(pod):
            by_revision[not context.updated(pod)].append(pod)
    if len(by_revision[0]) > 1 or len(by_revision[1]) > 1:
        return None
    return by_revision[0][0] if by_revision[0] else None, by_revision[1][0] if by_revision[1] else None


def _replace_pods(context: SyncContext, max_unavailable: int) -> list[str]:
    """Delete unavailable old pods at once, available ones as far as `max_unavailable` allows."""
    unavailable, unavailable_pods = 0, []
    candidates: list[tuple[str, Obj]] = []
    for node_pods in context.out_of_sync:
        if not node_pods.live and not node_pods.placement.runs:
            continue
        pods = _new_and_old_pod(context, node_pods)
        if pods is None or (pods[0] is None) == (pods[1] is None):
            unavailable += 1
            continue
        new, old = pods
        if new is not None:
            unavailable += not context.available(new)
        elif old is not None and context.available(old):
            candidates.append((node_pods.node, old))
        elif old is not None:
            unavailable_pods.append(_name(old))
            unavailable += 1
    return unavailable_pods + [_name(pod) for _, pod in context.first_old(max_unavailable - unavailable, candidates)]


def _surge_pods(context: SyncContext, max_surge: int, desired: int) -> tuple[list[str], list[str]]:
    """Create new pods beside old ones. Delete an old pod once the new one is available.

    An available pod on a node that should run none stays until enough pods are available elsewhere.
    """
    delete, leaving, create = [], [], []
    candidates: list[tuple[str, Obj]] = []
    surging, available = 0, desired - sum(node_pods.placement.runs for node_pods in context.out_of_sync)
    for node_pods in context.out_of_sync:
        if not node_pods.live and not node_pods.placement.runs:
            continue
        pods = _new_and_old_pod(context, node_pods)
        if pods is None:
            surging += 1
            continue
        new, old = pods
        oldest = old or new
        available += oldest is not None and context.available(oldest)
        if old is None:
            continue
        if new is not None:
            if context.available(new):
                delete.append(_name(old))
            else:
                surging += 1
        elif not context.available(old):
            if node_pods.placement.runs:
                create.append(node_pods.node)
            else:
                delete.append(_name(old))
        elif not node_pods.placement.runs:
            leaving.append(_name(old))
        else:
            candidates.append((node_pods.node, old))
    delete += leaving[: max(0, available - desired)]
    return create + [node for node, _ in context.first_old(max_surge - surging, candidates)], delete


def _name(pod: Obj) -> Any:
    return pod["metadata"]["name"]
