"""The unfinished changes of Quorate that concern a diagnosed object."""

from dataclasses import replace

from quorate.diagnose.case import Case
from quorate.kube.objects import controller_of, finalizers_of
from quorate.kube.stateful_sets import HELD
from quorate.model.fix import Fix, Patch
from quorate.model.status.unfinished import UnfinishedChange, change_of_set, changes_of, recorded_in


def unfinished_change(case: Case) -> UnfinishedChange | None:
    """Return the rollout or resize of a StatefulSet, or the one that has orphaned or stopped a pod."""
    if case.kind == "Pod" and (controller_of(case.obj) is None or HELD in finalizers_of(case.obj)):
        return change_of_set(case.evidence, case.namespace, case.name.rpartition("-")[0])
    return change_of_set(case.evidence, case.namespace, case.name) if case.kind == "StatefulSet" else None


def any_unfinished_change(case: Case) -> UnfinishedChange | None:
    """Return the change that the object records, its own, or another one of its application, such as a drain."""
    if case.kind in ("ConfigMap", "Node"):
        return recorded_in(case.obj)
    if own := unfinished_change(case):
        return own
    return next(changes_of(case.evidence, case.application), None) if case.has_pods and case.application else None


def deferred(advice: Fix, change: UnfinishedChange) -> Fix:
    """Return advice that leaves the StatefulSet to its unfinished change, which would undo a patch or stop at it."""
    is_patched = any(isinstance(action, Patch) and action.ref == change.target for action in advice.actions)
    if not is_patched or change.abort is None:
        return advice
    title = f"First resume the {change.kind} ({change.resume}) or abort it, and diagnose again. {advice.title}"
    return replace(advice, title=title, steps=(change.abort,))
