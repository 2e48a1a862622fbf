"""Causes in Jobs and CronJobs. Each leads on to the Job whose pods show the reason."""

from dataclasses import dataclass

from quorate.diagnose.advice.steps import run_now
from quorate.diagnose.case import Case, per_case
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.pods.containers import words
from quorate.diagnose.pods.crashes import crashes
from quorate.diagnose.workload import outcome
from quorate.kube import Obj, cron
from quorate.kube.clock import DAY, HOUR, MINUTE, SECOND, Duration, Instant
from quorate.kube.objects import annotations_of, containers_in, field_at, name_of, status_of
from quorate.kube.pod import condition, is_terminating
from quorate.kube.regexes import lazy_regex
from quorate.kube.times import human_duration, time_text
from quorate.model.events import created_at, instant, transition_at
from quorate.model.fix import Delete, Fix, Patch
from quorate.model.pod_state import containers_done
from quorate.model.unknown_fields import is_from_text
from quorate.model.wording import plural, verb
from quorate.software.servers import has_data

RUNS = ("cronjobs", "jobs", "pods", "events")
MANY = 3
"""So many missed or parallel runs are no longer a slow one."""
RESUME = "Whoever suspended it may have had a reason, such as a migration: ask first, then resume it"

MAX_MISSED = 200


@dataclass(frozen=True, slots=True)
class CronRuns:
    """What the schedule, the status and the remaining Jobs of a CronJob tell.

    jobs      oldest first
    running   the names of those that have not ended
    last      when a run was last started
    missed    how many were due since then, up to MAX_MISSED
    interval  between the next two runs; 0 if there are none
    longest   of the successful runs; 0 if none is left
    """

    jobs: list[Obj]
    running: list[str]
    last: Instant | None
    missed: int
    interval: Duration
    longest: Duration

    @property
    def missed_text(self) -> str:
        return f"{'more than ' if self.missed == MAX_MISSED else ''}{plural(self.missed, 'run')}"


@per_case
def runs_of(case: Case) -> CronRuns:
    """Return the runs of a CronJob; none for other objects."""
    if case.kind != "CronJob":
        return CronRuns([], [], None, 0, 0, 0)
    jobs = sorted(case.evidence.owned("jobs.batch", case.obj), key=lambda j: created_at(j) or 0)
    running = [name_of(j) for j in jobs if outcome(j) is None and not is_terminating(j)]
    listed = [str(ref.get("name")) for ref in case.status.get("active") or ()]
    last = instant(case.status.get("lastScheduleTime"))
    # A run that was due within the last minute may still start.
    missed = sum(at <= case.now - MINUTE for at in _due(case, last or created_at(case.obj) or case.now, MAX_MISSED))
    coming = _due(case, case.now, 2)
    times = [(instant(status_of(j).get("startTime")), instant(status_of(j).get("completionTime"))) for j in jobs]
    longest = max((end - start for start, end in times if start and end), default=0)
    return CronRuns(
        jobs, running if jobs else listed, last, missed, coming[1] - coming[0] if coming[1:] else 0, longest
    )


def _due(case: Case, after: Instant, count: int) -> list[Instant]:
    """Return so many times of the schedule, but only two that are still to come."""
    try:
        schedule = cron.parse(str(case.spec.get("schedule") or ""), str(case.spec.get("timeZone") or ""))
    except cron.ScheduleError:
        return []
    times = [after]
    while len(times) <= count and times[-2:][0] <= case.now and (at := schedule.next(times[-1])) is not None:
        times.append(at)
    return times[1:]


def _patch(case: Case, **spec: object) -> Patch:
    return Patch(case.ref, {"spec": spec})


_UNNOTICED = lazy_regex(r"(?i)back-?up|dump|snapshot|renew|rotat|prune|clean")
"""Work that is missed only when it is too late."""
_MEANT = lazy_regex(r"(?i)\b(?:finished|done|retired|deprecated|replaced by|no longer|on purpose|intentional|by hand)")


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
    # One that has never run may be a template for runs that people start, and one that rests for weeks is retired.
    is_meant = runs.last is None or (case.now - runs.last > 21 * DAY and not _UNNOTICED.search(case.name))
    is_meant |= any(_MEANT.search(text) for key, text in annotations_of(case.obj).items() if "applied" not in key)
    sentence += f"; the last one was due at {time_text(runs.last)}" if runs.last else ""
    return assessment.finding(sentence, advice, severity="notice" if is_meant else "problem")


@cause("A CronJob misses its schedule", "rollout", "symptom", needs=("cronjobs", "events"))
def cronjob_not_started(case: Case) -> Hypothesis | None:
    """Runs of a CronJob were due and did not start: their starting deadline passed first, or no controller manager works."""
    runs, deadline = runs_of(case), case.spec.get("startingDeadlineSeconds")
    if case.kind != "CronJob" or runs.running or case.spec.get("suspend") or case.creation_failures:
        return None
    if not runs.interval and "schedule" in case.spec:
        sentence = f"{case.label} never runs: its schedule {case.spec['schedule']!r} or its timeZone has no next time"
        advice = Fix("Correct its schedule or its timeZone", (case.describe(case.resource),))
        return Assessment().suggests(sentence, f"{case.label} spec").finding(sentence, advice, depth="reason")
    if not runs.missed:
        return None
    sentence = f"{case.label} has not started {runs.missed_text} that became due"
    assessment = Assessment().suggests(sentence, f"{case.label} status.lastScheduleTime", runs.last)
    event = case.last_event("MissSchedule", "TooManyMissedTimes", "FailedNeedsStart", "UnknownTimeZone")
    if event is not None:
        assessment.suggests(event)
    is_short = deadline is not None and int(deadline) < 10  # The controller may look only every ten seconds.
    if is_short:
        why = f"its startingDeadlineSeconds of {deadline} s is too short"
        advice = Fix("Give the runs some minutes to start", (_patch(case, startingDeadlineSeconds=300),))
        return assessment.finding(f"{sentence}: {why}", advice, depth="reason")
    sentence += f": {event.message}" if event else ""
    advice = Fix("See what its events say, and whether the controller manager works", (case.describe(case.resource),))
    return (
        assessment.finding(sentence, advice) if runs.missed > 1 or case.now - (runs.last or 0) >= 5 * MINUTE else None
    )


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
    return assessment.finding(
        f"run {job} of {case.label} has not ended for {human_duration(age)}, and {effect}",
        _end_runs(case, runs),
        severity="problem" if behind >= MANY or age > 3 * runs.longest > 0 else "notice",
        suspect=case.ref_to("Job", job),
    )


def _end_runs(case: Case, runs: CronRuns) -> Fix:
    """A deadline ends the next runs that hang. The present one a person has to end."""
    job = runs.running[0]
    log = case.show_logs(f"job/{job}", all_containers=True)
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


_ENDLESS = lazy_regex(r"proxy|tail .*-[fF]|sleep inf|while (?:true|:)")


@cause("A container that never exits keeps the Job from completing", "rollout", needs=("pods", "jobs"))
def job_kept_open(case: Case) -> Hypothesis | None:
    """The work of a Job has ended, but another ordinary container of its pod runs on, so the Job never completes."""
    for pod in case.in_stage("ready", "unready"):
        done = containers_done(pod.pod)
        names = sorted(str(s["name"]) for s in done)
        running = [c for c in pod.containers if c["name"] not in names]
        ended = (
            max((instant(field_at(s, "state", "terminated").get("finishedAt")) or 0 for s in done), default=0) or None
        )
        # Several containers may share the work, and some take longer. Who pastes it has waited.
        patience = 0 if case.evidence.text else 2 * MINUTE if all(_never_ends(case, c) for c in running) else HOUR
        if not done or not running or case.now - (ended or case.now) < patience:
            continue
        work, kept = ", ".join(names), ", ".join(c["name"] for c in running)
        advice = Fix(
            f"Declare {kept} as a sidecar, which ends with the work: an init container with restartPolicy: Always. "
            "If a webhook injects it, let it inject a native sidecar, or none into Jobs",
            (case.show_logs(pod.name, names[0]),),
            "see in its log that the work is done before you delete the Job: one that is created again does the work again",
        )
        fact = f"{work} {verb(names, 'has')} done its work, and {kept}, an ordinary container, runs on"
        assessment = Assessment(case, pod).suggests(fact, f"{pod.label} status", ended)
        return assessment.finding(f"{fact} and keeps {case.label} open", advice)
    return None


def _never_ends(case: Case, container: Obj) -> bool:
    """Whether a container was injected, serves, or follows something for ever."""
    is_injected = container["name"] not in {c["name"] for c in containers_in(case.pod_spec)}
    serves = any(map(container.get, ("ports", "readinessProbe", "livenessProbe"))) or has_data(container)
    return (
        is_injected
        or serves
        or bool(_ENDLESS.search(f"{container['name']} {container.get('image')} {words(container)}"))
    )


@cause("A Job is suspended", "creation", needs=("jobs",))
def job_suspended(case: Case) -> Hypothesis | None:
    """A Job is suspended and starts no pods: a person or a queue such as Kueue holds it back."""
    if case.kind != "Job" or not case.spec.get("suspend") or outcome(case.obj):
        return None
    since = transition_at(condition(case.obj, "Suspended")) or created_at(case.obj)
    assessment = Assessment().proves(f"it has been suspended{case.lasting(since)}", f"{case.label} spec.suspend", since)
    advice = Fix(RESUME, (_patch(case, suspend=False),), "a queue that holds it back would suspend it again")
    # A queue holds a Job back for minutes, and people create Jobs that are to start later.
    is_new = case.now - (since or 0) < 10 * MINUTE
    sentence = f"{case.label} starts no pods, because it is suspended"
    return assessment.finding(sentence, advice, severity="notice" if is_new else "problem")
