"""The first links of a call: a Service has the name that is called, and the port."""

import re
from collections.abc import Iterator
from dataclasses import replace
from difflib import SequenceMatcher

from quorate.diagnose.advice.steps import expose
from quorate.diagnose.case import Case, per_case
from quorate.diagnose.cluster.admission import full_count
from quorate.diagnose.network.calls import Call, all_callers_of, has_port, servers_of
from quorate.diagnose.network.complaints import logs_were_read
from quorate.diagnose.network.ports import declared_ports, is_headless, ports_of
from quorate.diagnose.network.routes import Break, Route, correct_address, failing_silently, failure_of, may_suffer
from quorate.diagnose.network.servers import runs
from quorate.diagnose.network.settings import Setting, pod_spec
from quorate.diagnose.selection import labels_of_pods, services_selecting
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS, label_of, name_of, namespace_of
from quorate.model.command import VALUE, get
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, ObjectRef, replace_field
from quorate.model.logs.messages import ASIDE
from quorate.model.wording import verb
from quorate.software.servers import WEB, at_port

SIMILAR = 0.75


def service_missing(case: Case, call: Call) -> Break | None:
    """Applications do without many servers, so it counts alone only where something waits to be called by nearly that name."""
    evidence, setting = case.evidence, call.address.setting
    is_alias = any(call.host in (a.get("hostnames") or ()) for a in case.pod_spec.get("hostAliases") or ())
    if call.service is not None or is_alias or not evidence.was_read("services", call.namespace):
        return None
    workload = unserved_workload(evidence, call)
    fitting = None if workload or call.is_secret else fitting_service(evidence, call.namespace, call.name, call.port)
    if not (workload or fitting or case.unhealthy_pods) and ASIDE.search(call.text):
        return None  # It only sends traces or statistics there.
    where = f" in namespace {call.namespace}" if call.namespace != case.namespace else ""
    fact = f"calls {call.text}, as {call.where} says, but there is no Service {call.name}{where}"
    if call.is_secret:
        fact = f"calls the host in {setting.where}, which is the name of no Service"
    quota, objects = None, [case.label] if call.is_secret else [case.label, f"Service/{call.name}"]
    advice = Fix(f"Create the Service, or correct {setting.where}", (get("services", n=call.namespace),))
    if fitting is not None:
        right = name_from(case, fitting)
        # The names of members keep their first word, and a list has several of them.
        old, new = f".{call.name}.{call.namespace}", f".{name_of(fitting)}.{namespace_of(fitting)}"
        is_list = old in call.host and re.fullmatch(r"[\w.:,-]+", setting.value)
        old, new = (setting.value, setting.value.replace(old, new)) if is_list else (call.host, _renamed(call, right))
        fact, advice = f"{fact}; {right} exists", correct_address(case, setting, old, new)
    elif workload is not None:
        target = next((p.number for p in declared_ports(pod_spec(workload))), None)
        advice = Fix("Create the Service", (expose(workload, call.name, call.port or target or 80, target),))
    counts = "services", "services.loadbalancers", "services.nodeports"
    if fitting is not None or call.is_secret:
        objects.insert(0, setting.holder)
    elif (full := full_count(evidence, call.namespace, *counts)) is not None:
        fact, advice, objects = f"{fact}, and {full.text}", full.before(advice), [full.label, *objects]
        quota = ObjectRef.of(full.quota) if workload is not None else None
    is_quiet, is_failing = not logs_were_read(evidence, case.obj), bool(failing_silently(case))
    if fitting is not None and not any(c.service is fitting for c in case.calls):
        is_needed = is_slip(call.name, name_of(fitting)) or (call.address.sure and (is_quiet or is_failing))
    else:
        is_needed = workload is not None or (call.address.sure and is_quiet and is_failing)
    broken = _of_caller(case, "called-service-missing", fact, setting, advice, *objects)
    return replace(broken, alone=is_needed and may_suffer(case), suspect=quota)


def _renamed(call: Call, service: str) -> str:
    member = call.host.partition(".")[0]
    return service if member == call.name else f"{member}.{service}"


def _of_caller(case: Case, cause: str, fact: str, setting: Setting, advice: Fix, *objects: str) -> Break:
    return Break(cause, f"{case.label} {fact}", f"it {fact}", setting.holder, advice, objects, certain=True)


def name_from(case: Case, service: Obj) -> str:
    """Return the shortest name by which an object reaches a Service."""
    return name_of(service) + ("" if namespace_of(service) == case.namespace else f".{namespace_of(service)}")


def _workloads_named(evidence: Evidence, namespace: str, name: str) -> Iterator[Obj]:
    return filter(None, (evidence.get(WORKLOADS[kind], namespace, name) for kind in ROLLED_OUT))


def unserved_workload(evidence: Evidence, call: Call) -> Obj | None:
    """Return the workload with the name of the missing Service, if no other Service selects its pods."""
    return next((w for w in _workloads_named(evidence, call.namespace, call.name) if is_unserved(evidence, w)), None)


def is_unserved(evidence: Evidence, workload: Obj) -> bool:
    """Whether no Service selects the pods of a workload."""
    return not services_selecting(evidence, namespace_of(workload), labels_of_pods(workload))


def fitting_service(evidence: Evidence, namespace: str, called: str, port: int | None) -> Obj | None:
    """Return the Service to suggest for one that does not exist: of that name elsewhere, of the workload with that name, with the
    port and a similar name, or the only one whose pods run the software of that port."""
    with_port = [s for s in evidence.list("services", namespace) if not port or port in [p.number for p in ports_of(s)]]
    found = [s for s in evidence.list("services") if name_of(s) == called]
    for workload in _workloads_named(evidence, namespace, called):
        found += sorted(
            services_selecting(evidence, namespace, labels_of_pods(workload)), key=lambda s: s not in with_port
        )
    similar = max(with_port, key=lambda s: _similarity(called, name_of(s)), default=None)
    if found or (similar is not None and _similarity(called, name_of(similar)) >= SIMILAR):
        return next(iter(found), similar)
    return only_server(evidence, with_port, port)


def only_server(evidence: Evidence, services: list[Obj], port: int | None) -> Obj | None:
    """Return the only one of these Services whose pods run the software of a port."""
    software = tuple(name for name in at_port(port) if name not in WEB)
    found = [s for s in services if software and any(runs(w, software) for w in servers_of(evidence, s))]
    return found[0] if len(found) == 1 else None


def _similarity(one: str, other: str) -> float:
    """Compare two names without the release before them, and without what says that they are Services."""
    release = max((m.end() for m in re.finditer("-", one) if other.startswith(one[: m.end()])), default=0)
    a, b = (re.sub(r"(?<=\w)-?(service|svc|server)$", "", name[release:]) for name in (one, other))
    return SequenceMatcher(None, a, b).ratio() + 0.3 * (a in b or b in a)


def is_slip(written: str, right: str) -> bool:
    """Whether two names differ by a letter or two, as if mistyped. A digit or a word more is another name."""
    blocks = SequenceMatcher(None, written, right, autojunk=False).get_opcodes()
    changed = [written[a:b] + right[c:d] for tag, a, b, c, d in blocks if tag != "equal"]
    return 0 < sum(map(len, changed)) <= 2 and all(map(str.isalpha, changed)) and len(right) > 3


def port_missing(case: Case, call: Call) -> Break | None:
    """The Service does not have the port that is called."""
    evidence, service, setting = case.evidence, call.service, call.setting
    if service is None or call.port is None or has_port(evidence, service, call.port):
        return None
    if (changed := renumbered(case.other(service))) is not None:
        return changed
    ports = [str(p.number) for p in ports_of(service)]
    listed, right = ", ".join(ports), ports[0] if len(ports) == 1 else ""
    fact = f"calls {call.text}, as {call.where} says, but Service {name_from(case, service)} has port {listed}"
    if call.is_secret:
        fact = (
            f"does not reach its server: the port in {call.where} is not one of Service {call.name}, which has {listed}"
        )
    others = [s for s in evidence.list("services", call.namespace) if all(c.service is not s for c in case.calls)]
    if (meant := only_server(evidence, [service, *others], call.port)) and meant is not service:
        setting, fact = call.address.setting, f"{fact}; {call.port} is the port of Service {name_of(meant)}"
        advice = correct_address(case, setting, call.host, name_from(case, meant))
    elif call.address.implied and not call.is_secret:
        advice = correct_address(case, setting, call.host, right and f"{call.host}:{right}")
    else:
        advice = correct_address(case, setting, str(call.port), right)
    # Such as the address for TLS, which is written beside the one that is used.
    is_spare = any(c.service is service and c.port and has_port(evidence, service, c.port) for c in case.calls)
    is_used = not is_spare and not (call.address.implied and logs_were_read(evidence, case.obj))
    broken = _of_caller(case, "call-port-wrong", fact, setting, advice, setting.holder, case.label, label_of(service))
    return replace(broken, alone=is_used and may_suffer(case))


@per_case
def renumbered(service: Case) -> Break | None:
    """All callers use a port on which the pods listen, and which the Service does not have: it was changed, not they."""
    callers, ports = all_callers_of(service.evidence, service.obj), ports_of(service.obj)
    called = {c.port for _, c in callers if c.port is not None}
    absent = called - {p.number for p in ports}
    if len(absent) != 1 or is_headless(service.obj):
        return None
    (number,) = absent
    targets = {number, *(p.name for p in Route(service).declared if p.number == number)}
    port = next((p for p in ports if p.target in targets and p.number not in (*WEB.values(), *called)), None)
    if port is None:
        return None
    calls = [(service.other(w), c) for w, c in callers if c.port == number]
    who = [caller.name for caller, _ in calls[:3]]
    fact = f"{', '.join(who)} {verb(who, 'calls')} it on {number}, on which its pods listen"
    return Break(
        "call-port-wrong",
        f"Service {service.name} has port {port.number}, but {fact}",
        fact,
        calls[0][1].setting.holder,
        Fix(f"Set the port of the Service to {number}", (replace_field(service.ref, f"{port.path}/port", number),)),
        (service, *(caller for caller, _ in calls)),
        at=service.ref,
        certain=True,
        alone=True,
        title="Clients use a port that the Service does not expose",
        failure=next(filter(None, (failure_of(*pair) for pair in calls)), None),
    )


def backend_missing(case: Case, field: str, name: str, wanted: int | str | None) -> Break | None:
    """An Ingress sends to a Service or a port that does not exist. It leads to no other namespace than its own."""
    if (service := case.service_named(name)) is not None:
        # Rather the port behind which the pods listen where the Ingress sends to, or one for HTTP.
        ports = sorted(ports_of(service), key=lambda p: (p.target != wanted, "http" not in p.name))
        is_there = wanted is None or any(wanted in (p.name, p.number) for p in ports)
        if is_there or not ports or service["spec"].get("type") == "ExternalName":
            return None
        fact = f"Service {name} has no port {wanted}: it has {', '.join(str(p.number) for p in ports)}"
        change = replace_field(case.ref, f"{field}/service/port", {"number": ports[0].number})
        advice = Fix(f"Set the port in the Ingress to {ports[0].number}", (change,))
    else:
        meant = fitting_service(case.evidence, case.namespace, name, wanted if isinstance(wanted, int) else None)
        if meant is not None and (other := namespace_of(meant)) not in ("", case.namespace):
            fact = f"Service {name} is in namespace {other}: an Ingress leads to no other one than its own, {case.namespace}"
            advice = Fix(
                f"Create the Ingress in namespace {other}, with the Secret of its certificate", (case.show_yaml(),)
            )
        elif case.was_read("services"):
            fact, right = f"there is no Service {name}", name_of(meant) if meant is not None else ""
            summary = f"Correct the name in the Ingress{f': {right} exists' if right else ', or create the Service'}"
            advice = Fix(summary, (replace_field(case.ref, f"{field}/service/name", right or VALUE),))
        else:
            return None
    sentence = f"Ingress {case.name} sends requests to {name}, but {fact}"
    return Break("ingress-backend-wrong", sentence, fact, f"{case.label} {field}", advice, (case, f"Service/{name}"))
