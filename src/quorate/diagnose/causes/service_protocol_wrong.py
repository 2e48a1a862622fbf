"""A Service forwards UDP to a port on which the pods speak TCP, or the other way round."""

from quorate.diagnose.case import Case
from quorate.diagnose.connections.listening import ContainerPort, specs_behind
from quorate.diagnose.connections.ports import ServicePort, add_complaints, forwarding, set_port
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube import Obj
from quorate.model.fix import Fix, Patch
from quorate.model.unseen import is_from_text
from quorate.software.servers import at_port, runs_one_of

ID = "service-protocol-wrong"
TITLE = "A Service forwards another protocol than its pods speak"
NEEDS = ("services", "pods")

UDP_PORTS = frozenset(
    {53, 69, 123, 161, 162, 514, 1194, 1812, 1813, 2055, 3478, 4789, 5060, 5353, 6343, 6831, 6832, 8125, 8472, 51820}
)
"""Ports of servers that speak UDP: names, time, logs, statistics, traces, calls, tunnels."""


def detect(case: Case) -> Hypothesis | None:
    ports, declared = forwarding(case)
    for port in ports:
        same = [p for p in declared if port.target in (p.number, p.name)]
        if isinstance(port.target, str) and not any(p.name for p in declared) and is_from_text(case.obj):
            same = [p for p in declared if p.number == port.number]  # kubectl describe may omit the names of ports
        protocols = {p.protocol for p in same}
        # A server may speak both, as for DNS or HTTP/3, and declare one: then another port of the Service forwards that.
        served = {p.protocol for p in ports if p.target == port.target or p.number == port.number}
        if not same or port.protocol in protocols or served & protocols:
            continue
        right = same[0].protocol
        assessment = Assessment().supports(
            0.88,
            f"container {same[0].container} declares port {same[0].number} as {right}",
            f"{case.label} {port.field}.protocol",
        )
        if not add_complaints(assessment, case, 0.5, port=port) and _is_meant(port, ports):
            continue
        sentence = f"Service {case.name} forwards port {port.number} over {port.protocol}; its pods listen on {same[0].number} over {right}"
        advice = set_port(case, port, "protocol", right, f"Set the protocol of the port to {right}")
        return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)
    if (found := _half(case, ports, declared)) is not None:
        return found
    return next((f for p in ports if not declared and (f := _undeclared(case, p, ports)) is not None), None)


def _half(case: Case, ports: list[ServicePort], declared: list[ContainerPort]) -> Hypothesis | None:
    """Find a port on which the pods speak both protocols, of which the Service forwards one, and its callers need the other."""
    for index, port in enumerate(ports):
        number = next((p.number for p in declared if port.target in (p.number, p.name)), None)
        lacking = {p.protocol for p in declared if p.number == number} - {
            p.protocol for p in ports if p.number == port.number
        }
        assessment = Assessment()
        if len(lacking) != 1 or not add_complaints(assessment, case, 0.6, min(lacking).lower(), port):
            continue
        (protocol,) = lacking
        assessment.supports(
            0.7, f"its pods declare port {number} as {protocol}, too", f"{case.label} {port.field}.protocol"
        )
        # Each of several ports needs a name.
        added = {
            "name": f"{protocol.lower()}-{port.number}",
            "port": port.number,
            "targetPort": number,
            "protocol": protocol,
        }
        patch: list[Obj] = [
            {
                "op": "add",
                "path": f"/spec/ports/{index}/name",
                "value": port.name or f"{port.protocol.lower()}-{port.number}",
            },
            {"op": "add", "path": "/spec/ports/-", "value": added},
        ]
        sentence = (
            f"Service {case.name} forwards port {port.number} only over {port.protocol}, and its callers use {protocol}"
        )
        advice = Fix(f"Add the same port for {protocol}", (Patch(case.ref, patch, "json"),))
        return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)
    return None


def _undeclared(case: Case, port: ServicePort, ports: list[ServicePort]) -> Hypothesis | None:
    """Find it where the pods declare no ports: by the software that they run, or by callers that do not get through over TCP."""
    if port.protocol == "TCP" or _is_meant(port, ports):
        return None
    software = at_port(port.target, unless_speaks="udp")
    containers = [c for spec in specs_behind(case.evidence, case.obj) for c in spec.get("containers") or ()]
    assessment = Assessment()
    if is_known := any(runs_one_of(c, software) for c in containers):
        assessment.supports(0.8, f"{software[0]} speaks TCP", f"{case.label} {port.field}.protocol")
    add_complaints(assessment, case, 0.6, "" if is_known else "tcp", port)
    sentence = (
        f"Service {case.name} forwards port {port.number} over {port.protocol}; its pods and their clients speak TCP"
    )
    advice = set_port(case, port, "protocol", "TCP", "Set the protocol of the port to TCP")
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)


def _is_meant(port: ServicePort, ports: list[ServicePort]) -> bool:
    """Whether UDP was chosen for this port. TCP stands in a pod for want of a word, too, and its declared ports bind nobody."""
    others = {p.protocol for p in ports if p is not port}
    return port.protocol == "UDP" and ("TCP" in others or port.target in UDP_PORTS or "udp" in port.name)
