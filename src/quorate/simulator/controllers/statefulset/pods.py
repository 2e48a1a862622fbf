"""Pods of a StatefulSet: creation, state and identity (Kubernetes: stateful_set_utils.go)."""

from typing import Literal, NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.pod import is_available, is_ready
from quorate.kube.stateful_sets import claim_name, parse_pod_name, pod_name
from quorate.simulator.controllers.pod_control import pod_metadata
from quorate.simulator.runtime.plan import ActionEvents, RecordEvent

POD_NAME_LABEL = "statefulset.kubernetes.io/pod-name"
POD_INDEX_LABEL = "apps.kubernetes.io/pod-index"
REVISION_LABEL = "controller-revision-hash"


class Replica(NamedTuple):
    """The state of one ordinal's pod. `pod`: None if missing.

    ready       Running and Ready
    available   Ready for minReadySeconds
    """

    pod: Obj | None
    name: str
    ordinal: int
    revision: str
    phase: str = ""
    terminating: bool = False
    ready: bool = False
    available: bool = False

    @property
    def created(self) -> bool:
        return self.phase != ""

    @property
    def finished(self) -> bool:
        return self.phase in ("Failed", "Succeeded")

    @property
    def unavailable(self) -> bool:
        """Not Ready, not available, or terminating."""
        return self.terminating or not self.ready or not self.available


def replica_from_pod(pod: Obj, min_ready: int, now: Instant) -> Replica:
    meta, status = pod["metadata"], pod.get("status") or {}
    name, phase = meta["name"], status.get("phase") or ""
    revision = (meta.get("labels") or {}).get(REVISION_LABEL, "")
    ready = is_ready(pod)
    available = ready and (not min_ready or is_available(pod, min_ready, now))
    terminating = bool(meta.get("deletionTimestamp"))
    running = ready and phase == "Running"
    return Replica(pod, name, parse_pod_name(name)[1], revision, phase, terminating, running, available)


def desired_ordinals(stateful_set: Obj) -> range:
    spec = stateful_set["spec"]
    start = (spec.get("ordinals") or {}).get("start", 0)
    return range(start, start + spec.get("replicas", 1))


def new_pod(stateful_set: Obj, template: Obj, ordinal: int, revision: str) -> Obj:
    """Return a new pod from this template, with the ordinal's name, hostname, subdomain, identity labels and claims."""
    meta, spec = stateful_set["metadata"], stateful_set["spec"]
    name = pod_name(meta["name"], ordinal)
    labels = {**_identity(name, ordinal), REVISION_LABEL: revision}
    metadata = {"name": name, **pod_metadata(stateful_set, template, labels)}
    body = dict(template["spec"])
    for field in ("hostname", "subdomain", "volumes"):
        body.pop(field, None)
    body["hostname"] = name
    if spec.get("serviceName"):
        body["subdomain"] = spec["serviceName"]
    volumes = _volumes(stateful_set, template["spec"], ordinal)
    if volumes:
        body["volumes"] = volumes
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": body}


def identity_matches(stateful_set: Obj, replica: Replica) -> bool:
    """Whether name and pod-name label are correct. As in Kubernetes, the pod-index label is not checked."""
    assert replica.pod is not None
    labels = replica.pod["metadata"].get("labels") or {}
    return labels.get(POD_NAME_LABEL) == replica.name == pod_name(stateful_set["metadata"]["name"], replica.ordinal)


def storage_matches(stateful_set: Obj, replica: Replica) -> bool:
    templates = stateful_set["spec"].get("volumeClaimTemplates")
    if not templates:
        return True
    assert replica.pod is not None
    volumes = {volume["name"]: volume for volume in replica.pod["spec"].get("volumes") or ()}
    for template in templates:
        name = template["metadata"].get("name", "")
        source = volumes.get(name, {}).get("persistentVolumeClaim") or {}
        if source.get("claimName") != claim_name(name, stateful_set["metadata"]["name"], replica.ordinal):
            return False
    return True


def updated_pod(stateful_set: Obj, replica: Replica) -> Obj:
    """Return the pod with correct identity labels and claims."""
    assert replica.pod is not None
    meta, spec = replica.pod["metadata"], replica.pod["spec"]
    name = pod_name(stateful_set["metadata"]["name"], replica.ordinal)
    labels = {**(meta.get("labels") or {}), **_identity(name, replica.ordinal)}
    if not storage_matches(stateful_set, replica):
        spec = {**spec, "volumes": _volumes(stateful_set, spec, replica.ordinal)}
    return {**replica.pod, "metadata": {**meta, "name": name, "labels": labels}, "spec": spec}


def _identity(name: str, ordinal: int) -> dict[str, str]:
    return {POD_NAME_LABEL: name, POD_INDEX_LABEL: str(ordinal)}


def _volumes(stateful_set: Obj, spec: Obj, ordinal: int) -> list[Obj]:
    """Return volumes for the claims of the set's templates, and the pod's other volumes."""
    claimed: dict[str, Obj] = {}
    for template in stateful_set["spec"].get("volumeClaimTemplates") or ():
        name = template["metadata"].get("name", "")
        claim = claim_name(name, stateful_set["metadata"]["name"], ordinal)
        claimed[name] = {"name": name, "persistentVolumeClaim": {"claimName": claim}}
    return [*claimed.values(), *[volume for volume in spec.get("volumes") or () if volume["name"] not in claimed]]


# Events of the StatefulSet controller, as Kubernetes words them.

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
