"""Applies patches and server-side apply. (Kubernetes: endpoints/handlers/patch.go.)"""

from typing import TYPE_CHECKING, Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.decode import DecodeError
from quorate.kube.errors import StatusError, bad_request, conflict, not_found
from quorate.kube.patch import PatchError, apply_patch
from quorate.kube.patch.apply import apply
from quorate.kube.times import time_text
from quorate.simulator.apiserver.bodies import Body
from quorate.simulator.apiserver.conversion import is_converted, to_served
from quorate.simulator.apiserver.decoding import duplicate_warnings
from quorate.simulator.apiserver.naming import check_name, check_namespace
from quorate.simulator.apiserver.request import Options, WriteResult
from quorate.simulator.apiserver.strategies.registry import strategy_of

if TYPE_CHECKING:
    from quorate.simulator.apiserver.server import ApiServer


def patch_object(resource: APIResource, current: Obj, body: Body, type: str) -> Any:
    """Return what a patch makes of an object of the served kind, not yet decoded. Raises StatusError."""
    try:
        return apply_patch(resource, current, body.tree, type)
    except PatchError as error:
        raise patch_status_error(error) from None


def server_side_apply(
    server: "ApiServer",
    resource: APIResource,
    namespace: str,
    name: str,
    body: Body,
    options: Options,
    subresource: str,
    old: Obj | None,
) -> WriteResult:
    """Apply a configuration, creating the object if it does not exist. Raises StatusError."""
    config: Any = body.tree
    if not isinstance(config, dict):
        raise bad_request("error decoding YAML: json: cannot unmarshal into Go value of type map[string]interface {}")
    if old is None and subresource:
        raise not_found(resource.plural, resource.group, name)
    current = to_served(resource, old) if old is not None and is_converted(resource) else old
    now, strategy = time_text(server.loop.now()), strategy_of(resource)
    try:
        type, reset = strategy.field_ownership(resource)
        merged = apply(
            type,
            current,
            config,
            options.field_manager,
            options.force,
            now,
            resource.api_version,
            subresource,
            kind=resource.kind,
            reset=reset,
        )
    except PatchError as error:
        raise patch_status_error(error) from None
    except ValueError as error:
        # The stored object does not match the current schema of its CRD.
        object_text = f"{namespace}/{name}; {resource.api_version}, Kind={resource.kind}"
        raise StatusError("", f"failed to create typed live object ({object_text}): {error}", code=500) from None
    if body.duplicates and options.field_validation == "Strict":
        raise bad_request(f"error strict decoding YAML: error converting YAML to JSON: {', '.join(body.duplicates)}")
    warnings = () if options.field_validation == "Ignore" else duplicate_warnings(body.duplicates)
    meta = config.get("metadata") or {}
    if old is None:
        _check_new(resource, name, meta)
    check_namespace(resource, namespace, merged)
    check_name(name, merged)
    if old is not None and merged is current:
        return WriteResult(200, old, warnings)
    try:
        obj = strategy.decode(resource, merged).obj
    except DecodeError as error:
        raise StatusError("", str(error), code=500) from None
    return server.write(resource, namespace, subresource, obj, old, options, warnings, applied=True)


def _check_new(resource: APIResource, name: str, meta: Obj) -> None:
    """Raise StatusError (409) if the configuration of a new object has a uid."""
    uid = meta.get("uid")
    if uid:
        message = f"uid mismatch: the provided object specified uid {uid}, and no existing object was found"
        raise conflict(resource.plural, resource.group, name, message)


def patch_status_error(error: PatchError) -> StatusError:
    """Convert a PatchError to a StatusError."""
    return StatusError(error.reason, error.message, error.details, code=error.code)
