"""Decodes parsed bodies to objects of a kind.

(Kubernetes: apiserver/pkg/endpoints/handlers, transformDecodeError and addStrictDecodingWarnings.)
"""

from typing import Any

import orjson

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, RESTMapper
from quorate.kube.decode import DecodeError, cannot_handle, decode_type
from quorate.kube.errors import StatusError, bad_request
from quorate.kube.patch.json_patch import go_value, json_kind
from quorate.kube.schema import type_named
from quorate.simulator.apiserver.conversion import is_converted, stored_kind, to_stored
from quorate.simulator.apiserver.custom.strategy import check_kind
from quorate.simulator.apiserver.negotiate import Body, unrecognized
from quorate.simulator.apiserver.request import FieldValidation
from quorate.simulator.apiserver.strategies.registry import strategy_of
from quorate.simulator.apiserver.validation.errors import invalid, status_error

# Which kinds Kubernetes can decode: those that it serves, and old versions that it still knows.
#
# (Kubernetes: the AddKnownTypes of k8s.io/api 0.36. Each API server has a scheme of its own, named in its errors.)

_NOT_SERVED = {
    "admissionregistration.k8s.io/v1alpha1": "ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding MutatingAdmissionPolicy "
    "MutatingAdmissionPolicyBinding",
    "admissionregistration.k8s.io/v1beta1": "ValidatingWebhookConfiguration MutatingWebhookConfiguration ValidatingAdmissionPolicy "
    "ValidatingAdmissionPolicyBinding MutatingAdmissionPolicy MutatingAdmissionPolicyBinding",
    "apiextensions.k8s.io/v1beta1": "CustomResourceDefinition",
    "apps/v1beta1": "Deployment Scale StatefulSet ControllerRevision",
    "apps/v1beta2": "Deployment Scale StatefulSet DaemonSet ReplicaSet ControllerRevision",
    "authentication.k8s.io/v1beta1": "SelfSubjectReview TokenReview",
    "authorization.k8s.io/v1beta1": "SelfSubjectRulesReview SelfSubjectAccessReview SubjectAccessReview LocalSubjectAccessReview",
    "autoscaling/v1": "Scale",
    "batch/v1beta1": "CronJob",
    "certificates.k8s.io/v1beta1": "CertificateSigningRequest",
    "coordination.k8s.io/v1beta1": "Lease",
    "discovery.k8s.io/v1beta1": "EndpointSlice",
    "events.k8s.io/v1beta1": "Event",
    "extensions/v1beta1": "Deployment Scale DaemonSet Ingress ReplicaSet NetworkPolicy",
    "flowcontrol.apiserver.k8s.io/v1beta1": "FlowSchema PriorityLevelConfiguration",
    "flowcontrol.apiserver.k8s.io/v1beta2": "FlowSchema PriorityLevelConfiguration",
    "flowcontrol.apiserver.k8s.io/v1beta3": "FlowSchema PriorityLevelConfiguration",
    "networking.k8s.io/v1beta1": "Ingress IngressClass IPAddress ServiceCIDR",
    "node.k8s.io/v1alpha1": "RuntimeClass",
    "node.k8s.io/v1beta1": "RuntimeClass",
    "policy/v1": "Eviction",
    "policy/v1beta1": "PodDisruptionBudget Eviction",
    "rbac.authorization.k8s.io/v1alpha1": "Role RoleBinding ClusterRole ClusterRoleBinding",
    "rbac.authorization.k8s.io/v1beta1": "Role RoleBinding ClusterRole ClusterRoleBinding",
    "resource.k8s.io/v1beta1": "DeviceClass ResourceClaim ResourceClaimTemplate ResourceSlice",
    "resource.k8s.io/v1beta2": "DeviceClass ResourceClaim ResourceClaimTemplate ResourceSlice",
    "scheduling.k8s.io/v1beta1": "PriorityClass",
    "storage.k8s.io/v1alpha1": "VolumeAttachment CSIStorageCapacity VolumeAttributesClass",
    "storage.k8s.io/v1beta1": "StorageClass VolumeAttachment CSIDriver CSINode CSIStorageCapacity VolumeAttributesClass",
}
_SCHEME = "pkg/api/legacyscheme/scheme.go:30"
_OWN_SCHEMES = {"apiextensions.k8s.io": "pkg/apiserver/apiserver.go:55"}
"""Groups with an API server of their own, which knows no other kinds."""


def scheme_of(group: str) -> str:
    """Return the name of the scheme that decodes bodies for this group."""
    return _OWN_SCHEMES.get(group, _SCHEME)


def is_registered(mapper: RESTMapper, group: str, api_version: str, kind: str) -> bool:
    """Whether the API server of `group` can decode this kind, or a list of it."""
    kind = kind.removesuffix("List") or kind
    given_group = api_version.rpartition("/")[0]
    if given_group != group and (given_group in _OWN_SCHEMES or group in _OWN_SCHEMES):
        return False
    served = mapper.by_kind(api_version, kind)
    return (served is not None and served.custom is None) or kind in _NOT_SERVED.get(api_version, "").split()


# Decoding.

NO_KIND = APIResource("", "", "", "", "", False, "")
"""Errors of patches name no kind."""
_TYPE_META = 'struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }'


def no_type_meta(tree: Any) -> str:
    """Return Go's error for a body that is not an object, in which it looks for the kind."""
    kind = json_kind(tree) if tree is not None else "null"
    return (
        f"couldn't get version/kind; json parse error: json: cannot unmarshal {kind} into Go value of type {_TYPE_META}"
    )


def decode_body(
    mapper: RESTMapper, resource: APIResource, body: Body, validation: FieldValidation, old: Obj | None = None
) -> tuple[Obj, tuple[str, ...]]:
    """Return (object, warnings). Raises StatusError (400).

    Unknown and duplicate fields are dropped. `validation` decides whether they cause warnings or an error. `old`: the
    committed object that an update replaces.
    """
    tree = body.tree
    if tree.__class__ is not dict:
        raise unrecognized(resource.kind, no_type_meta(tree), body.raw)
    if tree.get("kind") != resource.kind or tree.get("apiVersion") != resource.api_version:
        if resource.custom is not None:
            check_kind(resource, tree)
        else:
            _check_kind(mapper, resource, tree, body.raw)
    try:
        decoded = strategy_of(resource).decode(resource, tree, old)
    except DecodeError as error:
        raise bad_request(str(error)) from None
    if validation == "Ignore" or not (decoded.unknown or body.duplicates):
        return decoded.obj, ()
    if validation == "Strict":
        warnings = ", ".join((*body.duplicates, *decoded.unknown))

        raise bad_request(f"{cannot_handle(resource)}strict decoding error: {warnings}")
    return decoded.obj, (*duplicate_warnings(body.duplicates), *decoded.unknown)


def duplicate_warnings(duplicates: tuple[str, ...]) -> tuple[str, ...]:
    """Return one warning for each duplicate key. YAML messages have several in one text."""
    out: list[str] = []
    for text in duplicates:
        lines = text.removeprefix("yaml: unmarshal errors:\n").split("\n")
        out += [line.strip() for line in lines]
    return tuple(out)


def _check_kind(mapper: RESTMapper, resource: APIResource, tree: Obj, raw: bytes) -> None:
    """Raise StatusError (400) if the body has another kind or apiVersion. Both can be missing."""
    given_version, given_kind = tree.get("apiVersion") or "", tree.get("kind") or ""
    for field, value in (("kind", given_kind), ("apiVersion", given_version)):
        if not isinstance(value, str):
            message = f"json: cannot unmarshal {json_kind(value)} into Go struct field .{field} of type string"
            raise unrecognized(resource.kind, f"couldn't get version/kind; json parse error: {message}", raw)
    if given_version.count("/") > 1:
        raise unrecognized(resource.kind, f"unexpected GroupVersion string: {given_version}", raw)
    given_version, given_kind = given_version or resource.api_version, given_kind or resource.kind
    if (given_version, given_kind) == (resource.api_version, resource.kind):
        return
    prefix = f'{given_kind} in version "{given_version.rpartition("/")[2]}" cannot be handled as a {resource.kind}'
    if given_kind == resource.kind and is_registered(mapper, resource.group, given_version, given_kind):
        raise bad_request(
            f"the API version in the data ({given_version}) does not match the expected API version ({resource.api_version})"
        )
    raise bad_request(f"{prefix}: {_conversion_error(mapper, resource, given_version, given_kind)}")


def _conversion_error(mapper: RESTMapper, resource: APIResource, given_version: str, given_kind: str) -> str:
    """Return Go's error for a body of another kind."""
    if not is_registered(mapper, resource.group, given_version, given_kind):
        scheme = scheme_of(resource.group)
        return f'no kind "{given_kind}" is registered for version "{given_version}" in scheme "{scheme}"'
    version = given_version.rpartition("/")[2]
    return f"converting ({version}.{given_kind}) to ({go_name(resource)}): unknown conversion"


def go_name(resource: APIResource) -> str:
    package = "core" if resource.group in ("", "events.k8s.io") else resource.group.partition(".")[0]
    return f"{package}.{resource.kind}"


def decode_patched(
    mapper: RESTMapper,
    resource: APIResource,
    old: Obj,
    changed: Any,
    patch: Body,
    type: str,
    validation: FieldValidation,
) -> tuple[Obj, tuple[str, ...]]:
    """Decode what a patch has made of `old`; return (object, warnings). Raises StatusError (422) about the field `patch`."""
    warnings: tuple[str, ...] = ()
    if type != "strategic" and resource.custom is None and changed.__class__ is dict:
        # A strategic merge patch always has the requested type. Others are decoded by the kind in the patched object.
        given = changed.get("apiVersion") or resource.api_version, changed.get("kind") or resource.kind
        other = given != (resource.api_version, resource.kind) and all(isinstance(text, str) for text in given)
        if other and (given[1] != resource.kind or not is_registered(mapper, resource.group, *given)):
            raise _bad_patch(type, patch, changed, _conversion_error(mapper, resource, *given))
    try:
        decoded = strategy_of(resource).decode(resource, changed, old)
        obj, unknown = decoded.obj, decoded.unknown
    except DecodeError as error:
        message = error.restoring if type == "strategic" else str(error).removeprefix(cannot_handle(resource))
        raise _bad_patch(type, patch, changed, message) from None
    if validation != "Ignore" and (unknown or patch.duplicates):
        if validation == "Strict":
            raise _bad_patch(type, patch, changed, f"strict decoding error: {', '.join((*patch.duplicates, *unknown))}")
        warnings = (*patch.duplicates, *unknown)
    return obj, warnings


def _bad_patch(type: str, patch: Body, changed: Any, message: str) -> StatusError:
    """Return the 422. It quotes a strategic merge patch as Go prints it, and for others the patched object."""
    value = go_value(patch.tree) if type == "strategic" else orjson.dumps(changed).decode()
    return status_error(NO_KIND, "", [invalid("patch", value, message)])


def convert_to_stored(mapper: RESTMapper, resource: APIResource, obj: Obj) -> Obj:
    """Convert a decoded object to its stored kind. Raises StatusError (400) if the result is invalid."""
    if not is_converted(resource):
        return obj
    try:
        stored = stored_kind(mapper, resource)
        return strategy_of(stored).decode(stored, to_stored(resource, obj)).obj
    except DecodeError as error:
        raise bad_request(str(error)) from None


def decode_options(tree: Any, type_name: str) -> Obj:
    """Decode options, such as DeleteOptions. Raises StatusError (400) for a wrong type."""
    try:
        return decode_type(type_named(type_name), tree).obj
    except DecodeError as error:
        raise bad_request(str(error)) from None
