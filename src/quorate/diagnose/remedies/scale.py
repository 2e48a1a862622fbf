"""Changes the number of replicas, unless that would lose the majority or data."""

from quorate.diagnose.case import Case
from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.steps import MissingValueError, Plan, PlanStep, RemedyError
from quorate.model.evidence import ListRequest
from quorate.model.fix import ObjectRef, Patch
from quorate.model.managed_fields import managed_fields_of

ID = "scale"
TITLE = "Change the number of replicas"
PARAMETERS = {"to": "how many replicas"}
NEEDS = (ListRequest("horizontalpodautoscalers.autoscaling"),)


def plan(context: RemedyContext) -> Plan:
    case = context.case
    obj = context.workload("StatefulSet", "Deployment", "ReplicaSet")
    to = context.number("to")
    if to is None:
        raise MissingValueError(f"say how many: --set to=N (it wants {case.desired} now)")
    if to == case.desired:
        raise RemedyError(f"{case.label} wants {to} replicas already")
    if reason := _autoscaled(case):
        raise RemedyError(reason)
    risks = []
    if case.kind == "StatefulSet" and to < case.desired:
        risks.append("remove the members from the cluster first, or the others count them as failed")
        if case.spec.get("volumeClaimTemplates"):
            risks.append("the claims of the deleted pods remain, and still cost money")
    if to > case.desired:
        risks.append("the new pods need room on the nodes and in the quotas")
    summary = f"scale {case.label} from {case.desired} to {to}"
    step = PlanStep(summary, Patch(ObjectRef.of(obj), {"spec": {"replicas": to}}), obj)
    return Plan(ID, summary, (step,), tuple(risks))


def _autoscaled(case: Case) -> str | None:
    """Find an autoscaler by its object, or by its writes through the scale subresource."""
    for scaler in case.evidence.list("horizontalpodautoscalers.autoscaling", case.namespace):
        target = scaler["spec"].get("scaleTargetRef") or {}
        if (target.get("kind"), target.get("name")) == (case.kind, case.name):
            return (
                f"autoscaler {scaler['metadata']['name']} sets the replicas of {case.label}: change its limits instead"
            )
    for write in managed_fields_of(case.obj):
        if write.subresource == "scale" and write.manager in ("kube-controller-manager", "keda", "keda-operator"):
            return f"an autoscaler sets the replicas of {case.label}: change its limits instead"
    return None
