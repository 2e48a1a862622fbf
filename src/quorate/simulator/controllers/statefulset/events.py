"""Events of the StatefulSet controller, as Kubernetes words them."""

from typing import Literal

from quorate.kube import Obj
from quorate.simulator.runtime.plan import ActionEvents, RecordEvent

Verb = Literal["Create", "Update", "Delete"]
_NOTHING: frozenset[str] = frozenset()
_ALREADY_EXISTS = frozenset({"AlreadyExists"})


def success_event(stateful_set: Obj, verb: Verb, pod: str) -> RecordEvent:
    message = f"{verb} Pod {pod} in StatefulSet {stateful_set['metadata']['name']} successful"
    return RecordEvent(stateful_set, "Normal", f"Successful{verb}", message)


def failure_event(stateful_set: Obj, verb: Verb, pod: str, error: str = "{error}") -> RecordEvent:
    """`error`: by default a placeholder for the error of the request."""
    message = f"{verb} Pod {pod} in StatefulSet {stateful_set['metadata']['name']} failed error: {error}"
    return RecordEvent(stateful_set, "Warning", f"Failed{verb}", message)


def pod_events(stateful_set: Obj, verb: Verb, pod: str, ignore: frozenset[str] = _NOTHING) -> ActionEvents:
    return ActionEvents(success_event(stateful_set, verb, pod), failure_event(stateful_set, verb, pod), ignore)


def claim_events(stateful_set: Obj, claim: str, pod: str, verb: Verb | None) -> ActionEvents:
    """Return the events for the creation of a claim.

    If it fails while the pod is created or updated (`verb`), there is a second event for the pod.
    """
    name = stateful_set["metadata"]["name"]
    success = RecordEvent(
        stateful_set, "Normal", "SuccessfulCreate", f"Create Claim {claim} Pod {pod} in StatefulSet {name} success"
    )
    message = f"Create Claim {claim} for Pod {pod} in StatefulSet {name} failed error: {{error}}"
    failures: tuple[RecordEvent, ...] = (RecordEvent(stateful_set, "Warning", "FailedCreate", message),)
    if verb is not None:
        failures += (failure_event(stateful_set, verb, pod, f"failed to create PVC {claim}: {{error}}"),)
    return ActionEvents(success, failures, _ALREADY_EXISTS)


def conflicting_controller_event(stateful_set: Obj, claim: str) -> RecordEvent:
    """The misspelling is Kubernetes' own."""
    message = (
        f"PersistentVolumeClaim {claim} has a conflicting OwnerReference that acts as a manging controller, "
        "the retention policy is ignored for this claim"
    )
    return RecordEvent(stateful_set, "Warning", "ConflictingController", message)
