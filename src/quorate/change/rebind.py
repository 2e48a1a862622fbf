"""Keep one pod of a StatefulSet stopped, and give the name of its PVC to another volume.

A StatefulSet replaces a pod only when its object is gone. With a finalizer the object outlives its containers, so the
controller neither starts the member nor creates an empty PVC in place of a deleted one, whenever this process dies.
Each function returns the next step, and None when there is nothing left to do.
"""

from collections.abc import Iterable, Mapping

from quorate.engine.steps import Do, StepId, Stop, Wait
from quorate.engine.view import SetView
from quorate.kube import Obj
from quorate.kube.claims import (
    CLAIM_PROTECTION,
    affinity_expressions,
    annotation,
    is_fully_bound,
    reclaim_policy,
    storage_class_name,
    volume_name,
)
from quorate.kube.clock import MINUTE
from quorate.kube.objects import (
    annotations_of,
    field_at,
    finalizers_of,
    is_terminating,
    labels_of,
    name_of,
    namespace_of,
    non_empty,
    status_of,
    without,
)
from quorate.kube.pod import claim_names, grace_period, is_finished, node_of
from quorate.kube.stateful_sets import HELD as HELD
from quorate.model.command import describe
from quorate.model.fix import Create, ObjectRef
from quorate.model.storage.claim_usage import EMPTY_AT, KEPT, came_with_data

RESYNC = "quorate.dev/resync"
NOT_COPIED = (
    "pv.kubernetes.io/",
    "volume.kubernetes.io/",
    "volume.beta.kubernetes.io/",
    "kubectl.kubernetes.io/",
    RESYNC,
)
"""Annotations that describe one binding, or one manifest."""

Found = Mapping[ObjectRef, Obj]
"""The answer to a Read."""


def volume_ref(name: str) -> ObjectRef:
    return ObjectRef("PersistentVolume", "", name)


def is_held(pod: Obj | None) -> bool:
    """Whether the pod is stopping or has stopped, and is not replaced."""
    return pod is not None and is_terminating(pod) and HELD in finalizers_of(pod)


def is_tied(volume: Obj) -> bool:
    """Whether only the nodes of a zone, or fewer, can mount it."""
    return any(not expression["key"].endswith("/region") for expression in affinity_expressions(volume))


def stop(pod: Obj) -> Do | Wait | None:
    """Return the next step until its containers have ended. Since Kubernetes 1.27 the kubelet reports that as a phase."""
    name = name_of(pod)
    if not is_terminating(pod):
        if HELD in finalizers_of(pod):
            return Do.delete(f"stop {name}", pod)
        return _set_finalizers(f"add the finalizer {HELD} to {name}", pod, [*finalizers_of(pod), HELD])
    if not is_held(pod):  # A deleted object takes no further finalizer.
        return Wait(f"until {name}, which another client has deleted, is replaced", 10 * MINUTE)
    if is_finished(pod) or not node_of(pod):
        return None
    hint = f"its node has not confirmed that ({describe('node', node_of(pod))})"
    return Wait(f"until {name} has stopped", grace_period(pod) + 2 * MINUTE, hint, is_brief=True, about=(pod,))


def release(pod: Obj | None, summary: str) -> Do | None:
    """Return the write after which a stopped pod is replaced."""
    if pod is None or HELD not in finalizers_of(pod):
        return None
    others = [finalizer for finalizer in finalizers_of(pod) if finalizer != HELD]
    return Do.patch(summary, pod, {"metadata": {"finalizers": others}}, urgent=True, is_minor=not is_terminating(pod))


def manifest_of_claim(claim: Obj) -> Obj:
    """Return what a PVC is created from to get its volume again. The controller gives it its owners back."""
    notes = {key: value for key, value in annotations_of(claim).items() if not key.startswith(NOT_COPIED)}
    if (created := claim["metadata"].get("creationTimestamp")) and not came_with_data(claim):
        notes.setdefault(EMPTY_AT, created)  # Its age tells a renamed StatefulSet from its predecessor.
    meta = non_empty(name=name_of(claim), namespace=namespace_of(claim), labels=labels_of(claim), annotations=notes)
    spec = without(claim["spec"], "dataSource", "dataSourceRef", "selector")
    spec["storageClassName"] = storage_class_name(claim)  # Without one it would get the default class.
    return {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": meta, "spec": spec}


def set_policy(volume: Obj | None, policy: str, why: str = "") -> Do | None:
    """Return the write that gives a volume this reclaim policy, and the reason why it is kept, which `quorate claims` shows."""
    if volume is None or (reclaim_policy(volume), annotation(volume, KEPT) or "") == (policy, why):
        return None
    body = {"metadata": {"annotations": {KEPT: why or None}}, "spec": {"persistentVolumeReclaimPolicy": policy}}
    return Do.patch(f"set the reclaim policy of pv/{name_of(volume)} to {policy}", volume, body, is_minor=True)


def volumes_for(view: SetView, wanted: Iterable[Obj]) -> list[ObjectRef]:
    """Return the volumes that `bind` needs for these PVCs."""
    claims = (claim for one in wanted for claim in (one, view.claims.get(name_of(one))) if claim is not None)
    return list(map(volume_ref, dict.fromkeys(filter(None, map(volume_name, claims)))))


def bind(view: SetView, wanted: Obj, found: Found, why: str) -> Do | Wait | Stop | None:
    """Return the next step until the PVC `wanted`, a manifest with a volumeName, exists and is bound.

    The PVC that has its name and the one that has its volume are deleted. No volume is: both are set to Retain first, and
    `why` is noted on them. `found` has those of `volumes_for`.
    """
    name, target = name_of(wanted), found.get(volume_ref(volume_name(wanted)))
    present = view.claims.get(name)
    if present is not None and volume_name(present) == volume_name(wanted) and not is_terminating(present):
        return until_bound(present, target)
    if target is None or is_terminating(target):
        return Stop(f"pv/{volume_name(wanted)}, which PVC {name} should get, has been deleted")
    creation = Create.of(wanted)
    holders = [claim for claim in view.claims.values() if volume_name(claim) == name_of(target)]
    if claim := next(iter(holders), present):
        volume = found.get(volume_ref(volume_name(claim)))
        if volume is None and volume_name(claim):
            return Stop(f"pv/{volume_name(claim)} of PVC {name_of(claim)} cannot be read")
        return set_policy(volume, "Retain", why) or _remove(view, claim, creation)
    reserved = {"namespace": view.namespace, "name": name}
    if (ref := field_at(target, "spec", "claimRef")).get("uid") or not reserved.items() <= ref.items():
        body = {"spec": {"claimRef": {**reserved, "uid": None, "resourceVersion": None}}}
        return Do.patch(f"reserve pv/{name_of(target)} for PVC {name}", target, body, is_minor=True)
    if status_of(target).get("phase") != "Available":
        # If the controller sees the PVC before the reservation, it tries again only after 15 s.
        return Wait(
            f"until pv/{name_of(target)} is Available",
            hint=f"see {describe('pv', name_of(target))}",
            is_brief=True,
            about=(target,),
        )
    # A quota counts the deleted PVCs until its controller has seen that.
    id = StepId("BindVolume", creation.ref, name_of(target))
    return Do(f"create PVC {name} for pv/{name_of(target)}", creation, step=id, is_minor=True, is_retried=True)


def until_bound(claim: Obj, volume: Obj | None) -> Do | Wait | None:
    """Return the next step until a PVC that names its volume is bound to it.

    In Kubernetes 1.34 the PV controller often binds only the volume, and the PVC when it looks at all of them again, up to
    15 s later. The member is down meanwhile. Any change of the PVC makes it look at once.
    """
    name = name_of(claim)
    if is_fully_bound(claim) and annotation(claim, RESYNC):
        removal = {"metadata": {"annotations": {RESYNC: None}}}
        return Do.patch(f"remove the annotation of PVC {name}", claim, removal, is_minor=True)
    if is_fully_bound(claim):
        return None
    if volume is not None and status_of(volume).get("phase") == "Bound" and not annotation(claim, RESYNC):
        body = {"metadata": {"annotations": {RESYNC: "true"}}}
        return Do.patch(f"annotate PVC {name}", claim, body, is_minor=True)
    hint = f"see its events: {describe('pvc', name, n=namespace_of(claim))}"
    return Wait(f"until PVC {name} is Bound", hint=hint, is_brief=True, about=(claim,))


def _remove(view: SetView, claim: Obj, creation: Create) -> Do | Wait:
    name = name_of(claim)
    users = [pod for pod in (*view.pods.values(), *view.other_pods) if name in claim_names(pod)]
    if others := [name_of(pod) for pod in users if not (is_held(pod) and stop(pod) is None)]:
        hint = "a finished pod counts too: delete it if it is no longer needed"
        return Wait(f"until no pod uses PVC {name}", hint=hint, detail=", ".join(others), is_brief=True)
    if not is_terminating(claim):
        return Do.delete(f"delete PVC {name}", claim, tried=creation, is_minor=True)
    if users and CLAIM_PROTECTION in finalizers_of(claim):
        # Kubernetes protects a PVC as long as any pod object names it, also one whose containers have ended.
        rest = [finalizer for finalizer in finalizers_of(claim) if finalizer != CLAIM_PROTECTION]
        return _set_finalizers(f"remove the protection of PVC {name}", claim, rest)
    return Wait(f"until PVC {name} is gone", is_brief=True, about=(claim,))


def _set_finalizers(summary: str, obj: Obj, finalizers: list[str]) -> Do:
    return Do.patch(summary, obj, {"metadata": {"finalizers": finalizers}}, is_minor=True)
