"""Validation of EndpointSlice (Kubernetes: pkg/apis/discovery/validation)."""

from functools import lru_cache
from ipaddress import ip_address

from quorate.kube import Obj
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors, qualified_name_errors
from quorate.simulator.apiserver.validation.errors import (
    IPV4,
    FieldError,
    duplicate,
    each_invalid,
    immutable,
    not_supported,
    port_errors,
    required,
    too_many,
)
from quorate.simulator.apiserver.validation.meta import labels
from quorate.simulator.apiserver.validation.service_ports import PROTOCOLS

RESOURCE = "endpointslices.discovery.k8s.io"
ADDRESS_TYPES = ("FQDN", "IPv4", "IPv6")
MAX_ENDPOINTS, MAX_ADDRESSES, MAX_PORTS = 1000, 100, 20_000
_SPECIAL_IPV4 = ("0.", "127.", "169.254.", "224.")


@lru_cache(maxsize=8192)
def address_errors(address: str, kind: str) -> tuple[str, ...]:
    """Return errors for an endpoint's address of type `kind`."""
    if kind == "FQDN":
        return tuple(dns1123_subdomain_errors(address))
    if kind == "IPv4" and IPV4.fullmatch(address):
        return special_errors(address)
    try:
        ip = ip_address(address)
    except ValueError:
        return (f"must be a valid {kind} address",)
    if ip.version != int(kind[-1]):
        return (f"must be a valid {kind} address",)
    return special_errors(address)


def special_errors(address: str) -> tuple[str, ...]:
    """Return errors for addresses that cannot receive traffic. Addresses that only Go's parser accepts pass."""
    if ":" not in address and not address.startswith(_SPECIAL_IPV4):
        return ()
    try:
        ip = ip_address(address)
    except ValueError:
        return ()
    if ip.is_unspecified:
        return (f"may not be unspecified ({address})",)
    if ip.is_loopback:
        return ("may not be in the loopback range (127.0.0.0/8, ::1/128)",)
    if ip.is_link_local:
        return ("may not be in the link-local range (169.254.0.0/16, fe80::/10)",)
    if address.startswith("224.0.0.") or address.lower().startswith("ff02:"):
        return ("may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)",)
    return ()


def validate(obj: Obj) -> list[FieldError]:
    kind = obj.get("addressType") or ""
    errors: list[FieldError] = []
    if not kind:
        errors.append(required("addressType"))
    elif kind not in ADDRESS_TYPES:
        errors.append(not_supported("addressType", kind, ADDRESS_TYPES))
    errors += _endpoints(obj.get("endpoints") or [], kind)
    return errors + _ports(obj.get("ports") or [])


def _endpoints(endpoints: list[Obj], kind: str) -> list[FieldError]:
    if len(endpoints) > MAX_ENDPOINTS:
        return [too_many("endpoints", len(endpoints), MAX_ENDPOINTS)]
    errors: list[FieldError] = []
    for i, endpoint in enumerate(endpoints):
        addresses = endpoint.get("addresses") or []
        if not addresses:
            errors.append(required(f"endpoints[{i}].addresses", "must contain at least 1 address"))
        elif len(addresses) > MAX_ADDRESSES:
            errors.append(too_many(f"endpoints[{i}].addresses", len(addresses), MAX_ADDRESSES))
        if kind in ADDRESS_TYPES:
            for j, address in enumerate(addresses):
                messages = address_errors(address, kind)
                if messages:
                    errors += each_invalid(f"endpoints[{i}].addresses[{j}]", address, messages)
        name = endpoint.get("hostname")
        if name is not None and dns1123_label_errors(name):
            errors += each_invalid(f"endpoints[{i}].hostname", name, dns1123_label_errors(name))
        if endpoint.get("deprecatedTopology"):
            errors += labels(f"endpoints[{i}].deprecatedTopology", endpoint["deprecatedTopology"])
    return errors


def _ports(ports: list[Obj]) -> list[FieldError]:
    if len(ports) > MAX_PORTS:
        return [too_many("ports", len(ports), MAX_PORTS)]
    errors: list[FieldError] = []
    names: set[str] = set()
    for i, port in enumerate(ports):
        name, protocol = port.get("name") or "", port.get("protocol") or ""
        if name:
            errors += each_invalid(f"ports[{i}].name", name, dns1123_label_errors(name))
        if name in names:
            errors.append(duplicate(f"ports[{i}].name", name))
        names.add(name)
        if port.get("port") is not None:
            errors += each_invalid(f"ports[{i}].port", port["port"], port_errors(port["port"]))
        if not protocol:
            errors.append(required(f"ports[{i}].protocol"))
        elif protocol not in PROTOCOLS:
            errors.append(not_supported(f"ports[{i}].protocol", protocol, PROTOCOLS))
        if port.get("appProtocol") is not None:
            messages = qualified_name_errors(port["appProtocol"])
            errors += each_invalid(f"ports[{i}].appProtocol", port["appProtocol"], messages)
    return errors


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    errors = validate(new)
    if new.get("addressType") != old.get("addressType"):
        errors.append(immutable("addressType", new.get("addressType") or ""))
    return errors
