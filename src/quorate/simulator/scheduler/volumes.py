"""Volume binding: which nodes can satisfy a pod's PVCs, and the wait until they are bound."""

from collections.abc import Iterable
from typing import Literal, NamedTuple

import orjson

from quorate.kube import Obj
from quorate.kube.claims import (
    CLAIMS,
    NO_PROVISIONER,
    SELECTED_NODE,
    STORAGE_CLASSES,
    VOLUMES,
    access_modes_match,
    annotation,
    capacity,
    is_available_for,
    is_fully_bound,
    is_volume_bound_to,
    requested_storage,
    satisfies_claim,
    storage_class_name,
    waits_for_consumer,
    with_claim_ref,
)
from quorate.kube.clock import SECOND, Duration
from quorate.kube.objects import annotations_of, field_at, is_controlled_by, is_terminating, key_of, key_text, name_of
from quorate.kube.pod import phase
from quorate.kube.ports import Reader
from quorate.kube.quantity import value
from quorate.kube.selectors import node_selector_matches
from quorate.simulator.runtime.controller import Action, Patch, Ref, Update
from quorate.simulator.scheduler import framework as reasons
from quorate.simulator.scheduler.framework import PreFilterStatus
from quorate.simulator.scheduler.nodeinfo import NodeInfo, NodeSet, NodeTable
from quorate.simulator.scheduler.podinfo import PodInfo
from quorate.simulator.scheduler.view import ClusterView

# Finds volumes for unbound PVCs on a node: existing ones, or ones to provision.
#
# (Kubernetes: volumebinding, FindPodVolumes; component-helpers/storage/volume, FindMatchingVolume.)

# A pod's PVCs, grouped by what the scheduler has to do for them (Kubernetes: volumebinding, GetPodVolumeClaims).


class Claims(NamedTuple):
    """The PVCs of a pod by state.

    bound       with their volumes; None if the volume is deleted
    delayed     unbound, waiting for their first consumer
    immediate   unbound, and the volume controller binds them without waiting
    """

    bound: tuple[tuple[Obj, Obj | None], ...] = ()
    delayed: tuple[Obj, ...] = ()
    immediate: tuple[Obj, ...] = ()


def claims_of(pod: PodInfo, reader: Reader) -> Claims | PreFilterStatus:
    """Return PreFilterStatus if a PVC is missing, lost, terminating, or (for a generic ephemeral volume) not the pod's own."""
    found: list[Obj] = []
    for volume in pod.pod["spec"].get("volumes") or ():
        if "persistentVolumeClaim" in volume:
            name, ephemeral = volume["persistentVolumeClaim"]["claimName"], False
        elif "ephemeral" in volume:
            name, ephemeral = f"{pod.key[1]}-{volume['name']}", True
        else:
            continue
        claim = reader.get(CLAIMS, pod.namespace, name)
        if claim is None:
            not_made = f'waiting for ephemeral volume controller to create the persistentvolumeclaim "{name}"'
            return PreFilterStatus(not_made if ephemeral else reasons.claim_missing(name))
        if phase(claim) == "Lost":
            lost = claim["spec"].get("volumeName") or ""
            return PreFilterStatus(f'persistentvolumeclaim "{name}" bound to non-existent persistentvolume "{lost}"')
        if is_terminating(claim):
            return PreFilterStatus(f'persistentvolumeclaim "{name}" is being deleted')
        if ephemeral and not is_controlled_by(claim, pod.pod):
            return PreFilterStatus(
                f"PVC {key_text(claim)} was not created for pod {key_text(pod.pod)} (pod is not owner)"
            )
        found.append(claim)
    return _sorted(found, reader)


def _sorted(claims: list[Obj], reader: Reader) -> Claims:
    bound, delayed, immediate = [], [], []
    for claim in claims:
        if is_fully_bound(claim):
            bound.append((claim, reader.get(VOLUMES, "", claim["spec"]["volumeName"])))
        elif not claim["spec"].get("volumeName") and waits_for_consumer(
            reader.get(STORAGE_CLASSES, "", storage_class_name(claim))
        ):
            delayed.append(claim)
        else:
            immediate.append(claim)
    return Claims(tuple(bound), tuple(delayed), tuple(immediate))


class PodVolumes(NamedTuple):
    """`static_bindings`: pairs of PVC and existing volume to bind; `dynamic_provisions`: PVCs to provision volumes for."""

    static_bindings: tuple[tuple[Obj, Obj], ...] = ()
    dynamic_provisions: tuple[Obj, ...] = ()


NO_VOLUMES = PodVolumes()


class ClaimOptions(NamedTuple):
    """The ways in which an unbound PVC can get a volume, on whatever node.

    selected     the node for which it is being provisioned, if any; existing volumes do not count then
    reserved     the volumes that are reserved for it and satisfy it
    available    the others that it may be bound to, smallest first
    topologies   where its class provisions: empty for everywhere, None for nowhere
    """

    claim: Obj
    selected: str | None
    reserved: list[Obj]
    available: list[Obj]
    topologies: list[Obj] | None

    def depend_on_node(self) -> bool:
        return bool(self.selected is not None or self.reserved or self.available or self.topologies)


def unclaimed_class(volume: Obj) -> Iterable[str]:
    """Index: the storage class ("" for none) of a volume that is neither bound nor reserved."""
    return () if volume["spec"].get("claimRef") else (storage_class_name(volume),)


def volume_claim(volume: Obj) -> Iterable[str]:
    """Index: the PVC that a volume is bound to or reserved for, as "namespace/name"."""
    ref = volume["spec"].get("claimRef")
    return (f"{ref.get('namespace', '')}/{ref.get('name', '')}",) if ref else ()


def reachable(volume: Obj, node: NodeInfo) -> bool:
    """Whether the volume's node affinity allows the node."""
    return _is_selected(field_at(volume, "spec", "nodeAffinity").get("required") or None, node)


def _is_selected(node_selector: Obj | None, node: NodeInfo) -> bool:
    return node_selector_matches(node_selector, node.existing)


def reaching_nodes(volume: Obj, nodes: NodeSet, table: NodeTable) -> NodeSet:
    """Return those of the nodes that the volume's node affinity allows."""
    required = (volume["spec"].get("nodeAffinity") or {}).get("required")
    if not required:
        return nodes
    return nodes & table.by_node(("volume", orjson.dumps(required)), nodes, _is_selected, required).get(True, 0)


def claim_options(claims: tuple[Obj, ...], reader: Reader) -> list[ClaimOptions]:
    """Return the options in the order in which PVCs get volumes: those with a selected node, then the smallest first."""
    found = [_options(claim, reader) for claim in claims]

    unselected = sorted((o for o in found if o.selected is None), key=lambda o: value(requested_storage(o.claim)))
    return [o for o in found if o.selected is not None] + unselected


def _options(claim: Obj, reader: Reader) -> ClaimOptions:
    class_name, selected = storage_class_name(claim), annotation(claim, SELECTED_NODE)
    storage_class = reader.get(STORAGE_CLASSES, "", class_name)
    topologies = None
    if storage_class is not None and storage_class.get("provisioner") not in (None, "", NO_PROVISIONER):
        topologies = storage_class.get("allowedTopologies") or []
    if selected is not None:
        return ClaimOptions(claim, selected, [], [], topologies)
    reserved = [
        volume
        for volume in reader.indexed(VOLUMES, "claim", "/".join(key_of(claim)))
        if storage_class_name(volume) == class_name and satisfies_claim(volume, claim)
    ]
    available = [
        volume
        for volume in reader.indexed(VOLUMES, "unclaimed", class_name)
        if satisfies_claim(volume, claim) and is_available_for(volume, claim) and access_modes_match(claim, volume)
    ]
    available.sort(key=lambda volume: value(capacity(volume)))
    return ClaimOptions(claim, None, reserved, available, topologies)


def find_pod_volumes(all_options: list[ClaimOptions], node: NodeInfo) -> PodVolumes | None:
    """Return None if one of the PVCs cannot get a volume on the node."""
    static_bindings: list[tuple[Obj, Obj]] = []
    provision: list[Obj] = []
    taken: set[str] = set()
    for options in all_options:
        if options.selected not in (None, node.name):
            return None
        volume = _match(options, node, taken)
        if volume is not None:
            static_bindings.append((options.claim, volume))
            taken.add(name_of(volume))
        elif _can_provision(options.topologies, node):
            provision.append(options.claim)
        else:
            return None
    return PodVolumes(tuple(static_bindings), tuple(provision))


def _match(options: ClaimOptions, node: NodeInfo, taken: set[str]) -> Obj | None:
    """Return the volume reserved for the PVC, else the smallest available one that the node can reach."""
    for volume in options.reserved:
        if name_of(volume) not in taken:
            return volume if reachable(volume, node) else None
    for volume in options.available:
        if name_of(volume) not in taken and reachable(volume, node):
            return volume
    return None


def _can_provision(topologies: list[Obj] | None, node: NodeInfo) -> bool:
    return topologies is not None and (not topologies or any(_allows(term, node.labels) for term in topologies))


def _allows(term: Obj, labels: dict[str, str]) -> bool:
    wanted = term.get("matchLabelExpressions") or ()
    return bool(wanted) and all(labels.get(e["key"]) in (e.get("values") or ()) for e in wanted)


# Binds the PVCs of an assumed pod; the pod itself is bound once they are (VolumeBinding's PreBind).

BIND_TIMEOUT: Duration = 600 * SECOND
"""bindTimeoutSeconds of the default profile."""
TIMEOUT_MESSAGE = "context deadline exceeded"


def binding_failure(reason: str) -> str:
    return f'running PreBind plugin "VolumeBinding": binding volumes: {reason}'


def binding_requests(pod_volumes: PodVolumes, node: str) -> tuple[Action, ...]:
    """Return the writes that cause the PVCs to be bound on this node."""
    actions: list[Action] = []
    for claim, volume in pod_volumes.static_bindings:
        bound_volume = with_claim_ref(volume, claim)
        if bound_volume is not volume:
            actions.append(Update(VOLUMES, bound_volume))
    for claim in pod_volumes.dynamic_provisions:
        if annotation(claim, SELECTED_NODE) != node:
            body = {"metadata": {"annotations": {SELECTED_NODE: node}}}
            actions.append(Patch(Ref.of(CLAIMS, claim), body))
    return tuple(actions)


class BindingStatus(NamedTuple):
    """The state of a pod's volume binding; `reason` says why it failed."""

    state: Literal["bound", "waiting", "failed"]
    reason: str = ""


def binding_status(pod: PodInfo, node: str, view: ClusterView, reader: Reader) -> BindingStatus:
    """Return the state of the pod's PVCs on the chosen node."""
    node_info = view.node(node)
    if node_info is None:
        return BindingStatus("failed", f'failed to get node "{node}": node "{node}" not found')
    unbound = False
    for key in pod.claims:
        namespace, _, name = key.partition("/")
        claim = reader.get(CLAIMS, namespace, name)
        if claim is None:
            return BindingStatus(
                "failed", f'failed to check provisioning pvc: could not find v1.PersistentVolumeClaim "{key}"'
            )
        annotations = annotations_of(claim)
        volume = reader.get(VOLUMES, "", claim["spec"].get("volumeName") or "")
        if volume is not None and annotations.get(SELECTED_NODE) and not reachable(volume, node_info):
            volume_meta = name_of(volume)
            return BindingStatus(
                "failed",
                f'pv "{volume_meta}" node affinity doesn\'t match node "{node}": no matching NodeSelectorTerms',
            )
        if is_fully_bound(claim):
            continue
        unbound = True
        storage_class = reader.get(STORAGE_CLASSES, "", storage_class_name(claim))
        if volume is not None or not waits_for_consumer(storage_class):
            continue
        reserved = reader.indexed(VOLUMES, "claim", key)
        if any(is_volume_bound_to(v, claim) for v in reserved):
            continue
        if not annotations:
            return BindingStatus("failed", f'selectedNode annotation reset for PVC "{name}"')
        if annotations.get(SELECTED_NODE) != node:
            # A provisioner that cannot succeed removes the annotation, so that the scheduler selects another node.
            return BindingStatus("failed", f'provisioning failed for PVC "{name}"')
    return BindingStatus("waiting" if unbound else "bound")
