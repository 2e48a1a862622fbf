"""CronJobs."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.kube.clock import SECOND
from quorate.kube.cron import ScheduleError, parse
from quorate.kube.times import parse_time
from quorate.monitoring.family import (
    Family,
    ResourceMetrics,
    Sample,
    created,
    info,
    name_labels,
    number,
    optional_number,
    text,
    timestamp,
    value_at,
    version,
)


def _active(obj: Obj) -> Iterable[Sample]:
    return (((), len(value_at(obj, "status.active") or ())),)


def _next(obj: Obj) -> Iterable[Sample]:
    """The first scheduled time after the last run, else after the creation. It is in the past if the run is late."""
    last = text(obj, "status.lastScheduleTime") or text(obj, "metadata.creationTimestamp")
    if value_at(obj, "spec.suspend") or not last:
        return ()
    try:
        found = parse(text(obj, "spec.schedule"), text(obj, "spec.timeZone")).next(parse_time(last))
    except ScheduleError:
        return ()
    return (((), found // SECOND),) if found is not None else ()


P = "kube_cronjob_"
METRICS = ResourceMetrics(
    "cronjobs.batch",
    name_labels("cronjob"),
    (
        info(
            P + "info",
            "Info about cronjob.",
            schedule="spec.schedule",
            concurrency_policy="spec.concurrencyPolicy",
            timezone="spec.timeZone",
        ),
        created("cronjob"),
        Family(P + "status_active", "The number of its jobs that are running.", _active),
        timestamp(P + "status_last_schedule_time", "When a job was last scheduled.", "status.lastScheduleTime"),
        timestamp(
            P + "status_last_successful_time", "When a job last completed successfully.", "status.lastSuccessfulTime"
        ),
        number(P + "spec_suspend", "Whether further executions are suspended.", "spec.suspend"),
        optional_number(
            P + "spec_starting_deadline_seconds", "How late a job may be started.", "spec.startingDeadlineSeconds"
        ),
        optional_number(
            P + "spec_successful_job_history_limit",
            "How many completed jobs are kept.",
            "spec.successfulJobsHistoryLimit",
        ),
        optional_number(
            P + "spec_failed_job_history_limit", "How many failed jobs are kept.", "spec.failedJobsHistoryLimit"
        ),
        Family(P + "next_schedule_time", "When it is due next.", _next),
        version("cronjob"),
    ),
)
