"""A Service forwards to a port on which its pods do not listen, so connections are refused although all pods are ready."""

from quorate.diagnose.called_server import troubled_clients
from quorate.diagnose.case import Case
from quorate.diagnose.connections.calls import callers_of
from quorate.diagnose.connections.complaints import complaint_about, logs_were_read
from quorate.diagnose.connections.hints import hint_about
from quorate.diagnose.connections.host_network import pod_at
from quorate.diagnose.connections.listening import ASIDE, ContainerPort, ready_behind, servers_of, signs_of
from quorate.diagnose.connections.ports import (
    ServicePort,
    add_complaints,
    ask_port,
    forwarding,
    port_names,
    ports_of,
    set_port,
)
from quorate.diagnose.connections.settings import settings_of
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.probing import own_ports
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.fix import Fix

ID = "target-port-unserved"
TITLE = "A Service forwards to a port on which nothing listens"
NEEDS = ("services", "pods")

METRICS = lazy_regex(r"metric|prom|exporter|monitor|telemetry")


def detect(case: Case) -> Hypothesis | None:
    ports, declared = forwarding(case)
    for port in ports:
        if isinstance(port.target, int) and not any(p.number == port.target for p in declared):
            finding = _assess(case, port, ports, [p for p in declared if not ASIDE.search(p.name)])
            if finding is not None:
                return finding
    return next((f for p in ports if (f := _to_metrics(case, p, declared)) is not None), None)


def _to_metrics(case: Case, port: ServicePort, declared: list[ContainerPort]) -> Hypothesis | None:
    """Find a port for clients that leads to the port for metrics: something answers there, but not what they ask for."""
    target = next((p for p in declared if p.number == port.target and METRICS.search(p.name)), None)
    main = [p for p in declared if p.name and not ASIDE.search(p.name)]
    if target is None or not main or port.number == target.number or METRICS.search(f"{case.name} {port.name}"):
        return None
    named = next((p for p in main if p.name == port.name), None)
    right, assessment = named or main[0], Assessment()
    assessment.supports(
        0.6 if named else 0.35,
        f"{port_names([target])} is for metrics, and clients are served on {port_names([right])}",
        f"{case.label} {port.field}.targetPort",
    )
    for caller, call in callers_of(case.evidence, case.obj):
        complaint = complaint_about(
            case.evidence, caller, call, "no-such-path", "server-error", "refused"
        ) or hint_about(case.evidence, caller, call)
        if call.port == port.number and complaint is not None:
            assessment.supports(0.6, complaint.text, complaint.where, complaint.message.since)
    sentence = f"Service {case.name} forwards port {port.number} to {port_names([target])}, the port for metrics, not to {port_names([right])}"
    advice = set_port(case, port, "targetPort", right.number, f"Set the target port to {right.number}")
    return assessment.finding(
        ID, "A Service forwards to the wrong port of its pods", sentence, objects=[case.label], advice=advice
    )


def _assess(
    case: Case, port: ServicePort, ports: list[ServicePort], declared: list[ContainerPort]
) -> Hypothesis | None:
    """Weigh it: containers need not declare the ports on which they listen."""
    targets = {p.target for p in ports}
    unused = [p for p in declared if p.number not in targets and p.name not in targets and p.protocol == port.protocol]
    right = next(
        (p for p in unused if p.number == port.number), unused[0] if len({p.number for p in unused}) == 1 else None
    )
    assessment = Assessment()
    if declared:
        # Without a targetPort of its own, the port is the one that clients know, so it is hardly a slip.
        weight = 0.2 if port.target == port.number else 0.45
        assessment.supports(
            weight,
            f"the containers declare {port_names(declared)}, not {port.target}",
            f"{case.label} {port.field}.targetPort",
        )
    if right is not None and port.target != port.number:
        assessment.supports(
            0.5 if right.number == port.number else 0.3,
            f"the Service forwards nothing to {port_names([right])}",
            case.label,
        )
        for server in servers_of(case.evidence, case.obj)[:1]:
            own = next(
                (
                    s
                    for s in settings_of(case.evidence, server)
                    if s.key.lower().endswith("port") and s.value == str(right.number)
                ),
                None,
            )
            if own is not None:
                assessment.supports(0.4, f"{own.place} says {own.value}", own.holder)
    if right is not None and port.target == port.number in (80, 443) and len(ports) == 1 and _is_forgotten(case, right):
        assessment.supports(
            0.45, f"their probes are answered on {right.number}, to which no Service forwards", case.label
        )
    if declared or ready_behind(case.evidence, case.obj):
        # A timeout has other causes, too, such as a NetworkPolicy: alone it does not show that nothing listens.
        add_complaints(assessment, case, 0.6, "" if declared else "refused", port)
    for server in servers_of(case.evidence, case.obj)[:1] if declared else ():
        # An ingress controller calls the pods themselves, so its log has the target port.
        refused = (
            p
            for _, p in troubled_clients(Case(case.evidence, server), "refused")
            if p.named("port") == str(port.target)
        )
        if (
            problem := next((p for p in refused if pod_at(case.evidence, p.named("host")) is not None), None)
        ) is not None:
            assessment.supports(
                0.6, f"{problem.first.name} says: {problem.message.text[:300]}", problem.where, problem.message.since
            )
    for sign in dict.fromkeys(signs_of(case.evidence, case.obj, port.target)):  # type: ignore[arg-type]
        assessment.contradicts(0.9, sign)
        break
    sentence = f"Service {case.name} forwards port {port.number} to port {port.target}, on which its pods do not listen"
    number = right.number if right is not None else None
    if right is None and not declared and (logged := _logged_port(case)) is not None:
        number, pod = logged
        if assessment.supporting or port.target != port.number:
            assessment.supports(0.6, f"by its log it listens on {number}", f"log of {pod}")
    if number is None:
        advice = Fix(
            "Set the target port to that on which the containers listen; their logs mostly name it",
            (ask_port(case, port, "targetPort"),),
        )
    else:
        sentence += f": they listen on {number}"
        advice = set_port(case, port, "targetPort", number, f"Set the target port to {number}")
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)


def _is_forgotten(case: Case, port: ContainerPort) -> bool:
    """Whether the pods serve on a port that no Service leads to, and no caller's log shows that it does well without."""
    is_probed = any(sign.startswith("the probe") for sign in signs_of(case.evidence, case.obj, port.number))
    services = [s for w in servers_of(case.evidence, case.obj) for s in Case(case.evidence, w).services]
    is_served = any(p.target in (port.number, port.name) for s in services for p in ports_of(s))
    return (
        is_probed
        and not is_served
        and not any(logs_were_read(case.evidence, w) for w, _ in callers_of(case.evidence, case.obj))
    )


def _logged_port(case: Case) -> tuple[int, str] | None:
    """Return the only port on which a pod behind the Service listens by its log, and the name of that pod."""
    for pod in ready_behind(case.evidence, case.obj)[:3]:
        ports = own_ports(line for c in pod["spec"]["containers"] for line in case.evidence.log(pod, c["name"]))
        if len(ports) == 1:
            return ports.pop(), pod["metadata"]["name"]
    return None
