"""Convert a pod to an endpoint of a service (Kubernetes: endpointslice's podToEndpoint and getEndpointPorts)."""

from collections.abc import Mapping

from quorate.kube import Obj
from quorate.kube.pod import is_finished, is_ready, is_terminating

Port = tuple[str, int, str, str]
"""(name, number, protocol, application protocol or "")"""
Ports = tuple[Port, ...]
Zones = Mapping[str, str | None]
"""The zone of each node that exists; None for a node without one."""


def pod_addresses(pod: Obj, family: str) -> list[str]:
    """Return the pod's addresses of a family, "IPv4" or "IPv6"."""
    status = pod.get("status") or {}
    found = [ip["ip"] for ip in status.get("podIPs") or ()] or [status["podIP"]] if status.get("podIP") else []
    return [ip for ip in found if (":" in ip) == (family == "IPv6")]


def should_be_endpoint(pod: Obj) -> bool:
    """Whether the pod is an endpoint: it has an address and has not finished. Terminating pods are endpoints."""
    return bool((pod.get("status") or {}).get("podIP")) and not is_finished(pod)


def pod_to_endpoint(pod: Obj, service: Obj, family: str, zones: Zones) -> Obj:
    """Return the endpoint of a pod. With publishNotReadyAddresses `ready` is always true; `serving` is the pod's readiness."""
    meta, spec = pod["metadata"], pod["spec"]
    serving, terminating = is_ready(pod), is_terminating(pod)
    ready = bool(service["spec"].get("publishNotReadyAddresses")) or (serving and not terminating)
    endpoint: Obj = {
        "addresses": pod_addresses(pod, family),
        "conditions": {"ready": ready, "serving": serving, "terminating": terminating},
        "targetRef": {"kind": "Pod", "namespace": meta["namespace"], "name": meta["name"], "uid": meta["uid"]},
    }
    # Single pods have DNS names only below their governing headless service.
    if spec.get("hostname") and spec.get("subdomain") == service["metadata"]["name"]:
        endpoint["hostname"] = spec["hostname"]
    node = spec.get("nodeName")
    if node:
        endpoint["nodeName"] = node
        zone = zones.get(node)
        if zone:
            endpoint["zone"] = zone
    distribution = service["spec"].get("trafficDistribution")
    hints = _hints(distribution, endpoint) if distribution else None
    return {**endpoint, "hints": hints} if hints else endpoint


def _hints(distribution: str, endpoint: Obj) -> Obj | None:
    if not endpoint["conditions"]["ready"] or not endpoint.get("zone"):
        return None
    zones = [{"name": endpoint["zone"]}]
    if distribution in ("PreferClose", "PreferSameZone"):
        return {"forZones": zones}
    if distribution == "PreferSameNode":
        return {"forNodes": [{"name": endpoint["nodeName"]}], "forZones": zones}
    return None


class ServicePorts:
    """The ports of a service for each of its pods. The pods of a template share their containers, and so their ports."""

    def __init__(self, service: Obj) -> None:
        self._service = service
        self._containers: tuple[object, object] | None = None
        self._ports: Ports = ()

    def of(self, pod: Obj) -> Ports:
        containers = pod["spec"].get("containers"), pod["spec"].get("initContainers")
        if containers != self._containers:
            self._containers, self._ports = containers, endpoint_ports(self._service, pod)
        return self._ports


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
    sidecars = [c for c in spec.get("initContainers") or () if c.get("restartPolicy") == "Always"]
    for container in [*(spec.get("containers") or ()), *sidecars]:
        for container_port in container.get("ports") or ():
            if container_port.get("name") == target and (container_port.get("protocol") or "TCP") == protocol:
                return int(container_port["containerPort"])
    return None


def port_objects(ports: Ports) -> list[Obj] | None:
    """Return the ports as API objects; None for no ports."""
    objects = []
    for name, number, protocol, application in ports:
        port = {"name": name, "port": number, "protocol": protocol}
        objects.append({**port, "appProtocol": application} if application else port)
    return objects or None
