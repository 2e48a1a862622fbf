"""The quota usage of the pods and claims in each namespace, updated with every change.

Totals are kept only for namespaces with quotas. Elsewhere a change costs one dictionary look-up.
"""

from collections.abc import Callable, Iterable

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.pod import is_finished
from quorate.kube.pod_resources import ResourceList
from quorate.kube.quantity import add, subtract
from quorate.kube.quota import Scope, matches_scopes, uncounted_from, usage

Lister = Callable[[str, str], Iterable[Obj]]

TRACKED_RESOURCES = ("pods", "persistentvolumeclaims")


class UsageTotals:
    """The usage of one namespace in one set of scopes."""

    def __init__(self, scopes: tuple[Scope, ...]) -> None:
        self.scopes = scopes
        self.amounts: ResourceList = {}
        self.terminating: dict[str, tuple[Instant, ResourceList]] = {}
        """Terminating pods by uid: when they stop counting, and their usage until then."""

    def update(self, resource: str, obj: Obj, operation: Callable[[str, str], str]) -> None:
        if not matches_scopes(resource, obj, self.scopes):
            return
        used = usage(resource, obj)
        for name, amount in used.items():
            self.amounts[name] = operation(self.amounts.get(name, "0"), amount)
        if resource == "pods":
            uid, until = obj["metadata"]["uid"], uncounted_from(obj)
            if operation is subtract:
                self.terminating.pop(uid, None)
            elif until is not None:
                self.terminating[uid] = until, {n: a for n, a in used.items() if n != "count/pods"}

    def at(self, now: Instant) -> ResourceList:
        """The usage at this time. Pods that take too long to terminate no longer count."""
        expired = [used for until, used in self.terminating.values() if now > until]
        if not expired:
            return self.amounts
        left = dict(self.amounts)
        for used in expired:
            for name, amount in used.items():
                left[name] = subtract(left[name], amount)
        return left

    def next_change(self, now: Instant) -> Instant | None:
        """When the next terminating pod stops counting; None if there is none."""
        return min((until + 1 for until, _ in self.terminating.values() if now <= until), default=None)


def _same_usage(old: Obj, new: Obj) -> bool:
    """Whether a change does not affect the usage. Most change only a status."""
    if old["spec"] is not new["spec"] or is_finished(old) != is_finished(new):
        return False
    allocated = (o.get("status", {}).get("allocatedResources") for o in (old, new))
    return uncounted_from(old) == uncounted_from(new) and next(allocated) == next(allocated)


class QuotaUsage:
    """The usage of all namespaces with quotas, as a `View`. Read it with `totals`."""

    resources: tuple[str, ...] = TRACKED_RESOURCES

    def __init__(self) -> None:
        self._totals: dict[str, dict[tuple[Scope, ...], UsageTotals]] = {}

    def apply(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        by_scopes = self._totals.get((new if new is not None else old or {})["metadata"]["namespace"])
        if by_scopes is None or (old is not None and new is not None and _same_usage(old, new)):
            return
        for totals in by_scopes.values():
            if old is not None:
                totals.update(resource, old, subtract)
            if new is not None:
                totals.update(resource, new, add)

    def totals(self, namespace: str, scopes: tuple[Scope, ...], objects: Lister) -> UsageTotals:
        """The totals of a namespace. The first call counts its objects; after that every change updates them."""
        by_scopes = self._totals.setdefault(namespace, {})
        totals = by_scopes.get(scopes)
        if totals is None:
            totals = by_scopes[scopes] = UsageTotals(scopes)
            for resource in TRACKED_RESOURCES:
                for obj in objects(resource, namespace):
                    totals.update(resource, obj, add)
        return totals


def total_usage(resource: str, names: Iterable[str], objects: Iterable[Obj]) -> ResourceList:
    """The usage of all these objects for the quota resources in `names`. For resources without running totals."""
    total = dict.fromkeys(names, "0")
    for obj in objects:
        for name, amount in usage(resource, obj).items():
            if name in total:
                total[name] = add(total[name], amount)
    return total
