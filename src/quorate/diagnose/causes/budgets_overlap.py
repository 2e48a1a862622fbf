"""Two PodDisruptionBudgets select the same pods, so every eviction fails with an error."""

from collections.abc import Sequence
from typing import Any

from quorate.checks.mistakes import leave_out
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.budgets import Budget
from quorate.model.command import get
from quorate.model.fix import Fix, Patch

ID = "budgets-overlap"
TITLE = "Two disruption budgets select the same pods"
NEEDS = ("poddisruptionbudgets.policy", "pods")
EXPLAINS = ("budget-blocks",)


def detect(case: Case) -> Hypothesis | None:
    overlapping = case.budgets
    if len(overlapping) < 2 or case.kind == "PersistentVolumeClaim":
        return None
    budget_names = " and ".join(b.name for b in overlapping[:3])
    assessment = Assessment().supports(
        0.85, f"{budget_names} both select its pods", f"{overlapping[0].label} spec.selector"
    )
    sentence = (
        f"budgets {budget_names} both select the pods of {case.label}: evictions (and so drains) fail with an error"
    )
    advice = _narrowing(case, overlapping) or _decision(case, overlapping)
    return assessment.finding(ID, TITLE, sentence, objects=[b.label for b in overlapping], advice=advice)


def _narrowing(case: Case, overlapping: Sequence[Budget]) -> Fix | None:
    """Take the pods out of a budget for many workloads, if they have one of their own that protects them."""
    wide, own = sorted(overlapping[:2], key=lambda b: len(_selector(b).get("matchLabels") or {}))
    labels, common = _selector(own).get("matchLabels") or {}, _selector(wide).get("matchLabels") or {}
    further = {k: v for k, v in labels.items() if k not in common}
    # With several further labels, or expressions, pods that have only some of them would be left without any budget.
    if (
        len(overlapping) > 2
        or len(further) != 1
        or _selector(own).get("matchExpressions")
        or own.never_allows
        or not own.required
    ):
        return None
    ((key, value),) = further.items()
    return Fix(
        f"Let {wide.name} leave out the pods with {key}={value}: {own.name} goes on protecting them",
        (Patch(case.ref_to("PodDisruptionBudget", wide.name), leave_out(wide.obj, key, [value])),),
        f"{wide.name} then counts fewer pods: see that its minAvailable, if it has one, can still be met",
    )


def _selector(budget: Budget) -> dict[str, Any]:
    return budget.obj["spec"].get("selector") or {}


def _decision(case: Case, overlapping: Sequence[Budget]) -> Fix:
    """Which budget goes is not for the person on call to say: a chart or an operator brings it back."""
    strongest = max(overlapping, key=lambda b: (not b.never_allows, b.required))
    return Fix(
        f"Whoever owns these budgets has to decide, where they are written, which one the pods keep. {strongest.name} protects them best",
        (get("pdb", *(b.name for b in overlapping), n=case.namespace, o="yaml"),),
        "a pod without any budget may be evicted together with its peers",
    )
