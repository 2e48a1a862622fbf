"""Enforces the minima, maxima and ratios of the namespace's LimitRanges (Kubernetes: LimitRanger)."""

from quorate.kube import Obj
from quorate.kube.objects import is_terminating, resources_of, spec_of
from quorate.kube.pod import ResourceList, totals
from quorate.kube.ports import Reader
from quorate.kube.quantity import canonical, compare, is_zero, parse
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.errors import new_forbidden
from quorate.simulator.apiserver.validation.errors import aggregate


def check(attributes: AdmissionAttributes, reader: Reader) -> None:
    """Raise StatusError (403) with all violations of the first LimitRange that is violated."""
    obj, old = attributes.obj, attributes.old
    if obj is None or attributes.subresource or (old is not None and is_terminating(old)):
        return
    for limit_range in reader.list("limitranges", attributes.namespace):
        items: list[Obj] = spec_of(limit_range).get("limits") or []
        errors = _pod_errors(obj, items) if attributes.group_resource == "pods" else _claim_errors(obj, items)
        if errors:
            raise new_forbidden(attributes, aggregate(errors))


def _pod_errors(pod: Obj, items: list[Obj]) -> list[str]:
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


def _claim_errors(claim: Obj, items: list[Obj]) -> list[str]:
    """Check a claim, which has requests but no limits."""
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
        pod = _apply_defaults(pod, limit_range)
    return pod


def _apply_defaults(pod: Obj, limit_range: Obj) -> Obj:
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
