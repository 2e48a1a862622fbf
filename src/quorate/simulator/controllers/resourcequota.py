"""The status of ResourceQuotas (Kubernetes: pkg/controller/resourcequota). Admission enforces them."""

from collections.abc import Iterable
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, Duration, Instant
from quorate.kube.objects import name_of, spec_of, status_of
from quorate.kube.pod import ResourceList, is_finished
from quorate.kube.ports import Reader
from quorate.kube.quantity import canonical
from quorate.kube.quota import (
    COUNTED_BY_NAME,
    TRACKED_RESOURCES,
    QuotaUsage,
    UsageTotals,
    matches_scopes,
    matching_resources,
    scopes_of,
    total_usage,
)
from quorate.simulator.runtime.controller import Controller, Key, Plan, Watch, earliest, update_status

# The snapshot of one ResourceQuota and the usage in its namespace.


class Snapshot(NamedTuple):
    """`sums`: usage by pods and PVCs. `summed_names`: the names in `sums`. `other_usage`: usage by other objects."""

    quota: Obj
    sums: UsageTotals
    summed_names: tuple[str, ...]
    other_usage: ResourceList


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    quota = reader.get("resourcequotas", *key)
    if quota is None:
        return None
    namespace, scopes = key[0], scopes_of(quota)
    hard = list(spec_of(quota).get("hard") or ())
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
    return [(namespace, name_of(quota)) for quota in quotas]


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


# Update status.hard and status.used of a ResourceQuota (Kubernetes: pkg/controller/resourcequota).
#
# Admission computes the usage itself, but takes the limits from status.hard: a quota is enforced once this is set.

RESYNC_PERIOD: Duration = 5 * MINUTE
"""How often the usage is recalculated without a change (--resource-quota-sync-period)."""


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    hard = _canonical(spec_of(snapshot.quota).get("hard") or {})
    used = used_of(snapshot, hard, now)
    status = status_of(snapshot.quota)
    next_change, resync_at = snapshot.sums.next_change(now), (now // RESYNC_PERIOD + 1) * RESYNC_PERIOD
    requeue_at = earliest(next_change, resync_at)
    old = (_canonical(status.get("hard") or {}), _canonical(status.get("used") or {}))
    if old == (hard, used) and "hard" in status:
        return Plan(requeue_at=requeue_at)
    return Plan(
        status=update_status("resourcequotas", snapshot.quota, {**status, "hard": hard, "used": used}),
        requeue_at=requeue_at,
    )


def used_of(snapshot: Snapshot, hard: ResourceList, now: Instant) -> ResourceList:
    """Return the usage for each name in `hard`, without names that no object can use."""
    sums = snapshot.sums.at(now)
    usage = {**snapshot.other_usage, **{name: sums.get(name, "0") for name in snapshot.summed_names}}
    return {name: canonical(usage[name]) for name in hard if name in usage}


def _canonical(amounts: ResourceList) -> ResourceList:
    return {name: canonical(amount) for name, amount in amounts.items()}


CONTROLLERS = (
    Controller(
        name="resourcequota-controller",
        watches=(Watch("*", quota_keys),),
        take_snapshot=take_snapshot,
        decide=decide,
        views=(QuotaUsage,),
    ),
)
