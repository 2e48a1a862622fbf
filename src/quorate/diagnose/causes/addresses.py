"""Causes in the addresses that a workload is given, and in the ports of its own pod."""

import re
from itertools import count

from quorate.diagnose.advice.settings import correct_setting
from quorate.diagnose.advice.steps import list_variables
from quorate.diagnose.case import Case, names
from quorate.diagnose.causes import CALLERS, cause
from quorate.diagnose.causes.network import lasting_errors
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.problems import LoggedProblem, logged, logged_problems
from quorate.diagnose.network.calls import IP_ADDRESS, LOCAL, pod_at, secret_with, service_at, uses_host_network
from quorate.diagnose.network.listening import logged_ports
from quorate.diagnose.network.names import only_server
from quorate.diagnose.network.ports import SIDE_PORTS, cluster_ips, declared_ports, ports_of
from quorate.diagnose.network.routes import correct_address, failing_silently
from quorate.diagnose.network.servers import runs, server_of, troubled_clients
from quorate.diagnose.network.settings import ADDRESS_WORDS, addresses_in, pod_spec, words_of
from quorate.diagnose.pods.variables import Unexpanded, correction, may_refer, unexpanded
from quorate.diagnose.rollouts import advice_with_rollback
from quorate.diagnose.workload import pods_on
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS, annotations_of, command_words, containers_in, name_of, status_of
from quorate.kube.pod import config_references
from quorate.kube.regexes import lazy_regex
from quorate.model.fix import Fix, patch_container, patch_template, remove_field, set_env
from quorate.software.configuration import has_pattern
from quorate.software.entry import catalogue
from quorate.software.servers import at_port

_UNKNOWN_CALL = lazy_regex(
    r"\bunimplemented\b|unknown (?:service|method)|(?:status|code|returned|HTTP)\W{0,3}404\b|\b404 Not Found", re.I
)
"""What a server answers that is asked for the things of another."""


@cause("A setting points to the wrong server", "run", needs=CALLERS)
def address_of_another(case: Case) -> Hypothesis | None:
    """The variable for one Service has the address of another, which knows nothing of what it is asked."""
    for pod, line in lasting_errors(case, _UNKNOWN_CALL) if case.pods and case.service_calls else ():
        unused = {
            _stem(name_of(s)): s
            for s in case.listed("services")
            if s not in (*case.services, *(c.service for c in case.calls))
        }
        for call in case.service_calls:
            setting, stem = call.address.setting, _stem(call.address.setting.key)
            meant = unused.get(stem) if stem and stem not in _stem(call.name) and not call.is_secret else None
            if meant is None or case.servers_of(meant) in ([], case.servers_of(call.service or {})):
                continue
            text, old, new = (
                f"{call.where} says {call.text}, and is named after Service {name_of(meant)}",
                call.host,
                name_of(meant),
            )
            if call.port and call.text in setting.value and len(ports := ports_of(meant)) == 1:
                old, new = call.text, f"{new}:{ports[0].number}"
            assessment = (
                Assessment(setting.holder, case)
                .suggests(text, setting.holder)
                .suggests(line.text[:300], f"log of {pod.label}")
            )
            return assessment.finding(
                f"{case.label} calls the wrong server: {text}: {line.text[:300]}",
                correct_setting(case, setting, old, new),
            )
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


@cause("Connection to a stale IP address", "run", needs=CALLERS)
def address_outdated(case: Case) -> Hypothesis | None:
    """A workload is given an IP address for a server of the cluster, and nothing has that address any more."""
    if (problem := logged(case, "refused")) is None:
        return None
    evidence, host, port = case.evidence, problem.named("host"), int(problem.named("port") or 0)
    for i, alias in enumerate(problem.first.spec.get("hostAliases") or ()):
        for j, name in enumerate(alias.get("hostnames") or ()):
            address, service = str(alias.get("ip")), case.service_of_host(name)
            if service is not None and host in (name, address) and service_at(evidence, address) is not service:
                text = (
                    f"hostAliases gives {name} the address {address}, which is not that of Service {name_of(service)}"
                )
                step = remove_field(
                    case.ref, f"/spec/template/spec/hostAliases/{i}" + f"/hostnames/{j}" * (len(alias["hostnames"]) > 1)
                )
                advice = Fix(
                    f"Take {name} out of hostAliases: the cluster's DNS knows it",
                    (step,) if case.kind in WORKLOADS else (),
                    "its pods are replaced",
                )
                return problem.assess().suggests(text, problem.first.label).finding(f"{problem.state}: {text}", advice)
    if not IP_ADDRESS.fullmatch(host) or service_at(evidence, host) or pod_at(evidence, host):
        return None
    # A pod gets another address with each start. The ranges of Services and of pods seldom have less than 16 bits.
    used = [
        *(ip for s in case.listed("services") for ip in cluster_ips(s)),
        *(str(status_of(p.pod).get("podIP")) for p in case.pods),
    ]
    setting = next((a.setting for a in addresses_in(case.settings) if a.host == host), None) or secret_with(
        evidence, case.obj, host
    )
    if (
        setting is None
        or not (name := _service_with(case, port))
        or host.split(".")[:2] not in [a.split(".")[:2] for a in used]
    ):
        return None
    text = f"{setting.where} {'has an address' if setting.is_secret else f'says {host}'}, which no Service or pod that was read has; Service {name} has port {port}"
    assessment = (
        problem.assess()
        .suggests(text, setting.holder)
        .missing("whether something in another namespace, or outside of the cluster, has this address")
    )
    return assessment.finding(
        f"{problem.state}: {text}", correct_address(case, setting, host, name), [setting.holder, case, *problem.pods]
    )


def _local_port(problem: LoggedProblem) -> int | None:
    """Return the port of its own pod on which a container is refused: without a host a client tries the socket of its server."""
    if problem.kind != "refused" or uses_host_network(problem.first.pod):
        return None
    if LOCAL.match(problem.named("host").strip("[]")):
        return int(problem.named("port") or 0)
    return next((e.server.port for e in catalogue().values() if has_pattern(problem.text, e.server.socket)), None)


def _has_number(container: Obj, port: int) -> bool:
    return (
        re.search(rf"(?<![\d.]){port}(?!\d)", str([container.get(f) for f in ("ports", "command", "args")])) is not None
    )


@cause("Connection to localhost refused", "run", needs=CALLERS)
def localhost_refused(case: Case) -> Hypothesis | None:
    """An application looks for a server in its own pod, where none listens: localhost is the pod itself."""
    problem, port = next(((p, n) for p in logged_problems(case) if (n := _local_port(p)) is not None), (None, 0))
    if problem is None:
        return _localhost_in_settings(case)
    pod, service = problem.first, _service_with(case, port)
    if _has_number({"ports": problem.spec.get("ports")}, port) or runs(
        {"kind": "Pod", "spec": {"containers": [problem.spec]}}, tuple(at_port(port))
    ):
        return None  # It is the server itself, which is not up.
    for other in (c["name"] for c in pod.containers if c["name"] != problem.container and _has_number(c, port)):
        summary = f"Let {other} start first: make it a sidecar, an init container with restartPolicy: Always and a startupProbe. If it runs and still refuses, see its log"
        sentence = f"{problem.state}: {problem.container} does not reach container {other} of its pod on port {port}"
        return problem.assess().finding(sentence, Fix(summary, (case.show_logs(pod.name, other),)), depth="mechanism")
    call = next((c for c in case.calls if c.is_local and c.port in (port, None) and c.host != "0.0.0.0"), None)
    if call is None and (advertised := _advertised(case, problem, port)) is not None:
        return advertised
    place = (
        f"{call.where} says {call.text}"
        if call
        else f"{problem.container} connects to {problem.named('host') or 'localhost'}:{port}"
    )
    sentence = f"{problem.state}: {place}, its own pod, where nothing listens{service and f'; Service {service} has this port'}"
    advice, objects = (
        Fix(f"Give it the address of the server{service and f', {service}:{port}'}", (list_variables(case),)),
        problem.labels,
    )
    optional = (n for kind, n, _, required in config_references(pod.spec) if kind == "ConfigMap" and not required)
    if call is not None:
        advice = correct_setting(case, call.address.setting, call.host, service)
    elif case.was_read("configmaps") and (
        absent := next((n for n in optional if case.config_map_named(n) is None), "")
    ):
        sentence += f". It takes variables from ConfigMap {absent}, which does not exist: as that is optional, it starts without them"
        advice, objects = (
            Fix(
                f"Create ConfigMap {absent}, or correct its name, and restart {case.label}", (case.show("configmaps"),)
            ),
            [f"ConfigMap/{absent}", *objects],
        )
    elif pod.stage == "unseen":
        advice = Fix(
            f"{advice.title}. If that should run in the same pod, see the log of its container instead",
            (case.show_logs(pod.name, all_containers=True),),
        )
    return problem.assess().finding(sentence, advice, [*objects, case], depth=None if call or service else "mechanism")


def _localhost_in_settings(case: Case) -> Hypothesis | None:
    """Where no log says so: a pod of one container has its own address in a setting, at the port of a server beside it."""
    if any(len(p.containers) == 1 and not uses_host_network(p.pod) for p in failing_silently(case)):
        for call in (c for c in case.calls if c.is_local and c.port and c.host != "0.0.0.0"):
            software = tuple(name for name in at_port(call.port) if not name.startswith(("http", "ws")))
            if software and not runs(case.obj, software) and (service := _service_with(case, call.port or 0)):
                setting, text = (
                    call.address.setting,
                    f"{call.where} says {call.text}, its own pod, where nothing listens; Service {service} has this port",
                )
                assessment = Assessment(setting.holder, *case.unhealthy_pods, case).suggests(text, setting.holder)
                return assessment.finding(
                    f"{names(case.unhealthy_pods)} cannot work: {text}",
                    correct_setting(case, setting, call.host, service),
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


_MISSED = lazy_regex(
    r"wait\w* (?:on|for) (?:the )?(?:app\w* )?(?:on |to listen on )?port (\d{2,5})\b|^(?=.*refused).*(?:127\.0\.0\.1|localhost|\[::1\]):(\d{2,5})\b",
    re.I,
)
"""What proxies say when nothing listens behind them."""


@cause("A sidecar forwards to the wrong application port", "run", needs=("pods", "replicasets"))
def sidecar_port_wrong(case: Case) -> Hypothesis | None:
    """A sidecar passes requests on to a port of its own pod on which the application does not listen."""
    # Where the application crashes, its sidecar misses it on any port.
    for pod in [p for p in case.in_stage("unready", "ready") if len(p.containers) > 1][:2]:
        application, *sidecars = sorted(
            pod.containers, key=lambda c: c["name"] not in [t["name"] for t in containers_in(case.pod_spec)]
        )
        for sidecar in (c for c in sidecars if not SIDE_PORTS.search(c["name"])):
            log = [line for line in case.log_of(pod, sidecar["name"]) if not line.is_frame]
            missed = [(line, int(m[1] or m[2])) for line in log[-3:] if (m := _MISSED.search(line.text))]
            if not missed or (len(missed) < 2 and pod.container != sidecar["name"]):
                continue
            line, port = missed[-1]
            declared = {
                p.number
                for p in declared_ports(pod.spec)
                if p.container == application["name"] and not SIDE_PORTS.search(p.name)
            }
            own = logged_ports(case.evidence, pod.pod, application["name"]) or declared
            if (
                len(own) == 1
                and port not in own
                and not any(_has_number(c, port) for c in pod.containers if c is not sidecar)
            ):
                place, advice = _port_of_sidecar(case, pod.pod, port, min(own))
                sentence = f"{pod.name}: container {sidecar['name']} expects the application on port {port}{place}, and {application['name']} listens on {min(own)}"
                seen = Assessment(case, pod).suggests(
                    line.text[:300], f"log of {pod.label} ({sidecar['name']})", line.at
                )
                return seen.finding(sentence, advice, depth="origin" if place else None)
    return None


def _port_of_sidecar(case: Case, pod: Obj, port: int, right: int) -> tuple[str, Fix]:
    """Return where a sidecar has the port from, and how to correct it. Injected ones have it from an annotation."""
    for key in (k for k, v in annotations_of(pod).items() if str(v) == str(port) and "port" in k.lower()):
        steps = (
            (patch_template(case.ref, {"metadata": {"annotations": {key: str(right)}}}),)
            if case.kind in WORKLOADS
            else ()
        )
        return f", as annotation {key} says", Fix(
            f"Set the annotation {key} of the template to {right}", steps, "its pods are replaced"
        )
    for setting in (s for s in case.settings if re.search(rf"(?<![\d.]){port}(?!\d)", s.value)):
        return f", as {setting.where} says", correct_setting(case, setting, str(port), str(right))
    return "", Fix("Give the sidecar the port on which the application listens")


@cause("Port already in use", "run")
def port_taken(case: Case) -> Hypothesis | None:
    """A container wants a port that another one has taken: the containers of a pod share their ports, and so do pods on the node's network."""
    if (problem := logged(case, "port-taken")) is None:
        return _declared_twice(case)
    port, pod, assessment = int(problem.named("port") or 0), problem.first, problem.assess()
    if socket := re.search(r"(/[\w./-]+\.sock(?:et)?)\b", problem.text):
        sentence = f"{problem.state}: the socket {socket[1]} exists already, mostly of an earlier run that was killed: {problem.text}"
        advice = Fix(
            f"If no other container listens there, remove {socket[1]} before the program starts, as in its command or an init container",
            (problem.log_command,),
        )
        return assessment.finding(sentence, advice, title="An old socket is in the way")
    given = [
        *map(str, command_words(problem.spec)),
        *(f"{v['name']}={v['value']}" for v in problem.spec.get("env") or () if v.get("value")),
    ]
    # Of two listeners of one program, that for its clients stays where it is.
    argument = min(
        (w for w in given if re.search(rf"(?<!\d){port}$", w) and port),
        key=lambda w: not SIDE_PORTS.search(w),
        default="",
    )
    holder, advice = _holder(case, problem, port) if port else "", _other_port(case, problem, port, argument)
    sentence = f"{problem.state}: container {problem.container} wants {f'port {port}' if port else 'a port'}{argument and f' ({argument})'}"
    if holder:
        return assessment.suggests(holder, pod.label).finding(f"{sentence}, and {holder}", advice)
    sentence = problem.sentence(f"{sentence}, which another process has: {problem.text}")
    return assessment.finding(sentence, problem.advice(advice.title, *advice.steps), title=problem.title())


def _holder(case: Case, problem: LoggedProblem, port: int) -> str:
    """Say which other container of the pod, or which other pod on the network of the node, has a port."""
    pod = problem.first
    for other in (c for c in pod.containers if c["name"] != problem.container):
        if _has_number(other, port) or port in logged_ports(case.evidence, pod.pod, other["name"]):
            return f"container {other['name']} has taken it: containers of a pod share their ports"
    for other in pods_on(case.evidence, pod.node) if uses_host_network(pod.pod) else ():
        if (
            other is not pod.pod
            and uses_host_network(other)
            and port in [p.number for p in declared_ports(other["spec"])]
        ):
            return f"pod {name_of(other)} has it on the same node: both use the node's network"
    return ""


def _other_port(case: Case, problem: LoggedProblem, port: int, argument: str) -> Fix:
    """Advise the port that the container declares, or else the next one that is free in the pod."""
    declared = declared_ports(problem.first.spec)
    own = [p.number for p in declared if p.container == problem.container and p.number != port]
    summary = f"Let {problem.container} listen on {f'{own[0]}, as its declared port says' if own else 'a free port'}"
    if not argument or case.kind not in WORKLOADS:
        return Fix(summary)
    right = argument.removesuffix(str(port)) + str(
        own[0] if own else next(n for n in count(port + 1) if n not in [p.number for p in declared])
    )
    for field in (f for f in ("args", "command") if argument in (problem.spec.get(f) or ())):
        return Fix(
            summary,
            (
                patch_container(
                    case.obj, problem.container, **{field: [right if w == argument else w for w in problem.spec[field]]}
                ),
            ),
        )
    name, _, value = right.partition("=")
    return Fix(summary, (set_env(case.obj, problem.container, {name: value}),))


def _declared_twice(case: Case) -> Hypothesis | None:
    """Where no log says so: one of two containers that declare the same port ends with an error."""
    pods = [p for p in failing_silently(case) if p.exit is not None]
    ports = declared_ports(pods[0].spec) if pods else []
    for own, other in ((a, b) for a in ports for b in ports if a.container == pods[0].container != b.container):
        if (own.number, own.protocol) == (other.number, other.protocol):
            text = f"containers {own.container} and {other.container} both declare port {own.number}"
            advice = Fix("Let one of them listen on another port", (case.show_logs(pods[0].name, own.container),))
            sentence = f"{names(pods)} cannot run {own.container}: {text}, and containers of a pod share their ports"
            return Assessment(*pods, case).suggests(text, pods[0].label).finding(sentence, advice)
    return None


_OF_SHELL = lazy_regex(r"\$(?:\{([A-Za-z_]\w*)\}|([A-Z][A-Z0-9]*_[A-Z0-9_]+))")
_LOGIN = lazy_regex(r"pass|pwd|token|secret|cred|user|login|key", re.I)


@cause("An environment variable is referenced before it is defined", "run", "origin", needs=CALLERS)
def variable_unexpanded(case: Case) -> Hypothesis | None:
    """A variable, command or argument refers to a variable that is not set before it: Kubernetes then leaves the text $(NAME) as it is."""
    for problem in logged_problems(case):
        for found in unexpanded(case.evidence, case.namespace, problem.spec):
            if _explains(problem, found):
                return _own(case, problem, found)
        if (finding := _of_a_shell(case, problem)) is not None:
            return finding
    refused = logged(case, "login-denied")
    if refused is not None:
        server = server_of(case, refused.message)
        return _at_server(case.other(server), case, refused, at_client=True) if server is not None else None
    if any(may_refer(c) for c in containers_in(pod_spec(case.obj))):
        for client, problem in troubled_clients(case, "login-denied"):
            return _at_server(case, client, problem, at_client=False)
    return None


def _of_a_shell(case: Case, problem: LoggedProblem) -> Hypothesis | None:
    """Find $NAME or ${NAME} in the value of a variable, and as it is in the error: Kubernetes knows only $(NAME)."""
    for variable in problem.spec.get("env") or ():
        found = _OF_SHELL.search(str(variable.get("value") or ""))
        if found is None or found[0] not in problem.text:
            continue
        name, text = found[1] or found[2], f"env {variable['name']} has {found[0]}, which only a shell would replace"
        assessment = problem.assess().proves(text, f"{problem.first.label} spec.containers[{problem.container}].env")
        advice = advice_with_rollback(
            case, f"Write $({name}) in {variable['name']}, and set {name} above it", problem.log_command
        )
        sentence = f"{problem.state}: {text}: {problem.text}"
        title = "A variable reference uses shell syntax"
        return assessment.finding(sentence, advice, [case, *problem.pods], title=title)
    return None


def _explains(problem: LoggedProblem, found: Unexpanded) -> bool:
    """Whether the log shows the text, or a server refuses a login that is made of it."""
    if problem.kind == "login-denied" and _LOGIN.search(found.name):
        return True
    text = f"$({found.name})".lower()
    return any(text in line.text.lower() for line in problem.log)


def _own(case: Case, problem: LoggedProblem, found: Unexpanded) -> Hypothesis | None:
    where = f"{problem.first.label} spec.containers[{problem.container}].{found.field}"
    assessment = problem.assess().proves(found.sentence, where)
    sentence = f"{problem.state}: {found.sentence}: {problem.text}"
    return assessment.finding(sentence, _set_before(case, found), [case, *problem.pods])


def _at_server(server: Case, client: Case, problem: LoggedProblem, *, at_client: bool) -> Hypothesis | None:
    """Say that the text has become the password of a server, which refuses clients that know the real one."""
    containers = containers_in(pod_spec(server.obj))
    texts = (u for c in containers for u in unexpanded(server.evidence, server.namespace, c))
    found = next((u for u in texts if _LOGIN.search(u.name)), None)
    if found is None:
        return None
    where = f"{server.label} spec.template.spec.containers[{found.container}].{found.field}"
    assessment = problem.assess_complaint().proves(found.sentence, where)
    sentence = f"{server.label} refuses the login of {client.label}: {found.sentence}: {problem.text[:300]}"
    return assessment.finding(
        sentence,
        _set_before(server, found),
        [server, *server.pods, client, *problem.pods],
        caused_by=server.ref if at_client else None,
    )


def _set_before(case: Case, found: Unexpanded) -> Fix:
    holder = found.variable or f"the {found.field} of container {found.container}"
    if found.later:
        summary = f"Set {found.name} above {found.variable} in env of container {found.container}"
    elif found.meant:
        summary = f"Write $({found.meant}) in {holder}"
    else:
        summary = f"Set {found.name} in env of container {found.container}, above what refers to it, or correct its name in {holder}"
    show = case.show(case.resource, o="jsonpath={.spec.template.spec.containers}")
    return advice_with_rollback(case, summary, correction(case, found) or show)
