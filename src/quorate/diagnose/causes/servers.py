"""Causes at a server that the workload calls."""

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace

from quorate.diagnose.advice.settings import correct_setting
from quorate.diagnose.advice.steps import expansion
from quorate.diagnose.case import Case
from quorate.diagnose.causes import CALLERS, cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis, most_certain
from quorate.diagnose.logs.problems import MANY, STILL, LoggedProblem, logged, logged_problems
from quorate.diagnose.logs.refusals import stopped_consumer
from quorate.diagnose.network.calls import Call, is_awaited, is_outside, pod_serving, servers_called, uses_host_network
from quorate.diagnose.network.complaints import complaint_about, hint_about
from quorate.diagnose.network.servers import possible_servers, runs, server_of
from quorate.diagnose.network.settings import Setting, pod_spec
from quorate.diagnose.pods.containers import volatile_place
from quorate.diagnose.rollouts import TemplateChange, latest_changes, newest, undo_patch
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube.claims import storage_class_name
from quorate.kube.clock import HOUR, MINUTE, Instant
from quorate.kube.names import repository
from quorate.kube.objects import name_of, namespace_of, resources_of, status_of, uid_of
from quorate.kube.pod import claim_names, is_ready
from quorate.kube.quantity import add, parse
from quorate.kube.regexes import lazy_regex
from quorate.model.command import get, grep, kubectl
from quorate.model.events import created_at
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import Fix, ObjectRef, Patch, Step, patch_container, set_resources
from quorate.model.logs.messages import messages_of
from quorate.software.servers import runs_one_of

_LOGIN = lazy_regex(r"auth|pass|pwd|user|acl|secur|cred|login|secret|token|\bimage\b", re.I)
_DATA = lazy_regex(r"\bimage\b|database|(?:^|[ _-])db(?:$|[ _-])|init|schema|data|volume|mount|auto.?create", re.I)
_VERSION = lazy_regex(r"\bimage\b", re.I)
_ADDRESS = lazy_regex(r"port|bind|listen|address|auth|pass|tls|ssl|protected|secur", re.I)
TOUCHES: Mapping[str, re.Pattern[str]] = {
    "login-denied": _LOGIN,
    "no-privilege": _LOGIN,
    "missing-data": _DATA,
    "migration": _DATA,
    "other-release": _VERSION,
    "refused": _ADDRESS,
    "read-only": lazy_regex(r"replicaof|slaveof|read.?only", re.I),
}
"""Which changes of a server can lead to such a complaint of its clients."""
WHAT: Mapping[str, str] = {
    "login-denied": "it refuses the login of {client}",
    "no-privilege": "it no longer allows {client} what that does",
    "missing-data": "it lacks the data that {client} asks for",
    "migration": "it lacks the tables that {client} asks for",
    "other-release": "it does not understand {client}",
    "refused": "{client} cannot connect to it",
    "read-only": "it takes no writes of {client}",
}
_ANEW = "If {server} is to stay as it is, let {client} log in and connect as it now wants"
_MAKE = "If {server} is to stay as it is, make there what {client} needs, such as its tables or topics"
FOLLOW: Mapping[str, str] = {
    "login-denied": _ANEW,
    "no-privilege": _ANEW,
    "refused": _ANEW,
    "read-only": "If {server} is to stay a copy, let {client} write to the server that it copies",
    "missing-data": _MAKE,
    "migration": _MAKE,
    "other-release": "If {server} is to stay as it is, give {client} a driver that fits it",
}
"""What lets the clients go on without taking the change back."""
PROBE = lazy_regex(r"(?:liveness|readiness|startup)Probe\b")
SLACK = MINUTE
"""An old connection may break before the new pod counts as made."""


FLOATING = lazy_regex(r"^[^:@]*(?::\d+/[^:@]*)?(?::latest)?$")
"""An image without a fixed tag."""


@dataclass(frozen=True, slots=True)
class Change:
    """What changed a server and when, where that is seen, and the command that takes it back, "" if there is none."""

    since: Instant
    what: str
    where: str
    undo: Patch | None
    is_image: bool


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
    # Find it at the server, and at the clients that complain.
    if case.kind not in ROLLED_OUT:
        return None
    problem = logged(case, *TOUCHES)
    server = _changed_server(case, problem) if problem is not None else None
    if problem is not None and server is not None:
        return _finding(server, case, problem, is_server=False)
    if not any(_change(case, kind) for kind in TOUCHES):
        return None
    complaints = (
        *_clients_by_server(case.evidence, _changed_server, *TOUCHES).get(uid_of(case.obj), ()),
        *_refusals(case),
    )
    return next((f for client, p in complaints if (f := _finding(case, client, p, is_server=True)) is not None), None)


def _changed_server(client: Case, problem: LoggedProblem) -> Case | None:
    """Return the server that a client complains about since that was changed."""
    found = [
        server
        for obj in possible_servers(client, problem.message)
        if obj is not client.obj and obj["kind"] in ROLLED_OUT
        if _finding(server := client.other(obj), client, problem, is_server=False) is not None
    ]
    return found[0] if len(found) == 1 else None


@remembered
def _clients_by_server(
    evidence: Evidence, find: Callable[[Case, LoggedProblem], Case | None], *kinds: str
) -> dict[str, list[tuple[Case, LoggedProblem]]]:
    """Return the workloads with such complaints, by the uid of their server. Their settings need not name it: an address may be built in."""
    found: dict[str, list[tuple[Case, LoggedProblem]]] = {}
    for client in (Case(evidence, w) for w in workloads(evidence)):
        problem = logged(client, *kinds)
        if problem is not None and (server := find(client, problem)) is not None:
            found.setdefault(uid_of(server.obj), []).append((client, problem))
    return found


def _other_server(client: Case, problem: LoggedProblem) -> Case | None:
    server = server_of(client, problem.message)
    return None if server is None or server is client.obj else client.other(server)


def _refusals(server: Case) -> Iterator[tuple[None, LoggedProblem]]:
    """Yield what its own log says of clients whose logs do not say why they fail, or were not read."""
    for pod in server.in_stage("ready"):
        for container in pod.spec["containers"]:
            for message in messages_of(server.evidence, pod.pod, container["name"]):
                is_of_client = message.kind == "login-denied" and runs_one_of(container, message.phrase.servers)
                if is_of_client and message.count >= MANY and message.lines_after <= STILL:
                    yield None, LoggedProblem(server, [pod], container["name"], message, True)


def _change(server: Case, kind: str) -> Change | None:
    """Return the last change of a server if it can lead to such complaints."""
    revision = newest(server)
    since = created_at(revision.obj) if revision is not None else None
    if revision is None or since is None:
        return None
    if found := [c for c in latest_changes(server) if _touches(c, kind)]:
        what = f"revision {revision.number} {', '.join(c.text for c in found)}"
        undo = undo_patch(server, server.revisions[-2])
        return Change(since, what, f"revisions of {server.label}", undo, any(c.what.startswith("image") for c in found))
    for pod in server.in_stage("ready") if kind == "other-release" else ():
        made, image = created_at(pod.pod), pod.spec["containers"][0].get("image")  # a table shows none
        if image and made is not None and made > since + 10 * MINUTE and FLOATING.search(image):
            what = f"its new pod {pod.name} took what image {image} is now, as the image has no fixed tag"
            return Change(made, what, pod.label, None, True)
    return None


def _touches(change: TemplateChange, kind: str) -> bool:
    # Probes ask a server; they do not change what it offers.
    if PROBE.match(change.what) or not TOUCHES[kind].search(f"{change.what} {change.new} {change.old}"):
        return False
    # A newer tag of the same image has the same login, and makes the same database.
    same_image = change.what.partition(" ")[0] == "image" and _repository(change.old) == _repository(change.new)
    return kind == "other-release" or not same_image


def _repository(image: str) -> str:
    return re.sub(r"(:[^/:]*)?(@.*)?$", "", image)


def _finding(server: Case, client: Case | None, problem: LoggedProblem, *, is_server: bool) -> Hypothesis | None:
    kind = problem.kind
    change = _change(server, kind)
    if change is None or not _began_then(client, problem, change.since):
        return None
    ago, name = server.age(change.since), client.label if client is not None else "its clients"
    assessment = problem.assess_complaint()
    assessment.suggests(change.what, change.where, change.since)
    if client is not None:
        assessment.notes(f"{name} is older than that, and has not been changed since", name)
    is_database = runs(server.obj, problem.phrase.servers)
    lost = next((k for p in server.pods if is_database and (k := volatile_place(p))), "")
    risk = f"{server.name} restarts"
    if lost:
        risk = (
            f"{server.name} keeps its data in {lost}: each new pod begins empty. Copy first what it has taken in since"
        )
    # A newer version may have changed the data on its volume, so that the older one cannot read it.
    may_go_back = not (is_database and change.is_image and not lost)
    back = "take it back" if change.undo else "give its image the tag that it had"
    command = change.undo or _earlier_image(server)
    follow = FOLLOW[kind].format(client=name, server=server.name)
    if may_go_back:
        advice = Fix(f"{follow}. Until then, {back}", (command,), risk)
    else:
        advice = Fix(
            f"{follow}. Go back to the image before only with a backup from before the change",
            risk=f"the newer version may have changed the data of {server.name} so that the older one cannot read it",
        )
    sentence = f"{server.label} was changed {ago} ago ({change.what}), and since then {WHAT[kind].format(client=name)}"
    labels = [server.label, *(p.label for p in server.pods), *problem.labels]
    return assessment.finding(
        f"{sentence}: {problem.text[:300]}",
        advice,
        [*labels, *([name] if client is not None else [])],
        since=change.since,
        caused_by=None if is_server else server.ref,
    )


def _earlier_image(server: Case) -> Step:
    """Return the command that gives a server the image that its tag had before: the other one that its nodes still have."""
    container = pod_spec(server.obj)["containers"][0]
    name = repository(container["image"])
    present = {str(s.get("imageID")) for p in server.pods for s in p.pod["status"].get("containerStatuses") or ()}
    images = (i for n in server.all_nodes for i in status_of(n).get("images") or ())
    stored = {str(n) for i in images for n in i.get("names") or () if str(n).startswith(f"{name}@")}
    old = [image for image in stored if not any(p.endswith(image.partition("@")[2]) for p in present)]
    if len(old) == 1:
        return patch_container(server.obj, container["name"], image=old[0])
    return get("nodes", o='jsonpath={range .items[*].status.images[*]}{.names}{"\\n"}{end}') | grep(name)


def _began_then(client: Case | None, problem: LoggedProblem, since: Instant) -> bool:
    """Whether the trouble began with the change: not before, and the client had run before with the same template."""
    first = problem.message.first_at
    if first is not None and first < since - SLACK:
        return False
    if client is None:
        return first is not None and first <= since + HOUR
    if first is not None and first > since + 2 * HOUR:
        # A log that says that all went well meanwhile tells of another cause.
        lines = problem.log
        if any(w.at is not None and since + HOUR < w.at < first - HOUR for w in lines):
            return False
    present = newest(client)
    changed = created_at(present.obj if present is not None else client.obj)
    return changed is not None and changed < since


LIMIT = lazy_regex(
    r"(^|[._-])(max[_-]?memory|memory[_-]limit|disk_free_limit(\.\w+)?|vm_memory_high_watermark(\.\w+)?|quota-backend-bytes)$",
    re.I,
)
"""Settings that say how much a server may hold."""
SIZE = lazy_regex(r"(\d+)([kmgt]?i?b?)", re.I)
DISK = lazy_regex(r"\b(?:disk|space|volume|watermark)\b", re.I)


@cause("A server is full and rejects writes", "run", needs=CALLERS)
def server_full(case: Case) -> Hypothesis | None:
    """A server has no memory or disk left for further data and refuses writes, while its pods stay ready: a full cache, a queue with an alarm."""
    if not case.has_pods:
        return None
    problem = logged(case, "full")
    is_own = problem is not None and runs(case.obj, problem.phrase.servers)
    if problem is not None and not is_own:
        server = server_of(case, problem.message)
        if server is None:
            return None
        subject = ObjectRef.of(server)
        sentence = f"{case.label} cannot write to {subject.label}, which is full: {problem.text}"
        return problem.assess().finding(sentence, objects=[case.label, subject.label], caused_by=subject)
    complaints = _clients_by_server(case.evidence, _other_server, "full").get(uid_of(case.obj), [])
    if problem is None and not complaints:
        return None
    assessment = problem.assess() if problem is not None else Assessment()
    for caller, complaint in complaints[:3]:
        assessment.proves(f"{caller.label} cannot write to it: {complaint.message.text[:200]}", complaint.where)
    text = (problem or complaints[0][1]).message.text
    if "shared memory" in text:
        complaint = problem or complaints[0][1]
        sentence = f"{case.label} fails at queries: {complaint.message.meaning}: {text}"
        return assessment.finding(sentence, complaint.advice(""), [case], title=complaint.title())
    limit = _limit(case)
    objects, size = [case.label], ""
    if limit is not None:
        assessment.notes(f"{limit.where} sets {limit.key} to {limit.value}", limit.holder)
        objects, size = [case.label, limit.holder], f" ({limit.key} is {limit.value})"
    looks = problem.log_command if problem is not None else case.show_logs(case.resource)
    advice = (problem or complaints[0][1]).advice(
        "Let it hold more, by its limit and the memory or disk below it, and find out what fills it: keys that never expire, messages that "
        "nobody consumes, old indices",
        looks,
        *_enlarge(case, text),
        risk="what was only in its memory is gone after a restart. An eviction policy is for mere caches: it deletes queues and sessions, too",
    )
    consumer = stopped_consumer(case)
    return assessment.finding(
        f"{case.label} is full{size} and refuses writes: {text}",
        advice,
        objects,
        suspect=ObjectRef.of(consumer) if consumer is not None else None,
    )


def _limit(case: Case) -> Setting | None:
    """Return the setting that says how much the server may hold."""
    return next((s for s in map(_with_key, case.settings) if LIMIT.search(s.key)), None)


def _enlarge(case: Case, text: str) -> list[Step]:
    """Return the commands that double its volume, or its own limit and that of its container."""
    limit, container = _limit(case), (pod_spec(case.obj).get("containers") or [{}])[0]
    if DISK.search(text):
        names = dict.fromkeys(n for p in case.pods for n in claim_names(p.pod))
        claims = [c for n in names if (c := case.claim_named(n)) is not None]
        classes = [case.class_named(storage_class_name(c)) for c in claims]
        commands: list[Step] = [c for claim, of in zip(claims, classes, strict=True) for c in expansion(claim, of)]
        return commands or [kubectl("exec", case.resource, n=case.namespace).running("df", "-h")]
    commands, new, size = [], 0, SIZE.fullmatch(limit.value) if limit is not None else None
    if limit is not None and size is not None:
        value = next(s for s in case.settings if _with_key(s) == limit)
        commands += correct_setting(case, value, limit.value, f"{2 * int(size[1])}{size[2]}").steps
        new = 2 * int(size[1]) << 10 * " kmgt".index(size[2][:1].lower() or " ")
    memory = resources_of(container, "limits").get("memory")
    # A server needs more than its data does.
    if memory and (not new or parse(memory) < 1.5 * new):
        commands.insert(0, set_resources(case.obj, container["name"], limits={"memory": add(memory, memory)}))
    return commands or [kubectl("top", "pod", n=case.namespace, containers=True)]


def _with_key(setting: Setting) -> Setting:
    """Return a line such as "maxmemory 512mb" with its first word as key."""
    key, _, value = setting.value.partition(" ")
    return setting if setting.key else replace(setting, key=key, value=value.strip())


@cause("An upstream server is unavailable", "run", "mechanism", needs=("services", "pods", "configmaps"))
def server_unavailable(case: Case) -> Hypothesis | None:
    """A workload does not reach a server that it calls, because that one has a problem itself."""
    # Name the server. The diagnosis then looks there, and drops this finding if nothing is wrong with it.
    return most_certain(*(_assess(case, c) for c in case.service_calls), _on_node(case))


def _assess(case: Case, call: Call) -> Hypothesis | None:
    assert call.service is not None
    complaint = complaint_about(
        case.evidence, case.obj, call, "refused", "unresolved", "no-leader", "too-many-connections"
    )
    servers = [s for s in case.servers_of(call.service) if s is not case.obj]
    is_awaited_ = is_awaited(case.evidence, case.obj, call) and bool(call.service["spec"].get("selector"))
    is_down = (bool(servers) or is_awaited_) and not case.ready_behind(call.service)
    waits = bool(case.in_stage("unready", "crashing", "init"))
    hint = hint_about(case.evidence, case.obj, call) if complaint is None else None
    if complaint is None and hint is None and not (is_down and waits):
        return _by_its_service(case, call) if waits else None
    assessment = Assessment()
    if hint is not None:
        assessment.suggests(hint)
    if complaint is not None:
        assessment.proves(complaint)
    if is_down:
        assessment.suggests(
            f"{call.where} says {call.text}, and no pod of Service {call.name} is ready", f"Service/{call.name}"
        )
    if is_down and is_awaited_:
        assessment.suggests("an init container waits for it", case.label)
    server, service = (
        ObjectRef(o["kind"], call.namespace, name_of(o)) for o in (*servers[:1], call.service, call.service)[:2]
    )
    # The Service comes first: a wrong port there explains why ready pods are not reached. Else they may fail themselves.
    return assessment.finding(
        f"{case.label} {'fails in what it asks of' if hint is not None and not is_down else 'does not reach'} {call.text}",
        objects=[case.label, (server if is_down else service).label],
        caused_by=server,
        suspect=None if is_down else service,
    )


def _by_its_service(case: Case, call: Call) -> Hypothesis | None:
    """Suspect the Service, where the log does not say in known words why the pods fail: it holds only if that leads nowhere."""
    if logged_problems(case):
        return None
    service = ObjectRef("Service", call.namespace, call.name)
    assessment = Assessment().suggests(f"{call.where} says {call.text}", call.address.setting.holder)
    sentence = f"{case.label} does not reach {call.text}"
    return assessment.finding(sentence, objects=[case.label, service.label], caused_by=service)


def _on_node(case: Case) -> Hypothesis | None:
    """Name the server that fails on the network of the node: etcd for the API server, which the scheduler and others need."""
    pod = next((p for p in case.in_stage("crashing", "unready", "init") if uses_host_network(p.pod)), None)
    if pod is None:
        return None
    logged = [p for p in logged_problems(case) if p.kind in ("refused", "no-leader") and p.named("port")]
    addresses = [(p.named("host"), int(p.named("port")), p) for p in logged]
    for host, port, problem in (*addresses, *((h, n, None) for h, n in servers_called(case.evidence, pod.pod))):
        server = pod_serving(case.evidence, pod.pod, host, port)
        if server is None or is_ready(server):
            continue
        name = name_of(server)
        assessment = problem.assess() if problem is not None else Assessment()
        assessment.suggests(f"{name}, which listens on port {port} of the node, is not ready", f"Pod/{name}")
        subject = ObjectRef("Pod", namespace_of(server), name)
        sentence = f"{pod.name} does not reach {name} on port {port}"
        return assessment.finding(sentence, objects=[pod.label, subject.label], caused_by=subject)
    return None


@cause("An external service is failing", "run", "mechanism", needs=("pods", "services"))
def outside_service_fails(case: Case) -> Hypothesis | None:
    """A service outside of the cluster fails or does not answer, and an application that needs it fails with it."""
    outside = [
        p
        for p in logged_problems(case)
        if p.kind in ("server-error", "refused")
        and not p.phrase.meaning  # it says more exactly what that means
        and is_outside(case.evidence, p.named("host"), case.namespace)
    ]
    problem = min(outside, key=lambda p: (not p.decides, p.kind != "server-error"), default=None)
    if problem is None or any(p.decides for p in logged_problems(case) if p.kind not in ("server-error", "refused")):
        return None
    hosts, status = list(dict.fromkeys(p.named("host") for p in outside)), problem.named("status")
    assessment = problem.assess()
    if status:
        assessment.notes(f"{hosts[0]} has answered, with status {status}: it can be reached", problem.where)
    elif len(hosts) > 1:
        assessment.contradicts(f"{', '.join(hosts[1:4])} cannot be reached either")
    what = f"answers with status {status}" if status else "does not answer"
    if status == "429":
        what = "refuses further requests for a while (429)"
        summary = "Ask it less often, or let its owner raise the limit"
    elif status == "402":
        summary = "Look at the bill and the quota of the account there"
    elif status:
        summary = f"Look at the status page of {hosts[0]}, or ask its owner. Until it is back, queue what it is needed for, or use another"
    else:
        summary = f"Look whether {hosts[0]} answers elsewhere. If it does, look at the way out of the cluster: proxy, firewall, NAT gateway"
    return assessment.finding(
        f"{hosts[0]}, outside of the cluster, {what}, and {case.label} needs it",
        Fix(f"{summary}. {case.name} itself needs no change", (problem.log_command,)),
        [case, *problem.pods],
    )
