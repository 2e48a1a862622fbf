"""Builds the AdmissionRequest (admission.k8s.io/v1) that webhooks and policies receive."""

from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.conversion import is_converted, to_served
from quorate.simulator.apiserver.prepare import has_generated_name

API_VERSION = "admission.k8s.io/v1"
OPTIONS = {"CREATE": "CreateOptions", "UPDATE": "UpdateOptions", "DELETE": "DeleteOptions"}


def uid(attributes: AdmissionAttributes) -> str:
    """Return a uid from a random stream of its own, so that webhook calls do not change other random values."""
    return attributes.rng.uid("admission")


def to_version(resource: APIResource, obj: Obj | None, without_name: bool = False) -> Obj | None:
    """Convert a stored object to the matched version. `without_name`: leave out the name that the server generated."""
    if obj is None:
        return None
    if is_converted(resource):
        obj = to_served(resource, obj)
    elif obj.get("apiVersion") != resource.api_version or obj.get("kind") != resource.kind:
        obj = {**obj, "apiVersion": resource.api_version, "kind": resource.kind}
    if without_name:
        obj = {**obj, "metadata": {k: v for k, v in obj["metadata"].items() if k != "name"}}
    return obj


def without_system_fields(attributes: AdmissionAttributes, obj: Obj | None) -> Obj | None:
    """Return a new object without the uid, generation and creation time, which Kubernetes sets after mutation."""
    if attributes.operation != "CREATE" or obj is None:
        return obj
    meta = {k: v for k, v in obj["metadata"].items() if k not in ("uid", "generation")}
    meta["creationTimestamp"] = None
    return {**obj, "metadata": meta}


def name_is_generated(attributes: AdmissionAttributes) -> bool:
    """Whether this is a new object whose name was made from generateName."""
    return attributes.operation == "CREATE" and has_generated_name(attributes.obj or {}, attributes.name)


def request(attributes: AdmissionAttributes, matched: APIResource, mutating: bool = False) -> Obj:
    """Return the AdmissionRequest without its uid. `matched` is the kind that a rule matched.

    Mutating webhooks see a new object without generated name, uid, creation time and generation.
    """
    own = attributes.request_kind or attributes.resource
    without_name = mutating and name_is_generated(attributes)
    out: Obj = {"kind": _kind(attributes.object_kind or matched), "resource": _resource(matched)}
    if attributes.subresource:
        out["subResource"] = attributes.subresource
    out |= {"requestKind": _kind(attributes.object_kind or own), "requestResource": _resource(own)}
    if attributes.subresource:
        out["requestSubResource"] = attributes.subresource
    if not without_name and attributes.name:
        out["name"] = attributes.name
    namespace = attributes.namespace or (attributes.name if attributes.resource.group_resource == "namespaces" else "")
    if namespace:
        out["namespace"] = namespace
    return out | {
        "operation": attributes.operation,
        "userInfo": attributes.user.user_info(),
        "object": without_system_fields(attributes, to_version(matched, attributes.obj, without_name))
        if mutating
        else to_version(attributes.object_kind or matched, attributes.obj),
        "oldObject": to_version(matched, attributes.old),
        "dryRun": attributes.dry_run,
        "options": _options(attributes),
    }


def _kind(resource: APIResource) -> Obj:
    return {"group": resource.group, "version": resource.version, "kind": resource.kind}


def _resource(resource: APIResource) -> Obj:
    return {"group": resource.group, "version": resource.version, "resource": resource.plural}


def _options(attributes: AdmissionAttributes) -> Obj:
    out: dict[str, Any] = {"kind": OPTIONS[attributes.operation], "apiVersion": "meta.k8s.io/v1"}
    options = attributes.options
    if options is None:
        return out
    if options.dry_run:
        out["dryRun"] = ["All"]
    if attributes.operation != "DELETE":
        if options.field_manager != "unknown":
            out["fieldManager"] = options.field_manager
        if not options.internal:
            out["fieldValidation"] = options.field_validation
        return out
    if options.grace_seconds is not None:
        out["gracePeriodSeconds"] = options.grace_seconds
    preconditions = {k: v for k, v in (("uid", options.uid), ("resourceVersion", options.resource_version)) if v}
    if preconditions:
        out["preconditions"] = preconditions
    if options.propagation:
        out["propagationPolicy"] = options.propagation
    return out
