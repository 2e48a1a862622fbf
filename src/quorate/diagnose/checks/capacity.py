"""The free capacity of the nodes, and whether it is too small for a pod."""

from quorate.diagnose.capacity import format_quantity, most_free_node
from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation, Signal
from quorate.diagnose.scheduling import scheduling_failure

ID = "capacity"


def observe(case: Case) -> Observation:
    read = ("nodes: status.allocatable, spec.unschedulable, spec.taints", "pods on them: requests")
    if not case.evidence.list("nodes"):
        return Observation(read, ("the nodes were not read",), known=False, message="the nodes were not read")
    lines, signals = [], []
    for resource in ("cpu", "memory"):
        node = most_free_node(case.evidence, resource)
        if node is not None:
            free = "not known" if node.free is None else format_quantity(resource, max(node.free, 0 * node.allocatable))
            lines.append(
                f"most {resource} left: {free} of {format_quantity(resource, node.allocatable)} on {node.node}"
            )
    cordoned = [n["metadata"]["name"] for n in case.evidence.list("nodes") if n["spec"].get("unschedulable")]
    if cordoned:
        lines.append(f"cordoned: {', '.join(cordoned[:5])}")
    if case.unreachable_nodes:
        lines.append(f"not answering: {', '.join(sorted(case.unreachable_nodes)[:5])}")
    for pod in case.in_stage("unscheduled"):
        failure = scheduling_failure(case, pod)
        if failure is not None and failure.count("Insufficient", "Too many pods") and pod.since is not None:
            signals.append(Signal(pod.since, f"{pod.name} did not fit on any node", case.now))
    return Observation(read, tuple(lines), tuple(signals))
