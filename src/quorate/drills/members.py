"""The members of a simulated application: their pods, processes and volumes."""

from collections.abc import Callable, Iterator, Sequence

from quorate.kube import Obj
from quorate.kube.caches import by_identity
from quorate.kube.claims import affinity_expressions, annotation, volume_name
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.names import HOSTNAME, ZONE
from quorate.kube.objects import annotations_of, controller_of, field_at, has_condition, labels_of, name_of, uid_of
from quorate.kube.pod import container_statuses, is_terminating, phase
from quorate.kube.selectors import node_selector_matches
from quorate.kube.times import parse_time
from quorate.model.application import Application
from quorate.model.storage.claim_usage import COPY_OF
from quorate.model.storage.directories import keeps_data
from quorate.model.workload import Workload, claims_of
from quorate.simulator.nodes.simulated.annotations import BUSY, DOWN, FROZEN, HUNG, NETWORK
from quorate.simulator.world import World
from quorate.software.entry import Loss

# The conditions that drills set as annotations and that the application's model reads.
#
# On a Node: DOWN "true" (no power), NETWORK (its network partition).
# On a Pod: HUNG (it answers neither peers nor probes until the annotation is removed), DISK_FULL "true".

DISK_FULL = "rehearsal.quorate.dev/disk-full"
"""The member's volume is full: it cannot write."""


def has_power(node: Obj) -> bool:
    return annotations_of(node).get(DOWN) != "true"


def network_of(node: Obj) -> str:
    """Return the network of the node. Nodes of different networks cannot reach each other; the control plane is in ""."""
    return annotations_of(node).get(NETWORK, "")


def is_hung(pod: Obj) -> bool:
    return annotations_of(pod).get(HUNG) in (FROZEN, BUSY)


def is_disk_full(pod: Obj) -> bool:
    return annotations_of(pod).get(DISK_FULL) == "true"


def zone_of(node: Obj | None) -> str:
    return "" if node is None else str(labels_of(node).get(ZONE, ""))


# Where the data of a pod is, and whether the next pod of the same name finds it again.


def hosts_of_volume(volume: Obj) -> list[str]:
    """Return the host names of the nodes to which a PersistentVolume is limited; [] if it is not limited to nodes."""
    expressions = affinity_expressions(volume)
    return [host for e in expressions if (e["key"], e["operator"]) == (HOSTNAME, "In") for host in e["values"]]


def data_identity(pod: Obj, volume_of_claim: Callable[[str], str]) -> str:
    """Return the identity of the pod's data: two pods with the same one have the same data.

    `volume_of_claim` returns the name of a PVC's volume, or "". Without volumes that outlive it, the data is the pod's own.
    """
    uid = uid_of(pod)
    found = []
    for volume in pod["spec"].get("volumes") or ():
        if "persistentVolumeClaim" in volume:
            found.append(volume_of_claim(volume["persistentVolumeClaim"]["claimName"]) or uid)
        elif keeps_data(volume):
            found.append(pod["spec"].get("nodeName", "") if "hostPath" in volume else volume["name"])
    return "+".join(found) or uid


# The members of an application: their pods, processes and volumes.

REVISION = "rehearsal.quorate.dev/revision"
"""Pod template annotation that a drill changes to create a revision. The application of revision "bad" never serves."""
BAD = "bad"
RESTART_LAG: Duration = SECOND
"""The simulated kubelet restarts a container after 1 s. Real ones took 2 to 4 s."""


class Members:
    """The members of one application in a simulated cluster.

    workload   its first StatefulSet or Deployment, which has the data
    members    pod name -> member
    """

    def __init__(self, world: World, spec: Application) -> None:
        self.world, self.spec, self.workload = world, spec, spec.workloads[0]
        self.members = {m.name: m for m in spec.members}
        self.start_takes = spec.start
        self._lingers = round(spec.recognised.seconds(spec.software.members.stop_takes)[1] * SECOND)
        """A simulated member serves until its pod is gone. So the time for which a real pod remains delays its successor."""
        self.dns_cache: Duration = 0
        self._unpublished: dict[str, tuple[Instant, str]] = {}
        """Member -> (when its last pod was gone, the uid of that pod)."""
        self._resolves_at: dict[str, Instant] = {}
        """uid of a pod -> when the caches have its address."""
        self._losses: dict[str, Loss] = {}
        self._last_pods: dict[str, str] = {}
        """Member -> uid of the pod with which it last took part."""
        self._power_cuts: dict[str, int] = {}
        self._first_volumes: dict[str | None, str] = {}
        """Member -> the identity of its data before a change that may add or drop other volumes."""
        self._pod_names: dict[str, str] = {}
        """Member of a Deployment -> the name of its present pod."""
        self._started_by_hand: set[str] | None = None
        """The processes that had their manual step, if the software requires that. None: all have been."""
        self._deployments = [w for w in spec.workloads if w.kind == "Deployment"]
        self._member_pods: tuple[int, dict[str, Obj]] | None = None
        """(revision of the cluster, the result of `member_pods` at it)."""

    def pods(self, workload: Workload | None = None) -> dict[int, Obj]:
        """The members' pods of one workload, by default the first one, by ordinal."""
        workload = workload or self.workload
        if workload.kind == "Deployment":
            names = {o: self._pod_names.get(workload.pod_name(o), "") for o in workload.ordinals}
            found = {o: self.world.reader.get("pods", workload.namespace, name) for o, name in names.items()}
            return {o: pod for o, pod in found.items() if pod is not None}
        out: dict[int, Obj] = {}
        for pod in self.all_pods(workload):
            base, _, ordinal = name_of(pod).rpartition("-")
            if base == workload.name and ordinal.isdecimal():
                out[int(ordinal)] = pod
        for missing in (missing for missing in workload.ordinals if missing not in out):
            orphan = self.world.reader.get("pods", workload.namespace, workload.pod_name(missing))
            if orphan is not None and controller_of(orphan) is None:  # it serves while its StatefulSet is recreated
                out[missing] = orphan
        return dict(sorted(out.items()))

    def member_pods(self) -> dict[str, Obj]:
        """The pods of all workloads by the name of the member. Do not change the result."""
        revision = self.world.revision
        if self._member_pods is None or self._member_pods[0] != revision:
            pods = {w.pod_name(ordinal): pod for w in self.spec.workloads for ordinal, pod in self.pods(w).items()}
            self._member_pods = revision, pods
        return self._member_pods[1]

    def all_pods(self, workload: Workload) -> Sequence[Obj]:
        """The pods of a workload. An update of a Deployment creates some before others are deleted."""
        reader, obj = self.world.reader, self._workload_object(workload)
        if obj is None:
            return []
        uid = uid_of(obj)
        if workload.kind == "StatefulSet":
            return reader.indexed("pods", "owner", uid)
        replica_sets = reader.indexed("replicasets.apps", "owner", uid)
        pods = (p for r in replica_sets for p in reader.indexed("pods", "owner", uid_of(r)))
        return sorted(pods, key=_age)

    def further_pods(self) -> list[tuple[Workload, Obj]]:
        """The pods of Deployments that are not members yet, since an older one still runs."""
        if not self._deployments:
            return []
        members = set(self._pod_names.values())
        return [(w, p) for w in self._deployments for p in self.all_pods(w) if name_of(p) not in members]

    def _assign_pods(self) -> None:
        """Let each member of a Deployment keep its pod while that runs; then another pod takes its place."""
        for workload in self._deployments:
            own = self.pods(workload)
            others = [p for w, p in self.further_pods() if w is workload]
            others.sort(key=self.is_running, reverse=True)
            for ordinal in workload.ordinals:
                pod = own.get(ordinal)
                if others and (pod is None or (not self.is_running(pod) and self.is_running(others[0]))):
                    member, name = workload.pod_name(ordinal), others.pop(0)["metadata"]["name"]
                    self._pod_names[member] = name
                    self._member_pods = None

    def member_of(self, pod: Obj) -> str | None:
        """The name of the member that the pod is, or was; None for any other pod."""
        workload, name = self.workload_of_pod(pod), name_of(pod)
        if workload is None or workload.kind == "StatefulSet":
            return name if workload is not None else None
        return next((member for member, own in self._pod_names.items() if own == name), None)

    def _workload_object(self, workload: Workload) -> Obj | None:
        return self.world.reader.get(workload.resource, workload.namespace, workload.name)

    def workload_of_pod(self, pod: Obj) -> Workload | None:
        """The workload to which the pod belongs by its names; None for a pod of another application."""
        meta = pod["metadata"]
        base, _, ordinal = meta["name"].rpartition("-")
        for workload in self.spec.workloads:
            is_deployed = workload.kind == "Deployment" and _is_deployed_by(pod, workload)
            is_in_set = workload.kind == "StatefulSet" and base == workload.name and ordinal.isdecimal()
            if workload.namespace == meta.get("namespace") and (is_deployed or is_in_set):
                return workload
        return None

    def is_running(self, pod: Obj) -> bool:
        """Whether the member's process has started, in a working revision and on a node with power."""
        started = self._started_at(pod)
        return started is not None and started <= self.world.now

    def _started_at(self, pod: Obj) -> Instant | None:
        """When the member's process has started, perhaps in the future; None if it does not start in this state."""
        started = _last_container_start(pod)
        if started is None or not self._has_power(pod) or (self._deployments and self.locked_out_by(pod)):
            return None
        was_restarted = any(status.get("restartCount") for status in container_statuses(pod))
        started += RESTART_LAG if was_restarted else self._lingers * (name_of(pod) in self._unpublished)
        if self.dns_cache and self.spec.short_name:
            started = max(started, self._reachable_at(pod))
        return started + self.start_takes

    def _reachable_at(self, pod: Obj) -> Instant:
        """When the name of a pod whose containers run resolves to its address; 0 if no cache is in the way.

        The others look it up when they lose the old pod, and again whenever the answer expires. Caches keep "no such name", too.
        """
        # Watchers announce their address.
        if not self.dns_cache or (self.workload_of_pod(pod) or self.workload).watches:
            return 0
        gone, old = self._unpublished.get(name_of(pod), (0, uid_of(pod)))
        if old == uid_of(pod) or (started := _last_container_start(pod)) is None:
            return 0
        lookups = max(1, -((gone - started) // self.dns_cache))
        return self._resolves_at.setdefault(uid_of(pod), gone + self._lingers + lookups * self.dns_cache)

    def _containers_started_at(self, pod: Obj) -> Instant | None:
        started = _last_container_start(pod)
        return started if started is not None and self._has_power(pod) else None

    def locked_out_by(self, pod: Obj) -> str:
        """The name of the pod whose server has locked the data of this one; "" if there is none."""
        return self.data_in_use_by(pod) if self.spec.software.storage.second_server == "refuses" else ""

    def data_in_use_by(self, pod: Obj) -> str:
        """The name of the pod whose server had the data of this one before, and still runs; "" if there is none."""
        if not self._deployments:
            return ""
        workload, started = self.workload_of_pod(pod), self._containers_started_at(pod)
        if workload is None or workload.kind != "Deployment" or not workload.shared_claim or started is None:
            return ""  # pods of a StatefulSet have names, after which they can name their directories
        key = (started, name_of(pod))
        running = [p for p in self.all_pods(workload) if not self._has_ended(p)]
        others = ((at, name_of(p)) for p in running if (at := self._containers_started_at(p)) is not None)
        return min((other for other in others if other < key), default=(0, ""))[1]

    def _has_ended(self, pod: Obj) -> bool:
        """Whether its grace period is over: its node was lost, and has not reported yet that nothing runs."""
        return is_terminating(pod) and parse_time(pod["metadata"]["deletionTimestamp"]) <= self.world.now

    def _answers(self, pod: Obj) -> bool:
        return self.is_running(pod) and not is_hung(pod)

    def _needs_intervention(self, pod: Obj) -> bool:
        return self._started_by_hand is not None and self._process(pod) not in self._started_by_hand

    def _process(self, pod: Obj) -> str:
        """The identity of the member's process: another one after each restart of its containers or its machine."""
        return f"{uid_of(pod)} {container_starts(pod)} {self._power_cuts.get(name_of(pod), 0)}"

    def _volume(self, pod: Obj) -> str:
        """The identity of the member's data."""
        namespace = pod["metadata"]["namespace"]

        def volume_of_claim(name: str) -> str:
            claim = self.world.reader.get("persistentvolumeclaims", namespace, name)
            return (annotation(claim, COPY_OF) or volume_name(claim)) if claim else ""

        is_kept = (self.workload_of_pod(pod) or self.workload).has_volumes
        volume = data_identity(pod, volume_of_claim) if is_kept else uid_of(pod)
        volume = self._without_added_volumes(pod, volume)
        first = self._first_volumes.get(self.member_of(pod)) if self._first_volumes else None
        if first and not set(volume.split("+")).isdisjoint(first.split("+")):
            volume = first
        return f"{volume}/{name_of(pod)}" if self.spec.loses_host_name else volume

    def _without_added_volumes(self, pod: Obj, volume: str) -> str:
        """Return the identity of the data before further volumes were mounted. In a drill it may have moved there."""
        return volume

    def allow_other_volumes(self) -> None:
        """From now on a member has its data while it keeps any of its volumes. The caller knows that it is the right one."""
        self._first_volumes = {name: self._volume(pod) for name, pod in self.member_pods().items()}

    def awaits_node(self, pod: Obj) -> str:
        """The host name of the node that alone has the volumes of an unschedulable pod; "" if there is no such node."""
        return next((hosts[0] for hosts in map(hosts_of_volume, self._waiting_volumes(pod)) if len(hosts) == 1), "")

    def is_kept_from(self, pod: Obj, nodes: Sequence[Obj]) -> bool:
        """Whether the pod is unschedulable, and has a volume that none of these nodes can reach, as in another zone.

        One that only watches the others holds no data, so it may wait for any reason.
        """
        if (self.workload_of_pod(pod) or self.workload).watches:
            return has_condition(pod, "PodScheduled", "False")
        rules = (field_at(volume, "spec", "nodeAffinity", "required") for volume in self._waiting_volumes(pod))
        return any(rule and not any(node_selector_matches(rule, node) for node in nodes) for rule in rules)

    def _waiting_volumes(self, pod: Obj) -> Iterator[Obj]:
        """The PersistentVolumes of an unschedulable pod; none for any other."""
        for name in claims_of(pod) if has_condition(pod, "PodScheduled", "False") else ():
            claim = self.world.reader.get("persistentvolumeclaims", pod["metadata"]["namespace"], name) or {}
            if volume := self.world.reader.get("persistentvolumes", "", claim.get("spec", {}).get("volumeName") or ""):
                yield volume

    def _node(self, pod: Obj) -> Obj | None:
        return self.world.reader.get("nodes", "", pod["spec"].get("nodeName", ""))

    def _has_power(self, pod: Obj) -> bool:
        return (node := self._node(pod)) is not None and has_power(node)

    def _loss(self, name: str, pod: Obj | None) -> Loss:
        """How a member that has just stopped serving was lost."""
        node = self._node(pod) if pod is not None else None
        stopped: Loss = "killed" if self.spec.ignores_stop else "stopped"
        if pod is None or node is None:
            return stopped  # it was deleted, and perhaps created again
        if not has_power(node):
            self._power_cuts[name] = self._power_cuts.get(name, 0) + 1
            return "hung"
        if is_hung(pod):
            return "hung"
        is_new = uid_of(pod) != self._last_pods.get(name)
        return stopped if is_terminating(pod) or is_new else "killed"


def _is_deployed_by(pod: Obj, deployment: Workload) -> bool:
    template = labels_of(pod).get("pod-template-hash")
    return (controller_of(pod) or {}).get("name") == f"{deployment.name}-{template}"


def _age(pod: Obj) -> tuple[str, str]:
    return pod["metadata"]["creationTimestamp"], name_of(pod)


@by_identity
def _last_container_start(pod: Obj) -> Instant | None:
    """When the last container has started; None unless all run, in a working revision."""
    if phase(pod) != "Running" or revision_of(pod) == BAD:
        return None
    started = container_starts(pod)
    return max(map(parse_time, started)) if started and all(started) else None


def container_starts(pod: Obj) -> list[str]:
    """When each container has started; "" for one that does not run."""
    statuses = container_statuses(pod)
    return [field_at(s, "state", "running").get("startedAt") or "" for s in statuses]


def revision_of(pod: Obj) -> str:
    return str(annotations_of(pod).get(REVISION, ""))


def revision_hash(pod: Obj) -> str:
    """The label that tells the revisions of a StatefulSet or Deployment apart."""
    labels = labels_of(pod)
    return str(labels.get("controller-revision-hash") or labels.get("pod-template-hash") or "")
