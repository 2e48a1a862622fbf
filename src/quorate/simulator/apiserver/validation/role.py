"""Validation of Role (Kubernetes: pkg/apis/rbac/validation)."""

from quorate.simulator.apiserver.validation import rbac_rules
from quorate.simulator.apiserver.validation.errors import FieldError
from quorate.simulator.runtime.plan import Obj

RESOURCE = "roles.rbac.authorization.k8s.io"


def validate(obj: Obj) -> list[FieldError]:
    return rbac_rules.rules(obj.get("rules"), namespaced=True)
