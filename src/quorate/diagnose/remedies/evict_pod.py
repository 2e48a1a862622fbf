"""Evicts a pod: its disruption budgets have to allow the deletion."""

from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.steps import Plan, PlanStep, RemedyError
from quorate.kube.owners import controller_of
from quorate.model.fix import Evict, ObjectRef

ID = "evict-pod"
TITLE = "Evict a pod"
PARAMETERS = {"pod": "its name"}
NEEDS = ()


def plan(context: RemedyContext) -> Plan:
    pod = context.pod()
    if controller_of(pod.pod) is None:
        raise RemedyError(f"{pod.name} has no controller that would re-create it")
    if pod.stage == "terminating":
        raise RemedyError(f"{pod.name} is being deleted already")
    summary = f"evict {pod.name}, of {context.case.label}"
    return Plan(
        ID, summary, (PlanStep(summary, Evict(ObjectRef.of(pod.pod)), pod.pod),), ("the new pod has the same template",)
    )
