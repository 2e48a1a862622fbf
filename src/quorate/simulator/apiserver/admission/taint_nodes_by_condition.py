"""Taints new nodes as not ready, so that they get no pods yet (Kubernetes: TaintNodesByCondition)."""

from quorate.kube import Obj
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes

NOT_READY = "node.kubernetes.io/not-ready"


def admit(attributes: AdmissionAttributes, reader: Reader) -> Obj | None:
    node = attributes.obj
    if node is None or attributes.subresource:
        return node
    spec = node.get("spec") or {}
    taints: list[Obj] = spec.get("taints") or []
    if any(t.get("key") == NOT_READY and t.get("effect") == "NoSchedule" for t in taints):
        return node
    return {**node, "spec": {**spec, "taints": [*taints, {"key": NOT_READY, "effect": "NoSchedule"}]}}
