"""The snapshot of a service, and the watches of the endpoint controllers."""

from collections.abc import Iterable
from dataclasses import dataclass
from functools import partial
from typing import Any

from quorate.kube import Obj
from quorate.kube.indexer import key_of
from quorate.kube.node_labels import ZONE
from quorate.kube.pod import is_finished, is_ready
from quorate.kube.ports import Reader
from quorate.kube.selectors import Selector, of_labels
from quorate.simulator.controllers.endpointslices.endpoint import Ports
from quorate.simulator.controllers.selecting import Selectors, selected_pods
from quorate.simulator.runtime.controller import Index, Watch
from quorate.simulator.runtime.plan import Key

SLICES = "endpointslices.discovery.k8s.io"
SERVICE_NAME = "kubernetes.io/service-name"
MANAGED_BY = "endpointslice.kubernetes.io/managed-by"
MANAGER = "endpointslice-controller.k8s.io"


class ServiceSelectors(Selectors):
    """The selectors of services."""

    resources: tuple[str, ...] = ("services",)

    def selector_of(self, obj: Obj) -> Selector:
        return of_labels(obj["spec"].get("selector") if obj["spec"].get("type") != "ExternalName" else None)


@dataclass(frozen=True, slots=True)
class Snapshot:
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
                zones[name] = (node["metadata"].get("labels") or {}).get(ZONE)
    slices = reader.indexed(SLICES, SERVICE_INDEX.name, f"{key[0]}/{key[1]}")
    live_slices = tuple(s for s in slices if not s["metadata"].get("deletionTimestamp"))
    return Snapshot(service, pods, zones, live_slices, retries or 0)


def ports_of(slice_or_subset: Obj) -> Ports:
    """Return the ports of a slice, or of a subset of Endpoints."""
    return tuple(
        (p.get("name") or "", p.get("port") or 0, p.get("protocol") or "TCP", p.get("appProtocol") or "")
        for p in slice_or_subset.get("ports") or ()
    )


def service_index_values(endpoint_slice: Obj, manager: str) -> Iterable[str]:
    """Index value "namespace/service" of a slice that `manager` manages."""
    labels = endpoint_slice["metadata"].get("labels") or {}
    if labels.get(MANAGED_BY) != manager or SERVICE_NAME not in labels:
        return ()
    return (f"{endpoint_slice['metadata']['namespace']}/{labels[SERVICE_NAME]}",)


SERVICE_INDEX = Index(SLICES, "endpointslice-service", partial(service_index_values, manager=MANAGER))


def _same_endpoint(old: Obj, new: Obj) -> bool:
    """Whether the fields of a pod that its endpoints depend on, besides its labels, are unchanged."""
    old_meta, meta, old_spec, spec = old["metadata"], new["metadata"], old["spec"], new["spec"]
    if old_meta["uid"] != meta["uid"] or bool(old_meta.get("deletionTimestamp")) != bool(meta.get("deletionTimestamp")):
        return False
    if old_spec is not spec and _host(old_spec) != _host(spec):
        return False
    old_status, status = old.get("status") or {}, new.get("status") or {}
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
        is_selected = view.matching_names(new["metadata"]["namespace"], new["metadata"].get("labels"))
        if not is_selected or _same_endpoint(old, new):
            return ()
        pods = (None, new)
    keys: dict[Key, None] = {}
    for pod in pods:
        if pod is not None:
            namespace = pod["metadata"]["namespace"]
            for name in view.matching_names(namespace, pod["metadata"].get("labels")):
                keys[namespace, name] = None
    return keys


def service_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The service, unless deleted: the garbage collector deletes its slices."""
    return (key_of(new),) if new is not None else ()


def services_of_slice(manager: str, _: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The service of a changed or deleted slice, so that changes by other clients are reverted."""
    keys = dict[Key, None]()
    for obj in (old, new):
        for value in service_index_values(obj, manager) if obj is not None else ():
            namespace, name = value.split("/")
            keys[namespace, name] = None
    return keys


WATCHES = (
    Watch("services", service_changed),
    Watch("pods", pod_changed),
    Watch(SLICES, partial(services_of_slice, MANAGER)),
)
