"""Validation of ControllerRevision (apps/validation): `data` never changes, `revision` may."""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.errors import FieldError, immutable, not_negative, required

RESOURCE = "controllerrevisions.apps"


def validate(obj: Obj) -> list[FieldError]:
    errors = [] if obj.get("data") is not None else [required("data", "data is mandatory")]
    return errors + not_negative("revision", obj.get("revision"))


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    errors = validate(new)
    if new.get("data") != old.get("data"):
        errors.append(immutable("data", new.get("data")))
    return errors
