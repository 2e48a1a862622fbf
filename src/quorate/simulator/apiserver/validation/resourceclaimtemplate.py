"""Validation of ResourceClaimTemplate, whose spec is immutable (Kubernetes: pkg/apis/resource/validation)."""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.device_requests import claim_spec
from quorate.simulator.apiserver.validation.errors import FieldError, immutable

RESOURCE = "resourceclaimtemplates.resource.k8s.io"


def validate(obj: Obj) -> list[FieldError]:
    return claim_spec((obj.get("spec") or {}).get("spec") or {}, "spec.spec")


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    spec = new.get("spec") or {}
    return [] if spec == (old.get("spec") or {}) else [immutable("spec", spec)]
