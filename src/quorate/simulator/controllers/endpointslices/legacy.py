"""The Endpoints object of a service, for older clients (Kubernetes: pkg/controller/endpoint)."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.indexer import key_of
from quorate.kube.pod import is_ready, is_terminating
from quorate.kube.ports import Reader
from quorate.kube.selectors import of_labels
from quorate.simulator.controllers.adoption import selected_pods
from quorate.simulator.controllers.endpointslices.decide import (
    Port,
    ServicePorts,
    needs_endpoints,
    pod_addresses,
    pod_changed,
    should_be_endpoint,
)
from quorate.simulator.runtime.controller import Watch
from quorate.simulator.runtime.plan import NOTHING, Create, Delete, Key, Plan, Ref, Update

HEADLESS = "service.kubernetes.io/headless"
MANAGED_BY = "endpoints.kubernetes.io/managed-by"
MANAGER = "endpoint-controller"
MAX_ADDRESSES = 1000
"""Maximum number of addresses in an Endpoints object (maxCapacity)."""
OVER_CAPACITY = "endpoints.kubernetes.io/over-capacity"


@dataclass(frozen=True, slots=True)
class Snapshot:
    """`service`: None if deleted; then `endpoints` is to be deleted, too."""

    service: Obj | None
    pods: tuple[Obj, ...]
    endpoints: Obj | None


def take_snapshot(reader: Reader, key: Key, _: Any) -> Snapshot | None:
    service = reader.get("services", *key)
    if service is None:
        orphan = reader.get("endpoints", *key)
        is_managed = orphan is not None and (orphan["metadata"].get("labels") or {}).get(MANAGED_BY) == MANAGER
        return Snapshot(None, (), orphan) if is_managed else None
    if not needs_endpoints(service):
        return None
    pods = tuple(selected_pods(reader, key[0], of_labels(service["spec"]["selector"])))
    return Snapshot(service, pods, reader.get("endpoints", *key))


def decide(snapshot: Snapshot, _: Instant) -> Plan:
    service, old = snapshot.service, snapshot.endpoints
    if service is None:
        assert old is not None
        return Plan((Delete(Ref.of("endpoints", old), old["metadata"]["uid"]),))
    meta = service["metadata"]
    subsets, is_truncated = endpoint_subsets(service, snapshot.pods)
    labels = {**(meta.get("labels") or {}), MANAGED_BY: MANAGER}
    if service["spec"].get("clusterIP") in (None, "", "None"):
        labels[HEADLESS] = ""
    if old is None:
        endpoints: Obj = {
            "apiVersion": "v1",
            "kind": "Endpoints",
            "metadata": {"name": meta["name"], "namespace": meta["namespace"], "labels": labels},
        }
    elif (old.get("subsets") or []) == subsets and (old["metadata"].get("labels") or {}) == labels:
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
    count, ports = 0, ServicePorts(service)
    include_not_ready = bool(service["spec"].get("publishNotReadyAddresses"))
    for pod in pods:
        ips = pod_addresses(pod, family) if should_be_endpoint(pod) else ()
        if not ips or (is_terminating(pod) and not include_not_ready):
            continue
        port_set = ports.of(pod)
        if not port_set and service["spec"].get("ports"):
            continue
        count += 1
        if count > MAX_ADDRESSES:
            continue
        ready, unready = grouped.setdefault(port_set, ([], []))
        (ready if include_not_ready or is_ready(pod) else unready).append(_address(pod, service, ips[0]))
    subsets = []
    for port_set, (ready, unready) in sorted(grouped.items()):
        subset: Obj = {}
        if ready:
            subset["addresses"] = sorted(ready, key=_by_ip)
        if unready:
            subset["notReadyAddresses"] = sorted(unready, key=_by_ip)
        if port_set:
            subset["ports"] = [_port(port) for port in port_set]
        subsets.append(subset)
    return subsets, count > MAX_ADDRESSES


def _by_ip(address: Obj) -> str:
    return str(address["ip"])


def _address(pod: Obj, service: Obj, ip: str) -> Obj:
    meta, spec = pod["metadata"], pod["spec"]
    address: Obj = {"ip": ip}
    if spec.get("hostname") and spec.get("subdomain") == service["metadata"]["name"]:
        address["hostname"] = spec["hostname"]
    if spec.get("nodeName"):
        address["nodeName"] = spec["nodeName"]
    address["targetRef"] = {"kind": "Pod", "namespace": meta["namespace"], "name": meta["name"], "uid": meta["uid"]}
    return address


def _port(port: Port) -> Obj:
    name, number, protocol, application = port
    port_object: Obj = {"name": name} if name else {}
    port_object |= {"port": number, "protocol": protocol}
    return {**port_object, "appProtocol": application} if application else port_object


def service_or_endpoints_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    obj = new if new is not None else old
    assert obj is not None
    return (key_of(obj),)


WATCHES = (
    Watch("services", service_or_endpoints_changed),
    Watch("pods", pod_changed),
    Watch("endpoints", service_or_endpoints_changed),
)
