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

from ipaddress import AddressValueError, IPv4Address, IPv6Address

from quorate.kube.ports import Reader
from quorate.simulator.dns.indexes import SERVICES, cluster_addresses
from quorate.simulator.dns.records import (
    REFUSED,
    REVERSE_ZONES,
    SCHEMA,
    SCHEMA_TTL,
    ZONE,
    Answer,
    Record,
    no_data,
    nxdomain,
    soa,
)
from quorate.simulator.dns.reverse import address_from_labels, names_of_address
from quorate.simulator.dns.services import ServiceTarget, address_records, external_name, service_targets, srv_records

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
