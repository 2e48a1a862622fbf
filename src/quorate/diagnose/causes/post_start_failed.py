"""The postStart hook of a container fails, and the kubelet kills the container each time."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.crashes import log_command
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.probing import concerns
from quorate.diagnose.rollback import advice_with_rollback
from quorate.model.redaction import redact
from quorate.model.wording import verb

ID = "post-start-failed"
TITLE = "The postStart hook of a container fails"
NEEDS = ("pods", "events")
EXPLAINS = (
    "crash-signal",
    "crash-application",
    "crash-out-of-memory",
    "slow-start",
    "liveness-probe-wrong",
    "progress-deadline",
    "unhealthy-surge",
    "bootstrap-deadlock",
)


def detect(case: Case) -> Hypothesis | None:
    """Where the application ends by itself, a hook that needs it fails, too: then the exit code is that of no signal."""
    for pod in case.in_stage("crashing"):
        events = [e for e in case.events_of(pod.pod, "FailedPostStartHook") if concerns(e, pod.container)]
        is_killed = pod.exit is None or (pod.exit.code in (0, 137, 143) and pod.exit.reason != "OOMKilled")
        if not is_killed or (not events and pod.reason != "PostStartHookError"):
            continue
        text, where = (
            (events[-1].message, f"event on {pod.label}") if events else (pod.message or pod.reason, pod.status_path)
        )
        assessment = Assessment().supports(0.92, text.strip()[:300], where, pod.since)
        hook = (pod.container_spec().get("lifecycle") or {}).get("postStart") or {}
        command = " ".join(map(str, (hook.get("exec") or {}).get("command") or ()))
        pods = [p for p in case.in_stage("crashing") if p.container == pod.container]
        sentence = (
            f"{names(pods)} {verb(pods, 'is')} killed at each start: the postStart hook of container {pod.container} "
            f"{f'(`{redact(command)[:120]}`) ' if command else ''}fails"
        )
        summary = "Correct the hook. It runs as soon as the container does, so it has to wait by itself for what it needs of the application"
        advice = advice_with_rollback(case, summary, log_command(case, pod))
        return assessment.finding(ID, TITLE, sentence, objects=[*(p.label for p in pods), case.label], advice=advice)
    return None
