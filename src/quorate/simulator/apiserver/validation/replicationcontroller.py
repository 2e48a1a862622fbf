"""Validation of ReplicationController (core/validation, ValidateReplicationControllerSpec)."""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.errors import FieldError, invalid, not_negative, required
from quorate.simulator.apiserver.validation.pod_spec import pod_template
from quorate.simulator.apiserver.validation.selectors import internal_labels
from quorate.simulator.apiserver.validation.workloads import NO_MATCH, not_greater, not_negative_counts, restart_always

RESOURCE = "replicationcontrollers"
_STATUS = ("replicas", "fullyLabeledReplicas", "readyReplicas", "availableReplicas")


def validate(obj: Obj) -> list[FieldError]:
    spec = obj.get("spec") or {}
    errors = not_negative("spec.minReadySeconds", spec.get("minReadySeconds"))
    selector = spec.get("selector") or {}
    if not selector:
        errors.append(required("spec.selector"))
    errors += not_negative("spec.replicas", spec.get("replicas"))
    template = spec.get("template")
    if template is None:
        return [*errors, required("spec.template")]
    labels = (template.get("metadata") or {}).get("labels")
    if any((labels or {}).get(key) != value for key, value in selector.items()):
        errors.append(invalid("spec.template.metadata.labels", internal_labels(labels), NO_MATCH))
    return errors + pod_template("spec.template", template) + restart_always(spec, "ReplicationController")


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    return [] if new["spec"] is old["spec"] else validate(new)


def validate_status_update(new: Obj, old: Obj) -> list[FieldError]:
    status = new.get("status") or {}
    errors = not_negative_counts(status, *_STATUS, "observedGeneration")
    errors += not_greater(status, "replicas", "status.replicas", *_STATUS[1:])
    return errors + not_greater(status, "readyReplicas", "readyReplicas", "availableReplicas")
