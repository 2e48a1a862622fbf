"""A Service leads only to pods on the node of its caller (internalTrafficPolicy: Local), and callers run where it has none."""

from quorate.diagnose.case import Case
from quorate.diagnose.connections.complaints import complaining_callers
from quorate.diagnose.connections.listening import is_headless, ready_behind
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.model.fix import Fix, Patch

ID = "traffic-policy-local"
TITLE = "A Service leads only to pods on the node of the caller"
NEEDS = ("services", "pods")


def detect(case: Case) -> Hypothesis | None:
    if case.kind != "Service" or case.spec.get("internalTrafficPolicy") != "Local" or is_headless(case.obj):
        return None
    nodes = {str(p["spec"].get("nodeName") or "") for p in ready_behind(case.evidence, case.obj)}
    if not nodes or "" in nodes:
        return None
    for workload, complaint in complaining_callers(case.evidence, case.obj):
        pod = case.evidence.get("pods", workload["metadata"].get("namespace", ""), complaint.pod)
        node = pod["spec"].get("nodeName") if pod is not None else None
        if not node or node in nodes or complaint.message.kind != "refused":
            continue
        text = f"{complaint.pod} calls it from {node}, and its pods run on {', '.join(sorted(nodes)[:3])}"
        assessment = Assessment().supports(0.85, text, f"{case.label} spec.internalTrafficPolicy")
        assessment.supports(0.6, complaint.text, complaint.where, complaint.message.since)
        advice = Fix(
            "Set internalTrafficPolicy to Cluster. If each node is meant to have a server of its own, see why this one has none",
            (Patch(case.ref, {"spec": {"internalTrafficPolicy": "Cluster"}}),),
            "callers then reach its pods on all nodes",
        )
        sentence = f"Service {case.name} has internalTrafficPolicy Local, so it leads nowhere on nodes without one of its pods: {text}"
        return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)
    return None
