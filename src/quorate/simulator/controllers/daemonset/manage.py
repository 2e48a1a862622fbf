"""Create missing and delete surplus pods of a DaemonSet, node by node (Kubernetes: podsShouldBeOnNode)."""

from collections.abc import Iterable, Sequence
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Instant
from quorate.kube.pod import is_available, is_ready, is_terminating, phase
from quorate.simulator.backoff import Backoff
from quorate.simulator.controllers.daemonset.names import template_labels
from quorate.simulator.controllers.daemonset.node_pods import NodePods
from quorate.simulator.controllers.daemonset.snapshot import FailedNode, Memory
from quorate.simulator.runtime.plan import RecordEvent

BACKOFF = Backoff(SECOND, 15 * MINUTE)


class PodChanges:
    """Changes of one sync: nodes that need a pod, names of pods to delete, events, nodes with failed pods."""

    def __init__(self, daemon_set: Obj, revision_hash: str, surges: bool, memory: Memory, now: Instant) -> None:
        self._daemon_set, self._revision_hash, self._surges, self._now = daemon_set, revision_hash, surges, now
        self._min_ready: int = daemon_set["spec"].get("minReadySeconds") or 0
        self.generation = (daemon_set.get("status") or {}).get("observedGeneration", 0)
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
                self.delete += [_name(pod) for pod in node_pods.live if not pod["spec"].get("nodeName")]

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
                self.delete += map(_name, running[1:])
            elif len(running) > 1:
                self._surge(running)
            elif not running and node_pods.placement.runs:
                self.create.append(node_pods.node)
        else:
            self.delete += [_name(pod) for pod in pods if not is_terminating(pod)]

    def _should_continue_running(self, node: str, pod: Obj) -> bool:
        """Whether a pod is kept. Finished pods are deleted and replaced, failed ones after a back-off."""
        meta, state = pod["metadata"], phase(pod)
        description = f"daemon pod {meta['namespace']}/{meta['name']} on node {node}"
        if state == "Failed":
            if self._is_in_backoff(node):
                return False
            self.events.append(
                RecordEvent(
                    self._daemon_set, "Warning", "FailedDaemonPod", f"Found failed {description}, will try to kill it"
                )
            )
        elif state == "Succeeded":
            message = f"Found succeeded {description}, will try to delete it"
            self.events.append(RecordEvent(self._daemon_set, "Normal", "SucceededDaemonPod", message))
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
        extra = {_name(pod) for pod in (*new[1:], *old[1:])}
        self.delete += [name for pod in running if (name := _name(pod)) in extra]
        if new and old and (not is_ready(old[0]) or is_available(new[0], self._min_ready, self._now)):
            self.delete.append(_name(old[0]))

    def memory(self) -> Memory | None:
        failed = tuple(f for f in self.failed.values() if self._now - f.since <= 2 * BACKOFF.max)
        return Memory(self.generation, failed) if failed else None


def _name(pod: Obj) -> Any:
    return pod["metadata"]["name"]
