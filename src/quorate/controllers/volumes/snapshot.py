"""The snapshots of claims and volumes. Both share one queue: a volume's key has no namespace."""

from collections.abc import Iterable
from typing import Any

from quorate.contract.controller import Index, Watch
from quorate.contract.plan import Key, Obj
from quorate.contract.ports import Reader
from quorate.kernel.dataclass import dataclass
from quorate.objects.claims import (
    BIND_COMPLETED,
    annotation,
    default_class,
    has_class,
    storage_class_name,
    waits_for_consumer,
)
from quorate.objects.indexer import key_of
from quorate.objects.pod import is_finished

LastEvent = tuple[str, str, int]
"""The last event about a waiting claim: (uid of the claim, message, time)."""


@dataclass(frozen=True, slots=True)
class ClaimState:
    """`volume`: the one in spec.volumeName. `candidates`: volumes that are free or reserved for the claim."""

    claim: Obj
    volume: Obj | None = None
    candidates: tuple[Obj, ...] = ()
    storage_class: Obj | None = None
    default_class: Obj | None = None
    pods: tuple[str, ...] = ()
    """Names of unscheduled pods that use the claim."""
    last_event: LastEvent | None = None


@dataclass(frozen=True, slots=True)
class VolumeState:
    """`claim`: the one in spec.claimRef; None if missing or if its uid differs."""

    volume: Obj
    claim: Obj | None


def take_snapshot(reader: Reader, key: Key, memory: Any) -> ClaimState | VolumeState | None:
    namespace, name = key
    if namespace:
        claim = reader.get("persistentvolumeclaims", namespace, name)
        return None if claim is None else _claim_state(reader, claim, memory)
    volume = reader.get("persistentvolumes", "", name)
    if volume is None:
        return None
    ref = volume["spec"].get("claimRef") or {}
    found = reader.get("persistentvolumeclaims", ref["namespace"], ref["name"]) if ref.get("uid") else None
    return VolumeState(volume, found if found is not None and found["metadata"]["uid"] == ref["uid"] else None)


def _claim_state(reader: Reader, claim: Obj, memory: Any) -> ClaimState:
    last_event: LastEvent | None = memory if memory and memory[0] == claim["metadata"]["uid"] else None
    volume_name = claim["spec"].get("volumeName")
    if volume_name or annotation(claim, BIND_COMPLETED) is not None:
        volume = reader.get("persistentvolumes", "", volume_name) if volume_name else None
        return ClaimState(claim, volume, last_event=last_event)
    class_name = storage_class_name(claim)
    storage_class = reader.get("storageclasses.storage.k8s.io", "", class_name)
    meta = claim["metadata"]
    claim_key = f"{meta['namespace']}/{meta['name']}"
    reserved = reader.indexed("persistentvolumes", RESERVED_FOR_CLAIM.name, claim_key)
    pods: tuple[str, ...] = ()
    free: Iterable[Obj] = ()
    if waits_for_consumer(storage_class):
        pods_of_claim = reader.indexed("pods", "claim", claim_key)
        unscheduled = [p for p in pods_of_claim if not p["spec"].get("nodeName") and not is_finished(p)]
        if last_event is None:
            # The first sync of a claim does not see pods created after it.
            unscheduled = [p for p in unscheduled if _version(p) < _version(claim)]
        pods = tuple(p["metadata"]["name"] for p in unscheduled)
    else:
        free = reader.indexed("persistentvolumes", FREE_IN_CLASS.name, class_name)
    default = None if class_name or has_class(claim) else default_class(reader.list("storageclasses.storage.k8s.io"))
    return ClaimState(claim, None, (*reserved, *free), storage_class, default, pods, last_event)


def _version(obj: Obj) -> int:
    version = obj["metadata"]["resourceVersion"]
    return int(version) if version.isdigit() else 0


def _reserved_for(volume: Obj) -> Iterable[str]:
    ref = volume["spec"].get("claimRef")
    return (f"{ref.get('namespace')}/{ref.get('name')}",) if ref else ()


def _free_in_class(volume: Obj) -> Iterable[str]:
    return () if volume["spec"].get("claimRef") else (storage_class_name(volume),)


RESERVED_FOR_CLAIM = Index("persistentvolumes", "binder-reserved", _reserved_for, reads=("spec",))
FREE_IN_CLASS = Index("persistentvolumes", "binder-free", _free_in_class)


def claim_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The claim; if deleted, its volume, which is then released."""
    claim = new if new is not None else old
    assert claim is not None
    if new is not None:
        return (key_of(new),)
    volume_name = claim["spec"].get("volumeName")
    return (("", volume_name),) if volume_name else ()


def volume_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The volume, and the claim that waits for it or has just lost it."""
    volume = new if new is not None else old
    assert volume is not None
    keys: list[Key] = [("", volume["metadata"]["name"])] if new is not None else []
    old_ref, new_ref = old["spec"].get("claimRef") if old is not None else None, volume["spec"].get("claimRef")
    for claim_ref in (new_ref,) if old_ref is new_ref else (old_ref, new_ref):
        if not claim_ref or not claim_ref.get("name"):
            continue
        key = (claim_ref.get("namespace") or "", claim_ref["name"])
        claim = reader.get("persistentvolumeclaims", *key)
        if claim is None or key in keys:
            continue
        if new is None or not claim["spec"].get("volumeName") or old_ref != new_ref:
            keys.append(key)
    return keys


WATCHES = (Watch("persistentvolumeclaims", claim_changed), Watch("persistentvolumes", volume_changed))
