"""The cpu limit of a container is so low that it is throttled: probes and callers time out, though nothing else is wrong."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.connections.calls import callers_of
from quorate.diagnose.connections.complaints import complaint_about
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.rollback import advice_with_rollback
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.owners import WORKLOADS
from quorate.kube.quantity import compare
from quorate.model.command import kubectl
from quorate.model.fix import set_resources

ID = "cpu-limit-low"
TITLE = "The cpu limit is so low that it answers too late"
NEEDS = ("pods", "events", "services")
EXPLAINS = (
    "not-ready",
    "slow-start",
    "startup-probe-wrong",
    "liveness-probe-wrong",
    "readiness-probe-wrong",
    "progress-deadline",
    "unhealthy-surge",
    "crash-signal",
)

LOW = "100m"
"""Runtimes such as Java need about a whole cpu for some seconds to start; with a tenth they take ten times as long."""
TINY = "25m"
"""Hardly any server answers its probes in time with so little."""
LATE = ("deadline exceeded", "timeout", "timed out")
UNCONNECTED = lazy_regex(
    r"\bdial(?:ing| tcp)|connect(?: timed ?out|Timeout| ETIMEDOUT)|(?:while|timeout) connecting", re.I
)
"""The kernel accepts a connection, however little cpu the process gets."""


def detect(case: Case) -> Hypothesis | None:
    if case.kind not in WORKLOADS and case.kind != "Pod":
        return None
    for pod in [p for p in case.pods if p.stage in ("unready", "crashing", "ready")][:3]:
        for container in pod.pod["spec"].get("containers") or ():
            limit = str(((container.get("resources") or {}).get("limits") or {}).get("cpu") or "")
            if not limit or compare(limit, LOW) > 0:
                continue
            name, events = container["name"], case.events_of(pod.pod, "Unhealthy")
            late = [
                e for e in events if any(word in e.message for word in LATE) and (pod.stage != "ready" or e.count > 2)
            ]
            calls = [(w, c) for s in case.services for w, c in callers_of(case.evidence, s)]
            complaints = [
                c for w, call in calls if (c := complaint_about(case.evidence, w, call, "refused")) and _is_late(c.text)
            ]
            if not late and not complaints:
                continue
            tiny = compare(limit, TINY) <= 0
            place = f"{case.label} spec.containers[{name}].resources"
            assessment = Assessment().supports(
                0.7 if tiny else 0.4, f"container {name} may use {limit} of a cpu", place
            )
            if late:
                assessment.supports(0.7, f"{late[-1].message.strip()[:200]}", f"event on {pod.label}", late[-1].first)
            for complaint in complaints[:1]:
                assessment.supports(0.5, complaint.text, complaint.where, complaint.message.since)
            advice = advice_with_rollback(
                case,
                "Raise or remove the cpu limit; kubectl top shows whether it is reached",
                kubectl("top", "pod", pod.name, n=case.namespace, containers=True),
                set_resources(case.obj, name, limits={"cpu": "500m"}),
            )
            sentence = f"{pod.name} answers too late: container {name} is throttled at {limit} of a cpu"
            return assessment.finding(ID, TITLE, sentence, objects=[pod.label, case.label], advice=advice)
    return None


def _is_late(text: str) -> bool:
    return any(word in text.lower() for word in LATE) and not UNCONNECTED.search(text)
