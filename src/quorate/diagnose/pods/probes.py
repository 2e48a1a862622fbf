"""Whether a probe that fails does not fit its container, or tells the truth about the application."""

import re
from collections.abc import Collection
from dataclasses import dataclass
from math import ceil
from typing import Literal

from quorate.diagnose.case import Case, time_to_failure
from quorate.diagnose.network.ports import SIDE_PORTS
from quorate.diagnose.network.settings import Setting
from quorate.kube import Obj
from quorate.kube.objects import field_at
from quorate.kube.regexes import lazy_regex
from quorate.model.events import Event
from quorate.model.logs.recovery_messages import NOT, SERVING
from quorate.model.pod_state import PodState
from quorate.model.unknown_fields import is_from_text
from quorate.software.configuration import has_pattern
from quorate.software.entry import catalogue
from quorate.software.servers import WEB, at_port

Which = Literal["readiness", "liveness", "startup"]

NOT_LISTENING = lazy_regex(r"(?i)connection refused|no route to host|connection reset|failed to connect service")
TOO_SLOW = lazy_regex(r"(?i)deadline exceeded|Client\.Timeout|timed out|within \S+ timeout|timeout: failed to connect")
LISTENS = lazy_regex(
    r"(?i)\b(?:listen\w*|serving|serves|started?|running|bound|ready|status|server|http)\b[^\n]*?(?:\bports?(?:\(s\))?[:=]? ?|:)(\d{2,5})\b(?![.:]\d)"
)
"""What servers log about the port on which they listen."""
OF_SERVER = lazy_regex(r"(?i)\bconnect\w* (?:to|with)\b|\bdial\b|refused|\bwaiting\b|\bupstream\b|\bretry|\bproxy")
"""Lines about another server, whose port is not the own one."""
_OF_LISTENING = lazy_regex(r"(?i)port|listen|addr|bind|server|urls?$")
_OWN_ADDRESS = lazy_regex(r"(?:\w+://)?(?:[+*]|0\.0\.0\.0|\[::1?\]|localhost|127\.0\.0\.1)?:?(\d{2,5})(?:[/;].*)?$")
_LOCAL_PORT = lazy_regex(r"(?:localhost|127\.0\.0\.1|\[::1\]|addr[= ]\S*?):(\d{2,5})\b")
_WANTS_TLS = lazy_regex(r'(?i)response "\\x15\\x03|HTTP (?:request|traffic) .{0,15}HTTPS|not an SSL/TLS record')
_NO_COMMAND = lazy_regex(r'exec: "[^"]+": .*|\S+: command not found|sh: (?:\w+: )?\S+: not found')
_PROTOCOLS = {
    r'malformed HTTP response "\\x00\\x00': "speaks HTTP/1 to port {}, which speaks only HTTP/2, as gRPC does",
    "malformed HTTP": "speaks HTTP to port {}, which answers in another protocol",
    "not implement the grpc health|code = Unimplemented|code = NotFound|SERVICE_UNKNOWN": "asks port {} for a health service of gRPC that the server does not implement",
}
_DURATION = lazy_regex(r'\b(?P<n>\d+(?:\.\d+)?) ?(?P<unit>ms|s)\b|_?(?P<key>ms|millis|seconds)"?[=:] ?(?P<m>[\d.]*\d)')


@dataclass(frozen=True, slots=True)
class Probe:
    """A probe of a container, and the last event about its failure."""

    which: Which
    spec: Obj
    container: Obj
    event: Event | None

    @property
    def message(self) -> str:
        return self.event.message.strip() if self.event is not None else ""

    @property
    def handler(self) -> str:
        return next((field for field in ("httpGet", "tcpSocket", "grpc") if self.spec.get(field)), "exec")

    @property
    def command(self) -> str:
        return " ".join(map(str, field_at(self.spec, "exec").get("command") or ()))

    @property
    def path(self) -> str:
        return str(field_at(self.spec, "httpGet").get("path") or "/")

    @property
    def port(self) -> int | str | None:
        """The number of the port that it asks; its name if the container has none of that name."""
        port = field_at(self.spec, self.handler).get("port") or next(iter(_LOCAL_PORT.findall(self.command)), None)
        named = (p.get("containerPort") for p in self.container.get("ports") or () if port and p.get("name") == port)
        return int(str(port)) if str(port).isdecimal() else next(named, port)

    @property
    def target(self) -> str:
        verbs = {"httpGet": f"GET port {self.port} {self.path}", "tcpSocket": f"connect to port {self.port}"}
        return {**verbs, "grpc": f"gRPC on port {self.port}"}.get(self.handler, f"run {self.command}")


@dataclass(frozen=True, slots=True)
class ProbeFlaw:
    """What is wrong with a probe: its "port", "path", "scheme", "protocol", "command", "login" or "timeout".

    text        continues "the probe ..."
    changes     fields of the probe that repair it; None if that needs judgement
    is_certain  no trouble of the application would look the same
    """

    part: str
    text: str
    changes: Obj | None = None
    is_certain: bool = True


def events_about(case: Case, pod: PodState, *reasons: str) -> list[Event]:
    """Return the events about the pod's container, and those that do not say which they concern."""
    events = case.events_of(pod.pod, *reasons)
    return [e for e in events if not e.field_path or e.field_path.endswith(f"{{{pod.container}}}")]


def probe_of(case: Case, pod: PodState, which: Which) -> Probe | None:
    spec = pod.container_spec().get(f"{which}Probe")
    if not spec:
        return None
    results = [e for e in events_about(case, pod, "Unhealthy") if f"{which.capitalize()} probe" in e.message[:60]]
    # A probe that meets a container which is just starting or ending says least.
    last = max(results, key=lambda e: (e.last > results[-1].last - 5 * time_to_failure(spec), e.count), default=None)
    return Probe(which, spec, pod.container_spec(), last)


def find_flaw(case: Case, pod: PodState, probe: Probe) -> ProbeFlaw | None:
    """Return why the probe would fail with a healthy application, too; None if it may tell the truth."""
    log = [line for previous in (True, False) for line in case.evidence.log(pod.pod, pod.container, previous)]
    if probe.handler == "exec" and (flaw := _of_command(case, probe)):
        return flaw
    flaw = _misunderstood(probe, log)
    if flaw is None and (not probe.message or NOT_LISTENING.search(probe.message) or isinstance(probe.port, str)):
        flaw = _wrong_port(case, pod, probe, log)
    if flaw is None and TOO_SLOW.search(probe.message):
        flaw = _too_impatient(case, pod, probe, log)
    return flaw or (None if _has_passed(case, pod, probe) else _turned_away(probe))


def fails_by_itself(case: Case, pod: PodState, killed_by: str) -> bool:
    """Whether the probe that has killed a container, or else its readiness probe, surely does not fit it."""
    probe = probe_of(case, pod, "startup" if killed_by == "startup" else "liveness" if killed_by else "readiness")
    flaw = find_flaw(case, pod, probe) if probe is not None and probe.event is not None else None
    return flaw is not None and flaw.is_certain


def _has_passed(case: Case, pod: PodState, probe: Probe) -> bool:
    """Whether the probe has succeeded in this pod, or does in one like it. A liveness probe leaves no such trace."""
    peers = (p for p in case.in_stage("ready") if probe.container in p.containers)
    return probe.which != "liveness" and (pod.was_ready or any(peers))


def _of_command(case: Case, probe: Probe) -> ProbeFlaw | None:
    if missing := _NO_COMMAND.search(probe.message):
        return ProbeFlaw("command", f"cannot run its command in the container: {missing[0]}")
    meaning = case.meaning_of(probe.message.partition("probe failed:")[2])
    if meaning is None or meaning.kind != "login-denied":
        return None
    return ProbeFlaw("login", f"fails: {meaning.text}: {meaning.line}", is_certain=False)


def _misunderstood(probe: Probe, log: list[str]) -> ProbeFlaw | None:
    """Return the flaw of a probe that speaks another protocol than its port."""
    message, port = probe.message, probe.port
    tcp = {probe.handler: None, "tcpSocket": {"port": port}}
    hung_up = probe.handler == "httpGet" and re.search(r": (?:unexpected )?EOF$|reset by peer|statuscode: 400", message)
    is_plain = hung_up and probe.spec["httpGet"].get("scheme") != "HTTPS"
    is_tls = re.search("443|https|tls", f"{port} {field_at(probe.spec, 'httpGet').get('port')}")
    if _WANTS_TLS.search(message) or (is_plain and (is_tls or any(map(_WANTS_TLS.search, log)))):
        return ProbeFlaw(
            "scheme", f"speaks plain HTTP to port {port}, which wants TLS", {"httpGet": {"scheme": "HTTPS"}}
        )
    if probe.handler == "exec":
        return None
    if re.search("HTTP response to HTTPS client|not look like a TLS", message):
        return ProbeFlaw(
            "scheme", f"speaks TLS to port {port}, which wants plain HTTP", {"httpGet": {"scheme": "HTTP"}}
        )
    text = next((text for pattern, text in _PROTOCOLS.items() if re.search(pattern, message)), "")
    if hung_up and any(name not in WEB for name in at_port(port, unless_speaks="http")):
        text = text or _PROTOCOLS["malformed HTTP"]
    changes: Obj = {"httpGet": None, "grpc": {"port": port}} if "HTTP/2" in text else tcp
    return ProbeFlaw("protocol", text.format(port), changes) if text else None


def _turned_away(probe: Probe) -> ProbeFlaw | None:
    """Return the flaw that a status shows which blames the request. One of 5xx is the application's own verdict."""
    status = next(iter(re.findall(r"statuscode: (40[01345])", probe.message)), "")
    if status in ("401", "403"):
        return ProbeFlaw("login", f"asks {probe.path}, which wants a login (status {status})")
    text = f"asks {probe.path}, and the server answers with status {status}"
    return ProbeFlaw("path", text, is_certain=status != "400") if status else None


def setting_of_port(case: Case, ports: Collection[object]) -> Setting | None:
    """Return the setting because of which the process listens on one of these ports; None if the image has it."""
    settings = (s for s in case.settings if _OF_LISTENING.search(s.key))
    return next((s for s in settings if (m := _OWN_ADDRESS.match(s.value)) and int(m[1]) in ports), None)


def _wrong_port(case: Case, pod: PodState, probe: Probe, log: list[str]) -> ProbeFlaw | None:
    """Compare a port at which nothing answers with those of the log, or else of the spec, which are only a promise."""
    port, ports = probe.port, probe.container.get("ports") or ()
    if isinstance(port, str):
        is_unknown = is_from_text(pod.pod) and not any(p.get("name") for p in ports)  # Descriptions omit the names.
        return None if is_unknown else ProbeFlaw("port", f"has the wrong port: the container has no port named {port}")
    if port is None or any(str(port) in LISTENS.findall(line) for line in log):
        return None
    declared = {int(p["containerPort"]) for p in ports if p.get("containerPort")}
    logged = {int(p) for w in log if not (SIDE_PORTS.search(w) or OF_SERVER.search(w)) for p in LISTENS.findall(w)}
    is_promised = port in declared or setting_of_port(case, [port]) or _has_passed(case, pod, probe)
    # A server may open its ports one after the other.
    if not (declared or logged) or (is_promised and (not logged or logged & declared)):
        return None
    known = sorted(logged & declared or logged or declared)
    listed = ", ".join(map(str, known))
    changes = {probe.handler: {"port": known[0]}} if len(known) == 1 and probe.handler != "exec" else None
    if not logged:
        text = f"has the wrong port: it asks {port}, and the container defines only {listed}"
        return ProbeFlaw("port", text, changes, is_certain=False)
    text = f"asks port {port}, and by its log the container listens on {listed}"
    # Where the spec and the probe agree, the application may be the one that is wrong.
    return ProbeFlaw("port", text, changes, is_certain=not is_promised and bool(logged & declared))


def _too_impatient(case: Case, pod: PodState, probe: Probe, log: list[str]) -> ProbeFlaw | None:
    """Return the flaw if the log shows answers that came too late, or a server without complaints gets only the default second."""
    limit = int(probe.spec.get("timeoutSeconds") or 1)
    longest = max((_seconds(line) for line in log if probe.handler == "httpGet" and probe.path in line), default=0.0)
    if longest > limit:
        text = f"waits {limit} s for an answer, and {probe.path} takes up to {longest:g} s"
        return ProbeFlaw("timeout", text, {"timeoutSeconds": max(5, ceil(3 * longest))}, is_certain=False)
    complains = any(line.level in ("error", "fatal") for line in case.log_of(pod)[-20:])
    # What hangs fails each probe until it is killed. What is only slow passes some of them.
    failures = probe.event.count if probe.event is not None else 0
    is_sporadic = probe.which == "liveness" and failures > (pod.restarts + 1) * int(
        probe.spec.get("failureThreshold") or 3
    )
    is_heavy = probe.handler == "exec" and says_it_serves(case, pod) and not _has_passed(case, pod, probe)
    if limit > 1 or complains or not (is_sporadic or is_heavy):
        return None
    return ProbeFlaw("timeout", "waits only 1 s for an answer", {"timeoutSeconds": 5}, is_certain=False)


def _seconds(line: str) -> float:
    found = _DURATION.search(line)
    return float(found["n"] or found["m"]) / (1000 if (found["unit"] or found["key"])[0] == "m" else 1) if found else 0


def says_it_serves(case: Case, pod: PodState) -> str:
    """Return the line in which the container says that it serves; "" if there is none."""
    return next((w.text for w in case.log_of(pod) if SERVING.search(w.text) and not NOT.search(w.text)), "")


def better_than_group_probe(case: Case, pods: list[PodState]) -> str:
    """Return a better readiness probe if no member is ready any more, and theirs asks for the health of all; else ""."""
    probe = probe_of(case, pods[0], "readiness")
    # A long script decides by itself when it asks the group, such as only at the first start.
    if probe is None or case.ready or len(pods) < 2 or not any(p.was_ready for p in pods) or len(probe.command) > 300:
        return ""
    known = (one for entry in catalogue().values() for one in entry.health.group_probes)
    return next((one.instead for one in known if has_pattern(probe.command or probe.path, one.read)), "")
