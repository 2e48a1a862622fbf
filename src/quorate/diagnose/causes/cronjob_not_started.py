"""Runs of a CronJob were due and did not start: their starting deadline passed first, or no controller manager works."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.controllers import MANAGER, leader_of
from quorate.diagnose.cron_runs import MAX_MISSED, CronRuns
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.clock import MINUTE
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.times import human_duration
from quorate.model.command import describe, get
from quorate.model.fix import Fix, Patch
from quorate.model.wording import plural

ID = "cronjob-not-started"
TITLE = "Due runs of a CronJob do not start"
NEEDS = ("cronjobs.batch", "events", "leases.coordination.k8s.io")

MIN_DEADLINE = 10
"""Seconds. The controller may look at a CronJob only every ten seconds, and a shorter deadline has then passed (Kubernetes' documentation)."""
_TOO_MANY = lazy_regex(r"too many missed start times?", re.I)


def detect(case: Case) -> Hypothesis | None:
    if case.kind != "CronJob" or case.spec.get("suspend"):
        return None
    runs = CronRuns(case)
    if not runs.missed or runs.running or case.status.get("active") or case.creation_failures:
        return None
    count = f"{'more than ' if runs.missed == MAX_MISSED else ''}{plural(runs.missed, 'run')}"
    if "schedule" not in case.spec:
        count = "more than 100 runs"  # as the message of the controller says
    since = f" since {human_duration(case.now - runs.last)} ago" if runs.last is not None else ""
    assessment = Assessment().supports(
        0.6,
        f"{count} {'was' if runs.missed == 1 else 'were'} due{since}, and none started",
        f"{case.label} status.lastScheduleTime",
        runs.last,
    )
    deadline = case.spec.get("startingDeadlineSeconds")
    events = case.events_of(case.obj, "MissSchedule", "TooManyMissedTimes", "FailedNeedsStart")
    for event in events[-1:]:
        assessment.supports(0.6, event.message, f"event on {case.label}", event.first)
    leader = leader_of(case, MANAGER)

    if deadline is not None and int(deadline) < MIN_DEADLINE:
        assessment.supports(
            0.8,
            f"startingDeadlineSeconds is {deadline}: it has passed before the controller looks",
            f"{case.label} spec",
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
        assessment.supports(
            0.8, f"no instance renews the Lease {MANAGER}", f"{leader.label} spec.renewTime", leader.renewed
        )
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
            (describe(case.resource, n=case.namespace), get("lease", MANAGER, n="kube-system")),
        )
    sentence = f"{count} of {case.label} {'has' if runs.missed == 1 else 'have'} not started: {reason}"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)
