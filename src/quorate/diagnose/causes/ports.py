"""Causes in the ports of containers and Services."""

import json
import re
from collections.abc import Iterator
from dataclasses import replace

from quorate.diagnose.advice.settings import correct_setting
from quorate.diagnose.advice.steps import list_variables
from quorate.diagnose.case import Case, clause
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Assessment, EvidenceItem, Hypothesis, Severity, most_certain
from quorate.diagnose.network.calls import (
    SIDE_PORTS,
    Call,
    ContainerPort,
    callers_of,
    calls_of,
    declared_ports,
    is_headless,
    pod_at,
    signs_of,
    specs_behind,
)
from quorate.diagnose.network.complaints import complaint_about, hint_about, logs_were_read, passed_on
from quorate.diagnose.network.ports import (
    ServicePort,
    add_complaints,
    ask_port,
    forwarding,
    port_names,
    ports_of,
    set_port,
    slices_of,
)
from quorate.diagnose.network.servers import troubled_clients
from quorate.diagnose.network.settings import pod_spec, settings_of
from quorate.diagnose.pods.containers import (
    LOOPBACK,
    ProgramMismatch,
    change_of,
    image_by_name,
    is_idle,
    is_proxy,
    only_watches,
    program_mismatches,
    program_of_another,
    repository_of,
)
from quorate.diagnose.pods.crashes import restarted_by_probe
from quorate.diagnose.pods.probes import LISTENS, NOT_LISTENING, OF_SERVER, own_ports, probe_of, setting_of_port
from quorate.diagnose.rollouts import undo_patch
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import REVISION_RESOURCES, pods_of
from quorate.kube import Obj
from quorate.kube.objects import annotations_of, containers_in, name_of, uid_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.suggestions import nearest
from quorate.model.command import VALUE
from quorate.model.events import FORWARD_FAILED, Event
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import Fix, ObjectRef, Patch, patch_container, patch_template, replace_field, set_env
from quorate.model.logs.lines import LogLine, searcher
from quorate.model.logs.messages import SERVED, log_of, may_say
from quorate.model.pod_state import PodState
from quorate.model.unknown_fields import is_from_text
from quorate.model.wording import plural
from quorate.software.servers import WEB, at_port, runs_one_of

USUAL = (80, 443)
"""Ports that a Service has although its pods listen on another one."""


@cause("Connection to a port that the Service does not expose", "run", needs=("services", "configmaps", "pods"))
def call_port_wrong(case: Case) -> Hypothesis | None:
    """A workload is configured to call a Service on a port that the Service does not have."""
    if case.kind == "Service":
        return _renumbered(case)
    return most_certain(*(_assess(case, c) for c in case.service_calls if not _has_port(case, c)))


def _renumbered(case: Case) -> Hypothesis | None:
    """Find a Service that has another port than all its callers use, and on which its pods listen: it was changed, not they."""
    renumbered = _renumbered_port(case.evidence, case.obj)
    if renumbered is None:
        return None
    port, called = renumbered
    callers = [(case.other(w), c) for w, c in _callers(case.evidence, case.obj) if c.port == called]
    complaints = [
        complaint_about(case.evidence, c.obj, call) or passed_on(case.evidence, c.obj, c.services, call)
        for c, call in callers
    ]
    complaint = next((c for c in complaints if c is not None), None)
    names = ", ".join(c.name for c, _ in callers[:3])
    assessment = Assessment().proves(
        f"{names} call{'s' if len(callers) == 1 else ''} it on port {called}", callers[0][1].address.setting.holder
    )
    assessment.suggests(f"its pods listen on {called}, too", f"{case.label} {port.field}.targetPort")
    are_well = not any(c.unhealthy_pods for c, _ in callers)
    if complaint is not None:
        assessment.suggests(complaint)
    elif are_well and any(logs_were_read(case.evidence, c.obj) for c, _ in callers):
        assessment.contradicts("their logs do not complain about it")
    sentence = f"Service {case.name} has port {port.number}, but {names} call{'s' if len(callers) == 1 else ''} it on {called}, on which its pods listen"
    advice = set_port(case, port, "port", called, f"Set the port of the Service to {called}")
    return assessment.finding(
        sentence,
        advice,
        [case, *(c.label for c, _ in callers)],
        title="Clients use a port that the Service does not expose",
    )


def _callers(evidence: Evidence, service: Obj) -> list[tuple[Obj, Call]]:
    """Return who calls a Service by its configuration or, if nobody does, by its log: the address may be in the image."""
    if configured := callers_of(evidence, service):
        return configured
    return _logged_calls(evidence).get(uid_of(service), [])


@remembered
def _logged_calls(evidence: Evidence) -> dict[str, list[tuple[Obj, Call]]]:
    found: dict[str, list[tuple[Obj, Call]]] = {}
    for workload in workloads(evidence):
        for call in calls_of(evidence, workload):
            if call.service is not None and call.port is not None and call.address.setting.logged:
                found.setdefault(uid_of(call.service), []).append((workload, call))
    return found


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
    calls = case.calls
    software = [name for name in at_port(call.port) if name not in WEB]
    found = [
        name_of(s)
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
    assessment.notes(
        f"Service {call.name} has {plural(len(ports), 'port')}: {listed}", f"Service/{call.name} spec.ports"
    )
    complaint = complaint_about(case.evidence, case.obj, call) or passed_on(
        case.evidence, case.obj, case.services, call
    )
    if complaint is not None or (complaint := hint_about(case.evidence, case.obj, call)) is not None:
        assessment.suggests(complaint)
    elif logs_were_read(case.evidence, case.obj) and not case.unhealthy_pods:
        assessment.contradicts("its log does not complain about it")
    if complaint is None and not case.unhealthy_pods:
        # Such as the address for TLS, which is written beside the one that is used.
        used = next((c for c in case.calls if _is_right(case, c, call)), None)
        if used is not None:
            assessment.contradicts(f"it also calls {used.text}, which exists", used.address.setting.holder)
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
    return assessment.finding(sentence, advice, [setting.holder, case, f"Service/{call.name}"], caused_by=by)


ANOTHER = "The container runs a different program than its clients expect"

OWN_HOST = lazy_regex(r"127\.0\.0\.1|localhost")
LISTEN_VARIABLES = {
    "Uvicorn running on": "UVICORN_HOST=0.0.0.0",
    "* Running on": "FLASK_RUN_HOST=0.0.0.0",
    "Listening at:": "GUNICORN_CMD_ARGS=--bind=0.0.0.0:{port}",
    "Now listening on:": "ASPNETCORE_URLS=http://+:{port}",
    "* Listening on": "BINDING=0.0.0.0",
}
"""What servers log when they start, and the variable that says where they listen: Uvicorn, Flask, Gunicorn, ASP.NET Core, Rails."""
REFUSED = lazy_regex(r"refused|\b111\b|\b61\b|ECONNREFUSED", re.I)
"""Nothing listens. A timeout has other causes, such as a NetworkPolicy."""
LISTENS_ON = lazy_regex(r"^listens on (\d+)")
UNKNOWN = lazy_regex(r"\bunimplemented\b|unknown (?:service|method) [\w.]+", re.I)
"""How a gRPC server answers calls that are meant for another one."""
is_unknown = searcher(UNKNOWN)


@cause("The container does not listen on its Service's port", "run", needs=("services", "pods", "replicasets"))
def port_unserved(case: Case) -> Hypothesis | None:
    """The pods behind a Service run, but do not serve its port: they run another program, or listen only for themselves."""
    forwards = case.events_of(case.obj, FORWARD_FAILED)
    if forwards:
        return _not_forwarded(case, forwards[-1])
    # What ends by itself has no port to serve. In an update the old pods still serve theirs.
    killed = [p for p in case.in_stage("crashing") if restarted_by_probe(case, p)]
    pods = (*case.in_stage("unready"), *killed, *case.in_stage("ready", "crashing"))
    pod = min(pods, key=lambda p: p in case.outdated, default=None)
    if pod is None or case.kind not in REVISION_RESOURCES:
        return None
    declared = {p.number for p in declared_ports(pod_spec(case.obj))}
    for service in case.services if pod.stage != "crashing" or killed else ():
        for port in ports_of(service):
            # The ports of a headless Service may be there for form's sake.
            if is_headless(service) and case.kind != "StatefulSet" and port.number not in declared:
                continue
            finding = _unserved_port(case, pod, service, port)
            if finding is not None:
                return finding
    return _runs_another(case, pod)


def _runs_another(case: Case, pod: PodState) -> Hypothesis | None:
    """Find the program of another workload by its name alone: where servers find each other by a registry, no call fails at its port."""
    for container in containers_in(pod_spec(case.obj)):
        changed = change_of(case, container)
        mismatch = program_of_another(case, container, changed=changed is not None)
        if mismatch is None:
            continue
        assessment = Assessment().supports(
            mismatch.weight, f"container {container['name']} {mismatch.text}", mismatch.where
        )
        if changed is not None:
            assessment.supports(changed[1].weight, f"it {changed[1].text}", changed[1].where)
        sentence = f"{clause([pod], 'runs')}, but container {container['name']} {mismatch.text}"
        advice = _advice(case, container, mismatch, changed)
        return assessment.finding(sentence, advice, [case, pod], title=ANOTHER, since=pod.since)
    return None


def _not_forwarded(case: Case, event: Event) -> Hypothesis | None:
    port = event.message
    where = case.label if case.kind == "Pod" else f"the pod behind {case.label}"
    message = f"port-forward reached the pod, and its port {port} refused the connection"
    assessment = Assessment().proves(message, "the output of the command", event.last)
    advice = Fix(
        "Forward to the port on which the program listens, as its log or configuration says. If it is this one, the program is not up yet, or has stopped",
        (case.show_logs(case.resource),) if case.kind == "Pod" else (),
    )
    sentence = f"nothing listens on port {port} in {where}"
    return assessment.finding(sentence, advice, title="Nothing listens on the port")


def _unserved_port(case: Case, pod: PodState, service: Obj, port: ServicePort) -> Hypothesis | None:
    spec = pod_spec(case.obj)
    declared = next((p for p in declared_ports(spec) if port.target in (p.number, p.name)), None)
    containers = containers_in(spec)
    if (declared is None and len(containers) > 1) or not containers:
        return None
    container = next((c for c in containers if declared is not None and c["name"] == declared.container), containers[0])
    number = declared.number if declared is not None else port.target
    if not isinstance(number, int):
        return None
    strangers = list(_taken_for_another(case, service))
    refusals = [*_refusals(case, pod, container), *strangers]
    changed = change_of(case, container)
    is_known = bool(refusals) or (is_idle(container) and declared is not None and changed is not None)
    # Without a probe nothing shows that a port is closed, and the logs of an ingress controller are mostly not read.
    is_untried = case.is_asked_for and len(pod.containers) == 1 and not any(k.endswith("Probe") for k in container)
    if not is_known and not is_untried:
        return None
    log = [line.text for line in case.log_of(pod, container["name"]) if not line.is_frame]
    found = [
        *program_mismatches(case, container, number, log, answers=bool(strangers)),
        *([changed[1]] if changed is not None else ()),
    ]
    is_probed = any(item.where == f"event on {pod.label}" for item in refusals)
    if not found or (declared is None and found[0].fields[0] != "command" and not is_probed):
        return None  # Rather the Service has the wrong port.
    assessment = Assessment()
    if not is_known:
        found = [m for m in found if f"127.0.0.1:{number}" in m.text and not any(map(SERVED.search, log))]
        assessment.contradicts(
            "no caller was seen to be refused, and some programs log this address whatever they listen on"
        )
        if not found:
            return None
    for item in refusals[:2]:
        assessment.notes(item.message, item.where, item.at)
    for mismatch in found:
        assessment.supports(mismatch.weight, f"container {container['name']} {mismatch.text}", mismatch.where)
    is_stranger = len(strangers) == len(refusals) > 0
    what = "knows nothing of what is asked on" if is_stranger else "does not serve"
    sentence = (
        f"{clause([pod], 'runs')}, but {what} port {number}, to which Service {name_of(service)} "
        f"sends: container {container['name']} {found[0].text}"
    )
    advice, listens = _advice(case, container, found[0], changed), LISTENS_ON.search(found[0].text)
    setting = setting_of_port(case, [int(listens[1])]) if listens else None
    if listens and setting is not None:
        sentence += f", as {setting.where} says"
        advice = correct_setting(case, setting, listens[1], str(number))
    elif listens and declared is not None and isinstance(port.target, str) and changed is None:
        # The name leads to the number that the container declares.
        at = f"/spec/template/spec/containers/{containers.index(container)}/ports/{[p['containerPort'] for p in container['ports']].index(number)}"
        advice = Fix(
            f"Declare {listens[1]} as the port named {port.target}",
            (replace_field(case.ref, f"{at}/containerPort", int(listens[1])),),
            "its pods are replaced",
        )
    title = ANOTHER if is_stranger else ""
    return assessment.finding(sentence, advice, [case, pod], title=title, since=pod.since)


def _refusals(case: Case, pod: PodState, container: Obj) -> Iterator[EvidenceItem]:
    """Yield who was refused since the pod runs: its own probes, and callers of the Service who still say so."""
    for which in ("readiness", "liveness", "startup"):
        probe = probe_of(case, pod, which) if pod.container == container["name"] else None
        if probe is not None and probe.event is not None and NOT_LISTENING.search(probe.message):
            yield EvidenceItem(probe.message.strip()[:240], f"event on {pod.label}", probe.event.first)
    for client, problem in troubled_clients(case, "refused"):
        message = problem.message
        if REFUSED.search(message.text) and not (message.at and pod.since and message.at < pod.since):
            text = f"{client.name} is refused: {message.text[:200]}"
            yield EvidenceItem(text, problem.where, message.since)


def _taken_for_another(case: Case, service: Obj) -> Iterator[EvidenceItem]:
    """Yield the callers to which the server answers that it does not know what they ask for."""
    stem = re.sub(r"-?(service|svc|server)$|-", "", name_of(service))
    for workload, _ in case.callers_of(service):
        for pod in pods_of(case.evidence, workload)[:1]:
            for container in containers_in(pod["spec"]):
                lines = [
                    w
                    for w in _unknown(case.evidence, pod, container["name"])
                    if stem in re.sub(r"[-_ ]", "", w.text.lower())
                ]
                if len(lines) > 1:
                    name = name_of(pod)
                    answer = UNKNOWN.search(lines[-1].text)
                    quoted = lines[-1].text[max(0, answer.start() - 60) if answer is not None else 0 :][:200]
                    yield EvidenceItem(f'{name} says: "{quoted}"', f"log of {name}", lines[-1].at)


@remembered
def _unknown(evidence: Evidence, pod: Obj, container: str) -> list[LogLine]:
    """Return the lines of a log that tell of calls which a server does not know."""
    return [w for w in log_of(evidence, pod, container) if is_unknown(w.text)]


def _advice(case: Case, container: Obj, mismatch: ProgramMismatch, changed: tuple[int, ProgramMismatch] | None) -> Fix:
    fields = " and ".join(mismatch.fields)
    if changed is not None and set(changed[1].fields) & set(mismatch.fields):
        to = next(r for r in case.revisions if r.number == changed[0])
        return Fix(
            f"Go back to revision {to.number}, which ran the server, or correct {fields} of container {container['name']}",
            (undo_patch(case, to),),
            "its pods are replaced",
        )
    if "127.0.0.1" in mismatch.text or "localhost" in mismatch.text:
        return _listen_for_all(case, container, mismatch.text)
    what = (
        f"Correct {fields} of container {container['name']}, so that it runs the server that its Service is there for"
    )
    if mismatch.fields == ("image",):
        image = image_by_name(case, container) or f"{repository_of(container)}:{VALUE}"
        command = patch_container(case.obj, container["name"], image=image)
        return Fix(what, (command,), "its pods are replaced")
    place = f"/spec/template/spec/containers/{pod_spec(case.obj)['containers'].index(container)}"
    given: list[Obj] = [{"op": "remove", "path": f"{place}/{f}"} for f in mismatch.fields if container.get(f)]
    if not given or "env" in mismatch.fields:
        return Fix(what, (list_variables(case),))
    return Fix(
        f"{what}. Without them it runs what its image starts",
        (Patch(case.ref, given, "json"),),
        "its pods are replaced",
    )


def _listen_for_all(case: Case, container: Obj, text: str) -> Fix:
    """Advise to change the setting that makes a server listen only for its own pod, or to set the one that its framework reads."""
    what, risk = "Let it listen on 0.0.0.0", "its pods are replaced"
    for setting in case.settings:
        if (local := OWN_HOST.search(setting.value)) and LOOPBACK.search(f"{setting.key.upper()}={setting.value}"):
            return replace(correct_setting(case, setting, local[0], "0.0.0.0"), risk=risk)
    port = next(iter(re.findall(r"(?:127\.0\.0\.1|localhost):(\d+)", text)), "8080")
    variable = next((v.format(port=port) for log, v in LISTEN_VARIABLES.items() if log in text), "")
    name, _, value = variable.partition("=")
    return Fix(what, (set_env(case.obj, container["name"], {name: value}) if name else list_variables(case),), risk)


_WAITS = lazy_regex(r"wait\w* (?:on|for) (?:the )?(?:app\w* )?(?:on |to listen on )?port (?P<port>\d{2,5})\b", re.I)
_REFUSED = lazy_regex(
    r"(?:127\.0\.0\.1|localhost|\[::1\]):(?P<port>\d{2,5})\b.{0,80}(?:refused|\b111\b)"
    r"|(?:refused|\b111\b).{0,300}(?:127\.0\.0\.1|localhost|\[::1\]):(?P<other>\d{2,5})\b",
    re.I,
)
"""What proxies, kube-rbac-proxy, oauth2-proxy and nginx say when nothing listens behind them."""


@cause("A sidecar forwards to the wrong application port", "run", needs=("pods", "replicasets"))
def sidecar_port_wrong(case: Case) -> Hypothesis | None:
    """A sidecar passes requests on to a port of its own pod on which the application does not listen."""
    for pod in case.in_stage("crashing", "unready", "ready")[:2]:
        containers, template = pod.containers, case.pod_spec
        for sidecar in [c for c in containers if is_proxy(c, template)] if len(containers) > 1 else ():
            for port, line in _missed(case, pod, sidecar):
                finding = _sidecar_port(case, pod, sidecar, port, line)
                if finding is not None:
                    return finding
    return None


def _missed(case: Case, pod: PodState, sidecar: Obj) -> Iterator[tuple[int, LogLine]]:
    """Yield the ports of the pod on which a container reaches nobody, by its last lines about them."""
    if not may_say(case.evidence, pod.pod, sidecar["name"], ("port ", "refused", "111")):
        return
    last = {}
    for line in case.log_of(pod, sidecar["name"]):
        if match := _WAITS.search(line.text) or _REFUSED.search(line.text):
            last[int(match["port"] or match["other"])] = line
    yield from last.items()


def _sidecar_port(case: Case, pod: PodState, sidecar: Obj, port: int, line: LogLine) -> Hypothesis | None:
    others = [c for c in pod.spec["containers"] if c is not sidecar and not only_watches(c)]
    listening = {n: c["name"] for c in others for n in _ports(case, pod, c)}
    if not listening or port in listening or any(str(port) in json.dumps(c) for c in others):
        return None  # It may be slow to listen there.
    right, name = next(iter(listening.items()))
    assessment = Assessment()
    where = f"log of {pod.label} ({sidecar['name']})"
    assessment.suggests(f"{sidecar['name']} says: {line.text[:300]}", where, line.at)
    assessment.suggests(f"{name} listens on {right}, not on {port}", f"{pod.label} spec.containers[{name}]")
    place, advice = _correct(case, pod, sidecar, port, right if len(listening) == 1 else 0)
    sentence = f"{pod.name}: container {sidecar['name']} expects the application on port {port}{place}, and {name} listens on {right}"
    return assessment.finding(sentence, advice, [case, pod], since=pod.since)


def _ports(case: Case, pod: PodState, container: Obj) -> list[int]:
    """Return the ports on which a container serves: by its log or, if that does not say so, as it declares."""
    lines = [w.text for w in case.log_of(pod, container["name"])]
    own = (w for w in lines if not (SIDE_PORTS.search(w) or OF_SERVER.search(w)))
    logged = list(dict.fromkeys(int(m[1]) for w in own for m in LISTENS.finditer(w)))
    declared = [p for p in container.get("ports") or () if not SIDE_PORTS.search(str(p.get("name") or ""))]
    return logged or [int(p["containerPort"]) for p in declared]


def _correct(case: Case, pod: PodState, sidecar: Obj, port: int, right: int) -> tuple[str, Fix]:
    """Return where the sidecar has the port from, and how to correct it. Injected ones have it from an annotation."""
    annotations = annotations_of(pod.pod)
    key = next((k for k, v in annotations.items() if str(v) == str(port) and "port" in k.lower()), "")
    if key:
        summary = f"Set the annotation {key} of the template to {right or 'the port of the application'}"
        if case.kind not in REVISION_RESOURCES or not right:
            return f", as annotation {key} says", Fix(summary)
        command = patch_template(case.ref, {"metadata": {"annotations": {key: str(right)}}})
        return f", as annotation {key} says", Fix(summary, (command,), "its pods are replaced")
    number = re.compile(rf"(?<![\d.]){port}(?!\d)")
    setting = next((s for s in case.settings if number.search(s.value)), None)
    if setting is not None:
        place = f", as {setting.where} says"
        return place, correct_setting(case, setting, str(port), str(right or ""))
    return "", Fix(f"Give {sidecar['name']} the port on which the application listens")


METRICS = lazy_regex(r"metrics|exporter|monitoring|prometheus", re.I)
OF_ITS_OWN = lazy_regex(r"metrics|exporter|prometheus|https|tls|admin")
"""Names of ports for which the only other one is no substitute."""


@cause("A Service names a port that no container has", "requests", needs=("services", "pods", "endpointslices"))
def target_port_name_missing(case: Case) -> Hypothesis | None:
    """A Service forwards to a port by a name that no container has, so it has addresses but no port, and no connection gets through."""
    ports, declared = forwarding(case)
    names, numbers = {p.name for p in declared}, {p.number for p in declared}
    port = next((p for p in ports if isinstance(p.target, str) and p.target not in names), None)
    if port is None or any(is_from_text(pod) for pod in case.listed("pods")):
        return None  # kubectl describe does not print the names of ports
    have = f"they have {port_names(declared)}" if declared else "they declare no ports"
    assessment = Assessment().proves(
        f"no container of its pods has a port named {port.target}: {have}", f"{case.label} {port.field}.targetPort"
    )
    slices = slices_of(case)
    if any(s.get("endpoints") and not s.get("ports") for s in slices):
        assessment.suggests("its endpoints have addresses, but no port", f"EndpointSlice/{name_of(slices[0])}")
    complains = add_complaints(assessment, case, 0.5, port=port)
    sentence = f"Service {case.name} forwards port {port.number} to the port named {port.target}, which no container of its pods has: {have}"
    same_number = [p for p in declared if p.number == port.number]
    similar = nearest(str(port.target), (p.name for p in declared if p.name), 1)
    fitting = (
        same_number
        or [p for p in declared if p.name in similar]
        or (declared if len({p.number for p in declared}) == 1 and not OF_ITS_OWN.search(str(port.target)) else [])
    )
    if fitting:
        value = fitting[0].name or fitting[0].number
        advice = set_port(
            case,
            port,
            "targetPort",
            value,
            f"Let the Service forward to {value}, or name the container's port {port.target}",
        )
    else:
        advice = Fix(
            f"Name a port that the containers have, or name the right one {port.target} in the pod template",
            (ask_port(case, port, "targetPort"),),
        )
    # Charts leave the port of an exporter in the Service that nobody switched on.
    spare = METRICS.search(f"{port.name} {port.target}") and any(p.target in {*names, *numbers} for p in ports)
    severity: Severity = "notice" if spare and not complains and not same_number else "problem"
    return assessment.finding(sentence, advice, severity=severity)


METRICS_PORT = lazy_regex(r"metric|prom|exporter|monitor|telemetry")


@cause("A Service forwards to a port on which nothing listens", "requests", needs=("services", "pods"))
def target_port_unserved(case: Case) -> Hypothesis | None:
    """A Service forwards to a port on which its pods do not listen, so connections are refused although all pods are ready."""
    ports, declared = forwarding(case)
    for port in ports:
        if isinstance(port.target, int) and not any(p.number == port.target for p in declared):
            finding = _target_port(case, port, ports, [p for p in declared if not SIDE_PORTS.search(p.name)])
            if finding is not None:
                return finding
    return next((f for p in ports if (f := _to_metrics(case, p, declared)) is not None), None)


def _to_metrics(case: Case, port: ServicePort, declared: list[ContainerPort]) -> Hypothesis | None:
    """Find a port for clients that leads to the port for metrics: something answers there, but not what they ask for."""
    target = next((p for p in declared if p.number == port.target and METRICS_PORT.search(p.name)), None)
    main = [p for p in declared if p.name and not SIDE_PORTS.search(p.name)]
    if target is None or not main or port.number == target.number or METRICS_PORT.search(f"{case.name} {port.name}"):
        return None
    named = next((p for p in main if p.name == port.name), None)
    right, assessment = named or main[0], Assessment()
    assessment.supports(
        0.6 if named else 0.35,
        f"{port_names([target])} is for metrics, and clients are served on {port_names([right])}",
        f"{case.label} {port.field}.targetPort",
    )
    for caller, call in case.callers_of(case.obj):
        complaint = complaint_about(
            case.evidence, caller, call, "no-such-path", "server-error", "refused"
        ) or hint_about(case.evidence, caller, call)
        if call.port == port.number and complaint is not None:
            assessment.suggests(complaint)
    sentence = f"Service {case.name} forwards port {port.number} to {port_names([target])}, the port for metrics, not to {port_names([right])}"
    advice = set_port(case, port, "targetPort", right.number, f"Set the target port to {right.number}")
    return assessment.finding(sentence, advice, title="A Service forwards to the wrong port of its pods")


def _target_port(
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
        for server in case.servers_of(case.obj)[:1]:
            own = next(
                (
                    s
                    for s in settings_of(case.evidence, server)
                    if s.key.lower().endswith("port") and s.value == str(right.number)
                ),
                None,
            )
            if own is not None:
                assessment.notes(f"{own.place} says {own.value}", own.holder)
    if right is not None and port.target == port.number in (80, 443) and len(ports) == 1 and _is_forgotten(case, right):
        assessment.notes(f"their probes are answered on {right.number}, to which no Service forwards", case.label)
    if declared or case.ready_behind(case.obj):
        # A timeout has other causes, too, such as a NetworkPolicy: alone it does not show that nothing listens.
        add_complaints(assessment, case, 0.6, "" if declared else "refused", port)
    for server in case.servers_of(case.obj)[:1] if declared else ():
        # An ingress controller calls the pods themselves, so its log has the target port.
        refused = (p for _, p in troubled_clients(case.other(server), "refused") if p.named("port") == str(port.target))
        if (
            problem := next((p for p in refused if pod_at(case.evidence, p.named("host")) is not None), None)
        ) is not None:
            assessment.suggests(
                f"{problem.first.name} says: {problem.text[:300]}", problem.where, problem.message.since
            )
    for sign in dict.fromkeys(signs_of(case.evidence, case.obj, port.target)):  # type: ignore[arg-type]
        assessment.contradicts(sign)
        break
    sentence = f"Service {case.name} forwards port {port.number} to port {port.target}, on which its pods do not listen"
    number = right.number if right is not None else None
    if right is None and not declared and (logged := _logged_port(case)) is not None:
        number, pod = logged
        if assessment.supporting or port.target != port.number:
            assessment.suggests(f"by its log it listens on {number}", f"log of {pod}")
    if number is None:
        advice = Fix(
            "Set the target port to that on which the containers listen; their logs mostly name it",
            (ask_port(case, port, "targetPort"),),
        )
    else:
        sentence += f": they listen on {number}"
        advice = set_port(case, port, "targetPort", number, f"Set the target port to {number}")
    return assessment.finding(sentence, advice)


def _is_forgotten(case: Case, port: ContainerPort) -> bool:
    """Whether the pods serve on a port that no Service leads to, and no caller's log shows that it does well without."""
    is_probed = any(sign.startswith("the probe") for sign in signs_of(case.evidence, case.obj, port.number))
    services = [s for w in case.servers_of(case.obj) for s in case.other(w).services]
    is_served = any(p.target in (port.number, port.name) for s in services for p in ports_of(s))
    return (
        is_probed and not is_served and not any(logs_were_read(case.evidence, w) for w, _ in case.callers_of(case.obj))
    )


def _logged_port(case: Case) -> tuple[int, str] | None:
    """Return the only port on which a pod behind the Service listens by its log, and the name of that pod."""
    for pod in case.ready_behind(case.obj)[:3]:
        ports = own_ports(line for c in pod["spec"]["containers"] for line in case.evidence.log(pod, c["name"]))
        if len(ports) == 1:
            return ports.pop(), name_of(pod)
    return None


UDP_PORTS = frozenset(
    {53, 69, 123, 161, 162, 514, 1194, 1812, 1813, 2055, 3478, 4789, 5060, 5353, 6343, 6831, 6832, 8125, 8472, 51820}
)
"""Ports of servers that speak UDP: names, time, logs, statistics, traces, calls, tunnels."""


@cause("Protocol mismatch between a Service and its pods", "requests", needs=("services", "pods"))
def service_protocol_wrong(case: Case) -> Hypothesis | None:
    """A Service forwards UDP to a port on which the pods speak TCP, or the other way round."""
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
        assessment = Assessment().proves(
            f"container {same[0].container} declares port {same[0].number} as {right}",
            f"{case.label} {port.field}.protocol",
        )
        if not add_complaints(assessment, case, 0.5, port=port) and _is_meant(port, ports):
            continue
        sentence = f"Service {case.name} forwards port {port.number} over {port.protocol}; its pods listen on {same[0].number} over {right}"
        advice = set_port(case, port, "protocol", right, f"Set the protocol of the port to {right}")
        return assessment.finding(sentence, advice)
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
        assessment.suggests(f"its pods declare port {number} as {protocol}, too", f"{case.label} {port.field}.protocol")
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
        return assessment.finding(sentence, advice)
    return None


def _undeclared(case: Case, port: ServicePort, ports: list[ServicePort]) -> Hypothesis | None:
    """Find it where the pods declare no ports: by the software that they run, or by callers that do not get through over TCP."""
    if port.protocol == "TCP" or _is_meant(port, ports):
        return None
    software = at_port(port.target, unless_speaks="udp")
    containers = [c for spec in specs_behind(case.evidence, case.obj) for c in containers_in(spec)]
    assessment = Assessment()
    if is_known := any(runs_one_of(c, software) for c in containers):
        assessment.proves(f"{software[0]} speaks TCP", f"{case.label} {port.field}.protocol")
    add_complaints(assessment, case, 0.6, "" if is_known else "tcp", port)
    sentence = (
        f"Service {case.name} forwards port {port.number} over {port.protocol}; its pods and their clients speak TCP"
    )
    advice = set_port(case, port, "protocol", "TCP", "Set the protocol of the port to TCP")
    return assessment.finding(sentence, advice)


def _is_meant(port: ServicePort, ports: list[ServicePort]) -> bool:
    """Whether UDP was chosen for this port. TCP stands in a pod for want of a word, too, and its declared ports bind nobody."""
    others = {p.protocol for p in ports if p is not port}
    return port.protocol == "UDP" and ("TCP" in others or port.target in UDP_PORTS or "udp" in port.name)
