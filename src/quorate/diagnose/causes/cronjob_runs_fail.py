"""The last runs of a CronJob have failed."""

from quorate.diagnose.case import Case
from quorate.diagnose.cron_runs import CronRuns, outcome
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.steps import run_now
from quorate.kube.clock import MINUTE
from quorate.kube.times import time_text
from quorate.model.command import logs
from quorate.model.events import instant
from quorate.model.fix import Fix, ObjectRef, Patch
from quorate.model.wording import plural

ID = "cronjob-runs-fail"
TITLE = "The runs of a CronJob fail"
NEEDS = ("cronjobs.batch", "jobs.batch", "pods", "events")


def detect(case: Case) -> Hypothesis | None:
    if case.kind != "CronJob":
        return None
    runs = CronRuns(case)
    ended = [j for j in runs.jobs if outcome(j) is not None]
    if ended:
        failed = []
        while ended and outcome(ended[-1]) == "Failed":
            failed.append(ended.pop())
        return _failed(case, [str(j["metadata"]["name"]) for j in failed]) if failed else None
    return _no_success(case, runs)


def _failed(case: Case, names: list[str]) -> Hypothesis | None:
    assessment = Assessment().supports(
        0.9,
        f"its last {'run has' if len(names) == 1 else f'{len(names)} runs have'} failed: {', '.join(names[:3])}",
        f"Job/{names[0]} condition Failed",
    )
    advice = Fix(
        "Find out why its pods fail. The next run starts at its scheduled time, or by hand",
        (logs(f"job/{names[0]}", case.namespace, all_containers=True), run_now(case.ref, f"{case.name[:40]}-by-hand")),
        "start one by hand only if a run outside of the schedule does no harm",
    )
    sentence = f"{plural(len(names), 'run')} of {case.label} {'has' if len(names) == 1 else 'have'} failed, the last one as {names[0]}"
    return assessment.finding(
        ID,
        TITLE,
        sentence,
        objects=[case.label, f"Job/{names[0]}"],
        advice=advice,
        suspect=ObjectRef("Job", case.namespace, names[0]),
    )


def _no_success(case: Case, runs: CronRuns) -> Hypothesis | None:
    """Detect it by the status alone: failed Jobs are deleted at once if none may be kept."""
    succeeded = instant(case.status.get("lastSuccessfulTime"))
    if runs.last is None or runs.running or case.status.get("active") or case.now - runs.last < 5 * MINUTE:
        return None
    # Clusters before 1.21 do not record successes.
    if succeeded is None or succeeded >= runs.last:
        return None
    assessment = Assessment().supports(
        0.75,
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
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)
