"""The records and answers of cluster DNS."""

from dataclasses import dataclass
from typing import Literal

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


@dataclass(frozen=True, slots=True)
class Record:
    """`data` is as in a zone file: an address, a name, "0 33 5432 db-0.db.default.svc.cluster.local". Names have no final
    dot."""

    name: str
    type: Type
    data: str
    ttl: int = TTL


@dataclass(frozen=True, slots=True)
class Answer:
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
