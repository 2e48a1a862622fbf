"""Services in the API server: their IP families, cluster IPs and node ports."""

from collections.abc import Callable, Iterable
from functools import lru_cache
from ipaddress import AddressValueError, IPv4Address, IPv4Network
from typing import Any, TypeVar

from quorate.kube import Obj
from quorate.kube.api_resources import by_resource
from quorate.kube.errors import StatusError
from quorate.kube.objects import spec_of, uid_of, without
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.conversion import get_view
from quorate.simulator.apiserver.defaults.core import INSIDE, externally_accessible
from quorate.simulator.apiserver.validation.errors import FieldError, invalid, status_error
from quorate.simulator.apiserver.validation.fields import errors_of
from quorate.simulator.apiserver.validation.services import address_fields, family_of, is_headless, needs_health_check
from quorate.simulator.loop import RandomStreams

# Validates and defaults the IP families of a Service.
#
# (Kubernetes: pkg/registry/core/service/storage/alloc.go, initIPFamilyFields.) This cluster supports only IPv4.

FAMILY = "IPv4"
SINGLE, PREFER, REQUIRE = "SingleStack", "PreferDualStack", "RequireDualStack"
_POLICY = "spec.ipFamilyPolicy"


def init_ip_families(spec: Obj, old: Obj | None) -> list[FieldError]:
    """Set ipFamilyPolicy and ipFamilies in place on a copied spec. Returns errors."""
    if spec.get("type") == "ExternalName" or _is_unchanged_preference(spec, old):
        return []
    headless = is_headless(spec)
    without_selector = headless and not spec.get("selector")
    if spec.get("ipFamilyPolicy") is None:
        old_policy = (old or {}).get("ipFamilyPolicy")
        # The endpoints of a headless Service without selector are created manually, and can be of both families.
        spec["ipFamilyPolicy"] = old_policy or (REQUIRE if without_selector else SINGLE)
    policy = spec["ipFamilyPolicy"]
    errors = errors_of(address_fields, spec, "spec") or _policy_errors(spec, old, policy) or _infer_from_addresses(spec)
    if errors:
        return errors
    families: list[str] = spec.get("ipFamilies") or []
    if without_selector:
        families = families or [FAMILY]
        if len(families) < 2 and policy != SINGLE:
            families = [*families, "IPv6" if families[0] == FAMILY else FAMILY]
        spec["ipFamilies"] = families
        return []
    if policy == REQUIRE:
        errors.append(invalid(_POLICY, policy, "this cluster is not configured for dual-stack services"))
    for i, family in enumerate(families):
        if family != FAMILY:
            errors.append(invalid(f"spec.ipFamilies[{i}]", family, "not configured on this cluster"))
    if not errors:
        spec["ipFamilies"] = families or [FAMILY]
    return errors


def _is_unchanged_preference(spec: Obj, old: Obj | None) -> bool:
    """Whether an update leaves the families of a PreferDualStack Service unchanged."""
    if old is None or not spec.get("ipFamilyPolicy") == old.get("ipFamilyPolicy") == PREFER:
        return False
    return all(_values(spec, f) == _values(old, f) for f in ("clusterIPs", "ipFamilies"))


def _values(spec: Obj, field: str) -> list[Any]:
    return spec.get(field) or []


def _policy_errors(spec: Obj, old: Obj | None, policy: str) -> list[FieldError]:
    errors: list[FieldError] = []
    for field, one, many in (("clusterIPs", "cluster IP", "cluster IPs"), ("ipFamilies", "IP family", "IP families")):
        values, old_values = _values(spec, field), _values(old or {}, field)
        if policy == SINGLE:
            if len(values) > 1 and values == old_values:
                spec[field] = values = values[:1]
            if len(values) > 1:
                message = f"must be 'RequireDualStack' or 'PreferDualStack' when multiple {many} are specified"
                errors.append(invalid(_POLICY, policy, message))
        elif len(old_values) > 1 and values == old_values[:1]:
            errors.append(invalid(_POLICY, policy, f"must be 'SingleStack' to release the secondary {one}"))
    return errors


def _infer_from_addresses(spec: Obj) -> list[FieldError]:
    """Derive the families from the requested addresses."""
    ips, families = _values(spec, "clusterIPs"), _values(spec, "ipFamilies")
    for i, ip in enumerate(ips):
        if ip == "None":
            break
        if i < len(families):
            continue
        family = family_of(ip)
        if family != FAMILY:
            return [invalid(f"spec.clusterIPs[{i}]", ips, f"{family} is not configured on this cluster")]
        families = [*families, family]
    if families:
        spec["ipFamilies"] = families
    return []


# Cluster IPs and node ports in use, computed from the existing Services.


def node_ports(spec: Obj) -> Iterable[int]:
    """Yield the node ports of a Service, including its healthCheckNodePort."""
    for port in spec.get("ports") or ():
        if port.get("nodePort"):
            yield port["nodePort"]
    if spec.get("healthCheckNodePort"):
        yield spec["healthCheckNodePort"]


class ServiceAllocations:
    """The uid of the Service for each cluster IP and node port in use. Implements `View`."""

    resources: tuple[str, ...] = ("services",)

    def __init__(self) -> None:
        self.addresses: dict[str, str] = {}
        self.ports: dict[int, str] = {}

    def apply(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        if old is not None:
            uid, spec = uid_of(old), spec_of(old)
            for ip in spec.get("clusterIPs") or ():
                if self.addresses.get(ip) == uid:
                    del self.addresses[ip]
            for port in node_ports(spec):
                if self.ports.get(port) == uid:
                    del self.ports[port]
        if new is not None:
            uid, spec = uid_of(new), spec_of(new)
            self.addresses.update((ip, uid) for ip in spec.get("clusterIPs") or () if ip != "None")
            self.ports.update((port, uid) for port in node_ports(spec))


# Adjusts the spec of a written Service: keeps allocated fields, drops those that its type does not have.
#
# (Kubernetes: pkg/registry/core/service, patchAllocatedValues, normalizeClusterIPs and dropTypeDependentFields.)
# The functions change copied specs in place.


def needs_cluster_ip(spec: Obj) -> bool:
    return spec.get("type") != "ExternalName"


def needs_node_ports(spec: Obj) -> bool:
    return spec.get("type") in ("NodePort", "LoadBalancer")


def patch_allocated_values(spec: Obj, old: Obj) -> None:
    """Keep allocated fields that the client leaves out."""
    if needs_cluster_ip(spec) and needs_cluster_ip(old):
        if not spec.get("clusterIP") and old.get("clusterIP"):
            spec["clusterIP"] = old["clusterIP"]
        if not spec.get("clusterIPs") and old.get("clusterIPs") and spec.get("clusterIP") == old.get("clusterIP"):
            spec["clusterIPs"] = old["clusterIPs"]
    if needs_node_ports(spec) and needs_node_ports(old):
        used = {p["nodePort"] for p in spec.get("ports") or () if p.get("nodePort")}
        old_ports = {
            p.get("name") or "": p.get("nodePort") for p in old.get("ports") or () if p.get("nodePort") not in used
        }
        ports = []
        for port in spec.get("ports") or ():
            old_port = old_ports.get(port.get("name") or "")
            if not port.get("nodePort") and old_port and old_port not in used:
                used.add(old_port)
                port = {**port, "nodePort": old_port}
            ports.append(port)
        spec["ports"] = ports
    if needs_health_check(spec) and needs_health_check(old) and not spec.get("healthCheckNodePort"):
        spec["healthCheckNodePort"] = old.get("healthCheckNodePort")


def normalize_cluster_ips(spec: Obj, old: Obj | None) -> None:
    """Make clusterIP and clusterIPs consistent. The field that the client has changed wins."""
    ip, ips = spec.get("clusterIP") or "", spec.get("clusterIPs") or []
    if old is None:
        if ip and not ips:
            spec["clusterIPs"] = [ip]
        return
    old_ip, old_ips = old.get("clusterIP") or "", old.get("clusterIPs") or []
    if ip != old_ip and ips == old_ips:
        if ip:
            spec["clusterIPs"] = [ip, *ips[1:]]
        else:
            spec.pop("clusterIPs", None)
    elif ip == old_ip and ips != old_ips and not ips:
        spec.pop("clusterIP", None)


_TYPE_DEPENDENT: tuple[tuple[Callable[[Obj], bool], tuple[str, ...]], ...] = (
    (needs_cluster_ip, ("ipFamilies", "ipFamilyPolicy")),
    (lambda spec: spec.get("type") in INSIDE, ("internalTrafficPolicy",)),
    (needs_health_check, ("healthCheckNodePort",)),
    (externally_accessible, ("externalTrafficPolicy",)),
    (lambda spec: spec.get("type") == "LoadBalancer", ("loadBalancerClass", "allocateLoadBalancerNodePorts")),
    (lambda spec: spec.get("type") == "ExternalName", ("externalName",)),
)


def drop_type_dependent_fields(spec: Obj, old: Obj) -> None:
    """After a change of type, drop the fields that the new type does not have, unless the client has changed them, too."""
    if (
        needs_cluster_ip(old)
        and not needs_cluster_ip(spec)
        and (spec.get("clusterIP") or "") in ("", old.get("clusterIP"))
    ):
        spec.pop("clusterIP", None)
        spec.pop("clusterIPs", None)
    if needs_node_ports(old) and not needs_node_ports(spec):
        old_ports = {p.get("nodePort") for p in old.get("ports") or ()}
        spec["ports"] = [
            without(p, "nodePort") if p.get("nodePort") in old_ports else p for p in spec.get("ports") or ()
        ]
    lost = [field for has, fields in _TYPE_DEPENDENT if has(old) and not has(spec) for field in fields]
    for field in lost:
        if spec.get(field) == old.get(field):
            spec.pop(field, None)


# Allocates cluster IPs, IP families and node ports to Services.
#
# (Kubernetes: pkg/registry/core/service/storage/alloc.go, and the ipallocator and portallocator packages.)

T = TypeVar("T")

SERVICE_CIDR = IPv4Network("10.96.0.0/12")
"""The range of cluster IPs, unless there is a ServiceCIDR named kubernetes."""
NODE_PORT_RANGE = range(30000, 32768)
STATIC_NODE_PORTS = 86
_PORT_RANGE = f"The range of valid ports is {NODE_PORT_RANGE[0]}-{NODE_PORT_RANGE[-1]}"
_ALLOCATED = "provided {} is already allocated"


def allocate(obj: Obj, reader: Reader, rng: RandomStreams) -> Obj:
    """Return a new or changed Service with its allocated fields. Raises StatusError: 422, or 500 if a range is used up.

    Existing allocations stay, even if the request leaves them out.
    """
    meta = obj["metadata"]
    old = reader.get("services", meta["namespace"], meta["name"])
    if old is not None and uid_of(old) != meta["uid"]:
        old = None
    old_spec: Obj | None = spec_of(old) if old is not None else None
    requested = spec_of(obj)
    if old_spec is not None and old_spec == requested:
        return obj
    spec = dict(requested)
    if old_spec is not None:
        patch_allocated_values(spec, old_spec)
    normalize_cluster_ips(spec, old_spec)
    _raise_if(meta["name"], init_ip_families(spec, old_spec))
    allocations = get_view(reader, ServiceAllocations)
    if needs_cluster_ip(spec) and not is_headless(spec) and (old_spec is None or not needs_cluster_ip(old_spec)):
        _address(spec, meta, allocations, rng, service_range(reader))
    if needs_node_ports(spec):
        _node_ports(spec, old_spec, meta, allocations, rng)
    if needs_health_check(spec) and (old_spec is None or not needs_health_check(old_spec)):
        _health_check(spec, meta, allocations, rng)
    if old_spec is not None:
        drop_type_dependent_fields(spec, old_spec)
    return {**obj, "spec": spec}


def service_range(reader: Reader) -> IPv4Network:
    """Return the range of cluster IPs. Its first address is that of the Service default/kubernetes."""
    service_cidr = reader.get("servicecidrs.networking.k8s.io", "", "kubernetes")
    cidrs = service_cidr["spec"]["cidrs"] if service_cidr is not None else []
    return next((_network(cidr) for cidr in cidrs if ":" not in cidr), SERVICE_CIDR)


@lru_cache
def _network(cidr: str) -> IPv4Network:
    return IPv4Network(cidr)


def _static_addresses(addresses: IPv4Network) -> int:
    """Return how many addresses at the start are only allocated if the client requests them or the rest is used up.

    (Kubernetes: calculateRangeOffset.)
    """
    size = addresses.num_addresses
    return min(max(16, size // 16), 256) if size > 16 else 0


def _raise_if(name: str, errors: list[FieldError]) -> None:
    if errors:
        kind = by_resource("services")
        assert kind is not None
        raise status_error(kind, name, errors)


def _address(spec: Obj, meta: Obj, allocations: ServiceAllocations, rng: RandomStreams, addresses: IPv4Network) -> None:
    ips = spec.get("clusterIPs") or []
    ip = ips[0] if ips else ""
    if ip:
        message = _ip_error(ip, meta["uid"], allocations, addresses)
        if message:
            _raise_if(meta["name"], [invalid("spec.clusterIPs", ips, f"failed to allocate IP {ip}: {message}")])
    elif (meta["namespace"], meta["name"]) == ("default", "kubernetes"):
        ip = str(addresses[1])
    else:
        size, static = addresses.num_addresses - 2, _static_addresses(addresses)
        candidate = _draw_free(
            rng, "service-address", size, static, lambda offset: str(addresses[offset + 1]), allocations.addresses
        )
        if candidate is None:
            raise StatusError("InternalError", "Internal error occurred: failed to allocate a serviceIP: range is full")
        ip = candidate
    spec["clusterIP"], spec["clusterIPs"] = ip, [ip]


def _ip_error(ip: str, uid: str, allocations: ServiceAllocations, addresses: IPv4Network) -> str:
    outside = f"the provided IP ({ip}) is not in the valid range. The range of valid IPs is {addresses}"
    try:
        address = IPv4Address(ip)
    except AddressValueError:
        return outside
    if address not in addresses or address in (addresses[0], addresses[-1]):
        return outside
    return _ALLOCATED.format("IP") if allocations.addresses.get(ip, uid) != uid else ""


def _draw_free(
    rng: RandomStreams, stream: str, size: int, static: int, value_at: Callable[[int], T], in_use: dict[T, str]
) -> T | None:
    """Return a random free value; from the static part at the start of the range only if the rest is used up."""
    rng_stream = rng.stream(stream)
    for first, last in ((static, size), (0, static)) if static else ((0, size),):
        start, span = rng_stream.randrange(first, last), last - first
        for i in range(span):
            candidate = value_at(first + (start - first + i) % span)
            if candidate not in in_use:
                return candidate
    return None


def _node_ports(
    spec: Obj, old_spec: Obj | None, meta: Obj, allocations: ServiceAllocations, rng: RandomStreams
) -> None:
    """Allocate node ports. Ports with the same number share one, whatever their protocol."""
    needs_ports = spec.get("type") == "NodePort" or spec.get("allocateLoadBalancerNodePorts") is not False
    spec_ports: list[Obj] = spec.get("ports") or []
    old_ports = set(node_ports(old_spec)) if old_spec is not None else set()
    by_port_number: dict[int, int] = {}
    if old_spec is None:
        by_port_number = {p.get("port", 0): p["nodePort"] for p in reversed(spec_ports) if p.get("nodePort")}
    in_use = dict(allocations.ports)
    ports: list[Obj] = []
    for i, port in enumerate(spec_ports):
        number = port.get("nodePort") or 0
        if number:
            message = "" if number in old_ports else _port_error(number, meta["uid"], allocations)
            if message:
                _raise_if(meta["name"], [invalid(f"spec.ports[{i}].nodePort", number, message)])
        elif needs_ports:
            number = by_port_number.get(port.get("port", 0)) or _draw_port(rng, in_use)
            if old_spec is None:
                by_port_number[port.get("port", 0)] = number
            port = {**port, "nodePort": number}
        if number:
            in_use[number] = meta["uid"]
        ports.append(port)
    if spec_ports:
        spec["ports"] = ports


def _draw_port(rng: RandomStreams, in_use: dict[int, str]) -> int:
    candidate = _draw_free(
        rng, "node-port", len(NODE_PORT_RANGE), STATIC_NODE_PORTS, NODE_PORT_RANGE.__getitem__, in_use
    )
    if candidate is None:
        raise StatusError("InternalError", "Internal error occurred: failed to allocate a nodePort: range is full")
    return candidate


def _port_error(number: int, uid: str, allocations: ServiceAllocations) -> str:
    if number not in NODE_PORT_RANGE:
        return f"provided port is not in the valid range. {_PORT_RANGE}"
    return _ALLOCATED.format("port") if allocations.ports.get(number, uid) != uid else ""


def _health_check(spec: Obj, meta: Obj, allocations: ServiceAllocations, rng: RandomStreams) -> None:
    number = spec.get("healthCheckNodePort") or 0
    if number:
        message = _port_error(number, meta["uid"], allocations)
        if message:
            failed = f"failed to allocate requested HealthCheck NodePort {number}: {message}"
            raise StatusError("InternalError", f"Internal error occurred: {failed}")
        return
    in_use = dict(allocations.ports)
    in_use.update((port, meta["uid"]) for port in node_ports(spec))
    spec["healthCheckNodePort"] = _draw_port(rng, in_use)
