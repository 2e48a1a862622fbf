"""The pods of the control plane that a kubelet runs by itself."""

from quorate.kube import Obj
from quorate.kube.owners import controller_of
from quorate.model.evidence import Evidence


def is_static(pod: Obj) -> bool:
    """Whether a kubelet made the pod from a file: changes by the API have no effect."""
    annotations = pod["metadata"].get("annotations") or {}
    return (controller_of(pod) or {}).get("kind") == "Node" or "kubernetes.io/config.mirror" in annotations


def control_plane_pods(evidence: Evidence, component: str) -> list[Obj]:
    """Return the pods of "etcd", "kube-apiserver" ... in kube-system; empty if the cluster hides them."""
    found = evidence.list("pods", "kube-system")
    return [p for p in found if p["metadata"]["name"].startswith(f"{component}-") and is_static(p)]
