"""What happens to a workload, where no cause says why."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from functools import lru_cache

from quorate.diagnose.case import Case, clause, names
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.messages import CONTRAST, unfinished_work
from quorate.diagnose.logs.problems import OF_CLIENTS, STILL, LoggedProblem, logged, logged_problems
from quorate.diagnose.logs.refusals import waiting
from quorate.diagnose.network.calls import all_callers_of, service_named
from quorate.diagnose.network.dns import several_unreached
from quorate.diagnose.network.servers import called_server, passes_on, possible_servers, runs, server_of
from quorate.diagnose.network.settings import pod_spec, setting_in
from quorate.diagnose.nodes.states import lost_node_in
from quorate.diagnose.pods.containers import words
from quorate.diagnose.pods.crashes import (
    ERROR_LINE,
    Crash,
    crashes,
    denied_huge_pages,
    describe_exit,
    find_churn,
    largest_crash,
    log_command,
)
from quorate.diagnose.pods.files import given_file
from quorate.diagnose.pods.images import NAMED_IMAGE
from quorate.diagnose.pods.probes import TOO_SLOW, group_probe
from quorate.diagnose.rollouts import (
    advice_with_rollback,
    cite_update,
    latest_changes,
    undo_patch,
    update_that_began_it,
)
from quorate.diagnose.telemetry import DEGRADED, signs_about, troubled_callers, troubled_server
from quorate.diagnose.workload import ROLLED_OUT, pods_of, workload_of
from quorate.kube import Obj
from quorate.kube.clock import HOUR
from quorate.kube.objects import WORKLOADS, containers_in, label_of, name_of, uid_of
from quorate.kube.pod import is_ready
from quorate.kube.regexes import lazy_regex
from quorate.kube.times import human_duration
from quorate.model.command import kubectl
from quorate.model.components import network_down_on
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import Fix, ObjectRef
from quorate.model.logs.lines import LogLine, searcher
from quorate.model.logs.messages import (
    ASIDE,
    PEER_KINDS,
    LogMessage,
    is_probed,
    is_request,
    log_of,
    message_in,
    phrases_for,
)
from quorate.model.logs.quoted_errors import deciding_error
from quorate.model.redaction import redact
from quorate.model.unknown_fields import UNNAMED_CONTAINER, is_from_text
from quorate.model.wording import plural, verb
from quorate.software.log_phrases import ADVICE, built_in_files
from quorate.software.servers import runs_one_of

ELSEWHERE = (126, 127, 137)
"""Exit codes that other causes explain."""


_SHELL = lazy_regex(
    r"(?:^|/)(?:busybox|alpine|ubuntu|debian|centos|fedora|bash|amazonlinux|rockylinux|almalinux)(?:[:@]\S*)?$"
)
"""Images that run nothing but a shell."""


def _own(crash: Crash) -> bool:
    if crash.killed_by or crash.first.reason in ("RunContainerError", "StartError", "ContainerCannotRun"):
        return False
    if crash.exit is None:
        return True
    return (
        crash.exit.code not in ELSEWHERE
        and crash.exit.reason not in ("OOMKilled", "StartError")
        and not 128 < crash.exit.code < 160
    )


@cause("The application exits with an error", "run", "symptom", needs=("pods", "events"))
def crash_application(case: Case) -> Hypothesis | None:
    """The application exits with an error."""
    crash = largest_crash(case, _own)
    if crash is None:
        return _ends_at_once(case)
    if (denied := denied_huge_pages(case, crash)) is not None:
        return denied
    pod = crash.first
    assessment = crash.assess(0.88)
    if crash.exit is None:
        assessment.missing("no termination is recorded, so the exit code is not known")
    if not crash.log_lines:
        assessment.missing("its log was not read")
    cite_update(assessment, case, crash.pods, 0.3, "crash; older pods are ready")
    last = f": {crash.log_lines[-1]}" if crash.log_lines else ""
    if crash.exit is not None and crash.exit.code == 0 and (command := words(pod.container_spec())):
        last = f": its command `{redact(command)[:120]}` comes to an end"
    elif last and not ERROR_LINE.search(last) and not CONTRAST.search(last) and not _is_known(case, crash):
        last = f", and the last line of its log names no error{last}"
    setting = setting_in(case.settings, last)
    last += f" ({setting.where})" if setting is not None else ""
    file = given_file(pod.spec, pod.container_spec(), crash.log_lines[-1]) if crash.log_lines else None
    last += f" ({file[0]} comes from {file[1]})" if file is not None and setting is None else ""
    ended = (
        "exits without an error, but should keep running"
        if crash.exit is not None and crash.exit.code == 0
        else f"ends with {describe_exit(crash.exit)}"
        if crash.exit is not None
        else f"waits with {pod.reason or 'a restart'}, and no termination is recorded"
    )
    sentence = f"{clause(crash.pods, 'crashes')}: container {pod.container} {ended}{last}"
    if change := update_that_began_it(case):
        sentence += f"; {change}"
    image = _only_shell(case, crash)
    if image:
        sentence = f"{clause(crash.pods, 'crashes')}: image {image} runs only a shell, which ends at once, as nobody types into it"
    what = (
        "Give it a command that keeps running. If its work is done once, or from time to time, make it a Job or a CronJob"
        if image or (crash.exit is not None and crash.exit.code == 0)
        else "Read the last lines of its log, and fix the error that they report"
    )
    advice = advice_with_rollback(case, what, log_command(case, pod))
    title = "The container has no command" if image else ""
    if crash.exit is not None and crash.exit.code == 0 and not image:
        title = "The container exits instead of staying up"
        # What it runs was changed, and the program before did not end.
        if len(case.revisions) > 1 and any(c.what.startswith(("command", "args")) for c in latest_changes(case)):
            to = case.revisions[-2]
            summary = f"Go back to revision {to.number}, or give it a command that keeps running"
            advice = Fix(summary, (undo_patch(case, to),), "its pods are replaced")
    return assessment.finding(sentence, advice, title=title)


def _only_shell(case: Case, crash: Crash) -> str:
    """Return the image if it runs only a shell, and the container names no command of its own; else ""."""
    spec = crash.first.container_spec()
    if spec.get("command") or spec.get("args") or crash.log_lines or (crash.exit is not None and crash.exit.code > 0):
        return ""
    pulled = (
        found[1]
        for e in case.events_of(crash.first.pod, "Pulling", "Pulled")
        if (found := NAMED_IMAGE.search(e.message))
    )
    image = str(spec.get("image") or next(pulled, ""))
    return image if _SHELL.search(image) else ""


def _ends_at_once(case: Case) -> Hypothesis | None:
    """Detect the crash by events alone: the controller replaces each failed pod before it can be read."""
    loop = find_churn(case)
    if loop is None or crashes(case):
        return None
    assessment = Assessment().suggests(
        f"{loop.pod} failed and was re-created {loop.times} times", loop.where, loop.since
    )
    if not case.ready:
        assessment.notes("none of its pods is ready")
    assessment.missing("no failed pod was read, so the exit code is not known")
    sentence = f"{loop.pod} of {case.label} ends soon after each start and has been re-created {loop.times} times"
    advice = advice_with_rollback(
        case, "Read what it logs before it ends", case.show_logs(case.resource, all_containers=True)
    )
    return assessment.finding(sentence, advice, [case, *(p.label for p in case.pods if p.name == loop.pod)])


def _is_known(case: Case, crash: Crash) -> bool:
    """Whether the last line of the log is a known complaint: many of those have no word such as "error"."""
    return any(p.text in crash.log_lines[-1] for p in logged_problems(case))


LEFT = {
    "connection-gone": "Read the log of that server at the same time: it may have restarted, or closes idle connections. Its developers should let it reconnect",
    "gave-up": "Check that the server runs and can be reached from the pod",
    "leak": "Close the connections where the stack trace of the leak says: a larger pool only delays it",
    "memory-limit": "Raise its memory limit, or let it take less",
    "migration": "See what the migration wants to change, and compare that with the schema. Copy the database first",
}
"""What to do about kinds with a cause of their own, where that does not apply."""


SERVICE = lazy_regex(
    r'\bserviceName (?P<name>[\w-]+)|\bService "(?:(?P<space>[\w-]+)/)?(?P<named>[\w-]+)" does not have'
)
"""How Traefik and ingress-nginx name a Service behind which they find no pods."""


IN_NAMESPACE = lazy_regex(r"\bnamespace ([\w-]+)")


_HOST = lazy_regex(r"//(?:[^\s/@]*@)?([a-z][\w.-]*)", re.I)


@cause("The log reports an error", "run", "symptom", needs=("pods", "services"))
def logged_error(case: Case) -> Hypothesis | None:
    """The log of an application says what is wrong, and no other cause is about that."""
    problem = logged(case, *ADVICE) or _explained(case)
    if problem is None:
        return _quoted(case) if not logged_problems(case) else None
    if (unreached := several_unreached(case, problem)) is not None:
        return unreached
    message = problem.message
    call = called_server(case, message) if message.kind in PEER_KINDS else None
    address = f"{problem.named('host')}:{problem.named('port')}".strip(":")
    address = address or (call.text if call is not None else "")
    is_of_client = message.phrase.servers and not runs(case.obj, message.phrase.servers)
    server = server_of(case, message) if message.kind in OF_CLIENTS or is_of_client else None
    lacks = f" ({label_of(server)} runs {_image_of(server)})" if server is not None and message.kind == "plugin" else ""
    # The address of a pod says nothing to a reader.
    who = f", {label_of(server)}" if server is not None and address[:1].isdecimal() else ""
    peer = f" ({address}{who})" if address and f"({problem.named('host')})" not in message.meaning else ""
    sentence = f"{problem.state}: {message.meaning}{lacks or peer}: {message.text}"
    sources = _sources(problem)
    if sources:
        sentence += f" ({', '.join(f'{name} comes from {source}' for name, source in sources.items())})"
    flag, config_maps = _repeated_flags(case, message)
    if config_maps:
        sentence += f". {' and '.join(config_maps)} set {flag}"
    command = problem.log_command
    objects = [*problem.labels, case.label, *([f"Service/{call.name}"] if call is not None else [])]
    objects += [*([label_of(server)] if server is not None else []), *sources.values()]
    objects = [*config_maps, *([label_of(server)] if lacks and server is not None else []), *objects]
    # Where the node's own network fails, its pods reach nobody, and those on other nodes do.
    is_unreached = message.kind in ("refused", "unresolved")
    # What a server says of itself outranks what its clients say of it.
    suspect = network_down_on(case.evidence, problem.first.node) if is_unreached else None
    if suspect is None and (node := lost_node_in(case.evidence, message.text)):
        suspect = ObjectRef("Node", "", node)
    if suspect is None:
        # What is wrong with the server that it calls, or with one behind that, comes first.
        servers = possible_servers(case, message) if message.kind in PEER_KINDS else []
        behind = passes_on(case, message) if message.kind in PEER_KINDS else None
        at = behind or server or (servers[0] if len(servers) == 1 else None)
        suspect = ObjectRef.of(at) if at is not None and at is not case.obj else None
    suspect = suspect or _unserved(case, message)
    if suspect is None and server is None and message.kind == "refused":
        suspect = _unavailable_server(case, message) or _namesake(case, message)
    return problem.assess().finding(
        sentence,
        problem.advice(ADVICE.get(message.kind) or LEFT[message.kind], command),
        objects,
        title=problem.title(message.meaning),
        suspect=suspect,
        severity="notice" if _only_waits(case, problem, server) else "problem",
    )


def _only_waits(case: Case, problem: LoggedProblem, server: Obj | None) -> bool:
    """Whether a ready pod is refused by a server whose pods are all in their first start, for no longer than their probes allow."""
    if server is None or problem.kind != "refused" or problem.first.stage != "ready":
        return False
    called = case.other(server)
    return bool(called.pods) and all(
        p.stage == "unready"
        and not p.restarts
        and not p.was_ready
        and not p.in_stage_for(case.now, called.startup_limit(p))
        for p in called.pods
    )


def _image_of(server: Obj) -> str:
    """Return the image of a server's first container."""
    return str(next((c.get("image") for c in containers_in(pod_spec(server))), None) or "an unknown image")


def _explained(case: Case) -> LoggedProblem | None:
    """Return what the causes of these kinds leave: they need a pod that runs, and for a migration one that is not itself at it."""
    problem = logged(case, *LEFT)
    if problem is None or problem.is_running:
        return None
    if problem.kind == "migration":
        return problem if problem.first.init and problem.decides and problem.phrase.meaning else None
    if problem.first.stage == "unseen":
        return problem if problem.phrase.advice else None
    return problem if problem.decides and not problem.message.lines_after else None


def _quoted(case: Case) -> Hypothesis | None:
    """Quote the error that decides in a log that was sent without the state of its pod, and that no phrase explains."""
    for pod in case.in_stage("unseen"):
        for container in [c["name"] for c in pod.containers] or [UNNAMED_CONTAINER]:
            lines = case.log_of(pod, container)
            if text := deciding_error(lines, STILL):
                where = f"log of {pod.label} ({container})"
                assessment = Assessment().suggests(f"its log says: {text[:300]}", where)
                assessment.missing("no phrase that is known explains this error, and the state of the pod was not read")
                summary = "Look up this message in the documentation of the software, and check the setting or file that it names"
                command = case.show_logs(pod.name, container, previous=True)
                return assessment.finding(
                    f"the log of {pod.name} says: {text[:500]}",
                    Fix(summary, (command,)),
                    [pod],
                    title="The log contains an error",
                )
    return None


def _repeated_flags(case: Case, message: LogMessage) -> tuple[str, list[str]]:
    """Return the flag of which there is one too many, and the ConfigMaps that set it, the newest first; none if it is only one."""
    word = re.match(r"\w+", message.named("value")) if message.kind == "twice" else None
    if word is None:
        return "", []
    flag = re.compile(rf"\b(?:is)?[_-]?{word[0]}[\"']?\s*[:=]\s*[\"']?true\b", re.I)
    found, text = [], ""
    for config_map in case.listed("configmaps"):
        if match := flag.search("\n".join(map(str, (config_map.get("data") or {}).values()))):
            meta, text = config_map["metadata"], match[0]
            found.append((str(meta.get("creationTimestamp") or ""), f"ConfigMap/{meta['name']}"))
    return (text, [name for _, name in sorted(found, reverse=True)]) if len(found) > 1 else ("", [])


def _sources(problem: LoggedProblem) -> dict[str, str]:
    """Return the variables that the message names, each with the Secret or ConfigMap from which it comes."""
    found = {}
    for variable in problem.spec.get("env") or ():
        for kind, field in (("Secret", "secretKeyRef"), ("ConfigMap", "configMapKeyRef")):
            source = (variable.get("valueFrom") or {}).get(field)
            if source and re.search(rf"\b{re.escape(variable['name'])}\b", problem.text):
                found[variable["name"]] = f"{kind}/{source.get('name')}"
    return found


def _unserved(case: Case, message: LogMessage) -> ObjectRef | None:
    """Return the Service behind which an ingress controller finds no pods. A text often leaves out its namespace."""
    unserved = SERVICE.search(message.text)
    if unserved is None:
        return None
    name = unserved["name"] or unserved["named"]
    namespace = unserved["space"] or next(iter(IN_NAMESPACE.findall(message.text)), "")
    found = [s for s in case.evidence.list("services") if name_of(s) == name]
    service = next((s for s in found if s["metadata"].get("namespace") == namespace), None)
    if service is None and len(found) == 1 and is_from_text(found[0]):
        service = found[0]
    return None if service is None else ObjectRef.of(service)


def _unavailable_server(case: Case, message: LogMessage) -> ObjectRef | None:
    """Return the workload without a ready pod that a refused connection meant, where no configuration names it.

    The line names its Service ("http://search:9200/..."), or only one Service of the namespace has that port.
    """
    places = [service_named(case.evidence, host, case.namespace) for host in _HOST.findall(message.text)]
    services = [s for p in places if p is not None and (s := case.evidence.get("services", *p)) is not None]
    if not services and (port := message.named("port")):
        found = case.listed("services")
        services = [s for s in found if any(str(p.get("port")) == port for p in s["spec"].get("ports") or ())]
    if not services and not message.named("host"):
        words = set(re.findall(r"(?<![\w/.-])[a-z][\w-]*", message.text))
        services = [s for s in case.listed("services") if name_of(s) in words]
    if len(services) != 1 or case.ready_behind(services[0]):
        return None
    server = next((w for w in case.servers_of(services[0]) if w is not case.obj), None)
    return None if server is None else ObjectRef.of(server)


def _namesake(case: Case, message: LogMessage) -> ObjectRef | None:
    """Return the workload without a ready pod that is called as the host, in a text without Services."""
    name = message.named("host").partition(".")[0]
    if not name or not case.evidence.text or case.evidence.list("services"):
        return None
    own = re.compile(rf"{re.escape(name)}-(?:\d+|[a-z0-9]{{7,10}}-[a-z0-9]{{5}})")
    pods = [p for p in case.listed("pods") if own.fullmatch(name_of(p))]
    return ObjectRef.of(workload_of(case.evidence, pods[0])) if pods and not any(map(is_ready, pods)) else None


_READINESS = lazy_regex(r"(?:\(combined from similar events\): )?Readiness probe (?:failed|errored): ?")


_OTHER = lazy_regex(r"(Liveness|Startup) probe failed: ?")


_ANSWER = lazy_regex(r"probe failed: (?:Get |dial |HTTP probe|timeout|command |OCI runtime )|probe errored", re.I)
"""What the kubelet itself says of a probe."""


NOT_READY_RECENT = 20
"""So many lines tell how it fares now."""


_WAITS = "Check what the application waits for"


_IN_TIME = "Look at its log and its CPU limit. If it only needs longer for the answer, raise timeoutSeconds of the probe (1 second if it is not set)"


_ANSWERS = (
    (
        r"(?:dial tcp |connect to )\S*?:(\d+)\b.*(?:refused|no route)",
        ": nothing listens on port {}, which its readiness probe asks",
        "Compare the port of the probe with the one on which the program listens, and check what the application waits for",
    ),
    (
        r"server gave HTTP response to HTTPS client",
        ": it answers its readiness probe in plain HTTP, and that asks by HTTPS",
        "Leave scheme: HTTPS out of the probe",
    ),
    (
        r"malformed HTTP response",
        ": it answers its readiness probe, but not in HTTP: mostly the port wants TLS",
        "Set scheme: HTTPS in httpGet of the probe, or ask only whether the port is open (tcpSocket)",
    ),
    (
        r"exec: \"([^\"]+)\": (?:executable file not found|stat |permission denied)",
        ": its readiness probe runs {}, which its image does not have",
        "Let the probe run a program that is in the image, each word as an item of its own, or ask by httpGet or tcpSocket",
    ),
    (
        r"statuscode: (404)",
        ": it answers its readiness probe with status {}: it has no such path",
        "Correct the path of the probe, also with the prefix under which the application serves",
    ),
    (
        r"statuscode: (400)",
        ": it refuses the request of its readiness probe (status {}): mostly the host name in it, which is the address of the pod, or its port wants TLS",
        "Add the host to those that the application answers to (Nextcloud: trusted_domains, Django: ALLOWED_HOSTS), or let the probe send one that it knows "
        "(httpHeaders with Host). If its log speaks of TLS, set scheme: HTTPS",
    ),
    (
        r"statuscode: (401|403)",
        ": it answers its readiness probe with status {}: this path wants a login",
        "Let the probe ask a path that is open to all, such as the one for health, or only whether the port is open (tcpSocket)",
    ),
    (
        r"Readiness probe failed:\s*()$",
        ": its readiness probe fails without a word, mostly as it takes longer than its timeoutSeconds (1 second if it is not set)",
        "Run the command of the probe in the container, and see how long it takes and how it ends. If it only needs longer, raise timeoutSeconds",
    ),
    (r"statuscode: (\d+)", ": it answers its readiness probe with status {}", _WAITS),
)
"""What the kubelet got from a probe, in words, and what to do."""


@cause("A pod runs but does not become ready", "run", "symptom", needs=("pods", "events"))
def not_ready(case: Case) -> Hypothesis | None:
    """A pod runs but does not become ready, and no other cause explains it. An ordered rollout waits for it forever."""
    pods = [p for p in case.in_stage("unready") if case.is_late(p)]
    if not pods:
        return _now_and_then(case)
    pod = pods[0]
    since = case.lasting(pod.since)
    assessment = Assessment().proves(
        f"{names(pods)}: container {pod.container} runs and has not been ready{since}",
        f"{pod.label} condition Ready",
        pod.since,
    )
    probe = pod.container_spec().get("readinessProbe")
    unhealthy = case.events_of(pod.pod, "Unhealthy")
    events = [t for t in unhealthy if _READINESS.match(t.message)]
    # Of a pod that nothing but such an event tells of, the other probes are the reason.
    other = next((m for t in unhealthy if (m := _OTHER.match(t.message))), None) if is_from_text(pod.pod) else None
    if not events and other is not None:
        events = unhealthy[-1:]
    if events:
        assessment.notes(
            f"{events[-1].message.strip()[:200]} ({plural(events[-1].count, 'time')})",
            f"event on {pod.label}",
            events[-1].first,
        )
    elif probe:
        assessment.missing("no event shows the result of the readiness probe")
    if case.usual_start is not None:
        assessment.notes(f"its other pods took {human_duration(case.usual_start)} to become ready")
    cite_update(assessment, case, pods, 0.3, "are affected")
    waits = "; the rollout waits for it" if case.outdated or (case.ordered and case.missing) else ""
    # Only the output of a command is a message of the software itself.
    output = "" if not events or _ANSWER.search(events[-1].message) else _READINESS.sub("", events[-1].message)
    meaning = case.meaning_of(output) if output else None
    answer, summary = _answer(events[-1].message) if events and meaning is None else ("", _WAITS)
    server = waiting(pod) if meaning is None and not answer else None
    lines = case.log_of(pod)
    if (
        meaning is None
        and (work := unfinished_work(lines))
        and not any(w.level in ("error", "fatal") for w in lines[-NOT_READY_RECENT:])
    ):
        answer, server = f": it is still at the work of its start: {work[:200]}", None
        summary = "See in its log whether that work goes on, and let it finish: a restart would begin it again"
    title = ""
    if meaning is None and (shared := group_probe(case, pods)) is not None:
        title, server = "The readiness probe checks the health of the whole cluster", None
        answer = f": the readiness probe asks for the health of the whole group, so one member that is down or catches up makes all unready: {shared[0]}"
        summary = (
            "See in the logs which member the group misses, and let it come back: restart none of the others. Then let the probe ask only for the "
            f"member itself ({shared[1]})"
        )
    if other is not None:
        answer = answer.replace("readiness", other[1].lower())
    sentence = (
        f"{names(pods)} {'runs' if len(pods) == 1 else 'run'} but {verb(pods, 'does')} not "
        f"become ready{since}{waits}{f': {meaning.text}: {meaning.line}' if meaning is not None else answer}"
    )
    ending = [line.text for line in lines if not is_probed(line.text)][-2:]
    if meaning is None and summary == _WAITS and len(ending) == 2 and ending[0] == ending[1]:
        sentence += f"; its log repeats: {ending[0][:200]}"
    advice = advice_with_rollback(
        case,
        meaning.advice if meaning is not None and meaning.advice else summary,
        case.show_logs(pod.name, pod.container),
        case.describe("pod", pod.name),
    )
    if server is not None:
        command = kubectl("exec", pod.name, n=case.namespace).running(*server.check)
        advice = advice_with_rollback(case, server.advice, command)
        return assessment.finding(f"{sentence}: {server.why}", advice, pods, title=server.title)
    title = title if meaning is None else f"{meaning.text[0].upper()}{meaning.text[1:]}"
    return assessment.finding(sentence, advice, pods, title=title)


OFTEN, LONG = 100, 1 * HOUR


def _now_and_then(case: Case) -> Hypothesis | None:
    """Find a readiness probe that fails again and again for hours while the pod stays ready: single answers come too late.

    This holds for pasted text, where somebody asks about it. In a whole cluster such events are too common.
    """
    for pod in case.in_stage("ready"):
        events = [t for t in case.events_of(pod.pod, "Unhealthy") if _READINESS.match(t.message)]
        event = events[-1] if events and is_from_text(pod.pod) else None
        if event is None or event.count < OFTEN or event.last - event.first < LONG:
            continue
        if _READINESS.sub("", event.message).strip() and not TOO_SLOW.search(event.message):
            continue
        text = f"{event.message.strip()} ({plural(event.count, 'time')} in {human_duration(event.last - event.first)})"
        assessment = Assessment().proves(text, f"event on {pod.label}", event.first)
        sentence = (
            f"{pod.name} is ready, and its readiness probe fails now and then: mostly a single answer takes longer than "
            "timeoutSeconds of the probe (1 second if it is not set)"
        )
        advice = Fix(
            "Raise timeoutSeconds of the readiness probe, say to 5, where the pod is defined: for pods of an operator in its custom resource. If the "
            "answers became slower, look at the CPU limit. Keep the probe",
            (case.describe("pod", pod.name),),
        )
        return assessment.finding(sentence, advice, [pod], title="The readiness probe fails now and then")
    return None


def _answer(message: str) -> tuple[str, str]:
    """Return what the kubelet got from the readiness probe (": nothing listens on port 8080 ..."), and what to do about it."""
    for pattern, text, advice in _ANSWERS:
        if found := re.search(pattern, message):
            return text.format(*found.groups()), advice
    return (": it does not answer its readiness probe in time", _IN_TIME) if TOO_SLOW.search(message) else ("", _WAITS)


MAX_PODS = 2


TIMES = 2
"""A single error is what somebody typed."""


REQUESTS_FAIL_STILL = 12
"""So many other messages after the last error say that it is over."""


FEW = 3
"""One of so many errors may be of another kind."""


TELLING = 16
"""Shorter messages are found in others by chance."""


REQUESTS_FAIL_MANY = 0.2
"""With this share of its messages an error that nobody else complains about counts, too."""


THROWN = lazy_regex(
    r"\b[\w.$]*[a-z](?:Exception|Error)\b(?!\w)|\bpanic(?:ked)?\b|\bunhandled\b|\buncaught\b|\bsegfault\b", re.I
)


OF_OTHERS = lazy_regex(
    r"rpc error|RpcException|StatusRuntimeException|RpcError|https?://|HTTP\S*Pool|upstream|status code|time(?:d )?.?out|connect|socket|"
    r"broken pipe|ClientAbort|cancel|unauthori[sz]ed|forbidden|invalid (?:user|password|token|credential)|not found|validation|deprecat",
    re.I,
)
"""Errors that a server or a client of the application causes."""


NO_PAGE = lazy_regex(
    r"RoutingError|No route matches|NoRouteFound|NotFoundHttpException|Http404|NoHandlerFoundException|NoResourceFoundException|"
    r"No static resource|RouteNotFound|Cannot (?:GET|POST|HEAD) /"
)
"""Somebody asked for a page that there is not, as bots do all day."""


WRAPPED = lazy_regex(
    r"rpc error|RpcException|StatusRuntimeException|https?://|connect|refused|time(?:d )?.?out|no such host", re.I
)
"""The message of another server, passed on."""


ANSWERED = lazy_regex(
    r"\b50\d\b(?! ?m?s\b)|internal server error|server error|code = (?:Internal|Unknown)|\bINTERNAL\b|StatusCode\W+Internal",
    re.I,
)
"""How a caller says that it was answered with an error."""


PARTS = lazy_regex(r"[0-9a-f]{6,}|\d+|\"[^\"]*\"|'[^']*'", re.I)
"""What differs when the same error happens again."""


is_thrown, is_wrapped, is_answered = searcher(THROWN), searcher(WRAPPED), searcher(ANSWERED)


@cause("The application returns server errors", "requests", "symptom", needs=("pods", "services"))
def requests_fail(case: Case) -> Hypothesis | None:
    """An application answers requests with errors of its own: its pods are ready, and only logs tell."""
    if case.kind not in WORKLOADS or case.unhealthy_pods or not case.pods:
        return None
    complaints = [text for _, text in _error_answers(case)]
    for pod in case.in_stage("ready")[:MAX_PODS]:
        for container in pod.containers:
            lines = case.log_of(pod, container["name"])
            if not lines or runs_one_of(container, _servers()):
                continue
            found = _repeated_to_callers(lines, complaints) or _own_error(lines)
            if found is not None:
                return _failed_requests(case, pod.name, container["name"], *found)
    return None


@lru_cache(maxsize=1)
def _servers() -> frozenset[str]:
    return frozenset(name for file in built_in_files() for name in file.servers)


def _repeated_to_callers(lines: Sequence[LogLine], complaints: list[str]) -> tuple[LogLine, int, float] | None:
    """Return what the application says itself and its callers repeat as the error that they got: it began here."""
    messages = [w for w in lines if not w.is_frame and len(w.text) >= TELLING and not is_wrapped(w.text)]
    passed_on = [w for w in messages if any(w.text in complaint for complaint in complaints)]
    return (passed_on[-1], len(passed_on), len(passed_on) / len(messages)) if passed_on else None


def _own_error(lines: Sequence[LogLine]) -> tuple[LogLine, int, float] | None:
    """Return the last error that repeats and that no other server is the reason of, how often it happened, and its share of the log."""
    messages = [w for w in lines if not w.is_frame and not is_probed(w.text)]
    errors = [
        (i, w)
        for i, w in enumerate(messages)
        if (w.level in ("error", "fatal") or is_thrown(w.text)) and not NO_PAGE.search(w.text)
    ]
    errors = [(i, w) for i, w in errors if not ASIDE.search(w.text)]
    others = [
        w for _, w in errors[-REQUESTS_FAIL_STILL:] if OF_OTHERS.search(w.text) or message_in(w, phrases_for([w]))
    ]
    # What a server does to it may be the reason of all the rest. A few errors of clients are not.
    if len(others) * FEW > len(errors[-REQUESTS_FAIL_STILL:]) or any(
        is_wrapped(w.text) or message_in(w, phrases_for([w])) for w in others
    ):
        return None
    errors = [(i, w) for i, w in errors if not OF_OTHERS.search(w.text)]
    counts = Counter(PARTS.sub("", w.text) for _, w in errors)
    repeated = [(i, w) for i, w in errors if counts[PARTS.sub("", w.text)] >= TIMES]
    if not repeated or sum(not is_request(w.text) for w in messages[repeated[-1][0] + 1 :]) > REQUESTS_FAIL_STILL:
        return None
    # The exception says more than the line of the framework above it.
    last = next((w for _, w in reversed(repeated) if is_thrown(w.text)), repeated[-1][1])
    return last, counts[PARTS.sub("", last.text)], len(repeated) / len(messages)


def _failed_requests(
    case: Case, pod: str, container: str, error: LogLine, times: int, share: float
) -> Hypothesis | None:
    thrown = is_thrown(error.text) is not None
    weight = (0.5 if thrown else 0.35) + (0.05 if thrown and share >= REQUESTS_FAIL_MANY else 0)
    assessment = Assessment().supports(
        weight, f"its log says {times} times: {error.text[:300]}", f"log of {pod} ({container})", error.at
    )
    for caller, text in list(_error_answers(case))[:2]:
        named = any(re.search(rf"(?<![\w-]){re.escape(name_of(s))}(?![\w-])", text) for s in case.services)
        name = name_of(caller)
        assessment.supports(0.7 if named else 0.3, f"{name} is answered with errors: {text[:200]}", f"log of {name}")
    advice = Fix(
        f"This is for the developers of {case.name}. If it began with a new version or setting, go back to the one before",
        (case.show_logs(pod, container, tail=100), kubectl("rollout", "history", case.resource, n=case.namespace)),
    )
    return assessment.finding(
        f"{case.label} is ready, but requests fail in it: {error.text[:300]}", advice, [case, f"Pod/{pod}"]
    )


def _error_answers(case: Case) -> Iterator[tuple[Obj, str]]:
    """Yield the callers that were answered with errors, with the last line that says so."""
    callers = {uid_of(w): w for s in case.services for w, _ in all_callers_of(case.evidence, s) if w is not case.obj}
    return ((caller, text) for caller in callers.values() if (text := _answered(case.evidence, caller)))


@remembered
def _answered(evidence: Evidence, caller: Obj) -> str:
    """Return the last line of a caller that says that it was answered with an error; "" if there is none."""
    lines = (
        w.text
        for pod in reversed(pods_of(evidence, caller)[:MAX_PODS])
        for container in reversed(containers_in(pod["spec"]))
        for w in reversed(log_of(evidence, pod, container["name"]))
        if not w.is_frame and is_answered(w.text)
    )
    return next(lines, "")


@cause("High latency, errors or packet loss", "requests", "symptom", needs=("services", "pods"))
def service_degraded(case: Case) -> Hypothesis | None:
    """Alerts or metrics show that a workload is slow, fails or loses packets, and nothing else shows why."""
    # Name the workload. If a server that it calls has trouble as well, the diagnosis looks there: the deepest is the suspect.
    signs = [s for s in signs_about(case) if s.kind in DEGRADED] if case.template else []
    if not signs:
        return None
    assessment = Assessment()
    for sign in {s.text: s for s in signs}.values():
        assessment.suggests(sign.text, "metrics", sign.since)
    server = troubled_server(case)
    callers = troubled_callers(case)
    if callers and server is None:
        assessment.suggests(
            f"its callers have trouble as well ({', '.join(callers[:3])}), and no server that it calls has"
        )
    recent = case.show_logs(case.resource, all_containers=True, since="1h", tail=100)
    advice = Fix(
        "Compare its log with the time at which it began",
        (recent, kubectl("rollout", "history", case.resource, n=case.namespace))
        if case.kind in ROLLED_OUT
        else (recent,),
    )
    return assessment.finding(f"{case.label}: {signs[0].text}", advice, suspect=server)
