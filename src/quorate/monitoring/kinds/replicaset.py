"""ReplicaSets."""

from quorate.monitoring.family import ResourceMetrics, created, generation, name_labels, number, optional_number, owners

P = "kube_replicaset_"
METRICS = ResourceMetrics(
    "replicasets.apps",
    name_labels("replicaset"),
    (
        created("replicaset"),
        number(P + "status_replicas", "The number of replicas per ReplicaSet.", "status.replicas"),
        number(
            P + "status_fully_labeled_replicas",
            "The number of fully labeled replicas per ReplicaSet.",
            "status.fullyLabeledReplicas",
        ),
        number(P + "status_ready_replicas", "The number of ready replicas per ReplicaSet.", "status.readyReplicas"),
        optional_number(
            P + "status_terminating_replicas",
            "The number of terminating replicas per ReplicaSet.",
            "status.terminatingReplicas",
        ),
        number(
            P + "status_observed_generation",
            "The generation observed by the ReplicaSet controller.",
            "status.observedGeneration",
        ),
        optional_number(P + "spec_replicas", "Number of desired pods for a ReplicaSet.", "spec.replicas"),
        generation("replicaset"),
        owners(P + "owner", "Information about the ReplicaSet's owner."),
    ),
)
