"""Validation of Endpoints (Kubernetes: pkg/apis/core/validation, ValidateEndpoints)."""

from functools import lru_cache

from quorate.kube import Obj
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors, qualified_name_errors
from quorate.simulator.apiserver.validation.endpointslice import special_errors
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    each_invalid,
    ip_errors,
    not_supported,
    port_errors,
    required,
)
from quorate.simulator.apiserver.validation.service_ports import PROTOCOLS

RESOURCE = "endpoints"


def validate(obj: Obj) -> list[FieldError]:
    errors: list[FieldError] = []
    for i, subset in enumerate(obj.get("subsets") or ()):
        at = f"subsets[{i}]"
        if not subset.get("addresses") and not subset.get("notReadyAddresses"):
            errors.append(required(at, "must specify `addresses` or `notReadyAddresses`"))
        for field in ("addresses", "notReadyAddresses"):
            for j, address in enumerate(subset.get(field) or ()):
                if not _is_valid(address.get("ip") or "", address.get("hostname"), address.get("nodeName")):
                    errors += _address(address, f"{at}.{field}[{j}]")
        ports = subset.get("ports") or []
        for j, port in enumerate(ports):
            errors += _port(port, f"{at}.ports[{j}]", len(ports) > 1)
    return errors


@lru_cache(maxsize=4096)
def _is_valid(ip: str, hostname: str | None, node: str | None) -> bool:
    """Whether an address is valid. Each update of the Endpoints repeats almost all addresses."""
    return not _address({"ip": ip, "hostname": hostname, "nodeName": node}, "")


def _address(address: Obj, at: str) -> list[FieldError]:
    ip = address.get("ip") or ""
    messages = ip_errors(ip)
    errors = each_invalid(f"{at}.ip", ip, messages)
    if address.get("hostname"):
        errors += each_invalid(f"{at}.hostname", address["hostname"], dns1123_label_errors(address["hostname"]))
    if address.get("nodeName") is not None:
        errors += each_invalid(f"{at}.nodeName", address["nodeName"], dns1123_subdomain_errors(address["nodeName"]))
    special = ("must be a valid IP address",) if messages else special_errors(ip)
    return errors + each_invalid(f"{at}.ip", ip, special)


def _port(port: Obj, at: str, named: bool) -> list[FieldError]:
    errors: list[FieldError] = []
    name, protocol = port.get("name") or "", port.get("protocol") or ""
    if named and not name:
        errors.append(required(f"{at}.name"))
    elif name:
        errors += each_invalid(f"{at}.name", name, dns1123_label_errors(name))
    errors += each_invalid(f"{at}.port", port.get("port", 0), port_errors(port.get("port", 0)))
    if not protocol:
        errors.append(required(f"{at}.protocol"))
    elif protocol not in PROTOCOLS:
        errors.append(not_supported(f"{at}.protocol", protocol, PROTOCOLS))
    if port.get("appProtocol") is not None:
        errors += each_invalid(f"{at}.appProtocol", port["appProtocol"], qualified_name_errors(port["appProtocol"]))
    return errors
