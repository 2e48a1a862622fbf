"""Indexes of Services and EndpointSlices, by name and by address."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.simulator.runtime.controller import Index

SERVICES = "services"
ENDPOINT_SLICES = "endpointslices.discovery.k8s.io"
SERVICE_NAME_LABEL = "kubernetes.io/service-name"


def cluster_addresses(service: Obj) -> Iterable[str]:
    spec = service.get("spec") or {}
    if spec.get("type") == "ExternalName":
        return ()
    return [ip for ip in spec.get("clusterIPs") or [spec.get("clusterIP")] if ip and ip != "None"]


def service_of(endpoint_slice: Obj) -> Iterable[str]:
    """namespace/name of the Service that a slice belongs to."""
    meta = endpoint_slice["metadata"]
    name = (meta.get("labels") or {}).get(SERVICE_NAME_LABEL)
    return (f"{meta['namespace']}/{name}",) if name else ()


def endpoint_addresses(endpoint_slice: Obj) -> Iterable[str]:
    return {
        address for endpoint in endpoint_slice.get("endpoints") or () for address in endpoint.get("addresses") or ()
    }


BY_CLUSTER_ADDRESS = Index(SERVICES, "dns-address", cluster_addresses)
BY_SERVICE = Index(ENDPOINT_SLICES, "dns-service", service_of)
BY_ENDPOINT_ADDRESS = Index(ENDPOINT_SLICES, "dns-address", endpoint_addresses)
INDEXES = (BY_CLUSTER_ADDRESS, BY_SERVICE, BY_ENDPOINT_ADDRESS)
