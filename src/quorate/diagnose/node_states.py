"""States of the nodes, computed once for all workloads."""

import re
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import DAY, MINUTE, Duration
from quorate.kube.pod import condition
from quorate.kube.times import human_duration, time_text
from quorate.model.events import instant
from quorate.model.evidence import Evidence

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


def node_states(evidence: Evidence) -> NodeStates:
    states: NodeStates | None = evidence.cache.get("node-states")
    if states is None:
        nodes = evidence.list("nodes")
        ready = [
            (n["metadata"]["name"], ready_condition)
            for n in nodes
            if (ready_condition := condition(n, "Ready")) is not None
        ]
        states = evidence.cache["node-states"] = NodeStates(
            unreachable=frozenset(name for name, ready_condition in ready if ready_condition.get("status") != "True"),
            reporting=frozenset(name for name, ready_condition in ready if ready_condition.get("status") == "False"),
            ready=frozenset(name for name, ready_condition in ready if ready_condition.get("status") == "True"),
            cordoned=frozenset(n["metadata"]["name"] for n in nodes if n["spec"].get("unschedulable")),
        )
    return states


def lost_node_in(evidence: Evidence, text: str) -> str:
    """Return the node that a text names and that no longer reports; "" if it names none."""
    states = node_states(evidence)
    lost = (n for n in sorted(states.unreachable - states.reporting) if n in text)
    return next((n for n in lost if re.search(rf"(?<![\w.-]){re.escape(n)}(?![\w-]|\.\w)", text)), "")


def certificate_end(node: Obj) -> str:
    """Return that a node fell silent whole years after its kubelet had started, when a certificate made then expires; "" if not."""
    conditions = (node.get("status") or {}).get("conditions") or ()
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
    for found in (node.get("status") or {}).get("conditions") or ():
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
    ids = [
        ((evidence.get("nodes", "", n) or {}).get("status") or {}).get("nodeInfo", {}).get("systemUUID")
        for n in (name, other)
    ]
    return bool(ids[0]) and ids[0] == ids[1]


def _addresses(node: dict[str, Any]) -> set[str]:
    found = (node.get("status") or {}).get("addresses") or ()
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
    at = instant(ready.get("lastTransitionTime"))
    states = [
        "is ready" if is_ready else "does not answer" + (f" (for {human_duration(evidence.now - at)})" if at else "")
    ]
    states += ["is cordoned"] if node["spec"].get("unschedulable") else []
    states += [f"has {p}" for p in PRESSURES if (condition(node, p) or {}).get("status") == "True"]
    pods = (
        f"pods of {workloads} workload{'s' if workloads != 1 else ''} are there"
        if workloads
        else "no pods are there"
        if evidence.was_read("pods")
        else "its pods were not read"
    )
    return NodeSummary(name, is_ready, f"Node/{name} {', '.join(states)}; {pods}")
