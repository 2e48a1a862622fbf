"""Validation of MutatingWebhookConfiguration (Kubernetes: pkg/apis/admissionregistration/validation)."""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.errors import FieldError
from quorate.simulator.apiserver.validation.webhook_configurations import webhooks

RESOURCE = "mutatingwebhookconfigurations.admissionregistration.k8s.io"


def validate(obj: Obj) -> list[FieldError]:
    return webhooks(obj, None, mutating=True)


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    return webhooks(new, old, mutating=True)
