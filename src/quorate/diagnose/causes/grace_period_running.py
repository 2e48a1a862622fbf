"""Nothing is wrong: a pod is shutting down within its grace period."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.symptoms import overdue
from quorate.kube.clock import SECOND
from quorate.kube.pod import grace_period
from quorate.kube.times import human_duration
from quorate.model.fix import Fix
from quorate.model.wording import verb

ID = "grace-period-running"
TITLE = "A pod is shutting down within its grace period"
NEEDS = ("pods",)


def detect(case: Case) -> Hypothesis | None:
    pods = [p for p in case.in_stage("terminating") if not overdue(case, p) and p.node not in case.unreachable_nodes]
    if not pods or any(p.stage not in ("terminating", "ready", "succeeded") for p in case.pods):
        return None
    pod = pods[0]
    grace = grace_period(pod.pod)
    elapsed = case.now - (pod.since or case.now)
    assessment = Assessment().supports(
        0.85,
        f"{names(pods)} {verb(pods, 'was')} asked to stop {human_duration(elapsed)} ago and {verb(pods, 'has')} {grace // SECOND} s to shut down",
        f"{pod.label} metadata.deletionTimestamp",
        pod.since,
    )
    sentence = (
        f"{names(pods)} {verb(pods, 'is')} shutting down: {human_duration(elapsed)} of {grace // SECOND} s have passed"
    )
    advice = Fix(
        "Wait. A preStop hook runs within the grace period, and a database needs the time to shut down cleanly"
    )
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in pods], severity="progress", advice=advice)
