"""Adjusts the spec of a written Service: keeps allocated fields, drops those that its type does not have.

(Kubernetes: pkg/registry/core/service, patchAllocatedValues, normalizeClusterIPs and dropTypeDependentFields.)
The functions change copied specs in place.
"""

from quorate.kube import Obj
from quorate.simulator.apiserver.defaults.service import externally_accessible
from quorate.simulator.apiserver.validation.service import needs_health_check

INTERNAL = frozenset({"ClusterIP", "NodePort", "LoadBalancer"})


def needs_cluster_ip(spec: Obj) -> bool:
    return spec.get("type") != "ExternalName"


def needs_node_ports(spec: Obj) -> bool:
    return spec.get("type") in ("NodePort", "LoadBalancer")


def patch_allocated_values(spec: Obj, old: Obj) -> None:
    """Keep allocated fields that the client leaves out."""
    if needs_cluster_ip(spec) and needs_cluster_ip(old):
        if not spec.get("clusterIP") and old.get("clusterIP"):
            spec["clusterIP"] = old["clusterIP"]
        if not spec.get("clusterIPs") and old.get("clusterIPs") and spec.get("clusterIP") == old.get("clusterIP"):
            spec["clusterIPs"] = old["clusterIPs"]
    if needs_node_ports(spec) and needs_node_ports(old):
        used = {p["nodePort"] for p in spec.get("ports") or () if p.get("nodePort")}
        old_ports = {
            p.get("name") or "": p.get("nodePort") for p in old.get("ports") or () if p.get("nodePort") not in used
        }
        ports = []
        for port in spec.get("ports") or ():
            old_port = old_ports.get(port.get("name") or "")
            if not port.get("nodePort") and old_port and old_port not in used:
                used.add(old_port)
                port = {**port, "nodePort": old_port}
            ports.append(port)
        spec["ports"] = ports
    if needs_health_check(spec) and needs_health_check(old) and not spec.get("healthCheckNodePort"):
        spec["healthCheckNodePort"] = old.get("healthCheckNodePort")


def normalize_cluster_ips(spec: Obj, old: Obj | None) -> None:
    """Make clusterIP and clusterIPs consistent. The field that the client has changed wins."""
    ip, ips = spec.get("clusterIP") or "", spec.get("clusterIPs") or []
    if old is None:
        if ip and not ips:
            spec["clusterIPs"] = [ip]
        return
    old_ip, old_ips = old.get("clusterIP") or "", old.get("clusterIPs") or []
    if ip != old_ip and ips == old_ips:
        if ip:
            spec["clusterIPs"] = [ip, *ips[1:]]
        else:
            spec.pop("clusterIPs", None)
    elif ip == old_ip and ips != old_ips and not ips:
        spec.pop("clusterIP", None)


def drop_type_dependent_fields(spec: Obj, old: Obj) -> None:
    """After a change of type, drop the fields that the new type does not have, unless the client has changed them, too."""
    dropped: list[str] = []
    if needs_cluster_ip(old) and not needs_cluster_ip(spec):
        if (spec.get("clusterIP") or "") in ("", old.get("clusterIP")):
            dropped += ["clusterIP", "clusterIPs"]
        dropped += [f for f in ("ipFamilies", "ipFamilyPolicy") if spec.get(f) == old.get(f)]
    if old.get("type") in INTERNAL and spec.get("type") not in INTERNAL:
        dropped += (
            ["internalTrafficPolicy"] if spec.get("internalTrafficPolicy") == old.get("internalTrafficPolicy") else []
        )
    if needs_node_ports(old) and not needs_node_ports(spec):
        old_ports = {p.get("nodePort") for p in old.get("ports") or ()}
        spec["ports"] = [
            _without_node_port(p) if p.get("nodePort") in old_ports else p for p in spec.get("ports") or ()
        ]
    if needs_health_check(old) and not needs_health_check(spec):
        dropped += _unchanged("healthCheckNodePort", spec, old)
    if externally_accessible(old) and not externally_accessible(spec):
        dropped += _unchanged("externalTrafficPolicy", spec, old)
    if old.get("type") == "LoadBalancer" != spec.get("type"):
        dropped += _unchanged("loadBalancerClass", spec, old) + _unchanged("allocateLoadBalancerNodePorts", spec, old)
    if old.get("type") == "ExternalName" != spec.get("type"):
        dropped += _unchanged("externalName", spec, old)
    for field in dropped:
        spec.pop(field, None)


def _unchanged(field: str, spec: Obj, old: Obj) -> list[str]:
    return [field] if spec.get(field) == old.get(field) else []


def _without_node_port(port: Obj) -> Obj:
    return {k: v for k, v in port.items() if k != "nodePort"}
