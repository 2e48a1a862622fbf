"""The ReplicationController controller: the ReplicaSet controller for another kind (Kubernetes: pkg/controller/replication)."""

from quorate.simulator.controllers.replicaset import controller
from quorate.simulator.controllers.replicaset.kinds import REPLICATION_CONTROLLER

CONTROLLERS = (controller("replication-controller", REPLICATION_CONTROLLER, "replication-controller"),)
