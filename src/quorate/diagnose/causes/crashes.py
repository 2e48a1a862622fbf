"""Causes for which a container cannot run, or is ended from outside."""

import re

from quorate.diagnose.case import Case, clause, names
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.problems import logged, logged_problems
from quorate.diagnose.pods.containers import words
from quorate.diagnose.pods.crashes import Crash, describe_exit, largest_crash, log_command, signal_of
from quorate.diagnose.pods.files import is_hidden, mount_at, source_of
from quorate.diagnose.pods.images import architecture_advice, architecture_of
from quorate.diagnose.pods.probes import events_about
from quorate.diagnose.rollouts import advice_with_rollback
from quorate.kube.clock import SECOND
from quorate.kube.objects import field_at, resources_of
from quorate.kube.regexes import lazy_regex
from quorate.model.command import get
from quorate.model.fix import Fix
from quorate.model.pod_state import PodState
from quorate.model.redaction import redact
from quorate.model.unknown_fields import is_from_text

_PROGRAM = lazy_regex(
    r'exec(?:: "| (?=/))([^"]+?)"?: (?:stat \S+ )?(executable file not|no such file|permission|exec format)'
)
_PROBLEMS = {
    "executable file not": "is not in {}",
    "no such file": "is not in {}, or the interpreter that its first line names",
    "permission": "is not executable, or is a directory",
    "exec format": "is built for another architecture, or is a script without #! in its first line",
}
"""What container runtimes say of a program that they cannot start."""


@cause("The container's command cannot be run", "start", "mechanism", needs=("pods", "events"))
def crash_command(case: Case) -> Hypothesis | None:
    """The container's command does not exist or cannot be executed."""
    crash = largest_crash(
        case, lambda c: c.ended_by == "runtime" or (c.exit and c.exit.code in (126, 127)), with_init=True
    )
    if crash is None:
        return None
    pod, assessment = crash.first, crash.assess()
    stated = (pod.message if pod.reason != "CrashLoopBackOff" else "") or (pod.exit.message if pod.exit else "")
    if stated:
        assessment.proves(stated, pod.status_path)
    title, reason, summary = _why_not_run(case, crash, stated)
    sentence = f"{names(crash.pods)} cannot run{f' init container {pod.container}' if pod.init else ''}: {reason}"
    return assessment.finding(sentence, advice_with_rollback(case, summary, log_command(case, pod)), title=title)


def _why_not_run(case: Case, crash: Crash, stated: str) -> tuple[str, str, str]:
    """Return a title, the reason and advice."""
    pod, container = crash.first, crash.first.container_spec()
    summary = "Correct command and args: the program must be in the image, and executable"
    program, meaning = _PROGRAM.search(stated), case.meaning_of(stated)
    if meaning is not None and meaning.is_exact and (program is None or re.search(r"^-|\s", program[1])):
        return meaning.title(), f"{meaning.text}: {meaning.line}", meaning.advice or summary
    if program is not None:
        is_of_image = not container.get("command") and not is_from_text(pod.pod)
        if program[2] == "no such file" and is_hidden(case, pod.spec, container, program[1], is_of_image=is_of_image):
            folder, volume = mount_at(pod.spec, container, program[1]) or ("", {})
            reason = f"{source_of(volume)} is mounted at {folder} and hides {program[1]}, which the image has there"
            return "", reason, f"Mount {source_of(volume)} at a folder of its own"
        image = f"the image {container.get('image') or ''}".strip()
        return "", f"{program[1]} {_PROBLEMS[program[2]].format(image)}", summary
    if stated and crash.ended_by == "runtime":
        summary = "Correct what the runtime names at the end of its message. If other pods of the node fail alike, read its log there (journalctl -u containerd)"
        return "The container runtime of the node cannot start the container", stated, summary
    detail = crash.log_lines[-1] if crash.log_lines else redact(words(container))[:80]
    return "", f"{describe_exit(crash.exit)}{f' ({detail})' if detail else ''}", summary


SIGNAL_ADVICE = {
    6: "The program aborted, perhaps after a failed assertion: its log says why",
    7: "See whether /dev/shm is full",
    9: "Something killed it: look for the OOM killer in the log of the node (dmesg), and for a script or tool that does it",
    11: "The program accesses invalid memory: report it with a core dump. A build for another architecture fails so too",
    15: "Something outside stopped the container: look for a liveness probe, a script or a sidecar that does it",
}


@cause("The container is killed by a signal", "run", "symptom", needs=("pods", "events"))
def crash_signal(case: Case) -> Hypothesis | None:
    """A signal ends the container: the program is faulty, or something outside kills it."""
    if crash := largest_crash(case, lambda c: _lacks_huge_pages(case, c)):
        sentence = f"{clause(crash.pods, 'crashes')} with a bus error: {crash.first.node} has huge pages, and the container has no limit that lets it use them"
        advice = Fix("Let the program do without huge pages, or give its container a limit for them")
        return crash.assess().finding(sentence, advice, depth="reason")
    crash = largest_crash(case, lambda c: c.ended_by == "signal")
    if crash is None:
        return None
    signal = signal_of(crash.exit)
    if signal == 6 and any(p.decides and p.message.lines_after <= 3 for p in logged_problems(case)):
        return None  # A program aborts by itself, and this one has said why.
    summary = SIGNAL_ADVICE.get(signal, "A signal ended the program: its log may say why")
    advice = advice_with_rollback(case, summary, log_command(case, crash.first))
    last = f": {crash.log_lines[-1]}" if crash.log_lines and signal == 6 else ""
    sentence = f"{clause(crash.pods, 'crashes')}: {describe_exit(crash.exit)}{last}"
    # What a program has logged before the processor stopped it is not why it ended.
    return crash.assess().finding(sentence, advice, depth="mechanism" if signal in (4, 7, 8, 11) else None)


def _lacks_huge_pages(case: Case, crash: Crash) -> bool:
    pod = crash.first
    if signal_of(pod.exit) != 7 and "Bus error" not in "".join(crash.log_lines):
        return False
    offered = field_at(case.node_named(pod.node) or {}, "status", "allocatable")
    limits = resources_of(pod.container_spec(), "limits")
    return any(
        name.startswith("hugepages-") and str(size) != "0" and name not in limits for name, size in offered.items()
    )


@cause("The postStart hook of a container fails", "start", needs=("pods", "events"))
def post_start_failed(case: Case) -> Hypothesis | None:
    """The postStart hook of a container fails, and the kubelet kills the container each time."""
    crash = largest_crash(case, lambda c: c.ended_by == "hook")
    if crash is None:
        return None
    pod, assessment = crash.first, crash.assess()
    for event in events_about(case, pod, "FailedPostStartHook")[-1:]:
        assessment.proves(event, pod.label)
    hook = redact(words(field_at(pod.container_spec(), "lifecycle", "postStart", "exec")))[:120]
    sentence = f"{clause(crash.pods, 'is')} killed at each start: the postStart hook of container {pod.container} {f'(`{hook}`) ' if hook else ''}fails"
    summary = "Correct the hook. It runs as soon as the container does, so it has to wait by itself for what it needs of the application"
    return assessment.finding(
        sentence, advice_with_rollback(case, summary, log_command(case, pod)), [*crash.pods, case]
    )


@cause("Exec format error: the binary is for another architecture", "start", needs=("pods", "nodes"))
def wrong_architecture(case: Case) -> Hypothesis | None:
    """A program of an image does not run on the processor of its node: it is of another architecture, or needs a newer one."""
    problem = logged(case, "exec-format", "old-processor")
    pods = problem.pods if problem is not None else _end_at_once(case)
    here = sorted({architecture_of(case, p.node) for p in pods} - {""})
    peers = [p for p in case.in_stage("ready") if pods and case.hash_of(p) == case.hash_of(pods[0])]
    right = min({architecture_of(case, p.node) for p in peers} - {"", *here}, default="")
    if problem is None and not (
        right and len(here) == 1 and all(architecture_of(case, p.node) == right for p in peers)
    ):
        return None
    assessment = problem.assess() if problem is not None else Assessment().missing("its log was not read")
    nodes = sorted({p.node for p in pods} - {""})
    image, on = pods[0].container_spec().get("image") or "its image", ", ".join(nodes) or "its node"
    advice = architecture_advice(case, here[0] if here else "", right)
    file = problem.named("file") if problem is not None else ""
    if problem is not None and problem.kind == "old-processor":
        reason = f"{image} needs a newer processor than {on} has: {problem.text}"
        summary = "Run it on nodes with newer processors (virtual machines may hide what theirs can do), or take a version that needs less"
        advice = Fix(summary, (get("nodes", L="node.kubernetes.io/instance-type"),))
    elif right:
        assessment.suggests(f"it fails on {', '.join(here)}, and runs on {right}", "Node status.nodeInfo.architecture")
        reason = f"{image} holds a program for {right}, and {on} is {', '.join(here)}"
    elif file and (len(here) > 1 or file.endswith(".sh")):
        reason = f"{file} in {image} is a program for none of {', '.join(here) or 'its nodes'}"
        advice = Fix(f"If {file} is a script, let it begin with #!/bin/sh. Else: {advice.title}", advice.steps)
    else:
        reason = f"the program in {image} is of another architecture than {on}{f', which is {here[0]}' if here else ''}"
    return assessment.finding(
        f"{names(pods)} cannot run: {reason}", advice, [*pods, case, *(f"Node/{n}" for n in nodes)]
    )


def _end_at_once(case: Case) -> list[PodState]:
    """Return the interchangeable pods that end as they start, without a log."""
    crash = largest_crash(case, lambda c: c.exit and c.exit.code in (1, 126, 128, 255) and c.lasted in (0, SECOND))
    return crash.pods if crash is not None and not crash.log_lines and case.kind != "StatefulSet" else []
