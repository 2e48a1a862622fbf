"""What webhooks and policies receive (admission.k8s.io/v1), and how their responses are applied."""

import base64
from dataclasses import dataclass
from typing import Any

import orjson

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, RESTMapper
from quorate.kube.decode import DecodeError
from quorate.kube.errors import StatusError
from quorate.kube.objects import metadata_of
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.simulated_webhooks import denied
from quorate.simulator.apiserver.admission.webhook_client import WebhookCall, WebhookCallError
from quorate.simulator.apiserver.conversion import is_converted, to_served
from quorate.simulator.apiserver.decoding import convert_to_stored
from quorate.simulator.apiserver.http import internal_error
from quorate.simulator.apiserver.prepare import PREPARE, has_generated_name
from quorate.simulator.apiserver.strategies.registry import strategy_of

# Builds the AdmissionRequest (admission.k8s.io/v1) that webhooks and policies receive.

API_VERSION = "admission.k8s.io/v1"


def to_version(resource: APIResource, obj: Obj | None) -> Obj | None:
    """Convert a stored object to the matched version."""
    if obj is None:
        return None
    if is_converted(resource):
        return to_served(resource, obj)
    if obj.get("apiVersion") != resource.api_version or obj.get("kind") != resource.kind:
        return {**obj, "apiVersion": resource.api_version, "kind": resource.kind}
    return obj


def object_to_mutate(attributes: AdmissionAttributes, matched: APIResource) -> Obj:
    """Return the object without what Kubernetes sets after mutation: generated name, uid, generation, creation time."""
    obj = to_version(matched, attributes.obj)
    assert obj is not None
    if attributes.operation != "CREATE":
        return obj
    hidden = ("uid", "generation", "name") if _name_is_generated(attributes) else ("uid", "generation")
    meta = {field: value for field, value in obj["metadata"].items() if field not in hidden}
    return {**obj, "metadata": {**meta, "creationTimestamp": None}}


def _name_is_generated(attributes: AdmissionAttributes) -> bool:
    return attributes.operation == "CREATE" and has_generated_name(attributes.obj or {}, attributes.name)


def review_request(attributes: AdmissionAttributes, matched: APIResource, mutating: bool = False) -> Obj:
    """Return the AdmissionRequest without its uid. `matched` is the kind that a rule matched.

    Mutating webhooks see a new object without generated name, uid, creation time and generation.
    """
    own = attributes.request_kind or attributes.resource
    without_name = mutating and _name_is_generated(attributes)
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
        "object": object_to_mutate(attributes, matched)
        if mutating and attributes.obj is not None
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
    out: dict[str, Any] = {"kind": f"{attributes.operation.title()}Options", "apiVersion": "meta.k8s.io/v1"}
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


# Verification of webhook responses (Kubernetes: apiserver/pkg/admission/plugin/webhook/request, .../errors).

REVIEW = f"{API_VERSION}, Kind=AdmissionReview"


class WebhookFailedError(Exception):
    """A webhook could not be called or returned an invalid response. Its failurePolicy decides."""


@dataclass(frozen=True, slots=True)
class WebhookResponse:
    """A verified response.

    denial   the error for the client; None if the webhook allows the request
    patch    JSON patch operations
    """

    denial: StatusError | None
    patch: list[Any]
    warnings: tuple[str, ...]


def verify_response(call: WebhookCall, answer: Obj | WebhookCallError, mutating: bool) -> WebhookResponse:
    """Verify what a webhook returned. Raises WebhookFailedError."""
    if isinstance(answer, WebhookCallError):
        raise WebhookFailedError(f'failed calling webhook "{call.webhook}": failed to call webhook: {answer}')
    try:
        response, patch = _check_response(call, answer, mutating)
    except ValueError as error:
        message = f"received invalid webhook response: {error}"
        raise WebhookFailedError(f'failed calling webhook "{call.webhook}": {message}') from None
    warnings = tuple(str(w) for w in response.get("warnings") or ())
    denial = None if response.get("allowed") is True else denial_error(call.webhook, response.get("status"))
    return WebhookResponse(denial, patch, warnings)


def _check_response(call: WebhookCall, review: Obj, mutating: bool) -> tuple[Obj, list[Any]]:
    response = review.get("response")
    if not isinstance(response, dict):
        raise ValueError("webhook response was absent")
    group, _, version = str(review.get("apiVersion") or "").rpartition("/")
    kind = f"{group}/{version}, Kind={review.get('kind') or ''}"
    if kind != REVIEW:
        raise ValueError(f"expected webhook response of {REVIEW}, got {kind}")
    expected, actual = call.review["request"]["uid"], response.get("uid") or ""
    if actual != expected:
        raise ValueError(f'expected response.uid="{expected}", got "{actual}"')
    patch, type = response.get("patch") or [], response.get("patchType")
    if not mutating:
        if patch:
            raise ValueError("validating webhook may not return response.patch")
        if type is not None:
            raise ValueError("validating webhook may not return response.patchType")
        return response, []
    if isinstance(patch, list):
        return response, patch
    if type is None:
        raise ValueError("webhook returned response.patch but not response.patchType")
    if type != "JSONPatch":
        raise ValueError(f'webhook returned invalid response.patchType of "{type}"')
    return response, _operations(patch)


def _operations(patch: Any) -> list[Any]:
    try:
        found = orjson.loads(base64.b64decode(patch, validate=True))
    except (TypeError, ValueError):
        found = None
    if not isinstance(found, list):
        raise internal_error("error decoding patch: Invalid JSON Patch")
    return found


def denial_error(webhook: str, status: Any) -> StatusError:
    """Return the Status of a denial, with the webhook's name in the message. Its code is at least 400 (ToStatusErr)."""
    status_object: Obj = status if isinstance(status, dict) else {}
    code = status_object.get("code") or 0
    message = denied(webhook, status_object.get("message") or status_object.get("reason") or "")
    details = status_object.get("details")
    return StatusError(status_object.get("reason") or "", message, details, code if code >= 400 else 400)


# Takes an object that a webhook or policy has changed back into the write path: decode it, restore system fields, default it.

SERVER_METADATA = ("uid", "creationTimestamp", "generation", "managedFields", "namespace", "resourceVersion")
"""Metadata that the server has set before admission. Webhooks cannot change it."""


def with_mutated_object(
    attributes: AdmissionAttributes, matched: APIResource, obj: Obj, mapper: RESTMapper
) -> AdmissionAttributes:
    """Return the request with the changed object, which is of the kind `matched`. Raises StatusError (500) if it is invalid."""
    assert attributes.obj is not None
    try:
        new = strategy_of(matched).decode(matched, obj).obj
    except DecodeError as error:
        raise internal_error(str(error)) from None
    new = convert_to_stored(mapper, matched, new)
    resource, submitted = attributes.resource, attributes.obj
    if new.get("apiVersion") != resource.api_version:
        new = {**new, "apiVersion": resource.api_version}
    meta, server_meta = dict(metadata_of(new)), submitted["metadata"]
    for field in SERVER_METADATA:
        if field in server_meta:
            meta[field] = server_meta[field]
        else:
            meta.pop(field, None)
    meta["name"] = server_meta["name"]
    new = {**new, "metadata": meta}
    for step in PREPARE:
        new = step(attributes, new)
    return attributes.with_obj(new)
