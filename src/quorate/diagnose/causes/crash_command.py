"""The container's command does not exist or cannot be executed."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.crashes import assess, describe_exit, largest_crash, log_command
from quorate.diagnose.hidden_files import is_hidden, mount_at, source_of
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.log_advice import meaning_of
from quorate.diagnose.rollback import advice_with_rollback
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.redaction import redact
from quorate.model.unseen import is_from_text

ID = "crash-command"
TITLE = "The container's command cannot be run"
NEEDS = ("pods", "events")
EXPLAINS = (
    "crash-application",
    "init-stuck",
    "file-missing",
    "setting-wrong",
    "logged-error",
    "progress-deadline",
    "unhealthy-surge",
    "not-ready",
    "bootstrap-deadlock",
)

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


def detect(case: Case) -> Hypothesis | None:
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
    assessment = assess(case, crash, 0.93)
    if pod.message and pod.reason != "CrashLoopBackOff":
        assessment.supports(0.4, pod.message, f"{pod.status_path}.state.waiting")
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
    if program and _NO_PROGRAM.search(program[1] or "") and (meaning := meaning_of(case.evidence, stated)) is not None:
        reason, summary = f"{meaning.text}: {program[1]}", meaning.advice
    title = TITLE
    if not program and (crash.exit is None or crash.exit.code not in (126, 127)) and pod.message:
        # The runtime fails before it comes to the command.
        message = crash.exit.message if crash.exit is not None and pod.reason == "CrashLoopBackOff" else ""
        meaning = meaning_of(case.evidence, message or pod.message)
        reason, summary, title = (
            message or pod.message,
            NOT_BEGUN,
            "The container runtime of the node cannot start the container",
        )
        if meaning is not None and meaning.is_exact:
            reason, summary, title = f"{meaning.text}: {meaning.line}", meaning.advice or summary, meaning.title(title)
    path = (program[1] or program[2]) if program and "no such file" in stated else ""
    is_of_image = not pod.container_spec().get("command") and not is_from_text(pod.pod)
    if path and is_hidden(case, pod.pod["spec"], pod.container_spec(), path, is_of_image=is_of_image):
        folder, volume = mount_at(pod.pod["spec"], pod.container_spec(), path) or ("", {})
        reason = f"{source_of(volume)} is mounted at {folder} and hides {path}, which the image has there"
        summary = f"Mount {source_of(volume)} at a folder of its own"
    sentence = f"{names(crash.pods)} cannot run{f' init container {pod.container}' if pod.init else ''}: {reason}"
    advice = advice_with_rollback(case, summary, log_command(case, pod))
    return assessment.finding(ID, title, sentence, objects=[p.label for p in crash.pods], advice=advice)
