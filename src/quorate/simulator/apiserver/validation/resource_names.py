"""Validation of resource names in quotas and limits (Kubernetes: pkg/apis/core/validation and core/helper)."""

from functools import lru_cache

from quorate.kube.names import qualified_name_errors
from quorate.simulator.apiserver.validation.errors import FieldError, each_invalid, invalid
from quorate.simulator.apiserver.validation.quantities import INTEGER_RESOURCES, is_extended

CONTAINER = frozenset({"cpu", "memory", "ephemeral-storage"})
QUOTA = (
    INTEGER_RESOURCES
    | CONTAINER
    | frozenset(
        {
            "requests.cpu",
            "requests.memory",
            "requests.ephemeral-storage",
            "requests.storage",
            "limits.cpu",
            "limits.memory",
            "limits.ephemeral-storage",
        }
    )
)
STANDARD = QUOTA | {"storage"}
HUGE = ("hugepages-", "requests.hugepages-")


def is_quota_name(name: str) -> bool:
    return name in QUOTA or name.startswith(HUGE)


@lru_cache(maxsize=4096)
def resource_name(field: str, name: str) -> tuple[FieldError, ...]:
    """Validate a resource name. Without a domain it must be a standard resource."""
    errors = each_invalid(field, name, qualified_name_errors(name))
    if not errors and "/" not in name and name not in STANDARD and not name.startswith(HUGE):
        errors = [invalid(field, name, "must be a standard resource type or fully qualified")]
    return tuple(errors)


@lru_cache(maxsize=4096)
def quota_name(field: str, name: str) -> tuple[FieldError, ...]:
    errors = resource_name(field, name)
    if "/" not in name and not is_quota_name(name):
        return (*errors, invalid(field, name, "must be a standard resource for quota"))
    return errors


@lru_cache(maxsize=4096)
def container_resource_name(field: str, name: str) -> tuple[FieldError, ...]:
    errors = resource_name(field, name)
    if "/" not in name:
        if name not in CONTAINER and not name.startswith("hugepages-"):
            return (*errors, invalid(field, name, "must be a standard resource for containers"))
    elif "kubernetes.io/" not in name and not is_extended(name):
        return (*errors, invalid(field, name, "doesn't follow extended resource name standard"))
    return errors
