"""The names of an address (specification 2.3.3 and 2.4.3; CoreDNS: plugin/kubernetes/reverse.go)."""

from ipaddress import IPv4Address, IPv6Address

from quorate.kube.ports import Reader
from quorate.simulator.dns.indexes import BY_CLUSTER_ADDRESS, BY_ENDPOINT_ADDRESS, ENDPOINT_SLICES, SERVICES, service_of
from quorate.simulator.dns.records import ZONE
from quorate.simulator.dns.services import endpoints, service_name

HEXADECIMAL = frozenset("0123456789abcdef")


def names_of_address(reader: Reader, address: str) -> list[str]:
    """The name of the Service with this cluster IP, else of each endpoint with this address, once for each service."""
    for service in reader.indexed(SERVICES, BY_CLUSTER_ADDRESS.name, address):
        return [service_name(service)]
    names = []
    for endpoint_slice in reader.indexed(ENDPOINT_SLICES, BY_ENDPOINT_ADDRESS.name, address):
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
