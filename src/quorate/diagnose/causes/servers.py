"""Causes at a server that the workload calls."""

import re
from collections.abc import Iterator, Mapping

from quorate.diagnose.advice.settings import correct_setting
from quorate.diagnose.advice.steps import expansion
from quorate.diagnose.case import Case
from quorate.diagnose.causes import CALLERS, cause
from quorate.diagnose.cluster.autoscaling import scaled_up
from quorate.diagnose.hypothesis import Assessment, Hypothesis, most_certain
from quorate.diagnose.logs.faults import Fault, complaints_about, fault_of, faults_of, repeated
from quorate.diagnose.logs.problems import logged, logged_problems
from quorate.diagnose.network.calls import Call, is_awaited, is_outside, pod_serving, servers_called, uses_host_network
from quorate.diagnose.network.complaints import complaint_about
from quorate.diagnose.network.servers import runs
from quorate.diagnose.pods.containers import volatile_place
from quorate.diagnose.rollouts import TemplateChange, latest_changes, newest, undo_patch
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube.claims import storage_class_name
from quorate.kube.clock import HOUR, MINUTE, Instant
from quorate.kube.names import repository
from quorate.kube.objects import annotations_of, containers_in, name_of, resources_of, uid_of
from quorate.kube.pod import is_ready
from quorate.kube.quantity import add, parse
from quorate.kube.regexes import lazy_regex
from quorate.model.events import created_at
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import Fix, ObjectRef, Patch, Step, scale, set_annotations, set_resources
from quorate.model.logs.messages import log_of, may_say
from quorate.software.log_phrases import KIND_ENTRIES

_UNSERVED = ("refused", "unresolved", "no-leader", "too-many-connections")
_LASTING = ("refused", "connection-gone", "no-leader", "read-only", "server-error", "pool-empty")
"""What clients say of a server in trouble, whatever that is."""


@cause("An upstream server is unavailable", "run", "mechanism", needs=CALLERS)
def server_unavailable(case: Case) -> Hypothesis | None:
    """A workload does not reach a server that it calls, because that one has a problem itself."""
    # Name the server. The diagnosis then looks there, and drops this finding if nothing is wrong with it.
    by_call = most_certain(*(_along(case, call) for call in case.service_calls), _on_node(case))
    fault = next((f for f in faults_of(case) if f.problem.kind in _LASTING and f.server is not None), None)
    if fault is None or fault.server is None or (by_call is not None and by_call.caused_by == fault.server.ref):
        return by_call
    sentence = f"{case.label} fails in what it asks of {fault.server.label}: {fault.problem.text[:300]}"
    by_log = fault.problem.assess().finding(sentence, objects=[case, fault.server], caused_by=fault.server.ref)
    return most_certain(by_call, by_log)


def _along(case: Case, call: Call) -> Hypothesis | None:
    assert call.service is not None
    complaint = complaint_about(case.evidence, case.obj, call, *_UNSERVED)
    service = ObjectRef("Service", call.namespace, call.name)
    server = next((ObjectRef.of(s) for s in case.servers_of(call.service) if s is not case.obj), service)
    is_needed = is_awaited(case.evidence, case.obj, call) and call.service["spec"].get("selector")
    is_down = (server != service or is_needed) and not case.ready_behind(call.service)
    waits, assessment = case.in_stage("unready", "crashing", "init"), Assessment()
    if complaint is not None:
        assessment.proves(complaint)
    elif not waits or (not is_down and logged_problems(case)):
        return None
    elif not is_down:
        server = service  # Where no log gives a reason, only a Service that leads nowhere is one.
    down = f", and no pod of Service {call.name} is ready" if is_down else ""
    assessment.suggests(f"{call.where} says {call.text}{down}", service.label)
    # The Service comes first: a wrong port there explains why ready pods are not reached. Else they may fail themselves.
    return assessment.finding(
        f"{case.label} does not reach {call.text}",
        objects=[case, (server if is_down else service).label],
        caused_by=server,
        suspect=None if is_down else service,
    )


def _on_node(case: Case) -> Hypothesis | None:
    """Name the server that fails on the network of the node: etcd for the API server, which the scheduler and others need."""
    for pod in [p for p in case.in_stage("crashing", "unready", "init") if uses_host_network(p.pod)][:1]:
        named = [p for p in logged_problems(case) if p.kind in _UNSERVED and p.named("port")]
        addresses = [(p.named("host"), int(p.named("port")), p.assess()) for p in named]
        addresses += [(host, port, Assessment()) for host, port in servers_called(case.evidence, pod.pod)]
        for host, port, assessment in addresses:
            server = pod_serving(case.evidence, pod.pod, host, port)
            if server is not None and not is_ready(server):
                ref = ObjectRef.of(server)
                assessment.suggests(f"{ref.name}, which listens on port {port} of the node, is not ready", ref.label)
                sentence = f"{pod.name} does not reach {ref.name} on port {port}"
                return assessment.finding(sentence, objects=[pod, server], caused_by=ref)
    return None


_AT_STATUS = {"429": "Ask it less often, or let its owner raise the limit", "402": "Look at the bill of the account"}


@cause("An external service is failing", "run", "mechanism", needs=("pods", "services"))
def outside_service_fails(case: Case) -> Hypothesis | None:
    """A service outside of the cluster fails or does not answer, and an application that needs it fails with it."""
    problems, kinds = logged_problems(case), ("server-error", "refused")
    outside = [p for p in problems if p.kind in kinds and is_outside(case.evidence, p.named("host"), case.namespace)]
    problem = min(outside, key=lambda p: (not p.decides, p.kind != "server-error"), default=None)
    if problem is None or problem.phrase.meaning or any(p.decides and p.kind not in kinds for p in problems):
        return None
    host, status, assessment = problem.named("host"), problem.named("status"), problem.assess()
    if not status and (others := sorted({p.named("host") for p in outside} - {host})):
        assessment.contradicts(f"{', '.join(others[:3])} cannot be reached either")
    what, summary = f"answers with status {status}", f"Look at the status page of {host}, or ask its owner"
    if not status:
        what = "does not answer"
        summary = f"Look whether {host} answers elsewhere. If so, look at the way out: proxy, firewall, NAT gateway"
    fix = Fix(f"{_AT_STATUS.get(status, summary)}. {case.name} itself needs no change", (problem.log_command,))
    return assessment.finding(f"{host}, outside of the cluster, {what}, and {case.label} needs it", fix)


_CHANGED = tuple(kind for kind, entry in KIND_ENTRIES.items() if entry.changes)


@cause(
    "A server change broke its clients",
    "run",
    "origin",
    needs=("pods", "services", "replicasets", "controllerrevisions"),
)
def server_changed(case: Case) -> Hypothesis | None:
    """A server was changed while others used it, and these, which were not changed, can no longer use it.

    A new image lacks the database that the old one made at its start, a password is asked for or is another one, a port has moved.
    """
    faults = [f for f in faults_of(case) if f.problem.kind in _CHANGED]
    if latest_changes(case):
        faults += complaints_about(case, *_CHANGED)
        faults += [
            Fault(case, p, case) for p in repeated(case, "login-denied", times=5) if runs(case.obj, p.phrase.servers)
        ]
    return next(filter(None, (_since_the_change(f, f.server) for f in faults if f.server is not None)), None)


def _since_the_change(fault: Fault, server: Case) -> Hypothesis | None:
    problem, since, first = fault.problem, _revised_at(server), fault.problem.message.first_at
    changes = [c for c in latest_changes(server) if _can_cause(c, problem.kind)]
    is_older = fault.client is server or (_revised_at(fault.client) or since) < since
    is_soon = first is None or since - MINUTE <= first <= since + 2 * HOUR or problem.log[0].text == problem.text
    if not changes or not is_older or not is_soon or server.unhealthy_pods:
        return None  # Of a server that fails itself, its own log says more.
    keep = fault.fill("If {server} is to stay as it is, adapt {client} to it, or make there what that needs")
    is_database = runs(server.obj, problem.phrase.servers)
    lost = next(filter(None, map(volatile_place, server.pods)), "") if is_database else ""
    risk = f"{server.name} keeps its data in {lost}: each new pod begins empty. Copy first what it has taken in since"
    undo = undo_patch(server, server.revisions[-2])
    fix = Fix(f"{keep}. Until then, take the change back", (undo,), risk if lost else f"{server.name} restarts")
    if is_database and not lost and any(c.what.startswith("image") for c in changes):
        risk = f"the newer version may have changed the data of {server.name} so that the older one cannot read it"
        fix = Fix(f"{keep}. Go back to the image before only with a backup from before the change", risk=risk)
    what = ", ".join(c.text for c in changes)
    assessment = Assessment(server, *server.pods, fault.client, *problem.pods)
    assessment.suggests(f"{problem.first.name} says: {problem.text[:300]}", problem.where, first)
    assessment.suggests(f"its last revision {what}", f"revisions of {server.label}", since)
    return assessment.finding(
        f"{server.label} {what} {server.age(since)} ago, and since then {fault.fill(fault.kind.summary)}: {problem.text[:300]}",
        fix,
        caused_by=None if server is fault.case else server.ref,
    )


def _revised_at(case: Case) -> Instant:
    revision = newest(case)
    return created_at(revision.obj if revision is not None else case.obj) or 0


def _can_cause(change: TemplateChange, kind: str) -> bool:
    # Probes do not change what a server offers, and a newer tag of its image has the same login and data.
    if "Probe" in change.what or not re.search(
        KIND_ENTRIES[kind].changes, f"{change.what} {change.new} {change.old}", re.I
    ):
        return False
    is_new_tag = change.what.split()[0] == "image" and repository(change.old) == repository(change.new)
    return kind == "other-release" or not is_new_tag


_SIZE = lazy_regex(r"(?i)(\d+)([kmgt]?)(i?b?)")
_DISK = lazy_regex(r"(?i)\b(?:disk|volume|watermark|no space)\b")


@cause("A server is full and rejects writes", "run", needs=CALLERS)
def server_full(case: Case) -> Hypothesis | None:
    """A server has no memory or disk left for further data and refuses writes, while its pods stay ready: a full cache, a queue with an alarm."""
    fault = fault_of(case, "full")
    if fault is None or fault.server is None:
        return None
    server = fault.server
    stopped = [c for s in server.services for w, _ in server.callers_of(s) if not (c := server.other(w)).desired]
    because = "".join(f"{c.label}, which may be what empties it, is scaled to 0" for c in stopped[:1])
    fix = fault.fix(*_enlarge(fault, server))
    return fault.finding("", fix, [server, *server.pods], because=because)


def _enlarge(fault: Fault, server: Case) -> list[Step]:
    """Return the steps that double its volumes, or its own limit and, if need be, that of its container."""
    if _DISK.search(fault.problem.text):
        return [step for c in server.claims for step in expansion(c, server.class_named(storage_class_name(c)))]
    limit, container = fault.setting, next(iter(containers_in(server.pod_spec)), {})
    # With a procedure of its own, such as an alarm to clear, a restart does not end it. Without a volume it loses the data.
    is_enough = not fault.problem.phrase.advice and (server.claims or server.kind != "StatefulSet")
    if limit is None or not is_enough or not (size := _SIZE.fullmatch(limit.value)):
        return []
    written = next(s for s in server.settings if s.where == limit.where and limit.value in s.value)
    steps = [*correct_setting(server, written, limit.value, f"{2 * int(size[1])}{size[2]}{size[3]}").steps]
    memory = resources_of(container, "limits").get("memory")
    # A server needs half as much again as its data.
    if memory and parse(memory) < 3 * int(size[1]) << 10 * " kmgt".index(size[2].lower() or " "):
        steps.insert(0, set_resources(server.obj, container["name"], limits={"memory": add(memory, memory)}))
    return steps


@cause("Requests are rate-limited by a server", "run", needs=CALLERS)
def rate_limited(case: Case) -> Hypothesis | None:
    """A server of the cluster refuses requests, because its own settings allow only so many."""
    fault = fault_of(case, "too-many-requests")
    if fault is None or fault.setting is None or fault.server is None:
        return None
    return fault.finding(fix=fault.fix(fault.server.show(fault.setting.holder.lower(), o="yaml")))


_LOAD = lazy_regex(r"(?i)users|clients|concurren|rate\b|rps|qps|threads|workers|connections|vus\b|requests|parallel")
"""Settings that say how much a client does at once."""
_STRAINED = ("too-many-files", "too-many-connections", "pool-empty", "too-many-requests", "out-of-memory")
_MORE = 4
"""A client that does so many times as much counts."""


@cause("A client floods its server with requests", "run", "origin", needs=("pods", "services", "events", "replicasets"))
def client_floods(case: Case) -> Hypothesis | None:
    """A client sends its server far more requests than before, since it was changed or scaled up, and the server no longer keeps up."""
    if case.kind not in ROLLED_OUT:
        return None
    suffers = case.unhealthy_pods or logged(case, *_STRAINED)
    for client in map(case.other, workloads(case.evidence, case.namespace)) if suffers else [case]:
        for since, what, undo in _rises(client):
            for server in (s for s in _behind(client) if case.obj is client.obj or case.obj is s.obj):
                if strain := _strain(server, since):
                    assessment = Assessment(client, server, *server.pods).suggests(what, client.label, since)
                    summary = (
                        f"Let {client.name} do less again. If it is to stay so, give {server.name} more replicas first"
                    )
                    return assessment.suggests(strain, server.label).finding(
                        f"{client.label} floods {server.label}: {what} {case.age(since)} ago, and since then {strain}",
                        Fix(summary, (undo,)),
                        caused_by=None if client.obj is case.obj else client.ref,
                    )
    return None


def _rises(client: Case) -> Iterator[tuple[Instant, str, Patch]]:
    """Yield since when a client does many times as much, why, and what takes that back."""
    for change in latest_changes(client):
        is_number = change.old.isdecimal() and change.new.isdecimal()
        if is_number and _LOAD.search(change.what) and 0 < _MORE * int(change.old) <= int(change.new):
            yield _revised_at(client), f"it {change.text}", undo_patch(client, client.revisions[-2])
    if (scaled := scaled_up(client)) and 0 < _MORE * scaled[0] <= scaled[1]:
        yield scaled[2], f"it was scaled up from {scaled[0]} to {scaled[1]} pods", scale(client.ref, scaled[0])


def _behind(client: Case) -> list[Case]:
    """Return its servers, and then theirs: the one that does not keep up may be further back."""
    found, seen = [client], {uid_of(client.obj)}
    for case in found:  # It grows.
        new = {uid_of(w): w for w in case.called_servers() if uid_of(w) not in seen}
        found += map(case.other, new.values())
        seen |= new.keys()
    return found[1:]


def _strain(server: Case, since: Instant) -> str:
    """Say how a server shows, since soon after then, that it does not keep up; "" if it does not."""
    signs: list[tuple[Instant | None, str]] = [
        (event.first, f"{pod.name} no longer answers its probes in time")
        for pod in server.unhealthy_pods
        for event in server.events_of(pod.pod, "Unhealthy")
        if re.search("deadline exceeded|timeout", event.message)
    ]
    if (problem := logged(server, *_STRAINED)) is not None:
        signs.append((problem.message.first_at, f"{problem.first.name} says: {problem.text[:200]}"))
    return next((text for at, text in signs if at and since - MINUTE <= at <= since + 2 * HOUR), "")


_LIMITS = {
    "client intended to send too large body": "proxy-body-size",
    "upstream sent too big header": "proxy-buffer-size",
}
"""What an ingress controller logs, and the annotation with the limit."""
_HOST = lazy_regex(r'\b(?:host: "|server: )([\w.-]+)')


@cause("Requests are larger than the Ingress allows", "requests", needs=("ingresses", "pods"))
def request_too_large(case: Case) -> Hypothesis | None:
    """An ingress controller refuses requests of an Ingress, because they or the answers are larger than it allows."""
    hosts = [str(rule.get("host")) for rule in case.spec.get("rules") or ()] if case.kind == "Ingress" else []
    for host, name in ((host, name) for host in hosts for name in _LIMITS.values()):
        lines = _too_large(case.evidence).get((host, name), [])
        if len(lines) < 3:  # A single one may be somebody's mistake.
            continue
        annotation = f"nginx.ingress.kubernetes.io/{name}"
        assessment = Assessment().proves(f"{lines[-1][:300]} ({len(lines)} times)", "log of the ingress controller")
        if limit := annotations_of(case.obj).get(annotation):
            assessment.contradicts(f"somebody has set the limit to {limit}: it may be meant so", case.label)
        largest = max(map(int, re.findall(r"body: (\d+) bytes", " ".join(lines))), default=0)
        size = f"{2 * largest // 10**6 + 1}m" if largest else "16k"
        fix = Fix(
            f"Raise {name} to what the application itself allows", (set_annotations(case.ref, {annotation: size}),)
        )
        sentence = f"the ingress controller refuses what is too large for {host}: {name} is {limit or 'not set'}"
        return assessment.finding(sentence, fix)
    return None


@remembered
def _too_large(evidence: Evidence) -> Mapping[tuple[str, str], list[str]]:
    """Return the lines of all ingress controllers that say so, by host and annotation."""
    found: dict[tuple[str, str], list[str]] = {}
    for pod, container in ((p, c) for p in evidence.list("pods") for c in containers_in(p["spec"])):
        if "ingress" in f"{name_of(pod)} {container.get('image')}" and may_say(
            evidence, pod, container["name"], _LIMITS
        ):
            for text in (line.text for line in log_of(evidence, pod, container["name"])):
                for key in {
                    (h, name) for message, name in _LIMITS.items() if message in text for h in _HOST.findall(text)
                }:
                    found.setdefault(key, []).append(text)
    return found
