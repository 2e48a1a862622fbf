"""Resumes a paused Deployment, which rolls out its pending changes."""

from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.steps import Fix, Patch, RemedyError, Step, ref_of

ID = "resume"
TITLE = "Resume the rollout"
PARAMETERS: dict[str, str] = {}
NEEDS = ()


def plan(context: RemedyContext) -> Fix:
    obj = context.workload("Deployment")
    if not obj["spec"].get("paused"):
        raise RemedyError(f"{context.case.label} is not paused")
    summary = f"resume {context.case.label}"
    step = Step(summary, Patch(ref_of(obj, "deployments.apps"), {"spec": {"paused": None}}), obj)
    return Fix(ID, summary, (step,), ("all changes made while it was paused are rolled out at once",))
