"""Causes in Jobs and CronJobs. Each leads on to the Job whose pods show the reason."""

from quorate.diagnose.advice.steps import run_now
from quorate.diagnose.case import Case
from quorate.diagnose.causes import cause
from quorate.diagnose.cluster.controllers import MANAGER, leader_of
from quorate.diagnose.cluster.cron_runs import CronRuns, runs_of
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.pods.containers import why_it_never_ends
from quorate.diagnose.pods.crashes import crashes
from quorate.diagnose.workload import outcome
from quorate.kube import Obj, cron
from quorate.kube.clock import DAY, HOUR, MINUTE, SECOND
from quorate.kube.objects import annotations_of, field_at, labels_of, name_of, status_of
from quorate.kube.pod import condition
from quorate.kube.regexes import lazy_regex
from quorate.kube.times import human_duration, time_text
from quorate.model.command import get, placeholder
from quorate.model.events import created_at, instant, transition_at
from quorate.model.fix import Delete, Fix, Patch
from quorate.model.pod_state import PodState, containers_done
from quorate.model.unknown_fields import is_from_text
from quorate.model.wording import plural, verb

RUNS = ("cronjobs", "jobs", "pods", "events")
MANY = 3
"""So many missed or parallel runs are no longer a slow one."""
RESUME = "Whoever suspended it may have had a reason, such as a migration: ask first, then resume it"


def _patch(case: Case, **spec: object) -> Patch:
    return Patch(case.ref, {"spec": spec})


@cause("A CronJob's schedule never fires", "creation", needs=("cronjobs", "events"))
def cronjob_schedule_invalid(case: Case) -> Hypothesis | None:
    """The schedule of a CronJob can never start a run: it cannot be parsed, its time zone does not exist, or no day matches it."""
    if case.kind != "CronJob" or "schedule" not in case.spec or case.spec.get("suspend"):
        return None
    schedule, zone = str(case.spec["schedule"]), str(case.spec.get("timeZone") or "")
    try:
        problem = "" if cron.parse(schedule, zone).next(case.now) else f"no day matches its schedule {schedule!r}"
    except cron.ScheduleError as error:
        problem = f"its schedule {schedule!r} is invalid: {error}"
    # The controller manager may know other time zones than this machine.
    event = case.last_event("UnknownTimeZone", "UnparseableSchedule", "UnParseableCronJobSchedule", "InvalidSchedule")
    problem = problem or (event.message if event and event.last > (case.spec_changed_at or 0) else "")
    field = "timeZone" if "zone" in problem.lower() else "schedule"
    advice = Fix(f"Correct its {field}", (_patch(case, **{field: placeholder(field)}),))
    sentence = f"{case.label} never runs: {problem}"
    return Assessment().proves(problem, f"{case.label} spec").finding(sentence, advice) if problem else None


_UNNOTICED = lazy_regex(r"(?i)back-?up|dump|snapshot|renew|rotat|prune|clean")
"""Work that is missed only when it is too late."""
_MEANT = lazy_regex(
    r"(?i)\b(?:finished|done|retired|deprecated|replaced by|no longer|kept for|on purpose|intentional|disabled|by hand|manual)"
)


@cause("A CronJob is suspended", "creation", needs=("cronjobs",))
def cronjob_suspended(case: Case) -> Hypothesis | None:
    """A CronJob is suspended and starts no runs."""
    runs = runs_of(case)
    if not runs.missed or not case.spec.get("suspend"):
        return None
    assessment = Assessment().suggests(
        f"{runs.missed_text} would have been due", f"{case.label} spec.suspend", runs.last
    )
    sentence = f"{case.label} starts no runs, because it is suspended"
    risk = "without a startingDeadlineSeconds the run that was due last starts at once"
    advice = Fix(RESUME, (_patch(case, suspend=False),), risk)
    if runs.last is None:  # It may be a template for runs that people start.
        return assessment.finding(sentence, advice, severity="notice")
    notes = " ".join(
        str(text) for key, text in annotations_of(case.obj).items() if "kubernetes.io/last-applied" not in key
    )
    is_meant = _MEANT.search(notes) or (case.now - runs.last > 21 * DAY and not _UNNOTICED.search(case.name))
    sentence += f"; the last one was due at {time_text(runs.last)}"
    return assessment.finding(sentence, advice, severity="notice" if is_meant else "problem")


@cause("A CronJob misses its schedule", "rollout", "symptom", needs=("cronjobs", "events", "leases"))
def cronjob_not_started(case: Case) -> Hypothesis | None:
    """Runs of a CronJob were due and did not start: their starting deadline passed first, or no controller manager works."""
    runs, deadline = runs_of(case), case.spec.get("startingDeadlineSeconds")
    event = (
        case.last_event("MissSchedule", "TooManyMissedTimes", "FailedNeedsStart") if case.kind == "CronJob" else None
    )
    is_told = event is not None and "schedule" not in case.spec
    if not (runs.missed or is_told) or runs.running or case.spec.get("suspend") or case.creation_failures:
        return None
    count = runs.missed_text if runs.missed else "runs"
    assessment = Assessment().suggests(
        f"{count} were due, and none started", f"{case.label} status.lastScheduleTime", runs.last
    )
    if event is not None:
        assessment.suggests(event, case.label)
    lead = f"{count} of {case.label} {'has' if runs.missed == 1 else 'have'} not started"
    advice = Fix(
        "Give the runs some minutes to start (startingDeadlineSeconds)", (_patch(case, startingDeadlineSeconds=300),)
    )
    if event is not None and deadline is None:
        return assessment.finding(f"{lead}: {event.message}", advice, depth="reason")
    if deadline is not None and int(deadline) < 10:  # The controller may look only every ten seconds.
        reason = f"its startingDeadlineSeconds of {deadline} s is shorter than the time in which the controller reacts"
        return assessment.finding(f"{lead}: {reason}", advice, depth="reason")
    advice = Fix(
        "See whether the controller manager works",
        (case.describe(case.resource), get("lease", MANAGER, n="kube-system")),
    )
    if (leader := leader_of(case, MANAGER)) and not leader.is_healthy:
        assessment.proves(f"no instance renews the Lease {MANAGER}", f"{leader.label} spec.renewTime", leader.renewed)
        return assessment.finding(f"{lead}: the controller manager does not work", advice, depth="mechanism")
    if runs.missed < 2 and case.now - (runs.last or 0) < 5 * MINUTE:
        return None
    return assessment.missing("no event says why: events expire after an hour").finding(lead, advice)


@cause("A CronJob's Job does not finish", "creation", needs=RUNS)
def cronjob_run_unfinished(case: Case) -> Hypothesis | None:
    """A run of a CronJob has not ended when the next ones are due: they do not start, pile up, or replace each other."""
    runs, policy = runs_of(case), str(case.spec.get("concurrencyPolicy") or "Allow")
    if not runs.running:
        return None
    job = runs.running[0]
    started = instant(status_of(case.find("jobs.batch", job) or {}).get("startTime")) or runs.last
    succeeded = instant(case.status.get("lastSuccessfulTime")) or created_at(case.obj) or case.now
    behind, effect = {
        "Forbid": (runs.missed, "concurrencyPolicy Forbid holds the next ones back"),
        "Replace": (runs.interval and (case.now - succeeded) // runs.interval - 1, "each is replaced by the next"),
    }.get(policy, (len(runs.running) - 1, f"{len(runs.running)} run at the same time"))
    age = case.now - (started or case.now)
    if behind < 1 or (behind < MANY and age <= 2 * runs.longest):
        return None
    assessment = Assessment(case, *(f"Job/{name}" for name in runs.running))
    assessment.suggests(
        f"{plural(behind, 'further run')} became due, and {job} has not ended", f"{case.label} status", started
    )
    if runs.longest:
        assessment.notes(f"successful runs took up to {human_duration(runs.longest)}", "status of its Jobs")
    for pod in case.other(found).pods[:1] if (found := case.find("jobs.batch", job)) else ():
        for line in case.log_of(pod, pod.containers[0]["name"])[-1:]:
            assessment.notes(f"its last log line: {line.text}", f"log of {pod.label}")
    return assessment.finding(
        f"run {job} of {case.label} has not ended for {human_duration(age)}, and {effect}",
        _end_runs(case, runs, policy),
        severity="problem" if behind >= MANY or age > 3 * runs.longest > 0 else "notice",
        suspect=case.ref_to("Job", job),
    )


def _end_runs(case: Case, runs: CronRuns, policy: str) -> Fix:
    """A deadline ends the next runs that hang. The present one a person has to end."""
    job = runs.running[0]
    log = case.show_logs(f"job/{job}", all_containers=True)
    if policy == "Replace":
        summary = f"Let a run end before the next one begins (concurrencyPolicy Forbid). If {job} should long be done, see what it waits for"
        return Fix(summary, (log, _patch(case, concurrencyPolicy="Forbid")), "runs that are due meanwhile are left out")
    deadline = max(10 * MINUTE, runs.interval, 3 * runs.longest) // SECOND
    limit = _patch(case, concurrencyPolicy="Forbid", jobTemplate={"spec": {"activeDeadlineSeconds": deadline}})
    others = f", and so the other {len(runs.running) - 1}" if runs.running[1:] else ""
    return Fix(
        f"See what {job} waits for, and end it if it will not end by itself{others}. Give new runs an activeDeadlineSeconds, and let no two run together",
        (log, limit, Delete(case.ref_to("Job", job))),
        "a run that is ended half-way may leave its work half done: whoever knows the job decides",
    )


@cause("A CronJob's Jobs fail", "rollout", "mechanism", needs=RUNS)
def cronjob_runs_fail(case: Case) -> Hypothesis | None:
    """The last runs of a CronJob have failed, or the pods of its present one do."""
    runs, failed = runs_of(case), list[str]()
    for job in filter(outcome, runs.jobs):
        failed = [name_of(job), *failed] if outcome(job) == "Failed" else []
    blocked = [name_of(j) for j in runs.jobs[-1:] if not outcome(j) and _cannot_work(case.other(j))]
    if not (names := failed or blocked):
        return _without_a_trace(case, runs)
    sentence = f"{plural(len(failed), 'run')} of {case.label} {verb(failed, 'has')} failed, the last one as {names[0]}"
    sentence = sentence if failed else f"the pods of run {names[0]} of {case.label} fail"
    advice = Fix(
        "Find out why its pods fail. The next run starts at its scheduled time, or by hand",
        (case.show_logs(f"job/{names[0]}", all_containers=True), run_now(case.ref, f"{case.name[:40]}-by-hand")),
        "start one by hand only if a run outside of the schedule does no harm",
    )
    assessment = Assessment(case, f"Job/{names[0]}").suggests(
        f"not succeeded: {', '.join(names[:3])}", f"Job/{names[0]} status"
    )
    return assessment.finding(sentence, advice, suspect=case.ref_to("Job", names[0]), depth="symptom")


def _cannot_work(job: Case) -> bool:
    """Whether a Job that has not failed yet has tried more than once, or has a pod that does not get to run."""
    stuck = any(job.is_late(p) for p in job.in_stage("image", "config", "unscheduled"))
    return stuck or sum(max(p.restarts, 1) for p in job.in_stage("failed", "crashing")) > 1


def _without_a_trace(case: Case, runs: CronRuns) -> Hypothesis | None:
    """Detect a failure by the status alone: failed Jobs are deleted at once if none may be kept."""
    succeeded = instant(case.status.get("lastSuccessfulTime"))
    if runs.running or runs.last is None or succeeded is None or not succeeded < runs.last < case.now - 5 * MINUTE:
        return None
    text = f"its last run began at {time_text(runs.last)}, and no run has succeeded since"
    assessment = Assessment().suggests(text, f"{case.label} status.lastSuccessfulTime", runs.last)
    keep = _patch(case, failedJobsHistoryLimit=3, jobTemplate={"spec": {"ttlSecondsAfterFinished": None}})
    sentence = (
        f"the last run of {case.label} has not succeeded, and its Job was deleted before anybody could read its log"
    )
    return assessment.finding(sentence, Fix("Keep failed Jobs, so that the next one shows its error", (keep,)))


FAILURES = {
    "DeadlineExceeded": "Give it more time (activeDeadlineSeconds), or find what it waited for: the deadline also runs while its pods are not scheduled",
    "BackoffLimitExceeded": "Find out why its pods failed, and run it again. A larger backoffLimit only allows more retries",
    "PodFailurePolicy": "A rule of its podFailurePolicy made this failure final: check the rule and the exit code",
}


@cause("The Job has failed", "rollout", "symptom", needs=("jobs", "pods", "events"))
def job_failed(case: Case) -> Hypothesis | None:
    """A Job has failed: it exceeded its deadline, or none of its pods is left to show the error."""
    failed = case.condition_failed
    if case.kind == "Job" and is_from_text(case.obj) and not (failed or case.status.get("succeeded")):
        event = case.last_event(*FAILURES)  # A description shows no conditions.
        failed = None if event is None else {"reason": event.reason, "message": event.message}
    if failed is None or ((reason := str(failed.get("reason") or "")) != "DeadlineExceeded" and crashes(case)):
        return None
    failure = f"{reason}: {failed.get('message') or ''}".strip(": ")
    assessment = Assessment().proves(failure, f"{case.label} condition Failed", transition_at(failed))
    if not case.pods:
        assessment.missing("none of its pods is left to show the error")
    # kubectl waits for a pod that has not started.
    logs = [case.show_logs(case.resource, all_containers=True)] if any(p.node for p in case.pods) else []
    summary = FAILURES.get(reason, "Check its pods, fix the error, and run it again")
    advice = Fix(
        summary, (case.describe(case.resource), *logs), "a failed Job does not restart: delete it and create it again"
    )
    if reason == "DeadlineExceeded" and (seconds := case.spec.get("activeDeadlineSeconds")):
        sentence = f"{case.label} has failed: {failure} (activeDeadlineSeconds is {seconds})"
        return assessment.finding(sentence, advice, depth="mechanism")
    return assessment.finding(f"{case.label} has failed: {failure}", advice)


@cause("A container that never exits keeps the Job from completing", "rollout", needs=("pods", "jobs"))
def job_kept_open(case: Case) -> Hypothesis | None:
    """The work of a Job has ended, but another ordinary container of its pod runs on, so the Job never completes."""
    found = (
        _kept_open(case, pod, done) for pod in case.in_stage("ready", "unready") if (done := containers_done(pod.pod))
    )
    return next(filter(None, found), None)


def _kept_open(case: Case, pod: PodState, done: list[Obj]) -> Hypothesis | None:
    names = sorted(str(s["name"]) for s in done)
    running = {c["name"]: why_it_never_ends(c, case.pod_spec) for c in pod.containers if c["name"] not in names}
    ended = max(instant(field_at(s, "state", "terminated").get("finishedAt")) or 0 for s in done) or None
    # Several containers may share the work, and some take longer. Who pastes it has waited.
    patience = HOUR if not all(running.values()) else 0 if case.evidence.text else 2 * MINUTE
    if not running or case.now - (ended or case.now) < patience:
        return None
    work, kept = ", ".join(names), ", ".join(running)
    assessment = Assessment(case, pod).suggests(
        f"{work} ended with exit code 0, and {kept} still runs", f"{pod.label} status", ended
    )
    for reason in filter(None, running.values()):
        assessment.notes(reason, f"{pod.label} spec.containers")
    advice = Fix(
        f"Declare {kept} as a sidecar: an init container with restartPolicy: Always (Kubernetes 1.29 and later), which ends with the work. "
        "If a webhook injects it, let it inject a native sidecar, or none into Jobs. Or let the work tell it to end",
        (case.show_logs(pod.name, names[0]),),
        "see in its log that the work is done before you delete the Job: one that is created again does the work again",
    )
    has = "have done their work" if names[1:] else "has done its work"
    return assessment.finding(
        f"{work} {has}, and {kept}, an ordinary container, runs on and keeps {case.label} open", advice
    )


@cause("A Job is suspended", "creation", needs=("jobs",))
def job_suspended(case: Case) -> Hypothesis | None:
    """A Job is suspended and starts no pods: a person or a queue such as Kueue holds it back."""
    if case.kind != "Job" or not case.spec.get("suspend") or outcome(case.obj):
        return None
    since = transition_at(condition(case.obj, "Suspended")) or created_at(case.obj)
    assessment = Assessment().proves(f"it has been suspended{case.lasting(since)}", f"{case.label} spec.suspend", since)
    sentence = f"{case.label} starts no pods, because it is suspended"
    advice = Fix(RESUME, (_patch(case, suspend=False),))
    if queue := labels_of(case.obj).get("kueue.x-k8s.io/queue-name"):
        sentence += f": it waits in queue {queue}"
        summary = f"See why queue {queue} does not admit it: mostly its quota is used up. Do not resume it by hand: the queue would suspend it again"
        advice = Fix(summary, (case.show("workloads.kueue.x-k8s.io"), case.describe("localqueue", queue)))
    # A queue holds a Job back for minutes, and people create Jobs that are to start later.
    return assessment.finding(
        sentence, advice, severity="notice" if case.now - (since or 0) < 10 * MINUTE else "problem"
    )
