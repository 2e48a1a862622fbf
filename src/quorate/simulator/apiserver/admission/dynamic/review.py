"""Builds the AdmissionRequest (admission.k8s.io/v1) that webhooks and policies receive."""

import base64
import binascii
from dataclasses import dataclass
from typing import Any

import orjson

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.errors import StatusError
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.simulated_webhooks import denied
from quorate.simulator.apiserver.admission.webhook_client import WebhookCall, WebhookCallError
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


def review_request(attributes: AdmissionAttributes, matched: APIResource, mutating: bool = False) -> Obj:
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


def internal_error(text: str) -> StatusError:
    """Return the 500 that apimachinery makes of any error (NewInternalError)."""
    return StatusError("InternalError", f"Internal error occurred: {text}", {"causes": [{"message": text}]})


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
    except (binascii.Error, TypeError, ValueError):
        raise internal_error("error decoding patch: Invalid JSON Patch") from None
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
