"""Uncordons a node, so that pods can be scheduled there again."""

from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.steps import Fix, Patch, RemedyError, Step, ref_of
from quorate.diagnose.reading import ListRequest
from quorate.kube.pod import condition

ID = "uncordon"
TITLE = "Uncordon a node"
PARAMETERS = {"node": "its name"}
NEEDS = (ListRequest("nodes", "cluster"),)


def plan(context: RemedyContext) -> Fix:
    node = context.object("Node", "nodes", "node", namespaced=False)
    name = node["metadata"]["name"]
    if not node["spec"].get("unschedulable"):
        raise RemedyError(f"{name} is not cordoned")
    if (condition(node, "Ready") or {}).get("status") not in (None, "True"):
        raise RemedyError(f"{name} is not ready: pods would go to a node that cannot run them")
    step = Step(f"uncordon {name}", Patch(ref_of(node, "nodes"), {"spec": {"unschedulable": None}}), node)
    return Fix(ID, step.summary, (step,), ("it may be cordoned because it is broken or under maintenance",))
