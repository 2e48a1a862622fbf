"""The snapshot of one ResourceQuota and the usage in its namespace."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.pod import is_finished
from quorate.kube.pod_resources import ResourceList
from quorate.kube.ports import Reader
from quorate.kube.quota import COUNTED_BY_NAME, matches_scopes, matching_resources, scopes_of
from quorate.kube.quota_usage import TRACKED_RESOURCES, QuotaUsage, UsageTotals, total_usage
from quorate.simulator.runtime.plan import Key


@dataclass(frozen=True, slots=True)
class Snapshot:
    """`sums`: usage by pods and claims. `summed_names`: the names in `sums`. `other_usage`: usage by other objects."""

    quota: Obj
    sums: UsageTotals
    summed_names: tuple[str, ...]
    other_usage: ResourceList


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    quota = reader.get("resourcequotas", *key)
    if quota is None:
        return None
    namespace, scopes = key[0], scopes_of(quota)
    hard = list((quota.get("spec") or {}).get("hard") or ())
    summed_names = tuple(name for resource in TRACKED_RESOURCES for name in matching_resources(resource, hard))
    other_usage: ResourceList = {}
    for resource in sorted({r for name in hard if name not in summed_names and (r := _resource_of(name))}):
        objects = [o for o in reader.list(resource, namespace) if matches_scopes(resource, o, scopes)]
        other_usage |= total_usage(resource, matching_resources(resource, hard), objects)
    return Snapshot(quota, reader.view(QuotaUsage).totals(namespace, scopes, reader.list), summed_names, other_usage)


def _resource_of(name: str) -> str:
    """Return the resource that a quota's resource name counts; "" for none."""
    if name.startswith("count/"):
        return name.removeprefix("count/")
    if name.startswith("services."):
        return "services"
    return name if name in COUNTED_BY_NAME else ""


def quota_keys(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The quotas of the namespace, if an object is created, deleted or changes its usage."""
    obj = new if new is not None else old or {}
    meta = obj["metadata"]
    namespace = meta.get("namespace")
    if not namespace:
        return ()
    quotas = reader.list("resourcequotas", namespace)
    if not quotas:
        return ()
    if old is not None and new is not None:
        if obj.get("kind") == "ResourceQuota":
            return ((namespace, meta["name"]),) if old.get("spec") != new.get("spec") else ()
        if not _usage_changed(obj.get("kind") or "", old, new):
            return ()
    return [(namespace, quota["metadata"]["name"]) for quota in quotas]


def _usage_changed(kind: str, old: Obj, new: Obj) -> bool:
    match kind:
        case "Pod":
            deletions = [o["metadata"].get("deletionTimestamp") for o in (old, new)]
            return (
                old["spec"] is not new["spec"] or is_finished(old) != is_finished(new) or deletions[0] != deletions[1]
            )
        case "PersistentVolumeClaim" | "Service":
            return old.get("spec") is not new.get("spec")
    return False
