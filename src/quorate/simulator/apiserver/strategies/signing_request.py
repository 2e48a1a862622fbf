"""Strategy for CertificateSigningRequests (Kubernetes: pkg/registry/certificates, strategy.go)."""

from typing import TYPE_CHECKING

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.ports import Reader
from quorate.kube.times import time_text
from quorate.simulator.apiserver.strategies.strategy import Strategy

if TYPE_CHECKING:
    from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes

_USER_FIELDS = ("username", "uid", "groups", "extra")
_TIMES = {"lastUpdateTime": ("type", "status", "reason", "message"), "lastTransitionTime": ("type", "status")}
"""Times of a condition, which stay as long as these other fields do."""


class SigningRequestStrategy(Strategy):
    def prepare_for_update(self, resource: APIResource, subresource: str, new: Obj, old: Obj) -> Obj:
        return new if subresource == "approval" else super().prepare_for_update(resource, subresource, new, old)

    def complete(self, attributes: "AdmissionAttributes", obj: Obj, reader: Reader) -> Obj:
        """Set the user in the spec of a new request, and the times of new conditions. The spec cannot change afterwards."""
        old = attributes.old
        if old is None:
            spec = {key: value for key, value in (obj.get("spec") or {}).items() if key not in _USER_FIELDS}
            return {**obj, "spec": {**spec, **attributes.user.user_info()}, "status": {}}
        obj = {**obj, "spec": old.get("spec") or {}}
        if not attributes.subresource:
            return obj
        new_status, old_status = obj.get("status") or {}, old.get("status") or {}
        known = old_status.get("conditions") or ()
        conditions = [_with_times(c, known, time_text(attributes.now)) for c in new_status.get("conditions") or ()]
        # An approval changes only the conditions.
        status = {**(old_status if attributes.subresource == "approval" else new_status), "conditions": conditions}
        return {**obj, "status": status if conditions else {k: v for k, v in status.items() if k != "conditions"}}


def _with_times(condition: Obj, known: list[Obj] | tuple[()], now: str) -> Obj:
    times = {
        time: next(
            (old[time] for old in known if old.get(time) and all(old.get(f) == condition.get(f) for f in fields)), now
        )
        for time, fields in _TIMES.items()
        if not condition.get(time)
    }
    return {**condition, **times}
