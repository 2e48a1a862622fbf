"""Validation: one module per kind, found by its `RESOURCE`, and `meta` for the metadata of all kinds.

A module has `validate(obj)`. If an update has rules of its own, it also has `validate_update(new, old)`, which returns all
errors, and `validate_status_update(new, old)`. Modules without RESOURCE hold shared code.
"""

from collections.abc import Callable
from functools import lru_cache

from quorate.kube import Obj
from quorate.simulator.apiserver.rule_modules import RuleModules
from quorate.simulator.apiserver.validation import meta
from quorate.simulator.apiserver.validation.errors import FieldError

RULES = RuleModules(__name__)
"""Modules by resource, e.g. "statefulsets.apps"."""


@lru_cache(maxsize=1024)
def _rule(resource: str, name: str) -> Callable[..., list[FieldError]] | None:
    """Return a function of the resource's module; None if there is none."""
    return getattr(RULES.get(resource), name, None)


def validate(resource: str, obj: Obj) -> list[FieldError]:
    """Validate a new object."""
    rule = _rule(resource, "validate")
    if rule is None:
        return meta.validate(resource, obj["metadata"])
    if resource in meta.GENERIC_METADATA:
        return rule(obj) or meta.validate(resource, obj["metadata"])
    return meta.validate(resource, obj["metadata"]) + rule(obj)


def validate_update(resource: str, new: Obj, old: Obj) -> list[FieldError]:
    """Validate an update and the resulting object."""
    errors = meta.validate_update(resource, new["metadata"], old["metadata"])
    rule = _rule(resource, "validate_update")
    if rule is not None:
        return errors + rule(new, old)
    rule = _rule(resource, "validate")
    return errors if rule is None else errors + rule(new)


def validate_status_update(resource: str, new: Obj, old: Obj) -> list[FieldError]:
    """Validate a write to the status subresource."""
    errors = meta.validate_update(resource, new["metadata"], old["metadata"], True)
    rule = _rule(resource, "validate_status_update")
    return errors if rule is None else errors + rule(new, old)


def validate_as(served: str, resource: str, obj: Obj, old: Obj | None) -> list[FieldError]:
    """Return further errors for objects that two API groups serve (Events), written as resource `served`."""
    rule = _rule(resource, "validate_as")
    return [] if rule is None else rule(served, obj, old)


def validate_subresource_update(resource: str, subresource: str, new: Obj, old: Obj) -> list[FieldError]:
    """Validate an update through a subresource; "" is the object itself."""
    if subresource == "status":
        return validate_status_update(resource, new, old)
    rule = _rule(resource, f"validate_{subresource}_update") if subresource else None
    if rule is None:
        return validate_update(resource, new, old)
    return meta.validate_update(resource, new["metadata"], old["metadata"]) + rule(new, old)
