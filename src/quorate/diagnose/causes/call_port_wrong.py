"""A workload is configured to call a Service on a port that the Service does not have."""

from quorate.diagnose.case import Case
from quorate.diagnose.connections.calls import Call, callers_of, calls_of
from quorate.diagnose.connections.complaints import complaint_about, logs_were_read, passed_on
from quorate.diagnose.connections.correction import correct_setting
from quorate.diagnose.connections.hints import hint_about
from quorate.diagnose.connections.listening import declared_ports, is_headless, signs_of, specs_behind
from quorate.diagnose.connections.ports import ServicePort, ports_of, set_port
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.target import workloads
from quorate.kube import Obj
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef
from quorate.model.wording import plural
from quorate.software.servers import WEB, at_port, runs_one_of

ID = "call-port-wrong"
TITLE = "It calls a Service on a port that the Service does not have"
NEEDS = ("services", "configmaps", "pods")
EXPLAINS = (
    "name-unresolved",
    "crash-application",
    "crash-command",
    "not-ready",
    "slow-start",
    "readiness-probe-wrong",
    "progress-deadline",
    "server-unavailable",
    "logged-error",
)


USUAL = (80, 443)
"""Ports that a Service has although its pods listen on another one."""


def detect(case: Case) -> Hypothesis | None:
    if case.kind == "Service":
        return _renumbered(case)
    findings = [
        _assess(case, c) for c in calls_of(case.evidence, case.obj) if c.service is not None and not _has_port(case, c)
    ]
    return max((f for f in findings if f is not None), key=lambda f: f.confidence, default=None)


def _renumbered(case: Case) -> Hypothesis | None:
    """Find a Service that has another port than all its callers use, and on which its pods listen: it was changed, not they."""
    renumbered = _renumbered_port(case.evidence, case.obj)
    if renumbered is None:
        return None
    port, called = renumbered
    callers = [(Case(case.evidence, w), c) for w, c in _callers(case.evidence, case.obj) if c.port == called]
    complaints = [
        complaint_about(case.evidence, c.obj, call) or passed_on(case.evidence, c.obj, c.services, call)
        for c, call in callers
    ]
    complaint = next((c for c in complaints if c is not None), None)
    names = ", ".join(c.name for c, _ in callers[:3])
    assessment = Assessment().supports(
        0.8, f"{names} call{'s' if len(callers) == 1 else ''} it on port {called}", callers[0][1].address.setting.holder
    )
    assessment.supports(0.5, f"its pods listen on {called}, too", f"{case.label} {port.field}.targetPort")
    are_well = not any(c.unhealthy_pods for c, _ in callers)
    if complaint is not None:
        assessment.supports(0.7, complaint.text, complaint.where, complaint.message.since)
    elif are_well and any(logs_were_read(case.evidence, c.obj) for c, _ in callers):
        assessment.contradicts(0.35, "their logs do not complain about it")
    sentence = f"Service {case.name} has port {port.number}, but {names} call{'s' if len(callers) == 1 else ''} it on {called}, on which its pods listen"
    advice = set_port(case, port, "port", called, f"Set the port of the Service to {called}")
    return assessment.finding(
        ID,
        "A Service has another port than its callers use",
        sentence,
        objects=[case.label, *(c.label for c, _ in callers)],
        advice=advice,
    )


def _callers(evidence: Evidence, service: Obj) -> list[tuple[Obj, Call]]:
    """Return who calls a Service by its configuration or, if nobody does, by its log: the address may be in the image."""
    if configured := callers_of(evidence, service):
        return configured
    logged: dict[str, list[tuple[Obj, Call]]] | None = evidence.cache.get("logged callers")
    if logged is None:
        logged = evidence.cache["logged callers"] = {}
        for workload in workloads(evidence):
            for call in calls_of(evidence, workload):
                if call.service is not None and call.port is not None and call.address.setting.logged:
                    logged.setdefault(call.service["metadata"]["uid"], []).append((workload, call))
    return logged.get(service["metadata"]["uid"], [])


def _renumbered_port(evidence: Evidence, service: Obj) -> tuple[ServicePort, int] | None:
    """Return the port of a Service that no caller uses, and the one that they use instead and on which its pods listen."""
    ports, called = ports_of(service), {c.port for _, c in _callers(evidence, service)}
    absent = called - {p.number for p in ports}
    number = next(iter(absent), None)
    if number is None or len(absent) > 1 or is_headless(service) or (len(ports) == 1 and len(called) > 1):
        return None
    declared = [p for spec in specs_behind(evidence, service) for p in declared_ports(spec) if p.number == number]
    leading = [p for p in ports if p.target == number or any(p.target in (d.number, d.name) for d in declared)]
    port = leading[0] if len(leading) == 1 else None
    return (port, number) if port is not None and port.number not in (*USUAL, *called) else None


def _has_port(case: Case, call: Call) -> bool:
    service = call.service or {}
    numbers = {p.number for p in ports_of(service)}
    if call.port is None or call.port in numbers or not numbers or service["spec"].get("type") == "ExternalName":
        return True
    if not is_headless(service):
        return False
    # Its clients connect to the pods, on any port.
    declared = {p.number for spec in specs_behind(case.evidence, service) for p in declared_ports(spec)}
    return not declared or call.port in declared or any(signs_of(case.evidence, service, call.port))


def _is_right(case: Case, other: Call, call: Call) -> bool:
    """Whether another address in the same place is the same Service with a port that it has."""
    is_same = other.service is call.service and other.where == call.where
    return is_same and other.port is not None and _has_port(case, other)


def _server_with_port(case: Case, call: Call) -> str:
    """Return the Service that is meant if not the port is wrong but the host: only it has this port, which is that of its software."""
    calls = calls_of(case.evidence, case.obj)
    software = [name for name in at_port(call.port) if name not in WEB]
    found = [
        s["metadata"]["name"]
        for s in (case.evidence.list("services", call.namespace) if software else ())
        if any(p.number == call.port for p in ports_of(s))
        and s not in case.services
        and all(c.service is not s for c in calls)
    ]
    is_same = any(
        runs_one_of(c, software) for spec in specs_behind(case.evidence, call.service or {}) for c in spec["containers"]
    )
    return found[0] if len(found) == 1 and not is_same else ""


def _assess(case: Case, call: Call) -> Hypothesis | None:
    assert call.service is not None
    setting, ports = call.address.port_setting or call.address.setting, ports_of(call.service)
    listed = ", ".join(str(p.number) for p in ports)
    weight = 0.65 if call.address.implied else 0.85 if setting.holder == case.label else 0.75
    assessment = Assessment().supports(weight, f"{call.where} says {call.text}", setting.holder)
    assessment.supports(
        0.2, f"Service {call.name} has {plural(len(ports), 'port')}: {listed}", f"Service/{call.name} spec.ports"
    )
    complaint = complaint_about(case.evidence, case.obj, call) or passed_on(
        case.evidence, case.obj, case.services, call
    )
    if complaint is not None:
        assessment.supports(0.7, complaint.text, complaint.where, complaint.message.since)
    elif (complaint := hint_about(case.evidence, case.obj, call)) is not None:
        assessment.supports(0.5, complaint.text, complaint.where, complaint.message.since)
    elif logs_were_read(case.evidence, case.obj) and not case.unhealthy_pods:
        assessment.contradicts(0.35, "its log does not complain about it")
    if complaint is None and not case.unhealthy_pods:
        # Such as the address for TLS, which is written beside the one that is used.
        used = next((c for c in calls_of(case.evidence, case.obj) if _is_right(case, c, call)), None)
        if used is not None:
            assessment.contradicts(0.45, f"it also calls {used.text}, which exists", used.address.setting.holder)
    where = f" in {call.namespace}" if call.namespace != case.namespace else ""
    sentence = f"{case.label} calls {call.text}, as {call.where} says, but Service {call.name}{where} has port {listed}"
    right = str(ports[0].number) if len(ports) == 1 else ""
    if meant := _server_with_port(case, call):
        setting, sentence = call.address.setting, f"{sentence}; {call.port} is the port of Service {meant}"
        advice = correct_setting(case, setting, call.host, call.host.replace(call.name, meant, 1))
    elif call.address.implied:
        advice = correct_setting(case, setting, call.host, f"{call.host}:{right}" if right else "")
    else:
        advice = correct_setting(case, setting, str(call.port), right)
    by = (
        ObjectRef("Service", call.namespace, call.name)
        if (renumbered := _renumbered_port(case.evidence, call.service)) is not None and renumbered[1] == call.port
        else None
    )
    objects = [setting.holder, case.label, f"Service/{call.name}"]
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice, caused_by=by)
