"""The slices of a service (Kubernetes: pkg/controller/endpointslice, staging endpointslice/reconciler)."""

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Instant
from quorate.kube.owners import controller_reference, is_controlled_by
from quorate.kube.pod import condition
from quorate.simulator.backoff import Backoff
from quorate.simulator.controllers.endpointslices.endpoint import (
    Ports,
    ServicePorts,
    pod_to_endpoint,
    port_objects,
    should_be_endpoint,
)
from quorate.simulator.controllers.endpointslices.packing import pack_endpoints
from quorate.simulator.controllers.endpointslices.snapshot import (
    MANAGED_BY,
    MANAGER,
    SERVICE_NAME,
    SLICES,
    Snapshot,
    ports_of,
)
from quorate.simulator.runtime.plan import IGNORE_NOT_FOUND, Action, Create, Delete, Plan, RecordEvent, Ref, Update

HEADLESS = "service.kubernetes.io/headless"
LAST_CHANGE_TRIGGER_TIME = "endpoints.kubernetes.io/last-change-trigger-time"
RESERVED_LABELS = frozenset({SERVICE_NAME, MANAGED_BY, HEADLESS})
COMPONENT = "endpoint-slice-controller"
"""The source of the controller's events."""


RETRY_BACKOFF, MAX_RETRIES = Backoff(SECOND), 15
"""Retries of a service whose pods are on missing nodes: after MAX_RETRIES there are none."""


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    families = snapshot.service["spec"].get("ipFamilies") or ["IPv4"]
    actions: list[Action] = []
    for family in families:
        family_slices = [s for s in snapshot.slices if s["addressType"] == family]
        actions += _reconcile_family(snapshot, family, family_slices)
    actions += [delete_slice(s) for s in snapshot.slices if s["addressType"] not in families]
    pods_without_node = [pod for pod in snapshot.pods if _lacks_node(pod, snapshot) and should_be_endpoint(pod)]
    if not pods_without_node:
        return Plan(tuple(actions))
    meta = snapshot.service["metadata"]
    service_name = f"{meta['namespace']}/{meta['name']}"
    errors = [
        f"skipping Pod {p['metadata']['name']} for Service {service_name}: Node {p['spec']['nodeName']} Not Found"
        for p in pods_without_node
    ]
    error = errors[0] if len(errors) == 1 else f"[{', '.join(errors)}]"
    message = f"Error updating Endpoint Slices for Service {service_name}: {error}"
    actions.append(
        RecordEvent(snapshot.service, "Warning", "FailedToUpdateEndpointSlices", message, component=COMPONENT)
    )
    requeue_at = now + RETRY_BACKOFF.delay(snapshot.retries) if snapshot.retries < MAX_RETRIES else None
    return Plan(tuple(actions), requeue_at=requeue_at, memory=snapshot.retries + 1 if requeue_at is not None else None)


def _reconcile_family(snapshot: Snapshot, family: str, slices: list[Obj]) -> list[Action]:
    """Reconcile the slices of one address family. A service without endpoints has one empty slice."""
    service = snapshot.service
    desired: dict[Ports, list[Obj]] = {}
    ports = ServicePorts(service)
    for pod in snapshot.pods:
        if should_be_endpoint(pod) and not _lacks_node(pod, snapshot):
            endpoint = pod_to_endpoint(pod, service, family, snapshot.zones)
            if endpoint["addresses"]:
                desired.setdefault(ports.of(pod), []).append(endpoint)
    by_ports: dict[Ports, list[Obj]] = {port_set: [] for port_set in desired}
    unused: list[Obj] = []
    for endpoint_slice in slices:
        if not is_controlled_by(endpoint_slice, service):
            unused.append(endpoint_slice)
        else:
            by_ports.setdefault(ports_of(endpoint_slice), []).append(endpoint_slice)
    writes: list[tuple[Obj | None, Ports, list[Obj]]] = []
    kept = 0
    for port_set, existing in by_ports.items():
        if port_set not in desired:
            unused += existing
            continue
        changes, emptied = pack_endpoints(existing, desired[port_set])
        writes += [(endpoint_slice, port_set, endpoints) for endpoint_slice, endpoints in changes]
        unused += emptied
        kept += len(existing) - len(emptied)
    if not kept and not writes:
        empty = next((s for s in unused if _is_placeholder(s, service)), None)
        if empty is not None:
            unused = [s for s in unused if s is not empty]
            has_labels = _labels(service) == (empty["metadata"].get("labels") or {})
            writes = [] if has_labels else [(empty, (), [])]
        else:
            writes = [(None, (), [])]
    return _actions(snapshot, family, writes, unused, slices)


def _lacks_node(pod: Obj, snapshot: Snapshot) -> bool:
    """Whether the pod is left out because its node is missing. With publishNotReadyAddresses none is."""
    node = pod["spec"].get("nodeName")
    return bool(node) and node not in snapshot.zones and not snapshot.service["spec"].get("publishNotReadyAddresses")


def _is_placeholder(endpoint_slice: Obj, service: Obj) -> bool:
    return (
        not endpoint_slice.get("endpoints")
        and not endpoint_slice.get("ports")
        and is_controlled_by(endpoint_slice, service)
    )


def _actions(
    snapshot: Snapshot,
    family: str,
    writes: list[tuple[Obj | None, Ports, list[Obj]]],
    unused: list[Obj],
    slices: list[Obj],
) -> list[Action]:
    """Return the writes: reuse slices that would be deleted for new ones, and update the labels of unchanged ones."""
    service = snapshot.service
    actions: list[Action] = []
    reusable = [s for s in unused if is_controlled_by(s, service)]
    written: set[str] = set()
    for endpoint_slice, port_set, endpoints in writes:
        if endpoint_slice is None and reusable:
            endpoint_slice = reusable.pop(0)
        body = _new_slice(snapshot, family, port_set, endpoints)
        if endpoint_slice is None:
            actions.append(Create(SLICES, body))
            continue
        written.add(endpoint_slice["metadata"]["name"])
        actions.append(Update(SLICES, {**endpoint_slice, **body, "metadata": _metadata(endpoint_slice, body)}))
    deleted = {s["metadata"]["name"] for s in unused} - written
    labels = _labels(service)
    for endpoint_slice in slices:
        name = endpoint_slice["metadata"]["name"]
        if name in deleted:
            actions.append(delete_slice(endpoint_slice))
        elif name not in written and (endpoint_slice["metadata"].get("labels") or {}) != labels:
            actions.append(
                Update(SLICES, {**endpoint_slice, "metadata": {**endpoint_slice["metadata"], "labels": labels}})
            )
    return actions


def delete_slice(endpoint_slice: Obj) -> Delete:
    return Delete(Ref.of(SLICES, endpoint_slice), endpoint_slice["metadata"]["uid"], events=IGNORE_NOT_FOUND)


def _metadata(endpoint_slice: Obj, body: Obj) -> Obj:
    meta, new = endpoint_slice["metadata"], body["metadata"]
    annotations = {**(meta.get("annotations") or {}), **new.get("annotations", {})}
    return {**meta, "labels": new["labels"], "ownerReferences": new["ownerReferences"], "annotations": annotations}


def _labels(service: Obj) -> dict[str, str]:
    own = {k: v for k, v in (service["metadata"].get("labels") or {}).items() if k not in RESERVED_LABELS}
    if service["spec"].get("clusterIP") in (None, "", "None"):
        own[HEADLESS] = ""
    return {**own, SERVICE_NAME: service["metadata"]["name"], MANAGED_BY: MANAGER}


def _new_slice(snapshot: Snapshot, family: str, port_set: Ports, endpoints: list[Obj]) -> Obj:
    service = snapshot.service
    meta = service["metadata"]
    return {
        "apiVersion": "discovery.k8s.io/v1",
        "kind": "EndpointSlice",
        "metadata": {
            "generateName": f"{meta['name']}-",
            "namespace": meta["namespace"],
            "labels": _labels(service),
            "ownerReferences": [controller_reference(service)],
            "annotations": {LAST_CHANGE_TRIGGER_TIME: last_change_trigger_time(snapshot)},
        },
        "addressType": family,
        "endpoints": endpoints,
        "ports": port_objects(port_set),
    }


def last_change_trigger_time(snapshot: Snapshot) -> str:
    """Return when the service or its pods last changed, as far as known. Clients measure the delay of endpoints with it."""
    times = [snapshot.service["metadata"].get("creationTimestamp") or ""]
    for pod in snapshot.pods:
        ready = condition(pod, "Ready")
        times.append((ready or {}).get("lastTransitionTime") or pod["metadata"].get("creationTimestamp") or "")
    return max(times)
