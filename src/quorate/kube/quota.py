"""The quota usage of objects, and which quotas count them (Kubernetes: pkg/quota/v1/evaluator).

Usage is a mapping from quota resource ("requests.cpu", "count/jobs.batch") to a quantity.
"""

from collections.abc import Callable, Iterable

from quorate.kube import Obj
from quorate.kube.claims import storage_class_name
from quorate.kube.clock import SECOND, Instant
from quorate.kube.objects import field_at, spec_of, status_of, uid_of
from quorate.kube.pod import ResourceList, is_finished, totals
from quorate.kube.quantity import add, compare, from_value, subtract
from quorate.kube.selectors import Requirement
from quorate.kube.times import parse_time

Scope = tuple[str, str, tuple[str, ...]]
"""(scope name, operator, values); a plain scope has the operator "Exists"."""

COUNTED_BY_NAME = frozenset(
    {"configmaps", "secrets", "services", "replicationcontrollers", "resourcequotas", "persistentvolumeclaims", "pods"}
)
"""Resources that are also counted under their own name, not only under "count/..."."""
NEVER_COUNTED = frozenset({"events", "namespaces", "bindings"})
"""Resources that no quota counts."""
MUST_SPECIFY = frozenset({"cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory"})
"""Resources that every container must specify if a quota limits them."""
_POD_RESOURCES = frozenset(
    {
        "pods",
        "count/pods",
        "cpu",
        "memory",
        "ephemeral-storage",
        "requests.cpu",
        "requests.memory",
        "requests.ephemeral-storage",
        "limits.cpu",
        "limits.memory",
        "limits.ephemeral-storage",
    }
)
_PLAIN = ("cpu", "memory", "ephemeral-storage")
_CLASS_INFIX = ".storageclass.storage.k8s.io/"
_SERVICE_RESOURCES = frozenset({"services", "count/services", "services.nodeports", "services.loadbalancers"})


def matching_resources(resource: str, names: Iterable[str]) -> list[str]:
    """The quota resources in `names` that objects of `resource` use, in the same order."""
    match resource:
        case "pods":
            return [n for n in names if n in _POD_RESOURCES or _is_extended_resource(n)]
        case "persistentvolumeclaims":
            own = ("persistentvolumeclaims", "count/persistentvolumeclaims", "requests.storage")
            return [n for n in names if n in own or (_CLASS_INFIX in n and n.partition(_CLASS_INFIX)[2] in own)]
        case "services":
            return [n for n in names if n in _SERVICE_RESOURCES]
    return [n for n in names if n == f"count/{resource}" or (n == resource and n in COUNTED_BY_NAME)]


def _is_extended_resource(name: str) -> bool:
    """Whether these are huge pages, or resources of other domains, which quotas can count only as requests."""
    if name.startswith(("hugepages-", "requests.hugepages-")):
        return True
    return name.startswith("requests.") and "/" in name and "kubernetes.io/" not in name


def scopes_of(quota: Obj) -> tuple[Scope, ...]:
    """All scopes of a quota. It counts only objects that are in every one."""
    spec = spec_of(quota)
    plain = [(scope, "Exists", ()) for scope in spec.get("scopes") or ()]
    expressions = (spec.get("scopeSelector") or {}).get("matchExpressions") or ()
    return (*plain, *((c["scopeName"], c["operator"], tuple(c.get("values") or ())) for c in expressions))


def matches_scopes(resource: str, obj: Obj, scopes: tuple[Scope, ...]) -> bool:
    """Whether an object is in all these scopes. Only pods and, for one scope, PVCs can be."""
    return all(_in_scope(resource, obj, scope) for scope in scopes)


def _in_scope(resource: str, obj: Obj, scope: Scope) -> bool:
    name, operator, values = scope
    if resource == "persistentvolumeclaims":
        value = obj["spec"].get("volumeAttributesClassName") or ""
        return name == "VolumeAttributesClass" and _matches_values(name, operator, values, value)
    if resource != "pods":
        return False
    spec = obj["spec"]
    match name:
        case "Terminating":
            return spec.get("activeDeadlineSeconds") is not None
        case "NotTerminating":
            return spec.get("activeDeadlineSeconds") is None
        case "BestEffort":
            return is_best_effort(obj)
        case "NotBestEffort":
            return not is_best_effort(obj)
        case "PriorityClass":
            return _matches_values(name, operator, values, spec.get("priorityClassName") or "")
        case "CrossNamespacePodAffinity":
            return _has_cross_namespace_affinity(spec.get("affinity") or {})
    return False


_OPERATORS = {"In": "in", "NotIn": "notin", "Exists": "exists", "DoesNotExist": "!"}


def _matches_values(name: str, operator: str, values: tuple[str, ...], value: str) -> bool:
    if operator not in _OPERATORS:
        return False
    return Requirement(name, _OPERATORS[operator], values).matches({name: value} if value else {})


def is_best_effort(pod: Obj) -> bool:
    """Whether no container has a request or limit of cpu or memory."""
    spec = pod["spec"]
    # The pod's own spec can have resources, too.
    specs = [*(spec.get("containers") or ()), *(spec.get("initContainers") or ()), spec]
    for container in specs:
        resources = container.get("resources")
        if not resources:
            continue
        for field in ("requests", "limits"):
            amounts = resources.get(field) or {}
            if any(name in amounts and compare(amounts[name], "0") for name in ("cpu", "memory")):
                return False
    return True


def _has_cross_namespace_affinity(affinity: Obj) -> bool:
    terms: list[Obj] = []
    for kind in ("podAffinity", "podAntiAffinity"):
        found = affinity.get(kind) or {}
        terms += found.get("requiredDuringSchedulingIgnoredDuringExecution") or ()
        preferred = found.get("preferredDuringSchedulingIgnoredDuringExecution") or ()
        terms += [p.get("podAffinityTerm") or {} for p in preferred]
    return any(t.get("namespaces") or t.get("namespaceSelector") is not None for t in terms)


def uncounted_from(pod: Obj) -> Instant | None:
    """When a terminating pod stops counting: one grace period after its deletion deadline. None if it is not terminating."""
    meta = pod["metadata"]
    if not meta.get("deletionTimestamp") or meta.get("deletionGracePeriodSeconds") is None:
        return None
    return parse_time(meta["deletionTimestamp"]) + int(meta["deletionGracePeriodSeconds"]) * SECOND


def usage(resource: str, obj: Obj) -> ResourceList:
    """The quota usage of one object. A finished pod counts only as an object."""
    match resource:
        case "pods":
            return {"count/pods": "1"} if is_finished(obj) else _pod_usage(obj)
        case "persistentvolumeclaims":
            return _claim_usage(obj)
        case "services":
            return _service_usage(spec_of(obj))
    found = {f"count/{resource}": "1"}
    if resource in COUNTED_BY_NAME:
        found[resource] = "1"
    return found


def _pod_usage(pod: Obj) -> ResourceList:
    out = compute_usage(totals(pod["spec"], "requests"), totals(pod["spec"], "limits"))
    out["count/pods"] = out["pods"] = "1"
    return out


def compute_usage(requests: ResourceList, limits: ResourceList) -> ResourceList:
    """Requests and limits by their names in quotas."""
    out: ResourceList = {}
    for name, amount in requests.items():
        if name in _PLAIN or name.startswith("hugepages-"):
            out[name] = out[f"requests.{name}"] = amount
        elif "/" in name and "kubernetes.io/" not in name:
            out[f"requests.{name}"] = amount
    for name in _PLAIN:
        if name in limits:
            out[f"limits.{name}"] = limits[name]
    return out


def _claim_usage(claim: Obj) -> ResourceList:
    out: ResourceList = {"persistentvolumeclaims": "1", "count/persistentvolumeclaims": "1"}
    of_class = storage_class_name(claim)
    if of_class:
        out[f"{of_class}{_CLASS_INFIX}persistentvolumeclaims"] = "1"
    requested = field_at(claim["spec"], "resources", "requests").get("storage")
    allocated = (status_of(claim).get("allocatedResources") or {}).get("storage")
    if requested is not None:
        if allocated is not None and compare(allocated, requested) > 0:
            requested = allocated  # a failed expansion counts until its storage is released
        out["requests.storage"] = requested
        if of_class:
            out[f"{of_class}{_CLASS_INFIX}requests.storage"] = requested
    return out


def _service_usage(spec: Obj) -> ResourceList:
    ports: list[Obj] = spec.get("ports") or []
    kind, node_ports = spec.get("type"), 0
    if kind == "NodePort":
        node_ports = len(ports)
    elif kind == "LoadBalancer":
        explicit = spec.get("allocateLoadBalancerNodePorts") is False
        node_ports = sum(1 for port in ports if port.get("nodePort")) if explicit else len(ports)
    return {
        "services": "1",
        "count/services": "1",
        "services.nodeports": from_value(node_ports),
        "services.loadbalancers": "1" if kind == "LoadBalancer" else "0",
    }


def unspecified_resources(pod: Obj, names: Iterable[str]) -> str:
    """Resources that a quota requires but containers do not specify: "limits.cpu for: c,d; requests.cpu for: c"."""
    required = MUST_SPECIFY.intersection(names)
    if not required:
        return ""
    missing: dict[str, set[str]] = {}
    spec = pod["spec"]
    for container in (*(spec.get("containers") or ()), *(spec.get("initContainers") or ())):
        resources = container.get("resources") or {}
        specified = compute_usage(resources.get("requests") or {}, resources.get("limits") or {})
        for name in required - specified.keys():
            missing.setdefault(name, set()).add(container.get("name") or "")
    return "; ".join(f"{name} for: {','.join(sorted(missing[name]))}" for name in sorted(missing))


# The quota usage of the pods and PVCs in each namespace, updated with every change.  Totals are kept only for
# namespaces with quotas. Elsewhere a change costs one dictionary look-up.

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
            uid, until = uid_of(obj), uncounted_from(obj)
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
        for usage in by_scopes.values():
            if old is not None:
                usage.update(resource, old, subtract)
            if new is not None:
                usage.update(resource, new, add)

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
