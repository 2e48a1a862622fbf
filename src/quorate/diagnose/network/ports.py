"""Where Services and Ingresses lead, and what shows that they lead nowhere."""

from collections.abc import Sequence
from dataclasses import dataclass

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.network.calls import ContainerPort, declared_ports, is_headless, specs_behind
from quorate.diagnose.network.complaints import complaining_callers
from quorate.kube import Obj
from quorate.kube.objects import annotations_of, labels_of, name_of
from quorate.model.command import NUMBER, command, get, kubectl
from quorate.model.events import BYPASSED
from quorate.model.fix import Fix, Manual, Patch, replace_field

# Where the ports of a Service lead, and what shows that they lead nowhere.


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

    def number_at(self, pod: Obj) -> int | None:
        """Return the port of this pod that it leads to; None if the pod has none of that name."""
        named = (p.number for p in declared_ports(pod["spec"]) if p.name == self.target)
        return self.target if isinstance(self.target, int) else next(named, None)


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


def slices_of(case: Case) -> list[Obj]:
    """Return the EndpointSlices of a Service."""
    slices = case.listed("endpointslices.discovery.k8s.io")
    return [s for s in slices if labels_of(s).get("kubernetes.io/service-name") == case.name]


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
            weight, f"{name_of(workload)} does not reach it: {complaint.text}", complaint.where, complaint.message.since
        )
    return bool(callers)


def set_port(case: Case, port: ServicePort, field: str, value: int | str, summary: str) -> Fix:
    return Fix(
        summary,
        (replace_field(case.ref, f"/spec/ports/{port.index}/{field}", value),),
        "its clients are connected again; nothing has to be restarted",
    )


def ask_port(case: Case, port: ServicePort, field: str) -> Patch:
    """Return the command that sets a port which only a person knows."""
    return replace_field(case.ref, f"/spec/ports/{port.index}/{field}", NUMBER)


def port_names(ports: Sequence[ContainerPort]) -> str:
    """Return "8080 (http) and 9090 (metrics)"."""
    texts = dict.fromkeys(f"{p.number}{f' ({p.name})' if p.name else ''}" for p in ports)
    return " and ".join(texts)


# Whether ingress-nginx serves an Ingress.

ANNOTATIONS = "nginx.ingress.kubernetes.io/"
"""How the names of its annotations begin."""


def is_served_by_nginx(case: Case) -> bool:
    """Whether its class says so, or else its annotations."""
    notes = annotations_of(case.obj)
    name = str(case.spec.get("ingressClassName") or notes.get("kubernetes.io/ingress.class") or "")
    found = case.evidence.get("ingressclasses.networking.k8s.io", "", name)
    if found is not None:
        return bool(found["spec"].get("controller") == "k8s.io/ingress-nginx")
    return name == "nginx" or (not name and any(key.startswith(ANNOTATIONS) for key in notes))


# Pods answer at their own addresses, and not at that of their Service: the nodes do not pass it on.

TITLE = "A Service's ClusterIP does not route to its pods"

BRIDGED = "Bridged traffic between pods of one node bypasses kube-proxy"
FILTER = Fix(
    "On each node load br_netfilter and set net.bridge.bridge-nf-call-iptables=1, in files of /etc/modules-load.d and /etc/sysctl.d so that it holds after "
    "a restart. If that is so already, look at kube-proxy on this node",
    (
        Manual(
            command("sudo", "modprobe", "br_netfilter")
            & command("sudo", "sysctl", w="net.bridge.bridge-nf-call-iptables=1")
        ),
    ),
    "a restart of the DNS does not help",
)


def dead_address(case: Case) -> Hypothesis | None:
    """Return that only the pods of the DNS answer, and not its Service, as a finding of the cause."""
    event = case.last_event(BYPASSED)
    if event is None:
        return None
    assessment = Assessment().proves(event.message, "the lookups in the text", event.last)
    if "on the same node" in event.message:
        sentence = (
            f"{event.message}: between pods of one node the answer comes back over the bridge, past the rules that give it the address of the Service, "
            "as br_netfilter is not on"
        )
        return assessment.finding(sentence, FILTER, title=BRIDGED)
    sentence = (
        f"{event.message}: the DNS itself works. The node of the client does not pass on the address of the Service"
    )
    advice = Fix(
        "Look at kube-proxy, or what replaces it, on the node of the client: whether it runs, what it logs, and whether it has rules for this address. "
        "See also that the Service has endpoints. With NodeLocal DNSCache the pods ask its address instead: then look at its pod on that node",
        (
            get("pods", n="kube-system", o="wide"),
            kubectl("logs", n="kube-system", l="k8s-app=kube-proxy", tail=50),
            case.show("service,endpoints"),
        ),
        "a restart of the DNS does not help",
    )
    return assessment.finding(sentence, advice, title=TITLE)
