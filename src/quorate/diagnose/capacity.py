"""Free capacity of the nodes, as the scheduler counts it."""

from collections.abc import Sequence
from dataclasses import dataclass
from fractions import Fraction
from typing import Any

from quorate.diagnose.node_states import node_states
from quorate.kube import Obj
from quorate.kube.pod import is_finished, totals
from quorate.kube.quantity import parse
from quorate.model.evidence import Evidence


@dataclass(frozen=True, slots=True)
class FreeCapacity:
    """Capacity of one node. `free` is None if the pods on the nodes were not read."""

    node: str
    free: Fraction | None
    allocatable: Fraction


def most_free_node(evidence: Evidence, resource: str, nodes: Sequence[Obj] = ()) -> FreeCapacity | None:
    """Return the node with the most free "cpu", "memory", ..., of these or of all schedulable ones; None if there is none."""
    if nodes:
        return max((_free_capacity(evidence, n, resource) for n in nodes), key=_rank)
    if f"room/{resource}" not in evidence.cache:
        unreachable = node_states(evidence).unreachable
        usable = [
            n
            for n in evidence.list("nodes")
            if not n["spec"].get("unschedulable") and n["metadata"]["name"] not in unreachable
        ]
        evidence.cache[f"room/{resource}"] = most_free_node(evidence, resource, usable) if usable else None
    found: FreeCapacity | None = evidence.cache[f"room/{resource}"]
    return found


def _free_capacity(evidence: Evidence, node: Obj, resource: str) -> FreeCapacity:
    key = f"room/{resource}/{node['metadata']['name']}"
    if key not in evidence.cache:
        evidence.cache[key] = _room(evidence, node, resource)
    found: FreeCapacity = evidence.cache[key]
    return found


def _room(evidence: Evidence, node: Obj, resource: str) -> FreeCapacity:
    allocatable = _amount(((node.get("status") or {}).get("allocatable") or {}).get(resource))
    free: Fraction | None = None
    if evidence.was_read("pods"):
        free = allocatable - sum((requested(p, resource) for p in _pods_on(evidence, node)), Fraction(0))
    return FreeCapacity(node["metadata"]["name"], free, allocatable)


def could_hold(node: Obj, pod: Obj) -> bool:
    """Whether the pod would fit on the node if that were empty."""
    allocatable = (node.get("status") or {}).get("allocatable") or {}
    return all(
        _amount(amount) <= _amount(allocatable.get(name)) for name, amount in totals(pod["spec"], "requests").items()
    )


def _rank(room: FreeCapacity) -> Fraction:
    return room.free if room.free is not None else room.allocatable


def _pods_on(evidence: Evidence, node: Obj) -> list[Obj]:
    return [p for p in evidence.objects.indexed("pods", "node", node["metadata"]["name"]) if not is_finished(p)]


def requested(pod: Obj, resource: str) -> Fraction:
    if resource == "pods":
        return Fraction(1)
    return _amount(totals(pod["spec"], "requests").get(resource))


def _amount(text: Any) -> Fraction:
    try:
        return parse(text) if text is not None else Fraction(0)
    except ValueError:
        return Fraction(0)


def format_quantity(resource: str, amount: Fraction) -> str:
    """Format a quantity for a sentence: "1500m", "3.2Gi"."""
    if resource == "cpu":
        return f"{float(amount):g}" if amount % 1 == 0 else f"{round(amount * 1000)}m"
    if resource in ("memory", "ephemeral-storage") or resource.startswith("hugepages"):
        for unit, size in (("Ti", 1024**4), ("Gi", 1024**3), ("Mi", 1024**2), ("Ki", 1024)):
            if abs(amount) >= size:
                return f"{round(float(amount / size), 1):g}{unit}"
    return f"{float(amount):g}"
