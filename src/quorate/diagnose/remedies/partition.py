"""Lowers or raises the partition of a StatefulSet, which decides how many pods get the newest revision."""

from quorate.diagnose.case import names
from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.steps import MissingValueError, Plan, PlanStep, RemedyError
from quorate.model.fix import ObjectRef, Patch

ID = "partition"
TITLE = "Set the partition"
PARAMETERS = {"to": "the lowest ordinal that is updated; 0 updates all"}
NEEDS = ()


def plan(context: RemedyContext) -> Plan:
    case = context.case
    obj = context.workload("StatefulSet")
    if case.strategy != "RollingUpdate":
        raise RemedyError(f"{case.label} has the strategy {case.strategy}: a partition is for RollingUpdate")
    to = context.number("to")
    if to is None:
        raise MissingValueError(f"say to which ordinal: --set to=N (it is {case.partition} now)")
    if to == case.partition:
        raise RemedyError(f"the partition of {case.label} is {to} already")
    unhealthy = [p for p in case.pods if not case.held_back(p) and case.updated(p) and not p.is_healthy]
    if to < case.partition and unhealthy:
        raise RemedyError(
            f"{names(unhealthy)} of the newest revision {'is' if len(unhealthy) == 1 else 'are'} not ready: fix that "
            "before more pods get this revision"
        )
    body = {"spec": {"updateStrategy": {"rollingUpdate": {"partition": to}}}}
    reached = [p for p in case.outdated if to <= p.ordinal - case.start < case.partition]
    if to < case.partition:
        risks = [
            f"{names(reached) or 'no pod'} will be replaced, highest ordinal first; budgets do not slow a rollout down"
        ]
    else:
        risks = ["updated pods stay updated; once deleted, those below the partition come back on the old revision"]
    summary = f"set the partition of {case.label} from {case.partition} to {to}"
    return Plan(ID, summary, (PlanStep(summary, Patch(ObjectRef.of(obj), body), obj),), tuple(risks))
