"""Goes back to a healthy revision, then deletes the pods of the bad one that never became ready.

An ordered StatefulSet waits for such a pod before it replaces any, so a rollback alone has no effect. If the pod is
deleted before the rollback, the new one fails too.
"""

from quorate.diagnose.case import Case
from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.revisions import choose_revision, delete_blocking_pods, revert, suggest_rollback
from quorate.diagnose.fixing.steps import Plan, RemedyError
from quorate.diagnose.hypothesis import Hypothesis
from quorate.model.fix import Remedy

ID = "fix-then-delete"
TITLE = "Go back to an earlier revision, then delete the pods that block it"
PARAMETERS = {"to": "the revision's number (kubectl rollout history) or name; default: the last healthy one"}
NEEDS = ()


def suggest(case: Case, finding: Hypothesis) -> Remedy | None:
    return suggest_rollback(ID, case, finding)


def plan(context: RemedyContext) -> Plan:
    case = context.case
    context.workload("StatefulSet", "DaemonSet")
    to = choose_revision(case, str(context.parameters.get("to") or ""))
    deletions = delete_blocking_pods(case, to.hash)
    if not deletions:
        raise RemedyError(f"no pod of {case.label} blocks a rollout: the template alone has to go back (--remedy undo)")
    return Plan(
        ID,
        f"go back to revision {to.number} of {case.label}, then delete the pods that block it",
        (revert(case, to), *deletions),
        (
            "a rollback restores only the template: replicas, strategy and data stay as they are",
            "data that the bad revision wrote to its volumes stays there",
        ),
    )
