"""Taints of the node controllers (Kubernetes: pkg/util/taints)."""

from collections.abc import Iterable, Sequence
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.times import time_text
from quorate.simulator.runtime.plan import Patch, Ref

NOT_READY, UNREACHABLE = "node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"
UNSCHEDULABLE = "node.kubernetes.io/unschedulable"

BY_CONDITION = {
    ("Ready", "False"): NOT_READY,
    ("Ready", "Unknown"): UNREACHABLE,
    ("MemoryPressure", "True"): "node.kubernetes.io/memory-pressure",
    ("DiskPressure", "True"): "node.kubernetes.io/disk-pressure",
    ("NetworkUnavailable", "True"): "node.kubernetes.io/network-unavailable",
    ("PIDPressure", "True"): "node.kubernetes.io/pid-pressure",
}
"""(type, status) of a node condition -> taint key."""
OWN_KEYS = frozenset({*BY_CONDITION.values(), UNSCHEDULABLE})


def taints_of(node: Obj) -> list[Obj]:
    return node["spec"].get("taints") or []


def no_execute(node: Obj) -> tuple[tuple[str, str], ...]:
    """Return (key, value) of the node's NoExecute taints."""
    taints = node["spec"].get("taints")
    return tuple([(t["key"], t.get("value") or "") for t in taints if t["effect"] == "NoExecute"]) if taints else ()


def has_taint(node: Obj, key: str, effect: str) -> bool:
    return any(t["key"] == key and t["effect"] == effect for t in taints_of(node))


def taint_patch(
    node: Obj, add: Sequence[str], remove: Iterable[str], effect: str, now: Instant, check: bool = True
) -> Patch | None:
    """Return the patch that adds and removes taints by key; None if nothing changes.

    `check`: whether the patch has a resourceVersion precondition.
    """
    old = taints_of(node)
    if not old and not add:
        return None
    removed = set(remove)
    kept = [t for t in old if not (t["effect"] == effect and t["key"] in removed)]
    present = {t["key"] for t in kept if t["effect"] == effect}
    new = [{"key": k, "effect": effect, "timeAdded": time_text(now)} for k in add if k not in present]
    if not new and len(kept) == len(old):
        return None
    body: dict[str, Any] = {"spec": {"taints": [*kept, *new] or None}}
    if check:
        body["metadata"] = {"resourceVersion": node["metadata"]["resourceVersion"]}
    return Patch(Ref.of("nodes", node), body)


def ready_status(node: Obj) -> str:
    """Return the status of the Ready condition: "True", "False" or "Unknown"; "" without one."""
    for condition in (node.get("status") or {}).get("conditions") or ():
        if condition["type"] == "Ready":
            return str(condition["status"])
    return ""
