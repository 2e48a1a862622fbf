"""The conditions of a terminating namespace (Kubernetes: pkg/controller/namespace/deletion/status_condition_utils)."""

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.conditions import new_condition
from quorate.simulator.controllers.namespace.contents import ResourceObjects

_REMOVED = ("False", "ContentRemoved", "All content successfully removed")
_NO_FAILURE: dict[str, tuple[str, str, str]] = {
    "NamespaceDeletionDiscoveryFailure": ("False", "ResourcesDiscovered", "All resources successfully discovered"),
    "NamespaceDeletionGroupVersionParsingFailure": (
        "False",
        "ParsedGroupVersions",
        "All legacy kube types successfully parsed",
    ),
    "NamespaceDeletionContentFailure": (
        "False",
        "ContentDeleted",
        "All content successfully deleted, may be waiting on finalization",
    ),
    "NamespaceContentRemaining": _REMOVED,
    "NamespaceFinalizersRemaining": _REMOVED,
}
"""(status, reason, message) of each condition if nothing prevents the deletion."""


def status(
    namespace: Obj, remaining: tuple[ResourceObjects, ...], now: Instant, stale_versions: tuple[str, ...] = ()
) -> Obj:
    """Return the status for the remaining contents; the same object as before if nothing changes."""
    old: Obj = namespace.get("status") or {}
    new = {**_NO_FAILURE, **_discovery_failure(stale_versions), **_remaining(remaining)}
    old_conditions = {c["type"]: c for c in old.get("conditions") or ()}
    conditions = [
        new_condition(kind, value, now, old_conditions.get(kind), reason=reason, message=message)
        for kind, (value, reason, message) in new.items()
    ]
    others = [c for kind, c in old_conditions.items() if kind not in new]
    unchanged = conditions == [old_conditions[kind] for kind in new if kind in old_conditions]
    if unchanged and old.get("phase") == "Terminating":
        return old
    return {**old, "phase": "Terminating", "conditions": [*others, *conditions]}


def _discovery_failure(stale_versions: tuple[str, ...]) -> dict[str, tuple[str, str, str]]:
    """Return the condition with the error of client-go's discovery (ErrGroupDiscoveryFailed)."""
    if not stale_versions:
        return {}
    errors = ", ".join(f"{version}: stale GroupVersion discovery: {version}" for version in stale_versions)
    message = (
        f"Discovery failed for some groups, {len(stale_versions)} failing: "
        f"unable to retrieve the complete list of server APIs: {errors}"
    )
    return {"NamespaceDeletionDiscoveryFailure": ("True", "DiscoveryFailed", message)}


def _remaining(remaining: tuple[ResourceObjects, ...]) -> dict[str, tuple[str, str, str]]:
    finalizers: dict[str, int] = {}
    for group in remaining:
        for obj in group.objects:
            for name in obj["metadata"].get("finalizers") or ():
                finalizers[name] = finalizers.get(name, 0) + 1
    conditions: dict[str, tuple[str, str, str]] = {}
    if remaining:
        parts = sorted(f"{group.display_name} has {len(group.objects)} resource instances" for group in remaining)
        message = f"Some resources are remaining: {', '.join(parts)}"
        conditions["NamespaceContentRemaining"] = ("True", "SomeResourcesRemain", message)
    if finalizers:
        parts = sorted(f"{name} in {count} resource instances" for name, count in finalizers.items())
        message = f"Some content in the namespace has finalizers remaining: {', '.join(parts)}"
        conditions["NamespaceFinalizersRemaining"] = ("True", "SomeFinalizersRemain", message)
    return conditions
