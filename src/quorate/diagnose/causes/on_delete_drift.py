"""The update strategy is OnDelete: pods keep their old revision until they are deleted."""

from quorate.checks.mistakes import next_to_replace
from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.owner_settings import change_above, field_above
from quorate.diagnose.unfinished_change import unfinished_change
from quorate.kube.clock import MINUTE
from quorate.kube.times import human_duration
from quorate.model.command import get
from quorate.model.disruption import gate
from quorate.model.external_owners import owner_of_object
from quorate.model.fix import Delete, Fix, ObjectRef, Remedy

ID = "on-delete-drift"
TITLE = "OnDelete: pods are updated only when they are deleted"
NEEDS = ("pods", "controllerrevisions.apps")


def detect(case: Case) -> Hypothesis | None:
    if case.kind not in ("StatefulSet", "DaemonSet") or case.strategy != "OnDelete" or not case.outdated:
        return None
    if unfinished_change(case) is not None:  # Its rollout chooses the pods, and sets the strategy back.
        return None
    assessment = Assessment().supports(
        0.8,
        f"updateStrategy is OnDelete, and {names(case.outdated)} {'is' if len(case.outdated) == 1 else 'are'} not "
        "of the newest revision",
        f"{case.label} spec.updateStrategy.type",
    )
    since = case.spec_changed_at
    age = None if since is None else case.now - since
    if age is not None and age >= 30 * MINUTE:
        assessment.supports(
            0.4,
            f"the newest template has waited for {human_duration(age)}",
            f"{case.label} metadata.managedFields",
            since,
        )
    elif age is not None:
        assessment.contradicts(
            0.1, f"the template changed {human_duration(age)} ago: the pods may be deleted soon", at=since
        )
    sentence = (
        f"{names(case.outdated)} {'runs' if len(case.outdated) == 1 else 'run'} an older revision: with "
        "OnDelete a pod is updated only when it is deleted"
    )
    chosen = next_to_replace([p.pod for p in case.outdated])
    first = next(p for p in case.outdated if p.pod is chosen)
    decision = gate(case.evidence, [Delete(ObjectRef.of(first.pod))])
    blocker = None if decision else decision.reason
    watch = get("pods", n=case.namespace)
    advice = Fix(
        "Delete the pods one at a time, and wait each time until the new pod is ready. Or set the strategy to RollingUpdate"
        + (f". Not now: {blocker}" if blocker else ""),
        (watch,) if blocker else (Delete(case.ref_to("Pod", first.name)), watch),
        "a deletion ignores disruption budgets: check first that the other pods are ready and in sync",
        () if blocker else (Remedy("delete-pod", first.label, (("uid", first.pod["metadata"].get("uid")),)),),
    )
    objects = [case.label, *(p.label for p in case.outdated)]
    owner = owner_of_object(case.obj, case.evidence)
    field = field_above(case.evidence, case.obj, ID) if owner is not None else ""
    if owner is not None and field:
        assessment.supports(0.5, f"{owner.label} asks for OnDelete", f"{owner.label} {field}", since)
        sentence += f", and {field} of {owner.label} asks for that"
        advice = Fix(
            f"Set {field} of {owner.label} to RollingUpdate, or delete the pods one at a time, and wait each time until the new pod is ready",
            (change_above(case.evidence, case.obj, ID, owner.ref or case.ref, "RollingUpdate"), watch),
            "the pods are replaced, one after the other",
        )
        objects = [owner.label, *objects]
    elif owner is not None and owner.label:
        # Operators choose OnDelete to replace the pods themselves, one by one, in an order that is safe for the data.
        advice = Fix(f"Leave the deletions to {owner.name}. If it does not go on, see its log", (watch,))
        is_slow = age is not None and age >= 120 * MINUTE
        return assessment.finding(
            ID,
            TITLE,
            sentence,
            objects=objects,
            since=since,
            advice=advice,
            severity="problem" if is_slow else "progress",
        )
    return assessment.finding(ID, TITLE, sentence, objects=objects, since=since, advice=advice)
