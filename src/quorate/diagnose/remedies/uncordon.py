"""Uncordons a node, so that pods can be scheduled there again."""

from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.steps import Plan, PlanStep, RemedyError
from quorate.kube.pod import condition
from quorate.model.evidence import ListRequest
from quorate.model.fix import ObjectRef, Patch

ID = "uncordon"
TITLE = "Uncordon a node"
PARAMETERS = {"node": "its name"}
NEEDS = (ListRequest("nodes", "cluster"),)


def plan(context: RemedyContext) -> Plan:
    node = context.object("Node", "nodes", "node", namespaced=False)
    name = node["metadata"]["name"]
    if not node["spec"].get("unschedulable"):
        raise RemedyError(f"{name} is not cordoned")
    if (condition(node, "Ready") or {}).get("status") not in (None, "True"):
        raise RemedyError(f"{name} is not ready: pods would go to a node that cannot run them")
    step = PlanStep(f"uncordon {name}", Patch(ObjectRef.of(node), {"spec": {"unschedulable": None}}), node)
    return Plan(ID, step.summary, (step,), ("it may be cordoned because it is broken or under maintenance",))
