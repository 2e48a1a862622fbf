"""Update status.hard and status.used of a ResourceQuota (Kubernetes: pkg/controller/resourcequota).

Admission computes the usage itself, but takes the limits from status.hard: a quota is enforced once this is set.
"""

from quorate.kube.clock import MINUTE, Duration, Instant
from quorate.kube.pod_resources import ResourceList
from quorate.kube.quantity import canonical
from quorate.simulator.controllers.resourcequota.snapshot import Snapshot
from quorate.simulator.runtime.plan import Plan, Update

RESYNC_PERIOD: Duration = 5 * MINUTE
"""How often the usage is recalculated without a change (--resource-quota-sync-period)."""


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    hard = _canonical((snapshot.quota.get("spec") or {}).get("hard") or {})
    used = used_of(snapshot, hard, now)
    status = snapshot.quota.get("status") or {}
    next_change, resync_at = snapshot.sums.next_change(now), (now // RESYNC_PERIOD + 1) * RESYNC_PERIOD
    requeue_at = resync_at if next_change is None else min(next_change, resync_at)
    old = (_canonical(status.get("hard") or {}), _canonical(status.get("used") or {}))
    if old == (hard, used) and "hard" in status:
        return Plan(requeue_at=requeue_at)
    updated = {**snapshot.quota, "status": {**status, "hard": hard, "used": used}}
    return Plan(status=Update("resourcequotas", updated, "status"), requeue_at=requeue_at)


def used_of(snapshot: Snapshot, hard: ResourceList, now: Instant) -> ResourceList:
    """Return the usage for each name in `hard`, without names that no object can use."""
    sums = snapshot.sums.at(now)
    usage = {**snapshot.other_usage, **{name: sums.get(name, "0") for name in snapshot.summed_names}}
    return {name: canonical(usage[name]) for name in hard if name in usage}


def _canonical(amounts: ResourceList) -> ResourceList:
    return {name: canonical(amount) for name, amount in amounts.items()}
