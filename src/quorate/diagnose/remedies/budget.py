"""Changes a disruption budget that never allows a disruption, so that it allows one."""

from typing import Any

from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.steps import Plan, PlanStep, RemedyError
from quorate.model.fix import ObjectRef, Patch

Obj = dict[str, Any]

ID = "budget"
TITLE = "Let a disruption budget allow one disruption"
PARAMETERS = {"budget": "its name"}
NEEDS = ()


def plan(context: RemedyContext) -> Plan:
    case = context.case
    name = context.name_of("PodDisruptionBudget", "budget")
    budget = next((b for b in case.budgets if b.name == name), None)
    if budget is None:
        raise RemedyError(f"no budget {name} selects the pods of {case.label}")
    if not budget.never_allows:
        raise RemedyError(
            f"budget {name} allows a disruption while all pods are healthy ({budget.summary}): fix the pods instead"
        )
    spec: Obj = budget.obj["spec"]
    change: Obj = {"maxUnavailable": 1}
    if spec.get("minAvailable") is not None:
        change["minAvailable"] = None
    summary = f"let budget {name} allow one of {case.desired} pods to be unavailable ({budget.summary} now)"
    step = PlanStep(summary, Patch(ObjectRef.of(budget.obj), {"spec": change}), budget.obj)
    risks = ["while one pod is down for maintenance, there is less room for another failure"]
    if case.desired <= 2:
        risks = [
            f"of {case.desired} replicas a single disruption takes down {'all' if case.desired <= 1 else 'the majority'}: drains will interrupt the workload"
        ]
    return Plan(ID, summary, (step,), tuple(risks))
