"""Defaults of the resources of a pod as a whole (Kubernetes: the PodLevelResources part of SetDefaults_Pod)."""

from quorate.kube import Obj, quantity
from quorate.simulator.apiserver.defaults.copy_on_write import round_resources


def default_pod_resources(spec: Obj) -> Obj:
    """Default huge page limits to the sum of the containers; default requests to that sum, else to the limit."""
    resources = spec.get("resources")
    if not resources:
        return spec
    resources = round_resources(resources)
    limits, requests = resources.get("limits") or {}, resources.get("requests") or {}
    pages = {
        n: q for n, q in aggregate_resources(spec, "limits").items() if n.startswith("hugepages-") and n not in limits
    }
    limits = {**limits, **pages}
    pod_requests = aggregate_resources(spec, "requests")
    missing = {}
    for name, limit in limits.items():
        if name not in requests:
            # Huge pages cannot be overcommitted: the request equals the limit.
            from_containers = name in pod_requests and not name.startswith("hugepages-")
            missing[name] = pod_requests[name] if from_containers else limit
    if not pages and not missing and resources is spec["resources"]:
        return spec
    out = {**resources, "requests": {**requests, **missing}} if missing or requests else resources
    return {**spec, "resources": {**out, "limits": limits} if limits else out}


def aggregate_resources(spec: Obj, part: str) -> dict[str, str]:
    """Return the sum over all containers, or the largest init container if that is more. `part`: "limits" or "requests"."""
    total: dict[str, str] = {}
    for container in spec.get("containers") or ():
        for name, amount in ((container.get("resources") or {}).get(part) or {}).items():
            total[name] = quantity.add(total[name], amount) if name in total else amount
    sidecars: dict[str, str] = {}
    maximum: dict[str, str] = {}
    for container in spec.get("initContainers") or ():
        for name, amount in ((container.get("resources") or {}).get(part) or {}).items():
            so_far = quantity.add(sidecars[name], amount) if name in sidecars else amount
            if container.get("restartPolicy") == "Always":
                sidecars[name] = so_far
                total[name] = quantity.add(total[name], amount) if name in total else amount
            if name not in maximum or quantity.compare(so_far, maximum[name]) > 0:
                maximum[name] = so_far
    for name, amount in maximum.items():
        if name not in total or quantity.compare(amount, total[name]) > 0:
            total[name] = amount
    return total
