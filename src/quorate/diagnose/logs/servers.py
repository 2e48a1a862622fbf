"""The server that a logged problem is about, and why it refuses its clients or is not ready."""

import re
from collections.abc import Iterator
from functools import lru_cache

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logs.messages import unfinished_work
from quorate.diagnose.logs.problems import LoggedProblem, logged, logged_problems
from quorate.diagnose.network.calls import Call, all_callers_of, pod_at, service_at
from quorate.diagnose.network.complaints import is_about
from quorate.diagnose.network.settings import ADDRESS_WORDS, pod_spec, secret_settings, words_of
from quorate.diagnose.pods.probes import find_flaw, probe_of
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import desired_pods, workload_of
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS, containers_in, name_of, uid_of
from quorate.kube.regexes import lazy_regex
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import Fix
from quorate.model.logs.messages import LogMessage, messages_of
from quorate.model.pod_state import PodState
from quorate.software.configuration import has_pattern, image_name, names_server
from quorate.software.entry import Waiting, catalogue
from quorate.software.log_phrases import built_in_files
from quorate.software.servers import by_name, has_data, images_where, is_named_after, runs_one_of, usual_ports

# The server that a logged problem is about: the one that the line names, or the one that says such things.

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
    # The address may be built in, or stand where nobody reads it, in a Secret: then only the log names the Service.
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
        for pod in client.pods[:MAX_PODS]
        for container in pod.containers
        for line in client.log_of(pod, container["name"])
    )


def server_behind(case: Case, call: Call | None) -> Obj | None:
    """Return the workload that serves a call."""
    return next(iter(case.servers_of(call.service)), None) if call is not None and call.service is not None else None


MAX_PODS = 2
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


# A server runs but is not ready, and refuses logins or handshakes. No Service sends it clients then: it refuses its probe or its
# peers.

LOGINS, HANDSHAKES = ("login-denied", "auth-method"), ("certificate", "tls-mismatch")
UNANSWERED = lazy_regex(r"connection refused|no route to host|timed out|timeout|deadline exceeded", re.I)
"""What a probe says that has not got as far as being refused."""
LAST = 3
"""So many other messages may follow a refusal that goes on."""

_LOGIN = (
    "See in its log who is refused: its readiness probe, or another member. Give that one the user and password that the data of the server has: "
    "most servers keep those of their first start",
    "a new volume would lose the data: do not delete the claim for this",
)
_HANDSHAKE = (
    "See in its log who is refused: its readiness probe, or another member. Both sides have to speak TLS or neither, with certificates that are "
    "valid for the names in use and come from an authority that the other trusts",
    "do not turn the verification off: then anybody can answer in the server's place",
)


def refusing_server(case: Case, kinds: tuple[str, ...]) -> Hypothesis | None:
    """Return the finding for a server whose log ends with a refusal of these kinds, if nothing else says why it is not ready."""
    late = [p for p in case.in_stage("unready") if case.is_late(p)]
    problem = next(filter(None, (_refusal(case, p) for p in late)), None) if not logged_problems(case) else None
    if problem is None or problem.kind not in kinds:
        return None
    message, is_login = problem.message, problem.kind in LOGINS
    title = "It refuses a login" if is_login else "Its TLS handshakes fail"
    sentence = f"{problem.state}: {message.meaning if message.phrase.meaning else title[0].lower() + title[1:]}: {message.text}"
    summary, risk = _LOGIN if is_login else _HANDSHAKE
    assessment = problem.assess()
    assessment.contradicts(0.15, "a client that calls the pod by its own address may be the one that is refused")
    advice = Fix(summary, (problem.log_command,), risk)
    return assessment.finding(sentence, advice, title=problem.title(title))


def _refusal(case: Case, pod: PodState) -> LoggedProblem | None:
    spec = pod.container_spec()
    messages = (m for m in messages_of(case.evidence, pod.pod, pod.container) if not m.phrase.routine)
    message = next((m for m in messages if m.kind in (*LOGINS, *HANDSHAKES)), None)
    if message is None or message.lines_after > LAST or not runs_one_of(spec, message.phrase.servers):
        return None
    if message.at is not None and pod.since is not None and message.at < pod.since:
        return None  # It still had clients then.
    asks = spec.get("readinessProbe") or {}
    command = " ".join(map(str, (asks.get("exec") or {}).get("command") or ()))
    if "tcpSocket" in asks or any(has_pattern(command, entry.health.without_login) for entry in catalogue().values()):
        return None  # Such probes fill the log of a healthy server with refusals.
    probe = probe_of(case, pod, "readiness")
    output = probe.event.message if probe is not None and probe.event is not None else ""
    if probe is not None and find_flaw(case, pod, probe) is not None:
        return None
    if UNANSWERED.search(output) or (output and case.meaning_of(output) is not None):
        return None
    if unfinished_work(case.log_of(pod)):
        return None
    return LoggedProblem(case, [pod], pod.container, message, decides=True)


# What servers wait for while they run and are not ready, where nothing else tells why: their readiness probes ask for it.

_HELPERS = lazy_regex(r"agent|injector|operator|webhook|csi|exporter|controller|connect|client|sync")
"""Pods that are named after a server, and belong to it, but are none."""


def waiting(pod: PodState) -> Waiting | None:
    """Return what the server in a pod probably waits for; None if it is not known to wait for anything."""
    image = image_name(pod.container_spec())
    for entry in (e for e in catalogue().values() if e.health.waiting and not _HELPERS.search(pod.name)):
        if any(names_server(image, name) for name in entry.images) or is_named_after(pod.name, entry.server.names):
            return entry.health.waiting
    return None


# A broker is full because the workload that takes messages out of it is scaled to 0.

CONSUMES = lazy_regex(r"consum|worker|queue|process|subscri|listen|dispatch|handler|relay")


def _brokers() -> tuple[str, ...]:
    return images_where(lambda entry: "messages" in entry.server.keeps)


def stopped_consumer(broker: Case) -> Obj | None:
    """Return the only workload beside a broker that takes messages by its name, and that is scaled to 0."""
    if not runs(broker.obj, _brokers()):
        return None
    found = [w for w in workloads(broker.evidence, broker.namespace) if not desired_pods(w) and _consumes(w)]
    return found[0] if len(found) == 1 else None


def full_broker(consumer: Case) -> Case | None:
    """Return the full broker whose messages this workload no longer takes."""
    if consumer.desired or not _consumes(consumer.obj):
        return None
    for workload in workloads(consumer.evidence, consumer.namespace):
        broker = consumer.other(workload)
        if (
            runs(workload, _brokers())
            and logged(broker, "full") is not None
            and stopped_consumer(broker) is consumer.obj
        ):
            return broker
    return None


def _consumes(workload: Obj) -> bool:
    return workload["kind"] in ("Deployment", "StatefulSet") and bool(CONSUMES.search(name_of(workload)))
