"""Distribute endpoints over slices with as few updates as possible (Kubernetes: reconcileByPortMapping)."""

from quorate.kube import Obj

MAX_ENDPOINTS = 100
"""--max-endpoints-per-slice"""

SliceOrNew = Obj | None
"""An existing slice, or None for a new one."""


def identity(endpoint: Obj) -> tuple[str, tuple[str, ...]]:
    """Return the key by which endpoints are compared: pod uid and addresses."""
    return (endpoint.get("targetRef") or {}).get("uid", ""), tuple(endpoint.get("addresses") or ())


def pack_endpoints(slices: list[Obj], desired: list[Obj]) -> tuple[list[tuple[SliceOrNew, list[Obj]]], list[Obj]]:
    """Return ([(slice, its new endpoints)], slices to delete). Unchanged slices are in neither."""
    remaining = {identity(endpoint): endpoint for endpoint in desired}
    reused: list[tuple[Obj, list[Obj], bool]] = []
    for endpoint_slice in slices:
        old = endpoint_slice.get("endpoints") or []
        current = [remaining.pop(key) for key in map(identity, old) if key in remaining]
        reused.append((endpoint_slice, current, current != old))
    new = list(remaining.values())
    # New endpoints go to slices that change anyway, the rest to the fullest slice with enough room.
    for _, current, changed in reused:
        if changed and current and new:
            room = MAX_ENDPOINTS - len(current)
            current.extend(new[:room])
            del new[:room]
    writes: list[tuple[SliceOrNew, list[Obj]]] = [
        (endpoint_slice, current) for endpoint_slice, current, changed in reused if changed and current
    ]
    emptied = [endpoint_slice for endpoint_slice, current, changed in reused if changed and not current]
    while len(new) >= MAX_ENDPOINTS:
        writes.append((None, new[:MAX_ENDPOINTS]))
        del new[:MAX_ENDPOINTS]
    if new:
        candidates = [
            (endpoint_slice, current)
            for endpoint_slice, current, changed in reused
            if not changed and current and len(current) + len(new) <= MAX_ENDPOINTS
        ]
        if candidates:
            endpoint_slice, current = max(candidates, key=lambda found: len(found[1]))
            writes.append((endpoint_slice, [*current, *new]))
        else:
            writes.append((None, new))
    emptied += [endpoint_slice for endpoint_slice, current, changed in reused if not changed and not current]
    return writes, emptied
