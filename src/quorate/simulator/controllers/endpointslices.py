"""The endpoints of services: EndpointSlices, Endpoints, and mirrored EndpointSlices."""

from collections.abc import Iterable, Mapping
from functools import partial
from operator import itemgetter
from typing import Any, NamedTuple, cast

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Instant
from quorate.kube.errors import aggregate
from quorate.kube.names import SERVICE_NAME, SLICES, ZONE
from quorate.kube.objects import (
    annotations_of,
    condition_of,
    controller_reference,
    is_controlled_by,
    is_terminating,
    key_of,
    labels_of,
    name_of,
    namespace_of,
    non_empty,
    status_of,
    uid_of,
    without,
)
from quorate.kube.pod import is_finished, is_ready, node_of, sidecars_of
from quorate.kube.ports import Reader
from quorate.kube.selectors import Selector, of_labels
from quorate.simulator.controllers.adoption import PodsByLabel, Selectors, selected_pods, selecting_keys
from quorate.simulator.loop import Backoff
from quorate.simulator.runtime.controller import (
    NO_EVENTS,
    NOTHING,
    Action,
    Controller,
    Create,
    Index,
    Key,
    Plan,
    Update,
    Watch,
    delete_object,
    existing,
    if_changed,
    own_key,
    warning,
)

# The slices of a service (Kubernetes: pkg/controller/endpointslice, staging endpointslice/reconciler).

# Convert a pod to an endpoint of a service (Kubernetes: endpointslice's podToEndpoint and getEndpointPorts).

Port = tuple[str, int, str, str]
"""(name, number, protocol, application protocol or "")"""
Ports = tuple[Port, ...]
Zones = Mapping[str, str | None]
"""The zone of each node that exists; None for a node without one."""


def pod_addresses(pod: Obj, family: str) -> list[str]:
    """Return the pod's addresses of a family, "IPv4" or "IPv6"."""
    status = status_of(pod)
    found = [ip["ip"] for ip in status.get("podIPs") or ()] or [status["podIP"]] if status.get("podIP") else []
    return [ip for ip in found if (":" in ip) == (family == "IPv6")]


def should_be_endpoint(pod: Obj) -> bool:
    """Whether the pod is an endpoint: it has an address and has not finished. Terminating pods are endpoints."""
    return bool(status_of(pod).get("podIP")) and not is_finished(pod)


def pod_to_endpoint(pod: Obj, service: Obj, family: str, zones: Zones) -> Obj:
    """Return the endpoint of a pod. With publishNotReadyAddresses `ready` is always true; `serving` is the pod's readiness."""
    node = node_of(pod)
    serving, terminating = is_ready(pod), is_terminating(pod)
    ready = bool(service["spec"].get("publishNotReadyAddresses")) or (serving and not terminating)
    endpoint: Obj = {
        "addresses": pod_addresses(pod, family),
        "conditions": {"ready": ready, "serving": serving, "terminating": terminating},
        "targetRef": _target(pod),
        **non_empty(hostname=_hostname(pod, service), nodeName=node, zone=zones.get(node)),
    }
    distribution = service["spec"].get("trafficDistribution")
    hints = _hints(distribution, endpoint) if distribution else None
    return {**endpoint, "hints": hints} if hints else endpoint


def _target(pod: Obj) -> Obj:
    return {"kind": "Pod", "namespace": namespace_of(pod), "name": name_of(pod), "uid": uid_of(pod)}


def _hostname(pod: Obj, service: Obj) -> str | None:
    """Single pods have DNS names only below their governing headless service."""
    return pod["spec"].get("hostname") if pod["spec"].get("subdomain") == name_of(service) else None


def _hints(distribution: str, endpoint: Obj) -> Obj | None:
    if not endpoint["conditions"]["ready"] or not endpoint.get("zone"):
        return None
    zones = [{"name": endpoint["zone"]}]
    if distribution in ("PreferClose", "PreferSameZone"):
        return {"forZones": zones}
    if distribution == "PreferSameNode":
        return {"forNodes": [{"name": endpoint["nodeName"]}], "forZones": zones}
    return None


def endpoint_ports(service: Obj, pod: Obj) -> Ports:
    """Return the service's ports with the pod's port numbers. A named target port that the pod lacks is left out."""
    found: list[Port] = []
    for port in service["spec"].get("ports") or ():
        protocol = port.get("protocol") or "TCP"
        number = _port_number(port, pod, protocol)
        if number is not None:
            found.append((port.get("name") or "", number, protocol, port.get("appProtocol") or ""))
    return tuple(found)


def _port_number(port: Obj, pod: Obj, protocol: str) -> int | None:
    target = port.get("targetPort")
    if not isinstance(target, str):
        return int(target or port["port"])
    spec = pod["spec"]
    sidecars = sidecars_of(spec)
    for container in [*(spec.get("containers") or ()), *sidecars]:
        for container_port in container.get("ports") or ():
            if container_port.get("name") == target and (container_port.get("protocol") or "TCP") == protocol:
                return int(container_port["containerPort"])
    return None


def port_objects(ports: Ports) -> list[Obj] | None:
    """Return the ports as API objects; None for no ports."""
    return [
        {"name": name, "port": number, "protocol": protocol, **non_empty(appProtocol=application)}
        for name, number, protocol, application in ports
    ] or None


# The snapshot of a service, and the watches of the endpoint controllers.

MANAGED_BY = "endpointslice.kubernetes.io/managed-by"
MANAGER = "endpointslice-controller.k8s.io"


class ServiceSelectors(Selectors):
    """The selectors of services."""

    resources: tuple[str, ...] = ("services",)

    def selector_of(self, obj: Obj) -> Selector:
        return of_labels(obj["spec"].get("selector") if obj["spec"].get("type") != "ExternalName" else None)


class Snapshot(NamedTuple):
    """A service with a selector, its pods and slices.

    `zones`: node -> zone, without missing nodes. `retries`: consecutive syncs with pods on missing nodes.
    """

    service: Obj
    pods: tuple[Obj, ...]
    zones: dict[str, str | None]
    slices: tuple[Obj, ...]
    retries: int = 0


def needs_endpoints(service: Obj) -> bool:
    """Whether the controller creates the service's endpoints: it has a selector and is not of type ExternalName."""
    return bool(service["spec"].get("selector")) and service["spec"].get("type") != "ExternalName"


def take_snapshot(reader: Reader, key: Key, retries: int | None) -> Snapshot | None:
    service = reader.get("services", *key)
    if service is None or not needs_endpoints(service):
        return None
    pods = tuple(selected_pods(reader, key[0], of_labels(service["spec"]["selector"])))
    zones: dict[str, str | None] = {}
    for pod in pods:
        name = pod["spec"].get("nodeName")
        if name and name not in zones:
            node = reader.get("nodes", "", name)
            if node is not None:
                zones[name] = labels_of(node).get(ZONE)
    slices = reader.indexed(SLICES, SERVICE_INDEX.name, f"{key[0]}/{key[1]}")
    live_slices = tuple(s for s in slices if not is_terminating(s))
    return Snapshot(service, pods, zones, live_slices, retries or 0)


def ports_of(slice_or_subset: Obj) -> Ports:
    """Return the ports of a slice, or of a subset of Endpoints."""
    return tuple(
        (p.get("name") or "", p.get("port") or 0, p.get("protocol") or "TCP", p.get("appProtocol") or "")
        for p in slice_or_subset.get("ports") or ()
    )


def service_index_values(endpoint_slice: Obj, manager: str) -> Iterable[str]:
    """Index value "namespace/service" of a slice that `manager` manages."""
    labels = labels_of(endpoint_slice)
    if labels.get(MANAGED_BY) != manager or SERVICE_NAME not in labels:
        return ()
    return (f"{namespace_of(endpoint_slice)}/{labels[SERVICE_NAME]}",)


SERVICE_INDEX = Index(SLICES, "endpointslice-service", partial(service_index_values, manager=MANAGER))


def _same_endpoint(old: Obj, new: Obj) -> bool:
    """Whether the fields of a pod that its endpoints depend on, besides its labels, are unchanged."""
    old_meta, meta, old_spec, spec = old["metadata"], new["metadata"], old["spec"], new["spec"]
    if old_meta["uid"] != meta["uid"] or bool(old_meta.get("deletionTimestamp")) != bool(meta.get("deletionTimestamp")):
        return False
    if old_spec is not spec and _host(old_spec) != _host(spec):
        return False
    old_status, status = status_of(old), status_of(new)
    return old_status is status or (
        old_status.get("podIP") == status.get("podIP")
        and old_status.get("podIPs") == status.get("podIPs")
        and is_ready(old) == is_ready(new)
        and is_finished(old) == is_finished(new)
    )


def _host(spec: Obj) -> tuple[Any, ...]:
    return spec.get("nodeName"), spec.get("hostname"), spec.get("subdomain")


def pod_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The services that select or selected the pod, if a field changed that its endpoints depend on."""
    view = reader.view(ServiceSelectors)
    if not view.count:
        return ()
    pods = (old, new)
    if old is not None and new is not None and old["metadata"].get("labels") == new["metadata"].get("labels"):
        is_selected = view.matching_names(namespace_of(new), new["metadata"].get("labels"))
        if not is_selected or _same_endpoint(old, new):
            return ()
        pods = (None, new)
    return dict.fromkeys(
        key for pod in pods if pod is not None for key in selecting_keys(ServiceSelectors, reader, pod)
    )


def services_of_slice(manager: str, _: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The service of a changed or deleted slice, so that changes by other clients are reverted."""
    keys = dict[Key, None]()
    for obj in (old, new):
        for value in service_index_values(obj, manager) if obj is not None else ():
            namespace, name = value.split("/")
            keys[namespace, name] = None
    return keys


WATCHES = (
    Watch("services", existing()),
    Watch("pods", pod_changed),
    Watch(SLICES, partial(services_of_slice, MANAGER)),
)


# Distribute endpoints over slices with as few updates as possible (Kubernetes: reconcileByPortMapping).

MAX_ENDPOINTS = 100
"""--max-endpoints-per-slice"""

SliceOrNew = Obj | None
"""An existing slice, or None for a new one."""


def identity(endpoint: Obj) -> tuple[str, tuple[str, ...]]:
    """Return the key by which endpoints are compared: pod uid and addresses."""
    return (endpoint.get("targetRef") or {}).get("uid", ""), tuple(endpoint.get("addresses") or ())


def pack_endpoints(slices: list[Obj], desired: list[Obj]) -> tuple[list[tuple[SliceOrNew, list[Obj]]], list[Obj]]:
    """Return ([(slice, its new endpoints)], slices to delete). Unchanged slices are in neither."""
    remaining = {identity(endpoint): endpoint for endpoint in desired}
    reused: list[tuple[Obj, list[Obj], bool]] = []
    for endpoint_slice in slices:
        old = endpoint_slice.get("endpoints") or []
        current = [remaining.pop(key) for key in map(identity, old) if key in remaining]
        reused.append((endpoint_slice, current, current != old))
    new = list(remaining.values())
    # New endpoints go to slices that change anyway, the rest to the fullest slice with enough room.
    for _, current, changed in reused:
        if changed and current and new:
            room = MAX_ENDPOINTS - len(current)
            current.extend(new[:room])
            del new[:room]
    writes: list[tuple[SliceOrNew, list[Obj]]] = [
        (endpoint_slice, current) for endpoint_slice, current, changed in reused if changed and current
    ]
    emptied = [endpoint_slice for endpoint_slice, current, changed in reused if changed and not current]
    while len(new) >= MAX_ENDPOINTS:
        writes.append((None, new[:MAX_ENDPOINTS]))
        del new[:MAX_ENDPOINTS]
    if new:
        candidates = [
            (endpoint_slice, current)
            for endpoint_slice, current, changed in reused
            if not changed and current and len(current) + len(new) <= MAX_ENDPOINTS
        ]
        if candidates:
            endpoint_slice, current = max(candidates, key=lambda found: len(found[1]))
            writes.append((endpoint_slice, [*current, *new]))
        else:
            writes.append((None, new))
    emptied += [endpoint_slice for endpoint_slice, current, changed in reused if not changed and not current]
    return writes, emptied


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
    actions += [delete_object(SLICES, s) for s in snapshot.slices if s["addressType"] not in families]
    pods_without_node = [pod for pod in snapshot.pods if _lacks_node(pod, snapshot) and should_be_endpoint(pod)]
    if not pods_without_node:
        return Plan(tuple(actions))
    meta = snapshot.service["metadata"]
    service_name = f"{meta['namespace']}/{meta['name']}"
    errors = [
        f"skipping Pod {name_of(p)} for Service {service_name}: Node {p['spec']['nodeName']} Not Found"
        for p in pods_without_node
    ]
    error = aggregate(errors)
    message = f"Error updating Endpoint Slices for Service {service_name}: {error}"
    actions.append(warning(snapshot.service, "FailedToUpdateEndpointSlices", message, component=COMPONENT))
    requeue_at = now + RETRY_BACKOFF.delay(snapshot.retries) if snapshot.retries < MAX_RETRIES else None
    return Plan(tuple(actions), requeue_at=requeue_at, memory=snapshot.retries + 1 if requeue_at is not None else None)


def _reconcile_family(snapshot: Snapshot, family: str, slices: list[Obj]) -> list[Action]:
    """Reconcile the slices of one address family. A service without endpoints has one empty slice."""
    service = snapshot.service
    desired: dict[Ports, list[Obj]] = {}
    for pod in snapshot.pods:
        if should_be_endpoint(pod) and not _lacks_node(pod, snapshot):
            endpoint = pod_to_endpoint(pod, service, family, snapshot.zones)
            if endpoint["addresses"]:
                desired.setdefault(endpoint_ports(service, pod), []).append(endpoint)
    by_ports: dict[Ports, list[Obj]] = {port_set: [] for port_set in desired}
    unused: list[Obj] = []
    for endpoint_slice in slices:
        if not is_controlled_by(endpoint_slice, service):
            unused.append(endpoint_slice)
        else:
            by_ports.setdefault(ports_of(endpoint_slice), []).append(endpoint_slice)
    writes: list[tuple[Obj | None, Ports, list[Obj]]] = []
    kept = 0
    for port_set, present in by_ports.items():
        if port_set not in desired:
            unused += present
            continue
        changes, emptied = pack_endpoints(present, desired[port_set])
        writes += [(endpoint_slice, port_set, endpoints) for endpoint_slice, endpoints in changes]
        unused += emptied
        kept += len(present) - len(emptied)
    if not kept and not writes:
        empty = next((s for s in unused if _is_placeholder(s, service)), None)
        if empty is not None:
            unused = [s for s in unused if s is not empty]
            has_labels = _labels(service) == labels_of(empty)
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
        written.add(name_of(endpoint_slice))
        new = body["metadata"]
        annotations = {**annotations_of(endpoint_slice), **new["annotations"]}
        meta = {
            **endpoint_slice["metadata"],
            "labels": new["labels"],
            "ownerReferences": new["ownerReferences"],
            "annotations": annotations,
        }
        actions.append(Update(SLICES, {**endpoint_slice, **body, "metadata": meta}))
    deleted = {name_of(s) for s in unused} - written
    labels = _labels(service)
    for endpoint_slice in slices:
        name = name_of(endpoint_slice)
        if name in deleted:
            actions.append(delete_object(SLICES, endpoint_slice))
        elif name not in written and labels_of(endpoint_slice) != labels:
            actions.append(
                Update(SLICES, {**endpoint_slice, "metadata": {**endpoint_slice["metadata"], "labels": labels}})
            )
    return actions


def _labels(service: Obj) -> dict[str, str]:
    own = {k: v for k, v in labels_of(service).items() if k not in RESERVED_LABELS}
    if service["spec"].get("clusterIP") in (None, "", "None"):
        own[HEADLESS] = ""
    return {**own, SERVICE_NAME: name_of(service), MANAGED_BY: MANAGER}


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
        ready = condition_of(pod, "Ready")
        times.append((ready or {}).get("lastTransitionTime") or pod["metadata"].get("creationTimestamp") or "")
    return max(times)


# The Endpoints object of a service, for older clients (Kubernetes: pkg/controller/endpoint).

ENDPOINTS_MANAGED_BY = "endpoints.kubernetes.io/managed-by"
ENDPOINTS_MANAGER = "endpoint-controller"
MAX_ADDRESSES = 1000
"""Maximum number of addresses in an Endpoints object (maxCapacity)."""
OVER_CAPACITY = "endpoints.kubernetes.io/over-capacity"


class EndpointsSnapshot(NamedTuple):
    """`service`: None if deleted; then `endpoints` is to be deleted, too."""

    service: Obj | None
    pods: tuple[Obj, ...]
    endpoints: Obj | None


def take_endpoints_snapshot(reader: Reader, key: Key, _: Any) -> EndpointsSnapshot | None:
    service = reader.get("services", *key)
    if service is None:
        orphan = reader.get("endpoints", *key)
        is_managed = orphan is not None and labels_of(orphan).get(ENDPOINTS_MANAGED_BY) == ENDPOINTS_MANAGER
        return EndpointsSnapshot(None, (), orphan) if is_managed else None
    if not needs_endpoints(service):
        return None
    pods = tuple(selected_pods(reader, key[0], of_labels(service["spec"]["selector"])))
    return EndpointsSnapshot(service, pods, reader.get("endpoints", *key))


def decide_endpoints(snapshot: EndpointsSnapshot, _: Instant) -> Plan:
    service, old = snapshot.service, snapshot.endpoints
    if service is None:
        assert old is not None
        return Plan((delete_object("endpoints", old, NO_EVENTS),))
    meta = service["metadata"]
    subsets, is_truncated = endpoint_subsets(service, snapshot.pods)
    labels = {**(meta.get("labels") or {}), ENDPOINTS_MANAGED_BY: ENDPOINTS_MANAGER}
    if service["spec"].get("clusterIP") in (None, "", "None"):
        labels[HEADLESS] = ""
    if old is None:
        endpoints: Obj = {
            "apiVersion": "v1",
            "kind": "Endpoints",
            "metadata": {"name": meta["name"], "namespace": meta["namespace"], "labels": labels},
        }
    elif (old.get("subsets") or []) == subsets and labels_of(old) == labels:
        return NOTHING
    else:
        endpoints = {**old, "metadata": {**old["metadata"], "labels": labels}}
    if is_truncated:
        endpoints["metadata"] = {**endpoints["metadata"], "annotations": {OVER_CAPACITY: "truncated"}}
    if subsets:
        endpoints["subsets"] = subsets
    else:
        endpoints.pop("subsets", None)
    return Plan((Create("endpoints", endpoints) if old is None else Update("endpoints", endpoints),))


def endpoint_subsets(service: Obj, pods: Iterable[Obj]) -> tuple[list[Obj], bool]:
    """Return (subsets with ready and not ready addresses, by ports; whether they are truncated)."""
    family = (service["spec"].get("ipFamilies") or ["IPv4"])[0]
    grouped: dict[tuple[Port, ...], tuple[list[Obj], list[Obj]]] = {}
    count = 0
    include_not_ready = bool(service["spec"].get("publishNotReadyAddresses"))
    for pod in pods:
        ips = pod_addresses(pod, family) if should_be_endpoint(pod) else ()
        if not ips or (is_terminating(pod) and not include_not_ready):
            continue
        port_set = endpoint_ports(service, pod)
        if not port_set and service["spec"].get("ports"):
            continue
        count += 1
        if count > MAX_ADDRESSES:
            continue
        ready, unready = grouped.setdefault(port_set, ([], []))
        (ready if include_not_ready or is_ready(pod) else unready).append(_address(pod, service, ips[0]))
    subsets = [
        non_empty(
            addresses=sorted(ready, key=itemgetter("ip")),
            notReadyAddresses=sorted(unready, key=itemgetter("ip")),
            ports=[non_empty(**port) for port in port_objects(port_set) or ()],
        )
        for port_set, (ready, unready) in sorted(grouped.items())
    ]
    return subsets, count > MAX_ADDRESSES


def _address(pod: Obj, service: Obj, ip: str) -> Obj:
    return {"ip": ip, **non_empty(hostname=_hostname(pod, service), nodeName=node_of(pod)), "targetRef": _target(pod)}


ENDPOINTS_WATCHES = (Watch("services", own_key), Watch("pods", pod_changed), Watch("endpoints", own_key))


# Mirror the Endpoints of a Service without selector to EndpointSlices (Kubernetes: endpointslicemirroring).

MIRROR_MANAGER = "endpointslicemirroring-controller.k8s.io"
MIRROR_COMPONENT = "endpoint-slice-mirroring-controller"
SKIP_MIRROR = "endpointslice.kubernetes.io/skip-mirror"
LEADER = "control-plane.alpha.kubernetes.io/leader"
NOT_COPIED = frozenset(
    {"endpoints.kubernetes.io/last-change-trigger-time", "kubectl.kubernetes.io/last-applied-configuration"}
)
MAX_MIRRORED_ADDRESSES = 1000
"""--mirroring-max-endpoints-per-subset"""

Group = tuple[str, Ports]
"""(address family, ports)"""


class MirrorSnapshot(NamedTuple):
    """`endpoints`: None if there is nothing to mirror; then the slices are deleted."""

    endpoints: Obj | None
    slices: tuple[Obj, ...]


def take_mirror_snapshot(reader: Reader, key: Key, _: Any) -> MirrorSnapshot | None:
    slices = tuple(reader.indexed(SLICES, MIRROR_INDEX.name, f"{key[0]}/{key[1]}"))
    endpoints, service = reader.get("endpoints", *key), reader.get("services", *key)
    if endpoints is None or service is None or service["spec"].get("selector") or not should_mirror(endpoints):
        return MirrorSnapshot(None, slices) if slices else None
    return MirrorSnapshot(endpoints, slices)


def should_mirror(endpoints: Obj) -> bool:
    meta = endpoints["metadata"]
    return (meta.get("labels") or {}).get(SKIP_MIRROR) != "true" and LEADER not in (meta.get("annotations") or {})


def decide_mirror(snapshot: MirrorSnapshot, _: Instant) -> Plan:
    endpoints = snapshot.endpoints
    if endpoints is None:
        return Plan(tuple(delete_object(SLICES, endpoint_slice) for endpoint_slice in snapshot.slices))
    desired = endpoints_by_ports(endpoints)
    present: dict[Group, list[Obj]] = {group: [] for group in desired}
    for endpoint_slice in snapshot.slices:
        present.setdefault((endpoint_slice["addressType"], ports_of(endpoint_slice)), []).append(endpoint_slice)
    actions: list[Action] = _skipped_events(endpoints)
    for group, slices in present.items():
        changes, emptied = pack_endpoints(slices, desired.get(group, []))
        actions += [
            _write_slice(endpoints, endpoint_slice, group, group_endpoints)
            for endpoint_slice, group_endpoints in changes
        ]
        actions += [delete_object(SLICES, endpoint_slice) for endpoint_slice in emptied]
    return Plan(tuple(actions))


def _skipped_events(endpoints: Obj) -> list[Action]:
    """Return the event about skipped addresses; each sync repeats it."""
    fields = ("addresses", "notReadyAddresses")
    counts = [sum(len(subset.get(f) or ()) for f in fields) for subset in endpoints.get("subsets") or ()]
    skipped = sum(max(0, count - MAX_MIRRORED_ADDRESSES) for count in counts)
    if not skipped:
        return []
    limit = f"A max of {MAX_MIRRORED_ADDRESSES} addresses can be mirrored to EndpointSlices per Endpoints subset"
    message = f"{limit}. {skipped} addresses were skipped"
    return [warning(endpoints, "TooManyAddressesToMirror", message, component=MIRROR_COMPONENT)]


def endpoints_by_ports(endpoints: Obj) -> dict[Group, list[Obj]]:
    groups: dict[Group, list[Obj]] = {}
    for subset in endpoints.get("subsets") or ():
        ports = ports_of(subset)
        addresses = [(a, True) for a in subset.get("addresses") or ()] + [
            (a, False) for a in subset.get("notReadyAddresses") or ()
        ]
        for address, ready in addresses[:MAX_MIRRORED_ADDRESSES]:
            endpoint: Obj = {"addresses": [address["ip"]], "conditions": {"ready": ready}}
            endpoint |= {field: address[field] for field in ("hostname", "nodeName", "targetRef") if address.get(field)}
            family = "IPv6" if ":" in address["ip"] else "IPv4"
            groups.setdefault((family, ports), []).append(endpoint)
    return groups


def _write_slice(endpoints: Obj, endpoint_slice: Obj | None, group: Group, slice_endpoints: list[Obj]) -> Action:
    meta = endpoints["metadata"]
    metadata: Obj = {
        "namespace": meta["namespace"],
        "ownerReferences": [controller_reference(endpoints)],
        "labels": {**(meta.get("labels") or {}), SERVICE_NAME: meta["name"], MANAGED_BY: MIRROR_MANAGER},
    }
    metadata |= non_empty(annotations=without(annotations_of(endpoints), *NOT_COPIED))
    body: Obj = {
        "apiVersion": "discovery.k8s.io/v1",
        "kind": "EndpointSlice",
        "addressType": group[0],
        "endpoints": slice_endpoints,
        "ports": port_objects(group[1]),
    }
    if endpoint_slice is None:
        return Create(SLICES, {**body, "metadata": {"generateName": f"{meta['name']}-", **metadata}})
    return Update(SLICES, {**endpoint_slice, **body, "metadata": {**endpoint_slice["metadata"], **metadata}})


MIRROR_INDEX = Index(SLICES, "mirrored-service", partial(service_index_values, manager=MIRROR_MANAGER))


def endpoints_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The Endpoints, unless their service has a selector: then the endpoint controller creates them."""
    obj = new or old or {}
    key = key_of(obj)
    service = reader.get("services", *key)
    return () if service is not None and service["spec"].get("selector") else (key,)


def _selector(service: Obj) -> Obj | None:
    return cast("Obj | None", service["spec"].get("selector"))


MIRROR_WATCHES = (
    Watch("endpoints", endpoints_changed),
    Watch("services", if_changed(_selector)),
    Watch(SLICES, partial(services_of_slice, MIRROR_MANAGER)),
)


CONTROLLERS: tuple[Controller, ...] = (
    Controller(
        name="endpointslice-controller",
        watches=WATCHES,
        take_snapshot=take_snapshot,
        decide=decide,
        indexes=(SERVICE_INDEX,),
        views=(PodsByLabel, ServiceSelectors),
    ),
    Controller(
        name="endpoint-controller",
        watches=ENDPOINTS_WATCHES,
        take_snapshot=take_endpoints_snapshot,
        decide=decide_endpoints,
        views=(PodsByLabel, ServiceSelectors),
    ),
    Controller(
        name="endpointslice-mirroring-controller",
        watches=MIRROR_WATCHES,
        take_snapshot=take_mirror_snapshot,
        decide=decide_mirror,
        indexes=(MIRROR_INDEX,),
    ),
)
