"""The application on the real cluster: its pods, what its members report, and their roles."""

from collections.abc import Collection
from copy import copy

from quorate.drills.members import zone_of
from quorate.kube import Obj
from quorate.kube.budgets import is_healthy
from quorate.kube.objects import controller_of, labels_of, name_of, spec_of, status_of, uid_of
from quorate.kube.pod import node_of
from quorate.kube.stateful_sets import partition_of
from quorate.model.application import Application
from quorate.model.fix import ObjectRef
from quorate.model.status.group import GroupStatus
from quorate.model.wording import join_words, verb
from quorate.model.workload import Workload
from quorate.rehearse.live.result import LiveError
from quorate.sources.cluster.writer import ClusterWriter
from quorate.sources.members import Members


class LiveGroup:
    """Methods raise QuorateError.

    pods     by name, as of the last `refresh`; also those that a drill has added
    status   as of the last `ask`
    deposed  the members that were hit since then, so that their role in `status` is no longer known
    """

    def __init__(self, writer: ClusterWriter, members: Members, spec: Application) -> None:
        self.writer, self.members, self.spec = writer, members, spec
        self.pods: dict[str, Obj] = {}
        self.status = GroupStatus(spec, {})
        self.deposed: set[str] = set()
        self._listed = 0
        """How many members it listed when it was first healthy."""

    def refresh(self) -> None:
        names = {workload.name for workload in self.spec.workloads}
        pods = self.writer.list("pods", self.spec.namespace)
        self.pods = {name_of(pod): pod for pod in pods if _owner(pod) in names}

    @property
    def application(self) -> Application:
        """With its current pods."""
        workloads = [copy(workload) for workload in self.spec.workloads]
        for workload in workloads:
            workload.pods, workload.pods_read = self.pods_of(workload), True
            vars(workload).pop("pods_by_member", None)
        return Application(workloads)

    def pods_of(self, workload: Workload) -> list[Obj]:
        return [pod for pod in self.pods.values() if _owner(pod) == workload.name]

    def ask(self) -> None:
        application = self.application
        self.status = GroupStatus(application, self.members.ask([application]))
        self.deposed.clear()

    @property
    def leader(self) -> str | None:
        """As of the last `ask`; of sharded software, that of one shard."""
        return next((member.name for member in self.status.leaders), None)

    @property
    def unready(self) -> list[str]:
        return [m.name for m in self.spec.members if m.name not in self.pods or not is_healthy(self.pods[m.name])]

    def why_unhealthy(self) -> str:
        """Return "" if all pods are ready, and the members say that they are in sync and accept writes. It asks them."""
        if unready := self.unready:
            return f"{join_words(unready)} {verb(unready, 'is')} not ready"
        self.ask()
        if self.status.problems:
            return self.status.problems[0].text
        for member in self.status.members:
            if member.state is None:
                return f"the state of {member.name} is unknown: {member.answer.failure}"
            if member.state.joined is False:
                return f"{member.name} has not joined"
        # It takes a while until a member that came back under a new ID has made its old one look failed.
        listed = max(len(member.state.members or ()) for member in self.status.members if member.state)
        self._listed = self._listed or listed
        if listed > self._listed:
            return f"it lists {listed} members, not {self._listed}"
        return "it accepts no writes" if self.status.writable is False else ""

    def is_spread(self) -> bool:
        """Whether its pods have as many nodes and zones as the cluster allows. False if the nodes cannot be listed."""
        nodes = self.writer.list_if_allowed("nodes", "")
        zones = {name_of(node): zone_of(node) for node in nodes if not spec_of(node).get("unschedulable")}
        used, pods = set(map(node_of, self.pods.values())), len(self.pods)
        has_zones = len(set(map(zones.get, used))) >= min(pods, len(set(zones.values())))
        return bool(zones) and has_zones and len(used) >= min(pods, len(zones))

    def stops_shards(self, nodes: Collection[str]) -> bool | None:
        """Whether the nodes have half of the primaries, or a whole shard, as of the last `ask`; None without shards or nodes."""
        if not nodes or not self.spec.rules.shards:
            return None
        left = [member for member in self.status.members if node_of(self.pods[member.name]) not in nodes]
        leaders = self.status.leaders
        has_majority = 2 * sum(leader in left for leader in leaders) > len(leaders)
        return not has_majority or not {leader.shard for leader in leaders} <= {member.shard for member in left}

    def read(self, workload: Workload) -> Obj:
        found = self.writer.read(ObjectRef.of(workload.obj))
        if found is None or uid_of(found) != uid_of(workload.obj):
            raise LiveError(f"statefulset/{workload.name} was deleted")
        return found

    def outdated(self, workload: Workload) -> list[Obj] | None:
        """The pods that its update has yet to replace, the lowest ordinal first; None until the controller has seen it."""
        current = self.read(workload)
        if status_of(current).get("observedGeneration") != current["metadata"]["generation"]:
            return None
        names = map(workload.pod_name, workload.ordinals[partition_of(current) :])
        pods = (self.pods[name] for name in names if name in self.pods)
        return [p for p in pods if labels_of(p).get("controller-revision-hash") != current["status"]["updateRevision"]]

    def is_scaled(self, workload: Workload) -> bool:
        return bool(len(self.pods_of(workload)) == spec_of(self.read(workload))["replicas"])

    def is_rolled_out(self, workload: Workload) -> bool:
        are_ready = all(map(is_healthy, self.pods_of(workload)))
        return are_ready and self.is_scaled(workload) and self.outdated(workload) == []


def _owner(pod: Obj) -> str:
    owner = controller_of(pod) or {}
    return str(owner["name"]) if owner.get("kind") == "StatefulSet" else ""
