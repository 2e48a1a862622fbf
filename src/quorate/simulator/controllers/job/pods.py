"""Create, adopt, release and delete pods of a Job, and manage their tracking finalizer."""

from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache
from typing import NamedTuple, cast

from quorate.kube import Obj, objects
from quorate.kube.clock import MINUTE, SECOND, Instant
from quorate.kube.objects import (
    annotations_of,
    condition_of,
    conditions_of,
    controller_references,
    created_at,
    field_at,
    finalizers_of,
    is_terminating,
    key_text,
    metadata_of,
    name_of,
    non_empty,
    status_of,
)
from quorate.kube.pod import container_statuses, is_ready, phase, sidecar_statuses
from quorate.kube.times import parse_time, time_text
from quorate.simulator.controllers.pod_control import create_pod, delete_pod, most_restarts
from quorate.simulator.loop import Backoff
from quorate.simulator.runtime.controller import IGNORE_NOT_FOUND, Action, Create, Patch, Ref

# Names, labels and annotations of a Job's pods, and properties of a Job's spec.

JOBS, PODS = "jobs.batch", "pods"
OWN_CONTROLLER = "kubernetes.io/job-controller"
TRACKING = "batch.kubernetes.io/job-tracking"
INDEX = "batch.kubernetes.io/job-completion-index"
FAILURES = "batch.kubernetes.io/job-index-failure-count"
IGNORED_FAILURES = "batch.kubernetes.io/job-index-ignored-failure-count"
INDEX_ENV = "JOB_COMPLETION_INDEX"
_MAX_PREFIX_LENGTH = 63 - 5
_INT32 = 2**31


def pod_prefix(job: str, index: int | None) -> str:
    """Return a pod's generateName: "work-", for an Indexed Job "work-3-". A long Job name is truncated, the index is not."""
    if index is None:
        return f"{job}-"
    suffix = f"-{index}-"
    return job[: _MAX_PREFIX_LENGTH - len(suffix)] + suffix


def is_tracked(pod: Obj) -> bool:
    """Whether the pod has the tracking finalizer, so it has not been counted yet."""
    return TRACKING in finalizers_of(pod)


def index_of(pod: Obj) -> int | None:
    """Return the completion index of an Indexed Job's pod; None if missing or invalid."""
    text = annotations_of(pod).get(INDEX, "")
    digits = text.removeprefix("+")
    return int(digits) if digits.isascii() and digits.isdigit() else None


def failure_count(pod: Obj, annotation: str) -> int:
    """Return the failure count in a pod's annotation; 0 if missing or invalid."""
    text = annotations_of(pod).get(annotation, "")
    return int(text) if text.isascii() and text.isdigit() and int(text) < _INT32 else 0


def is_indexed(job: Obj) -> bool:
    return bool(job["spec"].get("completionMode") == "Indexed")


def is_per_index(job: Obj) -> bool:
    """Whether each index has its own back-off and failure limit."""
    return job["spec"].get("backoffLimitPerIndex") is not None


def is_suspended(job: Obj) -> bool:
    return bool(job["spec"].get("suspend"))


def is_managed_externally(job: Obj) -> bool:
    """Whether spec.managedBy names another controller."""
    return bool(job["spec"].get("managedBy", OWN_CONTROLLER) != OWN_CONTROLLER)


def finished(job: Obj) -> Obj | None:
    """Return the Complete or Failed condition if its status is True."""
    for entry in conditions_of(job):
        if entry["type"] in ("Complete", "Failed") and entry["status"] == "True":
            return entry
    return None


# Failed pods and the Job's podFailurePolicy (Kubernetes: job/pod_failure_policy.go).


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
    name = key_text(pod)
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
    status = status_of(pod)
    values, name = requirement.get("values") or (), requirement.get("containerName")
    for field in ("containerStatuses", "initContainerStatuses"):
        for container in status.get(field) or ():
            code = field_at(container, "state", "terminated").get("exitCode", 0)
            if (
                code != 0
                and name in (None, container["name"])
                and (code in values) is (requirement.get("operator") == "In")
            ):
                return cast(Obj, container)
    return None


def _matching_condition(pod: Obj, patterns: Iterable[Obj]) -> Obj | None:
    matching = {(p.get("type"), p.get("status")) for p in patterns}
    for entry in conditions_of(pod):
        if (entry["type"], entry["status"]) in matching:
            return entry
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


_PHASES = {"Pending": 0, "Unknown": 1, "Running": 2}


def create(job: Obj, index: int | None, replaced: Obj | None) -> Create:
    """Create a pod from the template. `index`: for Indexed Jobs. `replaced`: the failed pod before it; None for none."""
    meta, template = job["metadata"], job["spec"]["template"]
    template_meta = metadata_of(template)
    metadata: Obj = {"generateName": pod_prefix(meta["name"], index), "namespace": meta["namespace"]}
    labels, annotations = dict(template_meta.get("labels") or {}), dict(template_meta.get("annotations") or {})
    spec = template["spec"]
    if index is not None:
        labels[INDEX] = annotations[INDEX] = str(index)
        if is_per_index(job):
            annotations |= _failure_annotations(job, replaced)
        spec = {**spec, "hostname": f"{meta['name']}-{index}"}
        for field in ("initContainers", "containers"):
            if spec.get(field):
                spec[field] = [_with_index_env(container) for container in spec[field]]
    finalizers = template_meta.get("finalizers") or []
    metadata |= {
        **non_empty(annotations=annotations),
        "labels": labels,
        "finalizers": [*finalizers] if TRACKING in finalizers else [*finalizers, TRACKING],
        "ownerReferences": controller_references(job),
    }
    return create_pod(job, metadata, spec)


def _failure_annotations(job: Obj, replaced: Obj | None) -> dict[str, str]:
    """Return the annotations that pass an index's failure count from pod to pod."""
    failures = ignored = 0
    if replaced is not None:
        counts_as_failure = match_pod_failure_policy(job, replaced).counts_as_failure
        failures = failure_count(replaced, FAILURES) + counts_as_failure
        ignored = failure_count(replaced, IGNORED_FAILURES) + (not counts_as_failure)
    return {FAILURES: str(failures), **({IGNORED_FAILURES: str(ignored)} if ignored else {})}


def _with_index_env(container: Obj) -> Obj:
    """Add JOB_COMPLETION_INDEX to a container's environment, unless the template sets it."""
    env = container.get("env") or []
    if any(one.get("name") == INDEX_ENV for one in env):
        return container
    field = {"apiVersion": "v1", "fieldPath": f"metadata.labels['{INDEX}']"}
    return {**container, "env": [*env, {"name": INDEX_ENV, "valueFrom": {"fieldRef": field}}]}


def remove_tracking_finalizer(pod: Obj) -> Patch:
    body = {"metadata": {"$deleteFromPrimitiveList/finalizers": [TRACKING]}}
    return Patch(Ref.of(PODS, pod), body, "strategic", events=IGNORE_NOT_FOUND)


def delete_uncounted(job: Obj, pods: Sequence[Obj]) -> list[Action]:
    """Delete pods without counting them as succeeded or failed."""
    actions: list[Action] = []
    for pod in pods:
        if is_tracked(pod):
            actions.append(remove_tracking_finalizer(pod))
        actions.append(delete_pod(job, name_of(pod)))
    return actions


def sort_for_deletion(pods: Sequence[Obj]) -> list[Obj]:
    """Sort pods by deletion order (ActivePods): unscheduled, not running, unready, recently ready, restarted, young."""
    return sorted(sorted(pods, key=created_at, reverse=True), key=_deletion_rank)


def _deletion_rank(pod: Obj) -> tuple[bool, int, bool, tuple[int, ...], int]:
    ready = condition_of(pod, "Ready") if is_ready(pod) else None
    ready_since = (ready or {}).get("lastTransitionTime") or ""
    restarts = most_restarts(container_statuses(pod))
    # RFC 3339 texts sort like their times; this reverses the order.
    newest_first = tuple(-ord(letter) for letter in ready_since)
    return bool(pod["spec"].get("nodeName")), _PHASES.get(phase(pod), 0), ready is not None, newest_first, -restarts


# The back-off before a Job replaces failed pods (Kubernetes: job/backoff_utils.go).

BACKOFF = Backoff(10 * SECOND, 10 * MINUTE)


class BackoffRecord(NamedTuple):
    """`failures`: number of failed pods since the last success. `last_failure`: when the last of them finished."""

    failures: int = 0
    last_failure: Instant = 0


def update_record(record: BackoffRecord, succeeded: Sequence[Obj], failed: Sequence[Obj]) -> BackoffRecord:
    """Return the record with newly finished pods. A success resets the failures before it."""
    failure_times = sorted(finish_time(pod) for pod in failed)
    if not succeeded:
        return BackoffRecord(record.failures + len(failure_times), failure_times[-1]) if failure_times else record
    last_success = max(finish_time(pod) for pod in succeeded)
    recent = [end for end in failure_times if end > last_success]
    return BackoffRecord(len(recent), recent[-1]) if recent else BackoffRecord()


def backoff_end(record: BackoffRecord) -> Instant:
    """Return the end of the back-off: 10 s after the last failure, doubled for each earlier one, at most 10 minutes."""
    if record.failures == 0:
        return 0
    return record.last_failure + BACKOFF.delay(record.failures - 1)


def index_backoff_end(pod: Obj | None) -> Instant:
    """Return the end of the back-off of one index, given its last failed pod; None for none."""
    if pod is None:
        return 0
    return backoff_end(BackoffRecord(index_failures(pod) + 1, finish_time(pod)))


def index_failures(pod: Obj) -> int:
    """Return the failures of a pod's index before this pod, including ignored ones (getIndexAbsoluteFailureCount)."""
    return failure_count(pod, FAILURES) + failure_count(pod, IGNORED_FAILURES)


def finish_time(pod: Obj) -> Instant:
    """Return when the last container finished; if unknown, when the pod became unready, was deleted or was created."""
    status, meta = status_of(pod), pod["metadata"]
    finished = _finish_times(status.get("containerStatuses") or ())
    if finished:
        sidecars_finished = _finish_times(sidecar_statuses(pod))
        if sidecars_finished is not None:
            return max((*finished, *sidecars_finished))
    ready = condition_of(pod, "Ready")
    if ready is not None and ready["status"] == "False" and ready.get("lastTransitionTime"):
        return parse_time(ready["lastTransitionTime"])
    if meta.get("deletionTimestamp"):
        return parse_time(meta["deletionTimestamp"]) - (meta.get("deletionGracePeriodSeconds") or 0) * SECOND
    return parse_time(meta["creationTimestamp"])


def _finish_times(containers: Iterable[Obj]) -> list[Instant] | None:
    """Return the finish times of these containers; None if one has not finished."""
    out = []
    for container in containers:
        at = field_at(container, "state", "terminated").get("finishedAt")
        if not at:
            return None
        out.append(parse_time(at))
    return out


# Sets of completion indexes in the format of a Job's status: "1,3-5,7" (Kubernetes: job/indexed_job_utils.go).

Interval = tuple[int, int]
"""(first, last), both included."""


class Indexes:
    """A set of indexes as sorted intervals that neither touch nor overlap."""

    def __init__(self, intervals: Iterable[Interval] = ()) -> None:
        self.intervals = tuple(intervals)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Indexes) and self.intervals == other.intervals

    def __hash__(self) -> int:
        return hash(self.intervals)

    def __contains__(self, index: int | None) -> bool:
        return index is not None and any(first <= index <= last for first, last in self.intervals)

    def __len__(self) -> int:
        return sum(last - first + 1 for first, last in self.intervals)

    def __or__(self, other: "Indexes") -> "Indexes":
        out: list[Interval] = []
        for first, last in sorted((*self.intervals, *other.intervals)):
            if out and first <= out[-1][1] + 1:
                out[-1] = (out[-1][0], max(out[-1][1], last))
            else:
                out.append((first, last))
        return Indexes(out)

    def __and__(self, other: "Indexes") -> "Indexes":
        pairs = ((max(a[0], b[0]), min(a[1], b[1])) for a in self.intervals for b in other.intervals)
        return Indexes(sorted(pair for pair in pairs if pair[0] <= pair[1]))

    def __str__(self) -> str:
        """Two consecutive indexes are listed: "1,2"; three and more are a range: "1-3"."""
        return ",".join(
            str(first) if first == last else f"{first}{',' if last == first + 1 else '-'}{last}"
            for first, last in self.intervals
        )

    def missing(self, total: int) -> Iterator[int]:
        """Yield the indexes below `total` that are not in the set, in order."""
        at = 0
        for first, last in self.intervals:
            yield from range(at, min(first, total))
            at = max(at, last + 1)
        yield from range(at, total)


NONE = Indexes()


def of(indexes: Iterable[int | None]) -> Indexes:
    return Indexes((i, i) for i in sorted({i for i in indexes if i is not None})) | NONE


@lru_cache(maxsize=1024)
def parse(text: str, total: int) -> Indexes:
    """Parse indexes below `total`; invalid parts are skipped."""
    out: list[Interval] = []
    for part in text.split(",") if text else ():
        ends = part.split("-")
        if not all(end.isascii() and end.isdigit() for end in ends[:2]):
            continue
        first = int(ends[0])
        if first >= total:
            break
        last = min(int(ends[1]), total - 1) if len(ends) > 1 else first
        if out and out[-1][1] == first - 1:
            out[-1] = (out[-1][0], last)
        else:
            out.append((first, last))
    return Indexes(out)


# The successPolicy of Indexed Jobs (Kubernetes: job/success_policy.go).


def match_success_policy(job: Obj, succeeded: Indexes) -> str | None:
    """Return the message for the first matching rule of successPolicy; None for none."""
    policy = job["spec"].get("successPolicy")
    if policy is None or not len(succeeded):
        return None
    for i, rule in enumerate(policy.get("rules") or ()):
        if _rule_matches(rule, succeeded, job["spec"]["completions"]):
            return f"Matched rules at index {i}"
    return None


def _rule_matches(rule: Obj, succeeded: Indexes, completions: int) -> bool:
    count, text = rule.get("succeededCount"), rule.get("succeededIndexes")
    if text is None:
        return count is not None and len(succeeded) >= count
    indexes = parse(text, completions)
    if not len(indexes):
        return False
    matching = len(indexes & succeeded)
    return matching == len(indexes) or (count is not None and matching >= count)


# A Job's conditions, oldest first (Kubernetes: ensureJobConditionStatus).

TARGET, MET = "FailureTarget", "SuccessCriteriaMet"
FAILED, COMPLETE, SUSPENDED = "Failed", "Complete", "Suspended"


def new_condition(type: str, status: str, reason: str, message: str, now: Instant) -> Obj:
    texts = non_empty(reason=reason, message=message)
    return objects.new_condition(type, status, now, lastProbeTime=time_text(now), **texts)


def find_true_condition(conditions: Sequence[Obj], type: str) -> Obj | None:
    """Return the condition of this type if its status is True."""
    return next((c for c in conditions if c["type"] == type and c["status"] == "True"), None)


def ensure_condition(conditions: list[Obj], new: Obj) -> list[Obj]:
    """Add or replace a condition. Return the same list if it is unchanged, or if a False condition does not exist yet."""
    for i, old in enumerate(conditions):
        if old["type"] == new["type"]:
            fields = ("status", "reason", "message")
            if all((old.get(field) or "") == (new.get(field) or "") for field in fields):
                return conditions
            return [*conditions[:i], new, *conditions[i + 1 :]]
    return conditions if new["status"] == "False" else [*conditions, new]
