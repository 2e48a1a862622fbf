"""Failed pods and the Job's podFailurePolicy (Kubernetes: job/pod_failure_policy.go)."""

from collections.abc import Iterable
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.pod import is_terminating, phase
from quorate.simulator.controllers.job.names import FAILURES, failure_count


class PolicyMatch(NamedTuple):
    """`message`: why the whole Job fails; None if it does not. `counts_as_failure`: towards the limits.

    `action`: of the matching rule; "" for none.
    """

    message: str | None = None
    counts_as_failure: bool = True
    action: str = ""


def only_replace_failed_pods(job: Obj) -> bool:
    """Whether a terminating pod is replaced only once it has finished (onlyReplaceFailedPods)."""
    spec = job["spec"]
    return spec.get("podReplacementPolicy") == "Failed" or spec.get("podFailurePolicy") is not None


def has_failed(pod: Obj, job: Obj) -> bool:
    """Whether a pod has failed. A terminating pod counts as failed, unless only finished pods are replaced."""
    state = phase(pod)
    if state == "Failed":
        return True
    return not only_replace_failed_pods(job) and is_terminating(pod) and state != "Succeeded"


def match_pod_failure_policy(job: Obj, pod: Obj) -> PolicyMatch:
    """Return the result of the first matching rule for a failed pod."""
    policy = job["spec"].get("podFailurePolicy")
    meta = pod["metadata"]
    name = f"{meta['namespace']}/{meta['name']}"
    for i, rule in enumerate((policy or {}).get("rules") or ()):
        action = rule.get("action", "")
        if rule.get("onExitCodes") is not None:
            container = _matching_container(pod, rule["onExitCodes"])
            if container is None:
                continue
            code = container["state"]["terminated"]["exitCode"]
            description = f"Container {container['name']} for pod {name} failed with exit code {code}"
        else:
            condition = _matching_condition(pod, rule.get("onPodConditions") or ())
            if condition is None:
                continue
            description = f"Pod {name} has condition {condition['type']}"
        if action == "FailJob":
            return PolicyMatch(f"{description} matching {action} rule at index {i}", True, action)
        if action in ("Ignore", "FailIndex", "Count"):
            return PolicyMatch(None, action != "Ignore", action)
    return PolicyMatch()


def _matching_container(pod: Obj, requirement: Obj) -> Obj | None:
    """Return the first failed container whose exit code matches."""
    status = pod.get("status") or {}
    values, name = requirement.get("values") or (), requirement.get("containerName")
    for field in ("containerStatuses", "initContainerStatuses"):
        for container in status.get(field) or ():
            code = ((container.get("state") or {}).get("terminated") or {}).get("exitCode", 0)
            if (
                code != 0
                and name in (None, container["name"])
                and (code in values) is (requirement.get("operator") == "In")
            ):
                return container
    return None


def _matching_condition(pod: Obj, patterns: Iterable[Obj]) -> Obj | None:
    matching = {(p.get("type"), p.get("status")) for p in patterns}
    for condition in (pod.get("status") or {}).get("conditions") or ():
        if (condition["type"], condition["status"]) in matching:
            return condition
    return None


def fail_job_message(job: Obj, pods: Iterable[Obj]) -> str | None:
    """Return the message of the first pod that fails the Job by a FailJob rule; None for none."""
    if job["spec"].get("podFailurePolicy") is None:
        return None
    messages = (match_pod_failure_policy(job, pod).message for pod in pods if has_failed(pod, job))
    return next((message for message in messages if message is not None), None)


def fails_index(job: Obj, pod: Obj) -> bool:
    """Whether a failed pod fails its index: by a FailIndex rule, or by exceeding backoffLimitPerIndex."""
    if not has_failed(pod, job):
        return False
    result = match_pod_failure_policy(job, pod)
    if result.action == "FailIndex":
        return True
    return result.counts_as_failure and failure_count(pod, FAILURES) >= job["spec"]["backoffLimitPerIndex"]


def past_backoff_limit_on_failure(job: Obj, pods: Iterable[Obj]) -> bool:
    """Whether container restarts have reached backoffLimit; they count only with restartPolicy OnFailure."""
    spec = job["spec"]
    if spec["template"]["spec"].get("restartPolicy") != "OnFailure":
        return False
    restarts = 0
    for pod in pods:
        if phase(pod) in ("Running", "Pending"):
            for field in ("initContainerStatuses", "containerStatuses"):
                restarts += sum(c.get("restartCount", 0) for c in pod["status"].get(field) or ())
    limit: int = spec.get("backoffLimit", 6)
    return restarts > 0 if limit == 0 else restarts >= limit
