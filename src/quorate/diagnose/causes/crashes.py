"""Causes for which a container crashes."""

import re

from quorate.diagnose.case import Case, clause, names
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.messages import CONTRAST
from quorate.diagnose.logs.problems import (
    LAST_WORDS,
    OF_CLIENTS,
    STILL,
    LoggedProblem,
    called_server,
    logged,
    logged_problems,
    passes_on,
    possible_servers,
    runs,
    server_of,
)
from quorate.diagnose.network.calls import service_named
from quorate.diagnose.network.dns import several_unreached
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
from quorate.diagnose.pods.files import given_file, is_hidden, mount_at, source_of
from quorate.diagnose.pods.images import NAMED_IMAGE
from quorate.diagnose.pods.probes import concerns
from quorate.diagnose.rollouts import (
    advice_with_rollback,
    cite_update,
    latest_changes,
    undo_patch,
    update_that_began_it,
)
from quorate.diagnose.workload import workload_of
from quorate.kube import Obj
from quorate.kube.clock import SECOND
from quorate.kube.objects import WORKLOADS, containers_in, field_at, label_of, labels_of, name_of, status_of
from quorate.kube.pod import is_ready
from quorate.kube.regexes import lazy_regex
from quorate.model.command import get
from quorate.model.components import network_down_on
from quorate.model.fix import Fix, ObjectRef, Patch
from quorate.model.logs.messages import PEER_KINDS, LogMessage
from quorate.model.logs.quoted_errors import deciding_error
from quorate.model.redaction import redact
from quorate.model.unknown_fields import UNNAMED_CONTAINER, is_from_text
from quorate.software.log_phrases import ADVICE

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


_PROGRAM = lazy_regex(r'exec: "([^"]+)"|exec (/\S+?):')
_NO_PROGRAM = lazy_regex(r"^-|\s")
"""Options, or a program together with its arguments."""
_PROBLEMS = (
    ("executable file not found", "is not in the image"),
    ("no such file or directory", "is not in the image, or the interpreter that its first line names"),
    ("permission denied", "is not executable, or is a directory"),
    ("exec format error", "is built for another architecture, or is a script without #! in its first line"),
)
"""What container runtimes say of a program that they cannot start."""

NOT_BEGUN = (
    "Correct what the runtime names at the end of its message. If it names nothing of this pod, and other pods on the node fail alike, look at "
    "the log of the runtime there (journalctl -u containerd)"
)


@cause("The container's command cannot be run", "start", "mechanism", needs=("pods", "events"))
def crash_command(case: Case) -> Hypothesis | None:
    """The container's command does not exist or cannot be executed."""
    crash = largest_crash(
        case,
        lambda c: (
            (
                c.exit is not None
                and (c.exit.code in (126, 127) or c.exit.reason in ("StartError", "ContainerCannotRun"))
            )
            or c.first.reason in ("RunContainerError", "StartError", "ContainerCannotRun")
        ),
        with_init=True,
    )
    if crash is None:
        return None
    pod = crash.first
    command = pod.container_spec().get("command") or pod.container_spec().get("args")
    assessment = crash.assess(0.93)
    if pod.message and pod.reason != "CrashLoopBackOff":
        assessment.notes(pod.message, f"{pod.status_path}.state.waiting")
    command_text = f" ({redact(' '.join(map(str, command)))[:80]})" if command else ""
    stated = f"{pod.message}\n{crash.exit.message if crash.exit is not None else ''}"
    program = _PROGRAM.search(stated)
    problem = next((text for word, text in _PROBLEMS if word in stated), "") if program else ""
    if problem.startswith("is not in the image") and (image := pod.container_spec().get("image")):
        problem = problem.replace("the image", f"the image {image}", 1)
    reason = (
        f"{program[1] or program[2]} {problem}" if program and problem else f"{describe_exit(crash.exit)}{command_text}"
    )
    summary = (
        "Correct command and args. Exit code 127: the file is not in the image. 126: it is not executable, or is "
        "built for another architecture"
    )
    if program and _NO_PROGRAM.search(program[1] or "") and (meaning := case.meaning_of(stated)) is not None:
        reason, summary = f"{meaning.text}: {program[1]}", meaning.advice
    title = ""
    if not program and (crash.exit is None or crash.exit.code not in (126, 127)) and pod.message:
        # The runtime fails before it comes to the command.
        message = crash.exit.message if crash.exit is not None and pod.reason == "CrashLoopBackOff" else ""
        meaning = case.meaning_of(message or pod.message)
        reason = message or pod.message
        summary = NOT_BEGUN
        title = "The container runtime of the node cannot start the container"
        if meaning is not None and meaning.is_exact:
            reason, summary, title = f"{meaning.text}: {meaning.line}", meaning.advice or summary, meaning.title(title)
    path = (program[1] or program[2]) if program and "no such file" in stated else ""
    is_of_image = not pod.container_spec().get("command") and not is_from_text(pod.pod)
    if path and is_hidden(case, pod.spec, pod.container_spec(), path, is_of_image=is_of_image):
        folder, volume = mount_at(pod.spec, pod.container_spec(), path) or ("", {})
        reason = f"{source_of(volume)} is mounted at {folder} and hides {path}, which the image has there"
        summary = f"Mount {source_of(volume)} at a folder of its own"
    sentence = f"{names(crash.pods)} cannot run{f' init container {pod.container}' if pod.init else ''}: {reason}"
    advice = advice_with_rollback(case, summary, log_command(case, pod))
    return assessment.finding(sentence, advice, title=title)


def _signal(crash: Crash) -> int:
    if crash.exit is None or crash.exit.reason == "OOMKilled" or crash.killed_by:
        return 0
    return crash.exit.signal or (crash.exit.code - 128 if 128 < crash.exit.code < 160 else 0)


@cause("The container is killed by a signal", "run", "symptom", needs=("pods", "events"))
def crash_signal(case: Case) -> Hypothesis | None:
    """A signal ends the container: the program is faulty, or something outside kills it."""
    crash = largest_crash(case, lambda c: _signal(c) not in (0, 9))
    if crash is None:
        return None
    if (denied := denied_huge_pages(case, crash)) is not None:
        return denied
    pod, signal = crash.first, _signal(crash)
    if signal == 6 and any(
        p.decides and p.message.lines_after <= LAST_WORDS and p.first in crash.pods for p in logged_problems(case)
    ):
        return None  # A program aborts by itself, and this one has said why.
    assessment = crash.assess(0.9)
    summary = {
        11: "The program accesses invalid memory: report it with a core dump. A build for another architecture fails so too",
        6: "The program aborted, perhaps after a failed assertion: its log says why",
        15: "Something outside stopped the container: look for a liveness probe, a script or a sidecar that does it",
    }.get(signal, "A signal ended the program: its log may say why")
    sentence = f"{clause(crash.pods, 'crashes')}: {describe_exit(crash.exit)}"
    advice = advice_with_rollback(case, summary, log_command(case, pod))
    return assessment.finding(sentence, advice)


NO_PROGRAM = (1, 126, 128, 255)
"""Exit codes with which runtimes and shells say that they could not run it."""


@cause("Exec format error: the binary is for another architecture", "start", needs=("pods", "nodes"))
def wrong_architecture(case: Case) -> Hypothesis | None:
    """A program of an image does not run on the processor of its node: it is of another architecture, or needs a newer one."""
    problem = logged(case, "exec-format", "old-processor")
    if problem is None:
        return _by_nodes(case)
    image = problem.spec.get("image") or "its image"
    if problem.kind == "old-processor":
        return _old_processor(case, problem, image)
    here = {a for p in problem.pods if (a := _architecture(case, p.node))}
    runs = {a for p in case.in_stage("ready") if (a := _architecture(case, p.node))} - here
    assessment = problem.assess().suggests("the kernel cannot run programs of another architecture", problem.where)
    nodes = ", ".join(sorted({p.node for p in problem.pods}))
    objects = [*problem.labels, case.label, *(f"Node/{p.node}" for p in problem.pods if p.node)]
    if runs:
        assessment.suggests(
            f"its other pods run on nodes with {', '.join(sorted(runs))}", "Node status.nodeInfo.architecture"
        )
        right = sorted(runs)[0]
        sentence = (
            f"{names(problem.pods)} cannot run: {image} holds a program for {right}, and {nodes} is {', '.join(here)}"
        )
        return assessment.finding(sentence, _keep_on(case, right, ", ".join(here)), objects)
    file = problem.named("file")
    if len(here) > 1 and file:
        # No image has programs of one more architecture than its nodes: the kernel does not take the file for a program at all.
        sentence = (
            f"{names(problem.pods)} cannot run: {file} in {image} is a program for none of {', '.join(sorted(here))}"
        )
        summary = (
            f"If {file} is a script, let it begin with #!/bin/sh; else build it for the architectures of the nodes"
        )
    else:
        on = f", which is {', '.join(here)}" if here else ""
        sentence = f"{names(problem.pods)} cannot run: the program in {image} is of another architecture than {nodes or 'its node'}{on}"
        summary = (
            f"Build the image for the architecture of the nodes (docker build --platform linux/{min(here, default='<architecture>')}), or run "
            "the pods on nodes of its own"
        )
    if file.endswith(".sh") and len(here) < 2:
        summary += f". If {file} is a script, it may also lack its first line, #!/bin/sh"
    return assessment.finding(sentence, Fix(summary, (get("nodes", L="kubernetes.io/arch"),)), objects)


def _keep_on(case: Case, right: str, wrong: str) -> Fix:
    summary = f"Build the image for {wrong} too, or keep the pods on nodes with {right}"
    return Fix(
        summary,
        (
            Patch(
                case.ref, {"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/arch": right}}}}}, "strategic"
            ),
        )
        if case.kind in WORKLOADS
        else (),
        "its pods are replaced",
    )


def _by_nodes(case: Case) -> Hypothesis | None:
    """Find it without a log: the same pods end at once on each node of one architecture, and run on those of another."""
    pods = case.in_stage("crashing", "init")
    ready = [p for p in case.in_stage("ready") if pods and case.hash_of(p) == case.hash_of(pods[0])]
    here, runs = ({_architecture(case, p.node) for p in found} for found in (pods, ready))
    at_once = all(p.exit is not None and p.exit.code in NO_PROGRAM and p.exit.duration in (0, SECOND) for p in pods)
    if (
        len(here) != 1
        or len(runs) != 1
        or here == runs
        or "" in here | runs
        or not at_once
        or case.kind == "StatefulSet"
    ):
        return None
    if any(case.log_of(p) for p in pods):
        return None  # The program has run, and says something else.
    (wrong,), (right,) = here, runs
    assessment = Assessment().suggests(
        f"{names(pods)} ended as soon as they were started", pods[0].status_path, pods[0].since
    )
    assessment.suggests(
        f"all that fail are on nodes with {wrong}, all that run on {right}", "Node status.nodeInfo.architecture"
    )
    assessment.missing('its log was not read, which would say "exec format error"')
    image = pods[0].container_spec().get("image") or "its image"
    sentence = f"{names(pods)} cannot run: {image} probably holds a program for {right}, and it fails on each node with {wrong}"
    return assessment.finding(sentence, _keep_on(case, right, wrong), [*pods, case])


def _old_processor(case: Case, problem: LoggedProblem, image: str) -> Hypothesis | None:
    nodes = sorted({p.node for p in problem.pods if p.node})
    sentence = f"{names(problem.pods)} cannot run: {image} needs a newer processor than {', '.join(nodes) or 'its node'} has: {problem.text}"
    advice = Fix(
        "Run it on nodes with newer processors (virtual machines may hide what theirs can do), or take a version that needs less",
        (get("nodes", L="node.kubernetes.io/instance-type"),),
    )
    return problem.assess().finding(sentence, advice, [*problem.pods, case, *(f"Node/{n}" for n in nodes)])


def _architecture(case: Case, node: str) -> str:
    """Return "amd64" or "arm64"; "" if the node was not read."""
    found = case.node_named(node) or {}
    labels = labels_of(found)
    return str((status_of(found).get("nodeInfo") or {}).get("architecture") or labels.get("kubernetes.io/arch") or "")


@cause("The postStart hook of a container fails", "start", needs=("pods", "events"))
def post_start_failed(case: Case) -> Hypothesis | None:
    """The postStart hook of a container fails, and the kubelet kills the container each time."""
    # Where the application ends by itself, a hook that needs it fails, too: then the exit code is that of no signal.
    for pod in case.in_stage("crashing"):
        events = [e for e in case.events_of(pod.pod, "FailedPostStartHook") if concerns(e, pod.container)]
        is_killed = pod.exit is None or (pod.exit.code in (0, 137, 143) and pod.exit.reason != "OOMKilled")
        if not is_killed or (not events and pod.reason != "PostStartHookError"):
            continue
        text, where = (
            (events[-1].message, f"event on {pod.label}") if events else (pod.message or pod.reason, pod.status_path)
        )
        assessment = Assessment().proves(text.strip()[:300], where, pod.since)
        hook = field_at(pod.container_spec(), "lifecycle", "postStart")
        command = " ".join(map(str, (hook.get("exec") or {}).get("command") or ()))
        pods = [p for p in case.in_stage("crashing") if p.container == pod.container]
        sentence = (
            f"{clause(pods, 'is')} killed at each start: the postStart hook of container {pod.container} "
            f"{f'(`{redact(command)[:120]}`) ' if command else ''}fails"
        )
        summary = "Correct the hook. It runs as soon as the container does, so it has to wait by itself for what it needs of the application"
        advice = advice_with_rollback(case, summary, log_command(case, pod))
        return assessment.finding(sentence, advice, [*pods, case])
    return None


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
