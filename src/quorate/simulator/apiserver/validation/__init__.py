"""Validation of built-in kinds: `meta` for the metadata of all, and a table `RULES` in the modules of each API group.

A rule is a function of `Fields`, on which it records errors. A module is imported at its first use, which keeps the start fast.
"""

from functools import lru_cache
from importlib import import_module

from quorate.kube import Obj
from quorate.kube.api_resources import by_resource
from quorate.simulator.apiserver.validation import meta
from quorate.simulator.apiserver.validation.errors import FieldError
from quorate.simulator.apiserver.validation.fields import Rules, errors_of

MODULES = {
    "": (".core", ".pod", ".services", ".storage", ".quotas", ".apps"),
    "admissionregistration.k8s.io": (".admission",),
    "apiextensions.k8s.io": ("..custom.crd_validation",),
    "apiregistration.k8s.io": (".cluster",),
    "apps": (".apps",),
    "autoscaling": (".autoscaling",),
    "batch": (".batch",),
    "certificates.k8s.io": (".certificates",),
    "coordination.k8s.io": (".cluster",),
    "discovery.k8s.io": (".services",),
    "flowcontrol.apiserver.k8s.io": (".flowcontrol",),
    "networking.k8s.io": (".networking",),
    "node.k8s.io": (".cluster",),
    "policy": (".apps",),
    "rbac.authorization.k8s.io": (".rbac",),
    "resource.k8s.io": (".devices",),
    "scheduling.k8s.io": (".cluster",),
    "storage.k8s.io": (".storage",),
}
"""The modules with the rules of each API group."""


@lru_cache(maxsize=1024)
def rules_of(resource: str) -> Rules:
    """Return the rules of a resource, e.g. "statefulsets.apps"; empty ones if it has none or is a custom resource."""
    kind = by_resource(resource)
    for module in MODULES.get(kind.group, ()) if kind else ():
        rules: Rules | None = import_module(module, __name__).RULES.get(resource)
        if rules is not None:
            return rules
    return Rules()


def validate(resource: str, obj: Obj) -> list[FieldError]:
    """Validate a new object."""
    errors = rules_of(resource).validate(obj)
    if errors and resource in meta.GENERIC_METADATA:
        return errors
    return meta.validate(resource, obj["metadata"]) + errors


def validate_update(resource: str, new: Obj, old: Obj, subresource: str = "") -> list[FieldError]:
    """Validate an update and the resulting object. `subresource`: "" for the object itself."""
    errors = meta.validate_update(resource, new["metadata"], old["metadata"], subresource == "status")
    return errors + rules_of(resource).validate_update(new, old, subresource)


def validate_as(served: str, resource: str, obj: Obj, old: Obj | None) -> list[FieldError]:
    """Return further errors for objects that two API groups serve (Events), written as resource `served`."""
    rule = rules_of(resource).served_as.get(served)
    return [] if rule is None else errors_of(rule, obj, "", old)
