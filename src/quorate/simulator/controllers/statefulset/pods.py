"""Pods of a StatefulSet and their PVCs: creation, state, identity, owners (Kubernetes: stateful_set_utils.go)."""

from collections.abc import Mapping
from typing import Literal, NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.errors import aggregate
from quorate.kube.objects import (
    controller_reference,
    field_at,
    is_terminating,
    labels_of,
    name_of,
    namespace_of,
    non_empty,
    owners_of,
    status_of,
    uid_of,
    without,
)
from quorate.kube.pod import is_available, is_ready
from quorate.kube.stateful_sets import CLAIMS, claim_name, parse_pod_name, pod_name
from quorate.simulator.controllers.pod_control import pod_metadata
from quorate.simulator.runtime.controller import Action, ActionEvents, Create, RecordEvent, Update, normal, warning

# Pods of a StatefulSet: creation, state and identity (Kubernetes: stateful_set_utils.go).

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
    meta, status = pod["metadata"], status_of(pod)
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
    """Return a new pod from this template, with the ordinal's name, hostname, subdomain, identity labels and PVCs."""
    meta, spec = stateful_set["metadata"], stateful_set["spec"]
    name = pod_name(meta["name"], ordinal)
    labels = {**_identity(name, ordinal), REVISION_LABEL: revision}
    metadata = {"name": name, **pod_metadata(stateful_set, template, labels)}
    body = without(template["spec"], "hostname", "subdomain", "volumes") | non_empty(
        hostname=name, subdomain=spec.get("serviceName"), volumes=_volumes(stateful_set, template["spec"], ordinal)
    )
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": body}


def identity_matches(stateful_set: Obj, replica: Replica) -> bool:
    """Whether name and pod-name label are correct. As in Kubernetes, the pod-index label is not checked."""
    assert replica.pod is not None
    labels = labels_of(replica.pod)
    return labels.get(POD_NAME_LABEL) == replica.name == pod_name(name_of(stateful_set), replica.ordinal)


def storage_matches(stateful_set: Obj, replica: Replica) -> bool:
    templates = stateful_set["spec"].get("volumeClaimTemplates")
    if not templates:
        return True
    assert replica.pod is not None
    volumes = {volume["name"]: volume for volume in replica.pod["spec"].get("volumes") or ()}
    for template in templates:
        name = template["metadata"].get("name", "")
        source = volumes.get(name, {}).get("persistentVolumeClaim") or {}
        if source.get("claimName") != claim_name(name, name_of(stateful_set), replica.ordinal):
            return False
    return True


def updated_pod(stateful_set: Obj, replica: Replica) -> Obj:
    """Return the pod with correct identity labels and PVCs."""
    assert replica.pod is not None
    meta, spec = replica.pod["metadata"], replica.pod["spec"]
    name = pod_name(name_of(stateful_set), replica.ordinal)
    labels = {**(meta.get("labels") or {}), **_identity(name, replica.ordinal)}
    if not storage_matches(stateful_set, replica):
        spec = {**spec, "volumes": _volumes(stateful_set, spec, replica.ordinal)}
    return {**replica.pod, "metadata": {**meta, "name": name, "labels": labels}, "spec": spec}


def _identity(name: str, ordinal: int) -> dict[str, str]:
    return {POD_NAME_LABEL: name, POD_INDEX_LABEL: str(ordinal)}


def _volumes(stateful_set: Obj, spec: Obj, ordinal: int) -> list[Obj]:
    """Return volumes for the PVCs of the StatefulSet's templates, and the pod's other volumes."""
    claimed: dict[str, Obj] = {}
    for template in stateful_set["spec"].get("volumeClaimTemplates") or ():
        name = template["metadata"].get("name", "")
        claim = claim_name(name, name_of(stateful_set), ordinal)
        claimed[name] = {"name": name, "persistentVolumeClaim": {"claimName": claim}}
    return [*claimed.values(), *[volume for volume in spec.get("volumes") or () if volume["name"] not in claimed]]


# Events of the StatefulSet controller, as Kubernetes words them.

Verb = Literal["Create", "Update", "Delete"]
_NOTHING: frozenset[str] = frozenset()
_ALREADY_EXISTS = frozenset({"AlreadyExists"})


def success_event(stateful_set: Obj, verb: Verb, pod: str) -> RecordEvent:
    message = f"{verb} Pod {pod} in StatefulSet {name_of(stateful_set)} successful"
    return normal(stateful_set, f"Successful{verb}", message)


def failure_event(stateful_set: Obj, verb: Verb, pod: str, error: str = "{error}") -> RecordEvent:
    """`error`: by default a placeholder for the error of the request."""
    message = f"{verb} Pod {pod} in StatefulSet {name_of(stateful_set)} failed error: {error}"
    return warning(stateful_set, f"Failed{verb}", message)


def pod_events(stateful_set: Obj, verb: Verb, pod: str, ignore: frozenset[str] = _NOTHING) -> ActionEvents:
    return ActionEvents(success_event(stateful_set, verb, pod), failure_event(stateful_set, verb, pod), ignore)


def claim_events(stateful_set: Obj, claim: str, pod: str, verb: Verb | None) -> ActionEvents:
    """Return the events for the creation of a PVC.

    If it fails while the pod is created or updated (`verb`), there is a second event for the pod.
    """
    name = name_of(stateful_set)
    success = normal(stateful_set, "SuccessfulCreate", f"Create Claim {claim} Pod {pod} in StatefulSet {name} success")
    message = f"Create Claim {claim} for Pod {pod} in StatefulSet {name} failed error: {{error}}"
    failures: tuple[RecordEvent, ...] = (warning(stateful_set, "FailedCreate", message),)
    if verb is not None:
        failures += (failure_event(stateful_set, verb, pod, f"failed to create PVC {claim}: {{error}}"),)
    return ActionEvents(success, failures, _ALREADY_EXISTS)


def conflicting_controller_event(stateful_set: Obj, claim: str) -> RecordEvent:
    """The misspelling is Kubernetes' own."""
    message = (
        f"PersistentVolumeClaim {claim} has a conflicting OwnerReference that acts as a manging controller, "
        "the retention policy is ignored for this claim"
    )
    return warning(stateful_set, "ConflictingController", message)


# Create a pod's PVCs, and set their owners by the retention policy (Kubernetes: stateful_pod_control.go).
#
# The controller never deletes PVCs: after a scale-down or a deletion, the garbage collector does, by their owners.


class Policy(NamedTuple):
    """persistentVolumeClaimRetentionPolicy: True for Delete, False for Retain."""

    when_scaled: bool
    when_deleted: bool


_RETAIN = Policy(when_scaled=False, when_deleted=False)


class ClaimOwners(NamedTuple):
    """The possible owners of a pod's PVCs: its StatefulSet and the pod itself.

    `pod_uid`: "" before the pod exists. `desired`: False for a pod that is scaled down.
    """

    stateful_set: Obj
    pod: str
    pod_uid: str
    ordinal: int
    desired: bool


def policy_of(stateful_set: Obj) -> Policy:
    policy = stateful_set["spec"].get("persistentVolumeClaimRetentionPolicy") or {}
    return Policy(policy.get("whenScaled") == "Delete", policy.get("whenDeleted") == "Delete")


def claim_templates(stateful_set: Obj, ordinal: int) -> dict[str, Obj]:
    """Return the volumeClaimTemplates by the names of this ordinal's PVCs. Of two templates with one name the last counts."""
    templates = stateful_set["spec"].get("volumeClaimTemplates") or ()
    return {claim_name(t["metadata"].get("name", ""), name_of(stateful_set), ordinal): t for t in templates}


def _existing_claims(owners: ClaimOwners, existing: Mapping[str, Obj]) -> list[Obj]:
    return [existing[name] for name in claim_templates(owners.stateful_set, owners.ordinal) if name in existing]


def create_missing_claims(
    stateful_set: Obj, pod: str, ordinal: int, existing: Mapping[str, Obj], verb: Verb | None
) -> tuple[list[Action], str]:
    """Return actions that create missing PVCs, and an error if an existing PVC is being deleted; "" for none.

    `verb`: the operation on the pod, for the events; None for none.
    """
    actions: list[Action] = []
    errors = []
    for name, template in claim_templates(stateful_set, ordinal).items():
        claim = existing.get(name)
        if claim is None:
            actions.append(
                Create(CLAIMS, _new_claim(stateful_set, template, name), claim_events(stateful_set, name, pod, verb))
            )
        elif is_terminating(claim):
            errors.append(f"pvc {name} is being deleted")
    return actions, aggregate(errors)


def _new_claim(stateful_set: Obj, template: Obj, name: str) -> Obj:
    """Return a PVC with its template's metadata and the matchLabels of the StatefulSet."""
    labels = {**labels_of(template), **field_at(stateful_set, "spec", "selector", "matchLabels")}
    metadata = {
        **template["metadata"],
        "name": name,
        "namespace": namespace_of(stateful_set),
        **non_empty(labels=labels),
    }
    return {**template, "apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata}


def has_stale_claim(owners: ClaimOwners, existing: Mapping[str, Obj]) -> bool:
    """Whether a PVC is owned by an earlier pod of the same name. The new pod waits for its deletion (PodClaimIsStale)."""
    return policy_of(owners.stateful_set).when_scaled and any(
        _stale_pod(claim, owners) for claim in _existing_claims(owners, existing)
    )


def claim_owners_match(owners: ClaimOwners, existing: Mapping[str, Obj]) -> bool:
    """Whether the existing PVCs have the owners that the retention policy requires."""
    return all(_owners_match(claim, owners) for claim in _existing_claims(owners, existing))


def update_claim_owners(owners: ClaimOwners, existing: Mapping[str, Obj]) -> list[Action]:
    """Return the actions that give the existing PVCs the owners that the retention policy requires."""
    actions: list[Action] = []
    for claim in _existing_claims(owners, existing):
        if _foreign_controller(claim, owners):
            actions.append(conflicting_controller_event(owners.stateful_set, name_of(claim)))
        if not _owners_match(claim, owners):
            meta = without(claim["metadata"], "ownerReferences") | non_empty(
                ownerReferences=_desired_references(claim, owners)
            )
            actions.append(Update(CLAIMS, {**claim, "metadata": meta}))
    return actions


def _is_set(ref: Obj, owners: ClaimOwners) -> bool:
    name = name_of(owners.stateful_set)
    return bool(ref["apiVersion"] == "apps/v1" and ref["kind"] == "StatefulSet" and ref["name"] == name)


def _is_pod(ref: Obj, owners: ClaimOwners) -> bool:
    return bool(ref["apiVersion"] == "v1" and ref["kind"] == "Pod" and ref["name"] == owners.pod)


def _stale_pod(claim: Obj, owners: ClaimOwners) -> bool:
    ref = next((r for r in owners_of(claim) if _is_pod(r, owners)), None)
    return ref is not None and ref["uid"] != owners.pod_uid


def _stale_set(claim: Obj, owners: ClaimOwners) -> bool:
    ref = next((r for r in owners_of(claim) if _is_set(r, owners)), None)
    return ref is not None and ref["uid"] != uid_of(owners.stateful_set)


def _foreign_controller(claim: Obj, owners: ClaimOwners) -> bool:
    """Whether the PVC has another controller, although the policy requires the StatefulSet or the pod to own it."""
    if policy_of(owners.stateful_set) == _RETAIN:
        return False
    for ref in owners_of(claim):
        if _is_set(ref, owners):
            if ref["uid"] != uid_of(owners.stateful_set):
                return True
        elif _is_pod(ref, owners):
            if ref["uid"] != owners.pod_uid:
                return True
        elif ref.get("controller"):
            return True
    return False


def _owners_match(claim: Obj, owners: ClaimOwners) -> bool:
    """Whether a PVC needs no update. One owned by an earlier StatefulSet or pod is left to the garbage collector."""
    references = owners_of(claim)
    by_set, by_pod = _desired_owners(policy_of(owners.stateful_set), owners)
    if not references:
        return not (by_set or by_pod)
    if _stale_set(claim, owners) or _stale_pod(claim, owners):
        return True
    own = [ref for ref in references if ref["uid"] in (uid_of(owners.stateful_set), owners.pod_uid)]
    if _foreign_controller(claim, owners):
        return not own
    if any(not ref.get("controller") for ref in own):
        return False
    uids = {ref["uid"] for ref in references}
    return (uid_of(owners.stateful_set) in uids) is by_set and (owners.pod_uid in uids) is by_pod


def _desired_owners(policy: Policy, owners: ClaimOwners) -> tuple[bool, bool]:
    """Return whether the (StatefulSet, pod) should own the PVC. The pod does when it is scaled down, so both are deleted."""
    by_pod = policy.when_scaled and not owners.desired
    return policy.when_deleted and not by_pod, by_pod


def _desired_references(claim: Obj, owners: ClaimOwners) -> list[Obj]:
    kept = [ref for ref in owners_of(claim) if not _is_set(ref, owners) and not _is_pod(ref, owners)]
    if _foreign_controller(claim, owners):
        return kept
    by_set, by_pod = _desired_owners(policy_of(owners.stateful_set), owners)
    meta = owners.stateful_set["metadata"]
    if by_pod and all(ref["uid"] != owners.pod_uid for ref in kept):
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": owners.pod, "uid": owners.pod_uid}}
        kept.append(controller_reference(pod))
    if by_set and all(ref["uid"] != meta["uid"] for ref in kept):
        kept.append(controller_reference(owners.stateful_set))
    return kept
