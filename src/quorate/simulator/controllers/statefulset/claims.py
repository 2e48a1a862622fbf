"""Create a pod's claims, and set their owners by the retention policy (Kubernetes: stateful_pod_control.go).

The controller never deletes claims: after scaling down or deleting the set, the garbage collector does, by their owners.
"""

from collections.abc import Mapping
from functools import lru_cache
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.stateful_sets import CLAIMS, claim_name
from quorate.simulator.controllers.statefulset import pods
from quorate.simulator.runtime.plan import Action, Create, Update


class Policy(NamedTuple):
    """persistentVolumeClaimRetentionPolicy: True for Delete, False for Retain."""

    when_scaled: bool
    when_deleted: bool


_RETAIN = Policy(when_scaled=False, when_deleted=False)


class ClaimOwners(NamedTuple):
    """The possible owners of a pod's claims: its set and the pod itself.

    `pod_uid`: "" before the pod exists. `desired`: False for a pod that is scaled down.
    """

    stateful_set: Obj
    pod: str
    pod_uid: str
    ordinal: int
    desired: bool


def policy_of(stateful_set: Obj) -> Policy:
    policy = stateful_set["spec"].get("persistentVolumeClaimRetentionPolicy") or {}
    when_scaled, when_deleted = policy.get("whenScaled") == "Delete", policy.get("whenDeleted") == "Delete"
    return Policy(when_scaled, when_deleted) if when_scaled or when_deleted else _RETAIN


def claim_templates(stateful_set: Obj, ordinal: int) -> dict[str, Obj]:
    """Return the claim templates by the names of this ordinal's claims. Of two templates with one name the last counts."""
    templates = {}
    for template in stateful_set["spec"].get("volumeClaimTemplates") or ():
        templates[claim_name(template["metadata"].get("name", ""), stateful_set["metadata"]["name"], ordinal)] = (
            template
        )
    return templates


def create_missing_claims(
    stateful_set: Obj, pod: str, ordinal: int, existing: Mapping[str, Obj], verb: pods.Verb | None
) -> tuple[list[Action], str]:
    """Return actions that create missing claims, and an error if an existing claim is being deleted; "" for none.

    `verb`: the operation on the pod, for the events; None for none.
    """
    actions: list[Action] = []
    errors = []
    for name, template in claim_templates(stateful_set, ordinal).items():
        claim = existing.get(name)
        if claim is None:
            actions.append(
                Create(
                    CLAIMS, _new_claim(stateful_set, template, name), pods.claim_events(stateful_set, name, pod, verb)
                )
            )
        elif claim["metadata"].get("deletionTimestamp"):
            errors.append(f"pvc {name} is being deleted")
    return actions, errors[0] if len(errors) == 1 else f"[{', '.join(errors)}]" if errors else ""


def _new_claim(stateful_set: Obj, template: Obj, name: str) -> Obj:
    """Return a claim with its template's metadata and the matchLabels of the set."""
    template_meta, meta = template["metadata"], stateful_set["metadata"]
    labels = {
        **(template_meta.get("labels") or {}),
        **((stateful_set["spec"].get("selector") or {}).get("matchLabels") or {}),
    }
    metadata = {**template_meta, "name": name, "namespace": meta["namespace"]}
    if labels:
        metadata["labels"] = _shared_labels(tuple(labels.items()))
    return {**template, "apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata}


@lru_cache(maxsize=4096)
def _shared_labels(labels: tuple[tuple[str, str], ...]) -> dict[str, str]:
    """Return one map for all claims with these labels."""
    return dict(labels)


def has_stale_claim(owners: ClaimOwners, existing: Mapping[str, Obj]) -> bool:
    """Whether a claim is owned by an earlier pod of the same name. The new pod waits for its deletion (PodClaimIsStale)."""
    if not policy_of(owners.stateful_set).when_scaled:
        return False
    claims = (existing.get(name) for name in claim_templates(owners.stateful_set, owners.ordinal))
    return any(claim is not None and _stale_pod(claim, owners) for claim in claims)


def claim_owners_match(owners: ClaimOwners, existing: Mapping[str, Obj]) -> bool:
    """Whether the existing claims have the owners that the retention policy requires."""
    for name in claim_templates(owners.stateful_set, owners.ordinal):
        claim = existing.get(name)
        if claim is not None and not _owners_match(claim, owners):
            return False
    return True


def update_claim_owners(owners: ClaimOwners, existing: Mapping[str, Obj]) -> list[Action]:
    """Return the actions that give the existing claims the owners that the retention policy requires."""
    actions: list[Action] = []
    for name in claim_templates(owners.stateful_set, owners.ordinal):
        claim = existing.get(name)
        if claim is None:
            continue
        if _refs(claim) and _foreign_controller(claim, owners):
            actions.append(pods.conflicting_controller_event(owners.stateful_set, name))
        if not _owners_match(claim, owners):
            meta = {k: v for k, v in claim["metadata"].items() if k != "ownerReferences"}
            references = _desired_references(claim, owners)
            if references:
                meta["ownerReferences"] = references
            actions.append(Update(CLAIMS, {**claim, "metadata": meta}))
    return actions


def _refs(claim: Obj) -> list[Obj]:
    return claim["metadata"].get("ownerReferences") or []


def _is_set(ref: Obj, owners: ClaimOwners) -> bool:
    name = owners.stateful_set["metadata"]["name"]
    return ref["apiVersion"] == "apps/v1" and ref["kind"] == "StatefulSet" and ref["name"] == name


def _is_pod(ref: Obj, owners: ClaimOwners) -> bool:
    return ref["apiVersion"] == "v1" and ref["kind"] == "Pod" and ref["name"] == owners.pod


def _stale_pod(claim: Obj, owners: ClaimOwners) -> bool:
    ref = next((r for r in _refs(claim) if _is_pod(r, owners)), None)
    return ref is not None and ref["uid"] != owners.pod_uid


def _stale_set(claim: Obj, owners: ClaimOwners) -> bool:
    ref = next((r for r in _refs(claim) if _is_set(r, owners)), None)
    return ref is not None and ref["uid"] != owners.stateful_set["metadata"]["uid"]


def _foreign_controller(claim: Obj, owners: ClaimOwners) -> bool:
    """Whether the claim has another controller, although the policy requires the set or the pod to own it."""
    if policy_of(owners.stateful_set) == _RETAIN:
        return False
    for ref in _refs(claim):
        if _is_set(ref, owners):
            if ref["uid"] != owners.stateful_set["metadata"]["uid"]:
                return True
        elif _is_pod(ref, owners):
            if ref["uid"] != owners.pod_uid:
                return True
        elif ref.get("controller"):
            return True
    return False


def _owners_match(claim: Obj, owners: ClaimOwners) -> bool:
    """Whether a claim needs no update. One owned by an earlier set or pod is left to the garbage collector."""
    references = _refs(claim)
    by_set, by_pod = _desired_owners(policy_of(owners.stateful_set), owners)
    if not references:
        return not (by_set or by_pod)
    if _stale_set(claim, owners) or _stale_pod(claim, owners):
        return True
    own = [ref for ref in references if ref["uid"] in (owners.stateful_set["metadata"]["uid"], owners.pod_uid)]
    if _foreign_controller(claim, owners):
        return not own
    if any(not ref.get("controller") for ref in own):
        return False
    uids = {ref["uid"] for ref in references}
    return (owners.stateful_set["metadata"]["uid"] in uids) is by_set and (owners.pod_uid in uids) is by_pod


def _desired_owners(policy: Policy, owners: ClaimOwners) -> tuple[bool, bool]:
    """Return whether the (set, pod) should own the claim. The pod does when it is scaled down, so both are deleted."""
    by_pod = policy.when_scaled and not owners.desired
    return policy.when_deleted and not by_pod, by_pod


def _desired_references(claim: Obj, owners: ClaimOwners) -> list[Obj]:
    kept = [ref for ref in _refs(claim) if not _is_set(ref, owners) and not _is_pod(ref, owners)]
    if _foreign_controller(claim, owners):
        return kept
    by_set, by_pod = _desired_owners(policy_of(owners.stateful_set), owners)
    meta = owners.stateful_set["metadata"]
    if by_pod and all(ref["uid"] != owners.pod_uid for ref in kept):
        kept.append(_controller_reference("v1", "Pod", owners.pod, owners.pod_uid))
    if by_set and all(ref["uid"] != meta["uid"] for ref in kept):
        kept.append(_controller_reference("apps/v1", "StatefulSet", meta["name"], meta["uid"]))
    return kept


def _controller_reference(version: str, kind: str, name: str, uid: str) -> Obj:
    return {
        "apiVersion": version,
        "kind": kind,
        "name": name,
        "uid": uid,
        "controller": True,
        "blockOwnerDeletion": True,
    }
