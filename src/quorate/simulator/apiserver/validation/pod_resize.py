"""Writes to a Pod's resize subresource: cpu and memory in place (core/validation, ValidatePodResize)."""

from quorate.kube import Obj
from quorate.kube.pod import qos_class
from quorate.simulator.apiserver.validation.errors import FieldError, forbidden, invalid
from quorate.simulator.apiserver.validation.pod_annotations import MIRROR
from quorate.simulator.apiserver.validation.pod_update import semantic_equal

_RESIZABLE = ("cpu", "memory")


def resize_changes(new: Obj, old: Obj) -> list[FieldError]:
    if MIRROR in (old["metadata"].get("annotations") or {}):
        return [forbidden("", "static pods cannot be resized")]
    if (old["spec"].get("os") or {}).get("name") == "windows":
        return [forbidden("", "windows pods cannot be resized")]
    errors: list[FieldError] = []
    if qos_class(new["spec"]) != qos_class(old["spec"]):
        qos = (old.get("status") or {}).get("qosClass", "")
        errors.append(invalid("spec", qos, "Pod QOS Class may not change as a result of resizing"))
    for field in ("initContainers", "containers"):
        containers, old_containers = new["spec"].get(field) or (), old["spec"].get(field) or ()
        if len(containers) != len(old_containers):
            return [*errors, forbidden("spec", "only cpu and memory resources are mutable")]
        for i, (container, old_container) in enumerate(zip(containers, old_containers, strict=True)):
            errors += _container(f"spec.{field}[{i}].resources", field, container, old_container)
    return errors


def _container(field: str, kind: str, new: Obj, old: Obj) -> list[FieldError]:
    sidecar = kind == "initContainers"
    if sidecar and old.get("restartPolicy") != "Always":
        detail = "resources for non-sidecar init containers are immutable"
        return [] if semantic_equal(new, old) else [forbidden("spec", detail)]
    errors: list[FieldError] = []
    resources, old_resources = new.get("resources") or {}, old.get("resources") or {}
    for part in ("requests", "limits"):
        amounts, old_amounts = resources.get(part) or {}, old_resources.get(part) or {}
        removed = [name for name in _RESIZABLE if name in old_amounts and name not in amounts]
        if removed:
            errors.append(forbidden(f"{field}.{part}", f"resource {part} cannot be removed"))
    allowed = {**new, "resources": _without(resources), "resizePolicy": old.get("resizePolicy")}
    if not semantic_equal(allowed, {**old, "resources": _without(old_resources)}):
        which = " for sidecar containers" if sidecar else ""
        errors.append(forbidden("spec", f"only cpu and memory resources{which} are mutable"))
    return errors


def _without(resources: Obj) -> Obj:
    return {
        part: {name: amount for name, amount in amounts.items() if name not in _RESIZABLE} or None
        if isinstance(amounts, dict)
        else amounts
        for part, amounts in resources.items()
    }
