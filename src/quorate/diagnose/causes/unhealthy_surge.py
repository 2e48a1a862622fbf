"""The rollout is stuck: its new pods do not become available, so the old ones stay."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.rollback import advice_with_rollback
from quorate.model.command import describe
from quorate.model.wording import plural, verb

ID = "unhealthy-surge"
TITLE = "The new pods do not become available, so the old ones stay"
TELLS_WHY = False
NEEDS = ("deployments.apps", "replicasets.apps", "pods")
EXPLAINS = ("progress-deadline",)


def detect(case: Case) -> Hypothesis | None:
    if case.kind != "Deployment" or case.strategy != "RollingUpdate" or not case.update_hash or not case.outdated:
        return None
    unhealthy = [
        p
        for p in case.unhealthy_pods
        if case.updated(p)
        and p.stage != "terminating"
        and p.in_stage_for(case.now, case.startup_limit(p))
        and case.awaited_job(p) is None
    ]
    ready = [p for p in case.outdated if p.stage == "ready"]
    if not unhealthy or not ready:
        return None
    assessment = Assessment().supports(
        0.55,
        f"{names(unhealthy)}, of the newest revision, {'is' if len(unhealthy) == 1 else 'are'} not available",
        f"{unhealthy[0].label} condition Ready",
        unhealthy[0].since,
    )
    assessment.supports(
        0.2,
        f"{plural(len(ready), 'pod')} of the previous revision still {verb(ready, 'serves')}",
        f"{case.label} status.availableReplicas",
    )
    sentence = (
        f"the rollout of {case.label} waits: {names(unhealthy)} {verb(unhealthy, 'does')} not become available, and "
        f"{plural(len(ready), 'old pod')} still {verb(ready, 'serves')}"
    )
    advice = advice_with_rollback(
        case, "Find out why the new pods are not available", describe("pod", unhealthy[0].name, n=case.namespace)
    )
    return assessment.finding(ID, TITLE, sentence, objects=[case.label, *(p.label for p in unhealthy)], advice=advice)
