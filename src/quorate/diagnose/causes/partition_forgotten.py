"""A partition has kept the lower ordinals on an older revision for some time."""

from quorate.checks.mistakes import NO_PARTITION
from quorate.diagnose.case import Case, names
from quorate.diagnose.fixing.revisions import last_healthy
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.unfinished_change import unfinished_change
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.times import human_duration
from quorate.model.command import describe
from quorate.model.events import instant
from quorate.model.fix import Fix, Patch, Remedy

ID = "partition-forgotten"
TITLE = "A partition holds the update back"
NEEDS = ("pods", "controllerrevisions.apps", "configmaps")

CANARY = 30 * MINUTE
"""How long a canary usually runs. A partition that stays longer is probably forgotten."""


def detect(case: Case) -> Hypothesis | None:
    if case.kind != "StatefulSet" or case.strategy != "RollingUpdate" or not case.partition:
        return None
    held_back = [p for p in case.outdated if case.held_back(p)]
    if not held_back or unfinished_change(case) is not None:
        return None
    assessment = Assessment()
    assessment.supports(
        0.8,
        f"partition is {case.partition}, and {names(held_back)} below it {'is' if len(held_back) == 1 else 'are'} not of the "
        "newest revision",
        f"{case.label} spec.updateStrategy.rollingUpdate.partition",
    )
    since = _since(case)
    age = None if since is None else case.now - since
    all_healthy = all(p.is_healthy for p in case.pods)
    updated = [p for p in case.pods if not case.held_back(p) and case.updated(p)]
    if updated and all(p.is_healthy for p in updated):
        assessment.supports(
            0.3, f"{names(updated)} at or above it {'is' if len(updated) == 1 else 'are'} updated and ready"
        )
    elif case.partition >= case.desired:
        assessment.supports(0.3, "it is above every ordinal, so no pod is updated", f"{case.label} spec.replicas")
    if age is None:
        assessment.missing("its start is not known")
    elif age < CANARY:
        assessment.contradicts(0.15, f"it has been set for only {human_duration(age)}, so it may be a canary", at=since)
    else:
        assessment.supports(
            0.5, f"it has been set for {human_duration(age)}", f"{case.label} metadata.managedFields", since
        )
    if not all_healthy:
        assessment.contradicts(0.2, "not all of its pods are ready: the update may be held back on purpose")
    sentence = f"the partition of {case.partition} keeps {names(held_back)} on an older revision" + (
        f", for {human_duration(age)}" if age is not None else ""
    )
    old = last_healthy(case)
    back = f", or go back to revision {old.number} ({old.name})" if old is not None else ""
    broken = [p for p in updated if not p.is_healthy]
    if broken:
        advice = Fix(
            f"Leave the partition as it is: {names(broken)} with the newest revision cannot serve, and it keeps the other pods "
            f"from that revision. Correct the revision first{back}",
            (describe("pod", broken[0].name, n=case.namespace),),
        )
    else:
        advice = Fix(
            f"Lower the partition to 0 to finish the rollout, step by step if you like{back}",
            (Patch(case.ref, NO_PARTITION),),
            "lowering it updates the remaining pods, highest ordinal first; budgets do not slow a rollout down",
            (Remedy("partition", case.label, (("to", 0),)),),
        )
    return assessment.finding(
        ID, TITLE, sentence, objects=[case.label, *(p.label for p in held_back)], since=since, advice=advice
    )


def _since(case: Case) -> Instant | None:
    """Return when the partition began to hold the newest revision back: the last write of the spec, else the revision's creation."""
    if case.spec_changed_at is not None:
        return case.spec_changed_at
    newest = next((r for r in case.revisions if r.hash == case.update_hash), None)
    return instant(newest.obj["metadata"].get("creationTimestamp")) if newest is not None else None
