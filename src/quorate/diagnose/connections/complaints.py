"""What the logs of callers say about the servers that they call."""

import re
from collections.abc import Iterable
from dataclasses import dataclass

from quorate.diagnose.connections.calls import (
    Call,
    all_callers_of,
    callers_of,
    calls_of,
    service_at,
    service_of_host,
    workloads_that_call,
)
from quorate.diagnose.connections.settings import containers_at_work
from quorate.diagnose.workload import pods_of
from quorate.kube import Obj
from quorate.kube.pod import is_ready
from quorate.model.evidence import Evidence
from quorate.model.logs.messages import LogMessage, messages_of

UNREACHABLE = ("refused", "unresolved")
"""Kinds of messages of a caller that does not reach a server."""
ANY_SERVER = ("server", "host", "database", "broker", "backend", "upstream", "service")
"""Words that stand where the name of a host may: "could not connect to server"."""
LONGEST = 200
MAX_PODS = 3
"""Pods of one workload say the same."""


@dataclass(frozen=True, slots=True)
class Complaint:
    """A message in the log of a caller's pod."""

    pod: str
    container: str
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


def complaints_of(evidence: Evidence, workload: Obj) -> list[Complaint]:
    """Return what the logs of a workload's pods say is wrong."""
    return [
        Complaint(pod["metadata"]["name"], container["name"], message)
        for pod in pods_of(evidence, workload)[:MAX_PODS]
        for container in containers_at_work(pod)
        for message in messages_of(evidence, pod, container["name"])
        # Once is what healthy software says at its start.
        if not (message.phrase.routine and message.count == 1 and is_ready(pod))
    ]


def logs_were_read(evidence: Evidence, workload: Obj) -> bool:
    """Whether there is a log of a running container, which would say what it lacks."""
    return any(
        evidence.log(pod, container["name"])
        for pod in pods_of(evidence, workload)[:MAX_PODS]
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
