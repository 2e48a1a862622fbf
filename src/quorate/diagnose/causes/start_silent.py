"""A pod is assigned to a node, but the node has not started it and reports no reason."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.clock import MINUTE
from quorate.kube.times import human_duration
from quorate.model.command import describe, get
from quorate.model.fix import Fix
from quorate.model.wording import verb

ID = "start-silent"
TITLE = "The node does not start the pod"
TELLS_WHY = False
NEEDS = ("pods", "events", "nodes")
EXPLAINS = ("progress-deadline", "unhealthy-surge", "bootstrap-deadlock", "budget-blocks")

STEPS = ("SuccessfulAttachVolume", "Pulled", "Created")
"""What a node that starts a pod reports between other steps."""
TELLING = ("FailedMount", "FailedAttachVolume", "FailedMapVolume", "FailedCreatePodSandBox", "Failed")


def detect(case: Case) -> Hypothesis | None:
    pods = [p for p in case.in_stage("creating") if p.in_stage_for(case.now, 2 * case.startup_limit(p))]
    if not pods:
        return None
    pod = pods[0]
    age = f" for {human_duration(case.now - pod.since)}" if pod.since is not None else ""
    assessment = Assessment().supports(
        0.65, f"{names(pods)} {verb(pods, 'has')} a node and has not started{age}", f"{pod.label} status", pod.since
    )
    events = case.evidence.events_of(pod.pod)
    if all(t.reason == "FailedScheduling" for t in events) and not case.evidence.was_read("events", case.namespace):
        return None  # the node may well have reported a reason
    if events and events[-1].reason in STEPS and case.now - events[-1].last < 2 * MINUTE:
        sentence = f"{pod.name} is being started: {events[-1].message}"
        step = Assessment().supports(0.8, events[-1].message, f"event on {pod.label}", events[-1].last)
        return step.finding(ID, TITLE, sentence, objects=[pod.label], severity="progress")
    if any(t.reason in TELLING for t in events):
        assessment.contradicts(0.5, "the node reports a reason", f"event on {pod.label}")
    pulling = [t for t in events if t.reason == "Pulling"]
    if pulling and not any(t.reason == "Pulled" and t.last >= pulling[-1].last for t in events):
        assessment.contradicts(
            0.3, f"it is pulling an image: {pulling[-1].message}", f"event on {pod.label}", pulling[-1].last
        )
    if not events:
        assessment.missing("no events about it are left: events expire after an hour")
    other_pods = [
        p for p in case.evidence.objects.indexed("pods", "node", pod.node) if p["metadata"]["name"] != pod.name
    ]
    if other_pods and not any((p.get("status") or {}).get("containerStatuses") for p in other_pods):
        assessment.supports(0.3, f"no other pod on {pod.node} runs either", f"Node/{pod.node}")
    sentence = f"{names(pods)} {verb(pods, 'was')} assigned to {pod.node or 'a node'} but {verb(pods, 'has')} not started{age}; the node reports no reason"
    advice = Fix(
        f"Check the kubelet and the container runtime of {pod.node or 'its node'}",
        (
            describe("pod", pod.name, n=case.namespace),
            describe("node", pod.node),
            get(raw=f"/api/v1/nodes/{pod.node}/proxy/healthz"),
        ),
    )
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in pods], advice=advice)
