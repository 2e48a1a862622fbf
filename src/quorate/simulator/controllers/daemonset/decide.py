"""Sync one DaemonSet (Kubernetes: pkg/controller/daemon/daemon_controller.go, syncDaemonSet).

adopt and release -> write the template's revision -> create and delete pods by node, or roll out an update -> status
"""

from collections.abc import Iterable, Sequence
from heapq import nsmallest
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Instant
from quorate.kube.objects import field_at, generation_of, is_terminating, labels_of, name_of, status_of, without
from quorate.kube.pod import is_available, is_ready, next_available, phase
from quorate.kube.quantity import scaled_value
from quorate.kube.stateful_sets import REVISIONS
from quorate.simulator.controllers import pod_control as slowstart
from quorate.simulator.controllers.adoption import adopt, claim_objects, release, selector_of
from quorate.simulator.controllers.daemonset import snapshot as revisions
from quorate.simulator.controllers.daemonset.snapshot import (
    DAEMONSETS,
    HASH_LABEL,
    PODS,
    DaemonSetNodes,
    FailedNode,
    Memory,
    NodePods,
    PodFactory,
    Snapshot,
    is_updated,
    template_generation,
    template_labels,
)
from quorate.simulator.controllers.pod_control import delete_pod
from quorate.simulator.loop import Backoff
from quorate.simulator.runtime.controller import (
    Action,
    Chain,
    Plan,
    RecordEvent,
    Update,
    normal,
    update_status,
    warning,
)

# Create missing and delete surplus pods of a DaemonSet, node by node (Kubernetes: podsShouldBeOnNode).

BACKOFF = Backoff(SECOND, 15 * MINUTE)


class PodChanges:
    """Changes of one sync: nodes that need a pod, names of pods to delete, events, nodes with failed pods."""

    def __init__(self, daemon_set: Obj, revision_hash: str, surges: bool, memory: Memory, now: Instant) -> None:
        self._daemon_set, self._revision_hash, self._surges, self._now = daemon_set, revision_hash, surges, now
        self._min_ready: int = daemon_set["spec"].get("minReadySeconds") or 0
        self.generation = status_of(daemon_set).get("observedGeneration", 0)
        self.create: list[str] = []
        self.delete: list[str] = []
        self.events: list[RecordEvent] = []
        self.failed = {f.node: f for f in memory.failed} if memory.generation == self.generation else {}

    @property
    def retry_at(self) -> Instant | None:
        """When the back-off of the next failed pod ends; None without one."""
        return min((f.retry_at for f in self.failed.values() if f.retry_at is not None), default=None)

    def add_nodes(self, nodes: Iterable[NodePods]) -> None:
        for node_pods in nodes:
            self._add_node(node_pods)
        # An unscheduled pod for a deleted node would stay Pending forever.
        for node_pods in nodes:
            if not node_pods.node_exists:
                self.delete += [name_of(pod) for pod in node_pods.live if not pod["spec"].get("nodeName")]

    def _add_node(self, node_pods: NodePods) -> None:
        if not node_pods.node_exists:
            return
        pods = node_pods.live
        if node_pods.placement.runs and not pods:
            self.create.append(node_pods.node)
        elif node_pods.placement.stays:
            running = [
                pod for pod in pods if not is_terminating(pod) and self._should_continue_running(node_pods.node, pod)
            ]
            if not self._surges:
                self.delete += map(name_of, running[1:])
            elif len(running) > 1:
                self._surge(running)
            elif not running and node_pods.placement.runs:
                self.create.append(node_pods.node)
        else:
            self.delete += [name_of(pod) for pod in pods if not is_terminating(pod)]

    def _should_continue_running(self, node: str, pod: Obj) -> bool:
        """Whether a pod is kept. Finished pods are deleted and replaced, failed ones after a back-off."""
        meta, state = pod["metadata"], phase(pod)
        description = f"daemon pod {meta['namespace']}/{meta['name']} on node {node}"
        if state == "Failed":
            if self._is_in_backoff(node):
                return False
            self.events.append(
                warning(self._daemon_set, "FailedDaemonPod", f"Found failed {description}, will try to kill it")
            )
        elif state == "Succeeded":
            message = f"Found succeeded {description}, will try to delete it"
            self.events.append(normal(self._daemon_set, "SucceededDaemonPod", message))
        else:
            return True
        self.delete.append(meta["name"])
        return False

    def _is_in_backoff(self, node: str) -> bool:
        """Whether a node is in back-off: 1 s after the first failure, doubled with each further one, at most 15 minutes."""
        failed, now = self.failed.get(node), self._now
        if failed is not None and now - failed.since < failed.backoff:
            self.failed[node] = failed._replace(retry_at=failed.retry_at or now + failed.backoff)
            return True
        recent = failed.backoff if failed is not None and now - failed.since <= 2 * BACKOFF.max else 0
        self.failed[node] = FailedNode(node, BACKOFF.next_delay(recent), now)
        return False

    def _surge(self, running: Sequence[Obj]) -> None:
        """During a surge keep one new and one old pod. Delete the old one once it is unready or the new one is available."""
        new = [pod for pod in running if template_labels(pod)[0] == self._revision_hash]
        old = [pod for pod in running if template_labels(pod)[0] != self._revision_hash]
        extra = {name_of(pod) for pod in (*new[1:], *old[1:])}
        self.delete += [name for pod in running if (name := name_of(pod)) in extra]
        if new and old and (not is_ready(old[0]) or is_available(new[0], self._min_ready, self._now)):
            self.delete.append(name_of(old[0]))

    def memory(self) -> Memory | None:
        failed = tuple(f for f in self.failed.values() if self._now - f.since <= 2 * BACKOFF.max)
        return Memory(self.generation, failed) if failed else None


# Rolling update of a DaemonSet: replace old pods, or surge new ones beside them (Kubernetes: daemon/update.go).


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
    return bool((daemon_set["spec"].get("updateStrategy") or {}).get("type", "RollingUpdate") == "RollingUpdate")


def _rolling_limit(daemon_set: Obj, field: str, desired: int) -> int:
    rolling: Obj = field_at(daemon_set["spec"], "updateStrategy", "rollingUpdate")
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
    live = [pod for pod in node_pods.live if not is_terminating(pod)]
    new, old = [pod for pod in live if context.updated(pod)], [pod for pod in live if not context.updated(pod)]
    return None if len(new) > 1 or len(old) > 1 else (next(iter(new), None), next(iter(old), None))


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
            unavailable_pods.append(name_of(old))
            unavailable += 1
    return unavailable_pods + [name_of(pod) for _, pod in context.first_old(max_unavailable - unavailable, candidates)]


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
                delete.append(name_of(old))
            else:
                surging += 1
        elif not context.available(old):
            if node_pods.placement.runs:
                create.append(node_pods.node)
            else:
                delete.append(name_of(old))
        elif not node_pods.placement.runs:
            leaving.append(name_of(old))
        else:
            candidates.append((node_pods.node, old))
    delete += leaving[: max(0, available - desired)]
    return create + [node for node, _ in context.first_old(max_surge - surging, candidates)], delete


# A DaemonSet's status, which counts nodes, not pods (Kubernetes: updateDaemonSetStatus).

_ALWAYS = ("currentNumberScheduled", "numberMisscheduled", "desiredNumberScheduled", "numberReady")
_OPTIONAL = ("updatedNumberScheduled", "numberAvailable", "numberUnavailable")


def counts(context: SyncContext) -> dict[str, int]:
    """Count nodes by their oldest pod. A node that should run none but has one is misscheduled."""
    generation = template_generation(context.daemon_set)
    in_sync = sum(map(len, context.nodes.in_sync.values()))
    desired = current = ready = available = in_sync
    updated = sum(
        len(g) for labels, g in context.nodes.in_sync.items() if is_updated(labels, context.revision_hash, generation)
    )
    misscheduled = 0
    for node_pods in context.out_of_sync:
        pods = node_pods.live
        if not node_pods.node_exists:
            continue
        if not node_pods.placement.runs:
            misscheduled += bool(pods)
            continue
        desired += 1
        if not pods:
            continue
        current += 1
        updated += context.updated(pods[0])
        if is_ready(pods[0]):
            ready += 1
            available += context.available(pods[0])
    values = (current, misscheduled, desired, ready, updated, available, desired - available)
    return dict(zip((*_ALWAYS, *_OPTIONAL), values, strict=True))


def write(daemon_set: Obj, counts: dict[str, int]) -> Update | None:
    """Return the status update, None if nothing changes. Optional fields that are 0 are left out."""
    old_status, generation = status_of(daemon_set), generation_of(daemon_set)
    if (
        all((old_status.get(field) or 0) == value for field, value in counts.items())
        and old_status.get("observedGeneration", 0) >= generation
    ):
        return None
    status = without(old_status, *counts, "observedGeneration")
    status |= {field: value for field, value in counts.items() if value or field in _ALWAYS}
    return update_status(DAEMONSETS, daemon_set, {**status, "observedGeneration": generation})


BURST = 250
"""Maximum number of pods that one sync creates, and that it deletes (BurstReplicas)."""


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    daemon_set = snapshot.daemon_set
    if daemon_set["spec"].get("selector") == {}:
        message = "This daemon set is selecting all pods. A non-empty selector is required."
        return Plan((warning(daemon_set, "SelectingAll", message),))
    selector = selector_of(daemon_set)
    claims, owned = claim_objects(daemon_set, REVISIONS, snapshot.revisions, selector)
    claims += [adopt(daemon_set, PODS, pod) for pod in snapshot.orphans]
    claims += [release(daemon_set, PODS, pod) for pods in snapshot.nodes.to_release.values() for pod in pods]
    if claims:
        return Plan(tuple(claims), memory=_memory(snapshot))
    history = revisions.construct_history(daemon_set, owned, snapshot.name_conflict, snapshot.nodes.pods)
    if history.writes or history.current is None:
        return Plan(tuple(history.writes), memory=_memory(snapshot))
    out_of_sync = [snapshot.nodes.out_of_sync[node] for node in sorted(snapshot.nodes.out_of_sync)]
    context = SyncContext(daemon_set, snapshot.nodes, out_of_sync, history.revision_hash, now)
    changes = PodChanges(daemon_set, history.revision_hash, surges(daemon_set), snapshot.memory, now)
    changes.add_nodes(out_of_sync)
    to_create, to_delete = changes.create, changes.delete
    if not to_create and not to_delete and is_rolling(daemon_set):
        to_create, to_delete = rolling_update(context)
    creations = slowstart.batches(_create_pods(snapshot, to_create[:BURST], history.revision_hash))
    actions: list[Action] = [delete_pod(daemon_set, name) for name in to_delete[:BURST]]
    actions += revisions.cleanup_history(daemon_set, history.old, _live_hashes(snapshot))
    status_update = write(daemon_set, counts(context))
    live = (pod for node_pods in out_of_sync for pod in node_pods.live)
    available_at = next_available(live, daemon_set["spec"].get("minReadySeconds") or 0, now)
    times = [at for at in (changes.retry_at, available_at) if at is not None and at > now]
    return Plan(
        tuple(actions),
        status_update,
        min(times, default=None),
        changes.memory(),
        on_error="continue",  # Pods are deleted even if creating others fails.
        batches=((tuple(changes.events),), *creations),
    )


def _memory(snapshot: Snapshot) -> Memory | None:
    return snapshot.memory if snapshot.memory.failed else None


def _create_pods(snapshot: Snapshot, nodes: list[str], revision_hash: str) -> list[Chain]:
    if not nodes:
        return []
    factory = PodFactory(snapshot.daemon_set, revision_hash)
    return [(factory.create(node),) for node in nodes]


def _live_hashes(snapshot: Snapshot) -> set[str]:
    """Return the revision hashes in the labels of the pods."""
    live = {labels[0] for labels in snapshot.nodes.in_sync}
    for node_pods in snapshot.nodes.out_of_sync.values():
        live |= {labels_of(pod).get(HASH_LABEL, "") for pod in node_pods.pods}
    return live - {""}
