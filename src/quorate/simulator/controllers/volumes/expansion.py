"""Report that a resized claim waits for the CSI driver's resizer (Kubernetes: pkg/controller/volume/expand)."""

from collections.abc import Iterable
from typing import Any

from quorate.kube import Obj
from quorate.kube.claims import requested_storage
from quorate.kube.clock import Instant
from quorate.kube.indexer import key_of
from quorate.kube.ports import Reader
from quorate.kube.quantity import compare
from quorate.simulator.controllers.volumes.decide import phase
from quorate.simulator.runtime.controller import Controller, Watch
from quorate.simulator.runtime.plan import NOTHING, Key, Plan, RecordEvent


def claim_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    if new is None or (old is not None and old["spec"].get("resources") is new["spec"].get("resources")):
        return ()
    if old is not None and compare(requested_storage(new), requested_storage(old)) <= 0:
        return ()
    return (key_of(new),)


def take_snapshot(reader: Reader, key: Key, _: Any) -> Obj | None:
    claim = reader.get("persistentvolumeclaims", *key)
    return claim if claim is not None and phase(claim) == "Bound" else None


def decide(claim: Obj, _: Instant) -> Plan:
    status = claim.get("status") or {}
    capacity = (status.get("capacity") or {}).get("storage")
    if status.get("phase") != "Bound" or capacity is None or compare(requested_storage(claim), capacity) <= 0:
        return NOTHING
    message = "waiting for an external controller to expand this PVC"
    return Plan((RecordEvent(claim, "Normal", "ExternalExpanding", message, component="volume_expand"),))


CONTROLLER = Controller(
    name="persistentvolume-expander-controller",
    watches=(Watch("persistentvolumeclaims", claim_changed),),
    take_snapshot=take_snapshot,
    decide=decide,
    user="system:serviceaccount:kube-system:expand-controller",
)
