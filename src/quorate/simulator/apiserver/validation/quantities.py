"""Validation of quantities (Kubernetes: pkg/apis/core/validation, Validate*QuantityValue)."""

from functools import lru_cache

from quorate.kube.names import qualified_name_errors
from quorate.kube.quantity import canonical, compare, milli
from quorate.simulator.apiserver.validation.errors import FieldError, invalid

INTEGER_RESOURCES = frozenset(
    {
        "pods",
        "resourcequotas",
        "services",
        "replicationcontrollers",
        "secrets",
        "configmaps",
        "persistentvolumeclaims",
        "services.nodeports",
        "services.loadbalancers",
    }
)
"""Resources whose quantities are integers."""


@lru_cache(maxsize=4096)
def is_extended(name: str) -> bool:
    """Whether the resource is an extended one, like nvidia.com/gpu."""
    if "/" not in name or "kubernetes.io/" in name or name.startswith("requests."):
        return False
    return not qualified_name_errors(f"requests.{name}")


def positive(field: str, amount: str) -> list[FieldError]:
    if compare(amount, "0") > 0:
        return []
    return [invalid(field, canonical(amount), "must be greater than zero")]


def quantity_not_negative(field: str, amount: str) -> list[FieldError]:
    if compare(amount, "0") >= 0:
        return []
    return [invalid(field, canonical(amount), "must be greater than or equal to 0")]


@lru_cache(maxsize=1024)
def _is_whole(amount: str) -> bool:
    """Whether a quantity is valid for every resource."""
    return compare(amount, "0") >= 0 and not milli(amount) % 1000


def resource_amount(field: str, name: str, amount: str) -> list[FieldError]:
    """Validate that a quantity is not negative, and an integer where the resource requires it."""
    if _is_whole(amount):
        return []
    errors = quantity_not_negative(field, amount)
    if (name in INTEGER_RESOURCES or is_extended(name)) and milli(amount) % 1000:
        errors.append(invalid(field, canonical(amount), "must be an integer"))
    return errors
