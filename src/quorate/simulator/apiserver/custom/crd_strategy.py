"""Strategy for CustomResourceDefinitions: initial status, stored versions, first step of a deletion.

(Kubernetes: apiextensions-apiserver's registry/customresourcedefinition.)
"""

from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.clock import Instant
from quorate.kube.decode import Decoded, DecodeError
from quorate.kube.objects import set_condition, spec_of, status_of
from quorate.kube.times import time_text
from quorate.simulator.apiserver.custom.internal_form import decode_schemas
from quorate.simulator.apiserver.custom.version import CLEANUP_FINALIZER, storage_version
from quorate.simulator.apiserver.strategies.strategy import Strategy


def cannot_handle(resource: APIResource) -> str:
    """Return the beginning of the error for a body that cannot be decoded."""
    return f'{resource.kind} in version "{resource.version}" cannot be handled as a {resource.kind}: '


class CustomResourceDefinitionStrategy(Strategy):
    def decode(self, resource: APIResource, body: Any, old: Obj | None = None) -> Decoded:
        try:
            decoded = super().decode(resource, body)
            return decoded._replace(obj=decode_schemas(decoded.obj))
        except DecodeError as error:
            raise DecodeError(f"{cannot_handle(resource)}{error}") from None

    def prepare_for_create(self, resource: APIResource, obj: Obj) -> Obj:
        version = storage_version(spec_of(obj))
        stored = [version] if version else None
        status = {"conditions": None, "acceptedNames": {"plural": "", "kind": ""}, "storedVersions": stored}
        return {**obj, "status": status}

    def prepare_for_update(self, resource: APIResource, subresource: str, new: Obj, old: Obj) -> Obj:
        """Add the storage version to status.storedVersions, which lists every version ever stored."""
        result = super().prepare_for_update(resource, subresource, new, old)
        version = storage_version(spec_of(result))
        status = status_of(result)
        stored = list(status.get("storedVersions") or ())
        if subresource or not version or version in stored:
            return result
        return {**result, "status": {**status, "storedVersions": [*stored, version]}}

    def mark_terminating(self, obj: Obj, now: Instant) -> Obj:
        """Return the definition after its first DELETE: terminating, with a finalizer until its objects are deleted."""
        meta, status = obj["metadata"], status_of(obj)
        finalizers = list(meta.get("finalizers") or ())
        if CLEANUP_FINALIZER not in finalizers:
            finalizers.append(CLEANUP_FINALIZER)
        conditions = set_condition(
            status.get("conditions") or (),
            "Terminating",
            "True",
            now,
            reason="InstanceDeletionPending",
            message="CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon",
        )
        return {
            **obj,
            "metadata": {**meta, "deletionTimestamp": time_text(now), "finalizers": finalizers},
            "status": {**status, "conditions": conditions},
        }
