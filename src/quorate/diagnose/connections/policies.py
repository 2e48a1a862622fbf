"""Which NetworkPolicy keeps the pods of one workload from those of another."""

from quorate.diagnose.connections.settings import pod_spec
from quorate.diagnose.pods_with_labels import labels_of_pods
from quorate.diagnose.workload import pods_of
from quorate.kube import Obj
from quorate.kube.network_policies import POLICIES, NetworkPolicies
from quorate.model.evidence import Evidence


def peer_of(evidence: Evidence, workload: Obj) -> Obj:
    """Return a pod of the workload, or what its template makes."""
    for pod in pods_of(evidence, workload):
        return pod
    namespace = workload["metadata"].get("namespace", "")
    return {"metadata": {"namespace": namespace, "labels": labels_of_pods(workload)}, "spec": pod_spec(workload)}


def refusing(evidence: Evidence, source: Obj, target: Obj, port: int | None, protocol: str = "TCP") -> Obj | None:
    """Return the policy that keeps a connection between two pods out; None if it is admitted, or if that is not known.

    `port` None: on any port.
    """
    if source["spec"].get("hostNetwork") or target["spec"].get("hostNetwork"):
        return None  # not every network applies policies to the addresses of nodes
    return next(iter(_policies(evidence).denying(source, target, port, protocol)), None)


def closing(evidence: Evidence, source: Obj, port: int | None) -> Obj | None:
    """Return the policy that lets a pod reach no address outside of the cluster on this port; None if one admits it."""
    # Like a node, what is outside can only be meant by its address.
    outside: Obj = {"metadata": {}, "spec": {"hostNetwork": True}}
    return next(iter(_policies(evidence).denying(source, outside, port)), None)


def closed_from_outside(evidence: Evidence, target: Obj, port: int) -> Obj | None:
    """Return the policy that lets no address outside of the pods, such as that of the API server, reach a pod; None if one may."""
    outside: Obj = {"metadata": {}, "spec": {"hostNetwork": True}}
    return (
        None
        if target["spec"].get("hostNetwork")
        else next(iter(_policies(evidence).denying(outside, target, port)), None)
    )


def _policies(evidence: Evidence) -> NetworkPolicies:
    found: NetworkPolicies | None = evidence.cache.get("network policies")
    if found is None:
        policies = evidence.list(POLICIES)
        found = evidence.cache["network policies"] = NetworkPolicies(policies, lambda n: namespace_labels(evidence, n))
    return found


def namespace_labels(evidence: Evidence, name: str) -> dict[str, str] | None:
    """Return the labels of a namespace; None if it was not read."""
    space = evidence.get("namespaces", "", name)
    return None if space is None else space["metadata"].get("labels") or {}
