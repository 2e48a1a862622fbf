"""Keep deleted claims and volumes while they are in use (Kubernetes: pkg/controller/volume/{pvc,pv}protection)."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.claims import CLAIM_PROTECTION, VOLUME_PROTECTION
from quorate.kube.clock import Instant
from quorate.kube.indexer import key_of
from quorate.kube.pod import claim_names, is_finished
from quorate.kube.ports import Reader
from quorate.simulator.runtime.controller import Controller, Watch
from quorate.simulator.runtime.plan import NOTHING, Key, Plan, Update


@dataclass(frozen=True, slots=True)
class Protected:
    """The snapshot of a claim, volume or class, with its protection finalizer."""

    resource: str
    finalizer: str
    obj: Obj
    in_use: bool


def decide(snapshot: Protected, _: Instant) -> Plan:
    """Add the finalizer to live objects; remove it from terminating ones that are not in use."""
    meta = snapshot.obj["metadata"]
    old = meta.get("finalizers") or []
    if not meta.get("deletionTimestamp"):
        new = old if snapshot.finalizer in old else [*old, snapshot.finalizer]
    elif snapshot.in_use:
        return NOTHING
    else:
        new = [f for f in old if f != snapshot.finalizer]
    if new == old:
        return NOTHING
    new_meta = {**meta, "finalizers": new} if new else {k: v for k, v in meta.items() if k != "finalizers"}
    return Plan((Update(snapshot.resource, {**snapshot.obj, "metadata": new_meta}),))


def _needs_update(obj: Obj, finalizer: str) -> bool:
    meta = obj["metadata"]
    has_finalizer = finalizer in (meta.get("finalizers") or ())
    return has_finalizer if meta.get("deletionTimestamp") else not has_finalizer


# -- claims


def claim_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    return (key_of(new),) if new is not None and _needs_update(new, CLAIM_PROTECTION) else ()


def pod_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The claims of a pod that is deleted, finished or without a node: only such a pod may have released a claim."""
    pod = new if new is not None else old
    assert pod is not None
    if new is not None and pod["spec"].get("nodeName") and not is_finished(pod):
        return ()
    namespace, keys = pod["metadata"]["namespace"], []
    for name in claim_names(pod):
        claim = reader.get("persistentvolumeclaims", namespace, name)
        if claim is not None and _needs_update(claim, CLAIM_PROTECTION):
            keys.append((namespace, name))
    return keys


def take_claim_snapshot(reader: Reader, key: Key, _: Any) -> Protected | None:
    claim = reader.get("persistentvolumeclaims", *key)
    if claim is None:
        return None
    in_use = any(_uses_claim(pod, claim) for pod in reader.indexed("pods", "claim", f"{key[0]}/{key[1]}"))
    return Protected("persistentvolumeclaims", CLAIM_PROTECTION, claim, in_use)


def _uses_claim(pod: Obj, claim: Obj) -> bool:
    """Whether a pod uses a claim. Any scheduled pod does, even a finished one: its volumes may still be mounted.

    An ephemeral claim is released as soon as the kubelet has shut its pod down.
    """
    if not pod["spec"].get("nodeName"):
        return False
    meta, name = pod["metadata"], claim["metadata"]["name"]
    shut_down = bool(meta.get("deletionTimestamp")) and meta.get("deletionGracePeriodSeconds") == 0
    for volume in pod["spec"].get("volumes") or ():
        if (volume.get("persistentVolumeClaim") or {}).get("claimName") == name:
            return True
        if "ephemeral" in volume and not shut_down and f"{meta['name']}-{volume['name']}" == name:
            return any(ref["uid"] == meta["uid"] for ref in claim["metadata"].get("ownerReferences") or ())
    return False


CLAIMS = Controller(
    name="pvc-protection-controller",
    watches=(Watch("persistentvolumeclaims", claim_changed), Watch("pods", pod_changed)),
    take_snapshot=take_claim_snapshot,
    decide=decide,
    user="system:serviceaccount:kube-system:pvc-protection-controller",
)


# -- volumes


def volume_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    if new is None or not _needs_update(new, VOLUME_PROTECTION):
        return ()
    return (("", new["metadata"]["name"]),)


def take_pv_snapshot(reader: Reader, key: Key, _: Any) -> Protected | None:
    volume = reader.get("persistentvolumes", *key)
    if volume is None:
        return None
    bound = (volume.get("status") or {}).get("phase") == "Bound"
    return Protected("persistentvolumes", VOLUME_PROTECTION, volume, bound)


VOLUMES = Controller(
    name="pv-protection-controller",
    watches=(Watch("persistentvolumes", volume_changed),),
    take_snapshot=take_pv_snapshot,
    decide=decide,
    user="system:serviceaccount:kube-system:pv-protection-controller",
)
