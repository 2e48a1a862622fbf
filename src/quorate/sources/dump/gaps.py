"""Gaps in a dump: workloads known only from their pods, and incomplete pod lists."""

from collections.abc import Container, Iterable, Iterator

from quorate.kube import Obj
from quorate.kube.indexer import Indexer
from quorate.kube.names import LEASES
from quorate.kube.objects import (
    WORKLOADS,
    controller_of,
    hash_label,
    label_of,
    labels_of,
    name_of,
    namespace_of,
    status_of,
    uid_of,
    without,
)
from quorate.kube.pod import is_finished, is_ready
from quorate.model.evidence import UnreadResource
from quorate.model.not_judged import with_shown_names
from quorate.model.unknown_fields import AT_LEAST

# Infer missing workloads from their pods: `kubectl cluster-info dump` has no StatefulSets.


OWN_LABELS = (
    "controller-revision-hash",
    "pod-template-hash",
    "statefulset.kubernetes.io/pod-name",
    "apps.kubernetes.io/pod-index",
    "topology.kubernetes.io/zone",
    "topology.kubernetes.io/region",
    "pod-template-generation",
)
"""Pod labels that do not come from the template."""


INFERRED = ("StatefulSet", "DaemonSet", "Deployment", "Job")


def infer_workloads(objects: Indexer, read: Iterable[str], listed: Container[str] = ()) -> list[Obj]:
    """Return a workload for each controller of pods whose kind was not read. `listed`: namespaces of which all pods were read."""
    read_resources = set(read)
    pods_of: dict[tuple[str, str], list[Obj]] = {}
    refs: dict[tuple[str, str], Obj] = {}
    for pod in objects.list("pods"):
        ref = _workload_of(objects, pod)
        if ref is None or ref["kind"] not in INFERRED or WORKLOADS[ref["kind"]] in read_resources:
            continue
        if ref["kind"] == "Job" and is_finished(pod):
            continue  # A pod does not show how its Job ended.
        namespace = namespace_of(pod)
        if objects.get(WORKLOADS[ref["kind"]], namespace, ref["name"]) is not None:
            continue
        at = (namespace, ref.get("uid") or ref["name"])
        refs[at] = ref
        pods_of.setdefault(at, []).append(pod)
    found = [(_infer_workload(refs[at], at[0], pods), pods) for at, pods in pods_of.items()]
    for workload, pods in found:
        if workload["kind"] == "StatefulSet":
            are_all = "pods" in read_resources or "" in listed or workload["metadata"]["namespace"] in listed
            _note_size(workload, pods, are_all)
    return [workload for workload, _ in found]


def add_inferred_workloads(objects: Indexer, read: Iterable[str], listed: Container[str]) -> list[str]:
    """Add what `infer_workloads` returns, and return a remark for each."""
    inferred = infer_workloads(objects, read, listed)
    for workload in inferred:
        objects.apply(WORKLOADS[workload["kind"]], None, workload, 0)
    labels = (with_shown_names(label_of(workload)) for workload in inferred)
    return [f"{label} itself is not in the dump: its spec is inferred from its pods" for label in labels]


def _note_size(workload: Obj, pods: list[Obj], are_all: bool) -> None:
    """Mark a StatefulSet as possibly larger: not all pods were read, or the last is not ready and blocks the next."""
    last = f"{name_of(workload)}-{workload['spec']['replicas'] - 1}"
    if not are_all or not any(is_ready(p) for p in pods if name_of(p) == last):
        workload["status"][AT_LEAST] = True


def _workload_of(objects: Indexer, pod: Obj) -> Obj | None:
    """Return the reference to a pod's controller; for a ReplicaSet that was not read, to the Deployment after which it is named."""
    ref = controller_of(pod)
    if ref is None or ref.get("kind") != "ReplicaSet":
        return ref
    hashed = labels_of(pod).get("pod-template-hash")
    if not hashed or not ref["name"].endswith(f"-{hashed}") or objects.count("replicasets.apps"):
        return None
    return {"apiVersion": ref.get("apiVersion"), "kind": "Deployment", "name": ref["name"].removesuffix(f"-{hashed}")}


def _own_volumes(pod: Obj) -> list[Obj]:
    """Return a member's volumes from volumeClaimTemplates. They are not shared: their PVCs are named after it."""
    name, volumes = name_of(pod), pod["spec"].get("volumes") or ()
    return [v for v in volumes if (v.get("persistentVolumeClaim") or {}).get("claimName") == f"{v.get('name')}-{name}"]


def _infer_workload(ref: Obj, namespace: str, pods: list[Obj]) -> Obj:
    newest = max(pods, key=lambda p: str(p["metadata"].get("creationTimestamp") or ""))
    labels = {k: v for k, v in labels_of(newest).items() if k not in OWN_LABELS}
    hashes = {labels_of(p).get(hash_label(ref["kind"])) for p in pods}
    spec: Obj = {
        "selector": {"matchLabels": labels},
        # The scheduler has set nodeName in the pod.
        "template": {"metadata": {"labels": labels}, "spec": without(newest["spec"], "nodeName")},
    }
    status: Obj = {}
    if ref["kind"] == "StatefulSet":
        ordinals = [int(n) for p in pods if (n := name_of(p).rpartition("-")[2]).isdecimal()]
        spec["replicas"] = max(ordinals, default=-1) + 1
        if own := _own_volumes(newest):
            spec["volumeClaimTemplates"] = [{"metadata": {"name": v["name"]}, "spec": {}} for v in own]
            spec["template"]["spec"]["volumes"] = [v for v in newest["spec"]["volumes"] if v not in own]
        if newest["spec"].get("subdomain"):
            spec["serviceName"] = newest["spec"]["subdomain"]
        if len(hashes) > 1:
            status["updateRevision"] = labels_of(newest).get(hash_label(ref["kind"])) or ""
    elif ref["kind"] == "Deployment":
        spec["replicas"] = max(1, sum(not is_finished(p) for p in pods))
    elif ref["kind"] == "Job":
        spec["parallelism"] = len(pods)
    else:
        status["desiredNumberScheduled"] = len(pods)
    return {
        "apiVersion": ref.get("apiVersion") or ("batch/v1" if ref["kind"] == "Job" else "apps/v1"),
        "kind": ref["kind"],
        "metadata": {
            "name": ref["name"],
            "namespace": namespace,
            "uid": ref.get("uid") or f"{ref['kind']}/{namespace}/{ref['name']}",
        },
        "spec": spec,
        "status": status,
    }


# Incomplete lists: users often send a StatefulSet and only its failing pod.


def partial_pod_lists(objects: Indexer) -> Iterator[UnreadResource]:
    """Yield the namespaces of which pods were left out: a workload counts more in its status.

    With the control plane's Leases, the dump is of a whole cluster: then the count is old, because its controller is down.
    """
    if objects.count(LEASES):
        return
    for kind in ("StatefulSet", "ReplicaSet", "DaemonSet", "ReplicationController"):
        for obj in objects.list(WORKLOADS[kind]):
            status = status_of(obj)
            total = status.get("replicas") or status.get("currentNumberScheduled") or 0
            found = len(objects.indexed("pods", "owner", uid_of(obj)))
            if isinstance(total, int) and found < total:
                name = with_shown_names(f"{kind}/{name_of(obj)}")
                message = f"{found} of the {total} pods of {name} are in the dump"
                yield UnreadResource("pods", namespace_of(obj), message)
