"""Answers queries for the names of the cluster.

    cluster.local                                    SOA, NS
    dns-version.cluster.local                        TXT
    SERVICE.NAMESPACE.svc.cluster.local              A, AAAA, SRV; CNAME for an ExternalName
    HOSTNAME.SERVICE.NAMESPACE.svc.cluster.local     A, AAAA, SRV
    _PORT._PROTOCOL.SERVICE.NAMESPACE.svc.cluster.local      SRV, A, AAAA
    10-244-0-2.NAMESPACE.pod.cluster.local           A, AAAA
    2.0.244.10.in-addr.arpa                          PTR

Other names below cluster.local do not exist. Names in other zones are refused, as there is no upstream server.
"""

from collections.abc import Iterable, Iterator
from ipaddress import AddressValueError, IPv4Address, IPv6Address
from typing import Literal, NamedTuple

from quorate.kube import Obj
from quorate.kube.names import SERVICE_NAME, SLICES
from quorate.kube.objects import spec_of
from quorate.kube.ports import Reader
from quorate.simulator.runtime.controller import Index

# Indexes of Services and EndpointSlices, by name and by address.

SERVICES = "services"


def cluster_addresses(service: Obj) -> Iterable[str]:
    spec = spec_of(service)
    if spec.get("type") == "ExternalName":
        return ()
    return [ip for ip in spec.get("clusterIPs") or [spec.get("clusterIP")] if ip and ip != "None"]


def service_of(endpoint_slice: Obj) -> Iterable[str]:
    """namespace/name of the Service that a slice belongs to."""
    meta = endpoint_slice["metadata"]
    name = (meta.get("labels") or {}).get(SERVICE_NAME)
    return (f"{meta['namespace']}/{name}",) if name else ()


def endpoint_addresses(endpoint_slice: Obj) -> Iterable[str]:
    return {
        address for endpoint in endpoint_slice.get("endpoints") or () for address in endpoint.get("addresses") or ()
    }


BY_CLUSTER_ADDRESS = Index(SERVICES, "dns-address", cluster_addresses)
BY_SERVICE = Index(SLICES, "dns-service", service_of)
BY_ENDPOINT_ADDRESS = Index(SLICES, "dns-address", endpoint_addresses)
INDEXES = (BY_CLUSTER_ADDRESS, BY_SERVICE, BY_ENDPOINT_ADDRESS)


# The records and answers of cluster DNS.

ZONE = "cluster.local"
REVERSE_ZONES = ("in-addr.arpa", "ip6.arpa")

TTL = 30
"""Seconds. The default of CoreDNS' kubernetes plugin is 5, but the Corefiles of kubeadm and most distributions set `ttl 30`
and `cache 30`. So clients of real clusters see 30, and can learn a pod's new address that late."""
SCHEMA = "1.1.0"
SCHEMA_TTL = 28800
"""As in the specification's example."""

Code = Literal["NOERROR", "NXDOMAIN", "REFUSED"]
Type = Literal["A", "AAAA", "CNAME", "NS", "PTR", "SOA", "SRV", "TXT"]


class Record(NamedTuple):
    """`data` is as in a zone file: an address, a name, "0 33 5432 db-0.db.default.svc.cluster.local". Names have no final
    dot."""

    name: str
    type: Type
    data: str
    ttl: int = TTL


class Answer(NamedTuple):
    """The sections of a response. NOERROR without records is NODATA: the name exists, but nothing of that type."""

    code: Code
    records: tuple[Record, ...] = ()
    authority: tuple[Record, ...] = ()
    additional: tuple[Record, ...] = ()


REFUSED = Answer("REFUSED")


def soa(zone: str, serial: int) -> Record:
    """The zone's SOA record. In a negative answer it limits how long clients cache it."""
    return Record(zone, "SOA", f"ns.dns.{zone} hostmaster.{zone} {serial % (1 << 32)} 7200 1800 86400 {TTL}")


def no_data(zone: str, serial: int) -> Answer:
    return Answer("NOERROR", authority=(soa(zone, serial),))


def nxdomain(zone: str, serial: int) -> Answer:
    return Answer("NXDOMAIN", authority=(soa(zone, serial),))


# The addresses and ports behind the names of a Service (specification 2.3 to 2.5; CoreDNS: plugin/kubernetes findServices).

Port = tuple[str, str, int]
"""(name, protocol in lower case, number)."""


class ServiceTarget(NamedTuple):
    """An address behind a name. `target` is its name in SRV records. `port` is None if the service has no ports."""

    target: str
    address: str
    port: int | None


class Endpoint(NamedTuple):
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
        slices = reader.indexed(SLICES, BY_SERVICE.name, f"{namespace}/{name}")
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


# The names of an address (specification 2.3.3 and 2.4.3; CoreDNS: plugin/kubernetes/reverse.go).

HEXADECIMAL = frozenset("0123456789abcdef")


def names_of_address(reader: Reader, address: str) -> list[str]:
    """The name of the Service with this cluster IP, else of each endpoint with this address, once for each service."""
    for service in reader.indexed(SERVICES, BY_CLUSTER_ADDRESS.name, address):
        return [service_name(service)]
    names = []
    for endpoint_slice in reader.indexed(SLICES, BY_ENDPOINT_ADDRESS.name, address):
        for service_key in service_of(endpoint_slice):
            namespace, _, name = service_key.partition("/")
            dns_name = f"{name}.{namespace}.svc.{ZONE}"
            names += [f"{e.hostname}.{dns_name}" for e in endpoints((endpoint_slice,)) if e.address == address]
    return list(dict.fromkeys(names))


def address_from_labels(labels: tuple[str, ...], zone: str) -> str | None:
    """The address in the labels before a reverse zone; "" if it is incomplete, None if it is invalid."""
    parts = labels[::-1]
    if zone == "in-addr.arpa":
        if len(parts) > 4 or not all(
            p.isdecimal() and p.isascii() and str(int(p)) == p and int(p) < 256 for p in parts
        ):
            return None
        return str(IPv4Address(".".join(parts))) if len(parts) == 4 else ""
    if len(parts) > 32 or not all(len(p) == 1 and p in HEXADECIMAL for p in parts):
        return None
    return str(IPv6Address(int("".join(parts), 16))) if len(parts) == 32 else ""


MAX_CNAMES = 8
"""The longest chain of CNAMEs that is followed."""


def answer(reader: Reader, name: str, type: str, serial: int) -> Answer:
    """Answer a query. `name` can have any case and a final dot. `serial` is for the zone's SOA record."""
    labels = tuple(name.lower().rstrip(".").split(".")) if name.strip(".") else ()
    for zone in REVERSE_ZONES:
        if (rest := _labels_below(labels, zone)) is not None:
            return _reverse(reader, name, type, rest, zone, serial)
    rest = _labels_below(labels, ZONE)
    return REFUSED if rest is None else _forward(reader, name, type, rest, serial)


def _labels_below(labels: tuple[str, ...], zone: str) -> tuple[str, ...] | None:
    """The labels before the zone; None if the name is not in the zone."""
    end = tuple(zone.split("."))
    return labels[: -len(end)] if labels[-len(end) :] == end else None


def _reverse(reader: Reader, name: str, type: str, labels: tuple[str, ...], zone: str, serial: int) -> Answer:
    if not labels:
        return _apex(reader, name, type, zone, serial)
    address = address_from_labels(labels, zone)
    if address is None:
        return nxdomain(zone, serial)
    if not address:
        return no_data(zone, serial)
    names = names_of_address(reader, address)
    if not names:
        return nxdomain(zone, serial)
    if type != "PTR":
        return no_data(zone, serial)
    return Answer("NOERROR", tuple(Record(name, "PTR", target) for target in names))


def _apex(reader: Reader, name: str, type: str, zone: str, serial: int) -> Answer:
    match type:
        case "SOA":
            return Answer("NOERROR", (soa(zone, serial),))
        case "NS":
            host = f"ns.dns.{zone}"
            return Answer("NOERROR", (Record(name, "NS", host),), additional=_name_server(reader, host, zone == ZONE))
    return no_data(zone, serial)


def _name_server(reader: Reader, host: str, in_cluster_zone: bool = True) -> tuple[Record, ...]:
    """The address of the cluster's DNS Service, or 127.0.0.1 if there is none."""
    service = reader.get(SERVICES, "kube-system", "kube-dns")
    ips = cluster_addresses(service) if service is not None else ()
    targets = [ServiceTarget(host, ip, None) for ip in ips or ("127.0.0.1",)]
    return address_records(host, targets, "A") if in_cluster_zone else ()


def _forward(reader: Reader, name: str, type: str, labels: tuple[str, ...], serial: int) -> Answer:
    match labels:
        case ():
            return _apex(reader, name, type, ZONE, serial)
        case ("dns-version",):
            if type == "TXT":
                return Answer("NOERROR", (Record(name, "TXT", SCHEMA, SCHEMA_TTL),))
        case ("ns", "dns"):
            if type == "A":
                return Answer("NOERROR", _name_server(reader, name))
        case ("dns",) | ("svc",) | ("pod",):
            pass  # no records, but names below them
        case (namespace, "svc" | "pod"):
            if reader.get("namespaces", "", namespace) is None:
                return nxdomain(ZONE, serial)
        case (*_, ip, namespace, "pod") if len(labels) == 3:
            return _pod(reader, name, type, ip, namespace, serial)
        case (*rest, service, namespace, "svc"):
            return _service(reader, name, type, namespace, service, tuple(rest), serial)
        case _:
            return nxdomain(ZONE, serial)
    return no_data(ZONE, serial)


def _pod(reader: Reader, name: str, type: str, ip: str, namespace: str, serial: int) -> Answer:
    """The address in the name, whether or not a pod has it (CoreDNS: pods insecure). Deprecated, but required."""
    address = _address_in_label(ip)
    if address is None or reader.get("namespaces", "", namespace) is None:
        return nxdomain(ZONE, serial)
    records = address_records(name, (ServiceTarget(name, address, None),), type) if type in ("A", "AAAA") else ()
    return Answer("NOERROR", records) if records else no_data(ZONE, serial)


def _address_in_label(label: str) -> str | None:
    try:
        if label.count("-") == 3 and "--" not in label:
            return str(IPv4Address(label.replace("-", ".")))
        return str(IPv6Address(label.replace("-", ":")))
    except AddressValueError:
        return None


def _service(
    reader: Reader, name: str, type: str, namespace: str, service: str, rest: tuple[str, ...], serial: int
) -> Answer:
    targets = service_targets(reader, namespace, service, rest)
    if targets is None:
        return nxdomain(ZONE, serial)
    external = external_name(reader.get(SERVICES, namespace, service) or {"spec": {}})
    records: tuple[Record, ...] = ()
    additional: tuple[Record, ...] = ()
    match type:
        case "A" | "AAAA":
            records = _follow_cnames(reader, name, type, external) if external else address_records(name, targets, type)
        case "CNAME" if external:
            records = (Record(name, "CNAME", external),)
        case "SRV":
            records, additional = srv_records(name, targets)
    return Answer("NOERROR", records, additional=additional) if records else no_data(ZONE, serial)


def _follow_cnames(reader: Reader, name: str, type: str, target: str) -> tuple[Record, ...]:
    """The CNAME records from an ExternalName on, and the addresses at their end.

    A chain that leaves the cluster ends there. A chain without addresses at its end gives no records.
    """
    chain = [Record(name, "CNAME", target)]
    visited = {name.lower().rstrip(".")}
    while True:
        labels = tuple(target.lower().split("."))
        rest = _labels_below(labels, ZONE)
        if rest is None:
            return tuple(chain)
        if target.lower() in visited or len(chain) > MAX_CNAMES or len(rest) < 3 or rest[-1] != "svc":
            return ()
        visited.add(target.lower())
        namespace, service = rest[-2], rest[-3]
        targets = service_targets(reader, namespace, service, rest[:-3])
        if targets is None:
            return ()
        next_target = external_name(reader.get(SERVICES, namespace, service) or {"spec": {}})
        if not next_target:
            records = address_records(target, targets, type)
            return (*chain, *records) if records else ()
        chain.append(Record(target, "CNAME", next_target))
        target = next_target
