"""Runs the event in the simulated cluster, and records what happens to the pods of each owner."""

from dataclasses import dataclass, field
from typing import Any

from quorate.drills.runner import shorten
from quorate.drills.steps import EVICTION_RETRY, evict_until_gone
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration
from quorate.kube.objects import labels_of, uid_of
from quorate.kube.pod import condition, is_ready, is_terminating, node_of
from quorate.model.manifests import name_of
from quorate.model.parts import Part
from quorate.model.pod_owner import REPLICATED, workload_id
from quorate.rehearse.what_if.cluster import LiveCluster, Owner, Target, key_of
from quorate.rehearse.what_if.reduction import (
    NEVER_READY,
    OWNER,
    WORLD_CONFIG,
    Selection,
    Volumes,
    label_of,
    priority_of,
    reduced,
    select,
    start_of,
    template_of,
    uid_for,
)
from quorate.simulator.cluster_copy import copy_cluster
from quorate.simulator.nodes.simulated.annotations import DOWN
from quorate.simulator.world import World

SIMULATED: Duration = 20 * MINUTE
"""Enough for pods to leave a dead zone: its nodes are tainted one every 10 s, and their pods evicted 5 minutes later."""
NO_ROOM = ("Insufficient ", "Too many pods")


History = list[tuple[Duration, frozenset[str]]]


@dataclass
class Record:
    """What has happened to the pods of one owner. Times are those after the event.

    serving    the members that serve
    history    (time, members that serve from then on); the first entry is that before the event
    lost       the members that served until the event stopped them
    refusals   pod -> why its eviction is still refused
    unschedulable   pod -> why the scheduler finds no node for it
    broken     new pods that do not become ready
    """

    owner: Owner
    part: Part
    serving: set[str]
    history: History
    timeline: list[tuple[Duration, str]] = field(default_factory=list)
    lost: list[str] = field(default_factory=list)
    refusals: dict[str, str] = field(default_factory=dict)
    unschedulable: dict[str, str] = field(default_factory=dict)
    broken: set[str] = field(default_factory=set)
    pods: dict[str, Obj] = field(default_factory=dict)


class Simulation:
    """One event in one simulated cluster.

    drained      after how long the drained node was empty; None if it never was
    preempting   the highest priority of a pod that found no room; None if all did
    """

    def __init__(self, world: World, cluster: LiveCluster, selection: Selection, target: Target) -> None:
        self._world, self._cluster, self._target = world, cluster, target
        self._client, self._start = world.client(), world.now
        self.dead = set(cluster.dead)
        self.drained: Duration | None = None
        self.preempting: int | None = None
        self.records: dict[str, Record] = {}
        self._alike = selection.alike
        for owner in (*selection.owners, *selection.stranded):
            serving = cluster.serving(owner)
            self.records[label_of(owner)] = Record(owner, cluster.part_of(owner), serving, [(0, frozenset(serving))])
        for pod in list(world.reader.list("pods")):
            if record := self._record_of(pod):
                record.pods[name_of(pod)] = pod
                if (
                    key_of(pod) not in cluster.pods
                ):  # it was missing, and the simulated controller has created it at once
                    self._admit(record, pod)
        world.subscribe(self._on_change)

    def run(self) -> None:
        if self._target.is_failure:
            self._turn_off()
        elif self._target.scenario.event == "node-drain":
            self._drain()
        else:
            for key in self._target.pods:
                if self._world.reader.get("pods", *key) is not None:
                    self._client.delete("pods", *key)
        self._world.run_for(max(0, self._start + SIMULATED - self._world.now))

    def release(self, pods: list[Obj]) -> None:
        """Remove these pods of failed nodes as the out-of-service taint does, and continue."""
        for pod in pods:
            self._client.delete("pods", *key_of(pod), grace_seconds=0)
        self._world.run_for(SIMULATED if pods else 0)

    def history_with_others(self, record: Record) -> History:
        """Return its history with the members of the other StatefulSets of its application."""
        histories = [record.history]
        for workload in record.part.others:
            owner = self._cluster.owners[workload_id(workload.kind, workload.namespace, workload.name)]
            simulated = self.records.get(label_of(owner))
            histories.append(simulated.history if simulated else [(0, frozenset(self._cluster.serving(owner)))])
        present = [history[0][1] for history in histories]
        merged = [(0, frozenset[str]().union(*present))]
        changes = ((at, i, members) for i, history in enumerate(histories) for at, members in history[1:])
        for at, index, members in sorted(changes, key=lambda change: change[0]):
            present[index] = members
            merged.append((at, frozenset[str]().union(*present)))
        return merged

    def _turn_off(self) -> None:
        for node in sorted(self._target.nodes - self.dead):
            self.dead.add(node)
            self._client.patch("nodes", "", node, {"metadata": {"annotations": {DOWN: "true"}}})
            for pod in self._world.reader.indexed("pods", "node", node):
                if record := self._record_of(pod):
                    self._stop(record, pod)
        for pods in self._alike.values():
            for pod in pods:
                self._stop(self._stranded_record(pod), pod)

    def _stop(self, record: Record, pod: Obj) -> None:
        record.pods[name_of(pod)] = pod
        self._log(record, f"{name_of(pod)} stops: {node_of(pod)} is down")
        self._count(record, pod, serves=False)

    def _stranded_record(self, pod: Obj) -> Record:
        return self.records[label_of(self._cluster.owner_of[key_of(pod)])]

    def _drain(self) -> None:
        nodes = sorted(self._target.nodes)
        for node in nodes:
            self._client.patch("nodes", "", node, {"spec": {"unschedulable": True}})

        def left() -> list[Obj]:  # Pods that come to the node later stay there.
            pods = (pod for node in nodes for pod in self._world.reader.indexed("pods", "node", node))
            return [pod for pod in pods if self._record_of(pod) and self._is_original(pod)]

        if not evict_until_gone(
            self._world, self._client, left, self._start + SIMULATED - EVICTION_RETRY, self._on_eviction
        ):
            self.drained = self._world.now - self._start

    def _is_original(self, pod: Obj) -> bool:
        return key_of(pod) in self._target.pods and uid_of(pod) == uid_for("pod", *key_of(pod))

    def _on_eviction(self, pod: Obj, refusal: str) -> None:
        record, name = self.records[labels_of(pod)[OWNER]], name_of(pod)
        if not refusal:
            record.refusals.pop(name, None)
            return
        if name not in record.refusals:
            self._log(record, f"{name} cannot be evicted: {refusal}")
        record.refusals[name] = refusal

    def _record_of(self, pod: Obj) -> Record | None:
        return self.records.get(labels_of(pod).get(OWNER, ""))

    def _on_change(self, change: Any) -> None:
        if change.resource != "pods":
            return
        for other in self._alike.get(key_of(change.new), ()):
            self._log_change(self._stranded_record(other), name_of(other), change.old, change.new)
        record = self._record_of(change.new)
        if record is None:
            return
        pod, name = change.new, name_of(change.new)
        if change.type == "DELETED":
            del record.pods[name]
            record.unschedulable.pop(name, None)
            record.refusals.pop(name, None)
            self._count(record, pod, serves=False)
            if record.owner.is_operator:
                self._world.loop.call_later(SECOND, self._recreate, record.owner, name)
            return
        record.pods[name] = pod
        if change.old is None:
            self._admit(record, pod)
        else:
            self._log_change(record, name, change.old, pod)
        self._count(record, pod, is_ready(pod) and not is_terminating(pod) and node_of(pod) not in self.dead)

    def _log_change(self, record: Record, name: str, old: Obj, pod: Obj) -> None:
        node, scheduled = node_of(pod), condition(pod, "PodScheduled") or {}
        if is_terminating(pod) and not is_terminating(old):
            reason = (condition(pod, "DisruptionTarget") or {}).get("reason")
            how = "deleted" if not reason else "preempted" if reason == "PreemptionByScheduler" else "evicted"
            stays = f", but stays Terminating: {node} cannot confirm that it has stopped" if node in self.dead else ""
            self._log(record, f"{name} is {how}{stays}")
        elif node and not node_of(old):
            record.unschedulable.pop(name, None)
            self._log(
                record,
                f"{name} is scheduled on {node}" + (", and does not become ready" if name in record.broken else ""),
            )
        elif not node and scheduled.get("status") == "False":
            message = shorten(scheduled.get("message") or "")
            if name not in record.unschedulable:
                self._log(record, f"{name} is unschedulable: {message}")
            record.unschedulable[name] = message
            if any(text in message for text in NO_ROOM):
                self.preempting = max(
                    priority_of(pod), priority_of(pod) if self.preempting is None else self.preempting
                )
        elif is_ready(pod) and not is_ready(old):
            self._log(record, f"{name} is ready")
        elif is_ready(old) and not is_ready(pod) and node in self.dead:
            self._log(record, f"{name} is marked not ready")

    def _admit(self, record: Record, pod: Obj) -> None:
        """Keep a new pod from becoming ready if it takes the place of a broken or missing one."""
        owner, name = record.owner, name_of(pod)
        if owner.kind in REPLICATED:
            failing = record.broken | {name_of(p) for p in owner.pods if self._cluster.is_broken(p)}
            working = [n for n, p in record.pods.items() if n not in failing and not is_terminating(p)]
            works = len(working) <= sum(not self._cluster.is_broken(p) for p in owner.pods)
        else:
            works = self._cluster.successor_works(owner, name)
        if not works:
            record.broken.add(name)
            self._world.loop.call_later(0, self._break, pod)

    def _break(self, pod: Obj) -> None:
        if self._world.reader.get("pods", *key_of(pod)) is not None:
            self._client.patch("pods", *key_of(pod), {"metadata": {"annotations": NEVER_READY}})

    def _recreate(self, owner: Owner, name: str) -> None:
        """Do the least that an operator does: create a pod again, with the same name and PVCs, once it is gone."""
        template = template_of(
            self._cluster.pods[owner.namespace, name], label_of(owner), start_of(self._cluster, owner)
        )
        meta = {**template["metadata"], "name": name, "namespace": owner.namespace}
        self._client.create("pods", {"apiVersion": "v1", "kind": "Pod", "metadata": meta, "spec": template["spec"]})

    def _count(self, record: Record, pod: Obj, serves: bool) -> None:
        name = name_of(pod)
        if serves == (name in record.serving) or not record.owner.is_member(name):
            return
        record.serving ^= {name}
        record.history.append((self._world.now - self._start, frozenset(record.serving)))
        is_preempted = (condition(pod, "DisruptionTarget") or {}).get("reason") == "PreemptionByScheduler"
        if not serves and name not in record.lost and (key_of(pod) in self._target.pods or is_preempted):
            record.lost.append(name)

    def _log(self, record: Record, text: str) -> None:
        record.timeline.append((self._world.now - self._start, text))


def simulate(cluster: LiveCluster, target: Target, volumes: Volumes) -> tuple[Selection, Simulation]:
    """Run the event. If a pod finds no room, run it again with the pods that it may preempt."""

    def run(selection: Selection) -> tuple[Selection, Simulation]:
        world = copy_cluster(reduced(cluster, selection, volumes), config=WORLD_CONFIG)
        simulation = Simulation(world, cluster, selection, target)
        simulation.run()
        return selection, simulation

    selection, simulation = run(select(cluster, target, volumes))
    priority = simulation.preempting
    if priority is not None and any(priority_of(pod) < priority for pod in cluster.pods.values()):
        return run(select(cluster, target, volumes, priority))
    return selection, simulation
