"""Causes in replication, leader election and bootstrap."""

import re
from collections.abc import Iterator

from quorate.checks import misconfigurations
from quorate.diagnose.advice.settings import correct_setting
from quorate.diagnose.advice.steps import as_advice
from quorate.diagnose.case import Case, names
from quorate.diagnose.causes import CALLERS, cause
from quorate.diagnose.cluster.controllers import (
    MANAGER,
    OBSERVE_LIMIT,
    last_controller_event,
    leader_of,
    peers,
    unobserved_for,
)
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.problems import OF_MEMBERS, LoggedProblem, logged, logged_problems
from quorate.diagnose.network.calls import Call, service_named
from quorate.diagnose.network.complaints import Complaint, complaints_of, repeated_error
from quorate.diagnose.network.servers import called_server, possible_servers
from quorate.diagnose.network.settings import Setting, settings_of, words_of
from quorate.diagnose.target import workloads
from quorate.diagnose.telemetry import alert_about
from quorate.diagnose.workload import REVISION_RESOURCES, ROLLED_OUT, pods_of
from quorate.kube import Obj
from quorate.kube.names import strings_in
from quorate.kube.objects import command_words, containers_in, label_of, labels_of, name_of, status_of
from quorate.kube.pod import claim_names
from quorate.kube.quantity import compare
from quorate.kube.regexes import lazy_regex
from quorate.model.command import get, grep, kubectl
from quorate.model.fix import Fix, ObjectRef, Patch, Step, restart, set_env
from quorate.model.logs.lines import LogLine
from quorate.model.logs.messages import may_say, messages_of
from quorate.model.pod_state import PodState
from quorate.model.wording import verb
from quorate.software.configuration import has_pattern
from quorate.software.entry import catalogue
from quorate.software.servers import runs_one_of


@cause(
    "Bootstrap deadlock: the first pod waits for peers that OrderedReady has not created",
    "run",
    "mechanism",
    needs=("pods", "services", "controllerrevisions"),
)
def bootstrap_deadlock(case: Case) -> Hypothesis | None:
    """The first pod waits for its peers, and the StatefulSet creates them only when the first pod is ready."""
    if not case.ordered or case.desired < 2 or not case.pods:
        return None
    first = case.pods[0]
    later = [p for p in case.pods if p.ordinal > first.ordinal]
    if (
        first.ordinal != case.start
        or first.stage not in ("unready", "crashing")
        or later
        or len(case.missing) != case.desired - 1
    ):
        return None
    if first.stage == "unready" and not case.is_late(first):
        return None
    peers = _peers_named(case)
    messages = messages_of(case.evidence, first.pod, first.container)
    log_lines = [
        m.text
        for m in messages
        if (m.kind in OF_MEMBERS and any(n in m.text for n in case.missing))
        # After a stop of the whole group the first member knows the others from its data.
        or (m.kind == "no-leader" and not m.phrase.routine and runs_one_of(first.container_spec(), m.phrase.servers))
    ]
    if not (peers or log_lines) or (fix := misconfigurations.bootstrap_deadlock(case.scope, case.obj)) is None:
        return None
    assessment = Assessment().suggests(
        f"{first.name} is not ready, and OrderedReady creates no later pod before it is",
        f"{case.label} spec.podManagementPolicy",
        first.since,
    )
    if peers:
        assessment.suggests(f"its configuration names its peers {', '.join(peers[:3])}", f"{case.label} spec.template")
    if log_lines:
        assessment.proves(f"its log says: {log_lines[-1]}", f"log of {first.label}")
    service = case.service_named(str(case.spec.get("serviceName") or ""))
    if service is not None and not service["spec"].get("publishNotReadyAddresses"):
        assessment.notes(
            f"Service {name_of(service)} publishes no DNS names for pods that are not ready",
            f"Service/{name_of(service)} spec.publishNotReadyAddresses",
        )
    sentence = (
        f"{first.name} waits for {', '.join(case.missing[:2])}, which {case.label} creates only once "
        f"{first.name} is ready"
    )
    risk = "podManagementPolicy is immutable, so the StatefulSet is deleted and created again; its pods and claims stay"
    advice = as_advice(
        fix,
        also=". Or configure the first pod so that it becomes ready alone",
        risk="; ".join(filter(None, (risk, fix.risk))),
    )
    return assessment.finding(sentence, advice, [first, case])


def _peers_named(case: Case) -> list[str]:
    """Return the missing pods whose names occur in commands, arguments or variables of the template."""
    texts: list[str] = []
    for container in containers_in(case.pod_spec):
        texts += [str(t) for t in command_words(container)]
        texts += [str(v.get("value")) for v in container.get("env") or () if v.get("value")]
    whole = "\n".join(texts)
    return [n for n in case.missing if re.search(rf"\b{re.escape(n)}\b", whole)]


@cause("The cluster needs a manual bootstrap", "run", needs=("pods", "persistentvolumeclaims"))
def group_needs_bootstrap(case: Case) -> Hypothesis | None:
    """All members of a group were stopped, and each refuses to start the group again: the one with the newest data has to be chosen."""
    problem = logged(case, "no-bootstrap")
    if problem is None:
        return _each_waits(case)
    if (finding := problem.explained()) is not None:
        return finding
    servers = set(problem.phrase.servers)
    entries = (e for e in catalogue().values() if any(servers.intersection(sign.images) for sign in e.recognise))
    entry = next((e for e in entries if e.members.bootstrap is not None), None)
    if entry is None or (bootstrap := entry.members.bootstrap) is None:
        sentence = f"{problem.state}: no member may start the group by itself: {problem.text}"
        return problem.assess().finding(sentence, _start_newest(case))
    assessment = problem.assess()
    if case.ready:
        ports = ", ".join(map(str, entry.server.peer_ports))
        sentence = f"{problem.state}: it does not reach the other members, of which {case.ready} serve: {problem.text}"
        advice = Fix(
            f"Let it reach the others on all ports of the group ({ports}), by the names in its configuration. Found no new group",
            (problem.log_command,),
        )
        return assessment.finding(sentence, advice, title="A member does not reach its group")
    positions = _positions(case, bootstrap.position)
    newest = max(positions, key=lambda name: positions[name], default="")
    if newest:
        known = ", ".join(f"{name} {number}" for name, number in positions.items())
        assessment.notes(f"the last transactions of its members: {known}", "their logs")
    all_known = len(positions) == case.desired > 1
    which = (
        f"{newest} has the newest data (transaction {positions[newest]})"
        if all_known
        else f"find the member with the newest data: {bootstrap.newest}"
    )
    advice = Fix(
        f"Start the group from one member, and let the others join it: {which}. {bootstrap.start}",
        tuple(case.show_logs(p.name, p.container or problem.container, tail=100) for p in case.pods[:3]),
        "from any other member the newest writes are lost; delete no claim",
    )
    claims = [f"PersistentVolumeClaim/{c}" for p in case.pods for c in claim_names(p.pod)[:1]]
    stopped = "all members were stopped, and none may start the group by itself"
    if has_pattern(problem.text, bootstrap.unreached) and case.desired < 2:
        # The others may as well run and only not be reached.
        stopped = "it reaches no member that is at work. If all were stopped, none may start the group by itself"
    sentence = f"{problem.state}: {stopped}: {problem.text}"
    return assessment.finding(sentence, advice, [*problem.pods, case, *claims])


def _each_waits(case: Case) -> Hypothesis | None:
    """Find a group of which all members run, and each gives up because another one does not answer."""
    if case.kind != "StatefulSet" or not 1 < case.desired == len(case.in_stage("crashing", "unready")):
        return None
    problems = [p for p in logged_problems(case) if p.decides]
    members = {p.name for p in case.pods}
    waiting = [p for p in problems if p.kind == "refused" and p.named("host").partition(".")[0] in members]
    hosts = {p.named("host").partition(".")[0] for p in waiting}
    # If all ask the same one, the trouble is that one's.
    if len(waiting) < len(problems) or len(hosts) < 2 or {q.name for p in waiting for q in p.pods} != members:
        return None
    assessment = waiting[0].assess().contradicts("a wrong port for the members would look the same")
    sentence = (
        f"no member of {case.label} serves, and each waits for another one to start first: {waiting[0].message.text}"
    )
    return assessment.finding(sentence, _start_newest(case), [*case.pods, case])


def _start_newest(case: Case) -> Fix:
    return Fix(
        "Find in their logs the member that led last, or has the newest data. Start that one without the others, as the documentation of "
        "the software says for a stop of the whole group; the others then join it",
        tuple(case.show_logs(p.name, p.container, tail=100) for p in case.pods[:3]),
        "from any other member the newest writes are lost; delete no claim",
    )


def _positions(case: Case, pattern: str) -> dict[str, int]:
    """Return the last transaction of each member whose log tells it."""
    out: dict[str, int] = {}
    for pod in case.pods:
        for container in pod.containers:
            lines = case.log_of(pod, container["name"])
            found = (m[1] or "" for line in lines for m in re.finditer(pattern, line.text, re.I))
            numbers = [int(text) for text in found if text.isdecimal()]
            if numbers:
                out[pod.name] = max(numbers)
    return out


@cause("Frequent leader elections", "run", "symptom")
def leader_churn(case: Case) -> Hypothesis | None:
    """An alert says that the members elect a new leader again and again. They may all be ready meanwhile."""
    sign = alert_about(case, "leader-churn")
    if sign is None or not case.template:
        return None
    advice = Fix(
        "Find out why the leader misses its heartbeats: its log names a slow disk or slow peers; else look at its CPU limit",
        (case.show_logs(case.resource, all_pods=True, since="30m", tail=None),),
    )
    assessment = Assessment().proves(sign.text, "metrics", sign.since)
    sentence = f"{case.label}: {sign.text}; writes stall at each election"
    return assessment.finding(sentence, advice)


COPIES = frozenset(
    {
        "ro",
        "r",
        "read",
        "readonly",
        "reader",
        "replica",
        "replicas",
        "repl",
        "secondary",
        "slave",
        "slaves",
        "standby",
        "follower",
    }
)
WRITERS = frozenset({"rw", "write", "writer", "primary", "master", "leader"})
OF_CONTROLLERS = ("statefulset.kubernetes.io/pod-name", "controller-revision-hash", "pod-template-hash")
WRITING = lazy_regex(r"\b(?:writ(?:e|es|ing)|insert\w*|updat\w+|sav(?:e|ed|ing)|stor(?:ed|ing)|commit\w*)\b", re.I)
ELSEWHERE = lazy_regex(r"\b(?:client|pipe|response|file|disk|cache|log|metrics?|socket|bucket|upload)\b|\s/\w", re.I)
"""What is written, too, and not to a database."""
READ_ONLY = lazy_regex(r"(^|[._-])(super[_-])?(default_transaction_)?read[_-]?only$", re.I)


BECAME = lazy_regex(
    r"(?:REPLICAOF|SLAVEOF) (?P<of>\S+?)(?::\d+)? enabled|Connecting to (?:MASTER|PRIMARY) (?P<of2>[^\s:]+)|super_read_only\S* ?(?:=|to) ?ON|"
    r"entering standby mode|transition to SECONDARY|\"newState\":\"SECONDARY\"",
    re.I,
)
"""What a server logs when it becomes a copy of another one."""
COPY_WORDS = ("replicaof", "slaveof", "connecting to", "super_read_only", "standby mode", "secondary")
"""Each such line has one of them."""
LEADS = lazy_regex(
    r"MASTER MODE enabled|archive recovery complete|transition to PRIMARY|super_read_only\S* ?(?:=|to) ?OFF", re.I
)


@cause("Writes go to a read-only database", "run", needs=CALLERS)
def read_only_endpoint(case: Case) -> Hypothesis | None:
    """Writes fail because the database takes none there: the workload calls the Service of its copies, or the database is set to read-only."""
    if (found := _became_a_copy(case)) is not None:
        return found
    complaints = [c for c in complaints_of(case.evidence, case.obj) if c.message.kind == "read-only"]
    calls = case.service_calls
    complaints = complaints or _failed_writes(case, calls)
    if not complaints:
        return None
    assessment = Assessment().suggests(complaints[0])
    for call in calls:
        writer = _writer(case, call)
        if writer:
            assessment.proves(
                f"{call.where} says {call.host}, a read-only copy; {writer} takes writes", call.address.setting.holder
            )
            sentence = f"{case.label} writes to Service {call.name}, a read-only copy; writes belong to {writer}"
            advice = correct_setting(case, call.address.setting, call.host, call.host.replace(call.name, writer, 1))
            return assessment.finding(sentence, advice, [case, f"Service/{call.name}"])
    for call in calls:
        if call.service is not None and (roles := _roles_of(case.ready_behind(call.service))) is not None:
            return _both_selected(case, call, call.service, *roles, assessment)
    for call in calls:
        if (finding := _only_copies(case, call, assessment)) is not None:
            return finding
    for call in calls:
        for server in case.servers_of(call.service or {}):
            setting = next((s for s in settings_of(case.evidence, server) if _is_on(s)), None)
            if setting is not None:
                label = label_of(server)
                assessment.proves(f"{setting.where} sets {setting.key} to {setting.value}", setting.holder)
                place = setting.place if setting.holder == label else setting.where
                sentence = (
                    f"{case.label} writes to {label}, which {place} sets to read-only ({setting.key}={setting.value})"
                )
                advice = Fix(
                    f"Turn {setting.key} off, unless {label} is meant to be a copy",
                    tuple(_turn_off(case.other(server), setting)),
                    "its pods have to be restarted to read it",
                )
                return assessment.finding(sentence, advice, [label, setting.holder, case])
    return None


def _failed_writes(case: Case, calls: list[Call]) -> list[Complaint]:
    """Return errors in unknown words that are about writing, if a workload calls only the copies of a server."""
    writers = {writer for call in calls if (writer := _writer(case, call))}
    if not writers or writers & {call.name for call in calls}:
        return []
    found = repeated_error(case.evidence, case.obj, lambda text: WRITING.search(text) and not ELSEWHERE.search(text))
    return [found] if found is not None else []


def _only_copies(case: Case, call: Call, assessment: Assessment) -> Hypothesis | None:
    """Find a Service that selects copies alone, by the roles in the labels of all members."""
    service = call.service or {}
    behind = case.ready_behind(service)
    roles = _roles_of([p for server in case.servers_of(service) for p in pods_of(case.evidence, server)])
    if roles is None or not behind or any(p["metadata"]["labels"].get(roles[0]) == roles[1] for p in behind):
        return None
    key, writer, copy = roles
    text = f"Service {call.name} selects only {', '.join(name_of(p) for p in behind)} ({key}={copy})"
    assessment.proves(text, f"Service/{call.name} spec.selector")
    sentence = f"{case.label} writes to a read-only copy: {text}, not the pod with {key}={writer}"
    services = case.evidence.list("services", call.namespace)
    right = next((name_of(s) for s in services if (s["spec"].get("selector") or {}).get(key) == writer), "")
    if right:
        advice = correct_setting(case, call.address.setting, call.host, call.host.replace(call.name, right, 1))
        return assessment.finding(sentence, advice, [call.address.setting.holder, case])
    selector = {**{k: None for k in service["spec"]["selector"] if k in OF_CONTROLLERS}, key: writer}
    advice = Fix(
        f"If Service {call.name} is meant for writes, let it select the primary, by {key}={writer}. Leave the copies read-only",
        (Patch(ObjectRef("Service", call.namespace, call.name), {"spec": {"selector": selector}}),),
        "all its clients then call the primary",
    )
    return assessment.finding(sentence, advice, [f"Service/{call.name}", case])


def _roles_of(pods: list[Obj]) -> tuple[str, str, str] | None:
    """Return the label that tells primary and copies apart, with a value of each, if both are among the pods; else None."""
    labels = [labels_of(p) for p in pods]
    for key in dict.fromkeys(k for pod in labels for k in pod if k not in OF_CONTROLLERS):
        values = dict.fromkeys(str(pod.get(key, "")) for pod in labels)
        writers = [v for v in values if WRITERS & {*words_of(v)}]
        copies = [v for v in values if COPIES & {*words_of(v)} and v not in writers]
        if len(writers) == 1 and copies:
            return key, writers[0], copies[0]
    return None


def _both_selected(
    case: Case, call: Call, service: Obj, key: str, writer: str, copy: str, assessment: Assessment
) -> Hypothesis | None:
    selected = ",".join(f"{k}={v}" for k, v in sorted(service["spec"]["selector"].items()))
    pods = [(name_of(p), p["metadata"]["labels"].get(key)) for p in case.ready_behind(service)]
    copies = ", ".join(name for name, value in pods if value != writer)
    assessment.proves(f"{selected} selects {copies} ({key}={copy}), too", f"Service/{call.name} spec.selector")
    return assessment.finding(
        f"Service {call.name}, to which {case.label} writes, selects the primary and its read-only copies alike: its selector lacks {key}={writer}",
        Fix(
            f"Let Service {call.name} select only the primary, by {key}={writer}. Leave the copies read-only",
            (
                Patch(
                    ObjectRef("Service", call.namespace, call.name), {"spec": {"selector": {key: writer}}}, "strategic"
                ),
            ),
            "what only reads there loses the copies: give it a Service of theirs",
        ),
        [f"Service/{call.name}", case],
        title="A Service also routes writes to read-only replicas",
    )


def _became_a_copy(case: Case) -> Hypothesis | None:
    """Find a server that has become a copy of another one while others write to it, at itself and at those."""
    if _turned(case) is not None:
        clients = (case.other(w) for w in workloads(case.evidence, case.namespace) if w is not case.obj)
        complaints = [(c, p) for c in clients if (p := logged(c, "read-only")) is not None]
        found = [(c, p) for c, p in complaints if case.obj in possible_servers(c, p.message)]
        if found:
            # Others repeat what the one that writes has answered.
            return _copied(case, *min(found, key=lambda f: "rpc error" in f[1].message.text), None)
    problem = logged(case, "read-only")
    for server in possible_servers(case, problem.message) if problem is not None else ():
        if problem is not None and _turned(case.other(server)) is not None:
            by = ObjectRef.of(server)
            return _copied(case.other(server), case, problem, by)
    return None


def _turned(server: Case) -> tuple[PodState, LogLine, str] | None:
    """Return the pod that has become a copy according to its log, the line, and of which server; None if there is none."""
    for pod in server.in_stage("ready"):
        for container in pod.containers:
            if not may_say(server.evidence, pod.pod, container["name"], COPY_WORDS):
                continue
            lines = server.log_of(pod, container["name"])
            last = next((w for w in reversed(lines) if BECAME.search(w.text) or LEADS.search(w.text)), None)
            if last is not None and BECAME.search(last.text):
                others = (m for w in lines if (m := BECAME.search(w.text)) and (m["of"] or m["of2"]))
                return pod, last, next((m["of"] or m["of2"] for m in others), "")
    return None


def _copied(server: Case, client: Case, problem: LoggedProblem, by: ObjectRef | None) -> Hypothesis | None:
    turned = _turned(server)
    assert turned is not None
    pod, line, of = turned
    assessment = problem.assess_complaint()
    assessment.proves(f"{pod.name} says: {line.text[:200]}", f"log of {pod.label}", line.at)
    call = called_server(client, problem.message)
    where = f"{call.where} of {client.name}" if call is not None else f"the address in {client.name}"
    summary = f"Decide which of the two takes the writes. If it is {of or 'the other one'}, let {where} name that one"
    commands: tuple[Step, ...] = (server.show_logs(pod.name),)
    if call is not None and of and service_named(server.evidence, of, server.namespace):
        commands = correct_setting(client, call.address.setting, call.host, of).steps
    return assessment.finding(
        f"{server.label} has become a read-only copy{f' of {of}' if of else ''} and takes no more writes, with which {client.label} fails",
        Fix(summary, commands, "if both take writes, their data part; a restart empties a server without a volume"),
        [server, pod, client],
        title="A server has become a read-only replica",
        caused_by=by,
    )


def _writer(case: Case, call: Call) -> str:
    """Return the Service for writes beside one for reading; "" if the name of the called Service does not say that it is for reading."""
    words = words_of(call.name)
    if not COPIES & {*words}:
        return ""
    stem = [w for w in words if w not in COPIES]
    names = [name_of(s) for s in case.evidence.list("services", call.namespace) if name_of(s) != call.name]
    same = [n for n in names if [w for w in words_of(n) if w not in WRITERS] == stem]
    return max(same, key=lambda n: len(WRITERS & {*words_of(n)}), default="")


OFF = {"1": "0", "on": "off", "true": "false", "yes": "no"}


def _turn_off(server: Case, setting: Setting) -> Iterator[Patch]:
    """Yield the commands that turn a setting off where it is written as one text; none if it is written otherwise."""
    off, (kind, _, name) = OFF[setting.value.lower()], setting.holder.partition("/")
    if setting.container:
        yield set_env(server.obj, setting.container, {setting.key: off})
        return
    holder = server.config_map_named(name) if kind == "ConfigMap" else server.template
    key = setting.key.rpartition(".")[2]  # without the section of the file
    written = re.compile(rf"(?<![\w-]){re.escape(key)}\s*[=:]\s*{re.escape(setting.value)}(?!\w)")
    found = next((m[0] for text in strings_in(holder) if (m := written.search(text))), "")
    if found:
        ref = server.ref_to(kind, name) if kind == "ConfigMap" else server.ref
        yield Patch(ref, (found, f"{found.removesuffix(setting.value)}{off}"), "text")
        if kind == "ConfigMap" and server.kind in ROLLED_OUT:
            yield restart(server.ref)


def _is_on(setting: Setting) -> bool:
    return bool(READ_ONLY.search(setting.key)) and setting.value.lower() in ("1", "on", "true", "yes")


@cause("Replication has stopped", "run", "mechanism")
def replication_stopped(case: Case) -> Hypothesis | None:
    """A copy of a database no longer follows its primary: it runs and answers, but with old data."""
    problem = logged(case, "left-behind")
    if problem is None:
        return None
    runs = f"{names(problem.pods)} {verb(problem.pods, 'runs' if problem.is_running else 'crashes')}"
    state = f"{runs}, but does not follow its primary" if problem.first.stage != "unseen" else problem.state
    sentence = f"{state}: {problem.message.meaning}: {problem.text}"
    advice = problem.advice(
        "Build the copy again from its primary, and let clients read from the primary until then",
        problem.log_command,
        risk="make sure that the primary has all data that counts",
    )
    return problem.assess().finding(sentence, advice)


@cause(
    "The controller's own writes are rejected",
    "creation",
    "origin",
    needs=("resourcequotas", "controllerrevisions", "replicasets", "events", "leases"),
)
def writes_rejected(case: Case) -> Hypothesis | None:
    """The controller's own writes are refused: a ControllerRevision or a ReplicaSet cannot be created, so nothing can start."""
    if case.kind not in REVISION_RESOURCES:
        return None
    for failure in case.creation_failures:
        if failure.what == "replicaset":
            assessment = Assessment().proves(failure.message.strip(), failure.where, failure.first)
            if case.unobserved:
                assessment.notes(
                    f"generation {case.generation}, observed {case.observed}: the controller fails before it marks the spec "
                    "as observed",
                    f"{case.label} status.observedGeneration",
                )
            return _found(case, assessment, f"its ReplicaSet {failure.name} is refused: {failure.message.strip()}")
    if not case.unobserved:
        return None
    unobserved = unobserved_for(case)
    if unobserved is not None and unobserved < OBSERVE_LIMIT:
        return None
    assessment, detail = Assessment(), ""
    for quota in case.listed("resourcequotas"):
        status = status_of(quota)
        name = f"count/{REVISION_RESOURCES[case.kind]}"
        hard, used = (status.get("hard") or {}).get(name), (status.get("used") or {}).get(name, "0")
        if hard is not None and compare(used, hard) >= 0:
            detail = f"quota {name_of(quota)} allows {hard} {name.removeprefix('count/')}, and {used} exist"
            assessment.proves(detail, f"ResourceQuota/{name_of(quota)} status.used")
    leader = leader_of(case, MANAGER)
    if leader is not None and not leader.is_healthy:
        return None
    processed, event = peers(case).processed_after, last_controller_event(case, own=True)
    if (processed or event is not None) and not detail:
        if processed:
            message = f"the controller works: it processed {processed[0]} since, but not this one"
            assessment.suggests(message, "managedFields of its status")
        elif event is not None:
            message = (
                f"the controller works: it has reported an event about {event.regarding} since, but none about this one"
            )
            assessment.suggests(message, f"event on {event.regarding}", event.last)
        assessment.missing(
            "the error is only in the log of the controller manager: it emits no event for a revision that it cannot create"
        )
    if not assessment.supporting:
        return None
    assessment.notes(
        f"generation {case.generation}, observed {case.observed}",
        f"{case.label} status.observedGeneration",
        case.spec_changed_at,
    )
    what = "ReplicaSet" if case.kind == "Deployment" else "ControllerRevision"
    return _found(
        case,
        assessment,
        detail or f"the controller works, but cannot process {case.label}: most likely its {what} is refused",
    )


def _found(case: Case, assessment: Assessment, message: str) -> Hypothesis | None:
    resource = REVISION_RESOURCES[case.kind].partition(".")[0]
    advice = Fix(
        f"Let the controller create {resource} again: raise the quota, or correct the webhook or policy that refuses them",
        (
            case.describe("resourcequota"),
            get("validatingwebhookconfigurations,mutatingwebhookconfigurations,validatingadmissionpolicies"),
            kubectl("logs", n="kube-system", l="component=kube-controller-manager", tail=200) | grep(case.name),
        ),
    )
    return assessment.finding(f"the newest spec of {case.label} cannot be processed: {message}", advice, [case])
