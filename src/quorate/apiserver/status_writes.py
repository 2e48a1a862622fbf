"""Commits the usual status write of a controller: its metadata is the committed one, the same Python object.

Such a write has the right uid and resourceVersion and can change only the status, so most of `write_steps.STEPS` have
nothing to do.
"""

from typing import TYPE_CHECKING

from quorate.apiserver.defaults import default_status
from quorate.apiserver.prepare import COPIED_METADATA
from quorate.apiserver.request import Options
from quorate.apiserver.validation import validate_status_update
from quorate.apiserver.write_paths import WritePath
from quorate.contract.plan import Obj
from quorate.objects.api_resources import APIResource
from quorate.objects.patch.managed import same_managers

if TYPE_CHECKING:
    from quorate.apiserver.server import ApiServer


def commit(
    server: "ApiServer", path: WritePath, resource: APIResource, obj: Obj, old: Obj, options: Options
) -> Obj | None:
    """Commit what the steps would make of a decoded object, and return it; None, without any effect, if they have to decide."""
    store, strategy, meta = server.store, path.strategy, old["metadata"]
    may_be_removed = "deletionTimestamp" in meta and not meta.get("deletionGracePeriodSeconds")
    if options.dry_run or may_be_removed or len(meta.get("ownerReferences") or ()) > 1:
        return None
    if resource.namespaced and store.objects.get("namespaces", "", meta["namespace"]) is None:
        return None
    new = default_status(resource.group_resource, strategy.with_status(obj, old))
    if validate_status_update(resource.group_resource, new, old):
        return None
    is_unchanged = new.get("status") == old.get("status") and len(new) == len(old)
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
