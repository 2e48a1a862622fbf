"""Validation of Service (Kubernetes: pkg/apis/core/validation, ValidateService and ValidateServiceUpdate)."""

from typing import Any

from quorate.kube import Obj
from quorate.kube.names import dns1123_subdomain_errors, qualified_name_errors
from quorate.simulator.apiserver.defaults.core import INSIDE, externally_accessible
from quorate.simulator.apiserver.validation import service_ports
from quorate.simulator.apiserver.validation.endpointslice import special_errors
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    cidr_errors,
    duplicate,
    each_invalid,
    forbidden,
    invalid,
    ip_errors,
    not_supported,
    port_errors,
    required,
)
from quorate.simulator.apiserver.validation.meta import labels

# Validation of the cluster IPs and IP families of a Service, and of their changes.
#
# (Kubernetes: pkg/apis/core/validation, ValidateServiceClusterIPsRelatedFields and the upgrade/downgrade rules.)
# The allocation of cluster IPs calls `address_fields` too, as it needs valid addresses.

FAMILIES = ("IPv4", "IPv6")
POLICIES = ("PreferDualStack", "RequireDualStack", "SingleStack")
NONE = "None"
_IPS, _FAMILIES = "spec.clusterIPs", "spec.ipFamilies"


def is_headless(spec: Obj) -> bool:
    ips = spec.get("clusterIPs")
    return bool(ips) and ips[0] == NONE if ips else spec.get("clusterIP") == NONE


def family_of(ip: str) -> str:
    return "IPv6" if ":" in ip else "IPv4"


def address_fields(spec: Obj) -> list[FieldError]:
    """Validate clusterIP, clusterIPs, ipFamilies and ipFamilyPolicy; an ExternalName Service has none."""
    if spec.get("type") == "ExternalName":
        return []
    ips: list[str] = spec.get("clusterIPs") or []
    errors = _same(spec.get("clusterIP") or "", ips) + _families(spec)
    policy = spec.get("ipFamilyPolicy")
    if policy is not None and policy not in POLICIES:
        errors.append(not_supported("spec.ipFamilyPolicy", policy, POLICIES))
    has_errors = False
    for i, ip in enumerate(ips):
        if i == 0 and ip == NONE:
            if len(ips) > 1:
                has_errors = True
                errors.append(invalid(_IPS, ips, "'None' must be the first and only value"))
            continue
        new_errors = each_invalid(f"{_IPS}[{i}]", ip, ip_errors(ip))
        has_errors = has_errors or bool(new_errors)
        errors += new_errors
    if len(ips) > 2:
        errors.append(invalid(_IPS, ips, "may only hold up to 2 values"))
    if has_errors:
        return errors
    if len(ips) > 1 and len({family_of(ip) for ip in ips}) < 2:
        errors.append(invalid(_IPS, ips, "may specify no more than one IP for each IP family"))
    if not is_headless(spec):
        for i, (ip, family) in enumerate(zip(ips, spec.get("ipFamilies") or (), strict=False)):
            if family in FAMILIES and family_of(ip) != family:
                detail = f"expected an {family} value as indicated by `ipFamilies[{i}]`"
                errors.append(invalid(f"{_IPS}[{i}]", ip, detail))
    return errors


def _same(ip: str, ips: list[str]) -> list[FieldError]:
    if ip and not ips:
        return [required(_IPS)]
    if ip and ips[0] != ip:
        return [invalid(_IPS, ips, "first value must match `clusterIP`")]
    if ips and not ip:
        return [invalid(_IPS, ips, "must be empty when `clusterIP` is not specified")]
    return []


def _families(spec: Obj) -> list[FieldError]:
    errors: list[FieldError] = []
    seen: set[str] = set()
    for i, family in enumerate(spec.get("ipFamilies") or ()):
        if family not in FAMILIES:
            errors.append(not_supported(f"{_FAMILIES}[{i}]", family, FAMILIES))
        if family in seen:
            errors.append(duplicate(f"{_FAMILIES}[{i}]", family))
        seen.add(family)
    return errors


def address_changes(new: Obj, old: Obj) -> list[FieldError]:
    """Validate that cluster IPs and families do not change, unless the Service becomes or was an ExternalName."""
    if "ExternalName" in (new.get("type"), old.get("type")):
        return []
    errors: list[FieldError] = []
    if not (is_headless(new) and is_headless(old)):
        errors += _unchanged(_IPS, "primary clusterIP can not be unset", new.get("clusterIPs"), old.get("clusterIPs"))
    if is_headless(new) == is_headless(old):
        gone = "primary ipFamily can not be unset"
        errors += _unchanged(_FAMILIES, gone, new.get("ipFamilies"), old.get("ipFamilies"))
    return errors


def _unchanged(field: str, gone: str, new: Any, old: Any) -> list[FieldError]:
    """Validate a list of at most two items: none may change, only the second may be added or removed."""
    new, old = new or [], old or []
    if old and not new:
        return [invalid(f"{field}[0]", None, gone)]
    return [
        invalid(f"{field}[{i}]", new, "may not change once set")
        for i, (ip, old_ip) in enumerate(zip(new, old, strict=False))
        if ip != old_ip
    ]


RESOURCE = "services"
TYPES = ("ClusterIP", "ExternalName", "LoadBalancer", "NodePort")
AFFINITIES = ("ClientIP", "None")
TRAFFIC = ("Cluster", "Local")
DISTRIBUTIONS = ("PreferClose", "PreferSameNode", "PreferSameZone")
MAX_AFFINITY_SECONDS = 86400
KUBELET_PORT = 10250
_SOURCES_ANNOTATION = "service.beta.kubernetes.io/load-balancer-source-ranges"
_LB_ONLY = "may only be used when `type` is 'LoadBalancer'"


def needs_health_check(spec: Obj) -> bool:
    """Whether the load balancer needs a health check of each node (externalTrafficPolicy Local)."""
    return spec.get("type") == "LoadBalancer" and spec.get("externalTrafficPolicy") == "Local"


def validate(obj: Obj) -> list[FieldError]:
    spec: Obj = obj.get("spec") or {}
    kind = spec.get("type") or ""
    ports: list[Obj] = spec.get("ports") or []
    errors: list[FieldError] = []
    if not ports and not is_headless(spec) and kind != "ExternalName":
        errors.append(required("spec.ports"))
    errors += _type_errors(spec, kind)
    errors += service_ports.validate_ports(ports)
    errors += labels("spec.selector", spec.get("selector"))
    errors += _affinity(spec)
    errors += address_fields(spec)
    for i, ip in enumerate(spec.get("externalIPs") or ()):
        errors += each_invalid(f"spec.externalIPs[{i}]", ip, ip_errors(ip) or special_errors(ip))
    if not kind:
        errors.append(required("spec.type"))
    elif kind not in TYPES:
        errors.append(not_supported("spec.type", kind, TYPES))
    errors += service_ports.unique_ports(spec)
    errors += _sources(obj, spec, kind) + _load_balancer(spec, kind)
    errors += _traffic(spec, kind)
    return errors


def _type_errors(spec: Obj, kind: str) -> list[FieldError]:
    if kind in ("LoadBalancer", "NodePort"):
        errors = _kubelet_port(spec) if kind == "LoadBalancer" else []
        if is_headless(spec):
            errors.append(invalid("spec.clusterIPs[0]", "None", f"may not be set to 'None' for {kind} services"))
        return errors
    if kind != "ExternalName":
        return []
    detail = "may not be set for ExternalName services"
    errors = [forbidden(f"spec.{f}", detail) for f in ("clusterIPs", "ipFamilies", "ipFamilyPolicy") if spec.get(f)]
    name = (spec.get("externalName") or "").removesuffix(".")
    if not name:
        return [*errors, required("spec.externalName")]
    return [*errors, *each_invalid("spec.externalName", name, dns1123_subdomain_errors(name))]


def _kubelet_port(spec: Obj) -> list[FieldError]:
    detail = f"may not expose port {KUBELET_PORT} externally since it is used by kubelet"
    ports = enumerate(spec.get("ports") or ())
    return [invalid(f"spec.ports[{i}]", KUBELET_PORT, detail) for i, port in ports if port.get("port") == KUBELET_PORT]


def _affinity(spec: Obj) -> list[FieldError]:
    affinity, at = spec.get("sessionAffinity") or "", "spec.sessionAffinityConfig"
    if not affinity:
        return [required("spec.sessionAffinity")]
    if affinity not in AFFINITIES:
        return [not_supported("spec.sessionAffinity", affinity, AFFINITIES)]
    config = spec.get("sessionAffinityConfig")
    if affinity == "None":
        return [forbidden(at, "must not be set when session affinity is None")] if config is not None else []
    seconds = ((config or {}).get("clientIP") or {}).get("timeoutSeconds")
    if seconds is None:
        return [required(at, "when session affinity type is ClientIP")]
    if 0 < seconds <= MAX_AFFINITY_SECONDS:
        return []
    detail = f"must be greater than 0 and less than {MAX_AFFINITY_SECONDS}"
    return [invalid(f"{at}.clientIP.timeoutSeconds", seconds, detail)]


def _sources(obj: Obj, spec: Obj, kind: str) -> list[FieldError]:
    """Validate loadBalancerSourceRanges, or else the annotation for it."""
    ranges = spec.get("loadBalancerSourceRanges")
    noted = (obj["metadata"].get("annotations") or {}).get(_SOURCES_ANNOTATION)
    if ranges:
        at = "spec.LoadBalancerSourceRanges"
        rows = [(f"{at}[{i}]", text) for i, text in enumerate(ranges)]
    elif noted is not None:
        at = f"metadata.annotations[{_SOURCES_ANNOTATION}]"
        rows = [(at, text) for text in noted.split(",")] if noted.strip() else []
    else:
        return []
    errors = [] if kind == "LoadBalancer" else [forbidden(at, _LB_ONLY)]
    return errors + [
        error for field, text in rows for error in each_invalid(field, text.strip(), cidr_errors(text.strip()))
    ]


def _load_balancer(spec: Obj, kind: str) -> list[FieldError]:
    errors: list[FieldError] = []
    balanced = kind == "LoadBalancer"
    if spec.get("allocateLoadBalancerNodePorts") is not None and not balanced:
        errors.append(forbidden("spec.allocateLoadBalancerNodePorts", _LB_ONLY))
    name = spec.get("loadBalancerClass")
    if name is not None:
        if balanced:
            errors += each_invalid("spec.loadBalancerClass", name, qualified_name_errors(name))
        else:
            errors.append(forbidden("spec.loadBalancerClass", _LB_ONLY))
    return errors


def _traffic(spec: Obj, kind: str) -> list[FieldError]:
    errors: list[FieldError] = []
    at, policy = "spec.externalTrafficPolicy", spec.get("externalTrafficPolicy") or ""
    if not externally_accessible(spec):
        if policy:
            errors.append(invalid(at, policy, "may only be set for externally-accessible services"))
    elif not policy:
        errors.append(required(at))
    elif policy not in TRAFFIC:
        errors.append(not_supported(at, policy, TRAFFIC))
    at, port = "spec.healthCheckNodePort", spec.get("healthCheckNodePort") or 0
    if not needs_health_check(spec):
        if port:
            detail = "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'"
            errors.append(invalid(at, port, detail))
    elif not port:
        errors.append(required(at))
    else:
        errors += each_invalid(at, port, port_errors(port))
    inside = spec.get("internalTrafficPolicy")
    if inside is None and kind in INSIDE:
        errors.append(required("spec.internalTrafficPolicy"))
    elif inside is not None and inside not in TRAFFIC:
        errors.append(not_supported("spec.internalTrafficPolicy", inside, TRAFFIC))
    spread = spec.get("trafficDistribution")
    if spread is not None and spread not in DISTRIBUTIONS:
        errors.append(not_supported("spec.trafficDistribution", spread, DISTRIBUTIONS))
    return errors


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    spec, old_spec = new.get("spec") or {}, old.get("spec") or {}
    errors = address_changes(spec, old_spec)
    if spec.get("type") == old_spec.get("type") == "LoadBalancer":
        name = spec.get("loadBalancerClass")
        if name != old_spec.get("loadBalancerClass"):
            errors.append(invalid("spec.loadBalancerClass", name, "may not change once set"))
    checked = needs_health_check(spec) and needs_health_check(old_spec)
    if checked and spec.get("healthCheckNodePort") != old_spec.get("healthCheckNodePort"):
        errors.append(forbidden("spec.healthCheckNodePort", "field is immutable"))
    return errors + validate(new)


def validate_status_update(new: Obj, old: Obj) -> list[FieldError]:
    ingress = ((new.get("status") or {}).get("loadBalancer") or {}).get("ingress")
    if ingress and (new.get("spec") or {}).get("type") != "LoadBalancer":
        detail = "may only be used when `spec.type` is 'LoadBalancer'"
        return [forbidden("status.loadBalancer.ingress", detail)]
    return []
