"""Events of the attach/detach controller, as Kubernetes words them. They regard the pods that wait for the volume."""

from collections.abc import Mapping, Sequence

from quorate.kube import Obj
from quorate.simulator.runtime.plan import RecordEvent


def attached_events(volume: str, pods: Sequence[Obj]) -> list[RecordEvent]:
    """The trailing space is Kubernetes' own."""
    message = f'AttachVolume.Attach succeeded for volume "{volume}" '
    return [RecordEvent(pod, "Normal", "SuccessfulAttachVolume", message) for pod in pods]


def failed_events(volume: str, pods: Sequence[Obj], error: str) -> list[RecordEvent]:
    message = f'AttachVolume.Attach failed for volume "{volume}" : {error}'
    return [RecordEvent(pod, "Warning", "FailedAttachVolume", message) for pod in pods]


def multi_attach_events(volume: str, pods: Sequence[Obj], others: Mapping[str, Sequence[Obj]]) -> list[RecordEvent]:
    """`others`: node -> pods that use the volume there. Pods of other namespaces are counted, not named."""
    return [_multi_attach_event(volume, pod, [o for some in others.values() for o in some]) for pod in pods]


def _multi_attach_event(volume: str, pod: Obj, others: Sequence[Obj]) -> RecordEvent:
    same_namespace = [
        o["metadata"]["name"] for o in others if o["metadata"]["namespace"] == pod["metadata"]["namespace"]
    ]
    other_namespaces = len(others) - len(same_namespace)
    if not others:
        message = "Volume is already exclusively attached to one node and can't be attached to another"
    elif same_namespace:
        message = f"Volume is already used by pod(s) {', '.join(same_namespace)}"
        message += f" and {other_namespaces} pod(s) in different namespaces" if other_namespaces else ""
    else:
        message = f"Volume is already used by {other_namespaces} pod(s) in different namespaces"
    return RecordEvent(pod, "Warning", "FailedAttachVolume", f'Multi-Attach error for volume "{volume}" {message}')
