"""Validation of DeviceClass (Kubernetes: pkg/apis/resource/validation)."""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.device_requests import configurations, selectors
from quorate.simulator.apiserver.validation.errors import FieldError

RESOURCE = "deviceclasses.resource.k8s.io"


def validate(obj: Obj) -> list[FieldError]:
    spec = obj.get("spec") or {}
    return selectors(spec.get("selectors"), "spec.selectors") + configurations(spec.get("config"), "spec.config")
