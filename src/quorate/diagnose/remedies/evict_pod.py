"""Evicts a pod: its disruption budgets have to allow the deletion."""

from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.steps import Evict, Fix, RemedyError, Step, ref_of
from quorate.kube.owners import controller_of

ID = "evict-pod"
TITLE = "Evict a pod"
PARAMETERS = {"pod": "its name"}
NEEDS = ()


def plan(context: RemedyContext) -> Fix:
    pod = context.pod()
    if controller_of(pod.pod) is None:
        raise RemedyError(f"{pod.name} has no controller that would re-create it")
    if pod.stage == "terminating":
        raise RemedyError(f"{pod.name} is being deleted already")
    summary = f"evict {pod.name}, of {context.case.label}"
    return Fix(
        ID,
        summary,
        (Step(summary, Evict(ref_of(pod.pod, "pods")), pod.pod, check_disruption=True),),
        ("the new pod has the same template",),
    )
