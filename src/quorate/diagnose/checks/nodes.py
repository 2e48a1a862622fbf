"""The nodes of the pods: those that do not answer or are cordoned."""

from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation, Signal
from quorate.kube.pod import condition
from quorate.model.events import instant

ID = "nodes"


def observe(case: Case) -> Observation:
    read = ("nodes of its pods: conditions, spec.unschedulable",)
    if not case.evidence.list("nodes"):
        return Observation(read, ("the nodes were not read",), known=False, message="the nodes were not read")
    lines, signals = [], []
    for name in sorted({p.node for p in case.pods if p.node} | set(case.unreachable_nodes)):
        node = case.evidence.get("nodes", "", name)
        if node is None:
            lines.append(f"{name} does not exist any more")
            continue
        ready = condition(node, "Ready") or {}
        at = instant(ready.get("lastTransitionTime"))
        if ready.get("status") != "True":
            lines.append(f"{name} is not ready: {ready.get('reason')}")
            if at is not None:
                signals.append(Signal(at, f"{name} stopped answering", case.now))
        if node["spec"].get("unschedulable"):
            lines.append(f"{name} is cordoned")
    return Observation(read, tuple(lines) or ("all of them answer",), tuple(signals))
