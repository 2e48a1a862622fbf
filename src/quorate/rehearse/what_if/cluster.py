"""The cluster that a scenario is about: its pods by owner, which of them serve, and the nodes or the pod that are hit."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass, field
from functools import cached_property
from statistics import median_low

from quorate.checks.resources import DEPLOYMENTS, SETS
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration
from quorate.kube.names import ZONE
from quorate.kube.objects import labels_of, spec_of, status_of
from quorate.kube.pod import condition, container_statuses, is_finished, is_ready, is_terminating, node_of
from quorate.kube.stateful_sets import ordinals, partition_of, pod_name
from quorate.kube.suggestions import nearest
from quorate.model.command import NO_CLUSTER, KubeconfigOptions
from quorate.model.events import instant, transition_at
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef
from quorate.model.manifests import name_of
from quorate.model.parts import Part, part_alone, parts_in, stand_in
from quorate.model.pod_owner import REPLICATED, owner_of, workload_id
from quorate.model.wording import join_words
from quorate.model.workload import claims_of
from quorate.rehearse.what_if.scenario import Scenario, WhatIfError
from quorate.simulator.nodes.simulated.annotations import is_unreachable

PodKey = tuple[str, str]
"""(namespace, name)."""

REVISION = "controller-revision-hash"
WITH_THEIR_NODE = ("DaemonSet", "Node")
"""The owners of pods that a drain leaves alone, and that no other node takes."""
MAX_START: Duration = 10 * MINUTE
"""A pod that became ready later than this was probably unready in between."""
CRASH_LOOP_RESTARTS, CRASH_LOOP_RUN = 3, 30 * SECOND


@dataclass
class Owner:
    """The controller of some pods. `obj` is None if it was not read; a pod without an owner is its own, of the kind "Pod".

    is_operator   no simulated controller creates its pods, but they are recreated with the same names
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
    def title(self) -> str:
        return ObjectRef(self.kind, self.namespace, self.name).full_name

    @property
    def is_set(self) -> bool:
        return self.kind == "StatefulSet" and self.obj is not None

    @cached_property
    def is_stateful(self) -> bool:
        if self.kind != "Deployment" and not self.is_operator:
            return self.kind == "StatefulSet"
        return self.kind == "StatefulSet" or any(claims_of(pod) for pod in self.pods)

    @cached_property
    def desired(self) -> int:
        if self.obj is not None:
            return len(ordinals(self.obj))
        return sum(not is_terminating(pod) for pod in self.pods) if self.kind in REPLICATED else len(self.pods)

    @cached_property
    def ordinals(self) -> dict[str, int]:
        """The desired pods of a StatefulSet, by name."""
        if self.obj is None or not self.is_set:
            return {}
        return {pod_name(self.name, i): i for i in ordinals(self.obj)}

    def is_member(self, pod: str) -> bool:
        """Whether the pod is desired: a StatefulSet that scales down has others, too."""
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
        obj = owner.obj or stand_in(owner.kind, namespace, owner.name, owner.desired)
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
        """Return how long its pods took from getting a node to being ready; None if that is unknown."""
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
    start, end = (transition_at(condition(pod, t)) for t in ("PodScheduled", "Ready"))
    restarted = any(status.get("restartCount") for status in container_statuses(pod))
    if start is not None and end is not None and 0 <= end - start <= MAX_START and not restarted:
        yield end - start


# The nodes or the pod that a scenario names.


@dataclass(frozen=True, slots=True)
class Target:
    """`scenario` has the target's full name. `pods` are those on the nodes, or the one that is deleted.

    kubeconfig   what the commands of a remedy need to reach the cluster
    """

    scenario: Scenario
    nodes: frozenset[str]
    pods: frozenset[PodKey]
    kubeconfig: KubeconfigOptions = NO_CLUSTER

    @property
    def is_failure(self) -> bool:
        return self.scenario.event in ("node-fail", "zone-fail")


def target_of(scenario: Scenario, cluster: LiveCluster, namespace: str = "") -> Target:
    """Raises WhatIfError, with similar names, if there is no such thing. A pod needs no namespace if its name is unique."""
    namespaces = {owner.namespace for owner in cluster.owners.values()}
    if namespace and namespace not in namespaces:
        raise _unknown("namespace with workloads", namespace, namespaces)
    if not cluster.nodes:
        raise WhatIfError("no nodes were read, and the simulation needs them (kubectl auth can-i list nodes)")
    name = scenario.target
    if scenario.event == "pod-delete":
        name = name if "pod" in namespaces else name.removeprefix("pod/")  # as kubectl prints it
        key = _pod(f"{namespace}/{name}" if namespace and "/" not in name else name, cluster)
        return Target(Scenario(scenario.event, "/".join(key)), frozenset(), frozenset({key}))
    if scenario.event == "zone-fail":
        zones = {node: zone for node, obj in cluster.nodes.items() if (zone := labels_of(obj).get(ZONE))}
        if not zones:
            raise WhatIfError(f"there are no zones: no node has the label {ZONE}")
        nodes = frozenset(node for node, zone in zones.items() if zone == name)
        if not nodes:
            raise _unknown("zone", name, set(zones.values()))
    elif (name := name.removeprefix("node/")) in cluster.nodes:
        nodes = frozenset({name})
    else:
        raise _unknown("node", name, cluster.nodes)
    pods = frozenset(key for key, pod in cluster.pods.items() if node_of(pod) in nodes)
    return Target(Scenario(scenario.event, name), nodes, pods)


def _pod(name: str, cluster: LiveCluster) -> PodKey:
    found = [key for key in cluster.pods if name in ("/".join(key), key[1])]
    if len(found) > 1:
        raise WhatIfError(f"several pods are named {name}: choose from {join_words(sorted(map('/'.join, found)))}")
    if not found:
        raise _unknown("running pod", name, ["/".join(key) for key in cluster.pods])
    return found[0]


def _unknown(what: str, name: str, known: Collection[str]) -> WhatIfError:
    if similar := nearest(name, known):
        return WhatIfError(f'there is no {what} "{name}": did you mean {" or ".join(similar)}?')
    return WhatIfError(f'there is no {what} "{name}"' + (f": choose from {join_words(sorted(known))}" if known else ""))
