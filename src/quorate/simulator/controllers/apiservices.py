"""Whether the servers behind aggregated APIs answer (kube-aggregator: pkg/controllers/status)."""

from collections.abc import Iterable
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.api_resources import API_SERVICES
from quorate.kube.clock import SECOND, Instant
from quorate.kube.names import SERVICE_NAME, SLICES
from quorate.kube.objects import annotations_of, conditions_of, find_condition, key_of, name_of, set_condition
from quorate.kube.ports import Reader
from quorate.simulator.runtime.controller import Controller, Key, Plan, Watch, own_key, update_status

# An APIService, its Service and the EndpointSlices of that.

SERVICES = "services"


class Snapshot(NamedTuple):
    api_service: Obj
    service: Obj | None
    slices: tuple[Obj, ...]


def take_snapshot(reader: Reader, key: Key, _: Any) -> Snapshot | None:
    api_service = reader.get(API_SERVICES, *key)
    if api_service is None:
        return None
    ref = api_service["spec"].get("service")
    if not ref:
        return Snapshot(api_service, None, ())
    slices = reader.list(SLICES, ref["namespace"])
    own = tuple(s for s in slices if _service_of(s) == (ref["namespace"], ref["name"]))
    return Snapshot(api_service, reader.get(SERVICES, ref["namespace"], ref["name"]), own)


def _service_of(endpoint_slice: Obj) -> Key:
    meta = endpoint_slice["metadata"]
    return meta["namespace"], (meta.get("labels") or {}).get(SERVICE_NAME, "")


def service_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    return _behind(reader, key_of(new or old or {}))


def slice_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    return _behind(reader, _service_of(new or old or {}))


def _behind(reader: Reader, service: Key) -> list[Key]:
    """Return the APIServices that the Service serves."""
    refs = ((name_of(a), a["spec"].get("service") or {}) for a in reader.list(API_SERVICES))
    return [("", name) for name, ref in refs if (ref.get("namespace"), ref.get("name")) == service]


# Check an APIService's Service, its port and its endpoints, then the server itself; report it as the condition Available.

RESYNC = 30 * SECOND
"""While the server does not answer, it is asked again after this time at the latest."""
FAULT = "sim.quorate.dev/fault"
"""On an APIService: `NoAnswer`, its server does not answer although its Service has ready endpoints."""
LOCAL = ("True", "Local", "Local APIServices are always available")
PASSED = ("True", "Passed", "all checks passed")


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    api_service = snapshot.api_service
    value, reason, message = _availability(snapshot)
    conditions = conditions_of(api_service)
    old = find_condition(conditions, "Available") or {}
    requeue_at = now + RESYNC if reason == "FailedDiscoveryCheck" else None
    if (old.get("status"), old.get("reason"), old.get("message")) == (value, reason, message):
        return Plan(requeue_at=requeue_at)
    changed = set_condition(conditions, "Available", value, now, reason=reason, message=message)
    return Plan((), update_status(API_SERVICES, api_service, {"conditions": changed}), requeue_at)


def _availability(snapshot: Snapshot) -> tuple[str, str, str]:
    """Return (status, reason, message) of the condition."""
    spec, service = snapshot.api_service["spec"], snapshot.service
    ref = spec.get("service")
    if not ref:
        return LOCAL
    name, port = f'service/{ref["name"]} in "{ref["namespace"]}"', ref.get("port") or 443
    if service is None:
        return "False", "ServiceNotFound", f"{name} is not present"
    if service["spec"].get("type", "ClusterIP") == "ClusterIP":
        served = next((p for p in service["spec"].get("ports") or () if p["port"] == port), None)
        if served is None:
            return "False", "ServicePortError", f"{name} is not listening on port {port}"
        if not snapshot.slices:
            return "False", "EndpointsNotFound", f"cannot find endpointslices for {name}"
        port_name = served.get("name") or ""
        if not any(_has_endpoint(s, port_name) for s in snapshot.slices):
            message = f'endpointslices for {name} have no addresses with port name "{port_name}"'
            return "False", "MissingEndpoints", message
    if annotations_of(snapshot.api_service).get(FAULT) == "NoAnswer":
        host = f"{service['spec'].get('clusterIP')}:{port}"
        url = f"https://{host}/apis/{spec['group']}/{spec['version']}"
        error = f'Get "{url}": dial tcp {host}: connect: connection refused'
        return "False", "FailedDiscoveryCheck", f"failing or missing response from {url}: {error}"
    return PASSED


def _has_endpoint(endpoint_slice: Obj, port_name: str) -> bool:
    """Whether an endpoint is ready, and the port has a number."""
    ready = any((e.get("conditions") or {}).get("ready") is not False for e in endpoint_slice.get("endpoints") or ())
    return ready and any(
        (p.get("name") or "") == port_name and p.get("port") for p in endpoint_slice.get("ports") or ()
    )


CONTROLLERS = (
    Controller(
        name="apiservice-availability",
        watches=(Watch(API_SERVICES, own_key), Watch(SERVICES, service_changed), Watch(SLICES, slice_changed)),
        take_snapshot=take_snapshot,
        decide=decide,
        user="system:apiserver",
        field_manager="kube-apiserver",
    ),
)
