"""Endpoints."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.monitoring.family import Family, ResourceMetrics, Sample, created, info, name_labels, text


def _port(port: Obj) -> tuple[tuple[str, str], ...]:
    return (
        ("port_protocol", text(port, "protocol")),
        ("port_number", text(port, "port")),
        ("port_name", text(port, "name")),
    )


def _ports(obj: Obj) -> Iterable[Sample]:
    for subset in obj.get("subsets") or ():
        for port in subset.get("ports") or ():
            yield _port(port), 1


def _addresses(obj: Obj) -> Iterable[Sample]:
    for subset in obj.get("subsets") or ():
        for port in subset.get("ports") or ():
            for field, ready in (("addresses", "true"), ("notReadyAddresses", "false")):
                for address in subset.get(field) or ():
                    yield (*_port(port), ("ip", address["ip"]), ("ready", ready)), 1


P = "kube_endpoint_"
METRICS = ResourceMetrics(
    "endpoints",
    name_labels("endpoint"),
    (
        info(P + "info", "Information about endpoint."),
        created("endpoint"),
        Family(P + "address", "Information about Endpoint available and non available addresses.", _addresses),
        Family(P + "ports", "Information about the Endpoint ports.", _ports),
    ),
)
