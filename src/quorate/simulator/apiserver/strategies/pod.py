"""Strategy for Pods (Kubernetes: pkg/registry/core/pod/strategy.go)."""

from typing import TYPE_CHECKING

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.pod import is_finished, qos_class
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.disabled_fields import drop_pod_fields
from quorate.simulator.apiserver.pod_warnings import name_warnings, pod_warnings
from quorate.simulator.apiserver.request import Options
from quorate.simulator.apiserver.strategies.pod_fields import (
    SPEC_SUBRESOURCES,
    apply_match_label_keys,
    keep_status_fields,
    prepare_subresource_update,
    scheduling_gated_status,
)
from quorate.simulator.apiserver.strategies.strategy import Strategy

if TYPE_CHECKING:
    from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes


class PodStrategy(Strategy):
    def prepare_for_update(self, resource: APIResource, subresource: str, new: Obj, old: Obj) -> Obj:
        if subresource in SPEC_SUBRESOURCES:
            return prepare_subresource_update(subresource, new, old)
        return super().prepare_for_update(resource, subresource, new, old)

    def with_status(self, new: Obj, old: Obj) -> Obj:
        return keep_status_fields(super().with_status(new, old), old)

    def drop_disabled_fields(self, new: Obj, old: Obj | None) -> Obj:
        return drop_pod_fields(new, old, ("spec",))

    def complete(self, attributes: "AdmissionAttributes", obj: Obj, reader: Reader) -> Obj:
        """Set the initial status and the selectors of matchLabelKeys. Plugins may have changed resources and labels."""
        if attributes.old is not None:
            return obj
        status = {**obj["status"], **scheduling_gated_status(obj), "qosClass": qos_class(obj["spec"])}
        return {**apply_match_label_keys(obj), "status": status}

    def warnings(self, obj: Obj, old: Obj | None) -> list[str]:
        return [*name_warnings(obj, "the Pod's hostname"), *pod_warnings(obj)] if old is None else []

    def grace_seconds(self, obj: Obj, options: Options) -> int | None:
        """Return the requested grace period, else the pod's own; 0 if the pod is unscheduled or finished."""
        period = options.grace_seconds
        if period is None:
            period = obj["spec"].get("terminationGracePeriodSeconds", 0)
        if not obj["spec"].get("nodeName") or is_finished(obj):
            period = 0
        return 1 if period < 0 else int(period)
