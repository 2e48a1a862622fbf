"""The addresses and ports behind the names of a Service (specification 2.3 to 2.5; CoreDNS: plugin/kubernetes findServices)."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.ports import Reader
from quorate.simulator.dns.indexes import BY_SERVICE, ENDPOINT_SLICES, SERVICES, cluster_addresses
from quorate.simulator.dns.records import ZONE, Record

Port = tuple[str, str, int]
"""(name, protocol in lower case, number)."""


@dataclass(frozen=True, slots=True)
class ServiceTarget:
    """An address behind a name. `target` is its name in SRV records. `port` is None if the service has no ports."""

    target: str
    address: str
    port: int | None


@dataclass(frozen=True, slots=True)
class Endpoint:
    """A ready endpoint, with the ports of its slice."""

    hostname: str
    address: str
    ports: tuple[Port, ...]


def service_name(service: Obj) -> str:
    meta = service["metadata"]
    return f"{meta['name']}.{meta['namespace']}.svc.{ZONE}"


def dashed(address: str) -> str:
    """The hostname of an endpoint that sets none: "10-244-0-2"."""
    return address.replace(".", "-").replace(":", "-")


def endpoints(slices: Iterable[Obj]) -> Iterator[Endpoint]:
    """The ready endpoints of these slices. With publishNotReadyAddresses the slices have all endpoints as ready."""
    for endpoint_slice in slices:
        if endpoint_slice.get("addressType") == "FQDN":
            continue
        ports = tuple(_port(p, p.get("port") or 0) for p in endpoint_slice.get("ports") or () if p.get("port"))
        for endpoint in endpoint_slice.get("endpoints") or ():
            if (endpoint.get("conditions") or {}).get("ready") is False:
                continue
            for address in endpoint.get("addresses") or ():
                yield Endpoint(endpoint.get("hostname") or dashed(address), address, ports)


def _port(port: Obj, number: int) -> Port:
    return port.get("name") or "", (port.get("protocol") or "TCP").lower(), number


def external_name(service: Obj) -> str:
    """The name that an ExternalName service points to; "" for other services, and if it is an address."""
    spec = service["spec"]
    if spec.get("type") != "ExternalName":
        return ""
    name = str(spec.get("externalName") or "").rstrip(".")
    return "" if name.replace(".", "").isdecimal() or ":" in name else name


def is_headless(service: Obj) -> bool:
    spec = service["spec"]
    return spec.get("type") != "ExternalName" and not cluster_addresses(service)


def service_targets(reader: Reader, namespace: str, name: str, rest: tuple[str, ...]) -> list[ServiceTarget] | None:
    """The targets of a name; None if the name does not exist. An ExternalName service has no targets.

    `rest` are the labels before the service's name: () for the service itself, (hostname,) for an endpoint,
    ("_port", "_protocol") for a port.
    """
    service = reader.get(SERVICES, namespace, name)
    if service is None or len(rest) > 2:
        return None
    if service["spec"].get("type") == "ExternalName":
        return [] if external_name(service) and not rest else None
    hostname = rest[0] if len(rest) == 1 else ""
    port, protocol = (label.removeprefix("_") for label in rest) if len(rest) == 2 else ("", "")
    dns_name = service_name(service)
    if hostname or is_headless(service):
        slices = reader.indexed(ENDPOINT_SLICES, BY_SERVICE.name, f"{namespace}/{name}")
        targets = [
            ServiceTarget(f"{e.hostname}.{dns_name}", e.address, number)
            for e in endpoints(slices)
            if not hostname or e.hostname == hostname
            for number in _port_numbers(e.ports, port, protocol)
        ]
    else:
        ports = tuple(_port(p, p["port"]) for p in service["spec"].get("ports") or ())
        targets = [
            ServiceTarget(dns_name, ip, number)
            for number in _port_numbers(ports, port, protocol)
            for ip in cluster_addresses(service)
        ]
    if targets or not hostname.startswith("_"):
        return targets or None
    # _tcp.db.default.svc... has no records, but names below it.
    return [] if _has_protocol(reader, namespace, name, hostname.removeprefix("_")) else None


def _has_protocol(reader: Reader, namespace: str, name: str, protocol: str) -> bool:
    service = reader.get(SERVICES, namespace, name) or {}
    named = (p for p in service["spec"].get("ports") or () if p.get("name"))
    return any((p.get("protocol") or "TCP").lower() == protocol for p in named)


def _port_numbers(ports: tuple[Port, ...], name: str, protocol: str) -> list[int | None]:
    """The numbers of the matching ports. [None] for a service without ports, as its addresses still have records."""
    if not ports:
        return [] if name or protocol else [None]
    return [port[2] for port in ports if (not name or port[0] == name) and (not protocol or port[1] == protocol)]


def address_records(name: str, targets: Iterable[ServiceTarget], family: str) -> tuple[Record, ...]:
    """A or AAAA records, each address once."""
    ips = dict.fromkeys(p.address for p in targets if (":" in p.address) == (family == "AAAA"))
    return tuple(Record(name, "AAAA" if family == "AAAA" else "A", ip) for ip in ips)


def srv_records(name: str, targets: list[ServiceTarget]) -> tuple[tuple[Record, ...], tuple[Record, ...]]:
    """(SRV records, the addresses of their targets). All have the same weight, about 100 in total."""
    weight = max(1, int(100 / (100 * len(targets)) * 100)) if targets else 0
    with_port = [p for p in targets if p.port is not None]
    pairs = dict.fromkeys((p.target, p.port) for p in with_port)
    addresses = dict.fromkeys((p.target, p.address) for p in with_port)
    records = tuple(Record(name, "SRV", f"0 {weight} {port} {target}") for target, port in pairs)
    return records, tuple(Record(t, "AAAA" if ":" in ip else "A", ip) for t, ip in addresses)
