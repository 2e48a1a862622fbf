"""Find the volume for a claim (Kubernetes: the binder's index by access modes, FindMatchingVolume)."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.kube.claims import (
    access_modes_match,
    attributes_class,
    capacity,
    is_available_for,
    is_volume_bound_to,
    requested_storage,
    satisfies_claim,
    storage_class_name,
    volume_mode,
)
from quorate.kube.quantity import compare, value


def find_matching_volume(claim: Obj, volumes: Iterable[Obj], delayed: bool) -> Obj | None:
    """Return the volume reserved for the claim, or else the smallest available one that fits.

    Volumes with fewer access modes are preferred over smaller ones with more. With `delayed` (WaitForFirstConsumer) only a
    reserved volume is returned: the scheduler chooses among the others.
    """
    candidates = [volume for volume in volumes if access_modes_match(claim, volume) and satisfies_claim(volume, claim)]
    if not candidates:
        return None
    if len(candidates) == 1 and is_volume_bound_to(candidates[0], claim):
        return candidates[0]
    for modes in sorted({_access_modes(volume) for volume in candidates}):
        group = [volume for volume in candidates if _access_modes(volume) == modes]
        reserved = next((volume for volume in group if is_volume_bound_to(volume, claim)), None)
        if reserved is not None:
            return reserved
        available = [] if delayed else [volume for volume in group if is_available_for(volume, claim)]
        if available:
            return min(available, key=lambda volume: (value(capacity(volume)), volume["metadata"]["name"]))
    return None


def _access_modes(volume: Obj) -> tuple[int, tuple[str, ...]]:
    modes = tuple(sorted(set(volume["spec"].get("accessModes") or ())))
    return len(modes), modes


def check_volume_satisfies_claim(claim: Obj, volume: Obj) -> str:
    """Return why a claim cannot be bound to the volume that it requests by name; "" if it can."""
    if volume["metadata"].get("deletionTimestamp"):
        return f'the volume is marked for deletion "{volume["metadata"]["name"]}"'
    if compare(capacity(volume), requested_storage(claim)) < 0:
        return "requested PV is too small"
    if storage_class_name(volume) != storage_class_name(claim):
        return "storageClassName does not match"
    if attributes_class(volume) != attributes_class(claim):
        return "volumeAttributesClassName does not match"
    if volume_mode(volume) != volume_mode(claim):
        return "incompatible volumeMode"
    if not access_modes_match(claim, volume):
        return "incompatible accessMode"
    return ""
