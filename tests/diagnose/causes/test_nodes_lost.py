"""What is advised for a node that does not answer, and whose address another one has."""

from typing import Any

import pytest

from quorate.diagnose.engine import diagnose
from quorate.model.evidence import Evidence, collect
from quorate.model.kubectl import shell_lines


def node(name: str, ready: str, machine: str) -> dict[str, Any]:
    condition = {
        "type": "Ready",
        "status": ready,
        "reason": "",
        "message": "",
        "lastTransitionTime": "2026-01-01T00:00:00Z",
    }
    address = {"type": "InternalIP", "address": "10.0.0.7"}
    status = {"conditions": [condition], "addresses": [address], "nodeInfo": {"systemUUID": machine}}
    return {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "uid": name}, "spec": {}, "status": status}


@pytest.mark.parametrize("machine", ["a", "b", ""])
def test_a_silent_node_is_not_deleted(machine: str) -> None:
    """One that is only disconnected still runs its pods, and they write."""
    lost = node("node-1", "Unknown", "a" if machine else "")
    objects = [lost, node("node-2", "True", machine)]
    now = 1_767_229_200_000_000
    result = diagnose(Evidence(collect(objects), now, read=frozenset({"nodes", "pods"})), lost)
    advice = result.findings[0].advice
    assert not any("delete" in line or "taint" in line for line in shell_lines(advice.steps))
