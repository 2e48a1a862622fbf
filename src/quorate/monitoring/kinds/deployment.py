"""Deployments."""

from collections.abc import Iterable
from functools import partial

from quorate.kube import Obj
from quorate.kube.quantity import scaled_value
from quorate.monitoring.family import (
    Family,
    ResourceMetrics,
    Sample,
    by_status,
    created,
    deleted,
    generation,
    name_labels,
    number,
    optional_number,
    value_at,
)

REASONS = frozenset(
    {
        "ReplicaSetUpdated",
        "ReplicaSetCreateError",
        "NewReplicaSetCreated",
        "FoundNewReplicaSet",
        "NewReplicaSetAvailable",
        "ProgressDeadlineExceeded",
        "DeploymentPaused",
        "DeploymentResumed",
        "MinimumReplicasAvailable",
        "MinimumReplicasUnavailable",
        "",
    }
)
"""Reasons that appear in the label `reason`. Other reasons become "unknown"."""


def _conditions(obj: Obj) -> Iterable[Sample]:
    for found in value_at(obj, "status.conditions") or ():
        reason = found.get("reason") or ""
        labels = (("reason", reason if reason in REASONS else "unknown"), ("condition", found["type"]))
        yield from by_status(labels, found, "status")


def _amount(field: str, up: bool, obj: Obj) -> Iterable[Sample]:
    """The number of pods for a number or percentage. maxSurge is rounded up, maxUnavailable down."""
    value = value_at(obj, f"spec.strategy.rollingUpdate.{field}")
    if value is None:
        return ()
    return (((), scaled_value(value, value_at(obj, "spec.replicas") or 0, round_up=up)),)


P = "kube_deployment_"
METRICS = ResourceMetrics(
    "deployments.apps",
    name_labels("deployment"),
    (
        created("deployment"),
        deleted("deployment"),
        number(P + "status_replicas", "The number of replicas per deployment.", "status.replicas"),
        number(P + "status_replicas_ready", "The number of ready replicas per deployment.", "status.readyReplicas"),
        number(
            P + "status_replicas_available",
            "The number of available replicas per deployment.",
            "status.availableReplicas",
        ),
        number(
            P + "status_replicas_unavailable",
            "The number of unavailable replicas per deployment.",
            "status.unavailableReplicas",
        ),
        number(
            P + "status_replicas_updated", "The number of updated replicas per deployment.", "status.updatedReplicas"
        ),
        optional_number(
            P + "status_terminating_replicas",
            "The number of terminating replicas per deployment.",
            "status.terminatingReplicas",
        ),
        number(
            P + "status_observed_generation",
            "The generation observed by the deployment controller.",
            "status.observedGeneration",
        ),
        Family(P + "status_condition", "The current status conditions of a deployment.", _conditions),
        optional_number(P + "spec_replicas", "Number of desired pods for a deployment.", "spec.replicas"),
        number(P + "spec_paused", "Whether the deployment is paused.", "spec.paused"),
        Family(
            P + "spec_strategy_rollingupdate_max_unavailable",
            "Maximum number of unavailable replicas during a rolling update of a deployment.",
            partial(_amount, "maxUnavailable", False),
        ),
        Family(
            P + "spec_strategy_rollingupdate_max_surge",
            "Maximum number of replicas above the desired number during a rolling update of a deployment.",
            partial(_amount, "maxSurge", True),
        ),
        generation("deployment"),
    ),
)
