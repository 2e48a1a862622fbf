"""Fields that the server sets before admission: metadata, status, defaults, generation.

(Kubernetes: rest.BeforeCreate and BeforeUpdate.)
"""

from typing import TYPE_CHECKING

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.clock import Instant
from quorate.kube.times import time_text
from quorate.simulator.apiserver.copy_field import copy_field
from quorate.simulator.apiserver.defaults import default, default_status
from quorate.simulator.apiserver.strategies.registry import strategy_of
from quorate.simulator.random_streams import ALPHANUMERIC, RandomStreams

if TYPE_CHECKING:
    from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes

SUFFIX_LENGTH = 5
"""Number of random characters after generateName."""
MAX_PREFIX = 63 - SUFFIX_LENGTH
"""Characters of generateName that are used, so that the generated name fits a label."""
_NOT_IN_NEW_OBJECTS = frozenset(
    {"selfLink", "resourceVersion", "deletionTimestamp", "deletionGracePeriodSeconds", "generation"}
)
_NOT_COMPARED = {"resourceVersion": None, "managedFields": None}


def has_generated_name(obj: Obj, name: str) -> bool:
    """Whether the name of a new object was generated. A client can also set both fields, as the StatefulSet controller does."""
    prefix = (obj.get("metadata") or {}).get("generateName") or ""
    head, tail = name[:-SUFFIX_LENGTH], name[-SUFFIX_LENGTH:]
    return (
        bool(prefix) and head == prefix[:MAX_PREFIX] and len(tail) == SUFFIX_LENGTH and set(tail) <= set(ALPHANUMERIC)
    )


def new_metadata(resource: APIResource, namespace: str, obj: Obj, now: Instant, rng: RandomStreams) -> Obj:
    """Return the metadata of a new object, with its name and uid."""
    meta = dict(obj.get("metadata") or {})
    if not _NOT_IN_NEW_OBJECTS.isdisjoint(meta):
        meta = {field: value for field, value in meta.items() if field not in _NOT_IN_NEW_OBJECTS}
    if resource.namespaced:
        meta["namespace"] = namespace
    else:
        meta.pop("namespace", None)
    if not meta.get("name"):
        # Without generateName the name is empty, which validation rejects. Later steps rely on the field.
        meta["name"] = meta["generateName"][:MAX_PREFIX] + rng.suffix() if meta.get("generateName") else ""
    meta["uid"] = rng.uid()
    meta["creationTimestamp"] = time_text(now)
    return meta


def _kept_metadata(resource: APIResource, meta: Obj, old: Obj) -> Obj:
    """Return the metadata of an update with the fields that clients cannot change as in the committed object."""
    meta = dict(meta)
    for field in ("selfLink", "generation"):
        if field in meta or field in old:
            copy_field(meta, field, old)
    # A deletionTimestamp cannot be removed or changed. Validation rejects setting one.
    if "deletionTimestamp" in old:
        meta["deletionTimestamp"] = old["deletionTimestamp"]
    for field in ("uid", "deletionGracePeriodSeconds"):
        if field in old:
            meta.setdefault(field, old[field])
    meta["creationTimestamp"] = old["creationTimestamp"]
    if resource.namespaced:
        meta["namespace"] = old["namespace"]
    else:
        meta.pop("namespace", None)
    if "managedFields" in old:
        meta.setdefault("managedFields", old["managedFields"])
    return meta


def set_system_fields(request: "AdmissionAttributes", obj: Obj) -> Obj:
    """Set the fields that clients cannot set."""
    resource, old = request.resource, request.old
    if old is None:
        return strategy_of(request.resource).prepare_for_create(resource, obj)
    meta = _kept_metadata(resource, obj.get("metadata") or {}, old["metadata"])
    obj = {"apiVersion": resource.api_version, "kind": resource.kind, **obj, "metadata": meta}
    return strategy_of(request.resource).prepare_for_update(resource, request.subresource, obj, old)


def apply_defaults(request: "AdmissionAttributes", obj: Obj) -> Obj:
    """Set the defaults of the kind, and drop the fields of disabled features."""
    if request.subresource == "status":
        return default_status(request.group_resource, obj)
    return strategy_of(request.resource).drop_disabled_fields(default(request.group_resource, obj), request.old)


def bump_generation(request: "AdmissionAttributes", obj: Obj) -> Obj:
    """Increment metadata.generation if the desired state changes."""
    old = request.old
    if old is None or request.subresource == "status" or "generation" not in old["metadata"]:
        return obj
    if not strategy_of(request.resource).changes_generation(obj, old):
        return obj
    return {**obj, "metadata": {**obj["metadata"], "generation": old["metadata"]["generation"] + 1}}


PREPARE = (set_system_fields, apply_defaults, bump_generation)
"""Steps for the object that the client sends, and again for one that a webhook or policy has changed."""


def is_unchanged(new: Obj, old: Obj) -> bool:
    """Whether a write changes only the resourceVersion and managedFields."""
    if new.keys() != old.keys():
        return False
    for field, value in new.items():
        if field != "metadata" and value is not old[field] and value != old[field]:
            return False
    return bool(new["metadata"] | _NOT_COMPARED == old["metadata"] | _NOT_COMPARED)
