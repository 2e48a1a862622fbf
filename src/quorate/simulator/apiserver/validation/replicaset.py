"""Validation of ReplicaSet (apps/validation, ValidateReplicaSetSpec)."""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.errors import FieldError, not_negative
from quorate.simulator.apiserver.validation.workloads import (
    has_plausible_counts,
    not_greater,
    not_negative_counts,
    running_template,
    selector,
    unchanged_selector,
)

RESOURCE = "replicasets.apps"
_STATUS = ("replicas", "fullyLabeledReplicas", "readyReplicas", "availableReplicas")


def validate(obj: Obj) -> list[FieldError]:
    spec = obj.get("spec") or {}
    errors = not_negative("spec.replicas", spec.get("replicas"))
    errors += not_negative("spec.minReadySeconds", spec.get("minReadySeconds"))
    errors += selector(spec, "deployment")
    return errors + running_template(spec, "ReplicaSet", "invalid label selector")


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    if new["spec"] is old["spec"]:
        return []
    return validate(new) + unchanged_selector(new["spec"], old["spec"])


def validate_status_update(new: Obj, old: Obj) -> list[FieldError]:
    status = new.get("status") or {}
    if has_plausible_counts(status):
        return []
    errors = not_negative_counts(status, *_STATUS, "observedGeneration")
    errors += not_greater(status, "replicas", "status.replicas", *_STATUS[1:])
    return errors + not_greater(status, "readyReplicas", "readyReplicas", "availableReplicas")
