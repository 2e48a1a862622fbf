"""A Job has failed: it exceeded its deadline, or none of its pods is left to show the error."""

from quorate.diagnose.case import Case
from quorate.diagnose.crashes import crashes
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube import Obj
from quorate.model.command import describe, logs
from quorate.model.events import instant
from quorate.model.fix import Fix
from quorate.model.unseen import is_from_text

ID = "job-failed"
TITLE = "The Job has failed"
TELLS_WHY = False
NEEDS = ("jobs.batch", "pods", "events")

ADVICE = {
    "DeadlineExceeded": "Give it more time (activeDeadlineSeconds), or find what it waited for: the deadline also runs while its "
    "pods are not scheduled",
    "BackoffLimitExceeded": "Find out why its pods failed, and run it again. A larger backoffLimit only allows more retries",
    "PodFailurePolicy": "A rule of its podFailurePolicy made this failure final: check the rule and the exit code",
}


def detect(case: Case) -> Hypothesis | None:
    failed = case.condition_failed or _reported(case)
    if failed is None:
        return None
    reason = str(failed.get("reason") or "")
    if reason != "DeadlineExceeded" and crashes(case):
        return None  # The crash of its pods explains more.
    at = instant(failed.get("lastTransitionTime"))
    failure = f"{reason}: {failed.get('message') or ''}".strip(": ")
    assessment = Assessment().supports(0.9, failure, f"{case.label} condition Failed", at)
    limit = case.spec.get("activeDeadlineSeconds" if reason == "DeadlineExceeded" else "backoffLimit")
    if limit is not None:
        assessment.supports(
            0.2,
            f"it may {'run for' if reason == 'DeadlineExceeded' else 'fail'} {limit}"
            f"{' s' if reason == 'DeadlineExceeded' else ' times'}",
            f"{case.label} spec",
        )
    if not case.pods:
        assessment.missing("none of its pods is left to show the error")
    advice = Fix(
        ADVICE.get(reason, "Check its pods, fix the error, and run it again"),
        (
            describe(case.resource, n=case.namespace),
            # kubectl waits for a pod that has not started.
            *((logs(case.resource, case.namespace, all_containers=True),) if any(p.node for p in case.pods) else ()),
        ),
        "a failed Job does not restart: delete it and create it again",
    )
    return assessment.finding(ID, TITLE, f"{case.label} has failed: {failure}", objects=[case.label], advice=advice)


def _reported(case: Case) -> Obj | None:
    """Return the condition that follows from the last event of a Job: a description does not show conditions."""
    if case.kind != "Job" or case.status.get("succeeded") or not is_from_text(case.obj):
        return None
    event = next(reversed(case.events_of(case.obj, *ADVICE)), None)
    return {"reason": event.reason, "message": event.message} if event is not None else None
