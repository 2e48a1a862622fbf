"""Mirror the Endpoints of a Service without selector to EndpointSlices (Kubernetes: endpointslicemirroring)."""

from collections.abc import Iterable
from dataclasses import dataclass
from functools import partial
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.indexer import key_of
from quorate.kube.owners import controller_reference
from quorate.kube.ports import Reader
from quorate.simulator.controllers.endpointslices.decide import (
    MANAGED_BY,
    SERVICE_NAME,
    SLICES,
    Ports,
    delete_slice,
    pack_endpoints,
    port_objects,
    ports_of,
    service_index_values,
    services_of_slice,
)
from quorate.simulator.runtime.controller import Index, Watch
from quorate.simulator.runtime.plan import Action, Create, Key, Plan, RecordEvent, Update

MANAGER = "endpointslicemirroring-controller.k8s.io"
COMPONENT = "endpoint-slice-mirroring-controller"
SKIP_MIRROR = "endpointslice.kubernetes.io/skip-mirror"
LEADER = "control-plane.alpha.kubernetes.io/leader"
NOT_COPIED = frozenset(
    {"endpoints.kubernetes.io/last-change-trigger-time", "kubectl.kubernetes.io/last-applied-configuration"}
)
MAX_ADDRESSES = 1000
"""--mirroring-max-endpoints-per-subset"""

Group = tuple[str, Ports]
"""(address family, ports)"""


@dataclass(frozen=True, slots=True)
class Snapshot:
    """`endpoints`: None if there is nothing to mirror; then the slices are deleted."""

    endpoints: Obj | None
    slices: tuple[Obj, ...]


def take_snapshot(reader: Reader, key: Key, _: Any) -> Snapshot | None:
    slices = tuple(reader.indexed(SLICES, SERVICE_INDEX.name, f"{key[0]}/{key[1]}"))
    endpoints, service = reader.get("endpoints", *key), reader.get("services", *key)
    if endpoints is None or service is None or service["spec"].get("selector") or not should_mirror(endpoints):
        return Snapshot(None, slices) if slices else None
    return Snapshot(endpoints, slices)


def should_mirror(endpoints: Obj) -> bool:
    meta = endpoints["metadata"]
    return (meta.get("labels") or {}).get(SKIP_MIRROR) != "true" and LEADER not in (meta.get("annotations") or {})


def decide(snapshot: Snapshot, _: Instant) -> Plan:
    endpoints = snapshot.endpoints
    if endpoints is None:
        return Plan(tuple(delete_slice(endpoint_slice) for endpoint_slice in snapshot.slices))
    desired = endpoints_by_ports(endpoints)
    existing: dict[Group, list[Obj]] = {group: [] for group in desired}
    for endpoint_slice in snapshot.slices:
        existing.setdefault((endpoint_slice["addressType"], ports_of(endpoint_slice)), []).append(endpoint_slice)
    actions: list[Action] = _skipped_events(endpoints)
    for group, slices in existing.items():
        changes, emptied = pack_endpoints(slices, desired.get(group, []))
        actions += [
            _write_slice(endpoints, endpoint_slice, group, group_endpoints)
            for endpoint_slice, group_endpoints in changes
        ]
        actions += [delete_slice(endpoint_slice) for endpoint_slice in emptied]
    return Plan(tuple(actions))


def _skipped_events(endpoints: Obj) -> list[Action]:
    """Return the event about skipped addresses; each sync repeats it."""
    fields = ("addresses", "notReadyAddresses")
    counts = [sum(len(subset.get(f) or ()) for f in fields) for subset in endpoints.get("subsets") or ()]
    skipped = sum(max(0, count - MAX_ADDRESSES) for count in counts)
    if not skipped:
        return []
    limit = f"A max of {MAX_ADDRESSES} addresses can be mirrored to EndpointSlices per Endpoints subset"
    message = f"{limit}. {skipped} addresses were skipped"
    return [RecordEvent(endpoints, "Warning", "TooManyAddressesToMirror", message, component=COMPONENT)]


def endpoints_by_ports(endpoints: Obj) -> dict[Group, list[Obj]]:
    groups: dict[Group, list[Obj]] = {}
    for subset in endpoints.get("subsets") or ():
        ports = ports_of(subset)
        addresses = [(a, True) for a in subset.get("addresses") or ()] + [
            (a, False) for a in subset.get("notReadyAddresses") or ()
        ]
        for address, ready in addresses[:MAX_ADDRESSES]:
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
        "labels": {**(meta.get("labels") or {}), SERVICE_NAME: meta["name"], MANAGED_BY: MANAGER},
    }
    annotations = {k: v for k, v in (meta.get("annotations") or {}).items() if k not in NOT_COPIED}
    if annotations:
        metadata["annotations"] = annotations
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


SERVICE_INDEX = Index(SLICES, "mirrored-service", partial(service_index_values, manager=MANAGER))


def endpoints_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The Endpoints, unless their service has a selector: then the endpoint controller creates them."""
    obj = new if new is not None else old
    assert obj is not None
    key = key_of(obj)
    service = reader.get("services", *key)
    return () if service is not None and service["spec"].get("selector") else (key,)


def service_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    if old is not None and new is not None and old["spec"].get("selector") == new["spec"].get("selector"):
        return ()
    obj = new if new is not None else old
    assert obj is not None
    return (key_of(obj),)


WATCHES = (
    Watch("endpoints", endpoints_changed),
    Watch("services", service_changed),
    Watch(SLICES, partial(services_of_slice, MANAGER)),
)
