"""The objects of the copy. Left alone, nothing gets worse in it: no update goes on, and no pod needs a Secret or an image."""

from collections import Counter, defaultdict
from collections.abc import Iterator

from quorate.kube import Obj
from quorate.kube.budgets import BUDGETS, Budget, has_failed_sync, is_observed
from quorate.kube.claims import CSI_DRIVERS
from quorate.kube.clock import SECOND, Duration
from quorate.kube.owners import controller_reference
from quorate.kube.pod import amounts, condition, is_ready, pod_requests
from quorate.kube.times import time_text
from quorate.model.evidence import Evidence
from quorate.model.manifests import name_of
from quorate.model.pod_owner import POD_NAME, REPLICATED
from quorate.model.workload import claims_of
from quorate.simulator.nodes.csi.driver import csi_driver
from quorate.simulator.nodes.simulated.annotations import DOWN
from quorate.simulator.nodes.simulated.node import healthy_conditions
from quorate.simulator.world_config import WorldConfig
from quorate.watch.groups import SETS
from quorate.watch.questions.owners import REVISION, LiveCluster, Owner, key_of, node_of, object_labels
from quorate.watch.questions.pods import OWNER, copy_of_pod, quantities, template_of, uid_of
from quorate.watch.questions.selection import Selection, priority_of
from quorate.watch.questions.volumes import CLAIMS, SIZE, VOLUMES, Volumes

Entry = tuple[str, Obj]
"""(resource, object)."""

COPY = WorldConfig(heartbeats=False, observed=False, disabled_admission_plugins=("ServiceAccount", "Priority"))
ASSUMED_START: Duration = 30 * SECOND
PRESSURES = ("MemoryPressure", "DiskPressure", "PIDPressure")
ROOMY = {"cpu": "1000", "memory": "10Ti", "pods": "1000"}
"""The room of a node that reports none."""


def reduced(cluster: LiveCluster, selection: Selection, volumes: Volumes) -> Evidence:
    """Return what is copied into the simulator: the selected pods with their owners and volumes, and all nodes."""
    pods = [*(pod for owner in selection.owners for pod in owner.pods), *selection.neighbours]
    out = [(CSI_DRIVERS, csi_driver()), *_nodes(cluster, pods), *_budgets(cluster, selection)]
    for owner in selection.owners:
        out += _owner_with_pods(cluster, owner)
    out += [("pods", copy_of_pod(pod, cluster.serves(pod), cluster.now)) for pod in selection.neighbours]
    users = {(key_of(pod)[0], claim): pod for pod in sorted(pods, key=node_of) for claim in claims_of(pod)}
    for (_, claim), pod in users.items():
        # Only a pod with a new name can start while the old one still has the volume.
        is_replicated = cluster.owner_of[key_of(pod)].kind in REPLICATED
        out += zip((CLAIMS, VOLUMES), volumes.copies(pod, claim, is_replicated), strict=True)
    lists: dict[str, list[Obj]] = defaultdict(list)
    for resource, obj in out:
        obj["metadata"].setdefault("creationTimestamp", time_text(cluster.now))
        lists[resource].append(obj)
    return Evidence(Evidence.of_lists(lists, cluster.now).objects, cluster.now)  # complete: nothing is to be assumed


def label_of(owner: Owner) -> str:
    return uid_of(owner.id)


def start_of(cluster: LiveCluster, owner: Owner) -> Duration:
    """Return how long a new pod needs to become ready. The times of conditions are whole seconds, so 0 means less than one."""
    measured = cluster.start_time(owner)
    return ASSUMED_START if measured is None else max(measured, SECOND)


def moves_roles(owner: Owner, selected: list[Obj]) -> bool:
    """Whether a budget is for some of an operator's pods, such as the primary. The operator moves that role before a drain."""
    return owner.is_operator and {key_of(pod) for pod in selected} < {key_of(pod) for pod in owner.pods}


def _nodes(cluster: LiveCluster, copied: list[Obj]) -> Iterator[Entry]:
    """Yield the nodes, with less room for the pods that are not copied. One that was not read keeps its pods, and takes no more."""
    keys = {key_of(pod) for pod in copied}
    taken: dict[str, Counter[str]] = defaultdict(Counter)
    for key, pod in cluster.pods.items():
        if key not in keys:
            taken[node_of(pod)].update({**pod_requests(pod["spec"]), "pods": 1})
    unread = sorted({node_of(pod) for pod in copied} - cluster.nodes.keys() - {""})
    for node in (
        *cluster.nodes.values(),
        *({"metadata": {"name": n}, "spec": {"unschedulable": True}} for n in unread),
    ):
        yield "nodes", _node(cluster, node, taken[name_of(node)])


def _node(cluster: LiveCluster, node: Obj, taken: Counter[str]) -> Obj:
    name, spec, status = name_of(node), node.get("spec") or {}, node.get("status") or {}
    room = amounts(status.get("allocatable") or status.get("capacity") or ROOMY)
    free = quantities({resource: max(0, amount - taken[resource]) for resource, amount in room.items()})
    # The simulated kubelet would end the pressure, and its taint would go with it.
    pressures = [kind for kind in PRESSURES if (condition(node, kind) or {}).get("status") == "True"]
    taints = [*(spec.get("taints") or ()), *({"key": kind, "effect": "NoSchedule"} for kind in pressures)]
    is_noticed = name in cluster.dead and not is_ready(node) and status.get("conditions")
    meta = {"name": name, "labels": object_labels(node), "annotations": {DOWN: "true"} if name in cluster.dead else {}}
    conditions = status["conditions"] if is_noticed else healthy_conditions((), cluster.now)
    return {
        "metadata": meta,
        "spec": {"unschedulable": bool(spec.get("unschedulable")) or name in cluster.dead, "taints": taints},
        "status": {"capacity": free, "allocatable": free, "conditions": conditions},
    }


def _owner_with_pods(cluster: LiveCluster, owner: Owner) -> Iterator[Entry]:
    """Yield its pods, and the StatefulSet or ReplicaSet that replaces them. `play.py` stands in for operators."""
    label, references = label_of(owner), []
    if owner.is_set or owner.kind in REPLICATED:
        name = owner.name if owner.is_set or owner.kind == "Deployment" else f"{owner.name}-{owner.kind.lower()}"
        template = template_of(_model(owner), label, start_of(cluster, owner))
        spec = {"replicas": owner.wanted, "selector": {"matchLabels": {OWNER: label}}, "template": template}
        controller = {
            "apiVersion": "apps/v1",
            "kind": "StatefulSet" if owner.is_set else "ReplicaSet",
            "metadata": {"name": name, "namespace": owner.namespace, "uid": label, "generation": 1},
            "spec": {**spec, **_set_fields(owner)},
            "status": {"replicas": 0},
        }
        references.append(controller_reference(controller))
        yield (SETS if owner.is_set else "replicasets.apps"), controller
    for pod in owner.pods:
        copy = copy_of_pod(pod, cluster.serves(pod), cluster.now)
        labels = {**object_labels(pod), OWNER: label}
        if owner.is_set:
            labels[POD_NAME] = name_of(pod)
        copy["metadata"] |= {"labels": labels, "ownerReferences": references}
        yield "pods", copy


def _model(owner: Owner) -> Obj:
    """Return a pod like those that the owner makes now. A real pod has what admission adds to a template, such as sidecars."""
    newest = max(owner.pods, key=lambda pod: pod["metadata"].get("creationTimestamp") or "")
    if owner.obj is None or not owner.is_set:
        return newest
    revision = (owner.obj.get("status") or {}).get("updateRevision")
    template = owner.obj["spec"]["template"]
    model = next((pod for pod in owner.pods if object_labels(pod).get(REVISION) == revision), template)
    own = {name_of(claim) for claim in owner.obj["spec"].get("volumeClaimTemplates") or ()}
    spec = model.get("spec") or newest["spec"]
    volumes = [volume for volume in spec.get("volumes") or () if volume["name"] not in own]
    return {**model, "spec": {**spec, "volumes": volumes, "priority": priority_of(newest)}}


def _set_fields(owner: Owner) -> Obj:
    if owner.obj is None or not owner.is_set:
        return {}
    spec = owner.obj["spec"]
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": SIZE}}
    return {
        **{field: spec[field] for field in ("ordinals", "minReadySeconds") if spec.get(field)},
        "podManagementPolicy": spec.get("podManagementPolicy") or "OrderedReady",
        "updateStrategy": {"type": "OnDelete"},
        "revisionHistoryLimit": 10,
        "volumeClaimTemplates": [
            {"metadata": {"name": name_of(c)}, "spec": claim} for c in spec.get("volumeClaimTemplates") or ()
        ],
    }


def _budgets(cluster: LiveCluster, selection: Selection) -> Iterator[Entry]:
    """Yield the budgets, each with the number of pods that it requires. Those for an operator's roles become one for all pods."""
    by_role: dict[str, list[Obj]] = defaultdict(list)
    covered = set()
    for budget, pods in selection.budgets:
        owner = cluster.owner_of[key_of(pods[0])]
        if moves_roles(owner, pods):
            by_role[owner.id].append(budget)
        else:
            covered.add(owner.id)
            yield _budget(budget, budget["spec"]["selector"], _required(cluster, budget, pods))
    for owner in (cluster.owners[id] for id in by_role if id not in covered):
        allowed = sum((budget.get("status") or {}).get("disruptionsAllowed") or 0 for budget in by_role[owner.id])
        yield _budget(by_role[owner.id][0], {"matchLabels": {OWNER: label_of(owner)}}, owner.wanted - max(1, allowed))


def _budget(real: Obj, selector: Obj, required: int) -> Entry:
    namespace, name = key_of(real)
    policy = real["spec"].get("unhealthyPodEvictionPolicy") or "IfHealthyBudget"
    spec = {"selector": selector, "minAvailable": max(0, required), "unhealthyPodEvictionPolicy": policy}
    return BUDGETS, {"metadata": {"name": name, "namespace": namespace, "generation": 1}, "spec": spec, "status": {}}


def _required(cluster: LiveCluster, budget: Obj, pods: list[Obj]) -> int:
    if has_failed_sync(budget):
        return len(pods)
    if (budget.get("status") or {}).get("expectedPods") and is_observed(budget):
        return int(budget["status"].get("desiredHealthy") or 0)
    replicas = sum({(owner := cluster.owner_of[key_of(pod)]).id: owner.wanted for pod in pods}.values())
    return Budget({**budget, "status": {}}, replicas).required
