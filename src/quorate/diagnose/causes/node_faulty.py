"""Pods fail on one node only, and that node reports a fault: of its kernel, its disk, its network, or its clock."""

import re

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube import Obj
from quorate.kube.clock import HOUR, Instant
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import describe
from quorate.model.fix import Fix, cordon
from quorate.model.wording import verb

ID = "node-faulty"
TITLE = "A node reports a fault"
NEEDS = ("pods", "nodes", "events")
EXPLAINS = (
    "not-ready",
    "logged-error",
    "name-unresolved",
    "server-unavailable",
    "crash-application",
    "crash-signal",
    "slow-start",
    "start-silent",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "startup-probe-wrong",
    "requests-fail",
    "progress-deadline",
    "unhealthy-surge",
)

STANDARD = ("Ready", "MemoryPressure", "DiskPressure", "PIDPressure", "NetworkUnavailable")
"""Conditions that the kubelet and the network plugin write. Others come from detectors of problems."""
_PLANNED = lazy_regex(r"Scheduled|Maintenance|Upgrad|Updat|Drain", re.I)
_FAULTS = lazy_regex(
    r"conntrack|table full|dropping packet|read-?only|I/O error|deadlock|hung|blocked for more than|corrupt|machine check|hardware error|"
    r"link is down|NIC|neighbou?r table|\bMTU\b|xid",
    re.I,
)


def detect(case: Case) -> Hypothesis | None:
    failing = case.in_stage("unready", "crashing", "creating", "init", "failed")
    nodes = {p.node for p in failing if p.node}
    # Where pods fail on all nodes, the fault is theirs.
    if len(nodes) != 1 or (case.in_stage("ready") and nodes & {p.node for p in case.in_stage("ready")}):
        return None
    name = next(iter(nodes))
    node = case.evidence.get("nodes", "", name)
    fault = _fault(case, node) if node is not None else None
    if fault is None:
        return None
    text, where, since = fault
    assessment = Assessment().supports(0.8, text, where, since)
    healthy = sorted({p.node for p in case.in_stage("ready") if p.node})
    if healthy:
        assessment.supports(0.6, f"its pods on {', '.join(healthy[:3])} are well", f"{case.label} pods")
    sentence = f"{names(failing)} {verb(failing, 'is')} not well on {name}, which reports: {text}"
    advice = Fix(
        f"Let whoever runs {name} correct this. Until then, cordon it, and let its pods start elsewhere",
        (describe("node", name), cordon(name)),
        "the other nodes need room for its pods",
    )
    return assessment.finding(ID, TITLE, sentence, objects=[f"Node/{name}", *(p.label for p in failing)], advice=advice)


def _fault(case: Case, node: Obj) -> tuple[str, str, Instant | None] | None:
    """Return what a detector of problems or the kernel says about the node, where, and since when."""
    label = f"Node/{node['metadata']['name']}"
    for condition in (node.get("status") or {}).get("conditions") or ():
        kind, state = str(condition.get("type")), condition.get("status")
        if kind in STANDARD or _PLANNED.search(kind):
            continue
        if state == ("False" if kind.endswith(("Ready", "Healthy")) else "True"):
            text = f"{kind} is {state}: {condition.get('message') or condition.get('reason')}"
            return text, f"{label} status.conditions", None
    events = case.evidence.events_named("Node", "", node["metadata"]["name"])
    found = [e for e in events if e.warning and case.now - e.last < HOUR and _FAULTS.search(f"{e.reason} {e.message}")]
    return (f"{found[-1].reason}: {found[-1].message}", f"event on {label}", found[-1].first) if found else None
