"""Validation of the ports of a Service (Kubernetes: pkg/apis/core/validation, validateServicePort and ValidateService)."""

from quorate.kube import Obj
from quorate.kube.names import dns1123_label_errors, qualified_name_errors
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    duplicate,
    each_invalid,
    forbidden,
    not_supported,
    port_errors,
    port_name_errors,
    required,
)

PROTOCOLS = ("SCTP", "TCP", "UDP")


def validate_ports(ports: list[Obj]) -> list[FieldError]:
    errors: list[FieldError] = []
    names: set[str] = set()
    for i, port in enumerate(ports):
        errors += _port(port, f"spec.ports[{i}]", len(ports) > 1, names)
    return errors


def _port(port: Obj, at: str, named: bool, names: set[str]) -> list[FieldError]:
    errors: list[FieldError] = []
    name = port.get("name") or ""
    if name:
        errors += each_invalid(f"{at}.name", name, dns1123_label_errors(name))
        if name in names:
            errors.append(duplicate(f"{at}.name", name))
        names.add(name)
    elif named:
        errors.append(required(f"{at}.name"))
    number = port.get("port", 0)
    errors += each_invalid(f"{at}.port", number, port_errors(number))
    protocol = port.get("protocol") or ""
    if not protocol:
        errors.append(required(f"{at}.protocol"))
    elif protocol not in PROTOCOLS:
        errors.append(not_supported(f"{at}.protocol", protocol, PROTOCOLS))
    target = port.get("targetPort", 0)
    messages = port_name_errors(target) if isinstance(target, str) else port_errors(target)
    errors += each_invalid(f"{at}.targetPort", target, messages)
    if port.get("appProtocol") is not None:
        errors += each_invalid(f"{at}.appProtocol", port["appProtocol"], qualified_name_errors(port["appProtocol"]))
    return errors


def unique_ports(spec: Obj) -> list[FieldError]:
    """Validate that ports and node ports are unique by protocol, and that a ClusterIP Service has no node ports."""
    errors: list[FieldError] = []
    ports: list[Obj] = spec.get("ports") or []
    if spec.get("type") == "ClusterIP":
        errors += [
            forbidden(f"spec.ports[{i}].nodePort", "may not be used when `type` is 'ClusterIP'")
            for i, port in enumerate(ports)
            if port.get("nodePort")
        ]
    for field in ("nodePort", "port"):
        seen: set[tuple[str, int]] = set()
        for i, port in enumerate(ports):
            number = port.get(field, 0)
            if field == "nodePort" and not number:
                continue
            key = (port.get("protocol") or "", number)
            if key in seen:
                at = f"spec.ports[{i}]"
                # As Kubernetes prints its internal struct.
                shown = {
                    "Name": "",
                    "Protocol": key[0],
                    "AppProtocol": None,
                    "Port": number,
                    "TargetPort": 0,
                    "NodePort": 0,
                }
                errors.append(duplicate(f"{at}.nodePort", number) if field == "nodePort" else duplicate(at, shown))
            seen.add(key)
    return errors
