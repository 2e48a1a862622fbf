"""The ReplicaSet controller (Kubernetes: pkg/controller/replicaset)."""

from functools import partial

from quorate.simulator.controllers.adoption import ORPHAN_PODS
from quorate.simulator.controllers.replicaset.decide import decide
from quorate.simulator.controllers.replicaset.kinds import REPLICA_SET, WorkloadKind
from quorate.simulator.controllers.replicaset.snapshot import take_snapshot
from quorate.simulator.controllers.replicaset.watches import index, watches
from quorate.simulator.runtime.controller import Controller


def controller(name: str, workload: WorkloadKind, user: str) -> Controller:
    return Controller(
        name=name,
        watches=watches(workload),
        take_snapshot=partial(take_snapshot, workload),
        decide=decide,
        indexes=(ORPHAN_PODS, index(workload)),
        user=f"system:serviceaccount:kube-system:{user}",
    )


CONTROLLERS = (controller("replicaset-controller", REPLICA_SET, "replicaset-controller"),)
