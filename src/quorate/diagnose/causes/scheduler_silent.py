"""No scheduler handles the pod: the scheduler is down, or the pod names one that does not exist."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.controllers import SCHEDULER, leader_of
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.scheduling import scheduling_failure
from quorate.kube.clock import SECOND
from quorate.kube.pod import condition
from quorate.kube.times import human_duration
from quorate.model.command import get, grep, logs
from quorate.model.components import component_down, matches
from quorate.model.fix import Fix
from quorate.model.logs.messages import log_of
from quorate.model.pod_state import PodState
from quorate.model.unseen import is_from_text
from quorate.model.wording import verb

ID = "scheduler-silent"
TITLE = "No scheduler handles the pod"
NEEDS = ("pods", "leases.coordination.k8s.io", "events")
EXPLAINS = (
    "claim-pending",
    "provisioner-silent",
    "progress-deadline",
    "unhealthy-surge",
    "bootstrap-deadlock",
    "insufficient-cpu",
    "controller-backlogged",
)

DEFAULT = "default-scheduler"
CHOSEN = "volume.kubernetes.io/selected-node"


def _waits_for_volume(case: Case, pod: PodState) -> bool:
    """Whether the scheduler has chosen a node and waits until the pod's claims are bound there (ten minutes by default)."""
    return any(
        CHOSEN in (c["metadata"].get("annotations") or {}) for c in case.pending_claims if pod in case.pods_using(c)
    )


def detect(case: Case) -> Hypothesis | None:
    pods = [p for p in case.in_stage("unscheduled") if p.in_stage_for(case.now, 20 * SECOND)]
    ignored = [
        p
        for p in pods
        if condition(p.pod, "PodScheduled") is None
        and scheduling_failure(case, p) is None
        and not _waits_for_volume(case, p)
    ]
    leader = leader_of(case, SCHEDULER)
    stale = leader is not None and not leader.is_healthy
    if not ignored and not (stale and pods):
        return None
    pods = ignored or pods
    pod = pods[0]
    scheduler = str(pod.pod["spec"].get("schedulerName") or DEFAULT)
    assessment = Assessment()
    if ignored:
        age = human_duration(case.now - pod.since) if pod.since is not None else "some time"
        assessment.supports(
            0.7,
            f"{names(pods)} {verb(pods, 'is')} {age} old, and no scheduler has reported on it",
            f"{pod.label} status.conditions",
            pod.since,
        )
    if scheduler != DEFAULT:
        assessment.supports(0.7, f"it names the scheduler {scheduler}", f"{pod.label} spec.schedulerName")
    elif leader is None:
        assessment.missing("the Lease of kube-scheduler was not read: some clusters hide it")
    elif stale:
        holder = (
            f"{leader.holder} has not renewed it for {human_duration(leader.overdue)} past its duration"
            if leader.holder
            else "no instance holds it"
        )
        assessment.supports(0.85, f"Lease kube-scheduler: {holder}", f"{leader.label} spec.renewTime", leader.renewed)
    else:
        assessment.contradicts(
            0.2, f"{leader.holder} renews the Lease kube-scheduler", f"{leader.label} spec.renewTime"
        )
    sentence = (
        f"{names(pods)} {verb(pods, 'is')} not scheduled: scheduler {scheduler} "
        f"{'does not exist or does not run' if scheduler != DEFAULT else 'does not work'}"
    )
    if is_from_text(pod.pod):
        sentence = f"{names(pods)} {verb(pods, 'is')} not scheduled: the scheduler does not work, or schedulerName names one that does not run"
    advice = Fix(
        f"Check that the scheduler {scheduler} runs" + (f", or use {DEFAULT}" if scheduler != DEFAULT else ""),
        (
            get("lease", "kube-scheduler", n="kube-system", o="yaml"),
            get("pods", n="kube-system", l="component=kube-scheduler", o="wide"),
        )
        if scheduler == DEFAULT
        else (get("pods", A=True, o="wide") | grep(scheduler),),
    )
    by = component_down(case.evidence, SCHEDULER if scheduler == DEFAULT else scheduler)
    objects = [p.label for p in pods]
    if by is None and stale and (error := _last_error(case)) is not None:
        name, line = error
        assessment.supports(0.4, f"{name} says: {line[:300]}", f"log of Pod/{name}")
        sentence, objects = f"{sentence}: {name} runs, but says: {line[:300]}", [f"Pod/{name}", *objects]
        advice = Fix(f"Correct what {name} complains about", (logs(name, "kube-system"), *advice.steps[:1]))
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice, suspect=by)


def _last_error(case: Case) -> tuple[str, str] | None:
    """Return a pod of the scheduler whose log ends with an error, and that line."""
    for pod in (p for p in case.evidence.list("pods", "kube-system") if matches(p, (SCHEDULER,))):
        for line in log_of(case.evidence, pod, pod["spec"]["containers"][0]["name"])[-1:]:
            if line.level in ("error", "fatal"):
                return pod["metadata"]["name"], line.text
    return None
