"""ClusterRole aggregation (Kubernetes: pkg/controller/clusterroleaggregation)."""

from quorate.simulator.controllers.clusterroles.decide import decide
from quorate.simulator.controllers.clusterroles.snapshot import ROLES, aggregating_roles, take_snapshot
from quorate.simulator.runtime.controller import Controller, Watch

CONTROLLERS = (
    Controller(
        name="clusterrole-aggregation-controller",
        watches=(Watch(ROLES, aggregating_roles),),
        take_snapshot=take_snapshot,
        decide=decide,
        user="system:serviceaccount:kube-system:clusterrole-aggregation-controller",
        field_manager="clusterrole-aggregation-controller",
    ),
)
