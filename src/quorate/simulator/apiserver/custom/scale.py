"""The scale subresource of custom objects: replicas at the paths that the CustomResourceDefinition gives.

(Kubernetes: apiextensions-apiserver's registry/customresource/etcd.go.)
"""

from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.errors import StatusError, bad_request
from quorate.simulator.apiserver.custom.object_validation import nested_field, nested_int
from quorate.simulator.apiserver.http import internal_error

UNSET = -(2**31)
"""Replicas of a Scale whose object has none; only used within a write of the scale."""
_SCALE_METADATA = ("name", "namespace", "uid", "resourceVersion", "creationTimestamp")


def new_scale(obj: Obj, replicas: int | None, current: int, selector: str | None) -> Obj:
    return {
        "kind": "Scale",
        "apiVersion": "autoscaling/v1",
        "metadata": {field: obj["metadata"][field] for field in _SCALE_METADATA if field in obj["metadata"]},
        "spec": {"replicas": replicas} if replicas else {},
        "status": {"replicas": current, "selector": selector} if selector else {"replicas": current},
    }


def _custom_scale(resource: APIResource, obj: Obj) -> Obj:
    """Return the Scale of an object, with replicas UNSET if it has none. Raises StatusError (500)."""
    paths: Obj = resource.custom.scale

    try:
        replicas = nested_int(obj, paths["specReplicasPath"])
        current = nested_int(obj, paths["statusReplicasPath"]) or 0
        path = paths.get("labelSelectorPath")
        selector: Any = nested_field(obj, path) if path else None
        if selector is not None and not isinstance(selector, str):
            raise ValueError(f"{path} accessor error: {selector} is of the wrong type, expected string")
    except ValueError as error:
        raise StatusError("", str(error), code=500) from None
    return new_scale(obj, UNSET if replicas is None else replicas, current, selector)


def _existing_custom_scale(resource: APIResource, obj: Obj) -> Obj:
    """Return the Scale for a GET. Raises StatusError (500) if the object has no replicas."""
    scale = _custom_scale(resource, obj)
    if scale["spec"].get("replicas") == UNSET:
        detail = f'the spec replicas field "{resource.custom.scale["specReplicasPath"]}" does not exist'
        raise internal_error(detail)
    return scale


def with_replicas(resource: APIResource, obj: Obj, replicas: int) -> Obj:
    """Return the object with this many replicas. Raises StatusError (400) if they are UNSET."""
    path = resource.custom.scale["specReplicasPath"]
    if replicas == UNSET:
        raise bad_request(f'the spec replicas field "{path}" cannot be empty')
    return _with(obj, path.removeprefix(".").split("."), replicas)


def _with(obj: Obj, path: list[str], value: int) -> Obj:
    if len(path) == 1:
        return {**obj, path[0]: value}
    inner = obj.get(path[0])
    return {**obj, path[0]: _with(inner if isinstance(inner, dict) else {}, path[1:], value)}
