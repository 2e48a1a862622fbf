"""Names, labels and annotations of a Job's pods, and properties of a Job's spec."""

from quorate.kube import Obj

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
    return (
        job[: _MAX_PREFIX_LENGTH - len(suffix)] + suffix
        if len(job) + len(suffix) > _MAX_PREFIX_LENGTH
        else job + suffix
    )


def is_tracked(pod: Obj) -> bool:
    """Whether the pod has the tracking finalizer, so it has not been counted yet."""
    return TRACKING in (pod["metadata"].get("finalizers") or ())


def index_of(pod: Obj) -> int | None:
    """Return the completion index of an Indexed Job's pod; None if missing or invalid."""
    text = (pod["metadata"].get("annotations") or {}).get(INDEX, "")
    digits = text.removeprefix("+")
    return int(digits) if digits.isascii() and digits.isdigit() else None


def failure_count(pod: Obj, annotation: str) -> int:
    """Return the failure count in a pod's annotation; 0 if missing or invalid."""
    text = (pod["metadata"].get("annotations") or {}).get(annotation, "")
    return int(text) if text.isascii() and text.isdigit() and int(text) < _INT32 else 0


def is_indexed(job: Obj) -> bool:
    return job["spec"].get("completionMode") == "Indexed"


def is_per_index(job: Obj) -> bool:
    """Whether each index has its own back-off and failure limit."""
    return job["spec"].get("backoffLimitPerIndex") is not None


def is_suspended(job: Obj) -> bool:
    return bool(job["spec"].get("suspend"))


def is_managed_externally(job: Obj) -> bool:
    """Whether spec.managedBy names another controller."""
    return job["spec"].get("managedBy", OWN_CONTROLLER) != OWN_CONTROLLER


def finished(job: Obj) -> Obj | None:
    """Return the Complete or Failed condition if its status is True."""
    for condition in (job.get("status") or {}).get("conditions") or ():
        if condition["type"] in ("Complete", "Failed") and condition["status"] == "True":
            return condition
    return None
