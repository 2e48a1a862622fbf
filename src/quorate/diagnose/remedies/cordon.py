"""Cordons a node: no new pods are scheduled there, and running pods stay."""

from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.steps import Plan, PlanStep, RemedyError
from quorate.model.evidence import ListRequest
from quorate.model.fix import ObjectRef, Patch

ID = "cordon"
TITLE = "Cordon a node"
PARAMETERS = {"node": "its name"}
NEEDS = (ListRequest("nodes", "cluster"),)


def plan(context: RemedyContext) -> Plan:
    node = context.object("Node", "nodes", "node", namespaced=False)
    name = node["metadata"]["name"]
    if node["spec"].get("unschedulable"):
        raise RemedyError(f"{name} is cordoned already")
    step = PlanStep(f"cordon {name}", Patch(ObjectRef.of(node), {"spec": {"unschedulable": True}}), node)
    return Plan(ID, step.summary, (step,), ("pods whose volumes are there cannot start anywhere else",))
