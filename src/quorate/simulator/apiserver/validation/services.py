"""Validation of Service, Endpoints and EndpointSlice (Kubernetes: pkg/apis/core/validation, pkg/apis/discovery/validation)."""

from functools import lru_cache, partial

from quorate.kube import Obj
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors, qualified_name_errors
from quorate.simulator.apiserver.defaults.core import INSIDE, externally_accessible
from quorate.simulator.apiserver.validation import meta
from quorate.simulator.apiserver.validation.fields import Fields, Rules, errors_of
from quorate.simulator.apiserver.validation.formats import (
    IPV4,
    PROTOCOLS,
    Errors,
    cidr_errors,
    ip_errors,
    ip_version,
    port_errors,
    port_or_name_errors,
    special_errors,
)
from quorate.simulator.apiserver.validation.internal_form import internal_struct

FAMILIES = ("IPv4", "IPv6")
NONE = "None"
TRAFFIC = ("Cluster", "Local")
MAX_AFFINITY_SECONDS = 86400
KUBELET_PORT = 10250
_SOURCES_ANNOTATION = "service.beta.kubernetes.io/load-balancer-source-ranges"
_LB_ONLY = "may only be used when `type` is 'LoadBalancer'"
ADDRESS_TYPES = ("FQDN", "IPv4", "IPv6")
MAX_ENDPOINTS, MAX_ADDRESSES, MAX_PORTS = 1000, 100, 20_000


def is_headless(spec: Obj) -> bool:
    ips = spec.get("clusterIPs")
    return bool(ips) and ips[0] == NONE if ips else spec.get("clusterIP") == NONE


def family_of(ip: str) -> str:
    return "IPv6" if ":" in ip else "IPv4"


def needs_health_check(spec: Obj) -> bool:
    """Whether the load balancer needs a health check of each node (externalTrafficPolicy Local)."""
    return spec.get("type") == "LoadBalancer" and spec.get("externalTrafficPolicy") == "Local"


def _service(obj: Fields) -> None:
    spec = obj.child("spec")
    if not is_headless(spec) and spec.get("type") != "ExternalName":
        spec.require("ports")
    _by_type(spec)
    ports, names = spec.each("ports"), set[str]()
    for port in ports:
        if port.get("name") or len(ports) > 1:
            port.check_required("name", dns1123_label_errors)
        if port.get("name"):
            port.unique("name", names)
        port.check_number("port", port_errors)
        port.one_of_required("protocol", PROTOCOLS)
        port.check_number("targetPort", port_or_name_errors)
        port.check_if_set("appProtocol", qualified_name_errors)
    meta.labels(spec, "selector")
    _session_affinity(spec)
    address_fields(spec)
    spec.check_each("externalIPs", lambda ip: ip_errors(ip) or special_errors(ip))
    spec.one_of_required("type", ("ClusterIP", "ExternalName", "LoadBalancer", "NodePort"))
    _unique_ports(ports, spec.text("type"))
    _load_balancer(obj, spec)
    _traffic(spec)


def _by_type(spec: Fields) -> None:
    kind = spec.get("type")
    for port in spec.each("ports") if kind == "LoadBalancer" else ():
        if port.get("port") == KUBELET_PORT:
            port.invalid("", f"may not expose port {KUBELET_PORT} externally since it is used by kubelet", KUBELET_PORT)
    if kind in ("LoadBalancer", "NodePort") and is_headless(spec):
        spec.invalid("clusterIPs[0]", f"may not be set to 'None' for {kind} services", NONE)
    if kind == "ExternalName":
        for name in filter(spec.get, ("clusterIPs", "ipFamilies", "ipFamilyPolicy")):
            spec.forbidden(name, "may not be set for ExternalName services")
        without_dot = spec.child("", {"externalName": spec.text("externalName").removesuffix(".")})
        without_dot.check_required("externalName", dns1123_subdomain_errors)


def _unique_ports(ports: list[Fields], kind: str) -> None:
    """Validate that ports and node ports are unique by protocol, and that a ClusterIP Service has no node ports."""
    with_node_port = [port for port in ports if port.get("nodePort")]
    for port in with_node_port if kind == "ClusterIP" else ():
        port.forbidden("nodePort", "may not be used when `type` is 'ClusterIP'")
    for port in _repeating(with_node_port, "nodePort"):
        port.duplicate("nodePort")
    for port in _repeating(ports, "port"):
        key = {"protocol": port.text("protocol"), "port": port.number("port")}
        port.duplicate(
            "", internal_struct(key, name="", protocol="", appProtocol=None, port=0, targetPort=0, nodePort=0)
        )


def _repeating(ports: list[Fields], name: str) -> list[Fields]:
    keys = [(port.text("protocol"), port.number(name)) for port in ports]
    return [port for i, port in enumerate(ports) if keys.index(keys[i]) < i]


def _session_affinity(spec: Fields) -> None:
    if not spec.one_of_required("sessionAffinity", ("ClientIP", "None")):
        return
    client = spec.child("sessionAffinityConfig").child("clientIP")
    if spec["sessionAffinity"] == "None":
        spec.forbid("sessionAffinityConfig", detail="must not be set when session affinity is None")
    elif client.has("timeoutSeconds"):
        client.within(
            "timeoutSeconds", 1, MAX_AFFINITY_SECONDS, f"must be greater than 0 and less than {MAX_AFFINITY_SECONDS}"
        )
    else:
        spec.required("sessionAffinityConfig", "when session affinity type is ClientIP")


def _load_balancer(obj: Fields, spec: Fields) -> None:
    """Validate the fields of load balancers. The annotation stands in for absent loadBalancerSourceRanges."""
    noted = (obj["metadata"].get("annotations") or {}).get(_SOURCES_ANNOTATION)
    at, ranges = "", []
    if spec.get("loadBalancerSourceRanges"):
        at = "spec.LoadBalancerSourceRanges"
        ranges = [(f"{at}[{i}]", text) for i, text in enumerate(spec["loadBalancerSourceRanges"])]
    elif noted is not None:
        at = f"metadata.annotations[{_SOURCES_ANNOTATION}]"
        ranges = [(at, text) for text in noted.split(",")] if noted.strip() else []
    if at and spec.get("type") != "LoadBalancer":
        obj.forbidden(at, _LB_ONLY)
    for at, text in ranges:
        obj.check(at, cidr_errors, text.strip())
    if spec.get("type") == "LoadBalancer":
        spec.check_if_set("loadBalancerClass", qualified_name_errors)
    else:
        spec.forbid("allocateLoadBalancerNodePorts", "loadBalancerClass", detail=_LB_ONLY)


def _traffic(spec: Fields) -> None:
    if externally_accessible(spec):
        spec.one_of_required("externalTrafficPolicy", TRAFFIC)
    elif spec.get("externalTrafficPolicy"):
        spec.invalid("externalTrafficPolicy", "may only be set for externally-accessible services")
    if needs_health_check(spec):
        spec.check_required("healthCheckNodePort", port_errors)
    elif spec.get("healthCheckNodePort"):
        spec.invalid(
            "healthCheckNodePort",
            "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'",
        )
    if spec.get("type") in INSIDE:
        spec.require_set("internalTrafficPolicy")
    spec.one_of_if_set("internalTrafficPolicy", TRAFFIC)
    spec.one_of_if_set("trafficDistribution", ("PreferClose", "PreferSameNode", "PreferSameZone"))


def address_fields(spec: Fields) -> None:
    """Validate clusterIP, clusterIPs, ipFamilies and ipFamilyPolicy (ValidateServiceClusterIPsRelatedFields).

    An ExternalName Service has none. The allocation of cluster IPs calls this too, as it needs valid addresses.
    """
    if spec.get("type") == "ExternalName":
        return
    ips: list[str] = spec.get("clusterIPs") or []
    if not spec.get("clusterIP"):
        if ips:
            spec.invalid("clusterIPs", "must be empty when `clusterIP` is not specified")
    elif spec.require("clusterIPs") and ips[0] != spec["clusterIP"]:
        spec.invalid("clusterIPs", "first value must match `clusterIP`")
    spec.unique_choices("ipFamilies", FAMILIES)
    spec.one_of_if_set("ipFamilyPolicy", ("PreferDualStack", "RequireDualStack", "SingleStack"))
    count = len(spec.errors)
    for i, ip in enumerate(ips):
        if i or ip != NONE:
            spec.check(f"clusterIPs[{i}]", ip_errors, ip)
        elif len(ips) > 1:
            spec.invalid("clusterIPs", "'None' must be the first and only value")
    are_addresses = len(spec.errors) == count
    if len(ips) > 2:
        spec.invalid("clusterIPs", "may only hold up to 2 values")
    if not are_addresses or is_headless(spec):
        return
    if len(ips) > 1 and len({family_of(ip) for ip in ips}) < 2:
        spec.invalid("clusterIPs", "may specify no more than one IP for each IP family")
    for i, (ip, family) in enumerate(zip(ips, spec.get("ipFamilies") or (), strict=False)):
        if family in FAMILIES and family_of(ip) != family:
            spec.invalid(f"clusterIPs[{i}]", f"expected an {family} value as indicated by `ipFamilies[{i}]`", ip)


def _service_update(new: Fields, old: Obj) -> None:
    spec, old_spec = new.child("spec"), old.get("spec") or {}
    if "ExternalName" not in (spec.get("type"), old_spec.get("type")):
        if not (is_headless(spec) and is_headless(old_spec)):
            _same_primary(spec, old_spec, "clusterIPs", "primary clusterIP can not be unset")
        if is_headless(spec) == is_headless(old_spec):
            _same_primary(spec, old_spec, "ipFamilies", "primary ipFamily can not be unset")
    name = spec.get("loadBalancerClass")
    if spec.get("type") == old_spec.get("type") == "LoadBalancer" and name != old_spec.get("loadBalancerClass"):
        spec.invalid("loadBalancerClass", "may not change once set", name)
    if needs_health_check(spec) and needs_health_check(old_spec) and spec.changed(old_spec, "healthCheckNodePort"):
        spec.forbidden("healthCheckNodePort", "field is immutable")
    _service(new)


def _same_primary(spec: Fields, old_spec: Obj, name: str, unset_detail: str) -> None:
    """Validate a list of at most two items: none may change, only the second may be added or removed."""
    new, old = spec.get(name) or [], old_spec.get(name) or []
    if old and not new:
        spec.invalid(f"{name}[0]", unset_detail, None)
    for i, (item, old_item) in enumerate(zip(new, old, strict=False)):
        if item != old_item:
            spec.invalid(f"{name}[{i}]", "may not change once set", new)


def _service_status(new: Fields, old: Obj) -> None:
    balancer = new.child("status").child("loadBalancer")
    if balancer.get("ingress") and new.child("spec").get("type") != "LoadBalancer":
        balancer.forbidden("ingress", "may only be used when `spec.type` is 'LoadBalancer'")


# Endpoints and EndpointSlice. Each update repeats almost all addresses, so the verdicts on them are cached.


def _endpoints(obj: Fields) -> None:
    for subset in obj.each("subsets"):
        if not subset.get("addresses") and not subset.get("notReadyAddresses"):
            subset.required("", "must specify `addresses` or `notReadyAddresses`")
        for field in ("addresses", "notReadyAddresses"):
            for i, address in enumerate(subset.get(field) or ()):
                if not _is_valid_address(address.get("ip"), address.get("hostname"), address.get("nodeName")):
                    _address(subset.child(f"{field}[{i}]", address))
        ports = subset.each("ports")
        for port in ports:
            if port.get("name") or len(ports) > 1:
                port.check_required("name", dns1123_label_errors)
            port.check_number("port", port_errors)
            port.one_of_required("protocol", PROTOCOLS)
            port.check_if_set("appProtocol", qualified_name_errors)


@lru_cache(maxsize=4096)
def _is_valid_address(ip: str | None, hostname: str | None, node: str | None) -> bool:
    return not errors_of(_address, {"ip": ip, "hostname": hostname, "nodeName": node})


def _address(address: Fields) -> None:
    is_ip = address.check("ip", ip_errors)
    address.check_unless_empty("hostname", dns1123_label_errors)
    address.check_if_set("nodeName", dns1123_subdomain_errors)
    if is_ip:
        address.check("ip", special_errors)
    else:
        address.invalid("ip", "must be a valid IP address")


def _slice(obj: Fields) -> None:
    kind = obj["addressType"] if obj.one_of_required("addressType", ADDRESS_TYPES) else ""
    for i, endpoint in enumerate(obj.get("endpoints") or ()) if obj.max_items("endpoints", MAX_ENDPOINTS) else ():
        key = (kind, tuple(endpoint.get("addresses") or ()), endpoint.get("hostname"))
        if endpoint.get("deprecatedTopology") or not _is_valid_endpoint(*key):
            _endpoint(obj.child(f"endpoints[{i}]", endpoint), kind)
    names: set[str] = set()
    for port in obj.each("ports") if obj.max_items("ports", MAX_PORTS) else ():
        port.check_unless_empty("name", dns1123_label_errors)
        port.unique("name", names)
        port.check_if_set("port", port_errors)
        port.one_of_required("protocol", PROTOCOLS)
        port.check_if_set("appProtocol", qualified_name_errors)


@lru_cache(maxsize=8192)
def _is_valid_endpoint(kind: str, addresses: tuple[str, ...], hostname: str | None) -> bool:
    return not errors_of(_endpoint, {"addresses": addresses, "hostname": hostname}, "", kind)


def _endpoint(endpoint: Fields, kind: str) -> None:
    """`kind`: the slice's addressType; "" if that is invalid."""
    endpoint.require("addresses", detail="must contain at least 1 address")
    endpoint.max_items("addresses", MAX_ADDRESSES)
    if kind:
        endpoint.check_each("addresses", partial(_address_errors, kind))
    endpoint.check_if_set("hostname", dns1123_label_errors)
    meta.labels(endpoint, "deprecatedTopology")


def _address_errors(kind: str, address: str) -> Errors:
    if kind == "FQDN":
        return dns1123_subdomain_errors(address)
    if (kind == "IPv4" and IPV4.fullmatch(address)) or ip_version(address) == int(kind[-1]):
        return special_errors(address)
    return (f"must be a valid {kind} address",)


def _slice_update(new: Fields, old: Obj) -> None:
    _slice(new)
    if new.changed(old, "addressType"):
        new.immutable("addressType", new.text("addressType"))


RULES = {
    "services": Rules(_service, _service_update, _service_status),
    "endpoints": Rules(_endpoints),
    "endpointslices.discovery.k8s.io": Rules(_slice, _slice_update),
}
