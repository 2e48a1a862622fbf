"""Write a few objects and logs by hand, and diagnose them as a dump."""

import json
from pathlib import Path
from typing import Any

from scenarios.targets import parse_target

from quorate.diagnose.diagnosing import diagnose_dump
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.request import DiagnosisRequest
from quorate.kube.times import parse_time

Obj = dict[str, Any]
NOW, EARLIER, LONG_AGO = "2026-03-01T12:00:00Z", "2026-03-01T11:20:00Z", "2026-02-01T00:00:00Z"
GROUPS = {
    "StatefulSet": "apps/v1",
    "Deployment": "apps/v1",
    "ReplicaSet": "apps/v1",
    "PodDisruptionBudget": "policy/v1",
    "Ingress": "networking.k8s.io/v1",
    "Ledger": "books.example/v1",
}
RUNS = {"running": {"startedAt": EARLIER}}


class Cluster:
    """Objects of the namespace shop on the nodes n0 to n2. Pods are ready until `fail` says otherwise."""

    def __init__(self) -> None:
        self.objects: list[Obj] = []
        self.logs: dict[tuple[str, str], str] = {}
        room, ready = {"cpu": "4", "memory": "8Gi", "pods": "110"}, [{"type": "Ready", "status": "True"}]
        self.nodes = [
            self.add("Node", f"n{i}", {}, {"allocatable": room, "conditions": ready}, {"zone": "a"}) for i in range(3)
        ]

    def add(
        self,
        kind: str,
        name: str,
        spec: Obj,
        status: Obj | None = None,
        labels: Obj | None = None,
        owner: Obj | None = None,
    ) -> Obj:
        meta = {"name": name, "uid": f"u-{kind}-{name}", "creationTimestamp": LONG_AGO, "labels": labels or {}}
        if kind not in ("Node", "PersistentVolume"):
            meta["namespace"] = "shop"
        if owner is not None:
            meta["ownerReferences"] = [{**self.reference(owner), "controller": True}]
        self.objects.append(
            {"apiVersion": GROUPS.get(kind, "v1"), "kind": kind, "metadata": meta, "spec": spec, "status": status or {}}
        )
        return self.objects[-1]

    def reference(self, obj: Obj) -> Obj:
        return {
            "apiVersion": obj["apiVersion"],
            "kind": obj["kind"],
            "name": obj["metadata"]["name"],
            "uid": obj["metadata"]["uid"],
        }

    def pod(self, name: str, spec: Obj, owner: Obj | None, labels: Obj, node: int = 0) -> Obj:
        statuses = [{"name": c["name"], "ready": True, "restartCount": 0, "state": RUNS} for c in spec["containers"]]
        ready = {"type": "Ready", "status": "True", "lastTransitionTime": EARLIER}
        status = {
            "phase": "Running",
            "podIP": f"10.1.0.{len(self.objects)}",
            "conditions": [ready],
            "containerStatuses": statuses,
        }
        return self.add("Pod", name, {**spec, "nodeName": f"n{node}"}, status, labels, owner)

    def members(self, name: str, spec: Obj, wanted: int = 1, there: int = 0, **more: Any) -> list[Obj]:
        labels = {"app": name}
        template = {"metadata": {"labels": labels}, "spec": spec}
        wish = {
            "replicas": wanted,
            "serviceName": name,
            "selector": {"matchLabels": labels},
            "template": template,
            **more,
        }
        owner = self.add(
            "StatefulSet", name, wish, {"replicas": there or wanted, "currentRevision": "r1", "updateRevision": "r1"}
        )
        self.add("Service", name, {"clusterIP": "None", "selector": labels, "publishNotReadyAddresses": True})
        return [
            self.pod(f"{name}-{i}", spec, owner, {**labels, "controller-revision-hash": "r1"}, i)
            for i in range(there or wanted)
        ]

    def rollout(self, spec: Obj) -> tuple[Obj, Obj]:
        """Return the old pod and the new one of the Deployment web."""
        templates = [{"metadata": {"labels": {"app": "web"}, "annotations": {"v": v}}, "spec": spec} for v in "12"]
        owner = self.add(
            "Deployment", "web", {"replicas": 1, "selector": {"matchLabels": {"app": "web"}}, "template": templates[1]}
        )
        pods = []
        for i, template in enumerate(templates):
            labels = {"app": "web", "pod-template-hash": f"h{i}"}
            made = self.add("ReplicaSet", f"web-h{i}", {"replicas": 1, "template": template}, {}, labels, owner)
            made["metadata"]["annotations"] = {"deployment.kubernetes.io/revision": str(i + 1)}
            pods.append(self.pod(f"web-h{i}-x", spec, made, labels, i))
        return pods[0], pods[1]

    def fail(self, pod: Obj, state: Obj = RUNS, log: str = "", ended: Obj | None = None, init: bool = False) -> None:
        name = pod["spec"]["initContainers" if init else "containers"][0]["name"]
        status = {
            "name": name,
            "ready": False,
            "restartCount": 6 if ended else 0,
            "state": state,
            "lastState": {"terminated": ended} if ended else {},
        }
        pod["status"]["initContainerStatuses" if init else "containerStatuses"] = [status]
        pod["status"]["conditions"][0]["status"] = "False"
        self.logs[pod["metadata"]["name"], name] = log

    def crash(self, pod: Obj, log: str = "", init: bool = False, **ended: Any) -> None:
        self.fail(pod, waits("CrashLoopBackOff"), log, {"exitCode": 1, **ended}, init)

    def unscheduled(self, pod: Obj, why: str) -> None:
        del pod["spec"]["nodeName"]
        condition = {
            "type": "PodScheduled",
            "status": "False",
            "reason": "Unschedulable",
            "message": f"0/3 nodes are available: {why}.",
        }
        pod["status"] = {"phase": "Pending", "conditions": [condition]}

    def event(self, about: Obj, reason: str, message: str) -> None:
        self.add("Event", f"e{len(self.objects)}", {}).update(
            involvedObject={**self.reference(about), "namespace": "shop"},
            reason=reason,
            message=message,
            type="Warning",
            count=9,
            firstTimestamp=EARLIER,
            lastTimestamp=NOW,
        )

    def claim(self, name: str, **volume: Any) -> Obj:
        self.add(
            "PersistentVolume",
            f"pv-{name}",
            {"capacity": {"storage": "5Gi"}, "claimRef": {"namespace": "shop", "name": name}, **volume},
        )
        claim = self.add(
            "PersistentVolumeClaim",
            name,
            {"volumeName": f"pv-{name}", "resources": {"requests": {"storage": "5Gi"}}},
            {"phase": "Bound"},
        )
        claim["metadata"]["annotations"] = {"pv.kubernetes.io/bind-completed": "yes"}
        return claim

    def first(self, folder: Path, ask: str) -> Hypothesis | None:
        (folder / "objects.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": self.objects}))
        for (pod, container), text in self.logs.items():
            (folder / "shop" / pod).mkdir(parents=True, exist_ok=True)
            (folder / "shop" / pod / f"{container}.log").write_text(text)
        target = parse_target([ask] if ask else [], "shop")
        result = diagnose_dump([folder], DiagnosisRequest(((target, None),) if target else (), "shop"), parse_time(NOW))
        assert not [line for d in result.diagnoses for line in d.unexamined]
        return next((f for d in result.diagnoses if d.verdict == "problem" for f in d.findings), None)


def waits(reason: str, message: str = "") -> Obj:
    return {"waiting": {"reason": reason, "message": message}}


def runs(image: str = "shop:1", claim: str = "", pod: Obj | None = None, **container: Any) -> Obj:
    spec = {"containers": [{"name": "main", "image": image, **container}], **(pod or {})}
    if claim:
        spec["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": claim}}]
        spec["containers"][0]["volumeMounts"] = [{"name": "data", "mountPath": "/data"}]
    return spec


def after(*command: str, **container: Any) -> Obj:
    return runs(
        pod={"initContainers": [{"name": "prepare", "image": "tools:1", "command": list(command), **container}]}
    )
