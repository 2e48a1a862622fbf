"""Stricter validation of events written through events.k8s.io/v1 (core/validation, ValidateEventCreate).

Fields have their core/v1 names, as events are stored.
"""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.errors import FieldError, immutable, invalid, required

_UNSET = ("firstTimestamp", "lastTimestamp", "count", "source")
_IMMUTABLE = (
    ("involvedObject", "involvedObject"),
    ("reason", "reason"),
    ("message", "message"),
    ("source", "source"),
    ("firstTimestamp", "firstTimestamp"),
    ("lastTimestamp", "lastTimestamp"),
    ("count", "count"),
    ("reason", "reason"),
    ("type", "type"),
    ("eventTime", "eventTime"),
    ("action", "action"),
    ("related", "related"),
    ("reportingComponent", "reportingController"),
    ("reportingInstance", "reportingInstance"),
)
"""(stored field, name in errors) of immutable fields. Kubernetes checks the reason twice."""


def create_errors(obj: Obj) -> list[FieldError]:
    errors = _series(obj)
    if not obj.get("eventTime"):
        errors.append(required("eventTime"))
    kind = obj.get("type", "")
    if kind not in ("Normal", "Warning"):
        errors.append(invalid("type", "", f"has invalid value: {kind}"))
    return errors + [invalid(field, "", "needs to be unset") for field in _UNSET if obj.get(field)]


def _series(obj: Obj) -> list[FieldError]:
    series = obj.get("series")
    errors: list[FieldError] = []
    if series is not None:
        if series.get("count", 0) < 2:
            errors.append(invalid("series.count", "", "should be at least 2"))
        if not series.get("lastObservedTime"):
            errors.append(required("series.lastObservedTime"))
    return errors


def update_errors(new: Obj, old: Obj) -> list[FieldError]:
    errors = _series(new) if new.get("series") != old.get("series") else []
    return errors + [
        immutable(name, new.get(field))
        for field, name in _IMMUTABLE
        if (new.get(field) or None) != (old.get(field) or None)
    ]
