"""Validation of pod-level resources (core/validation, validatePodResources)."""

from collections.abc import Collection

from quorate.kube import Obj, quantity
from quorate.simulator.apiserver.defaults.pod_resources import aggregate_resources
from quorate.simulator.apiserver.validation.errors import FieldError, forbidden, invalid
from quorate.simulator.apiserver.validation.resources import pod_resource_name, requirements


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
