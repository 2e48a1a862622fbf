"""Create, reference and delete the Jobs of a CronJob."""

from collections.abc import Sequence

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.owners import controller_reference
from quorate.simulator.controllers.cronjob.names import JOBS, SCHEDULED_TIMESTAMP, job_name, local_text, time_zone
from quorate.simulator.controllers.slowstart import IGNORE_NAMESPACE_TERMINATING
from quorate.simulator.runtime.plan import ActionEvents, Create, Delete, RecordEvent, Ref


def create(cron_job: Obj, scheduled: Instant) -> Create:
    meta, template = cron_job["metadata"], cron_job["spec"]["jobTemplate"]
    template_meta = template.get("metadata") or {}
    name = job_name(cron_job, scheduled)
    annotations = {
        **(template_meta.get("annotations") or {}),
        SCHEDULED_TIMESTAMP: local_text(scheduled, time_zone(cron_job)),
    }
    metadata: Obj = {"name": name, "namespace": meta["namespace"], "annotations": annotations}
    if template_meta.get("labels"):
        metadata["labels"] = template_meta["labels"]
    metadata["ownerReferences"] = [controller_reference(cron_job)]
    job = {"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": template.get("spec") or {}}
    events = ActionEvents(
        RecordEvent(cron_job, "Normal", "SuccessfulCreate", f"Created job {name}"),
        RecordEvent(cron_job, "Warning", "FailedCreate", "Error creating job: {error}"),
        IGNORE_NAMESPACE_TERMINATING,
    )
    return Create(JOBS, job, events)


def reference(job: Obj) -> Obj:
    """Return the reference to a Job in status.active."""
    meta = job["metadata"]
    return {
        "kind": "Job",
        "namespace": meta["namespace"],
        "name": meta["name"],
        "uid": meta["uid"],
        "apiVersion": "batch/v1",
        "resourceVersion": meta["resourceVersion"],
    }


def delete(cron_job: Obj, name: str) -> Delete:
    events = ActionEvents(
        RecordEvent(cron_job, "Normal", "SuccessfulDelete", f"Deleted job {name}"),
        RecordEvent(cron_job, "Warning", "FailedDelete", "Deleted job: {error}"),
    )
    return Delete(Ref(JOBS, cron_job["metadata"]["namespace"], name), propagation="Background", events=events)


def oldest_beyond_limit(jobs: Sequence[Obj], limit: int | None) -> list[Obj]:
    """Return the oldest finished Jobs beyond the history limit; a limit of None keeps all."""
    if limit is None:
        return []
    return sorted(jobs, key=_start_time)[: max(0, len(jobs) - limit)]


def _start_time(job: Obj) -> tuple[bool, str, str]:
    start_time = (job.get("status") or {}).get("startTime")
    return start_time is None, start_time or "", job["metadata"]["name"]
