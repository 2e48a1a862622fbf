"""Lets the pods of an ordered StatefulSet start together and find each other before they are ready.

Members that form a cluster wait for each other. Under OrderedReady the second pod is not created before the first is ready.
Without publishNotReadyAddresses no pod has a DNS name before it is ready. So both have to change.
"""

from quorate.diagnose.case import Case
from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.steps import Plan, PlanStep, RemedyError
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.remedies import recreate
from quorate.model.fix import ObjectRef, Patch, Remedy

ID = "start-together"
TITLE = "Let the pods of a StatefulSet start together and find each other"
PARAMETERS: dict[str, str] = {}
NEEDS = ()


def suggest(case: Case, finding: Hypothesis) -> Remedy | None:
    return Remedy(ID, case.label) if finding.cause == "bootstrap-deadlock" else None


def plan(context: RemedyContext) -> Plan:
    case = context.case
    context.workload("StatefulSet")
    name = str(case.spec.get("serviceName") or "")
    service = case.evidence.get("services", case.namespace, name)
    if service is None:
        problem = "does not exist" if case.evidence.was_read("services", case.namespace) else "was not read"
        raise RemedyError(f"Service/{name} {problem}: without it the pods of {case.label} have no names to be found by")
    steps: list[PlanStep] = []
    summaries: list[str] = []
    risks: tuple[str, ...] = ()
    if not service["spec"].get("publishNotReadyAddresses"):
        summaries.append(f"publish the addresses of pods that are not ready in Service/{name}")
        change = Patch(ObjectRef.of(service), {"spec": {"publishNotReadyAddresses": True}})
        steps.append(PlanStep(summaries[0], change, service))
        risks = (f"clients that resolve {name} also get pods that are not ready",)
    if case.ordered:
        recreation = recreate.plan(RemedyContext(case, context.target, {"spec.podManagementPolicy": "Parallel"}))
        summaries.append(recreation.summary)
        steps += recreation.steps
        risks += (*recreation.risks, "a Parallel StatefulSet starts and stops pods without waiting for each other")
    if not steps:
        raise RemedyError(f"{case.label} starts its pods together already, and Service/{name} publishes them")
    return Plan(ID, "; ".join(summaries), tuple(steps), risks)
