"""The scale subresource: the replicas of any workload as an autoscaling/v1 Scale."""

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.errors import bad_request, conflict, not_found
from quorate.kube.objects import metadata_of, spec_of, status_of, uid_of
from quorate.kube.patch import PatchError
from quorate.kube.patch.apply import apply
from quorate.kube.patch.fieldset import EMPTY, Path
from quorate.kube.patch.managed import to_scale, to_workload, with_managed_fields
from quorate.kube.selectors import of_labels, text
from quorate.kube.times import time_text
from quorate.simulator.apiserver.custom import scale as custom
from quorate.simulator.apiserver.prepare import check_name, check_namespace, uid_conflict
from quorate.simulator.apiserver.request import Options, WriteResult
from quorate.simulator.apiserver.server import ApiServer, patch_status_error
from quorate.simulator.apiserver.strategies.registry import strategy_of
from quorate.simulator.apiserver.validation.errors import invalid, status_error

_NAMED = dict.fromkeys(("deployments.apps", "replicasets.apps", "replicationcontrollers"), "/scale")
"""Kinds whose 404 names the subresource when a Scale is read. For StatefulSets it names the object, as it does for writes."""
SCALE = APIResource("autoscaling", "v1", "Scale", "scales", "scale", True, "io.k8s.api.autoscaling.v1.Scale")


def scale_of(resource: APIResource, obj: Obj) -> Obj:
    """Return the Scale of a workload."""
    if resource.custom is not None:
        return custom._custom_scale(resource, obj)
    selector = obj["spec"].get("selector")
    selector_text = (
        of_labels(selector).text() if resource.group_resource == "replicationcontrollers" else text(selector)
    )
    return custom.new_scale(obj, obj["spec"].get("replicas"), status_of(obj).get("replicas", 0), selector_text)


def get_scale(server: ApiServer, resource: APIResource, namespace: str, name: str, *, to_change: bool = False) -> Obj:
    """Return the Scale. Raises StatusError: 404, 500.

    `to_change`: for a patch, which is allowed even if a custom object has no replicas yet.
    """
    obj = _workload(server, resource, namespace, name, "" if to_change else _NAMED.get(resource.group_resource, ""))
    return scale_of(resource, obj) if resource.custom is None or to_change else custom._existing_custom_scale(resource, obj)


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
    """Server-side apply of a Scale. Its replicas belong to whoever owns those of the workload.

    Raises StatusError: 400, 404, 422, 409 if another manager owns the replicas and `force` is not set.
    """
    obj = _workload(server, resource, namespace, name)
    if not isinstance(config, dict):
        raise bad_request("error decoding YAML: json: cannot unmarshal into Go value of type map[string]interface {}")
    path = _replicas_path(resource)
    entries = obj["metadata"].get("managedFields") or []
    current = with_managed_fields(scale_of(resource, obj), to_scale(entries, path, SCALE.api_version))
    try:
        merged = apply(
            SCALE.type,
            current,
            config,
            options.field_manager,
            options.force,
            time_text(server.loop.now()),
            SCALE.api_version,
            "scale",
            kind=SCALE.kind,
            reset=EMPTY,
        )
    except PatchError as error:
        raise patch_status_error(error) from None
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
        changed = custom.with_replicas(resource, changed, replicas)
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
