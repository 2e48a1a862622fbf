"""Validation of PodTemplate (Kubernetes: pkg/apis/core/validation)."""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.errors import FieldError
from quorate.simulator.apiserver.validation.pod_spec import pod_template

RESOURCE = "podtemplates"


def validate(obj: Obj) -> list[FieldError]:
    return pod_template("template", obj.get("template") or {})
