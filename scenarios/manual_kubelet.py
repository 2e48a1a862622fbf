"""A node whose pod statuses and events are written by the scenario instead of a simulated kubelet.

It sends the same requests as a kubelet (heartbeats, pod statuses, events), so that a diagnosis reads what it would read from a
real node with this problem.
"""

from typing import Any

from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.errors import StatusError
from quorate.kube.times import time_text
from scenarios.cluster import ScenarioCluster

Obj = dict[str, Any]
LABEL = "bench/hand"
HEARTBEAT = 5 * SECOND
EVENT_REPEAT = 5 * MINUTE


class ManualKubelet:
    """Creates a node. Pods with the node selector LABEL=NAME run on it."""

    def __init__(self, cluster: ScenarioCluster, name: str) -> None:
        self.cluster, self.node = cluster, name
        self.client = cluster.world.client(user=f"system:node:{name}", manager="kubelet")
        big = {"cpu": "8", "memory": "32Gi", "pods": "110", "ephemeral-storage": "100Gi"}
        labels = {
            LABEL: name,
            "kubernetes.io/hostname": name,
            "topology.kubernetes.io/zone": "zone-a",
            "topology.kubernetes.io/region": "region-1",
        }
        meta = {"name": name, "labels": labels, "annotations": {"sim.quorate.dev/down": "true"}}
        node: Obj = {
            "apiVersion": "v1",
            "kind": "Node",
            "metadata": meta,
            "spec": {"taints": [{"key": LABEL, "effect": "NoSchedule"}]},
            "status": {"capacity": big, "allocatable": big, "conditions": self._conditions()},
        }
        cluster.world.client(manager="kubelet").create("nodes", node)
        cluster.client.update("nodes", {**cluster.client.get("nodes", "", name), "status": node["status"]}, "status")
        self._heartbeat()
        cluster.run(10 * SECOND)

    def _conditions(self) -> list[Obj]:
        now = time_text(self.cluster.world.now)
        kinds = (("MemoryPressure", "False"), ("DiskPressure", "False"), ("PIDPressure", "False"), ("Ready", "True"))
        return [
            {"type": k, "status": v, "lastHeartbeatTime": now, "lastTransitionTime": now, "reason": "Kubelet"}
            for k, v in kinds
        ]

    def _heartbeat(self) -> None:
        now = time_text(self.cluster.world.now)
        node = self.client.get("nodes", "", self.node)
        old = (node.get("status") or {}).get("conditions") or self._conditions()
        fresh = [{**c, "lastHeartbeatTime": now} for c in old]
        if not any(c["type"] == "Ready" and c["status"] == "True" for c in fresh):
            fresh = self._conditions()
        self.client.update("nodes", {**node, "status": {**(node.get("status") or {}), "conditions": fresh}}, "status")
        self.cluster.world.loop.call_later(HEARTBEAT, self._heartbeat)

    def set_pressure(self, condition: str) -> None:
        """Set a node condition such as MemoryPressure to True."""
        node = self.client.get("nodes", "", self.node)
        now = time_text(self.cluster.world.now)
        changed = [
            {**c, "status": "True", "lastTransitionTime": now} if c["type"] == condition else c
            for c in node["status"]["conditions"]
        ]
        self.client.update("nodes", {**node, "status": {**node["status"], "conditions": changed}}, "status")

    def pods(self) -> list[Obj]:
        return [p for p in self.client.list("pods") if p["spec"].get("nodeName") == self.node]

    def set_waiting(
        self, pod: Obj, reason: str, message: str = "", exit: Obj | None = None, restarts: int = 0, init: bool = False
    ) -> None:
        state: Obj = {"waiting": {"reason": reason, **({"message": message} if message else {})}}
        self._status(pod, state, exit, restarts, False, "Pending" if restarts == 0 else "Running", init)

    def set_crashing(
        self,
        pod: Obj,
        code: int,
        reason: str = "Error",
        restarts: int = 6,
        message: str = "",
        lasted: int = 5,
        init: bool = False,
    ) -> None:
        now = self.cluster.world.now
        ended = {
            "exitCode": code,
            "reason": reason,
            "startedAt": time_text(now - (20 + lasted) * SECOND),
            "finishedAt": time_text(now - 20 * SECOND),
        }
        if message:
            ended["message"] = message
        meta = pod["metadata"]
        name = pod["spec"]["initContainers" if init else "containers"][0]["name"]
        back = (
            f"back-off 2m40s restarting failed container={name} pod={meta['name']}_{meta['namespace']}({meta['uid']})"
        )
        self.set_waiting(pod, "CrashLoopBackOff", back, ended, restarts, init)

    def set_running(self, pod: Obj, ready: bool = True, restarts: int = 0, exit: Obj | None = None) -> None:
        state = {"running": {"startedAt": time_text(self.cluster.world.now)}}
        self._status(pod, state, exit, restarts, ready, "Running", False)

    def _status(
        self, pod: Obj, state: Obj, exit: Obj | None, restarts: int, ready: bool, phase: str, init: bool
    ) -> None:
        meta = pod["metadata"]
        now = time_text(self.cluster.world.now)
        field = "initContainers" if init else "containers"
        spec = pod["spec"][field][0]
        container = {
            "name": spec["name"],
            "image": spec["image"],
            "imageID": "",
            "ready": ready,
            "restartCount": restarts,
            "state": state,
            "lastState": {"terminated": exit} if exit else {},
            "started": "running" in state,
        }
        old = {c["type"]: c for c in (pod.get("status") or {}).get("conditions") or ()}
        flags = {
            "Initialized": "False" if init else "True",
            "Ready": str(ready),
            "ContainersReady": str(ready),
            "PodScheduled": "True",
        }
        conditions = [
            old[k]
            if k in old and old[k]["status"] == v
            else {
                "type": k,
                "status": v,
                "lastTransitionTime": now,
                **({} if v == "True" else {"reason": "ContainersNotReady"}),
            }
            for k, v in flags.items()
        ]
        status: Obj = {"phase": phase, "conditions": conditions, "startTime": now}
        status["initContainerStatuses" if init else "containerStatuses"] = [container]
        live = self.client.get("pods", meta["namespace"], meta["name"])
        self.client.update("pods", {**live, "status": {**(live.get("status") or {}), **status}}, "status")

    def record_event(
        self,
        about: Obj,
        type: str,
        reason: str,
        message: str,
        count: int = 4,
        field: str = "",
        component: str = "kubelet",
    ) -> None:
        now = time_text(self.cluster.world.now)
        meta = about["metadata"]
        body = {
            "apiVersion": "v1",
            "kind": "Event",
            "metadata": {
                "name": f"{meta['name']}.{self.cluster.world.rng.uid()[:16].replace('-', '')}",
                "namespace": meta.get("namespace") or "default",
            },
            "involvedObject": {
                "kind": about["kind"],
                "namespace": meta.get("namespace"),
                "name": meta["name"],
                "uid": meta["uid"],
                "apiVersion": about["apiVersion"],
                "fieldPath": field,
            },
            "reason": reason,
            "message": message,
            "type": type,
            "count": count,
            "firstTimestamp": now,
            "lastTimestamp": now,
            "source": {"component": component, "host": self.node},
            "reportingComponent": component,
            "reportingInstance": self.node,
        }
        self.client.create("events", body)
        if count > 1:
            self.cluster.world.loop.call_later(
                EVENT_REPEAT, self._repeat_event, body["metadata"]["namespace"], body["metadata"]["name"]
            )

    def _repeat_event(self, namespace: str, name: str) -> None:
        """Count the event again while its reason lasts, as rarely as client-go's spam filter allows."""
        try:
            event = self.client.get("events", namespace, name)
        except StatusError:
            return
        update = {"count": event["count"] + 1, "lastTimestamp": time_text(self.cluster.world.now)}
        self.client.update("events", {**event, **update})
        self.cluster.world.loop.call_later(EVENT_REPEAT, self._repeat_event, namespace, name)


def start_kubelet(cluster: ScenarioCluster) -> tuple[ManualKubelet, Obj]:
    """Create a node with a manual kubelet. Return the kubelet and the pod spec fields that place a pod on its node."""
    kubelet = ManualKubelet(cluster, cluster.name("hand"))
    return kubelet, {"nodeSelector": {LABEL: kubelet.node}, "tolerations": [{"key": LABEL, "operator": "Exists"}]}
