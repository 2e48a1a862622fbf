"""Validation of resource requirements of containers and pods (core/validation, validateResourceRequirements)."""

from collections.abc import Callable, Collection, Sequence
from functools import lru_cache

from quorate.kube import Obj, quantity
from quorate.kube.names import dns1123_label_errors, qualified_name_errors
from quorate.simulator.apiserver.defaults.pod import aggregate_resources
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    duplicate,
    each_invalid,
    forbidden,
    invalid,
    not_found,
    not_supported,
    required,
)
from quorate.simulator.apiserver.validation.quantities import INTEGER_RESOURCES, is_extended, resource_amount

# Validation of resource names in quotas and limits (Kubernetes: pkg/apis/core/validation and core/helper).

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


HUGE_PAGES = "hugepages-"
POD_RESOURCES = ["cpu", HUGE_PAGES, "memory"]

NameRule = Callable[[str, str], Sequence[FieldError]]


def may_be_overcommitted(name: str) -> bool:
    return ("/" not in name or "kubernetes.io/" in name) and not name.startswith(HUGE_PAGES)


def pod_resource_name(field: str, name: str) -> Sequence[FieldError]:
    """Validate the name of a pod-level resource."""
    errors = resource_name(field, name)
    if errors or name in POD_RESOURCES or name.startswith(HUGE_PAGES):
        return errors
    return [not_supported(field, name, POD_RESOURCES)]


@lru_cache(maxsize=1024)
def _page_errors(name: str, amount: str) -> tuple[str, ...]:
    """Return an error if a quantity of huge pages is not a multiple of the page size."""
    try:
        size = quantity.milli(name.removeprefix(HUGE_PAGES))
    except ValueError:
        size = 0
    if size > 0 and size % 1000 == 0 and quantity.value(amount) % (size // 1000) == 0:
        return ()
    return (f"{amount} is not positive integer multiple of {name}",)


def requirements(
    field: str, resources: Obj | None, pod_claims: Collection[str], name_rule: NameRule = container_resource_name
) -> list[FieldError]:
    """Validate ResourceRequirements. `pod_claims`: the names of the pod's resourceClaims."""
    if not resources:
        return []
    errors: list[FieldError] = []
    limits, requests = resources.get("limits") or {}, resources.get("requests") or {}
    for name, value in limits.items():
        errors += name_rule(f"{field}.limits[{name}]", name)
        errors += resource_amount(f"{field}.limits[{name}]", name, value)
        if name.startswith(HUGE_PAGES):
            errors += each_invalid(f"{field}.limits[{name}]", value, _page_errors(name, value))
    for name, value in requests.items():
        errors += name_rule(f"{field}.requests[{name}]", name)
        errors += resource_amount(f"{field}.requests[{name}]", name, value)
        errors += _request_within_limit(field, name, value, limits.get(name))
        if name.startswith(HUGE_PAGES):
            errors += each_invalid(f"{field}.requests[{name}]", value, _page_errors(name, value))
    names = limits.keys() | requests.keys()
    if names and names.isdisjoint(("cpu", "memory")) and any(name.startswith(HUGE_PAGES) for name in names):
        errors.append(forbidden(field, "HugePages require cpu or memory"))
    if resources.get("claims"):
        errors += _claims(f"{field}.claims", resources["claims"], pod_claims)
    return errors


def _request_within_limit(field: str, name: str, value: str, limit: str | None) -> list[FieldError]:
    """Validate a request against its limit; both must be equal if the resource cannot be overcommitted."""
    if limit == value:
        return []
    exact = not may_be_overcommitted(name)
    if limit is None:
        return [required(f"{field}.limits", "Limit must be set for non overcommitable resources")] if exact else []
    order = quantity.compare(value, limit)
    if order != 0 and exact:
        return [invalid(f"{field}.requests", value, f"must be equal to {name} limit of {limit}")]
    if order > 0:
        return [invalid(f"{field}.requests", value, f"must be less than or equal to {name} limit of {limit}")]
    return []


def _claims(field: str, claims: Sequence[Obj], pod_claims: Collection[str]) -> list[FieldError]:
    errors: list[FieldError] = []
    seen: set[str] = set()
    for i, claim in enumerate(claims):
        at, name, request = f"{field}[{i}]", claim.get("name", ""), claim.get("request", "")
        if not name:
            errors.append(required(at))
            continue
        key = f"{name}/{request}" if request else name
        if name in seen:
            errors.append(duplicate(at, name))
        else:
            if request:
                errors += each_invalid(f"{at}.request", request, dns1123_label_errors(request))
            if key in seen:
                errors.append(duplicate(at, key))
            elif not request:
                errors += [duplicate(at, name) for other in seen if other.partition("/")[0] == name]
            seen.add(key)
        if name not in pod_claims:
            names = f": {', '.join(sorted(pod_claims))}" if pod_claims else " which is empty"
            errors.append(not_found(at, name, f"must be one of the names in pod.spec.resourceClaims{names}"))
    return errors


# Validation of pod-level resources (core/validation, validatePodResources).


def pod_resources(path: str, spec: Obj, claims: Collection[str]) -> list[FieldError]:
    field, resources = f"{path}.resources", spec["resources"]
    errors: list[FieldError] = []
    if resources.get("claims"):
        errors.append(forbidden(f"{field}.claims", "claims cannot be set for Resources at pod-level"))
    errors += requirements(field, resources, claims, pod_resource_name)
    requests, limits = resources.get("requests") or {}, resources.get("limits") or {}
    for name, container_total in aggregate_resources(spec, "requests").items():
        request = requests.get(name, "0")
        if quantity.compare(container_total, request) > 0:
            detail = f"must be greater than or equal to aggregate container requests of {container_total}"
            errors.append(invalid(f"{field}.requests[{name}]", request, detail))
    for i, container in enumerate(spec.get("containers") or ()):
        for name, limit in ((container.get("resources") or {}).get("limits") or {}).items():
            if name in limits and quantity.compare(limit, limits[name]) > 0:
                detail = f"must be less than or equal to pod limits of {limits[name]}"
                errors.append(invalid(f"{field}.containers[{i}][{name}].limits", limit, detail))
    return errors
