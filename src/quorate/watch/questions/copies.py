"""The copy in which a question is simulated. Left alone, nothing gets worse in it: no update goes on, no pod needs a Secret."""

from collections import Counter, defaultdict
from collections.abc import Collection, Container, Iterable, Iterator
from dataclasses import dataclass, field
from functools import cached_property
from statistics import median_low
from typing import Any, get_args

from quorate.kube import Obj
from quorate.kube.budgets import BUDGETS, Budget, has_failed_sync, is_observed
from quorate.kube.claims import BIND_COMPLETED, CLAIMS, CSI_DRIVERS, VOLUMES, driver_of, must_attach
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.names import ZONE
from quorate.kube.objects import (
    controller_reference,
    field_at,
    has_condition,
    labels_of,
    metadata_of,
    spec_of,
    status_of,
)
from quorate.kube.pod import (
    amounts,
    condition,
    container_statuses,
    host_ports,
    is_finished,
    is_ready,
    is_terminating,
    node_of,
    phase,
    pod_requests,
)
from quorate.kube.selectors import node_selector_matches, selector
from quorate.kube.stateful_sets import ordinals, partition_of, pod_name, template_names
from quorate.kube.suggestions import nearest
from quorate.kube.times import duration_text, time_text
from quorate.model.events import instant
from quorate.model.evidence import Evidence
from quorate.model.manifests import name_of
from quorate.model.pod_owner import POD_NAME, REPLICATED, owner_of
from quorate.model.wording import join_words
from quorate.model.workload import claims_of
from quorate.simulator.nodes.csi.driver import DISK_DRIVER, DRIVER, FAULT, csi_driver, stable_uid
from quorate.simulator.nodes.simulated import lifecycle
from quorate.simulator.nodes.simulated.annotations import DOWN, PREFIX, behaviour, is_unreachable
from quorate.simulator.nodes.simulated.node import healthy_conditions
from quorate.simulator.world_config import WorldConfig
from quorate.watch.groups import DEPLOYMENTS, SETS, Part, part_alone, parts_in, stand_in
from quorate.watch.questions.question import Event, Question, QuestionError
from quorate.watch.state import workload_id

# The live cluster of a question: its pods by owner, which of them work, and the nodes or the pod that the question names.

# The pods of a live cluster by their owner, and which of them work.

PodKey = tuple[str, str]
"""(namespace, name)."""

REVISION = "controller-revision-hash"
WITH_THEIR_NODE = ("DaemonSet", "Node")
"""The owners of pods that a drain leaves alone, and that no other node takes."""
LONGEST_START: Duration = 10 * MINUTE
"""A pod that became ready later than this has rather been unready in between."""
CRASH_LOOP_RESTARTS, CRASH_LOOP_RUN = 3, 30 * SECOND


@dataclass
class Owner:
    """What makes pods. `obj` is None if it was not read; a pod without an owner is its own, of the kind "Pod".

    is_operator   no controller of the copy makes its pods, but they come back under their names
    """

    kind: str
    namespace: str
    name: str
    obj: Obj | None = None
    is_operator: bool = False
    pods: list[Obj] = field(default_factory=list)

    @cached_property
    def id(self) -> str:
        return workload_id(self.kind, self.namespace, self.name)

    @property
    def is_set(self) -> bool:
        return self.kind == "StatefulSet" and self.obj is not None

    @cached_property
    def is_stateful(self) -> bool:
        if self.kind != "Deployment" and not self.is_operator:
            return self.kind == "StatefulSet"
        return self.kind == "StatefulSet" or any(claims_of(pod) for pod in self.pods)

    @cached_property
    def wanted(self) -> int:
        if self.obj is not None:
            return len(ordinals(self.obj))
        return sum(not is_terminating(pod) for pod in self.pods) if self.kind in REPLICATED else len(self.pods)

    @cached_property
    def ordinals(self) -> dict[str, int]:
        """The wanted pods of a StatefulSet, by name."""
        if self.obj is None or not self.is_set:
            return {}
        return {pod_name(self.name, i): i for i in ordinals(self.obj)}

    def is_member(self, pod: str) -> bool:
        """Whether the pod is wanted: a StatefulSet that shrinks has others, too."""
        return not self.is_set or pod in self.ordinals


class LiveCluster:
    """The objects of a cluster at `now`. Finished pods are left out."""

    def __init__(self, evidence: Evidence) -> None:
        self.evidence, self.now = evidence, evidence.now
        self.nodes = {name_of(node): node for node in evidence.list("nodes")}
        self.dead = frozenset(name for name, node in self.nodes.items() if _is_dead(node))
        self.owners: dict[str, Owner] = {}
        self.owner_of: dict[PodKey, Owner] = {}
        self.pods: dict[PodKey, Obj] = {}
        self._parts: dict[str, dict[str, Part]] = {}
        for resource, kind in ((SETS, "StatefulSet"), (DEPLOYMENTS, "Deployment")):
            for obj in evidence.list(resource):
                if spec_of(obj).get("template"):
                    owner = Owner(kind, *key_of(obj), obj)
                    self.owners[owner.id] = owner
        for pod in evidence.list("pods"):
            if pod.get("spec") and not is_finished(pod):
                new = _owner(pod)
                owner = self.owner_of[key_of(pod)] = self.owners.setdefault(new.id, new)
                owner.pods.append(pod)
                self.pods[key_of(pod)] = pod

    def part_of(self, owner: Owner) -> Part:
        """Return the owner in its application."""
        namespace = owner.namespace
        if owner.is_set and namespace not in self._parts:
            lists = {resource: self.evidence.list(resource, namespace) for resource in (SETS, "services", "configmaps")}
            self._parts[namespace] = parts_in(namespace, lists)
        obj = owner.obj or stand_in(owner.kind, namespace, owner.name, owner.wanted)
        discovered = self._parts[namespace].get(owner.name) if owner.is_set else None
        return discovered or part_alone(obj, self.evidence.list("configmaps", namespace), owner.pods)

    def serving(self, owner: Owner) -> set[str]:
        """Return the names of its members that serve."""
        return {name_of(pod) for pod in owner.pods if self.serves(pod) and owner.is_member(name_of(pod))}

    def serves(self, pod: Obj) -> bool:
        """Whether the pod is ready, and not only between two crashes or because its node's death is not noticed yet."""
        return is_ready(pod) and not is_terminating(pod) and node_of(pod) not in self.dead and not self._crashes(pod)

    def is_broken(self, pod: Obj) -> bool:
        """Whether the pod does not serve for a reason of its own, which a new pod in its place would have, too."""
        return not self.serves(pod) and (self._crashes(pod) or not (is_terminating(pod) or node_of(pod) in self.dead))

    def successor_works(self, owner: Owner, name: str) -> bool:
        """Whether a new pod of this name would become ready. That of a StatefulSet may get another revision."""
        old = self.pods.get((owner.namespace, name))
        if old is None:
            return False
        revision = next_revision(owner, name)
        others = [pod for pod in owner.pods if labels_of(pod).get(REVISION) == revision]
        if revision and others and labels_of(old).get(REVISION) != revision:
            return bool(node_of(old)) and not all(self.is_broken(pod) for pod in others)
        return not self.is_broken(old)

    def start_time(self, owner: Owner) -> Duration | None:
        """Return how long its pods took from getting a node to being ready; None if none of them tells."""
        times = [time for pod in owner.pods if self.serves(pod) for time in _start_time(pod)]
        return median_low(times) if times else None

    def _crashes(self, pod: Obj) -> bool:
        for status in container_statuses(pod):
            state = status.get("state") or {}
            if (state.get("waiting") or {}).get("reason") == "CrashLoopBackOff":
                return True
            if (status.get("restartCount") or 0) >= CRASH_LOOP_RESTARTS:
                started = instant((state.get("running") or {}).get("startedAt"))
                if started is not None and self.now - started < CRASH_LOOP_RUN:
                    return True
        return False


def next_revision(owner: Owner, name: str) -> str:
    """Return the revision that a StatefulSet gives a new pod of this name; "" if it is not known."""
    if owner.obj is None or name not in owner.ordinals:
        return ""
    is_held = owner.ordinals[name] in ordinals(owner.obj)[: partition_of(owner.obj)]
    return str(status_of(owner.obj).get("currentRevision" if is_held else "updateRevision") or "")


def key_of(obj: Obj) -> PodKey:
    return obj["metadata"].get("namespace") or "default", obj["metadata"]["name"]


def _owner(pod: Obj) -> Owner:
    """Return the owner as it is if its object was not read."""
    owner = owner_of(pod)
    return Owner(owner.kind, key_of(pod)[0], owner.name, is_operator=owner.is_custom or owner.kind == "StatefulSet")


def _is_dead(node: Obj) -> bool:
    return is_unreachable(node) or (condition(node, "Ready") is not None and not is_ready(node))


def _start_time(pod: Obj) -> Iterator[Duration]:
    start, end = (instant((condition(pod, t) or {}).get("lastTransitionTime")) for t in ("PodScheduled", "Ready"))
    restarted = any(status.get("restartCount") for status in container_statuses(pod))
    if start is not None and end is not None and 0 <= end - start <= LONGEST_START and not restarted:
        yield end - start


# The nodes or the pod that a question names.

EVENTS: tuple[Event, ...] = get_args(Event)


@dataclass(frozen=True, slots=True)
class Target:
    """`question` has the target's full name. `pods` are those on the nodes, or the one that is deleted."""

    question: Question
    nodes: frozenset[str]
    pods: frozenset[PodKey]

    @property
    def loses_power(self) -> bool:
        return self.question.event in ("node-dies", "zone-dies")


def event_named(name: str) -> Event:
    """Raises QuestionError."""
    for event in EVENTS:
        if event == name:
            return event
    raise QuestionError(f'there is no event "{name}": choose from {", ".join(EVENTS)}')


def target_of(question: Question, cluster: LiveCluster, namespace: str = "") -> Target:
    """Raises QuestionError, with similar names, if there is no such thing. A pod needs no namespace if its name is unique."""
    event_named(question.event)
    namespaces = {owner.namespace for owner in cluster.owners.values()}
    if namespace and namespace not in namespaces:
        raise _unknown("namespace with workloads", namespace, namespaces)
    if not cluster.nodes:
        raise QuestionError("no nodes were read, and a copy needs them (kubectl auth can-i list nodes)")
    name = question.target
    if question.event == "pod-deleted":
        name = name if "pod" in namespaces else name.removeprefix("pod/")  # as kubectl prints it
        key = _pod(f"{namespace}/{name}" if namespace and "/" not in name else name, cluster)
        return Target(Question(question.event, "/".join(key)), frozenset(), frozenset({key}))
    if question.event == "zone-dies":
        zones = {node: zone for node, obj in cluster.nodes.items() if (zone := labels_of(obj).get(ZONE))}
        if not zones:
            raise QuestionError(f"there are no zones: no node has the label {ZONE}")
        nodes = frozenset(node for node, zone in zones.items() if zone == name)
        if not nodes:
            raise _unknown("zone", name, set(zones.values()))
    elif (name := name.removeprefix("node/")) in cluster.nodes:
        nodes = frozenset({name})
    else:
        raise _unknown("node", name, cluster.nodes)
    pods = frozenset(key for key, pod in cluster.pods.items() if node_of(pod) in nodes)
    return Target(Question(question.event, name), nodes, pods)


def _pod(name: str, cluster: LiveCluster) -> PodKey:
    found = [key for key in cluster.pods if name in ("/".join(key), key[1])]
    if len(found) > 1:
        raise QuestionError(f"several pods are named {name}: choose from {join_words(sorted(map('/'.join, found)))}")
    if not found:
        raise _unknown("running pod", name, ["/".join(key) for key in cluster.pods])
    return found[0]


def _unknown(what: str, name: str, known: Collection[str]) -> QuestionError:
    if similar := nearest(name, known):
        return QuestionError(f'there is no {what} "{name}": did you mean {" or ".join(similar)}?')
    return QuestionError(
        f'there is no {what} "{name}"' + (f": choose from {join_words(sorted(known))}" if known else "")
    )


# Pods as the copy has them: all that decides where they run, and nothing that they would need to start.

OWNER = "quorate.dev/copy-of"
"""The label by which the owners in the copy select their pods."""
NEVER_READY = {PREFIX + "ready": "false"}
PLACING = ("nodeSelector", "affinity", "tolerations", "topologySpreadConstraints", "priority", "preemptionPolicy")
CONTAINER, IMAGE = "main", "copy"


def uid_for(*names: str) -> str:
    return stable_uid("/".join(names))


def quantities(amounts: dict[str, int]) -> dict[str, str]:
    return {name: f"{amount}m" if name == "cpu" else str(amount) for name, amount in amounts.items()}


def reduced_spec(spec: Obj) -> Obj:
    """Return a pod's spec with one container that requests as much as all did, and with no other volumes than claims."""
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


def copy_of_pod(pod: Obj, serves: bool, now: Instant) -> Obj:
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
    if phase(pod) == "Pending":  # it stays so, because budgets do not protect such a pod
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
    sleeps = [lifecycle.hook_duration(container, "preStop") for container in pod["spec"].get("containers") or ()]
    time = max(sleeps, default=0) + behaviour({"metadata": metadata_of(pod)}).stop_after
    return {PREFIX + "stop-after": duration_text(time)} if time else {}


def _without_label_keys(value: Any) -> Any:
    """Remove matchLabelKeys. A running pod has them in its selectors already, and a new pod must not have both."""
    if isinstance(value, dict):
        return {k: _without_label_keys(v) for k, v in value.items() if k not in ("matchLabelKeys", "mismatchLabelKeys")}
    return [_without_label_keys(item) for item in value] if isinstance(value, list) else value


# Claims and volumes as the copy has them: bound, and usable on the same nodes as the real ones.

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

    def copies(self, pod: Obj, claim: str, with_attachment: bool) -> tuple[Obj, Obj]:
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


# What has to be copied: the owners that the event hits, and the pods that decide where theirs may go. The rest only takes room.

MAX_RELEASED = 60
"""For how many workloads the out-of-service taint is tried."""
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


@dataclass(frozen=True, slots=True)
class Selection:
    """owners       those whose pods are replaced in the copy
    neighbours   further pods, which are only there
    budgets      each with the pods that it selects
    stranded     owners whose pods only stay on their dead nodes, so that they need no copy
    alike        one of their pods, which is a neighbour -> all of them that share its node and tolerations, and so its fate
    """

    owners: tuple[Owner, ...]
    neighbours: tuple[Obj, ...]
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
    if target.loses_power and not any(owner.is_stateful for owner in owners.values()):
        # No member looks for room, so other pods matter only if they can preempt one.
        members = (pod for owner in cluster.owners.values() if owner.is_stateful for pod in owner.pods)
        lowest = min(map(priority_of, members), default=0)
        owners = {id: owner for id, owner in owners.items() if id in exposed or priority_of(owner.pods[0]) > lowest}
    played = {key_of(pod): pod for owner in owners.values() for pod in owner.pods}
    everywhere = _PodsByLabel(cluster.pods.values())
    budgets = []
    if target.question.event == "node-drained" or preempting is not None:
        for budget in cluster.evidence.list(BUDGETS):
            pods = everywhere.select(spec_of(budget).get("selector"), key_of(budget)[0])
            if any(key_of(pod) in played for pod in pods):
                budgets.append((budget, pods))
    others = [pod for key, pod in cluster.pods.items() if key not in played and node_of(pod)]
    found = [
        *_deciding(played, others),
        *(pod for _, pods in budgets for pod in pods),
        *(pods[0] for pods in alike.values()),
    ]
    neighbours = {key_of(pod): pod for pod in found if key_of(pod) not in played}
    by_first = {key_of(pods[0]): pods for pods in alike.values()}
    return Selection(tuple(owners.values()), tuple(neighbours.values()), tuple(budgets), tuple(stranded), by_first)


def _stranded(cluster: LiveCluster, target: Target, volumes: Volumes, owners: list[Owner]) -> list[Owner]:
    """Return those of the owners in which nothing can move: their pods keep their names, and none of them is on its way back."""
    if not target.loses_power:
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


def _deciding(played: dict[PodKey, Obj], others: list[Obj]) -> Iterator[Obj]:
    """Yield the other pods that attract or repel the simulated ones, or have their host ports or claims."""
    own, foreign = _PodsByLabel(played.values()), _PodsByLabel(others)
    seen = set()
    for (namespace, _), pod in played.items():
        spread = [
            c
            for c in pod["spec"].get("topologySpreadConstraints") or ()
            if c.get("whenUnsatisfiable") != "ScheduleAnyway"
        ]
        for term in (*_terms(pod, "podAffinity"), *_terms(pod, "podAntiAffinity"), *spread):
            if (identity := (namespace, str(term))) not in seen:
                seen.add(identity)
                yield from foreign.select(term.get("labelSelector"), _scope(term, namespace))
    ports = {port for pod in played.values() for _, _, port in host_ports(pod["spec"])}
    claims = {(namespace, claim) for (namespace, _), pod in played.items() for claim in claims_of(pod)}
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


# The objects of the copy. Left alone, nothing gets worse in it: no update goes on, and no pod needs a Secret or an image.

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
    return uid_for(owner.id)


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
        labels = {**labels_of(pod), OWNER: label}
        if owner.is_set:
            labels[POD_NAME] = name_of(pod)
        copy["metadata"] |= {"labels": labels, "ownerReferences": references}
        yield "pods", copy


def _model(owner: Owner) -> Obj:
    """Return a pod like those that the owner makes now. A real pod has what admission adds to a template, such as sidecars."""
    newest = max(owner.pods, key=lambda pod: pod["metadata"].get("creationTimestamp") or "")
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
        allowed = sum(status_of(budget).get("disruptionsAllowed") or 0 for budget in by_role[owner.id])
        yield _budget(by_role[owner.id][0], {"matchLabels": {OWNER: label_of(owner)}}, owner.wanted - max(1, allowed))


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
    replicas = sum({(owner := cluster.owner_of[key_of(pod)]).id: owner.wanted for pod in pods}.values())
    return Budget({**budget, "status": {}}, replicas).required
