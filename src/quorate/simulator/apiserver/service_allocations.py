"""Cluster IPs and node ports in use, computed from the existing Services."""

from collections.abc import Iterable

from quorate.kube import Obj


def node_ports(spec: Obj) -> Iterable[int]:
    """Yield the node ports of a Service, including its healthCheckNodePort."""
    for port in spec.get("ports") or ():
        if port.get("nodePort"):
            yield port["nodePort"]
    if spec.get("healthCheckNodePort"):
        yield spec["healthCheckNodePort"]


class ServiceAllocations:
    """The uid of the Service for each cluster IP and node port in use. Implements `View`."""

    resources: tuple[str, ...] = ("services",)

    def __init__(self) -> None:
        self.addresses: dict[str, str] = {}
        self.ports: dict[int, str] = {}

    def apply(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        if old is not None:
            uid, spec = old["metadata"]["uid"], old.get("spec") or {}
            for ip in spec.get("clusterIPs") or ():
                if self.addresses.get(ip) == uid:
                    del self.addresses[ip]
            for port in node_ports(spec):
                if self.ports.get(port) == uid:
                    del self.ports[port]
        if new is not None:
            uid, spec = new["metadata"]["uid"], new.get("spec") or {}
            self.addresses.update((ip, uid) for ip in spec.get("clusterIPs") or () if ip != "None")
            self.ports.update((port, uid) for port in node_ports(spec))
