"""Commits the usual status write of a controller: its metadata and spec are the committed ones, the same Python objects.

Such a write has the right uid and resourceVersion and can change only the status, so only the status is decoded, and most
of `write_steps.STEPS` have nothing to do.
"""

from typing import TYPE_CHECKING, Any

from quorate.kube.api_resources import APIResource
from quorate.kube.decode_scalars import FastPathError
from quorate.kube.patch.managed import same_managers
from quorate.simulator.apiserver.defaults import default_status
from quorate.simulator.apiserver.prepare import COPIED_METADATA
from quorate.simulator.apiserver.request import Options
from quorate.simulator.apiserver.validation import validate_status_update
from quorate.simulator.runtime.plan import Obj

if TYPE_CHECKING:
    from quorate.simulator.apiserver.server import ApiServer


def commit(server: "ApiServer", resource: APIResource, obj: Any, old: Obj, options: Options) -> Obj | None:
    """Commit what decoding and the steps would make of a body, and return it; None, without any effect, if they have to decide."""
    path = server.paths.get(resource, "status", False, server.dynamic_admission.configurations.has_any)
    store, strategy = server.store, path.strategy
    meta: Obj = old["metadata"]
    if path.decode_status is None or type(obj) is not dict or obj.get("metadata") is not meta:
        return None
    if obj.get("spec") is not old.get("spec") or {**obj, "status": None} != {**old, "status": None}:
        return None
    may_be_removed = "deletionTimestamp" in meta and not meta.get("deletionGracePeriodSeconds")
    if options.dry_run or may_be_removed or len(meta.get("ownerReferences") or ()) > 1:
        return None
    if resource.namespaced and store.objects.get("namespaces", "", meta["namespace"]) is None:
        return None
    status, old_status = obj.get("status"), old.get("status")
    try:
        if status is None or status is not old_status:
            status = path.decode_status(status, old_status)
    except FastPathError:
        return None
    new = default_status(resource.group_resource, strategy.with_status({"status": status}, old))
    if validate_status_update(resource.group_resource, new, old):
        return None
    is_unchanged = new.get("status") == old_status and len(new) == len(old)
    if server.managed_fields:
        new = server.update_managed_fields(resource, old, new, options, "status")
    if is_unchanged and same_managers(new, old):
        return old
    # The steps copy these fields from the committed object, which puts them last.
    new["metadata"] = meta = new["metadata"].copy()
    for field in COPIED_METADATA + strategy.metadata_kept_by_status:
        if field in meta:
            meta[field] = meta.pop(field)
    return store.commit(resource.group_resource, "MODIFIED", old, new)
