"""Jobs and CronJobs."""

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.times import human_duration, parse_time
from quorate.simulator.apiserver.columns.printer import (
    AGE,
    NAME,
    TEMPLATE,
    Cells,
    Column,
    Printer,
    age,
    containers,
    count,
    is_terminating,
    name,
    selector_text,
    since,
    spec,
    status,
)


def _job(obj: Obj, now: Instant) -> Cells:
    return [
        name(obj),
        _status(obj),
        _completions(obj),
        _duration(obj, now),
        age(obj, now),
        *containers(spec(obj).get("template")),
        selector_text(spec(obj).get("selector")),
    ]


def _status(obj: Obj) -> str:
    true = {c["type"] for c in reversed(status(obj).get("conditions") or ()) if c.get("status") == "True"}
    for condition in ("Complete", "Failed"):
        if condition in true:
            return condition
    if is_terminating(obj):
        return "Terminating"
    for condition in ("Suspended", "FailureTarget"):
        if condition in true:
            return condition
    return "Running"


def _completions(obj: Obj) -> str:
    succeeded, completions = count(obj, "succeeded"), spec(obj).get("completions")
    if completions is not None:
        return f"{succeeded}/{completions}"
    parallelism = spec(obj).get("parallelism") or 0
    return f"{succeeded}/1 of {parallelism}" if parallelism > 1 else f"{succeeded}/1"


def _duration(obj: Obj, now: Instant) -> str:
    started, ended = status(obj).get("startTime"), status(obj).get("completionTime")
    if not started:
        return ""
    return human_duration((parse_time(ended) if ended else now) - parse_time(started))


def _cron_job(obj: Obj, now: Instant) -> Cells:
    suspend, last = spec(obj).get("suspend"), status(obj).get("lastScheduleTime")
    job = spec(spec(obj).get("jobTemplate") or {})
    return [
        name(obj),
        spec(obj).get("schedule", ""),
        spec(obj).get("timeZone") or "<none>",
        "<unset>" if suspend is None else str(suspend),
        len(status(obj).get("active") or ()),
        since(last, now) if last else "<none>",
        age(obj, now),
        *containers(job.get("template")),
        selector_text(job.get("selector")),
    ]


_SELECTOR = Column("Selector", description="@JobSpec.selector", wide=True)

PRINTERS = {
    "jobs.batch": Printer(
        (
            NAME,
            Column("Status", description="Status of the job."),
            Column("Completions", description="@JobStatus.succeeded"),
            Column("Duration", description="Time required to complete the job."),
            AGE,
            *TEMPLATE,
            _SELECTOR,
        ),
        _job,
    ),
    "cronjobs.batch": Printer(
        (
            NAME,
            Column("Schedule", description="@CronJobSpec.schedule"),
            Column("Timezone", description="@CronJobSpec.timeZone"),
            Column("Suspend", "boolean", "@CronJobSpec.suspend"),
            Column("Active", "integer", "@CronJobStatus.active"),
            Column("Last Schedule", description="@CronJobStatus.lastScheduleTime"),
            AGE,
            *TEMPLATE,
            _SELECTOR,
        ),
        _cron_job,
    ),
}
