"""Probes of containers: their targets, results and configuration errors."""

import re
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from math import ceil
from typing import Literal

from quorate.diagnose.advice.settings import correct_setting
from quorate.diagnose.case import Case, time_to_failure
from quorate.diagnose.logs.messages import Meaning
from quorate.diagnose.network.calls import SIDE_PORTS as ASIDE
from quorate.diagnose.network.settings import Setting
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube import Obj
from quorate.kube.clock import Duration
from quorate.kube.objects import command_words
from quorate.kube.regexes import lazy_regex
from quorate.model.events import Event
from quorate.model.fix import Fix, Patch, Step
from quorate.model.pod_state import PodState
from quorate.model.unknown_fields import is_from_text
from quorate.software.configuration import has_pattern
from quorate.software.entry import catalogue
from quorate.software.servers import WEB, at_port

Which = Literal["readiness", "liveness", "startup"]

NOT_LISTENING = lazy_regex(r"connection refused|no route to host|connection reset", re.I)
HTTP2 = lazy_regex(r'malformed HTTP response "\\x00\\x00')
"""A server that speaks only HTTP/2, as gRPC servers do, answers with a SETTINGS frame."""
WANTS_TLS = lazy_regex(
    r'malformed HTTP response "\\x15\\x03|client sent an HTTP request to an HTTPS server|plain HTTP request was sent to HTTPS|'
    r"plaintext http traffic on an https channel|not an SSL/TLS record",
    re.I,
)
WANTS_PLAIN = lazy_regex(r"server gave HTTP response to HTTPS client|first record does not look like a TLS", re.I)
NO_HTTP = lazy_regex(r"malformed HTTP (?:response|status code|version)")
HUNG_UP = lazy_regex(r": (?:unexpected )?EOF$|connection reset by peer")
NO_HEALTH = lazy_regex(r"does not implement the grpc health protocol|code = Unimplemented")
NO_SUCH_SERVICE = lazy_regex(r"code = NotFound|SERVICE_UNKNOWN")
UNCONNECTED = lazy_regex(r"failed to connect service", re.I)
OF_LISTENING = lazy_regex(r"port|listen|addr|bind|server|urls?$", re.I)
OWN_ADDRESS = lazy_regex(r"(?:\w+://)?(?:[+*]|0\.0\.0\.0|\[::1?\]|localhost|127\.0\.0\.1)?:?(\d{2,5})(?:[/;].*)?$")
"""Where a server listens: 8080, :8080, http://+:8080."""
LOCAL_PORT = lazy_regex(r"(?:localhost|127\.0\.0\.1|\[::1\]|addr(?:=| )\S*?):(\d{2,5})\b")
"""Where a command connects to: curl http://localhost:8080/, grpc_health_probe -addr=:9000."""
STATUS = lazy_regex(r"statuscode: (\d{3})")
COMMAND = lazy_regex(
    r"executable file not found|no such file or directory|OCI runtime exec failed|permission denied|command not found",
    re.I,
)
TOO_SLOW = lazy_regex(
    r"deadline exceeded|Client\.Timeout|timed out|within \S+ timeout|timeout: failed to connect", re.I
)
LISTENS = lazy_regex(
    r"\b(?:listen\w*|serving|serves|started?|running|bound|ready|status|server|http)\b[^\n]*?(?:\bports?(?:\(s\))?[:=]? ?|:)(\d{2,5})\b(?![.:]\d)",
    re.I,
)
"""What servers log about the port on which they listen."""
OF_SERVER = lazy_regex(r"\bconnect\w* (?:to|with)\b|\bdial\b|refused|\bwaiting\b|\bupstream\b|\bretry|\bproxy", re.I)
"""Lines about another server, whose port is not the own one."""
PORT_SETTING = lazy_regex(r"(?:port|listen|addr(?:ess)?|bind|server)\b\S*?[=: ]\S*?(\d{2,5})$", re.I)
"""An argument or variable with a port: --listen=:8080, HTTP_PORT=8080."""


@dataclass(frozen=True, slots=True)
class Probe:
    """A probe of a container. `target` describes it; `config_error` says why it can never succeed, or is ""."""

    which: Which
    spec: Obj
    target: str
    config_error: str
    event: Event | None

    @property
    def message(self) -> str:
        return self.event.message if self.event is not None else ""

    @property
    def time_to_failure(self) -> Duration:
        """How long after its start the container can fail the probe before the kubelet acts."""
        return time_to_failure(self.spec)


def probe_of(case: Case, pod: PodState, which: Which) -> Probe | None:
    container = pod.container_spec()
    spec = container.get(f"{which}Probe")
    if not spec:
        return None
    head = f"{which.capitalize()} probe"
    event = next(
        (
            t
            for t in reversed(case.events_of(pod.pod, "Unhealthy", "ProbeWarning"))
            if t.message.startswith(head) and concerns(t, pod.container)
        ),
        None,
    )
    return Probe(which, spec, _target(spec), _flaw(container, spec, is_from_text(pod.pod)), event)


def concerns(event: Event, container: str) -> bool:
    """Whether an event about a pod concerns this container, or does not say which."""
    return not event.field_path or event.field_path.endswith(f"{{{container}}}")


def _target(spec: Obj) -> str:
    for field, verb in (("httpGet", "GET"), ("tcpSocket", "connect to"), ("grpc", "gRPC on")):
        handler = spec.get(field)
        if handler:
            path = f" {handler.get('path') or '/'}" if field == "httpGet" else ""
            scheme = f" ({handler['scheme']})" if field == "httpGet" and handler.get("scheme") == "HTTPS" else ""
            return f"{verb} port {handler.get('port')}{path}{scheme}"
    return f"run {' '.join(map(str, (spec.get('exec') or {}).get('command') or ()))}"


def _flaw(container: Obj, spec: Obj, is_text: bool) -> str:
    """Return the error of a port that the container does not define; "" if there is none."""
    for field in ("httpGet", "tcpSocket", "grpc"):
        port = (spec.get(field) or {}).get("port")
        if port is None:
            continue
        ports = container.get("ports") or ()
        if isinstance(port, str) and not port.isdecimal():
            # kubectl describe prints no names of ports up to 1.30.
            is_unknown = is_text and not any(p.get("name") for p in ports)
            return (
                ""
                if is_unknown or any(p.get("name") == port for p in ports)
                else f"the container has no port named {port}"
            )
        container_ports = [int(p["containerPort"]) for p in ports if p.get("containerPort")]
        if container_ports and int(port) not in container_ports:
            return f"it uses port {port}, and the container defines only {', '.join(map(str, container_ports))}"
    return ""


@dataclass(frozen=True, slots=True)
class ProbeFlaw:
    """What is wrong with a probe: its "port", "path", "scheme", "protocol", "command", "login" or "timeout".

    `text` continues "the probe ...". `changes` are fields of the probe that repair it; None if that needs judgement.
    """

    part: str
    text: str
    changes: Obj | None = None
    advice: Fix | None = None
    """What repairs it instead, if not the probe is wrong but the setting of what it probes."""


def find_flaw(case: Case, pod: PodState, probe: Probe) -> ProbeFlaw | None:
    """Return what is wrong with the probe, by its results and by what the container listens on; None if it may be correct."""
    message, http = probe.message, probe.spec.get("httpGet") or {}
    port = next((probe.spec[f].get("port") for f in ("httpGet", "tcpSocket", "grpc") if probe.spec.get(f)), None)
    if port is None and (
        in_command := LOCAL_PORT.search(" ".join(map(str, (probe.spec.get("exec") or {}).get("command") or ())))
    ):
        port = int(in_command[1])
    if (by_name := _port_for_protocol(pod.container_spec(), probe, port)) is not None:
        return by_name
    if probe.spec.get("grpc") and NO_HEALTH.search(message):
        text = f"asks port {port} by the health protocol of gRPC, which the server does not implement"
        return ProbeFlaw("protocol", text, {"grpc": None, "tcpSocket": {"port": port}})
    if probe.spec.get("grpc") and NO_SUCH_SERVICE.search(message) and (service := probe.spec["grpc"].get("service")):
        return ProbeFlaw(
            "path", f"asks for the health of {service}, which the server does not know", {"grpc": {"service": ""}}
        )
    if HTTP2.search(message):
        return ProbeFlaw(
            "protocol",
            f"speaks HTTP/1 to port {port}, which speaks only HTTP/2, as gRPC does",
            {"httpGet": None, "grpc": {"port": port}} if isinstance(port, int) else None,
        )
    found = STATUS.search(message)
    status = found[1] if found else ""
    # Go servers answer plain HTTP on a TLS port with status 400.
    is_tls = any(mark in f"{port} {_number(pod.container_spec(), port)}" for mark in ("443", "https", "tls"))
    is_turned_away = http.get("scheme") != "HTTPS" and (status == "400" or bool(HUNG_UP.search(message)))
    says_tls = is_turned_away and any(map(WANTS_TLS.search, case.evidence.log(pod.pod, pod.container)))
    if WANTS_TLS.search(message) or says_tls or (is_turned_away and is_tls):
        return ProbeFlaw(
            "scheme", f"speaks plain HTTP to port {port}, which wants TLS", {"httpGet": {"scheme": "HTTPS"}}
        )
    if WANTS_PLAIN.search(message):
        return ProbeFlaw(
            "scheme", f"speaks TLS to port {port}, which wants plain HTTP", {"httpGet": {"scheme": "HTTP"}}
        )
    if http and (other_protocol := _speaks_no_http(pod.container_spec(), port, message)):
        return ProbeFlaw(
            "protocol",
            f"speaks HTTP to port {port}, which {other_protocol}",
            {"httpGet": None, "tcpSocket": {"port": port}},
        )
    if status in ("401", "403"):
        return ProbeFlaw("login", f"asks {http.get('path') or '/'}, which wants a login (status {status})")
    if status == "404" and (other := _port_of_health(case, pod, port)):
        text = f"asks port {port} for {http.get('path') or '/'}, which is not there (status 404): by its log the server answers such requests on port {other}"
        return ProbeFlaw("port", text, {"httpGet": {"port": other}})
    if status in ("400", "404", "405", "301", "302"):
        return ProbeFlaw("path", f"asks {http.get('path') or '/'}, and the server answers with status {status}")
    if probe.spec.get("exec") and COMMAND.search(message):
        return ProbeFlaw("command", f"cannot run its command in the container: {message.strip()}")
    if TOO_SLOW.search(message):
        # The probe of gRPC says of a port on which nothing listens, too, that it has waited in vain.
        wrong = _wrong_port(case, pod, probe, port) if UNCONNECTED.search(message) else None
        return wrong or _too_slow(case, pod, probe)
    if message and not NOT_LISTENING.search(message):
        return None  # Something answers on that port.
    return _wrong_port(case, pod, probe, port)


def _port_for_protocol(container: Obj, probe: Probe, port: object) -> ProbeFlaw | None:
    """Return the flaw of a probe that is not understood at its port, if by their names another port speaks its protocol."""
    is_grpc = bool(probe.spec.get("grpc"))
    if not (UNCONNECTED if is_grpc else HTTP2).search(probe.message):
        return None
    ports = {str(p.get("name") or ""): p.get("containerPort") for p in container.get("ports") or ()}
    own, other = ("grpc", "http") if is_grpc else ("http", "grpc")
    right = next((number for name, number in ports.items() if name.startswith(own) and not ASIDE.search(name)), None)
    is_other = any(name.startswith(other) and number == _number(container, port) for name, number in ports.items())
    if right is None or not is_other:
        return None
    text = f"speaks {'gRPC' if is_grpc else 'HTTP/1'} to port {port}, which is for {'HTTP' if is_grpc else 'gRPC'}; the port named {own} is {right}"
    return ProbeFlaw("port", text, {"grpc" if is_grpc else "httpGet": {"port": right}})


def _speaks_no_http(container: Obj, port: object, message: str) -> str:
    """Say what a port speaks if the result of a probe shows that this is not HTTP; "" else."""
    if NO_HTTP.search(message):
        return "answers in another protocol"
    number = _number(container, port)
    server = next((name for name in at_port(number, unless_speaks="http") if name not in WEB), "")
    return f"speaks the protocol of {server}" if server and HUNG_UP.search(message) else ""


def fails_by_itself(case: Case, pod: PodState, killed_by: str) -> bool:
    """Whether the probe that has killed a container, or else its readiness probe, would fail with a healthy application, too."""
    which: Which = "startup" if killed_by == "startup" else "liveness" if killed_by else "readiness"
    probe = probe_of(case, pod, which)
    flaw = find_flaw(case, pod, probe) if probe is not None and probe.event is not None else None
    return flaw is not None and flaw.part in ("scheme", "protocol", "login")


OF_HEALTH = lazy_regex(r"\b(?:management|health\w*|admin|actuator|probes?|monitoring)\b", re.I)
"""What servers call the listener that answers probes, if it is another than that of their clients."""


def _port_of_health(case: Case, pod: PodState, port: object) -> int | None:
    """Return the port of the listener that answers probes, by the log; None if it is the probed one, or there is none."""
    probed = _number(pod.container_spec(), port)
    log = _both_logs(case, pod)
    for line in log:
        # "Listening on: http://0.0.0.0:8080. Management interface listening on http://0.0.0.0:9000."
        after = OF_HEALTH.search(line)
        found = LISTENS.search(line, after.start()) if after is not None and not OF_SERVER.search(line) else None
        if found is not None and str(probed) != found[1]:
            return int(found[1])
    return None


def _both_logs(case: Case, pod: PodState) -> list[str]:
    return [line for previous in (False, True) for line in case.evidence.log(pod.pod, pod.container, previous)]


def _number(container: Obj, port: object) -> object:
    """Return the number of a named port."""
    return next((p.get("containerPort") for p in container.get("ports") or () if p.get("name") == port), port)


def own_ports(log: Iterable[str]) -> set[int]:
    """Return the ports on which a server listens for its clients, by its log."""
    lines = (line for line in log if not (ASIDE.search(line) or OF_SERVER.search(line)))
    return {int(m[1]) for line in lines for m in LISTENS.finditer(line)}


def _wrong_port(case: Case, pod: PodState, probe: Probe, port: object) -> ProbeFlaw | None:
    container = pod.container_spec()
    port = _number(container, port)
    if isinstance(port, str) and not port.isdecimal():
        return ProbeFlaw("port", f"has the wrong port: {probe.config_error}") if probe.config_error else None
    if port is None:
        return None
    probed = int(str(port))
    log = _both_logs(case, pod)
    logged = {int(m[1]) for line in log for m in LISTENS.finditer(line)}
    own = own_ports(log)
    settings = [str(a) for a in command_words(container)]
    settings += [f"{e.get('name')}={e.get('value')}" for e in container.get("env") or () if e.get("value")]
    set_ = {int(m[1]) for text in settings if (m := PORT_SETTING.search(text))}
    declared = {int(p["containerPort"]) for p in container.get("ports") or () if p.get("containerPort")}
    field = next((f for f in ("httpGet", "tcpSocket", "grpc") if probe.spec.get(f)), "")
    if own and probed not in logged and not logged & declared:
        # It says so itself: what the specification declares is only a promise.
        return _listens_elsewhere(case, field, probed, own)
    known = logged or set_ | declared
    if not known or probed in logged | set_ | declared:
        return None
    source = "listens on" if logged or set_ else "defines only"
    text = f"has the wrong port: it asks {port}, and the container {source} {', '.join(map(str, sorted(known)))}"
    return ProbeFlaw("port", text, {field: {"port": next(iter(known))}} if len(known) == 1 and field else None)


def _listens_elsewhere(case: Case, field: str, probed: int, logged: set[int]) -> ProbeFlaw:
    """Return the setting to blame if it makes the process listen on another port than its Services expect; else the probe."""
    targets = {p.get("targetPort") or p.get("port") for s in case.services for p in s["spec"].get("ports") or ()}
    ports = ", ".join(map(str, sorted(logged)))
    text = f"asks port {probed}, and by its log the container listens on {ports}"
    setting = setting_of_port(case, logged)
    if len(logged) == 1 and setting is not None and not logged & targets:
        text += f", as {setting.where} says"
        return ProbeFlaw("port", text, advice=correct_setting(case, setting, ports, str(probed)))
    return ProbeFlaw("port", text, {field: {"port": int(ports)}} if len(logged) == 1 and field else None)


def setting_of_port(case: Case, ports: Collection[int]) -> Setting | None:
    """Return the setting because of which the process listens on one of these ports; None if the image has it."""
    settings = (s for s in case.settings if OF_LISTENING.search(s.key))
    return next((s for s in settings if (m := OWN_ADDRESS.match(s.value)) and int(m[1]) in ports), None)


def _too_slow(case: Case, pod: PodState, probe: Probe) -> ProbeFlaw | None:
    """Return the flaw if the log shows that the answer takes longer than the probe waits, or if it kills what was ready before."""
    limit = int(probe.spec.get("timeoutSeconds") or 1)
    path = str((probe.spec.get("httpGet") or {}).get("path") or "/")
    log = _both_logs(case, pod)
    longest = max((_seconds(line, path) for line in log if path in line), default=0.0)
    if longest > limit:
        text = f"waits {limit} s for an answer, and {path} takes up to {longest:g} s"
        return ProbeFlaw("timeout", text, {"timeoutSeconds": max(5, ceil(3 * longest))})
    has_answered = pod.exit is not None and (pod.exit.duration or 0) > 2 * probe.time_to_failure
    if probe.which == "liveness" and (pod.stage == "ready" or (has_answered and limit == 1)):
        return ProbeFlaw("timeout", f"waits only {limit} s for an answer", {"timeoutSeconds": max(5, 5 * limit)})
    return None


DURATION = lazy_regex(r"\b(\d+(?:\.\d+)?) ?(ms|s)\b")
DURATION_FIELD = lazy_regex(
    r'(?:duration|latency|elapsed|took|time)_?(ms|millis|s|sec|seconds)"?[=:] ?(\d+(?:\.\d+)?)', re.I
)


def _seconds(line: str, path: str) -> float:
    """Return how long the answer to a request for a path took according to a line of a log; 0 if it does not say."""
    if field := DURATION_FIELD.search(line):
        return float(field[2]) / (1000 if field[1].lower().startswith("m") else 1)
    found = DURATION.search(line.partition(path)[2])
    return float(found[1]) / (1000 if found[2] == "ms" else 1) if found else 0.0


def repair_summary(which: Which, flaw: ProbeFlaw) -> str:
    return flaw.advice.title if flaw.advice is not None else f"Correct the {flaw.part} of the {which} probe"


def repair_command(case: Case, pod: PodState, which: Which, flaw: ProbeFlaw | None) -> tuple[Step, ...]:
    """Return the commands that repair the probe in the template, or what it probes; none if that needs judgement."""
    if flaw is not None and flaw.advice is not None:
        return flaw.advice.steps
    if flaw is None or flaw.changes is None or case.kind not in ROLLED_OUT:
        return ()
    field = "initContainers" if pod.init else "containers"
    body = {"spec": {"template": {"spec": {field: [{"name": pod.container, f"{which}Probe": flaw.changes}]}}}}
    return (Patch(case.ref, body, "strategic"),)


# What the command of a probe has printed: a message of the software itself, not of the kubelet.


def meaning_of_output(case: Case, probe: Probe) -> Meaning | None:
    """Return what the output of a probe that runs a command means; None if that is not known, or it only took too long."""
    output = probe.message.partition("probe failed:")[2] if "exec" in probe.spec else ""
    return case.meaning_of(output) if output and not TOO_SLOW.search(output) else None


def refused_login(case: Case, probe: Probe) -> Meaning | None:
    meaning = meaning_of_output(case, probe)
    return meaning if meaning is not None and meaning.kind == "login-denied" else None


# Readiness probes that ask for the health of a whole group: one member that is down takes all out of their Services.

SHORT = 300
"""A longer script decides by itself when it asks the group, such as only at the first start."""


def group_probe(case: Case, pods: list[PodState]) -> tuple[str, str] | None:
    """Return the probe and a better one if no member is ready any more, and it asks for the health of all; else None."""
    if case.ready or len(pods) < 2 or not any(p.was_ready for p in pods):
        return None
    probe = pods[0].container_spec().get("readinessProbe") or {}
    words = (probe.get("exec") or {}).get("command") or [(probe.get("httpGet") or {}).get("path") or ""]
    command = " ".join(" ".join(map(str, words)).split())
    known = (one for entry in catalogue().values() for one in entry.health.group_probes)
    return next(
        ((command, one.instead) for one in known if len(command) < SHORT and has_pattern(command, one.read)), None
    )
