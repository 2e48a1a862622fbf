"""Validation of RoleBinding (Kubernetes: pkg/apis/rbac/validation)."""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation import rbac_rules
from quorate.simulator.apiserver.validation.errors import FieldError

RESOURCE = "rolebindings.rbac.authorization.k8s.io"
KINDS = ("Role", "ClusterRole")


def validate(obj: Obj) -> list[FieldError]:
    return rbac_rules.binding(obj, KINDS, namespaced=True)


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    return validate(new) + rbac_rules.binding_change(new, old)
