"""Causes in Jobs and CronJobs."""

import re
from typing import Any

from quorate.diagnose.advice.steps import run_now
from quorate.diagnose.case import Case
from quorate.diagnose.causes import cause
from quorate.diagnose.cluster.controllers import MANAGER, leader_of
from quorate.diagnose.cluster.cron_runs import MAX_MISSED, CronRuns
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity
from quorate.diagnose.pods.containers import why_it_never_ends
from quorate.diagnose.pods.crashes import crashes
from quorate.diagnose.workload import outcome
from quorate.kube import Obj, cron
from quorate.kube.clock import DAY, HOUR, MINUTE, SECOND, Duration
from quorate.kube.objects import annotations_of, labels_of, name_of, status_of
from quorate.kube.pod import condition
from quorate.kube.regexes import lazy_regex
from quorate.kube.suggestions import nearest
from quorate.kube.times import human_duration, time_text
from quorate.model.command import get, kubectl, placeholder
from quorate.model.events import created_at, instant, transition_at
from quorate.model.fix import Delete, Fix, Manual, Patch
from quorate.model.logs.recovery_messages import SERVING
from quorate.model.pod_state import PodState, containers_done
from quorate.model.unknown_fields import is_from_text
from quorate.model.wording import plural, verb

MIN_DEADLINE = 10
"""Seconds. The controller may look at a CronJob only every ten seconds, and a shorter deadline has then passed (Kubernetes' documentation)."""
_TOO_MANY = lazy_regex(r"too many missed start times?", re.I)


@cause("A CronJob misses its schedule", "rollout", "symptom", needs=("cronjobs", "events", "leases"))
def cronjob_not_started(case: Case) -> Hypothesis | None:
    """Runs of a CronJob were due and did not start: their starting deadline passed first, or no controller manager works."""
    if case.kind != "CronJob" or case.spec.get("suspend"):
        return None
    runs = CronRuns(case)
    if not runs.missed or runs.running or case.status.get("active") or case.creation_failures:
        return None
    count = f"{'more than ' if runs.missed == MAX_MISSED else ''}{plural(runs.missed, 'run')}"
    if "schedule" not in case.spec:
        count = "more than 100 runs"  # as the message of the controller says
    since = f" since {case.age(runs.last)} ago" if runs.last is not None else ""
    assessment = Assessment().suggests(
        f"{count} {'was' if runs.missed == 1 else 'were'} due{since}, and none started",
        f"{case.label} status.lastScheduleTime",
        runs.last,
    )
    deadline = case.spec.get("startingDeadlineSeconds")
    events = case.events_of(case.obj, "MissSchedule", "TooManyMissedTimes", "FailedNeedsStart")
    for event in events[-1:]:
        assessment.suggests(event, case.label)
    leader = leader_of(case, MANAGER)

    if deadline is not None and int(deadline) < MIN_DEADLINE:
        assessment.proves(
            f"startingDeadlineSeconds is {deadline}: it has passed before the controller looks", f"{case.label} spec"
        )
        reason = f"its startingDeadlineSeconds of {deadline} s is shorter than the time in which the controller reacts"
        advice = Fix(
            "Give the runs some minutes to start", (Patch(case.ref, {"spec": {"startingDeadlineSeconds": 300}}),)
        )
    elif any(_TOO_MANY.search(e.message) for e in events) and deadline is None:
        reason = "more than 100 runs were missed, and older controllers then start none"
        advice = Fix(
            "Set a startingDeadlineSeconds: the controller then counts only the runs since that long ago",
            (Patch(case.ref, {"spec": {"startingDeadlineSeconds": 600}}),),
        )
    elif leader is not None and not leader.is_healthy:
        assessment.proves(f"no instance renews the Lease {MANAGER}", f"{leader.label} spec.renewTime", leader.renewed)
        reason = "the controller manager does not work"
        advice = Fix(
            "Bring the controller manager back", (get("pods", n="kube-system", l=f"component={MANAGER}", o="wide"),)
        )
    else:
        if runs.missed < 2 and case.now - (runs.last or 0) < 5 * MINUTE:
            return None
        assessment.missing("no event says why: events expire after an hour")
        reason = (
            "the evidence does not show why"
            if deadline is None
            else f"each missed its starting deadline of {deadline} s"
        )
        advice = Fix(
            "See whether the controller manager works, and whether the clocks of the control plane agree",
            (case.describe(case.resource), get("lease", MANAGER, n="kube-system")),
        )
    sentence = f"{count} of {case.label} {'has' if runs.missed == 1 else 'have'} not started: {reason}"
    return assessment.finding(sentence, advice)


MANY = 3
"""So many missed or parallel runs are no longer a slow one."""


@cause("A CronJob's Job does not finish", "creation", needs=("cronjobs", "jobs", "pods", "events"))
def cronjob_run_unfinished(case: Case) -> Hypothesis | None:
    """A run of a CronJob has not ended when the next ones are due: they do not start, pile up, or replace each other."""
    if case.kind != "CronJob":
        return None
    runs, policy = CronRuns(case), str(case.spec.get("concurrencyPolicy") or "Allow")
    active = runs.running or ([] if runs.jobs else list(case.status.get("active") or ()))
    names = [str((j.get("metadata") or j).get("name")) for j in active]
    if not names:
        return None
    oldest = active[0]
    started = instant(status_of(oldest).get("startTime")) or runs.last
    age = case.now - started if started is not None else 0
    usual = runs.longest
    if policy == "Forbid":
        count, effect = runs.missed, "concurrencyPolicy Forbid holds the next ones back"
        fact = f"{'more than ' if count == MAX_MISSED else ''}{plural(count, 'run')} {'was' if count == 1 else 'were'} due since then"
    elif policy == "Allow":
        count, effect = len(names) - 1, f"{len(names)} run at the same time"
        fact = f"{plural(len(names), 'run')} of it have not ended, and concurrencyPolicy Allow starts further ones"
    else:
        successful = instant(case.status.get("lastSuccessfulTime")) or created_at(case.obj)
        count = 0 if successful is None or not runs.interval else (case.now - successful) // runs.interval - 1
        effect = "each is replaced by the next"
        fact = f"no run has succeeded for {plural(count, 'interval')}, and each is replaced"
    if count < 1 or (usual is not None and age <= 2 * usual and count < MANY):
        return None
    slow: Severity = "problem" if count >= MANY or (usual is not None and age > 3 * usual) else "notice"
    assessment = Assessment().supports(0.6 if slow == "notice" else 0.8, fact, f"{case.label} status", started)
    assessment.suggests(
        f"{names[0]} has been running for {human_duration(age)}", f"Job/{names[0]} status.active", started
    )
    if usual is not None:
        assessment.notes(f"successful runs took up to {human_duration(usual)}", "status of its Jobs")
    for event in case.events_of(case.obj, "JobAlreadyActive")[-1:]:
        assessment.suggests(event, case.label)
    pods = case.evidence.owned("pods", oldest) if runs.running else ()
    for pod in pods[:1]:
        lines = [line for c in pod["spec"]["containers"] for line in case.evidence.log(pod, c["name"])]
        if lines:
            assessment.notes(f"its last log line: {lines[-1]}", f"log of Pod/{name_of(pod)}")
    sentence = f"run {names[0]} of {case.label} has not ended for {human_duration(age)}, and {effect}"
    return assessment.finding(
        sentence,
        _advice(case, runs, names[0], policy),
        [case, *(f"Job/{n}" for n in names)],
        severity=slow,
        since=started,
        suspect=case.ref_to("Job", names[0]),
    )


def _advice(case: Case, runs: CronRuns, job: str, policy: str) -> Fix:
    """A deadline ends the next runs that hang. The present one a person has to end."""
    if policy == "Replace":
        return Fix(
            "Let a run end before the next one begins: concurrencyPolicy Forbid, or a schedule with more time between two runs. "
            f"If {job} should long be done, see what it waits for",
            (
                case.show_logs(f"job/{job}", all_containers=True),
                Patch(case.ref, {"spec": {"concurrencyPolicy": "Forbid"}}),
            ),
            "runs that are due meanwhile are left out",
        )
    deadline = max(10 * MINUTE, runs.interval or 0, 3 * (runs.longest or 0)) // SECOND
    spec: Obj = {"jobTemplate": {"spec": {"activeDeadlineSeconds": deadline}}}
    forbid = policy == "Allow"
    if forbid:
        spec = {"concurrencyPolicy": "Forbid", **spec}
    others = len(runs.running) - 1
    then = (
        f", and so the other {others}: a deadline holds only for new runs"
        if others > 1
        else ": the next run then starts"
    )
    return Fix(
        f"See what {job} waits for, and end it if it will not end by itself{then}. "
        f"Give the runs an activeDeadlineSeconds{', and let no two run together' if forbid else ''}, so that it does not happen again",
        (
            case.show_logs(f"job/{job}", all_containers=True),
            Patch(case.ref, {"spec": spec}),
            Delete(case.ref_to("Job", job)),
            *([case.show("jobs")] if others > 1 else []),
        ),
        "a run that is ended half-way may leave its work half done: whoever knows the job decides. Two runs side by side "
        "(concurrencyPolicy Allow) are only safe if it was written for that",
    )


@cause("A CronJob's Jobs fail", "rollout", "mechanism", needs=("cronjobs", "jobs", "pods", "events"))
def cronjob_runs_fail(case: Case) -> Hypothesis | None:
    """The last runs of a CronJob have failed."""
    if case.kind != "CronJob":
        return None
    runs = CronRuns(case)
    ended = [j for j in runs.jobs if outcome(j) is not None]
    if ended:
        failed = []
        while ended and outcome(ended[-1]) == "Failed":
            failed.append(ended.pop())
        return _failed(case, [name_of(j) for j in failed]) if failed else None
    return _no_success(case, runs)


def _failed(case: Case, names: list[str]) -> Hypothesis | None:
    assessment = Assessment().proves(
        f"its last {'run has' if len(names) == 1 else f'{len(names)} runs have'} failed: {', '.join(names[:3])}",
        f"Job/{names[0]} condition Failed",
    )
    advice = Fix(
        "Find out why its pods fail. The next run starts at its scheduled time, or by hand",
        (case.show_logs(f"job/{names[0]}", all_containers=True), run_now(case.ref, f"{case.name[:40]}-by-hand")),
        "start one by hand only if a run outside of the schedule does no harm",
    )
    sentence = f"{plural(len(names), 'run')} of {case.label} {verb(names, 'has')} failed, the last one as {names[0]}"
    return assessment.finding(sentence, advice, [case, f"Job/{names[0]}"], suspect=case.ref_to("Job", names[0]))


def _no_success(case: Case, runs: CronRuns) -> Hypothesis | None:
    """Detect it by the status alone: failed Jobs are deleted at once if none may be kept."""
    succeeded = instant(case.status.get("lastSuccessfulTime"))
    if runs.last is None or runs.running or case.status.get("active") or case.now - runs.last < 5 * MINUTE:
        return None
    # Clusters before 1.21 do not record successes.
    if succeeded is None or succeeded >= runs.last:
        return None
    assessment = Assessment().suggests(
        f"its last run began at {time_text(runs.last)}, and no run has succeeded since",
        f"{case.label} status.lastSuccessfulTime",
        runs.last,
    )
    assessment.missing("its Job is not there any more, with its pods and logs")
    spec = {"spec": {"failedJobsHistoryLimit": 3, "jobTemplate": {"spec": {"ttlSecondsAfterFinished": None}}}}
    advice = Fix("Keep failed Jobs, so that the next one shows its error", (Patch(case.ref, spec),))
    sentence = (
        f"the last run of {case.label} has not succeeded, and its Job was deleted before anybody could read its log"
    )
    return assessment.finding(sentence, advice)


REASONS = ("UnknownTimeZone", "UnparseableSchedule", "UnParseableCronJobSchedule", "InvalidSchedule")


@cause("A CronJob's schedule never fires", "creation", needs=("cronjobs", "events"))
def cronjob_schedule_invalid(case: Case) -> Hypothesis | None:
    """The schedule of a CronJob can never start a run: it cannot be parsed, its time zone does not exist, or no day matches it."""
    if case.kind != "CronJob" or "schedule" not in case.spec:  # not seen: the API demands one
        return None
    if case.spec.get("suspend"):
        return None  # A day that never comes is the usual schedule of what is only run by hand.
    schedule, zone = str(case.spec.get("schedule") or ""), str(case.spec.get("timeZone") or "")
    runs, assessment, change = CronRuns(case), Assessment(), {"schedule": placeholder("schedule")}
    try:
        cron.parse(schedule, zone)
    except cron.ScheduleError as error:
        problem = f"its schedule {schedule!r} is invalid: {error}"
        if zone and cron.zone(zone) is None:
            from zoneinfo import available_timezones

            found = nearest(zone, available_timezones(), 1)
            problem = f"there is no time zone {zone}{f' (did you mean {found[0]}?)' if found else ''}"
            change = {"timeZone": found[0] if found else placeholder("zone")}
        assessment.proves(problem, f"{case.label} spec")
    else:
        problem = f"no day matches its schedule {schedule!r}"
        if runs.schedule is not None and runs.schedule.next(case.now) is None:
            assessment.proves(problem, f"{case.label} spec.schedule")
    changed = case.spec_changed_at or 0
    events = [e for e in case.events_of(case.obj, *REASONS) if e.last > changed]
    if events:
        # The controller manager may know other time zones than this machine.
        problem = problem if assessment.supporting else events[-1].message
        assessment.proves(events[-1], case.label)
    advice = Fix(
        "Correct its schedule. Times without a time zone are those of the controller manager, mostly UTC",
        (Patch(case.ref, {"spec": change}),),
    )
    return assessment.finding(f"{case.label} never runs: {problem}", advice)


LONG = 21 * DAY
"""A pause that nobody has ended for so long is hardly an oversight,"""
_UNNOTICED = lazy_regex(r"back-?up|dump|snapshot|renew|rotat|prune|clean", re.I)
"""except for work that is missed only when it is too late."""
_MEANT = lazy_regex(
    r"\b(?:finished|completed|done|retired|deprecated|obsolete|replaced by|superseded|no longer|not needed|kept for|for reference|one-?off|"
    r"on purpose|intentional\w*|disabled|archived|by hand|manual(?:ly)?|on demand)\b",
    re.I,
)
"""What notes at a CronJob say that need not run."""


@cause("A CronJob is suspended", "creation", needs=("cronjobs",))
def cronjob_suspended(case: Case) -> Hypothesis | None:
    """A CronJob is suspended and starts no runs."""
    if case.kind != "CronJob" or not case.spec.get("suspend"):
        return None
    runs = CronRuns(case)
    if not runs.missed:
        return None
    count = f"{'more than ' if runs.missed == MAX_MISSED else ''}{plural(runs.missed, 'run')}"
    assessment = Assessment().suggests(
        f"it is suspended, and {count} would have been due", f"{case.label} spec.suspend"
    )
    if runs.last is not None:
        # One that never ran may be a template for runs that people start.
        assessment.notes(f"it ran until {time_text(runs.last)}", f"{case.label} status.lastScheduleTime", runs.last)
    sentence = f"{case.label} starts no runs, because it is suspended" + (
        f"; the last one was due at {time_text(runs.last)}" if runs.last is not None else ""
    )
    late = case.spec.get("startingDeadlineSeconds") is None
    advice = Fix(
        "Whoever suspended it may have had a reason, such as a migration: ask first, then resume it",
        (Patch(case.ref, {"spec": {"suspend": False}}),),
        "without a startingDeadlineSeconds the run that was due last starts at once" if late else "",
    )
    severity: Severity = "notice" if runs.last is None or _is_on_purpose(case, case.now - runs.last) else "problem"
    return assessment.finding(sentence, advice, severity=severity)


def _is_on_purpose(case: Case, pause: Duration) -> bool:
    """Whether a note says why it is suspended, or it has been for so long that somebody must want it."""
    notes = annotations_of(case.obj)
    if any(_MEANT.search(str(text)) for name, text in notes.items() if not name.startswith("kubectl.kubernetes.io/")):
        return True
    return pause > LONG and not _UNNOTICED.search(case.name)


ADVICE = {
    "DeadlineExceeded": "Give it more time (activeDeadlineSeconds), or find what it waited for: the deadline also runs while its "
    "pods are not scheduled",
    "BackoffLimitExceeded": "Find out why its pods failed, and run it again. A larger backoffLimit only allows more retries",
    "PodFailurePolicy": "A rule of its podFailurePolicy made this failure final: check the rule and the exit code",
}


@cause("The Job has failed", "rollout", "symptom", needs=("jobs", "pods", "events"))
def job_failed(case: Case) -> Hypothesis | None:
    """A Job has failed: it exceeded its deadline, or none of its pods is left to show the error."""
    failed = case.condition_failed or _reported(case)
    if failed is None:
        return None
    reason = str(failed.get("reason") or "")
    if reason != "DeadlineExceeded" and crashes(case):
        return None  # The crash of its pods explains more.
    at = transition_at(failed)
    failure = f"{reason}: {failed.get('message') or ''}".strip(": ")
    assessment = Assessment().proves(failure, f"{case.label} condition Failed", at)
    limit = case.spec.get("activeDeadlineSeconds" if reason == "DeadlineExceeded" else "backoffLimit")
    if limit is not None:
        assessment.notes(
            f"it may {'run for' if reason == 'DeadlineExceeded' else 'fail'} {limit}"
            f"{' s' if reason == 'DeadlineExceeded' else ' times'}",
            f"{case.label} spec",
        )
    if not case.pods:
        assessment.missing("none of its pods is left to show the error")
    advice = Fix(
        ADVICE.get(reason, "Check its pods, fix the error, and run it again"),
        (
            case.describe(case.resource),
            # kubectl waits for a pod that has not started.
            *((case.show_logs(case.resource, all_containers=True),) if any(p.node for p in case.pods) else ()),
        ),
        "a failed Job does not restart: delete it and create it again",
    )
    return assessment.finding(f"{case.label} has failed: {failure}", advice)


def _reported(case: Case) -> Obj | None:
    """Return the condition that follows from the last event of a Job: a description does not show conditions."""
    if case.kind != "Job" or case.status.get("succeeded") or not is_from_text(case.obj):
        return None
    event = case.last_event(*ADVICE)
    return {"reason": event.reason, "message": event.message} if event is not None else None


NATIVE_SINCE = "1.29"
QUIT = {"istio-proxy": ("pilot-agent", "request", "POST", "quitquitquit")}
"""Commands by which a proxy ends with code 0, so that the pod counts as succeeded."""


@cause("A container that never exits keeps the Job from completing", "rollout", needs=("pods", "jobs"))
def job_kept_open(case: Case) -> Hypothesis | None:
    """The work of a Job has ended, but another ordinary container of its pod runs on, so the Job never completes."""
    for pod in case.in_stage("ready", "unready"):
        done = containers_done(pod.pod)
        if done and (finding := _kept(case, pod, done)) is not None:
            return finding
    return None


def _patience(case: Case, pod: PodState, running: list[dict[str, Any]]) -> Duration:
    """Return how long containers of unknown use may run on. Those of another program whose logs show no progress get less time."""
    images = [c.get("image") for c in pod.spec["containers"]]
    ends = ([w.text for w in case.log_of(pod, c["name"])[-3:]] for c in running)
    is_idle = all(lines and ((len(lines) > 1 and len(set(lines)) == 1) or SERVING.search(lines[-1])) for lines in ends)
    return 10 * MINUTE if is_idle and len(set(images)) == len(images) else HOUR


def _kept(case: Case, pod: PodState, done: list[dict[str, object]]) -> Hypothesis | None:
    names = {str(s["name"]) for s in done}
    running = [c for c in pod.spec["containers"] if c["name"] not in names]
    template = case.pod_spec if case.kind == "Job" else {}
    reasons = [why_it_never_ends(c, template) for c in running]
    ended = max((instant(s["state"]["terminated"].get("finishedAt")) or 0 for s in done), default=0)  # type: ignore[index]
    age = case.now - ended if ended else 0
    known = [r for r in reasons if r is not None]
    # Several containers may share the work, and some take longer.
    # Who pastes it has waited.
    if (
        not running
        or (age < 2 * MINUTE and not case.evidence.text)
        or (len(known) < len(running) and age < _patience(case, pod, running))
    ):
        return None
    work, kept = ", ".join(sorted(names)), ", ".join(c["name"] for c in running)
    when = f"ended with exit code 0 {human_duration(age)} ago" if ended else "has ended, and its pod still runs"
    assessment = Assessment().notes(f"{work} {when}", f"{pod.label} status.containerStatuses", ended or None)
    assessment.notes(
        f"{kept} still runs, and a pod succeeds only when all its ordinary containers have", f"{pod.label} status"
    )
    for weight, reason in known:
        assessment.supports(weight, reason, f"{pod.label} spec.containers")
    if len(known) < len(running):
        assessment.missing(f"whether {kept} still has work to do")
    quit_ = [
        Manual(kubectl("exec", pod.name, n=case.namespace, c=c["name"]).running(*QUIT[c["name"]]))
        for c in running
        if c["name"] in QUIT
    ]
    advice = Fix(
        f"Declare {kept} as a sidecar: an init container with restartPolicy: Always (Kubernetes {NATIVE_SINCE} and later), which ends "
        f"with the work. If a webhook injects it, let it inject a native sidecar, or none into Jobs. Or let the work tell it to end",
        (case.show_logs(pod.name, sorted(names)[0]), *quit_),
        "see in its log that the work is done before you delete the Job: one that is created again does the work again",
    )
    has = "has done its work" if len(names) == 1 else "have done their work"
    sentence = f"{work} {has}, and {kept}, an ordinary container, runs on and keeps {case.label} open"
    return assessment.finding(sentence, advice, [case, pod], since=ended or None)


QUEUE = "kueue.x-k8s.io/queue-name"


@cause("A Job is suspended", "creation", needs=("jobs",))
def job_suspended(case: Case) -> Hypothesis | None:
    """A Job is suspended and starts no pods: a person or a queue such as Kueue holds it back."""
    if case.kind != "Job" or not case.spec.get("suspend") or case.status.get("completionTime") or case.condition_failed:
        return None
    found = condition(case.obj, "Suspended") or {}
    since = transition_at(found) or created_at(case.obj)
    age = case.now - since if since is not None else 10 * MINUTE
    queue = labels_of(case.obj).get(QUEUE)
    assessment = Assessment().proves(
        f"it has been suspended for {human_duration(age)}", f"{case.label} spec.suspend", since
    )
    if queue:
        assessment.suggests(
            f"it waits in queue {queue}, which starts it when there is room", f"{case.label} metadata.labels"
        )
        advice = Fix(
            f"See why queue {queue} does not admit it: mostly its quota is used up. Do not resume it by hand: the queue would suspend it again",
            (case.show("workloads.kueue.x-k8s.io"), case.describe("localqueue", queue)),
        )
    else:
        advice = Fix(
            "Whoever suspended it may have had a reason: ask first, then resume it",
            (Patch(case.ref, {"spec": {"suspend": False}}),),
        )
    # A queue holds a Job back for minutes, as a matter of course, and people create Jobs that are to start later.
    severity: Severity = "notice" if age < 10 * MINUTE else "problem"
    sentence = f"{case.label} starts no pods, because it is suspended{f': it waits in queue {queue}' if queue else ''}"
    return assessment.finding(sentence, advice, severity=severity)
