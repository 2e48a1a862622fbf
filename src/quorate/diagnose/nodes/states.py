"""The states of the nodes: conditions, free capacity, clocks and devices."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from fractions import Fraction
from typing import Any

from quorate.diagnose.workload import pods_of, pods_on, workload_of
from quorate.kube import Obj
from quorate.kube.clock import DAY, MINUTE, SECOND, Duration, Instant
from quorate.kube.objects import (
    conditions_of,
    containers_in,
    has_condition,
    label_of,
    name_of,
    spec_of,
    status_of,
    uid_of,
)
from quorate.kube.pod import condition, is_finished, totals
from quorate.kube.quantity import parse
from quorate.kube.regexes import lazy_regex
from quorate.kube.times import human_duration, time_text
from quorate.model.events import instant, transition_at
from quorate.model.evidence import Evidence, remembered

# States of the nodes, computed once for all workloads.

YEAR: Duration = 365 * DAY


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


def certificate_end(node: Obj) -> str:
    """Return that a node fell silent whole years after its kubelet had started, when a certificate made then expires; "" if not."""
    conditions = conditions_of(node)
    last = max((at for c in conditions if (at := instant(c.get("lastHeartbeatTime"))) is not None), default=None)
    began = [c.get("lastTransitionTime") for c in conditions if c.get("status") != "Unknown"]
    for start in map(instant, (*began, node["metadata"].get("creationTimestamp"))):
        years, rest = divmod((last or 0) - (start or 0) + DAY, YEAR)
        if last is not None and start is not None and years and rest <= 2 * DAY:
            length = "a year" if years == 1 else f"{years} years"
            return f"its kubelet reported for the last time {length} after {time_text(start)[:10]}"
    return ""


def reported_since(node: Obj) -> str:
    """Return the condition that something on the machine still reports, such as the node problem detector, while its kubelet does not; "" if none."""
    silent = instant((condition(node, "Ready") or {}).get("lastHeartbeatTime"))
    for found in conditions_of(node):
        at = instant(found.get("lastHeartbeatTime"))
        # NetworkUnavailable is set from elsewhere.
        is_of_machine = found.get("status") != "Unknown" and found["type"] != "NetworkUnavailable"
        if is_of_machine and silent is not None and at is not None and at > silent + MINUTE:
            return str(found["type"])
    return ""


def successor(evidence: Evidence, name: str) -> str:
    """Return the ready node that has the address of this lost one, as its machine was set up again; "" if there is none."""
    own = _addresses(evidence.get("nodes", "", name) or {})
    ready = node_states(evidence).ready - {name}
    return next((n for n in sorted(ready) if own & _addresses(evidence.get("nodes", "", n) or {})), "")


def is_same_machine(evidence: Evidence, name: str, other: str) -> bool:
    """Whether the firmware of both nodes gives the same id (systemUUID), which stays when a machine is set up again."""
    ids = [status_of(evidence.get("nodes", "", n) or {}).get("nodeInfo", {}).get("systemUUID") for n in (name, other)]
    return bool(ids[0]) and ids[0] == ids[1]


def _addresses(node: dict[str, Any]) -> set[str]:
    found = status_of(node).get("addresses") or ()
    return {str(a.get("address")) for a in found if a.get("type") == "InternalIP"}


PRESSURES = ("MemoryPressure", "DiskPressure", "PIDPressure", "NetworkUnavailable")


@dataclass(frozen=True, slots=True)
class NodeSummary:
    """The state of one node. `message` is a sentence."""

    name: str
    is_ready: bool
    message: str


def summarize_node(evidence: Evidence, name: str, workloads: int) -> NodeSummary:
    """Describe a node on which pods of this many workloads run."""
    node = evidence.get("nodes", "", name) or {"spec": {}}
    ready = condition(node, "Ready") or {}
    is_ready = ready.get("status") == "True"
    at = transition_at(ready)
    states = [
        "is ready" if is_ready else "does not answer" + (f" (for {human_duration(evidence.now - at)})" if at else "")
    ]
    states += ["is cordoned"] if node["spec"].get("unschedulable") else []
    states += [f"has {p}" for p in PRESSURES if has_condition(node, p)]
    pods = (
        f"pods of {workloads} workload{'s' if workloads != 1 else ''} are there"
        if workloads
        else "no pods are there"
        if evidence.was_read("pods")
        else "its pods were not read"
    )
    return NodeSummary(name, is_ready, f"Node/{name} {', '.join(states)}; {pods}")


# Free capacity of the nodes, as the scheduler counts it.


@dataclass(frozen=True, slots=True)
class FreeCapacity:
    """Capacity of one node. `free` is None if the pods on the nodes were not read."""

    node: str
    free: Fraction | None
    allocatable: Fraction


def most_free_node(evidence: Evidence, resource: str, nodes: Sequence[Obj] = ()) -> FreeCapacity | None:
    """Return the node with the most free "cpu", "memory", ..., of these or of all schedulable ones; None if there is none."""
    if not nodes:
        return _most_free_schedulable(evidence, resource)
    return max((_free_capacity(evidence, n, resource) for n in nodes), key=_rank)


@remembered
def _most_free_schedulable(evidence: Evidence, resource: str) -> FreeCapacity | None:
    states = node_states(evidence)
    unusable = states.unreachable | states.cordoned
    usable = [n for n in evidence.list("nodes") if name_of(n) not in unusable]
    return most_free_node(evidence, resource, usable) if usable else None


@remembered
def _free_capacity(evidence: Evidence, node: Obj, resource: str) -> FreeCapacity:
    allocatable = _amount((status_of(node).get("allocatable") or {}).get(resource))
    free: Fraction | None = None
    if evidence.was_read("pods"):
        free = allocatable - sum(
            (requested(p, resource) for p in pods_on(evidence, name_of(node)) if not is_finished(p)), Fraction(0)
        )
    return FreeCapacity(name_of(node), free, allocatable)


def could_hold(node: Obj, pod: Obj) -> bool:
    """Whether the pod would fit on the node if that were empty."""
    allocatable = status_of(node).get("allocatable") or {}
    return all(
        _amount(amount) <= _amount(allocatable.get(name)) for name, amount in totals(pod["spec"], "requests").items()
    )


def _rank(room: FreeCapacity) -> Fraction:
    return room.free if room.free is not None else room.allocatable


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


# Which pod used up the memory or disk of a node, by what the kubelet said when it evicted pods there.

_USE = lazy_regex(
    r"Container (?P<container>\S+) was using (?P<used>\d+\w*), (?:request is|which exceeds its request of) (?P<request>\d+\w*)"
)
_RESOURCE = lazy_regex(r"low on resource: ([\w-]+)")
FAR_MORE = 4
"""One that used so many times what any other did is the reason, and the others are its victims."""


@dataclass(frozen=True, slots=True)
class Consumer:
    """A workload whose pod used `used` bytes of the resource ("memory", "ephemeral-storage"), more than it requests."""

    workload: Obj
    container: str
    resource: str
    used: Fraction
    text: str

    @property
    def label(self) -> str:
        return label_of(self.workload)


def largest_consumer(evidence: Evidence, node: str) -> Consumer | None:
    """Return the workload that used far more than all others on the node, and more than it requests; None if none stands out."""
    found: dict[str, Consumer] = {}
    for pod in pods_on(evidence, node):
        status = status_of(pod)
        messages = [str(status.get("message") or "")] if status.get("reason") == "Evicted" else []
        for message in (*messages, *(e.message for e in evidence.events_of(pod, "Evicted"))):
            resource = _RESOURCE.search(message)
            if resource is None:
                continue
            for match in _USE.finditer(message):
                used, request = parse(match["used"]), parse(match["request"])
                workload = workload_of(evidence, pod)
                uid = uid_of(workload)
                if used > request and (uid not in found or used - request > found[uid].used):
                    found[uid] = Consumer(workload, match["container"], resource[1], used - request, message)
    order = sorted(found.values(), key=lambda c: c.used, reverse=True)
    if not order or (len(order) > 1 and order[0].used < FAR_MORE * order[1].used):
        return None
    return order[0] if order[0].used >= parse("500Mi") else None


# Whether the clock of a node differs from that of the cluster. Containers have the clock of their node.
#
# A kubelet writes the times of its Lease, of the node's conditions and of the start of pods by its own clock; the scheduler
# writes
# when it bound a pod by that of the control plane.

_CLOCK = lazy_regex(r"\bntp|clock|chrony|time ?sync", re.I)
RENEWED, HEARTBEAT, BOUND = 2 * MINUTE, 12 * MINUTE, MINUTE
"""How far apart these may be without a wrong clock: a Lease is renewed each 10 s, a condition at least each 5 minutes."""


@dataclass(frozen=True, slots=True)
class ClockError:
    """`text` is "is 2h behind that of the other nodes"; `where` shows it."""

    text: str
    where: str


def clock_error(evidence: Evidence, node: str) -> ClockError | None:
    """Return what is wrong with the clock of a node that works otherwise; None if nothing shows it."""
    obj = evidence.get("nodes", "", node)
    if obj is None:
        return None
    for found in conditions_of(obj):
        if _CLOCK.search(str(found.get("type"))) and found.get("status") == "True":
            return ClockError(
                f"is wrong ({found.get('message') or found['type']})", f"Node/{node} condition {found['type']}"
            )
    for event in evidence.events_named("Node", "", node):
        if event.warning and _CLOCK.search(f"{event.reason} {event.message}"):
            return ClockError(f"is wrong ({event.message})", f"event on Node/{node}")
    if not has_condition(obj, "Ready"):
        return None
    for difference, tolerance, where in _differences(evidence, node):
        if abs(difference) > tolerance:
            side = "ahead of" if difference > 0 else "behind"
            return ClockError(
                f"is {human_duration(abs(difference))} {side} that of the control plane or the other nodes", where
            )
    return None


def _differences(evidence: Evidence, node: str) -> Iterator[tuple[Duration, Duration, str]]:
    """Yield how far the node is ahead, how much of that is usual, and what shows it."""
    leases = {
        name_of(o): instant(o["spec"].get("renewTime"))
        for o in evidence.list("leases.coordination.k8s.io", "kube-node-lease")
    }
    yield from _ahead(leases, node, RENEWED, f"Lease/{node} spec.renewTime")
    ready = {name_of(n): condition(n, "Ready") or {} for n in evidence.list("nodes")}
    beats = {name: instant(c.get("lastHeartbeatTime")) for name, c in ready.items() if c.get("status") == "True"}
    yield from _ahead(beats, node, HEARTBEAT, f"Node/{node} lastHeartbeatTime")
    pods = sorted(pods_on(evidence, node), key=lambda p: str(p["metadata"].get("creationTimestamp")))
    for pod in pods[-1:]:
        started, bound = instant(status_of(pod).get("startTime")), transition_at(condition(pod, "PodScheduled"))
        # A kubelet that was down sees a pod late, but none sees it before it was bound.
        if started is not None and bound is not None and started < bound:
            yield started - bound, BOUND, f"Pod/{name_of(pod)} status.startTime"


def _ahead(
    times: dict[str, Instant | None], node: str, tolerance: Duration, where: str
) -> Iterator[tuple[Duration, Duration, str]]:
    from statistics import median

    own, others = times.get(node), [t for name, t in times.items() if name != node and t is not None]
    if own is not None and others:
        yield int(own - median(others)) // SECOND * SECOND, tolerance, where


# Devices of nodes, such as GPUs, and the plugins that offer them to the kubelet as resources like nvidia.com/gpu.

PLUGIN = lazy_regex(r"device-?plugin|gpu|sriov|rdma|fpga|tpu|npu", re.I)


def is_device(resource: str) -> bool:
    """Whether a resource is one that a device plugin offers: it has a domain."""
    return "/" in resource and not resource.startswith("hugepages")


def offers(node: Obj, resource: str) -> bool:
    return str((status_of(node).get("allocatable") or {}).get(resource) or "0") != "0"


def plugin_of(evidence: Evidence, resource: str) -> Obj | None:
    """Return the DaemonSet that offers a resource, by the name of its vendor; None if there is none."""
    return next((d for d in evidence.list("daemonsets.apps") if is_plugin_of(d, resource)), None)


def is_plugin_of(daemon_set: Obj, resource: str) -> bool:
    containers = containers_in(spec_of(daemon_set["spec"].get("template") or {}))
    text = " ".join([name_of(daemon_set), *(str(c.get("image")) for c in containers)])
    vendor = resource.partition(".")[0]
    return vendor in text and PLUGIN.search(text) is not None and "exporter" not in text


def nodes_without(evidence: Evidence, daemon_set: Obj, resource: str) -> list[Obj]:
    """Return the nodes on which the plugin runs, but that offer nothing. Empty if another one does offer it."""
    names = {p["spec"].get("nodeName") for p in pods_of(evidence, daemon_set) if not is_finished(p)}
    nodes = [n for n in evidence.list("nodes") if name_of(n) in names]
    return [] if any(offers(n, resource) for n in nodes) else nodes


@remembered
def awaited_devices(evidence: Evidence) -> dict[str, str]:
    """Return the devices for which pods wait that have no node, each with the name of such a pod."""
    waiting = [p for p in evidence.list("pods") if not p["spec"].get("nodeName") and not is_finished(p)]
    return {r: name_of(p) for p in waiting for r in totals(p["spec"], "requests") if is_device(r)}
