"""Causes for which a container cannot run, or is ended from outside."""

import re

from quorate.diagnose.case import Case, clause, names
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logs.problems import logged, logged_problems
from quorate.diagnose.pods.containers import words
from quorate.diagnose.pods.crashes import Crash, describe_exit, failed_hook, largest_crash, log_command, signal_of
from quorate.diagnose.pods.images import architecture_advice, architecture_of
from quorate.diagnose.rollouts import advice_with_rollback, with_rollback
from quorate.kube.regexes import lazy_regex
from quorate.model.fix import Fix
from quorate.model.redaction import redact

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
    """The container's command does not exist or cannot be executed, or its postStart hook fails."""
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
    meaning = case.meaning_of(stated)
    proposals = meaning.proposals if meaning and summary == meaning.advice else ()
    advice = Fix(summary, (log_command(case, pod),), proposals=proposals)
    return assessment.finding(sentence, with_rollback(case, advice), title=title)


def _why_not_run(case: Case, crash: Crash, stated: str) -> tuple[str, str, str]:
    """Return a title, the reason and advice."""
    if failed_hook(case, crash.first):
        summary = (
            "Correct the hook. It runs as soon as the container does, so it has to wait by itself for the application"
        )
        return "The postStart hook fails", f"the postStart hook of container {crash.first.container} fails", summary
    container = crash.first.container_spec()
    summary = "Correct command and args: the program must be in the image, and executable"
    program, meaning = _PROGRAM.search(stated), case.meaning_of(stated)
    if meaning is not None and meaning.is_exact and (program is None or re.search(r"^-|\s", program[1])):
        return meaning.title(), f"{meaning.text}: {meaning.line}", meaning.advice or summary
    if program is not None:
        image = f"the image {container.get('image') or ''}".strip()
        return "", f"{program[1]} {_PROBLEMS[program[2]].format(image)}", summary
    if stated and crash.ended_by == "runtime":
        summary = "Correct what the runtime names at the end of its message. If other pods of the node fail alike, read its log there (journalctl -u containerd)"
        return "The container runtime of the node cannot start the container", stated, summary
    detail = crash.log_lines[-1] if crash.log_lines else redact(words(container))[:80]
    return "", f"{describe_exit(crash.exit)}{f' ({detail})' if detail else ''}", summary


@cause("The container is killed by a signal", "run", "symptom", needs=("pods", "events"))
def crash_signal(case: Case) -> Hypothesis | None:
    """A signal ends the container: the program is faulty, or something outside kills it."""
    crash = largest_crash(case, lambda c: c.ended_by == "signal")
    if crash is None:
        return None
    signal = signal_of(crash.exit)
    if signal == 6 and any(p.decides and p.message.lines_after <= 3 for p in logged_problems(case)):
        return None  # A program aborts by itself, and this one has said why.
    summary = "The program is faulty, or built for another architecture: its log may say why"
    if signal in (9, 15):
        summary = (
            "Something outside stops it: look for the OOM killer (dmesg on the node), a probe, a script or a sidecar"
        )
    advice = advice_with_rollback(case, summary, log_command(case, crash.first))
    last = f": {crash.log_lines[-1]}" if crash.log_lines and signal == 6 else ""
    sentence = f"{clause(crash.pods, 'crashes')}: {describe_exit(crash.exit)}{last}"
    # What a program has logged before the processor stopped it is not why it ended.
    return crash.assess().finding(sentence, advice, depth="mechanism" if signal in (4, 7, 8, 11) else None)


@cause("Exec format error: the binary is for another architecture", "start", needs=("pods", "nodes"))
def wrong_architecture(case: Case) -> Hypothesis | None:
    """A program of an image does not run on the processor of its node: it is of another architecture, or needs a newer one."""
    if (problem := logged(case, "exec-format", "old-processor")) is None:
        return None
    pods, assessment = problem.pods, problem.assess()
    nodes = sorted({p.node for p in pods} - {""})
    here = sorted({architecture_of(case, node) for node in nodes} - {""})
    peers = [p for p in case.in_stage("ready") if case.hash_of(p) == case.hash_of(pods[0])]
    right = min({architecture_of(case, p.node) for p in peers} - {"", *here}, default="")
    image, on = pods[0].container_spec().get("image") or "its image", ", ".join(nodes) or "its node"
    advice = architecture_advice(case, here[0] if here else "", right)
    if problem.kind == "old-processor":
        reason = f"{image} needs a newer processor than {on} has: {problem.text}"
        advice = Fix("Run it on nodes with newer processors, or take a version that needs less")
    elif right:
        assessment.suggests(f"it fails on {', '.join(here)}, and runs on {right}", "Node status.nodeInfo.architecture")
        reason = f"{image} holds a program for {right}, and {on} is {', '.join(here)}"
    else:
        reason = f"the program in {image} is of another architecture than {on}{f', which is {here[0]}' if here else ''}"
        reason += ", or is a script that does not begin with #!"
    objects = [*(p.label for p in pods), case.label, *(f"Node/{n}" for n in nodes)]
    return assessment.finding(f"{names(pods)} cannot run: {reason}", advice, objects)
