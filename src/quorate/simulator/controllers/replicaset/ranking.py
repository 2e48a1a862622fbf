"""The order in which surplus pods are deleted (Kubernetes: ActivePodsWithRanks in controller_utils.go).

First unscheduled pods, then not running, unready, with low pod-deletion-cost, with many siblings on the node, recently
ready, often restarted, young. Times are compared by their logarithm, so that small differences between old pods do not
matter; equal ones are ordered by uid.
"""

from collections import Counter
from collections.abc import Iterable, Sequence
from functools import cmp_to_key, partial
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.pod import condition, is_finished, is_ready, is_terminating, phase
from quorate.kube.times import parse_time

DELETION_COST = "controller.kubernetes.io/pod-deletion-cost"
_PHASES = {"Pending": 0, "Unknown": 1, "Running": 2}
_INT32 = 2**31


class RankedPod(NamedTuple):
    """A pod with all that is compared. `restarts`: of its containers, and of its sidecars."""

    pod: Obj
    rank: tuple[bool, int, bool, int, int]
    ready_since: Instant | None
    restarts: tuple[int, int]
    created_at: Instant | None


def pods_to_delete(active: Sequence[Obj], siblings: Iterable[Obj], surplus: int, now: Instant) -> list[Obj]:
    """Return the `surplus` pods of `active` to delete. `siblings`: pods of all ReplicaSets of the same Deployment."""
    if surplus >= len(active):
        return list(active)
    pods_by_node = Counter(
        pod["spec"].get("nodeName", "") for pod in siblings if not is_finished(pod) and not is_terminating(pod)
    )
    pods = sorted((ranked(pods_by_node, pod) for pod in active), key=cmp_to_key(partial(compare, now)))
    return [found.pod for found in pods[:surplus]]


def ranked(pods_by_node: Counter[str], pod: Obj) -> RankedPod:
    restarts = _restarts(pod, sidecars=False), _restarts(pod, sidecars=True)
    return RankedPod(pod, _rank(pods_by_node, pod), _ready_since(pod), restarts, _created_at(pod))


def compare(now: Instant, left: RankedPod, right: RankedPod) -> int:
    """Compare function for sorting: negative if `left` is deleted before `right`."""
    if left.rank != right.rank:
        return -1 if left.rank < right.rank else 1
    if left.ready_since != right.ready_since:
        return _compare_age(left.ready_since, right.ready_since, now) or _by_uid(left.pod, right.pod)
    if left.restarts != right.restarts:
        return -1 if left.restarts > right.restarts else 1
    if left.created_at != right.created_at:
        return _compare_age(left.created_at, right.created_at, now) or _by_uid(left.pod, right.pod)
    return 0


def _rank(pods_by_node: Counter[str], pod: Obj) -> tuple[bool, int, bool, int, int]:
    node = pod["spec"].get("nodeName") or ""
    return (bool(node), _PHASES.get(phase(pod), 0), is_ready(pod), _deletion_cost(pod), -pods_by_node[node])


def _deletion_cost(pod: Obj) -> int:
    """Return the pod-deletion-cost; 0 unless it is an int32 without plus sign and leading zeroes."""
    text = (pod["metadata"].get("annotations") or {}).get(DELETION_COST, "0")
    digits = text.removeprefix("-")
    if not digits.isascii() or not digits.isdigit() or str(int(digits)) != digits or text == "-0":
        return 0
    return int(text) if -_INT32 <= int(text) < _INT32 else 0


def _ready_since(pod: Obj) -> Instant | None:
    ready = condition(pod, "Ready")
    if ready is None or ready["status"] != "True" or not ready.get("lastTransitionTime"):
        return None
    return parse_time(ready["lastTransitionTime"])


def _created_at(pod: Obj) -> Instant | None:
    text = pod["metadata"].get("creationTimestamp")
    return parse_time(text) if text else None


def _compare_age(one: Instant | None, other: Instant | None, now: Instant) -> int:
    """Compare ages by their base-2 logarithm: negative if `one` is younger. A missing time counts as youngest."""
    if one is None or other is None:
        return -1 if one is None else 1
    return _log2(now - one) - _log2(now - other)


def _log2(microseconds: int) -> int:
    """Kubernetes takes the logarithm of nanoseconds."""
    return (microseconds * 1000).bit_length() - 1 if microseconds > 0 else -1


def _by_uid(left: Obj, right: Obj) -> int:
    one, other = left["metadata"].get("uid", ""), right["metadata"].get("uid", "")
    return -1 if one < other else 1 if one > other else 0


def _restarts(pod: Obj, sidecars: bool) -> int:
    """Return the highest restart count of the containers, or of the sidecar containers."""
    status = pod.get("status") or {}
    if not sidecars:
        return max((c.get("restartCount", 0) for c in status.get("containerStatuses") or ()), default=0)
    sidecar_names = {c["name"] for c in pod["spec"].get("initContainers") or () if c.get("restartPolicy") == "Always"}
    counts = (c.get("restartCount", 0) for c in status.get("initContainerStatuses") or () if c["name"] in sidecar_names)
    return max(counts, default=0)
