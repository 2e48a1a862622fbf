"""The application exits with an error."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.churn import find_churn
from quorate.diagnose.connections.settings import setting_in, settings_of
from quorate.diagnose.crashes import ERROR_LINE, Crash, assess, crashes, describe_exit, largest_crash, log_command
from quorate.diagnose.deciding_line import CONTRAST
from quorate.diagnose.fixing.revisions import undo_patch
from quorate.diagnose.hidden_files import given_file
from quorate.diagnose.huge_pages import denied_huge_pages
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logged_problems import logged_problems
from quorate.diagnose.programs import words
from quorate.diagnose.rollback import advice_with_rollback, caused_by_update
from quorate.diagnose.template_changes import latest_changes, update_that_began_it
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import logs
from quorate.model.fix import Fix
from quorate.model.redaction import redact
from quorate.model.wording import verb

ID = "crash-application"
TITLE = "The application exits with an error"
TELLS_WHY = False
NEEDS = ("pods", "events")
EXPLAINS = ("progress-deadline", "unhealthy-surge", "not-ready", "bootstrap-deadlock", "budget-blocks")

ELSEWHERE = (126, 127, 137)
"""Exit codes that other causes explain."""
_SHELL = lazy_regex(
    r"(?:^|/)(?:busybox|alpine|ubuntu|debian|centos|fedora|bash|amazonlinux|rockylinux|almalinux)(?:[:@]\S*)?$"
)
"""Images that run nothing but a shell."""
_IMAGE = lazy_regex(r"image \"([^\"]+)\"")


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


def detect(case: Case) -> Hypothesis | None:
    crash = largest_crash(case, _own)
    if crash is None:
        return _ends_at_once(case)
    if (denied := denied_huge_pages(case, crash, ID)) is not None:
        return denied
    pod = crash.first
    assessment = assess(case, crash, 0.88)
    if crash.exit is None:
        assessment.missing("no termination is recorded, so the exit code is not known")
    if not crash.log_lines:
        assessment.missing("its log was not read")
    if caused_by_update(case, [p.name for p in crash.pods]):
        assessment.supports(
            0.3, "only pods of the newest revision crash; older pods are ready", f"{case.label} status.updateRevision"
        )
    last = f": {crash.log_lines[-1]}" if crash.log_lines else ""
    if crash.exit is not None and crash.exit.code == 0 and (command := words(pod.container_spec())):
        last = f": its command `{redact(command)[:120]}` comes to an end"
    elif last and not ERROR_LINE.search(last) and not CONTRAST.search(last) and not _is_known(case, crash):
        last = f", and the last line of its log names no error{last}"
    setting = setting_in(settings_of(case.evidence, case.obj), last)
    last += f" ({setting.place} of {setting.holder})" if setting is not None else ""
    file = given_file(pod.pod["spec"], pod.container_spec(), crash.log_lines[-1]) if crash.log_lines else None
    last += f" ({file[0]} comes from {file[1]})" if file is not None and setting is None else ""
    ended = (
        "exits without an error, but should keep running"
        if crash.exit is not None and crash.exit.code == 0
        else f"ends with {describe_exit(crash.exit)}"
        if crash.exit is not None
        else f"waits with {pod.reason or 'a restart'}, and no termination is recorded"
    )
    sentence = f"{names(crash.pods)} {verb(crash.pods, 'crashes')}: container {pod.container} {ended}{last}"
    if change := update_that_began_it(case):
        sentence += f"; {change}"
    image = _only_shell(case, crash)
    if image:
        sentence = f"{names(crash.pods)} {verb(crash.pods, 'crashes')}: image {image} runs only a shell, which ends at once, as nobody types into it"
    what = (
        "Give it a command that keeps running. If its work is done once, or from time to time, make it a Job or a CronJob"
        if image or (crash.exit is not None and crash.exit.code == 0)
        else "Read the last lines of its log, and fix the error that they report"
    )
    advice = advice_with_rollback(case, what, log_command(case, pod))
    title = "The container has nothing to run" if image else TITLE
    if crash.exit is not None and crash.exit.code == 0 and not image:
        title = "The container ends instead of running on"
        # What it runs was changed, and the program before did not end.
        if len(case.revisions) > 1 and any(c.what.startswith(("command", "args")) for c in latest_changes(case)):
            to = case.revisions[-2]
            summary = f"Go back to revision {to.number}, or give it a command that keeps running"
            advice = Fix(summary, (undo_patch(case, to),), "its pods are replaced")
    return assessment.finding(ID, title, sentence, objects=[p.label for p in crash.pods], advice=advice)


def _only_shell(case: Case, crash: Crash) -> str:
    """Return the image if it runs only a shell, and the container names no command of its own; else ""."""
    spec = crash.first.container_spec()
    if spec.get("command") or spec.get("args") or crash.log_lines or (crash.exit is not None and crash.exit.code > 0):
        return ""
    pulled = (
        found[1] for e in case.events_of(crash.first.pod, "Pulling", "Pulled") if (found := _IMAGE.search(e.message))
    )
    image = str(spec.get("image") or next(pulled, ""))
    return image if _SHELL.search(image) else ""


def _ends_at_once(case: Case) -> Hypothesis | None:
    """Detect the crash by events alone: the controller replaces each failed pod before it can be read."""
    loop = find_churn(case)
    if loop is None or crashes(case):
        return None
    assessment = Assessment().supports(
        0.75, f"{loop.pod} failed and was re-created {loop.times} times", loop.where, loop.since
    )
    if not case.ready:
        assessment.supports(0.3, "none of its pods is ready")
    assessment.missing("no failed pod was read, so the exit code is not known")
    sentence = f"{loop.pod} of {case.label} ends soon after each start and has been re-created {loop.times} times"
    advice = advice_with_rollback(
        case, "Read what it logs before it ends", logs(case.resource, case.namespace, all_containers=True)
    )
    objects = [case.label, *(p.label for p in case.pods if p.name == loop.pod)]
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice)


def _is_known(case: Case, crash: Crash) -> bool:
    """Whether the last line of the log is a known complaint: many of those have no word such as "error"."""
    return any(p.message.text in crash.log_lines[-1] for p in logged_problems(case))
