"""Create, adopt, release and delete pods of a Job, and manage their tracking finalizer."""

from collections.abc import Sequence

from quorate.kube import Obj
from quorate.kube.owners import controller_references
from quorate.kube.pod import condition, is_ready, phase
from quorate.simulator.controllers.job.failure import match_pod_failure_policy
from quorate.simulator.controllers.job.names import (
    FAILURES,
    IGNORED_FAILURES,
    INDEX,
    INDEX_ENV,
    PODS,
    TRACKING,
    failure_count,
    is_per_index,
    is_tracked,
    pod_prefix,
)
from quorate.simulator.controllers.pod_control import create_pod, delete_pod
from quorate.simulator.runtime.plan import IGNORE_NOT_FOUND, Action, Create, Patch, Ref

_PHASES = {"Pending": 0, "Unknown": 1, "Running": 2}


def create(job: Obj, index: int | None, replaced: Obj | None) -> Create:
    """Create a pod from the template. `index`: for Indexed Jobs. `replaced`: the failed pod before it; None for none."""
    meta, template = job["metadata"], job["spec"]["template"]
    template_meta = template.get("metadata") or {}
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
    if annotations:
        metadata["annotations"] = annotations
    metadata |= {"labels": labels, "finalizers": _with_tracking(template_meta.get("finalizers") or [])}
    metadata["ownerReferences"] = controller_references(job)
    return create_pod(job, metadata, spec)


def _with_tracking(finalizers: Sequence[str]) -> list[str]:
    return [*finalizers] if TRACKING in finalizers else [*finalizers, TRACKING]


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
        actions.append(delete_pod(job, pod["metadata"]["name"]))
    return actions


def sort_for_deletion(pods: Sequence[Obj]) -> list[Obj]:
    """Sort pods by deletion order (ActivePods): unscheduled, not running, unready, recently ready, restarted, young."""
    return sorted(sorted(pods, key=_created_at, reverse=True), key=_deletion_rank)


def _deletion_rank(pod: Obj) -> tuple[bool, int, bool, tuple[int, ...], int]:
    ready = condition(pod, "Ready") if is_ready(pod) else None
    ready_since = (ready or {}).get("lastTransitionTime") or ""
    statuses = (pod.get("status") or {}).get("containerStatuses") or ()
    restarts = max((c.get("restartCount", 0) for c in statuses), default=0)
    # RFC 3339 texts sort like their times; this reverses the order.
    newest_first = tuple(-ord(letter) for letter in ready_since)
    return bool(pod["spec"].get("nodeName")), _PHASES.get(phase(pod), 0), ready is not None, newest_first, -restarts


def _created_at(pod: Obj) -> str:
    return pod["metadata"].get("creationTimestamp") or ""
