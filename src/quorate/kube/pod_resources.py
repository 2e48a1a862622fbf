"""The requests and limits of a pod, and its ports on the node (Kubernetes: component-helpers/resource).

Sums keep the format of their first term, as in the API: "250m", "1Gi". `scheduler/requests.py` passes on only the fields
that are read here.
"""

from collections.abc import Iterable, Mapping
from typing import Any, Literal

from quorate.kube import Obj
from quorate.kube.quantity import add, compare, milli, value

ResourceList = dict[str, str]
Amounts = dict[str, int]
"""Resource name -> amount in whole units: millicores, bytes, counts."""

_NO_DEFAULTS: ResourceList = {}
_SCORING_DEFAULTS = {"cpu": "100m", "memory": "200Mi"}
"""What scoring assumes for a container without a request, so that such pods spread too."""


def add_to(total: ResourceList, more: ResourceList) -> None:
    for name, amount in more.items():
        total[name] = add(total[name], amount) if name in total else amount


def _raise_to(total: ResourceList, minimum: ResourceList) -> None:
    for name, amount in minimum.items():
        if name not in total or compare(amount, total[name]) > 0:
            total[name] = amount


def totals(spec: Obj, field: Literal["requests", "limits"], defaults: ResourceList = _NO_DEFAULTS) -> ResourceList:
    """The sum of all containers and sidecars, or the peak while init containers run if that is higher.

    Pod-level resources replace this sum. The pod's overhead is added, to limits only where there is a limit.
    `defaults`: for containers that do not name a resource.
    """
    total: ResourceList = {}
    for container in spec.get("containers") or ():
        add_to(total, _of_container(container, field, defaults))
    if spec.get("initContainers"):
        _raise_to(total, _init_peak(spec["initContainers"], field, total, defaults))
    if whole := (spec.get("resources") or {}).get(field):
        total.update((n, a) for n, a in whole.items() if n in ("cpu", "memory") or n.startswith("hugepages-"))
    for name, amount in (spec.get("overhead") or {}).items():
        if field == "requests" or name in total:
            add_to(total, {name: amount})
    return total


def _of_container(container: Obj, field: str, defaults: ResourceList) -> ResourceList:
    return {**defaults, **((container.get("resources") or {}).get(field) or {})}


def _init_peak(containers: list[Obj], field: str, total: ResourceList, defaults: ResourceList) -> ResourceList:
    """The highest sum at any time while init containers run. Sidecars keep running, so they are added to `total`."""
    sidecars: ResourceList = {}
    peak: ResourceList = {}
    for container in containers:
        resources = _of_container(container, field, defaults)
        if container.get("restartPolicy") == "Always":
            add_to(total, resources)
            add_to(sidecars, resources)
            _raise_to(peak, sidecars)
        else:
            add_to(resources, sidecars)
            _raise_to(peak, resources)
    return peak


def amounts(resources: Mapping[str, Any] | None) -> Amounts:
    """Convert a ResourceList to whole units. Invalid quantities are ignored."""
    out: Amounts = {}
    for name, quantity in (resources or {}).items():
        try:
            out[name] = milli(quantity) if name == "cpu" else value(quantity)
        except ValueError:
            continue
    return out


def pod_requests(spec: Obj) -> Amounts:
    """Return what the node must have free: for containers, init containers, pod-level requests, overhead."""
    return amounts(totals(spec, "requests"))


def scoring_requests(spec: Obj) -> tuple[int, int]:
    """Return (millicores, bytes), with defaults for containers without a request."""
    total = amounts(totals(spec, "requests", _SCORING_DEFAULTS))
    return total.get("cpu", 0), total.get("memory", 0)


def host_ports(spec: Obj) -> Iterable[tuple[str, str, int]]:
    """Return (address, protocol, port) of each host port that the pod uses."""
    containers = list(spec.get("containers") or ())
    containers += [c for c in spec.get("initContainers") or () if c.get("restartPolicy") == "Always"]
    for container in containers:
        for port in container.get("ports") or ():
            if port.get("hostPort"):
                yield port.get("hostIP") or "0.0.0.0", port.get("protocol") or "TCP", port["hostPort"]
