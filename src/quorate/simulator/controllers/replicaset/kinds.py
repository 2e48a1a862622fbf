"""The differences between ReplicaSets and ReplicationControllers; both share one controller."""

from dataclasses import dataclass

from quorate.kube import Obj, selectors
from quorate.kube.selectors import Selector


@dataclass(frozen=True, slots=True)
class WorkloadKind:
    """`plain_selector`: spec.selector is a map of labels. `counts_terminating`: the status has terminatingReplicas."""

    resource: str
    kind: str
    plain_selector: bool
    counts_terminating: bool

    def selector(self, replica_set: Obj) -> Selector:
        spec = replica_set["spec"].get("selector")
        return selectors.of_labels(spec) if self.plain_selector else selectors.selector(spec)


REPLICA_SET = WorkloadKind("replicasets.apps", "ReplicaSet", plain_selector=False, counts_terminating=True)
REPLICATION_CONTROLLER = WorkloadKind(
    "replicationcontrollers", "ReplicationController", plain_selector=True, counts_terminating=False
)
