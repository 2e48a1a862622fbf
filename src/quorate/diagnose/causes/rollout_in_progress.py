"""Nothing is wrong: a change is in progress. The finding estimates how long it still takes."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.churn import find_churn
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.pace import last_progress, time_per_pod
from quorate.kube.clock import SECOND
from quorate.kube.times import human_duration
from quorate.model.command import get, kubectl, logs
from quorate.model.fix import Fix
from quorate.model.wording import plural, verb

ID = "rollout-in-progress"
TITLE = "Nothing is wrong: a change is in progress"
NEEDS = ("pods", "events", "controllerrevisions.apps", "replicasets.apps")

CREATION = 10 * SECOND
"""So long at most it takes until the first pod of a new ReplicaSet exists."""


def detect(case: Case) -> Hypothesis | None:
    if case.server_fixed:
        return _next_start(case)
    unhealthy = [p for p in case.pods if not p.is_healthy]
    outdated = [p for p in case.outdated if not case.held_back(p)]
    if case.strategy == "OnDelete" or case.spec.get("paused"):
        outdated = []
    left = len({p.name for p in (*unhealthy, *outdated)}) + case.missing_count
    if not left and not case.unobserved:
        return None
    last_change = last_progress(case)
    pod_time = time_per_pod(case)
    assessment = Assessment()
    jobs = [job for p in unhealthy if (job := case.awaited_job(p)) is not None]
    if jobs:
        name = jobs[0]["metadata"]["name"]
        assessment.supports(0.85, f"{unhealthy[0].name} waits for Job/{name}, which runs", f"Job/{name} status")
    elif last_change is not None:
        allowed = (
            max(2 * (pod_time or 0), max((case.startup_limit(p) for p in unhealthy), default=0), 30 * SECOND)
            + case.min_ready
        )
        if not case.pods and case.kind == "Deployment":
            allowed = CREATION
        age = case.now - last_change.at
        if age <= allowed:
            assessment.supports(
                0.8, f"{last_change.message} {human_duration(age)} ago", last_change.regarding, last_change.at
            )
        else:
            assessment.contradicts(
                0.7, f"nothing has changed for {human_duration(age)}", last_change.regarding, last_change.at
            )
            assessment.supports(0.3, f"{plural(left, 'pod')} {verb(left, 'is')} left")
    if not assessment.supporting:
        return None
    starting = [
        p
        for p in unhealthy
        if p.stage in ("unready", "creating", "init") and not p.in_stage_for(case.now, case.startup_limit(p))
    ]
    if starting:
        assessment.supports(0.4, f"{starting[0].name} is still within its normal start time")
    becoming_available = [p for p in case.pods if case.is_becoming_available(p)]
    if becoming_available:
        assessment.supports(
            0.3, f"{becoming_available[0].name} is ready, and counts as available {case.min_ready // SECOND} s later"
        )
    if any(p.stage in ("crashing", "image", "config", "failed", "lost") for p in unhealthy):
        assessment.contradicts(0.6, "some of its pods fail")
    loop = find_churn(case)
    if loop is not None:
        assessment.contradicts(
            0.7, f"{loop.pod} was re-created {loop.times} times: that is not progress", case.label, loop.since
        )
    done = case.desired - min(left, case.desired)
    time_left = f"; about {human_duration(pod_time * left)} left" if pod_time else ""
    # kubectl knows no rollout status for OnDelete.
    status = kubectl("rollout", "status", case.resource, n=case.namespace, watch="false")
    has_status = case.has_generation and case.strategy != "OnDelete"
    advice = Fix("Wait", (status if has_status else get(case.resource, n=case.namespace),))
    if jobs:
        name = jobs[0]["metadata"]["name"]
        time_left = f": its new pods wait for Job/{name}, which runs"
        advice = Fix(
            f"Wait until Job/{name} is done. Do not go back to an earlier revision, or delete the Job, while it changes the data",
            (logs(f"job/{name}", case.namespace, all_containers=True),),
        )
    sentence = (
        f"{case.label} is changing: {done} of {case.desired} pods are done"
        + (f", one every {human_duration(pod_time)}" if pod_time else "")
        + time_left
    )
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], severity="progress", advice=advice)


def _next_start(case: Case) -> Hypothesis | None:
    pods = case.unhealthy_pods
    assessment = Assessment().supports(0.8, f"{case.server_fixed} since the last crash", pods[0].status_path)
    sentence = f"{names(pods)} crashed for want of a server, and {case.server_fixed} since: the next start will tell whether that has helped"
    advice = Fix("Wait: the kubelet starts a container again within five minutes. Then diagnose it again")
    title = "It waits for its next start"
    return assessment.finding(ID, title, sentence, objects=[case.label], severity="progress", advice=advice)
