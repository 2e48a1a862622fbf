"""Verification of webhook responses (Kubernetes: apiserver/pkg/admission/plugin/webhook/request, .../errors)."""

import base64
import binascii
from dataclasses import dataclass
from typing import Any

import orjson

from quorate.kube import Obj
from quorate.kube.errors import StatusError
from quorate.simulator.apiserver.admission.dynamic.review import API_VERSION
from quorate.simulator.apiserver.admission.simulated_webhooks import denied
from quorate.simulator.apiserver.admission.webhook_client import WebhookCall, WebhookCallError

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
