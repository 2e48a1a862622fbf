"""What a diagnosis that found no cause has not seen, and the commands that would tell more."""

from quorate.diagnose.case import Case
from quorate.kube.owners import WORKLOADS

MAX_STEPS = 3


def next_steps(case: Case) -> tuple[str, ...]:
    """Return the commands that tell most about a case whose symptoms have no known cause, the most telling first."""
    scope = f" -n {case.namespace}" if case.namespace else ""
    pods = [p for p in case.unhealthy_pods if p.stage != "terminating"] or case.unhealthy_pods
    steps = []
    if not case.pods_read:
        steps.append(f"kubectl get pods{scope} -o wide")
    for pod in pods[:1]:
        if pod.stage in ("crashing", "failed", "unready", "init") and pod.container:
            previous = " --previous" if pod.restarts and pod.running_since is None and pod.stage != "failed" else ""
            steps.append(f"kubectl logs {pod.name}{scope} -c {pod.container} --tail=50{previous}")
        steps.append(f"kubectl describe pod {pod.name}{scope}")
    if case.ready and not pods and (case.kind in WORKLOADS or case.kind == "Pod"):
        steps.append(f"kubectl logs {case.resource}{scope} --all-containers --tail=100")
    steps += [f"kubectl describe pvc {c['metadata']['name']}{scope}" for c in case.pending_claims[:1]]
    if not case.evidence.was_read("events", case.namespace):
        steps.append(f"kubectl get events{scope} --sort-by=.lastTimestamp")
    if case.kind not in ("Pod", "PersistentVolumeClaim"):
        steps.append(f"kubectl describe {case.resource}{scope}")
    return tuple(dict.fromkeys(steps))[:MAX_STEPS]


def unseen_parts(case: Case) -> list[str]:
    """Return what could show trouble of an object that seems healthy, but was not read."""
    parts = []
    if (case.kind in WORKLOADS or case.kind == "Pod") and case.desired:
        if not case.pods_read or case.in_stage("unseen"):
            parts.append("pods")
        if case.evidence.read is not None and not case.evidence.logs:
            parts.append("logs")
    if not case.evidence.was_read("events", case.namespace):
        parts.insert(min(1, len(parts)), "events")
    return parts
