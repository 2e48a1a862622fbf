"""A run of a CronJob has not ended when the next ones are due: they do not start, pile up, or replace each other."""

from typing import Any

from quorate.diagnose.case import Case
from quorate.diagnose.cron_runs import MAX_MISSED, CronRuns
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.times import human_duration
from quorate.model.command import get, logs
from quorate.model.events import instant
from quorate.model.fix import Delete, Fix, ObjectRef, Patch
from quorate.model.wording import plural

Obj = dict[str, Any]

ID = "cronjob-run-unfinished"
TITLE = "A run of a CronJob does not end"
NEEDS = ("cronjobs.batch", "jobs.batch", "pods", "events")
EXPLAINS = ("cronjob-not-started",)

MANY = 3
"""So many missed or parallel runs are no longer a slow one."""


def detect(case: Case) -> Hypothesis | None:
    if case.kind != "CronJob":
        return None
    runs, policy = CronRuns(case), str(case.spec.get("concurrencyPolicy") or "Allow")
    active = runs.running or ([] if runs.jobs else list(case.status.get("active") or ()))
    names = [str((j.get("metadata") or j).get("name")) for j in active]
    if not names:
        return None
    oldest = active[0]
    started = instant((oldest.get("status") or {}).get("startTime")) or runs.last
    age = case.now - started if started is not None else 0
    usual = runs.longest
    if policy == "Forbid":
        count, effect = runs.missed, "concurrencyPolicy Forbid holds the next ones back"
        fact = f"{'more than ' if count == MAX_MISSED else ''}{plural(count, 'run')} {'was' if count == 1 else 'were'} due since then"
    elif policy == "Allow":
        count, effect = len(names) - 1, f"{len(names)} run at the same time"
        fact = f"{plural(len(names), 'run')} of it have not ended, and concurrencyPolicy Allow starts further ones"
    else:
        successful = instant(case.status.get("lastSuccessfulTime")) or instant(
            case.obj["metadata"].get("creationTimestamp")
        )
        count = 0 if successful is None or not runs.interval else (case.now - successful) // runs.interval - 1
        effect, fact = (
            "each is replaced by the next",
            f"no run has succeeded for {plural(count, 'interval')}, and each is replaced",
        )
    if count < 1 or (usual is not None and age <= 2 * usual and count < MANY):
        return None
    slow: Severity = "problem" if count >= MANY or (usual is not None and age > 3 * usual) else "notice"
    assessment = Assessment().supports(0.6 if slow == "notice" else 0.8, fact, f"{case.label} status", started)
    assessment.supports(
        0.5, f"{names[0]} has been running for {human_duration(age)}", f"Job/{names[0]} status.active", started
    )
    if usual is not None:
        assessment.supports(0.2, f"successful runs took up to {human_duration(usual)}", "status of its Jobs")
    for event in case.events_of(case.obj, "JobAlreadyActive")[-1:]:
        assessment.supports(0.5, event.message, f"event on {case.label}", event.first)
    pods = case.evidence.owned("pods", oldest) if runs.running else ()
    for pod in pods[:1]:
        lines = [line for c in pod["spec"]["containers"] for line in case.evidence.log(pod, c["name"])]
        if lines:
            assessment.supports(0.1, f"its last log line: {lines[-1]}", f"log of Pod/{pod['metadata']['name']}")
    sentence = f"run {names[0]} of {case.label} has not ended for {human_duration(age)}, and {effect}"
    return assessment.finding(
        ID,
        TITLE,
        sentence,
        objects=[case.label, *(f"Job/{n}" for n in names)],
        severity=slow,
        since=started,
        advice=_advice(case, runs, names[0], policy),
        suspect=ObjectRef("Job", case.namespace, names[0]),
    )


def _advice(case: Case, runs: CronRuns, job: str, policy: str) -> Fix:
    """A deadline ends the next runs that hang. The present one a person has to end."""
    if policy == "Replace":
        return Fix(
            "Let a run end before the next one begins: concurrencyPolicy Forbid, or a schedule with more time between two runs. "
            f"If {job} should long be done, see what it waits for",
            (
                logs(f"job/{job}", case.namespace, all_containers=True),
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
            logs(f"job/{job}", case.namespace, all_containers=True),
            Patch(case.ref, {"spec": spec}),
            Delete(case.ref_to("Job", job)),
            *([get("jobs", n=case.namespace)] if others > 1 else []),
        ),
        "a run that is ended half-way may leave its work half done: whoever knows the job decides. Two runs side by side "
        "(concurrencyPolicy Allow) are only safe if it was written for that",
    )
