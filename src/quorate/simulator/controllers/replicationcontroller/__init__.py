"""The ReplicationController controller: the ReplicaSet controller for another kind (Kubernetes: pkg/controller/replication)."""

from quorate.simulator.controllers.replicaset import REPLICATION_CONTROLLER, controller

CONTROLLERS = (controller("replication-controller", REPLICATION_CONTROLLER, "replication-controller"),)
