"""Binds the claims of an assumed pod; the pod itself is bound once they are (VolumeBinding's PreBind)."""

from dataclasses import dataclass
from typing import Literal

from quorate.kube.claims import (
    SELECTED_NODE,
    annotation,
    is_fully_bound,
    is_volume_bound_to,
    storage_class_name,
    waits_for_consumer,
    with_claim_ref,
)
from quorate.kube.clock import SECOND, Duration
from quorate.kube.ports import Reader
from quorate.simulator.runtime.plan import Action, Patch, Ref, Update
from quorate.simulator.scheduler.podinfo import PodInfo
from quorate.simulator.scheduler.view import ClusterView
from quorate.simulator.scheduler.volumes.matching import CLASSES, PodVolumes, reachable

BIND_TIMEOUT: Duration = 600 * SECOND
"""bindTimeoutSeconds of the default profile."""
TIMEOUT_MESSAGE = "context deadline exceeded"


def binding_failure(reason: str) -> str:
    return f'running PreBind plugin "VolumeBinding": binding volumes: {reason}'


def binding_requests(pod_volumes: PodVolumes, node: str) -> tuple[Action, ...]:
    """Return the writes that cause the claims to be bound on this node."""
    actions: list[Action] = []
    for claim, volume in pod_volumes.static_bindings:
        bound_volume = with_claim_ref(volume, claim)
        if bound_volume is not volume:
            actions.append(Update("persistentvolumes", bound_volume))
    for claim in pod_volumes.dynamic_provisions:
        if annotation(claim, SELECTED_NODE) != node:
            body = {"metadata": {"annotations": {SELECTED_NODE: node}}}
            actions.append(Patch(Ref.of("persistentvolumeclaims", claim), body))
    return tuple(actions)


@dataclass(frozen=True, slots=True)
class BindingStatus:
    """The state of a pod's volume binding; `reason` says why it failed."""

    state: Literal["bound", "waiting", "failed"]
    reason: str = ""


def binding_status(pod: PodInfo, node: str, view: ClusterView, reader: Reader) -> BindingStatus:
    """Return the state of the pod's claims on the chosen node."""
    node_info = view.node(node)
    if node_info is None:
        return BindingStatus("failed", f'failed to get node "{node}": node "{node}" not found')
    unbound = False
    for key in pod.claims:
        namespace, _, name = key.partition("/")
        claim = reader.get("persistentvolumeclaims", namespace, name)
        if claim is None:
            return BindingStatus(
                "failed", f'failed to check provisioning pvc: could not find v1.PersistentVolumeClaim "{key}"'
            )
        annotations = claim["metadata"].get("annotations") or {}
        volume = reader.get("persistentvolumes", "", claim["spec"].get("volumeName") or "")
        if volume is not None and annotations.get(SELECTED_NODE) and not reachable(volume, node_info):
            volume_meta = volume["metadata"]["name"]
            return BindingStatus(
                "failed",
                f'pv "{volume_meta}" node affinity doesn\'t match node "{node}": no matching NodeSelectorTerms',
            )
        if is_fully_bound(claim):
            continue
        unbound = True
        storage_class = reader.get(CLASSES, "", storage_class_name(claim))
        if volume is not None or not waits_for_consumer(storage_class):
            continue
        reserved = reader.indexed("persistentvolumes", "claim", key)
        if any(is_volume_bound_to(v, claim) for v in reserved):
            continue
        if not annotations:
            return BindingStatus("failed", f'selectedNode annotation reset for PVC "{name}"')
        if annotations.get(SELECTED_NODE) != node:
            # A provisioner that cannot succeed removes the annotation, so that the scheduler selects another node.
            return BindingStatus("failed", f'provisioning failed for PVC "{name}"')
    return BindingStatus("waiting" if unbound else "bound")
