"""Denies objects that exceed a ResourceQuota of their namespace (Kubernetes: ResourceQuota).

Kubernetes adds each admitted object to the usage in the quota's status, because requests are concurrent, and a controller
corrects that usage later. Here requests are sequential and see all earlier commits, so the usage is computed from the
stored objects. As in Kubernetes, the enforced `hard` amounts are those of the status, which the quota controller copies
from the spec.
"""

from quorate.kube import Obj
from quorate.kube.objects import name_of, status_of
from quorate.kube.pod import ResourceList
from quorate.kube.ports import Reader
from quorate.kube.quantity import add, canonical, compare, subtract
from quorate.kube.quota import (
    NEVER_COUNTED,
    TRACKED_RESOURCES,
    QuotaUsage,
    matches_scopes,
    matching_resources,
    scopes_of,
    total_usage,
    unspecified_resources,
    usage,
)
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.errors import new_forbidden
from quorate.simulator.apiserver.conversion import get_view


def check_quotas(attributes: AdmissionAttributes, reader: Reader) -> None:
    """Raise StatusError (403) if a quota is exceeded or requires a resource that the object does not specify."""
    quotas = reader.list("resourcequotas", attributes.namespace)
    if not quotas or attributes.group_resource in NEVER_COUNTED or attributes.obj is None:
        return
    if attributes.subresource and attributes.subresource != "resize":
        return
    if attributes.group_resource == "pods" and attributes.operation == "UPDATE" and not attributes.subresource:
        return
    bound = [(quota, names) for quota in quotas if (names := _charged_resources(attributes, attributes.obj, quota))]
    if not bound:
        return
    cost = usage(attributes.group_resource, attributes.obj)
    for quota, names in bound:
        added = _added_usage(attributes, quota, names, cost)
        if added:
            _check_room(attributes, reader, quota, added)


def _charged_resources(attributes: AdmissionAttributes, obj: Obj, quota: Obj) -> list[str]:
    """Return the quota's resources that this object uses. Raises StatusError (403) if the object does not specify them."""
    hard = status_of(quota).get("hard") or {}
    names = matching_resources(attributes.group_resource, hard)
    if not names or not matches_scopes(attributes.group_resource, obj, scopes_of(quota)):
        return []
    name = name_of(quota)
    if attributes.group_resource == "pods":
        missing = unspecified_resources(obj, names)
        if missing:
            raise new_forbidden(attributes, f"failed quota: {name}: must specify {missing}")
    used = status_of(quota).get("used") or {}
    if any(n not in used for n in names):
        raise new_forbidden(attributes, f"status unknown for quota: {name}, resources: {','.join(sorted(names))}")
    return names


def _added_usage(attributes: AdmissionAttributes, quota: Obj, names: list[str], cost: ResourceList) -> ResourceList:
    """Return the usage that the request adds: for an update, only increases."""
    old = attributes.old
    old_usage: ResourceList = {}
    if old is not None and matches_scopes(attributes.group_resource, old, scopes_of(quota)):
        old_usage = usage(attributes.group_resource, old)
    added = {n: subtract(cost[n], old_usage[n]) if n in old_usage else cost[n] for n in names if n in cost}
    return {n: amount for n, amount in added.items() if compare(amount, "0") > 0}


def _check_room(attributes: AdmissionAttributes, reader: Reader, quota: Obj, added: ResourceList) -> None:
    hard = quota["status"]["hard"]
    used = _used(attributes, reader, quota, added)
    exceeded = sorted(n for n, amount in added.items() if compare(add(used.get(n, "0"), amount), hard[n]) > 0)
    if exceeded:
        requested, in_use, limit = (_format_amounts(exceeded, amounts) for amounts in (added, used, hard))
        message = f"exceeded quota: {name_of(quota)}"
        raise new_forbidden(attributes, f"{message}, requested: {requested}, used: {in_use}, limited: {limit}")


def _used(attributes: AdmissionAttributes, reader: Reader, quota: Obj, names: ResourceList) -> ResourceList:
    if attributes.group_resource in TRACKED_RESOURCES:
        sums = get_view(reader, QuotaUsage).totals(attributes.namespace, scopes_of(quota), reader.list)
        return sums.at(attributes.now)
    return total_usage(attributes.group_resource, names, reader.list(attributes.group_resource, attributes.namespace))


def _format_amounts(names: list[str], amounts: ResourceList) -> str:
    return ",".join(f"{name}={canonical(amounts.get(name, '0'))}" for name in names)
