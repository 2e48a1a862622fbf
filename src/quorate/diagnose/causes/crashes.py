"""Causes for which a container crashes."""

from quorate.diagnose.case import Case, clause, names
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.problems import LAST_WORDS, LoggedProblem, logged, logged_problems
from quorate.diagnose.pods.crashes import Crash, denied_huge_pages, describe_exit, largest_crash, log_command
from quorate.diagnose.pods.files import is_hidden, mount_at, source_of
from quorate.diagnose.pods.probes import concerns
from quorate.diagnose.rollouts import advice_with_rollback
from quorate.kube.clock import SECOND
from quorate.kube.objects import WORKLOADS, field_at, labels_of, status_of
from quorate.kube.regexes import lazy_regex
from quorate.model.command import get
from quorate.model.fix import Fix, Patch
from quorate.model.redaction import redact
from quorate.model.unknown_fields import is_from_text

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
