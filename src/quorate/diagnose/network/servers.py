"""The server that a logged problem is about."""

import re
from collections.abc import Iterator
from functools import lru_cache

from quorate.diagnose.case import Case
from quorate.diagnose.logs.problems import LoggedProblem, logged, logged_problems
from quorate.diagnose.network.calls import Call, all_callers_of, pod_at, service_at
from quorate.diagnose.network.complaints import is_about
from quorate.diagnose.network.settings import ADDRESS_WORDS, pod_spec, secret_settings, words_of
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import workload_of
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS, containers_in, name_of, uid_of
from quorate.kube.regexes import lazy_regex
from quorate.model.evidence import Evidence, remembered
from quorate.model.logs.messages import LogMessage
from quorate.software.log_phrases import built_in_files
from quorate.software.servers import by_name, has_data, runs_one_of, usual_ports

SERVER_RESOURCES = (WORKLOADS["StatefulSet"], WORKLOADS["Deployment"])


def called_server(case: Case, message: LogMessage) -> Call | None:
    """Return the call to the server of a message; None if several may be meant, or none."""
    calls = case.service_calls
    if (service := service_at(case.evidence, message.named("host"))) is not None:
        return next((c for c in calls if c.service is service), None)
    if named := [c for c in calls if (message.named("host") or c.name in message.text) and is_about(message, c)]:
        return named[0]
    # Without an address in the line, the software tells.
    running = [c for c in calls if any(runs(s, message.phrase.servers) for s in case.servers_of(c.service or {}))]
    running = running or [c for c in calls if c.port in {usual_ports().get(name, 0) for name in message.phrase.servers}]
    services = {c.name for c in running or calls}
    # Where all share one configuration, orders has orders-mongodb.
    own = [c for c in running if _is_own(case.name, c.name, message.phrase.servers)]
    return (running or calls)[0] if len(services) == 1 else own[0] if len({c.name for c in own}) == 1 else None


def _is_own(client: str, server: str, software: tuple[str, ...]) -> bool:
    """Whether a server is named as its client, but for the words that say what each of them is."""
    kinds = {*software, *by_name(), "service", "svc", "server", "api", "app", "db", "database"}
    subject, other = ({*name.lower().split("-")} - kinds for name in (client, server))
    return bool(subject) and subject == other


def runs(workload: Obj, servers: tuple[str, ...]) -> bool:
    """Whether a workload runs one of these servers, by their images and ports."""
    return any(runs_one_of(c, servers) for c in containers_in(pod_spec(workload)))


def server_of(case: Case, message: LogMessage) -> Obj | None:
    """Return the workload that a message is about."""
    host = message.named("host")
    if host and (servers := _software_named(host)) and case.service_of_host(host) is None:
        # "Cannot connect to redis" names the software, where no Service has this name.
        running = {uid_of(s): s for s in case.called_servers() if s is not case.obj and runs(s, servers)}
        if len(running) == 1:
            return next(iter(running.values()))
    if (pod := pod_at(case.evidence, host)) is not None:
        return workload_of(case.evidence, pod)
    # The address may be built in, or be in a Secret, which is not read: then only the log names the Service.
    service = case.service_of_host(host)
    if service is not None:
        return next(iter(case.servers_of(service)), None)
    if (call := called_server(case, message)) is not None or host:
        return server_behind(case, call)
    return _only_server(case, message)


@lru_cache(maxsize=1000)
def _software_named(word: str) -> tuple[str, ...]:
    """Return the names of the images of the software that is called so; empty if it is none that is known."""
    return next((f.servers for f in built_in_files() if word.lower() in (*f.servers, f.software.lower())), ())


def _only_server(case: Case, message: LogMessage) -> Obj | None:
    """Return the only workload of its namespace that runs the software of a message: where a client gets its address is not always seen."""
    servers = message.phrase.servers
    if not servers or runs(case.obj, servers):
        return None
    found = [w for r in SERVER_RESOURCES for w in case.listed(r) if runs(w, servers)]
    named = [w for w in found if _is_in_log(case, w)] if len(found) > 1 else found
    return named[0] if len(named) == 1 else None


def _is_in_log(client: Case, server: Obj) -> bool:
    """Whether a client's log has the address of a server: many say whom they will call before they say what went wrong."""
    names = {name_of(s) for s in client.other(server).services}
    address = re.compile(rf"(?<![\w.-])(?:{'|'.join(map(re.escape, names))})(?:\.[\w.-]+)?:\d") if names else None
    return address is not None and any(
        address.search(line.text)
        for pod in client.pods[:MAX_SERVER_PODS]
        for container in pod.containers
        for line in client.log_of(pod, container["name"])
    )


def server_behind(case: Case, call: Call | None) -> Obj | None:
    """Return the workload that serves a call."""
    return next(iter(case.servers_of(call.service)), None) if call is not None and call.service is not None else None


MAX_SERVER_PODS = 2
"""Logs of more pods of a client name the same servers."""
PROXIES = lazy_regex(r"ingress|gateway|traefik|haproxy|envoy|contour", re.I)
"""Names of workloads that call what an Ingress or a route names."""


def troubled_clients(case: Case, *kinds: str) -> Iterator[tuple[Case, LoggedProblem]]:
    """Yield the workloads whose logs say such a thing about the server of this case."""
    clients = [w for s in case.services for w, _ in all_callers_of(case.evidence, s)]
    if case.services:
        clients += [
            w for w in _unlisted(case.evidence) if w["metadata"].get("namespace") == case.namespace or _is_proxy(w)
        ]
    if case.services and any(map(has_data, containers_in(pod_spec(case.obj)))):
        # What its clients say is in the words of its software, whether or not they name it.
        clients += _complaining(case.evidence, case.namespace)
    for workload in {uid_of(w): w for w in clients if w is not case.obj}.values():
        client = case.other(workload)
        problem = logged(client, *kinds)
        if problem is not None and server_of(client, problem.message) is case.obj:
            yield client, problem


def troubled_callers(case: Case, kind: str) -> Iterator[tuple[Case, LoggedProblem]]:
    """Yield the workloads that call this one by their settings and whose logs say such a thing, about whatever."""
    callers = {uid_of(w): w for s in case.services for w, _ in case.callers_of(s)}
    for workload in callers.values():
        caller = case.other(workload)
        problem = logged(caller, kind) if workload is not case.obj else None
        if problem is not None:
            yield caller, problem


@remembered
def _complaining(evidence: Evidence, namespace: str) -> list[Obj]:
    """Return the workloads of a namespace whose logs say something in the words of a certain server."""
    found = workloads(evidence, namespace)
    return [w for w in found if any(p.phrase.servers for p in logged_problems(Case(evidence, w)))]


def _is_proxy(workload: Obj) -> bool:
    return PROXIES.search(name_of(workload)) is not None


@remembered
def _unlisted(evidence: Evidence) -> list[Obj]:
    """Return the workloads that call servers which their settings do not name: proxies, and those with an address in a Secret."""
    return [
        w
        for w in workloads(evidence)
        if _is_proxy(w) or any(ADDRESS_WORDS & {*words_of(s.key), *words_of(s.place)} for s in secret_settings(w))
    ]


def possible_servers(case: Case, message: LogMessage) -> list[Obj]:
    """Return the server that a message is about or, where no setting names one, those of the namespace that run its software."""
    server = server_of(case, message)
    if server is not None or not message.phrase.servers:
        return [server] if server is not None else []
    return [
        w for w in workloads(case.evidence, case.namespace) if w is not case.obj and runs(w, message.phrase.servers)
    ]


def passes_on(case: Case, message: LogMessage) -> Obj | None:
    """Return the workload that is called and says the same itself: its errors are passed on."""
    for server in case.called_servers():
        problems = logged_problems(case.other(server)) if server is not case.obj else []
        if any(p.kind == message.kind and p.phrase is message.phrase for p in problems):
            return server
    return None
