"""Validation of object metadata and label selectors (apimachinery/pkg/api/validation, pkg/apis/meta/v1/validation).

Only the rules for names differ by kind. Kubernetes validates the metadata of an update twice, for some kinds three times,
and repeats each error in the causes of its response. So does this module.
"""

import ipaddress
from collections.abc import Sequence

from quorate.kube import Obj
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors, label_value_errors, qualified_name_errors
from quorate.simulator.apiserver.validation.errors import FieldError
from quorate.simulator.apiserver.validation.fields import OWN, Fields, TextRule
from quorate.simulator.apiserver.validation.formats import (
    Errors,
    at_most,
    in_any_case,
    label_prefix_errors,
    path_segment_errors,
    segment_prefix_errors,
    subdomain_prefix_errors,
)

MAX_ANNOTATION_BYTES = 256 * 1024
STANDARD_FINALIZERS = frozenset({"kubernetes", "orphan", "foregroundDeletion"})

_SUBDOMAIN = (dns1123_subdomain_errors, subdomain_prefix_errors)
_LABEL = (dns1123_label_errors, label_prefix_errors)
_SEGMENT = (path_segment_errors, segment_prefix_errors)


def _cron_job_name_errors(name: str) -> Sequence[str]:
    """Validate the name of a CronJob. Its Jobs' names have eleven more characters and must fit into a label."""
    return (*dns1123_subdomain_errors(name), *(() if len(name) <= 52 else (at_most(52),)))


def _address_errors(name: str) -> Sequence[str]:
    """Validate the name of an IPAddress, which is the address itself."""
    try:
        plain = str(ipaddress.ip_address(name))
    except ValueError:
        return ("must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)",)
    return () if plain == name else (f'must be in canonical form ("{plain}")',)


NAMES: dict[str, tuple[TextRule, TextRule]] = {
    "statefulsets.apps": _LABEL,
    "namespaces": _LABEL,
    "services": _LABEL,
    "cronjobs.batch": (_cron_job_name_errors, subdomain_prefix_errors),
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
_REFERENCE = ("apiVersion", "kind", "name", "uid", "controller", "blockOwnerDeletion")
_IMMUTABLE = ("name", "namespace", "uid", "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds")
_UNSET = {"name": "", "namespace": "", "uid": ""}


def validate(resource: str, metadata: Obj) -> list[FieldError]:
    """Validate the metadata of a new object, after name generation."""
    meta = Fields(metadata, "metadata")
    names(meta, *NAMES.get(resource, _SUBDOMAIN))
    _shared_fields(meta)
    if "finalizers" in meta and resource not in GENERIC_METADATA:
        meta.check_each("finalizers", finalizer_name_errors)
    return meta.errors


def validate_update(resource: str, new: Obj, old: Obj, status: bool = False) -> list[FieldError]:
    """Validate an update. `new` and `old` are the metadata; fields that the client omitted are already copied from `old`.

    `status`: the write is to the status subresource, which is not also validated like a new object.
    """
    if new is old:
        return []
    meta = Fields(new, "metadata")
    _changes(meta, old)
    if not meta.errors and new.get("finalizers") == old.get("finalizers"):
        return []
    # Kubernetes checks these fields for all kinds first, then again in the rules of most.
    changes, meta.errors = meta.errors, []
    _shared_fields(meta)
    meta.errors += changes
    if resource not in GENERIC_METADATA:
        meta.errors += changes
        meta.check_each("finalizers", finalizer_name_errors)
    if resource in FULL_UPDATE_VALIDATION and not status:
        meta.errors += validate(resource, new)
    return meta.errors


def names(meta: Fields, name_rule: TextRule, prefix_rule: TextRule) -> None:
    meta.check_unless_empty("generateName", prefix_rule)
    meta.check_required("name", name_rule, "name or generateName is required")


def generic_fields(meta: Fields) -> None:
    """Validate what follows the name, in custom objects as well."""
    meta.not_negative("generation")
    if "labels" in meta:
        labels(meta)
    if "annotations" in meta:
        annotations(meta)
    if "ownerReferences" in meta:
        _owner_references(meta)
    for name in meta.get("finalizers") or ():
        meta.check("finalizers", qualified_name_errors, name)


def _shared_fields(meta: Fields) -> None:
    """Validate what is the same for all built-in kinds."""
    generic_fields(meta)
    finalizers = meta.get("finalizers") or ()
    if "orphan" in finalizers and "foregroundDeletion" in finalizers:
        meta.invalid("finalizers", "finalizer orphan and foregroundDeletion cannot be both set")


def labels(owner: Fields, name: str = "labels") -> None:
    for key, value in (owner.get(name) or {}).items():
        if qualified_name_errors(key) or label_value_errors(value):
            owner.check(name, qualified_name_errors, key)
            owner.check(name, label_value_errors, value)


def annotations(meta: Fields) -> None:
    """Validate annotations. Their keys are qualified names in any case."""
    values, size = meta.get("annotations") or {}, 0
    for key, value in values.items():
        if qualified_name_errors(key):
            meta.check("annotations", in_any_case(qualified_name_errors), key)
        size += len(key) + len(value)
    if size > MAX_ANNOTATION_BYTES // 4:  # only then can multi-byte characters exceed the limit
        size = sum(len(key.encode()) + len(value.encode()) for key, value in values.items())
    if size > MAX_ANNOTATION_BYTES:
        meta.too_long("annotations", MAX_ANNOTATION_BYTES)


def _internal_reference(reference: Obj) -> Obj:
    """Return an owner reference as Kubernetes prints it: the two flags only if set."""
    out: Obj = {field: reference.get(field, "") for field in _REFERENCE[:4]}
    return out | {field: reference[field] for field in _REFERENCE[4:] if reference.get(field) is not None}


def _owner_references(meta: Fields) -> None:
    at, controller = "ownerReferences", ""
    for reference in meta.get(at) or ():
        api_version = reference.get("apiVersion", "")
        group, _, version = api_version.rpartition("/")
        if not version or "/" in group:
            meta.invalid(f"{at}.apiVersion", "version must not be empty", api_version)
        for name in ("kind", "name", "uid"):
            if not reference.get(name):
                meta.invalid(f"{at}.{name}", "must not be empty", reference.get(name, ""))
        if api_version == "v1" and reference.get("kind") == "Event":
            meta.invalid(at, "/v1, Kind=Event is disallowed from being an owner", _internal_reference(reference))
        if reference.get("controller"):
            owner = f"{reference.get('kind', '')}/{reference.get('name', '')}"
            if controller:
                detail = "Only one reference can have Controller set to true. "
                detail += f'Found "true" in references for {controller} and {owner}'
                meta.invalid(at, detail, [_internal_reference(r) for r in meta[at]])
            else:
                controller = owner


def finalizer_name_errors(name: str) -> Errors:
    if "/" in name or name in STANDARD_FINALIZERS:
        return ()
    return ("name is neither a standard finalizer name nor is it fully qualified",)


def _changes(new: Fields, old: Obj) -> None:
    if new != old:
        _forbidden_changes(new, old)
    if new.get("labels") is not old.get("labels"):
        labels(new)
    if new.get("annotations") is not old.get("annotations"):
        annotations(new)
    if new.get("ownerReferences") is not old.get("ownerReferences"):
        _owner_references(new)


def _forbidden_changes(new: Fields, old: Obj) -> None:
    if old.get("deletionTimestamp"):
        added = sorted(set(new.get("finalizers") or ()) - set(old.get("finalizers") or ()))
        if added:
            shown = ", ".join(f'"{name}"' for name in added)
            detail = "no new finalizers can be added if the object is being deleted, found new finalizers "
            new.forbidden("finalizers", f"{detail}[]string{{{shown}}}")
    if (new.get("generation") or 0) < (old.get("generation") or 0):
        new.invalid("generation", "must not be decremented", new.number("generation"))
    for name in _IMMUTABLE:
        if new.get(name) != old.get(name):
            new.immutable(name, new.get(name, _UNSET.get(name)))


# Label selectors (ValidateLabelSelector).


def label_selector(owner: Fields, name: str = "selector", value: Obj | None = OWN) -> bool:
    """Validate a metav1.LabelSelector; an absent one passes. Kubernetes matches labels only against one that passes."""
    selector, count = owner.child(name, value), len(owner.errors)
    labels(selector, "matchLabels")
    for expression in selector.each("matchExpressions"):
        requirement(expression)
        expression.check_each("values", label_value_errors)
    return len(owner.errors) == count


def requirement(expression: Fields, of_nodes: bool = False) -> None:
    """Validate the operator, its number of values, and the key. `of_nodes`: Gt and Lt are allowed."""
    operator, count = expression.text("operator"), len(expression.get("values") or ())
    if operator in ("In", "NotIn"):
        expression.require("values", detail="must be specified when `operator` is 'In' or 'NotIn'")
    elif operator in ("Exists", "DoesNotExist"):
        if count:
            expression.forbidden("values", "may not be specified when `operator` is 'Exists' or 'DoesNotExist'")
    elif not of_nodes or operator not in ("Gt", "Lt"):
        expression.invalid("operator", "not a valid selector operator")
    elif count != 1:
        expression.required("values", "must be specified single value when `operator` is 'Lt' or 'Gt'")
    expression.check("key", qualified_name_errors)


def internal_selector(selector: Obj | None) -> Obj | None:
    """Return the selector as Kubernetes prints it in an error."""
    if selector is None:
        return None
    out: Obj = {}
    if selector.get("matchLabels"):
        out["matchLabels"] = dict(sorted(selector["matchLabels"].items()))
    if selector.get("matchExpressions"):
        out["matchExpressions"] = [_internal_expression(e) for e in selector["matchExpressions"]]
    return out


def _internal_expression(expression: Obj) -> Obj:
    out = {"key": expression.get("key", ""), "operator": expression.get("operator", "")}
    return {**out, "values": expression["values"]} if expression.get("values") else out


def internal_labels(labels: Obj | None) -> Obj | None:
    return dict(sorted(labels.items())) if labels else None
