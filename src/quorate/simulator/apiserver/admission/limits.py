"""The plugins that limit resources: LimitRanger and ResourceQuota."""

from quorate.kube import Obj
from quorate.kube.objects import is_terminating, name_of, resources_of, spec_of, status_of
from quorate.kube.pod import ResourceList, totals
from quorate.kube.ports import Reader
from quorate.kube.quantity import add, canonical, compare, is_zero, parse, subtract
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
from quorate.simulator.apiserver.validation.errors import aggregate

# Enforces the minima, maxima and ratios of the namespace's LimitRanges (Kubernetes: LimitRanger).


def check(attributes: AdmissionAttributes, reader: Reader) -> None:
    """Raise StatusError (403) with all violations of the first LimitRange that is violated."""
    obj, old = attributes.obj, attributes.old
    if obj is None or attributes.subresource or (old is not None and is_terminating(old)):
        return
    for limit_range in reader.list("limitranges", attributes.namespace):
        items: list[Obj] = spec_of(limit_range).get("limits") or []
        errors = pod_errors(obj, items) if attributes.group_resource == "pods" else claim_errors(obj, items)
        if errors:
            raise new_forbidden(attributes, aggregate(errors))


def pod_errors(pod: Obj, items: list[Obj]) -> list[str]:
    spec, errors = pod["spec"], []
    for item in items:
        if item.get("type") == "Container":
            for container in (*(spec.get("containers") or ()), *(spec.get("initContainers") or ())):
                errors += _limit_errors(item, resources_of(container, "requests"), resources_of(container, "limits"))
        elif item.get("type") == "Pod":
            errors += _limit_errors(item, totals(pod["spec"], "requests"), totals(pod["spec"], "limits"))
    return errors


def _limit_errors(item: Obj, requests: ResourceList, limits: ResourceList) -> list[str]:
    errors = _bound_errors(item, "min", {"request": requests, "limit": limits})
    errors += _bound_errors(item, "max", {"limit": limits, "request": requests})
    for name, ratio in sorted((item.get("maxLimitRequestRatio") or {}).items()):
        errors += _ratio_errors(item["type"], name, ratio, requests.get(name), limits.get(name))
    return errors


def _bound_errors(item: Obj, side: str, amounts: dict[str, ResourceList]) -> list[str]:
    """Check the "min" or "max" of an item. `amounts`: by "request" and "limit"; the first of them must be specified."""
    errors, required = [], next(iter(amounts))
    for name, bound in sorted((item.get(side) or {}).items()):
        text = f"{side}imum {name} usage per {item['type']} is {canonical(bound)}"
        if amounts[required].get(name) is None:
            errors.append(f"{text}. No {required} is specified")
            continue
        for what, values in amounts.items():
            if values.get(name) is not None and compare(values[name], bound) * (1 if side == "max" else -1) > 0:
                errors.append(f"{text}, but {what} is {canonical(values[name])}")
                break
    return errors


def _ratio_errors(kind: str, name: str, max_: str, request: str | None, limit: str | None) -> list[str]:
    bound = f"{name} max limit to request ratio per {kind} is {canonical(max_)}"
    if request is None or is_zero(request):
        return [f"{bound}, but no request is specified or request is 0"]
    if limit is None or is_zero(limit):
        return [f"{bound}, but no limit is specified or limit is 0"]
    ratio = parse(limit) / parse(request)
    return [f"{bound}, but provided ratio is {float(ratio):f}"] if ratio > parse(max_) else []


def claim_errors(claim: Obj, items: list[Obj]) -> list[str]:
    """Check a PVC, which has requests but no limits."""
    amounts = {"request": resources_of(claim["spec"], "requests")}
    of_claims = (item for item in items if item.get("type") == "PersistentVolumeClaim")
    return [error for item in of_claims for side in ("min", "max") for error in _bound_errors(item, side, amounts)]


# Sets default requests and limits from the namespace's LimitRanges on containers (Kubernetes: LimitRanger).

ANNOTATION = "kubernetes.io/limit-ranger"


def admit(attributes: AdmissionAttributes, reader: Reader) -> Obj | None:
    pod = attributes.obj
    if pod is None or attributes.subresource:
        return pod
    for limit_range in reader.list("limitranges", attributes.namespace):
        pod = apply_defaults(pod, limit_range)
    return pod


def apply_defaults(pod: Obj, limit_range: Obj) -> Obj:
    limits: dict[str, str] = {}
    requests: dict[str, str] = {}
    for item in spec_of(limit_range).get("limits") or ():
        if item.get("type") == "Container":
            limits.update(item.get("default") or {})
            requests.update(item.get("defaultRequest") or {})
    if not limits and not requests:
        return pod
    changes: list[str] = []
    spec = {**pod["spec"]}
    for field, role in (("containers", "container"), ("initContainers", "init container")):
        if spec.get(field):
            spec[field] = [_container(c, requests, limits, role, changes) for c in spec[field]]
    if not changes:
        return pod
    meta = pod["metadata"]
    annotations = {**(meta.get("annotations") or {}), ANNOTATION: f"LimitRanger plugin set: {'; '.join(changes)}"}
    return {**pod, "metadata": {**meta, "annotations": annotations}, "spec": spec}


def _container(container: Obj, requests: Obj, limits: Obj, role: str, changes: list[str]) -> Obj:
    resources = {**(container.get("resources") or {})}
    count = len(changes)
    for field, defaults, noun in (("requests", requests, "request"), ("limits", limits, "limit")):
        present = resources.get(field) or {}
        missing = sorted(defaults.keys() - present.keys())
        if missing:
            resources[field] = {**present, **{name: defaults[name] for name in missing}}
            changes.append(f"{', '.join(missing)} {noun} for {role} {container.get('name') or ''}")
    return container if len(changes) == count else {**container, "resources": resources}


# Denies objects that exceed a ResourceQuota of their namespace (Kubernetes: ResourceQuota).
#
# Kubernetes adds each admitted object to the usage in the quota's status, because requests are concurrent, and a controller
# corrects that usage later. Here requests are sequential and see all earlier commits, so the usage is computed from the
# stored objects. As in Kubernetes, the enforced `hard` amounts are those of the status, which the quota controller copies
# from the spec.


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
