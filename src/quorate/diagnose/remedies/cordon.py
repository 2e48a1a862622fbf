"""Cordons a node: no new pods are scheduled there, and running pods stay."""

from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.steps import Fix, Patch, RemedyError, Step, ref_of
from quorate.diagnose.reading import ListRequest

ID = "cordon"
TITLE = "Cordon a node"
PARAMETERS = {"node": "its name"}
NEEDS = (ListRequest("nodes", "cluster"),)


def plan(context: RemedyContext) -> Fix:
    node = context.object("Node", "nodes", "node", namespaced=False)
    name = node["metadata"]["name"]
    if node["spec"].get("unschedulable"):
        raise RemedyError(f"{name} is cordoned already")
    step = Step(f"cordon {name}", Patch(ref_of(node, "nodes"), {"spec": {"unschedulable": True}}), node)
    return Fix(ID, step.summary, (step,), ("pods whose volumes are there cannot start anywhere else",))
