"""What a diagnosis that found no cause has not seen, and the commands that would tell more."""

from quorate.diagnose.case import Case
from quorate.kube.owners import WORKLOADS
from quorate.model.command import Command, describe, get, logs

MAX_STEPS = 3


def next_steps(case: Case) -> tuple[Command, ...]:
    """Return the commands that tell most about a case whose symptoms have no known cause, the most telling first."""

    pods = [p for p in case.unhealthy_pods if p.stage != "terminating"] or case.unhealthy_pods
    steps = []
    if not case.pods_read:
        steps.append(get("pods", n=case.namespace, o="wide"))
    for pod in pods[:1]:
        if pod.stage in ("crashing", "failed", "unready", "init") and pod.container:
            previous = bool(pod.restarts) and pod.running_since is None and pod.stage != "failed"
            steps.append(logs(pod.name, case.namespace, pod.container, previous=previous))
        steps.append(describe("pod", pod.name, n=case.namespace))
    if case.ready and not pods and (case.kind in WORKLOADS or case.kind == "Pod"):
        steps.append(logs(case.resource, case.namespace, all_containers=True, tail=100))
    steps += [describe("pvc", c["metadata"]["name"], n=case.namespace) for c in case.pending_claims[:1]]
    if not case.evidence.was_read("events", case.namespace):
        steps.append(get("events", n=case.namespace, sort_by=".lastTimestamp"))
    if case.kind not in ("Pod", "PersistentVolumeClaim"):
        steps.append(describe(case.resource, n=case.namespace))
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
