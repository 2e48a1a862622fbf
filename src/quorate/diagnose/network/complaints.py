"""What the logs of callers say about the servers that they call."""

import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass

from quorate.diagnose.network.calls import (
    MAX_PODS,
    STILL,
    Call,
    all_callers_of,
    callers_of,
    calls_of,
    configured_calls,
    service_at,
    service_of_host,
    specs_behind,
    workloads_that_call,
)
from quorate.diagnose.network.settings import containers_at_work
from quorate.diagnose.workload import pods_of
from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.objects import containers_in, name_of
from quorate.kube.pod import is_ready
from quorate.kube.regexes import lazy_regex
from quorate.model.evidence import Evidence, remembered
from quorate.model.logs.lines import LogLine
from quorate.model.logs.messages import LogMessage, log_of, messages_of
from quorate.software.log_phrases import GENERAL, Phrase
from quorate.software.servers import by_name, runs_one_of, usual_ports

UNREACHABLE = ("refused", "unresolved")
"""Kinds of messages of a caller that does not reach a server."""
ANY_SERVER = ("server", "host", "database", "broker", "backend", "upstream", "service")
"""Words that stand where the name of a host may: "could not connect to server"."""
LONGEST = 200
MAX_COMPLAINING = 3
"""Pods of one workload say the same."""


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


def complaints_of(evidence: Evidence, workload: Obj) -> list[Complaint]:
    """Return what the logs of a workload's pods say is wrong."""
    return [
        Complaint(name_of(pod), message)
        for pod in pods_of(evidence, workload)[:MAX_COMPLAINING]
        for container in containers_at_work(pod)
        for message in messages_of(evidence, pod, container["name"])
        # Once is what healthy software says at its start.
        if not (message.phrase.routine and message.count == 1 and is_ready(pod))
    ]


def logs_were_read(evidence: Evidence, workload: Obj) -> bool:
    """Whether there is a log of a running container, which would say what it lacks."""
    return any(
        evidence.log(pod, container["name"])
        for pod in pods_of(evidence, workload)[:MAX_COMPLAINING]
        for container in containers_at_work(pod)
    )


def complaint_about(evidence: Evidence, workload: Obj, call: Call, *kinds: str) -> Complaint | None:
    """Return a message of these kinds, by default that the server is not reached, about this call; None if there is none."""
    found = [c for c in complaints_of(evidence, workload) if c.message.kind in (kinds or UNREACHABLE)]
    calls = calls_of(evidence, workload)
    servers, missing = (
        {(c.namespace, c.name) for c in found} for found in (calls, [c for c in calls if c.service is None])
    )
    for complaint in found:
        if (service := service_at(evidence, complaint.message.named("host"))) is not None:
            if service is call.service:
                return complaint
            continue
        # Only a name that does not exist is not resolved.
        meant = missing if complaint.message.kind == "unresolved" else servers
        if is_about(complaint.message, call, only=meant == {(call.namespace, call.name)}):
            return complaint
    return None


def passed_on(evidence: Evidence, workload: Obj, services: Iterable[Obj], call: Call) -> Complaint | None:
    """Return what a caller of the workload's Services says about a server that only the workload calls: the error was passed on."""
    host = call.host.split(".")[0]
    for caller in (w for service in services for w, _ in callers_of(evidence, service)):
        if caller is workload or caller in workloads_that_call(evidence, call.namespace, call.name):
            continue
        for complaint in complaints_of(evidence, caller):
            named = complaint.message.named("host").lower()
            is_service = call.service is not None and service_at(evidence, named) is call.service
            if complaint.message.kind in UNREACHABLE and (named.split(".")[0] == host or is_service):
                return complaint
    return None


def is_about(message: LogMessage, call: Call, *, only: bool = False) -> bool:
    """Whether a message names the server of a call: by its host, or by its address, of which only the port can be compared.

    `only`: the workload calls no other server, so a message that names none means this one.
    """
    host, port = message.named("host").lower().rstrip("."), message.named("port")
    if host in ANY_SERVER and not port and host != call.host:
        host = ""
    if host and not re.fullmatch(r"[\d.:a-f\[\]]+", host):
        return host.split(".")[0] == call.host.split(".")[0] and port in ("", str(call.port or port))
    if port:
        return port == str(call.port)
    return only or bool(re.search(rf"(?<![\w-]){re.escape(call.name or call.host)}(?![\w-])", message.text))


def complaining_callers(evidence: Evidence, service: Obj) -> list[tuple[Obj, Complaint]]:
    """Return the workloads that do not reach a Service on a port that it has, with what they say."""
    ports = [None, *(p.get("port") for p in service["spec"].get("ports") or ())]
    callers = [(workload, call) for workload, call in all_callers_of(evidence, service) if call.port in ports]
    found = ((workload, complaint_about(evidence, workload, call)) for workload, call in callers)
    return [(workload, complaint) for workload, complaint in found if complaint is not None]


def complaints_naming(evidence: Evidence, workloads: Iterable[Obj], service: Obj) -> list[tuple[Obj, Complaint]]:
    """Return the workloads whose logs alone say that they do not reach a Service: its address may be in a Secret or in the image."""
    meta = service["metadata"]
    name = re.compile(rf"(?<![\w/.-]){re.escape(meta['name'])}(?![\w-])")
    found = []
    for workload in workloads:
        for complaint in (c for c in complaints_of(evidence, workload) if c.message.kind in UNREACHABLE):
            host = complaint.message.named("host")
            if (
                service_of_host(evidence, host, meta.get("namespace", "")) is service
                if host
                else name.search(complaint.message.text)
            ):
                found.append((workload, complaint))
                break
    return found


# Errors in a caller's log that no phrase explains, but that are about a server: they have a word of its name, or that of its
# software.

ERROR = lazy_regex(
    r"\b(?:\w*error|\w*exception|fail(?:ed|ure|s)?|lost|cannot|can't|could not|couldn't|unable|wasn't able|timed? ?out|unavailable|"
    r"unreachable|refused|no (?:answer|response|reply))\b|(?:\" |status[=: ]+|-> |/\S* )50[234]\b",
    re.I,
)
GENERIC = frozenset(
    [
        "service",
        "server",
        "master",
        "primary",
        "main",
        "headless",
        "cluster",
        "store",
        "storage",
        "proxy",
        "internal",
        "external",
        "public",
        "api",
        "app",
        "web",
        "http",
    ]
)
"""Words of names that stand in any log."""
SHORTEST = 4
ENDING = 2
"""So many letters may be others in the log: currency, currencies."""
HINT = Phrase("refused", "", GENERAL)


def hint_about(evidence: Evidence, workload: Obj, call: Call) -> Complaint | None:
    """Return an error that a workload's log repeats to its end and that is probably about this call; None if there is none."""
    logs = _errors(evidence, workload)
    words = _words(evidence, workload, call) if logs else set()
    # A name of several words is no word of a sentence.
    full = [rf"(?<![\w-]){re.escape(call.name)}(?![\w-])"] if "-" in call.name else []
    if not logs or not (words or full):
        return None
    mentions = re.compile("|".join([*map(re.escape, sorted(words)), *full]), re.I)
    others = {c.name for c in configured_calls(evidence, workload) if c.service is not None} - {call.name}
    names_other = re.compile(rf"(?<![\w-])(?:{'|'.join(map(re.escape, sorted(others))) or '(?!)'})(?![\w-])", re.I)
    return repeated_error(evidence, workload, lambda text: mentions.search(text) and not names_other.search(text))


def repeated_error(evidence: Evidence, workload: Obj, is_meant: Callable[[str], object]) -> Complaint | None:
    """Return such an error that no phrase explains, and that a workload's log repeats to its end."""
    for pod, length, errors in _errors(evidence, workload):
        found = [(i, w) for i, w in errors if is_meant(w.text)]
        if found and length - found[-1][0] <= STILL and (len(found) > 1 or not is_ready(pod)):
            last = found[-1][1]
            message = LogMessage("refused", last.text, HINT, count=len(found), at=last.at)
            return Complaint(name_of(pod), message)
    return None


@remembered
def _errors(evidence: Evidence, workload: Obj) -> list[tuple[Obj, int, list[tuple[int, LogLine]]]]:
    """Return the logs of a workload with errors that no phrase explains: pod, number of lines, and each error with its place."""
    logs = []
    for pod in pods_of(evidence, workload)[:MAX_PODS]:
        for container in containers_at_work(pod):
            lines = [w for w in log_of(evidence, pod, container["name"]) if not w.is_frame]
            known = {m.text for m in messages_of(evidence, pod, container["name"]) if m.named("host")}
            errors = [
                (i, w)
                for i, w in enumerate(lines)
                if (w.level in ("error", "fatal") or (not w.level and ERROR.search(w.text))) and w.text not in known
            ]
            if errors:
                logs.append((pod, len(lines), errors))
    return logs


def _words(evidence: Evidence, workload: Obj, call: Call) -> set[str]:
    """Return what a log may call the server: the words of its name that are not the caller's own, and its software."""
    own = name_of(workload).lower()
    stems = (re.sub(r"(?<=\w)(?:service|svc|server)$", "", w) for w in re.split(r"[^a-z]+", call.name.lower()))
    words = {w for w in stems if len(w) >= SHORTEST and w not in GENERIC and w not in own}
    specs = specs_behind(evidence, call.service) if call.service is not None else []
    containers = [c for spec in specs for c in containers_in(spec)]
    words |= {
        n
        for n in usual_ports()
        if n not in GENERIC and len(n) >= SHORTEST and any(runs_one_of(c, (n,)) for c in containers)
    }
    words |= {name for word in words & by_name().keys() for name in by_name()[word].server.names}
    return {w[: max(SHORTEST, len(w) - ENDING)] if len(w) > SHORTEST + ENDING else w for w in words}
