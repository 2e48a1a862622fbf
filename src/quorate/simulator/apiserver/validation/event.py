"""Validation of Event (core/validation, legacyValidateEvent)."""

from quorate.kube import Obj
from quorate.kube.names import qualified_name_errors
from quorate.simulator.apiserver.validation import event_v1
from quorate.simulator.apiserver.validation.errors import FieldError, each_invalid, invalid, required

RESOURCE = "events"
_MAX_LENGTH = 128
_MAX_NOTE_LENGTH = 1024


def validate(obj: Obj) -> list[FieldError]:
    namespace, involved_namespace = (
        obj["metadata"].get("namespace", ""),
        (obj.get("involvedObject") or {}).get("namespace", ""),
    )
    has_event_time = obj.get("eventTime") is not None
    if involved_namespace:
        mismatch = not has_event_time and involved_namespace != namespace
    else:
        mismatch = namespace not in (("default", "kube-system") if has_event_time else ("", "default"))
    errors: list[FieldError] = []
    if mismatch:
        errors.append(invalid("involvedObject.namespace", involved_namespace, "does not match event.namespace"))
    return errors + _event_time_rules(obj) if has_event_time else errors


def _event_time_rules(obj: Obj) -> list[FieldError]:
    """Validate an event with an eventTime."""
    errors: list[FieldError] = []
    controller = obj.get("reportingComponent", "")
    if not controller:
        errors.append(required("reportingController"))
    if qualified_name_errors(controller):
        errors += each_invalid("reportingController", controller, qualified_name_errors(controller))
    for field in ("reportingInstance", "action", "reason"):
        text = obj.get(field, "")
        if not text:
            errors.append(required(field))
        if len(text) > _MAX_LENGTH:
            errors.append(invalid(field, "", f"can have at most {_MAX_LENGTH} characters"))
    if len(obj.get("message", "")) > _MAX_NOTE_LENGTH:
        errors.append(invalid("message", "", f"can have at most {_MAX_NOTE_LENGTH} characters"))
    return errors


def validate_as(served: str, new: Obj, old: Obj | None) -> list[FieldError]:
    """Apply the stricter rules for writes through events.k8s.io."""
    if served != "events.events.k8s.io":
        return []
    return event_v1.create_errors(new) if old is None else event_v1.update_errors(new, old)
