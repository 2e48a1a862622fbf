"""DNS messages as bytes (RFC 1035, EDNS: RFC 6891). dnslib encodes them, `answer` finds the records."""

from dnslib import (
    AAAA,
    CNAME,
    EDNS0,
    NS,
    OPCODE,
    PTR,
    QTYPE,
    RCODE,
    RD,
    RR,
    SOA,
    SRV,
    TXT,
    A,
    DNSHeader,
    DNSQuestion,
    DNSRecord,
)

from quorate.kube.ports import Reader
from quorate.simulator.dns.answer import REFUSED, Answer, Record, answer

MIN_UDP_SIZE, MAX_UDP_SIZE = 512, 4096
"""Limits of a UDP response in bytes: without EDNS, and with EDNS, whatever size the client accepts."""
ADVERTISED_UDP_SIZE = 1232
"""The size of queries that the server accepts, in bytes. It fits into any packet."""
MAX_TCP_SIZE = 65535
HEADER_SIZE = 12
CLASSES = (1, 255)
"""IN and ANY."""
TRANSFERS = frozenset({"AXFR", "IXFR"})


def respond(reader: Reader, packet: bytes, serial: int, tcp: bool = False) -> bytes | None:
    """The response to a packet; None if the packet is too short or is itself a response."""
    if len(packet) < HEADER_SIZE or packet[2] & 0x80:
        return None
    try:
        query = DNSRecord.parse(packet)
    except Exception:  # the parser raises various exceptions for malformed packets
        return bytes(DNSRecord(_header(packet, RCODE.FORMERR)).pack())
    return _Reply(query, packet, tcp).build(reader, serial)


def _header(packet: bytes, code: int) -> DNSHeader:
    header = DNSHeader(id=int.from_bytes(packet[:2], "big"), qr=1, aa=0, ra=0, rcode=code)
    header.opcode, header.rd = packet[2] >> 3 & 0xF, packet[2] & 1
    return header


class _Reply:
    def __init__(self, query: DNSRecord, packet: bytes, tcp: bool) -> None:
        self.query, self.packet, self.tcp = query, packet, tcp
        self.options = [record for record in query.ar if record.rtype == QTYPE.OPT]

    def build(self, reader: Reader, serial: int) -> bytes:
        if self.query.header.opcode != OPCODE.QUERY:
            return self._without_records(RCODE.NOTIMP)
        if len(self.query.questions) != 1 or len(self.options) > 1:
            return self._without_records(RCODE.FORMERR)
        if self.options and self.options[0].edns_ver > 0:
            return self._without_records(RCODE.NOERROR, extended=1)  # BADVERS
        question = self.query.questions[0]
        type = QTYPE.forward.get(question.qtype, "")
        if question.qclass not in CLASSES or type in TRANSFERS:
            return self._with_records(REFUSED, question)
        return self._with_records(answer(reader, _name(question), type, serial), question)

    def _without_records(self, code: int, extended: int = 0) -> bytes:
        out = DNSRecord(_header(self.packet, code), questions=self.query.questions[:1])
        self._add_options(out, extended)
        return bytes(out.pack())

    def _with_records(self, result: Answer, question: DNSQuestion) -> bytes:
        """All records; over UDP only as many as fit, with the TC flag if some are missing."""
        records = [_resource_record(r) for r in self._rotated(result.records)]
        authority = [_resource_record(r) for r in result.authority]
        additional = [_resource_record(r) for r in result.additional]
        everything = [*records, *authority, *additional]
        needed = len(records) + len(authority)

        def packed(count: int) -> bytes:
            header = _header(self.packet, RCODE.reverse[result.code])
            header.aa, header.cd = result is not REFUSED, self.query.header.cd
            header.tc = count < needed
            out = DNSRecord(
                header,
                questions=[question],
                rr=everything[: min(count, len(records))],
                auth=everything[len(records) : min(count, needed)],
                ar=everything[needed:count],
            )
            self._add_options(out)
            return bytes(out.pack())

        complete = packed(len(everything))
        if len(complete) <= self._max_size():
            return complete
        fits, fails = 0, len(everything)
        while fails - fits > 1:
            middle = (fits + fails) // 2
            if len(packed(middle)) <= self._max_size():
                fits = middle
            else:
                fails = middle
        return packed(fits)

    def _max_size(self) -> int:
        if self.tcp:
            return MAX_TCP_SIZE
        accepted = self.options[0].edns_len if self.options else MIN_UDP_SIZE
        return min(max(int(accepted), MIN_UDP_SIZE), MAX_UDP_SIZE)

    def _add_options(self, out: DNSRecord, extended: int = 0) -> None:
        if self.options:
            out.add_ar(EDNS0(udp_len=ADVERTISED_UDP_SIZE, ext_rcode=extended))

    def _rotated(self, records: tuple[Record, ...]) -> list[Record]:
        """Rotate the addresses by the query's ID, which is random, so that clients spread (CoreDNS: loadbalance)."""
        first = next((i for i, r in enumerate(records) if r.type in ("A", "AAAA")), len(records))
        addresses = list(records[first:])
        at = self.query.header.id % len(addresses) if addresses else 0
        return [*records[:first], *addresses[at:], *addresses[:at]]


def _name(question: DNSQuestion) -> str:
    """The name as text. A dot inside a label does not separate labels, so it is replaced. No name of the cluster has one."""
    return ".".join(label.decode("latin-1").replace(".", "\0") for label in question.qname.label)


def _resource_record(record: Record) -> RR:
    data = record.data
    rdata: RD
    match record.type:
        case "A":
            rdata = A(data)
        case "AAAA":
            rdata = AAAA(data)
        case "CNAME":
            rdata = CNAME(data)
        case "NS":
            rdata = NS(data)
        case "PTR":
            rdata = PTR(data)
        case "TXT":
            rdata = TXT(data)
        case "SRV":
            priority, weight, port, target = data.split(" ")
            rdata = SRV(int(priority), int(weight), int(port), target)
        case "SOA":
            server, mail, *times = data.split(" ")
            rdata = SOA(server, mail, tuple(int(t) for t in times))
    return RR(record.name, QTYPE.reverse[record.type], ttl=record.ttl, rdata=rdata)
