"""Services, endpoints, ingresses, network policies and IP addresses."""

from typing import cast

from quorate.kube import Obj
from quorate.kube.objects import field_at
from quorate.simulator.apiserver.columns.printer import (
    AGE,
    NAME,
    Column,
    Printer,
    Row,
    field,
    join_first,
    labels_text,
    selector_text,
    text,
)


def _cluster_ip(row: Row) -> str:
    return cast(str, (row.spec.get("clusterIPs") or [row.spec.get("clusterIP") or "<none>"])[0])


def _ports(row: Row) -> str:
    return ",".join(map(_port, row.spec.get("ports") or ())) or "<none>"


def _port(port: Obj) -> str:
    number = f"{port['port']}:{port['nodePort']}" if port.get("nodePort") else str(port["port"])
    return f"{number}/{port.get('protocol', '')}"


def _external_ip(row: Row) -> str:
    extra = row.spec.get("externalIPs") or []
    match row.spec.get("type"):
        case "ClusterIP" | "NodePort":
            return ",".join(extra) or "<none>"
        case "LoadBalancer":
            return ",".join([*_balancer(row), *extra]) or "<pending>"
        case "ExternalName":
            return cast(str, row.spec.get("externalName", ""))
    return "<unknown>"


def _balancer(row: Row) -> list[str]:
    points = field_at(row.status, "loadBalancer").get("ingress") or ()
    return sorted({p.get("ip") or p.get("hostname") for p in points} - {None, ""})


def _endpoints(row: Row) -> str:
    parts: list[str] = []
    for subset in row.obj.get("subsets") or ():
        ips = [address.get("ip", "") for address in subset.get("addresses") or ()]
        ports = subset.get("ports") or ()
        parts += [_joined(ip, port["port"]) for port in ports for ip in ips] if ports else ips
    return join_first(parts, 3, "" if row.obj.get("subsets") else "<none>")


def _joined(ip: str, port: int) -> str:
    return f"[{ip}]:{port}" if ":" in ip else f"{ip}:{port}"


def _slice_ports(row: Row) -> str:
    return join_first(
        (str(port.get("port", port.get("name", "*"))) for port in row.obj.get("ports") or ()), 3, "<unset>"
    )


def _slice_addresses(row: Row) -> str:
    endpoints = row.obj.get("endpoints") or ()
    return join_first((address for endpoint in endpoints for address in endpoint.get("addresses") or ()), 3, "<unset>")


def _hosts(row: Row) -> str:
    rules = row.spec.get("rules") or ()
    hosts = ",".join(rule["host"] for rule in rules[:3] if rule.get("host")) or "*"
    return f"{hosts} + {len(rules) - 3} more..." if len(rules) > 3 and hosts != "*" else hosts


def _parameters(ref: Obj | None) -> str:
    if not ref:
        return "<none>"
    group = f".{ref['apiGroup']}" if ref.get("apiGroup") is not None else ""
    return f"{ref.get('kind', '')}{group}/{ref.get('name', '')}"


def _parent(ref: Obj | None) -> str:
    if not ref:
        return "<none>"
    group = f".{ref['group']}" if ref.get("group") else ""
    return "/".join(filter(None, (f"{ref.get('resource', '')}{group}".lower(), ref.get("namespace"), ref.get("name"))))


PRINTERS = {
    "services": Printer(
        NAME,
        Column("Type", "@ServiceSpec.type", text("spec.type")),
        Column("Cluster-IP", "@ServiceSpec.clusterIP", _cluster_ip),
        Column("External-IP", "@ServiceSpec.externalIPs", _external_ip),
        Column("Port(s)", "@ServiceSpec.ports", _ports),
        AGE,
        Column("Selector", "@ServiceSpec.selector", field("spec.selector", labels_text), wide=True),
    ),
    "endpoints": Printer(NAME, Column("Endpoints", "@Endpoints.subsets", _endpoints), AGE),
    "endpointslices.discovery.k8s.io": Printer(
        NAME,
        Column("AddressType", "@EndpointSlice.addressType", text("addressType")),
        Column("Ports", "@EndpointSlice.ports", _slice_ports),
        Column("Endpoints", "@EndpointSlice.endpoints", _slice_addresses),
        AGE,
    ),
    "ingresses.networking.k8s.io": Printer(
        NAME,
        Column(
            "Class",
            "The name of the IngressClass resource that should be used for additional configuration",
            text("spec.ingressClassName", "<none>"),
        ),
        Column("Hosts", "Hosts that incoming requests are matched against before the ingress rule", _hosts),
        Column(
            "Address",
            "Address is a list containing ingress points for the load-balancer",
            lambda row: ",".join(_balancer(row)),
        ),
        Column(
            "Ports", "Ports of TLS configurations that open", lambda row: "80, 443" if row.spec.get("tls") else "80"
        ),
        AGE,
    ),
    "ingressclasses.networking.k8s.io": Printer(
        NAME,
        Column("Controller", "Controller that is responsible for handling this class", text("spec.controller")),
        Column(
            "Parameters", "A reference to a resource with additional parameters", field("spec.parameters", _parameters)
        ),
        AGE,
    ),
    "networkpolicies.networking.k8s.io": Printer(
        NAME,
        Column(
            "Pod-Selector",
            "@NetworkPolicySpec.podSelector",
            lambda row: selector_text(row.spec.get("podSelector") or {}),
        ),
        AGE,
    ),
    "servicecidrs.networking.k8s.io": Printer(
        NAME, Column("CIDRs", "@ServiceCIDRSpec.cidrs", lambda row: ",".join(row.spec.get("cidrs") or ())), AGE
    ),
    "ipaddresses.networking.k8s.io": Printer(
        NAME, Column("ParentRef", "@IPAddressSpec.parentRef", field("spec.parentRef", _parent))
    ),
}
