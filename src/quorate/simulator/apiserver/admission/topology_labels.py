"""Copies the zone and region labels of a node to the pods bound to it (Kubernetes: PodTopologyLabels)."""

from quorate.kube import Obj
from quorate.kube.names import REGION, ZONE
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes

LABELS = (ZONE, REGION)


def topology_labels(node: Obj) -> dict[str, str]:
    """Return the labels that a pod gets when it is bound to this node. They replace the pod's own."""
    labels = node["metadata"].get("labels") or {}
    return {name: labels[name] for name in LABELS if name in labels}


def admit(attributes: AdmissionAttributes, reader: Reader) -> Obj | None:
    """Label a new pod that names its node itself."""
    pod = attributes.obj
    if pod is None or attributes.subresource or not pod["spec"].get("nodeName"):
        return pod
    node = reader.get("nodes", "", pod["spec"]["nodeName"])
    labels = topology_labels(node) if node is not None else {}
    if not labels:
        return pod
    meta = pod["metadata"]
    return {**pod, "metadata": {**meta, "labels": {**(meta.get("labels") or {}), **labels}}}
