"""Allocates cluster IPs, IP families and node ports to Services.

(Kubernetes: pkg/registry/core/service/storage/alloc.go, and the ipallocator and portallocator packages.)
"""

from collections.abc import Callable
from functools import lru_cache
from ipaddress import AddressValueError, IPv4Address, IPv4Network
from typing import TypeVar

from quorate.kube import Obj
from quorate.kube.api_resources import by_resource
from quorate.kube.errors import StatusError
from quorate.kube.ports import Reader
from quorate.simulator.apiserver import ip_families
from quorate.simulator.apiserver.service_allocations import ServiceAllocations, node_ports
from quorate.simulator.apiserver.service_changes import (
    drop_type_dependent_fields,
    needs_cluster_ip,
    needs_node_ports,
    normalize_cluster_ips,
    patch_allocated_values,
)
from quorate.simulator.apiserver.validation.errors import FieldError, invalid, status_error
from quorate.simulator.apiserver.validation.service import needs_health_check
from quorate.simulator.apiserver.validation.service_addresses import is_headless
from quorate.simulator.apiserver.views import get_view
from quorate.simulator.random_streams import RandomStreams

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
    if old is not None and old["metadata"]["uid"] != meta["uid"]:
        old = None
    old_spec: Obj | None = (old.get("spec") or {}) if old is not None else None
    requested = obj.get("spec") or {}
    if old_spec is not None and old_spec == requested:
        return obj
    spec = dict(requested)
    if old_spec is not None:
        patch_allocated_values(spec, old_spec)
    normalize_cluster_ips(spec, old_spec)
    _raise_if(meta["name"], ip_families.init_ip_families(spec, old_spec))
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
