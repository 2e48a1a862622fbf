"""Causes in the addresses that a workload connects to or listens on."""

import re
from collections.abc import Iterator
from dataclasses import replace
from itertools import count

from quorate.diagnose.advice.settings import correct_setting
from quorate.diagnose.advice.steps import list_variables
from quorate.diagnose.case import Case, names
from quorate.diagnose.causes import CALLERS, cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.problems import LoggedProblem, failing_without_reason, logged, logged_problems
from quorate.diagnose.network.calls import (
    LOCAL,
    SIDE_PORTS,
    Call,
    configured_calls,
    declared_ports,
    pod_at,
    service_at,
    uses_host_network,
)
from quorate.diagnose.network.ports import ports_of
from quorate.diagnose.network.servers import runs, server_of, troubled_clients
from quorate.diagnose.network.settings import (
    ADDRESS_WORDS,
    Setting,
    addresses_in,
    containers_at_work,
    pod_spec,
    settings_of,
    words_of,
)
from quorate.diagnose.pods.configuration import config_references
from quorate.diagnose.pods.variables import Unexpanded, correction, may_refer, unexpanded
from quorate.diagnose.rollouts import advice_with_rollback
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS, command_words, containers_in, label_of, name_of, status_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.suggestions import is_respelt
from quorate.model.fix import Fix, Patch, Step, remove_field, set_env
from quorate.model.logs.lines import lasting_lines
from quorate.software.configuration import has_pattern
from quorate.software.entry import Server, catalogue
from quorate.software.servers import WITHOUT_DATA, at_port, runs_one_of

UNKNOWN = lazy_regex(
    r"\bunimplemented\b|unknown (?:service|method)|(?:status|code|returned|HTTP)\W{0,3}404\b|\b404 Not Found", re.I
)
"""What a server answers that is asked for the things of another."""
FRONTS = lazy_regex(r"proxy|gateway|ingress|bouncer|pool|router|envoy|nginx|mock", re.I)
"""Servers that stand in for others."""
GENERAL = frozenset({"service", "svc", "server", "api", *ADDRESS_WORDS})


@cause("A setting points to the wrong server", "run", needs=CALLERS)
def address_of_another(case: Case) -> Hypothesis | None:
    """The variable for one Service has the address of another, which knows nothing of what it is asked."""
    calls = [c for c in configured_calls(case.evidence, case.obj) if c.service is not None] if case.pods else []
    for call in calls:
        meant = _meant(case, call)
        if meant is None or any(c.service is meant for c in calls):
            continue
        for pod in case.in_stage("ready", "unready", "crashing")[:2]:
            for container in pod.containers:
                if lines := lasting_lines(case.log_of(pod, container["name"]), UNKNOWN):
                    return _finding(case, call, meant, f"log of {pod.label}", lines[-1].text)
    return None


def _stem(name: str) -> str:
    """Return "cart" for CART_SERVICE_ADDR, cartservice and cart-svc."""
    return re.sub(r"(?<=\w)(?:service|svc)$", "", "".join(w for w in words_of(name) if w not in GENERAL))


def _meant(case: Case, call: Call) -> Obj | None:
    """Return the Service after which the setting is named, if it leads to other pods than the one that is called."""
    stem = _stem(call.address.setting.key)
    if not stem or call.service is None or stem in _stem(call.name) or FRONTS.search(call.name):
        return None
    found = next((s for s in case.evidence.list("services", call.namespace) if _stem(name_of(s)) == stem), None)
    servers = case.servers_of(found) if found is not None else []
    is_other = servers and not any(s is case.obj or s in case.servers_of(call.service) for s in servers)
    return found if is_other else None


def _finding(case: Case, call: Call, meant: Obj, where: str, line: str) -> Hypothesis | None:
    setting, name, ports = call.address.setting, name_of(meant), meant["spec"].get("ports") or []
    text = f"{call.where} says {call.text}, and is named after Service {name}"
    assessment = Assessment().suggests(text, setting.holder).suggests(f"its log says: {line[:300]}", where)
    old, new = call.host, call.host.replace(call.name, name, 1)
    if call.text in setting.value and call.port is not None and len(ports) == 1:
        old, new = call.text, f"{new}:{ports[0]['port']}"
    sentence = f"{case.label} calls the wrong server: {text}: {line[:300]}"
    advice = correct_setting(case, setting, old, new)
    return assessment.finding(sentence, advice, [setting.holder, case])


@cause("Connection to a stale IP address", "run", needs=CALLERS)
def address_outdated(case: Case) -> Hypothesis | None:
    """A workload is given an IP address for a server of the cluster, and nothing has that address any more."""
    refused = [p for p in logged_problems(case) if p.kind == "refused"]
    return next((f for p in refused for f in (*_aliases(case, p), *_written(case, p)) if f is not None), None)


def _aliases(case: Case, problem: LoggedProblem) -> Iterator[Hypothesis | None]:
    """/etc/hosts is read before the DNS is asked."""
    for i, alias in enumerate(problem.first.spec.get("hostAliases") or ()):
        address = str(alias.get("ip"))
        for j, host in enumerate(alias.get("hostnames") or ()):
            service = case.service_of_host(host)
            is_meant = problem.named("host") in (host, address)
            if service is None or not is_meant or service_at(case.evidence, address) is service:
                continue
            text = f"hostAliases gives {host} the address {address}, which is not that of Service {name_of(service)}"
            path = f"/spec/template/spec/hostAliases/{i}" + (f"/hostnames/{j}" if len(alias["hostnames"]) > 1 else "")
            command = remove_field(case.ref, path)
            advice = Fix(
                f"Take {host} out of hostAliases: the cluster's DNS knows it",
                (command,) if case.kind in WORKLOADS else (),
                "its pods are replaced",
            )
            assessment = problem.assess().suggests(text, f"{problem.first.label} spec.hostAliases")
            yield assessment.finding(f"{problem.state}: {text}", advice, [case, *problem.pods])


def _written(case: Case, problem: LoggedProblem) -> Iterator[Hypothesis | None]:
    """A pod gets another address with each start, and a Service when it is created again."""
    evidence, host, port = case.evidence, problem.named("host"), problem.named("port")
    written = next((a for a in addresses_in(settings_of(evidence, case.obj)) if a.host == host), None)
    if written is None or not host.replace(".", "").isdecimal() or service_at(evidence, host) or pod_at(evidence, host):
        return
    services = evidence.list("services", case.namespace)
    fitting = [s for s in services if s not in case.services and any(str(p.number) == port for p in ports_of(s))]
    used = [s["spec"].get("clusterIP") for s in services] + [status_of(p.pod).get("podIP") for p in case.pods]
    if len(fitting) != 1 or _network(host) not in {_network(str(a)) for a in used}:
        return
    name, setting = name_of(fitting[0]), written.setting
    text = f"{setting.where} says {host}, which no Service or pod that was read has; Service {name} has port {port}"
    assessment = problem.assess().suggests(text, setting.holder)
    assessment.missing("whether something in another namespace, or outside of the cluster, has this address")
    yield assessment.finding(
        f"{problem.state}: {text}", correct_setting(case, setting, host, name), [setting.holder, case, *problem.pods]
    )


def _network(address: str) -> tuple[str, ...]:
    """Return the first 16 bits of an address: the ranges of Services and of pods are seldom smaller."""
    return tuple(address.split(".")[:2])


VARIABLE = lazy_regex(r"\b[A-Z][A-Z0-9]*_[A-Z0-9_]*[A-Z0-9]\b")
ADVERTISED = lazy_regex(r"advertis|announce", re.I)


@cause("Connection to localhost refused", "run", needs=CALLERS)
def localhost_refused(case: Case) -> Hypothesis | None:
    """An application looks for a server in its own pod, where none listens: localhost is the pod itself."""
    for problem in logged_problems(case):
        if problem.kind == "refused" and LOCAL.match(problem.named("host").strip("[]")):
            # On the network of the node, localhost is the node.
            return None if uses_host_network(problem.first.pod) else _assess(case, problem)
        for server in (entry.server for entry in catalogue().values() if problem.kind == "refused"):
            if has_pattern(problem.text, server.socket):
                return _at_socket(case, problem, server)
    return _by_settings(case)


def _by_settings(case: Case) -> Hypothesis | None:
    """Find it where no log says so: a pod of one container has its own address in a setting, at the port of a server beside it."""
    pods = failing_without_reason(case)
    if not pods or uses_host_network(pods[0].pod) or len(containers_at_work(pods[0].pod)) > 1:
        return None
    container = pods[0].container_spec()
    own = {p.number for p in declared_ports(pods[0].spec)}
    for call in case.calls:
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
            assessment = Assessment().suggests(f"{place}, and no server runs in its pod", setting.holder)
            assessment.notes(f"Service {service} has this port", f"Service/{service}")
            assessment.missing("no log says that this connection is refused")
            sentence = f"{names(pods)} cannot work: {place}, its own pod, where nothing listens; Service {service} has this port"
            return assessment.finding(
                sentence, correct_setting(case, setting, call.host, service), [setting.holder, *pods, case]
            )
    return None


def _at_socket(case: Case, problem: LoggedProblem, server: Server) -> Hypothesis | None:
    """Without a host, and for MySQL also with the host localhost, a client looks for the socket of a server beside it."""
    spec, port = problem.first.spec, str(server.port)
    service = _fitting(case, port, server.names)
    if not service or len(spec["containers"]) > 1 or runs_one_of(spec["containers"][0], server.names):
        return None
    call = next((c for c in case.calls if c.is_local), None)
    place = f"{call.where} says {call.text}" if call is not None else "it is given no host"
    assessment = problem.assess().suggests(f"{place}, and no server runs in its pod", f"{problem.first.label} spec")
    sentence = f"{problem.state}: {place}, so it looks for the socket of a server in its own pod; the server is Service {service}"
    advice = (
        correct_setting(case, call.address.setting, call.host, service)
        if call is not None
        else Fix(f"Give it the address of the server, {service}:{port}", (list_variables(case),))
    )
    return assessment.finding(sentence, advice)


def _assess(case: Case, problem: LoggedProblem) -> Hypothesis | None:
    port = problem.named("port")
    assessment = problem.assess()
    objects = [*problem.labels, case.label]
    listening = _container_with(problem, port)
    if listening:
        assessment.notes(
            f"container {listening} of the same pod is there for port {port}", f"{problem.first.label} spec.containers"
        )
        sentence = (
            f"{problem.state}: {problem.container} does not reach container {listening} of its pod on port {port}"
        )
        advice = Fix(
            f"Let {listening} start first: make it a sidecar, an init container with restartPolicy: Always and a startupProbe. If it runs "
            "and still refuses, see its log",
            (case.show_logs(problem.first.name, listening),),
        )
        return assessment.finding(sentence, advice, objects)
    assessment.notes(f"no container of the pod declares port {port}", f"{problem.first.label} spec.containers")
    call = next((c for c in case.calls if c.is_local and str(c.port) == port), None)
    if call is None and (sender := _sent_by(case, port)) is not None:
        server, setting, own, service = sender
        assessment.proves(f"{setting.where} says {setting.value}", setting.holder)
        sentence = (
            f"{problem.state}: {label_of(server)} tells its clients to connect to {problem.named('host')}:{port}, which is their "
            f"own pod: {setting.where} says so"
        )
        advice = replace(
            correct_setting(case.other(server), setting, own, f"{service}:{port}"),
            title=f"Let {label_of(server)} advertise the name under which its clients reach it, {service}:{port}",
        )
        return assessment.finding(sentence, advice, [server, setting.holder, *objects])
    service = _fitting(case, port, problem.phrase.servers)
    place = (
        f"{call.where} says {call.text}"
        if call is not None
        else f"{problem.container} connects to {problem.named('host')}:{port}"
    )
    right = f"; Service {service} has this port" if service else ""
    if call is not None:
        assessment.notes(place, call.address.setting.holder)
    sentence = f"{problem.state}: {place}, its own pod, where nothing listens{right}"
    misnamed = _misnamed(problem, service) if call is None and service and case.kind in ROLLED_OUT else None
    if call is not None:
        advice = correct_setting(case, call.address.setting, call.host, service)
    elif absent := _absent_source(case, problem):
        sentence += f". It takes variables from ConfigMap {absent}, which does not exist: as that is optional, it starts without them"
        assessment.notes(f"there is no ConfigMap {absent}", f"{problem.first.label} spec")
        objects.insert(0, f"ConfigMap/{absent}")
        advice = Fix(
            f"Create ConfigMap {absent}, or correct its name, and restart {case.label}", (case.show("configmaps"),)
        )
    elif misnamed is not None:
        wanted, given, value = misnamed
        assessment.suggests(f"its log speaks of {wanted}, and it is given {given}", f"{problem.first.label} spec")
        sentence += f". The address is in {given}, but the program reads {wanted}"
        command = set_env(case.obj, problem.container, {wanted: value, given: None})
        advice = Fix(f"Rename the variable {given} to {wanted}", (command,), "its pods are replaced")
    else:
        is_unknown = problem.first.stage == "unseen"
        beside = (
            " If that server should run beside it in the same pod, see the log of its container instead"
            if is_unknown
            else ""
        )
        advice = Fix(
            f"Give it the address of the server{f', {service}:{port}' if service else ''}{beside and '.'}{beside}",
            (case.show_logs(problem.first.name, all_containers=True),) if is_unknown else (list_variables(case),),
        )
    return assessment.finding(sentence, advice, objects)


def _absent_source(case: Case, problem: LoggedProblem) -> str:
    """Return the optional ConfigMap with variables that does not exist; "" if there is none."""
    references = config_references({"spec": {"containers": [problem.spec]}}) if case.was_read("configmaps") else ()
    optional = (r.name for r in references if r.holder == "ConfigMap" and r.optional)
    return next((name for name in optional if case.config_map_named(name) is None), "")


def _misnamed(problem: LoggedProblem, service: str) -> tuple[str, str, str] | None:
    """Return the variable of which the log speaks and that is not set, the similar one that has the address, and its value."""
    given = {str(v["name"]): str(v.get("value") or "") for v in problem.spec.get("env") or ()}
    lines = problem.log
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
    for call in case.calls:
        for server in case.servers_of(call.service) if call.service is not None else ():
            for setting in settings_of(case.evidence, server):
                own = re.search(rf"(localhost|127\.0\.0\.1|0\.0\.0\.0):{port}\b", setting.value)
                if own is not None and ADVERTISED.search(setting.key):
                    return server, setting, own[0], call.host
    return None


def _container_with(problem: LoggedProblem, port: str) -> str:
    """Return the other container of the pod that declares the port, or has it in its arguments."""
    spec = problem.first.spec
    declared = next(
        (p.container for p in declared_ports(spec) if str(p.number) == port and p.container != problem.container), ""
    )
    for container in containers_in(spec):
        words = " ".join(map(str, command_words(container)))
        if not declared and container["name"] != problem.container and re.search(rf"(?<!\d){port}(?!\d)", words):
            return str(container["name"])
    return declared


def _fitting(case: Case, port: str, software: tuple[str, ...]) -> str:
    """Return the Service of the namespace with this port, if only one can be meant; "" else."""
    own = {name_of(s) for s in case.services}
    services = [s for s in case.listed("services") if name_of(s) not in own and _has_port(s, port)]
    fitting = [s for s in services if any(runs(w, software) for w in case.servers_of(s))] or services
    return name_of(fitting[0]) if len(fitting) == 1 else ""


def _has_port(service: Obj, port: str) -> bool:
    return any(str(p.get("port")) == port for p in service["spec"].get("ports") or ())


_SOCKET = lazy_regex(r"(?:unix[: ]|\s['\"]?)(/[\w./-]+\.(?:sock|socket))\b")


@cause("Port already in use", "run")
def port_taken(case: Case) -> Hypothesis | None:
    """A container wants a port that another one has taken: the containers of a pod share their ports, and so do pods on the node's network."""
    problem = logged(case, "port-taken")
    if problem is None:
        return _declared_twice(case)
    if socket := _SOCKET.search(problem.text):
        return _socket_left(case, problem, socket[1])
    port, pod, assessment = problem.named("port"), problem.first, problem.assess()
    where = f"{pod.label} spec.containers"
    (other, source), argument = _other_container(case, problem, port), _argument(problem, port)
    holder = (
        f"container {other} has taken it{f', as {source} says' if source else ''}: containers of a pod share their ports"
        if other
        else _on_node(case, problem, port)
    )
    if holder:
        assessment.suggests(holder, where)
    if argument:
        assessment.notes(f"{problem.container} shall listen there: {argument}", where)
    wants = f"container {problem.container} wants {f'port {port}' if port else 'a port'}{f' ({argument})' if argument else ''}"
    sentence = f"{problem.state}: {wants}{f', and {holder}' if holder else ', which another process has'}"
    if not port:
        sentence += f": {problem.text}"
    advice, title = _advice(case, problem, port, argument), ""
    if not holder and not argument:
        sentence, title = problem.sentence(sentence), problem.title()
        advice = problem.advice(advice.title, *advice.steps, risk=advice.risk)
    if source and any(str(p.get("containerPort")) == port for p in problem.spec.get("ports") or ()):
        # It is the port that the container declares, so the other one is the intruder.
        advice = Fix(f"Let {other} listen on another port, in {source}: {port} is the port of {problem.container}")
    return assessment.finding(sentence, advice, title=title)


def _declared_twice(case: Case) -> Hypothesis | None:
    """Find it where no log says so: one of two containers that declare the same port ends at once."""
    pods = [
        p for p in failing_without_reason(case) if p.exit is not None and p.exit.reason == "Error" and p.exit.code < 126
    ]
    ports = declared_ports(pods[0].spec) if pods else []
    for own in (p for p in ports if p.container == pods[0].container):
        other = next(
            (p for p in ports if (p.number, p.protocol) == (own.number, own.protocol) and p.container != own.container),
            None,
        )
        if other is not None:
            text = f"containers {own.container} and {other.container} both declare port {own.number}"
            assessment = (
                Assessment()
                .suggests(text, f"{pods[0].label} spec.containers")
                .missing("no log says that the port is taken")
            )
            sentence = f"{names(pods)} cannot run {own.container}: {text}, and containers of a pod share their ports"
            advice = Fix("Let one of them listen on another port", (case.show_logs(pods[0].name, own.container),))
            return assessment.finding(sentence, advice, [*pods, case])
    return None


def _socket_left(case: Case, problem: LoggedProblem, path: str) -> Hypothesis | None:
    """A socket is a file: on a volume it outlives the process that was killed before it could remove it."""
    mount, pod = problem.volume_at(path), problem.first
    summary = f"If no other container listens there, remove {path} before the program starts, as in its command or an init container"
    commands: list[Step] = [problem.log_command]
    if mount is not None and "emptyDir" in mount[1] and case.kind != "Pod":
        summary += f". It is in emptyDir {mount[1]['name']}, so a new pod starts again"
        commands.append(case.delete_pod(pod.name))
    sentence = (
        f"{problem.state}: the socket {path} exists already, mostly of an earlier run that was killed: {problem.text}"
    )
    advice = Fix(
        summary,
        tuple(commands),
        "a new pod has nothing of what is in the emptyDirs of this one" if commands[1:] else "",
    )
    return problem.assess().finding(sentence, advice, title="An old socket is in the way")


def _other_container(case: Case, problem: LoggedProblem, port: str) -> tuple[str, str]:
    """Return the container that declares the port or is configured to listen there, and where that is written; "" if none is."""
    spec = problem.first.spec
    for declared in declared_ports(spec):
        if str(declared.number) == port and declared.container != problem.container:
            return declared.container, ""
    listens = re.compile(
        rf"(?:\blisten\w*|\bbind\w*|port|accept|addr\w*)\W{{1,9}}(?:[\d.*:\[\]]*:)?{port}(?!\d)|^:{port}$", re.I
    )
    for container in containers_at_work(problem.first.pod) if port else ():
        if container["name"] == problem.container:
            continue
        mounted = {m["name"] for m in container.get("volumeMounts") or ()}
        volumes = [v for v in spec.get("volumes") or () if v["name"] in mounted]
        alone = {
            "kind": "Pod",
            "metadata": {**problem.first.pod["metadata"], "uid": f"{problem.first.name}/{container['name']}"},
        }
        for setting in settings_of(case.evidence, {**alone, "spec": {"containers": [container], "volumes": volumes}}):
            if listens.search(f"{setting.key} {setting.value}"):
                at = setting.where if setting.holder.startswith("ConfigMap/") else setting.place
                return container["name"], at
    return "", ""


def _argument(problem: LoggedProblem, port: str) -> str:
    """Return the argument or variable that names the port."""
    spec = problem.spec
    words = [*map(str, command_words(spec))]
    words += [f"{v['name']}={v['value']}" for v in spec.get("env") or () if v.get("value")]
    found = [w for w in words if port and re.search(rf"(?<!\d){port}$", w)]
    # Of two listeners of one program, that for its clients stays where it is.
    return min(found, key=lambda w: not SIDE_PORTS.search(w), default="")


def _on_node(case: Case, problem: LoggedProblem, port: str) -> str:
    """Say which other pod has the port of the node."""
    spec = problem.first.spec
    if not spec.get("hostNetwork"):
        return ""
    for pod in case.evidence.list("pods"):
        if pod["spec"].get("nodeName") != spec.get("nodeName") or name_of(pod) == problem.first.name:
            continue
        if any(str(p.number) == port for p in declared_ports(pod["spec"])) and pod["spec"].get("hostNetwork"):
            return f"pod {name_of(pod)} has it on the same node: both use the node's network"
    return ""


def _advice(case: Case, problem: LoggedProblem, port: str, argument: str) -> Fix:
    """Advise another port: the one that the container declares, or else the next one that is free in the pod."""
    spec = problem.spec
    own = [str(p["containerPort"]) for p in spec.get("ports") or () if str(p.get("containerPort")) != port]
    summary = f"Let {problem.container} listen on {f'{own[0]}, as its declared port says' if own else 'a free port'}"
    if not argument or case.kind not in WORKLOADS:
        return Fix(summary)
    taken = {p.number for p in declared_ports(problem.first.spec)}
    right = re.sub(
        rf"{port}$", own[0] if own else str(next(n for n in count(int(port) + 1) if n not in taken)), argument
    )
    for field in ("args", "command"):
        if argument in (spec.get(field) or ()):
            words = [right if w == argument else w for w in spec[field]]
            change: Obj = {"spec": {"template": {"spec": {"containers": [{"name": problem.container, field: words}]}}}}
            return Fix(summary, (Patch(case.ref, change, "strategic"),))
    name, _, value = right.partition("=")
    return Fix(summary, (set_env(case.obj, problem.container, {name: value}),))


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
