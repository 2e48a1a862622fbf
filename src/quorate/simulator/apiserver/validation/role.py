"""Validation of Role (Kubernetes: pkg/apis/rbac/validation)."""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation import rbac_rules
from quorate.simulator.apiserver.validation.errors import FieldError

RESOURCE = "roles.rbac.authorization.k8s.io"


def validate(obj: Obj) -> list[FieldError]:
    return rbac_rules.rules(obj.get("rules"), namespaced=True)
