"""Where the ports of a Service lead, and what shows that they lead nowhere."""

from collections.abc import Sequence
from dataclasses import dataclass

from quorate.diagnose.case import Case
from quorate.diagnose.connections.complaints import complaining_callers
from quorate.diagnose.connections.listening import ContainerPort, declared_ports, is_headless, specs_behind
from quorate.diagnose.hypothesis import Assessment
from quorate.kube import Obj
from quorate.model.command import NUMBER
from quorate.model.fix import Fix, Patch


@dataclass(frozen=True, slots=True)
class ServicePort:
    """A port of a Service: its place in the list, and the port of the pods that it leads to, by number or name."""

    index: int
    number: int
    name: str
    protocol: str
    target: int | str

    @property
    def field(self) -> str:
        return f"spec.ports[{self.name or self.index}]"


def ports_of(service: Obj) -> list[ServicePort]:
    return [
        ServicePort(
            i,
            int(p["port"]),
            str(p.get("name") or ""),
            str(p.get("protocol") or "TCP"),
            p.get("targetPort") or int(p["port"]),
        )
        for i, p in enumerate(service["spec"].get("ports") or ())
    ]


def forwarding(case: Case) -> tuple[list[ServicePort], list[ContainerPort]]:
    """Return the ports of a Service that forwards connections to pods, and the ports that these declare; else nothing.

    A headless Service forwards nothing: its clients connect to the pods themselves, and its ports are mostly there for form's sake.
    """
    if case.kind != "Service" or is_headless(case.obj) or not case.spec.get("selector"):
        return [], []
    specs = specs_behind(case.evidence, case.obj)
    declared = {port: None for spec in specs for port in declared_ports(spec)}
    return (ports_of(case.obj) if specs else []), list(declared)


def add_complaints(
    assessment: Assessment, case: Case, weight: float, word: str = "", port: ServicePort | None = None
) -> bool:
    """Add what callers of the Service say, of this port or any, if it contains `word`. Return whether any says so.

    Who does not get the address of a name has not come as far as a port.
    """
    callers = [
        (w, c)
        for w, c in complaining_callers(case.evidence, case.obj)
        if c.message.kind != "unresolved" and word in c.message.text.lower()
        if port is None or c.message.named("port") in ("", str(port.number), str(port.target))
    ]
    for workload, complaint in callers[:2]:
        assessment.supports(
            weight,
            f"{workload['metadata']['name']} does not reach it: {complaint.text}",
            complaint.where,
            complaint.message.since,
        )
    return bool(callers)


def set_port(case: Case, port: ServicePort, field: str, value: int | str, summary: str) -> Fix:
    patch = [{"op": "replace", "path": f"/spec/ports/{port.index}/{field}", "value": value}]
    return Fix(
        summary, (Patch(case.ref, patch, "json"),), "its clients are connected again; nothing has to be restarted"
    )


def ask_port(case: Case, port: ServicePort, field: str) -> Patch:
    """Return the command that sets a port which only a person knows."""
    return Patch(case.ref, [{"op": "replace", "path": f"/spec/ports/{port.index}/{field}", "value": NUMBER}], "json")


def port_names(ports: Sequence[ContainerPort]) -> str:
    """Return "8080 (http) and 9090 (metrics)"."""
    texts = dict.fromkeys(f"{p.number}{f' ({p.name})' if p.name else ''}" for p in ports)
    return " and ".join(texts)
