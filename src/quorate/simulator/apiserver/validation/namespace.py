"""Validation of Namespace (core/validation, ValidateNamespace)."""

from quorate.kube import Obj
from quorate.kube.names import qualified_name_errors
from quorate.simulator.apiserver.validation import meta
from quorate.simulator.apiserver.validation.errors import FieldError, each_invalid, invalid

RESOURCE = "namespaces"


def validate(obj: Obj) -> list[FieldError]:
    errors: list[FieldError] = []
    field = "spec.finalizers"
    for name in (obj.get("spec") or {}).get("finalizers") or ():
        messages = qualified_name_errors(name)
        errors += each_invalid(field, name, messages) if messages else meta.finalizer_name(field, name)
    return errors


def validate_status_update(new: Obj, old: Obj) -> list[FieldError]:
    phase = (new.get("status") or {}).get("phase", "")
    if new["metadata"].get("deletionTimestamp"):
        if phase != "Terminating":
            detail = "may only be 'Terminating' if `deletionTimestamp` is not empty"
            return [invalid("status.Phase", phase, detail)]
    elif phase != "Active":
        return [invalid("status.Phase", phase, "may only be 'Active' if `deletionTimestamp` is empty")]
    return []
