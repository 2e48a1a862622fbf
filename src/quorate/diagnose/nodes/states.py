"""The states of the nodes: conditions, roles, taints and free capacity."""

import re
from dataclasses import dataclass
from fractions import Fraction

from quorate.diagnose.workload import pods_on
from quorate.kube import Obj
from quorate.kube.names import CONTROL_PLANE
from quorate.kube.objects import has_condition, labels_of, name_of, status_of
from quorate.kube.pod import condition, is_finished, totals
from quorate.kube.quantity import parse
from quorate.kube.taints import untolerated
from quorate.kube.times import human_duration
from quorate.model.events import transition_at
from quorate.model.evidence import Evidence, remembered
from quorate.model.wording import plural

UNWELL = "node(s) were not ready or under pressure"
"""Stands for the taints by which Kubernetes itself closes a node, among the reasons of the scheduler."""
PRESSURES = {"MemoryPressure": "memory", "DiskPressure": "disk space", "PIDPressure": "process ids"}


@dataclass(frozen=True, slots=True)
class NodeStates:
    """Names of nodes by state. unreachable: Ready is False or Unknown; cordoned: spec.unschedulable is true.

    reporting: Ready is False, so their kubelets work and the statuses of their pods are true.
    """

    unreachable: frozenset[str]
    reporting: frozenset[str]
    ready: frozenset[str]
    cordoned: frozenset[str]


@remembered
def node_states(evidence: Evidence) -> NodeStates:
    nodes = evidence.list("nodes")
    ready = [(name_of(n), found) for n in nodes if (found := condition(n, "Ready")) is not None]
    return NodeStates(
        unreachable=frozenset(name for name, found in ready if found.get("status") != "True"),
        reporting=frozenset(name for name, found in ready if found.get("status") == "False"),
        ready=frozenset(name for name, found in ready if found.get("status") == "True"),
        cordoned=frozenset(name_of(n) for n in nodes if n["spec"].get("unschedulable")),
    )


def lost_node_in(evidence: Evidence, text: str) -> str:
    """Return the node that a text names and that no longer reports; "" if it names none."""
    states = node_states(evidence)
    lost = (n for n in sorted(states.unreachable - states.reporting) if n in text)
    return next((n for n in lost if re.search(rf"(?<![\w.-]){re.escape(n)}(?![\w-]|\.\w)", text)), "")


@dataclass(frozen=True, slots=True)
class NodeSummary:
    """The state of one node. `message` is a sentence."""

    name: str
    is_ready: bool
    message: str


def summarize_node(evidence: Evidence, name: str, workloads: int) -> NodeSummary:
    """Describe a node on which pods of this many workloads run."""
    node = evidence.get("nodes", "", name) or {"spec": {}}
    is_ready, at = has_condition(node, "Ready"), transition_at(condition(node, "Ready"))
    lasting = f" (for {human_duration(evidence.now - at)})" if at else ""
    failure = "is not ready" if name in node_states(evidence).reporting else "does not answer"
    states = ["is ready" if is_ready else failure + lasting]
    states += ["is cordoned"] if node["spec"].get("unschedulable") else []
    states += [f"has {p}" for p in (*PRESSURES, "NetworkUnavailable") if has_condition(node, p)]
    none = "no pods are there" if evidence.was_read("pods") else "its pods were not read"
    pods = f"pods of {plural(workloads, 'workload')} are there" if workloads else none
    return NodeSummary(name, is_ready, f"Node/{name} {', '.join(states)}; {pods}")


def is_control_plane(evidence: Evidence, node: Obj) -> bool:
    """Whether a label or a taint gives it that role, in the way of any installer, or it runs an API server."""
    marks = [f"{k}={v}" for k, v in labels_of(node).items() if "role" in k]
    return (
        any(re.search(r"master|control-?plane", mark) for mark in marks)
        or any(t.get("key") in CONTROL_PLANE for t in node["spec"].get("taints") or ())
        or evidence.get("pods", "kube-system", f"kube-apiserver-{name_of(node)}") is not None
    )


def untolerated_taints(pod: Obj, node: Obj) -> list[Obj]:
    return untolerated(node["spec"].get("taints") or (), pod["spec"].get("tolerations"))


def taint_text(taint: Obj) -> str:
    value = f"={taint['value']}" if taint.get("value") else ""
    return f"{taint.get('key')}{value}:{taint.get('effect')}"


# Capacity, as the scheduler counts it.


@dataclass(frozen=True, slots=True)
class FreeCapacity:
    """Capacity of one node. `free` is None if the pods on the nodes were not read."""

    node: str
    free: Fraction | None
    allocatable: Fraction


@remembered
def most_free_node(evidence: Evidence, resource: str, *nodes: Obj) -> FreeCapacity | None:
    """Return the node with the most free "cpu", "memory", ..., of these or of all schedulable ones."""
    closed = node_states(evidence).unreachable | node_states(evidence).cordoned
    usable = nodes or [n for n in evidence.list("nodes") if name_of(n) not in closed]
    rooms = (_free_capacity(evidence, node, resource) for node in usable)
    return max(rooms, key=lambda room: room.allocatable if room.free is None else room.free, default=None)


@remembered
def _free_capacity(evidence: Evidence, node: Obj, resource: str) -> FreeCapacity:
    whole = offers(node, resource)
    used = sum(requested(p, resource) for p in pods_on(evidence, name_of(node)) if not is_finished(p))
    return FreeCapacity(name_of(node), max(whole - used, Fraction(0)) if evidence.was_read("pods") else None, whole)


def could_hold(node: Obj, pod: Obj) -> bool:
    """Whether the pod would fit on the node if that were empty."""
    return all(_amount(amount) <= offers(node, name) for name, amount in totals(pod["spec"], "requests").items())


def offers(node: Obj, resource: str) -> Fraction:
    return _amount((status_of(node).get("allocatable") or {}).get(resource))


def requested(pod: Obj, resource: str) -> Fraction:
    return Fraction(1) if resource == "pods" else _amount(totals(pod["spec"], "requests").get(resource))


def is_device(resource: str) -> bool:
    """Whether a resource is one that a device plugin offers: it has a domain."""
    return "/" in resource


def _amount(text: str | None) -> Fraction:
    try:
        return parse(text or "0")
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
