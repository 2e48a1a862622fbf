"""An application looks for a server in its own pod, where none listens: localhost is the pod itself."""

import re
from dataclasses import replace

from quorate.diagnose.called_server import label_of, runs
from quorate.diagnose.case import Case, names
from quorate.diagnose.configuration import config_references
from quorate.diagnose.connections.calls import LOCAL, calls_of
from quorate.diagnose.connections.correction import correct_setting
from quorate.diagnose.connections.host_network import uses_host_network
from quorate.diagnose.connections.listening import declared_ports, servers_of
from quorate.diagnose.connections.settings import Setting, containers_at_work, settings_of
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logged_problems import (
    LoggedProblem,
    assess,
    failing_without_reason,
    logged_problems,
    state_of_pods,
)
from quorate.diagnose.steps import list_variables
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.suggestions import is_respelt
from quorate.model.command import get, logs
from quorate.model.fix import Fix, set_env
from quorate.model.logs.messages import log_of
from quorate.software.configuration import says
from quorate.software.entry import Server, catalogue
from quorate.software.servers import WITHOUT_DATA, at_port, runs_one_of

ID = "localhost-refused"
TITLE = "It looks for a server in its own pod, where none listens"
NEEDS = ("pods", "services", "configmaps")
EXPLAINS = (
    "crash-application",
    "not-ready",
    "slow-start",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "init-stuck",
    "progress-deadline",
    "unhealthy-surge",
    "logged-error",
)

VARIABLE = lazy_regex(r"\b[A-Z][A-Z0-9]*_[A-Z0-9_]*[A-Z0-9]\b")
ADVERTISED = lazy_regex(r"advertis|announce", re.I)


def detect(case: Case) -> Hypothesis | None:
    for problem in logged_problems(case):
        if problem.message.kind == "refused" and LOCAL.match(problem.named("host").strip("[]")):
            # On the network of the node, localhost is the node.
            return None if uses_host_network(problem.first.pod) else _assess(case, problem)
        for server in (entry.server for entry in catalogue().values() if problem.message.kind == "refused"):
            if says(problem.message.text, server.socket):
                return _at_socket(case, problem, server)
    return _by_settings(case)


def _by_settings(case: Case) -> Hypothesis | None:
    """Find it where no log says so: a pod of one container has its own address in a setting, at the port of a server beside it."""
    pods = failing_without_reason(case)
    if not pods or uses_host_network(pods[0].pod) or len(containers_at_work(pods[0].pod)) > 1:
        return None
    container = pods[0].container_spec()
    own = {p.number for p in declared_ports(pods[0].pod["spec"])}
    for call in calls_of(case.evidence, case.obj):
        software = tuple(name for name in at_port(call.port) if name not in WITHOUT_DATA)
        if (
            not call.is_local
            or call.host == "0.0.0.0"
            or call.port in own
            or not software
            or runs_one_of(container, software)
        ):
            continue
        if service := _fitting(case, str(call.port), software):
            setting, place = call.address.setting, f"{call.where} says {call.text}"
            assessment = Assessment().supports(0.5, f"{place}, and no server runs in its pod", setting.holder)
            assessment.supports(0.4, f"Service {service} has this port", f"Service/{service}")
            assessment.missing("no log says that this connection is refused")
            sentence = f"{names(pods)} cannot work: {place}, its own pod, where nothing listens; Service {service} has this port"
            objects = [setting.holder, *(p.label for p in pods), case.label]
            return assessment.finding(
                ID, TITLE, sentence, objects=objects, advice=correct_setting(case, setting, call.host, service)
            )
    return None


def _at_socket(case: Case, problem: LoggedProblem, server: Server) -> Hypothesis | None:
    """Without a host, and for MySQL also with the host localhost, a client looks for the socket of a server beside it."""
    spec, port = problem.first.pod["spec"], str(server.port)
    service = _fitting(case, port, server.names)
    if not service or len(spec["containers"]) > 1 or runs_one_of(spec["containers"][0], server.names):
        return None
    call = next((c for c in calls_of(case.evidence, case.obj) if c.is_local), None)
    place = f"{call.where} says {call.text}" if call is not None else "it is given no host"
    assessment = assess(case, problem).supports(
        0.5, f"{place}, and no server runs in its pod", f"{problem.first.label} spec"
    )
    sentence = f"{state_of_pods(problem)}: {place}, so it looks for the socket of a server in its own pod; the server is Service {service}"
    advice = (
        correct_setting(case, call.address.setting, call.host, service)
        if call is not None
        else Fix(f"Give it the address of the server, {service}:{port}", (list_variables(case),))
    )
    return assessment.finding(ID, TITLE, sentence, objects=[*problem.labels, case.label], advice=advice)


def _assess(case: Case, problem: LoggedProblem) -> Hypothesis | None:
    port = problem.named("port")
    assessment = assess(case, problem)
    objects = [*problem.labels, case.label]
    listening = _container_with(problem, port)
    if listening:
        assessment.supports(
            0.3,
            f"container {listening} of the same pod is there for port {port}",
            f"{problem.first.label} spec.containers",
        )
        sentence = f"{state_of_pods(problem)}: {problem.container} does not reach container {listening} of its pod on port {port}"
        advice = Fix(
            f"Let {listening} start first: make it a sidecar, an init container with restartPolicy: Always and a startupProbe. If it runs "
            "and still refuses, see its log",
            (logs(problem.first.name, case.namespace, listening),),
        )
        return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice)
    assessment.supports(0.3, f"no container of the pod declares port {port}", f"{problem.first.label} spec.containers")
    call = next((c for c in calls_of(case.evidence, case.obj) if c.is_local and str(c.port) == port), None)
    if call is None and (sender := _sent_by(case, port)) is not None:
        server, setting, own, service = sender
        assessment.supports(0.8, f"{setting.place} of {setting.holder} says {setting.value}", setting.holder)
        sentence = (
            f"{state_of_pods(problem)}: {label_of(server)} tells its clients to connect to {problem.named('host')}:{port}, which is their "
            f"own pod: {setting.place} of {setting.holder} says so"
        )
        advice = replace(
            correct_setting(Case(case.evidence, server), setting, own, f"{service}:{port}"),
            title=f"Let {label_of(server)} advertise the name under which its clients reach it, {service}:{port}",
        )
        return assessment.finding(
            ID, TITLE, sentence, objects=[label_of(server), setting.holder, *objects], advice=advice
        )
    service = _fitting(case, port, problem.message.phrase.servers)
    place = (
        f"{call.where} says {call.text}"
        if call is not None
        else f"{problem.container} connects to {problem.named('host')}:{port}"
    )
    right = f"; Service {service} has this port" if service else ""
    if call is not None:
        assessment.supports(0.4, place, call.address.setting.holder)
    sentence = f"{state_of_pods(problem)}: {place}, its own pod, where nothing listens{right}"
    misnamed = _misnamed(case, problem, service) if call is None and service and case.kind in ROLLED_OUT else None
    if call is not None:
        advice = correct_setting(case, call.address.setting, call.host, service)
    elif absent := _absent_source(case, problem):
        sentence += f". It takes variables from ConfigMap {absent}, which does not exist: as that is optional, it starts without them"
        assessment.supports(0.4, f"there is no ConfigMap {absent}", f"{problem.first.label} spec")
        objects.insert(0, f"ConfigMap/{absent}")
        advice = Fix(
            f"Create ConfigMap {absent}, or correct its name, and restart {case.label}",
            (get("configmaps", n=case.namespace),),
        )
    elif misnamed is not None:
        wanted, given, value = misnamed
        assessment.supports(0.5, f"its log speaks of {wanted}, and it is given {given}", f"{problem.first.label} spec")
        sentence += f". The address is in {given}, but the program reads {wanted}"
        command = set_env(case.obj, problem.container, {wanted: value, given: None})
        advice = Fix(f"Rename the variable {given} to {wanted}", (command,), "its pods are replaced")
    else:
        is_unseen = problem.first.stage == "unseen"
        beside = (
            " If that server should run beside it in the same pod, see the log of its container instead"
            if is_unseen
            else ""
        )
        advice = Fix(
            f"Give it the address of the server{f', {service}:{port}' if service else ''}{beside and '.'}{beside}",
            (logs(problem.first.name, case.namespace, all_containers=True),) if is_unseen else (list_variables(case),),
        )
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice)


def _absent_source(case: Case, problem: LoggedProblem) -> str:
    """Return the optional ConfigMap with variables that does not exist; "" if there is none."""
    references = (
        config_references({"spec": {"containers": [problem.spec]}})
        if case.evidence.was_read("configmaps", case.namespace)
        else ()
    )
    optional = (r.name for r in references if r.holder == "ConfigMap" and r.optional)
    return next((name for name in optional if case.evidence.get("configmaps", case.namespace, name) is None), "")


def _misnamed(case: Case, problem: LoggedProblem, service: str) -> tuple[str, str, str] | None:
    """Return the variable of which the log speaks and that is not set, the similar one that has the address, and its value."""
    given = {str(v["name"]): str(v.get("value") or "") for v in problem.spec.get("env") or ()}
    lines = log_of(case.evidence, problem.first.pod, problem.container)
    spoken = {w for line in lines for w in VARIABLE.findall(line.text)} - given.keys()
    for name, value in given.items():
        if re.search(rf"(?<![\w.-]){re.escape(service)}(?![\w-])", value) and "@" not in value:
            for wanted in sorted(spoken):
                if name.startswith(f"{wanted}_") or is_respelt(name, wanted):
                    return wanted, name, value
    return None


def _sent_by(case: Case, port: str) -> tuple[Obj, Setting, str, str] | None:
    """Return the server that sends its clients to localhost, as brokers and members of clusters do by what they advertise.

    With the setting that says so, the address in it, and the host by which its clients call the server.
    """
    for call in calls_of(case.evidence, case.obj):
        for server in servers_of(case.evidence, call.service) if call.service is not None else ():
            for setting in settings_of(case.evidence, server):
                own = re.search(rf"(localhost|127\.0\.0\.1|0\.0\.0\.0):{port}\b", setting.value)
                if own is not None and ADVERTISED.search(setting.key):
                    return server, setting, own[0], call.host
    return None


def _container_with(problem: LoggedProblem, port: str) -> str:
    """Return the other container of the pod that declares the port, or has it in its arguments."""
    spec = problem.first.pod["spec"]
    declared = next(
        (p.container for p in declared_ports(spec) if str(p.number) == port and p.container != problem.container), ""
    )
    for container in spec.get("containers") or ():
        words = " ".join(map(str, (*(container.get("command") or ()), *(container.get("args") or ()))))
        if not declared and container["name"] != problem.container and re.search(rf"(?<!\d){port}(?!\d)", words):
            return str(container["name"])
    return declared


def _fitting(case: Case, port: str, software: tuple[str, ...]) -> str:
    """Return the Service of the namespace with this port, if only one can be meant; "" else."""
    own = {s["metadata"]["name"] for s in case.services}
    services = [
        s
        for s in case.evidence.list("services", case.namespace)
        if s["metadata"]["name"] not in own and _has_port(s, port)
    ]
    fitting = [s for s in services if any(runs(w, software) for w in servers_of(case.evidence, s))] or services
    return str(fitting[0]["metadata"]["name"]) if len(fitting) == 1 else ""


def _has_port(service: Obj, port: str) -> bool:
    return any(str(p.get("port")) == port for p in service["spec"].get("ports") or ())
