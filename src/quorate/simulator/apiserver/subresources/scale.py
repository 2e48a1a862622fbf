"""The scale subresource: the replicas of any workload as an autoscaling/v1 Scale."""

from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.errors import StatusError, bad_request, conflict, not_found
from quorate.kube.objects import metadata_of, spec_of, status_of, uid_of
from quorate.kube.patch.fieldset import Path
from quorate.kube.patch.managed import to_scale, to_workload, with_managed_fields
from quorate.kube.selectors import of_labels, text
from quorate.simulator.apiserver.custom.object_validation import nested_field, nested_int
from quorate.simulator.apiserver.http import internal_error
from quorate.simulator.apiserver.prepare import check_name, check_namespace, uid_conflict
from quorate.simulator.apiserver.request import Options, WriteResult
from quorate.simulator.apiserver.server import ApiServer, merge_configuration
from quorate.simulator.apiserver.strategies.registry import strategy_of
from quorate.simulator.apiserver.validation.errors import invalid, status_error

# The scale subresource of custom objects: replicas at the paths that the CustomResourceDefinition gives.
#
# (Kubernetes: apiextensions-apiserver's registry/customresource/etcd.go.)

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


# Any workload.

_NAMED = dict.fromkeys(("deployments.apps", "replicasets.apps", "replicationcontrollers"), "/scale")
"""Kinds whose 404 names the subresource when a Scale is read. For StatefulSets it names the object, as it does for writes."""
SCALE = APIResource("autoscaling", "v1", "Scale", "scales", "scale", True, "io.k8s.api.autoscaling.v1.Scale")


def scale_of(resource: APIResource, obj: Obj) -> Obj:
    """Return the Scale of a workload."""
    if resource.custom is not None:
        return _custom_scale(resource, obj)
    selector = obj["spec"].get("selector")
    selector_text = (
        of_labels(selector).text() if resource.group_resource == "replicationcontrollers" else text(selector)
    )
    return new_scale(obj, obj["spec"].get("replicas"), status_of(obj).get("replicas", 0), selector_text)


def get_scale(server: ApiServer, resource: APIResource, namespace: str, name: str, *, to_change: bool = False) -> Obj:
    """Return the Scale. Raises StatusError: 404, 500.

    `to_change`: for a patch, which is allowed even if a custom object has no replicas yet.
    """
    obj = _workload(server, resource, namespace, name, "" if to_change else _NAMED.get(resource.group_resource, ""))
    return scale_of(resource, obj) if resource.custom is None or to_change else _existing_custom_scale(resource, obj)


def put_scale(
    server: ApiServer,
    resource: APIResource,
    namespace: str,
    name: str,
    scale: Obj,
    options: Options,
    *,
    patched: bool = False,
) -> WriteResult:
    """Set spec.replicas. `scale` is decoded, `patched` says whether a patch has made it. Raises StatusError: 400, 404, 409, 422."""
    check_namespace(resource, namespace, scale)
    check_name(name, scale)
    obj = _workload(server, resource, namespace, name)
    uid = metadata_of(scale).get("uid")
    if uid and uid != uid_of(obj) and not patched:
        raise uid_conflict(resource, namespace, name, uid, uid_of(obj))
    return _write(server, resource, namespace, name, scale, obj, options)


def apply_scale(
    server: ApiServer, resource: APIResource, namespace: str, name: str, config: object, options: Options
) -> WriteResult:
    """Server-side apply of a Scale. Its replicas belong to the manager that owns those of the workload.

    Raises StatusError: 400, 404, 422, 409 if another manager owns the replicas and `force` is not set.
    """
    obj = _workload(server, resource, namespace, name)
    if not isinstance(config, dict):
        raise bad_request("error decoding YAML: json: cannot unmarshal into Go value of type map[string]interface {}")
    path = _replicas_path(resource)
    entries = obj["metadata"].get("managedFields") or []
    current = with_managed_fields(scale_of(resource, obj), to_scale(entries, path, SCALE.api_version))
    merged = merge_configuration(SCALE, current, config, options, server.loop.now(), "scale")
    check_namespace(resource, namespace, merged)
    check_name(name, merged)
    scale_entries = merged["metadata"].get("managedFields") or []
    owned = with_managed_fields(obj, to_workload(entries, scale_entries, path, resource.api_version))
    return _write(server, resource, namespace, name, merged, obj, options, owned)


def _write(
    server: ApiServer,
    resource: APIResource,
    namespace: str,
    name: str,
    scale: Obj,
    obj: Obj,
    options: Options,
    owned: Obj | None = None,
) -> WriteResult:
    """Write the replicas of a Scale to its workload `obj`. `owned` is the workload with the managedFields that an apply has set."""
    replicas = spec_of(scale).get("replicas", 0)
    meta, uid = metadata_of(scale), uid_of(obj)
    if resource.custom is None:
        if replicas < 0:
            raise status_error(SCALE, name, [invalid("spec.replicas", replicas, "must be greater than or equal to 0")])
        if meta.get("uid") and meta["uid"] != uid:
            message = f"Precondition failed: UID in precondition: {meta['uid']}, UID in object meta: {uid}"
            raise conflict(*_error_resource(resource, "/scale"), name, message)
    changed = owned or obj
    if resource.custom is not None:
        changed = with_replicas(resource, changed, replicas)
    else:
        changed = {**changed, "spec": {**changed["spec"], "replicas": replicas}}
    if meta.get("resourceVersion"):
        changed["metadata"] = {**changed["metadata"], "resourceVersion": meta["resourceVersion"]}
    result = server.write(resource, namespace, "scale", changed, obj, options, applied=owned is not None)
    return WriteResult(200, scale_of(resource, result.obj), result.warnings)


def _replicas_path(resource: APIResource) -> Path:
    """Return where managedFields have the replicas of a workload."""
    path = "spec.replicas" if resource.custom is None else resource.custom.scale["specReplicasPath"].removeprefix(".")
    return tuple(f"f:{name}" for name in path.split("."))


def _workload(server: ApiServer, resource: APIResource, namespace: str, name: str, suffix: str = "") -> Obj:
    """Return the workload. `suffix` is added to the plural in the 404."""
    obj = server.store.get(resource.group_resource, namespace, name)
    if obj is None:
        raise not_found(*_error_resource(resource, suffix), name)
    return strategy_of(resource).from_storage(resource, obj)


def _error_resource(resource: APIResource, suffix: str) -> tuple[str, str]:
    """Return the resource and group for an error. The scale of a ReplicationController is in the group autoscaling."""
    if not suffix or resource.custom is not None:
        return resource.plural, resource.group
    return f"{resource.plural}{suffix}", resource.group or "autoscaling"
