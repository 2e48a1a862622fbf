"""Predicates on pods, each defined once (Kubernetes: pkg/api/v1/pod, pkg/controller)."""

from collections.abc import Iterable
from functools import lru_cache

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.quantity import compare
from quorate.kube.times import parse_time


def condition(obj: Obj, type: str) -> Obj | None:
    """The condition of this type in an object's status."""
    status = obj.get("status")
    for found in (status and status.get("conditions")) or ():
        if found["type"] == type:
            return found
    return None


def phase(pod: Obj) -> str:
    status = pod.get("status")
    return (status and status.get("phase")) or ""


def is_ready(obj: Obj) -> bool:
    """Whether a pod or a node is ready."""
    found = condition(obj, "Ready")
    return found is not None and found["status"] == "True"


def is_terminating(pod: Obj) -> bool:
    meta = pod["metadata"]
    return "deletionTimestamp" in meta and bool(meta["deletionTimestamp"])


def is_finished(pod: Obj) -> bool:
    status = pod.get("status")
    return status is not None and status.get("phase") in ("Succeeded", "Failed")


def available_at(pod: Obj, min_ready_seconds: int) -> Instant | None:
    """When a ready pod counts as available; None while it is not ready, or if nobody knows since when it is."""
    found = condition(pod, "Ready")
    if found is None or found["status"] != "True":
        return None
    if not min_ready_seconds:
        return 0
    since = found.get("lastTransitionTime")
    return parse_time(since) + min_ready_seconds * SECOND if since else None


def is_available(pod: Obj, min_ready_seconds: int, now: Instant) -> bool:
    """Ready for at least `min_ready_seconds`."""
    at = available_at(pod, min_ready_seconds)
    return at is not None and at <= now


def next_available(pods: Iterable[Obj], min_ready_seconds: int, now: Instant) -> Instant | None:
    """When the next ready pod becomes available by minReadySeconds; None for none."""
    if not min_ready_seconds:
        return None
    times = [available_at(pod, min_ready_seconds) for pod in pods]
    return min([at for at in times if at is not None and at > now], default=None)


def grace_period(pod: Obj) -> Duration:
    """The time that the pod's containers have to stop: from the deletion, else from the spec, else 30 s."""
    seconds = pod["metadata"].get("deletionGracePeriodSeconds")
    if seconds is None:
        seconds = pod["spec"].get("terminationGracePeriodSeconds")
    return (30 if seconds is None else int(seconds)) * SECOND


def claim_names(pod: Obj) -> list[str]:
    """The claims that the pod mounts; a generic ephemeral volume's claim is POD-VOLUME."""
    out = []
    for volume in pod["spec"].get("volumes") or ():
        if "persistentVolumeClaim" in volume:
            out.append(volume["persistentVolumeClaim"]["claimName"])
        elif "ephemeral" in volume:
            out.append(f"{pod['metadata']['name']}-{volume['name']}")
    return out


def qos_class(spec: Obj) -> str:
    """Return the QoS class of a pod's spec (Kubernetes: pkg/apis/core/v1/helper/qos).

    Guaranteed if all requests for cpu and memory equal the limits, BestEffort if there are none, else Burstable. If the pod
    has resources as a whole, those of its containers do not count, even if the former are empty (so until 1.37).
    """
    resources: list[Obj] = [
        container.get("resources") or {}
        for field in ("initContainers", "containers")
        for container in spec.get(field) or ()
    ]
    if spec.get("resources") is not None:
        resources = [spec["resources"]]
    guaranteed, any_resources = True, False
    for given in resources:
        limits, requests = given.get("limits") or {}, given.get("requests") or {}
        for name in ("cpu", "memory"):
            limit = limits.get(name, "0")
            is_set, is_guaranteed = _set_and_guaranteed(requests.get(name, limit), limit)
            any_resources = any_resources or is_set
            guaranteed = guaranteed and is_guaranteed
    return "Guaranteed" if any_resources and guaranteed else "Burstable" if any_resources else "BestEffort"


@lru_cache(maxsize=1024)
def _set_and_guaranteed(request: str, limit: str) -> tuple[bool, bool]:
    """Return whether the request or the limit is above zero, and whether the request equals such a limit."""
    has_limit = compare(limit, "0") > 0
    return has_limit or compare(request, "0") > 0, has_limit and compare(request, limit) == 0
