"""EndpointSlices."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.monitoring.family import Family, ResourceMetrics, Sample, created, info, name_labels, text, value_at

FIELDS = (
    ("ready", "conditions.ready"),
    ("serving", "conditions.serving"),
    ("terminating", "conditions.terminating"),
    ("hostname", "hostname"),
    ("targetref_kind", "targetRef.kind"),
    ("targetref_name", "targetRef.name"),
    ("targetref_namespace", "targetRef.namespace"),
    ("endpoint_nodename", "nodeName"),
    ("endpoint_zone", "zone"),
)


def _endpoints(obj: Obj) -> Iterable[Sample]:
    for endpoint in obj.get("endpoints") or ():
        labels = tuple((label, text(endpoint, path)) for label, path in FIELDS)
        for address in endpoint.get("addresses") or ():
            yield (*labels, ("address", address)), 1


def _hints(obj: Obj) -> Iterable[Sample]:
    """Zone hints for the first address of each endpoint, as its addresses are interchangeable."""
    for endpoint in obj.get("endpoints") or ():
        for zone in value_at(endpoint, "hints.forZones") or ():
            yield (("address", endpoint["addresses"][0]), ("for_zone", zone["name"])), 1


def _ports(obj: Obj) -> Iterable[Sample]:
    for port in obj.get("ports") or ():
        labels = (("port_name", "name"), ("port_protocol", "protocol"), ("port_number", "port"))
        yield tuple((label, text(port, field)) for label, field in labels), 1


P = "kube_endpointslice_"
METRICS = ResourceMetrics(
    "endpointslices.discovery.k8s.io",
    name_labels("endpointslice"),
    (
        info(P + "info", "Information about endpointslice.", addresstype="addressType"),
        created("endpointslice"),
        Family(P + "endpoints_hints", "Topology routing hints attached to endpoints", _hints),
        Family(P + "endpoints", "Endpoints attached to the endpointslice.", _endpoints),
        Family(P + "ports", "Ports attached to the endpointslice.", _ports),
    ),
)
