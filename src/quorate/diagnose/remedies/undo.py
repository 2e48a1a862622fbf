"""Restores the template of an earlier revision, like `kubectl rollout undo`. Only the template changes."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.revisions import (
    KINDS_WITH_REVISIONS,
    choose_revision,
    reached_too_late,
    revert,
    suggest_rollback,
)
from quorate.diagnose.fixing.steps import Plan, RemedyError
from quorate.diagnose.hypothesis import Hypothesis
from quorate.model.fix import Remedy

ID = "undo"
TITLE = "Go back to an earlier revision"
PARAMETERS = {"to": "the revision's number (kubectl rollout history) or name; default: the last healthy one"}
NEEDS = ()


def suggest(case: Case, finding: Hypothesis) -> Remedy | None:
    return suggest_rollback(ID, case, finding)


def plan(context: RemedyContext) -> Plan:
    case = context.case
    context.workload(*KINDS_WITH_REVISIONS)
    if case.kind == "Deployment" and case.spec.get("paused"):
        raise RemedyError(f"{case.label} is paused: nothing would be rolled out; resume it first (--remedy resume)")
    if case.ordered and any(not p.is_healthy and p.stage not in ("terminating", "lost") for p in case.pods):
        raise RemedyError(
            f"{case.label} is OrderedReady and a pod of it is not ready: a rollback alone would wait for it forever "
            "(--remedy fix-then-delete)"
        )
    to = choose_revision(case, str(context.parameters.get("to") or ""))
    first = max((p for p in case.pods if case.hash_of(p) != to.hash), key=lambda p: p.ordinal, default=None)
    if first is not None and first.stage == "ready" and (broken := reached_too_late(case)):
        raise RemedyError(
            f"a rollback of {case.label} would not reach its broken pods first, but restart {first.name}, which still serves: "
            f"set updateStrategy OnDelete, roll back, delete {names(broken)}, and set it back when all are ready"
        )
    return Plan(
        ID,
        f"go back to revision {to.number} of {case.label}",
        (revert(case, to),),
        (
            "a rollback restores only the template: replicas, strategy and data stay as they are",
            "all pods of the present revision are replaced",
        ),
    )
