"""The pod has scheduling gates: a controller has to remove them before the pod is scheduled."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.times import human_duration
from quorate.model.command import get
from quorate.model.fix import Fix
from quorate.model.wording import verb

ID = "scheduling-gated"
TITLE = "Scheduling gates hold the pod back"
NEEDS = ("pods",)
EXPLAINS = ("progress-deadline", "unhealthy-surge", "bootstrap-deadlock")


def detect(case: Case) -> Hypothesis | None:
    pods = case.in_stage("gated")
    if not pods:
        return None
    pod = pods[0]
    gates = sorted({g["name"] for p in pods for g in p.pod["spec"].get("schedulingGates") or ()})
    age = f" for {human_duration(case.now - pod.since)}" if pod.since is not None else ""
    assessment = Assessment().supports(
        0.9,
        f"{names(pods)} {verb(pods, 'has')} the gate(s) {', '.join(gates)}{age}",
        f"{pod.label} spec.schedulingGates",
        pod.since,
    )
    if pod.reason == "SchedulingGated":
        assessment.supports(0.6, "PodScheduled is False: SchedulingGated", f"{pod.label} condition PodScheduled")
    sentence = (
        f"{names(pods)} {verb(pods, 'is')} ignored by the scheduler: it still has the gate(s) {', '.join(gates)}{age}"
    )
    advice = Fix(
        f"The controller that sets {', '.join(gates)} has to remove it: check that it runs. If it no longer exists, remove the "
        "gate from the template",
        (get(case.resource, n=case.namespace, o="jsonpath={.spec.template.spec.schedulingGates}"),),
    )
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in pods], advice=advice)
