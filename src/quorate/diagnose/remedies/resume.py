"""Resumes a paused Deployment, which rolls out its pending changes."""

from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.steps import Plan, PlanStep, RemedyError
from quorate.model.fix import ObjectRef, Patch

ID = "resume"
TITLE = "Resume the rollout"
PARAMETERS: dict[str, str] = {}
NEEDS = ()


def plan(context: RemedyContext) -> Plan:
    obj = context.workload("Deployment")
    if not obj["spec"].get("paused"):
        raise RemedyError(f"{context.case.label} is not paused")
    summary = f"resume {context.case.label}"
    step = PlanStep(summary, Patch(ObjectRef.of(obj), {"spec": {"paused": None}}), obj)
    return Plan(ID, summary, (step,), ("all changes made while it was paused are rolled out at once",))
