"""The last link before the policies: a container listens on the target port, for other pods too."""

import re
from dataclasses import replace

from quorate.diagnose.advice.settings import correct_setting
from quorate.diagnose.advice.steps import list_variables
from quorate.diagnose.case import Case, clause, per_case
from quorate.diagnose.network.ports import SIDE_PORTS, declared_ports, is_headless
from quorate.diagnose.network.routes import Break, Failure, Route
from quorate.diagnose.network.settings import pod_spec
from quorate.diagnose.pods.probes import LISTENS, NOT_LISTENING, OF_SERVER, setting_of_port
from quorate.diagnose.rollouts import template_of, undo_patch
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import ROLLED_OUT, Revision, container_named
from quorate.kube import Obj
from quorate.kube.names import repository
from quorate.kube.objects import command_words, containers_in, label_of, name_of, spec_of
from quorate.kube.regexes import lazy_regex
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import Fix
from quorate.model.logs.messages import SERVED, log_of
from quorate.model.pod_state import PodState
from quorate.model.redaction import redact
from quorate.software.servers import has_data

REPLACED = "its pods are replaced"
_SHELL = lazy_regex(r"^(?:\S*/)?(?:ba|da|a|z)?sh\b(?:\s+-\w+)*\s*")
_NO_WORK = lazy_regex(
    r"(?:exec\s+|do\s+|then\s+)*(?:\S*/)?(?:sleep\b|tail\s+-\w*[fF]\S*\s+/dev/null|cat$|date$|:|(?:pause|wait|echo|printf|trap|set|true|while|until|done)\b)"
)
_OWN_HOST = lazy_regex(r"(?<![\d.])(?:127\.0\.0\.1|localhost|\[::1\])")
_STARTS = lazy_regex(r"\b(?:listen\w*|running|serving|started|bound|ready|local|server|available)\b", re.I)
_BINDS_LOCALLY = lazy_regex(
    r"""(?i)\s*(?:[\w.-]*[_.-])?(?:bind|listen)[\w-]*[\s=:'"]+(?:127\.0\.0\.1|localhost)(?:[\s,'"-]|::1)*"""
)
_BINDS = lazy_regex(r"(?:^|[_.-])(?:bind\w*|listen\w*)|^(?:host|addr\w*|ip|b|\w+_urls|\w+_run_host)$", re.I)


def _listening_lines(evidence: Evidence, pod: Obj, container: str) -> list[str]:
    texts = (line.text for line in log_of(evidence, pod, container) if not line.is_frame)
    return [t for t in texts if LISTENS.search(t) and not OF_SERVER.search(t) and not SIDE_PORTS.search(t)]


def logged_ports(evidence: Evidence, pod: Obj, container: str) -> set[int]:
    """Return the ports on which a container serves by its log."""
    return {int(m[1]) for text in _listening_lines(evidence, pod, container) for m in LISTENS.finditer(text)}


def _server(route: Route) -> tuple[Case, PodState, Obj, int] | None:
    """Return the workload behind a port, its newest running pod, the container for the target port, and the number of that."""
    case = next((route.service.other(w) for w in route.servers if w["kind"] in ROLLED_OUT), None)
    if case is None:
        return None
    pod = _running(case)
    containers, target = containers_in(case.pod_spec), route.port.target
    port = next((p for p in declared_ports(case.pod_spec) if target in (p.number, p.name)), None)
    if pod is not None and port is not None:
        return case, pod, container_named(containers, port.container) or {"name": port.container}, port.number
    if pod is None or len(containers) != 1 or isinstance(target, str) or is_headless(route.service.obj):
        return None
    return case, pod, containers[0], target


@per_case
def _running(case: Case) -> PodState | None:
    """What ends by itself has no port to serve, but a probe may end what does not serve it."""
    killed = [
        p for p in case.in_stage("crashing") if p.exit and p.exit.code in (0, 137, 143) and _refused_probe(case, p)
    ]
    pods = (*case.in_stage("unready"), *killed, *case.in_stage("ready"))
    return min(pods, key=lambda p: not case.updated(p), default=None)


def _refused_probe(case: Case, pod: PodState) -> Failure | None:
    events = (
        case.events_of(pod.pod, "Unhealthy") if pod.stage != "ready" and (pod.restarts or case.is_late(pod)) else ()
    )
    refused = (e for e in events if NOT_LISTENING.search(e.message))
    return next((Failure(e.message.strip()[:240], f"event on {pod.label}", e.first) for e in refused), None)


def _unserved(route: Route, case: Case, pod: PodState, number: int, fact: str, advice: Fix) -> Break:
    sentence = f"{clause([pod], 'runs')}, but does not serve port {number}, to which Service {route.service.name} sends: {fact}"
    return Break(
        "port-unserved", sentence, fact, pod.label, advice, (case, pod), case.ref, failure=_refused_probe(case, pod)
    )


def _command(container: Obj) -> str:
    return " ".join(map(str, command_words(container)))


def _program(container: Obj) -> tuple[str, str]:
    return repository(str(container.get("image") or "")), _command(container)


def _earlier(case: Case, container: Obj) -> tuple[Revision, Obj] | None:
    """Return the revision before and its container, if that ran another program."""
    for revision in [r for r in case.revisions if r.hash != case.update_hash][-1:] if case.update_hash else ():
        old = container_named(containers_in(spec_of(template_of(case.kind, revision))), container["name"])
        return (revision, old) if old and _program(old) != _program(container) else None
    return None


@remembered
def _by_program(evidence: Evidence, namespace: str) -> dict[tuple[str, str], list[Obj]]:
    found: dict[tuple[str, str], list[Obj]] = {}
    for workload in workloads(evidence, namespace):
        for container in containers_in(pod_spec(workload))[:1]:
            found.setdefault(_program(container), []).append(workload)
    return found


def _twin(case: Case, container: Obj) -> Obj | None:
    """Return the only other workload with the same image and command, unless that is usual: for databases, and for versions of one."""
    others = [w for w in _by_program(case.evidence, case.namespace).get(_program(container), ()) if w is not case.obj]
    return others[0] if len(others) == 1 and not has_data(container) and name_of(others[0]) not in case.name else None


def runs_no_server(route: Route) -> Break | None:
    """The container only waits, or runs the program of another workload, or another one than when it served."""
    if (found := _server(route)) is None:
        return None
    case, pod, container, number = found
    command, earlier, twin = _command(container), _earlier(case, container), _twin(case, container)
    parts = re.split(r"&&|\|\||[;&\n]", _SHELL.sub("", command).strip("'\" "))
    is_idle = bool(command) and all(_NO_WORK.match(p.strip()) for p in parts if p.strip())
    if not (is_idle or earlier or twin):
        return None
    failure = _refused_probe(case, pod) or route.failure
    is_refused = (
        failure is not None
        and failure.mentions("refused")
        and number not in logged_ports(case.evidence, pod.pod, container["name"])
    )
    what, alone = f"runs `{redact(command)[:120]}`" if command else f"has the image {container.get('image')}", False
    if is_idle:
        what, alone = f"{what}, which only waits", earlier is not None
    elif twin is not None:
        # Of two with one program, it belongs to the one that has not changed to it, or after which it is named.
        is_named = command.split(" ")[0].rpartition("/")[2] == name_of(twin)
        what += f", the program of {label_of(twin)}"
        alone = is_named or bool(earlier and not _earlier(case.other(twin), container))
        is_other = number not in [p.number for p in declared_ports(pod_spec(twin))]
        if not (alone or (failure is not None and failure.mentions("unimplemented")) or (is_refused and is_other)):
            return None
    elif not is_refused or earlier is None or _without_options(earlier[1]) == _without_options(container):
        return None
    if earlier is not None:
        what += f"; revision {earlier[0].number} ran {redact(_command(earlier[1]))[:120] or earlier[1].get('image')}"
    advice = Fix("Correct its image or command, so that it runs its own server", (case.show_yaml(),), REPLACED)
    if earlier is not None:
        advice = Fix(
            f"Go back to revision {earlier[0].number}, which ran the server", (undo_patch(case, earlier[0]),), REPLACED
        )
    return replace(_unserved(route, case, pod, number, f"container {container['name']} {what}", advice), alone=alone)


def _without_options(container: Obj) -> tuple[str, str]:
    return _program(container)[0], _command(container).split(" -")[0]


def listens_elsewhere(route: Route) -> Break | None:
    """By its log or its settings the container listens only for its own pod, or on another port."""
    if (found := _server(route)) is None:
        return None
    case, pod, container, number = found
    name, is_probed = container["name"], any(field.endswith("Probe") for field in container)
    if pod.stage == "ready" and (is_probed or not case.is_asked_for) and route.failure is None:
        return None
    log = [line.text for line in case.log_of(pod, name)]
    own = [t for t in log if re.search(rf"(?<![\d.]){number}\b", t) and _STARTS.search(t) and not OF_SERVER.search(t)]
    if route.failure is not None and not any(
        re.search(r"0\.0\.0\.0|\[?::\]?[:\"]|\*:", t) for t in own
    ):  # Many log no address.
        lines = {
            s.where: f"{s.key} {s.value}".strip()
            for s in case.settings
            if _BINDS_LOCALLY.fullmatch(f"{s.key} {s.value}")
        }
        own = [f"{where} has {text}" for where, text in lines.items()] or own
    if own and all(map(_OWN_HOST.search, own)):
        fact = f"container {name} listens on this port only for its own pod (127.0.0.1): {own[0].strip()[:160]}"
        advice, holder = Fix("Let it listen on 0.0.0.0", (list_variables(case),), REPLACED), None
        for bind in case.settings:
            if (local := _OWN_HOST.search(bind.value)) and _BINDS.search(bind.key or bind.value.partition(" ")[0]):
                advice, holder = correct_setting(case, bind, local[0], "0.0.0.0"), bind.holder
        advice = replace(
            advice, risk="; ".join(filter(None, ("every pod can reach it then: it should demand a login", advice.risk)))
        )
        broken = _unserved(route, case, pod, number, fact, advice)
        is_untried = (
            case.is_asked_for and len(pod.containers) == 1 and not is_probed and not any(map(SERVED.search, log))
        )
        return replace(broken, certain=True, alone=is_untried, objects=(holder, *broken.objects))
    ports = sorted(logged_ports(case.evidence, pod.pod, name))
    if own or not ports or {*ports} & {p.get("containerPort") for p in container.get("ports") or ()}:
        return None
    fact = f"container {name} listens on {', '.join(map(str, ports))} according to its log"
    advice = Fix(
        f"Let it listen on {number}, or set its containerPort and the Service's targetPort to {ports[0]}",
        (list_variables(case),),
    )
    if (setting := setting_of_port(case, ports[:1])) is not None:
        fact, advice = f"{fact}, as {setting.where} says", correct_setting(case, setting, str(ports[0]), str(number))
    elif has_data(container):
        return None  # A database opens the ports for its peers first, and that for its clients when it is ready.
    return _unserved(route, case, pod, number, fact, advice)
