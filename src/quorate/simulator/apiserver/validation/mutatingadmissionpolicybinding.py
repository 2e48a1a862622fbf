"""Validation of MutatingAdmissionPolicyBinding (Kubernetes: pkg/apis/admissionregistration/validation)."""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.admission_policies import binding
from quorate.simulator.apiserver.validation.errors import FieldError

RESOURCE = "mutatingadmissionpolicybindings.admissionregistration.k8s.io"


def validate(obj: Obj) -> list[FieldError]:
    return binding(obj.get("spec") or {})
