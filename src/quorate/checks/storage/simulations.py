"""Simulations with PVCs and classes. The members are reduced to what decides where they run, so that no other problem interferes."""

from collections.abc import Iterable, Sequence

from quorate.checks.placement.rules import lasting_taints
from quorate.checks.resources import CLAIMS, CLASSES, NODES, PODS, SETS
from quorate.checks.scope import AuditedWorkload
from quorate.checks.storage.claims import ClaimSource
from quorate.checks.trial import Trial
from quorate.drills.errors import RehearsalError
from quorate.kube import Obj
from quorate.kube.claims import DEFAULT_CLASS, has_class, is_default, requested_storage, storage_class_name
from quorate.kube.clock import EPOCH, MINUTE, SECOND
from quorate.kube.objects import labels_of, name_of
from quorate.kube.pod import condition, is_ready
from quorate.kube.times import time_text
from quorate.model.finding import Simulated, refuted
from quorate.model.fix import new_object
from quorate.simulator.nodes.csi.driver import DRIVER
from quorate.simulator.world import World

NAMESPACE = "default"
FIRST_START = "first-start"
CONTAINERS = [{"name": "member", "image": "member"}]


def claim_spec(size: str = "1Gi") -> Obj:
    return {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": size}}}


def plain_claim(name: str, size: str = "1Gi", storage_class: str | None = None) -> Obj:
    """Return a PVC or a volumeClaimTemplate. `storage_class` None: the default."""
    named = {} if storage_class is None else {"storageClassName": storage_class}
    meta = {"name": name, "namespace": NAMESPACE}
    return {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": meta, "spec": claim_spec(size) | named}


def plain_set(workload: AuditedWorkload, source: ClaimSource, replicas: int = 1, pod_fields: Obj | None = None) -> Obj:
    """Return a StatefulSet with the name and the labels of the workload, and one volumeClaimTemplate like `source`."""
    storage_class = storage_class_name(source.obj) if has_class(source.obj) else None
    template = plain_claim("data", requested_storage(source.obj), storage_class)
    labels = workload.pod_labels or {"app": "member"}
    return new_object(
        "apps/v1",
        "StatefulSet",
        workload.name,
        NAMESPACE,
        spec={
            "replicas": replicas,
            "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": {"containers": CONTAINERS, **(pod_fields or {})}},
            "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": template["spec"]}],
        },
    )


def simulated_class(storage_class: Obj, **fields: object) -> Obj:
    """Return the class with its policies and these fields, but served by the simulated driver."""
    policies = ("reclaimPolicy", "volumeBindingMode", "allowVolumeExpansion")
    meta = storage_class["metadata"]
    return {
        "apiVersion": "storage.k8s.io/v1",
        "kind": "StorageClass",
        "provisioner": DRIVER,
        "metadata": {"name": meta["name"], "annotations": {DEFAULT_CLASS: str(is_default(storage_class)).lower()}},
        **{k: storage_class[k] for k in policies if storage_class.get(k) is not None},
        **fields,
    }


def new_class(name: str, as_default: bool = False, **fields: object) -> Obj:
    """Return a class of the simulated driver."""
    meta = {"name": name, "annotations": {DEFAULT_CLASS: str(as_default).lower()}}
    return simulated_class({"metadata": meta}, **fields)


def with_nodes(trial: Trial, nodes: Iterable[Obj]) -> World:
    """Return a simulated cluster whose nodes have the names, labels and lasting taints of these, and are ready."""
    now = time_text(EPOCH)
    ready = {"type": "Ready", "status": "True", "lastHeartbeatTime": now, "lastTransitionTime": now}
    room = {"cpu": "4", "memory": "16Gi", "pods": "250"}
    plain = [
        {
            "metadata": {"name": name_of(n), "labels": labels_of(n), "creationTimestamp": now},
            "spec": {"taints": lasting_taints(n)},
            "status": {"capacity": room, "allocatable": room, "conditions": [ready]},
        }
        for n in nodes
    ]
    return trial.simulator.copy_of({NODES: plain}, NAMESPACE, EPOCH)


def with_classes(world: World, classes: Iterable[Obj]) -> World:
    """Replace the storage classes of the simulated cluster, and return it."""
    client = world.client()
    for own in list(world.reader.list(CLASSES)):
        client.delete(CLASSES, "", name_of(own))
    for storage_class in classes:
        client.create(CLASSES, storage_class)
    return world


def first_start(world: World, stateful_set: Obj) -> Obj | None:
    """Create the StatefulSet. Return the first pod that has no node after five minutes; None if all start. Raises RehearsalError."""
    world.client().create(SETS, stateful_set)
    return waiting_pod(world, stateful_set["spec"]["replicas"])


def waiting_pod(world: World, replicas: int) -> Obj | None:
    """Wait for so many ready pods. Return one that has no node after five minutes; None if all start. Raises RehearsalError."""
    if world.run_until(lambda: sum(map(is_ready, world.reader.list(PODS, NAMESPACE))) >= replicas, 5 * MINUTE):
        return None
    waiting = next((p for p in world.reader.list(PODS, NAMESPACE) if not p["spec"].get("nodeName")), None)
    if waiting is None:
        raise RehearsalError("its pods do not start in the simulated cluster")
    return waiting


def scheduler_message(pod: Obj) -> str:
    """Return why the pod has no node, without what preemption adds."""
    message = str((condition(pod, "PodScheduled") or {}).get("message") or "")
    return message.partition(" no new claims to deallocate")[0].partition(" preemption:")[0]


def started(trial: Trial, stateful_set: Obj, classes: Sequence[Obj]) -> World:
    """Return a simulated cluster with these classes in which the StatefulSet runs. Raises RehearsalError."""
    world = with_classes(trial.simulator.empty(1), classes)
    if (pod := first_start(world, stateful_set)) is not None:
        raise RehearsalError(f"{name_of(pod)} does not start in the simulated cluster")
    return world


def bound_claim(trial: Trial, storage_class: Obj) -> tuple[World, Obj]:
    """Return a simulated cluster with this class, and a PVC that is bound to a volume of it. Raises RehearsalError."""
    world = with_classes(trial.simulator.empty(), [simulated_class(storage_class, volumeBindingMode="Immediate")])
    client = world.client()
    client.create(CLAIMS, plain_claim("data", storage_class=name_of(storage_class)))
    world.run_for(10 * SECOND)
    claim = client.get(CLAIMS, NAMESPACE, "data")
    if claim["status"].get("phase") != "Bound":
        raise RehearsalError("the simulated driver creates no volume of this class")
    return world, claim


# The proof that PVCs get no volume: a first start with the classes of the cluster, and one with a class that serves
# them.


def simulate_never_bound(
    stateful_set: Obj, classes: tuple[Obj, ...], repaired: tuple[Obj, ...], trial: Trial
) -> Simulated:
    """`classes` are those of the cluster, `repaired` the same with one that serves the PVCs of the StatefulSet."""
    pod = first_start(with_classes(trial.simulator.empty(1), classes), stateful_set)
    if pod is None:
        return refuted("a new pod gets its volume", FIRST_START, "pass", "pass")
    if first_start(with_classes(trial.simulator.empty(1), repaired), stateful_set) is not None:
        raise RehearsalError("a new pod does not start with a working StorageClass either")
    text = "a new pod gets no volume and stays Pending"
    return Simulated(text, FIRST_START, "fail", "pass", scheduler_message(pod), fix_helps=True)
