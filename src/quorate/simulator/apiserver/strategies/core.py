"""Strategies for Services, Namespaces and EndpointSlices (Kubernetes: pkg/registry/core, pkg/registry/discovery)."""

from typing import TYPE_CHECKING

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.clock import Instant
from quorate.kube.ports import Reader
from quorate.kube.times import time_text
from quorate.simulator.apiserver.allocation import allocate
from quorate.simulator.apiserver.disabled_fields import copy_field
from quorate.simulator.apiserver.strategies.strategy import Strategy

if TYPE_CHECKING:
    from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes


class ServiceStrategy(Strategy):
    def complete(self, attributes: "AdmissionAttributes", obj: Obj, reader: Reader) -> Obj:
        return obj if attributes.subresource else allocate(obj, reader, attributes.rng)


class NamespaceStrategy(Strategy):
    """A namespace has a second list of finalizers in its spec, which only the finalize subresource changes."""

    def prepare_for_create(self, resource: APIResource, obj: Obj) -> Obj:
        spec = obj.get("spec") or {}
        finalizers = spec.get("finalizers") or []
        if "kubernetes" not in finalizers:
            finalizers = [*finalizers, "kubernetes"]
        return super().prepare_for_create(resource, {**obj, "spec": {**spec, "finalizers": finalizers}})

    def prepare_for_update(self, resource: APIResource, subresource: str, new: Obj, old: Obj) -> Obj:
        result = super().prepare_for_update(resource, subresource, new, old)
        if not subresource:
            result["spec"] = spec = dict(result.get("spec") or {})
            copy_field(spec, "finalizers", old.get("spec") or {})
        return result

    def mark_terminating(self, obj: Obj, now: Instant) -> Obj:
        """Return the terminating namespace. Its controller deletes the contents and then removes the finalizer in its spec."""
        return {
            **obj,
            "metadata": {**obj["metadata"], "deletionTimestamp": time_text(now)},
            "status": {**obj.get("status", {}), "phase": "Terminating"},
        }

    def is_finalized(self, obj: Obj) -> bool:
        return super().is_finalized(obj) and not (obj.get("spec") or {}).get("finalizers")


class EndpointSliceStrategy(Strategy):
    def changes_generation(self, new: Obj, old: Obj) -> bool:
        labels = new["metadata"].get("labels") != old["metadata"].get("labels")
        return labels or any(new.get(f) != old.get(f) for f in ("endpoints", "ports", "addressType"))
