"""Mark a pod as Failed and delete it without a grace period (markFailedAndDeletePod)."""

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.conditions import updated_pod_condition
from quorate.kube.pod import is_finished
from quorate.simulator.runtime.plan import IGNORE_NOT_FOUND, Action, Delete, Patch, Ref

USER = "system:serviceaccount:kube-system:pod-garbage-collector"
PERIOD: Duration = 20 * SECOND


def next_sync(now: Instant) -> Instant:
    """Return the time of the next sync, at `now` or later."""
    return -(-now // PERIOD) * PERIOD


def mark_failed_and_delete(pod: Obj, now: Instant, message: str = "") -> list[Action]:
    """`message`: for the pod's DisruptionTarget condition; "" for no condition."""
    meta = pod["metadata"]
    ref = Ref.of("pods", pod)
    actions: list[Action] = []
    if not is_finished(pod):
        status: Obj = {"phase": "Failed"}
        if message:
            target = updated_pod_condition(pod, "DisruptionTarget", "True", "DeletionByPodGC", message, now)
            status |= {"conditions": [target]} if target is not None else {}
        actions.append(
            Patch(ref, {"metadata": {"uid": meta["uid"]}, "status": status}, "strategic", "status", IGNORE_NOT_FOUND)
        )
    actions.append(Delete(ref, uid=meta["uid"], grace_seconds=0, events=IGNORE_NOT_FOUND))
    return actions
