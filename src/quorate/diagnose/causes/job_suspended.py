"""A Job is suspended and starts no pods: a person or a queue such as Kueue holds it back."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity
from quorate.kube.clock import MINUTE
from quorate.kube.pod import condition
from quorate.kube.times import human_duration
from quorate.model.command import describe, get
from quorate.model.events import instant
from quorate.model.fix import Fix, Patch

ID = "job-suspended"
TITLE = "A Job is suspended"
NEEDS = ("jobs.batch",)

QUEUE = "kueue.x-k8s.io/queue-name"


def detect(case: Case) -> Hypothesis | None:
    if case.kind != "Job" or not case.spec.get("suspend") or case.status.get("completionTime") or case.condition_failed:
        return None
    found = condition(case.obj, "Suspended") or {}
    since = instant(found.get("lastTransitionTime")) or instant(case.obj["metadata"].get("creationTimestamp"))
    age = case.now - since if since is not None else 10 * MINUTE
    queue = (case.obj["metadata"].get("labels") or {}).get(QUEUE)
    assessment = Assessment().supports(
        0.8, f"it has been suspended for {human_duration(age)}", f"{case.label} spec.suspend", since
    )
    if queue:
        assessment.supports(
            0.6, f"it waits in queue {queue}, which starts it when there is room", f"{case.label} metadata.labels"
        )
        advice = Fix(
            f"See why queue {queue} does not admit it: mostly its quota is used up. Do not resume it by hand: the queue would suspend it again",
            (get("workloads.kueue.x-k8s.io", n=case.namespace), describe("localqueue", queue, n=case.namespace)),
        )
    else:
        advice = Fix(
            "Whoever suspended it may have had a reason: ask first, then resume it",
            (Patch(case.ref, {"spec": {"suspend": False}}),),
        )
    # A queue holds a Job back for minutes, as a matter of course, and people create Jobs that are to start later.
    severity: Severity = "notice" if age < 10 * MINUTE else "problem"
    sentence = f"{case.label} starts no pods, because it is suspended{f': it waits in queue {queue}' if queue else ''}"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], severity=severity, advice=advice)
