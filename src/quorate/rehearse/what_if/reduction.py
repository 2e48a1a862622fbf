"""Reduces a cluster to the objects that a scenario affects. The result is stable: no rollout continues, no pod needs a Secret."""

from collections import Counter, defaultdict
from collections.abc import Container, Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from quorate.checks.resources import SETS
from quorate.kube import Obj
from quorate.kube.budgets import BUDGETS, Budget, has_failed_sync, is_observed
from quorate.kube.claims import BIND_COMPLETED, CLAIMS, CSI_DRIVERS, VOLUMES, driver_of, must_attach
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.names import ZONE
from quorate.kube.objects import (
    containers_in,
    controller_reference,
    created_at,
    field_at,
    has_condition,
    labels_of,
    metadata_of,
    spec_of,
    status_of,
)
from quorate.kube.pod import amounts, host_ports, is_ready, is_terminating, node_of, phase, pod_requests
from quorate.kube.selectors import REQUIRED, node_selector_matches, selector
from quorate.kube.stateful_sets import template_names
from quorate.kube.times import duration_text, time_text
from quorate.model.evidence import Evidence
from quorate.model.manifests import name_of
from quorate.model.pod_owner import POD_NAME, REPLICATED
from quorate.model.workload import claims_of
from quorate.rehearse.what_if.cluster import REVISION, WITH_THEIR_NODE, LiveCluster, Owner, PodKey, Target, key_of
from quorate.simulator.nodes.csi.driver import DISK_DRIVER, DRIVER, FAULT, csi_driver, stable_uid
from quorate.simulator.nodes.simulated import lifecycle
from quorate.simulator.nodes.simulated.annotations import DOWN, PREFIX, behaviour
from quorate.simulator.nodes.simulated.node import healthy_conditions
from quorate.simulator.world_config import WorldConfig

# Reduced pods keep all that affects scheduling, and nothing that they would need to start.

OWNER = "quorate.dev/simulated-owner"
"""The label by which the simulated owners select their pods."""
NEVER_READY = {PREFIX + "ready": "false"}
PLACING = ("nodeSelector", "affinity", "tolerations", "topologySpreadConstraints", "priority", "preemptionPolicy")
CONTAINER, IMAGE = "main", "simulated"


def uid_for(*names: str) -> str:
    return stable_uid("/".join(names))


def quantities(amounts: dict[str, int]) -> dict[str, str]:
    return {name: f"{amount}m" if name == "cpu" else str(amount) for name, amount in amounts.items()}


def reduced_spec(spec: Obj) -> Obj:
    """Return a pod's spec with one container that requests as much as all did, and with no other volumes than PVCs."""
    requests = quantities({name: amount for name, amount in pod_requests(spec).items() if amount})
    limits = {name: amount for name, amount in requests.items() if "/" in name or name.startswith("hugepages-")}
    container: Obj = {"name": CONTAINER, "image": IMAGE, "resources": {"requests": requests, "limits": limits}}
    if ports := sorted({(protocol, port) for _, protocol, port in host_ports(spec)}):
        container["ports"] = [{"containerPort": port, "hostPort": port, "protocol": p} for p, port in ports]
    grace = spec.get("terminationGracePeriodSeconds")
    return {
        **{field: _without_label_keys(spec[field]) for field in PLACING if spec.get(field)},
        "containers": [container],
        "restartPolicy": "Always",
        "schedulerName": "default-scheduler",
        "terminationGracePeriodSeconds": 30 if grace is None else grace,
        "volumes": [v for v in spec.get("volumes") or () if v.get("persistentVolumeClaim")],
    }


def template_of(pod: Obj, owner: str, start: Duration) -> Obj:
    """Return the template of the pods that take this one's place, and are ready after `start`."""
    annotations = {**_stopping(pod), PREFIX + "ready-after": duration_text(start)}
    meta = {"labels": {**labels_of(pod), OWNER: owner}, "annotations": annotations}
    return {"metadata": meta, "spec": reduced_spec(pod["spec"])}


def reduced_pod(pod: Obj, serves: bool, now: Instant) -> Obj:
    """Return the pod, without an owner. One that does not serve never will; one without a node gets none."""
    namespace, name = key_of(pod)
    since = pod["metadata"].get("creationTimestamp") or time_text(now)
    annotations = {**_stopping(pod), **({} if serves else NEVER_READY)}
    meta = {
        "name": name,
        "namespace": namespace,
        "uid": uid_for("pod", namespace, name),
        "creationTimestamp": since,
        "labels": labels_of(pod),
        "annotations": annotations,
    }
    spec = reduced_spec(pod["spec"])
    if is_terminating(pod):
        meta["deletionTimestamp"] = pod["metadata"]["deletionTimestamp"]
        meta["deletionGracePeriodSeconds"] = pod["metadata"].get("deletionGracePeriodSeconds") or 1
    if not node_of(pod):
        return {"metadata": meta, "spec": {**spec, "schedulerName": "none"}, "status": {"phase": "Pending"}}
    spec["nodeName"] = node_of(pod)
    if phase(pod) == "Pending":  # it stays so, because PDBs do not protect such a pod
        annotations[FAULT] = "CreateContainerConfigError"
        return {"metadata": meta, "spec": spec, "status": {"phase": "Pending", "startTime": time_text(now)}}
    return {"metadata": meta, "spec": spec, "status": _running(serves, min(since, time_text(now)))}


def _running(ready: bool, since: str) -> Obj:
    container = {
        "name": CONTAINER,
        "image": IMAGE,
        "ready": ready,
        "started": True,
        "restartCount": 0,
        "state": {"running": {"startedAt": since}},
    }
    conditions = [{"type": "Ready", "status": str(ready), "lastTransitionTime": since}]
    return {
        "phase": "Running",
        "startTime": since,
        "podIP": "10.0.0.1",
        "conditions": conditions,
        "containerStatuses": [container],
    }


def _stopping(pod: Obj) -> dict[str, str]:
    """Return the annotation for the time that the pod is known to need to stop."""
    sleeps = [lifecycle.hook_duration(container, "preStop") for container in containers_in(pod["spec"])]
    time = max(sleeps, default=0) + behaviour({"metadata": metadata_of(pod)}).stop_after
    return {PREFIX + "stop-after": duration_text(time)} if time else {}


def _without_label_keys(value: Any) -> Any:
    """Remove matchLabelKeys. A running pod has them in its selectors already, and a new pod must not have both."""
    if isinstance(value, dict):
        return {k: _without_label_keys(v) for k, v in value.items() if k not in ("matchLabelKeys", "mismatchLabelKeys")}
    return [_without_label_keys(item) for item in value] if isinstance(value, list) else value


# Reduced PVCs and volumes are bound, and usable on the same nodes as the real ones.

DISKS = frozenset(
    {"awsElasticBlockStore", "azureDisk", "cinder", "fc", "gcePersistentDisk", "iscsi", "rbd", "vsphereVolume"}
)
"""Volumes without a CSI driver that are attached to one node."""
ZONE_LABELS = (ZONE, "failure-domain.beta.kubernetes.io/zone")
SIZE = {"storage": "1Gi"}


class Volumes:
    """The volumes of a live cluster. One that was not read is taken for a disk in the zone of its pod."""

    def __init__(self, cluster: LiveCluster) -> None:
        self._nodes = cluster.nodes
        self._fitting: dict[str, list[str]] = {}
        self._claims = {key_of(claim): claim for claim in cluster.evidence.list(CLAIMS)}
        self._volumes = {name_of(volume): volume for volume in cluster.evidence.list(VOLUMES) if volume.get("spec")}
        self._drivers = {name_of(driver): driver for driver in cluster.evidence.list(CSI_DRIVERS)}

    def are_known(self, pod: Obj) -> bool:
        return not node_of(pod) or all(self._volume(pod, claim) is not None for claim in claims_of(pod))

    def can_use(self, pod: Obj, dead: Container[str]) -> bool:
        """Whether a node that is not dead can use all volumes of the pod."""
        selectors = [found for claim in claims_of(pod) if (found := self._node_selector(pod, claim))]
        key = str(selectors)
        if key not in self._fitting:
            self._fitting[key] = [
                n for n, node in self._nodes.items() if all(node_selector_matches(s, node) for s in selectors)
            ]
        return any(name not in dead for name in self._fitting[key])

    def reduce(self, pod: Obj, claim: str, with_attachment: bool) -> tuple[Obj, Obj]:
        """Return (claim, volume). Without `with_attachment` the volume is free as soon as its pod is gone."""
        namespace, real = key_of(pod)[0], self._volume(pod, claim)
        uid = uid_for("claim", namespace, claim)
        modes = (real or {}).get("spec", {}).get("accessModes") or ["ReadWriteOnce"]
        driver = DISK_DRIVER if with_attachment and self._is_attached(real) else DRIVER
        spec = {
            "accessModes": modes,
            "capacity": SIZE,
            "volumeMode": "Filesystem",
            "persistentVolumeReclaimPolicy": "Retain",
            "csi": {"driver": driver, "volumeHandle": uid},
            "claimRef": {
                "apiVersion": "v1",
                "kind": "PersistentVolumeClaim",
                "namespace": namespace,
                "name": claim,
                "uid": uid,
            },
        }
        if required := self._node_selector(pod, claim):
            spec["nodeAffinity"] = {"required": required}
        volume_meta = {"name": f"pvc-{uid}", "finalizers": ["kubernetes.io/pv-protection"]}
        meta = {
            "name": claim,
            "namespace": namespace,
            "uid": uid,
            "annotations": {BIND_COMPLETED: "yes"},
            "finalizers": ["kubernetes.io/pvc-protection"],
        }
        claim_spec = {
            "accessModes": modes,
            "resources": {"requests": SIZE},
            "volumeMode": "Filesystem",
            "volumeName": f"pvc-{uid}",
        }
        return (
            {
                "metadata": meta,
                "spec": claim_spec,
                "status": {"phase": "Bound", "accessModes": modes, "capacity": SIZE},
            },
            {"metadata": volume_meta, "spec": spec, "status": {"phase": "Bound"}},
        )

    def _volume(self, pod: Obj, claim: str) -> Obj | None:
        found = self._claims.get((key_of(pod)[0], claim)) or {}
        return self._volumes.get(spec_of(found).get("volumeName") or "")

    def _node_selector(self, pod: Obj, claim: str) -> Obj | None:
        volume = self._volume(pod, claim)
        if volume is not None and (required := (volume["spec"].get("nodeAffinity") or {}).get("required")):
            return dict(required)
        labels = labels_of(volume or self._nodes.get(node_of(pod)) or {})
        zone = next((labels[label] for label in ZONE_LABELS if label in labels), "")
        terms = [
            {"matchExpressions": [{"key": key, "operator": "In", "values": zone.split("__")}]} for key in ZONE_LABELS
        ]
        return {"nodeSelectorTerms": terms} if zone else None

    def _is_attached(self, volume: Obj | None) -> bool:
        if volume is None or not DISKS.isdisjoint(volume["spec"]):
            return True
        return driver_of(volume) != DRIVER and must_attach(volume, self._drivers.get(driver_of(volume)))


# What has to be simulated: the owners that the event hits, and the pods that affect their scheduling. The rest only uses capacity.

MAX_RELEASED = 60
"""For how many workloads the out-of-service taint is tried."""


@dataclass(frozen=True, slots=True)
class Selection:
    """owners       those whose pods are replaced in the simulation
    neighbors    other pods that affect scheduling
    budgets      each with the pods that it selects
    stranded     owners whose pods only stay on their dead nodes, so that they are not simulated
    alike        one of their pods, which is a neighbor -> all of them that share its node and tolerations, and so its fate
    """

    owners: tuple[Owner, ...]
    neighbors: tuple[Obj, ...]
    budgets: tuple[tuple[Obj, list[Obj]], ...]
    stranded: tuple[Owner, ...]
    alike: dict[PodKey, list[Obj]]


class _PodsByLabel:
    def __init__(self, pods: Iterable[Obj]) -> None:
        self._pods = list(pods)
        self._index: dict[tuple[str, str], list[Obj]] = defaultdict(list)
        for pod in self._pods:
            for label in (("", key_of(pod)[0]), *labels_of(pod).items()):
                self._index[label].append(pod)

    def select(self, spec: Obj | None, namespace: str | None) -> list[Obj]:
        """Return the pods that a LabelSelector matches; `namespace` None: in all."""
        if spec is None:
            return []
        lists = [self._index.get(label, []) for label in (spec.get("matchLabels") or {}).items()]
        lists += [
            [pod for value in e.get("values") or () for pod in self._index.get((e["key"], value), ())]
            for e in spec.get("matchExpressions") or ()
            if e["operator"] == "In"
        ]
        lists.append(self._pods if namespace is None else self._index.get(("", namespace), []))
        matches = selector(spec).matches
        return [p for p in min(lists, key=len) if namespace in (None, key_of(p)[0]) and matches(labels_of(p))]


def select(cluster: LiveCluster, target: Target, volumes: Volumes, preempting: int | None = None) -> Selection:
    """`preempting`: a priority that finds no room, so that the owners of all pods with a lower one are simulated, too."""
    victims = [key for key, pod in cluster.pods.items() if preempting is not None and priority_of(pod) < preempting]
    hit = sorted({*target.pods, *victims})
    owners = {o.id: o for key in hit if (o := cluster.owner_of[key]).kind not in WITH_THEIR_NODE}
    exposed = {cluster.owner_of[key].id for key in victims}
    stranded = _stranded(cluster, target, volumes, [owner for id, owner in owners.items() if id not in exposed])
    alike: dict[tuple[str, str], list[Obj]] = defaultdict(list)
    for owner in stranded:
        del owners[owner.id]
        for pod in _stopped(cluster, target, owner):
            alike[node_of(pod), str(pod["spec"].get("tolerations"))].append(pod)
    if target.is_failure and not any(owner.is_stateful for owner in owners.values()):
        # No member looks for room, so other pods matter only if they can preempt one.
        members = (pod for owner in cluster.owners.values() if owner.is_stateful for pod in owner.pods)
        lowest = min(map(priority_of, members), default=0)
        owners = {id: owner for id, owner in owners.items() if id in exposed or priority_of(owner.pods[0]) > lowest}
    simulated = {key_of(pod): pod for owner in owners.values() for pod in owner.pods}
    everywhere = _PodsByLabel(cluster.pods.values())
    budgets = []
    if target.scenario.event == "node-drain" or preempting is not None:
        for budget in cluster.evidence.list(BUDGETS):
            pods = everywhere.select(spec_of(budget).get("selector"), key_of(budget)[0])
            if any(key_of(pod) in simulated for pod in pods):
                budgets.append((budget, pods))
    others = [pod for key, pod in cluster.pods.items() if key not in simulated and node_of(pod)]
    found = [
        *_deciding(simulated, others),
        *(pod for _, pods in budgets for pod in pods),
        *(pods[0] for pods in alike.values()),
    ]
    neighbors = {key_of(pod): pod for pod in found if key_of(pod) not in simulated}
    by_first = {key_of(pods[0]): pods for pods in alike.values()}
    return Selection(tuple(owners.values()), tuple(neighbors.values()), tuple(budgets), tuple(stranded), by_first)


def _stranded(cluster: LiveCluster, target: Target, volumes: Volumes, owners: list[Owner]) -> list[Owner]:
    """Return those of the owners in which nothing can move: their pods keep their names, and none of them is on its way back."""
    if not target.is_failure:
        return []
    still = [o for o in owners if (o.is_set or o.is_operator) and not any(is_terminating(pod) for pod in o.pods)]
    dead = cluster.dead | target.nodes
    movable = [o.id for o in still if any(volumes.can_use(pod, dead) for pod in _stopped(cluster, target, o))]
    tried = set(movable[:MAX_RELEASED])
    return [owner for owner in still if owner.id not in tried]


def _stopped(cluster: LiveCluster, target: Target, owner: Owner) -> list[Obj]:
    return [pod for pod in owner.pods if key_of(pod) in target.pods and cluster.serves(pod)]


def priority_of(pod: Obj) -> int:
    return int(pod["spec"].get("priority") or 0)


def _deciding(simulated: dict[PodKey, Obj], others: list[Obj]) -> Iterator[Obj]:
    """Yield the other pods that attract or repel the simulated ones, or have their host ports or PVCs."""
    own, foreign = _PodsByLabel(simulated.values()), _PodsByLabel(others)
    seen = set()
    for (namespace, _), pod in simulated.items():
        spread = [
            c
            for c in pod["spec"].get("topologySpreadConstraints") or ()
            if c.get("whenUnsatisfiable") != "ScheduleAnyway"
        ]
        for term in (*_terms(pod, "podAffinity"), *_terms(pod, "podAntiAffinity"), *spread):
            if (identity := (namespace, str(term))) not in seen:
                seen.add(identity)
                yield from foreign.select(term.get("labelSelector"), _scope(term, namespace))
    ports = {port for pod in simulated.values() for _, _, port in host_ports(pod["spec"])}
    claims = {(namespace, claim) for (namespace, _), pod in simulated.items() for claim in claims_of(pod)}
    for pod in others:
        namespace = key_of(pod)[0]
        if (
            any(own.select(t.get("labelSelector"), _scope(t, namespace)) for t in _terms(pod, "podAntiAffinity"))
            or (ports and any(port in ports for _, _, port in host_ports(pod["spec"])))
            or any((namespace, claim) in claims for claim in claims_of(pod))
        ):
            yield pod


def _terms(pod: Obj, kind: str) -> list[Obj]:
    return field_at(pod, "spec", "affinity", kind).get(REQUIRED) or []


def _scope(term: Obj, namespace: str) -> str | None:
    return None if term.get("namespaces") or term.get("namespaceSelector") is not None else namespace


# The objects of the simulated cluster.

Entry = tuple[str, Obj]
"""(resource, object)."""

WORLD_CONFIG = WorldConfig(heartbeats=False, observed=False, disabled_admission_plugins=("ServiceAccount", "Priority"))
ASSUMED_START: Duration = 30 * SECOND
PRESSURES = ("MemoryPressure", "DiskPressure", "PIDPressure")
ROOMY = {"cpu": "1000", "memory": "10Ti", "pods": "1000"}
"""The capacity of a node that reports none."""


def reduced(cluster: LiveCluster, selection: Selection, volumes: Volumes) -> Evidence:
    """Return what is copied into the simulator: the selected pods with their owners and volumes, and all nodes."""
    pods = [*(pod for owner in selection.owners for pod in owner.pods), *selection.neighbors]
    out = [(CSI_DRIVERS, csi_driver()), *_nodes(cluster, pods), *_budgets(cluster, selection)]
    for owner in selection.owners:
        out += _owner_with_pods(cluster, owner)
    out += [("pods", reduced_pod(pod, cluster.serves(pod), cluster.now)) for pod in selection.neighbors]
    users = {(key_of(pod)[0], claim): pod for pod in sorted(pods, key=node_of) for claim in claims_of(pod)}
    for (_, claim), pod in users.items():
        # Only a pod with a new name can start while the old one still has the volume.
        is_replicated = cluster.owner_of[key_of(pod)].kind in REPLICATED
        out += zip((CLAIMS, VOLUMES), volumes.reduce(pod, claim, is_replicated), strict=True)
    lists: dict[str, list[Obj]] = defaultdict(list)
    for resource, obj in out:
        obj["metadata"].setdefault("creationTimestamp", time_text(cluster.now))
        lists[resource].append(obj)
    return Evidence(Evidence.of_lists(lists, cluster.now).objects, cluster.now)  # complete: nothing is to be assumed


def label_of(owner: Owner) -> str:
    return uid_for(owner.id)


def start_of(cluster: LiveCluster, owner: Owner) -> Duration:
    """Return how long a new pod needs to become ready. The times of conditions are whole seconds, so 0 means less than one."""
    measured = cluster.start_time(owner)
    return ASSUMED_START if measured is None else max(measured, SECOND)


def moves_roles(owner: Owner, selected: list[Obj]) -> bool:
    """Whether a PDB selects some of an operator's pods, such as the primary. The operator moves that role before a drain."""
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
    name, spec, status = name_of(node), spec_of(node), status_of(node)
    room = amounts(status.get("allocatable") or status.get("capacity") or ROOMY)
    free = quantities({resource: max(0, amount - taken[resource]) for resource, amount in room.items()})
    # The simulated kubelet would end the pressure, and its taint would go with it.
    pressures = [kind for kind in PRESSURES if has_condition(node, kind)]
    taints = [*(spec.get("taints") or ()), *({"key": kind, "effect": "NoSchedule"} for kind in pressures)]
    is_noticed = name in cluster.dead and not is_ready(node) and status.get("conditions")
    meta = {"name": name, "labels": labels_of(node), "annotations": {DOWN: "true"} if name in cluster.dead else {}}
    conditions = status["conditions"] if is_noticed else healthy_conditions((), cluster.now)
    return {
        "metadata": meta,
        "spec": {"unschedulable": bool(spec.get("unschedulable")) or name in cluster.dead, "taints": taints},
        "status": {"capacity": free, "allocatable": free, "conditions": conditions},
    }


def _owner_with_pods(cluster: LiveCluster, owner: Owner) -> Iterator[Entry]:
    """Yield its pods, and the StatefulSet or ReplicaSet that replaces them. `Simulation` stands in for operators."""
    label, references = label_of(owner), []
    if owner.is_set or owner.kind in REPLICATED:
        name = owner.name if owner.is_set or owner.kind == "Deployment" else f"{owner.name}-{owner.kind.lower()}"
        template = template_of(_model(owner), label, start_of(cluster, owner))
        spec = {"replicas": owner.desired, "selector": {"matchLabels": {OWNER: label}}, "template": template}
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
        new = reduced_pod(pod, cluster.serves(pod), cluster.now)
        labels = {**labels_of(pod), OWNER: label}
        if owner.is_set:
            labels[POD_NAME] = name_of(pod)
        new["metadata"] |= {"labels": labels, "ownerReferences": references}
        yield "pods", new


def _model(owner: Owner) -> Obj:
    """Return a pod like those that the owner makes now. A real pod has what admission adds to a template, such as sidecars."""
    newest = max(owner.pods, key=created_at)
    if owner.obj is None or not owner.is_set:
        return newest
    revision = status_of(owner.obj).get("updateRevision")
    template = owner.obj["spec"]["template"]
    model = next((pod for pod in owner.pods if labels_of(pod).get(REVISION) == revision), template)
    own = template_names(owner.obj)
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
    """Yield the PDBs, each with the number of pods that it requires. Those for an operator's roles become one for all pods."""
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
        allowed = sum(status_of(budget).get("disruptionsAllowed") or 0 for budget in by_role[owner.id])
        yield _budget(by_role[owner.id][0], {"matchLabels": {OWNER: label_of(owner)}}, owner.desired - max(1, allowed))


def _budget(real: Obj, selector: Obj, required: int) -> Entry:
    namespace, name = key_of(real)
    policy = real["spec"].get("unhealthyPodEvictionPolicy") or "IfHealthyBudget"
    spec = {"selector": selector, "minAvailable": max(0, required), "unhealthyPodEvictionPolicy": policy}
    return BUDGETS, {"metadata": {"name": name, "namespace": namespace, "generation": 1}, "spec": spec, "status": {}}


def _required(cluster: LiveCluster, budget: Obj, pods: list[Obj]) -> int:
    if has_failed_sync(budget):
        return len(pods)
    if status_of(budget).get("expectedPods") and is_observed(budget):
        return int(budget["status"].get("desiredHealthy") or 0)
    replicas = sum({(owner := cluster.owner_of[key_of(pod)]).id: owner.desired for pod in pods}.values())
    return Budget({**budget, "status": {}}, replicas).required
