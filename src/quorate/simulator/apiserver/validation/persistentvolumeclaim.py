"""Validation of PersistentVolumeClaim.

(Kubernetes: pkg/apis/core/validation, ValidatePersistentVolumeClaim and ValidatePersistentVolumeClaimUpdate.) The
admission plugin PersistentVolumeClaimResize decides whether a claim may grow.
"""

from quorate.kube import Obj
from quorate.kube.claims import BETA_CLASS, annotation, requested_storage
from quorate.kube.quantity import compare
from quorate.simulator.apiserver.disabled_fields import copy_field
from quorate.simulator.apiserver.validation.claim_specs import claim_spec
from quorate.simulator.apiserver.validation.errors import FieldError, diff_text, forbidden, immutable
from quorate.simulator.apiserver.validation.quantities import resource_amount

RESOURCE = "persistentvolumeclaims"
_IMMUTABLE = (
    "spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims\n"
)


def validate(obj: Obj) -> list[FieldError]:
    return claim_spec(obj.get("spec") or {}, "spec")


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    spec, old_spec = new.get("spec") or {}, old.get("spec") or {}
    errors = claim_spec(spec, "spec")
    if annotation(new, BETA_CLASS) != annotation(old, BETA_CLASS):
        errors.append(immutable(f"metadata.annotations[{BETA_CLASS}]", annotation(new, BETA_CLASS)))
    if spec == old_spec:
        return errors
    compared = _without_allowed_changes(new, old)
    if compared != old_spec:
        errors.append(forbidden("spec", _IMMUTABLE + diff_text(old_spec, compared)))
    size, old_size = requested_storage(new), requested_storage(old)
    capacity = ((old.get("status") or {}).get("capacity") or {}).get("storage") or "0"
    if size != old_size and compare(size, old_size) < 0 and compare(size, capacity) <= 0:
        # A request that could not be fulfilled may be reduced, but must stay above the current capacity.
        errors.append(forbidden("spec.resources.requests.storage", "field can not be less than status.capacity"))
    return errors + _removed_attributes_class(spec, old)


def _removed_attributes_class(spec: Obj, old: Obj) -> list[FieldError]:
    """Return an error for a claim that no longer names the VolumeAttributesClass which its volume has."""
    field, name = "volumeAttributesClassName", spec.get("volumeAttributesClassName")
    if (
        (old.get("status") or {}).get("currentVolumeAttributesClassName") is None
        or name
        or name == old["spec"].get(field)
    ):
        return []
    removed = "nil" if name is None else "empty string"
    detail = f"update to {removed} is forbidden when status.currentVolumeAttributesClassName is not nil"
    return [forbidden(f"spec.{field}", detail)]


def _without_allowed_changes(new: Obj, old: Obj) -> Obj:
    """Return the new spec with all allowed changes undone."""
    spec, old_spec = {**new["spec"]}, old["spec"]
    if not old_spec.get("volumeName"):
        # The volume controller or scheduler sets the volume once.
        copy_field(spec, "volumeName", old_spec)
    if old_spec.get("storageClassName") is None and annotation(old, BETA_CLASS) is None:
        # A claim without a class may get the default class later.
        copy_field(spec, "storageClassName", old_spec)
    if (new.get("status") or {}).get("phase") == "Bound":
        resources = spec.get("resources") or {}
        if resources.get("requests") is not None:
            old_storage = ((old_spec.get("resources") or {}).get("requests") or {}).get("storage")
            requests = {**resources["requests"], "storage": old_storage}
            spec["resources"] = {**resources, "requests": requests}
        copy_field(spec, "volumeAttributesClassName", old_spec)
    return spec


def validate_status_update(new: Obj, old: Obj) -> list[FieldError]:
    errors: list[FieldError] = []
    for name, amount in ((new.get("status") or {}).get("capacity") or {}).items():
        errors += resource_amount(f"status.capacity[{name}]", name, amount)
    return errors
