"""Causes in the addresses that a workload is given, and in the ports of its own pod."""

import re

from quorate.diagnose.advice.settings import correct_setting
from quorate.diagnose.advice.steps import list_variables
from quorate.diagnose.case import Case, names
from quorate.diagnose.causes import CALLERS, cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.problems import LoggedProblem, logged, logged_problems
from quorate.diagnose.network.calls import LOCAL, uses_host_network
from quorate.diagnose.network.listening import logged_ports
from quorate.diagnose.network.names import only_server
from quorate.diagnose.network.ports import cluster_ips, ports_of
from quorate.diagnose.network.routes import failing_silently
from quorate.diagnose.network.servers import runs
from quorate.diagnose.network.settings import ADDRESS_WORDS, words_of
from quorate.diagnose.rollouts import advice_with_rollback
from quorate.kube import Obj
from quorate.kube.objects import name_of
from quorate.kube.regexes import lazy_regex
from quorate.model.fix import Fix
from quorate.model.logs.lines import lasting_lines
from quorate.software.configuration import has_pattern
from quorate.software.entry import catalogue
from quorate.software.servers import WEB, at_port, runs_one_of

_UNKNOWN_CALL = lazy_regex(
    r"\bunimplemented\b|unknown (?:service|method)|(?:status|code|returned|HTTP)\W{0,3}404\b|\b404 Not Found", re.I
)
"""What a server answers that is asked for the things of another."""


@cause("A setting points to the wrong server", "run", needs=CALLERS)
def address_of_another(case: Case) -> Hypothesis | None:
    """The variable for one Service has the address of another, which knows nothing of what it is asked."""
    pods = case.in_stage("ready", "unready", "crashing")[:2] if case.pods and case.service_calls else []
    logs = ((pod, case.log_of(pod, c["name"])) for pod in pods for c in pod.containers)
    for pod, line in ((pod, line) for pod, log in logs for line in lasting_lines(log, _UNKNOWN_CALL)[-1:]):
        used = (*case.services, *(c.service for c in case.calls))
        unused = {_stem(name_of(s)): s for s in case.listed("services") if s not in used}
        for call in case.service_calls:
            setting, stem = call.address.setting, _stem(call.address.setting.key)
            meant = unused.get(stem) if stem and stem not in _stem(call.name) and not call.is_secret else None
            if meant is None or case.servers_of(meant) in ([], case.servers_of(call.service or {})):
                continue
            text = f"{call.where} says {call.text}, and is named after Service {name_of(meant)}"
            old, new = call.host, name_of(meant)
            if call.port and call.text in setting.value and len(ports := ports_of(meant)) == 1:
                old, new = call.text, f"{new}:{ports[0].number}"
            seen = Assessment(setting.holder, case).suggests(text, setting.holder)
            seen.suggests(line.text[:300], f"log of {pod.label}")
            sentence = f"{case.label} calls the wrong server: {text}: {line.text[:300]}"
            return seen.finding(sentence, correct_setting(case, setting, old, new))
    return None


def _stem(name: str) -> str:
    """Return "cart" for CART_SERVICE_ADDR, cartservice and cart-svc."""
    return re.sub(r"(?:service|svc)$", "", "".join(w for w in words_of(name) if w not in ADDRESS_WORDS))


def _service_with(case: Case, port: int) -> str:
    """Return the Service of the namespace with this port, if only one can be meant; "" else."""
    found = [s for s in case.listed("services") if s not in case.services and port in [p.number for p in ports_of(s)]]
    found = [s for s in found if cluster_ips(s)] or found
    service = found[0] if len(found) == 1 else only_server(case.evidence, found, port)
    return name_of(service) if service is not None else ""


def _local_port(problem: LoggedProblem) -> int | None:
    """Return the port of its own pod on which a container is refused: without a host a client tries the socket of its server."""
    if problem.kind != "refused" or uses_host_network(problem.first.pod):
        return None
    if LOCAL.match(problem.named("host").strip("[]")):
        return int(problem.named("port") or 0)
    return next((e.server.port for e in catalogue().values() if has_pattern(problem.text, e.server.socket)), None)


def _has_number(container: Obj, port: int) -> bool:
    text = str([container.get(field) for field in ("ports", "command", "args")])
    return re.search(rf"(?<![\d.]){port}(?!\d)", text) is not None


@cause("Connection to localhost refused", "run", needs=CALLERS)
def localhost_refused(case: Case) -> Hypothesis | None:
    """An application looks for a server in its own pod, where none listens: localhost is the pod itself."""
    problem, port = next(((p, n) for p in logged_problems(case) if (n := _local_port(p)) is not None), (None, 0))
    if problem is None:
        return _localhost_in_settings(case)
    pod, service = problem.first, _service_with(case, port)
    if _has_number({"ports": problem.spec.get("ports")}, port) or runs_one_of(problem.spec, [*at_port(port)]):
        return None  # It is the server itself, which is not up.
    for other in (c["name"] for c in pod.containers if c["name"] != problem.container and _has_number(c, port)):
        summary = f"Let {other} start first: make it a sidecar, an init container with restartPolicy: Always and a startupProbe. If it runs and still refuses, see its log"
        sentence = f"{problem.state}: {problem.container} does not reach container {other} of its pod on port {port}"
        return problem.assess().finding(sentence, Fix(summary, (case.show_logs(pod.name, other),)), depth="mechanism")
    call = next((c for c in case.calls if c.is_local and c.port in (port, None) and c.host != "0.0.0.0"), None)
    if call is None and (advertised := _advertised(case, problem, port)) is not None:
        return advertised
    place = f"{problem.container} connects to {problem.named('host') or 'localhost'}:{port}"
    advice = Fix(f"Give it the address of the server{service and f', {service}:{port}'}", (list_variables(case),))
    if call is not None:
        place, advice = (
            f"{call.where} says {call.text}",
            correct_setting(case, call.address.setting, call.host, service),
        )
    sentence = f"{problem.state}: {place}, its own pod, where nothing listens{service and f'; Service {service} has this port'}"
    return problem.assess().finding(
        sentence, advice, [*problem.labels, case], depth=None if call or service else "mechanism"
    )


def _localhost_in_settings(case: Case) -> Hypothesis | None:
    """Where no log says so: a pod of one container has its own address in a setting, at the port of a server beside it."""
    pods = [p for p in failing_silently(case) if len(p.containers) == 1 and not uses_host_network(p.pod)]
    for call in (c for c in case.calls if c.is_local and c.host != "0.0.0.0") if pods else ():
        software = tuple(name for name in at_port(call.port) if name not in WEB)
        if software and not runs(case.obj, software) and (service := _service_with(case, call.port or 0)):
            setting = call.address.setting
            text = f"{call.where} says {call.text}, its own pod, where nothing listens; Service {service} has this port"
            seen = Assessment(setting.holder, *pods, case).suggests(text, setting.holder)
            return seen.finding(
                f"{names(pods)} cannot work: {text}", correct_setting(case, setting, call.host, service)
            )
    return None


def _advertised(case: Case, problem: LoggedProblem, port: int) -> Hypothesis | None:
    """Brokers and members of clusters send their clients to the address that they advertise."""
    for call, server in ((c, case.other(s)) for c in case.service_calls for s in case.servers_of(c.service or {})):
        for setting in (s for s in server.settings if re.search("advertis|announce", s.key, re.I)):
            if own := re.search(rf"(localhost|127\.0\.0\.1|0\.0\.0\.0):{port}\b", setting.value):
                sentence = f"{problem.state}: {server.label} tells its clients to connect to {own[0]}, which is their own pod: {setting.where} says so"
                advice = correct_setting(server, setting, own[0], f"{call.host}:{port}")
                assessment = problem.assess().proves(f"{setting.where} says {setting.value}", setting.holder)
                return assessment.finding(sentence, advice, [server, setting.holder, *problem.pods, case])
    return None


@cause("Port already in use", "run")
def port_taken(case: Case) -> Hypothesis | None:
    """A container wants a port that another one has taken: the containers of a pod share their ports, and so do pods on the node's network."""
    if (problem := logged(case, "port-taken")) is None:
        return None
    port, pod, seen = int(problem.named("port") or 0), problem.first, problem.assess()
    sentence = f"{problem.state}: container {problem.container} wants {f'port {port}' if port else 'a port'}"
    summary = f"Let {problem.container} listen on a free port" if port else "Remove the old socket, or listen elsewhere"
    for other in (c for c in pod.containers if port and c["name"] != problem.container):
        if _has_number(other, port) or port in logged_ports(case.evidence, pod.pod, other["name"]):
            text = f"container {other['name']} has taken it: containers of a pod share their ports"
            advice = advice_with_rollback(case, summary, case.show_yaml())
            return seen.suggests(text, pod.label).finding(f"{sentence}, and {text}", advice)
    holder = "process on its node" if uses_host_network(pod.pod) else "process"
    sentence += f", which another {holder} has"
    if problem.phrase.meaning:
        sentence = f"{problem.state}: {problem.message.meaning}"
    return seen.finding(f"{sentence}: {problem.text}", problem.advice(summary), title=problem.title())


_LOGIN = lazy_regex(r"pass|pwd|token|secret|cred|user|login|key", re.I)


@cause("An environment variable is referenced before it is defined", "run", "origin", needs=CALLERS)
def variable_unexpanded(case: Case) -> Hypothesis | None:
    """A variable refers to one that is not set before it: Kubernetes then leaves the text $(NAME) as it is."""
    for problem in logged_problems(case):
        order = [v["name"] for v in problem.spec.get("env") or ()]
        # The values of settings are expanded as by the kubelet.
        own = (s for s in case.settings if s.container == problem.container and s.key in order)
        for setting, name in ((s, name) for s in own for name in re.findall(r"(?<!\$)\$\((\w+)\)", s.value)):
            is_later = name in order[order.index(setting.key) + 1 :] and name not in order[: order.index(setting.key)]
            is_login = is_later and problem.kind == "login-denied" and _LOGIN.search(name)
            if is_login or f"$({name})".lower() in problem.text.lower():
                why = "is set only after it" if is_later else "is not set"
                text = (
                    f"variable {setting.key} refers to $({name}), which {why}, so Kubernetes leaves that text as it is"
                )
                summary = f"Set {name} above {setting.key} in env of container {problem.container}"
                advice = advice_with_rollback(case, summary, case.show_yaml())
                seen = problem.assess().proves(text, setting.holder)
                return seen.finding(f"{problem.state}: {text}: {problem.text}", advice, [case, *problem.pods])
    return None
