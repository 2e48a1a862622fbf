"""The Deployment is paused, so changes of its template are not rolled out."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity
from quorate.kube.clock import MINUTE
from quorate.kube.pod import condition
from quorate.kube.times import human_duration
from quorate.model.events import instant
from quorate.model.fix import Fix, Patch, Remedy

ID = "deployment-paused"
TITLE = "The Deployment is paused"
NEEDS = ("deployments.apps", "replicasets.apps")
EXPLAINS = ("progress-deadline",)


def detect(case: Case) -> Hypothesis | None:
    if case.kind != "Deployment" or not case.spec.get("paused"):
        return None
    assessment = Assessment().supports(0.85, "spec.paused is true", f"{case.label} spec.paused")
    progressing = condition(case.obj, "Progressing") or {}
    since = None
    if progressing.get("reason") == "DeploymentPaused":
        since = instant(progressing.get("lastTransitionTime"))
        assessment.supports(
            0.5, "Progressing is Unknown: DeploymentPaused", f"{case.label} condition Progressing", since
        )
    has_changes = bool(case.outdated) or _unmade(case)
    severity: Severity = "problem"
    age = None if since is None else case.now - since
    if not has_changes:
        # A pause without a pending change has no effect.
        severity = "notice"
    elif age is not None and age < MINUTE:
        assessment.contradicts(0.2, f"it was paused {human_duration(age)} ago, perhaps on purpose")
    effect = "a changed template is not rolled out" if has_changes else "no change waits"
    sentence = f"{case.label} is paused" + (f" for {human_duration(age)}" if age is not None else "") + f": {effect}"
    advice = Fix(
        "Resume it, unless it was paused on purpose",
        (Patch(case.ref, {"spec": {"paused": None}}),),
        "all changes made while it was paused are rolled out at once",
        (Remedy("resume", case.label),),
    )
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], since=since, severity=severity, advice=advice)


def _unmade(case: Case) -> bool:
    """Whether the present template has no ReplicaSet yet. Without ReplicaSets in the evidence the pods decide."""
    if case.evidence.was_read("replicasets.apps", case.namespace) or case.revisions:
        return case.new_replica_set is None or (not case.revisions and case.desired > 0)
    return bool(case.pods) and not case.update_hash
