"""What the logs of callers say about their servers, and which call a message is about."""

import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass

from quorate.diagnose.logs.patterns import patterns_of
from quorate.diagnose.network.calls import (
    IP_ADDRESS,
    LOCAL,
    MAX_PODS,
    STILL,
    Call,
    all_callers_of,
    callers_of,
    calls_of,
    pod_at,
    pods_behind,
    service_of_host,
    specs_behind,
    workloads_that_call,
)
from quorate.diagnose.network.ports import ports_of
from quorate.diagnose.network.settings import containers_at_work
from quorate.diagnose.workload import pods_of
from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.objects import containers_in, name_of, namespace_of
from quorate.kube.pod import is_ready
from quorate.kube.regexes import lazy_regex
from quorate.model.evidence import Evidence, remembered
from quorate.model.logs.messages import LogMessage, log_of, messages_of
from quorate.software.log_phrases import GENERAL, Phrase
from quorate.software.servers import by_name, runs_one_of, usual_ports

UNREACHABLE = ("refused", "unresolved")
"""Kinds of messages of a caller that does not reach a server."""
ANY_SERVER = ("server", "host", "database", "broker", "backend", "upstream", "service")
"""Words that stand where the name of a host may: "could not connect to server"."""
LONGEST = 200
STACK = 40
"""Lines around a message in which the frames of its stack trace are looked for."""
HINT = Phrase("refused", "", GENERAL)
_PACKAGE = lazy_regex(r"[a-z]{4,}(?=\d*[./:_-])")


@dataclass(frozen=True, slots=True)
class Complaint:
    """A message in the log of a caller's pod."""

    pod: str
    message: LogMessage

    @property
    def where(self) -> str:
        return f"log of {self.pod}"

    @property
    def text(self) -> str:
        text, host = self.message.text, self.message.named("host")
        # Where errors are passed on, the server stands at the end of a long line.
        start = max(0, text.rfind(host) - LONGEST // 2) if host and len(text) > LONGEST else 0
        return f'{self.pod} says: "{"..." if start else ""}{text[start : start + LONGEST]}"'

    @property
    def since(self) -> Instant | None:
        return self.message.since


def _logs(evidence: Evidence, workload: Obj) -> list[tuple[Obj, str]]:
    """Return the pods and containers whose logs speak for a workload, those that are not ready first."""
    pods = sorted(pods_of(evidence, workload), key=is_ready)[:MAX_PODS]
    return [(pod, container["name"]) for pod in pods for container in containers_at_work(pod)]


@remembered
def complaints_of(evidence: Evidence, workload: Obj) -> list[Complaint]:
    """Return what the logs of a workload's pods say is wrong."""
    return [
        Complaint(name_of(pod), message)
        for pod, container in _logs(evidence, workload)
        for message in messages_of(evidence, pod, container)
        # Once is what healthy software says at its start.
        if not (message.phrase.routine and message.count == 1 and is_ready(pod))
    ]


def logs_were_read(evidence: Evidence, workload: Obj) -> bool:
    """Whether there is a log of a container, which would say what it lacks."""
    return any(evidence.timed_log(*log, previous) for log in _logs(evidence, workload) for previous in (False, True))


def host_of(message: LogMessage) -> str:
    """Return the host that a message names; "" if it names none."""
    host = message.named("host").lower().rstrip(".")
    return "" if host in ANY_SERVER and not message.named("port") else host


def calls_meant(evidence: Evidence, workload: Obj, message: LogMessage) -> list[Call]:
    """Return the calls that a message is about: by its address, else by a name in it, else by the protocol of its driver."""
    calls, host, port = calls_of(evidence, workload), host_of(message), message.named("port")
    if host and (found := [c for c in calls if _is_at(evidence, workload, c, host)]):
        return [c for c in found if str(c.port) == port] or [
            c for c in found if not (c.port and port) or IP_ADDRESS.fullmatch(host)
        ]
    if host and host not in by_name():  # "Cannot connect to redis" names the software
        # An address that nothing has any more, or of a Service whose address was not read.
        is_unknown = IP_ADDRESS.fullmatch(host) and not (LOCAL.match(host) or pod_at(evidence, host))
        if not is_unknown or service_of_host(evidence, host, "") is not None:
            return []
    if port:
        return [c for c in calls if str(c.port) == port]
    words = set(re.findall(r"[\w-]+", message.text)).difference(ANY_SERVER, by_name())
    if found := [c for c in calls if c.name in words]:
        return found
    software = (host,) if host in by_name() else protocol_of(evidence, workload, message)
    return [c for c in calls if speaks(evidence, c, software)]


def _is_at(evidence: Evidence, workload: Obj, call: Call, host: str) -> bool:
    if call.service is None:
        return bool(LOCAL.match(host)) if call.is_local else host.split(".")[0] == call.host.split(".")[0]
    if (pod := pod_at(evidence, host)) is not None:
        return any(p is pod for p in pods_behind(evidence, call.service))
    return service_of_host(evidence, host, namespace_of(workload)) is call.service


def protocol_of(evidence: Evidence, workload: Obj, message: LogMessage) -> tuple[str, ...]:
    """Return the servers whose driver has logged a message: by its phrase, or by the packages in its stack trace."""
    if message.phrase.servers:
        return message.phrase.servers
    for pod, container in _logs(evidence, workload):
        lines = log_of(evidence, pod, container)
        if (at := max((i for i, w in enumerate(lines) if w.text == message.text), default=None)) is not None:
            near = (w.text for w in lines[max(0, at - STACK) : at + STACK] if w.is_frame or "Exception" in w.text)
            packages = {name.removeprefix("py") for text in near for name in _PACKAGE.findall(text.lower())}
            return tuple(n for p in sorted(packages & by_name().keys()) for n in (p, *by_name()[p].server.names))
    return ()


def speaks(evidence: Evidence, call: Call, software: Iterable[str]) -> bool:
    """Whether a call is for one of these servers: by its scheme, its usual port, or what runs behind its Service."""
    if not (names := [*software]):
        return False
    if call.address.scheme in names or call.port in [usual_ports().get(name, -1) for name in names]:
        return True
    specs = specs_behind(evidence, call.service) if call.service is not None else []
    return any(runs_one_of(c, names) for spec in specs for c in containers_in(spec))


def complaint_about(evidence: Evidence, workload: Obj, call: Call, *kinds: str) -> Complaint | None:
    """Return a message of these kinds, by default that the server is not reached, about this call; None if there is none."""
    for complaint in complaints_of(evidence, workload):
        if complaint.message.kind in (kinds or UNREACHABLE):
            meant = calls_meant(evidence, workload, complaint.message)
            # One that fits several servers is about none for sure.
            if len({c.name for c in meant}) == 1 and any((c.name, c.where) == (call.name, call.where) for c in meant):
                return complaint
    return None


def vague_complaint(evidence: Evidence, workload: Obj, call: Call, *kinds: str) -> Complaint | None:
    """Return a message of these kinds that names no address, and that nothing speaks against being about this call."""
    for complaint in complaints_of(evidence, workload):
        message = complaint.message
        if message.kind in kinds and not host_of(message) and not message.named("port"):
            meant = [c.name for c in calls_meant(evidence, workload, message)]
            may_speak = not protocol_of(evidence, workload, message) or (call.service is None and not call.port)
            if call.name in meant or (not meant and may_speak):
                return complaint
    return None


def passed_on(evidence: Evidence, workload: Obj, services: Iterable[Obj], call: Call) -> Complaint | None:
    """Return what a caller of the workload's Services says about a server that the workload calls."""
    for caller in (w for service in services for w, _ in callers_of(evidence, service) if w is not workload):
        for complaint in (c for c in complaints_of(evidence, caller) if c.message.kind in UNREACHABLE):
            host = host_of(complaint.message)
            is_own = complaint.message.kind == "refused" and caller in workloads_that_call(
                evidence, call.namespace, call.name
            )
            if host and not is_own and _is_at(evidence, workload, call, host):
                return complaint
    return None


def complaining_callers(evidence: Evidence, service: Obj) -> list[tuple[Obj, Complaint]]:
    """Return the workloads that do not reach a Service on a port that it has, with what they say."""
    ports = [None, *(p.number for p in ports_of(service))]
    found = ((w, complaint_about(evidence, w, c)) for w, c in all_callers_of(evidence, service) if c.port in ports)
    return [(workload, complaint) for workload, complaint in found if complaint is not None]


def hint_about(evidence: Evidence, workload: Obj, call: Call) -> Complaint | None:
    """Return a lasting error in unknown words that mentions the server of a call: "failed to get cart" for cartservice.

    It finds no server. It only shows that a call matters of which something else is known to be wrong.
    """
    stems = (re.sub(r"(?<=\w)(?:service|svc|server)$", "", w) for w in re.split(r"[^a-z]+", call.name))
    words = [
        w[: max(4, len(w) - 2)] for w in stems if len(w) > 3 and w not in (*ANY_SERVER, *name_of(workload).split("-"))
    ]
    others = {c.name for c in calls_of(evidence, workload) if c.service is not None} - {call.name}

    def mentions(text: str) -> bool:
        return any(w in text.lower() for w in words) and others.isdisjoint(re.findall(r"[\w-]+", text))

    return repeated_error(evidence, workload, mentions) if words else None


def repeated_error(evidence: Evidence, workload: Obj, is_meant: Callable[[str], object]) -> Complaint | None:
    """Return such an error that names no address in known words, and that a workload's log repeats to its end."""
    for pod, container in _logs(evidence, workload):
        known = {m.text for m in messages_of(evidence, pod, container) if m.named("host")}
        found = [
            p for p in patterns_of(evidence, pod, container) if p.is_error and p.text not in known and is_meant(p.text)
        ]
        count = sum(p.count for p in found)
        if found and found[-1].after <= STILL and (count > 1 or not is_ready(pod)):
            return Complaint(
                name_of(pod), LogMessage("refused", found[-1].text, HINT, count=count, at=found[-1].last_at)
            )
    return None
