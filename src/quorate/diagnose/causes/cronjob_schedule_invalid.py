"""The schedule of a CronJob can never start a run: it cannot be parsed, its time zone does not exist, or no day matches it."""

from quorate.diagnose.case import Case
from quorate.diagnose.cron_runs import CronRuns
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube import cron
from quorate.kube.suggestions import nearest
from quorate.model.command import placeholder
from quorate.model.fix import Fix, Patch

ID = "cronjob-schedule-invalid"
TITLE = "The schedule of a CronJob is never due"
NEEDS = ("cronjobs.batch", "events")
EXPLAINS = ("cronjob-not-started",)

REASONS = ("UnknownTimeZone", "UnparseableSchedule", "UnParseableCronJobSchedule", "InvalidSchedule")


def detect(case: Case) -> Hypothesis | None:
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
        assessment.supports(0.93, problem, f"{case.label} spec")
    else:
        problem = f"no day matches its schedule {schedule!r}"
        if runs.schedule is not None and runs.schedule.next(case.now) is None:
            assessment.supports(0.93, problem, f"{case.label} spec.schedule")
    changed = case.spec_changed_at or 0
    events = [e for e in case.events_of(case.obj, *REASONS) if e.last > changed]
    if events:
        # The controller manager may know other time zones than this machine.
        problem = problem if assessment.supporting else events[-1].message
        assessment.supports(0.85, events[-1].message, f"event on {case.label}", events[-1].first)
    advice = Fix(
        "Correct its schedule. Times without a time zone are those of the controller manager, mostly UTC",
        (Patch(case.ref, {"spec": change}),),
    )
    return assessment.finding(ID, TITLE, f"{case.label} never runs: {problem}", objects=[case.label], advice=advice)
