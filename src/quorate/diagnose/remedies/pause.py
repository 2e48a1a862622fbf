"""Pauses a Deployment to stop a bad rollout. Running pods keep running."""

from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.steps import Plan, PlanStep, RemedyError
from quorate.model.fix import ObjectRef, Patch

ID = "pause"
TITLE = "Pause the rollout"
PARAMETERS: dict[str, str] = {}
NEEDS = ()


def plan(context: RemedyContext) -> Plan:
    obj = context.workload("Deployment")
    if obj["spec"].get("paused"):
        raise RemedyError(f"{context.case.label} is paused already")
    summary = f"pause {context.case.label}"
    step = PlanStep(summary, Patch(ObjectRef.of(obj), {"spec": {"paused": True}}), obj)
    return Plan(
        ID,
        summary,
        (step,),
        ("pods that fail are still replaced, but changes of the template are not rolled out until you resume it",),
    )
