"""The rollout has exceeded progressDeadlineSeconds: its new pods do not become available, for some other reason."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.rollback import advice_with_rollback
from quorate.kube.pod import condition
from quorate.model.command import kubectl
from quorate.model.events import instant
from quorate.model.wording import plural, verb

ID = "progress-deadline"
TITLE = "The rollout has exceeded its progress deadline"
TELLS_WHY = False
NEEDS = ("deployments.apps", "replicasets.apps", "pods")


def detect(case: Case) -> Hypothesis | None:
    if case.kind != "Deployment":
        return None
    progressing = condition(case.obj, "Progressing")
    if progressing is None or progressing.get("reason") != "ProgressDeadlineExceeded":
        return None
    waiting = [p for p in case.unhealthy_pods if case.updated(p)]
    if waiting and all(case.awaited_job(p) is not None for p in waiting):
        return None  # It goes on when their Job is done, however late that is.
    at = instant(progressing.get("lastTransitionTime"))
    seconds = case.spec.get("progressDeadlineSeconds", 600)
    assessment = Assessment().supports(
        0.8, progressing.get("message") or "ProgressDeadlineExceeded", f"{case.label} condition Progressing", at
    )
    ready = [p for p in case.outdated if p.stage == "ready"]
    if ready:
        assessment.supports(0.1, f"{plural(len(ready), 'pod')} of the previous revision still {verb(ready, 'serves')}")
    sentence = (
        f"the rollout of {case.label} has made no progress for {seconds} s; Kubernetes does not roll it back by itself"
    )
    advice = advice_with_rollback(
        case,
        "Find out why its new pods are not available",
        kubectl("rollout", "status", case.resource, n=case.namespace, watch="false"),
    )
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)
