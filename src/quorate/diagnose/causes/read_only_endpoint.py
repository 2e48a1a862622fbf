"""Writes fail because the database takes none there: the workload calls the Service of its copies, or the database is set to read-only."""

import re
from collections.abc import Iterator

from quorate.diagnose.called_server import called_server, possible_servers
from quorate.diagnose.case import Case
from quorate.diagnose.connections.addresses import words_of
from quorate.diagnose.connections.calls import Call, calls_of, service_named
from quorate.diagnose.connections.complaints import Complaint, complaints_of
from quorate.diagnose.connections.correction import correct_setting
from quorate.diagnose.connections.hints import repeated_error
from quorate.diagnose.connections.listening import ready_behind, servers_of
from quorate.diagnose.connections.settings import Setting, settings_of
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logged_problems import LoggedProblem, assess_complaint, logged
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import ROLLED_OUT, pods_of
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.names import strings_in
from quorate.model.command import logs
from quorate.model.fix import Fix, ObjectRef, Patch, Step, restart, set_env
from quorate.model.logs.lines import LogLine
from quorate.model.logs.messages import log_of, may_say
from quorate.model.pod_state import PodState

ID = "read-only-endpoint"
TITLE = "It writes to a database that takes no writes there"
NEEDS = ("pods", "services", "configmaps")
EXPLAINS = ("crash-application", "not-ready", "progress-deadline", "logged-error")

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


def detect(case: Case) -> Hypothesis | None:
    if (found := _became_a_copy(case)) is not None:
        return found
    complaints = [c for c in complaints_of(case.evidence, case.obj) if c.message.kind == "read-only"]
    calls = [c for c in calls_of(case.evidence, case.obj) if c.service is not None]
    complaints = complaints or _failed_writes(case, calls)
    if not complaints:
        return None
    assessment = Assessment().supports(0.6, complaints[0].text, complaints[0].where, complaints[0].message.since)
    for call in calls:
        writer = _writer(case, call)
        if writer:
            assessment.supports(
                0.8,
                f"{call.where} says {call.host}, a read-only copy; {writer} takes writes",
                call.address.setting.holder,
            )
            sentence = f"{case.label} writes to Service {call.name}, a read-only copy; writes belong to {writer}"
            advice = correct_setting(case, call.address.setting, call.host, call.host.replace(call.name, writer, 1))
            return assessment.finding(ID, TITLE, sentence, objects=[case.label, f"Service/{call.name}"], advice=advice)
    for call in calls:
        if call.service is not None and (roles := _roles_of(ready_behind(case.evidence, call.service))) is not None:
            return _both_selected(case, call, call.service, *roles, assessment)
    for call in calls:
        if (finding := _only_copies(case, call, assessment)) is not None:
            return finding
    for call in calls:
        for server in servers_of(case.evidence, call.service or {}):
            setting = next((s for s in settings_of(case.evidence, server) if _is_on(s)), None)
            if setting is not None:
                label = f"{server['kind']}/{server['metadata']['name']}"
                assessment.supports(
                    0.8, f"{setting.place} of {setting.holder} sets {setting.key} to {setting.value}", setting.holder
                )
                place = setting.place if setting.holder == label else f"{setting.place} of {setting.holder}"
                sentence = (
                    f"{case.label} writes to {label}, which {place} sets to read-only ({setting.key}={setting.value})"
                )
                advice = Fix(
                    f"Turn {setting.key} off, unless {label} is meant to be a copy",
                    tuple(_turn_off(Case(case.evidence, server), setting)),
                    "its pods have to be restarted to read it",
                )
                return assessment.finding(
                    ID, TITLE, sentence, objects=[label, setting.holder, case.label], advice=advice
                )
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
    behind = ready_behind(case.evidence, service)
    roles = _roles_of([p for server in servers_of(case.evidence, service) for p in pods_of(case.evidence, server)])
    if roles is None or not behind or any(p["metadata"]["labels"].get(roles[0]) == roles[1] for p in behind):
        return None
    key, writer, copy = roles
    text = f"Service {call.name} selects only {', '.join(p['metadata']['name'] for p in behind)} ({key}={copy})"
    assessment.supports(0.85, text, f"Service/{call.name} spec.selector")
    sentence = f"{case.label} writes to a read-only copy: {text}, not the pod with {key}={writer}"
    services = case.evidence.list("services", call.namespace)
    right = next((s["metadata"]["name"] for s in services if (s["spec"].get("selector") or {}).get(key) == writer), "")
    if right:
        advice = correct_setting(case, call.address.setting, call.host, call.host.replace(call.name, right, 1))
        return assessment.finding(ID, TITLE, sentence, objects=[call.address.setting.holder, case.label], advice=advice)
    selector = {**{k: None for k in service["spec"]["selector"] if k in OF_CONTROLLERS}, key: writer}
    advice = Fix(
        f"If Service {call.name} is meant for writes, let it select the primary, by {key}={writer}. Leave the copies read-only",
        (Patch(ObjectRef("Service", call.namespace, call.name), {"spec": {"selector": selector}}),),
        "all its clients then call the primary",
    )
    return assessment.finding(ID, TITLE, sentence, objects=[f"Service/{call.name}", case.label], advice=advice)


def _roles_of(pods: list[Obj]) -> tuple[str, str, str] | None:
    """Return the label that tells primary and copies apart, with a value of each, if both are among the pods; else None."""
    labels = [p["metadata"].get("labels") or {} for p in pods]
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
    pods = [(p["metadata"]["name"], p["metadata"]["labels"].get(key)) for p in ready_behind(case.evidence, service)]
    copies = ", ".join(name for name, value in pods if value != writer)
    assessment.supports(0.85, f"{selected} selects {copies} ({key}={copy}), too", f"Service/{call.name} spec.selector")
    return assessment.finding(
        ID,
        "A Service sends writes to the read-only copies, too",
        f"Service {call.name}, to which {case.label} writes, selects the primary and its read-only copies alike: its selector lacks {key}={writer}",
        objects=[f"Service/{call.name}", case.label],
        advice=Fix(
            f"Let Service {call.name} select only the primary, by {key}={writer}. Leave the copies read-only",
            (
                Patch(
                    ObjectRef("Service", call.namespace, call.name), {"spec": {"selector": {key: writer}}}, "strategic"
                ),
            ),
            "what only reads there loses the copies: give it a Service of theirs",
        ),
    )


def _became_a_copy(case: Case) -> Hypothesis | None:
    """Find a server that has become a copy of another one while others write to it, at itself and at those."""
    if _turned(case) is not None:
        clients = (Case(case.evidence, w) for w in workloads(case.evidence, case.namespace) if w is not case.obj)
        complaints = [(c, p) for c in clients if (p := logged(c, "read-only")) is not None]
        found = [(c, p) for c, p in complaints if case.obj in possible_servers(c, p.message)]
        if found:
            # Others repeat what the one that writes has answered.
            return _copied(case, *min(found, key=lambda f: "rpc error" in f[1].message.text), None)
    problem = logged(case, "read-only")
    for server in possible_servers(case, problem.message) if problem is not None else ():
        if problem is not None and _turned(Case(case.evidence, server)) is not None:
            by = ObjectRef.of(server)
            return _copied(Case(case.evidence, server), case, problem, by)
    return None


def _turned(server: Case) -> tuple[PodState, LogLine, str] | None:
    """Return the pod that has become a copy according to its log, the line, and of which server; None if there is none."""
    for pod in server.in_stage("ready"):
        for container in pod.pod["spec"].get("containers") or ():
            if not may_say(server.evidence, pod.pod, container["name"], COPY_WORDS):
                continue
            lines = log_of(server.evidence, pod.pod, container["name"])
            last = next((w for w in reversed(lines) if BECAME.search(w.text) or LEADS.search(w.text)), None)
            if last is not None and BECAME.search(last.text):
                others = (m for w in lines if (m := BECAME.search(w.text)) and (m["of"] or m["of2"]))
                return pod, last, next((m["of"] or m["of2"] for m in others), "")
    return None


def _copied(server: Case, client: Case, problem: LoggedProblem, by: ObjectRef | None) -> Hypothesis | None:
    turned = _turned(server)
    assert turned is not None
    pod, line, of = turned
    assessment = assess_complaint(problem)
    assessment.supports(0.8, f"{pod.name} says: {line.text[:200]}", f"log of {pod.label}", line.at)
    call = called_server(client, problem.message)
    where = f"{call.where} of {client.name}" if call is not None else f"the address in {client.name}"
    summary = f"Decide which of the two takes the writes. If it is {of or 'the other one'}, let {where} name that one"
    commands: tuple[Step, ...] = (logs(pod.name, server.namespace),)
    if call is not None and of and service_named(server.evidence, of, server.namespace):
        commands = correct_setting(client, call.address.setting, call.host, of).steps
    return assessment.finding(
        ID,
        "A server has become a read-only copy of another one",
        f"{server.label} has become a read-only copy{f' of {of}' if of else ''} and takes no more writes, with which {client.label} fails",
        objects=[server.label, pod.label, client.label],
        advice=Fix(
            summary, commands, "if both take writes, their data part; a restart empties a server without a volume"
        ),
        caused_by=by,
    )


def _writer(case: Case, call: Call) -> str:
    """Return the Service for writes beside one for reading; "" if the name of the called Service does not say that it is for reading."""
    words = words_of(call.name)
    if not COPIES & {*words}:
        return ""
    stem = [w for w in words if w not in COPIES]
    names = [
        s["metadata"]["name"]
        for s in case.evidence.list("services", call.namespace)
        if s["metadata"]["name"] != call.name
    ]
    same = [n for n in names if [w for w in words_of(n) if w not in WRITERS] == stem]
    return max(same, key=lambda n: len(WRITERS & {*words_of(n)}), default="")


OFF = {"1": "0", "on": "off", "true": "false", "yes": "no"}


def _turn_off(server: Case, setting: Setting) -> Iterator[Patch]:
    """Yield the commands that turn a setting off where it is written as one text; none if it is written otherwise."""
    off, (kind, _, name) = OFF[setting.value.lower()], setting.holder.partition("/")
    if setting.container:
        yield set_env(server.obj, setting.container, {setting.key: off})
        return
    holder = server.evidence.get("configmaps", server.namespace, name) if kind == "ConfigMap" else server.template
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
