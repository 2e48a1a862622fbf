"""Validation of object metadata; only the rules for names differ by kind (apimachinery/pkg/api/validation/objectmeta).

Kubernetes validates the metadata of an update twice, for some kinds three times, and repeats each error in the causes of
its response. So does this module.
"""

import ipaddress
from collections.abc import Callable, Mapping, Sequence

from quorate.kube import Obj
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors, label_value_errors, qualified_name_errors
from quorate.simulator.apiserver.validation import errors as texts
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    each_invalid,
    forbidden,
    immutable,
    invalid,
    not_negative,
    required,
    too_long,
)

MAX_ANNOTATION_BYTES = 256 * 1024
STANDARD_FINALIZERS = frozenset({"kubernetes", "orphan", "foregroundDeletion"})

Rule = Callable[[str], Sequence[str]]
_SUBDOMAIN: tuple[Rule, Rule] = (dns1123_subdomain_errors, texts.subdomain_prefix_errors)
_LABEL: tuple[Rule, Rule] = (dns1123_label_errors, texts.label_prefix_errors)
_SEGMENT: tuple[Rule, Rule] = (texts.path_segment_errors, texts.segment_prefix_errors)


def _cron_job_name_errors(name: str) -> Sequence[str]:
    """Validate the name of a CronJob. Its Jobs' names have eleven more characters and must fit into a label."""
    return (*dns1123_subdomain_errors(name), *(() if len(name) <= 52 else (texts.at_most(52),)))


def _address_errors(name: str) -> Sequence[str]:
    """Validate the name of an IPAddress, which is the address itself."""
    try:
        plain = str(ipaddress.ip_address(name))
    except ValueError:
        return ("must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)",)
    return () if plain == name else (f'must be in canonical form ("{plain}")',)


NAMES: dict[str, tuple[Rule, Rule]] = {
    "statefulsets.apps": _LABEL,
    "namespaces": _LABEL,
    "services": _LABEL,
    "cronjobs.batch": (_cron_job_name_errors, texts.subdomain_prefix_errors),
    "certificatesigningrequests.certificates.k8s.io": _SEGMENT,
    "apiservices.apiregistration.k8s.io": _SEGMENT,
    "ipaddresses.networking.k8s.io": (_address_errors, _address_errors),
    "poddisruptionbudgets.policy": _SEGMENT,
    "events": _SEGMENT,
    "roles.rbac.authorization.k8s.io": _SEGMENT,
    "rolebindings.rbac.authorization.k8s.io": _SEGMENT,
    "clusterroles.rbac.authorization.k8s.io": _SEGMENT,
    "clusterrolebindings.rbac.authorization.k8s.io": _SEGMENT,
}
"""(rule for name, rule for generateName) by resource. The default is a DNS subdomain."""

GENERIC_METADATA = frozenset({"poddisruptionbudgets.policy", "events"})
"""Resources with only the generic metadata rules, which apply once the resource's own rules pass."""

FULL_UPDATE_VALIDATION = frozenset(
    {
        "pods",
        "configmaps",
        "secrets",
        "serviceaccounts",
        "services",
        "endpoints",
        "nodes",
        "namespaces",
        "persistentvolumes",
        "persistentvolumeclaims",
        "resourcequotas",
        "limitranges",
        "controllerrevisions.apps",
        "jobs.batch",
        "endpointslices.discovery.k8s.io",
    }
)
"""Resources whose updates are also validated like a new object."""


def labels(field: str, labels: Mapping[str, str] | None) -> list[FieldError]:
    errors: list[FieldError] = []
    if labels:
        for key, value in labels.items():
            if qualified_name_errors(key) or label_value_errors(value):
                errors += each_invalid(field, key, qualified_name_errors(key))
                errors += each_invalid(field, value, label_value_errors(value))
    return errors


def label_name(field: str, name: str) -> list[FieldError]:
    return each_invalid(field, name, qualified_name_errors(name))


def annotations(field: str, annotations: Mapping[str, str] | None) -> list[FieldError]:
    """Validate annotations. Their keys are qualified names in any case."""
    if not annotations:
        return []
    errors: list[FieldError] = []
    size = 0
    for key, value in annotations.items():
        if qualified_name_errors(key):
            errors += each_invalid(field, key, qualified_name_errors(key.lower()))
        size += len(key) + len(value)
    if size > MAX_ANNOTATION_BYTES // 4:  # only then can multi-byte characters exceed the limit
        size = sum(len(key.encode()) + len(value.encode()) for key, value in annotations.items())
    if size > MAX_ANNOTATION_BYTES:
        errors.append(too_long(field, MAX_ANNOTATION_BYTES))
    return errors


_REFERENCE = ("apiVersion", "kind", "name", "uid", "controller", "blockOwnerDeletion")


def _internal_reference(reference: Obj) -> Obj:
    """Return an owner reference as Kubernetes prints it: the two flags only if set."""
    out: Obj = {field: reference.get(field, "") for field in _REFERENCE[:4]}
    return out | {field: reference[field] for field in _REFERENCE[4:] if reference.get(field) is not None}


def owner_references(field: str, references: Sequence[Obj] | None) -> list[FieldError]:
    if not references:
        return []
    errors: list[FieldError] = []
    controller = ""
    for reference in references:
        api_version = reference.get("apiVersion", "")
        group, _, version = api_version.rpartition("/")
        if not version or "/" in group:
            errors.append(invalid(f"{field}.apiVersion", api_version, "version must not be empty"))
        for name in ("kind", "name", "uid"):
            if not reference.get(name):
                errors.append(invalid(f"{field}.{name}", reference.get(name, ""), "must not be empty"))
        if api_version == "v1" and reference.get("kind") == "Event":
            errors.append(
                invalid(field, _internal_reference(reference), "/v1, Kind=Event is disallowed from being an owner")
            )
        if reference.get("controller"):
            owner = f"{reference.get('kind', '')}/{reference.get('name', '')}"
            if controller:
                detail = "Only one reference can have Controller set to true. "
                detail += f'Found "true" in references for {controller} and {owner}'
                errors.append(invalid(field, [_internal_reference(r) for r in references], detail))
            else:
                controller = owner
    return errors


def finalizers(names: Sequence[str] | None) -> list[FieldError]:
    if not names:
        return []
    field = "metadata.finalizers"
    errors: list[FieldError] = []
    for name in names:
        errors += each_invalid(field, name, qualified_name_errors(name))
    if "orphan" in names and "foregroundDeletion" in names:
        errors.append(invalid(field, names, "finalizer orphan and foregroundDeletion cannot be both set"))
    return errors


def finalizer_name(field: str, name: str) -> list[FieldError]:
    if "/" in name or name in STANDARD_FINALIZERS:
        return []
    return [invalid(field, name, "name is neither a standard finalizer name nor is it fully qualified")]


def _finalizer_names(names: Sequence[str] | None) -> list[FieldError]:
    errors: list[FieldError] = []
    for i, name in enumerate(names or ()):
        if "/" not in name:
            errors += finalizer_name(f"metadata.finalizers[{i}]", name)
    return errors


def validate(resource: str, meta: Obj) -> list[FieldError]:
    """Validate the metadata of a new object, after name generation."""
    name_rule, prefix_rule = NAMES.get(resource, _SUBDOMAIN)
    errors: list[FieldError] = []
    prefix = meta.get("generateName")
    if prefix and prefix_rule(prefix):
        errors += each_invalid("metadata.generateName", prefix, prefix_rule(prefix))
    name = meta.get("name")
    if not name:
        errors.append(required("metadata.name", "name or generateName is required"))
    else:
        messages = name_rule(name)
        if messages:
            errors += each_invalid("metadata.name", name, messages)
    errors += _fields(meta)
    if "finalizers" in meta and resource not in GENERIC_METADATA:
        errors += _finalizer_names(meta.get("finalizers"))
    return errors


def _fields(meta: Obj) -> list[FieldError]:
    """Validate what is the same for all kinds, after the name."""
    errors = not_negative("metadata.generation", meta["generation"]) if "generation" in meta else []
    if "labels" in meta:
        errors += labels("metadata.labels", meta["labels"])
    if "annotations" in meta:
        errors += annotations("metadata.annotations", meta["annotations"])
    if "ownerReferences" in meta:
        errors += owner_references("metadata.ownerReferences", meta["ownerReferences"])
    if "finalizers" in meta:
        errors += finalizers(meta["finalizers"])
    return errors


_IMMUTABLE = ("name", "namespace", "uid", "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds")
_UNSET = {"name": "", "namespace": "", "uid": ""}


def validate_update(resource: str, new: Obj, old: Obj, status: bool = False) -> list[FieldError]:
    """Validate an update. `new` and `old` are the metadata; fields that the client omitted are already copied from `old`.

    `status`: the write is to the status subresource, which is not also validated like a new object.
    """
    if new is old:
        return []
    errors = _changes(new, old)
    changed = errors or new.get("finalizers") != old.get("finalizers")
    if not changed:
        return errors
    # Kubernetes checks these fields for all kinds first, then again in the rules of most.
    errors = [*_fields(new), *errors]
    if resource in GENERIC_METADATA:
        return errors
    errors += [*_changes(new, old), *_finalizer_names(new.get("finalizers"))]
    if resource in FULL_UPDATE_VALIDATION and not status:
        errors += validate(resource, new)
    return errors


def _changes(new: Obj, old: Obj) -> list[FieldError]:
    errors = [] if new == old else _forbidden_changes(new, old)
    if new.get("labels") is not old.get("labels"):
        errors += labels("metadata.labels", new.get("labels"))
    if new.get("annotations") is not old.get("annotations"):
        errors += annotations("metadata.annotations", new.get("annotations"))
    if new.get("ownerReferences") is not old.get("ownerReferences"):
        errors += owner_references("metadata.ownerReferences", new.get("ownerReferences"))
    return errors


def _forbidden_changes(new: Obj, old: Obj) -> list[FieldError]:
    errors: list[FieldError] = []
    if old.get("deletionTimestamp"):
        added = sorted(set(new.get("finalizers") or ()) - set(old.get("finalizers") or ()))
        if added:
            shown = ", ".join(f'"{name}"' for name in added)
            detail = "no new finalizers can be added if the object is being deleted, found new finalizers "
            errors.append(forbidden("metadata.finalizers", f"{detail}[]string{{{shown}}}"))
    if (new.get("generation") or 0) < (old.get("generation") or 0):
        errors.append(invalid("metadata.generation", new.get("generation") or 0, "must not be decremented"))
    for field in _IMMUTABLE:
        if new.get(field) != old.get(field):
            errors.append(immutable(f"metadata.{field}", new.get(field, _UNSET.get(field))))
    return errors
