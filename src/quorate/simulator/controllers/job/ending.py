"""Whether a Job has succeeded or failed, and why (Kubernetes: syncJob)."""

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Instant
from quorate.kube.times import parse_time
from quorate.simulator.controllers.job import failure, success
from quorate.simulator.controllers.job.conditions import FAILED, MET, TARGET, find_true_condition, new_condition
from quorate.simulator.controllers.job.names import is_indexed, is_suspended
from quorate.simulator.controllers.job.sync_context import SyncContext

COMPLETIONS_REACHED = ("CompletionsReached", "Reached expected number of succeeded pods")


def deadline(job: Obj, started: str | None) -> Instant | None:
    """Return the end of activeDeadlineSeconds; None if unset, not started or suspended."""
    seconds = job["spec"].get("activeDeadlineSeconds")
    if seconds is None or started is None or is_suspended(job):
        return None
    return parse_time(started) + int(seconds) * SECOND


def finished_condition(context: SyncContext, started: str | None, now: Instant) -> Obj | None:
    """Return the condition that ends the Job, None while it runs. An existing condition goes before new reasons."""
    job = context.job
    conditions = (job.get("status") or {}).get("conditions") or []
    met = find_true_condition(conditions, MET)
    if met is not None:
        return met
    target = find_true_condition(conditions, TARGET)
    if target is not None:
        return new_condition(FAILED, "True", target.get("reason", ""), target.get("message", ""), now)
    reason = _failure_reason(context, started, now)
    if reason is not None:
        return new_condition(TARGET, "True", *reason, now)
    if is_indexed(job):
        message = success.match_success_policy(job, context.succeeded_indexes)
        if message is not None:
            return new_condition(MET, "True", "SuccessPolicy", message, now)
    return None


def _failure_reason(context: SyncContext, started: str | None, now: Instant) -> tuple[str, str] | None:
    job, spec = context.job, context.job["spec"]
    message = failure.fail_job_message(job, context.pods)
    if message is not None:
        return "PodFailurePolicy", message
    if context.failed > spec.get("backoffLimit", 6) or failure.past_backoff_limit_on_failure(job, context.pods):
        return "BackoffLimitExceeded", "Job has reached the specified backoff limit"
    due = deadline(job, started)
    if due is not None and now >= due:
        return "DeadlineExceeded", "Job was active longer than specified deadline"
    if context.failed_indexes is None:
        return None
    failed, max_failed = len(context.failed_indexes), spec.get("maxFailedIndexes")
    if max_failed is not None and failed > max_failed:
        return "MaxFailedIndexesExceeded", "Job has exceeded the specified maximal number of failed indexes"
    if failed and failed + len(context.succeeded_indexes) >= spec["completions"]:
        return "FailedIndexes", "Job has failed indexes"
    return None


def is_complete(context: SyncContext, active: int) -> bool:
    """Whether all completions have succeeded; without spec.completions one success is enough. No pod may be active."""
    completions = context.job["spec"].get("completions")
    enough = context.succeeded > 0 if completions is None else context.succeeded >= completions
    return enough and active == 0
