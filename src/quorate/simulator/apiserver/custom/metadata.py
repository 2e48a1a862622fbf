"""Validation of the metadata of custom objects and of resources embedded in them."""

from collections.abc import Callable, Sequence

from quorate.kube import Obj
from quorate.kube.names import dns1123_subdomain_errors, qualified_name_errors
from quorate.simulator.apiserver.validation import meta as rules
from quorate.simulator.apiserver.validation import texts
from quorate.simulator.apiserver.validation.errors import FieldError, each_invalid, invalid, not_negative, required

GENERIC_RESOURCE = "events"
"""A built-in resource whose metadata has only the generic rules for updates, as custom resources have."""


def validate(
    meta: Obj, path: str = "metadata", name_errors: Callable[[str], Sequence[str]] = dns1123_subdomain_errors
) -> list[FieldError]:
    errors: list[FieldError] = []
    prefix, name = meta.get("generateName"), meta.get("name")
    if prefix:
        errors += each_invalid(f"{path}.generateName", prefix, texts.subdomain_prefix_errors(prefix))
    if not name:
        errors.append(required(f"{path}.name", "name or generateName is required"))
    else:
        errors += each_invalid(f"{path}.name", name, name_errors(name))
    errors += not_negative(f"{path}.generation", meta.get("generation"))
    errors += rules.labels(f"{path}.labels", meta.get("labels"))
    errors += rules.annotations(f"{path}.annotations", meta.get("annotations"))
    errors += rules.owner_references(f"{path}.ownerReferences", meta.get("ownerReferences"))
    for finalizer in meta.get("finalizers") or ():
        errors += each_invalid(f"{path}.finalizers", finalizer, qualified_name_errors(finalizer))
    return errors


def validate_embedded(meta: Obj, path: str) -> list[FieldError]:
    """Validate the metadata of an embedded resource: its name may be any path segment."""
    return validate(meta, path, texts.path_segment_errors)


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    """Validate an update, which must give a resourceVersion. Generic errors are repeated, as Kubernetes does."""
    if not new.get("resourceVersion"):
        return [invalid("metadata.resourceVersion", 0, "must be specified for an update")]
    errors = rules.validate_update(GENERIC_RESOURCE, new, old)
    return [*errors, *errors]


def warnings(new: Obj, old: Obj | None) -> list[str]:
    """Return a warning for each new finalizer without a path, which other writers might use too."""
    old_finalizers = set((old or {}).get("finalizers") or ())
    added = sorted(set(new.get("finalizers") or ()) - old_finalizers)
    return [
        f'metadata.finalizers: "{name}": prefer a domain-qualified finalizer name including a path (/) to avoid '
        "accidental conflicts with other finalizer writers"
        for name in added
        if "/" not in name and name not in rules.STANDARD_FINALIZERS
    ]
