"""The snapshots of claims and volumes. Both share one queue: a volume's key has no namespace."""

from collections.abc import Iterable
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.claims import BIND_COMPLETED, default_class, has_class, storage_class_name, waits_for_consumer
from quorate.kube.pod import is_finished
from quorate.kube.ports import Reader
from quorate.simulator.runtime.controller import Index, Watch
from quorate.simulator.runtime.plan import Key

LastEvent = tuple[str, str, int]
"""The last event about a waiting claim: (uid of the claim, message, time)."""


class ClaimState(NamedTuple):
    """`volume`: the one in spec.volumeName. `candidates`: volumes that are free or reserved for the claim."""

    claim: Obj
    volume: Obj | None = None
    candidates: tuple[Obj, ...] = ()
    storage_class: Obj | None = None
    default_class: Obj | None = None
    pods: tuple[str, ...] = ()
    """Names of unscheduled pods that use the claim."""
    last_event: LastEvent | None = None


class VolumeState(NamedTuple):
    """`claim`: the one in spec.claimRef; None if missing or if its uid differs."""

    volume: Obj
    claim: Obj | None


def take_snapshot(reader: Reader, key: Key, memory: Any) -> ClaimState | VolumeState | None:
    """Return None for an object that does not exist, or whose binding is complete."""
    namespace, name = key
    if namespace:
        claim = reader.get("persistentvolumeclaims", namespace, name)
        return None if claim is None else _claim_state(reader, claim, memory)
    volume = reader.get("persistentvolumes", "", name)
    if volume is None:
        return None
    ref = volume["spec"].get("claimRef") or {}
    claim = reader.get("persistentvolumeclaims", ref["namespace"], ref["name"]) if ref.get("uid") else None
    if claim is None or claim["metadata"]["uid"] != ref["uid"]:
        return VolumeState(volume, None)
    return None if _is_complete(claim, volume) else VolumeState(volume, claim)


def _is_complete(claim: Obj, volume: Obj) -> bool:
    """Whether the two refer to each other, and all that `writes.bind` sets is set."""
    meta, status, spec = claim["metadata"], claim.get("status"), volume["spec"]
    if not status or status.get("phase") != "Bound" or (volume.get("status") or {}).get("phase") != "Bound":
        return False
    ref = spec.get("claimRef") or {}
    return (
        claim["spec"].get("volumeName") == volume["metadata"]["name"]
        and (ref.get("uid"), ref.get("namespace"), ref.get("name")) == (meta["uid"], meta["namespace"], meta["name"])
        and status.get("accessModes") == spec.get("accessModes")
        and BIND_COMPLETED in (meta.get("annotations") or ())
    )


def _claim_state(reader: Reader, claim: Obj, memory: Any) -> ClaimState | None:
    meta = claim["metadata"]
    last_event: LastEvent | None = memory if memory and memory[0] == meta["uid"] else None
    volume_name = claim["spec"].get("volumeName")
    if volume_name or BIND_COMPLETED in (meta.get("annotations") or ()):
        volume = reader.get("persistentvolumes", "", volume_name) if volume_name else None
        if volume is not None and _is_complete(claim, volume):
            return None
        return ClaimState(claim, volume, last_event=last_event)
    class_name = storage_class_name(claim)
    storage_class = reader.get("storageclasses.storage.k8s.io", "", class_name)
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


RESERVED_FOR_CLAIM = Index("persistentvolumes", "binder-reserved", _reserved_for)
FREE_IN_CLASS = Index("persistentvolumes", "binder-free", _free_in_class)


def claim_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The claim; if deleted, its volume, which is then released."""
    if new is not None:
        meta = new["metadata"]
        return ((meta["namespace"], meta["name"]),)
    assert old is not None
    volume_name = old["spec"].get("volumeName")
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
