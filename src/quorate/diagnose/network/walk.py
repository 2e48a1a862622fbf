"""The walk along a call, which stops at the first broken link:

name -> DNS -> Service -> port -> selector -> endpoints -> targetPort -> the container listens -> NetworkPolicy

A caller walks all of it, an Ingress begins at the Service, and a Service at its ports. Each cause reports the breaks of its link.
"""

from collections.abc import Iterator
from dataclasses import replace

from quorate.diagnose.case import Case, per_case
from quorate.diagnose.graph import backends
from quorate.diagnose.hypothesis import Hypothesis, most_certain
from quorate.diagnose.network import dns, endpoints, listening, names
from quorate.diagnose.network.calls import Call
from quorate.diagnose.network.policies import blocked_connections
from quorate.diagnose.network.ports import ports_of
from quorate.diagnose.network.routes import Break, Route, failure_of

OF_CALL = ((names.service_missing, "unresolved"), (dns.not_asked, "unresolved"), (names.port_missing, "refused"))
"""The links on the side of the caller, each with the kind of message that it logs if the link is broken."""
OF_SERVICE = (endpoints.no_selector, endpoints.selects_none, endpoints.selects_others)
OF_PORT = (
    endpoints.target_name_missing,
    endpoints.protocol_differs,
    listening.runs_no_server,
    endpoints.target_unserved,
    listening.listens_elsewhere,
)


def broken_link(case: Case, cause: str) -> Hypothesis | None:
    """Return the finding for the clearest break that this cause reports, on any way from or to an object."""
    return most_certain(*(b.finding(case) for b in _breaks(case) if b.cause == cause))


@per_case
def _breaks(case: Case) -> list[Break]:
    if case.kind == "Service":
        return [*filter(None, (names.renumbered(case), *_of_service(case).values()))]
    if case.kind == "Ingress":
        return [*_of_ingress(case)]
    if case.kind == "NetworkPolicy":
        return [*_of_policies(case)]
    if not case.has_pods and case.kind != "CronJob":
        return []
    found = [*filter(None, (_of_call(case, call) for call in case.calls if not call.is_local))]
    services = (*case.services, *endpoints.meant_for(case))
    own = (b for service in services for b in _of_service(case.other(service)).values())
    found += [
        b for b in own if b.at == case.ref or (b.cause == "service-selector-mismatch" and case.label in b.objects)
    ]
    return [*found, *_of_policies(case)]


def _of_call(case: Case, call: Call) -> Break | None:
    for link, kind in OF_CALL:
        if (broken := link(case, call)) is not None:
            failure = failure_of(case, call, kind)
            if failure is not None or broken.alone:
                return replace(broken, failure=failure)
    if call.service is None or (failure := failure_of(case, call, "unresolved")) is None:
        return None
    found = _of_service(case.other(call.service))
    broken = next((b for port, b in found.items() if port is None or call.port in (None, port)), None)
    return broken and replace(broken, failure=failure)


@per_case
def _of_service(service: Case) -> dict[int | None, Break]:
    """Return the first break behind each port, or that of all ports under None."""
    routes = [
        (None, Route(service), OF_SERVICE),
        *((p.number, Route(service, p), OF_PORT) for p in ports_of(service.obj)),
    ]
    found: dict[int | None, Break] = {}
    for number, route, links in routes if service.spec.get("type") != "ExternalName" else ():
        for broken in filter(None, (link(route) for link in links if None not in found)):
            if (failure := broken.failure or route.failure) is not None or broken.alone:
                found.setdefault(number, replace(broken, failure=failure, at=broken.at or service.ref))
                break
    return found


def _of_ingress(case: Case) -> Iterator[Break]:
    for field, name, wanted in backends(case.spec):
        if (broken := names.backend_missing(case, field, name, wanted)) is not None:
            yield broken
        elif (service := case.service_named(name)) is not None:
            ports = [None, *(p.number for p in ports_of(service) if wanted in (p.name, p.number))]
            yield from (b for port, b in _of_service(case.other(service)).items() if port in ports)


def _of_policies(case: Case) -> Iterator[Break]:
    """A policy is the last link, and is also asked of the connections that pass no Service: between members, and to the DNS."""
    for blocked in blocked_connections(case.evidence):
        if not any(o is case.obj for o in (blocked.policy, blocked.source, blocked.target)):
            continue
        source = case.other(blocked.source)
        if blocked.call is None or _of_call(source, blocked.call) is None:
            yield from filter(None, [blocked.as_break(source)])
