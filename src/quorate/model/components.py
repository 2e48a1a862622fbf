"""Cluster components that run as pods: scheduler, DNS, CSI drivers, operators. They are found by name."""

import re
from collections.abc import Collection
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS, controller_of, name_of, status_of
from quorate.kube.pod import is_ready
from quorate.model.disruption import ROLLED_OUT
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef

_GENERAL = frozenset(
    {
        "kubernetes",
        "finalizer",
        "finalizers",
        "controller",
        "operator",
        "cleanup",
        "clean",
        "protection",
        "resources",
        "resource",
        "delete",
        "deletion",
        "example",
        "test",
        "cluster",
        "service",
        "ingress",
        "namespace",
        "manager",
        "storage",
        "apps",
        "volume",
        "driver",
        "provisioner",
        "external",
        "kube-system",
        "default",
    }
)
"""Words too generic to identify the owner of a finalizer, a driver or an API group."""

NETWORK_PLUGINS = (
    "calico",
    "canal",
    "cilium",
    "flannel",
    "weave",
    "antrea",
    "kindnet",
    "ovnkube",
    "multus",
    "aws-node",
    "azure-cni",
    "kube-router",
    "cni",
)
"""Names of their pods, which run on each node."""


@dataclass(frozen=True, slots=True)
class Component:
    """A workload or a static pod, with its ready and desired pod counts."""

    subject: ObjectRef
    ready: int
    desired: int

    @property
    def is_down(self) -> bool:
        return self.ready == 0


def words_of(name: str) -> set[str]:
    """Return the keywords that link a finalizer, a driver or an API group to a workload."""
    parts = re.split(r"[./]", name.lower())
    words = {w for part in parts for w in (part, *part.split("-"))}
    return {w for w in words if len(w) > 2 and w not in _GENERAL and w not in ("com", "org", "net", "dev", "k8s")}


def find_component(evidence: Evidence, words: Collection[str]) -> Component | None:
    """Return the component with most of these words in its name; None if there is none among what was read."""
    found: list[tuple[int, Component]] = []
    for kind in ROLLED_OUT:
        for obj in evidence.list(WORKLOADS[kind]):
            if count := matches(obj, words):
                status = status_of(obj)
                desired = (
                    status.get("desiredNumberScheduled") if kind == "DaemonSet" else obj["spec"].get("replicas", 1)
                )
                ready = int(status.get("readyReplicas") or status.get("numberReady") or 0)
                found.append((count, Component(ObjectRef.of(obj), ready, int(desired or 0))))
    if not found:
        pods = [
            p for p in evidence.list("pods") if (controller_of(p) or {}).get("kind") == "Node" and matches(p, words)
        ]
        ready_pods = [p for p in pods if is_ready(p)]
        # One ready instance is enough.
        for pod in (ready_pods or pods)[:1]:
            found.append((1, Component(ObjectRef.of(pod), len(ready_pods), len(pods))))
    return max(found, key=lambda f: f[0])[1] if found else None


def component_down(evidence: Evidence, *words: str) -> ObjectRef | None:
    """Return the component with one of these words in its name if none of its pods is ready."""
    found = find_component(evidence, words)
    return found.subject if found is not None and found.is_down else None


def operator_down(evidence: Evidence, obj: Obj) -> ObjectRef | None:
    """Return the operator of the custom resource that owns an object, if none of its pods is ready."""
    owner = controller_of(obj) or {}
    group = str(owner.get("apiVersion") or "").rpartition("/")[0]
    words = words_of(f"{group}/{owner.get('kind')}") if "." in group else set()
    operators = [
        d
        for d in evidence.list(WORKLOADS["Deployment"])
        if matches(d, words) and matches(d, ("operator", "controller"))
    ]
    is_down = operators and not any(status_of(d).get("readyReplicas") for d in operators)
    return ObjectRef.of(operators[0]) if is_down else None


def pod_on(evidence: Evidence, node: str, words: Collection[str]) -> ObjectRef | None:
    """Return the pod of such a component on this node."""
    return next((ObjectRef.of(p) for p in evidence.objects.indexed("pods", "node", node) if matches(p, words)), None)


def pod_down_on(evidence: Evidence, node: str, words: Collection[str]) -> ObjectRef | None:
    """Return the pod of such a component on this node if it is not ready there."""
    pods = [p for p in evidence.objects.indexed("pods", "node", node) if matches(p, words)]
    return ObjectRef.of(pods[0]) if pods and not any(map(is_ready, pods)) else None


def network_down_on(evidence: Evidence, node: str) -> ObjectRef | None:
    """Return this node's kube-proxy or CNI pod if it is not ready."""
    known: dict[str, ObjectRef | None] = evidence.cache.setdefault("network agents that are down", {})
    if node not in known:
        parts = (("kube-proxy",), NETWORK_PLUGINS, ("node-local-dns", "nodelocaldns"))
        known[node] = next((s for words in parts if (s := pod_down_on(evidence, node, words)) is not None), None)
    return known[node]


def matches(obj: Obj, words: Collection[str]) -> int:
    """Return how many of these words the name of an object has."""
    name = str(name_of(obj))
    parts = name.split("-")
    # "ebs" is a word of ebs-csi-controller, not of websocket.
    return sum(w in parts or (len(w) > 4 and w in name) for w in words)
